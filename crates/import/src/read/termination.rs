//! Recognizes a line which says that a container, a process or a broker has ended, such as
//! `kafka-3 exited with code 137`.

use super::listing::job;

/// The words that are only said of a process or a container.
const PROCESS_ENDINGS: [&str; 3] = ["exited", "killed", "oomkilled"];
/// The phrases that count only in a line with one of the [`SUBJECTS`].
const OTHER_ENDINGS: [&str; 15] = [
    "crashed",
    "died",
    "exiting",
    "killing",
    "stopped",
    "stopping",
    "terminated",
    "terminating",
    "shut down",
    "shutting down",
    "shutting_down",
    "shutdown complete",
    "shutdown completed",
    "controlled shutdown",
    "was shutdown",
];
const SUBJECTS: [&str; 10] = [
    "broker",
    "container",
    "controller",
    "kafka",
    "node",
    "pod",
    "process",
    "server",
    "service",
    "zookeeper",
];
/// The words, besides a command's options, after which the next one is a name.
const NAME_LABELS: [&str; 3] = ["topic", "name", "topicname"];

pub fn is_reported(line: &str) -> bool {
    // A search or a script only quotes the words.
    let quoted = ["grep ", "echo "].map(|program| line.find(program));
    let end = quoted.into_iter().flatten().min().unwrap_or(line.len());
    let text = line[..end].to_ascii_lowercase();

    let is_punctuation = |c| {
        matches!(
            c,
            '"' | '\'' | '(' | ')' | '[' | ']' | ',' | '.' | ':' | ';' | '!'
        )
    };
    let words = text.split_whitespace();
    let words = words.map(|word| word.trim_matches(is_punctuation));
    let words: Vec<_> = words.collect();
    // One word is a name in a list, and a question reports nothing.
    if words.len() < 2 || text.trim_end().ends_with('?') {
        return false;
    }

    // A running broker stops a fetcher whenever a partition's leader changes.
    let is_about_node = SUBJECTS.iter().any(|it| text.contains(it)) && !text.contains("fetcher");
    let says_so = |index: usize| match &words[index..] {
        // A listing's clean exit is judged by `listing`.
        ["exited", "0", ..] => false,
        ["exited", "with", "code", "0", ..] => {
            !job::is_container(words[0]) && !job::is_service(words[0])
        }
        [word, ..] if PROCESS_ENDINGS.contains(word) => true,
        rest => is_about_node && OTHER_ENDINGS.iter().any(|it| starts_with(rest, it)),
    };
    let is_label = |word: &str| {
        NAME_LABELS.contains(&word)
            || (word.starts_with('-') && word.ends_with(char::is_alphabetic))
    };
    let is_name = |index: usize| index > 0 && is_label(words[index - 1]);
    (0..words.len()).any(|index| says_so(index) && !is_name(index)) || has_failure_status(line)
}

fn starts_with(words: &[&str], phrase: &str) -> bool {
    let mut words = words.iter();
    phrase.starts_with(words.as_slice()[0]) && phrase.split(' ').all(|it| words.next() == Some(&it))
}

/// Whether a line has a state such as `Exit 137`, as Compose 1 and a shell's job control print it.
fn has_failure_status(line: &str) -> bool {
    let mut codes = line.split("  Exit ").skip(1);
    codes.any(|code| code.starts_with(|c| matches!(c, '1'..='9' | '-')))
}
