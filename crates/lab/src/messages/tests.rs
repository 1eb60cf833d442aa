use std::assert_matches;
use std::collections::BTreeSet;
use std::iter::successors;

use highwater_core::kafka::message::Body;
use highwater_core::{scenario, sim};
use highwater_diagram::cluster::labels::message::sequence_diagram_label;
use highwater_diagram::messages::idle::MessageIndex;
use highwater_diagram::part::Parts;
use highwater_i18n::because::Narrator;

use super::*;
use crate::session::{Session, views};

fn failover() -> Run {
    let script = include_str!("../../../../scenarios/acknowledged-by-one.hw");
    sim::run(&scenario::parse(script).expect("a valid script"))
}

#[test]
fn every_message_has_distinct_fields() {
    let mut kinds = BTreeSet::new();
    let run = failover();
    for record in &run.messages {
        let body = &record.message.body;
        let fields = message_fields::fields(body);
        assert_eq!(
            fields.is_empty(),
            matches!(body, Body::Disconnected),
            "{body:?}"
        );
        let names: BTreeSet<_> = fields.iter().map(|field| field.name).collect();
        assert_eq!(names.len(), fields.len(), "{body:?}");
        kinds.insert(message_fields::name(body, &run.scenario.settings.rules));
    }
    assert!(kinds.len() >= 11, "{kinds:?}");
}

#[test]
fn an_isr_change_has_the_name_that_its_release_gives_it() {
    let text = Text::english();
    for (version, expected) in [
        ("0.11", "ZooKeeper"),
        ("2.6", "ZooKeeper"),
        ("2.7", "AlterIsr"),
        ("3.1", "AlterIsr"),
        ("3.2", "AlterPartition"),
    ] {
        let script = format!("set version={version}\nstart leader=1 isr=1,2");
        let run = sim::run(&scenario::parse(&script).unwrap());
        let rules = &run.scenario.settings.rules;
        let is_change =
            |it: &&MessageRecord| matches!(it.message.body, Body::AlterPartitionRequest(_));
        let request = run.messages.iter().find(is_change).unwrap();
        let response = counterpart(&run, request.id).unwrap();

        let mut words = vec![sequence_diagram_label(&text, &request.message.body, rules).text];
        for record in [request, response] {
            let sent = &run.events[record.sent_event.0 as usize];
            words.push(Narrator::new(&text, &run).caption(sent));
            words.push(summary(&text, &run, record));
        }
        for words in words {
            assert!(words.contains(expected), "{version}: {words}");
            assert!(
                expected != "ZooKeeper" || !words.contains("controller"),
                "{words}"
            );
        }
    }
}

#[test]
fn only_followers_send_their_log_start_offset() {
    let mut seen = BTreeSet::new();
    for record in &failover().messages {
        if let Body::FetchRequest(request) = &record.message.body {
            let fields = message_fields::fields(&record.message.body);
            let start = fields
                .into_iter()
                .find(|field| field.name == "logStartOffset");
            seen.insert((request.replica.is_some(), start.expect("the field").value));
        }
    }
    assert_eq!(
        seen,
        [(false, "-1".to_owned()), (true, "0".to_owned())].into()
    );
}

#[test]
fn a_produce_request_has_a_response_and_effects() {
    let run = failover();
    let is_produce =
        |record: &&MessageRecord| matches!(record.message.body, Body::ProduceRequest(_));
    let request = run.messages.iter().find(is_produce).expect("a request");
    let line = summary(&Text::english(), &run, request);
    assert!(
        line.contains("broker 1: ProduceRequest") && line.ends_with("arrived at 1 ms"),
        "{line}"
    );
    let response = counterpart(&run, request.id).expect("a response");
    assert_matches!(response.message.body, Body::ProduceResponse(_));
    assert_eq!(
        counterpart(&run, response.id).map(|record| record.id),
        Some(request.id)
    );
    let caused = effects(&run, request).expect("it arrived");
    assert!(
        caused
            .iter()
            .any(|event| matches!(event.kind, EventKind::Appended { .. }))
    );
    let lost = run
        .messages
        .iter()
        .find(|record| loss(&run, record).is_some());
    assert!(effects(&run, lost.expect("a lost message")).is_none());
}

#[test]
fn moves_visit_every_drawn_message_in_both_directions() {
    let (run, session) = (failover(), Session::new("acknowledged-by-one"));
    let timelines = views::timelines(&session);
    let source = &views::sources(&Text::english(), &session, &timelines)[0];
    let diagram = Diagram::new(
        &Text::english(),
        source,
        &MessageIndex::new(&run),
        session.clock(),
        views::message_layout(&session, 1072, Parts::ALL),
    );
    let go = |step: Move, from| step.target(&run, &diagram, from, Millis(522));
    let walk =
        |start, step| successors(go(start, None), |id| go(step, Some(*id))).collect::<Vec<_>>();
    let forward = walk(Move::First, Move::Next);
    assert_eq!(forward.len(), diagram.arrows().count());
    assert!(
        forward
            .into_iter()
            .rev()
            .eq(walk(Move::Last, Move::Previous))
    );
    let at_playhead = go(Move::Next, None).and_then(|id| find(&run, id));
    assert_eq!(at_playhead.map(|record| record.sent_at), Some(Millis(522)));
}
