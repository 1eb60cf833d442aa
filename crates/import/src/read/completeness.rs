//! Finds signs that a tool's output is cut off or followed by an error.
//!
//! A partition that the output lacks may be the one at risk, so each sign is a warning. There are
//! three kinds:
//!
//! | Sign | Example | Found by |
//! |---|---|---|
//! | A line says so | `Error while executing …` | [`read`] |
//! | The last line stops early | `Isr: 1,` | [`warn_if_last_line_truncated`] |
//! | The parts do not add up | `PartitionCount: 3` above two partitions | [`warn_incomplete_topics`] |

use std::collections::{BTreeMap, BTreeSet};

use super::line::Line;
use crate::parsed_input::ParsedInput;
use crate::problem::Problem;

/// Line prefixes that show that a command failed or was interrupted, as printed by Kafka's tools,
/// the shell, ssh and others.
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

/// Warns about and blanks error messages.
pub fn read(lines: &mut [Line], parsed: &mut ParsedInput) {
    for line in lines.iter_mut().filter(|line| is_error(line)) {
        parsed.warn(line.at, Problem::CommandFailed);
        line.text = "";
    }
}

fn is_error(line: &Line) -> bool {
    let text = line.text.trim();
    let is_exception = text.starts_with(|c: char| c.is_ascii_lowercase())
        && text.ends_with("Exception")
        && !text.contains([' ', '=']);
    // Source code and configs mention errors too, so skip comments, JSON, strings and lines
    // indented by two or more.
    let is_output = line.indent() <= 1 && !line.is_comment() && !text.starts_with(['{', '"']);
    text.starts_with("Error while executing")
        || (is_output
            && (is_exception
                || ERROR_STARTS.iter().any(|start| text.starts_with(start))
                || ERROR_PHRASES.iter().any(|phrase| text.contains(phrase))))
}

/// Warns if `kafka-topics.sh --describe` output is cut off in its last line, even if the fields
/// before the cut parse. The line then ends inside a list, as `Isr: 1,`, or as `Isr: 1` without a
/// line end, in output that goes on to the ELR columns.
pub fn warn_if_last_line_truncated(
    lines: &mut [Line],
    has_line_end: bool,
    parsed: &mut ParsedInput,
) {
    let [earlier @ .., last] = lines else {
        return;
    };

    let text = last.text.trim();
    let has_last_column = |line: &Line| line.text.contains("LastKnownElr:");
    // A tab and `E` may be all that is left of the `Elr:` label.
    let has_elr_columns = text.contains("\tE") || earlier.iter().any(has_last_column);
    let lacks_column =
        !has_line_end && text.contains("Isr:") && has_elr_columns && !has_last_column(last);

    let has_isr = !earlier.is_empty() && (text.contains("Isr:") || text.contains("isrs:"));
    if has_isr && (text.ends_with(',') || lacks_column) {
        parsed.warn(last.at, Problem::Truncated);
        // The rest of an ISR that was cut would look like brokers that have left it.
        let (label, list) = text.rsplit_once(':').unwrap_or_default();
        if (label.ends_with("Isr") || label.ends_with("isrs")) && !list.contains('E') {
            last.text = "";
        }
    }
}

/// Warns if a topic has fewer partitions than its header states, or if partitions have no header.
/// Also warns if `kafka-configs.sh` lists a topic that the partition listings omit.
pub fn warn_incomplete_topics(parsed: &mut ParsedInput) {
    let mut numbers: BTreeMap<&str, BTreeSet<u32>> = BTreeMap::new();
    for (_, partition) in parsed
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
    let mut without_header = std::mem::take(&mut parsed.expected_headers);
    for (name, topic) in &parsed.topics {
        let found = numbers.get(&**name).map_or(0, BTreeSet::len);
        let Some((at, total)) = topic.partition_count else {
            if found == 0
                && !numbers.is_empty()
                && let Some(at) = topic.listed
            {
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

    if let Some(at) = without_header.into_values().min() {
        problems.push((at, Problem::MissingHeader));
    }
    for (at, problem) in problems {
        parsed.warn(at, problem);
    }
}
