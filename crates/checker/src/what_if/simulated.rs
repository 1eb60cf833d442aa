//! Simulates the scripts for one row of the What if table, and picks the script with the worst outcome.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::Script;
use highwater_core::sim::verdict::Unavailable;
use highwater_core::sim::{self, Run};
use highwater_summary::trial::RelativeOutcome;
use highwater_summary::{Answer, Part};

/// The read delay assigned to a run in which some record never becomes readable. It ranks the run as worse than any outage
/// that ends, and better than one that never ends.
const UNREADABLE_RECORDS_DELAY: Millis = Millis(u64::MAX / 2);

/// A script, its simulated run and the outcome.
pub struct SimulatedRun {
    pub script: String,
    pub run: Run,
    /// A summary of what the run did to data, writes and reads.
    pub answer: Answer,
    /// Why the partition is unavailable at the end, if it is.
    pub unavailable: Option<Unavailable>,
}

impl SimulatedRun {
    /// Simulates one fault, such as `kill 1`, with a send before it, one just after it, and one after the time needed to
    /// recover. Returns `None` if `step` is invalid.
    pub fn of_fault(cluster: &Script, step: &str) -> Option<SimulatedRun> {
        SimulatedRun::of(&super::scripts::script_with_sends(
            cluster,
            "",
            &[step.to_owned()],
        ))
    }

    /// Runs a script. Returns `None` if it is invalid.
    pub fn of(script: &str) -> Option<SimulatedRun> {
        let run = sim::run(Script::parse(script).ok()?.scenario());
        let verdict = sim::verdict(&run);
        Some(SimulatedRun {
            script: script.to_owned(),
            answer: Answer::with_verdict(&run, &verdict),
            unavailable: verdict.unavailable,
            run,
        })
    }

    /// How long writes (for [`Part::Writes`]) or reads (otherwise) were held up. An outage that never ends, or a record that
    /// never becomes readable, counts as a huge delay so that the run ranks among the worst.
    pub fn delay(&self, part: Part) -> Millis {
        let reads = self.answer.reads;
        let stop = reads.longest_outage.map_or(Millis(0), |stop| stop.length());
        match part {
            Part::Writes => self.answer.writes.delay(),
            _ if self.leaves_records_unreadable() => stop.max(UNREADABLE_RECORDS_DELAY),
            // Count only the read outage, because waiting for a record that was never acknowledged is not a read delay.
            _ if self.has_ongoing_write_outage() => stop,
            _ => reads.delay(),
        }
    }

    /// Whether the consumer never receives some record although writes work at the end. False if the run hit a limit.
    pub fn leaves_records_unreadable(&self) -> bool {
        let late = self.answer.reads.wait_longer_than_outage();
        !self.has_ongoing_write_outage()
            && !self.answer.cut_off
            && late.is_some_and(|wait| wait.end.is_none())
    }

    pub fn has_ongoing_write_outage(&self) -> bool {
        self.answer.writes.has_ongoing_outage()
    }

    /// Whether the controller quorum has no majority at the end. The What if scripts model this by stopping the controller.
    pub fn lacks_voter_majority(&self) -> bool {
        !self.run.last().cluster().controller.running
    }
}

/// Returns `(worst, [worst_writes, worst_reads])`, or `None` if no script is valid. `worst` is ranked by loss, then write delay,
/// then read delay. The other two have the longest write and read delay, and are set only if over 10 % worse than `worst`.
pub(super) fn worst_scripts(scripts: Vec<String>) -> Option<(String, [Option<String>; 2])> {
    let measure = |script: &String| {
        let run = SimulatedRun::of(script)?;
        let delays = [Part::Writes, Part::Reads].map(|part| run.delay(part));
        Some((
            !run.answer.data.lost_records().is_empty(),
            delays,
            run.script,
        ))
    };
    // Delays are compared to a tenth of a second, and a tie goes to the first script, which is the simplest.
    let runs = Vec::from_iter(scripts.iter().rev().filter_map(measure));
    let tenths = |time: Millis| time.0.saturating_add(50) / 100;
    let (_, own, script) =
        (runs.iter()).max_by_key(|(loses, delays, _)| (*loses, delays.map(tenths)))?;
    let worse = [0, 1].map(|part| {
        let (_, most, script) = runs.iter().max_by_key(|run| tenths(run.1[part]))?;
        let change = RelativeOutcome::compare_durations(own[part], most[part]);
        (change == RelativeOutcome::Worse).then(|| script.clone())
    });
    Some((script.clone(), worse))
}
