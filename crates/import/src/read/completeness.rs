//! Finds signs that a tool's output is filtered, cut off or followed by an error.

use std::collections::{BTreeMap, BTreeSet};

use super::line::Line;
use crate::problem::Problem;
use crate::reading::Reading;

/// Line prefixes that show that a command failed or was interrupted, as printed by Kafka's tools, the shell, ssh and others.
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
/// If a `kafka-topics.sh --describe` command contains one of these, its output may omit topics.
const TOPIC_FILTER_MARKERS: [&str; 3] = ["--topic", "--exclude-internal", "grep "];
/// The programs that `kafka-topics.sh` output can be piped to without losing lines. Any other program may be a filter.
const PASS_THROUGH_PROGRAMS: [&str; 7] =
    ["tee", "cat", "less", "more", "pbcopy", "xclip", "highwater"];

/// Finds the `--describe` commands that list only part of a cluster.
pub fn read_filters(lines: &mut [Line], reading: &mut Reading) {
    // The latest `--describe` command, if it has an option such as `--under-replicated-partitions`. It may print nothing,
    // so it marks the input as filtered only once a partition line follows.
    let mut state_filter = None;
    let mut lines = lines.iter().peekable();
    while let Some(line) = lines.next() {
        if has_isr_column(line.text) {
            reading.filtered = state_filter.or(reading.filtered);
        }
        if !line.text.contains("kafka-topics") {
            continue;
        }
        let mut command = line.text.trim().to_owned();
        while let Some(next) = lines.next_if(|next| continues_command(&command, next.text.trim())) {
            command.truncate(command.trim_end_matches(['\\', '`', '^']).len());
            command.push(' ');
            command += next.text.trim();
        }
        if command.contains("--describe") {
            let is_by_state = command
                .split_whitespace()
                .any(|word| word.starts_with("--") && word.ends_with("-partitions"));
            state_filter = is_by_state.then_some(line.at);
            if !is_by_state && has_filter(&command) {
                reading.filtered = Some(line.at);
            }
        }
    }
}

/// Whether a line continues a command in a Unix shell, PowerShell or `cmd`.
fn continues_command(command: &str, next: &str) -> bool {
    let is_open = ["\\", "|", " `", " ^"]
        .iter()
        .any(|end| command.ends_with(end));
    (is_open || next.starts_with("--") || next.starts_with('|')) && !has_isr_column(next)
}

fn has_filter(command: &str) -> bool {
    let (_, arguments) = command.split_once("kafka-topics").unwrap_or_default();
    let keeps_lines = |stage: &str| {
        let path = stage.trim_start_matches('&').split_whitespace().next();
        path.and_then(|path| path.rsplit('/').next())
            .is_some_and(|program| PASS_THROUGH_PROGRAMS.contains(&program))
    };
    TOPIC_FILTER_MARKERS
        .iter()
        .any(|filter| command.contains(filter))
        || !arguments
            .replace("||", ";")
            .split('|')
            .skip(1)
            .all(keeps_lines)
}

pub fn read(lines: &mut [Line], reading: &mut Reading) {
    let mut follows_partition = false;
    for line in lines {
        let text = line.text.trim();
        if is_error(line) {
            reading.warn(line.at, Problem::CommandFailed);
            line.text = "";
        } else if follows_partition && is_ellipsis(text) {
            reading.warn(line.at, Problem::Truncated);
            line.text = "";
        }
        follows_partition = has_isr_column(text);
    }
}

fn is_error(line: &Line) -> bool {
    let text = line.text.trim();
    let is_exception = text.starts_with(|c: char| c.is_ascii_lowercase())
        && text.ends_with("Exception")
        && !text.contains([' ', '=']);
    // Source code and configs mention errors too, so skip comments, JSON, strings and lines indented by two or more.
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

fn has_isr_column(text: &str) -> bool {
    text.contains("Isr:") || text.contains("isrs:")
}

/// Warns if `kafka-topics.sh --describe` output is cut off in its last line, even if the fields before the cut parse.
pub fn warn_if_last_line_truncated(lines: &[Line], has_line_end: bool, reading: &mut Reading) {
    let [earlier @ .., previous, last] = lines else {
        return;
    };
    let text = last.text.trim();
    let has_last_column = |line: &Line| line.text.contains("LastKnownElr:");
    let has_elr_columns =
        text.contains("\tE") || earlier.iter().chain([previous]).any(has_last_column);
    let lacks_column = !has_line_end && has_elr_columns && !has_last_column(last);
    let in_partition = has_isr_column(text) && (text.ends_with(',') || lacks_column);
    let in_header = has_isr_column(previous.text) && "Topic".starts_with(text);
    if in_partition || in_header {
        reading.warn(last.at, Problem::Truncated);
    }
}

/// Warns if a topic has fewer partitions than its header states, or if partitions have no header. Also warns if
/// `kafka-configs.sh` lists a topic that the partition listings omit.
pub fn warn_incomplete_topics(reading: &mut Reading) {
    let mut numbers: BTreeMap<&str, BTreeSet<u32>> = BTreeMap::new();
    for (_, partition) in reading
        .partitions
        .iter()
        .filter(|(_, partition)| !partition.from_log)
    {
        numbers
            .entry(&partition.topic)
            .or_default()
            .insert(partition.number);
    }
    let mut problems = Vec::new();
    let mut without_header = std::mem::take(&mut reading.expected_headers);
    for (name, topic) in &reading.topics {
        let found = numbers.get(&**name).map_or(0, BTreeSet::len);
        let Some((at, total)) = topic.partition_count else {
            if let Some(at) = topic.listed.filter(|_| found == 0 && !numbers.is_empty()) {
                problems.push((at, Problem::UndescribedTopic(name.to_string())));
            }
            continue;
        };
        without_header.remove(&**name);
        if found < total {
            problems.push((
                at,
                Problem::MissingPartitions(name.to_string(), found, total),
            ));
        }
    }
    problems.extend(
        without_header
            .into_values()
            .min()
            .map(|at| (at, Problem::MissingHeader)),
    );
    for (at, problem) in problems {
        reading.warn(at, problem);
    }
}
