//! Explains an idle period between events by naming the timer whose expiry ended it.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{ChangeReason, Event, EventKind};
use highwater_core::kafka::ids::{EventId, Millis};
use highwater_core::sim::Run;
use highwater_i18n::{Text, say};

/// How far back from an event to search for the timer that caused it. An older timer did not end the idle period.
const RECENT: Millis = Millis(100);

/// Names the timer that led to an event, by following its triggers back.
pub fn reason(text: &Text, run: &Run, event: EventId) -> Option<String> {
    let find = |id: EventId| run.events.get(id.0 as usize);
    let last = find(event)?;
    std::iter::successors(Some(last), |event| find(event.cause.trigger?))
        .take_while(|event| last.at.since(event.at) < RECENT)
        .find_map(|event| match event.kind {
            // The decision to send a message is not recorded as the trigger of `MessageSent`. It is the event just
            // before, so look there.
            EventKind::MessageSent { .. } => find(EventId(event.id.0.checked_sub(1)?))
                .filter(|decision| {
                    decision.at == event.at
                        && matches!(
                            decision.kind,
                            EventKind::FetchServed { .. }
                                | EventKind::ProduceCompleted { .. }
                                | EventKind::ProduceSent { .. }
                                | EventKind::IsrProposed { .. }
                        )
                })
                .and_then(|decision| timer(text, decision)),
            _ => timer(text, event),
        })
}

fn timer(text: &Text, event: &Event) -> Option<String> {
    Some(match (&event.kind, event.cause.rule) {
        (
            EventKind::BrokerFenced {
                broker,
                session_expired: true,
            }
            | EventKind::PartitionChanged {
                reason: ChangeReason::SessionExpired(broker),
                ..
            },
            _,
        ) => say!(text, PauseSession, broker = *broker),
        (
            EventKind::PartitionChanged {
                reason: ChangeReason::UncleanElectionTimer | ChangeReason::LeaderRebalance,
                ..
            },
            _,
        ) => {
            say!(text, PauseElection)
        }
        (EventKind::BrokerUnfenced { broker }, _) => say!(text, PauseUnfenced, broker = *broker),
        (EventKind::IsrProposed { .. }, Rule::IsrShrink) => say!(text, PauseLagCheck),
        (_, Rule::DelayedFetchExpired) => say!(text, PauseFetchWait),
        (_, Rule::DelayedProduceExpired | Rule::ProducerRequestTimeout) => {
            say!(text, PauseRequestTimeout)
        }
        (_, Rule::ProducerDeliveryTimeout) => say!(text, PauseDeliveryTimeout),
        (EventKind::ProduceSent { attempt: 2.., .. }, _) => say!(text, PauseRetry),
        (_, Rule::FetchBackoff) => say!(text, PauseBackoff),
        _ => return None,
    })
}
