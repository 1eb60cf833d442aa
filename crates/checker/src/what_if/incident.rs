//! The failures that have a row in the What if table.

use highwater_core::scenario::Script;
use serde::{Deserialize, Serialize};

use crate::failure::Failure;
use crate::loss_checks::LossReport;
use crate::search::Outcome;

/// A failure that has a row in the What if table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Incident {
    /// A rolling restart, which waits for a full ISR before it stops the next broker.
    Restart,
    /// A broker's process dies.
    Crash,
    /// A machine stops responding without closing its connections.
    #[serde(rename = "silent")]
    Unreachable,
    /// A follower stops fetching, or its whole process freezes.
    Hang,
    /// Two brokers crash.
    Two,
    /// Every broker and voter in one zone crashes.
    Zone,
    /// A zone is cut off from the others.
    Split,
    /// A broker is cut off from the cluster, but not from its clients.
    NetworkPartition,
    /// A machine loses power, and with it the unflushed end of its log.
    PowerLoss,
    /// Two brokers crash and a third loses power.
    CrashesAndPowerLoss,
}

impl Incident {
    /// Every failure, in the order of the table.
    pub const ALL: [Incident; 10] = [
        Incident::Restart,
        Incident::Crash,
        Incident::Unreachable,
        Incident::Hang,
        Incident::Two,
        Incident::Zone,
        Incident::Split,
        Incident::NetworkPartition,
        Incident::PowerLoss,
        Incident::CrashesAndPowerLoss,
    ];

    /// The failures that can happen in `cluster`, in the order of the table.
    pub fn possible_in(cluster: &Script) -> Vec<Incident> {
        let settings = cluster.settings();
        let has_zones = !settings.broker_racks.is_empty();
        let is_possible = |incident: &Incident| match incident {
            Incident::Hang => settings.replicas.len() > 1,
            Incident::Zone => has_zones,
            Incident::Split => has_zones && cluster.placement().zones().len() > 1,
            _ => true,
        };
        Incident::ALL.into_iter().filter(is_possible).collect()
    }

    pub fn is_zone_failure(self) -> bool {
        matches!(self, Incident::Zone | Incident::Split)
    }

    /// Picks the search that tells whether this row can lose a record, such as
    /// [`Failure::OneCrash`] for [`Incident::Crash`]. If several searches apply, picks the one with
    /// the worst result.
    ///
    /// Zones have no search of their own. If one broker's failure can lose a record, so can a
    /// zone's, but a safe result for one broker proves nothing about a zone and gives `None`.
    pub fn failure_deciding_loss(self, loss_report: &LossReport) -> Option<Failure> {
        let failures: &[Failure] = match self {
            Incident::Crash | Incident::Zone => &[Failure::OneCrash],
            // A power loss comes first, because its counterexample is closer to an unreachable
            // machine than a cut-off leader's is.
            Incident::Unreachable => &[Failure::PowerLoss, Failure::NetworkPartition],
            Incident::Two => &[Failure::TwoCrashes],
            Incident::NetworkPartition | Incident::Split => &[Failure::NetworkPartition],
            Incident::PowerLoss => &[Failure::PowerLoss],
            Incident::CrashesAndPowerLoss => &[Failure::CrashesAndPowerLoss],
            Incident::Restart | Incident::Hang => &[],
        };

        // From worst to best: a loss, a running search, any other result, a proof.
        let outcome = |failure: &Failure| loss_report.search_report(*failure).outcome.as_ref();
        let worst = failures
            .iter()
            .copied()
            .min_by_key(|failure| match outcome(failure) {
                Some(Outcome::Violated { .. }) => 0,
                None => 1,
                Some(Outcome::Safe) => 3,
                Some(_) => 2,
            });
        worst.filter(|failure| !self.is_zone_failure() || outcome(failure) != Some(&Outcome::Safe))
    }
}

impl From<Failure> for Incident {
    fn from(failure: Failure) -> Incident {
        match failure {
            Failure::OneCrash => Incident::Crash,
            Failure::NetworkPartition => Incident::NetworkPartition,
            Failure::TwoCrashes => Incident::Two,
            Failure::PowerLoss => Incident::PowerLoss,
            Failure::CrashesAndPowerLoss => Incident::CrashesAndPowerLoss,
        }
    }
}
