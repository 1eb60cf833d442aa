//! Splits the output that an operator sees (`--describe`, logs, files, metrics) into separately
//! copyable sections.

use super::View;
use super::describe::Described;
use super::line::{Line, Origin};
use super::metrics::Moved;
use super::topic::Topic;
use crate::kafka::map::Set;

/// A named block of output: a command's result, a file or a list of metrics. The text is Kafka's
/// own, so the UI does not translate it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Section {
    /// The process that the section belongs to, or `None` for a command's output.
    pub origin: Option<Origin>,
    /// The section's heading: the command that was run, the file's path, or the word `metrics`.
    pub name: String,
    /// The section's content.
    pub text: String,
}

/// Splits a view into sections: the `--describe` output, then each process's logs, checkpoint files
/// and changed metrics.
pub fn sections(view: &View, topic: &Topic) -> Vec<Section> {
    let mut sections = vec![Section {
        origin: None,
        name: format!("kafka-topics.sh --describe --topic {}", topic.name),
        text: match &view.described {
            Described::Lines(lines) => join_lines(lines),
            Described::NoBroker | Described::NoAnswer => String::new(),
        },
    }];

    let files = view.files.iter().map(|file| Origin::Broker(file.broker));
    let origins: Set<Origin> = files
        .chain(view.lines.iter().map(|line| line.origin))
        .chain(view.moved.iter().map(|moved| moved.origin))
        .collect();

    for origin in origins {
        of_origin(view, origin, &mut sections);
    }
    sections
}

fn of_origin(view: &View, origin: Origin, sections: &mut Vec<Section>) {
    let mut add = |name: String, text: String| {
        sections.push(Section {
            origin: Some(origin),
            name,
            text,
        });
    };

    for name in ["controller.log", "server.log", "state-change.log"] {
        let in_file = |line: &&Line| line.origin == origin && line.file() == name;
        let lines: Vec<String> = view
            .lines
            .iter()
            .filter(in_file)
            .map(Line::to_string)
            .collect();
        if !lines.is_empty() {
            add(name.to_owned(), join_lines(&lines));
        }
    }

    for file in &view.files {
        if Origin::Broker(file.broker) == origin {
            add(file.path.clone(), file.text.clone());
        }
    }

    let moved = view.moved.iter().filter(|moved| moved.origin == origin);
    let lines: Vec<String> = moved.map(metric).collect();
    if !lines.is_empty() {
        add("metrics".to_owned(), join_lines(&lines));
    }
}

/// Formats a changed metric as `name: before -> after`, with `-` for a missing value.
fn metric(moved: &Moved) -> String {
    let value =
        |value: Option<u64>| value.map_or_else(|| "-".to_owned(), |value| value.to_string());
    format!(
        "{}: {} -> {}",
        moved.name,
        value(moved.before),
        value(moved.after)
    )
}

fn join_lines(lines: &[String]) -> String {
    lines.iter().map(|line| format!("{line}\n")).collect()
}
