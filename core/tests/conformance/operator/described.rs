//! Compares `--describe` output field by field.

use std::fmt::Debug;

use highwater_core::operator::describe::{of_broker, serving};
use highwater_core::operator::{Described, Topic, describe};
use highwater_core::sim::Simulation;

use super::Findings;
use super::recording::OperatorStep;
use super::words::sorted;
use crate::support::describe::{Fields, configs, fields};

/// The model's output at a step.
#[derive(Default)]
pub struct Said {
    described: Option<Described>,
    /// Each broker's response. The recording does not say which broker the tool asked.
    answers: Vec<Vec<String>>,
}

impl Said {
    pub fn now(simulation: &Simulation, topic: &Topic) -> Said {
        Said {
            described: Some(describe(simulation, topic)),
            answers: serving(simulation)
                .map(|broker| of_broker(simulation, broker, topic))
                .collect(),
        }
    }

    /// The model's lines, preferring a broker whose response equals the recorded one.
    fn lines(&self, recorded: &[String]) -> Vec<String> {
        match &self.described {
            Some(Described::Lines(lines)) => {
                let same = |answer: &&Vec<String>| {
                    answer.get(1).map(|l| sorted(l)) == recorded.get(1).map(|l| sorted(l))
                };
                self.answers.iter().find(same).unwrap_or(lines).clone()
            }
            // The recorder's text for a missing response.
            Some(Described::NoBroker) => vec!["no broker up".to_owned()],
            Some(Described::NoAnswer) => vec!["no answer".to_owned()],
            None => Vec::new(),
        }
    }
}

/// The fields of the topic lines and of the partition lines, with sets in ascending order.
fn split(lines: &[String]) -> Option<(Vec<Fields>, Vec<Fields>)> {
    let lines = lines.iter().map(|line| fields(&sorted(line)));
    let lines: Vec<Fields> = lines.collect::<Option<_>>()?;
    let is_topic = |line: &Fields| line.contains_key("PartitionCount");
    (!lines.is_empty()).then(|| lines.into_iter().partition(is_topic))
}

/// Compares the output at a step, if any was recorded.
pub fn compare(seen: &OperatorStep, said: &Said, found: &mut Findings) {
    let Some(recorded) = &seen.describe else {
        return;
    };
    let lines = said.lines(recorded);
    let mut same = |name: &str, recorded: &dyn Debug, model: &dyn Debug| {
        found.values += 1;
        let (step, recorded, model) = (seen.step, format!("{recorded:?}"), format!("{model:?}"));
        if recorded != model {
            found.wrong.push(format!(
                "step {step}: describe: {name}: recorded {recorded}, model {model}"
            ));
        }
    };

    let (Some(theirs), Some(ours)) = (split(recorded), split(&lines)) else {
        return same("error", recorded, &lines);
    };

    same("topics", &theirs.0.len(), &ours.0.len());
    for (theirs, ours) in theirs.0.iter().zip(&ours.0) {
        same("Topic", &theirs["Topic"], &ours["Topic"]);
        let id_length = |line: &Fields| line.get("TopicId").map(String::len);
        same("TopicId's length", &id_length(theirs), &id_length(ours));
        let sizes =
            |line: &Fields| ["PartitionCount", "ReplicationFactor"].map(|name| line[name].clone());
        same("sizes", &sizes(theirs), &sizes(ours));

        let mut theirs = configs(theirs);
        for (name, value) in configs(ours) {
            same(name, &theirs.remove(name), &Some(value));
        }
        found.left_out.extend(vec![OTHER_CONFIG; theirs.len()]);
    }

    same("partitions", &theirs.1.len(), &ours.1.len());
    for (theirs, ours) in theirs.1.iter().zip(&ours.1) {
        for name in PARTITION_FIELDS {
            same(name, &theirs.get(name), &ours.get(name));
        }
    }

    // The second line has no cluster-specific values, so it must be equal except for the order of
    // sets.
    let texts = (recorded.get(1), lines.get(1));
    if texts.0.map(|l| sorted(l)) != texts.1.map(|l| sorted(l)) {
        let (step, (recorded, model)) = (seen.step, texts);
        found.wrong.push(format!(
            "step {step}: describe: recorded {recorded:?}, model {model:?}"
        ));
    }
}

const PARTITION_FIELDS: [&str; 9] = [
    "Topic",
    "Partition",
    "Leader",
    "Replicas",
    "Isr",
    "Elr",
    "LastKnownElr",
    "Adding Replicas",
    "Removing Replicas",
];

const OTHER_CONFIG: &str =
    "Topic configs in --describe that are not modelled (segment.bytes, file.delete.delay.ms)";
