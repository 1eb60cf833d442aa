//! Checks that the stated cause of an outage or a wait applied during it.
//!
//! `claims` checks the timeout that a cause names.
//!
//! Throughout, `next` identifies a state of the run by the event that follows it.

use highwater_core::kafka::cause::{Rule, Value};
use highwater_core::kafka::event::{EventKind, Incident, Stop};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, EventId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Action;
use highwater_summary::answer::Period;
use highwater_summary::{Candidacy, Exclusion, FollowerFault, Repair, WaitCause, WaitReason};

use super::elections::is_eligible;
use super::history::History;
use super::pauses::highest_min_isr;
use super::window::Window;

/// Whether a cause fits into one of `periods` and applied during it. `None` if it needs no check.
pub fn is_supported(history: &History<'_>, found: &WaitCause, periods: &[Period]) -> Option<bool> {
    // A lost marker is a problem with the data, and is reported even if no client waits.
    if let WaitReason::MarkerLost { broker, .. } = found.cause {
        return Some(history.had_led(broker, history.end()));
    }

    for period in periods {
        let fits = found.periods.iter().all(|part| {
            period.start <= part.start && period.end.is_none_or(|end| part.start <= end)
        });
        // A cause that ended must have applied by then, even if its outage goes on.
        let end = period
            .end
            .or(found.periods.last().and_then(|last| last.end));
        if fits
            && applied_in(
                &Window::new(history, Period { end, ..*period }),
                &found.cause,
            )?
        {
            return Some(true);
        }
    }
    Some(false)
}

/// There is no wildcard, so that a new variant must get a check or a reason.
fn applied_in(window: &Window<'_>, cause: &WaitReason) -> Option<bool> {
    let history = window.history;
    Some(match *cause {
        // The leader and its election.
        WaitReason::LeaderSession { ref brokers, dead } => brokers.iter().all(|broker| {
            window.waited_for_session(broker)
                && window.led_while(broker, |next| {
                    !dead || history.was_unregistered(broker, next)
                })
        }),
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
WaitReason::NoSuccessor(broker) => window.waited_for_session(broker) && window.led_while(broker, |next| {
    let followers = history.partition_at(next).isr.without(broker);
    followers.iter().all(|id| history.had_fault(id, next) || history.was_unregistered(id, next))
}),
        WaitReason::Handover { from, to } => history.elections_of(to).any(|change| {
            // The window must be a few round trips from the election, or from a later misdirected send.
            let reach = 10 * history.run.scenario.settings.link_latency.0;
            let sends = history.since(change.event.id).iter().filter(|event| {
                matches!(event.kind, EventKind::ProduceSent { to, .. } if to == from)
            });
            let is_near = sends.chain([change.event]).any(|met| {
                window.events.iter().any(|event| event.at.0.abs_diff(met.at.0) <= reach)
            });
            change.is_planned_election() && change.before.leader == Some(from) && is_near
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
        WaitReason::NewDisk(broker) => window.events.iter().any(|event| {
            event.kind == EventKind::BrokerUnfenced { broker, skipped_for_new_disk: true }
                && history.partition_at(event.id).leader.is_none()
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
            removed,
        } => brokers.iter().all(|broker| {
            let was_down = || window.at_some_point(|_, next| history.was_down_at(broker, next));
            let has_fault = match fault {
                FollowerFault::Down => was_down(),
                FollowerFault::Slow | FollowerFault::Unreachable => true,
            };
            window.was_follower(broker)
                && has_fault
                && (!removed || window.left_isr(broker))
        }),
        WaitReason::SlowAck(ref slow) => {
            slow.needs >= slow.limit.value
                && slow.followers.iter().all(|id| window.was_follower(id))
        }
        WaitReason::TooFarBehind(ref brokers) => {
            window.has_rule(Rule::LagMessages) && brokers.iter().all(|id| window.left_isr(id))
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
        WaitReason::WrongLeader { broker, timed_out } => {
            window.was_not_leader(broker)
                && (!timed_out || window.has_rule(Rule::ProducerRequestTimeout))
        }
        WaitReason::FailedLeader { broker } => {
            let has_failed = |next| {
                history.was_unresponsive(broker, next)
                    || history.was_link_blocked(Node::Controller, broker, next)
            };
            window.led_while(broker, has_failed) && window.was_not_leader(broker)
        }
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
        WaitReason::ConsumerUnanswered {
            timed_out: true, ..
        } => window.has_rule(Rule::ConsumerRequestTimeout),
        WaitReason::ConsumerStopped { .. } => {
            window.has(|kind| matches!(kind, EventKind::ConsumerStopped { .. }))
        }
        WaitReason::ConnectionQueue(leader) => window.has(
            |kind| matches!(*kind, EventKind::ProduceQueued { broker, .. } if broker == leader),
        ),
        WaitReason::Transaction {
            timed_out: true, ..
        } => window.has_rule(Rule::TransactionTimeout),

        // These restate the core's blocker or a client's own state, and infer no fault of a broker.
        WaitReason::Transaction { .. }
        | WaitReason::HangingTransaction { .. }
        | WaitReason::PreviousTransaction(_)
        | WaitReason::FollowerHw(_)
        | WaitReason::ConsumerAtStalledFollower(_)
        | WaitReason::ConsumerUnanswered { .. }
        | WaitReason::ConsumerEpochAhead
        | WaitReason::ConsumerFetchWait
        | WaitReason::NextFetch
        | WaitReason::SequenceGap
        | WaitReason::RetryBackoff
        | WaitReason::Network
        | WaitReason::ProducerQueue => return None,
        // `is_supported` checks this one.
        WaitReason::MarkerLost { .. } => return None,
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

    /// Whether the broker's session expired, kept its next process from registering, or had run out
    /// unnoticed when that process registered.
    fn waited_for_session(&self, id: BrokerId) -> bool {
        self.events.iter().any(|event| match event.kind {
            EventKind::BrokerFenced {
                broker,
                session_expired: true,
            }
            | EventKind::RegistrationRefused { broker, .. } => broker == id,
            EventKind::BrokerRegistered { broker, .. } if broker == id => {
                let could_register_at_once = self.history.latest(event.id, |kind| match *kind {
                    EventKind::BrokerFenced { broker, .. }
                    | EventKind::ControlledShutdownBegan { broker }
                        if broker == id =>
                    {
                        Some(true)
                    }
                    EventKind::BrokerRegistered { broker, .. }
                    | EventKind::BrokerUnfenced { broker, .. }
                        if broker == id =>
                    {
                        Some(false)
                    }
                    _ => None,
                });
                could_register_at_once != Some(true)
            }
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

    fn left_isr(&self, broker: BrokerId) -> bool {
        self.had_isr(|isr| isr.contains(broker))
            && self.at_some_point(|partition, _| !partition.isr.contains(broker))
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

    /// Whether all that `repair` names is broken when the run ends, and its brokers are just enough
    /// for min ISR.
    pub fn must_recover(&self, repair: &Repair) -> bool {
        let end = self.end();
        let partition = self.partition_at(end);
        let min = self.run.last().cluster().controller.effective_min_isr();
        let named = repair.all_of.union(&repair.some_of);
        let repaired = partition.replicas.len() - repair.some_of.len() + repair.needed;
        let is_only_cut_off = |id| {
            repair.links.iter().any(|(own, _)| *own == id)
                && !self.was_down_at(id, end)
                && !self.run.last().simulation.is_unresponsive(id)
                && !self.was_paused(id, end)
        };
        let is_producer_cut_off = |leader| self.was_link_blocked(Node::Producer, leader, end);

        named
            .iter()
            .all(|id| self.had_fault(id, end) || self.was_fenced(id, end))
            && (repaired == min as usize || repair.all_of.len() + repair.needed == 0)
            && repair
                .links
                .iter()
                .all(|&(id, peer)| self.was_link_blocked(peer, id, end))
            && repair.healthy.iter().all(is_only_cut_off)
            && repair.min.is_none_or(|stated| stated == min)
            && (!repair.controller || self.was_controller_down(end))
            && (!repair.producer_link || partition.leader.is_some_and(is_producer_cut_off))
    }

    fn had_fault(&self, id: BrokerId, next: EventId) -> bool {
        let leader = self.partition_at(next).leader.map(Node::Broker);
        let mut peers = leader.into_iter().chain([Node::Controller]);
        let is_shutting_down = self.latest(next, |kind| match *kind {
            EventKind::ControlledShutdownBegan { broker } if broker == id => Some(true),
            EventKind::BrokerStopped { broker, .. } if broker == id => Some(false),
            _ => None,
        });
        self.was_down_at(id, next)
            || is_shutting_down == Some(true)
            || self.was_unresponsive(id, next)
            || self.was_paused(id, next)
            || peers.any(|peer| self.was_link_blocked(peer, id, next))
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

#[cfg(test)]
mod tests {
    use highwater_core::scenario::parse;
    use highwater_core::sim;
    use highwater_summary::Analysis;

    use super::*;

    #[test]
    fn the_cause_of_one_outage_does_not_explain_another() {
        let script = "at 1s kill 1\nat 15s start 1\nat 20s kill 2\nat 40s produce\n";
        let run = sim::run(&parse(script).unwrap());
        let history = History::new(&run);
        let outages = Analysis::of(&run).summary.outages.reads;
        assert_eq!(outages.len(), 2);

        for own in &outages {
            for other in &outages {
                let result = is_supported(&history, &own.causes[0], &[other.period]);
                assert_eq!(result, Some(own == other), "{own:?} in {other:?}");
            }
        }
    }
}
