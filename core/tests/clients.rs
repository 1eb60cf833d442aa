//! The producer, the consumer and transactions, against the behaviour of Kafka's Java clients.

mod consumer;
mod producer;
mod reconnection;
mod recovery;
mod transactions;

use highwater_core::kafka::event::{EventKind, Outcome};
use highwater_core::kafka::ids::Offset;
use highwater_core::kafka::record::Payload;
use highwater_core::scenario::parse;
use highwater_core::sim::{Run, run};

use crate::support::CORE_DIR;

fn of(script: &str) -> Run {
    run(&parse(script).unwrap())
}

fn script(name: &str) -> String {
    std::fs::read_to_string(format!("{CORE_DIR}/cases/clients/{name}.hw")).unwrap()
}

fn case(name: &str) -> Run {
    of(&script(name))
}

fn case_with(name: &str, settings: &str) -> Run {
    of(&format!("set {settings}\n{}", script(name)))
}

/// The final leader's batches, each named after its first record.
fn log(run: &Run) -> String {
    let batches = run.last().cluster().acting_leader().unwrap().log.batches();
    let names = batches.iter().map(|batch| match batch.payload {
        Payload::Records { first } => format!("m{first}"),
        Payload::Marker { commit } => if commit { "commit" } else { "abort" }.to_owned(),
        Payload::Before => "initial".to_owned(),
    });
    names.collect::<Vec<_>>().join(" ")
}

/// The time and outcome of each attempt of a call; an expiry is `NoAnswer`.
fn attempts(run: &Run, call: u32) -> Vec<(u64, Outcome)> {
    run.events
        .iter()
        .filter_map(|event| match event.kind {
            EventKind::ProduceAnswered { send, outcome, .. } if send.0 == call => {
                Some((event.at.0, outcome))
            }
            EventKind::DeliveryTimedOut { send } if send.0 == call => {
                Some((event.at.0, Outcome::NoAnswer))
            }
            _ => None,
        })
        .collect()
}

fn outcomes(run: &Run, call: u32) -> Vec<Outcome> {
    attempts(run, call)
        .into_iter()
        .map(|(_, outcome)| outcome)
        .collect()
}

fn ok(offset: u64) -> Outcome {
    Outcome::Ok(Offset(offset))
}

/// The offsets that the consumer fetched, in order.
fn fetched(run: &Run) -> Vec<u64> {
    run.events
        .iter()
        .flat_map(|event| match event.kind {
            EventKind::Consumed { from, to, .. } => from.0..to.0,
            _ => 0..0,
        })
        .collect()
}
