//! Edits a script's steps as they were written, and keeps the lines that an edit does not touch.
//!
//! One statement can expand to several steps, as `restart 1` and `kill 1,2` do. It is split into
//! them only if an edit needs that. With zones or KRaft voters it is never split, because the parser
//! would expand the printed steps again: `kill zone:a` also stops the zone's controllers.

use std::ops::Range;

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::map::Set;
use highwater_core::scenario::{Script, When, print_action, print_when};

use super::lines;

/// The minimum number of identical consecutive statements to write as one `repeat` line.
const MIN_REPEAT: usize = 3;

struct EditedStatement {
    when: When,
    action: String,
    line: u32,
    /// The statement's steps in the unedited script.
    steps: Range<usize>,
}

/// Changes to a script's statements. Methods name a step by its index in the unedited script.
pub(super) struct StatementEdits<'a> {
    script: &'a Script,
    statements: Vec<EditedStatement>,
    changed_lines: Set<u32>,
    /// An inserted line, with the number of lines above it.
    new_line: Option<(usize, String)>,
}

impl<'a> StatementEdits<'a> {
    pub fn new(script: &'a Script) -> Self {
        let statements = script.statements().iter().map(|own| EditedStatement {
            when: own.when,
            action: own.action.to_string(),
            line: own.line,
            steps: own.steps.clone(),
        });
        StatementEdits {
            script,
            statements: statements.collect(),
            changed_lines: Set::new(),
            new_line: None,
        }
    }

    /// The index of the statement that has `step`.
    fn find(&self, step: usize) -> Option<usize> {
        let mut statements = self.statements.iter();
        statements.position(|statement| statement.steps.contains(&step))
    }

    /// Replaces the statement that has `step` with one statement for each of its steps.
    pub fn split(&mut self, step: usize) {
        if let Some(index) = self.find(step)
            && !self.script.depends_on_placement()
        {
            let EditedStatement { line, steps, .. } = self.statements.remove(index);
            let all = &self.script.scenario().steps;
            let parts = steps.map(|step| EditedStatement {
                when: all[step].when,
                action: print_action(&all[step].action),
                line,
                steps: step..step + 1,
            });
            self.statements.splice(index..index, parts);
            self.changed_lines.insert(line);
        }
    }

    pub fn set_action(&mut self, step: usize, action: String) {
        self.split(step);
        if let Some(index) = self.find(step) {
            self.statements[index].action = action;
            self.changed_lines.insert(self.statements[index].line);
        }
    }

    /// Gives a fixed time to the statement that begins with `step`, if there is one.
    pub fn pin(&mut self, step: usize, at: Millis) {
        let mut statements = self.statements.iter_mut();
        if let Some(statement) = statements.find(|own| own.steps.start == step)
            && statement.when != When::At(at)
        {
            statement.when = When::At(at);
            self.changed_lines.insert(statement.line);
        }
    }

    pub fn remove(&mut self, step: usize) {
        if let Some(index) = self.find(step) {
            self.changed_lines
                .insert(self.statements.remove(index).line);
        }
    }

    /// Inserts `action` at time `at`, after the steps that have begun by then according to `times`.
    /// Returns the index of the new statement. This must be the last edit.
    pub fn insert(&mut self, action: String, at: Millis, times: &[Millis]) -> usize {
        let next_step = times.iter().take_while(|time| **time <= at).count();
        let is_inside = |index: usize| self.statements[index].steps.start < next_step;
        if self.find(next_step).is_some_and(is_inside) {
            self.split(next_step);
        }

        let place = self
            .statements
            .partition_point(|own| own.steps.start < next_step);
        let previous_line = self.statements[..place].last().map(|own| own.line);
        let next = self
            .statements
            .get(place)
            .map(|own| (own.line, own.steps.start));
        // An `after` or `then` step is timed from the step before it, so it would move.
        if let Some((_, step)) = next {
            self.pin(step, times[step]);
        }

        let when = When::At(at);
        let lines_above = match (previous_line, next) {
            (Some(previous), Some((line, _))) if previous == line => {
                let steps = Range::default();
                self.statements.insert(
                    place,
                    EditedStatement {
                        when,
                        action,
                        line,
                        steps,
                    },
                );
                self.changed_lines.insert(line);
                return place;
            }
            // A comment stays with the step below it, unless it is part of the header.
            (Some(previous), _) => previous as usize,
            (None, Some((line, _))) => line as usize - 1,
            (None, None) => usize::MAX,
        };
        self.new_line = Some((lines_above, print(when, &action)));
        place
    }

    /// Rewrites the changed lines of the script's `text`. Their comments move above them.
    pub fn apply(self, text: &str) -> String {
        let rewrite = |(line, number): (&str, u32)| {
            if !self.changed_lines.contains(&number) {
                return format!("{line}\n");
            }

            let mut out = lines::comment(line).map_or_else(String::new, |it| format!("{it}\n"));
            let on_line = self.statements.iter().filter(|own| own.line == number);
            let printed: Vec<_> = on_line.map(|own| print(own.when, &own.action)).collect();
            for equal in printed.chunk_by(|a, b| a == b) {
                out += &match equal.len() {
                    count @ MIN_REPEAT.. => format!("repeat {count} {}", equal[0]),
                    _ => equal.concat(),
                };
            }
            out
        };

        let mut lines: Vec<String> = text.lines().zip(1..).map(rewrite).collect();
        if let Some((above, line)) = self.new_line {
            lines.insert(above.min(lines.len()), line);
        }
        lines.concat()
    }
}

fn print(when: When, action: &str) -> String {
    format!("{} {action}\n", print_when(when))
}
