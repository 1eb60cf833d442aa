//! Makes the sends of a `traffic` step. They are not steps, so they neither wait for one nor
//! interrupt one.

use super::event_log::Recorder;
use super::simulation::Simulation;
use crate::kafka::ids::{EventId, Millis};
use crate::scenario::{Produce, Traffic};

/// The progress of the latest `traffic` step.
#[derive(Clone, Debug)]
pub(super) struct RunningTraffic {
    /// The step's event, which is the trigger of each send.
    step: EventId,
    interval: Millis,
    next_at: Millis,
    sends_left: u64,
}

impl Simulation {
    /// Starts `traffic`, in place of any that is running.
    pub(super) fn start_traffic(&mut self, traffic: Traffic, step: EventId) {
        self.cluster.consumer.paces_empty_fetches = true;
        self.traffic = Some(RunningTraffic {
            step,
            interval: traffic.interval(),
            next_at: self.now.plus(traffic.interval()),
            sends_left: traffic.sends(),
        });
    }

    /// When the next send is due, or `None` if no traffic is running.
    pub(super) fn next_traffic_at(&self) -> Option<Millis> {
        let traffic = self.traffic.as_ref()?;
        (traffic.sends_left > 0).then_some(traffic.next_at)
    }

    /// Advances the time to the next send, and makes it.
    pub(super) fn send_traffic(&mut self, recorder: &mut Recorder) {
        let Some(traffic) = &mut self.traffic else {
            return;
        };
        self.now = self.now.max(traffic.next_at);
        traffic.next_at = traffic.next_at.plus(traffic.interval);
        traffic.sends_left -= 1;
        let step = traffic.step;

        let (spec, identity) = self.new_call(&Produce {
            records: 1,
            ..Produce::default()
        });
        self.with_outputs(recorder, Some(step), |simulation, outputs| {
            let cluster = &mut simulation.cluster;
            let context = cluster.settings.at(simulation.now);
            cluster
                .producer
                .enqueue_traffic(&context, &spec, identity, outputs);
            cluster.dispatch(simulation.now, outputs);
        });
    }
}
