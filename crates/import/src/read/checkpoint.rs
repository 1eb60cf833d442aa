//! Finds `leader-epoch-checkpoint` files: a line `0`, a count, then pairs of numbers.

use highwater_core::operator::evidence::read_epochs;

use super::line::{Line, mark_used};
use crate::parsed_input::{Format, ParsedInput};
use crate::problem::Problem;

pub fn read(lines: &mut [Line], parsed: &mut ParsedInput) {
    for start in 0..lines.len() {
        let [version, count, rest @ ..] = &lines[start..] else {
            break;
        };
        if version.text.trim() != "0" || !is_numbers(count, 1) {
            continue;
        }
        let entries = rest.iter().take_while(|line| is_numbers(line, 2)).count();
        if entries == 0 {
            continue;
        }

        let file = &mut lines[start..start + 2 + entries];
        read_file(file, parsed);
        mark_used(file);
    }
}

fn read_file(file: &[Line], parsed: &mut ParsedInput) {
    let texts: Vec<_> = file.iter().map(|line| line.text).collect();
    match read_epochs(&texts.join("\n")) {
        Ok(epochs) => {
            parsed.formats.insert(Format::Checkpoint);
            let epochs = epochs.iter().map(|(epoch, offset)| (epoch.0, offset.0));
            parsed.checkpoints.push((file[0].at, epochs.collect()));
        }
        Err(error) => parsed.warn(
            file[error.line.clamp(1, file.len()) - 1].at,
            Problem::InvalidCheckpoint,
        ),
    }
}

fn is_numbers(line: &Line, count: usize) -> bool {
    let words = || line.text.split_whitespace();
    words().all(|word| word.parse::<i64>().is_ok()) && words().count() == count
}
