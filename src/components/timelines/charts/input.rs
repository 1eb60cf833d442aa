//! Handles the pointer and the keyboard on the charts, which act as a playhead slider.

use std::sync::Arc;

use highwater_core::kafka::ids::Millis;
use highwater_diagram::charts::{self, ChartDrawing, Charts, Frame, Track, TrackArea};
use highwater_diagram::side::Side;
use highwater_i18n::Text;
use highwater_lab::session::Session;
use leptos::ev::{KeyboardEvent, MouseEvent, PointerEvent};
use leptos::html::Div;
use leptos::prelude::*;
use web_sys::HtmlDivElement;

use crate::components::timelines::RunTimelines;
use crate::store::{Lab, use_lab};

/// The value of `MouseEvent::buttons` while only the primary button is pressed.
const PRIMARY_BUTTON: u16 = 1;
/// How far an arrow key advances live play, whose charts have no later send to go to.
const LIVE_STEP: Millis = Millis(500);

/// A place on the charts.
#[derive(Clone, Copy, PartialEq)]
pub struct Pointer {
    pub at: Millis,
    pub side: Side,
    pub track: Track,
}

/// The state of a drawing that its event handlers share.
#[derive(Clone, Copy)]
pub struct ChartInput {
    pub lab: Lab,
    pub charts: Memo<Arc<Charts>>,
    pub timelines: RunTimelines,
    pub frame: Memo<Frame>,
    pub drawing: Memo<ChartDrawing>,
    pub plot: NodeRef<Div>,
    /// Shared, so that the lanes of both runs mark it.
    pub pointer: RwSignal<Option<Pointer>>,
    /// Whether the charts are a plain picture, which ignores the pointer.
    pub is_still: Signal<bool>,
}

impl ChartInput {
    pub fn new(
        charts: Memo<Arc<Charts>>,
        timelines: RunTimelines,
        frame: Memo<Frame>,
        pointer: RwSignal<Option<Pointer>>,
        is_still: Signal<bool>,
    ) -> ChartInput {
        ChartInput {
            lab: use_lab(),
            charts,
            timelines,
            frame,
            drawing: Memo::new(move |_| charts.get().svg(frame.get())),
            plot: NodeRef::new(),
            pointer,
            is_still,
        }
    }

    /// Lets a drag go on outside the charts, so that it can reach their ends.
    pub fn capture_pointer(self, event: &PointerEvent) {
        if let Some(plot) = self.interactive_plot() {
            let _ = plot.set_pointer_capture(event.pointer_id());
        }
    }

    /// Marks the time under the pointer. A drag also moves the playhead there.
    pub fn handle_pointer_move(self, event: &PointerEvent) {
        let pointer = self.under_pointer(event);
        self.point_at(pointer);
        if let Some(Pointer { at, .. }) = pointer
            && event.buttons() == PRIMARY_BUTTON
        {
            self.lab.seek_time(at);
        }
    }

    pub fn handle_click(self, event: &MouseEvent) {
        if let Some(Pointer { at, .. }) = self.under_pointer(event) {
            self.lab.seek_time(at);
        }
    }

    /// Moves the playhead to the adjacent send or edge of a bar or fold, or to either end of the
    /// charts.
    pub fn handle_key(self, event: &KeyboardEvent) {
        if event.alt_key() || event.ctrl_key() || event.meta_key() {
            return;
        }

        let timelines = self.timelines.get();
        let (from, mut to) = self.charts.get().range;
        if self.lab.is_live.get() {
            // The time axis grows with the playhead, so the keys may go beyond it.
            to = self.lab.peek(Session::live_end);
        }
        let fold = self.charts.read().fold();
        let stops = timelines
            .iter()
            .flat_map(|timeline| &timeline.sends)
            .map(|send| send.at)
            .chain(self.charts.read().bar_edges())
            .chain(fold.into_iter().flat_map(|(from, to)| [from, to]))
            .chain(self.charts.read().present().map(|now| now.plus(LIVE_STEP)))
            .filter(|at| (from..=to).contains(at));

        let now = self.lab.playhead.get().at;
        let at = match event.key().as_str() {
            "ArrowRight" | "ArrowUp" => stops.filter(|at| *at > now).min().unwrap_or(to),
            "ArrowLeft" | "ArrowDown" => stops.filter(|at| *at < now).max().unwrap_or(from),
            "Home" => from,
            "End" => to,
            _ => return,
        };

        event.prevent_default();
        self.pointer.set(None);
        self.highlight_send_at(Some(at));
        self.lab.seek_time(at);
    }

    pub fn point_at(self, pointer: Option<Pointer>) {
        self.pointer.set(pointer);
        self.highlight_send_at(pointer.map(|it| it.at));
    }

    /// The time of the pointer or else the playhead, and the exact values there. Reactive.
    pub fn values(self, text: &Text) -> String {
        let (charts, timelines) = (self.charts.get(), self.timelines.get());
        let pointer = self.pointer.get();
        let at = pointer.map_or_else(|| self.lab.playhead.get().at, |it| it.at);
        let at = charts.present().map_or(at, |now| at.min(now));
        let only = self.frame.get().side.or(pointer.map(|it| it.side));

        let mut parts = vec![charts.time_label(at)];
        for (side, timeline) in Side::enumerate(timelines.iter()) {
            if only.is_none_or(|only| only == side) {
                parts.extend((timelines.len() > 1).then(|| side.letter().to_owned()));
                parts.push(charts.values_at(side, timeline, at, pointer.map(|it| it.track), text));
            }
        }
        parts.join(" · ")
    }

    /// The position on the time axis of the pointer, or else of the highlighted send.
    pub fn marked_fraction(self) -> Memo<Option<f64>> {
        let chosen = self.lab.select(Session::chosen_record);
        Memo::new(move |_| {
            let pointed = self.pointer.get().map(|pointer| pointer.at);
            let at = pointed.or_else(|| self.highlighted_send_time(chosen))?;
            self.charts
                .read()
                .mark_at(at)
                .filter(|_| !self.is_still.get())
        })
    }

    /// Highlights the first record of the send at `at` in every view, or clears the highlight.
    pub fn highlight_send_at(self, at: Option<Millis>) {
        let record = at.and_then(|at| {
            let timelines = self.timelines.get_untracked();
            let send = charts::send_at(timelines.get(self.side().index())?, at)?;
            Some(send.records.first)
        });
        if self.lab.hovered.get_untracked() != record {
            self.lab.hovered.set(record);
        }
    }

    /// The time at which the hovered record, or else the `chosen` one, was sent. Reactive.
    fn highlighted_send_time(self, chosen: Memo<Option<u64>>) -> Option<Millis> {
        let record = self.lab.hovered.get().or(chosen.get())?;
        let timelines = self.timelines.get();
        let sends = &timelines.get(self.side().index())?.sends;
        let send = sends.iter().find(|send| send.records.contains(record))?;
        Some(send.at)
    }

    /// The run that is pointed at, or else the first that is drawn.
    fn side(self) -> Side {
        let pointed = self.pointer.get_untracked().map(|pointer| pointer.side);
        let only = self.frame.get_untracked().side;
        only.or(pointed).unwrap_or_default()
    }

    fn interactive_plot(self) -> Option<HtmlDivElement> {
        let plot = self.plot.get_untracked()?;
        (!self.is_still.get_untracked()).then_some(plot)
    }

    fn under_pointer(self, event: &MouseEvent) -> Option<Pointer> {
        let area = self.interactive_plot()?.get_bounding_client_rect();
        let drawing = self.drawing.read_untracked();

        // A lesson enlarges its charts with CSS, so the area can be wider than the drawing.
        let scale = f64::from(drawing.width) / area.width();
        let x = (f64::from(event.client_x()) - area.left()) * scale;
        let y = (f64::from(event.client_y()) - area.top()) * scale;

        let TrackArea { track, side, .. } = *drawing.area_near(y as i32)?;
        let at = self.charts.read_untracked().time(drawing.fraction(x));
        Some(Pointer { at, side, track })
    }
}
