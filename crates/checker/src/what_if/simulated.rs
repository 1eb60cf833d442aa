//! Runs a failure's scripts and finds the worst.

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
pub struct Simulated {
    pub script: String,
    pub run: Run,
    /// A summary of what the run did to data, writes and reads.
    pub answer: Answer,
    /// Why the partition is unavailable at the end, if it is.
    pub unavailable: Option<Unavailable>,
}

impl Simulated {
    /// Simulates one fault, such as `kill 1`, with a send before it, one just after it, and one after the time needed to
    /// recover. Returns `None` if `step` is invalid.
    pub fn of_fault(cluster: &Script, step: &str) -> Option<Simulated> {
        Simulated::of(&super::scripts::script_with_sends(
            cluster,
            "",
            &[step.to_owned()],
        ))
    }

    /// Runs a script. Returns `None` if it is invalid.
    pub fn of(script: &str) -> Option<Simulated> {
        let run = sim::run(Script::parse(script).ok()?.scenario());
        let verdict = sim::verdict(&run);
        Some(Simulated {
            script: script.to_owned(),
            answer: Answer::with_verdict(&run, &verdict),
            unavailable: verdict.unavailable,
            run,
        })
    }

    /// How long writes (for [`Part::Writes`]) or reads (otherwise) were held up. The result is longer than any run if they
    /// never resume or, for reads, if [`Simulated::leaves_records_unreadable`].
    pub fn delay(&self, part: Part) -> Millis {
        let reads = self.answer.reads;
        let stop = reads.longest_outage.map_or(Millis(0), |stop| stop.length());
        match part {
            Part::Writes => self.answer.writes.delay(),
            _ if self.leaves_records_unreadable() => stop.max(UNREADABLE_RECORDS_DELAY),
            // While writes stay stopped, the unacknowledged record is unreadable too, which is not a delay of reads.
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

    /// Whether writes are still stopped at the end of the run.
    pub fn has_ongoing_write_outage(&self) -> bool {
        self.answer.writes.has_ongoing_outage()
    }

    /// Whether the controller is stopped at the end. In the What if scripts, that means that the voters have no majority.
    pub fn lacks_voter_majority(&self) -> bool {
        !self.run.last().cluster().controller.running
    }
}

/// Returns the script with the worst run, ranked by loss, then by write delay, then by read delay. The array holds the worst
/// script for writes and for reads, each only if its delay is over 10 % longer. `None` if no script is valid.
pub(super) fn worst_scripts(scripts: Vec<String>) -> Option<(String, [Option<String>; 2])> {
    let measure = |script: &String| {
        let run = Simulated::of(script)?;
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
        let change = RelativeOutcome::of_durations(own[part], most[part]);
        (change == RelativeOutcome::Worse).then(|| script.clone())
    });
    Some((script.clone(), worse))
}
