//! Builds the alt text of an exported picture.

use highwater_core::kafka::event::{Event, EventKind};
use highwater_diagram::part::{FigurePart, Parts};

use super::{ExportOptions, with_colon};
use crate::session::{Session, query};
use highwater_core::sim::{Instant, Run};
use highwater_diagram::cluster::{COLUMNS, ClusterSnapshot, labels};
use highwater_i18n::Text;
use highwater_i18n::arg::millis;
use highwater_i18n::because::Narrator;
use highwater_i18n::describe::record_line;
use highwater_i18n::say;

/// The maximum length of the alt text, in characters. It is short because screen readers read it without a break.
pub const LONGEST: usize = 500;

/// Builds the alt text of one run: `title`, the logs at the moment that matters, the main events and each record's
/// outcome.
pub(super) fn of_run(
    text: &Text,
    session: &Session,
    title: &str,
    options: &ExportOptions<'_>,
) -> String {
    // Add nothing to the title of an A/B comparison, because it already states the outcome of both runs.
    if session.compared().is_some() {
        return title.to_owned();
    }
    let result = session.result();
    let run = &result.run;
    let narrator = Narrator::new(text, run);
    // While a question is unanswered, omit later events and the records' outcomes, which would reveal the answer.
    let (seen, known) = match session.until() {
        Some(until) => (run.events_before(until), 0),
        None => (run.events.len(), result.verdict.records.len()),
    };
    let marked = result
        .marked_instant()
        .filter(|_| session.until().is_none());
    let moment = options
        .figure
        .parts
        .has(FigurePart::Cluster)
        .then(|| session.playhead())
        .or(marked);
    let parts = query::cluster_parts(session, options.figure.parts);
    let logs = moment.map(|moment| logs(text, run, moment, parts));
    // The cluster alone shows nothing of what happens later.
    let (seen, known) = if !options.figure.answer && !options.figure.has_diagram() {
        (run.events_before(session.playhead()), 0)
    } else {
        (seen, known)
    };
    let turns = run
        .events
        .iter()
        .take(seen)
        .filter(|event| is_turning_point(event));
    let turns = turns.map(|event| format!("{}: {}", millis(event.at), narrator.caption(event)));
    let records = result.verdict.records.iter().take(known);
    let records = records.map(|record| record_line(text, record, &result.impact));
    let records = records.map(|line| say!(text, FullStop, sentence = line));
    let title = if options.figure.answer {
        title
    } else {
        &with_colon(title)
    };
    join(title, logs.into_iter().chain(turns).chain(records))
}

/// Appends sentences to `title` while they fit the length limit.
pub(super) fn join(title: &str, sentences: impl IntoIterator<Item = String>) -> String {
    let mut alt = title.to_owned();
    for sentence in sentences {
        if alt.chars().count() + sentence.chars().count() >= LONGEST {
            break;
        }
        alt.extend([" ", &sentence]);
    }
    alt
}

/// The drawn offsets of each drawn broker at an instant, in one sentence.
fn logs(text: &Text, run: &Run, instant: Instant, parts: Parts) -> String {
    let snapshot = ClusterSnapshot::new(run, instant, COLUMNS);
    let nodes = snapshot.rows(parts).into_iter();
    let brokers = nodes.filter_map(|node| {
        let marks = labels::marks(snapshot.replica(node)?, parts).into_iter();
        let marks = marks
            .rev()
            .map(|mark| format!(" {} {}", mark.name, mark.offset));
        Some(labels::name(text, node) + &marks.collect::<Vec<_>>().join(","))
    });
    let brokers = brokers.collect::<Vec<_>>().join("; ");
    say!(
        text,
        FullStop,
        sentence = format!("{}: {brokers}", millis(instant.at))
    )
}

/// Whether a broker stops or starts, the leader changes or a log is truncated.
fn is_turning_point(event: &Event) -> bool {
    match &event.kind {
        EventKind::BrokerStopped { .. }
        | EventKind::BrokerStarted { .. }
        | EventKind::BrokerExited { .. }
        | EventKind::Truncated { .. } => true,
        EventKind::PartitionChanged { before, after, .. } => before.leader != after.leader,
        _ => false,
    }
}
