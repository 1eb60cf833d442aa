//! Decides whether a line continues the command above it.
//!
//! It does only if the shell would continue the command, or a terminal clearly wrapped it. Any other
//! line is output or a further command, as when two commands are pasted at once.

use super::{program, shell};

/// How a line continues the command above it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Continuation {
    /// The line break stands for a space.
    NextWord,
    /// The terminal wrapped the command in the middle of a word.
    SameWord,
}

/// Whether a command must go on after this line, in a Unix shell, PowerShell or `cmd`.
pub fn is_unfinished(line: &str) -> bool {
    let ends = ["\\", "|", "&&", " `", " ^"];
    ends.iter().any(|end| line.trim_end().ends_with(end))
}

/// How `next` is the wrapped end of `previous`, if it clearly is. `width` is the length of the
/// paste's longest line.
pub fn wrapped(previous: &str, next: &str, width: usize) -> Option<Continuation> {
    let before = previous.trim_end();
    let after = next.trim();
    let first_word = after.split_whitespace().next()?;
    let may_split_word = previous.len() == width && !shell::breaks_between_words(before, after);
    let is_program =
        program::is_known(first_word) && !(may_split_word && ends_path(before, first_word));
    let is_other_command = is_plain_command(after) && !is_cut_short(before, after);
    let is_count = after.parse::<u32>().is_ok() && !before.ends_with(|c| matches!(c, '0'..=':'));
    if is_program || is_other_command || is_count || is_message(after) {
        return None;
    }

    // No command starts with an option or a pipe, or ends before the server's address.
    if after.starts_with("--") || after.starts_with('|') || before.ends_with("--bootstrap-server") {
        Some(Continuation::NextWord)
    } else if may_split_word {
        Some(Continuation::SameWord)
    } else {
        let had_no_room = before.len() + " ".len() + first_word.len() > width;
        had_no_room.then_some(Continuation::NextWord)
    }
}

/// Whether `word` only looks like a program, as the rest of `/opt/kafka/b` or `kafka-topics.` does.
fn ends_path(before: &str, word: &str) -> bool {
    let start = before.rsplit(' ').next().unwrap_or_default();
    let is_whole_path = word.starts_with(['/', '.', '~', '$']) || word.starts_with("bin/");
    (start.ends_with('.') && word == "sh")
        || (start.contains('/') && word.contains('/') && !is_whole_path)
}

/// Whether a line ends inside or after an option, or in the first word after a pipe.
fn is_cut_short(before: &str, after: &str) -> bool {
    let mut words = before.rsplit(' ');
    let is_open = words.next().is_some_and(|it| it.starts_with('-')) || words.next() == Some("|");
    is_open && !shell::breaks_between_words(before, after)
}

/// Whether a line is a warning or a log line, such as `WARN[0000] compose.yml: …`. A filter such as
/// `grep Isr:` only quotes one.
fn is_message(line: &str) -> bool {
    (line.contains(": ") || line.contains(" is not ") || line.starts_with('['))
        && !line.contains("grep ")
}

/// Whether a line starts like a command: with a name or a path in lower case.
pub fn may_be_command(line: &str) -> bool {
    let is_name_character = |c: char| c.is_ascii_lowercase() || "0123456789/._-~".contains(c);
    let program = line.split_whitespace().next().unwrap_or_default();
    program.starts_with(|c: char| c.is_ascii_lowercase() || "./~".contains(c))
        && program.chars().all(is_name_character)
        && !is_message(line)
}

/// Whether a line is like `virsh destroy kafka-3`. A wrapped end is one word, or has an option, an
/// address or other syntax.
fn is_plain_command(line: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || " /._-~".contains(c);
    may_be_command(line) && line.contains(' ') && !line.contains(" -") && line.chars().all(is_plain)
}
