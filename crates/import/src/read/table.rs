//! Tables with Partition, Leader, Replicas and ISR columns, as vendors' tools and consoles print
//! them.

use super::fields::{Field, Fields, LABELS, id, topic_name};
use super::line::Line;
use crate::parsed_input::{Format, ParsedInput};
use crate::problem::Problem;

const MAX_COLUMNS: usize = 100;

/// Reads and blanks each table, which ends at the first row without a partition number.
pub fn read(lines: &mut [Line], parsed: &mut ParsedInput) {
    let mut columns = Vec::new();
    let mut topic = "";
    for line in lines {
        if let Some(name) = parse_topic_heading(line.text) {
            topic = name;
            line.is_read = true;
        }

        if let Some(found) = header(line.text) {
            columns = found;
            line.text = "";
        } else if !columns.is_empty() && line.text.contains(char::is_alphanumeric) {
            let mut cells = cells(line.text);
            let is_single_spaced = cells.len() == 1;
            if is_single_spaced {
                cells = split_words(line.text);
            }
            let row = Fields(columns.iter().copied().zip(cells.iter().copied()).collect());
            let number = row.get(Field::Partition);
            if number.and_then(id).is_none() {
                // A long title goes on in a second line of the header.
                if number != Some("") || line.text.contains(|c: char| c.is_ascii_digit()) {
                    columns.clear();
                }
                line.is_read |= !columns.is_empty();
                continue;
            }

            if is_single_spaced && cells.len() != columns.len() {
                // An empty cell leaves no trace between single spaces, so the cells cannot be
                // matched to their columns.
                parsed.warn(line.at, Problem::UnreadPartition);
            } else {
                row.add_to(parsed, Format::Describe, line.at, topic);
            }
            line.text = "";
        }
    }
}

/// The topic in `Name: orders`, `Name  orders` or topicctl's `Partitions for topic orders:`.
fn parse_topic_heading(line: &str) -> Option<&str> {
    if let Some((_, name)) = line.split_once("Partitions for topic ") {
        return topic_name(name.trim_end().trim_end_matches(':'));
    }

    let name = line
        .trim()
        .strip_prefix("Name")?
        .strip_prefix([':', ' ', '\t'])?;
    // `Name  Value` is the header of a table of settings.
    topic_name(name).filter(|name| *name != "Value")
}

/// The field in each column, if the line is the header of a partition table.
fn header(line: &str) -> Option<Vec<Field>> {
    // The first letter is left out to match both `Leader` and `leader`.
    if !line.contains("eader") && !line.contains("LEADER") {
        return None;
    }

    let column = |cell: &str| {
        let title = cell.trim().replace(['_', '-'], " ");
        let known = LABELS
            .iter()
            .find(|(label, _)| label.eq_ignore_ascii_case(&title));
        known.map_or(Field::Other, |(_, field)| *field)
    };

    let required = [Field::Partition, Field::Leader, Field::Replicas, Field::Isr];
    [cells, split_words].into_iter().find_map(|split| {
        let titles = split(line);
        let mut columns: Vec<_> = titles.iter().copied().map(column).collect();
        if !columns.contains(&Field::Partition) {
            let mut titles = titles.iter();
            let index = titles.position(|it| it.trim().eq_ignore_ascii_case("id"))?;
            columns[index] = Field::Partition;
        }
        required
            .iter()
            .all(|it| columns.contains(it))
            .then_some(columns)
    })
}

/// Splits a row at every space, except inside `[1 2]` and after a comma as in `1, 2`.
fn split_words(line: &str) -> Vec<&str> {
    let mut in_list = false;
    let mut previous = ' ';
    let separates = |c: char| {
        in_list = (in_list || c == '[') && c != ']';
        let follows_comma = std::mem::replace(&mut previous, c) == ',';
        c == ' ' && !in_list && !follows_comma
    };
    let words = line.split(separates).filter(|word| !word.is_empty());
    words.take(MAX_COLUMNS).collect()
}

/// Splits a row at its vertical bars, or else at tabs and runs of spaces.
fn cells(line: &str) -> Vec<&str> {
    if line.contains(['|', '│']) {
        return line.split(['|', '│']).take(MAX_COLUMNS).collect();
    }
    line.split('\t')
        .flat_map(|part| part.split("  "))
        .filter(|cell| !cell.trim().is_empty())
        .take(MAX_COLUMNS)
        .collect()
}
