//! Checks each sentence of an answer that says who did what to which record, and the count of
//! copies, against the run's events.
//!
//! The checks use neither the verdict nor the summary's indexes, so that they cannot repeat a
//! mistake of those.

mod elections;
mod entries;
mod failures;
mod faults;
pub mod flips;
mod history;
mod links;
mod losses;
mod pauses;
mod sends;
mod start_section;
mod statements;
mod waits;
mod window;

use highwater_summary::Analysis;
use highwater_summary::answer::ReadPause;

use crate::Case;
pub(crate) use failures::send_error;
use history::History;
pub(crate) use start_section::differing_members;
use statements::is_supported;

/// Checks the short answer and the full verdict of a scenario. Returns the number of statements
/// checked.
///
/// # Errors
///
/// Fails with the first statement that the events do not support, or if a loss or an outage has
/// no entry.
pub fn check_findings(case: &Case) -> Result<u64, String> {
    let run = case.run();
    let summary = Analysis::of(&run).summary;
    let answer = &summary.answer;
    let history = History::new(&run);

    let stated = answer.copies.map(|copies| copies.fewest);
    let counted = history.acks.iter().map(|ack| history.copies(ack)).min();
    if stated != counted {
        return Err(format!(
            "the fewest copies at an ack are {counted:?}, not {stated:?}"
        ));
    }

    losses::check_explained(&history, answer)?;
    failures::check_told(&history, answer)?;

    let mut checked = u64::from(counted.is_some()) + entries::check(&history, &summary)?;
    checked += start_section::check_waits_reported(&run, answer)?;
    checked += start_section::check_difference_reported(&run, answer)?;
    if let Some(pause) = answer.read_pause {
        if !pauses::is_supported(&history, pause, &summary.outages.reads) {
            return Err(format!("no events support a pause of reads in {pause:?}"));
        }
        checked += 1;
    }

    if let Some(period) = answer.reads.longest_outage.filter(|it| it.end.is_none()) {
        let pause = ReadPause {
            period,
            is_below_min_isr: false,
        };
        if !pauses::is_supported(&history, pause, &summary.outages.reads) {
            return Err(format!("no events support stopped reads in {period:?}"));
        }
    }

    let full = answer.full.title.iter().chain(&answer.full.details);
    for finding in answer.closing.iter().chain(full) {
        match is_supported(&history, finding) {
            Some(true) => checked += 1,
            Some(false) => return Err(format!("no events support {finding:?}")),
            None => {}
        }
    }
    Ok(checked)
}

#[cfg(test)]
mod tests {
    use highwater_core::kafka::ids::{BrokerId, Millis};
    use highwater_core::scenario::parse;
    use highwater_core::sim;
    use highwater_summary::answer::Period;
    use highwater_summary::{Finding, NoteFinding, Phase, WaitReason};

    use super::*;

    fn run(script: &str) -> sim::Run {
        sim::run(&parse(&script.replace(" / ", "\n")).unwrap())
    }

    #[test]
    fn a_repaired_fault_explains_no_later_wait() {
        let leader = BrokerId(1);
        for (fault, repair, cause) in [
            (
                "cut producer 1",
                "heal-link producer 1",
                WaitReason::Unreachable(leader),
            ),
            (
                "hold 1 consumer",
                "release 1 consumer",
                WaitReason::ConsumerCutOff(leader),
            ),
            (
                "hold controller 2 / at 1s stop 1",
                "release controller 2",
                WaitReason::LateMetadata(BrokerId(2)),
            ),
        ] {
            let run = run(&format!("at 1s {fault} / at 3s {repair} / at 9s check"));
            let results = [2_000, 6_000].map(|ms| {
                let period = Period {
                    start: Millis(ms),
                    end: Some(Millis(ms + 500)),
                };
                let phase = Phase {
                    reason: cause.clone(),
                    period,
                    timeout: None,
                    in_sync: 0,
                    is_min_isr_capped: false,
                };
                waits::is_supported(&History::new(&run), &phase)
            });
            assert_eq!(results, [Some(true), Some(false)], "{fault}");
        }
    }

    #[test]
    fn only_the_applied_min_isr_explains_an_ack() {
        let run = run("then stop 3 / then produce");
        for min in 1..=3 {
            let finding = Finding::Note(NoteFinding::AckedWithFewer {
                record: 1,
                copies: 2,
                min,
            });
            assert_eq!(is_supported(&History::new(&run), &finding), Some(min == 2));
        }
    }

    #[test]
    fn a_missing_or_misplaced_entry_fails() {
        let run = run("set acks=1 / at 0 pause-fetch 2,3 / at 1s produce / at 2s kill 1");
        let history = History::new(&run);
        let summary = Analysis::of(&run).summary;
        let passes = |summary: &highwater_summary::Summary| {
            entries::check(&history, summary).is_ok()
                && losses::check_explained(&history, &summary.answer).is_ok()
        };
        assert!(passes(&summary));

        for index in 0..summary.answer.entries.entries.len() {
            let mut moved = summary.clone();
            moved.answer.entries.entries[index].at.0 += 500;
            assert!(!passes(&moved), "entry {index}");
        }
        let mut without_loss = summary;
        without_loss
            .answer
            .entries
            .entries
            .retain(|it| it.election.is_none());
        assert!(!passes(&without_loss));
    }
}
