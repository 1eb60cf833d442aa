//! Extracts facts from text in which several formats may be mixed.
//!
//! The readers run from the most distinctive format to the least. Each one blanks the lines it has used.

mod checkpoint;
mod describe;
mod fields;
mod isr_log;
mod kcat;
mod line;
mod properties;
mod release;
mod table;
mod yaml;

use std::collections::HashMap;

use crate::reading::{Problem, Reading};

pub fn read<'a>(sources: impl Iterator<Item = &'a str>) -> Reading {
    let mut reading = Reading::default();
    for (source, text) in sources.enumerate() {
        let text = line::clean(text);
        let mut lines = line::split(&text, source);
        for reader in [
            checkpoint::read,
            isr_log::read,
            kcat::read,
            describe::read,
            table::read,
            release::read,
            properties::read_blocks,
            yaml::read,
            properties::read,
        ] {
            reader(&mut lines, &mut reading);
        }
    }
    reading.partitions.sort_by_key(|(at, _)| *at);
    reading.entries.sort_by_key(|entry| entry.at);
    if reading.formats.is_empty() {
        reading.formats.extend(reading.signature);
    }
    check_partitions(&mut reading);
    reading
}

fn check_partitions(reading: &mut Reading) {
    let mut counts: HashMap<&str, usize> = HashMap::new();
    for (at, partition) in &reading.partitions {
        *counts.entry(&partition.topic).or_default() += 1;
        if !partition.is_consistent() {
            reading
                .problems
                .push((*at, Problem::Inconsistent(partition.name())));
        }
    }
    for (topic, &(at, total)) in &reading.partition_counts {
        let found = counts.get(topic.as_str()).copied().unwrap_or_default();
        if found < total {
            reading
                .problems
                .push((at, Problem::MissingPartitions(topic.clone(), found, total)));
        }
    }
}
