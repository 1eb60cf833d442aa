#![allow(clippy::unwrap_used)] // A test that fails may panic.

use highwater_core::kafka::event::Loss;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::map::Set;
use highwater_core::kafka::message::{Body, Node};
use highwater_core::scenario::parse;
use highwater_core::sim::{Run, run};
use highwater_i18n::{Locale, Text};
use highwater_summary::Analysis;

use super::idle::{MessageIndex, loss};
use super::layout::{BOLD_FONT, FONT};
use super::*;
use crate::clock::Clock;
use crate::part::{FigurePart, Parts};
use crate::timeline::Timeline;
use crate::view::Source;

const ONE: &str = "at 0ms produce";
const PIGGYBACK: &str = "set replication.factor=2\nat 10ms produce";
const TWICE: &str = "set retries=3\nat 0ms produce\nat 20ms produce lose=response\nthen produce 3";
const SIX: &str = "set replication.factor=6\nat 0ms produce 3\nat 9ms kill 1\nthen await-fenced 1\nafter 3ms produce";
const RESENT: &str = include_str!("../../../../scenarios/input-lost-response.hw");
const GC_PAUSE: &str = include_str!("../../../../scenarios/gc-pause.hw");
const REASSIGNMENT: &str = include_str!("../../../../scenarios/reassignment.hw");
const WIDE: Layout = Layout {
    width: 1072,
    idle: false,
    brief: false,
    record: None,
    range: None,
    until: None,
    parts: Parts::ALL,
};

fn of(script: &str) -> (Run, MessageIndex) {
    let run = run(&parse(script).unwrap());
    let index = MessageIndex::new(&run);
    (run, index)
}

fn draw(text: &Text, run: &Run, layout: Layout, expanded: &Set<Millis>) -> Diagram {
    let Analysis {
        verdict,
        impact,
        summary,
    } = Analysis::of(run);
    let index = &summary.index;
    let timeline = &Timeline::new(run, &verdict, &impact, &summary, layout.until);
    let source = Source {
        run,
        index,
        timeline,
        name: String::new(),
    };
    Diagram::new(
        text,
        &source,
        &MessageIndex::new(run),
        &Clock::new(&[run], expanded),
        layout,
    )
}

fn diagram(run: &Run, layout: Layout) -> Diagram {
    draw(&Text::english(), run, layout, &Set::new())
}

/// Each row as a line of text, with the route of a message or the broker of a note.
fn lines(diagram: &Diagram) -> Vec<String> {
    let who = |node: Node| match node {
        Node::Broker(id) => id.to_string(),
        other => format!("{other:?}"),
    };
    let line = |row: &MessageRow| match row.kind {
        RowKind::Message(arrow) => {
            format!("{} > {}: {}", who(arrow.from), who(arrow.to), row.label)
        }
        RowKind::Note(broker) => format!("{broker}: {}", row.label),
        RowKind::Step | RowKind::Pause(_) => row.label.clone(),
    };
    diagram
        .rows
        .iter()
        .map(|row| line(row).replace('\u{a0}', " "))
        .collect()
}

#[test]
fn a_fetch_also_acknowledges_the_records_of_a_start_section() {
    let script = "set rf=2\nstart leader=1 isr=1,2\nbroker 1 log=0:6 hw=4\nbroker 2 log=0:4 hw=4";
    let lines = lines(&diagram(&of(script).0, WIDE));
    let acks: Vec<_> = lines.iter().filter(|it| it.ends_with("= ack")).collect();
    assert_eq!(acks, ["2 > 1: fetch offset 6 = ack"]);
}

#[test]
fn the_fetch_offset_acknowledges_and_the_next_response_brings_the_hw() {
    assert_eq!(
        lines(&diagram(&of(PIGGYBACK).0, WIDE)),
        [
            "2 > 1: fetch offset 0",
            "1: broker 2 has LEO 0 · fetch waits",
            "Consumer > 1: fetch offset 0",
            "1: fetch waits",
            "Producer > 1: produce m1, acks=all",
            "1: LEO 0 → 1",
            "1 > 2: m1, HW 0",
            "2: LEO 0 → 1",
            "2 > 1: fetch offset 1 = ack",
            "1: broker 2 has LEO 1 · HW 0 → 1 · fetch waits",
            "1 > Producer: ✓ ack, offset 0",
            "1 > Consumer: m1, HW 1",
            "500 ms later: a waiting fetch returns without new records (1 idle or repeated message)",
            "1 > 2: HW 1",
            "2: HW 0 → 1",
        ]
    );
}

#[test]
fn every_message_has_its_own_row_in_order_of_events() {
    for script in [ONE, TWICE, SIX, GC_PAUSE, REASSIGNMENT] {
        let (run, index) = of(script);
        // The simulator keeps polling after the run's end, to confirm that the cluster is idle.
        let end = Clock::new(&[&run], &Set::new()).end();
        for idle in [false, true] {
            let diagram = diagram(&run, Layout { idle, ..WIDE });
            let ends = run
                .messages
                .iter()
                .map(|record| (record.end_event.unwrap_or(record.sent_event), record.id));
            let mut expected: Vec<_> = ends
                .filter(|(event, id)| {
                    run.events[event.0 as usize].at <= end && (idle || !index.is_idle(*id))
                })
                .collect();
            expected.sort();
            let drawn = diagram.arrows().map(|arrow| arrow.message);
            assert!(drawn.eq(expected.into_iter().map(|(_, id)| id)), "{script}");
            for pair in diagram.rows.windows(2) {
                assert!(pair[0].event <= pair[1].event && pair[0].bottom == pair[1].top);
                if pair[1].label.contains("has LEO") {
                    assert!(pair[0].label.starts_with("fetch offset"), "{pair:?}");
                }
            }
        }
    }
}

/// The left, right and baseline of each text in the markup.
fn text_boxes(markup: &str) -> Vec<(i64, i64, i64, &str)> {
    let texts = markup.split("<text class=\"seq-text ").skip(1);
    let boxes = texts.map(|text| {
        let parts: Vec<_> = text.splitn(6, '"').collect();
        let [x, y] = [parts[2], parts[4]].map(|number| number.parse::<i64>().unwrap());
        let words = parts[5][1..].split_once('<').unwrap().0;
        let is_bold = ["seq-name", "seq-label", "seq-step"].contains(&parts[0]);
        let width = i64::from(if is_bold { BOLD_FONT } else { FONT }.width(words));
        let left = x - if parts[0] == "seq-time" {
            width
        } else {
            width / 2
        };
        (left, left + width, y, words)
    });
    boxes.collect()
}

#[test]
fn no_text_overlaps_or_leaves_the_drawing() {
    for script in [TWICE, SIX, GC_PAUSE, REASSIGNMENT] {
        let (run, _) = of(script);
        for (locale, width) in Locale::ALL
            .into_iter()
            .flat_map(|locale| [280, 368, 668].map(|width| (locale, width)))
        {
            let diagram = draw(
                &Text::bundled(locale),
                &run,
                Layout { width, ..WIDE },
                &Set::new(),
            );
            for markup in [
                diagram.draw_heading().markup,
                diagram.markup(0, diagram.height()),
            ] {
                let boxes = text_boxes(&markup);
                assert!(boxes.len() > 4);
                for (place, a) in boxes.iter().enumerate() {
                    assert!(a.0 >= 0 && a.1 <= i64::from(width), "{width}: {a:?}");
                    for b in boxes[..place].iter().filter(|b| (a.2 - b.2).abs() < 15) {
                        assert!(a.1 <= b.0 + 1 || b.1 <= a.0 + 1, "{width}: {a:?} {b:?}");
                    }
                }
            }
        }
    }
}

#[test]
fn a_record_is_followed_from_message_to_message() {
    let (run, _) = of(ONE);
    let carried = run
        .messages
        .iter()
        .filter(|m| idle::carries(&run, &m.message, 1));
    let kinds: Vec<bool> = carried
        .map(|m| matches!(m.message.body, Body::FetchResponse(_)))
        .collect();
    // The produce request and its response, and the fetch responses to two followers and the
    // consumer.
    assert_eq!(
        kinds.iter().filter(|fetched| **fetched).count(),
        3,
        "{kinds:?}"
    );
    assert_eq!(kinds.len(), 5, "{kinds:?}");
    assert!(
        run.messages
            .iter()
            .all(|m| !idle::carries(&run, &m.message, 2))
    );
}

#[test]
fn a_repeated_loss_is_drawn_once() {
    let (run, index) = of("at 0ms produce\nat 20ms isolate 3\nat 9000ms heal 3\n");
    let lost = run
        .messages
        .iter()
        .filter(|record| loss(&run, record).is_some());
    let kept = lost
        .clone()
        .filter(|record| !index.is_idle(record.id))
        .count();
    assert!(0 < kept && kept < lost.count(), "{kept}");
    let (run, _) = of(TWICE);
    let dropped = run
        .messages
        .iter()
        .find(|record| loss(&run, record) == Some(Loss::Dropped));
    let diagram = diagram(&run, WIDE);
    let row = diagram.row_of_message(dropped.unwrap().id).unwrap();
    assert_eq!(row.arrow().unwrap().end, ArrowEnd::Lost);
    assert_eq!(row.label, "not delivered: ✓ ack, offset 1");
}

#[test]
fn a_repeated_rejection_is_drawn_once_and_then_counted() {
    let (run, _) =
        of("set retries=30\nat 0ms kill 2\nat 0ms kill 3\nthen await-fenced 3\nthen produce");
    let rejections = |lines: &[String]| {
        lines
            .iter()
            .filter(|line| line.ends_with("NOT_ENOUGH_REPLICAS"))
            .count()
    };
    let folded = lines(&diagram(&run, WIDE));
    assert_eq!(rejections(&folded), 1);
    assert!(
        folded
            .last()
            .unwrap()
            .ends_with("idle or repeated messages)"),
        "{folded:#?}"
    );
    assert_eq!(
        rejections(&lines(&diagram(&run, Layout { idle: true, ..WIDE }))),
        31
    );
}

#[test]
fn a_delayed_message_says_when_it_was_sent() {
    let lines = lines(&diagram(&of(GC_PAUSE).0, WIDE));
    for wanted in [
        "Producer > 1: produce m2, acks=1 (sent at 2.00 s)",
        "1: truncates: LEO 2 → 1",
    ] {
        assert!(lines.iter().any(|line| line == wanted), "{lines:#?}");
    }
}

#[test]
fn the_batches_of_one_fetch_share_a_note() {
    let script = "set acks=1\nat 0ms pause-fetch 3\nat 5ms produce\nat 9ms produce\nat 15ms produce\nat 40ms resume-fetch 3";
    let lines = lines(&diagram(&of(script).0, WIDE));
    let notes: Vec<_> = lines
        .iter()
        .filter(|line| line.starts_with("3: LEO"))
        .collect();
    assert!(
        notes.len() < 3 && notes[notes.len() - 1].contains("→ 3"),
        "{lines:#?}"
    );
    assert!(
        notes.iter().all(|note| note.matches("LEO").count() == 1),
        "{notes:?}"
    );
}

#[test]
fn a_hidden_client_loses_its_lane_its_messages_and_their_notes() {
    let (run, _) = of(PIGGYBACK);
    let parts = Parts::ALL.without([FigurePart::Consumer]);
    let range = Some((Millis(0), Millis(20)));
    let all = diagram(&run, Layout { range, ..WIDE });
    let some = diagram(
        &run,
        Layout {
            parts,
            range,
            ..WIDE
        },
    );
    let mut expected = lines(&all);
    expected.retain(|line| !line.contains("Consumer") && line != "1: fetch waits");
    assert_eq!(lines(&some), expected);
    assert_eq!((all.lanes.len(), some.lanes.len()), (4, 3));
}

#[test]
fn an_expanded_pause_shows_the_messages_that_it_counts() {
    for script in [PIGGYBACK, "at 0ms produce\nat 3s produce"] {
        let (run, _) = of(script);
        let closed = diagram(&run, WIDE);
        let mut pauses = 0;
        for row in &closed.rows {
            let RowKind::Pause(Some(fold)) = row.kind else {
                continue;
            };
            let mut expanded = Set::new();
            expanded.insert(fold.from);
            let open = draw(&Text::english(), &run, WIDE, &expanded);
            let (_, count) = row.label.rsplit_once('(').unwrap();
            let count: usize = count.split_once(' ').unwrap().0.parse().unwrap();
            let added = open.arrows().count() - closed.arrows().count();
            assert!(added >= count, "{added}: {}", row.label);
            pauses += 1;
        }
        assert!(pauses > 0);
    }
}

#[test]
fn a_pause_gives_the_time_of_each_fetch_whether_folded_or_expanded() {
    let (run, _) = of("set replication.factor=2\nat 1200ms produce");
    let pauses = |diagram: &Diagram| {
        let rows = diagram.rows.iter();
        let pauses = rows.filter(|row| matches!(row.kind, RowKind::Pause(_)));
        pauses
            .map(|row| row.label.replace('\u{a0}', " "))
            .collect::<Vec<_>>()
    };
    let closed = diagram(&run, WIDE);
    let expected = "1 s later: 2 empty fetches, 500 ms each";
    assert!(
        pauses(&closed)[0].starts_with(expected),
        "{:?}",
        pauses(&closed)
    );
    let mut expanded = Set::new();
    expanded.extend(
        Clock::new(&[&run], &Set::new())
            .folds()
            .map(|fold| fold.from),
    );
    let open = pauses(&draw(&Text::english(), &run, WIDE, &expanded));
    assert!(
        open[1].starts_with("500 ms later") && !open.concat().contains("1 s later"),
        "{open:?}"
    );
    assert!(closed.omits_idle && !diagram(&run, Layout { idle: true, ..WIDE }).omits_idle);
}

#[test]
fn a_line_is_dotted_only_while_the_model_has_its_broker_down() {
    let (run, _) = of("start leader=1 isr=1,2\nbroker 1\nbroker 2\nbroker 3 down\nthen produce");
    assert!(diagram(&run, WIDE).initial_roles.down.contains(BrokerId(3)));
    let (run, _) = of(include_str!(
        "../../../../core/tests/engine/scripts/exit-on-truncation-1-0.hw"
    ));
    let last = diagram(&run, WIDE).rows.pop().unwrap();
    for broker in &run.last().cluster().brokers {
        assert_eq!(last.roles.down.contains(broker.id), !broker.is_up());
    }
}

#[test]
fn a_range_starts_with_the_roles_of_its_time_and_a_question_hides_the_rest() {
    let (run, _) = of(SIX);
    let whole = diagram(&run, WIDE);
    let elected = whole
        .rows
        .iter()
        .find(|row| row.label == "leader, epoch 1")
        .unwrap();
    let range = Some((elected.at.plus(Millis(1)), run.end));
    let late = diagram(&run, Layout { range, ..WIDE });
    assert_eq!(late.initial_roles, elected.roles);
    assert!(late.rows.iter().all(|row| row.at > elected.at));
    let until = Some(run.after(elected.event));
    assert_eq!(
        diagram(&run, Layout { until, ..WIDE })
            .rows
            .last()
            .unwrap()
            .event,
        elected.event
    );
    assert_eq!(
        whole.y_after_events(elected.event.0 as usize + 1),
        elected.bottom
    );
}

#[test]
fn a_long_run_is_written_in_small_parts() {
    let (run, _) = of("repeat 300 after 4ms produce");
    let diagram = diagram(&run, WIDE);
    assert!(diagram.arrows().count() > 2_000);
    let mut written = 0;
    for top in (0..diagram.height()).step_by(1_000) {
        let markup = diagram.markup(top, top + 1_000);
        assert!(markup.len() < 30_000, "{}", markup.len());
        written += markup.matches("seq-wire").count();
    }
    assert!(written >= diagram.arrows().count());
}

#[test]
fn a_diagram_says_that_it_omits_idle_messages_even_if_it_draws_none() {
    let (run, _) = of("at 2s produce");
    let range = Some((Millis(400), Millis(600)));
    let closed = diagram(&run, Layout { range, ..WIDE });
    assert!(closed.rows.is_empty() && closed.omits_idle);
}

#[test]
fn a_retry_is_named_and_is_a_duplicate_only_if_the_log_has_its_records() {
    const RETRY: &str = "Producer > 1: retry: produce m1, acks=all";
    const DUPLICATE: &str = "1: duplicate m1: LEO 1 → 2";
    for (script, expected) in [
        ("produce\nthen produce", &[][..]),
        (RESENT, &[RETRY, DUPLICATE]),
        ("set retries=3\nproduce lose=response", &[RETRY, DUPLICATE]),
        ("set retries=3\nproduce lose=request", &[RETRY]),
        (
            "set client=java\nproduce lose=response",
            &[RETRY, "1 > Producer: ✓ ack, offset 0 (duplicate skipped)"],
        ),
        (
            "set rf=1 min.insync.replicas=1\nproduce id=a\nthen bounce 1 keep=0\nthen produce\nthen produce retry-of=a",
            &[RETRY],
        ),
    ] {
        let mut named = lines(&diagram(&of(script).0, WIDE));
        named.retain(|line| line.contains("retry:") || line.contains("duplicate"));
        assert_eq!(named, expected, "{script}");
    }
}

#[test]
fn a_brief_diagram_keeps_every_record_and_ack() {
    let (run, _) = of(RESENT);
    let [full, brief] = [false, true].map(|brief| lines(&diagram(&run, Layout { brief, ..WIDE })));
    let mut expected = full;
    expected.retain(|line| {
        line.contains(" > ")
            && ["m1", "ack", "Producer"]
                .iter()
                .any(|word| line.contains(word))
    });
    assert_eq!(
        brief
            .into_iter()
            .filter(|line| line.contains(" > "))
            .collect::<Vec<_>>(),
        expected
    );
}

#[test]
fn a_restart_says_when_its_hw_is_older() {
    for (steps, expected) in [
        ("at 1s bounce 2", "LEO 1, HW 0 (older checkpoint)"),
        ("at 6s bounce 2", "LEO 1, HW 1"),
        ("at 1s restart 2", "LEO 1, HW 1"),
        ("at 1s bounce 2 keep=0", "LEO 0, HW 0"),
    ] {
        let lines = lines(&diagram(&of(&format!("{ONE}\n{steps}")).0, WIDE));
        assert!(
            lines.iter().any(|line| line.ends_with(expected)),
            "{lines:#?}"
        );
    }
}

#[test]
fn a_truncation_shows_the_numbers_that_decide_it() {
    let labels = |script: &str| -> Vec<String> {
        let rows = diagram(&of(script).0, WIDE).rows;
        rows.into_iter().map(|row| row.label).collect()
    };

    let forked = labels(include_str!("../../../i18n/tests/posts/forked-log.hw"));
    let about_epochs: Vec<_> = forked.iter().filter(|it| it.contains("epoch")).collect();
    assert_eq!(
        about_epochs,
        [
            "fetch offset 3, last epoch 2",
            "diverged: epoch 1 ends at offset 2",
            "truncates: LEO 3 → 1, where its own epoch 1 ends"
        ]
    );
    assert!(forked.contains(&"#1, HW 0".to_owned()), "{forked:#?}");

    let behind = labels(
        "set rf=2\nstart leader=1 isr=1\nbroker 1 log-start=25 log=0:10 hw=35\nbroker 2 log=0:10 hw=10\nthen check",
    );
    let note = "starts again at 25, the leader's log start".to_owned();
    assert!(behind.contains(&note), "{behind:#?}");
}
