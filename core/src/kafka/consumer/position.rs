//! Validation (KIP-320) and reset of the consumer's position (`SubscriptionState`,
//! `OffsetFetcher`).

use super::{Consumer, PositionState, validates};
use crate::kafka::cause::{Cause, Quantity, Rule};
use crate::kafka::context::Context;
use crate::kafka::error::KafkaError;
use crate::kafka::event::EventKind;
use crate::kafka::ids::{LeaderEpoch, MessageId, Offset};
use crate::kafka::message::{
    Body, ListOffsetsRequest, ListOffsetsResponse, OffsetsForLeaderEpochRequest,
    OffsetsForLeaderEpochResponse,
};
use crate::kafka::settings::OffsetReset;
use crate::kafka::sink::Sink;

impl Consumer {
    /// Replaces the consumer by one that starts from a committed offset and its leader epoch.
    pub(crate) fn restart<S: Sink>(
        &mut self,
        offset: Offset,
        epoch: Option<LeaderEpoch>,
        sink: &mut S,
    ) {
        let kind = EventKind::ConsumerMoved {
            from: self.position,
            to: offset,
        };
        // The network and the delivered records outlive the process. So do its timers: the new
        // generation cancels a pending fetch, and the timeout timer is reused.
        *self = Consumer {
            position: offset,
            position_epoch: epoch,
            generation: self.generation.wrapping_add(1),
            reachability: std::mem::take(&mut self.reachability),
            received: std::mem::take(&mut self.received),
            timeout_scheduled: self.timeout_scheduled,
            paces_empty_fetches: self.paces_empty_fetches,
            ..Consumer::default()
        };
        sink.event(|| (kind, Cause::of(Rule::ConsumerCommittedOffset)));
    }

    /// Returns the request that resets the position (ListOffsets) or validates it
    /// (OffsetsForLeaderEpoch) before the next fetch. Returns `None` if neither is needed.
    pub(super) fn position_request(&self, context: &Context<'_>) -> Option<Body> {
        let current_leader_epoch = self.request_epoch(context);
        if let PositionState::Resetting { .. } = self.state {
            let isolation = context.settings.isolation;
            return Some(Body::ListOffsetsRequest(ListOffsetsRequest {
                replica: None,
                isolation,
                current_leader_epoch,
            }));
        }

        if self.state != PositionState::Validating {
            return None;
        }
        let epoch = self.position_epoch?;
        Some(Body::OffsetsForLeaderEpochRequest(
            OffsetsForLeaderEpochRequest {
                replica: None,
                current_leader_epoch,
                epoch,
            },
        ))
    }

    /// Records the partition's leader epoch. After a new epoch, the consumer must check its
    /// position for log truncation (`maybeValidatePosition`).
    pub(super) fn note_leader_epoch(&mut self, epoch: LeaderEpoch, context: &Context<'_>) {
        if self.leader_epoch.replace(epoch) != Some(epoch) {
            self.preferred = None;
            if self.state == PositionState::Valid
                && self.position_epoch.is_some()
                && validates(context)
            {
                self.state = PositionState::Validating;
            }
        }
    }

    /// Handles an OffsetsForLeaderEpoch response (`maybeCompleteValidation`). If the last consumed
    /// record's epoch ends before the consumer's position, the log was truncated. Returns whether
    /// to poll again immediately.
    pub(crate) fn validated<S: Sink>(
        &mut self,
        context: &Context<'_>,
        request: MessageId,
        response: &OffsetsForLeaderEpochResponse,
        sink: &mut S,
    ) -> bool {
        if !self.complete(request) {
            return false;
        }
        if response.error.is_some() {
            return self.find_leader(context, sink);
        }

        self.state = PositionState::Valid;
        match response.answer.epoch.zip(response.answer.end_offset) {
            Some((_, end)) if end >= self.position => {}
            Some((epoch, end)) if context.settings.auto_offset_reset != OffsetReset::None => {
                let from = self.position;
                self.position = end;
                self.position_epoch = Some(epoch);
                sink.event(|| {
                    (
                        EventKind::ConsumerMoved { from, to: end },
                        Cause::of(Rule::ConsumerValidation)
                            .number(Quantity::ConsumerPosition, from)
                            .number(Quantity::LastFetchedEpoch, response.asked)
                            .number(Quantity::DivergingEnd, end),
                    )
                });
            }
            _ => self.begin_reset(true, context, sink),
        }
        true
    }

    /// Applies `auto.offset.reset`. `truncated` is true after a failed validation, and false for an
    /// offset out of range.
    pub(super) fn begin_reset<S: Sink>(
        &mut self,
        truncated: bool,
        context: &Context<'_>,
        sink: &mut S,
    ) {
        if context.settings.auto_offset_reset == OffsetReset::None {
            self.state = PositionState::Failed;
            let kind = EventKind::ConsumerStopped {
                position: self.position,
                truncated,
            };
            sink.event(|| (kind, Cause::of(Rule::ConsumerNoReset)));
        } else {
            self.state = PositionState::Resetting { truncated };
        }
    }

    /// Handles a ListOffsets response by moving the position to the offset that `auto.offset.reset`
    /// selects. Returns whether to poll again immediately.
    pub(crate) fn offsets_listed<S: Sink>(
        &mut self,
        context: &Context<'_>,
        request: MessageId,
        response: &ListOffsetsResponse,
        sink: &mut S,
    ) -> bool {
        if !self.complete(request) {
            return false;
        }

        let to = match (context.settings.auto_offset_reset, response.error) {
            // A new leader may refuse to report the latest offset (KIP-207), but always reports the
            // earliest.
            (OffsetReset::Earliest, None | Some(KafkaError::OffsetNotAvailable)) => {
                response.earliest
            }
            (_, None) => response.latest,
            (_, Some(_)) => return self.find_leader(context, sink),
        };

        let from = self.position;
        let kind = match self.state {
            PositionState::Resetting { truncated: true } => EventKind::ConsumerMoved { from, to },
            _ => EventKind::ConsumerFailed {
                error: KafkaError::OffsetOutOfRange,
                position: to,
            },
        };

        self.position = to;
        self.position_epoch = None;
        self.state = PositionState::Valid;
        sink.event(|| {
            (
                kind,
                Cause::of(Rule::ConsumerReset).number(Quantity::FetchOffset, from),
            )
        });
        true
    }
}
