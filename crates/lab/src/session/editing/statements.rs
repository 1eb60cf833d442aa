//! Edits a script's statements, as they were written.
//!
//! With zones or KRaft voters, one statement can expand to several steps: `kill zone:a` also stops
//! the zone's controllers, for example. If those steps were printed, the parser would expand them
//! again.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::{Script, Statement, When, print_when};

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

/// Changes to a script's statements. Each method names a statement by the index of its first step.
pub(super) struct StatementEdits<'a> {
    original: &'a [Statement],
    edited: Vec<Statement>,
}

impl<'a> StatementEdits<'a> {
    pub fn new(script: &'a Script) -> Self {
        StatementEdits {
            original: script.statements(),
            edited: script.statements().to_vec(),
        }
    }

    fn find(&mut self, step: usize) -> Option<&mut Statement> {
        self.edited
            .iter_mut()
            .find(|found| found.steps.start == step)
    }

    pub fn set_action(&mut self, step: usize, action: &str) {
        if let Some(statement) = self.find(step) {
            statement.action = action.into();
        }
    }

    /// Gives a statement a fixed time.
    pub fn pin(&mut self, step: usize, at: Millis) {
        if let Some(statement) = self.find(step) {
            statement.when = When::At(at);
        }
    }

    pub fn remove(&mut self, step: usize) {
        self.edited.retain(|kept| kept.steps.start != step);
    }

    /// Rewrites the changed lines of the script's `text`. Their comments move above them.
    pub fn apply(&self, text: &str) -> String {
        let mut out = String::with_capacity(text.len());
        for (line, number) in text.lines().zip(1..) {
            let edited = on_line(&self.edited, number);
            if edited == on_line(self.original, number) {
                out.extend([line, "\n"]);
                continue;
            }

            if let Some(comment) = lines::comment(line) {
                out.extend([comment, "\n"]);
            }
            let print = |one: &Statement| format!("{} {}", print_when(one.when), one.action);
            push_lines_with_repeats(&mut out, &edited.iter().map(print).collect::<Vec<_>>());
        }
        out
    }
}

fn on_line(statements: &[Statement], line: u32) -> &[Statement] {
    let rest = &statements[statements.partition_point(|statement| statement.line < line)..];
    &rest[..rest.partition_point(|statement| statement.line == line)]
}
