//! The marks that only lessons draw, against the run.

use highwater_core::kafka::event::{Event, EventKind, Stop};
use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::message::Node;
use highwater_core::sim::{Instant, Run, run};
use highwater_diagram::cluster::{COLUMNS, ClusterSnapshot, labels};
use highwater_diagram::part::Parts;
use highwater_diagram::side::Side;
use highwater_i18n::Text;
use highwater_lessons::marks::{
    ExchangeLine, assumed_flush_point, disk_bands, error_name, waiting_fetches,
};
use highwater_lessons::walkthrough::SubjectMessage;
use test_harness::random;

use super::lesson;

fn random_runs(count: u64) -> impl Iterator<Item = Run> {
    let runs = (0..count).map(|seed| run(&random::scenario(seed)));
    runs.filter(|run| !run.cut_off)
}

#[test]
fn a_waiting_fetch_is_one_that_its_broker_holds() {
    let mut seen = 0;
    for run in random_runs(40) {
        let brokers = run
            .scenario
            .settings
            .brokers
            .iter()
            .map(|id| Node::Broker(*id));
        let senders: Vec<_> = brokers.chain([Node::Consumer]).collect();
        let events = run.events.iter().filter(|event| event.at <= run.end);
        for event in events.step_by(run.events.len() / 10 + 1) {
            let (now, mut shown, mut held) = (Instant::end_of(event.at), Vec::new(), Vec::new());
            for fetch in waiting_fetches(&run, now, &senders) {
                assert!(
                    fetch.bytes < fetch.min_bytes,
                    "{fetch:?} in {}",
                    run.scenario.title
                );
                shown.extend(
                    fetch
                        .senders
                        .iter()
                        .map(|sender| (fetch.broker, *sender, fetch.until)),
                );
            }
            for broker in &run.at(now).cluster().brokers {
                held.extend(
                    broker
                        .parked_fetches
                        .iter()
                        .map(|fetch| (broker.id, fetch.from, fetch.until)),
                );
            }
            shown.sort();
            held.sort();
            assert_eq!(shown, held, "{} at {now:?}", run.scenario.title);
            seen += shown.len();
        }
    }
    assert!(seen > 100, "{seen}");
}

#[test]
fn a_waiting_fetch_counts_its_bytes() {
    let script = "set replica.fetch.min.bytes=5000\nat 100ms produce";
    let run = run(&highwater_core::scenario::parse(script).unwrap());
    let now = Instant::end_of(Millis(200));
    let nodes = ClusterSnapshot::new(&run, now, COLUMNS).rows(Parts::ALL);
    let fetches = waiting_fetches(&run, now, &nodes);
    let mut words: Vec<_> = fetches
        .iter()
        .map(|fetch| fetch.label(&Text::english()))
        .collect();
    words.sort();
    assert_eq!(
        words,
        [
            "Fetch of the consumer waits here for a record",
            "Fetches of brokers 2 and 3 wait here: 100 of 5000 bytes"
        ]
    );
}

#[test]
fn disk_and_memory_are_what_the_next_power_loss_keeps_and_drops() {
    let (text, mut seen) = (Text::english(), [0, 0]);
    for run in random_runs(300) {
        for event in &run.events {
            let EventKind::BrokerStopped {
                broker,
                how: Stop::PowerLoss(_),
                leo,
                ..
            } = event.kind
            else {
                continue;
            };
            let before = Instant::end_of(event.at.since(Millis(1)));
            let snapshot = ClusterSnapshot::new(&run, before, COLUMNS);
            let cuts_a_log = |event: &Event| {
                matches!(
                    event.kind,
                    EventKind::Truncated { .. } | EventKind::BrokerStopped { .. }
                )
            };
            let between = run
                .events
                .get(run.events_before(before)..event.id.0 as usize);
            let Some(replica) = snapshot.replica(Node::Broker(broker)) else {
                continue;
            };
            if between.is_none_or(|events| events.iter().any(cuts_a_log)) {
                continue;
            }
            for (columns, band) in disk_bands(&text, &run, before, replica, None) {
                let is_on_disk = band.text == "on disk";
                seen[usize::from(is_on_disk)] += 1;
                for cell in &replica.cells[columns] {
                    let survives = [cell.offsets.start < leo, cell.offsets.end <= leo];
                    assert_eq!(survives, [is_on_disk; 2], "{}", run.scenario.title);
                }
            }
        }
        for replica in &ClusterSnapshot::new(&run, run.end(), COLUMNS).brokers {
            let bands = disk_bands(&text, &run, run.end(), replica, None);
            assert!(
                bands
                    .iter()
                    .all(|(_, band)| !replica.is_up() && band.text == "on disk")
            );
        }
    }
    assert!(seen.iter().all(|count| *count > 2), "{seen:?}");
}

#[test]
fn a_failed_send_has_the_name_of_its_error() {
    let script = "set replica.lag.time.max.ms=3s\nat 0ms produce\nat 600ms pause-fetch 2\nat 600ms pause-fetch 3\n\
        at 2s produce timeout=9s\nat 12s produce";
    let (text, run) = (
        Text::english(),
        run(&highwater_core::scenario::parse(script).unwrap()),
    );
    let snapshot = ClusterSnapshot::new(&run, run.end(), COLUMNS);
    let labels = labels::send_labels(&text, &snapshot, Parts::ALL, &|sent| {
        error_name(&text, sent)
    });
    assert_eq!(
        labels
            .into_iter()
            .map(|label| label.text)
            .collect::<Vec<_>>(),
        [
            "✓ m1",
            "? m2 unknown: REQUEST_TIMED_OUT",
            "m3 rejected: NOT_ENOUGH_REPLICAS"
        ]
    );
}

#[test]
fn a_request_stays_with_its_response_and_the_asked_field_is_masked() {
    let content = |step: usize, answered: bool| {
        let clip = &lesson("the-first-fetch").steps[step - 1].clip;
        let (session, row) = (clip.session(answered), clip.marks.request.as_ref().unwrap());
        let lines = row.lines(
            &Text::english(),
            &session.result().run,
            Side::A,
            session.playhead(),
            !answered,
        );
        lines
            .unwrap()
            .map(|ExchangeLine { content, .. }| match content {
                Ok(fields) => fields
                    .iter()
                    .map(|(name, value)| format!("{name}={value}"))
                    .collect::<Vec<_>>()
                    .join(" "),
                Err(missing) => missing,
            })
    };
    assert_eq!(content(2, false), ["fetchOffset=?", "none yet"]);
    let [request, response] = content(3, true);
    assert!(request.starts_with("fetchOffset=1"), "{request}");
    assert!(response.contains("records=m3"), "{response}");
}

#[test]
fn the_request_box_keeps_a_response_until_the_next_sentence() {
    let clip = &lesson("the-first-fetch").steps[2].clip;
    let session = clip.session(true);
    let row = clip.marks.request.as_ref().unwrap();
    let truncation = clip.walkthrough.as_ref().unwrap().moments[1].at;

    let lines = row.lines(
        &Text::english(),
        &session.result().run,
        Side::A,
        truncation,
        false,
    );
    let [request, response] = lines.unwrap().map(|line| line.content.unwrap());
    assert!(request.contains(&("fetchOffset".into(), "2".into())));
    assert!(response.contains(&("divergingEpoch.endOffset".into(), "1".into())));
}

#[test]
fn a_produce_request_has_a_sequence_number_only_with_idempotence() {
    let clip = &lesson("unknown-outcome").steps[2].clip;
    let (session, row) = (clip.session(true), clip.marks.request.as_ref().unwrap());
    let sequences = Side::enumerate(session.runs()).map(|(side, result)| {
        let lines = row.lines(&Text::english(), &result.run, side, result.run.end(), false);
        let [request, _] = lines.unwrap();
        request.content.unwrap().pop().unwrap()
    });
    let expected = ["-1", "1"].map(|value| ("baseSequence".to_owned(), value.to_owned()));
    assert_eq!(sequences.collect::<Vec<_>>(), expected);
}

#[test]
fn an_epoch_response_names_its_epoch_only_since_kip_279() {
    let clip = &lesson("leader-epochs").steps[3].clip;
    let (session, row) = (clip.session(true), clip.marks.request.as_ref().unwrap());
    let names = Side::enumerate(session.runs()).map(|(side, result)| {
        let lines = row.lines(&Text::english(), &result.run, side, result.run.end(), false);
        let [_, response] = lines.unwrap();
        response
            .content
            .unwrap()
            .into_iter()
            .map(|(name, _)| name)
            .collect::<Vec<_>>()
            .join(" ")
    });
    assert_eq!(
        names.collect::<Vec<_>>(),
        ["endOffset", "leaderEpoch endOffset"]
    );
}

#[test]
fn a_lost_message_is_replaced_by_its_own_retry_only() {
    for (retries, lost) in [
        (3, "request"),
        (3, "response"),
        (0, "request"),
        (0, "response"),
    ] {
        let script = format!(
            "set client=java enable.idempotence=off retries={retries}\nproduce lose={lost}\nproduce"
        );
        let run = run(&highwater_core::scenario::parse(&script).unwrap());
        let index = run
            .messages
            .iter()
            .position(|record| record.arrived_at.is_none() && record.message.body.send().is_some());

        let arrival = SubjectMessage::new(&run, index.unwrap()).retry_arrival();
        assert_eq!(arrival.is_some(), retries > 0, "{script}");
    }
}

#[test]
fn every_broker_of_both_runs_shows_its_memory() {
    let runs = ["power-loss 1 keep=1", "kill 1\nat 2s stop 2"].map(|fault| {
        let script = format!("at 0ms produce\nat 1s produce\nat 2s {fault}\nat 30s check");
        run(&highwater_core::scenario::parse(&script).unwrap())
    });
    let assumed = assumed_flush_point(runs.iter());
    let last_bands = |run: &Run, ms| -> Vec<String> {
        let now = Instant::end_of(Millis(ms));
        let replicas = ClusterSnapshot::new(run, now, COLUMNS).brokers;
        replicas
            .iter()
            .map(|replica| {
                let (_, band) = disk_bands(&Text::english(), run, now, replica, assumed)
                    .pop()
                    .unwrap();
                band.text
            })
            .collect()
    };

    for run in &runs {
        assert_eq!(last_bands(run, 1_900), ["memory"; 3]);
    }
    assert_eq!(
        last_bands(&runs[0], 29_000),
        ["on disk", "memory", "memory"]
    );
    assert_eq!(
        last_bands(&runs[1], 29_000),
        ["memory", "on disk", "memory"]
    );
}
