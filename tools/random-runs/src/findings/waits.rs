//! Checks that the stated cause of an outage or a wait applied during it.
//!
//! `claims` checks the timeout that a cause names.
//!
//! Throughout, `next` identifies a state of the run by the event that follows it.

use highwater_core::kafka::cause::Value;
use highwater_core::kafka::event::{EventKind, Incident, Stop};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, EventId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Action;
use highwater_summary::answer::Period;
use highwater_summary::{Candidacy, Exclusion, FollowerFault, Phase, WaitReason};

use super::elections::is_eligible;
use super::history::History;
use super::pauses::highest_min_isr;
use super::window::Window;

/// Whether the reason of `phase` applied during it. `None` if it needs no check.
pub fn is_supported(history: &History<'_>, phase: &Phase) -> Option<bool> {
    applied_in(&Window::new(history, phase.period), &phase.reason)
}

/// There is no wildcard, so that a new variant must get a check or a reason.
fn applied_in(window: &Window<'_>, cause: &WaitReason) -> Option<bool> {
    let history = window.history;
    Some(match *cause {
        // The leader and its election.
        WaitReason::LeaderAway { broker, dead: true } => {
            window.led_while(broker, |next| history.was_unregistered(broker, next))
        }
        WaitReason::LeaderAway { broker, .. } => {
            window.led_while(broker, |next| history.was_unresponsive(broker, next))
        }
        WaitReason::LeaderCutOff(broker) => window.led_while(broker, |next| {
            let is_cut_off = |peer| history.was_link_blocked(peer, broker, next);
            let mut followers = history.partition_at(next).replicas.iter();
            is_cut_off(Node::Controller) && followers.any(|id| is_cut_off(Node::Broker(*id)))
        }),
        WaitReason::LateMetadata(broker) => {
            window.led_while(broker, |next| !history.acted_as_leader(broker, next))
        }
        WaitReason::NoCandidate {
            ref awaited,
            candidacy,
            ref all_needed,
            ref out_of_sync,
            excluded,
            ..
        } => window.awaited_candidates(awaited, candidacy, out_of_sync, excluded)
            && match candidacy {
                Candidacy::LastKnownLeader(broker) => window.had_crashed_elr(all_needed, broker),
                Candidacy::StaleElr => all_needed.is_empty() && window.at_some_point(|partition, _| {
                    partition.elr.iter().any(|id| !partition.replicas.contains(&id))
                }),
                _ => all_needed.is_empty(),
            },
        WaitReason::NoReplicaUp | WaitReason::UncleanTimer => window.at_some_point(|_, next| {
            history.lacked_leader(next) && history.allowed_unclean_election(next)
        }),
        WaitReason::RemovedLeader(broker) => window.at_some_point(|_, next| {
            let last_leader = history.before(next).iter().rev().find_map(|event| match &event.kind {
                EventKind::PartitionChanged { before, after, .. } => Some((before.leader?, after)),
                _ => None,
            });
            history.lacked_leader(next)
                && last_leader.is_some_and(|(id, after)| id == broker && !after.replicas.contains(&id))
        }),
        // The return may precede the phase, which an outage of the controller can interrupt.
        WaitReason::NewDisk(broker) => window.at_some_point(|partition, next| {
            let latest = history.before(next).iter().rev().find_map(|event| match event.kind {
                EventKind::BrokerUnfenced { broker: id, skipped_for_new_disk } if id == broker => Some(skipped_for_new_disk),
                EventKind::BrokerStarted { broker: id, .. } if id == broker => Some(false),
                _ => None,
            });
            partition.leader.is_none() && latest == Some(true)
        }),
        WaitReason::NoController { .. } | WaitReason::RemovalNeededController(_) => {
            window.at_some_point(|_, next| history.was_controller_down(next))
        }
        WaitReason::ControllerElection => window.at_some_point(|_, next| {
            let is_failover = |kind: &EventKind| {
                matches!(*kind, EventKind::Step { step }
                    if history.run.scenario.steps[step as usize].action == Action::ControllerFailover)
            };
            let mut earlier = history.before(next).iter().rev().map(|event| &event.kind);
            let last_change = earlier.find(|kind| {
                is_failover(kind) || matches!(kind, EventKind::ControllerStarted { .. })
            });
            history.was_controller_down(next) && last_change.is_some_and(is_failover)
        }),

        // The ISR.
        WaitReason::SmallIsr { ref missing, min } | WaitReason::HwFrozen { ref missing, min } => {
            window.had_isr(|isr| isr.len() < min as usize && missing.minus(isr) == *missing)
        }
        WaitReason::ImpossibleMinIsr { min, .. } => window.had_isr(|isr| isr.len() < min as usize),
        WaitReason::Followers {
            ref brokers,
            fault,
        } => brokers.iter().all(|broker| {
            let was_down = || window.at_some_point(|_, next| history.was_down_at(broker, next));
            let has_fault = match fault {
                FollowerFault::Down => was_down(),
                FollowerFault::Slow | FollowerFault::Unreachable => true,
            };
            window.was_follower(broker)
                && has_fault
        }),
        WaitReason::SlowAck(ref slow) => {
            slow.needs >= slow.limit.value
                && slow.followers.iter().all(|id| window.was_follower(id))
        }
        WaitReason::JoiningFollowers(ref brokers) => brokers
            .iter()
            .all(|broker| window.had_isr(|isr| !isr.contains(broker))),

        // The clients.
        WaitReason::Unreachable(broker) => window.led_while(broker, |next| {
            history.was_link_blocked(Node::Producer, broker, next)
        }),
        WaitReason::ReadReplicaNotFetching(broker) => window.at_some_point(|partition, next| {
            let is_cut_off = |leader| history.was_link_blocked(Node::Broker(broker), leader, next);
            history.was_paused(broker, next)
                || history.was_unresponsive(broker, next)
                || partition.leader.is_some_and(is_cut_off)
        }),
        WaitReason::ReadReplicaUnreachable(broker) => window.at_some_point(|partition, next| {
            partition.leader != Some(broker)
                && history.was_link_blocked(Node::Consumer, broker, next)
        }),
        WaitReason::ClientsCutOff(broker) => window.led_while(broker, |next| {
            history.was_link_blocked(Node::Producer, broker, next)
                && history.was_link_blocked(Node::Consumer, broker, next)
        }),
        WaitReason::ConsumerCutOff(broker) => window.led_while(broker, |next| {
            history.was_link_blocked(Node::Consumer, broker, next)
        }),
        WaitReason::WrongLeader { broker } => window.was_not_leader(broker),
        WaitReason::ProducerAtStaleLeader(broker) => window.at_some_point(|partition, next| {
            let whole_run = Period {
                start: Millis(0),
                end: None,
            };
            let min = highest_min_isr(history, whole_run) as usize;
            let is_small = |isr: &BrokerSet| isr.len() < min;
            partition.leader != Some(broker)
                && history.acted_as_leader(broker, next)
                && history.isr_known_to(broker, next).is_some_and(is_small)
        }),
        WaitReason::ConsumerAtStaleLeader(broker) => window.at_some_point(|partition, next| {
            partition.leader != Some(broker) && history.had_led(broker, next)
        }),
        WaitReason::ProducerAtUnresponsiveBroker(broker) | WaitReason::Connecting(broker) => {
            window.was_unresponsive_for(Node::Producer, broker)
        }
        WaitReason::ConsumerConnecting(broker) => {
            window.was_unresponsive_for(Node::Consumer, broker)
        }
        WaitReason::ConsumerStopped { .. } => {
            window.has(|kind| matches!(kind, EventKind::ConsumerStopped { .. }))
        }
        WaitReason::ConnectionQueue(leader) => window.has(
            |kind| matches!(*kind, EventKind::ProduceQueued { broker, .. } if broker == leader),
        ),
        // These restate the core's blocker or a client's own state, and infer no fault of a broker.
        WaitReason::Transaction { .. }
        | WaitReason::HangingTransaction { .. }
        | WaitReason::PreviousTransaction(_)
        | WaitReason::FollowerHw(_)
        | WaitReason::ConsumerUnanswered { .. }
        | WaitReason::ConsumerEpochAhead
        | WaitReason::ConsumerFetchWait
        | WaitReason::NextFetch
        | WaitReason::SequenceGap
        | WaitReason::Network
        | WaitReason::ProducerQueue => return None,
        WaitReason::MarkerLost { broker, .. } => history.had_led(broker, history.end()),
    })
}

impl Window<'_> {
    fn led_while(&self, broker: BrokerId, holds: impl Fn(EventId) -> bool) -> bool {
        self.at_some_point(|partition, next| partition.leader == Some(broker) && holds(next))
    }

    fn was_not_leader(&self, broker: BrokerId) -> bool {
        self.at_some_point(|partition, _| partition.leader != Some(broker))
    }

    /// A follower that made the run's last send time out may have been elected afterwards.
    fn was_follower(&self, id: BrokerId) -> bool {
        self.was_not_leader(id)
            || self.has(|kind| match kind {
                EventKind::PartitionChanged { before, .. } => before.leader != Some(id),
                _ => false,
            })
    }

    /// Whether the ISR matched at some point, in the controller's view or in the leader's.
    pub fn had_isr(&self, matches: impl Fn(&BrokerSet) -> bool) -> bool {
        self.at_some_point(|partition, next| {
            let known = partition
                .leader
                .and_then(|leader| self.history.isr_known_to(leader, next));
            matches(&partition.isr) || known.is_some_and(&matches)
        })
    }

    /// Whether the only candidates were an ELR whose members had all crashed or lost their disks
    /// since they registered, and `needed` are those and at most the last known `leader`.
    fn had_crashed_elr(&self, needed: &BrokerSet, leader: BrokerId) -> bool {
        self.at_some_point(|partition, next| {
            let has_crashed = |id| {
                let last_stop = self.history.latest(next, |kind| match *kind {
                    EventKind::BrokerStopped { broker, how, .. }
                        if broker == id && how != Stop::Clean =>
                    {
                        Some(true)
                    }
                    EventKind::BrokerRegistered { broker, .. } if broker == id => Some(false),
                    EventKind::Incident {
                        broker,
                        what: Incident::DiskWiped,
                    } if broker == id => Some(true),
                    _ => None,
                });
                last_stop == Some(true)
            };
            partition.isr.is_empty()
                && partition.last_known_elr == [leader]
                && partition
                    .elr
                    .iter()
                    .all(|id| needed.contains(id) && has_crashed(id))
                && needed.without(leader).minus(&partition.elr).is_empty()
        })
    }

    fn was_unresponsive_for(&self, client: Node, broker: BrokerId) -> bool {
        self.at_some_point(|_, next| {
            self.history.was_unresponsive(broker, next)
                || self.history.was_link_blocked(client, broker, next)
        })
    }

    /// Whether the `awaited` brokers were candidates while the others were not, for the stated
    /// reason.
    fn awaited_candidates(
        &self,
        awaited: &BrokerSet,
        candidacy: Candidacy,
        out_of_sync: &BrokerSet,
        excluded: Option<Exclusion>,
    ) -> bool {
        self.at_some_point(|partition, next| {
            let can_win = |id| {
                is_eligible(partition, id)
                    || partition.last_known_elr.contains(&id)
                    || (partition.replicas == [id] && self.history.allowed_unclean_election(next))
            };
            self.history.lacked_leader(next)
                && awaited.iter().all(can_win)
                && awaited.iter().all(|id| match candidacy {
                    Candidacy::OnlyReplica => partition.replicas == [id],
                    Candidacy::IsrOrElr => is_eligible(partition, id),
                    Candidacy::LastKnownLeader(_) | Candidacy::StaleElr => false,
                    Candidacy::Elr => {
                        partition.elr.contains(id) && partition.replicas.contains(&id)
                    }
                    Candidacy::LastInSync => {
                        partition.isr.contains(id) || partition.last_known_elr.contains(&id)
                    }
                })
                && out_of_sync.iter().all(|id| !is_eligible(partition, id))
                && excluded.is_none_or(|exclusion| self.history.was_excluded(exclusion, next))
        })
    }
}

impl<'a> History<'a> {
    /// The last value that `read` finds in the events before `next`.
    pub fn latest<T>(&self, next: EventId, read: impl Fn(&'a EventKind) -> Option<T>) -> Option<T> {
        self.before(next)
            .iter()
            .rev()
            .find_map(|event| read(&event.kind))
    }

    /// Under ZooKeeper, a fenced leader stays listed until it has a successor.
    fn lacked_leader(&self, next: EventId) -> bool {
        let leader = self.partition_at(next).leader;
        leader.is_none_or(|leader| self.was_fenced(leader, next))
    }

    fn had_led(&self, broker: BrokerId, next: EventId) -> bool {
        self.partition_at(next).leader == Some(broker)
            || self
                .changes
                .iter()
                .any(|change| change.event.id < next && change.before.leader == Some(broker))
    }

    /// Whether the broker had stopped, and had not registered since.
    pub fn was_unregistered(&self, id: BrokerId, next: EventId) -> bool {
        let latest = self.latest(next, |kind| match *kind {
            EventKind::BrokerStopped { broker, .. } if broker == id => Some(true),
            EventKind::BrokerRegistered { broker, .. } if broker == id => Some(false),
            _ => None,
        });
        latest.unwrap_or_else(|| self.starts_down(id))
    }

    pub fn was_unresponsive(&self, id: BrokerId, next: EventId) -> bool {
        let lasts = |fault, repair| {
            let latest = self.latest(next, |kind| match *kind {
                EventKind::Incident { broker, what }
                    if broker == id && (what == fault || what == repair) =>
                {
                    Some(what)
                }
                _ => None,
            });
            latest == Some(fault)
        };
        lasts(Incident::Frozen, Incident::Thawed)
            || lasts(Incident::Blackholed, Incident::Reconnected)
    }

    pub fn was_controller_down(&self, next: EventId) -> bool {
        let latest = self.latest(next, |kind| match kind {
            EventKind::ControllerStopped => Some(true),
            EventKind::ControllerStarted { .. } => Some(false),
            _ => None,
        });
        latest == Some(true)
    }

    fn isr_known_to(&self, id: BrokerId, next: EventId) -> Option<&'a BrokerSet> {
        self.latest(next, |kind| match kind {
            EventKind::BecameLeader {
                broker: leader,
                isr,
                ..
            }
            | EventKind::IsrLearned { leader, isr, .. }
            | EventKind::IsrAnswered {
                leader,
                result: Ok(isr),
            } if *leader == id => Some(isr),
            _ => None,
        })
    }

    /// Whether the broker considered itself the leader.
    fn acted_as_leader(&self, id: BrokerId, next: EventId) -> bool {
        let latest = self.latest(next, |kind| match *kind {
            EventKind::BecameLeader { broker, .. } if broker == id => Some(true),
            EventKind::BecameFollower { broker, .. }
            | EventKind::BrokerStopped { broker, .. }
            | EventKind::Incident {
                broker,
                what: Incident::ReplicaDeleted,
            } if broker == id => Some(false),
            _ => None,
        });
        latest.unwrap_or_else(|| {
            self.partition_at(EventId(0)).leader == Some(id) && !self.starts_down(id)
        })
    }

    /// The elected leader at the end of the run, if it is running and knows of its election.
    pub fn final_leader(&self) -> Option<BrokerId> {
        self.run
            .last()
            .cluster()
            .acting_leader()
            .map(|leader| leader.id)
    }

    pub fn allowed_unclean_election(&self, next: EventId) -> bool {
        let latest = self.latest(next, |kind| match kind {
            EventKind::ConfigSet {
                name: "unclean.leader.election.enable",
                value,
                result: Ok(()),
            } => Some(*value == Value::Flag(true)),
            _ => None,
        });
        latest.unwrap_or(self.run.scenario.settings.unclean_leader_election)
    }
}
