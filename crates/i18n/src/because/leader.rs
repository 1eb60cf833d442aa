//! Captions for leader events: responses, fetches and proposed ISR changes.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{Event, EventKind, IsrChange};

use super::Narrator;
use crate::say;

impl Narrator<'_> {
    pub(super) fn broker_produce_caption(&self, event: &Event) -> Option<String> {
        let text = self.text;
        Some(match &event.kind {
            EventKind::AppendRefused {
                broker,
                send,
                error,
            } => say!(
                text,
                AppendRefused,
                broker,
                records = self.sent_records(*send),
                error,
            ),
            EventKind::DuplicateRecognised {
                broker,
                send,
                base,
                end,
            } => {
                let offsets = *base..*end;
                say!(
                    text,
                    DuplicateRecognised,
                    broker,
                    records = self.sent_records(*send),
                    offsets
                )
            }
            EventKind::ProduceParked {
                broker,
                send,
                required,
                until,
            } => say!(
                text,
                ProduceParked,
                records = self.sent_records(*send),
                broker,
                required,
                until,
            ),
            EventKind::ProduceCompleted {
                broker,
                send,
                result,
                ..
            } => {
                let records = self.sent_records(*send);
                match result {
                    Ok(_) if event.cause.rule == Rule::AcksNone => {
                        say!(text, CompletedSilently, broker, records)
                    }
                    Ok(_) => say!(text, CompletedOk, broker, records),
                    Err(error) => say!(text, CompletedError, broker, error, records),
                }
            }
            _ => return None,
        })
    }

    pub(super) fn fetch_caption(&self, kind: &EventKind) -> Option<String> {
        let text = self.text;
        Some(match kind {
            EventKind::FetchParked {
                broker,
                by,
                offset,
                until,
            } => say!(text, FetchParked, by, offset, broker, until),
            EventKind::FetchServed {
                broker,
                by,
                offset,
                end,
                hw,
                error,
                diverging,
            } => {
                if let Some(error) = error {
                    say!(text, FetchError, broker, by, offset, error)
                } else if *diverging {
                    say!(text, FetchDiverging, broker, by, offset)
                } else if end > offset {
                    let offsets = *offset..*end;
                    say!(text, FetchData, broker, by, offsets, hw)
                } else {
                    say!(text, FetchEmpty, broker, by, offset, hw)
                }
            }
            EventKind::FollowerStateUpdated {
                leader,
                follower,
                leo,
                last_caught_up,
            } => match last_caught_up {
                Some(at) => say!(text, FollowerState, leader, follower, leo, caught_up = at),
                None => say!(text, FollowerStateNever, leader, follower, leo),
            },
            EventKind::IsrProposed {
                leader,
                isr,
                change,
                members,
            } => {
                let members: Vec<_> = members.iter().collect();
                match change {
                    IsrChange::Shrink => say!(text, IsrShrinkProposed, leader, isr, members),
                    IsrChange::Expand => say!(text, IsrExpandProposed, leader, isr, members),
                }
            }
            EventKind::IsrAnswered { leader, result } => match result {
                Ok(isr) => say!(text, IsrAccepted, leader, isr),
                Err(error) => say!(text, IsrRefused, leader, error),
            },
            _ => return None,
        })
    }
}
