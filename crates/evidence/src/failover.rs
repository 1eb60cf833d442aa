//! Compares write and read outages on Kafka and in the model when one of three combined
//! broker/controller nodes fails.

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Context, Result};
use highwater_checker::SettingOverrides;
use highwater_checker::what_if::SimulatedRun;
use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::Script;
use serde::Deserialize;

use crate::files;

/// The output of `cargo xtask record --failover`, relative to the repository root.
pub const FILE: &str = "crates/evidence/failover.json";

/// How far the model's outage length may be from the median measured on Kafka, as a percentage of
/// that median.
pub const TOLERANCE_PERCENT: u64 = 20;
/// The difference that is always allowed, even if an outage is so short that [`TOLERANCE_PERCENT`]
/// would allow less.
pub const ABSOLUTE_TOLERANCE: Millis = Millis(1_500);

/// The failover measurements taken on one real Kafka cluster. Times are in milliseconds.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FailoverRecording {
    /// The Kafka release that was measured.
    pub kafka: String,
    /// The number of processor cores of the machine that ran the cluster.
    pub cores: u32,
    /// The machine's highest one-minute load average, sampled after each measurement.
    pub load: u32,
    /// The topic's `min.insync.replicas`.
    pub min_isr: u32,
    /// The time between the producer's sends, in ms.
    pub send_interval: u64,
    /// The measurements, in the order in which they were taken.
    #[serde(rename = "takes")]
    pub measurements: Vec<Measurement>,
}

/// The result of failing one node once on the real cluster. Times are in milliseconds.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Measurement {
    pub fault: NodeFault,
    /// Whether the failed node was the partition's leader.
    pub leader: bool,
    /// Whether the failed node was the active controller.
    pub active: bool,
    /// The longest time in which the producer received no acknowledgement, in ms.
    pub writes: u64,
    /// The longest time in which the consumer received no record, in ms.
    pub reads: u64,
    /// The number of sends that failed.
    pub failed: u32,
    /// Whether another voter became the active controller.
    pub election: bool,
}

/// A failure of one node. Each variant is named after the script step that causes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum NodeFault {
    /// The node shuts down cleanly and is started again.
    Stop,
    /// The process dies.
    Kill,
    /// No message reaches or leaves the node.
    Blackhole,
    /// The process is suspended.
    Freeze,
    /// The broker keeps its session but no longer fetches.
    PauseFetch,
}

impl NodeFault {
    fn script_keyword(self) -> &'static str {
        match self {
            NodeFault::Stop => "stop",
            NodeFault::Kill => "kill",
            NodeFault::Blackhole => "blackhole",
            NodeFault::Freeze => "freeze",
            NodeFault::PauseFetch => "pause-fetch",
        }
    }
}

/// The outage lengths for one kind of node failure: every measurement on Kafka, and the model's
/// result.
#[derive(Debug)]
pub struct FailoverCase {
    pub fault: NodeFault,
    /// Whether the failed node is the partition's leader.
    pub leader: bool,
    /// Whether the failed node is the active controller.
    pub active: bool,
    /// How long writes stopped.
    pub writes: OutageDurations,
    /// How long reads stopped.
    pub reads: OutageDurations,
    pub difference: Option<KnownDifference>,
}

/// A known reason for the model's outage length to differ from Kafka's median.
#[derive(Clone, Copy, Debug)]
pub enum KnownDifference {
    /// Kafka's clients pause briefly when a controlled shutdown moves the leadership. The model's
    /// clients do not.
    Handover,
    /// The outage's length depends on when the leader's periodic check for lagging followers runs.
    /// The model's check runs at almost the worst moment, so the model's outage is close to
    /// `longest`.
    LagCheck {
        /// The outage's length if a check runs just after the follower has exceeded
        /// `replica.lag.time.max.ms`.
        shortest: Millis,
        /// The outage's length if a check runs just before the follower exceeds
        /// `replica.lag.time.max.ms`.
        longest: Millis,
    },
}

/// The length of a write or read outage, on Kafka and in the model.
#[derive(Debug)]
pub struct OutageDurations {
    /// The outage lengths measured on Kafka, shortest first. There is at least one.
    pub kafka: Vec<Millis>,
    /// The longest outage in the simulation that the What if page also runs. If a single record
    /// waited clearly longer, this is that record's wait.
    pub model: Millis,
}

impl OutageDurations {
    fn new(kafka: impl Iterator<Item = u64>, model: Millis) -> OutageDurations {
        let mut kafka: Vec<_> = kafka.map(Millis).collect();
        kafka.sort();
        OutageDurations { kafka, model }
    }

    /// The median of the outage lengths on Kafka. For an even count, it is the larger of the two
    /// middle values.
    pub fn median(&self) -> Millis {
        self.kafka[self.kafka.len() / 2]
    }

    /// Whether the model's outage length is within [`ABSOLUTE_TOLERANCE`] or [`TOLERANCE_PERCENT`]
    /// of Kafka's median.
    pub fn is_within_tolerance(&self) -> bool {
        let median = self.median().0;
        self.model.0.abs_diff(median) <= ABSOLUTE_TOLERANCE.0.max(median * TOLERANCE_PERCENT / 100)
    }
}

impl FailoverRecording {
    /// Reads [`FILE`] from the repository at `root`.
    pub fn load(root: &Path) -> Result<FailoverRecording> {
        files::json(&root.join(FILE))
    }

    /// Builds a script without steps for the measured cluster. `voters` is the controller quorum,
    /// such as `1:active,2,3`.
    pub fn cluster_script(&self, voters: &str) -> Result<Script> {
        let query = SettingOverrides::from_iter([
            ("kafka.version", self.kafka.as_str()),
            ("defaults", "kafka"),
            ("min.insync.replicas", &self.min_isr.to_string()),
            ("voters", voters),
        ]);
        Ok(query.cluster()?)
    }

    /// Groups the measurements by `fault`, `leader` and `active`, and simulates each combination in
    /// the model.
    pub fn cases(&self) -> Result<Vec<FailoverCase>> {
        let mut groups = BTreeMap::<_, Vec<Measurement>>::new();
        for measurement in &self.measurements {
            let leader_first = (measurement.fault, !measurement.leader, measurement.active);
            groups.entry(leader_first).or_default().push(*measurement);
        }
        groups
            .values()
            .map(|measurements| self.simulate_case(measurements))
            .collect()
    }

    fn simulate_case(&self, measurements: &[Measurement]) -> Result<FailoverCase> {
        let Measurement {
            fault,
            leader,
            active,
            ..
        } = measurements[0];
        // Broker 1 leads the partition, and broker 2 is a follower.
        let (victim, voters) = match (leader, active) {
            (true, true) => (1, "1:active,2,3"),
            (true, false) => (1, "1,2,3:active"),
            (false, true) => (2, "1,2:active,3"),
            (false, false) => (2, "1,2,3:active"),
        };

        let step = format!("{} {victim}", fault.script_keyword());
        let cluster = self.cluster_script(voters)?;
        let lag = cluster.settings().replica_lag_time_max;
        let model = SimulatedRun::of_fault(&cluster, &step)
            .with_context(|| format!("the model cannot run `{step}`"))?
            .answer;

        Ok(FailoverCase {
            fault,
            leader,
            active,
            writes: OutageDurations::new(
                measurements.iter().map(|measurement| measurement.writes),
                model.writes.delay(),
            ),
            reads: OutageDurations::new(
                measurements.iter().map(|measurement| measurement.reads),
                model.reads.delay(),
            ),
            difference: match fault {
                NodeFault::Stop => Some(KnownDifference::Handover),
                NodeFault::PauseFetch => Some(KnownDifference::LagCheck {
                    shortest: lag,
                    longest: lag.plus(cluster.settings().lag_check_period()),
                }),
                NodeFault::Kill | NodeFault::Blackhole | NodeFault::Freeze => None,
            },
        })
    }
}
