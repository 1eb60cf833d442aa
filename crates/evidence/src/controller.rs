//! Sequences of operations on the KRaft controller, with their outcomes on Kafka's own classes.
//!
//! `cargo xtask record --controller` runs new sequences on Kafka, and writes the sample that the
//! tests and the evidence page replay without Java.

mod model;

use std::collections::BTreeMap;
use std::fmt;
use std::path::Path;

use anyhow::Result;
use serde::{Deserialize, Serialize};

use crate::files;
use crate::measured::SuiteResults;
pub use model::Model;

/// The release whose classes the sequences run on. Their signatures change between releases.
pub const KAFKA: &str = "4.4.0";
/// The checked-in sample, relative to the repository root.
pub const SAMPLE: &str = "crates/evidence/controller.json";

/// A cluster of unfenced brokers, numbered from 1, with one new partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Setup {
    pub brokers: u32,
    pub replicas: Vec<u32>,
    pub min_isr: u32,
    pub elr: bool,
    pub unclean: bool,
}

/// A request or a timer of the controller. Epochs are relative to the current ones, so that a
/// sequence keeps its meaning when an operation is removed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "op", rename_all = "snake_case")]
pub enum Operation {
    /// A broker that has begun to shut down never takes that back, whatever `wish` says.
    Heartbeat {
        broker: u32,
        wish: Wish,
    },
    /// More than a session passes, in which only `broker` sends no heartbeat. Kafka would expire
    /// several sessions in the order of a hash table.
    Silence {
        broker: u32,
    },
    Register {
        broker: u32,
        process: Process,
        clean: bool,
    },
    AlterPartition {
        isr: Vec<u32>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        oddity: Option<Oddity>,
    },
    Elect {
        unclean: bool,
    },
    ElectPeriodically {
        unclean: bool,
    },
    SetMinIsr {
        value: u32,
    },
    SetUnclean {
        value: bool,
    },
    Reassign {
        replicas: Vec<u32>,
    },
    CancelReassignment,
    /// Another controller becomes active.
    Failover,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Wish {
    Run,
    /// To run, although the broker has not read any metadata yet.
    RunBehind,
    /// To run, with the wrong broker epoch.
    RunStale,
    Fence,
    ShutDown,
}

/// The process that registers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Process {
    /// The one that is registered already.
    Same,
    /// A new one, at once.
    Early,
    /// A new one, after the old session has run out but before the controller has noticed.
    Late,
}

/// The way in which an AlterPartition request differs from an up-to-date leader's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Oddity {
    OlderLeaderEpoch,
    NewerLeaderEpoch,
    OlderPartitionEpoch,
    NewerPartitionEpoch,
    FromBrokerOne,
    StaleSender,
    StaleFollowers,
    NoBrokerEpochs,
    Recovering,
}

/// The response to an operation and the controller's state after it, by name.
pub type State = BTreeMap<String, String>;

/// Operations, and the values that each changed on Kafka.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sequence {
    pub setup: Setup,
    pub steps: Vec<(Operation, State)>,
}

impl Sequence {
    /// Pairs `operations` with the whole state after each, of which it keeps only the changes.
    pub fn new(setup: Setup, operations: Vec<Operation>, states: Vec<State>) -> Sequence {
        let mut before = State::new();
        let changes = states.into_iter().map(|state| {
            let mut changed = state.clone();
            changed.retain(|name, value| before.get(name) != Some(value));
            before = state;
            changed
        });
        let steps = operations.into_iter().zip(changes).collect();
        Sequence { setup, steps }
    }

    /// Replays the sequence in the model. Returns the number of values that it compared.
    pub fn replay(&self) -> Result<u64, Difference> {
        let mut model = Model::new(&self.setup);
        let mut kafka = State::new();
        let mut values = 0;
        for (step, (operation, changes)) in self.steps.iter().enumerate() {
            kafka.extend(changes.clone());
            let model = model.perform(operation);
            if model != kafka {
                return Err(Difference { step, kafka, model });
            }
            values += kafka.len() as u64;
        }
        Ok(values)
    }
}

/// The first step after which the model's state is not Kafka's.
#[derive(Debug)]
pub struct Difference {
    pub step: usize,
    kafka: State,
    model: State,
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "After operation {}:", self.step + 1)?;
        for (name, kafka) in &self.kafka {
            let model = self.model.get(name).map_or("missing", String::as_str);
            if model != kafka {
                write!(
                    f,
                    "\n  {name} is [{kafka}] on Kafka, [{model}] in the model"
                )?;
            }
        }
        Ok(())
    }
}

/// Reads the sample of the repository at `root`.
pub fn sample(root: &Path) -> Result<Vec<Sequence>> {
    files::json(&root.join(SAMPLE))
}

/// Replays `sequences` and counts the results.
pub fn results(sequences: &[Sequence]) -> SuiteResults {
    let passed: Vec<u64> = sequences.iter().flat_map(Sequence::replay).collect();
    SuiteResults {
        count: sequences.len() as u64,
        passed: passed.len() as u64,
        failed: (sequences.len() - passed.len()) as u64,
        values: passed.iter().sum(),
        kafka: vec![KAFKA.to_owned()],
        ..SuiteResults::default()
    }
}
