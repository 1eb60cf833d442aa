//! The Charts view, in a box whose size CSS gives it.

mod buttons;
pub mod input;
pub mod slider;

use std::sync::Arc;

use gloo_timers::callback::Timeout;
use highwater_diagram::charts::{ChartDrawing, Charts, Frame, Heights, PlacedChip};
use highwater_diagram::part::Parts;
use highwater_diagram::side::Side;
use highwater_i18n::say;
use highwater_lab::controls::Buttons;
use highwater_lab::session::{Session, views};
use leptos::html::Div;
use leptos::prelude::*;
use web_sys::Element;

use self::buttons::BrokerButtons;
use self::input::ChartInput;
use self::slider::ChartSlider;
use super::run_choice::RunChoice;
use super::{RunTimelines, use_timelines};
use crate::browser::observe::{use_size, use_width};
use crate::i18n::{use_run_text, use_text};
use crate::store::{frozen_while, shared_memo, use_lab};

/// The width of the drawing in a static page, which scales it to fit.
const STATIC_WIDTH: u32 = 480;
/// Below this width, a switch may show one of two compared runs.
const SWITCH_BELOW: u32 = 560;

/// In the context of a page that shows the timed list, whose times Charts then repeats.
#[derive(Clone, Copy)]
pub struct HasChips;

/// Draws the runs of the [`Lab`](crate::store::Lab) in context.
///
/// CSS gets the drawing's `--least` and `--natural` height, and the drawing fills whatever height
/// it chooses for `.chart-box`.
#[component]
pub fn ChartsView(
    /// The timelines below the brokers.
    #[prop(into, default = Signal::stored(Parts::ALL))]
    panels: Signal<Parts>,
    /// Folds a gap between two scenes that would take most of the time axis.
    #[prop(optional)]
    folds_gap: bool,
    /// Shows one of two compared runs at a time if the view is narrow.
    #[prop(optional)]
    has_switch: bool,
    /// The buttons beside each broker's ribbon.
    #[prop(optional)]
    buttons: Buttons,
    /// Receives the px by which the box exceeds the drawing's natural height.
    #[prop(optional)]
    spare: Option<RwSignal<i32>>,
) -> impl IntoView {
    let lab = use_lab();
    let (timelines, charts) = use_charts(panels, folds_gap);
    let node = NodeRef::<Div>::new();
    let size = use_size(move || node.get().map(Element::from));
    let buttons_node = NodeRef::<Div>::new();
    let buttons_width = use_width(buttons_node);
    let is_measured = Signal::derive(move || size.get().0 != 0);

    let shown = RwSignal::new(Side::A);
    let is_switched = Memo::new(move |_| {
        has_switch && lab.run_b.read().is_some() && (1..SWITCH_BELOW).contains(&size.get().0)
    });
    let frame = Memo::new(move |_| match size.get() {
        (0, _) => Frame::of_width(STATIC_WIDTH),
        (width, height) => Frame {
            width,
            height: Some(height),
            side: is_switched.get().then(|| shown.get()),
            buttons_width: buttons_width.get(),
        },
    });
    let heights = Memo::new(move |_| charts.read().heights(frame.get()));
    if let Some(spare) = spare {
        Effect::new(move || spare.set(size.get().1 as i32 - heights.get().natural as i32));
    }

    let pointer = RwSignal::new(None);
    let input = ChartInput::new(charts, timelines, frame, pointer, Signal::stored(false));
    let ribbons = Memo::new(move |_| input.drawing.read().areas[0].y.clone());
    let style = move || {
        let Heights { least, natural } = heights.get();
        let (top, height) = ribbons.with(|y| (y.start, y.len()));
        format!(
            "--least:{least}px;--natural:{natural}px;--ribbons-top:{top}px;--ribbons-height:{height}px"
        )
    };
    let is_cut = move || is_measured.get() && input.drawing.read().height > size.get().1;
    let name = move || charts.read().name(shown.get()).to_owned();

    view! {
        <div
            class="chart-view"
            class:tl-live=lab.is_live
            style=style
            role="group"
            aria-label=say!(use_text(), TabTimelines)
        >
            {(!buttons.is_empty()).then(|| view! {
                <div class="chart-buttons" node_ref=buttons_node><BrokerButtons buttons charts /></div>
            })}
            <Show when=move || is_switched.get()>
                <div class="chart-choice"><b>{name}</b><RunChoice shown /></div>
            </Show>
            <div class="chart-box" data-cut=is_cut node_ref=node>
                <ChartSlider input is_measured />
                <ChipButtons drawing=input.drawing />
            </div>
        </div>
    }
}

/// Lays a button over each chip of the drawing.
#[component]
fn ChipButtons(drawing: Memo<ChartDrawing>) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let chips = Memo::new(move |_| drawing.read().chips.clone());
    let button = move |PlacedChip { chip, x }| {
        view! {
            <button
                type="button"
                class="chart-chip"
                style=format!("left:{}px;width:{}px", x.start, x.len())
                aria-label=say!(text, EntryGoTo, time = chip.label)
                on:click=move |_| lab.seek_time(chip.at)
            />
        }
    };
    move || chips.get().into_iter().map(button).collect_view()
}

/// Derives the charts, and the timelines that they draw. During live play both end at the present,
/// so nothing can reveal the future.
fn use_charts(panels: Signal<Parts>, folds_gap: bool) -> (RunTimelines, Memo<Arc<Charts>>) {
    let lab = use_lab();
    let text = use_run_text();
    let finished = use_timelines(Session::until);
    let timelines: RunTimelines = shared_memo(move || {
        let whole = finished.get();
        match lab.present.get() {
            Some(now) => lab.peek(|session| views::timelines_up_to(session, &whole, now).into()),
            None => whole,
        }
    });

    let options = lab.select(move |session| views::timeline_options(session, panels.get()));
    let axis_end = lab.select(Session::time_axis_end);
    let has_chips = use_context::<HasChips>().is_some();
    let chips = Memo::new(move |_| {
        lab.present.track();
        has_chips.then(|| lab.with_content(Session::chips))?
    });
    let charts = shared_memo(move || {
        let chips = chips.get();
        let timelines = timelines.get();
        let options = options.get();
        let text = &text.get();
        let is_live = axis_end.get().is_some();

        Arc::new(lab.peek(|session| {
            if is_live {
                let mut charts = views::live_charts(text, session, &timelines, &options);
                lab.axes.write_value().apply(session, &mut charts);
                return charts.with_chips(chips);
            }
            let charts = views::charts_from_timelines(text, session, &timelines, &options);
            let charts = charts.with_chips(chips);
            if folds_gap {
                views::with_fold(text, session, charts)
            } else {
                charts
            }
        }))
    });

    let is_waiting = use_unpainted_edit();
    (
        frozen_while(is_waiting, timelines),
        frozen_while(is_waiting, charts),
    )
}

/// Whether the browser has yet to paint an edit that was made while live play runs. The charts wait
/// for that, because their timelines take longer to build than the answer.
fn use_unpainted_edit() -> Memo<bool> {
    let lab = use_lab();
    let revision = lab.select(Session::revision);
    let painted = RwSignal::new(revision.get_untracked());
    Effect::new(move || {
        let revision = revision.get();
        // A timeout that an animation frame sets fires after that frame is painted.
        request_animation_frame(move || {
            Timeout::new(0, move || _ = painted.try_set(revision)).forget();
        });
    });
    Memo::new(move |_| lab.is_playing_live() && revision.get() != painted.get())
}
