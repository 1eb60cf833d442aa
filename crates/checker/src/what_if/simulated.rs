//! Simulates one script of the What if table, and measures its problems.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::Script;
use highwater_core::sim::verdict::Unavailable;
use highwater_core::sim::{self, Run, Verdict};
use highwater_summary::{Analysis, Answer, Part};

use super::problem::{DataProblem, Interruption};

/// A script, its simulated run and the outcome.
pub struct SimulatedRun {
    pub script: String,
    pub run: Run,
    /// A summary of what the run did to data, writes and reads.
    pub answer: Answer,
    /// Why the partition is unavailable at the end, if it is.
    pub unavailable: Option<Unavailable>,
    /// If both sends after the failure were lost, the time between them.
    pub keeps_losing_for: Option<Millis>,
}

impl SimulatedRun {
    /// Simulates one fault, such as `kill 1`, with a send before it, one just after it, and one
    /// after the time needed to recover. Returns `None` if `step` is invalid.
    pub fn of_fault(cluster: &Script, step: &str) -> Option<SimulatedRun> {
        let script = super::scripts::script_with_sends(cluster, "", &[step.to_owned()]);
        SimulatedRun::of(&script)
    }

    /// Runs a script. Returns `None` if it is invalid.
    pub fn of(script: &str) -> Option<SimulatedRun> {
        let run = sim::run(Script::parse(script).ok()?.scenario());
        let Analysis {
            verdict, summary, ..
        } = Analysis::of(&run);
        let answer = summary.answer;
        Some(SimulatedRun {
            script: script.to_owned(),
            keeps_losing_for: time_between_last_lost_sends(&verdict, &answer),
            answer,
            unavailable: verdict.unavailable,
            run,
        })
    }

    pub fn data_problem(&self) -> DataProblem {
        DataProblem::from(&self.answer.data)
    }

    /// The interruption of writes (for [`Part::Writes`]) or reads (otherwise).
    pub fn interruption(&self, part: Part) -> Interruption {
        if part == Part::Writes {
            self.write_interruption()
        } else {
            self.read_interruption()
        }
    }

    fn write_interruption(&self) -> Interruption {
        let writes = self.answer.writes;
        if writes.needs_repair() {
            Interruption::Endless
        } else if self.keeps_losing_for.is_some() {
            Interruption::Lost
        } else {
            Interruption::For(writes.delay().0)
        }
    }

    fn read_interruption(&self) -> Interruption {
        let reads = self.answer.reads;
        if reads.needs_repair() {
            Interruption::Endless
        } else if self.leaves_records_hidden() {
            Interruption::Hidden
        } else if self.has_ongoing_write_outage() && self.has_unreadable_record() {
            // A record that is never acknowledged must not outrank the outages of those that were.
            Interruption::For(reads.longest_outage.map_or(0, |outage| outage.length().0))
        } else {
            Interruption::For(reads.delay().0)
        }
    }

    /// Whether the consumer never receives some appended record. A record that the leader rejected
    /// for too small an ISR does not count.
    fn leaves_records_hidden(&self) -> bool {
        let is_rejecting = self.has_ongoing_write_outage() && self.is_below_min_isr();
        !is_rejecting && self.has_unreadable_record()
    }

    /// Whether an appended record has not reached the consumer when the run ends, although reads go
    /// on.
    pub(super) fn has_unreadable_record(&self) -> bool {
        let late = self.answer.reads.wait_longer_than_outage();
        !self.answer.hit_limit && late.is_some_and(|wait| wait.end.is_none())
    }

    pub fn is_below_min_isr(&self) -> bool {
        matches!(self.unavailable, Some(Unavailable::BelowMinIsr { .. }))
    }

    pub fn has_ongoing_write_outage(&self) -> bool {
        self.answer.writes.has_ongoing_outage()
    }

    /// Whether the controller quorum has no majority at the end. The What if scripts model this by
    /// stopping the controller.
    pub fn lacks_voter_majority(&self) -> bool {
        !self.run.last().cluster().controller.running
    }
}

fn time_between_last_lost_sends(verdict: &Verdict, answer: &Answer) -> Option<Millis> {
    let [first, last] = verdict.records.last_chunk()?;
    let lost = answer.data.lost_records();
    let both_lost = lost.contains(&first.record) && lost.contains(&last.record);
    both_lost.then(|| Millis(last.sent.at.0 - first.sent.at.0))
}
