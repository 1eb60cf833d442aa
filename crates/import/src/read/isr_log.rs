//! The lines that a leader logs when its ISR changes, from Kafka 0.8 on.

use super::fields::{id, ids, topic_name};
use super::line::Line;
use crate::parsed_input::{Format, ParsedInput};
use crate::partition::{Partition, union};
use crate::problem::Problem;

pub fn read(lines: &mut [Line], parsed: &mut ParsedInput) {
    for line in lines.iter_mut().filter(|line| line.text.contains("ISR")) {
        let text = line.text.split_whitespace().collect::<Vec<_>>().join(" ");
        let phrases = ["Shrinking ISR", "Expanding ISR", "ISR updated"];
        let Some((prefix, change)) = phrases.iter().find_map(|phrase| text.split_once(phrase))
        else {
            continue;
        };

        match partition(prefix, change) {
            Some(partition) => parsed.add_partition(Format::IsrLog, line.at, partition),
            None => parsed.warn(line.at, Problem::InvalidField("Partition, ISR".to_owned())),
        }
        line.text = "";
    }
}

/// Parses the text before and after a phrase such as `Shrinking ISR`. `change` is like ` from 1,2,3
/// to 1,2`, and the brokers in it are the only replicas known.
fn partition(prefix: &str, change: &str) -> Option<Partition> {
    // `[Partition orders-7 broker=2]`, or `Partition [orders,7] on broker 2:` before 1.0.
    let (_, label) = prefix.rsplit_once("Partition ")?;
    let (name, rest) = label.split_once(' ')?;
    let (topic, number) = name.trim_end_matches(']').rsplit_once(['-', ','])?;
    let (_, broker) = rest.split_once("broker")?;
    let leader = broker.split(|c: char| !c.is_ascii_digit()).find_map(id)?;
    let isr = list_after(change, " to ").filter(|isr| !isr.is_empty())?;

    Some(Partition {
        topic: topic_name(topic)?.to_owned(),
        number: id(number)?,
        leader: Some(leader),
        replicas: union(&list_after(change, " from ").unwrap_or_default(), &isr),
        isr,
        from_log: true,
        ..Partition::default()
    })
}

fn list_after(text: &str, word: &str) -> Option<Vec<u32>> {
    let (_, rest) = text.split_once(word)?;
    ids(rest
        .split(|c: char| !c.is_ascii_digit() && !", [".contains(c))
        .next()?)
}
