//! The result of comparing a recording of a real cluster with the simulator's model of it.

use crate::kafka::ids::{BrokerId, Millis};
use crate::scenario::trace::Observation;

/// The comparison of the model with a whole recording of a real cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// The time by which the replay shifted the leader's periodic check for lagging followers.
    pub isr_tick_phase: Millis,
    /// The comparison of the initial state, then one for each step of the recording.
    pub steps: Vec<StepReport>,
    pub(super) partition_records: usize,
    pub(super) expiry_order: Vec<BrokerId>,
}

/// The comparison of the model with the real cluster after one step of a recording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepReport {
    /// The step's index in the recording, or `None` for the initial state.
    pub step: Option<u64>,
    /// The simulated time at which the states were compared.
    pub at: Millis,
    /// The values that were compared, whether or not they changed in this step.
    pub values: Vec<ComparedValue>,
    /// The names of the values that were not compared, each with the reason.
    pub omitted: Vec<(String, Omission)>,
    /// Whether the real cluster's state was read after this step.
    pub observed: bool,
    /// The simulated cluster's whole state after this step.
    pub model: Observation,
}

/// One value as recorded on the real cluster and as computed by the model, both formatted as in
/// recordings.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
pub struct ComparedValue {
    /// The value's name, such as `leader`, `hw/2`, `acks/p1` or `result`.
    pub name: String,
    /// The value on the real cluster.
    pub recorded: String,
    /// The value in the simulation.
    pub model: String,
}

/// The reason why a value was not compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Omission {
    /// The next step followed too soon for the real cluster's state to be read.
    StepNotObserved,
    /// The value differed between repeated recordings, never settled, or could not be read.
    Unknown,
    /// The HW could not be recorded, because the broker's checkpoint file was not being updated.
    HwNotRecorded,
    /// There was no leader to ask for the `read_committed` end offset.
    NoLeaderToAsk,
    /// The value counts the fetches that a follower made before it stopped, and such counts are
    /// never compared.
    FetchCount,
    /// The value is a record in the controller's metadata log. Only the state after each step is
    /// compared, not that log.
    PartitionRecord,
}

/// A summary of a [`StepReport`].
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
pub struct StepComparison {
    /// The step's index in the recording, or `None` for the initial state.
    pub step: Option<u64>,
    /// The simulated time at which the states were compared.
    pub at: Millis,
    /// The number of values compared.
    pub compared: usize,
    /// The values that differ between the real cluster and the simulation.
    pub differences: Vec<ComparedValue>,
}

impl Report {
    /// Returns the order in which the replay fenced brokers whose sessions expired together, or
    /// `None` if it used the simulator's default (lowest id first).
    pub fn expiry_order(&self) -> Option<&[BrokerId]> {
        (!self.expiry_order.is_empty()).then_some(&self.expiry_order)
    }

    /// Counts the values that were compared.
    pub fn compared(&self) -> usize {
        self.steps.iter().map(|step| step.values.len()).sum()
    }

    /// Counts the compared values that differ.
    pub fn differing(&self) -> usize {
        self.steps.iter().flat_map(StepReport::differences).count()
    }

    /// Counts the values that were not compared.
    pub fn omitted(&self) -> usize {
        self.omissions().map(|(_, count)| count).sum()
    }

    /// Counts the values that were not compared, for each reason that occurs.
    pub fn omissions(&self) -> impl Iterator<Item = (Omission, usize)> {
        let count = |reason| match reason {
            Omission::PartitionRecord => self.partition_records,
            _ => {
                let omitted = self.steps.iter().flat_map(|step| &step.omitted);
                omitted.filter(|(_, why)| *why == reason).count()
            }
        };
        let counts = Omission::ALL
            .iter()
            .map(move |&reason| (reason, count(reason)));
        counts.filter(|(_, count)| *count > 0)
    }

    /// Counts the steps after which the cluster's state was not read.
    pub fn unobserved_steps(&self) -> usize {
        self.steps.iter().filter(|step| !step.observed).count()
    }

    /// Lists, for each step, where the simulation differs from the recorded cluster.
    pub fn comparisons(&self) -> Vec<StepComparison> {
        let summary = |step: &StepReport| StepComparison {
            step: step.step,
            at: step.at,
            compared: step.values.len(),
            differences: step.differences().cloned().collect(),
        };
        self.steps.iter().map(summary).collect()
    }
}

impl StepReport {
    /// Returns the compared values that differ.
    pub fn differences(&self) -> impl Iterator<Item = &ComparedValue> {
        self.values
            .iter()
            .filter(|value| value.recorded != value.model)
    }
}

impl Omission {
    /// Every reason for omitting a value.
    pub const ALL: &[Omission] = &[
        Omission::StepNotObserved,
        Omission::Unknown,
        Omission::HwNotRecorded,
        Omission::NoLeaderToAsk,
        Omission::FetchCount,
        Omission::PartitionRecord,
    ];

    /// Returns an English phrase for the values that are left out of the comparison for this
    /// reason.
    pub fn description(self) -> &'static str {
        match self {
            Omission::StepNotObserved => "values after a step at which the state was not read",
            Omission::Unknown => {
                "values that varied between takes, never settled or could not be read"
            }
            Omission::HwNotRecorded => {
                "HWs of a broker whose checkpoint file was not being updated"
            }
            Omission::NoLeaderToAsk => {
                "read_committed end offsets while there was no leader to ask"
            }
            Omission::FetchCount => "counts of the fetches after which a follower stopped",
            Omission::PartitionRecord => {
                "records in the controller's log; replay compares only the state after each step"
            }
        }
    }
}
