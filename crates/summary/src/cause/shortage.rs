//! Makes min ISR the cause for as long as too few replicas worked, even before the ISR shrank. Only a
//! repair ends such a *shortage*, so no timeout or election that falls into it decides the wait.
//!
//! Say that min ISR is 2, and both followers stall at 5 s. Writes wait for them until they leave the
//! ISR at 45 s, and then for min ISR.
//!
//! - If one resumes at 70 s, min ISR gets all 65 s: another lag limit would have changed nothing.
//! - If one resumes at 46 s, the followers keep their 40 s: a lower minimum would have saved only 1 s.

use super::WaitReason;
use crate::facts::{Facts, NOTICEABLE};
use crate::interval::{Period, merge_preferring_first, remove_overlaps, total_length, within};
use crate::waits::WaitPeriod;

/// Min ISR takes over a wait for members of the ISR that is up to this many times as long as the rest
/// of the shortage.
const MAX_EXTENSION: u64 = 8;

/// Extends each period below min ISR back to the fault that left too few replicas.
pub fn extend_shortages(facts: Facts<'_>, periods: &[WaitPeriod]) -> Vec<WaitPeriod> {
    let extend = |period: &WaitPeriod| {
        let shortage = shortage_behind(facts, period)?;
        let start = shortage.start.clamp(periods[0].start, period.start);
        let end = shortage
            .end_or_forever()
            .min(periods.last()?.end_or_forever());

        let mut for_followers = within(periods, Period::new(start, period.start));
        for_followers.retain(|it| matches!(it.by, WaitReason::Followers { .. }));
        let below_min_isr = end.since(period.start);

        (total_length(&for_followers).0 / MAX_EXTENSION <= below_min_isr.0).then(|| WaitPeriod {
            start,
            ..period.clone()
        })
    };
    let extended = periods.iter().filter_map(extend).collect();
    merge_preferring_first(remove_overlaps(extended), periods)
}

/// The shortage that kept the ISR too small during `period`, if that is its reason.
fn shortage_behind(facts: Facts<'_>, period: &WaitPeriod) -> Option<Period> {
    // Short of one replica, the client lacks a leader, whatever the minimum is.
    let min = period.by.unmet_min_isr().filter(|min| *min > 1)?;
    let shortages = facts.index.spans_where(&|it| it.replicas_short_of(min) > 0);
    let mut shortages = shortages.iter().map(|it| it.period());
    shortages.find(|it| it.overlap(period.period()) >= NOTICEABLE)
}

#[cfg(test)]
mod tests {
    use crate::test_runs::assert_causes;

    #[test]
    fn min_isr_is_the_cause_if_the_repair_came_after_the_timeout() {
        assert_causes(&[
            (
                "",
                "at 5s cut 2 1 / at 5s cut 3 1 / at 70s heal-link 2 1",
                "SmallIsr",
            ),
            (
                "",
                "at 5s pause-fetch 2,3 / at 70s resume-fetch 2",
                "SmallIsr",
            ),
            ("min.isr=3", "at 5s kill 3 / at 30s start 3", "SmallIsr"),
            ("rf=2", "at 5.5s blackhole 1 / at 55s heal 1", "SmallIsr"),
        ]);
    }

    #[test]
    fn an_earlier_repair_or_a_spare_replica_leaves_the_cause() {
        assert_causes(&[
            (
                "",
                "at 5s pause-fetch 2,3 / at 20s resume-fetch 2,3",
                "Followers",
            ),
            (
                "",
                "at 5s pause-fetch 2,3 / at 46s resume-fetch 2",
                "Followers, SmallIsr",
            ),
            (
                "",
                "at 5s kill 3 / at 30s start 3",
                "Followers (broker.session.timeout.ms)",
            ),
            (
                "",
                "at 3s freeze 1 / at 16s stop 2 / at 28s start 2",
                "WrongLeader (request.timeout.ms)",
            ),
        ]);
    }
}
