//! Checks that the pause between two sends is not taken for an outage, however often a script
//! sends.

use std::collections::BTreeMap;
use std::ops::Range;

use highwater_core::kafka::event::{EventKind, Outcome};
use highwater_core::kafka::ids::{BrokerId, EventId, Millis};
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::{Scenario, When};
use highwater_core::sim::{self, Run};
use highwater_summary::ServiceOutage;
use highwater_summary::answer::Period;

use crate::claims::send_step;
use crate::{MOST_EVENTS, SummarizedRun};

/// The longest time in which an ack or a read counts as immediate.
const PROMPT: Millis = Millis(100);

/// A send, as the run's events show it.
struct ObservedSend {
    /// The last step that had begun, which is the send's own unless it is traffic.
    step: u32,
    is_traffic: bool,
    acks: Acks,
    at: Millis,
    broker: Option<BrokerId>,
    acked_at: Option<Millis>,
}

impl ObservedSend {
    fn is_prompt(&self, done: Option<Millis>) -> bool {
        done.is_some_and(|done| done.since(self.at) <= PROMPT)
    }
}

/// Checks each two sends with no step between them, with the run's strongest `acks`, that one
/// broker acknowledged at once. Returns the number of such pairs.
///
/// # Errors
///
/// Fails if an outage of writes lies between them, or an outage of reads although the consumer
/// received both at once. An outage is accepted only if it holds up records throughout, as
/// when an earlier step takes effect between the two.
pub fn check_pauses_between_sends(scenario: &Scenario) -> Result<u64, String> {
    let mut received_at = BTreeMap::new();
    let mut seen = 0;
    let run = sim::run_watched(scenario, MOST_EVENTS, &mut |simulation, _| {
        for record in simulation.cluster.consumer.received().skip(seen) {
            received_at.entry(record).or_insert(simulation.now);
            seen += 1;
        }
    });
    if run.cut_off {
        return Ok(0);
    }

    let sends = observe_sends(&run);
    let strongest = sends
        .values()
        .map(|send| send.acks)
        .fold(scenario.settings.acks, Acks::max);
    let SummarizedRun {
        verdict, summary, ..
    } = SummarizedRun::new(run);

    let mut checked = 0;
    for records in verdict.records.windows(2) {
        let pair @ [first, second] = [0, 1].map(|index| &sends[&records[index].sent.event]);
        let are_acked = pair
            .iter()
            .all(|send| send.acks == strongest && send.is_prompt(send.acked_at));
        let are_consecutive = first.step + u32::from(!second.is_traffic) == second.step;
        if !are_acked || !are_consecutive || first.broker != second.broker {
            continue;
        }

        let [first_read, second_read] =
            [0, 1].map(|index| received_at.get(&records[index].record).copied());
        // The outages that overlap the time from serving the first send to making the second.
        let between = |outages: &[ServiceOutage], served_at: Option<Millis>| -> Vec<Period> {
            let periods = outages.iter().map(|outage| outage.period);
            periods
                .filter(|period| {
                    period.start < second.at && (period.end.is_none() || period.end > served_at)
                })
                .collect()
        };

        for outage in between(&summary.outages.writes, first.acked_at) {
            if !holds_up_records(scenario, pair, outage, is_acked_during) {
                return Err(format!(
                    "writes stop between two sends that were served at once: {outage:?}"
                ));
            }
        }
        if first.is_prompt(first_read)
            && second.is_prompt(second_read)
            && let Some(outage) = between(&summary.outages.reads, first_read)
                .into_iter()
                .find(|outage| !holds_up_records(scenario, pair, *outage, is_read_during))
        {
            return Err(format!(
                "reads stop between two sends that were served at once: {outage:?}"
            ));
        }
        checked += 1;
    }
    Ok(checked)
}

/// Whether `outage` is real: it lies wholly between the two acks, and the second send, moved to its
/// start or its middle, is not served until it ends.
fn holds_up_records(
    scenario: &Scenario,
    [first, second]: [&ObservedSend; 2],
    outage: Period,
    is_served: fn(&Run, Range<Millis>) -> bool,
) -> bool {
    let Period {
        start,
        end: Some(end),
    } = outage
    else {
        return false;
    };
    if Some(start) < first.acked_at || Some(end) > second.acked_at {
        return false;
    }

    let times = [start.plus(Millis(1)), Millis(start.0.midpoint(end.0))];
    times.into_iter().all(|at| {
        let mut probe = scenario.clone();
        probe.steps.truncate(second.step as usize + 1);
        if second.is_traffic {
            probe.steps.push(send_step(When::At(at), None));
        } else {
            probe.steps[second.step as usize].when = When::At(at);
        }

        !is_served(&sim::run(&probe), at..end)
    })
}

/// Whether the last step's send got its ack in that time. A step without a send proves no outage.
fn is_acked_during(run: &Run, time: Range<Millis>) -> bool {
    let sends = observe_sends(run);
    let moved = sends
        .values()
        .find(|send| send.step as usize + 1 == run.scenario.steps.len());
    moved.is_none_or(|moved| moved.acked_at.is_some_and(|at| at < time.end))
}

fn is_read_during(run: &Run, time: Range<Millis>) -> bool {
    run.events
        .iter()
        .any(|event| matches!(event.kind, EventKind::Consumed { .. }) && time.contains(&event.at))
}

/// The run's sends, by their `ProduceCalled` events.
fn observe_sends(run: &Run) -> BTreeMap<EventId, ObservedSend> {
    let mut brokers = BTreeMap::new();
    let mut acks_at = BTreeMap::new();
    for event in &run.events {
        match event.kind {
            EventKind::ProduceSent { send, to, .. } => {
                brokers.insert(send, to);
            }
            EventKind::ProduceAnswered {
                send,
                outcome: Outcome::Ok(_),
                ..
            } => {
                acks_at.insert(send, event.at);
            }
            _ => {}
        }
    }

    let calls = &run.last().cluster().producer.calls;
    let mut sends = BTreeMap::new();
    let mut last_step = 0;
    for event in &run.events {
        match event.kind {
            EventKind::Step { step } => last_step = step,
            EventKind::ProduceCalled { send, acks, .. } => {
                let observed = ObservedSend {
                    step: last_step,
                    is_traffic: calls[send.0 as usize].is_traffic(),
                    acks,
                    at: event.at,
                    broker: brokers.get(&send).copied(),
                    acked_at: acks_at.get(&send).copied(),
                };
                sends.insert(event.id, observed);
            }
            _ => {}
        }
    }
    sends
}
