//! The inspector panel: the cluster's internal state at an instant, and the tool output that an
//! operator would see.

mod broker;
mod controller;
mod table;
#[cfg(test)]
mod tests;

use highwater_core::kafka::context::Context;
use highwater_core::kafka::ids::MessageId;
use highwater_core::operator::{self, Topic};
use highwater_core::sim::{Instant, MessageRecord, Run};
use highwater_diagram::marks::logs_have_epochs;
use highwater_i18n::Text;

pub use table::InspectorTable;

use crate::message_fields::{Field, fields_in_release, name, node};

const RECENT_MESSAGES: usize = 16;
const TAIL_LINES: usize = 200;

/// Builds the inspector's tables for `instant`: the replicas' state, then the controller's.
pub fn tables(text: &Text, run: &Run, instant: Instant) -> Vec<InspectorTable> {
    let state = run.at(instant);
    let cluster = state.cluster();
    let context = Context {
        settings: &cluster.settings,
        now: state.simulation.now,
    };
    let assigned = &cluster.controller.partition.replicas;
    let replicas: Vec<_> = cluster
        .brokers
        .iter()
        .filter(|broker| assigned.contains(&broker.id))
        .collect();

    let mut tables = vec![broker::overview_table(&replicas, &context)];
    let has_epochs = logs_have_epochs(&cluster.settings);
    tables.extend(
        replicas
            .iter()
            .map(|replica| broker::log_table(replica, has_epochs)),
    );

    for replica in replicas {
        if let Some(leader) = replica.leader() {
            tables.push(broker::followers_table(text, replica, leader, &context));
            tables.push(broker::delayed_produce_table(replica, leader));
        }
        if replica.leader().is_some() || !replica.parked_fetches.is_empty() {
            tables.push(broker::delayed_fetch_table(replica));
        }
    }

    tables.extend([
        controller::partition_table(cluster),
        controller::broker_sessions_table(cluster),
    ]);
    tables
}

/// A message and its delivery status at an instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecentMessage {
    pub id: MessageId,
    /// A line with the send and arrival times, sender, receiver and message type. `×` means lost
    /// and `…` in flight.
    pub summary: String,
    /// The message's protocol fields.
    pub fields: Vec<Field>,
}

/// The last messages sent up to `instant`, newest first.
pub fn recent_messages(run: &Run, instant: Instant) -> Vec<RecentMessage> {
    // An event's id is its index in the run, so ids below this count are in the past.
    let past_event_count = run.events_before(instant);
    let describe = |record: &MessageRecord| {
        let ended = record
            .end_event
            .is_some_and(|end| (end.0 as usize) < past_event_count);
        let arrival = match record.arrived_at {
            _ if !ended => "…".to_owned(),
            Some(at) => format!("→ {at} ms"),
            None => "×".to_owned(),
        };
        let message = &record.message;
        let (from, to) = (node(message.from), node(message.to));
        let rules = &run.scenario.settings.rules;
        let kind = name(&message.body, rules);
        RecentMessage {
            id: record.id,
            summary: format!("{} ms {arrival} · {from} → {to}: {kind}", record.sent_at),
            fields: fields_in_release(&message.body, rules),
        }
    };

    let sent = run
        .messages
        .partition_point(|record| (record.sent_event.0 as usize) < past_event_count);
    run.messages[..sent]
        .iter()
        .rev()
        .take(RECENT_MESSAGES)
        .map(describe)
        .collect()
}

/// Simulated output that an operator would see, in Kafka's own format: a CLI tool's output, a file
/// or metrics.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Output {
    /// The heading of the output: the command line, or the names of the process and its file.
    pub title: String,
    /// The whole output, which the Copy button copies. [`Output::tail`] shortens it for display.
    pub content: String,
}

impl Output {
    /// Returns the last lines of the output, with an ellipsis in place of the omitted lines.
    pub fn tail(&self) -> String {
        match self.content.rmatch_indices('\n').nth(TAIL_LINES) {
            Some((cut, _)) => format!("…{}", &self.content[cut..]),
            None => self.content.clone(),
        }
    }
}

/// The tool output, files and metrics that an operator would see at `instant`.
pub fn operator_outputs(run: &Run, instant: Instant) -> Vec<Output> {
    let topic = Topic::default();
    let sections = operator::sections(&operator::view(run, instant, &topic), &topic);
    let outputs = sections.into_iter().map(|section| Output {
        title: match section.origin {
            Some(origin) => format!("{origin}: {}", section.name),
            None => section.name,
        },
        content: section.text,
    });
    outputs.collect()
}
