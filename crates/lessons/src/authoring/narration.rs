//! Writes the translated text of a lesson's trace lines and answer choices.

use highwater_core::kafka::ids::EventId;
use highwater_core::kafka::message::Node;
use highwater_i18n::arg::millis;
use highwater_i18n::because::Narrator;
use highwater_i18n::{Arg, Text, say};
use highwater_lab::question::{Choice, Question};
use highwater_lab::session::RunResult;

use super::annotation::{AnnotationKind, Annotations};
use super::question::{AnswerKey, ChoiceValue, QuestionKind};
use crate::content::{Link, TraceLine};
use crate::query::{ClusterValue, Quantity, Query, ReplicaValue, Value, response_label};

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

/// The question in a language, with the labels and sentences that the author wrote for its choices.
pub fn question(
    text: &Text,
    result: &RunResult,
    key: &AnswerKey,
    written: &Annotations,
) -> Question {
    let choices = key.choices.iter().map(|choice| {
        let name = choice.pick.to_string();
        let label = written.get(AnnotationKind::Label, &name);
        Choice {
            label: label.unwrap_or_else(|| choice_label(text, result, &key.kind, &choice.pick)),
            reason: written
                .get(AnnotationKind::Choice, &name)
                .unwrap_or_default(),
        }
    });
    Question {
        mode: key.mode(),
        choices: choices.collect(),
        solution: key.solution(),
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
            .map(|event| Narrator::new(text, &result.run).short_caption(event))
            .unwrap_or_default(),
        ChoiceValue::Broker(Some(broker)) => Arg::Node(Node::Broker(*broker)).write(text),
        ChoiceValue::Broker(None) => say!(text, QuestionNobody),
    }
}

/// The display name of the offset that a query returns: `LEO`, `fetchOffset`.
fn offset_name(query: &Query) -> &str {
    match query.quantity() {
        Quantity::Replica(ReplicaValue::Hw, _) | Quantity::Cluster(ClusterValue::ConsumerEnd) => {
            "HW"
        }
        Quantity::Replica(ReplicaValue::Leo, _) => "LEO",
        Quantity::Replica(ReplicaValue::Lso, _) => "LSO",
        Quantity::FetchField(_, name, _) => name,
        Quantity::Replica(ReplicaValue::EpochCache | ReplicaValue::Log, _)
        | Quantity::Cluster(_)
        | Quantity::Records(_)
        | Quantity::Count(_)
        | Quantity::Outcome(_)
        | Quantity::Metric(..)
        | Quantity::Run(_) => "offset",
    }
}
