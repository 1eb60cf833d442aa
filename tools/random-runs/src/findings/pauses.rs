//! Checks the claim that the consumer got "nothing new" for some time.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::{Action, ConfigChange};
use highwater_core::sim::Instant;
use highwater_summary::ServiceOutage;
use highwater_summary::answer::{Period, ReadPause};

use super::history::History;
use super::window::Window;

/// Whether the consumer missed something during the pause, received nothing, and the ISR was too
/// small if that is claimed. Other checks measure the `outages` of reads.
pub fn is_supported(history: &History<'_>, claim: ReadPause, outages: &[ServiceOutage]) -> bool {
    let pause = claim.period;
    let window = Window::new(history, pause);
    let has_receipt = window.events.iter().any(|event| {
        matches!(event.kind, EventKind::Consumed { .. })
            && event.at != pause.start
            && Some(event.at) != pause.end
    });
    let min = highest_min_isr(history, pause) as usize;

    let misses_something = window.has(|kind| matches!(kind, EventKind::ProduceCalled { .. }))
        || outages.iter().any(|it| pause.contains(it.period.start))
        || has_waiting_record(history, pause.start);

    !has_receipt
        && misses_something
        && (!claim.is_below_min_isr || window.had_isr(|isr| isr.len() < min))
}

/// Whether the consumer has yet to receive a record that was sent or appended by `at`.
fn has_waiting_record(history: &History<'_>, at: Millis) -> bool {
    let state = history.run.at(Instant::end_of(at));
    let cluster = state.cluster();
    let mut brokers = cluster.brokers.iter();
    // A request can still be under way after the producer has finished with it.
    let is_under_way = history.appends.iter().any(|append| {
        (append.send.0 as usize) < cluster.producer.calls.len()
            && history.run.events[append.event.0 as usize].at > at
    });
    cluster.producer.is_busy()
        || is_under_way
        || brokers.any(|it| it.leo() > cluster.consumer.position)
}

/// A leader with old metadata can apply any value that was set before the pause ended.
pub fn highest_min_isr(history: &History<'_>, pause: Period) -> u32 {
    let scenario = &history.run.scenario;
    let steps = scenario.steps.iter().zip(&history.run.steps);
    steps
        .filter(|(_, record)| pause.end.is_none() || record.began <= pause.end)
        .filter_map(|(step, _)| match step.action {
            Action::SetConfig(ConfigChange::MinInsyncReplicas(min)) => Some(min),
            _ => None,
        })
        .fold(scenario.settings.min_insync_replicas, u32::max)
}

#[cfg(test)]
mod tests {
    use highwater_core::scenario::{names, parse};
    use highwater_core::sim::{self, Run};
    use highwater_summary::Answer;

    use super::*;

    const FRONT_PAGE: &str = include_str!("../../../../scenarios/four-toggles-traffic.hw");

    fn run(acks: &str, min_isr: u32) -> Run {
        let mut scenario = parse(FRONT_PAGE).unwrap();
        names::set(&mut scenario.settings, "acks", acks).unwrap();
        scenario.settings.min_insync_replicas = min_isr;
        sim::run(&scenario)
    }

    #[test]
    fn a_pause_needs_sends_a_small_isr_and_no_receipt() {
        for (min_isr, start, end, expected) in [
            (3, 4_200, 32_700, true),
            (3, 4_200, 33_000, false),
            (3, 4_200, 4_400, false),
            (1, 15_000, 20_000, false),
        ] {
            let period = Period {
                start: Millis(start),
                end: Some(Millis(end)),
            };
            let pause = ReadPause {
                period,
                is_below_min_isr: true,
            };
            let run = run("all", min_isr);
            assert_eq!(
                is_supported(&History::new(&run), pause, &[]),
                expected,
                "{pause:?}"
            );
        }
    }

    #[test]
    fn reads_give_the_longest_time_without_a_record_under_traffic() {
        let isolated = "set client=java acks=1 min.isr=3\nat 0 traffic every 500ms for 40s\n\
                        at 8.2s isolate 1\nat 17.3s kill 2\nat 26.2s heal 1\nat 31s start 2";
        let scripts = [
            isolated.to_owned(),
            isolated.replace("min.isr=3", "min.isr=1"),
        ];
        let toggles = [("all", 1), ("all", 2), ("all", 3), ("1", 2), ("0", 3)];
        let runs = toggles
            .into_iter()
            .map(|(acks, min_isr)| run(acks, min_isr));
        for (index, run) in runs
            .chain(scripts.map(|text| sim::run(&parse(&text).unwrap())))
            .enumerate()
        {
            let receipts: Vec<u64> = run
                .events
                .iter()
                .filter(|event| matches!(event.kind, EventKind::Consumed { .. }))
                .map(|event| event.at.0)
                .collect();
            let gap = receipts
                .windows(2)
                .map(|pair| pair[1] - pair[0])
                .max()
                .unwrap();

            // The gap begins up to one send interval before the fault.
            let answer = Answer::of(&run);
            let stated = answer
                .read_pause
                .map_or(answer.reads_since_send().delay(), |pause| {
                    pause.period.length()
                });
            assert!(
                stated.0.abs_diff(gap) <= 500,
                "run {index}: {stated} for {gap}"
            );
        }
    }
}
