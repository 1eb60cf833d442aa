//! The cluster view under traffic: its countdowns, and the connections that carry records.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::parse;
use highwater_core::sim::{Instant, Run, run};
use highwater_diagram::cluster::{COLUMNS, ClusterSnapshot, TimerKind, busy_links, labels};
use highwater_diagram::part::Parts;
use highwater_i18n::Text;

const BROKER_2: Node = Node::Broker(BrokerId(2));
const BROKER_3: Node = Node::Broker(BrokerId(3));

fn under_traffic(settings: &str, steps: &str) -> Run {
    let script = format!("set client=java {settings}\nat 0ms traffic every 500ms for 60s\n{steps}");
    run(&parse(&script).unwrap())
}

fn snapshot(run: &Run, ms: u64) -> ClusterSnapshot {
    ClusterSnapshot::new(run, Instant::end_of(Millis(ms)), COLUMNS)
}

fn countdown(run: &Run, ms: u64, node: Node) -> Option<String> {
    let timer = snapshot(run, ms).timer_shown_on(node, Parts::ALL)?;
    let label = labels::timer_label(&Text::english(), timer, node, Millis(ms));
    Some(label.text.replace('\u{a0}', " "))
}

/// The nodes whose connections carry records.
fn busy(run: &Run, ms: u64) -> Vec<Node> {
    let links = busy_links(run, Instant::end_of(Millis(ms)), &snapshot(run, ms).links);
    links.iter().map(|link| link.from).collect()
}

#[test]
fn a_countdown_names_its_effect_and_then_the_check_that_it_awaits() {
    let paused = under_traffic("", "at 4.3s pause-fetch 3");
    let running = countdown(&paused, 23_000, BROKER_3).unwrap();
    assert!(running.starts_with("may leave ISR in 11."), "{running}");
    let overdue = countdown(&paused, 40_000, BROKER_3).unwrap();
    assert_eq!(overdue, "leaves ISR at next check");
    assert_eq!(countdown(&paused, 46_000, BROKER_3), None);

    let crashed = under_traffic("", "at 2.5s kill 1");
    let deadline = snapshot(&crashed, 5_000).timers[0].deadline.0;
    let label = |ms| countdown(&crashed, ms, Node::Controller).unwrap();
    assert_eq!(
        label(deadline - 2_000),
        "broker 1's session expires in 2.0 s"
    );
    assert_eq!(label(deadline), "broker 1's session ends at next check");
}

#[test]
fn an_isolated_leader_has_only_the_countdown_of_its_session() {
    let run = under_traffic("", "at 5.2s isolate 1");
    assert!(countdown(&run, 10_000, Node::Controller).is_some());
    assert_eq!(countdown(&run, 10_000, BROKER_2), None);
    assert_eq!(countdown(&run, 10_000, BROKER_3), None);
}

#[test]
fn an_overdue_follower_leaves_the_isr_at_the_next_check() {
    // The long session keeps a faulty leader in office beyond its followers' deadlines.
    let settings = "replica.lag.time.max.ms=4000 broker.session.timeout.ms=30000";
    let mut overdue = 0;
    for fault in [
        "pause-fetch 2",
        "isolate 2",
        "isolate 1",
        "freeze 1",
        "blackhole 1",
    ] {
        let run = under_traffic(settings, &format!("at 1.2s {fault}"));
        for ms in (2_000..12_000).step_by(700) {
            let timer = snapshot(&run, ms).timer_shown_on(BROKER_2, Parts::ALL);
            if timer.is_some_and(|timer| timer.kind == TimerKind::Lag && timer.deadline.0 <= ms) {
                overdue += 1;
                // The leader checks twice in each lag limit.
                let isr = snapshot(&run, ms + 2_100).partition.isr;
                assert!(!isr.contains(BrokerId(2)), "{fault} at {ms}");
            }
        }
    }
    assert!(overdue > 0);
}

#[test]
fn a_connection_is_busy_for_a_second_after_it_delivers_records() {
    let all = [BROKER_2, BROKER_3, Node::Producer, Node::Consumer];
    let run = under_traffic("", "at 4.3s pause-fetch 3");
    assert_eq!(busy(&run, 0), []);
    assert_eq!(busy(&run, 4_200), all);
    assert_eq!(
        busy(&run, 4_400),
        [BROKER_2, Node::Producer, Node::Consumer]
    );
    // Broker 2 and the consumer keep fetching, but get nothing.
    assert_eq!(busy(&run, 10_000), []);
    assert_eq!(
        busy(&run, 50_000),
        [BROKER_2, Node::Producer, Node::Consumer]
    );

    let unacknowledged = under_traffic("acks=1", "at 4.3s pause-fetch 3");
    assert_eq!(busy(&unacknowledged, 10_000), [BROKER_2, Node::Producer]);
    assert_eq!(busy(&under_traffic("", "at 4.3s kill 1"), 4_400), []);
}
