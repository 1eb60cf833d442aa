//! One run's drawing as a slider that moves the playhead.

use highwater_core::kafka::ids::Millis;
use leptos::prelude::*;

use super::input::{ChartInput, Pointer};
use super::{VerticalLines, accessible_label};
use crate::i18n::{use_run_text, use_text};
use crate::store::Lab;

/// Whether live play runs. Values that change ten times a second can be neither read nor listened
/// to.
fn use_is_running(lab: Lab) -> Memo<bool> {
    Memo::new(move |_| lab.is_playing_live())
}

/// The line of values at the pointer, or else at the playhead.
pub fn use_values(input: ChartInput) -> Memo<String> {
    let text = use_run_text();
    let is_running = use_is_running(input.lab);
    Memo::new(move |_| match input.pointer.get() {
        Some(pointer) => input.values_at(pointer, &text.get()),
        None if is_running.get() => String::new(),
        None => {
            let at = input.lab.playhead.get().at;
            input.values_at(Pointer { at, panel: None }, &text.get())
        }
    })
}

#[component]
pub fn ChartSlider(
    input: ChartInput,
    /// The result of [`use_values`].
    values: Memo<String>,
    /// Whether the drawing has its element's size. Until then, it has no playhead.
    is_measured: Signal<bool>,
) -> impl IntoView {
    let ChartInput {
        lab,
        side,
        charts,
        drawing,
        is_still,
        ..
    } = input;
    let text = use_text();
    let is_running = use_is_running(lab);
    let playhead = move || lab.playhead.get().at;
    let playhead_fraction = Memo::new(move |_| {
        let is_shown = is_measured.get() && !is_still.get();
        charts.read().mark_at(playhead()).filter(|_| is_shown)
    });

    // The handle shows the playhead's time on the bottom axis, whose labels make room for it.
    let time = Memo::new(move |_| charts.read().time_label(playhead()));
    let handle = Memo::new(move |_| {
        drawing
            .read()
            .handle_at(playhead_fraction.get()?, &time.read())
    });
    let handle_style = move || {
        let x = handle.get().unwrap_or_default();
        let top = drawing.read().bottom_axis();
        format!("top:{top}px;translate:{}px;width:{}px", x.start, x.len())
    };
    let upper_labels = Memo::new(move |_| drawing.read().upper_labels());
    let bottom_labels = Memo::new(move |_| {
        let handle = handle.get();
        drawing.read().bottom_labels_beside(handle.as_ref())
    });

    let label = move || accessible_label(text, &charts.get(), side, is_running.get());
    let spoken_time = move || {
        let time = move || {
            let (from, to) = charts.read().range;
            playhead().clamp(from, to)
        };
        if is_running.get() {
            untrack(time)
        } else {
            time()
        }
    };
    let if_slider = move |value: Millis| (!is_still.get()).then_some(value.0);

    view! {
        <div
            class="tl-plot"
            node_ref=input.plot
            role=move || if is_still.get() { "img" } else { "slider" }
            tabindex=move || (!is_still.get()).then_some("0")
            aria-label=label
            aria-valuemin=move || if_slider(charts.read().range.0)
            aria-valuemax=move || if_slider(charts.read().range.1)
            aria-valuenow=move || if_slider(spoken_time())
            aria-valuetext=move || (!is_still.get() && !is_running.get()).then(|| values.get())
            on:pointerdown=move |event| input.capture_pointer(&event)
            on:pointermove=move |event| input.handle_pointer_move(&event)
            on:pointerleave=move |_| input.point_at(None)
            on:blur=move |_| input.highlight_send_at(None)
            on:click=move |event| input.handle_click(&event)
            on:keydown=move |event| input.handle_key(&event)
        >
            <svg
                aria-hidden="true"
                width=move || drawing.read().width
                viewBox=move || drawing.with(|it| format!("0 0 {} {}", it.width, it.height))
            >
                <g inner_html=move || drawing.read().shapes() />
                <g inner_html=move || upper_labels.get() />
                <g inner_html=move || bottom_labels.get() />
            </svg>
            <VerticalLines class="tl-pointer" fraction=input.marked_fraction() drawing />
            <VerticalLines class="tl-playhead" fraction=playhead_fraction drawing />
            <Show when=move || handle.read().is_some()>
                <span class="tl-handle" aria-hidden="true" style=handle_style>{time}</span>
            </Show>
        </div>
    }
}
