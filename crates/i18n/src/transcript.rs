//! Formats a run as text, for the command line and for copying from the lab.

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::map::Map;
use highwater_core::scenario::Action;
use highwater_core::scenario::value::StepOutcome;
use highwater_core::sim::Run;
use highwater_summary::{Analysis, Prominence};

use super::Text;
use super::arg::millis;
use super::because::Narrator;
use super::describe::record_line;
use super::entry::format_list;
use super::headline::headline;
use crate::say;

/// Which events a transcript includes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Detail {
    /// The events that are not [routine](Prominence::Routine), with repeated retries collapsed into
    /// one line.
    #[default]
    Plain,
    /// Every event, including idle polling, heartbeats and messages.
    Everything,
}

/// A transcript collapses a retry only if it repeats at least this many times.
const MIN_FOLDED_REPEATS: usize = 3;

/// Formats the events that `detail` selects, one per line. [`Detail::Plain`] prints a retry that
/// repeats at least three times only once, with a count of the repeats.
pub fn transcript(text: &Text, run: &Run, detail: Detail) -> String {
    let narrator = Narrator::new(text, run);
    if detail == Detail::Everything {
        return run
            .events
            .iter()
            .map(|event| line(&narrator, event) + "\n")
            .collect();
    }

    let events: Vec<&Event> = run
        .events
        .iter()
        .filter(|event| Prominence::Explanation.is_reached_by(event))
        .collect();
    let mut out = String::new();
    // Collapse repeated retries only between cluster changes, so that the effect of each change
    // stays visible.
    for phase in events.split_inclusive(|event| changes_cluster(&event.kind)) {
        write_with_folded_retries(&mut out, run, &narrator, phase);
    }
    out
}

/// Writes a line per event, except that a frequent retry gets one line with a count.
fn write_with_folded_retries(
    out: &mut String,
    run: &Run,
    narrator: &Narrator<'_>,
    events: &[&Event],
) {
    let keys: Vec<Option<String>> = events
        .iter()
        .map(|event| retry_key(narrator, event))
        .collect();
    let mut groups: Map<&str, Vec<&Event>> = Map::new();
    for (event, key) in events.iter().zip(&keys) {
        if let Some(key) = key {
            groups.entry(key).or_default().push(event);
        }
    }

    let text = narrator.text();
    for (event, key) in events.iter().zip(&keys) {
        let group = key.as_deref().and_then(|key| groups.get(&key));
        let note = match group.map(Vec::as_slice) {
            Some([first, repeats @ ..]) if repeats.len() >= MIN_FOLDED_REPEATS => {
                if first.id != event.id {
                    continue;
                }
                repeats
                    .last()
                    .map(|last| say!(text, TranscriptRepeats, n = repeats.len(), at = last.at))
            }
            _ => step_outcome(text, run, event),
        };
        out.push_str(&text.sentences([line(narrator, event)].into_iter().chain(note)));
        out.push('\n');
    }
}

/// Says why the step that `event` begins was skipped, or why its reassignment was refused. No event
/// reports either.
fn step_outcome(text: &Text, run: &Run, event: &Event) -> Option<String> {
    let EventKind::Step { step } = event.kind else {
        return None;
    };
    let outcome = &run.steps[step as usize].outcome;
    let action = &run.scenario.steps[step as usize].action;
    let is_unreported = matches!(outcome, StepOutcome::Impossible(_))
        || matches!(action, Action::Reassign(_) | Action::CancelReassignment);
    is_unreported.then(|| super::step::outcome(text, outcome))?
}

fn changes_cluster(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::PartitionChanged { .. }
            | EventKind::BrokerStopped { .. }
            | EventKind::BrokerStarted { .. }
            | EventKind::Incident { .. }
            | EventKind::LinkChanged { .. }
            | EventKind::ConfigSet { .. }
    )
}

/// Returns a key that is equal for all repeats of an event in a retry loop, or `None` for an event
/// outside such loops.
fn retry_key(narrator: &Narrator<'_>, event: &Event) -> Option<String> {
    match event.kind {
        // The captions of these two events include an attempt number or a deadline that changes
        // with each retry, so they cannot serve as the key. Build one from the events' fields.
        EventKind::ProduceSent {
            send,
            attempt: 2..,
            to,
        } => Some(format!("resent {send} {to}")),
        EventKind::ProduceParked { broker, send, .. } => Some(format!("parked {send} {broker}")),
        EventKind::ProduceAnswered { retry: true, .. }
        | EventKind::ProduceQueued { .. }
        | EventKind::ProduceCompleted { result: Err(_), .. }
        | EventKind::AppendRefused { .. }
        | EventKind::DuplicateRecognised { .. }
        | EventKind::MessageLost { .. }
        | EventKind::HwHeld { .. }
        | EventKind::FetchServed { error: Some(_), .. }
        | EventKind::ConsumerFailed { .. }
        | EventKind::ClientDisconnected { .. }
        | EventKind::IsrProposed { .. }
        | EventKind::IsrAnswered { result: Err(_), .. }
        | EventKind::AlterPartitionRefused { .. }
        | EventKind::RegistrationRefused { .. } => Some(narrator.caption(event)),
        _ => None,
    }
}

/// One transcript line without its line feed. The time is right-aligned in ten columns.
pub fn line(narrator: &Narrator<'_>, event: &Event) -> String {
    let time = format!("{:>10}", millis(event.at));
    say!(
        narrator.text(),
        TimeAndText,
        time,
        text = narrator.because(event).text
    )
}

/// Formats the verdict: its title, one line per entry, one per detail, and one line per record.
pub fn verdict_text(text: &Text, run: &Run) -> String {
    let Analysis {
        verdict,
        impact,
        summary,
    } = Analysis::of(run);
    let headline = headline(text, &summary.answer);
    let records = verdict
        .records
        .iter()
        .map(|record| record_line(text, record, &impact));

    [headline.title]
        .into_iter()
        .chain(format_list(text, &summary.answer.entries))
        .chain(headline.details)
        .chain(records)
        .map(|line| line + "\n")
        .collect()
}
