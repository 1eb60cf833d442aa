//! Reruns a script with changed settings, and compares the outcomes ([`Answer`]s) of the two runs.

mod change;
pub mod config_steps;
mod records;

use std::cmp::{Ordering, Reverse};

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::Script;
use highwater_core::sim::{Impact, Verdict};

pub use change::{InvalidSetting, SettingsChange};
pub use records::RecordChange;

use crate::answer::{Answer, Availability, Data, Part, Period};
use crate::{Analysis, Summary};

/// A script and the [`Analysis`] of its run: one side of a comparison.
#[derive(Clone, Copy, Debug)]
pub struct AnalyzedRun<'a> {
    pub script: &'a Script,
    pub verdict: &'a Verdict,
    pub impact: &'a Impact,
    pub summary: &'a Summary,
}

impl<'a> AnalyzedRun<'a> {
    pub fn new(script: &'a Script, analysis: &'a Analysis) -> AnalyzedRun<'a> {
        AnalyzedRun {
            script,
            verdict: &analysis.verdict,
            impact: &analysis.impact,
            summary: &analysis.summary,
        }
    }

    pub fn answer(self) -> &'a Answer {
        &self.summary.answer
    }
}

/// How one result of a run, such as a delay, compares with the same result of another run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RelativeOutcome {
    Better,
    /// The result is unchanged. Two durations count as equal if they differ by at most 10 % of the
    /// longer.
    Same,
    Worse,
}

impl RelativeOutcome {
    /// Compares two values, where greater is worse.
    pub(crate) fn of<T: Ord>(before: T, after: T) -> RelativeOutcome {
        match after.cmp(&before) {
            Ordering::Less => RelativeOutcome::Better,
            Ordering::Equal => RelativeOutcome::Same,
            Ordering::Greater => RelativeOutcome::Worse,
        }
    }

    /// Compares two durations, where longer is worse. They count as equal if they differ by at most
    /// 10 % of the longer.
    pub fn compare_durations(before: Millis, after: Millis) -> RelativeOutcome {
        if before.0.abs_diff(after.0) > before.max(after).0 / 10 {
            RelativeOutcome::of(before, after)
        } else {
            RelativeOutcome::Same
        }
    }

    /// Compares the worst delays ([`Availability::delay`]), with the longest outage as the
    /// tie-breaker. Two outages that never end have no lengths to compare, so the one that starts
    /// earlier is worse. An endless outage that begins after the run is worse than any that ends,
    /// and so is a frozen HW.
    pub fn compare_availability(before: Availability, after: Availability) -> RelativeOutcome {
        if let (Some(old @ Period { end: None, .. }), Some(new @ Period { end: None, .. })) =
            (before.longest_outage, after.longest_outage)
        {
            return RelativeOutcome::compare_durations(new.start, old.start);
        }
        let prospect = |of: Availability| (of.has_outage_ahead(), of.frozen_hw.is_some());
        if !before.has_ongoing_outage()
            && !after.has_ongoing_outage()
            && prospect(before) != prospect(after)
        {
            return RelativeOutcome::of(prospect(before), prospect(after));
        }

        let outage = |of: Availability| of.longest_outage.map_or(Millis(0), Period::length);
        RelativeOutcome::compare_durations(before.delay(), after.delay()).then(
            RelativeOutcome::compare_durations(outage(before), outage(after)),
        )
    }

    /// Compares Reads by the figure that it leads with.
    fn compare_reads(before: &Answer, after: &Answer) -> RelativeOutcome {
        let others = RelativeOutcome::compare_availability(
            before.reads_since_send(),
            after.reads_since_send(),
        );
        let is_blocked = |of: &Answer| of.reads_at_end().is_some() || of.reads.has_outage_ahead();
        if is_blocked(before) || is_blocked(after) {
            return others;
        }
        RelativeOutcome::compare_durations(before.read_delay(), after.read_delay()).then(others)
    }

    /// Returns `next` if this comparison found no difference, like [`Ordering::then`].
    fn then(self, next: RelativeOutcome) -> RelativeOutcome {
        if self == RelativeOutcome::Same {
            next
        } else {
            self
        }
    }
}

/// Whether a change made each [`Part`] of a run's outcome (data, copies, writes, reads) better or
/// worse.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AnswerDiff([RelativeOutcome; 4]);

impl AnswerDiff {
    /// The order in which differences matter, most serious first.
    pub const PARTS_BY_SERIOUSNESS: [Part; 4] =
        [Part::Data, Part::Writes, Part::Reads, Part::Copies];

    /// Compares the answers part by part. [`RelativeOutcome::Better`] means that `after` is the
    /// better one.
    pub fn new(before: &Answer, after: &Answer) -> AnswerDiff {
        // `Reverse` makes fewer copies worse. `None` sorts first and so ranks best: a run without
        // an ack puts nothing at risk.
        let copies = |of: &Answer| of.copies.map(|c| Reverse((c.fewest, c.replicas)));
        AnswerDiff(Part::ALL.map(|part| {
            match part {
                Part::Data => RelativeOutcome::of(data_rank(&before.data), data_rank(&after.data)),
                Part::Copies => RelativeOutcome::of(copies(before), copies(after)),
                Part::Writes => RelativeOutcome::compare_availability(before.writes, after.writes)
                    .then(RelativeOutcome::of(before.failed, after.failed)),
                Part::Reads => RelativeOutcome::compare_reads(before, after),
            }
        }))
    }

    pub fn of(self, part: Part) -> RelativeOutcome {
        self.0[part as usize]
    }

    pub fn differs(self, part: Part) -> bool {
        self.of(part) != RelativeOutcome::Same
    }

    pub fn most_serious_differing_part(self) -> Option<Part> {
        AnswerDiff::PARTS_BY_SERIOUSNESS
            .into_iter()
            .find(|part| self.differs(*part))
    }
}

/// Returns a sort key that is greater for a worse outcome. The kind of outcome counts most, then
/// the number of affected records. The last two fields only break ties, so that, for example,
/// losing m1 and losing m2 are not rated the same.
fn data_rank(data: &Data) -> (u8, u64, &[u64], usize) {
    let (kind, records, detail): (u8, &[u64], usize) = match data {
        Data::Lost {
            records, initial, ..
        } => return (11, initial.saturating_add(records.len() as u64), records, 0),
        Data::MarkerLost { .. } => (10, &[], 0),
        Data::LogsDiffer(difference) => return (9, difference.count(), &[], 0),
        Data::Incomplete => (8, &[], 0),
        Data::Duplicated(records, copies) => (7, records, *copies),
        Data::Reordered(records) => (6, records, 0),
        Data::Skipped(records) => (5, records, 0),
        Data::Unknown(records, found) => (4, records, records.len().saturating_sub(*found)),
        Data::NothingLostYet => (3, &[], 0),
        Data::Unconfirmed => (2, &[], 0),
        Data::NothingLost => (1, &[], 0),
        Data::NothingSent => (0, &[], 0),
    };
    (kind, records.len() as u64, records, detail)
}

impl Answer {
    /// Whether `part` is better or worse in `other`. Small differences in duration do not count.
    pub fn differs(&self, other: &Answer, part: Part) -> bool {
        AnswerDiff::new(self, other).differs(part)
    }
}
