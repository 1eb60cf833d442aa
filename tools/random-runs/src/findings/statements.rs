//! Checks one finding against the events.
//!
//! No match has a wildcard, so that a new variant must get a check or a reason.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{ChangeReason, Election, Event, EventKind, Stop};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::rules::Truncation;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::Action;
use highwater_summary::answer::Data;
use highwater_summary::{
    BrokerExit, ExitReason, FailureFinding, Finding, LossFinding, NoteFinding, OutageFinding,
    OutcomeFinding, RecordFinding,
};

use super::elections::is_eligible;
use super::history::History;
use super::start_section::{self, differing_members};
use super::waits;

/// Whether the events support a finding, or `None` if it needs no check here.
pub fn is_supported(history: &History<'_>, finding: &Finding) -> Option<bool> {
    match finding {
        Finding::Outcome(it) => supports_outcome(history, it),
        Finding::Loss(it) => Some(supports_loss(history, it)),
        Finding::Record(it) => supports_record(history, it),
        Finding::Outage(it) => supports_outage(history, it),
        Finding::Failure(it) => Some(supports_failure(history, it)),
        Finding::Note(it) => supports_note(history, it),
    }
}

fn supports_outcome(history: &History<'_>, finding: &OutcomeFinding) -> Option<bool> {
    Some(match finding {
        OutcomeFinding::Lost(records) => each(records, |record| {
            history.is_acked(record) && history.is_gone(record)
        }),
        OutcomeFinding::LostVisible(records) => each(records, |record| {
            history.is_appended(record) && !history.is_acked(record) && history.is_gone(record)
        }),
        &OutcomeFinding::Survived(count) => {
            (1..=count as u64).all(|record| history.is_acked(record) && history.is_kept(record))
        }
        OutcomeFinding::UnconfirmedInLog => history
            .records()
            .all(|record| !history.is_unconfirmed(record) || history.is_kept(record)),
        OutcomeFinding::UnconfirmedMissing(records) => each(records, |record| {
            history.is_unconfirmed(record) && history.is_gone(record)
        }),
        OutcomeFinding::Data(Data::Duplicated(records, _)) => {
            each(records, |record| history.appends_of(record).count() > 1)
        }
        OutcomeFinding::Data(Data::Unknown(records, _)) => {
            each(records, |record| !history.is_acked(record))
        }
        // These restate a result of the core or the fields of an event, and infer no actor.
        OutcomeFinding::Data(_)
        | OutcomeFinding::NoAcknowledgedLoss
        | OutcomeFinding::LostInitial(_)
        | OutcomeFinding::HitLimit(_) => return None,
    })
}

fn supports_loss(history: &History<'_>, finding: &LossFinding) -> bool {
    match finding {
        LossFinding::KeptAcknowledging { broker, records } => each(records, |record| {
            history.acks_of(record).any(|ack| {
                ack.broker == *broker && history.partition_at(ack.sent).leader != Some(*broker)
            })
        }),
        LossFinding::OnlyOnStaleLeader { broker, records } => each(records, |record| {
            let mut replicas = history.run.scenario.all_replicas().into_iter();
            history.final_leader().is_none()
                && replicas.all(|id| history.holds(id, record, history.end()) == (id == *broker))
        }),
        LossFinding::MissingOnLastLeader { broker, records } => each(records, |record| {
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
                && (history.is_acked(record) || history.is_unconfirmed(record))
                && history.final_leader().is_none()
                && !holds(*broker)
                && replicas.any(holds)
        }),
        LossFinding::MissingOnCandidates {
            candidates,
            keepers,
            records,
        } => {
            let end = history.end();
            let partition = history.partition_at(end);
            let has_all = |id| records.iter().all(|it| history.holds(id, *it, end));
            let can_win = |id| {
                is_eligible(partition, id)
                    || partition.last_known_elr == [id]
                    || history.allowed_unclean_election(end)
            };
            let mut replicas = partition.replicas.iter();
            history.final_leader().is_none()
                && each(records, |it| {
                    history.is_acked(it) || history.is_unconfirmed(it)
                })
                && replicas.all(|id| has_all(*id) == keepers.contains(*id))
                && !candidates.is_empty()
                && candidates.iter().all(|id| can_win(id) && !has_all(id))
        }
        LossFinding::StartedWithout(gap) => start_section::lacks_committed(history.run, gap),
    }
}

fn supports_record(history: &History<'_>, finding: &RecordFinding) -> Option<bool> {
    let truncation = history.run.scenario.settings.rules.truncation;
    Some(match finding {
        RecordFinding::ReadAgain(reset, records) => {
            let (before, after) = history.run.events.split_at(reset.event.0 as usize);
            after[0].cause.rule == Rule::ConsumerReset
                && each(records, |record| {
                    history.consumed(record, before) && history.consumed(record, after)
                })
        }
        RecordFinding::Deleted(records) => each(records, |record| history.was_deleted(record)),
        RecordFinding::UnrecognizedRetry { is_scripted, .. } => history.appended_again(*is_scripted),
        RecordFinding::TimedOutAndRetried { .. } => {
            history.appended_again(false) && history.has_request_timeout()
        }
        RecordFinding::Overtaken { .. } => !history
            .appends
            .is_sorted_by_key(|append| append.records.start),
        RecordFinding::HasOtherRecords { brokers, leader } => {
            history.final_leader() == Some(*leader) && differing_members(history.run) == *brokers
        }
        RecordFinding::UncomparedEpochs => truncation == Truncation::HighWatermark,
        RecordFinding::KeptUnknownEpoch => truncation < Truncation::LeaderEpochAndOffset,
        RecordFinding::UncheckedFetches => truncation < Truncation::InFetch,
        RecordFinding::DifferedAtStart => history.run.scenario.start.is_some(),
        &RecordFinding::CutByPowerLoss { broker, leo } => history.has(|kind| {
            matches!(*kind, EventKind::BrokerStopped { broker: id, how: Stop::PowerLoss(_), leo: end, .. } if (id, end) == (broker, leo))
        }),
        // These restate a result of the core or the fields of an event, and infer no actor.
        RecordFinding::Aborted(_) | RecordFinding::PositionPassed(_) | RecordFinding::ResetToLatest(_) | RecordFinding::LatestOffsetFell { .. } => return None,
        // These describe the script, the model or a release, and no event.
        RecordFinding::StaleLatestOffset => return None,
    })
}

fn supports_outage(history: &History<'_>, finding: &OutageFinding) -> Option<bool> {
    Some(match finding {
        OutageFinding::InitialHidden {
            offsets,
            period,
            is_dropped,
        } => start_section::waited(history.run, offsets, *period, *is_dropped),
        OutageFinding::Because(phase) | OutageFinding::StillStopped(_, phase) => {
            waits::is_supported(history, phase)?
        }
        OutageFinding::ShutdownBlocked(brokers) => {
            let points = || {
                history
                    .run
                    .events
                    .iter()
                    .map(|it| it.id)
                    .chain([history.end()])
            };
            brokers
                .iter()
                .all(|id| points().any(|next| history.awaits_shutdown(id, next)))
        }
        &OutageFinding::Exited {
            ref brokers,
            reason,
            session,
        } => {
            session.value == history.run.scenario.settings.session_timeout
                && brokers
                    .iter()
                    .all(|broker| has_exited(history, BrokerExit { broker, reason }))
        }
        &OutageFinding::StartIgnored { broker, at } => {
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
        // `claims` tests the prediction.
        OutageFinding::OutageAtRefresh { broker, .. } => {
            history.partition_at(history.end()).leader != Some(*broker)
        }
        // These are durations and predictions. `claims` tests those by measuring and by running on.
        OutageFinding::Outage { .. }
        | OutageFinding::Waited { .. }
        | OutageFinding::Durations(..)
        | OutageFinding::OtherOutage { .. } => return None,
        // These restate a result of the core or the fields of an event, and infer no actor.
        OutageFinding::MinIsrUnenforced => return None,
        // These describe the script, the model or a release, and no event.
        OutageFinding::Unbatched => return None,
    })
}

fn supports_failure(history: &History<'_>, finding: &FailureFinding) -> bool {
    match finding {
        FailureFinding::RejectedBelowMinIsr {
            records,
            shortfall,
            limit,
        } => each(records, |record| {
            !history.is_appended(record)
                && history.rejected_below_min_isr(record, *shortfall)
                && limit.is_none_or(|limit| history.reached(record, limit))
        }),
        FailureFinding::Failed {
            records,
            outcome,
            is_rejected,
            misdirection,
            timeout,
            limit,
        } => each(records, |record| {
            history.ended_with(record, *outcome)
                && timeout.is_none_or(|it| history.failed_by(record, it))
                && !(*is_rejected && history.first_send_was_appended(record))
                && misdirection.is_none_or(|why| history.was_misdirected(record, why))
                && limit.is_none_or(|limit| history.reached(record, limit))
        }),
        FailureFinding::Discarded(records) => each(records, |record| history.attempts(record) == 0),
        FailureFinding::TimedOut(records, expiry) => {
            each(records, |record| history.expired_within(record, *expiry))
        }
        FailureFinding::AttemptsRejected {
            records, shortfall, ..
        } => each(records, |record| {
            history.rejected_below_min_isr(record, *shortfall)
        }),
        FailureFinding::FailedInBrief {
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
            each(records, has_error) && timeouts.iter().copied().all(has_fired)
        }
        FailureFinding::PossiblyWritten(records) => each(records, |record| {
            history.error_of(record).is_some() && history.has_unrejected_attempt(record)
        }),
        FailureFinding::OnlyRetried(error) => history.retried_after(*error),
    }
}

fn supports_note(history: &History<'_>, finding: &NoteFinding) -> Option<bool> {
    Some(match finding {
        NoteFinding::AckedByAll => history.acks.iter().any(|ack| {
            ack.acks == Acks::All && history.copies(ack) >= history.partition_at(ack.sent).isr.len()
        }),
        NoteFinding::AckedByLeader(record) => {
            history.acks_of(*record).any(|it| it.acks == Acks::Leader)
        }
        &NoteFinding::AckedWithFewer {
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
        NoteFinding::AckedWithout { brokers, copies } => history.acked_without(brokers, *copies),
        NoteFinding::Handover { broker, at, .. } => history
            .elections_of(*broker)
            .any(|change| change.event.at == *at && change.is_planned_election()),
        NoteFinding::Handovers { count, .. } => {
            history
                .changes
                .iter()
                .filter(|change| change.is_planned_election())
                .count()
                >= *count
        }
        NoteFinding::Reassigned(replicas) => {
            history.was_assigned(replicas, ChangeReason::Reassignment)
        }
        NoteFinding::ReassignmentCancelled(replicas) => {
            history.was_assigned(replicas, ChangeReason::ReassignmentCancelled)
        }
        NoteFinding::ReassignmentStuck(brokers) => {
            let partition = history.partition_at(history.end());
            partition.is_reassigning() && brokers.minus(&partition.isr) == *brokers
        }
        NoteFinding::ControllerDown { .. } => history.was_controller_down(history.end()),
        // These are durations and predictions. `claims` tests those by measuring and by running on.
        NoteFinding::Latency { .. } | NoteFinding::NoOutage => return None,
        // These restate a result of the core or the fields of an event, and infer no actor.
        NoteFinding::MarkerRejected(_) | NoteFinding::TransactionOpen { .. } => return None,
        // These describe the script, the model or a release, and no event.
        NoteFinding::ForcedOrder | NoteFinding::SendHint => return None,
    })
}

/// Whether there are records, and the claim holds for each.
fn each(records: &[u64], holds: impl Fn(u64) -> bool) -> bool {
    !records.is_empty() && records.iter().copied().all(holds)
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
        ExitReason::LongerLog { hangs: said } => since_start.any(|kind| match kind {
            EventKind::BrokerExited { broker, hangs, .. } => {
                *broker == exit.broker && *hangs == said
            }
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
