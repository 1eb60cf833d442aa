//! What a picture shows, short enough for the `alt` of an image.

use highwater_core::kafka::event::{Event, EventKind};

use crate::session::Session;
use highwater_i18n::Text;
use highwater_i18n::arg::millis;
use highwater_i18n::because::Narrator;
use highwater_i18n::describe::record_line;
use highwater_i18n::say;

/// The most letters: software that reads an `alt` aloud reads it in one go.
pub const LONGEST: usize = 500;

/// The title, which has the answer; the turns of the run, and then what became of its records, as far as there is room.
pub fn alt(text: &Text, session: &Session, title: &str) -> String {
    let mut alt = title.to_owned();
    // Of two runs the answers are told, and not whose turn is whose.
    if session.compared().is_some() {
        return alt;
    }
    let ran = session.result();
    let run = &ran.run;
    let narrator = Narrator::new(text, run);
    // What comes after an open question would answer it.
    let (seen, known) = match session.until() {
        Some(until) => (run.events_before(until), 0),
        None => (run.events.len(), ran.verdict.records.len()),
    };
    let turns = run.events.iter().take(seen).filter(|event| is_turn(event));
    let turns = turns.map(|event| format!(" {}: {}", millis(event.at), narrator.caption(event)));
    let records = ran.verdict.records.iter().take(known);
    let records = records.map(|record| record_line(text, record));
    let records = records.map(|line| format!(" {}", say!(text, FullStop, sentence = line)));
    for told in turns.chain(records) {
        if alt.chars().count() + told.chars().count() > LONGEST {
            break;
        }
        alt.push_str(&told);
    }
    alt
}

/// Whether it turns the run: a broker goes or comes back, another one leads or none does, a log is cut.
fn is_turn(event: &Event) -> bool {
    match &event.kind {
        EventKind::BrokerStopped { .. }
        | EventKind::BrokerStarted { .. }
        | EventKind::BrokerExited { .. }
        | EventKind::Truncated { .. } => true,
        EventKind::PartitionChanged { before, after, .. } => before.leader != after.leader,
        _ => false,
    }
}
