//! Simulates the failure of a zone after the followers in the other zones have left the ISR.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::{Script, time};
use serde::{Deserialize, Serialize};

use super::incident::Incident;
use super::scripts::{recovery_wait, with_preferred_leader};
use super::simulated::SimulatedRun;
use crate::ids::format_ids;
use crate::zones::{brokers_without_rack, replicas_by_zone};

/// The effect of a zone's failure on a record that was acknowledged while the followers in other
/// zones lagged. Each `String` is a script that shows the outcome.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LaggingOutcome {
    /// No zone has enough replicas to acknowledge a record alone, so every acknowledged record is
    /// in at least two zones.
    Spread,
    /// One zone can hold every copy of an acknowledged record, which is then offline until the zone
    /// returns.
    Offline(String),
    /// One zone can hold every copy of an acknowledged record, which is then lost because the next
    /// leader lacks it.
    Lost(String),
}

impl LaggingOutcome {
    /// Simulates the failure of each zone that can acknowledge a record alone, and returns the
    /// worst outcome. `None` if there is nothing to report, as when `incident` is not a zone
    /// failure or a cut-off zone keeps serving.
    pub(super) fn new(incident: Incident, cluster: &Script) -> Option<LaggingOutcome> {
        let verb = match incident {
            Incident::Zone => "kill",
            Incident::Split => "isolate",
            _ => return None,
        };

        let zones = zones_that_can_ack_alone(cluster);
        if zones.is_empty() {
            // Claim `Spread` only if every broker has a rack, because a broker without one may be
            // in any zone.
            return brokers_without_rack(cluster)
                .is_empty()
                .then_some(LaggingOutcome::Spread);
        }

        let mut offline = None;
        for (zone, inside) in zones {
            let run = SimulatedRun::of(&lagging_zone_failure_script(cluster, verb, zone, &inside))?;
            if !run.answer.data.lost_records().is_empty() {
                return Some(LaggingOutcome::Lost(run.script));
            }
            // A split does not always take the record offline: a zone that holds a majority of the
            // voters keeps serving.
            if incident == Incident::Zone || run.unavailable.is_some() {
                offline.get_or_insert(LaggingOutcome::Offline(run.script));
            }
        }
        offline
    }

    /// The untitled script in which the failed zone holds every copy of a record. `None` for
    /// [`LaggingOutcome::Spread`].
    pub fn script(&self) -> Option<&str> {
        match self {
            LaggingOutcome::Spread => None,
            LaggingOutcome::Offline(script) | LaggingOutcome::Lost(script) => Some(script),
        }
    }
}

/// The zones with enough replicas to acknowledge a record without any other zone, each with its
/// replicas.
pub(super) fn zones_that_can_ack_alone(cluster: &Script) -> Vec<(&str, Vec<BrokerId>)> {
    let settings = cluster.settings();
    let copies = match settings.acks {
        Acks::All => settings.effective_min_isr(settings.min_insync_replicas) as usize,
        Acks::Leader | Acks::None => 1,
    };
    let mut zones = replicas_by_zone(cluster);
    zones.retain(|(_, replicas)| replicas.len() >= copies);
    zones
}

/// Returns a script that moves the leader into `zone`, pauses the other zones' fetches until those
/// followers leave the ISR, writes a record, and fails the zone with the action `verb`. `inside`
/// lists the zone's replicas and must not be empty.
fn lagging_zone_failure_script(
    cluster: &Script,
    verb: &str,
    zone: &str,
    inside: &[BrokerId],
) -> String {
    let mut outside = cluster.settings().replicas.clone();
    outside.retain(|broker| !inside.contains(broker));
    let pause = time::print(recovery_wait(cluster.settings()));
    let cluster = with_preferred_leader(cluster, inside[0]);

    let fault = format!("then {verb} zone:{zone}\n");
    let steps = if outside.is_empty() {
        fault
    } else {
        let outside = format_ids(&outside);
        format!(
            "then pause-fetch {outside}\nthen produce\nafter {pause} produce\n{fault}after 0ms resume-fetch {outside}\n"
        )
    };
    format!("{cluster}at 0ms produce\n{steps}after {pause} check\n")
}
