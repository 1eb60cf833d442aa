//! Describes a session in sentences: one row of the Steps view, or the whole run.

use std::sync::Arc;

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{EventId, Millis};
use highwater_core::kafka::map::Set;
use highwater_diagram::side::Side;
use highwater_diagram::timeline::Timeline;
use highwater_i18n::because::Narrator;
use highwater_i18n::describe::record_line;
use highwater_i18n::{Text, say};

use super::state::Session;

const MAX_SENTENCES_PER_RUN: usize = 6;

/// Returns a sentence for each event drawn on the timelines in the millisecond `at`, up to a limit
/// per run. `timelines` must hold run A's timeline, then run B's if there is one.
pub fn explain_events_at(
    text: &Text,
    session: &Session,
    timelines: &[Arc<Timeline>],
    at: Millis,
) -> Vec<String> {
    let mut sentences = Vec::new();
    for (side, (result, timeline)) in Side::enumerate(session.runs().zip(timelines)) {
        let letter = side.letter();
        let marks = timeline.marks_at(at).iter();
        let mut ids: Set<EventId> = marks.filter_map(|mark| mark.event).collect();
        let is_step = |id: &EventId| {
            result
                .event(*id)
                .is_some_and(|event| matches!(event.kind, EventKind::Step { .. }))
        };

        // A script step alone does not say what it caused, so add the significant events that the
        // timeline does not draw.
        if ids.iter().all(is_step) {
            let moments = result.moments.iter().filter(|(instant, _)| {
                instant.at == at && session.horizon().is_none_or(|until| *instant <= until)
            });
            ids.extend(moments.map(|(_, id)| id));
        }

        let narrator = Narrator::new(text, &result.run);
        for event in ids
            .iter()
            .take(MAX_SENTENCES_PER_RUN)
            .filter_map(|id| result.event(*id))
        {
            let sentence = narrator.because(event).text;
            sentences.push(if timelines.len() > 1 {
                say!(text, InRun, run = letter, text = sentence)
            } else {
                sentence
            });
        }
    }
    sentences
}

/// The screen reader text describes this many records individually, and gives only a count of the
/// rest.
const MAX_DESCRIBED_RECORDS: usize = 12;

/// Describes run A for screen readers: `intro`, the outcomes of the first records, and the final
/// partition state.
pub fn describe_for_screen_reader(text: &Text, session: &Session, intro: String) -> String {
    let result = session.result();
    let mut out = vec![intro];

    let records = &result.verdict.records;
    out.extend(records.iter().take(MAX_DESCRIBED_RECORDS).map(|record| {
        say!(
            text,
            FullStop,
            sentence = record_line(text, record, &result.impact)
        )
    }));
    let more = records.len().saturating_sub(MAX_DESCRIBED_RECORDS);
    if more > 0 {
        out.push(say!(text, RecordsMore, n = more));
    }

    let last = &result.run.last().cluster().controller.partition;
    out.push(match last.leader {
        Some(leader) => say!(
            text,
            EndsWithLeader,
            leader,
            epoch = last.leader_epoch,
            isr = &last.isr
        ),
        None => say!(text, EndsWithoutLeader, isr = &last.isr, elr = &last.elr),
    });
    text.sentences(out)
}
