//! Locates a script error in its source text.

use highwater_core::scenario::{ScriptError, normalize};

/// The maximum length of each of the three text fields of `ErrorSpan`, in characters.
const MAX_EXCERPT_CHARS: usize = 80;

/// An excerpt of the script line that has an error, and the range to select in the editor's
/// `<textarea>`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ErrorSpan {
    pub before: String,
    /// The offending text, or a space where something is missing.
    pub marked: String,
    pub after: String,
    /// The error's start and end in the script, in UTF-16 code units. Each line break counts as one
    /// unit.
    pub selection: (u32, u32),
}

impl ErrorSpan {
    /// Finds `error` in `script`.
    pub fn new(script: &str, error: &ScriptError) -> ErrorSpan {
        let script = normalize::line_ends(script);
        let mut lines = script.lines();
        let above = lines.by_ref().take(error.line.saturating_sub(1) as usize);
        let line_start: usize = above.map(|line| line.encode_utf16().count() + 1).sum();

        let line: Vec<char> = lines.next().unwrap_or_default().chars().collect();
        let (before, rest) = line.split_at(line.len().min(error.column.saturating_sub(1) as usize));
        let (marked, after) = rest.split_at(rest.len().min(error.length as usize));

        let units = |chars: &[char]| chars.iter().map(|c| c.len_utf16()).sum::<usize>();
        let start = line_start + units(before);
        ErrorSpan {
            before: before
                .iter()
                .skip(before.len().saturating_sub(MAX_EXCERPT_CHARS))
                .collect(),
            marked: if marked.is_empty() {
                " ".to_owned()
            } else {
                marked.iter().take(MAX_EXCERPT_CHARS).collect()
            },
            after: after.iter().take(MAX_EXCERPT_CHARS).collect(),
            selection: (start as u32, (start + units(marked)) as u32),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn selection_counts_like_a_text_area() {
        let script = "# 🌊\r\nat 0ms kil 1\n";
        let span = ErrorSpan::new(
            script,
            &highwater_core::scenario::parse(script).unwrap_err()[0],
        );
        assert_eq!(
            [span.before, span.marked, span.after],
            ["at 0ms ", "kil", " 1"]
        );
        assert_eq!(span.selection, (12, 15));
    }
}
