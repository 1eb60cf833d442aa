//! Records what blocks writes and reads during a run, so that outages can be measured without a
//! replay.

use super::blocker::{Blocker, FOREVER};
use super::simulation::Simulation;
use super::transaction_state::{Transaction, Transactions};
use crate::kafka::broker::{Broker, Process};
use crate::kafka::cluster::Cluster;
use crate::kafka::ids::{BrokerId, Millis, Offset};
use crate::kafka::leader::Leader;
use crate::kafka::release::Feature;
use crate::kafka::settings::{Acks, Isolation};

/// A value over time. Only its changes are stored, and only the last one in each millisecond.
#[derive(Clone, Debug)]
pub(super) struct Series<T>(Vec<(Millis, T)>);

impl<T> Default for Series<T> {
    fn default() -> Self {
        Series(Vec::new())
    }
}

impl<T: PartialEq> Series<T> {
    fn set(&mut self, now: Millis, value: T) {
        self.0.pop_if(|(since, _)| *since == now);
        if self.0.last().is_none_or(|(_, last)| *last != value) {
            self.0.push((now, value));
        }
    }

    fn into_last(mut self) -> Option<T> {
        self.0.pop().map(|(_, value)| value)
    }

    /// Returns each value that applies between `from` and `to`, with the time at which it stops
    /// applying.
    pub fn between(&self, from: Millis, to: Millis) -> impl Iterator<Item = (&T, Millis)> {
        let first = self.0.partition_point(|(since, _)| *since <= from);
        (first.saturating_sub(1)..self.0.len())
            .take_while(move |&index| self.0[index].0.max(from) < to)
            .map(move |index| {
                let next = self.0.get(index + 1).map_or(FOREVER, |(since, _)| *since);
                (&self.0[index].1, next.min(to))
            })
    }
}

/// Whether the partition can serve the producer.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Service {
    NoLeader(Blocker),
    Led {
        leader: BrokerId,
        /// Whether the producer's link to the leader works.
        reachable: bool,
        /// The blackholed broker that the producer is trying to connect to.
        connecting_to: Option<BrokerId>,
        below_min_isr: Option<Blocker>,
        /// For each transaction that waits for the previous one: its index in
        /// `Producer::identities`, and the previous one's number.
        waiting_transactions: Vec<(usize, u32)>,
    },
}

/// The history of everything that can block a write or a read.
#[derive(Clone, Debug, Default)]
pub(super) struct Conditions {
    pub service: Series<Service>,
    /// Why the leader's HW is below its LEO.
    pub hw: Series<Option<Blocker>>,
    /// Why the leader's LSO cannot advance.
    pub lso: Series<Option<Blocker>>,
    pub read_replica: Series<Option<ReadReplica>>,
}

/// The follower that the consumer reads from.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct ReadReplica {
    pub broker: BrokerId,
    /// The offset up to which the consumer may read from this follower: its HW, or its LSO under
    /// `read_committed`.
    pub readable: Offset,
    /// The offset at which the consumer's fetch is waiting. Set only before Kafka 3.3.2, where the
    /// fetch keeps waiting even after the follower's HW advances (KAFKA-14334).
    pub waiting_at: Option<Offset>,
}

impl Conditions {
    /// Adds the simulation's current state to each series.
    pub fn observe(&mut self, simulation: &Simulation) {
        let cluster = &simulation.cluster;
        let now = simulation.now;
        self.read_replica.set(now, read_replica(simulation));

        let (broker, leader) = match serving_leader(simulation) {
            Ok(serving) => serving,
            Err(blocker) => {
                let blocker = if cluster.controller.running {
                    blocker
                } else {
                    Blocker::ControllerDown
                };
                self.hw.set(now, Some(blocker.clone()));
                self.lso.set(now, Some(blocker.clone()));
                return self.service.set(now, Service::NoLeader(blocker));
            }
        };

        let context = simulation.context();
        let below_min_isr = min_isr_blocker(leader, broker.effective_min_isr(&context));

        if broker.hw() >= broker.leo() {
            self.hw.set(now, None);
        } else if below_min_isr.is_none() || !context.rules().hw_gated_by_min_isr {
            let (_, holders) = leader.hw_candidate(broker.leo(), &broker.metadata, &context);
            // If no follower holds the HW back, the HW advances when the leader next recomputes it.
            // Until then, keep the previous reason for the delay.
            if !holders.is_empty() || self.hw.0.is_empty() {
                self.hw.set(now, Some(Blocker::Followers(holders)));
            }
        } else {
            self.hw.set(now, below_min_isr.clone());
        }

        if cluster.settings.isolation == Isolation::ReadCommitted {
            let blocker = open_transaction(simulation, broker).map(|(open, offset)| {
                Blocker::OpenTransaction {
                    transaction: open.number,
                    offset,
                }
            });
            self.lso.set(now, blocker);
        }

        let reachable = cluster.producer.reachability.responds(broker.id);
        self.service.set(
            now,
            Service::Led {
                leader: broker.id,
                reachable,
                connecting_to: cluster.producer.connecting_to(),
                below_min_isr,
                waiting_transactions: simulation.transactions.waiting(),
            },
        );
    }
}

/// Returns [`Blocker::BelowMinIsr`] if the leader's committed ISR has fewer than `min` members.
fn min_isr_blocker(leader: &Leader, min: u32) -> Option<Blocker> {
    let isr = &leader.committed_isr;
    if isr.len() >= min as usize {
        return None;
    }

    Some(Blocker::BelowMinIsr {
        isr: isr.clone(),
        min,
        missing: leader
            .replicas
            .iter()
            .copied()
            .filter(|id| !isr.contains(*id))
            .collect(),
    })
}

/// The reason that a send with `acks` could get no ack now, if the partition or the producer's link
/// has one.
pub(super) fn write_blocker(simulation: &Simulation, acks: Acks) -> Option<Blocker> {
    let mut now = Conditions::default();
    now.observe(simulation);
    match now.service.into_last()? {
        Service::NoLeader(blocker) => Some(blocker),
        Service::Led {
            leader,
            reachable: false,
            ..
        } => Some(Blocker::Unreachable(leader)),
        _ if acks != Acks::All => None,
        Service::Led { below_min_isr, .. } => below_min_isr.or(now.hw.into_last()?),
    }
}

/// The leader in the metadata that clients receive. This can differ from the stored leader id,
/// because ZooKeeper can keep the id of a broker whose session has ended (KAFKA-3143).
pub(super) fn advertised_leader(cluster: &Cluster) -> Option<&Broker> {
    let broker = cluster.broker(cluster.controller.partition.leader?)?;
    let is_gone = broker.leader().is_none()
        && cluster
            .controller
            .brokers
            .get(&broker.id)
            .is_none_or(|known| known.fenced);
    (!is_gone).then_some(broker)
}

/// Returns the leader that the controller chose, or the reason that it cannot serve clients. The
/// broker need not know the latest leader epoch, because an epoch bump alone does not interrupt
/// service.
pub(super) fn serving_leader(simulation: &Simulation) -> Result<(&Broker, &Leader), Blocker> {
    let cluster = &simulation.cluster;
    let partition = &cluster.controller.partition;
    let Some(broker) = advertised_leader(cluster) else {
        let eligible = if partition.isr.is_empty() && partition.elr.is_empty() {
            partition.last_known_elr.iter().copied().collect()
        } else {
            partition.candidates()
        };
        return Err(Blocker::NoEligibleLeader(eligible));
    };

    let id = broker.id;
    if matches!(broker.process, Process::Down | Process::Registering) {
        return Err(Blocker::LeaderDown(id));
    }
    if !cluster.producer.reachability.responds(id) && !cluster.consumer.reachability.responds(id) {
        return Err(Blocker::LeaderUnresponsive(id));
    }
    Ok((broker, broker.leader().ok_or(Blocker::LeaderChange(id))?))
}

/// The open transaction that keeps a leader's LSO from advancing, and that transaction's first
/// offset.
pub(super) fn open_transaction<'a>(
    simulation: &'a Simulation,
    leader: &Broker,
) -> Option<(&'a Transaction, Offset)> {
    let offset = leader.log.first_unstable()?;
    let Transactions {
        all, active_from, ..
    } = &simulation.transactions;
    let batch = leader.log.batch_at(offset);
    let owner = batch.and_then(|batch| all.get(simulation.transaction_index_of(batch)?));
    // Retention may have deleted the transaction's first batch.
    Some((owner.or(all.get(*active_from)).or(all.last())?, offset))
}

fn read_replica(simulation: &Simulation) -> Option<ReadReplica> {
    let cluster = &simulation.cluster;
    let settings = &cluster.settings;
    let pinned = settings.consumer_reads_from.filter(|id| {
        settings.rules.follower_reads && cluster.broker(*id).is_some_and(Broker::is_up)
    });
    let id = pinned.or(cluster.consumer.preferred.map(|(id, _)| id))?;
    let follower = cluster
        .broker(id)
        .filter(|broker| broker.follower().is_some())?;

    let readable = match settings.isolation {
        Isolation::ReadUncommitted => follower.hw(),
        Isolation::ReadCommitted => follower.log.lso(),
    };
    let waiting = if settings.release.has(Feature::FollowerHwWakesConsumer) {
        None
    } else {
        // A fetch from an earlier position stays parked, but the consumer no longer waits for it.
        let mut parked = follower.parked_fetches.iter();
        parked.find(|it| it.fetch.fetch_offset == cluster.consumer.position)
    };
    Some(ReadReplica {
        broker: id,
        readable,
        waiting_at: waiting.map(|parked| parked.fetch.fetch_offset),
    })
}
