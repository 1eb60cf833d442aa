//! Writes a trace as an ordinary script, which the lab can play and edit.

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::trace::{Ack, Known, Trace};
use highwater_core::scenario::{Action, Scenario, Step, When};
use highwater_core::sim::{self, Instant, replay};

pub(super) struct TraceScript {
    pub scenario: Scenario,
    /// For each trace step, the index of the last script step generated from it.
    pub last_steps: Vec<usize>,
}

impl TraceScript {
    /// Converts a trace to a script. Tries several timings and keeps the first with the fewest
    /// differences from the trace.
    ///
    /// A script cannot reproduce the exact waits of `replay`, so it may need to run the periodic
    /// ISR shrink check at other times. This affects only the run that the lab shows, not the
    /// reported comparison with the model.
    pub fn of(trace: &Trace) -> TraceScript {
        let period = trace.settings.lag_check_period().0;
        let mut best = build_script(trace, Millis(0), false);
        let mut fewest = best.count_differences(trace);

        let timings = [false, true].into_iter().flat_map(|short_pauses| {
            (0..replay::TICK_PHASES).map(move |phase| (phase, short_pauses))
        });
        // The first timing was tried above.
        for (phase, short_pauses) in timings.skip(1) {
            if fewest == 0 {
                break;
            }
            let candidate = build_script(
                trace,
                Millis(period * phase / replay::TICK_PHASES),
                short_pauses,
            );
            let count = candidate.count_differences(trace);
            if count < fewest {
                best = candidate;
                fewest = count;
            }
        }

        if fewest > 0
            && let Some(order) = replay::report(trace).expiry_order()
        {
            best.stagger_session_expiries(order);
        }
        best
    }

    /// Breaks the tie between broker sessions that would expire in the same millisecond. Each
    /// broker in `order` gets 1 ms more latency to the controller than the one before it, so its
    /// session expires later.
    fn stagger_session_expiries(&mut self, order: &[BrokerId]) {
        let latency = self.scenario.settings.link_latency;
        let delays = order.iter().zip(0..).skip(1).map(|(broker, place)| Step {
            when: When::At(Millis(0)),
            action: Action::Slow {
                from: Node::Broker(*broker),
                to: Node::Controller,
                latency: latency.plus(Millis(place)),
            },
        });

        // A `then` step runs at 0 ms if it is first, but otherwise waits for the cluster to settle.
        // Pin the first step to 0 ms, because `delays` is about to be inserted above it.
        if let Some(Step {
            when: when @ When::Settled,
            ..
        }) = self.scenario.steps.first_mut()
        {
            *when = When::At(Millis(0));
        }

        self.scenario.steps.splice(..0, delays);
        for last in &mut self.last_steps {
            *last += order.len() - 1;
        }
    }

    /// Counts the recorded values that differ from the run's state, sampled just before the next
    /// step begins.
    fn count_differences(&self, trace: &Trace) -> usize {
        let run = sim::run(&self.scenario);
        let mut known = Known::at_start(trace);
        let mut count = 0;

        for (step, last) in trace.steps.iter().zip(&self.last_steps) {
            known.after(trace, step);
            let next = run
                .steps
                .get(last + 1)
                .and_then(|next| run.events.get(next.event?.0 as usize));
            let state = run.at(next.map_or(run.end(), |event| Instant {
                at: event.at,
                position: event.sequence,
            }));
            count += replay::compare_state(trace, Some(step), &known, &state.simulation)
                .differences()
                .count();
        }
        count
    }
}

/// Writes the steps of `trace` with one timing. `isr_tick_phase` shifts the periodic ISR shrink
/// check. A step waits until the cluster has settled, unless `short_pauses` is set and
/// `replay::short_pause` gives it a fixed delay.
fn build_script(trace: &Trace, isr_tick_phase: Millis, short_pauses: bool) -> TraceScript {
    let mut scenario = trace.scenario();
    scenario.settings.isr_tick_phase = isr_tick_phase;
    if !trace.schedule.is_empty() {
        return TraceScript {
            scenario,
            last_steps: (0..trace.steps.len()).collect(),
        };
    }

    scenario.steps.clear();
    let mut last_steps = Vec::new();
    let mut previous = None;
    for step in &trace.steps {
        let mut pause = match previous {
            Some(previous) if short_pauses => replay::short_pause(trace, previous, step),
            _ => None,
        };
        previous = Some(step);

        // If the trace reports a send as timed out after this step, add a script step that waits
        // for the timeout.
        let timed_out = step
            .observed
            .acks
            .iter()
            .filter(|(_, ack)| **ack == Ack::Error(KafkaError::RequestTimedOut));
        let waits = timed_out.map(|(id, _)| Action::AwaitAck(id.clone()));
        let waits = waits.chain(replay::heartbeat_wait(trace, step).map(Action::Wait));
        for action in step.actions.iter().cloned().chain(waits) {
            let when = pause.take().map_or(When::Settled, When::After);
            scenario.steps.push(Step { when, action });
        }
        last_steps.push(scenario.steps.len().saturating_sub(1));
    }

    // End with a `check` step, so that the cluster also settles after the trace's last step.
    scenario.steps.push(Step {
        when: When::Settled,
        action: Action::Check,
    });
    TraceScript {
        scenario,
        last_steps,
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use highwater_core::scenario::trace;

    use super::*;

    #[test]
    fn the_played_run_passes_through_the_recorded_states() {
        let mut differing = Vec::new();
        for entry in fs::read_dir("../../core/cases/cluster-traces").unwrap() {
            let path = entry.unwrap().path();
            if path
                .extension()
                .is_some_and(|extension| extension == "json")
            {
                let trace = trace::read(&fs::read_to_string(path).unwrap()).unwrap();
                let playback = TraceScript::of(&trace);
                if playback.count_differences(&trace) > 0 {
                    differing.push(trace.id);
                }
            }
        }
        // Its state was read after one restart had settled but before another had; a script waits
        // for both or neither.
        assert_eq!(differing, ["history-below-min-isr.kafka-0.10.2.2"]);
    }
}
