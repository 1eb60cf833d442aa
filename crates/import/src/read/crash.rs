//! Recognizes the commands that stop a process abruptly.

use super::program;
use crate::transcript::Change;

const MAX_WORDS: usize = 1_000;
/// The words, as an argument or inside a script's name, that name an abrupt stop.
pub const CRASH_WORDS: [&str; 6] = ["kill", "pkill", "killall", "pause", "poweroff", "halt"];

/// Classifies a command that is not known to be harmless.
pub fn classify(command: &str) -> Change {
    // The name of a topic or a group is not an action.
    let is_name_option = |word: &str| matches!(word.split('=').next(), Some("--topic" | "--group"));
    let is_crash = program::words(command)
        .take(MAX_WORDS)
        .take_while(|word| !is_name_option(word))
        .flat_map(parts)
        .any(|part| CRASH_WORDS.contains(&part));

    if is_crash {
        Change::Crash
    } else {
        Change::Unknown
    }
}

/// The parts of a word such as `./kill-broker.sh`. An option's name has none.
fn parts(word: &str) -> impl Iterator<Item = &str> {
    let values = word.split('=').filter(|it| !it.starts_with('-'));
    values.flat_map(|value| value.split(['-', '_', '.', '/', '\\']))
}
