//! A drawing of the charts as a slider that moves the playhead. The lines for the playhead and the
//! pointer are elements outside the SVG, so moving them does not redraw it.

use highwater_core::kafka::ids::Millis;
use highwater_diagram::charts::ChartDrawing;
use highwater_i18n::say;
use leptos::prelude::*;

use super::input::ChartInput;
use crate::i18n::{use_run_text, use_text};

#[component]
pub fn ChartSlider(
    input: ChartInput,
    /// Whether the drawing has its element's size. Until then, it has no playhead.
    is_measured: Signal<bool>,
) -> impl IntoView {
    let ChartInput {
        lab,
        charts,
        frame,
        drawing,
        pointer,
        is_still,
        ..
    } = input;
    let text = use_text();
    let run_text = use_run_text();

    // Values that change ten times a second can be neither read nor listened to.
    let is_running = Memo::new(move |_| lab.is_playing_live());
    let values = Memo::new(move |_| {
        let is_wanted = pointer.read().is_some() || !is_running.get();
        (is_wanted && !is_still.get()).then(|| input.values(&run_text.get()))
    });

    let playhead = move || lab.playhead.get().at;
    let has_playhead = move || is_measured.get() && !is_still.get();
    let playhead_fraction =
        Memo::new(move |_| charts.read().mark_at(playhead()).filter(|_| has_playhead()));

    // The handle shows the playhead's time on the axis, whose labels make room for it. It stays at
    // the nearer end while the playhead is beyond the axis.
    let time = Memo::new(move |_| {
        let (charts, at) = (charts.read(), playhead());
        let time = charts.time_label(at);
        match charts.mark_at(at) {
            Some(_) => time,
            None if at < charts.range.0 => format!("{time} …"),
            None => format!("… {time}"),
        }
    });
    let handle = Memo::new(move |_| {
        let drawing = drawing.read();
        let x = drawing.x_of(charts.read().fraction(playhead()));
        has_playhead().then(|| drawing.handle_at(x, &time.read()))
    });
    let handle_style = move || {
        let x = handle.get().unwrap_or_default();
        format!("translate:{}px;width:{}px", x.start, x.len())
    };
    let axis_y = Memo::new(move |_| format!("--axis:{}px", drawing.read().axis_y()));
    let upper_labels = Memo::new(move |_| drawing.read().upper_labels());
    let axis_labels = Memo::new(move |_| {
        let handle = handle.get();
        drawing.read().axis_labels_beside(handle.as_ref())
    });

    let label = move || {
        let side = frame.get().side;
        let description = if is_running.get() {
            charts.read().describe_incidents(side, text)
        } else {
            charts.read().describe(side, text)
        };
        say!(
            text,
            TimelineDetail,
            a = say!(text, TimelineCharts),
            b = description
        )
    };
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
            class:chart-pointed=move || pointer.read().is_some()
            style=axis_y
            node_ref=input.plot
            role=move || if is_still.get() { "img" } else { "slider" }
            tabindex=move || (!is_still.get()).then_some("0")
            aria-label=label
            aria-valuemin=move || if_slider(charts.read().range.0)
            aria-valuemax=move || if_slider(charts.read().range.1)
            aria-valuenow=move || if_slider(spoken_time())
            aria-valuetext=move || values.get().filter(|_| !is_running.get())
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
                <g inner_html=move || drawing.read().shapes.clone() />
                <g inner_html=move || upper_labels.get() />
                <g inner_html=move || axis_labels.get() />
            </svg>
            <VerticalLine class="tl-pointer" fraction=input.marked_fraction() drawing />
            <VerticalLine class="tl-playhead" fraction=playhead_fraction drawing />
            <Show when=move || handle.read().is_some()>
                <span class="tl-handle" aria-hidden="true" style=handle_style>{time}</span>
            </Show>
            <p class="chart-values" aria-hidden="true">{values}</p>
        </div>
    }
}

/// A line across all tracks, at `fraction` of the time axis. It breaks at every text.
#[component]
fn VerticalLine(
    class: &'static str,
    fraction: Memo<Option<f64>>,
    drawing: Memo<ChartDrawing>,
) -> impl IntoView {
    let x = Memo::new(move |_| Some(drawing.read().x_of(fraction.get()?)));
    let pieces = Memo::new(move |_| x.get().map_or_else(Vec::new, |x| drawing.read().line_at(x)));
    let elements = move || {
        let styles = pieces
            .get()
            .into_iter()
            .map(|y| format!("top:{}px;height:{}px", y.start, y.len()));
        styles
            .map(|style| view! { <b style=style /> })
            .collect_view()
    };
    let style = move || format!("translate:{}px", x.get().unwrap_or(0));
    view! { <i class=class style=style>{elements}</i> }
}
