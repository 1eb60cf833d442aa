//! Distinguishes Kafka's output and configs from scenario scripts. It calls none of the parsers in
//! `read`, so that they are not linked into the lab.

use highwater_core::scenario::{normalize, parse};

/// Text that only the supported formats contain, in lower case.
const KAFKA_TEXT_MARKERS: [&str; 26] = [
    "broker.rack=",
    "[usable: ",
    "\"isrs\"",
    "kafka-topics",
    "mp.messaging.",
    "aws_msk_",
    "isr:",
    "isrs:",
    "| isr",
    "partitioncount",
    "configs for ",
    "sensitive=",
    "config values:",
    "kafka_",
    "kafka:",
    "spring.kafka",
    "strimzi.io",
    "isr from",
    "isr for partition",
    "isr updated to",
    "bootstrap.servers",
    "log.dirs",
    "broker.id",
    "node.id",
    "zookeeper.connect",
    "leader-epoch-checkpoint",
];

/// Only this much of a large text is inspected.
const SAMPLE_BYTES: usize = 64_000;

/// Whether text given to the lab belongs on the "My cluster" page. A script never does, even an
/// invalid one.
pub fn looks_like_kafka_text(text: &str) -> bool {
    let sample =
        normalize::text(&text[..text.floor_char_boundary(SAMPLE_BYTES)]).to_ascii_lowercase();
    let lines: Vec<&str> = sample
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
        .collect();

    // Rule out JSON scenarios, exported pictures and recordings, because the lab opens those files
    // itself.
    if ["\"steps\"", "<svg", "\0"]
        .iter()
        .any(|mark| sample.contains(mark))
        || lines.iter().any(|line| is_script_or_link(line))
    {
        return false;
    }

    let has_marker = lines.iter().any(|line| {
        KAFKA_TEXT_MARKERS
            .iter()
            .any(|marker| line.contains(marker))
    });
    let is_checkpoint = matches!(lines[..], ["0", count, _, ..] if count.parse::<u32>().is_ok());
    let is_properties = lines.len() > 1
        && lines.iter().all(|line| {
            line.split_once(['=', ':'])
                .is_some_and(|(key, _)| !key.trim().contains([' ', '"']))
        })
        && ["acks", "replica", "unclean"]
            .iter()
            .any(|word| sample.contains(word));
    is_checkpoint || ((has_marker || is_properties) && parse(&sample).is_err())
}

fn is_script_or_link(line: &str) -> bool {
    match line.split_once(' ') {
        Some(("title" | "set" | "then", _)) => true,
        // Java stack traces also start with "at".
        Some(("at" | "after", time)) => time.starts_with(|c: char| c.is_ascii_digit()),
        _ => line.contains("&v=1"),
    }
}
