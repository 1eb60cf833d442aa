//! The follower's fetch loop (`AbstractFetcherThread`, `ReplicaFetcherThread`; `kafka-rules.md`
//! 2.5, 6.3 to 6.5).

use super::broker::{Broker, Role};
use super::cause::{Cause, Quantity, Rule};
use super::context::Context;
use super::error::KafkaError;
use super::event::EventKind;
use super::follower::Phase;
use super::ids::{BrokerId, MessageId, Millis, Offset};
use super::message::{Body, FetchRequest, ListOffsetsRequest, Node, OffsetsForLeaderEpochRequest};
use super::rules::{Rules, Truncation};
use super::settings::Isolation;
use super::sink::{Sink, Timer};

impl Broker {
    /// Chooses whether a new fetcher starts by truncating or by fetching
    /// (`AbstractFetcherThread.partitionFetchState`). It skips the initial truncation if the
    /// release reports divergence in fetch responses and the log has a leader epoch.
    pub(super) fn first_phase(&self, leader: Option<BrokerId>, rules: &Rules) -> Phase {
        match (leader, rules.truncation) {
            (None, _) => Phase::Idle,
            (Some(_), Truncation::InFetch) if self.log.epochs().latest().is_some() => {
                Phase::Fetching
            }
            (Some(_), _) => Phase::Truncating,
        }
    }

    pub(super) fn must_truncate_to_hw(&self, rules: &Rules) -> bool {
        let truncating = self.follower().map(|f| f.phase) == Some(Phase::Truncating);
        let by_hw =
            rules.truncation == Truncation::HighWatermark || self.log.epochs().latest().is_none();
        truncating && by_hw
    }

    /// If the follower is due to truncate, truncates its log to its HW and returns true
    /// (`AbstractFetcherThread.truncateToHighWatermark`). This applies only when the Kafka release
    /// predates leader epochs or the log has none.
    pub fn maybe_truncate<S: Sink>(&mut self, context: &Context<'_>, sink: &mut S) -> bool {
        if !self.must_truncate_to_hw(context.rules()) {
            return false;
        }

        self.truncate(self.log.hw(), Rule::TruncateToHw, None, context, sink);
        self.set_phase(Phase::Fetching);
        true
    }

    /// Remembers the HW from a diverging-epoch fetch response, which the follower does not apply to
    /// its log. `None` clears it.
    pub(super) fn set_ignored_hw(&mut self, hw: Option<Offset>) {
        if let Role::Follower(follower) = &mut self.role {
            follower.passed_over_hw = hw;
        }
    }

    pub(super) fn set_phase(&mut self, phase: Phase) {
        if let Role::Follower(follower) = &mut self.role {
            follower.phase = phase;
        }
    }

    /// Sends the follower's next request, after a delay if the script has slowed the follower.
    pub(super) fn schedule_next_request<S: Sink>(&mut self, context: &Context<'_>, sink: &mut S) {
        if self.fetch_delay == Millis(0) {
            return self.ask_leader(context, sink);
        }
        let at = context.now.plus(self.fetch_delay);
        self.schedule_request_at(at, sink);
    }

    fn schedule_request_at<S: Sink>(&mut self, at: Millis, sink: &mut S) {
        let id = self.id;
        let Role::Follower(follower) = &mut self.role else {
            return;
        };
        follower.backoff_until = Some(at);
        sink.timer(
            at,
            Timer::FollowerFetch {
                broker: id,
                generation: follower.generation,
            },
        );
    }

    /// Sends the next request when a back-off or a scripted fetch delay ends.
    pub fn follower_fetch_due<S: Sink>(
        &mut self,
        context: &Context<'_>,
        generation: u32,
        sink: &mut S,
    ) {
        let Role::Follower(follower) = &mut self.role else {
            return;
        };
        let due = follower.backoff_until.is_some_and(|at| at <= context.now);
        if follower.generation != generation || !due || follower.in_flight.is_some() {
            return;
        }

        follower.backoff_until = None;
        self.ask_leader(context, sink);
    }

    /// Sends the leader a Fetch, OffsetsForLeaderEpoch or ListOffsets request, depending on the
    /// follower's `Phase`.
    pub fn ask_leader<S: Sink>(&mut self, context: &Context<'_>, sink: &mut S) {
        let id = self.id;
        let settings = context.settings;
        let latest_epoch = self.log.epochs().latest();
        let Role::Follower(follower) = &mut self.role else {
            return;
        };
        let Some(leader) = follower.leader else {
            return;
        };

        let current_leader_epoch = context.rules().epoch_fencing.then_some(follower.epoch);
        let body = match follower.phase {
            Phase::Idle | Phase::Failed => return,
            Phase::Truncating => Body::OffsetsForLeaderEpochRequest(OffsetsForLeaderEpochRequest {
                replica: Some(id),
                current_leader_epoch,
                epoch: latest_epoch.unwrap_or_default(),
            }),
            Phase::OutOfRange => Body::ListOffsetsRequest(ListOffsetsRequest {
                replica: Some(id),
                isolation: Isolation::ReadUncommitted,
                current_leader_epoch,
            }),
            Phase::Fetching => Body::FetchRequest(FetchRequest {
                replica: Some(id),
                broker_epoch: if context.rules().checks_broker_epoch() {
                    self.epoch
                } else {
                    None
                },
                max_wait: settings.replica_fetch_wait_max,
                min_bytes: settings.replica_fetch_min_bytes,
                max_bytes: settings.replica_fetch_max_bytes,
                isolation: Isolation::ReadUncommitted,
                current_leader_epoch,
                fetch_offset: self.log.leo(),
                last_fetched_epoch: if context.rules().truncation == Truncation::InFetch {
                    latest_epoch
                } else {
                    None
                },
                log_start: self.log.log_start(),
                client_metadata: false,
            }),
        };

        follower.in_flight = Some(sink.request(Node::Broker(id), Node::Broker(leader), body));
        follower.backoff_until = None;
    }

    /// Clears the request in flight if it is `request`. Returns false for an outdated response.
    pub(super) fn complete_request(&mut self, request: MessageId) -> bool {
        match &mut self.role {
            Role::Follower(follower) if follower.in_flight == Some(request) => {
                follower.in_flight = None;
                true
            }
            _ => false,
        }
    }

    /// Delays the next fetch after an error or a disconnection.
    pub(super) fn back_off<S: Sink>(
        &mut self,
        error: Option<KafkaError>,
        context: &Context<'_>,
        sink: &mut S,
    ) {
        if let Role::Follower(follower) = &mut self.role {
            follower.keeps_delay = true;
        }
        self.wait_before_fetch(Rule::FetchBackoff, error, context, sink);
    }

    /// Records a successful fetch. If it returned records or is the first success in this leader
    /// epoch, the follower also clears the back-off stored by an earlier failed fetch.
    pub(super) fn record_successful_fetch(&mut self, with_records: bool) {
        if let Role::Follower(follower) = &mut self.role {
            if with_records || !follower.answered {
                follower.keeps_delay = false;
            }
            follower.answered = true;
        }
    }

    /// Resumes fetching after a truncation. Since Kafka 4.0, the follower waits first if the
    /// back-off from an earlier failed fetch has not been cleared.
    pub(super) fn resume_after_truncation<S: Sink>(&mut self, context: &Context<'_>, sink: &mut S) {
        let delayed = self.follower().is_some_and(|follower| follower.keeps_delay);
        if context.rules().truncation_delays_again && delayed {
            return self.wait_before_fetch(Rule::TruncationDelay, None, context, sink);
        }
        self.schedule_next_request(context, sink);
    }

    fn wait_before_fetch<S: Sink>(
        &mut self,
        rule: Rule,
        error: Option<KafkaError>,
        context: &Context<'_>,
        sink: &mut S,
    ) {
        let until = context.now.plus(context.settings.replica_fetch_backoff);
        sink.event(|| {
            (
                EventKind::FetchBackedOff {
                    broker: self.id,
                    error,
                    until,
                },
                Cause::of(rule).number(Quantity::Backoff, context.settings.replica_fetch_backoff),
            )
        });
        self.schedule_request_at(until, sink);
    }

    /// Handles a broken connection to the leader.
    pub fn fetch_disconnected<S: Sink>(
        &mut self,
        context: &Context<'_>,
        request: MessageId,
        sink: &mut S,
    ) {
        if self.complete_request(request) {
            self.set_ignored_hw(None);
            self.back_off(None, context, sink);
        }
    }
}
