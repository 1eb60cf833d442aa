//! Passes each [`Finding`] about a run to the module that words its subject.

use highwater_summary::Finding;

use super::{delay, failure, loss, notes, outage, outcome, records};
use crate::Text;

/// Describes a finding in a sentence or a few. A new finding needs an arm here, and one in the
/// module of its subject.
pub fn sentence(text: &Text, finding: &Finding) -> String {
    use Finding::*;
    match finding {
        Data(..)
        | Survived(..)
        | NoAcknowledgedLoss
        | UnconfirmedInLog
        | UnconfirmedMissing(..)
        | UnconfirmedNotAppended { .. }
        | SentToSilentBroker { .. }
        | UnconfirmedRejected(..)
        | Lost(..)
        | LostVisible(..)
        | LostInitial(..)
        | HitLimit(..) => outcome::describe(text, finding),

        EarlyAck { .. }
        | KeptAcknowledging { .. }
        | StaleLeaderAck { .. }
        | StaleLeaderAppend { .. }
        | UncleanLoss { .. }
        | Uncommitted { .. }
        | PassedOver { .. }
        | PowerLoss(..)
        | DiskWiped(..)
        | NoCopyLeft { .. }
        | TruncatedToHw(..)
        | JoinedAtStaleHw(..)
        | LeaderLacksInitial(..)
        | NoElectableCopy { .. }
        | MistakenForRetry(..)
        | StartedWithout(..)
        | LeaderLacked(..)
        | ForcedOrder
        | ElectedFromElr(..)
        | ElectedUncleanly(..)
        | ElectedLastKnownLeader { .. }
        | MissingOnLastLeader { .. }
        | MissingOnCandidates { .. }
        | OnlyOnStaleLeader { .. } => loss::describe(text, finding),

        HasOtherRecords { .. }
        | UncomparedEpochs
        | KeptUnknownEpoch
        | UncheckedFetches
        | DifferedAtStart
        | CutByPowerLoss { .. }
        | UnrecognizedRetry { .. }
        | Overtaken { .. }
        | TimedOutAndRetried { .. }
        | PositionPassed(..)
        | ResetToLatest(..)
        | ReadAgain(..)
        | Deleted(..)
        | Aborted(..)
        | LatestOffsetFell { .. }
        | StaleLatestOffset => records::describe(text, finding),

        Outage { .. }
        | LeaderLostContact { .. }
        | CutOffFromFollowers(..)
        | MinIsrUnenforced
        | Waited { .. }
        | InitialHidden { .. }
        | Durations(..)
        | Unbatched
        | Because(..)
        | Delayed { .. }
        | Faults(..)
        | StillBlocked { .. }
        | EndsAtRebalance(..)
        | OutageAtRefresh { .. }
        | WritesStayBlocked(..)
        | MustRecover(..)
        | ShutdownBlocked(..)
        | Exited(..)
        | StartIgnored { .. }
        | TimeoutInOutage { .. } => outage::describe(text, finding),

        Failed { .. }
        | RejectedBelowMinIsr { .. }
        | Discarded(..)
        | TimedOut(..)
        | AttemptsRejected { .. }
        | FailedInBrief { .. }
        | PossiblyWritten(..)
        | OnlyRetried(..) => failure::describe(text, finding),

        ReassignmentStuck(..)
        | ControllerDown { .. }
        | MarkerRejected(..)
        | TransactionOpen { .. }
        | Reassigned(..)
        | ReassignmentCancelled(..)
        | NoOutage
        | Handovers { .. }
        | Handover { .. }
        | AckedWithout { .. }
        | Latency { .. }
        | SendHint
        | AckedByAll
        | AckedWithFewer { .. } => notes::describe(text, finding),
    }
}

/// The main statement of a cause, without the details that [`sentence`] adds. It is one sentence in
/// English, and says the same in a language that needs two.
pub fn gist(text: &Text, finding: &Finding) -> String {
    let mut main = finding.clone();
    match &mut main {
        Finding::EarlyAck {
            successor, hold, ..
        } => (*successor, *hold) = (None, None),
        Finding::Uncommitted { is_unconfirmed, .. } => *is_unconfirmed = false,
        Finding::Delayed { faults, .. } if delay::needs_own_sentence(text, faults) => {
            faults.clear()
        }
        Finding::MarkerRejected(marker) => marker.is_pending = false,
        _ => {}
    }
    sentence(text, &main)
}
