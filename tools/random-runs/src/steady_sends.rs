//! Checks that the pause between two sends is not taken for an outage, however often a script
//! sends.

use std::collections::BTreeMap;
use std::ops::Range;

use highwater_core::kafka::event::{EventKind, Outcome};
use highwater_core::kafka::ids::{BrokerId, EventId, Millis};
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::{Action, Scenario, Step, When};
use highwater_core::sim::{self, Run};
use highwater_summary::ServiceOutage;
use highwater_summary::answer::Period;

use crate::claims::send_step;
use crate::{Case, SummarizedRun};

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
/// received both at once. An outage is accepted only if a send goes unacknowledged or a committed
/// record unread throughout, as when an earlier step takes effect between the two.
pub fn check_pauses_between_sends(case: &Case) -> Result<u64, String> {
    let mut received_at = BTreeMap::new();
    let mut seen = 0;
    let run = case.run_watched(&mut |simulation, _| {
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
        .fold(case.settings.acks, Acks::max);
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
            if !is_real(case, pair, outage, goes_unacked) {
                return Err(format!(
                    "writes stop between two sends that were served at once: {outage:?}"
                ));
            }
        }
        if first.is_prompt(first_read)
            && second.is_prompt(second_read)
            && let Some(outage) = between(&summary.outages.reads, first_read)
                .into_iter()
                .find(|outage| !is_real(case, pair, *outage, goes_unread))
        {
            return Err(format!(
                "reads stop between two sends that were served at once: {outage:?}"
            ));
        }
        checked += 1;
    }
    Ok(checked)
}

/// Whether `outage` is real: it lies wholly between the two acks, and `is_held_up` holds from its
/// start and from its middle until it ends.
fn is_real(
    scenario: &Scenario,
    [first, second]: [&ObservedSend; 2],
    outage: Period,
    is_held_up: fn(&Scenario, &ObservedSend, Range<Millis>) -> bool,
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
    times
        .into_iter()
        .all(|at| is_held_up(scenario, second, at..end))
}

/// The scenario up to `send`, which is made at `at` instead.
fn with_moved_send(scenario: &Scenario, send: &ObservedSend, at: Millis) -> Scenario {
    let mut probe = scenario.clone();
    probe.steps.truncate(send.step as usize + 1);
    if send.is_traffic {
        probe.steps.push(send_step(When::At(at), None));
    } else {
        probe.steps[send.step as usize].when = When::At(at);
    }
    probe
}

/// Whether `send`, moved to the start of `time`, gets no ack in it. A step without a send proves
/// no outage.
fn goes_unacked(scenario: &Scenario, send: &ObservedSend, time: Range<Millis>) -> bool {
    let run = sim::run(&with_moved_send(scenario, send, time.start));
    let sends = observe_sends(&run);
    let moved = sends
        .values()
        .find(|send| send.step as usize + 1 == run.scenario.steps.len());
    moved.is_some_and(|moved| moved.acked_at.is_none_or(|at| at >= time.end))
}

/// Whether a committed record goes unread throughout `time`. That record is `send`, moved to its
/// start. If the partition cannot commit it, the consumer goes back to an older one instead.
fn goes_unread(scenario: &Scenario, send: &ObservedSend, time: Range<Millis>) -> bool {
    let is_read = |run: &Run| {
        let mut events = run.events.iter().filter(|event| time.contains(&event.at));
        events.any(|event| matches!(event.kind, EventKind::Consumed { .. }))
    };
    let mut probe = with_moved_send(scenario, send, time.start);
    let run = sim::run(&probe);
    if is_read(&run) {
        return false;
    }

    let records = sim::verdict(&run).records;
    let mut committed = records
        .iter()
        .filter_map(|record| Some((record.committed?.at, record.appended.last()?.offset)))
        .filter(|(at, _)| *at < time.end);
    let Some((committed_at, offset)) = committed.next_back() else {
        return false;
    };
    if committed_at >= time.start {
        return true;
    }

    probe.steps.push(Step {
        when: When::At(time.start),
        action: Action::RestartConsumer {
            offset,
            epoch: None,
        },
    });
    !is_read(&sim::run(&probe))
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

#[cfg(test)]
mod tests {
    use super::*;
    use highwater_core::scenario::parse;

    #[test]
    fn only_an_unread_committed_record_shows_an_outage_of_reads() {
        for (fault, is_outage) in [
            ("cut consumer 1", true),
            ("kill 1", true),
            // Nothing is read, but only because nothing is committed.
            ("pause-fetch 2", false),
            ("check", false),
        ] {
            let script = format!("at 0 produce\nat 1s {fault}\nat 60s produce");
            let scenario = parse(&script).expect("a valid script");
            let (_, last) = observe_sends(&sim::run(&scenario))
                .pop_last()
                .expect("a send");
            let time = Millis(2_000)..Millis(5_000);
            assert_eq!(goes_unread(&scenario, &last, time), is_outage, "{fault}");
        }
    }
}
