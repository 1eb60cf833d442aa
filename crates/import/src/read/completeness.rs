//! Finds signs that a tool's output is filtered, cut off or followed by an error.

use std::collections::BTreeMap;

use super::line::Line;
use crate::problem::Problem;
use crate::reading::Reading;

/// How errors of Kafka's tools, kcat, the JVM, kubectl, Docker and ssh begin.
const ERROR_STARTS: [&str; 13] = [
    "^C",
    "Error ",
    "Error: ",
    "error: ",
    "ERROR ",
    "ERROR: ",
    "% ERROR",
    "Exception in thread",
    "Caused by: ",
    "command terminated",
    "Killed",
    "Terminated",
    "ssh: ",
];
const ERROR_PHRASES: [&str; 9] = [
    "Error while executing",
    "] ERROR ",
    "Exception: ",
    "OutOfMemoryError: ",
    ": command not found",
    ": No such file or directory",
    ": Permission denied",
    "Broken pipe",
    "closed by remote host",
];
/// The options and pipes with which `kafka-topics.sh --describe` lists only part of a cluster.
const FILTERS: [&str; 6] = [
    "--topic",
    "-partitions",
    "--exclude-internal",
    "grep ",
    "| head",
    "| tail",
];

pub fn read(lines: &mut [Line], reading: &mut Reading) {
    let mut follows_partition = false;
    for line in lines {
        let text = line.text.trim();
        if text.contains("kafka-topics")
            && text.contains("--describe")
            && FILTERS.iter().any(|filter| text.contains(filter))
        {
            reading.filtered = Some(line.at);
        }
        if is_error(line) {
            reading.warn(line.at, Problem::CommandFailed);
            line.text = "";
        } else if follows_partition && is_ellipsis(text) {
            reading.warn(line.at, Problem::Truncated);
            line.text = "";
        }
        follows_partition = is_partition(text);
    }
}

fn is_error(line: &Line) -> bool {
    let text = line.text.trim();
    let is_exception = text.starts_with(|c: char| c.is_ascii_lowercase())
        && text.ends_with("Exception")
        && !text.contains([' ', '=']);
    // Programs and configs mention errors too, but inside a block or a string.
    let is_output = line.indent() <= 1 && !line.is_comment() && !text.starts_with(['{', '"']);
    text.starts_with("Error while executing")
        || (is_output
            && (is_exception
                || ERROR_STARTS.iter().any(|start| text.starts_with(start))
                || ERROR_PHRASES.iter().any(|phrase| text.contains(phrase))))
}

fn is_ellipsis(text: &str) -> bool {
    let text = text.trim_start_matches(['[', '(', '<', '-', ' ']);
    ["...", "…", "snip", "More-", "truncated", "output truncated"]
        .iter()
        .any(|mark| text.starts_with(mark))
}

fn is_partition(text: &str) -> bool {
    text.contains("Isr:") || text.contains("isrs:")
}

/// Warns if the text ends inside a line of `--describe` in a way that leaves every field valid.
pub fn check_end(lines: &[Line], has_line_end: bool, reading: &mut Reading) {
    let [earlier @ .., previous, last] = lines else {
        return;
    };
    let text = last.text.trim();
    let has_last_column = |line: &Line| line.text.contains("LastKnownElr:");
    let has_elr_columns =
        text.contains("\tE") || earlier.iter().chain([previous]).any(has_last_column);
    let lacks_column = !has_line_end && has_elr_columns && !has_last_column(last);
    let in_partition = is_partition(text) && (text.ends_with(',') || lacks_column);
    let in_header = is_partition(previous.text) && "Topic".starts_with(text);
    if in_partition || in_header {
        reading.warn(last.at, Problem::Truncated);
    }
}

/// Compares the partitions that were read with the headers of their topics.
pub fn check_counts(reading: &mut Reading) {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for (_, partition) in reading
        .partitions
        .iter()
        .filter(|(_, partition)| !partition.from_log)
    {
        *counts.entry(&partition.topic).or_default() += 1;
    }
    let mut problems = Vec::new();
    let mut headless = std::mem::take(&mut reading.expected_headers);
    for (name, topic) in &reading.topics {
        let Some((at, total)) = topic.partition_count else {
            continue;
        };
        headless.remove(&**name);
        let found = counts.get(&**name).copied().unwrap_or_default();
        if found < total {
            problems.push((
                at,
                Problem::MissingPartitions(name.to_string(), found, total),
            ));
        }
    }
    problems.extend(
        headless
            .into_values()
            .min()
            .map(|at| (at, Problem::MissingHeader)),
    );
    for (at, problem) in problems {
        reading.warn(at, problem);
    }
}
