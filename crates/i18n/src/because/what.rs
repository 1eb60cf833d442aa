//! Describes an event in one sentence.

use highwater_core::kafka::cause::{Quantity, Rule, Value};
use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::{Event, EventKind, HwHold, LinkState, Outcome, Stop};

use super::numbers::recorded_value;
use super::{Narrator, payload_arg};
use crate::describe::config_value;
use crate::step::step_of_run;
use crate::{Arg, say};

/// Whether an [`EventKind::Appended`] is the leader's own append rather than a follower's copy.
fn is_leader_append(event: &Event) -> bool {
    matches!(event.kind, EventKind::Appended { send: Some(_), .. })
        || matches!(event.cause.rule, Rule::LeaderAppend | Rule::Transaction)
}

impl Narrator<'_> {
    /// Describes an event without explaining it.
    pub fn caption(&self, event: &Event) -> String {
        // Each function returns `None` for the events of other topics. The first match wins, so
        // special cases precede general ones, as `client_caption` precedes `producer_caption`.
        let kind = &event.kind;
        self.zookeeper_caption(event)
            .or_else(|| self.incident_or_override_caption(event))
            .or_else(|| self.scripted_event_caption(kind))
            .or_else(|| self.message_caption(kind))
            .or_else(|| self.client_caption(event))
            .or_else(|| self.producer_caption(kind))
            .or_else(|| self.log_caption(event))
            .or_else(|| self.broker_produce_caption(event))
            .or_else(|| self.fetch_caption(kind))
            .or_else(|| self.role_or_follower_caption(event))
            .or_else(|| self.controller_caption(event))
            .or_else(|| self.read_or_transaction_caption(kind))
            .unwrap_or_default()
    }

    /// Like [`Narrator::caption`], but describes the usual events of a write or an election without
    /// their offsets and epochs.
    pub fn short_caption(&self, event: &Event) -> String {
        self.zookeeper_caption(event)
            .or_else(|| self.incident_or_override_caption(event))
            .or_else(|| self.caption_without_details(event))
            .unwrap_or_else(|| self.caption(event))
    }

    fn caption_without_details(&self, event: &Event) -> Option<String> {
        let text = self.text;
        Some(match &event.kind {
            EventKind::ProduceAnswered {
                send,
                outcome: Outcome::Ok(_),
                ..
            } => {
                say!(text, ShortAnswered, records = self.sent_records(*send))
            }
            EventKind::Appended { broker, batch, .. } => {
                let records = payload_arg(batch);
                if is_leader_append(event) {
                    say!(text, ShortAppended, broker, records)
                } else {
                    say!(text, ShortCopied, broker, records)
                }
            }
            EventKind::Truncated { broker, .. } => say!(text, ShortTruncated, broker),
            EventKind::FollowerStateUpdated {
                leader,
                follower,
                leo,
                ..
            } => {
                say!(text, ShortFollowerState, leader, follower, leo)
            }
            EventKind::PartitionChanged {
                before,
                after,
                reason,
                ..
            } if before.leader != after.leader => {
                let change = match after.leader {
                    Some(leader) => say!(text, ShortElected, leader),
                    None => say!(text, ShortLeaderless),
                };
                let reason = self.describe_change_reason(event, *reason);
                say!(text, ReasonAndText, text = change, reason)
            }
            _ => return None,
        })
    }

    /// Describes an [`EventKind::Incident`], such as a frozen broker, or an event whose usual
    /// caption would mislead, such as a truncation that removes no records.
    fn incident_or_override_caption(&self, event: &Event) -> Option<String> {
        let text = self.text;
        let rule = event.cause.rule;
        Some(match &event.kind {
            EventKind::Incident { broker, what } => self.incident(*broker, *what),
            EventKind::BrokerStopped { broker, .. } if self.is_wiped_next(*broker, event) => {
                say!(text, StoppedForWipe, broker)
            }
            EventKind::Truncated { broker, from, .. } if rule == Rule::LogDeleted => {
                say!(text, LogDeleted, broker, from)
            }
            // A truncation to a higher offset empties the log and restarts it at `to`.
            EventKind::Truncated {
                broker, from, to, ..
            } if to > from => say!(text, LogRestarted, broker, to),
            EventKind::BrokerUnfenced {
                broker,
                skipped_for_new_disk: true,
            } => {
                say!(text, UnfencedNewDisk, broker)
            }
            EventKind::ControllerStarted { elected: true } => {
                say!(text, ControllerElected)
            }
            EventKind::Diverged { broker, .. } if event.removes_nothing() => {
                say!(text, NothingToTruncate, broker)
            }
            EventKind::BrokerStopped { broker, .. }
                if matches!(
                    rule,
                    Rule::RegistrationTimeout | Rule::DuplicateRegistration
                ) =>
            {
                say!(text, StartupFailed, broker)
            }
            EventKind::IsrAnswered {
                leader,
                result: Err(_),
            } if rule == Rule::AlterPartitionAnswer => say!(text, IsrSuperseded, leader),
            EventKind::IsrAnswered {
                leader,
                result: Err(error),
            } if self.is_error_for_committed_isr(event) => {
                say!(text, IsrAnsweredWith, leader, error)
            }

            _ => return None,
        })
    }

    fn scripted_event_caption(&self, kind: &EventKind) -> Option<String> {
        let text = self.text;
        Some(match kind {
            EventKind::Step { step } => {
                say!(text, StepDone, step = step_of_run(text, self.run, *step))
            }
            EventKind::BrokerStopped {
                broker,
                how,
                leo,
                checkpointed_hw: hw,
            } => match how {
                Stop::Clean => say!(text, StoppedClean, broker, leo, hw),
                Stop::Kill => say!(text, StoppedKill, broker, leo, hw),
                Stop::PowerLoss(_) => say!(text, StoppedPower, broker, leo, hw),
            },
            EventKind::BrokerStarted {
                broker,
                leo,
                hw,
                forgotten_epochs,
                clean,
            } => match (*forgotten_epochs, clean) {
                (0, true) => say!(text, StartedClean, broker, leo, hw),
                (0, false) => say!(text, StartedUnclean, broker, leo, hw),
                (n, _) => say!(text, StartedForgot, broker, leo, hw, n),
            },
            EventKind::BrokerExited {
                broker,
                leo,
                leader_leo,
                ..
            } => say!(text, Exited, broker, leo, leader_leo),
            EventKind::ControllerStopped => say!(text, ControllerStopped),
            EventKind::ControllerStarted { .. } => say!(text, ControllerStarted),
            EventKind::LinkChanged { from, to, state } => match state {
                LinkState::Open => say!(text, LinkOpen, from, to),
                LinkState::Cut => say!(text, LinkCut, from, to),
                LinkState::Held => say!(text, LinkHeld, from, to),
                LinkState::Slow(latency) => say!(text, LinkSlow, from, to, latency),
                LinkState::FetchPaused => say!(text, FetchPaused, from),
                LinkState::FetchResumed => say!(text, FetchResumed, from),
            },
            EventKind::ConfigSet {
                name,
                value,
                result,
            } => match result {
                Ok(()) => say!(text, ConfigSet, name, value = config_value(text, value)),
                Err(error) => say!(text, ConfigRefused, name, error),
            },
            EventKind::ElectionAnswered { result } => match result {
                Ok(()) => say!(text, ElectionDone),
                Err(KafkaError::UnknownServerError) => say!(text, ElectionWithoutWinner),
                Err(error) => say!(text, ElectionRefused, error),
            },
            _ => return None,
        })
    }

    fn producer_caption(&self, kind: &EventKind) -> Option<String> {
        let text = self.text;
        Some(match kind {
            EventKind::ProduceCalled {
                first_record,
                count,
                acks,
                ..
            } => {
                let records = Arg::Records {
                    first: *first_record,
                    count: *count,
                };
                say!(text, ProduceCalled, records, acks)
            }
            EventKind::ProduceSent { send, attempt, to } if *attempt > 1 => say!(
                text,
                ProduceSentAgain,
                records = self.sent_records(*send),
                to,
                attempt,
            ),
            EventKind::ProduceSent { send, to, .. } => {
                say!(text, ProduceSent, records = self.sent_records(*send), to)
            }
            EventKind::ProduceAnswered { send, outcome, .. } => {
                let records = self.sent_records(*send);
                match outcome {
                    Outcome::Ok(base) => {
                        let offsets = *base..base.plus(records.count());
                        say!(text, AnsweredOk, records, offsets)
                    }
                    Outcome::Refused(error) => say!(text, AnsweredError, error, records),
                    Outcome::NoAnswer => say!(text, AnsweredNothing, records),
                    Outcome::ConnectionClosed => say!(text, AnsweredClosed, records),
                    Outcome::LeaderDown => say!(text, AnsweredLeaderDown, records),
                    Outcome::NoLeader => say!(text, AnsweredNoLeader, records),
                    Outcome::NoAnswerExpected => say!(text, AnsweredNotExpected, records),
                    Outcome::ResponseLost => say!(text, AnsweredLost, records),
                }
            }
            EventKind::DeliveryTimedOut { send } => {
                say!(text, DeliveryTimedOut, records = self.sent_records(*send))
            }
            _ => return None,
        })
    }

    fn log_caption(&self, event: &Event) -> Option<String> {
        let text = self.text;
        Some(match &event.kind {
            EventKind::Appended {
                broker, batch, leo, ..
            } => {
                let records = payload_arg(batch);
                let offsets = batch.base..batch.end();
                if is_leader_append(event) {
                    say!(text, AppendedLeader, broker, records, offsets, leo)
                } else {
                    say!(text, AppendedFollower, broker, records, offsets, leo)
                }
            }
            EventKind::Truncated {
                broker,
                from,
                to,
                hw,
                ..
            } => say!(text, Truncated, broker, from, to, hw),
            EventKind::HwChanged {
                broker,
                from,
                to,
                leads,
            } => match (leads, to > from) {
                (true, true) => say!(text, HwLeader, from, to),
                (true, false) => say!(text, HwLeaderDown, broker, from, to),
                (false, true) => say!(text, HwFollower, broker, from, to),
                (false, false) => say!(text, HwFollowerDown, broker, from, to),
            },
            EventKind::HwHeld { at, why, .. } => match why {
                HwHold::BelowMinIsr { min, .. }
                    if self.configured_min_isr(event) < u64::from(*min) =>
                {
                    say!(text, HwHeldByOldMin, at, min)
                }
                HwHold::BelowMinIsr { isr, min } => {
                    let isr_quantity = |q: &Quantity| {
                        matches!(q, Quantity::CommittedIsr(_) | Quantity::MaximalIsr(_))
                    };
                    match recorded_value(&event.cause, isr_quantity) {
                        Some(Value::Brokers(set)) => say!(text, HwHeldBelowMinSet, at, set, min),
                        _ => say!(text, HwHeldBelowMin, at, isr, min),
                    }
                }
                HwHold::Replicas(brokers) => {
                    let brokers: Vec<_> = brokers.iter().collect();
                    say!(text, HwHeldReplicas, at, brokers)
                }
            },
            EventKind::LsoChanged { from, to, .. } => say!(text, LsoChanged, from, to),
            EventKind::EpochAssigned {
                broker,
                epoch,
                start,
            } => say!(text, EpochAssigned, broker, epoch, start),
            _ => return None,
        })
    }

    /// The value of `min.insync.replicas` at `event`. The leader applies another if the number of
    /// replicas caps it, or if it has not learned of a change.
    pub(super) fn configured_min_isr(&self, event: &Event) -> u64 {
        let change = |event: &Event| match event.kind {
            EventKind::ConfigSet {
                name: "min.insync.replicas",
                value: Value::Count(min),
                result: Ok(()),
            } => Some((event.id, min)),
            _ => None,
        };
        let changes = self
            .min_isr_changes
            .get_or_init(|| self.run.events.iter().filter_map(change).collect());

        let latest = changes.iter().rfind(|(id, _)| *id < event.id);
        let initial = self.run.scenario.settings.min_insync_replicas;
        latest.map_or(initial.into(), |(_, min)| *min)
    }
}
