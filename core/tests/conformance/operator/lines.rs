//! Compares the model's log lines with the recorded ones, for each step and process.

use std::collections::BTreeMap;

use highwater_core::operator::Line;
use highwater_core::scenario::trace::Trace;

use super::Findings;
use super::recording::OperatorStep;
use super::words::{
    comparable, is_filtered, number_after, repeats_for_stopped, shown_by_trace, unknown,
    updated_isr, without_partition_epoch,
};

/// The lines of each process.
type Lines = BTreeMap<String, Vec<String>>;

/// Compares the lines of a trace, step by step.
pub struct Comparison<'a> {
    trace: &'a Trace,
    steps: &'a [OperatorStep],
    /// The current step, or `None` before the first.
    step: Option<u64>,
    recorded: Lines,
    ours: Lines,
    /// The model's lines of the previous step that had no recorded match.
    late: Lines,
    /// The recorded lines of the previous step that had no match in the model.
    early: Lines,
    /// The correspondence between the model's broker epochs and the recorded ones.
    epochs: BTreeMap<(u64, u64), u64>,
}

impl<'a> Comparison<'a> {
    pub fn new(trace: &'a Trace, steps: &'a [OperatorStep]) -> Comparison<'a> {
        Comparison {
            trace,
            steps,
            step: None,
            recorded: Lines::new(),
            ours: Lines::new(),
            late: Lines::new(),
            early: Lines::new(),
            epochs: BTreeMap::new(),
        }
    }

    /// Adds recorded lines to the current step.
    pub fn recorded(&mut self, seen: &OperatorStep) {
        for (process, lines) in &seen.log {
            let list = self.recorded.entry(process.clone()).or_default();
            list.extend(lines.iter().cloned());
        }
    }

    /// Adds the model's lines for `step`.
    pub fn ours(&mut self, step: Option<u64>, lines: &[Line]) {
        self.step = step;
        for line in lines {
            let list = self.ours.entry(line.origin.to_string()).or_default();
            list.push(line.to_string());
        }
    }

    /// Compares the collected lines and starts the next step.
    pub fn end_of_step(&mut self, found: &mut Findings) {
        let mut ours = std::mem::take(&mut self.ours);
        let mut late = std::mem::take(&mut self.late);
        for (process, lines) in std::mem::take(&mut self.early) {
            let ours = ours.entry(process.clone()).or_default();
            for line in &lines {
                let wanted = comparable(line);
                match take(ours, |own| comparable(own) == wanted) {
                    Some(own) => {
                        found.left_out.push(ANOTHER_STEP);
                        self.same(&process, line, &own, found);
                    }
                    None => self.wrong(&process, "recorded and not told by the model", line, found),
                }
            }
        }
        for (process, lines) in std::mem::take(&mut self.recorded) {
            let ours = ours.entry(process.clone()).or_default();
            let late = late.entry(process.clone()).or_default();
            self.of_process(&process, &lines, ours, late, found);
        }
        self.not_recorded(&late, found);
        self.late = ours;
    }

    /// Finishes the comparison after the last step.
    pub fn end(&mut self, found: &mut Findings) {
        let late = std::mem::take(&mut self.late);
        self.not_recorded(&late, found);
        for (process, lines) in std::mem::take(&mut self.early) {
            for line in &lines {
                self.wrong(&process, "recorded and not told by the model", line, found);
            }
        }
    }

    fn of_process(
        &mut self,
        process: &str,
        recorded: &[String],
        ours: &mut Vec<String>,
        late: &mut Vec<String>,
        found: &mut Findings,
    ) {
        for (place, line) in recorded.iter().enumerate() {
            let wanted = comparable(line);
            let next = recorded.get(place + 1);
            if let Some(why) = unknown(line).or_else(|| repeats_for_stopped(line, next)) {
                found.left_out.push(why);
            } else if let Some(own) = take(ours, |own| comparable(own) == wanted) {
                self.same(process, line, &own, found);
            } else if let Some(own) = take(late, |own| comparable(own) == wanted) {
                found.left_out.push(ANOTHER_STEP);
                self.same(process, line, &own, found);
            } else if let Some(own) = take(ours, |own| is_first_of_started(own, line)) {
                found.left_out.push(FIRST_OF_STARTED);
                self.same(process, line, &own, found);
            } else {
                self.early
                    .entry(process.to_owned())
                    .or_default()
                    .push(line.clone());
            }
        }
    }

    fn not_recorded(&self, lines: &Lines, found: &mut Findings) {
        for (process, lines) in lines {
            for line in lines {
                if is_filtered(line) {
                    found.left_out.push(FILTERED);
                } else if shown_by_trace(line, self.trace) || self.shown_later(process, line) {
                    found.left_out.push(GAP);
                } else {
                    self.wrong(process, "told by the model and not recorded", line, found);
                }
            }
        }
    }

    /// Whether a later line of the process reports the same ISR as `line`.
    fn shown_later(&self, process: &str, line: &str) -> bool {
        let Some(isr) = updated_isr(line) else {
            return false;
        };
        let lines = self.steps.iter().filter_map(|step| step.log.get(process));
        let from = format!("Shrinking ISR from {isr} to ");
        lines.flatten().any(|line| comparable(line).contains(&from))
    }

    fn wrong(&self, process: &str, what: &str, line: &str, found: &mut Findings) {
        let (step, line) = (self.step, line.get(26..).unwrap_or(line));
        found
            .wrong
            .push(format!("step {step:?}, {process}: {what}: {line}"));
    }

    /// Compares two lines, and checks that broker epochs correspond consistently.
    fn same(&mut self, process: &str, recorded: &str, ours: &str, found: &mut Findings) {
        found.values += values(&comparable(recorded));
        for word in [" at epoch ", "brokerEpoch="] {
            let (Some(theirs), Some(own)) =
                (number_after(recorded, word), number_after(ours, word))
            else {
                continue;
            };
            let broker = number_after(recorded, "broker ").unwrap_or_default();
            found.values += 1;
            let known = *self.epochs.entry((broker, theirs)).or_insert(own);
            if known != own {
                let what =
                    format!("broker epoch {theirs} was the model's {known} and is now {own}");
                self.wrong(process, &what, recorded, found);
            }
        }
    }
}

const ANOTHER_STEP: &str =
    "The timing of log lines that were recorded one step earlier or later; their text is compared";
const FIRST_OF_STARTED: &str =
    "The partition epoch in a restarted broker's first log line, which depends on a race";
const FILTERED: &str =
    "The model's log lines about rejected appends, which the recorder did not collect";
const GAP: &str = "The model's log lines that the recorded excerpt lacks, although the recording confirms the change";

/// Whether this is a broker's first line, which may give the partition epoch from before its
/// registration.
fn is_first_of_started(ours: &str, recorded: &str) -> bool {
    let first = |line: &str| line.contains("] Follower ") && line.contains("Previous leader None");
    first(ours)
        && first(recorded)
        && without_partition_epoch(&comparable(ours))
            == without_partition_epoch(&comparable(recorded))
        && number_after(ours, "partition epoch ")
            == number_after(recorded, "partition epoch ").map(|e| e + 1)
}

fn take(lines: &mut Vec<String>, is: impl Fn(&String) -> bool) -> Option<String> {
    let place = lines.iter().position(is)?;
    Some(lines.remove(place))
}

/// The number of values in a line: each number, plus one for the text.
fn values(line: &str) -> usize {
    let numbers = line.split(|c: char| !c.is_ascii_digit());
    1 + numbers.filter(|number| !number.is_empty()).count()
}
