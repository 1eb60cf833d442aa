//! Captions for connections, transaction failures and the consumer's position.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{Event, EventKind, Outcome};
use highwater_core::kafka::message::Node;

use super::Narrator;
use crate::say;

/// Whether the producer itself failed the send, because the request timed out or the transaction
/// can no longer be used.
pub(super) fn is_failed_by_producer(event: &Event) -> bool {
    matches!(
        event.cause.rule,
        Rule::ProducerRequestTimeout | Rule::TransactionUnusable
    )
}

impl Narrator<'_> {
    pub(super) fn client_caption(&self, event: &Event) -> Option<String> {
        let text = self.text;
        Some(match event.kind {
            EventKind::ProduceAnswered {
                send,
                outcome: Outcome::Refused(error),
                ..
            } if event.cause.rule == Rule::ProducerRequestTimeout => {
                say!(
                    text,
                    ProducerTimedOut,
                    records = self.sent_records(send),
                    error
                )
            }
            EventKind::ProduceAnswered { send, .. } if is_failed_by_producer(event) => {
                say!(text, ProducerDiscarded, records = self.sent_records(send))
            }
            EventKind::ProduceQueued { broker, send } => {
                say!(
                    text,
                    ProduceQueued,
                    records = self.sent_records(send),
                    broker
                )
            }
            EventKind::ClientDisconnected {
                client: Node::Consumer,
                broker,
            } => say!(text, ConsumerDisconnected, broker),
            EventKind::ClientDisconnected { broker, .. } => {
                say!(text, ProducerDisconnected, broker)
            }
            EventKind::ConsumerMoved { from, to } => say!(text, ConsumerMoved, from, to),
            EventKind::ConsumerStopped {
                position,
                truncated,
            } => {
                let exception = if truncated {
                    "LogTruncationException"
                } else {
                    "OffsetOutOfRangeException"
                };
                say!(text, ConsumerStopped, position, exception)
            }
            EventKind::TransactionEndFailed {
                transaction,
                commit: true,
                error,
            } => say!(text, TransactionCommitFailed, transaction, error),
            EventKind::TransactionEndFailed {
                transaction, error, ..
            } => say!(text, TransactionAbortFailed, transaction, error),
            _ => return None,
        })
    }
}
