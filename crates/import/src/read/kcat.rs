//! `kcat -L`.

use std::collections::BTreeSet;

use super::fields::{Field, Fields, id, topic_name};
use super::line::Line;
use crate::reading::{Format, Reading};

pub fn read(lines: &mut [Line], reading: &mut Reading) {
    let mut topic = "";
    let mut live = BTreeSet::new();
    let mut broker_count = None;
    for line in lines {
        let mut words = line.text.split_whitespace();
        match [(); 3].map(|()| words.next().unwrap_or_default()) {
            [count, "brokers:", ""] => {
                broker_count = count.parse().ok();
                live.clear();
            }
            ["broker", broker, "at"] => live.extend(id(broker)),
            ["topic", name, "with"] => topic = topic_name(name).unwrap_or_default(),
            ["partition", number, "leader"] => match fields(number, line.text).partition(topic) {
                Ok(mut partition) => {
                    // kcat lists only live brokers, but a paste may have been shortened.
                    if broker_count == Some(live.len()) {
                        partition.offline = partition
                            .replicas
                            .iter()
                            .copied()
                            .filter(|id| !live.contains(id))
                            .collect();
                    }
                    reading.add_partition(Format::Kcat, line.at, partition);
                }
                Err(problem) => reading.problems.push((line.at, problem)),
            },
            _ => continue,
        }
        line.text = "";
    }
}

fn fields<'a>(number: &'a str, line: &'a str) -> Fields<'a> {
    let value = |(field, label)| {
        Some((
            field,
            line.split_once(label)?
                .1
                .split(char::is_alphabetic)
                .next()?,
        ))
    };
    let lists = [
        (Field::Leader, "leader"),
        (Field::Replicas, "replicas:"),
        (Field::Isr, "isrs:"),
    ];
    Fields(
        lists
            .into_iter()
            .filter_map(value)
            .chain([(Field::Partition, number)])
            .collect(),
    )
}
