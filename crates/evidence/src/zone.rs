//! The time from the failure of a zone to the next acknowledged write, on Kafka and in the model.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::Action;
use highwater_core::scenario::trace::{Ack, Trace};
use highwater_core::sim;

/// The id prefix of the recordings that take a zone down, send a record and wait for the result.
const RECORDING_ID_PREFIX: &str = "zone-";

/// The time from a zone's failure to the next ack, in one recording and in the simulation of the
/// same steps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ZoneFailure {
    /// The recording's id.
    pub id: String,
    /// The number of replicas in each zone, ordered by zone name.
    pub replicas: Vec<usize>,
    /// Whether the zone's traffic was dropped (`blackhole`) instead of its processes being killed.
    pub is_unreachable: bool,
    /// The time from the zone's failure to the next ack on the real cluster. `None` if the send
    /// failed.
    pub recorded: Option<Millis>,
    /// The time from the zone's failure to the next ack in the model. `None` if the send was not
    /// acknowledged.
    pub model: Option<Millis>,
}

impl ZoneFailure {
    /// Measures the time to the next ack in `trace` and in the model. `None` if `trace` is not a
    /// complete `zone-` recording.
    pub fn of(trace: &Trace) -> Option<ZoneFailure> {
        if !trace.id.starts_with(RECORDING_ID_PREFIX) {
            return None;
        }

        let scenario = trace.scenario();
        let position =
            |is: fn(&Action) -> bool| scenario.steps.iter().position(|step| is(&step.action));
        let fault = position(|action| matches!(action, Action::Kill(_) | Action::Blackhole(_)))?;
        let wait = position(|action| matches!(action, Action::AwaitAck(_)))?;
        let Action::AwaitAck(send) = &scenario.steps[wait].action else {
            return None;
        };

        // Measure up to the step after the wait, because that step begins as soon as the send has
        // its result.
        let waited = trace.steps.get(wait + 1)?.at.since(trace.steps[fault].at);
        let ack = trace
            .steps
            .iter()
            .rev()
            .find_map(|step| step.observed.acks.get(send))?;

        let run = sim::run(&scenario);
        let acknowledged = sim::verdict(&run).records.last()?.acknowledged;
        let began = run.steps[fault].began?;

        let racks = &trace.settings.broker_racks;
        let mut zones: Vec<_> = racks.iter().map(|(_, zone)| zone).collect();
        zones.sort();
        Some(ZoneFailure {
            id: trace.id.clone(),
            replicas: zones.chunk_by(|a, b| a == b).map(<[_]>::len).collect(),
            is_unreachable: matches!(scenario.steps[fault].action, Action::Blackhole(_)),
            recorded: matches!(ack, Ack::Success(_)).then_some(waited),
            model: acknowledged.map(|ack| ack.at.since(began)),
        })
    }
}
