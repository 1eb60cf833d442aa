//! Turns pointer input on a diagram into commands.

use std::sync::Arc;

use highwater_diagram::shape::{Point, Tenths, px};
use highwater_diagram::view::{Mode, Panel, Target};
use highwater_diagram::{Picture, overlay};
use highwater_i18n::arg::millis;
use highwater_lab::session::{Command, Session};
use leptos::ev::{self, PointerEvent};
use leptos::prelude::*;
use web_sys::Element;

use super::layout::{Layer, Layout, from_px};
use crate::browser::observe::on_window;
use crate::store::{Lab, use_lab};

/// A pointer that moves less than this is a click.
const CLICK_SLOP: Tenths = px(4);
/// A horizontal move of this length opens the next panel.
const SWIPE: Tenths = px(48);

#[derive(Clone, Copy)]
enum Gesture {
    /// Not yet a click, a swipe or a drag.
    Pressed(Option<Target>),
    Scrubbing,
    /// `grip` is the pointer's distance below the step's time.
    Dragging {
        step: usize,
        grip: Tenths,
    },
}

#[derive(Clone)]
struct Press {
    gesture: Gesture,
    start: Point,
    /// The diagram at the start. A drag changes the run, but the pointer's position must keep its meaning.
    picture: Arc<Picture>,
    revision: u64,
}

/// The pointer state that the diagrams of A and B share.
#[derive(Clone, Copy)]
pub struct Gestures {
    lab: Lab,
    layout: Layout,
    press: RwSignal<Option<Press>>,
    on_edit_step: Option<Callback<usize>>,
    pub editable: bool,
}

impl Gestures {
    pub fn new(layout: Layout, editable: bool, on_edit_step: Option<Callback<usize>>) -> Gestures {
        let press = RwSignal::new(None);
        let gestures = Gestures {
            lab: use_lab(),
            layout,
            press,
            on_edit_step,
            editable,
        };
        on_window(ev::keydown, move |event| {
            if event.key() == "Escape" {
                gestures.cancel();
            }
        });
        gestures
    }

    /// Whether the user is working on the diagram, which must then stay where it is.
    pub fn is_editing(self) -> bool {
        self.press.read_untracked().is_some()
            || document()
                .active_element()
                .is_some_and(|focused| focused.class_name() == "timeline-step")
    }

    /// The step being dragged. Reactive.
    pub fn dragged_step(self) -> Option<usize> {
        match self.press.read().as_ref()?.gesture {
            Gesture::Dragging { step, .. } => Some(step),
            _ => None,
        }
    }

    fn point(self, event: &PointerEvent, body: &Element) -> Point {
        let bounds = body.get_bounding_client_rect();
        Point {
            x: from_px(f64::from(event.client_x()) - bounds.left()),
            y: from_px(f64::from(event.client_y()) - bounds.top())
                + self.layout.body.get_untracked().top,
        }
    }

    pub fn down(self, event: &PointerEvent, body: &Element, layer: Layer) {
        let (start, picture) = (self.point(event, body), layer.picture.get_untracked());
        let over_messages = self.layout.view.read_untracked().mode == Mode::Messages
            && start.x >= picture.beside_strip().0;
        if event.button() != 0 || over_messages {
            return;
        }
        let at = self.lab.playhead.get_untracked().at;
        let gesture = if !layer.is_b && overlay::tag(&picture, at, &millis(at)).contains(start) {
            Gesture::Scrubbing
        } else {
            Gesture::Pressed(picture.hit(start).map(|hit| hit.target).filter(
                |target| match target {
                    // Lanes are too narrow for a finger to choose one on purpose.
                    Target::Lane(_) => self.editable && event.pointer_type() != "touch",
                    Target::Step(_) => self.editable,
                    _ => true,
                },
            ))
        };
        // Capturing fails only if the pointer is already gone.
        let _ = body.set_pointer_capture(event.pointer_id());
        self.press.set(Some(Press {
            gesture,
            start,
            picture,
            revision: self.lab.peek(Session::revision),
        }));
    }

    pub fn moved(self, event: &PointerEvent, body: &Element, layer: Layer) {
        let (lab, point) = (self.lab, self.point(event, body));
        let Some(press) = self.press.get_untracked() else {
            let target = layer
                .picture
                .read_untracked()
                .hit(point)
                .and_then(|hit| hit.subject.record);
            if lab.hovered.get_untracked() != target {
                lab.hovered.set(target);
            }
            return;
        };
        let clock = &press.picture.clock;
        let distance = point.y - press.start.y;
        let drag = |step, grip: Tenths| {
            lab.dispatch(Command::MoveStep {
                step,
                at: clock.instant(point.y - grip).at,
            });
            Gesture::Dragging {
                step: self.edited_step(&press).unwrap_or(step),
                grip,
            }
        };
        let gesture = match press.gesture {
            Gesture::Scrubbing => return lab.dispatch(Command::Seek(clock.instant(point.y))),
            Gesture::Dragging { step, grip } => drag(step, grip),
            Gesture::Pressed(Some(Target::Step(step))) if distance.abs() >= CLICK_SLOP => {
                let at = lab
                    .run
                    .read_untracked()
                    .times
                    .get(step as usize)
                    .copied()
                    .unwrap_or_default();
                lab.dispatch(Command::DropStep);
                drag(step as usize, press.start.y - clock.y(at))
            }
            Gesture::Pressed(Some(Target::Lane(broker))) if distance >= CLICK_SLOP => {
                let (from, to) = (clock.instant(press.start.y).at, clock.instant(point.y).at);
                lab.dispatch(Command::PauseFetch { broker, from, to });
                // From here on the drag moves the end of the pause. A leader has no fetch to pause.
                self.edited_step(&press)
                    .map_or(Gesture::Pressed(None), |step| Gesture::Dragging {
                        step,
                        grip: 0,
                    })
            }
            Gesture::Pressed(_) => return,
        };
        self.press.set(Some(Press { gesture, ..press }));
    }

    /// The current index of the step that this press has added or moved.
    fn edited_step(self, press: &Press) -> Option<usize> {
        self.lab.peek(|session| {
            session
                .touched()
                .filter(|_| session.revision() != press.revision)
        })
    }

    pub fn up(self, event: &PointerEvent, body: &Element, _: Layer) {
        let Some(press) = self.press.write().take() else {
            return;
        };
        let Gesture::Pressed(target) = press.gesture else {
            return self.lab.dispatch(Command::DropStep);
        };
        let point = self.point(event, body);
        let (dx, dy) = (point.x - press.start.x, point.y - press.start.y);
        if dx.abs() > SWIPE.max(dy.abs()) {
            self.swipe(dx < 0);
        } else if dx.abs().max(dy.abs()) < CLICK_SLOP {
            if matches!(target, None | Some(Target::Lane(_))) {
                self.lab
                    .dispatch(Command::Seek(press.picture.clock.instant(point.y)));
            }
            if let Some(target) = target {
                self.activate(target);
            }
        }
    }

    /// Ends the gesture and puts a dragged step back.
    pub fn cancel(self) {
        let press = self.press.write().take();
        if press.is_some_and(|press| self.edited_step(&press).is_some()) {
            self.lab.dispatch(Command::Undo);
        }
    }

    /// Handles a click or the Enter key on a part of the diagram.
    pub fn activate(self, target: Target) {
        let lab = self.lab;
        match target {
            Target::Record(record) => {
                lab.dispatch(Command::Select(
                    (lab.selected.get_untracked() != Some(record)).then_some(record),
                ));
            }
            Target::Fold(at) => lab.dispatch(Command::ToggleFold(at)),
            Target::Event(event) => lab.dispatch(Command::SeekEvent(event)),
            Target::Lane(broker) => lab.dispatch(Command::KillOrStart(broker)),
            Target::Step(step) => {
                if let Some(edit) = self.on_edit_step {
                    edit.run(step as usize);
                }
            }
        }
    }

    fn swipe(self, leftwards: bool) {
        let view = self.layout.view.get_untracked();
        let (Mode::OneOpen(open) | Mode::Alone(open)) = view.mode else {
            return;
        };
        let mut shown = Panel::ALL.into_iter().filter(|panel| !view.hides(*panel));
        let next = if leftwards {
            shown.find(|panel| *panel > open)
        } else {
            shown.rfind(|panel| *panel < open)
        };
        if let Some(panel) = next {
            self.lab.dispatch(Command::OpenPanel(panel));
        }
    }
}
