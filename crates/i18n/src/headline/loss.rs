//! Words why records were lost, or may still be.

use highwater_core::kafka::ids::BrokerId;
use highwater_summary::{CommitObstacle, LossFinding, Succession};

use super::{cause, failure};
use crate::arg::{broker_list, either_broker};
use crate::impact::duration;
use crate::warnings::describe_start_gap;
use crate::{Key, Text, say};

/// Names the early ack, the failed append, the damage or the election behind a loss.
pub fn describe(text: &Text, finding: &LossFinding) -> Vec<String> {
    let only = match finding {
        LossFinding::MissingOnLastLeader { broker, records } => {
            say!(text, MissingOnLastLeader, broker, records)
        }
        LossFinding::MissingOnCandidates {
            candidates,
            keepers,
            records,
        } => {
            say!(
                text,
                MissingOnCandidates,
                brokers = broker_list(keepers),
                records,
                others = either_broker(text, candidates)
            )
        }
        LossFinding::OnlyOnStaleLeader { broker, records } => {
            say!(text, OnlyOnStaleLeader, broker, records)
        }
        LossFinding::EarlyAck {
            records,
            crashed,
            successor,
            hold,
        } => {
            let n = records.len();
            let ack = if *crashed {
                say!(text, LossEarlyAckCrash, records)
            } else {
                say!(text, EffectEarlyAck, records)
            };
            let mut sentences = vec![ack];
            sentences.extend(hold.as_ref().map(|it| never_committed(text, it, n)));
            if let Some((broker, how)) = *successor {
                // A short answer has room for two sentences, and an unexpected successor says more.
                let place = if how == Succession::Failover {
                    sentences.len()
                } else {
                    1
                };
                sentences.insert(place, took_over(text, broker, how, n));
            }
            return sentences;
        }
        LossFinding::UnconfirmedNotAppended { records, at } => {
            say!(text, NoPromiseNotAppended, records, at = duration(*at))
        }
        LossFinding::SentToSilentBroker { broker, records } => {
            say!(text, SentToSilentBroker, broker, records)
        }
        LossFinding::UnconfirmedRejected(records, misdirection) => {
            let why = failure::misdirection_clause(text, *misdirection);
            say!(text, NoPromiseRejected, records, why)
        }
        LossFinding::KeptAcknowledging { broker, records } => {
            say!(text, KeptAcknowledging, broker, records)
        }
        LossFinding::StaleLeaderAck { broker, records } => {
            say!(text, LossStaleLeader, broker, records)
        }
        LossFinding::StaleLeaderAppend { broker, records } => {
            say!(text, LossStaleLeaderAppend, broker, records)
        }
        LossFinding::UncleanLoss {
            broker,
            records,
            initial,
        } => match (&records[..], initial) {
            ([], None) => say!(text, EffectUnclean, broker),
            (_, None) => say!(text, EffectUncleanLoss, broker, records),
            ([], Some(offsets)) => say!(text, LossUncleanInitial, broker, offsets),
            (_, Some(offsets)) => say!(text, LossUncleanBoth, broker, records, offsets),
        },
        LossFinding::Uncommitted {
            records,
            is_unconfirmed,
            successor,
            hold,
        } => {
            let loss = match hold {
                Some(hold) => {
                    let why = hold_clause(text, hold, records.len());
                    say!(text, LossUncommitted, records, why)
                }
                None => say!(text, LossNotYetCommitted, records),
            };
            let acks = is_unconfirmed.then(|| say!(text, LossAcksZero));
            let takeover = successor.map(|(id, how)| took_over(text, id, how, records.len()));
            return [loss].into_iter().chain(acks).chain(takeover).collect();
        }
        LossFinding::PassedOver { records, exclusion } => say!(
            text,
            LossPassedOver,
            broker = exclusion.broker,
            records,
            why = cause::exclusion_clause(text, exclusion.reason)
        ),
        LossFinding::PowerLoss(broker) => say!(text, LossPower, broker),
        LossFinding::DiskWiped(broker) => say!(text, LossDisk, broker),
        LossFinding::NoCopyLeft { wiped, unflushed } => {
            let damage = [
                (!wiped.is_empty())
                    .then(|| say!(text, InjectedDiskLoss, brokers = broker_list(wiped))),
                (!unflushed.is_empty())
                    .then(|| say!(text, LossUnflushed, brokers = broker_list(unflushed))),
            ];
            let cause = text.join(Key::InjectedAnd, &mut damage.into_iter().flatten());
            say!(text, LossNoCopyLeft, cause)
        }
        LossFinding::TruncatedToHw(broker) => say!(text, LossTruncation, broker),
        LossFinding::JoinedAtStaleHw(broker) => say!(text, LossStaleJoin, broker),
        LossFinding::LeaderLacksInitial(broker) => say!(text, LossLeaderLacksInitial, broker),
        LossFinding::NoElectableCopy {
            records,
            wiped,
            hold,
        } => {
            let loss = match wiped {
                Some(broker) => say!(text, LossLastCopyWiped, broker),
                None if records.is_empty() => say!(text, LossNoElectableCopy),
                None => say!(text, LossNoElectableCopyOf, records),
            };
            let why = hold
                .iter()
                .map(|it| never_committed(text, it, records.len()));
            return [loss].into_iter().chain(why).collect();
        }
        LossFinding::MistakenForRetry(records) => say!(text, LossMistakenForRetry, records),
        LossFinding::StartedWithout(gap) => describe_start_gap(text, gap),
        LossFinding::LeaderLacked(broker) => say!(text, LossLeader, broker),
        LossFinding::ElectedFromElr(broker) => say!(text, EffectElr, broker),
        LossFinding::ElectedUncleanly(broker) => say!(text, EffectUnclean, broker),
        LossFinding::ElectedLastKnownLeader {
            broker,
            is_unclean_off: true,
        } => say!(text, EffectLastKnownUnclean, broker),
        LossFinding::ElectedLastKnownLeader { broker, .. } => say!(text, EffectLastKnown, broker),
    };
    vec![only]
}

/// Says why `broker` became the leader without `n` records.
fn took_over(text: &Text, broker: BrokerId, how: Succession, n: usize) -> String {
    match how {
        Succession::Failover => say!(text, LossTookOver, broker, n),
        Succession::Stalled => say!(text, LossStalledTookOver, broker, n),
        Succession::Planned(change) => {
            let change = failure::leader_move_name(change);
            say!(text, LossPlannedTakeover, broker, n, change)
        }
    }
}

fn never_committed(text: &Text, hold: &CommitObstacle, n: usize) -> String {
    say!(
        text,
        LossNeverCommitted,
        n,
        why = hold_clause(text, hold, n)
    )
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
