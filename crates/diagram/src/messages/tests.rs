#![allow(clippy::unwrap_used)] // A test that fails may panic.

use highwater_core::kafka::event::Loss;
use highwater_core::kafka::map::Set;
use highwater_core::kafka::message::{Body, Message, Node};
use highwater_core::scenario::parse;
use highwater_core::sim::{Run, impact, run, verdict};
use highwater_i18n::Text;

use super::arrow::End;
use super::idle::{MessageIndex, loss};
use super::*;
use crate::clock::Clock;
use crate::svg::px;
use crate::timeline::Timeline;
use crate::view::Source;

const ONE: &str = "at 0ms produce";
const TWICE: &str = "set retries=3\nat 0ms produce\nat 20ms produce lose=response\nthen produce 3";
const FIVE: &str = "set replication.factor=5\nat 0ms produce 3\nat 9ms kill 1\nthen await-fenced 1\nafter 3ms produce";

fn of(script: &str) -> (Run, MessageIndex) {
    let run = run(&parse(script).unwrap());
    let index = MessageIndex::new(&run);
    (run, index)
}

fn diagram(run: &Run, width: u32, idle: bool) -> Diagram {
    let timeline = &Timeline::new(run, &verdict(run), &impact(run), None);
    let source = Source {
        run,
        timeline,
        name: String::new(),
    };
    let layout = Layout {
        width,
        idle,
        record: Some(1),
        ..Layout::default()
    };
    Diagram::new(
        &Text::english(),
        &source,
        &MessageIndex::new(run),
        &Clock::new(&[run], &Set::new()),
        layout,
    )
}

#[test]
fn every_message_is_drawn_or_counted_and_no_labels_overlap() {
    for script in [
        ONE,
        TWICE,
        FIVE,
        include_str!("../../../../scenarios/four-toggles.hw"),
    ] {
        let (run, index) = of(script);
        for (width, idle) in [(366, false), (366, true), (1072, false), (1072, true)] {
            let diagram = diagram(&run, width, idle);
            let drawn: usize = diagram
                .arrows
                .iter()
                .map(|arrow| 1 + arrow.others.len())
                .sum();
            let counted: usize = diagram.pauses.iter().map(|pause| pause.messages).sum();
            // The simulator polls on for a while after the run's end, to see that nothing more happens.
            let end = Clock::new(&[&run], &Set::new()).end();
            let expected = run
                .messages
                .iter()
                .filter(|message| message.sent_at <= end && (idle || !index.is_idle(message.id)));
            assert_eq!(drawn + counted, expected.count());
            for labels in [&diagram.labels, &diagram.names] {
                for (position, a) in labels.iter().enumerate() {
                    assert!(
                        a.start.x >= 0 && a.start.x + a.width <= px(width as i32),
                        "{a:?}"
                    );
                    for b in labels[..position]
                        .iter()
                        .filter(|b| (a.start.y - b.start.y).abs() < labels::LINE)
                    {
                        assert!(
                            a.start.x + a.width <= b.start.x || b.start.x + b.width <= a.start.x,
                            "{a:?} {b:?}"
                        );
                    }
                }
            }
        }
    }
}

/// The significant messages, as `from to what`.
fn lines(run: &Run, index: &MessageIndex) -> Vec<String> {
    let who = |node: Node| match node {
        Node::Broker(id) => id.to_string(),
        Node::Controller => "controller".to_owned(),
        Node::Producer => "producer".to_owned(),
        Node::Consumer => "consumer".to_owned(),
    };
    let line = |message: &Message| {
        let (what, _) = summary::summary(&message.body);
        format!("{} {} {what}", who(message.from), who(message.to))
    };
    let messages = run.messages.iter().filter(|m| !index.is_idle(m.id));
    messages.map(|m| line(&m.message)).collect()
}

#[test]
fn one_record_takes_two_rounds_of_fetches_and_the_rest_is_idle() {
    let (run, index) = of(ONE);
    let lines = lines(&run, &index);
    for wanted in [
        "producer 1 Produce m1",
        "1 2 m1, HW 0",
        // The fetch offset is the acknowledgement; the HW of its answer was read before.
        "2 1 Fetch 1",
        "1 producer ok, offset 0",
        "1 2 HW 1",
        "1 consumer m1, HW 1",
    ] {
        assert!(
            lines.iter().any(|line| line == wanted),
            "{wanted} in {lines:#?}"
        );
    }
    assert!(
        index.idle() > 4 && lines.len() < 30,
        "{} {lines:#?}",
        index.idle()
    );
    let beats = |line: &&String| line.contains("BrokerHeartbeat");
    assert_eq!(lines.iter().filter(beats).count(), 0);
}

#[test]
fn a_record_is_followed_from_message_to_message() {
    let (run, index) = of(ONE);
    let carried = run.messages.iter().filter(|m| index.carries(m.id, 1));
    let kinds: Vec<bool> = carried
        .map(|m| matches!(m.message.body, Body::FetchResponse(_)))
        .collect();
    // Produced, fetched by two followers and the consumer, answered.
    assert_eq!(
        kinds.iter().filter(|fetched| **fetched).count(),
        3,
        "{kinds:?}"
    );
    assert_eq!(kinds.len(), 5, "{kinds:?}");
    assert!(run.messages.iter().all(|m| !index.carries(m.id, 2)));
}

#[test]
fn a_repeated_loss_is_drawn_once() {
    let (run, index) = of("at 0ms produce\nat 20ms isolate 3\nat 9000ms heal 3\n");
    let lost: Vec<Option<Loss>> = run.messages.iter().map(|m| loss(&run, m)).collect();
    let all = lost.iter().filter(|why| why.is_some()).count();
    let kept = run
        .messages
        .iter()
        .zip(&lost)
        .filter(|(m, why)| why.is_some() && !index.is_idle(m.id))
        .count();
    assert!(0 < kept && kept < all, "{kept} of {all}");
    let (run, index) = of(TWICE);
    let dropped = run
        .messages
        .iter()
        .find(|m| loss(&run, m) == Some(Loss::Dropped))
        .unwrap();
    assert!(!index.is_idle(dropped.id));
    let diagram = diagram(&run, 1072, false);
    let arrow = diagram.arrow(dropped.id).unwrap();
    assert_eq!(arrow.end, End::Lost);
    let (markup, _) = diagram.markup(arrow.from.y, arrow.to.y);
    assert!(
        markup.contains("class=\"msg answer lost") && markup.contains("msg-cross"),
        "{markup}"
    );
}

#[test]
fn a_long_run_is_written_in_small_parts() {
    let mut script = "set retries=2\n".to_owned();
    for n in 0..700 {
        script.push_str(&format!("at {}ms produce\n", n * 4));
    }
    let (run, _) = of(&script);
    assert!(run.events.len() >= 10_000, "{}", run.events.len());
    let diagram = diagram(&run, 1072, true);
    assert!(diagram.arrows.len() > 3_000);
    let mut top = diagram.extent.0;
    let mut written = 0;
    while top < diagram.extent.1 {
        let (markup, left_out) = diagram.markup(top, top + px(1_000));
        assert!(markup.len() < 260_000, "{}", markup.len());
        written += markup.matches("class=\"wire").count() + left_out;
        top += px(1_000);
    }
    assert!(written >= diagram.arrows.len());
}
