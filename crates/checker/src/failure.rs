//! The combinations of faults that settings are checked against.

use highwater_core::check::{Budget, Fault};
use serde::{Deserialize, Serialize};

/// A combination of faults that settings are checked against.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Failure {
    /// One broker process dies; its log survives.
    OneCrash,
    /// One running broker loses its session with the controller.
    NetworkPartition,
    /// Two crashes, overlapping or not.
    TwoCrashes,
    /// One broker dies and loses the unflushed end of its log.
    PowerLoss,
    /// Two crashes and one power loss.
    CrashesAndPowerLoss,
}

impl Failure {
    /// Every failure, the most common first.
    pub const ALL: [Failure; 5] = [
        Failure::OneCrash,
        Failure::NetworkPartition,
        Failure::TwoCrashes,
        Failure::PowerLoss,
        Failure::CrashesAndPowerLoss,
    ];

    /// The faults that the search may inject.
    pub fn budget(self) -> Budget {
        let none = Budget::NONE;
        match self {
            Failure::OneCrash => none.with(Fault::Crash, 1),
            Failure::NetworkPartition => none.with(Fault::Fence, 1),
            Failure::TwoCrashes => none.with(Fault::Crash, 2),
            Failure::PowerLoss => none.with(Fault::PowerLoss, 1),
            Failure::CrashesAndPowerLoss => none.with(Fault::Crash, 2).with(Fault::PowerLoss, 1),
        }
    }
}
