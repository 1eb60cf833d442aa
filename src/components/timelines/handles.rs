//! Invisible buttons over the diagram, which make its steps, folds and lanes available to the keyboard.

use highwater_core::kafka::ids::Millis;
use highwater_diagram::shape::{Bounds, Tenths};
use highwater_diagram::view::Target;
use highwater_i18n::arg::millis;
use highwater_i18n::{say, step};
use highwater_lab::session::{Command, Session};
use leptos::ev::{KeyboardEvent, MouseEvent};
use leptos::prelude::*;

use super::gestures::Gestures;
use super::layout::{Layer, Layout, from_px, to_px};
use crate::browser::focus;
use crate::i18n::use_text;
use crate::store::{Lab, use_lab};

/// The initial length of a fetch pause that is added with the keyboard.
const PAUSE: Millis = Millis(10);

fn position(area: Bounds, origin: Tenths) -> String {
    let [left, top, width, height] = [
        area.left,
        area.top - origin,
        area.right - area.left,
        area.bottom - area.top,
    ]
    .map(to_px);
    format!("left:{left}px;top:{top}px;width:{width}px;height:{height}px")
}

fn step_id(step: usize) -> String {
    format!("step-handle-{step}")
}

/// Applies an edit and keeps the focus on the step, whose index may change.
fn edit_and_follow(lab: Lab, command: Command) {
    let before = lab.script.get_untracked();
    lab.dispatch(command);
    if let Some(step) = lab
        .peek(Session::touched)
        .filter(|_| lab.script.get_untracked() != before)
    {
        focus::after_render(step_id(step));
    }
}

/// The handles of the steps and folds near the screen.
#[component]
pub fn Handles(layer: Layer, layout: Layout, gestures: Gestures) -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let names = Memo::new(move |_| step::steps(text, &lab.run.read().run.scenario));
    let unfolded = lab.select(|session| session.unfolded().clone());
    let areas = Memo::new(move |_| {
        let (picture, window) = (layer.picture.get(), layer.window.get());
        let nearby = picture
            .targets
            .iter()
            .filter(|hit| hit.area.bottom > window.top && hit.area.top < window.bottom);
        nearby
            .filter_map(|hit| match hit.target {
                Target::Step(_) if gestures.editable => Some((hit.target, hit.area, String::new())),
                Target::Fold(_) => Some((
                    hit.target,
                    Bounds {
                        right: picture.ruler,
                        ..hit.area
                    },
                    hit.label.clone(),
                )),
                _ => None,
            })
            .collect::<Vec<_>>()
    });
    let handle = move |target: Target| {
        let found = move || {
            areas
                .read()
                .iter()
                .find(|(other, ..)| *other == target)
                .cloned()
        };
        let style = Signal::derive(move || {
            found()
                .map(|(_, area, _)| position(area, layout.body.get().top))
                .unwrap_or_default()
        });
        let click = move |_| gestures.activate(target);
        match target {
            Target::Step(step) => view! { <StepHandle step={step as usize} names position=style gestures /> }.into_any(),
            _ => view! {
                <button
                    type="button"
                    class="timeline-fold"
                    style=move || style.get()
                    aria-label=move || found().map(|(.., label)| label)
                    aria-expanded=move || matches!(target, Target::Fold(at) if unfolded.read().contains(&at)).to_string()
                    on:pointerdown=|event| event.stop_propagation()
                    on:click=click
                />
            }
            .into_any(),
        }
    };
    let drag_label = move || {
        let step = gestures.dragged_step()?;
        let at = *lab.run.read().times.get(step)?;
        let top = to_px(layer.picture.get().clock.y(at) - layout.body.get().top);
        let name = names.read().get(step).cloned();
        Some(
            view! { <div class="timeline-drag" style:top=format!("{top}px")>{name}" "<b>{millis(at)}</b></div> },
        )
    };
    view! {
        <For each=move || areas.get() key=|(target, ..)| *target children=move |(target, ..)| handle(target) />
        {drag_label}
    }
}

#[component]
fn StepHandle(
    step: usize,
    names: Memo<Vec<String>>,
    position: Signal<String>,
    gestures: Gestures,
) -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let at = move || lab.run.read().times.get(step).copied().unwrap_or_default();
    let name = move || names.read().get(step).cloned().unwrap_or_default();
    let keydown = move |event: KeyboardEvent| {
        let distance = Millis(if event.shift_key() { 10 } else { 1 });
        let command = match event.key().as_str() {
            "ArrowDown" => Command::MoveStep {
                step,
                at: at().plus(distance),
            },
            "ArrowUp" => Command::MoveStep {
                step,
                at: at().since(distance),
            },
            "Delete" | "Backspace" => Command::RemoveStep(step),
            _ => return,
        };
        event.prevent_default();
        edit_and_follow(lab, command);
    };
    // Pointer clicks arrive through the gestures, which tell them from drags.
    let click = move |event: MouseEvent| {
        if event.detail() == 0 {
            gestures.activate(Target::Step(step as u32));
        }
    };
    view! {
        <button
            type="button"
            class="timeline-step"
            id=step_id(step)
            style=move || position.get()
            aria-label=move || say!(text, StepHandle, step = name(), at = at())
            on:keydown=keydown
            on:click=click
            on:blur=move |_| lab.dispatch(Command::DropStep)
        />
    }
}

/// The broker numbers above the lanes, as one control: each lane alone is too narrow a target.
#[component]
pub fn LaneHandle(layer: Layer) -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let lanes = Memo::new(move |_| {
        let picture = layer.picture.get();
        let lanes = picture.targets.iter().filter_map(|hit| match hit.target {
            Target::Lane(broker) => Some((broker, picture.over_lanes(hit.area))),
            _ => None,
        });
        lanes.collect::<Vec<_>>()
    });
    let index = RwSignal::new(0_usize);
    let chosen = move || lanes.with(|lanes| lanes.get(index.get()).or(lanes.last()).copied());
    let whole = move || {
        lanes.with(|lanes| {
            Some(Bounds {
                right: lanes.last()?.1.right,
                ..lanes.first()?.1
            })
        })
    };
    let keydown = move |event: KeyboardEvent| {
        let Some((broker, _)) = chosen() else { return };
        match event.key().as_str() {
            "ArrowLeft" => index.set(index.get().saturating_sub(1)),
            "ArrowRight" => index.set((index.get() + 1).min(lanes.read().len() - 1)),
            "ArrowDown" => {
                let from = lab.playhead.get().at;
                edit_and_follow(
                    lab,
                    Command::PauseFetch {
                        broker,
                        from,
                        to: from.plus(PAUSE),
                    },
                );
                lab.dispatch(Command::DropStep);
            }
            _ => return,
        }
        event.prevent_default();
    };
    let click = move |event: MouseEvent| {
        if let Some(whole) = whole().filter(|_| event.detail() > 0) {
            let x = whole.left + from_px(f64::from(event.offset_x()));
            index.set(lanes.read().partition_point(|(_, area)| area.right < x));
        }
        if let Some((broker, _)) = chosen() {
            lab.dispatch(Command::KillOrStart(broker));
        }
    };
    view! {
        <button
            type="button"
            class="timeline-lanes"
            style=move || whole().map(|area| position(area, 0))
            aria-label=move || chosen().map(|(broker, _)| say!(text, LaneHandle, broker = broker))
            on:keydown=keydown
            on:click=click
        />
        <span class="timeline-lane" style=move || chosen().map(|(_, area)| position(area, 0)) />
    }
}
