//! The Charts view. The lines for the playhead and the pointer are elements outside the SVG, so
//! moving them does not redraw it.

pub mod boxed;
pub mod input;
mod slider;

use std::sync::Arc;

use highwater_diagram::charts::{ChartDrawing, ChartSize, Charts, PlotSize};
use highwater_diagram::side::Side;
use highwater_diagram::view::{Panel, TimelineOptions};
use highwater_i18n::{Text, say};
use highwater_lab::session::{Session, views};
use leptos::html::Div;
use leptos::prelude::*;
use web_sys::Element;

use self::input::{ChartInput, Pointer};
use self::slider::{ChartSlider, use_values};
use super::RunTimelines;
use super::run_choice::RunChoice;
use crate::browser::fit::{fit, spare_height};
use crate::browser::observe::use_width;
use crate::i18n::{use_run_text, use_text};
use crate::store::{shared_memo, use_lab};

/// The width of the drawing in a static page, which scales it to fit.
const STATIC_WIDTH: u32 = 480;

/// Derives the charts, and the part of `timelines` that they draw. During live play both end at the
/// present, so nothing can reveal the future.
fn use_charts(
    timelines: RunTimelines,
    options: Memo<TimelineOptions>,
    holds_axes: Signal<bool>,
    is_in_lab: bool,
) -> (RunTimelines, Memo<Arc<Charts>>) {
    let lab = use_lab();
    let text = use_run_text();
    let timelines: RunTimelines = shared_memo(move || {
        let whole = timelines.get();
        match lab.present.get() {
            Some(now) => lab.peek(|session| views::timelines_up_to(session, &whole, now).into()),
            None => whole,
        }
    });

    let axis_end = lab.select(Session::time_axis_end);
    let charts = shared_memo(move || {
        let timelines = timelines.get();
        let options = options.get();
        let text = &text.get();
        let build = match axis_end.get() {
            Some(_) => views::live_charts,
            None => views::charts_from_timelines,
        };
        let mut charts = lab.peek(|session| build(text, session, &timelines, &options));
        if is_in_lab {
            charts = lab.peek(|session| views::lab_charts(text, session, &timelines, charts));
        }
        if holds_axes.get() {
            lab.peek(|session| lab.axes.write_value().apply(session, &mut charts));
        }
        Arc::new(charts)
    });
    (timelines, charts)
}

#[component]
pub fn ChartsView(
    timelines: RunTimelines,
    options: Memo<TimelineOptions>,
    compact: Signal<bool>,
    on_expand: Option<Callback<()>>,
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let (timelines, charts) = use_charts(timelines, options, lab.is_live.into(), false);
    let live_layout = Memo::new(move |_| charts.read().live_layout());
    let run_count = Memo::new(move |_| 1 + usize::from(lab.run_b.read().is_some()));

    let scroller = NodeRef::<Div>::new();
    let resized = Trigger::new();
    let size = RwSignal::new(ChartSize::default());
    // Charts that do not fit shrink and leave out ("fold") the strips, until the user unfolds them.
    let is_unfolded = RwSignal::new(false);
    let restore = move || {
        if live_layout.read().is_none() {
            charts.track();
        }
        resized.track();
        let plots = if compact.get() || is_unfolded.get() {
            PlotSize::Compact
        } else {
            PlotSize::Full
        };
        size.set(plots.into());
        !is_unfolded.get()
    };
    let shrink = move |_: &Element, excess| {
        let smaller = charts
            .get_untracked()
            .smaller_size(size.get_untracked(), excess);
        if let Some(smaller) = smaller {
            size.set(smaller);
        }
        smaller.is_some()
    };
    let grow = move |element: &Element| {
        let before = size.get_untracked();
        let stretched = charts
            .get_untracked()
            .stretched_size(before, spare_height(element));
        size.set(stretched);
        stretched != before
    };
    fit(scroller, restore, shrink, grow);

    let size = Memo::new(move |_| size.get());
    let on_unfold = on_expand.unwrap_or_else(|| Callback::new(move |()| is_unfolded.set(true)));
    let pointer = RwSignal::new(None);
    let shown_side = RwSignal::new(Side::A);

    view! {
        <Show when=move || run_count.get() == 2><RunChoice shown=shown_side /></Show>
        <div
            class="timelines-scroll tl-charts"
            class:tl-live=lab.is_live
            class:tl-shows-b=move || shown_side.get() == Side::B
            role="group"
            aria-label=say!(text, TabTimelines)
            node_ref=scroller
        >
            <For each={move || Side::of_runs(run_count.get())} key=|side| *side let:side>
                <RunCharts side charts size timelines pointer resized on_unfold />
            </For>
        </div>
        <p class="tl-hint" hidden=move || size.get().plots != PlotSize::Full>
            {say!(text, ChartHint)}
        </p>
    }
}

/// The charts of one run, as a slider that moves the playhead.
#[component]
pub fn RunCharts(
    side: Side,
    charts: Memo<Arc<Charts>>,
    size: Memo<ChartSize>,
    timelines: RunTimelines,
    /// Shared, so that the charts of both runs mark it.
    pointer: RwSignal<Option<Pointer>>,
    /// Notified when the width changes, because labels then wrap differently.
    #[prop(default = Trigger::new())]
    resized: Trigger,
    /// Shows the strips if `size` leaves them out.
    #[prop(default = Callback::new(|()| {}))]
    on_unfold: Callback<()>,
    /// Makes the charts a plain picture.
    #[prop(default = Signal::stored(false))]
    is_still: Signal<bool>,
    #[prop(default = STATIC_WIDTH)] static_width: u32,
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let node = NodeRef::<Div>::new();

    let measured_width = use_width(node);
    let width = move || {
        if measured_width.get() == 0 {
            static_width
        } else {
            measured_width.get()
        }
    };
    Effect::watch(
        move || measured_width.get(),
        move |_, _, _| resized.notify(),
        false,
    );
    let drawing = Memo::new(move |_| charts.get().svg_at_size(side, width(), size.get()));

    let input = ChartInput {
        lab,
        side,
        charts,
        timelines,
        drawing,
        plot: node,
        pointer,
        is_still,
    };
    let values = use_values(input);
    let is_measured = Signal::derive(move || measured_width.get() != 0);

    view! {
        <div class="tl-chart">
            <p class="tl-values">
                <b>{move || charts.read().name(side).to_owned()}</b>
                <span hidden={move || size.get().plots >= PlotSize::Tight}>{values}</span>
            </p>
            <div class="tl-folded" hidden=move || !drawing.read().is_folded>
                <button type="button" class="link" on:click=move |_| on_unfold.run(())>
                    {say!(text, ChartFolded)}
                </button>
            </div>
            <ChartSlider input values is_measured />
        </div>
    }
}

fn accessible_label(text: &Text, charts: &Charts, side: Side, is_running: bool) -> String {
    let description = if is_running {
        charts.describe_incidents(side)
    } else {
        charts.describe(side)
    };
    let name = format!("{} {}", say!(text, TimelineCharts), charts.name(side));
    say!(
        text,
        TimelineDetail,
        a = name.trim_end().to_owned(),
        b = description
    )
}

/// A line across the charts of each time axis, at `fraction` of it. It breaks at every text.
#[component]
fn VerticalLines(
    class: &'static str,
    fraction: Memo<Option<f64>>,
    drawing: Memo<ChartDrawing>,
) -> impl IntoView {
    let line_of = |axis| {
        let line = Memo::new(move |_| drawing.read().line_at(axis, fraction.get()?));
        let x = Memo::new(move |_| line.read().as_ref().map_or(0, |(x, _)| *x));
        let pieces = Memo::new(move |_| line.get().map_or_else(Vec::new, |(_, pieces)| pieces));
        let elements = move || {
            let styles = pieces
                .get()
                .into_iter()
                .map(|y| format!("top:{}px;height:{}px", y.start, y.len()));
            styles
                .map(|style| view! { <b style=style /> })
                .collect_view()
        };
        view! { <i class=class style=move || format!("translate:{}px", x.get())>{elements}</i> }
    };
    (0..Panel::ALL.len()).map(line_of).collect_view()
}
