//! Fetch requests at a broker (`ReplicaManager.fetchMessages`, `Partition.fetchRecords`;
//! `kafka-rules.md` 2.2 to 2.4).

use super::broker::{Broker, ParkedFetch, Role};
use super::cause::{Cause, Quantity, Rule};
use super::context::Context;
use super::error::KafkaError;
use super::event::EventKind;
use super::ids::{BrokerId, LeaderEpoch, MessageId, Millis, Offset};
use super::leader::FetchPosition;
use super::message::{Body, DivergingEpoch, FetchRequest, FetchResponse, Node};
use super::record::Batch;
use super::release::Feature;
use super::settings::{Isolation, IsrMode};
use super::sink::{Sink, Timer};

/// The result of reading the log for a fetch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FetchRead {
    /// The batches that the fetcher may see.
    pub batches: Vec<Batch>,
    /// The diverging epoch to report, if the requester's log diverges from this broker's log.
    pub diverging: Option<DivergingEpoch>,
    /// The HW when the log was read, before the fetch could advance it.
    pub hw: Offset,
    /// The LSO when the log was read, before the fetch could advance it.
    pub lso: Offset,
    /// The log start offset.
    pub log_start: Offset,
    /// The LEO when the log was read.
    pub leo: Offset,
}

impl Broker {
    /// Handles a fetch request from a follower or a consumer.
    pub fn fetch<S: Sink>(
        &mut self,
        context: &Context<'_>,
        request: MessageId,
        from: Node,
        fetch: &FetchRequest,
        sink: &mut S,
    ) {
        if self.check_epoch(fetch.current_leader_epoch).is_ok()
            && let Some(replica) = self.preferred_read_replica(fetch, context)
        {
            return self.redirect_consumer(request, from, fetch, replica, sink);
        }

        // Read first, so that the response has the HW from before this fetch could advance it.
        let mut read = self.read(fetch, context);
        let has_new_hw = self.has_new_hw_for(fetch, context);
        if let (Ok(found), Some(follower)) = (&read, fetch.replica)
            && found.diverging.is_none()
        {
            let leo = found.leo;
            if let Err(error) = self.update_follower_state(context, follower, fetch, leo, sink) {
                read = Err(error);
            }
        }

        let ready = match &read {
            Err(_) => true,
            Ok(found) => {
                found.diverging.is_some()
                    || has_new_hw
                    || fetch.max_wait == Millis(0)
                    || bytes(&found.batches, context) >= fetch.min_bytes
            }
        };
        if ready {
            self.serve(request, from, fetch, read, Millis(0), sink);
        } else {
            self.park_fetch(context, request, from, fetch, sink);
        }
    }

    /// Makes a fetch wait for data, at most for its maximum wait time.
    fn park_fetch<S: Sink>(
        &mut self,
        context: &Context<'_>,
        request: MessageId,
        from: Node,
        fetch: &FetchRequest,
        sink: &mut S,
    ) {
        let until = context.now.plus(fetch.max_wait);
        sink.event(|| {
            (
                EventKind::FetchParked {
                    broker: self.id,
                    by: from,
                    offset: fetch.fetch_offset,
                    until,
                },
                Cause::of(Rule::DelayedFetch)
                    .number(Quantity::FetchOffset, fetch.fetch_offset)
                    .number(Quantity::Leo(self.id), self.log.leo())
                    .number(Quantity::FetchMaxWait, fetch.max_wait),
            )
        });

        sink.timer(
            until,
            Timer::FetchExpires {
                broker: self.id,
                request,
            },
        );
        self.parked_fetches.push(ParkedFetch {
            request,
            from,
            fetch: fetch.clone(),
            since: context.now,
            until,
        });

        // Recheck all waiting fetches. This one may have advanced the HW, which can unblock a
        // consumer's fetch, or may itself be ready by now
        // (`DelayedOperationPurgatory.tryCompleteElseWatch`).
        self.complete_parked_fetches(context, sink);
    }

    /// Whether the leader's HW is above the HW that it last sent to this follower. In Kafka 2.4 and
    /// 2.5 only, that completes the follower's waiting fetch (`followerNeedsHwUpdate`).
    fn has_new_hw_for(&self, fetch: &FetchRequest, context: &Context<'_>) -> bool {
        let state = || self.leader()?.followers.get(&fetch.replica?);
        context.rules().hw_wakes_follower_fetch
            && state().is_some_and(|state| state.last_sent_hw < self.log.hw())
    }

    /// Reads the log for a fetch request without changing any state (`Partition.readRecords`,
    /// `kafka-rules.md` 2.2).
    ///
    /// # Errors
    /// The error of the first check that fails, in Kafka's order.
    pub fn read(
        &self,
        fetch: &FetchRequest,
        context: &Context<'_>,
    ) -> Result<FetchRead, KafkaError> {
        self.check_may_serve(fetch, context)?;

        let (leo, log_start) = (self.log.leo(), self.log.log_start());
        let mut read = FetchRead {
            batches: Vec::new(),
            diverging: None,
            hw: self.log.hw(),
            lso: self.log.lso(),
            log_start,
            leo,
        };

        // The requester has diverged if this log lacks its last epoch, or ends that epoch earlier.
        if let Some(last) = fetch.last_fetched_epoch {
            let epoch_end = self.log.epochs().end_offset_for(last, leo);
            let (Some(epoch), Some(end)) = (epoch_end.epoch, epoch_end.end_offset) else {
                return Err(KafkaError::OffsetOutOfRange);
            };
            if fetch.fetch_offset < log_start {
                return Err(KafkaError::OffsetOutOfRange);
            }
            if epoch < last || end < fetch.fetch_offset {
                read.diverging = Some(epoch_end);
                return Ok(read);
            }
        }

        if fetch.fetch_offset < log_start || fetch.fetch_offset > leo {
            return Err(KafkaError::OffsetOutOfRange);
        }
        let bound = self.read_limit(fetch);
        if fetch.fetch_offset < bound {
            read.batches = self.log.read(
                fetch.fetch_offset,
                bound,
                fetch.max_bytes,
                context.settings.record_bytes,
            );
        }
        Ok(read)
    }

    /// Checks the request's leader epoch, this broker's role, and that a follower is a replica.
    fn check_may_serve(
        &self,
        fetch: &FetchRequest,
        context: &Context<'_>,
    ) -> Result<(), KafkaError> {
        let rules = context.rules();
        self.check_epoch(fetch.current_leader_epoch)
            .map_err(|error| rules.rename(error))?;

        let needs_leader =
            fetch.replica.is_some() || !fetch.client_metadata || !rules.follower_reads;
        let serves = match &self.role {
            Role::Leader(_) => true,
            Role::Follower(_) => !needs_leader,
            Role::None => false,
        };
        if !serves {
            return Err(rules.not_leader_error);
        }

        if let (Some(follower), Some(leader)) = (fetch.replica, self.leader())
            && !leader.followers.contains_key(&follower)
        {
            return Err(match fetch.current_leader_epoch {
                Some(_) => KafkaError::UnknownLeaderEpoch,
                None => rules.not_leader_error,
            });
        }
        Ok(())
    }

    /// The exclusive read limit: the LEO for followers, the HW or LSO for consumers
    /// (`kafka-rules.md` 2.2).
    fn read_limit(&self, fetch: &FetchRequest) -> Offset {
        match (fetch.replica, fetch.isolation) {
            (Some(_), _) => self.log.leo(),
            (None, Isolation::ReadUncommitted) => self.log.hw(),
            (None, Isolation::ReadCommitted) => self.log.lso(),
        }
    }

    /// Whether a fetch starts beyond its read limit, in a release that responds to it at once.
    pub(super) fn is_too_far_ahead_to_wait(
        &self,
        fetch: &FetchRequest,
        context: &Context<'_>,
    ) -> bool {
        fetch.fetch_offset > self.read_limit(fetch) && context.has(Feature::FetchPastLimitCompletes)
    }

    /// Checks the request's leader epoch, if it has one (`Partition.checkCurrentLeaderEpoch`).
    pub(super) fn check_epoch(&self, requested: Option<LeaderEpoch>) -> Result<(), KafkaError> {
        let local = match &self.role {
            Role::Leader(leader) => leader.epoch,
            Role::Follower(follower) => follower.epoch,
            Role::None => return Err(KafkaError::NotLeaderOrFollower),
        };
        match requested {
            Some(epoch) if epoch < local => Err(KafkaError::FencedLeaderEpoch),
            Some(epoch) if epoch > local => Err(KafkaError::UnknownLeaderEpoch),
            _ => Ok(()),
        }
    }

    /// Records a follower's position, then tries to expand the ISR, advance the HW and complete
    /// waiting requests, in that order (`kafka-rules.md` 2.3).
    fn update_follower_state<S: Sink>(
        &mut self,
        context: &Context<'_>,
        follower: BrokerId,
        fetch: &FetchRequest,
        leo: Offset,
        sink: &mut S,
    ) -> Result<(), KafkaError> {
        let registered = self.metadata.broker(follower).map(|image| image.epoch);
        let id = self.id;
        let Role::Leader(leader) = &mut self.role else {
            return Err(KafkaError::NotLeaderOrFollower);
        };
        let Some(state) = leader.followers.get_mut(&follower) else {
            return Err(KafkaError::UnknownLeaderEpoch);
        };

        let registered = if context.rules().checks_broker_epoch() {
            registered
        } else {
            None
        };
        let previously_caught_up = state.last_caught_up;
        let position = FetchPosition {
            offset: fetch.fetch_offset,
            log_start: fetch.log_start,
            broker_epoch: fetch.broker_epoch,
        };
        let changed = state.update(position, leo, context.now, registered)?;
        if context.rules().hw_wakes_follower_fetch && fetch.max_wait > Millis(0) {
            state.last_sent_hw = self.log.hw();
        }

        let caught_up = state.last_caught_up;
        if changed {
            let by_previous_fetch = fetch.fetch_offset < leo && previously_caught_up != caught_up;
            let rule = if by_previous_fetch {
                Rule::PreviousFetch
            } else {
                Rule::FollowerState
            };
            sink.event(|| {
                (
                    EventKind::FollowerStateUpdated {
                        leader: id,
                        follower,
                        leo: fetch.fetch_offset,
                        last_caught_up: caught_up,
                    },
                    Cause::of(rule)
                        .number(Quantity::FetchOffset, fetch.fetch_offset)
                        .number(Quantity::Leo(id), leo),
                )
            });
        }

        if context.settings.isr_mode == IsrMode::Auto {
            self.maybe_expand_isr(context, follower, sink);
        }
        if changed {
            self.try_hw(context, sink);
        }
        Ok(())
    }

    /// Sends the fetch response for `read`. `parked` is how long the request waited.
    fn serve<S: Sink>(
        &self,
        request: MessageId,
        from: Node,
        fetch: &FetchRequest,
        read: Result<FetchRead, KafkaError>,
        parked: Millis,
        sink: &mut S,
    ) {
        let end = read
            .as_ref()
            .ok()
            .and_then(|r| r.batches.last())
            .map_or(fetch.fetch_offset, Batch::end);
        sink.event(|| {
            let error = read.as_ref().err().copied();
            let diverging = read.as_ref().is_ok_and(|r| r.diverging.is_some());
            let rule = match error {
                Some(KafkaError::FencedLeaderEpoch | KafkaError::UnknownLeaderEpoch) => {
                    Rule::FetchEpochCheck
                }
                Some(KafkaError::OffsetOutOfRange) => Rule::FetchOutOfRange,
                Some(_) => Rule::FetchNotLeader,
                None if diverging => Rule::FetchDiverging,
                None if parked > Millis(0) && end == fetch.fetch_offset => {
                    Rule::DelayedFetchExpired
                }
                None => Rule::FetchRead,
            };
            let hw = read.as_ref().map_or(self.log.hw(), |r| r.hw);
            (
                EventKind::FetchServed {
                    broker: self.id,
                    by: from,
                    offset: fetch.fetch_offset,
                    end,
                    hw,
                    error,
                    diverging,
                },
                self.serve_cause(rule, fetch, hw, parked),
            )
        });

        let empty = self.empty_response(fetch, parked);
        let response = match read {
            Ok(read) => FetchResponse {
                high_watermark: read.hw,
                last_stable_offset: read.lso,
                log_start: read.log_start,
                diverging: read.diverging,
                aborted: self.aborted_in(fetch, end),
                batches: read.batches,
                ..empty
            },
            Err(error) => FetchResponse {
                error: Some(error),
                ..empty
            },
        };
        sink.reply(
            Node::Broker(self.id),
            from,
            request,
            Body::FetchResponse(response),
        );
    }

    /// A successful response to `fetch` with the log's current offsets and no records.
    pub(super) fn empty_response(&self, fetch: &FetchRequest, parked: Millis) -> FetchResponse {
        FetchResponse {
            error: None,
            fetch_offset: fetch.fetch_offset,
            request_leader_epoch: fetch.current_leader_epoch,
            high_watermark: self.log.hw(),
            last_stable_offset: self.log.lso(),
            log_start: self.log.log_start(),
            diverging: None,
            batches: Vec::new(),
            aborted: Vec::new(),
            preferred_read_replica: None,
            parked,
        }
    }

    fn serve_cause(&self, rule: Rule, fetch: &FetchRequest, hw: Offset, parked: Millis) -> Cause {
        let mut cause = Cause::of(rule)
            .number(Quantity::FetchOffset, fetch.fetch_offset)
            .number(Quantity::Leo(self.id), self.log.leo())
            .number(Quantity::Hw(self.id), hw);
        if let Some(epoch) = fetch.current_leader_epoch {
            cause = cause.number(Quantity::RequestEpoch, epoch).number(
                Quantity::BrokerLeaderEpoch(self.id),
                self.metadata.partition.leader_epoch,
            );
        }
        if let Some(last) = fetch.last_fetched_epoch {
            cause = cause.number(Quantity::LastFetchedEpoch, last);
        }
        if parked > Millis(0) {
            cause = cause.number(Quantity::Waited, parked);
        }
        cause
    }

    /// First offsets of the aborted transactions that a read_committed fetch up to `end` must skip.
    pub fn aborted_in(&self, fetch: &FetchRequest, end: Offset) -> Vec<Offset> {
        if fetch.replica.is_some() || fetch.isolation == Isolation::ReadUncommitted {
            return Vec::new();
        }
        self.log.aborted_transactions(fetch.fetch_offset, end)
    }

    /// Completes the waiting fetches that are now ready (`DelayedFetch.tryComplete`).
    pub(super) fn complete_parked_fetches<S: Sink>(&mut self, context: &Context<'_>, sink: &mut S) {
        if self.parked_fetches.is_empty() {
            return;
        }

        let parked = std::mem::take(&mut self.parked_fetches);
        for wait in parked {
            let read = self.read(&wait.fetch, context);
            let ready = match &read {
                Err(_) => true,
                Ok(found) => {
                    found.diverging.is_some()
                        || self.has_new_hw_for(&wait.fetch, context)
                        || self.is_too_far_ahead_to_wait(&wait.fetch, context)
                        || bytes(&found.batches, context) >= wait.fetch.min_bytes
                }
            };

            if ready {
                self.serve(
                    wait.request,
                    wait.from,
                    &wait.fetch,
                    read,
                    context.now.since(wait.since),
                    sink,
                );
            } else {
                self.parked_fetches.push(wait);
            }
        }
    }

    /// Completes a fetch whose wait expired, with the available records and the current HW (rules
    /// 1.4, 2.4).
    pub fn fetch_expires<S: Sink>(
        &mut self,
        request: MessageId,
        context: &Context<'_>,
        sink: &mut S,
    ) {
        let found = self
            .parked_fetches
            .iter()
            .position(|w| w.request == request && w.until <= context.now);
        let Some(index) = found else { return };
        let wait = self.parked_fetches.remove(index);
        let read = self.read(&wait.fetch, context);
        self.serve(
            wait.request,
            wait.from,
            &wait.fetch,
            read,
            context.now.since(wait.since),
            sink,
        );
    }
}

/// The size of `batches` in bytes, for the fetch size limits.
fn bytes(batches: &[Batch], context: &Context<'_>) -> u64 {
    let records: u64 = batches
        .iter()
        .fold(0, |sum, batch| sum.saturating_add(batch.count));
    records.saturating_mul(context.settings.record_bytes)
}
