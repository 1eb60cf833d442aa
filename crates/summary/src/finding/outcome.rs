//! The outcome of a run's records.

use std::ops::Range;

use highwater_core::kafka::ids::Offset;
use highwater_core::sim::verdict::CutOff;

use super::Records;
use crate::answer::Data;

/// Which records survived or were lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OutcomeFinding {
    /// The outcome for the records, such as duplication. Never [`Data::Lost`], which
    /// [`OutcomeFinding::Lost`] and its siblings cover.
    Data(Data),
    /// All acknowledged records are in the log; this is their count.
    Survived(usize),
    /// Some records are not in the final log, but each was either deleted by retention or never
    /// acknowledged.
    NoAcknowledgedLoss,
    /// All records sent with `acks=0` are in the log.
    UnconfirmedInLog,
    /// These records were sent with `acks=0` and are not in the log.
    UnconfirmedMissing(Records),
    /// Acknowledged records were lost.
    Lost(Records),
    /// Records that were readable, but never acknowledged, were lost.
    LostVisible(Records),
    /// Records that were already committed in the script's `start` section were lost.
    LostInitial(Vec<Range<Offset>>),
    /// A simulation limit ended the run early.
    HitLimit(CutOff),
}
