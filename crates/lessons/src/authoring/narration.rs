//! Puts events, choices and feedback into words.

use highwater_core::kafka::ids::EventId;
use highwater_core::kafka::message::Node;
use highwater_core::sim::waits::{Fact, Wait, waits};
use highwater_i18n::arg::{broker_list, millis};
use highwater_i18n::because::Narrator;
use highwater_i18n::describe::record_line;
use highwater_i18n::waits::sentence;
use highwater_i18n::{Arg, Text, say};
use highwater_lab::question::{Choice, Question};
use highwater_lab::session::RunResult;

use super::feedback::offsets::offset_name;
use super::feedback::reason::Reason;
use super::question::{AnswerKey, ChoiceValue, QuestionKind};
use crate::content::{Link, TraceLine};
use crate::query::{Mismatch, Value, response_label};

/// An event with its cause, labelled with its time.
pub fn event(text: &Text, result: &RunResult, id: EventId) -> TraceLine {
    let Some(event) = result.event(id) else {
        return TraceLine::default();
    };
    let sentence = Narrator::new(text, &result.run).because(event);
    let sources = sentence.links.into_iter().map(|link| Link {
        label: link.label,
        href: link.url,
    });
    TraceLine {
        label: millis(event.at),
        text: sentence.text,
        sources: sources.collect(),
    }
}

/// The question in a language. Each choice gets only its main reasons; [`full_reasons`] has the rest.
pub fn question(text: &Text, result: &RunResult, key: &AnswerKey) -> Question {
    let choices = key.choices.iter().map(|choice| {
        // The reasons about the choice come first. Events are a fallback, because they may be long past.
        let direct = choice
            .reasons
            .iter()
            .take_while(|reason| reason.is_direct());
        let count = if key.needs_reason(choice) {
            direct.count().max(1)
        } else {
            0
        };
        let main = choice.reasons.iter().take(count);
        Choice {
            label: choice_label(text, result, &key.kind, &choice.pick),
            reason: text.sentences(main.map(|main| reason(text, result, main).text)),
        }
    });
    Question {
        mode: key.mode(),
        choices: choices.collect(),
        solution: key.solution(),
    }
}

/// All reasons of each choice that a reader can get wrong, labelled with the choice.
pub fn full_reasons(text: &Text, result: &RunResult, key: &AnswerKey) -> Vec<TraceLine> {
    let lines = key
        .choices
        .iter()
        .filter(|choice| key.needs_reason(choice))
        .map(|choice| {
            let reasons = choice.reasons.iter().map(|one| reason(text, result, one));
            let (sentences, sources): (Vec<_>, Vec<_>) =
                reasons.map(|line| (line.text, line.sources)).unzip();
            let mut sources = sources.concat();
            sources.dedup();
            TraceLine {
                label: choice_label(text, result, &key.kind, &choice.pick),
                text: text.sentences(sentences),
                sources,
            }
        });
    lines.collect()
}

/// Checks that every wrong choice has a reason of its own.
pub fn check_reasons(text: &Text, result: &RunResult, key: &AnswerKey) -> Result<(), Mismatch> {
    let lines = full_reasons(text, result, key);
    for (index, line) in lines.iter().enumerate() {
        if line.text.is_empty() {
            return Err(Mismatch::new(
                &line.label,
                "a choice that the run can explain",
            ));
        }
        if let Some(other) = lines[..index].iter().find(|other| other.text == line.text) {
            return Err(Mismatch::new(
                &line.label,
                format!(
                    "a choice that is wrong for another reason than `{}`",
                    other.label
                ),
            ));
        }
    }
    Ok(())
}

fn reason(text: &Text, result: &RunResult, reason: &Reason) -> TraceLine {
    let find = |number: &u64| {
        result
            .verdict
            .records
            .iter()
            .find(|record| record.record == *number)
    };
    let sentence = match reason {
        Reason::Event(id) => return event(text, result, *id),
        Reason::Message(message) => Some(message.localized(text)),
        Reason::TooEarly { event, after } => {
            let [event, after] = [event, after].map(|id| {
                let caption = choice_label(
                    text,
                    result,
                    &QuestionKind::Order,
                    &ChoiceValue::Event(*id, String::new()),
                );
                caption.trim_end_matches(['.', '。']).to_owned()
            });
            Some(say!(text, FeedbackTooEarly, a = event, b = after))
        }
        Reason::Record(number) => {
            find(number).map(|record| record_line(text, record, &result.impact))
        }
        Reason::Wait { record, fact, at } => find(record).and_then(|verdict| {
            let waits = waits(&result.run, verdict, *at);
            let (_, wait) = waits.iter().find(|(missing, _)| missing == fact)?;
            Some(match wait {
                // The lab's sentence also lists the ISR, which the lesson may not have introduced yet.
                Wait::Lacking { brokers, .. } if *fact == Fact::Committed => say!(
                    text,
                    FeedbackNotFetched,
                    record = format!("m{record}"),
                    brokers = broker_list(brokers)
                ),
                _ => sentence(text, *record, *fact, wait),
            })
        }),
    };
    TraceLine {
        text: sentence.unwrap_or_default(),
        ..TraceLine::default()
    }
}

fn choice_label(
    text: &Text,
    result: &RunResult,
    kind: &QuestionKind,
    pick: &ChoiceValue,
) -> String {
    match pick {
        ChoiceValue::Offset(offset) => match kind {
            QuestionKind::Offset(query) => format!("{} {offset}", offset_name(query)),
            _ => offset.to_string(),
        },
        ChoiceValue::Record(Some(record)) => format!("m{record}"),
        ChoiceValue::Record(None) => say!(text, QuestionNone),
        ChoiceValue::Kept => say!(text, ChoiceKept),
        ChoiceValue::Lost => say!(text, ChoiceLost),
        ChoiceValue::Literal(word) => response_label(text, word),
        ChoiceValue::Duration(time) => say!(
            text,
            ChoiceAbout,
            time = Value::Millis(*time).localized(text)
        ),
        ChoiceValue::Event(id, _) => result
            .event(*id)
            .map(|event| without_details(&Narrator::new(text, &result.run).caption(event)))
            .unwrap_or_default(),
        ChoiceValue::Broker(Some(broker)) => Arg::Node(Node::Broker(*broker)).write(text),
        ChoiceValue::Broker(None) => say!(text, QuestionNobody),
    }
}

/// Removes the parenthesis that ends an event's caption, such as "(offset 1, LEO 2)". A choice needs only the event.
fn without_details(caption: &str) -> String {
    let sentence = caption.trim_end_matches(['.', '。']);
    let details = sentence.strip_suffix([')', '）']);
    match details.and_then(|details| details.rsplit_once(['(', '（'])) {
        Some((event, _)) => format!("{}{}", event.trim_end(), &caption[sentence.len()..]),
        None => caption.to_owned(),
    }
}
