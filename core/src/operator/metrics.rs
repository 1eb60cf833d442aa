//! Computes JMX metrics and their values at a point in a run (`docs/kafka-rules.md`, section 10.4).

mod counted;

use super::line::Origin;
use super::topic::Topic;
use crate::kafka::broker::Broker;
use crate::kafka::cluster::Cluster;
use crate::kafka::context::Context;
use crate::kafka::event::Event;
use crate::kafka::ids::BrokerId;
use crate::kafka::rules::{ControllerKind, Version};
use crate::sim::{MessageRecord, Simulation};
use counted::Counts;

/// A metric and its value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Metric {
    /// The process that reports the metric.
    pub origin: Origin,
    /// The JMX MBean's name, then a colon and the name of the MBean attribute:
    /// `kafka.server:type=…,name=…:Value`.
    pub name: String,
    /// The metric's value. For a rate metric (a meter), this is the total count since the process
    /// started.
    pub value: u64,
}

/// A metric whose value changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moved {
    /// The process that reports the metric.
    pub origin: Origin,
    /// The metric's JMX name, in the same form as [`Metric::name`].
    pub name: String,
    /// The earlier value, or `None` if the metric did not exist.
    pub before: Option<u64>,
    /// The later value, or `None` if the metric no longer exists.
    pub after: Option<u64>,
}

/// The current metrics of every running process. `events` must end at the simulation's current
/// time; `messages` may cover the whole run.
pub fn metrics(
    simulation: &Simulation,
    events: &[Event],
    messages: &[MessageRecord],
    topic: &Topic,
) -> Vec<Metric> {
    let cluster = &simulation.cluster;
    let context = simulation.context();
    let counts = Counts::of(events, messages);

    let mut list = MetricList {
        origin: Origin::Controller,
        metrics: Vec::new(),
    };
    let kraft = cluster.settings.rules.controller == ControllerKind::KRaft;
    if cluster.controller.running && kraft {
        add_controller_metrics(cluster, &counts, &mut list);
    }
    for broker in cluster.brokers.iter().filter(|broker| broker.is_up()) {
        list.origin = Origin::Broker(broker.id);
        add_broker_gauges(broker, &context, topic, &mut list);
        add_broker_counters(broker.id, &counts, topic, &mut list);
    }

    list.metrics
        .retain(|metric| exists_in(cluster.settings.release.version, &metric.name));
    list.metrics
}

/// Whether a release has the metric (`ReplicaManager`, `Partition`).
fn exists_in(version: Version, name: &str) -> bool {
    let added = [
        ("name=FailedIsrUpdates", Version::V0_11),
        ("name=LastStableOffsetLag", Version::V0_11),
        ("name=UnderMinIsr", Version::V1_0),
        ("name=AtMinIsr", Version::V2_3),
    ];
    added
        .iter()
        .all(|(part, since)| version >= *since || !name.contains(part))
}

/// The metrics that changed, appeared or disappeared between `before` and `after`.
pub fn moved(before: &[Metric], after: &[Metric]) -> Vec<Moved> {
    let value = |list: &[Metric], like: &Metric| {
        let same = |metric: &&Metric| metric.origin == like.origin && metric.name == like.name;
        list.iter().find(same).map(|metric| metric.value)
    };
    let gone = before.iter().filter(|m| value(after, m).is_none());
    let mut all: Vec<&Metric> = after.iter().chain(gone).collect();
    all.sort_by_key(|metric| metric.origin);

    all.into_iter()
        .map(|metric| Moved {
            origin: metric.origin,
            name: metric.name.clone(),
            before: value(before, metric),
            after: value(after, metric),
        })
        .filter(|moved| moved.before != moved.after)
        .collect()
}

/// A list of metrics being built. Each added metric is assigned to the process in `origin`.
struct MetricList {
    origin: Origin,
    metrics: Vec<Metric>,
}

impl MetricList {
    fn value(&mut self, bean: &str, value: u64) {
        self.add(bean, "Value", value);
    }

    fn count(&mut self, bean: &str, value: u64) {
        self.add(bean, "Count", value);
    }

    fn add(&mut self, bean: &str, attribute: &str, value: u64) {
        self.metrics.push(Metric {
            origin: self.origin,
            name: format!("{bean}:{attribute}"),
            value,
        });
    }
}

fn add_controller_metrics(cluster: &Cluster, counts: &Counts, list: &mut MetricList) {
    let controller = &cluster.controller;
    let partition = &controller.partition;
    let registered = || controller.brokers.values();
    let offline = u64::from(partition.leader.is_none());
    let unpreferred = u64::from(partition.leader != partition.replicas.first().copied());
    let gauges = [
        ("ActiveControllerCount", 1),
        (
            "ActiveBrokerCount",
            registered().filter(|r| !r.fenced).count() as u64,
        ),
        (
            "FencedBrokerCount",
            registered().filter(|r| r.fenced).count() as u64,
        ),
        ("OfflinePartitionsCount", offline),
        ("PreferredReplicaImbalanceCount", unpreferred),
    ];
    for (name, value) in gauges {
        list.value(
            &format!("kafka.controller:type=KafkaController,name={name}"),
            value,
        );
    }

    let version = cluster.settings.release.version;
    if version >= Version::V4_1 {
        let leaving = registered().filter(|r| r.in_controlled_shutdown && !r.fenced);
        let name = "kafka.controller:type=KafkaController,name=ControlledShutdownBrokerCount";
        list.value(name, leaving.count() as u64);
    }

    let stats = |name: &str| format!("kafka.controller:type=ControllerStats,name={name}");
    list.count(&stats("UncleanLeaderElectionsPerSec"), counts.unclean);
    if version >= Version::V4_1 {
        list.count(
            &stats("ElectionFromEligibleLeaderReplicasPerSec"),
            counts.from_elr,
        );
    }
    list.count(
        "kafka.network:type=RequestMetrics,name=RequestsPerSec,request=AlterPartition,version=3",
        counts.alter_partition,
    );
}

fn add_broker_gauges(broker: &Broker, context: &Context<'_>, topic: &Topic, list: &mut MetricList) {
    let leader = broker.leader();
    let isr = broker.committed_isr().len() as u64;
    let replicas = leader.map_or(0, |leader| leader.replicas.len() as u64);

    let under_replicated = u64::from(broker.is_under_replicated());
    let under_min_isr = u64::from(broker.is_under_min_isr(context));
    let at_min_isr = u64::from(broker.is_at_min_isr(context));

    let has_role = leader.is_some() || broker.follower().is_some();
    let manager = [
        ("UnderReplicatedPartitions", under_replicated),
        ("UnderMinIsrPartitionCount", under_min_isr),
        ("AtMinIsrPartitionCount", at_min_isr),
        ("LeaderCount", u64::from(leader.is_some())),
        ("PartitionCount", u64::from(has_role)),
    ];
    for (name, value) in manager {
        list.value(
            &format!("kafka.server:type=ReplicaManager,name={name}"),
            value,
        );
    }

    let lso_lag = broker.hw().since(broker.log.lso());
    let partition = [
        ("UnderReplicated", under_replicated),
        ("UnderMinIsr", under_min_isr),
        ("AtMinIsr", at_min_isr),
        ("InSyncReplicasCount", isr),
        ("ReplicasCount", replicas),
        (
            "LastStableOffsetLag",
            if leader.is_some() { lso_lag } else { 0 },
        ),
    ];
    for (name, value) in partition {
        let bean = format!(
            "kafka.cluster:type=Partition,name={name},topic={},partition=0",
            topic.name
        );
        list.value(&bean, value);
    }

    let parked = leader.map_or(0, |leader| leader.parked.len() as u64);
    let fetches = broker.parked_fetches.len() as u64;
    for (operation, size) in [("Produce", parked), ("Fetch", fetches)] {
        let bean = format!(
            "kafka.server:type=DelayedOperationPurgatory,name=PurgatorySize,delayedOperation={operation}"
        );
        list.value(&bean, size);
    }
}

fn add_broker_counters(broker: BrokerId, counts: &Counts, topic: &Topic, list: &mut MetricList) {
    let counted = counts.of_broker(broker);
    let manager = [
        ("IsrShrinksPerSec", counted.isr.shrinks),
        ("IsrExpandsPerSec", counted.isr.expands),
        ("FailedIsrUpdatesPerSec", counted.isr.failures),
    ];
    for (name, value) in manager {
        list.count(
            &format!("kafka.server:type=ReplicaManager,name={name}"),
            value,
        );
    }

    list.count(
        "kafka.server:type=DelayedProduceMetrics,name=ExpiresPerSec",
        counted.produce_expired,
    );
    for (fetcher, value) in [
        ("follower", counted.follower_fetch_expired),
        ("consumer", counted.consumer_fetch_expired),
    ] {
        let bean = format!(
            "kafka.server:type=DelayedFetchMetrics,name=ExpiresPerSec,fetcherType={fetcher}"
        );
        list.count(&bean, value);
    }

    if let Some((leader, lag)) = counted.lag {
        let bean = format!(
            "kafka.server:type=FetcherLagMetrics,name=ConsumerLag,clientId=ReplicaFetcherThread-0-{leader},topic={},\
             partition=0",
            topic.name
        );
        list.value(&bean, lag);
        list.value(
            "kafka.server:type=ReplicaFetcherManager,name=MaxLag,clientId=Replica",
            lag,
        );
    }
}
