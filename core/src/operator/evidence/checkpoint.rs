//! Parses Kafka's checkpoint files (`CheckpointFile`), which hold a version, an entry count and
//! then the entries.

use super::{ReadError, read_error};
use crate::kafka::ids::{LeaderEpoch, Offset};

/// The maximum number of entries accepted in a file.
const MAX_ENTRIES: usize = 100_000;

/// Parses a `leader-epoch-checkpoint` file into epochs and start offsets.
///
/// # Errors
///
/// A version other than 0, a wrong entry count, a malformed entry, or entries that do not increase
/// (Kafka would drop the earlier ones when loading).
pub fn read_epochs(text: &str) -> Result<Vec<(LeaderEpoch, Offset)>, ReadError> {
    // Pasted text may have indentation and blank lines.
    let mut lines = text
        .lines()
        .enumerate()
        .map(|(place, line)| (place + 1, line.trim()))
        .filter(|(_, line)| !line.is_empty());

    let (number, version) = lines.next().unwrap_or((1, ""));
    if version != "0" {
        return Err(read_error(number, version, "the version of the file, `0`"));
    }

    let expected = "the number of entries that follow";
    let (number, line) = lines.next().ok_or_else(|| read_error(2, "", expected))?;
    let count: usize = line
        .parse()
        .ok()
        .filter(|count| *count <= MAX_ENTRIES)
        .ok_or_else(|| read_error(number, line, expected))?;

    let mut list = Vec::new();
    let mut end = number;
    for (number, line) in lines {
        if list.len() == count {
            return Err(read_error(
                number,
                line,
                "no more entries than the second line says",
            ));
        }
        list.push(read_entry(number, line, list.last())?);
        end = number;
    }

    if list.len() < count {
        return Err(read_error(
            end + 1,
            "",
            "as many entries as the second line says",
        ));
    }
    Ok(list)
}

/// An epoch and its start offset.
type Entry = (LeaderEpoch, Offset);

/// Parses the entry on line `number`, which must follow `previous`.
fn read_entry(number: usize, line: &str, previous: Option<&Entry>) -> Result<Entry, ReadError> {
    let mut words = line.split_whitespace();
    let epoch = words.next().and_then(|word| word.parse().ok());
    let start = words.next().and_then(|word| word.parse().ok());
    let (Some(epoch), Some(start), None) = (epoch, start, words.next()) else {
        let expected = "an epoch and its start offset, such as `5 120`";
        return Err(read_error(number, line, expected));
    };

    let (epoch, start) = (LeaderEpoch(epoch), Offset(start));
    if previous.is_some_and(|last| epoch <= last.0 || start <= last.1) {
        let expected = "an epoch and an offset that are larger than those of the line before";
        return Err(read_error(number, line, expected));
    }
    Ok((epoch, start))
}
