//! Builds a session's timeline views, and the drawing options for its cluster and Messages views.

use std::sync::Arc;

use highwater_core::sim::Instant;
use highwater_diagram::charts::Charts;
use highwater_diagram::messages::Layout;
use highwater_diagram::part::{FigurePart, Parts};
use highwater_diagram::side::Side;
use highwater_diagram::steps::Steps;
use highwater_diagram::story::{Story, StorySource};
use highwater_diagram::timeline::Timeline;
use highwater_diagram::view::{Source, TimelineOptions, TimelineView};
use highwater_i18n::Text;

use super::run_names::run_name;
use super::state::Session;
use crate::figure::names::unique_offsets;
use crate::link::Tab;

/// The open tab.
pub fn tab(session: &Session) -> Tab {
    session.tab.unwrap_or(Tab::Timeline(timeline_view(session)))
}

/// The open timeline view. Under any other tab, and by default, it is Charts if run A has many
/// sends, and otherwise Story.
pub fn timeline_view(session: &Session) -> TimelineView {
    match session.tab {
        Some(Tab::Timeline(view)) => view,
        _ => TimelineView::for_run(&session.result().run),
    }
}

/// Builds the timeline of run A, and of run B during a comparison. Omits events hidden by an
/// unanswered question.
pub fn timelines(session: &Session) -> Vec<Arc<Timeline>> {
    timelines_until(session, session.until())
}

/// Like [`timelines`], but omits the events after `until`.
pub fn timelines_until(session: &Session, until: Option<Instant>) -> Vec<Arc<Timeline>> {
    session
        .runs()
        .map(|result| Arc::new(result.timeline(until)))
        .collect()
}

/// Combines each of the session's [`timelines`] with its run and the run's name, as input for
/// drawing.
pub fn sources<'a>(
    text: &Text,
    session: &'a Session,
    timelines: &'a [Arc<Timeline>],
) -> Vec<Source<'a>> {
    let sides = Side::enumerate(session.runs().zip(timelines));
    sides
        .map(|(side, (result, timeline))| Source {
            run: &result.run,
            index: result.index(),
            timeline,
            name: run_name(text, session, side),
        })
        .collect()
}

/// Returns the drawing options for the chosen timelines, with the session's time range and expanded
/// idle periods.
pub fn timeline_options(session: &Session, panels: Parts) -> TimelineOptions {
    TimelineOptions {
        panels,
        range: session.shown(),
        unfolded: session.unfolded().clone(),
    }
}

pub fn story(text: &Text, session: &Session) -> Story {
    story_from_timelines(
        text,
        session,
        &timelines(session),
        session.until(),
        Parts::ALL,
    )
}

/// Like [`story`], but reuses the result of [`timelines_until`] and draws only the given `parts`.
pub fn story_from_timelines(
    text: &Text,
    session: &Session,
    timelines: &[Arc<Timeline>],
    until: Option<Instant>,
    parts: Parts,
) -> Story {
    let runs = sources(text, session, timelines)
        .into_iter()
        .zip(session.runs());
    let sources: Vec<_> = runs
        .map(|(source, result)| StorySource {
            source,
            placement: result.script.placement(),
            scenes: &result.scenes,
            verdict: &result.verdict,
            impact: &result.impact,
        })
        .collect();
    Story::new(&sources, session.shown(), until, parts, text)
}

pub fn steps(text: &Text, session: &Session, panels: Parts) -> Steps {
    Steps::new(
        &sources(text, session, &timelines(session)),
        &timeline_options(session, panels),
        text,
    )
}

pub fn charts(text: &Text, session: &Session, panels: Parts) -> Charts {
    let options = timeline_options(session, panels);
    charts_from_timelines(text, session, &timelines(session), &options)
}

/// Like [`charts`], but reuses the result of [`timelines`].
pub fn charts_from_timelines(
    text: &Text,
    session: &Session,
    timelines: &[Arc<Timeline>],
    options: &TimelineOptions,
) -> Charts {
    let charts = Charts::new(&sources(text, session, timelines), options, text);
    charts.in_zone_order(session.result().script.placement())
}

/// Cuts the result of [`timelines`] at `present`, for [`live_charts`].
pub fn timelines_up_to(
    session: &Session,
    timelines: &[Arc<Timeline>],
    present: Instant,
) -> Vec<Arc<Timeline>> {
    let sides = session.runs().zip(timelines);
    sides
        .map(|(result, timeline)| Arc::new(timeline.up_to(&result.run, present)))
        .collect()
}

/// Builds a frame of live play from the result of [`timelines_up_to`].
pub fn live_charts(
    text: &Text,
    session: &Session,
    timelines: &[Arc<Timeline>],
    options: &TimelineOptions,
) -> Charts {
    let sources = sources(text, session, timelines);
    let end = session.time_axis_end().unwrap_or(session.live_end());
    Charts::live(&sources, options, end, text)
        .with_upcoming_steps(&sources, text)
        .in_zone_order(session.result().script.placement())
}

/// Folds a long gap between the scenes of the session's runs.
pub fn with_fold(text: &Text, session: &Session, charts: Charts) -> Charts {
    charts.with_fold(session.runs().flat_map(|result| result.scenes.all()), text)
}

/// Adapts `parts` to the space in a figure's cluster view. An A/B comparison, for example, has no
/// room for the tree layout. Records keep their names if offsets would not tell them apart.
pub fn cluster_parts(session: &Session, mut parts: Parts) -> Parts {
    if !parts.has(FigurePart::Names) && unique_offsets(session).is_none() {
        parts.set(FigurePart::Names, true);
    }
    parts.tree &= session.compared().is_none();
    if parts.tree {
        parts.with_tree_layout(session.scenario().all_replicas().len())
    } else {
        parts
    }
}

/// The layout options of the sequence diagram (the Messages view), for a `width` in px.
pub fn message_layout(session: &Session, width: u32, parts: Parts) -> Layout {
    Layout {
        width,
        idle: session.idle,
        brief: false,
        record: session.selected(),
        range: session.shown(),
        until: session.until(),
        parts,
    }
}
