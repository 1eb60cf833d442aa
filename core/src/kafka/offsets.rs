//! Handles OffsetsForLeaderEpoch and ListOffsets requests at a broker (`kafka-rules.md` 1.5, 6.2).

use super::broker::Broker;
use super::context::Context;
use super::error::KafkaError;
use super::ids::{LeaderEpoch, MessageId, Offset};
use super::message::{
    Body, DivergingEpoch, ListOffsetsRequest, ListOffsetsResponse, Node,
    OffsetsForLeaderEpochRequest, OffsetsForLeaderEpochResponse,
};
use super::settings::Isolation;
use super::sink::Sink;

impl Broker {
    /// Looks up the end offset of a leader epoch (`Partition.lastOffsetForLeaderEpoch`). With
    /// `only_leader` false, a follower can do the lookup too.
    ///
    /// # Errors
    ///
    /// - FENCED_LEADER_EPOCH or UNKNOWN_LEADER_EPOCH: `current` is older or newer than this
    ///   broker's leader epoch.
    /// - NOT_LEADER_OR_FOLLOWER: this broker is neither leader nor follower, or is a follower and
    ///   `only_leader` is set.
    pub fn epoch_end(
        &self,
        asked: impl Into<Option<LeaderEpoch>>,
        current: Option<LeaderEpoch>,
        only_leader: bool,
    ) -> Result<DivergingEpoch, KafkaError> {
        self.check_epoch(current)?;
        if only_leader && self.leader().is_none() {
            return Err(KafkaError::NotLeaderOrFollower);
        }
        Ok(self.log.epochs().end_offset_for(asked, self.log.leo()))
    }

    /// Handles an OffsetsForLeaderEpoch request.
    pub fn offsets_for_leader_epoch<S: Sink>(
        &self,
        context: &Context<'_>,
        request: MessageId,
        from: Node,
        asked: &OffsetsForLeaderEpochRequest,
        sink: &mut S,
    ) {
        let latest = self.log.epochs().latest();
        let epoch = match latest {
            Some(latest) if context.rules().higher_epoch_answered => asked.epoch.min(latest),
            _ => asked.epoch,
        };
        let answer = self.epoch_end(epoch, asked.current_leader_epoch, true);

        let body = Body::OffsetsForLeaderEpochResponse(OffsetsForLeaderEpochResponse {
            error: answer.err().map(|error| context.rules().rename(error)),
            asked: asked.epoch,
            request_leader_epoch: asked.current_leader_epoch,
            answer: answer.unwrap_or_default(),
        });
        sink.reply(Node::Broker(self.id), from, request, body);
    }

    /// The latest offset to report in ListOffsets: the LEO to a replica, and the HW or LSO to a
    /// client. Since KIP-207, a client gets OFFSET_NOT_AVAILABLE until the HW reaches the start
    /// offset of the current leader epoch (`Partition.fetchOffsetForTimestamp`, `kafka-rules.md`
    /// 1.5).
    ///
    /// # Errors
    /// NOT_LEADER_OR_FOLLOWER, OFFSET_NOT_AVAILABLE, epoch errors.
    pub fn latest_offset(
        &self,
        asked: &ListOffsetsRequest,
        context: &Context<'_>,
    ) -> Result<Offset, KafkaError> {
        self.check_epoch(asked.current_leader_epoch)
            .map_err(|error| context.rules().rename(error))?;
        let Some(leader) = self.leader() else {
            return Err(context.rules().not_leader_error);
        };

        if asked.replica.is_some() {
            return Ok(self.log.leo());
        }
        if context.rules().offset_not_available && self.log.hw() < leader.epoch_start {
            return Err(KafkaError::OffsetNotAvailable);
        }
        Ok(match asked.isolation {
            Isolation::ReadUncommitted => self.log.hw(),
            Isolation::ReadCommitted => self.log.lso(),
        })
    }

    /// The earliest offset: the log start, whoever asks (`Partition.fetchOffsetForTimestamp`).
    ///
    /// # Errors
    /// NOT_LEADER_OR_FOLLOWER, epoch errors.
    pub fn earliest_offset(&self, asked: &ListOffsetsRequest) -> Result<Offset, KafkaError> {
        self.check_epoch(asked.current_leader_epoch)?;
        if self.leader().is_none() {
            return Err(KafkaError::NotLeaderOrFollower);
        }
        Ok(self.log.log_start())
    }

    /// Handles a ListOffsets request.
    pub fn list_offsets<S: Sink>(
        &self,
        context: &Context<'_>,
        request: MessageId,
        from: Node,
        asked: &ListOffsetsRequest,
        sink: &mut S,
    ) {
        let latest = self.latest_offset(asked, context);
        let body = Body::ListOffsetsResponse(ListOffsetsResponse {
            error: latest.err(),
            request_leader_epoch: asked.current_leader_epoch,
            earliest: self.earliest_offset(asked).unwrap_or_default(),
            latest: latest.unwrap_or_default(),
        });
        sink.reply(Node::Broker(self.id), from, request, body);
    }
}
