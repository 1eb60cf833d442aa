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
mod waits;
mod window;

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{ChangeReason, Election, Event, EventKind, Outcome, Stop};
use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::message::Node;
use highwater_core::kafka::rules::Truncation;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::Action;
use highwater_summary::answer::{Data, Period, ReadPause};
use highwater_summary::{Analysis, BrokerExit, ExitReason, Finding, Part, Summary};

use crate::{Case, timeouts};
use elections::{Damage, is_eligible};
pub(crate) use failures::send_error;
use history::History;
pub(crate) use start_section::differing_members;
use window::Window;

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
        if finding.wait_cause().is_none() && *finding != Finding::Unbatched {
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
        Finding::Waited {
            part: Part::Reads,
            period,
            ..
        } => {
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
        Finding::Outage { period, .. }
        | Finding::Waited { period, .. }
        | Finding::InitialHidden { period, .. } => vec![period],
        Finding::TimeoutInOutage { .. } => {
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

/// Whether a broker has given up for `exit.reason` since its last start. A `bounce` step is no such
/// start, because the registration goes on through it.
fn has_exited(history: &History<'_>, exit: BrokerExit) -> bool {
    let run = history.run;
    let is_start = |event: &Event| {
        let mut earlier = history.before(event.id).iter().rev();
        matches!(event.kind, EventKind::BrokerStarted { broker, .. } if broker == exit.broker)
            && !matches!(
                earlier.find_map(|it| history.action_of(it)),
                Some(Action::Bounce { .. })
            )
    };
    let since_start = run.events.iter().rev().take_while(|event| !is_start(event));
    let mut since_start = since_start.map(|event| &event.kind);
    let is_down = !run.last().cluster().is_up(Node::Broker(exit.broker));

    match exit.reason {
        ExitReason::LongerLog => since_start.any(|kind| match kind {
            EventKind::BrokerExited { broker, .. } => *broker == exit.broker,
            _ => false,
        }),
        ExitReason::OldSession => {
            is_down
                && since_start.any(|kind| match kind {
                    EventKind::RegistrationRefused { broker, .. } => *broker == exit.broker,
                    _ => false,
                })
        }
        ExitReason::RegistrationTimeout => is_down,
    }
}

/// Whether the events support a finding, or `None` if it needs no check here. There is no wildcard,
/// so that a new variant must get a check or a reason.
fn is_supported(history: &History<'_>, finding: &Finding, delays: &[Period]) -> Option<bool> {
    let each = |records: &[u64], holds: &dyn Fn(u64) -> bool| {
        !records.is_empty() && records.iter().all(|record| holds(*record))
    };
    let is_acked = |record| history.acks_of(record).next().is_some();
    let is_appended = |record| history.appends_of(record).next().is_some();
    let is_unconfirmed = |record| history.ended_with(record, Outcome::NoAnswerExpected);
    let truncation = history.run.scenario.settings.rules.truncation;

    Some(match finding {
        // Who acknowledged.
        Finding::EarlyAck {
            records,
            crashed,
            successor,
            hold,
        } => each(records, &|record| {
            history
                .acks_of(record)
                .any(|ack| ack.acks == Acks::Leader && (!crashed || history.crashed_after(ack)))
                && successor.is_none_or(|broker| history.took_over_without(broker, record))
                && hold.as_ref().is_none_or(|hold| {
                    !history.was_committed(record) && history.was_held_by(records[0], record, hold)
                })
        }),
        Finding::KeptAcknowledging { broker, records } => each(records, &|record| {
            history.acks_of(record).any(|ack| {
                ack.broker == *broker && history.partition_at(ack.sent).leader != Some(*broker)
            })
        }),
        Finding::StaleLeaderAck { broker, records } => each(records, &|record| {
            history.acks_of(record).any(|ack| {
                ack.broker == *broker
                    && ack.acks == Acks::Leader
                    && history.was_replaced(*broker, ack.sent)
            })
        }),
        Finding::MistakenForRetry(records) => {
            each(records, &|record| is_acked(record) && !is_appended(record))
        }
        Finding::AckedByAll => history.acks.iter().any(|ack| {
            ack.acks == Acks::All && history.copies(ack) >= history.partition_at(ack.sent).isr.len()
        }),
        &Finding::AckedWithFewer {
            record,
            copies,
            min,
        } => {
            copies >= min as usize
                && history.acks_of(record).any(|ack| {
                    ack.acks == Acks::All
                        && history.copies(ack) == copies
                        && history.applied_min_isr(ack, min)
                })
        }
        Finding::AckedWithout { brokers, copies } => history.acked_without(brokers, *copies),

        // What became of the records.
        Finding::Lost(records) => each(records, &|record| {
            is_acked(record) && history.is_gone(record)
        }),
        Finding::LostVisible(records) => each(records, &|record| {
            is_appended(record) && !is_acked(record) && history.is_gone(record)
        }),
        &Finding::Survived(count) => {
            (1..=count as u64).all(|record| is_acked(record) && history.is_kept(record))
        }
        Finding::UnconfirmedInLog => history
            .records()
            .all(|record| !is_unconfirmed(record) || history.is_kept(record)),
        Finding::UnconfirmedMissing(records) => each(records, &|record| {
            is_unconfirmed(record) && history.is_gone(record)
        }),
        Finding::UnconfirmedNotAppended { records, .. } => each(records, &|record| {
            is_unconfirmed(record) && !is_appended(record)
        }),
        Finding::SentToSilentBroker { broker, records } => each(records, &|record| {
            is_unconfirmed(record)
                && !is_appended(record)
                && history.went_to_silent_broker(record, *broker)
        }),
        Finding::OnlyOnStaleLeader { broker, records } => each(records, &|record| {
            let mut replicas = history.run.scenario.all_replicas().into_iter();
            history.final_leader().is_none()
                && replicas.all(|id| history.holds(id, record, history.end()) == (id == *broker))
        }),
        Finding::MissingOnLastLeader { broker, records } => each(records, &|record| {
            let holds = |id| history.holds(id, record, history.end());
            let mut replicas = history.run.scenario.all_replicas().into_iter();
            let last = history
                .changes
                .iter()
                .rfind(|it| !matches!(it.election, Election::None | Election::NoLeader));
            let won_uncleanly = last.is_some_and(|it| {
                it.after.leader == Some(*broker)
                    && matches!(it.election, Election::Unclean | Election::LastKnownLeader)
            });
            won_uncleanly
                && (is_acked(record) || is_unconfirmed(record))
                && history.final_leader().is_none()
                && !holds(*broker)
                && replicas.any(holds)
        }),
        Finding::MissingOnCandidates {
            candidates,
            keepers,
            records,
        } => {
            let end = history.end();
            let partition = history.partition_at(end);
            let has_all = |id| records.iter().all(|it| history.holds(id, *it, end));
            let can_win = |id| is_eligible(partition, id) || history.allowed_unclean_election(end);
            let mut replicas = partition.replicas.iter();
            history.final_leader().is_none()
                && each(records, &|it| is_acked(it) || is_unconfirmed(it))
                && replicas.all(|id| has_all(*id) == keepers.contains(*id))
                && !candidates.is_empty()
                && candidates.iter().all(|id| can_win(id) && !has_all(id))
        }
        Finding::UnconfirmedRejected(records, why) => each(records, &|record| {
            is_unconfirmed(record) && !is_appended(record) && history.was_misdirected(record, *why)
        }),
        Finding::Uncommitted {
            records,
            is_unconfirmed: uses_acks_zero,
            hold,
        } => each(records, &|record| {
            (!uses_acks_zero || is_unconfirmed(record))
                && !history.was_committed(record)
                && history.later_leader_lacked(record)
                && hold
                    .as_ref()
                    .is_none_or(|hold| history.was_held_by(records[0], record, hold))
        }),
        Finding::StaleLeaderAppend { broker, records } => each(records, &|record| {
            history.appends_of(record).any(|append| {
                append.broker == *broker && history.was_replaced(*broker, append.event)
            })
        }),
        Finding::ReadAgain(reset, records) => {
            let (before, after) = history.run.events.split_at(reset.event.0 as usize);
            after[0].cause.rule == Rule::ConsumerReset
                && each(records, &|record| {
                    history.consumed(record, before) && history.consumed(record, after)
                })
        }
        Finding::Deleted(records) => each(records, &|record| history.was_deleted(record)),
        Finding::Data(Data::Duplicated(records, _)) => {
            each(records, &|record| history.appends_of(record).count() > 1)
        }
        Finding::Data(Data::Unknown(records, _)) => each(records, &|record| !is_acked(record)),
        Finding::UnrecognizedRetry { is_scripted, .. } => history.appended_again(*is_scripted),
        Finding::TimedOutAndRetried { .. } => {
            history.appended_again(false) && history.has_request_timeout()
        }
        Finding::Overtaken { .. } => !history
            .appends
            .is_sorted_by_key(|append| append.records.start),

        Finding::InitialHidden {
            offsets,
            period,
            is_dropped,
        } => start_section::waited(history.run, offsets, *period, *is_dropped),

        // Whose logs differ, and why.
        Finding::HasOtherRecords { brokers, leader } => {
            history.final_leader() == Some(*leader) && differing_members(history.run) == *brokers
        }
        Finding::UncomparedEpochs => truncation == Truncation::HighWatermark,
        Finding::KeptUnknownEpoch => truncation < Truncation::LeaderEpochAndOffset,
        Finding::UncheckedFetches => truncation < Truncation::InFetch,
        Finding::DifferedAtStart => history.run.scenario.start.is_some(),
        &Finding::CutByPowerLoss { broker, leo } => history.has(|kind| {
            matches!(*kind, EventKind::BrokerStopped { broker: id, how: Stop::PowerLoss(_), leo: end, .. } if (id, end) == (broker, leo))
        }),

        // Who was elected and why, and who lacked the records.
        Finding::UncleanLoss {
            broker,
            records,
            initial,
        } => history.elected_without(Election::Unclean, *broker, records, initial.as_ref()),
        Finding::PassedOver { records, exclusion } => {
            each(records, &|record| history.passed_over(record, *exclusion))
        }
        Finding::PowerLoss(broker) => history.led_after(*broker, Damage::PowerLoss),
        Finding::DiskWiped(broker) => history.led_after(*broker, Damage::DiskWiped),
        Finding::TruncatedToHw(broker) => history.led_after(*broker, Damage::TruncatedToHw),
        Finding::JoinedAtStaleHw(broker) => {
            history.joined_below_epoch_start(*broker) && history.led_without_committed_record(*broker)
        }
        Finding::NoCopyLeft { wiped, unflushed } => history.lost_every_copy(wiped, unflushed),
        Finding::LeaderLacked(broker) => history.led_without_committed_record(*broker),
        Finding::NoElectableCopy { wiped } => {
            // Initial records have no events to trace.
            let is_gone = |record| is_appended(record) && !history.has_electable_copy(record);
            history.final_leader().is_none()
                && (history.run.scenario.start.is_some() || history.records().any(is_gone))
                && wiped.is_none_or(|broker| history.lost_record_with_disk(broker))
        }
        Finding::LeaderLacksInitial(broker) => {
            history.final_leader() == Some(*broker) && history.run.scenario.start.is_some()
        }
        Finding::ElectedFromElr(broker) => history
            .elections_of(*broker)
            .any(|change| change.election == Election::FromElr),
        Finding::ElectedUncleanly(broker) => history
            .elections_of(*broker)
            .any(|change| change.election == Election::Unclean),
        Finding::ElectedLastKnownLeader {
            broker,
            is_unclean_off,
        } => history.elections_of(*broker).any(|change| {
            change.election == Election::LastKnownLeader
                && history.allowed_unclean_election(change.event.id) != *is_unclean_off
        }),
        Finding::LeaderLostContact { broker, at, .. } => history.changes.iter().any(|change| {
            change.event.at == *at
                && change.before.leader == Some(*broker)
                && history.session_expired(*broker)
        }),
        Finding::Handover { broker, at, .. } => history
            .elections_of(*broker)
            .any(|change| change.event.at == *at && change.is_planned_election()),
        Finding::Handovers { count, .. } => {
            history
                .changes
                .iter()
                .filter(|change| change.is_planned_election())
                .count()
                >= *count
        }
        Finding::Reassigned(replicas) => history.was_assigned(replicas, ChangeReason::Reassignment),
        Finding::ReassignmentCancelled(replicas) => {
            history.was_assigned(replicas, ChangeReason::ReassignmentCancelled)
        }
        Finding::ReassignmentStuck(brokers) => {
            let partition = history.partition_at(history.end());
            partition.is_reassigning() && brokers.minus(&partition.isr) == *brokers
        }

        // What rejected a send, and which limit ran out.
        Finding::RejectedBelowMinIsr {
            records,
            shortfall,
            limit,
        } => each(records, &|record| {
            !is_appended(record)
                && history.rejected_below_min_isr(record, *shortfall)
                && limit.is_none_or(|limit| history.reached(record, limit))
        }),
        Finding::Failed {
            records,
            outcome,
            is_rejected,
            misdirection,
            timeout,
            limit,
        } => each(records, &|record| {
            history.ended_with(record, *outcome)
                && timeout.is_none_or(|it| history.failed_by(record, it))
                && !(*is_rejected && history.first_send_was_appended(record))
                && misdirection.is_none_or(|why| history.was_misdirected(record, why))
                && limit.is_none_or(|limit| history.reached(record, limit))
        }),
        Finding::Discarded(records) => each(records, &|record| history.attempts(record) == 0),
        Finding::TimedOut(records, expiry) => {
            each(records, &|record| history.expired_within(record, *expiry))
        }
        Finding::AttemptsRejected {
            records, shortfall, ..
        } => each(records, &|record| {
            history.rejected_below_min_isr(record, *shortfall)
        }),
        Finding::FailedInBrief {
            records,
            errors,
            timeouts,
        } => {
            let has_error = |record| {
                history
                    .error_of(record)
                    .is_some_and(|it| errors.contains(&it))
            };
            let has_fired = |timeout| records.iter().any(|it| history.failed_by(*it, timeout));
            each(records, &has_error) && timeouts.iter().copied().all(has_fired)
        }
        Finding::PossiblyWritten(records) => each(records, &|record| {
            history.error_of(record).is_some() && history.has_unrejected_attempt(record)
        }),
        Finding::OnlyRetried(error) => history.retried_after(*error),

        // Who kept a client waiting.
        Finding::Because(found) => waits::is_supported(history, found, delays)?,
        Finding::Delayed { faults, cause, .. } => {
            let had_fault = |fault| {
                cause
                    .periods
                    .iter()
                    .any(|it| Window::new(history, it.period()).had_fault(fault))
            };
            faults.iter().all(had_fault) && waits::is_supported(history, cause, delays)?
        }
        Finding::Faults(faults) => faults.iter().all(|it| history.has_mattered(it, delays)),
        Finding::StillBlocked {
            writes,
            reads,
            cause,
        } => {
            let mut lasting = delays.to_vec();
            lasting.retain(|delay| delay.end.is_none());
            writes
                .iter()
                .chain(reads)
                .all(|since| lasting.iter().any(|delay| delay.start == *since))
                && waits::is_supported(history, cause, &lasting)?
        }
        Finding::CutOffFromFollowers(brokers) => brokers
            .iter()
            .all(|broker| history.was_cut_off_from_replaced_leader(broker)),
        Finding::ControllerDown { .. } => history.was_controller_down(history.end()),
        Finding::MustRecover(repair) => history.must_recover(repair),
        Finding::ShutdownBlocked(brokers) => brokers.iter().all(|id| history.awaits_shutdown(id)),
        Finding::Exited(exit) => has_exited(history, *exit),
        Finding::StartedWithout(gap) => start_section::lacks_committed(history.run, gap),
        &Finding::StartIgnored { broker, at } => {
            let events = &history.run.events;
            let step = events.iter().rposition(|event| event.at == at && matches!(history.action_of(event), Some(Action::Start { broker: id, .. }) if *id == broker));
            let mut later = events[step.unwrap_or(events.len())..].iter();
            let mut has =
                |matches: &dyn Fn(&EventKind) -> bool| later.any(|event| matches(&event.kind));
            has(
                &|kind| matches!(*kind, EventKind::BrokerStopped { broker: id, .. } if id == broker),
            ) && !has(
                &|kind| matches!(*kind, EventKind::BrokerStarted { broker: id, .. } if id == broker),
            )
        }
        &Finding::TimeoutInOutage { at, timeout } => {
            let mut events = history.run.events.iter().filter(|event| event.at == at);
            delays
                .iter()
                .any(|outage| outage.start <= at && Some(at) <= outage.end)
                && events.any(|event| {
                    timeouts::expiry(history.run, event) == Some((timeout.setting, timeout.value))
                })
        }
        // `claims` tests the prediction.
        Finding::OutageAtRefresh { broker, .. } => {
            history.partition_at(history.end()).leader != Some(*broker)
        }

        // These are durations and predictions. `claims` and `views::durations` test those by
        // measuring and by running on.
        Finding::Outage { .. }
        | Finding::Waited { .. }
        | Finding::Durations(..)
        | Finding::Latency { .. }
        | Finding::NoOutage
        | Finding::EndsAtRebalance(_)
        | Finding::WritesStayBlocked(_) => return None,
        // These restate a result of the core or the fields of an event, and infer no actor.
        Finding::Data(_)
        | Finding::NoAcknowledgedLoss
        | Finding::LostInitial(_)
        | Finding::HitLimit(_)
        | Finding::Aborted(_)
        | Finding::PositionPassed(_)
        | Finding::ResetToLatest(_)
        | Finding::LatestOffsetFell { .. }
        | Finding::MinIsrUnenforced
        | Finding::MarkerRejected(_)
        | Finding::TransactionOpen { .. } => return None,
        // These describe the script, the model or a release, and no event.
        Finding::ForcedOrder
        | Finding::Unbatched
        | Finding::StaleLatestOffset
        | Finding::SendHint => return None,
    })
}

#[cfg(test)]
mod tests {
    use highwater_core::kafka::ids::BrokerId;
    use highwater_core::scenario::parse;
    use highwater_core::sim;
    use highwater_summary::{Answer, WaitReason};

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
            let finding = Finding::Because(cause.into());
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
            let finding = Finding::AckedWithFewer {
                record: 1,
                copies: 2,
                min,
            };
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
