//! The arrows, bands and fault labels of the cluster view against the run.

use highwater_core::kafka::ids::{BrokerId, Millis, Offset};
use highwater_core::kafka::message::{Body, Node};
use highwater_core::kafka::record::Payload;
use highwater_core::scenario::{Script, parse};
use highwater_core::sim::{Instant, MessageRecord, Run, run, verdict};
use highwater_diagram::cluster::{
    COLUMNS, ClusterSnapshot, FlightState, LinkState, LogStyle, Wire, draw_cluster, labels, wires,
};
use highwater_diagram::part::Parts;
use highwater_diagram::picture::Figure;
use highwater_i18n::Text;
use test_harness::random;

use crate::session::{RunResult, library};

const DUPLICATE: &str =
    "set retries=3 enable.idempotence=off client=java\nproduce\nproduce 2 lose=response\nproduce";
const SPLIT_BRAIN: &str =
    "set acks=1\nproduce\nthen isolate 1\nthen await-fenced 1\nafter 1s produce to=1";

fn runs() -> impl Iterator<Item = Run> {
    let scripts = test_sample::of(library::entries())
        .map(|entry| entry.text)
        .chain([DUPLICATE, SPLIT_BRAIN]);
    let written = scripts.map(|script| run(&parse(script).unwrap()));
    written.chain(test_sample::of(0..60).map(|seed| run(&random::scenario(seed))))
}

/// The end of the run, and a few instants before it.
fn samples(run: &Run) -> impl Iterator<Item = Instant> {
    let events: Vec<_> = run.events.iter().filter(|event| !event.idle).collect();
    let stride = events.len() / 8 + 1;
    let instants = events.into_iter().step_by(stride);
    instants
        .map(|event| Instant::end_of(event.at))
        .chain([run.end()])
}

pub(super) fn at(script: &str, ms: Option<u64>) -> ClusterSnapshot {
    let result = RunResult::of_script(Script::parse(script).unwrap());
    let instant = ms.map_or(result.run.end(), |ms| Instant::end_of(Millis(ms)));
    ClusterSnapshot::with_zones(
        &result.script,
        &result.run,
        result.index(),
        instant,
        LogStyle::Cells(COLUMNS),
    )
}

/// The cluster at the end of the run, and its description.
pub(super) fn draw_at_end(text: &Text, result: &RunResult) -> (Figure, String) {
    let run = &result.run;
    draw_cluster(text, &result.script, run, run.end(), Parts::ALL, false, 700)
}

pub(super) fn broker(id: u8) -> Node {
    Node::Broker(BrokerId(id.into()))
}

pub(super) fn status(snapshot: &ClusterSnapshot, node: Node) -> Vec<String> {
    let labels = labels::status_and_timer_labels(&Text::english(), snapshot, node, Parts::ALL);
    labels.into_iter().map(|label| label.text).collect()
}

fn target(snapshot: &ClusterSnapshot, client: Node) -> Option<Node> {
    Some(snapshot.links.iter().find(|link| link.from == client)?.to)
}

#[test]
fn an_arrow_points_at_the_broker_of_the_clients_open_request() {
    let mut past_the_leader = [0, 0];
    for run in runs() {
        let writes = run
            .messages
            .iter()
            .filter(|record| record.message.from == Node::Producer);
        let instants = writes
            .take(12)
            .map(|record| Instant::end_of(record.sent_at));
        for instant in instants.chain(samples(&run)) {
            let (snapshot, state) = (
                ClusterSnapshot::new(&run, instant, COLUMNS),
                run.at(instant),
            );
            let cluster = state.cluster();
            let mut sent = run.messages.iter().rev();
            let write = sent.find(|record| {
                matches!(record.message.body, Body::ProduceRequest(_))
                    && run.after(record.sent_event) <= instant
            });
            let is_open = |record: &&MessageRecord| {
                let call = &cluster.producer.calls[record.message.body.send().unwrap().0 as usize];
                let is_awaited =
                    call.is_open() && state.simulation.network.is_outstanding(record.id);
                is_awaited || record.arrived_at > Some(instant.at)
            };
            let requests = [
                write.filter(is_open).map(|record| record.id),
                cluster.consumer.in_flight,
            ];
            for (index, request) in requests.into_iter().enumerate() {
                let Some(request) = request.map(|id| &run.messages[id.0 as usize].message) else {
                    continue;
                };
                if cluster.is_up(request.to) {
                    assert_eq!(
                        target(&snapshot, request.from),
                        Some(request.to),
                        "{request:?} at {instant:?} of {}",
                        run.scenario.title
                    );
                    past_the_leader[index] += usize::from(
                        Some(request.to) != snapshot.partition.leader.map(Node::Broker),
                    );
                }
            }
        }
    }
    assert!(
        past_the_leader
            .iter()
            .all(|count| *count > test_sample::floor(3)),
        "{past_the_leader:?}"
    );
}

#[test]
fn no_two_wires_share_a_line_or_an_arrowhead() {
    let span = |wire: &Wire| wire.rows[0].min(wire.rows[1])..wire.rows[0].max(wire.rows[1]);
    for run in runs() {
        for instant in samples(&run) {
            let snapshot = ClusterSnapshot::new(&run, instant, COLUMNS);
            let wires = wires(&snapshot.links, &snapshot.rows_grouped_by_zone(Parts::ALL));
            for (index, a) in wires.iter().enumerate() {
                for b in &wires[..index] {
                    let share_rows = span(a).any(|row| span(b).contains(&row));
                    assert!(!share_rows || a.track != b.track, "{wires:?}");
                    assert_ne!((a.link.to, a.port), (b.link.to, b.port));
                }
            }
        }
    }
}

#[test]
fn bands_agree_with_the_log() {
    let (mut epochs, mut copies) = (0, 0);
    for run in runs() {
        for instant in samples(&run) {
            let (snapshot, state) = (
                ClusterSnapshot::new(&run, instant, COLUMNS),
                run.at(instant),
            );
            for replica in &snapshot.brokers {
                let log = &state.cluster().broker(replica.id).unwrap().log;
                let is_copy = |offset| match log
                    .batch_at(offset)
                    .and_then(|batch| batch.starting_at(offset))
                    .map(|batch| batch.payload)
                {
                    Some(Payload::Records { first }) => {
                        log.offsets_of_record(first).any(|other| other < offset)
                    }
                    _ => false,
                };
                let bands =
                    labels::band_rows(&Text::english(), &snapshot, replica, Parts::ALL).concat();
                for (column, cell) in replica.cells.iter().enumerate() {
                    let ends = [cell.offsets.start, Offset(cell.offsets.end.0 - 1)];
                    if ends[0] < log.log_start() || ends[1] >= log.leo() {
                        continue;
                    }
                    let own = bands
                        .iter()
                        .filter(|(columns, _)| columns.contains(&column));
                    let words: Vec<_> = own.map(|(_, band)| &*band.text).collect();
                    let place = format!("{} at {instant:?}: {cell:?}", run.scenario.title);
                    if let Some(epoch) = words.iter().find_map(|words| words.strip_prefix("epoch "))
                    {
                        epochs += 1;
                        assert_eq!(
                            ends.map(|offset| log.epoch_at(offset).unwrap().to_string()),
                            [epoch; 2],
                            "{place}"
                        );
                    }
                    if words.contains(&"duplicate") {
                        copies += 1;
                        assert_eq!(ends.map(is_copy), [true; 2], "{place}");
                    } else {
                        assert!(cell.count() > 1 || !is_copy(ends[0]), "{place}");
                    }
                }
            }
        }
    }
    assert!(
        epochs > test_sample::floor(50) && copies > test_sample::floor(5),
        "{epochs} {copies}"
    );
}

#[test]
fn the_labelled_copies_are_the_engines_duplicates_also_in_a_picture() {
    let result = RunResult::of_script(Script::parse(DUPLICATE).unwrap());
    let records = verdict(&result.run).records.into_iter();
    let duplicated: Vec<_> = records
        .filter(|record| record.duplicated)
        .map(|record| record.record)
        .collect();
    let snapshot = at(DUPLICATE, None);
    let labelled = snapshot.brokers[0]
        .cells
        .iter()
        .filter(|cell| cell.is_duplicate);
    assert_eq!(
        labelled
            .filter_map(|cell| cell.record())
            .collect::<Vec<_>>(),
        duplicated
    );
    let (picture, description) = draw_at_end(&Text::english(), &result);
    assert_eq!(picture.markup.matches(">duplicate<").count(), 3);
    assert!(
        description.contains("duplicate: m2 and m3"),
        "{description}"
    );
}

#[test]
fn a_fault_is_named_once_on_the_broker_that_has_it() {
    let split = at(SPLIT_BRAIN, None);
    assert_eq!(
        status(&split, broker(1)),
        [
            "fenced",
            "cut off from the cluster",
            "thinks it still leads"
        ]
    );
    assert!(status(&split, broker(2)).is_empty() && status(&split, broker(3)).is_empty());
    assert_eq!(target(&split, Node::Producer), Some(broker(1)));

    let cut = at("at 0ms cut 1 3\nat 1s check", Some(500));
    assert!(status(&cut, broker(1)).is_empty());
    assert_eq!(status(&cut, broker(3))[0], "cannot reach broker 1");
    let killed = at("at 0ms cut 1 3\nat 1ms kill 3\nat 1s check", Some(500));
    assert_eq!(status(&killed, broker(3)), ["crashed"]);

    let old = at(
        "set kafka.version=2.8\nat 0ms kill 3\nthen await-fenced 3",
        None,
    );
    assert_eq!(status(&old, broker(3)), ["crashed", "declared dead"]);

    let frozen = at("at 0ms freeze 1\nthen await-fenced 1", None);
    assert_eq!(
        status(&frozen, broker(1)),
        ["fenced", "frozen", "thinks it still leads"]
    );

    let dead = at(
        "set client=java\nat 0ms produce\nat 4s blackhole 1\nat 4.5s produce",
        None,
    );
    assert_eq!(status(&dead, broker(1)), ["fenced", "network silent"]);
    assert_eq!(
        labels::card_class(&dead, broker(1), Parts::ALL),
        "cl-card cl-silent"
    );
    assert_eq!(target(&dead, Node::Producer), Some(broker(2)));
    let is_held_write = |from, state| from == Node::Producer && state == FlightState::Held;
    assert!(!(dead.flights.iter()).any(|flight| is_held_write(flight.message.from, flight.state)));

    let slow = at("at 0ms slow 3 1 40ms\nat 1s check", Some(500));
    assert_eq!(status(&slow, broker(3)), ["slow link"]);
    let states: Vec<_> = slow.links.iter().map(|link| link.state).collect();
    assert_eq!(states[..2], [LinkState::Open, LinkState::Slow]);
}

#[test]
fn a_follower_that_has_just_rejoined_is_not_called_late() {
    let script = "set replicas=1,2 replica.lag.time.max.ms=3s link.latency=4ms\nat 0ms produce\nat 600ms pause-fetch 2\n\
        at 1.2s produce acks=1\nthen await-isr 1\nafter 100ms produce 3 acks=1\nat 6s limit-fetch 2 1\n\
        at 6s slow-fetch 2 400ms\nat 6.1s resume-fetch 2";
    let snapshot = at(script, Some(6_200));
    assert!(snapshot.partition.isr.contains(BrokerId(2)) && !snapshot.timers.is_empty());
    assert_eq!(
        status(&snapshot, broker(2)),
        ["slow fetch", "leader sees LEO 1"]
    );
}

#[test]
fn the_producer_lists_its_whole_queue() {
    let snapshot = at(
        "set client=java\nat 0ms produce\nat 1s kill 1\nrepeat 12 after 100ms produce",
        Some(3_000),
    );
    assert_eq!(status(&snapshot, Node::Producer), ["…", "m2–m13 waiting…"]);
}

#[test]
fn sends_that_failed_differently_keep_their_own_labels() {
    let script = "set replica.lag.time.max.ms=3s\nat 0ms pause-fetch 2\nat 0ms pause-fetch 3\n\
        at 2s produce timeout=9s\nat 12s produce";
    assert_eq!(
        status(&at(script, None), Node::Producer),
        ["? m1 unknown", "m2 rejected"]
    );
}

#[test]
fn a_broker_without_a_replica_is_drawn_if_it_votes_or_fills_a_zone() {
    for (settings, is_drawn) in [
        ("", false),
        ("broker.rack=1:a,2:b,3:c,4:c", false),
        ("broker.rack=1:a,2:a,3:b,4:c", true),
        ("voters=1,2,4", true),
    ] {
        let snapshot = at(
            &format!("set brokers=1,2,3,4 {settings}\nat 0ms kill 4"),
            None,
        );
        assert_eq!(
            snapshot.rows(Parts::ALL).contains(&broker(4)),
            is_drawn,
            "{settings}"
        );
        assert_eq!(
            status(&snapshot, broker(4)).contains(&"crashed".to_owned()),
            is_drawn
        );
    }
    let separate = at("set voters=zone:a,zone:b,zone:c", None);
    assert_eq!(
        labels::zone_name(&Text::english(), &separate, 0),
        "Separate node a"
    );
}

#[test]
fn a_log_has_at_most_one_empty_slot() {
    for run in runs() {
        for replica in &ClusterSnapshot::new(&run, run.end(), COLUMNS).brokers {
            let cells = labels::cell_labels(&Text::english(), replica, Parts::ALL);
            assert!(cells.iter().filter(|cell| cell.class == "cl-empty").count() <= 1);
        }
    }
}

#[test]
fn a_controller_without_a_majority_looks_down_and_counts_its_voters() {
    let snapshot = at("set voters=1,2,3\nat 1s kill 2\nat 1s kill 3", None);
    let class = labels::card_class(&snapshot, Node::Controller, Parts::ALL);
    assert_eq!(class, "cl-card cl-down");
    let status = labels::status_labels(&Text::english(), &snapshot, Node::Controller, Parts::ALL);
    let words: Vec<_> = status.into_iter().map(|label| label.text).collect();
    assert_eq!(words, ["down", "voters ✓✕✕ 1 of 3 up, 2 needed"]);
}
