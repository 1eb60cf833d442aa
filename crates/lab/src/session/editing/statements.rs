//! Adds a step to a script that uses zones or KRaft voters.
//!
//! In such a script, one statement can expand to several steps: `kill zone:a` also stops the zone's
//! controllers, for example. If those steps were printed, the parser would expand them again, so
//! this module edits the statements instead.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::{Script, When, print_when};

use super::lines;
use super::rewrite::push_lines_with_repeats;

/// A statement, with its start time in the current run and the comments above it or on its line.
struct TimedStatement {
    when: When,
    action: String,
    at: Millis,
    comments: String,
}

/// Inserts `action` at time `at`, after the statements that start at that time. Returns the new
/// text and the index of the new statement.
pub(in crate::session) fn insert_action(
    text: &str,
    script: &Script,
    times: &[Millis],
    mut action: String,
    at: Millis,
) -> (String, usize) {
    let (mut out, mut entries, trailing) = split_script(text, script, times);
    let place = entries.iter().take_while(|entry| entry.at <= at).count();

    // Pin the next statement to its start time in the current run, so that the insertion does not
    // shift it.
    if let Some(next) = entries.get_mut(place) {
        next.when = When::At(next.at);
    }
    // A `start` step normally waits for its broker. Add `no-wait`, because a later step could cut
    // the wait short, and the run would report that as a timeout.
    if action.starts_with("start ") && !action.contains("no-wait") {
        action += " no-wait";
    }
    let inserted = TimedStatement {
        when: When::At(at),
        action,
        at,
        comments: String::new(),
    };
    entries.insert(place, inserted);

    for paragraph in entries.chunk_by(|_, next| next.comments.is_empty()) {
        out += &paragraph[0].comments;
        let line = |entry: &TimedStatement| format!("{} {}", print_when(entry.when), entry.action);
        let lines: Vec<_> = paragraph.iter().map(line).collect();
        push_lines_with_repeats(&mut out, &lines);
    }
    (out + &trailing, place)
}

/// Splits a script into its header, its statements, and the comments after the last statement.
fn split_script(
    text: &str,
    script: &Script,
    times: &[Millis],
) -> (String, Vec<TimedStatement>, String) {
    let mut header = String::new();
    let mut entries = Vec::new();
    let mut comments = String::new();

    let mut statements = script.statements().iter().peekable();
    for (line, number) in text.lines().zip(1..) {
        if entries.is_empty() && statements.peek().is_none_or(|next| next.line > number) {
            header.extend([line, "\n"]);
            continue;
        }

        if let Some(comment) = lines::comment(line) {
            comments.extend([comment, "\n"]);
        }
        while let Some(statement) = statements.next_if(|next| next.line == number) {
            entries.push(TimedStatement {
                when: statement.when,
                action: statement.action.to_string(),
                at: times
                    .get(statement.steps.start)
                    .copied()
                    .unwrap_or_default(),
                comments: std::mem::take(&mut comments),
            });
        }
    }
    (header, entries, comments)
}
