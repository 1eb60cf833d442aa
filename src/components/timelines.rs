//! The producer, broker and consumer timelines of one or two runs, drawn as Story, Steps or Charts.

pub mod charts;
mod explanation;
mod row;
mod run_choice;
pub mod scroll;
mod steps;
mod story;
mod table;

use std::sync::Arc;

use highwater_core::sim::Instant;
use highwater_diagram::part::Parts;
use highwater_diagram::timeline::Timeline;
use highwater_diagram::view::TimelineView;
use highwater_i18n::say;
use highwater_lab::link::Tab;
use highwater_lab::session::{Command, Session, views};
use leptos::prelude::*;

use super::segmented::Segmented;
use crate::i18n::use_text;
use crate::store::{shared_memo, use_lab};
use charts::ChartsView;
use steps::StepsView;
use story::StoryView;

/// The timeline of run A, and of run B during a comparison.
pub type RunTimelines = Memo<Arc<[Arc<Timeline>]>>;

/// Derives the timelines of the [`Lab`](crate::store::Lab) in context, up to the instant that
/// `limit` gives.
pub fn use_timelines(limit: fn(&Session) -> Option<Instant>) -> RunTimelines {
    let lab = use_lab();
    let until = lab.select(limit);
    let last_run = shared_memo(move || match lab.run_b.get() {
        Some(b) => Arc::clone(&b.result),
        None => lab.run.get(),
    });

    // Each run has its own memo, so that a change of one does not rebuild the other's timeline.
    let [a, b] = [lab.run, last_run]
        .map(|run| shared_memo(move || Arc::new(run.get().timeline(until.get()))));
    shared_memo(move || match lab.run_b.get() {
        Some(_) => [a.get(), b.get()].into(),
        None => [a.get()].into(),
    })
}

/// Shows the run of the [`Lab`](crate::store::Lab) in context, within the session's time range and
/// up to its question.
///
/// If CSS limits the height of `.timelines`, the rows scroll under their headings and follow the
/// playhead, and Charts shrink or grow to that height.
#[component]
pub fn Timelines(
    /// Selects which of the producer, broker and consumer timelines are shown. By default all three
    /// are.
    #[prop(into, default = Signal::stored(Parts::ALL))]
    panels: Signal<Parts>,
    /// Fits the view into an embedded widget that is not expanded. Story then hides rows that do not
    /// fit.
    #[prop(optional, into)]
    compact: Signal<bool>,
    /// Whether to show the switch between the Story, Steps and Charts views.
    #[prop(into, default = Signal::stored(true))]
    has_switch: Signal<bool>,
    /// Puts Story's legend behind a disclosure.
    #[prop(optional)]
    folds_legend: bool,
    /// Opens Story at the playhead's row even at the end of the run.
    #[prop(optional)]
    opens_at_playhead: bool,
    /// Names the run in each row of Story that belongs to only one.
    #[prop(optional)]
    names_runs: bool,
) -> impl IntoView {
    let lab = use_lab();
    let timelines = use_timelines(Session::horizon);
    let options = lab.select(move |session| views::timeline_options(session, panels.get()));
    let timeline_view = lab.select(views::timeline_view);

    view! {
        <div class="timelines">
            <Show when=move || has_switch.get()>
                <div class="timelines-bar"><TimelineStyleSwitch /></div>
            </Show>
            {move || match timeline_view.get() {
                TimelineView::Story => view! {
                    <StoryView timelines options compact folds_legend opens_at_playhead names_runs />
                }.into_any(),
                TimelineView::Steps => view! { <StepsView timelines options /> }.into_any(),
                TimelineView::Charts => view! { <ChartsView panels has_switch=true /> }.into_any(),
            }}
        </div>
    }
}

#[component]
fn TimelineStyleSwitch() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let timeline_view = lab.select(views::timeline_view);
    let timeline_views = Signal::stored(
        TimelineView::ALL
            .map(|timeline_view| (timeline_view, timeline_view.label(text)))
            .to_vec(),
    );

    let choose =
        Callback::new(move |view| lab.dispatch(Command::OpenTab(Some(Tab::Timeline(view)))));
    view! {
        <Segmented
            label=say!(text, TimelineStyle)
            options=timeline_views
            value=timeline_view.into()
            on_change=choose
        />
    }
}
