//! Checks each sentence of an answer that says who did what to which record, and the count of
//! copies, against the run's events.
//!
//! The checks use neither the verdict nor the summary's indexes, so that they cannot repeat a
//! mistake of those.

mod elections;
mod failures;
mod faults;
pub mod flips;
mod history;
mod links;
mod losses;
mod onsets;
mod pauses;
mod sends;
mod start_section;
mod statements;
mod waits;
mod window;

use highwater_core::kafka::ids::Millis;
use highwater_summary::answer::{Period, ReadPause};
use highwater_summary::{Analysis, Finding, OutageFinding, Part, Summary};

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
/// Fails with the first statement that the events do not support, if a loss has no cause, or if
/// the fault that began an outage is not named.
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

    losses::check_explained(answer)?;
    failures::check_told(&history, answer)?;

    let mut checked = u64::from(counted.is_some()) + onsets::check_named(case, &history, answer)?;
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

    let delays = delays_of_short_answer(&summary);
    for finding in &answer.reasons {
        checked += check_finding(&history, finding, &delays)?;
    }

    // In the full verdict, causes follow the outage, wait or failure that they explain.
    let mut delays = Vec::new();
    for finding in answer.full.title.iter().chain(&answer.full.details) {
        if finding.wait_cause().is_none() && *finding != Finding::Outage(OutageFinding::Unbatched) {
            delays = delays_stated_by(finding, &summary, run.end);
        }
        checked += check_finding(&history, finding, &delays)?;
    }
    Ok(checked)
}

/// The periods that a cause in the short answer can refer to.
fn delays_of_short_answer(summary: &Summary) -> Vec<Period> {
    let answer = &summary.answer;
    [
        answer.writes.longest_wait,
        answer
            .read_pause
            .map(|pause| pause.period)
            .filter(|pause| pause.end.is_some()),
        answer.reads_since_send().longest_wait,
        answer.reads.longest_outage,
    ]
    .into_iter()
    .flatten()
    .chain(summary.outages.reads.iter().map(|outage| outage.period))
    .chain(summary.outages.writes.iter().map(|outage| outage.period))
    .collect()
}

/// The periods that the causes after `statement` can refer to.
fn delays_stated_by(statement: &Finding, summary: &Summary, run_end: Millis) -> Vec<Period> {
    match *statement {
        Finding::Outage(OutageFinding::Waited {
            part: Part::Reads,
            period,
            ..
        }) => {
            // A record that waits for an outage to end inherits that outage's cause.
            let starts_by_end_of = |a: Period, b: Period| b.end.is_none_or(|end| a.start <= end);
            summary
                .outages
                .reads
                .iter()
                .map(|outage| outage.period)
                .filter(|&outage| {
                    starts_by_end_of(outage, period) && starts_by_end_of(period, outage)
                })
                .chain([period])
                .collect()
        }
        Finding::Outage(
            OutageFinding::Outage { period, .. }
            | OutageFinding::Waited { period, .. }
            | OutageFinding::InitialHidden { period, .. },
        ) => vec![period],
        Finding::Outage(OutageFinding::TimeoutInOutage { .. }) => {
            let services = [summary.answer.writes, summary.answer.reads];
            services.iter().filter_map(|it| it.longest_outage).collect()
        }
        // A failed send is stated without its time.
        _ => vec![Period {
            start: Millis(0),
            end: Some(run_end),
        }],
    }
}

/// Returns the number of statements checked, which is 0 if the finding needs no check.
fn check_finding(
    history: &History<'_>,
    finding: &Finding,
    delays: &[Period],
) -> Result<u64, String> {
    match is_supported(history, finding, delays) {
        Some(true) => Ok(1),
        Some(false) => Err(format!("no events support {finding:?}")),
        None => Ok(0),
    }
}

#[cfg(test)]
mod tests {
    use highwater_core::kafka::ids::BrokerId;
    use highwater_core::scenario::parse;
    use highwater_core::sim;
    use highwater_summary::{Answer, NoteFinding, WaitReason};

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
            let finding = Finding::Outage(OutageFinding::Because(cause.into()));
            let results = [2_000, 6_000].map(|ms| {
                let period = Period {
                    start: Millis(ms),
                    end: Some(Millis(ms + 500)),
                };
                is_supported(&History::new(&run), &finding, &[period])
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
            assert_eq!(
                is_supported(&History::new(&run), &finding, &[]),
                Some(min == 2)
            );
        }
    }

    #[test]
    fn a_loss_without_a_cause_fails() {
        let answer = Answer::of(&run(
            "set acks=1 / at 0 pause-fetch 2,3 / at 1s produce / at 2s kill 1",
        ));
        assert_eq!(losses::check_explained(&answer), Ok(()));

        let mut short = answer.clone();
        short.reasons.remove(0);
        assert!(losses::check_explained(&short).is_err());

        let mut full = answer;
        full.full.details.remove(0);
        assert!(losses::check_explained(&full).is_err());
    }
}
