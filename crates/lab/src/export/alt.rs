//! Builds the alt text of an exported picture.

use highwater_core::kafka::event::{Event, EventKind};

use crate::session::Session;
use highwater_i18n::Text;
use highwater_i18n::arg::millis;
use highwater_i18n::because::Narrator;
use highwater_i18n::describe::record_line;
use highwater_i18n::say;

/// The maximum length of the alt text, in characters. It is short because screen readers read it without a break.
pub const LONGEST: usize = 500;

/// Builds the alt text: `title`, then the run's main events and each record's outcome, up to the length limit.
pub fn alt(text: &Text, session: &Session, title: &str) -> String {
    let mut alt = title.to_owned();
    // Add nothing to the title of an A/B comparison, because it already states the outcome of both runs.
    if session.compared().is_some() {
        return alt;
    }
    let result = session.result();
    let run = &result.run;
    let narrator = Narrator::new(text, run);
    // While a question is unanswered, omit later events and the records' outcomes, which would reveal the answer.
    let (seen, known) = match session.until() {
        Some(until) => (run.events_before(until), 0),
        None => (run.events.len(), result.verdict.records.len()),
    };
    let turns = run
        .events
        .iter()
        .take(seen)
        .filter(|event| is_turning_point(event));
    let turns = turns.map(|event| format!(" {}: {}", millis(event.at), narrator.caption(event)));
    let records = result.verdict.records.iter().take(known);
    let records = records.map(|record| record_line(text, record, &result.impact));
    let records = records.map(|line| format!(" {}", say!(text, FullStop, sentence = line)));
    for sentence in turns.chain(records) {
        if alt.chars().count() + sentence.chars().count() > LONGEST {
            break;
        }
        alt.push_str(&sentence);
    }
    alt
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
