//! Describes each [`Finding`] about a run, such as a loss or an outage, in a sentence or two.

use highwater_core::sim::RejectedMarker;
use highwater_core::sim::verdict::CutOff;
use highwater_summary::answer::{Data, Period};
use highwater_summary::{CommitObstacle, Finding, Part, Service};

use super::cause::{self, cause_clause};
use super::{delay, failure, fault};
use crate::answer::{describe_delay, differing_offsets};
use highwater_summary::{BrokerExit, ExitReason};

use crate::arg::{Arg, assignment, broker_list, either, list, record_range};
use crate::impact::{blocker, duration};
use crate::prevention::traffic_name;
use crate::warnings::describe_start_gap;
use crate::{Key, Text, say};

pub fn sentence(text: &Text, finding: &Finding) -> String {
    let names = Arg::RecordList;
    match finding {
        Finding::Data(found) => describe_data_outcome(text, found),
        Finding::Survived(1) => say!(text, SafeOne),
        Finding::Survived(2) => say!(text, SafeBoth),
        Finding::Survived(n) => say!(text, Safe, n),
        Finding::NoAcknowledgedLoss => say!(text, VerdictNoneLost),
        Finding::UnconfirmedInLog => say!(text, NoPromiseAll),
        Finding::UnconfirmedMissing(records) => say!(
            text,
            NoPromiseGone,
            n = records.len(),
            records = names(records)
        ),
        Finding::UnconfirmedNotAppended { records, at } => say!(
            text,
            NoPromiseNotAppended,
            records = names(records),
            at = duration(*at)
        ),
        Finding::SentToSilentBroker { broker, records } => {
            say!(text, SentToSilentBroker, broker, records = names(records))
        }
        Finding::MissingOnLastLeader { broker, records } => {
            say!(text, MissingOnLastLeader, broker, records = names(records))
        }
        Finding::MissingOnCandidates {
            candidates,
            keepers,
            records,
        } => {
            let others = candidates.iter().map(|id| text.broker_name(id));
            say!(
                text,
                MissingOnCandidates,
                brokers = broker_list(keepers),
                records = names(records),
                others = either(text, others.collect())
            )
        }
        Finding::OnlyOnStaleLeader { broker, records } => {
            say!(text, OnlyOnStaleLeader, broker, records = names(records))
        }
        Finding::UnconfirmedRejected(records, misdirection) => {
            let why = failure::misdirection_clause(text, *misdirection);
            say!(text, NoPromiseRejected, records = names(records), why)
        }
        Finding::Lost(records) => say!(text, Lost, n = records.len(), records = names(records)),
        Finding::LostVisible(records) => say!(
            text,
            LostVisible,
            n = records.len(),
            records = names(records)
        ),
        Finding::LostInitial(ranges) => {
            let ranges = ranges.iter().map(Arg::from);
            let n: u64 = ranges.clone().map(|range| range.count()).sum();
            let offsets = list(text, ranges.map(|range| range.write(text)).collect());
            say!(text, LostInitial, n, offsets)
        }
        Finding::HitLimit(end) => describe_simulation_limit(text, *end),

        Finding::EarlyAck {
            records,
            crashed,
            successor,
            hold,
        } => {
            let n = records.len();
            let ack = if *crashed {
                say!(text, LossEarlyAckCrash, records = names(records))
            } else {
                say!(text, EffectEarlyAck, records = names(records))
            };
            let why = hold.iter().map(|hold| hold_clause(text, hold, n));
            let uncommitted = why.map(|why| say!(text, LossNeverCommitted, n, why));
            let takeover = successor.map(|broker| say!(text, LossTookOver, broker, n));
            text.sentences(std::iter::once(ack).chain(uncommitted).chain(takeover))
        }
        Finding::KeptAcknowledging { broker, records } => {
            say!(text, KeptAcknowledging, broker, records = names(records))
        }
        Finding::StaleLeaderAck { broker, records } => {
            say!(text, LossStaleLeader, broker, records = names(records))
        }
        Finding::StaleLeaderAppend { broker, records } => {
            say!(
                text,
                LossStaleLeaderAppend,
                broker,
                records = names(records)
            )
        }
        Finding::UncleanLoss {
            broker,
            records,
            initial,
        } => match (&records[..], initial) {
            ([], None) => say!(text, EffectUnclean, broker),
            (_, None) => say!(text, EffectUncleanLoss, broker, records = names(records)),
            ([], Some(offsets)) => say!(text, LossUncleanInitial, broker, offsets),
            (_, Some(offsets)) => say!(
                text,
                LossUncleanBoth,
                broker,
                records = names(records),
                offsets
            ),
        },
        Finding::Uncommitted {
            records,
            is_unconfirmed,
            hold,
        } => {
            let loss = match hold {
                Some(hold) => {
                    let why = hold_clause(text, hold, records.len());
                    say!(text, LossUncommitted, records = names(records), why)
                }
                None => say!(text, LossNotYetCommitted, records = names(records)),
            };
            let acks = is_unconfirmed.then(|| say!(text, LossAcksZero));
            text.sentences([loss].into_iter().chain(acks))
        }
        Finding::PassedOver { records, exclusion } => say!(
            text,
            LossPassedOver,
            broker = exclusion.broker,
            records = names(records),
            why = cause::exclusion_clause(text, exclusion.reason)
        ),
        Finding::PowerLoss(broker) => say!(text, LossPower, broker),
        Finding::DiskWiped(broker) => say!(text, LossDisk, broker),
        Finding::NoCopyLeft { wiped, unflushed } => {
            let damage = [
                (!wiped.is_empty())
                    .then(|| say!(text, InjectedDiskLoss, brokers = broker_list(wiped))),
                (!unflushed.is_empty())
                    .then(|| say!(text, LossUnflushed, brokers = broker_list(unflushed))),
            ];
            let cause = text.join(Key::InjectedAnd, &mut damage.into_iter().flatten());
            say!(text, LossNoCopyLeft, cause)
        }
        Finding::TruncatedToHw(broker) => say!(text, LossTruncation, broker),
        Finding::JoinedAtStaleHw(broker) => say!(text, LossStaleJoin, broker),
        Finding::LeaderLacksInitial(broker) => say!(text, LossLeaderLacksInitial, broker),
        Finding::NoElectableCopy {
            wiped: Some(broker),
        } => say!(text, LossLastCopyWiped, broker),
        Finding::NoElectableCopy { wiped: None } => say!(text, LossNoElectableCopy),
        Finding::MistakenForRetry(records) => {
            say!(text, LossMistakenForRetry, records = names(records))
        }
        Finding::StartedWithout(gap) => describe_start_gap(text, gap),
        Finding::LeaderLacked(broker) => say!(text, LossLeader, broker),
        Finding::ForcedOrder => say!(text, NoteManualSteps),
        Finding::ElectedFromElr(broker) => say!(text, EffectElr, broker),
        Finding::ElectedUncleanly(broker) => say!(text, EffectUnclean, broker),
        Finding::ElectedLastKnownLeader {
            broker,
            is_unclean_off: true,
        } => say!(text, EffectLastKnownUnclean, broker),
        Finding::ElectedLastKnownLeader { broker, .. } => say!(text, EffectLastKnown, broker),

        Finding::HasOtherRecords { brokers, leader } => {
            say!(
                text,
                LogsOtherRecords,
                brokers = broker_list(brokers),
                leader
            )
        }
        Finding::UncomparedEpochs => say!(text, LogsUncomparedEpochs),
        Finding::KeptUnknownEpoch => say!(text, LogsKeptUnknownEpoch),
        Finding::UncheckedFetches => say!(text, LogsUncheckedFetches),
        Finding::DifferedAtStart => say!(text, LogsDifferedAtStart),
        Finding::CutByPowerLoss { broker, leo } => {
            say!(text, LogsCutByPowerLoss, broker, offset = leo)
        }

        &Finding::UnrecognizedRetry {
            idempotence_off,
            is_scripted,
        } => {
            let sender = Arg::Said(if is_scripted {
                Key::SenderScript
            } else {
                Key::NodeProducer
            });
            if idempotence_off {
                say!(text, DuplicatedNoIdempotence, sender)
            } else {
                say!(text, DuplicatedWhy, sender)
            }
        }
        &Finding::Overtaken {
            in_flight: n @ 2..,
            idempotence: false,
        } => say!(text, ReorderedInFlight, n),
        Finding::Overtaken { .. } => say!(text, VerdictReorderedWhy),
        Finding::TimedOutAndRetried { copies, timeout } => say!(
            text,
            DuplicatedByTimeout,
            n = copies,
            time = duration(*timeout)
        ),
        Finding::AckedByAll => say!(text, AckedByAll),
        Finding::AckedWithFewer {
            record,
            copies,
            min,
        } => say!(
            text,
            AckedWithFewer,
            record = record_range(*record, 1),
            n = copies,
            min
        ),
        Finding::PositionPassed(n) => say!(text, VerdictSkippedWhy, n),
        Finding::ResetToLatest(reset) => say!(text, SkippedByReset, offset = reset.to),
        Finding::ReadAgain(reset, records) => {
            say!(text, ReadAgain, offset = reset.to, records = names(records))
        }
        Finding::Deleted(records) => say!(text, VerdictDeleted, records = names(records)),
        Finding::Aborted(records) => say!(text, VerdictAborted, records = names(records)),
        Finding::LatestOffsetFell { from, to } => say!(text, LatestFell, from, to),
        Finding::StaleLatestOffset => say!(text, WhyStaleLatest),

        &Finding::Outage {
            part,
            period,
            is_idle,
            is_longest,
            only_acks_all,
        } => {
            let statement = outage_sentence(text, part, period, is_idle, only_acks_all);
            if is_longest {
                statement
            } else {
                let at = duration(period.start);
                say!(text, OutageAt, at, text = statement)
            }
        }
        Finding::LeaderLostContact {
            broker,
            at,
            timeout,
        } => say!(
            text,
            LeaderLostContact,
            broker,
            at = duration(*at),
            setting = cause::describe_timeout(text, timeout)
        ),
        Finding::CutOffFromFollowers(brokers) => {
            say!(text, LeaderCutOff, brokers = broker_list(brokers))
        }
        Finding::MinIsrUnenforced => say!(text, MinIsrUnenforced),
        &Finding::Waited {
            part,
            record,
            period,
        } => {
            let record = record_range(record, 1);
            match (part, period.duration().map(duration)) {
                (Part::Writes, Some(time)) => say!(text, StallAck, record, time),
                (Part::Writes, None) => say!(text, StillPending, record),
                (_, Some(time)) => say!(text, StallHidden, record, time),
                (_, None) => say!(text, StillHidden, records = record),
            }
        }
        Finding::InitialHidden {
            offsets,
            period,
            is_dropped,
        } => match period.duration().map(duration) {
            Some(time) if *is_dropped => say!(text, InitialHiddenThenDropped, offsets, time),
            Some(time) => say!(text, InitialHidden, offsets, time),
            None => say!(text, InitialStillHidden, offsets),
        },
        Finding::Durations(service, delays) => {
            let name = Arg::Said(match service {
                Service::Writes => Key::AnswerWrites,
                Service::Reads => Key::AnswerReads,
            });
            let mut each = delays.iter().map(|delay| describe_delay(text, *delay));
            let list = text.join(Key::AnswerClauses, &mut each);
            say!(text, VerdictDurations, name, list)
        }
        Finding::Unbatched => say!(text, StallUnbatched),
        Finding::Because(found) => say!(text, CauseWhole, cause = cause_clause(text, found)),
        Finding::Delayed {
            faults,
            traffic,
            cause,
        } => delay::delayed(text, faults, *traffic, cause),
        Finding::Faults(faults) => fault::sentence(text, faults),
        Finding::StillBlocked {
            writes,
            reads,
            cause,
        } => delay::still_blocked(text, *writes, *reads, cause),
        Finding::EndsAtRebalance(timeout) => {
            say!(
                text,
                EndsAtRebalance,
                timeout = cause::describe_timeout(text, timeout)
            )
        }
        Finding::OutageAtRefresh {
            broker,
            traffic,
            timeout,
        } => {
            let timeout = cause::describe_timeout(text, timeout);
            say!(
                text,
                OutageAtRefresh,
                broker,
                traffic = traffic_name(*traffic),
                timeout
            )
        }
        Finding::WritesStayBlocked(by) => say!(text, WritesStayBlocked, why = blocker(text, by)),
        Finding::MustRecover(repair) => delay::must_recover(text, repair),
        Finding::ShutdownBlocked(brokers) => say!(
            text,
            CauseWhole,
            cause = say!(text, ShutdownBlocked, brokers = broker_list(brokers))
        ),
        &Finding::Exited(BrokerExit { broker, reason }) => match reason {
            ExitReason::OldSession => say!(text, ExitedInOldSession, broker),
            ExitReason::RegistrationTimeout => say!(text, ExitedUnregistered, broker),
            ExitReason::LongerLog => say!(text, ExitedWithLongerLog, broker),
        },
        Finding::StartIgnored { broker, at } => {
            say!(text, StartIgnored, broker, at = duration(*at))
        }
        Finding::TimeoutInOutage { at, timeout } => say!(
            text,
            TimeoutInOutage,
            at = duration(*at),
            timeout = cause::describe_timeout(text, timeout)
        ),

        Finding::ReassignmentStuck(brokers) if brokers.is_empty() => say!(text, StandingMove),
        Finding::ReassignmentStuck(brokers) => {
            say!(text, StandingMoveWaits, brokers = broker_list(brokers))
        }
        Finding::ControllerDown { quorum: true } => say!(text, StandingQuorum),
        Finding::ControllerDown { .. } => say!(text, StandingController),
        Finding::MarkerRejected(marker) if marker.is_pending => say!(
            text,
            Sentences,
            a = rejected_marker(text, marker),
            b = say!(text, MarkerPending, n = marker.transaction)
        ),
        Finding::MarkerRejected(marker) => rejected_marker(text, marker),
        &Finding::TransactionOpen {
            number,
            offset,
            expires,
        } => say!(
            text,
            StandingTransaction,
            n = number,
            lso = offset,
            at = duration(expires)
        ),

        Finding::Failed {
            records,
            outcome,
            is_rejected,
            misdirection,
            timeout,
            limit,
        } => {
            let outcome = failure::outcome_clause(text, names(records), *outcome, *is_rejected);
            let mut cause = cause::with_timeout(text, outcome, *timeout);
            if let Some(misdirection) = misdirection {
                let why = failure::misdirection_clause(text, *misdirection);
                cause = say!(text, SendFailedBecause, cause, why);
            }
            failure::sentence(text, cause, *limit)
        }
        Finding::RejectedBelowMinIsr {
            records,
            shortfall,
            limit,
        } => {
            let why = failure::min_isr_clause(text, *shortfall);
            let cause = say!(text, SendBelowMinIsr, records = names(records), why);
            failure::sentence(text, cause, *limit)
        }
        Finding::Discarded(records) => say!(text, SendDiscarded, records = names(records)),
        Finding::TimedOut(records, expiry) => say!(
            text,
            SendExpired,
            records = names(records),
            time = failure::waited(text, *expiry),
            setting = expiry.setting
        ),
        Finding::AttemptsRejected {
            records,
            is_whole_group,
            shortfall,
        } => {
            let why = failure::min_isr_clause(text, *shortfall);
            if *is_whole_group {
                say!(text, SendAttemptsRejected, n = records.len(), why)
            } else {
                say!(
                    text,
                    SendSomeAttemptsRejected,
                    records = names(records),
                    why
                )
            }
        }
        Finding::FailedInBrief {
            records,
            errors,
            timeouts,
        } => {
            let errors = failure::error_list(text, errors);
            let timeouts = timeouts.iter().map(|it| cause::describe_timeout(text, it));
            let list = text.join(
                Key::AnswerClauses,
                &mut [errors].into_iter().chain(timeouts),
            );
            say!(text, SendsFailed, records = names(records), list)
        }
        Finding::PossiblyWritten(records) => {
            say!(text, SendPossiblyWritten, records = names(records))
        }
        Finding::OnlyRetried(error) => say!(text, SendOnlyRetried, error),

        Finding::Reassigned(replicas) => {
            say!(text, MoveCompleted, replicas = assignment(text, replicas))
        }
        Finding::ReassignmentCancelled(replicas) => {
            say!(text, MoveCancelled, replicas = assignment(text, replicas))
        }
        Finding::NoOutage => say!(text, VerdictNoOutage),
        Finding::Handovers { count, time } => {
            say!(text, CleanHandovers, n = count, time = duration(*time))
        }
        Finding::Handover { broker, at, time } => say!(
            text,
            CleanHandover,
            at = duration(*at),
            broker,
            time = duration(*time)
        ),
        Finding::AckedWithout { brokers, copies } => say!(
            text,
            AckedWithout,
            brokers = broker_list(brokers),
            n = copies
        ),
        Finding::Latency { ack, hidden } => say!(
            text,
            LongestWaits,
            ack = duration(*ack),
            hidden = duration(*hidden)
        ),
        Finding::SendHint => say!(text, NothingWhy),
    }
}

/// Says what kept `n` records from being committed.
fn hold_clause(text: &Text, hold: &CommitObstacle, n: usize) -> String {
    match hold {
        &CommitObstacle::MinIsrAndFollower(min, broker) => {
            let both = [
                CommitObstacle::BelowMinIsr(min),
                CommitObstacle::Followers([broker].into_iter().collect()),
            ];
            let [a, b] = both.map(|hold| hold_clause(text, &hold, n));
            say!(text, UncommittedBoth, a, b)
        }
        CommitObstacle::Successive(both) => {
            let [a, b] = both.each_ref().map(|hold| hold_clause(text, hold, n));
            say!(text, UncommittedSuccessive, a, b)
        }
        CommitObstacle::LeaderCutOff(broker) => say!(text, UncommittedLeaderCutOff, broker),
        CommitObstacle::BelowMinIsr(min) => say!(text, UncommittedBelowMinIsr, min),
        CommitObstacle::Followers(brokers) => say!(
            text,
            UncommittedNotFetched,
            brokers = broker_list(brokers),
            n
        ),
    }
}

fn describe_data_outcome(text: &Text, data: &Data) -> String {
    let names = Arg::RecordList;
    match data {
        Data::Lost { records, .. } => say!(text, Lost, n = records.len(), records = names(records)),
        Data::MarkerLost { transaction, .. } => say!(text, VerdictMarkerLost, n = transaction),
        Data::LogsDiffer(difference) => say!(
            text,
            VerdictLogsDiffer,
            n = difference.count(),
            offsets = differing_offsets(text, difference)
        ),
        Data::Incomplete => say!(text, VerdictIncomplete),
        Data::Duplicated(records, _) => say!(
            text,
            Duplicated,
            n = records.len(),
            records = names(records)
        ),
        Data::Reordered(records) => say!(
            text,
            VerdictReordered,
            n = records.len(),
            records = names(records)
        ),
        Data::Skipped(records) => say!(text, VerdictSkipped, records = names(records)),
        Data::Unknown(records, found) => text.sentences([
            say!(text, Unknown, records = names(records)),
            match *found {
                0 => say!(text, UnknownNotInLog, n = records.len()),
                all if all == records.len() => say!(text, UnknownInLog, n = all),
                _ => say!(text, UnknownMixed),
            },
        ]),
        Data::NothingLostYet => say!(text, NothingLostYet),
        Data::Unconfirmed => say!(text, NoPromise),
        Data::NothingLost => say!(text, NothingLost),
        Data::NothingSent => say!(text, Nothing),
    }
}

fn outage_sentence(
    text: &Text,
    part: Part,
    period: Period,
    is_idle: bool,
    only_acks_all: bool,
) -> String {
    let name = Arg::Said(if only_acks_all {
        Key::AnswerWritesAcksAll
    } else {
        Key::AnswerWrites
    });
    let at = duration(period.start);
    match (part, period.duration(), is_idle) {
        (Part::Writes, None, _) if period.start.0 == 0 => say!(text, OutageWritesThroughout, name),
        (Part::Writes, None, _) => say!(text, OutageWritesSince, name, at),
        (_, None, _) => say!(text, OutageReadsSince, at),
        (_, Some(time), true) => say!(text, OutageWritesIdle, name, time = duration(time)),
        (Part::Writes, Some(time), _) => say!(text, OutageWrites, name, time = duration(time)),
        (_, Some(time), _) => say!(text, OutageReads, time = duration(time)),
    }
}

/// Describes a run that the simulator stopped early because it reached a simulation limit.
pub fn describe_simulation_limit(text: &Text, end: CutOff) -> String {
    match end.steps_left {
        0 => say!(text, HitLimitUnsettled, at = end.at),
        n => say!(text, HitLimit, at = end.at, n),
    }
}

pub(crate) fn rejected_marker(text: &Text, rejected: &RejectedMarker) -> String {
    say!(
        text,
        MarkerRejected,
        at = duration(rejected.at),
        broker = rejected.broker,
        marker = if rejected.commit { "COMMIT" } else { "ABORT" },
        n = rejected.transaction,
        min = rejected.min_isr
    )
}
