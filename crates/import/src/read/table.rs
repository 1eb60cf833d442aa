//! Tables with Partition, Leader, Replicas and ISR columns, as vendors' tools and consoles print them.

use super::fields::{Field, Fields, LABELS, id, topic_name};
use super::line::Line;
use crate::reading::{Format, Reading};

const MAX_COLUMNS: usize = 100;

pub fn read(lines: &mut [Line], reading: &mut Reading) {
    let mut columns = Vec::new();
    let mut topic = "";
    for line in lines {
        if let Some(name) = line.text.trim().strip_prefix("Name:").and_then(topic_name) {
            topic = name;
        }
        if let Some(found) = header(line.text) {
            columns = found;
            line.text = "";
        } else if !columns.is_empty() && line.text.contains(char::is_alphanumeric) {
            let row = Fields(columns.iter().copied().zip(cells(line.text)).collect());
            if row.get(Field::Partition).and_then(id).is_some() {
                row.add_to(reading, Format::Describe, line.at, topic);
                line.text = "";
            } else {
                columns.clear();
            }
        }
    }
}

fn header(line: &str) -> Option<Vec<Field>> {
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
    let columns: Vec<Field> = cells(line).into_iter().map(column).collect();
    let required = [Field::Partition, Field::Leader, Field::Replicas, Field::Isr];
    required
        .iter()
        .all(|field| columns.contains(field))
        .then_some(columns)
}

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
