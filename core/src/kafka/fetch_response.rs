//! The follower's handling of the leader's responses (`AbstractFetcherThread.processFetchRequest`;
//! `kafka-rules.md` 2.5, 6.3 to 6.5).

use super::broker::{Broker, Role};
use super::cause::{Cause, Quantity, Rule};
use super::context::Context;
use super::error::KafkaError;
use super::event::{EventKind, TruncationReason};
use super::follower::Phase;
use super::ids::{LeaderEpoch, MessageId, Offset};
use super::message::{
    DivergingEpoch, FetchResponse, ListOffsetsResponse, OffsetsForLeaderEpochResponse,
};
use super::record::{Batch, Payload};
use super::release::Feature;
use super::rules::Truncation;
use super::sink::Sink;
use super::truncation::truncation_point;

impl Broker {
    /// Handles a fetch response (`AbstractFetcherThread.processFetchRequest`).
    pub fn fetch_answered<S: Sink>(
        &mut self,
        context: &Context<'_>,
        request: MessageId,
        response: &FetchResponse,
        sink: &mut S,
    ) {
        if !self.complete_request(request) {
            return;
        }
        if !self.is_current(response) {
            return self.schedule_next_request(context, sink);
        }

        match (response.error, response.diverging) {
            (None, Some(diverging)) => {
                let leo = self.log.leo();
                let point =
                    truncation_point(diverging, self.log.epochs(), leo, response.fetch_offset);
                self.truncate(
                    point.to,
                    Rule::FollowerTruncate,
                    Some(diverging),
                    context,
                    sink,
                );
                self.set_ignored_hw(Some(response.high_watermark));
                self.resume_after_truncation(context, sink);
            }
            (None, None) => {
                if !self.omits_partition(response) {
                    self.set_ignored_hw(None);
                    let before = self.log.leo();
                    self.apply_fetched_data(context, response, sink);
                    self.record_successful_fetch(self.log.leo() > before);
                }
                self.schedule_next_request(context, sink);
            }
            (Some(error), _) => {
                self.set_ignored_hw(None);
                self.fetch_failed(error, response.request_leader_epoch, context, sink)
            }
        }
    }

    /// Whether the follower's fetch offset and leader epoch are unchanged since the request.
    fn is_current(&self, response: &FetchResponse) -> bool {
        let Role::Follower(follower) = &self.role else {
            return false;
        };
        let same_epoch = response
            .request_leader_epoch
            .is_none_or(|epoch| epoch == follower.epoch);
        same_epoch && response.fetch_offset == self.log.leo()
    }

    /// Whether Kafka would omit the partition from this incremental fetch response, leaving the
    /// follower's HW unchanged. It does so when there are no records and the HW was already sent in
    /// a diverging-epoch response, whose HW the follower ignores. Observed on 4.4.0.
    fn omits_partition(&self, response: &FetchResponse) -> bool {
        let ignored_hw = self.follower().and_then(|f| f.passed_over_hw);
        response.batches.is_empty() && ignored_hw == Some(response.high_watermark)
    }

    /// Appends the batches, then adopts the leader's HW and log start
    /// (`ReplicaFetcherThread.processPartitionData`, `kafka-rules.md` 1.4).
    fn apply_fetched_data<S: Sink>(
        &mut self,
        context: &Context<'_>,
        response: &FetchResponse,
        sink: &mut S,
    ) {
        let Role::Follower(follower) = &self.role else {
            return;
        };

        let id = self.id;
        let epoch = follower.epoch;
        self.append_fetched_batches(context, response, epoch, sink);

        let from = self.log.hw();
        self.checkpoint_before_hw(context);
        self.log.set_hw(response.high_watermark);
        let to = self.log.hw();
        if to != from {
            sink.event(|| {
                (
                    EventKind::HwChanged {
                        broker: id,
                        from,
                        to,
                        leads: false,
                    },
                    Cause::of(Rule::FollowerHw)
                        .number(Quantity::ResponseHw, response.high_watermark)
                        .number(Quantity::Leo(id), self.log.leo())
                        .number(Quantity::Waited, response.parked),
                )
            });
        }

        self.advance_log_start(response.log_start, Rule::FollowerLogStart, context, sink);
        // Consumers read from this follower only up to its HW (KIP-392), so a new HW may complete
        // their waiting fetches.
        if to != from && context.has(Feature::FollowerHwWakesConsumer) {
            self.complete_parked_fetches(context, sink);
        }
    }

    /// Appends as many of the response's batches as a follower in leader epoch `epoch` accepts.
    fn append_fetched_batches<S: Sink>(
        &mut self,
        context: &Context<'_>,
        response: &FetchResponse,
        epoch: LeaderEpoch,
        sink: &mut S,
    ) {
        let id = self.id;
        let limit = self.fetch_limit.map(|most| self.log.leo().plus(most));
        for (index, batch) in response.batches.iter().enumerate() {
            if context.rules().higher_epoch_batches_skipped && batch.epoch > epoch {
                break;
            }
            let Some(batch) = limit_batch(limit, index == 0, batch) else {
                break;
            };
            if !self.log.append_follower(batch) {
                break;
            }
            let leo = self.log.leo();
            sink.event(|| {
                (
                    EventKind::Appended {
                        broker: id,
                        batch,
                        send: None,
                        leo,
                    },
                    Cause::of(Rule::FollowerAppend)
                        .number(Quantity::FetchOffset, response.fetch_offset)
                        .number(Quantity::Records, batch.count),
                )
            });
        }
    }

    /// Stores the current HW in the checkpoint if a periodic write has fallen due. Call this before
    /// changing the HW.
    pub(super) fn checkpoint_before_hw(&mut self, context: &Context<'_>) {
        let hw = self.log.hw();
        self.checkpoint
            .hw_changes(context.settings.hw_checkpoint_interval, context.now, hw);
    }

    fn fetch_failed<S: Sink>(
        &mut self,
        error: KafkaError,
        request_epoch: Option<LeaderEpoch>,
        context: &Context<'_>,
        sink: &mut S,
    ) {
        let Role::Follower(follower) = &mut self.role else {
            return;
        };
        match error {
            KafkaError::FencedLeaderEpoch if request_epoch == Some(follower.epoch) => {
                follower.phase = Phase::Failed;
                let epoch = follower.epoch;
                sink.event(|| {
                    (
                        EventKind::FetchFailed {
                            broker: self.id,
                            error,
                        },
                        Cause::of(Rule::PartitionFenced).number(Quantity::RequestEpoch, epoch),
                    )
                });
            }
            KafkaError::OffsetOutOfRange => {
                follower.phase = Phase::OutOfRange;
                self.ask_leader(context, sink);
            }
            _ => self.back_off(Some(error), context, sink),
        }
    }

    /// Handles an OffsetsForLeaderEpoch response by truncating the log (before 2.8;
    /// `kafka-rules.md` 6.3).
    pub fn epoch_end_answered<S: Sink>(
        &mut self,
        context: &Context<'_>,
        request: MessageId,
        response: &OffsetsForLeaderEpochResponse,
        sink: &mut S,
    ) {
        if !self.complete_request(request) {
            return;
        }
        if let Some(error) = response.error {
            return self.fetch_failed(error, response.request_leader_epoch, context, sink);
        }

        let leo = self.log.leo();
        let (to, completed) = match (context.rules().truncation, response.answer.end_offset) {
            // The leader could not resolve the epoch, so fall back to the HW.
            (_, None) => (self.log.hw(), true),
            (Truncation::LeaderEpochAndOffset, Some(_)) => {
                let point = truncation_point(response.answer, self.log.epochs(), leo, leo);
                (point.to, point.completed)
            }
            (_, Some(end)) => (end.min(leo), true),
        };
        self.truncate(
            to,
            Rule::FollowerTruncate,
            Some(response.answer),
            context,
            sink,
        );

        // An incomplete truncation asks again with an earlier epoch, if the log still has one.
        if completed || self.log.epochs().latest().is_none() {
            self.set_phase(Phase::Fetching);
        }
        self.ask_leader(context, sink);
    }

    /// Handles the ListOffsets response that follows OFFSET_OUT_OF_RANGE (`fetchOffsetAndTruncate`,
    /// `kafka-rules.md` 6.5). Returns whether the broker must now shut down.
    pub fn list_offsets_answered<S: Sink>(
        &mut self,
        context: &Context<'_>,
        request: MessageId,
        response: &ListOffsetsResponse,
        sink: &mut S,
    ) -> bool {
        if !self.complete_request(request) {
            return false;
        }
        if let Some(error) = response.error {
            self.set_phase(Phase::Fetching);
            self.fetch_failed(error, response.request_leader_epoch, context, sink);
            return false;
        }

        let leo = self.log.leo();
        if response.latest < leo {
            if context.rules().exits_rather_than_truncate && !self.metadata.unclean_leader_election
            {
                let hangs = !context.has(Feature::ExitCompletes);
                self.exit(leo, response.latest, hangs, sink);
                return !hangs;
            }
            self.truncate(
                response.latest,
                Rule::FollowerOutOfRange,
                None,
                context,
                sink,
            );
        } else if response.earliest > leo {
            // The leader has deleted the records that this follower needs next.
            self.log.truncate_fully(response.earliest);
            sink.event(|| {
                (
                    EventKind::Truncated {
                        broker: self.id,
                        from: leo,
                        to: response.earliest,
                        hw: response.earliest,
                        reason: TruncationReason::LeaderLogStart,
                    },
                    Cause::of(Rule::FollowerOutOfRange).number(Quantity::FetchOffset, leo),
                )
            });
        }

        self.set_phase(Phase::Fetching);
        self.record_successful_fetch(true);
        self.ask_leader(context, sink);
        false
    }

    /// Models a follower that is ahead of its leader and logs "Exiting because log truncation is
    /// not allowed" (`ReplicaFetcherThread.handleOffsetOutOfRange`). If it `hangs`, as observed on
    /// 0.10.2.2, the shutdown hook deadlocks on the fetcher thread, so the broker stays registered
    /// but stops fetching.
    fn exit<S: Sink>(&mut self, leo: Offset, leader_leo: Offset, hangs: bool, sink: &mut S) {
        self.set_phase(Phase::Failed);
        sink.event(|| {
            (
                EventKind::BrokerExited {
                    broker: self.id,
                    leo,
                    leader_leo,
                    hangs,
                },
                Cause::of(Rule::FollowerOutOfRange).number(Quantity::Leo(self.id), leo),
            )
        });
    }

    /// Truncates the log, and emits `Truncated` if records were removed. Epoch entries at or after
    /// the new LEO are always dropped.
    pub(super) fn truncate<S: Sink>(
        &mut self,
        to: Offset,
        rule: Rule,
        diverging: Option<DivergingEpoch>,
        context: &Context<'_>,
        sink: &mut S,
    ) {
        let id = self.id;
        let from = self.log.leo();
        let hw = self.log.hw();
        let own_end = diverging.and_then(|answer| {
            self.log
                .epochs()
                .end_offset_for(answer.epoch?, from)
                .end_offset
        });
        if let Some(answer) = diverging {
            sink.event(|| {
                (
                    EventKind::Diverged {
                        broker: id,
                        epoch: answer.epoch,
                        end: answer.end_offset,
                        cut: to,
                    },
                    Cause::of(rule)
                        .number(Quantity::DivergingEpoch, answer.epoch)
                        .number(Quantity::DivergingEnd, answer.end_offset)
                        .number(Quantity::OwnEpochEnd, own_end)
                        .number(Quantity::Leo(id), from),
                )
            });
        }

        self.checkpoint_before_hw(context);
        self.log.truncate_to(to);
        let leo = self.log.leo();
        if leo < from {
            sink.event(|| {
                let mut cause = Cause::of(rule)
                    .number(Quantity::Hw(id), hw)
                    .number(Quantity::Leo(id), from);
                if let Some(answer) = diverging {
                    cause = cause.number(Quantity::DivergingEnd, answer.end_offset);
                }

                let reason = match diverging.and_then(|answer| answer.epoch.zip(answer.end_offset))
                {
                    None if rule == Rule::FollowerOutOfRange => TruncationReason::LeaderLogEnd,
                    None => TruncationReason::Hw,
                    // The follower may lack the leader's epoch, and then cuts at an earlier one.
                    Some((epoch, end)) if to != end => {
                        TruncationReason::OwnEpochEnd(self.log.epochs().latest().unwrap_or(epoch))
                    }
                    Some((epoch, _)) if own_end.is_some_and(|own_end| own_end < to) => {
                        TruncationReason::LeaderEpochEnd(epoch)
                    }
                    Some((epoch, _)) => TruncationReason::EpochEnd(epoch),
                };
                (
                    EventKind::Truncated {
                        broker: id,
                        from,
                        to: leo,
                        hw: self.log.hw(),
                        reason,
                    },
                    cause,
                )
            });
        }
    }
}

/// Returns the part of `batch` that a throttled follower appends when it may copy only up to offset
/// `limit`. A batch from the initial log (`Payload::Before`) is split at `limit`. Any other batch
/// is taken whole if it fits or, as with `replica.fetch.max.bytes`, if it is the first in the
/// response.
fn limit_batch(limit: Option<Offset>, first: bool, batch: &Batch) -> Option<Batch> {
    match limit {
        Some(end) if batch.payload == Payload::Before => batch.up_to(end),
        Some(end) if batch.end() > end && !first => None,
        _ => Some(*batch),
    }
}
