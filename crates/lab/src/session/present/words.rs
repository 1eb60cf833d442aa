//! Words a [`PresentCause`] in the present tense.

use highwater_core::kafka::ids::{BrokerId, BrokerSet};
use highwater_core::kafka::settings::{Acks, Settings};
use highwater_i18n::arg::{broker_list, either_broker};
use highwater_i18n::headline::{cause_clause, present_clause};
use highwater_i18n::keys::slot;
use highwater_i18n::prevention::traffic_name;
use highwater_i18n::{Arg, Key, Text, kafka_names, say};
use highwater_summary::prevention::Traffic;
use highwater_summary::{BrokerFault, ClusterStatus, ReplicaRole, WaitReason, in_sync_without};

use super::cause::{Ending, PresentCause};

/// The cluster at the instant that the sentences describe.
#[derive(Clone, Copy)]
pub(super) struct Wording<'a> {
    pub text: &'a Text,
    pub status: &'a ClusterStatus,
    pub settings: &'a Settings,
}

impl Wording<'_> {
    /// Each reason, then what ends it.
    pub fn sentences(self, causes: &[PresentCause]) -> Vec<String> {
        if let [writes, reads] = causes
            && let Some((leader, broker)) = self.leader_and_predecessor(&writes.reason)
            && self.leader_and_predecessor(&reads.reason) == Some((leader, broker))
        {
            let state = self.former_leader_state(broker);
            let both = say!(self.text, NowBothAtOldLeader, leader, broker, state);
            let endings = causes.iter().filter_map(|cause| self.ending(cause));
            return std::iter::once(both).chain(endings).collect();
        }

        let mut sentences = Vec::new();
        for cause in causes {
            sentences.push(self.reason(cause));
            sentences.extend(self.ending(cause));
        }
        sentences
    }

    /// The leader, and the other broker that a client waits for instead.
    fn leader_and_predecessor(self, reason: &WaitReason) -> Option<(BrokerId, BrokerId)> {
        let awaited = reason.broker_awaited_by_client()?;
        let leader = self.status.partition.leader.filter(|it| *it != awaited)?;
        Some((leader, awaited))
    }

    fn reason(self, cause: &PresentCause) -> String {
        let Wording { text, status, .. } = self;
        let traffic = traffic_name(cause.traffic);
        let in_sync = in_sync_without(&status.partition, &cause.reason.blamed_brokers());
        let clause = || present_clause(text, &cause.reason, in_sync);

        match cause.reason {
            WaitReason::LeaderAway { broker, .. } | WaitReason::LeaderCutOff(broker) => {
                let state = self.state(broker);
                say!(text, NowLeaderAway, traffic, broker, state)
            }
            WaitReason::ClientsCutOff(broker) => say!(text, NowClientsCutOff, traffic, broker),
            WaitReason::NoController { .. } => say!(text, NowNoController, traffic),
            // Without an ending, the return of the awaited brokers is not known to help.
            WaitReason::NoCandidate { .. } if cause.ending.is_none() => say!(text, NowNoLeader),
            WaitReason::SmallIsr { .. } if cause.traffic != Traffic::Writes => {
                say!(text, NowRejectedAndUnread, cause = clause())
            }
            WaitReason::NoCandidate { .. }
            | WaitReason::NoReplicaUp
            | WaitReason::SmallIsr { .. }
            | WaitReason::HwFrozen { .. } => say!(text, CauseWhole, cause = clause()),
            WaitReason::Followers { ref brokers, .. } => self.held_hw(cause.traffic, brokers),
            WaitReason::RemovalNeededController(ref brokers) => {
                let brokers = broker_list(brokers);
                say!(text, NowRemovalNeedsController, traffic, brokers)
            }
            _ if let Some((leader, broker)) = self.leader_and_predecessor(&cause.reason) => {
                let client = self.client(&cause.reason);
                let state = self.former_leader_state(broker);
                say!(text, NowAtOldLeader, leader, client, broker, state)
            }
            WaitReason::LateMetadata(broker) => say!(text, NowLateMetadata, traffic, broker),
            WaitReason::Network => say!(text, NowInTransit, traffic),
            WaitReason::Unreachable(broker) => say!(text, NowProducerCutOff, traffic, broker),
            WaitReason::ConsumerCutOff(broker) => say!(text, NowConsumerCutOff, broker),
            WaitReason::ProducerQueue | WaitReason::RetryBackoff => {
                say!(text, NowProducerQueue, traffic)
            }

            // The rarer reasons share the words of the final answer.
            WaitReason::LeaderSession { .. }
            | WaitReason::ControllerElection
            | WaitReason::Handover { .. }
            | WaitReason::NewDisk(_)
            | WaitReason::RemovedLeader(_)
            | WaitReason::UncleanTimer
            | WaitReason::NoSuccessor(_)
            | WaitReason::ImpossibleMinIsr { .. }
            | WaitReason::TooFarBehind(_)
            | WaitReason::JoiningFollowers(_)
            | WaitReason::SlowAck(_)
            | WaitReason::Transaction { .. }
            | WaitReason::MarkerLost { .. }
            | WaitReason::HangingTransaction { .. }
            | WaitReason::PreviousTransaction(_)
            | WaitReason::FollowerHw(_)
            | WaitReason::ReadReplicaNotFetching(_)
            | WaitReason::ReadReplicaUnreachable(_)
            | WaitReason::ConsumerAtStalledFollower(_)
            | WaitReason::WrongLeader { .. }
            | WaitReason::FailedLeader { .. }
            | WaitReason::ProducerAtUnresponsiveBroker(_)
            | WaitReason::ProducerAtStaleLeader(_)
            | WaitReason::Connecting(_)
            | WaitReason::ConsumerConnecting(_)
            | WaitReason::SequenceGap
            | WaitReason::ConsumerAtStaleLeader(_)
            | WaitReason::ConsumerUnanswered { .. }
            | WaitReason::ConsumerEpochAhead
            | WaitReason::ConsumerStopped { .. }
            | WaitReason::ConsumerFetchWait
            | WaitReason::NextFetch
            | WaitReason::ConnectionQueue(_) => {
                let cause = cause_clause(text, &cause.reason.clone().into());
                say!(text, NowSoFar, traffic, cause)
            }
        }
    }

    fn client(self, reason: &WaitReason) -> String {
        match reason {
            WaitReason::ConsumerUnanswered { .. }
            | WaitReason::ConsumerConnecting(_)
            | WaitReason::ConsumerAtStaleLeader(_) => say!(self.text, NowConsumer),
            _ => say!(self.text, NowProducer),
        }
    }

    /// Says what will end the cause. The reason for a lack of leader says that itself, so this then
    /// says why the running replicas do not end it.
    fn ending(self, cause: &PresentCause) -> Option<String> {
        let text = self.text;
        if let WaitReason::NoCandidate {
            ref out_of_sync,
            is_due_to_setting,
            ..
        } = cause.reason
        {
            let others = broker_list(out_of_sync);
            return match (others.is_empty(), is_due_to_setting) {
                (true, _) => None,
                (false, true) => Some(say!(text, NowUncleanOff, others)),
                (false, false) => Some(say!(text, NowMayLack, others)),
            };
        }

        let client = self.client(&cause.reason);
        let n = cause.reason.blamed_brokers().len();
        let ending = cause.ending.as_ref()?;
        let setting = match ending {
            Ending::Return { brokers, needed } => return Some(self.repair(brokers, *needed)),
            Ending::Session(it) | Ending::LagLimit(it) | Ending::Timer(it) => {
                kafka_names::name(text, it.setting)
            }
        };

        Some(match (ending, &cause.reason) {
            (Ending::Session(_), WaitReason::Followers { .. }) => {
                say!(text, EndsFollowerSession, n, setting)
            }
            (Ending::Session(_), &WaitReason::LeaderAway { broker, .. })
                if self.status.role_of(broker) == ReplicaRole::Starting =>
            {
                say!(text, EndsOldSession, setting)
            }
            (Ending::Session(_), _) => say!(text, EndsSession, setting),
            (Ending::LagLimit(_), _) => say!(text, EndsLagLimit, n, setting),
            (
                _,
                WaitReason::ProducerAtUnresponsiveBroker(_)
                | WaitReason::ProducerAtStaleLeader(_)
                | WaitReason::ConsumerAtStaleLeader(_),
            ) => say!(text, EndsRefresh, client, setting),
            (_, WaitReason::UncleanTimer) => say!(text, EndsCheck, setting),
            _ => say!(text, EndsTimeout, client, setting),
        })
    }

    fn repair(self, brokers: &BrokerSet, needed: usize) -> String {
        let text = self.text;
        let which = if needed == brokers.len() {
            say!(text, NowAllOf, brokers = broker_list(brokers))
        } else if needed == 1 {
            say!(text, NowAnyOf, brokers = either_broker(text, brokers))
        } else {
            say!(text, NowSomeOf, n = needed, brokers = broker_list(brokers))
        };

        let is_running = |id| !self.status.down.contains(id);
        if self.status.partition.leader.is_some() && brokers.iter().any(is_running) {
            say!(text, EndsCatchUp, which)
        } else {
            say!(text, EndsReturn, which)
        }
    }

    fn held_hw(self, traffic: Traffic, followers: &BrokerSet) -> String {
        let Wording { text, status, .. } = self;
        let mut states: Vec<Key> = followers.iter().map(|id| self.state_key(id)).collect();
        states.dedup();

        let brokers = broker_list(followers);
        let leader_fault = status.partition.leader.and_then(|id| status.fault_of(id));
        let key = match states[..] {
            _ if leader_fault == Some(BrokerFault::CutFromFollowers) => Key::StateLeaderCutOff,
            [same] => same,
            _ => Key::StateBehind,
        };
        let state = text.fill(key, &[(slot::n, Arg::from(&followers.len()))]);
        match traffic {
            Traffic::Reads if self.settings.acks != Acks::All => {
                say!(text, NowReadsWaitForFollowers, brokers, state)
            }
            _ => {
                let traffic = traffic_name(traffic);
                say!(text, NowWaitForFollowers, traffic, brokers, state)
            }
        }
    }

    /// Why a client gets nothing from a broker that does not lead.
    fn former_leader_state(self, broker: BrokerId) -> String {
        let Wording { text, status, .. } = self;
        if status.down.contains(broker) || status.is_unresponsive(broker) {
            self.state(broker)
        } else if status.role_of(broker) == ReplicaRole::StaleLeader {
            say!(text, StateReplaced)
        } else {
            say!(text, StateFormerLeader)
        }
    }

    /// Describes a broker's fault, such as "is down".
    pub fn state(self, broker: BrokerId) -> String {
        let one = [(slot::n, Arg::from(&1_usize))];
        self.text.fill(self.state_key(broker), &one)
    }

    /// The message of [`Wording::state`]. Its verb agrees with `n` brokers.
    fn state_key(self, broker: BrokerId) -> Key {
        use BrokerFault::*;
        match self.status.fault_of(broker) {
            Some(Down) => Key::StateDown,
            Some(Frozen) => Key::StateFrozen,
            Some(Blackholed) => Key::StateSilent,
            _ if self.status.role_of(broker) == ReplicaRole::Starting => Key::StateStarting,
            Some(Isolated | CutFromFollowers | CutFrom(_) | HeldLink(_)) => Key::StateCutOff,
            Some(Paused) => Key::StatePaused,
            Some(SlowLink(_) | SlowFetch) => Key::StateSlow,
            None => Key::StateBehind,
        }
    }
}
