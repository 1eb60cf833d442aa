//! Recognizes the commands that kill or start something, and what they act on.

use std::rc::Rc;

use super::program;
use crate::transcript::{Change, CommandTarget};

const MAX_WORDS: usize = 1_000;
/// The words, as an argument or inside a script's name, that name an abrupt stop.
pub const CRASH_WORDS: [&str; 6] = ["kill", "pkill", "killall", "pause", "poweroff", "halt"];
const START_WORDS: [&str; 3] = ["start", "unpause", "up"];

/// Classifies a command that is not known to be harmless.
pub fn classify(command: &str, prompt: &str) -> Change {
    let words = Vec::from_iter(program::words(command).take(MAX_WORDS));
    // An open quote means that a `;` has separated the command from a wrapper such as `ssh HOST`.
    let is_whole = command.matches(['"', '\'']).count().is_multiple_of(2);
    if let Some(targets) = targets(&words, &CRASH_WORDS, prompt) {
        Change::Crash(targets)
    } else if let Some(mut targets) = targets(&words, &START_WORDS, prompt).filter(|_| is_whole) {
        // A variable may have had another value at the kill.
        targets.retain(|it| !it.name.contains('$') && !it.place.contains('$'));
        Change::Start(targets)
    } else {
        Change::Unknown
    }
}

/// The parts of a word such as `./kill-broker.sh`. An option's name has none.
fn parts(word: &str) -> impl Iterator<Item = &str> {
    let values = word.split('=').filter(|it| !it.starts_with('-'));
    values.flat_map(|value| value.split(['-', '_', '.', '/', '\\']))
}

/// The arguments after one of `actions`. `None` if the command has no such action.
fn targets(words: &[&str], actions: &[&str], prompt: &str) -> Option<Vec<CommandTarget>> {
    // The name of a topic or a group is not an action.
    let is_name_option = |word: &str| matches!(word.split('=').next(), Some("--topic" | "--group"));
    let mut candidates = words.iter().take_while(|word| !is_name_option(word));
    let action = candidates.position(|word| parts(word).any(|part| actions.contains(&part)))?;

    let program = action + 1 - program::without_wrappers(&words[..=action]).len();
    let mut place = vec![host(prompt)];
    place.extend(words[..program].iter().filter(|word| **word != "sudo"));
    // Beyond a program and its subcommand, words may select a machine or a project, as in `docker -H HOST kill`.
    let is_plain = |word: &&str| word.bytes().all(|byte| byte.is_ascii_lowercase());
    if action - program > 2 || !words[program..action].iter().all(is_plain) {
        place.extend(&words[program..action]);
    }
    place.extend(parts(words[action]).filter(|part| !actions.contains(part)));
    let place: Rc<str> = place.join(" ").into();

    let mut targets = Vec::new();
    let mut arguments = words[action + 1..].iter();
    while let Some(word) = arguments.next().filter(|word| !word.contains(['#', '>'])) {
        if ["-s", "--signal"].contains(word) {
            arguments.next();
        } else if !word.starts_with('-') {
            targets.push(CommandTarget {
                place: place.clone(),
                name: (*word).to_owned(),
            });
        }
    }
    Some(targets)
}

/// The part of a prompt that tells machines apart: the name after `@`, or else all but its mark.
fn host(prompt: &str) -> &str {
    match prompt.split_once('@') {
        Some((_, rest)) => rest.split([':', ' ', '$', '#']).next().unwrap_or(rest),
        None => prompt.trim_end_matches(['$', '#']),
    }
}
