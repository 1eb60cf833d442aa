//! Transactions: the producer's calls (`TransactionManager`) and a coordinator that is always
//! available. See `docs/kafka-rules.md`, section 7.
//!
//! `index` is a position in `Transactions::all`, and `identity` one in `Producer::identities`.
//! `Progress::transaction` is the transaction that the application has open, which the coordinator
//! may already have aborted.

use super::agenda::Due;
use super::event_log::Recorder;
use super::simulation::Simulation;
use super::transaction_state::{EndCall, Phase, RejectedMarker, Transaction};
use crate::kafka::cause::{Cause, Rule};
use crate::kafka::error::KafkaError;
use crate::kafka::event::{EventKind, TransactionState};
use crate::kafka::ids::{BrokerId, MessageId, Millis};
use crate::kafka::message::ProduceRequest;
use crate::kafka::record::{Batch, Payload, ProducerStamp};
use crate::scenario::value::{SkipReason, StepOutcome};

/// How long the transaction coordinator waits before it resends a commit or abort marker.
const MARKER_BACKOFF: Millis = Millis(100);

/// The brokers' `request.timeout.ms`, which limits the wait for a marker's replication.
const MARKER_TIMEOUT: Millis = Millis(30_000);

impl Simulation {
    /// Starts tracking the transaction that the script has just opened.
    pub(super) fn track_transaction(&mut self, identity: usize, follows: Option<usize>) {
        // The lookup creates the identity.
        self.cluster.producer.identity(identity);
        self.transactions.all.push(Transaction {
            number: self.progress.transactions,
            identity,
            first_record: self.progress.next_record,
            phase: Phase::Empty,
            ending: None,
            committed: false,
            timed_out: false,
            decided_by: None,
            follows,
            rejection: None,
        });
    }

    /// The error that the producer throws on any call but an abort (`maybeFailWithError`).
    pub(super) fn transaction_error(&self) -> Option<KafkaError> {
        self.transactions
            .fatal
            .or_else(|| self.send_failure(self.progress.transaction?))
    }

    /// The error of a failed send in this producer's transaction, with the error code that the
    /// simulated Kafka release uses.
    fn send_failure(&self, identity: usize) -> Option<KafkaError> {
        let error = self.cluster.producer.transaction_failure(identity)?;
        Some(self.cluster.settings.release.error_for(error))
    }

    pub(super) fn begin_transaction(&mut self, recorder: &mut Recorder) -> StepOutcome {
        if let Some(error) = self.transaction_error() {
            return StepOutcome::Error(error);
        }

        // A transaction that begins while another is open belongs to a second producer.
        let all = &self.transactions.all;
        let has_ended = |last: &usize| self.progress.transaction.is_none() || all[*last].timed_out;
        let follows = all.len().checked_sub(1).filter(has_ended);
        let identity = self.progress.begin_transaction();
        self.track_transaction(identity, follows);

        let kind = EventKind::TransactionChanged {
            transaction: self.progress.transactions,
            state: TransactionState::Began,
        };
        recorder.report(kind, Rule::Transaction);
        StepOutcome::Done
    }

    /// Starts committing or aborting the open transaction. The script step counts as done for now;
    /// if the call fails later, its recorded outcome is updated.
    pub(super) fn end_transaction(&mut self, commit: bool, step: usize) -> StepOutcome {
        if let Some(error) = self.transactions.fatal {
            return StepOutcome::Error(error);
        }

        let transactions = &mut self.transactions;
        let (Some(_), Some(open)) = (
            self.progress.transaction.take(),
            transactions.all.last_mut(),
        ) else {
            return StepOutcome::Impossible(SkipReason::NoOpenTransaction);
        };
        open.ending = Some(EndCall { commit, step });
        transactions.active_from = transactions.active_from.min(transactions.all.len() - 1);
        StepOutcome::Done
    }

    /// Adds the partition to a transaction, which starts its timeout. The deadline is rounded up to
    /// the coordinator's next periodic check.
    pub(super) fn add_partition(&mut self, index: usize) {
        if self.transactions.all[index].phase == Phase::Empty {
            let settings = &self.cluster.settings;
            let interval = settings.transaction_cleanup_interval.0.max(1);
            let expires =
                Millis((self.now.plus(settings.transaction_timeout).0 / interval + 1) * interval);
            self.enter(index, Phase::Ongoing { expires });
        }
    }

    /// Moves a transaction to `phase`, and schedules a wake-up for that phase's deadline.
    fn enter(&mut self, index: usize, phase: Phase) {
        self.transactions.all[index].phase = phase;
        if let Phase::Ongoing { expires: at }
        | Phase::MarkerDue { at }
        | Phase::MarkerAppended { expires: at, .. } = phase
        {
            self.agenda.add(at, Due::TransactionDeadline);
        }
    }

    /// The index of the transaction in which a batch was produced. For a marker or a batch from the
    /// initial logs, it is the first transaction that has the batch's producer id.
    pub(super) fn transaction_index_of(&self, batch: &Batch) -> Option<usize> {
        let id = batch.producer?.id;
        let identities = &self.cluster.producer.identities;
        let is_own = |transaction: &Transaction| identities[transaction.identity].id == id;
        let mut all = self.transactions.all.iter();
        match batch.payload {
            Payload::Records { first } => all.rposition(|t| is_own(t) && t.first_record <= first),
            _ => all.position(is_own),
        }
    }

    /// Verifies a transactional batch with the coordinator (KIP-890). Returns false if the leader
    /// rejected the batch because its transaction had already ended.
    pub(super) fn verify_transaction(
        &mut self,
        id: MessageId,
        broker: BrokerId,
        request: &ProduceRequest,
        recorder: &mut Recorder,
    ) -> bool {
        let Some(stamp) = request.batch.producer.filter(|stamp| stamp.transactional) else {
            return true;
        };
        let index = self.transaction_index_of(&request.batch);
        let leader = self
            .cluster
            .broker(broker)
            .filter(|broker| broker.leader().is_some());
        let (Some(index), Some(leader)) = (index, leader) else {
            return true;
        };

        let open_in_log = leader
            .log
            .producers()
            .entry(stamp.id)
            .is_some_and(|entry| entry.open.is_some());
        self.add_partition(index);

        let transaction = &self.transactions.all[index];
        let rules = &self.cluster.settings.rules;
        if transaction.decided_by.is_none() || open_in_log || !rules.transaction_verification {
            return true;
        }

        let (error, rule) = if transaction.timed_out || rules.transaction_v2 {
            (KafkaError::InvalidProducerEpoch, Rule::ProducerEpochCheck)
        } else {
            (KafkaError::InvalidTxnState, Rule::TransactionUnusable)
        };
        let trigger = recorder.trigger();
        self.with_outputs(recorder, trigger, |simulation, outputs| {
            if let Some(leader) = simulation.cluster.broker(broker) {
                leader.refuse_produce(id, request, error, || Cause::of(rule), outputs);
            }
        });
        false
    }

    /// Performs every producer and coordinator action that is now possible for the unfinished
    /// transactions.
    pub(super) fn advance_transactions(&mut self, recorder: &mut Recorder) {
        for index in self.transactions.active_from..self.transactions.all.len() {
            self.advance_producer(index, recorder);
            self.advance_coordinator(index, recorder);

            let transaction = &self.transactions.all[index];
            let finished = transaction.phase == Phase::Complete
                && transaction.ending.is_none()
                && self.progress.transaction != Some(transaction.identity);
            if finished && index == self.transactions.active_from {
                self.transactions.active_from += 1;
            }
        }
    }

    /// Does the producer's part: waits for the previous transaction, sends or fails the batches,
    /// and sends EndTxn once they are complete.
    fn advance_producer(&mut self, index: usize, recorder: &mut Recorder) {
        let Transaction {
            identity,
            ending,
            follows,
            ..
        } = self.transactions.all[index];

        let blocked = follows.is_some_and(|previous| {
            let previous = &self.transactions.all[previous];
            previous.ending.is_some() || !matches!(previous.phase, Phase::Empty | Phase::Complete)
        });
        if !blocked {
            self.take_over_from_predecessor(index);
        }

        let producer = &mut self.cluster.producer;
        let has_changed = producer.set_blocked(identity, blocked);
        let released = has_changed && !blocked;
        let release = self.cluster.settings.release;
        let aborting = match ending {
            Some(call) if !call.commit => Some(release.error_for(KafkaError::TransactionAbortable)),
            _ => None,
        };
        let failure = self.send_failure(identity).or(aborting);

        if !self.is_flushed(identity) {
            // Before transactions V2 (KIP-890), the client itself adds the partition to the
            // transaction before it sends a batch.
            if !blocked && !self.cluster.settings.rules.transaction_v2 {
                self.add_partition(index);
            }
            if released || failure.is_some() {
                self.release_batches(identity, failure, recorder);
            }
        }

        if let Some(call) = ending
            && !blocked
            && self.is_flushed(identity)
        {
            self.transactions.all[index].ending = None;
            self.send_end(index, call, recorder);
        }
    }

    /// Ends the wait of the transaction at `index` for its predecessor, and takes over a completed
    /// predecessor's producer id.
    fn take_over_from_predecessor(&mut self, index: usize) {
        let all = &mut self.transactions.all;
        let Some(previous) = all[index].follows.take().map(|previous| &all[previous]) else {
            return;
        };
        if previous.phase == Phase::Complete {
            let is_fenced = previous.timed_out || self.cluster.settings.rules.transaction_v2;
            self.cluster.producer.inherit_producer_id(
                previous.identity,
                all[index].identity,
                is_fenced,
            );
        }
    }

    /// Sends a transaction's queued batches, or fails them with `failure`.
    fn release_batches(
        &mut self,
        identity: usize,
        failure: Option<KafkaError>,
        recorder: &mut Recorder,
    ) {
        let trigger = recorder.trigger();
        self.with_outputs(recorder, trigger, |simulation, outputs| {
            let now = simulation.now;
            let cluster = &mut simulation.cluster;
            match failure {
                Some(error) => cluster.producer.abort_unsent(
                    identity,
                    error,
                    &cluster.settings.at(now),
                    outputs,
                ),
                None => cluster.dispatch(now, outputs),
            }
        });
    }

    /// Whether all of this producer's batches have finished. EndTxn waits for that
    /// (`TransactionManager.nextRequest`).
    fn is_flushed(&self, identity: usize) -> bool {
        self.cluster.producer.open_calls(identity).next().is_none()
    }

    /// Commits or aborts a transaction (EndTxn), or fails the script step that asked for it.
    fn send_end(&mut self, index: usize, call: EndCall, recorder: &mut Recorder) {
        let Transaction {
            number,
            identity,
            timed_out,
            phase,
            ..
        } = self.transactions.all[index];
        let v2 = self.cluster.settings.rules.transaction_v2;

        let (error, rule) = match self.send_failure(identity) {
            Some(error) if call.commit => {
                // The transaction stays open until the application or the coordinator aborts it.
                if number == self.progress.transactions {
                    self.progress.transaction = Some(identity);
                }
                (error, Rule::TransactionSendFailed)
            }
            // With transactions V2, aborting a timed-out transaction succeeds: the coordinator
            // treats it as a retry of its own abort.
            _ if timed_out && v2 && !call.commit => return,
            _ if timed_out => {
                let error = if v2 {
                    KafkaError::InvalidTxnState
                } else {
                    self.cluster
                        .settings
                        .release
                        .error_for(KafkaError::ProducerFenced)
                };
                self.transactions.fatal = Some(error);
                (error, Rule::TransactionFenced)
            }
            _ if phase == Phase::Empty => {
                return self.decide(index, call.commit, Rule::TransactionEmpty, recorder);
            }
            _ => return self.decide(index, call.commit, Rule::Transaction, recorder),
        };

        recorder.report(
            EventKind::TransactionEndFailed {
                transaction: number,
                commit: call.commit,
                error,
            },
            rule,
        );
        recorder.step_done(call.step, self.now, StepOutcome::Error(error));
    }

    /// Records the coordinator's decision, and writes its marker unless the transaction is empty.
    fn decide(&mut self, index: usize, commit: bool, rule: Rule, recorder: &mut Recorder) {
        let kind = EventKind::TransactionChanged {
            transaction: self.transactions.all[index].number,
            state: if commit {
                TransactionState::Committed
            } else {
                TransactionState::Aborted
            },
        };
        let event = recorder.report(kind, rule);

        let transaction = &mut self.transactions.all[index];
        transaction.committed = commit;
        transaction.decided_by = Some(event);
        match transaction.phase {
            Phase::Empty => transaction.phase = Phase::Complete,
            _ => self.write_marker(index, recorder),
        }
    }

    /// Aborts an expired transaction, and resends a marker until the ISR has it
    /// (`TransactionMarkerRequestCompletionHandler.onComplete`).
    fn advance_coordinator(&mut self, index: usize, recorder: &mut Recorder) {
        let now = self.now;
        match self.transactions.all[index].phase {
            Phase::Ongoing { expires } if now >= expires => {
                self.transactions.all[index].timed_out = true;
                recorder.begin(now, None);
                self.decide(index, false, Rule::TransactionTimeout, recorder);
            }
            Phase::MarkerDue { at } if now >= at => self.write_marker(index, recorder),
            Phase::MarkerAppended {
                broker,
                incarnation,
                end,
                expires,
            } => {
                let context = self.cluster.settings.at(now);
                let leader = self
                    .cluster
                    .broker(broker)
                    .filter(|b| b.leader().is_some() && b.incarnation == incarnation);
                match leader {
                    // The marker is still being replicated.
                    Some(leader) if leader.hw() < end && now < expires => {}
                    Some(leader) if leader.hw() >= end && !leader.is_under_min_isr(&context) => {
                        self.enter(index, Phase::Complete)
                    }
                    _ => self.enter(
                        index,
                        Phase::MarkerDue {
                            at: now.plus(MARKER_BACKOFF),
                        },
                    ),
                }
            }
            _ => {}
        }
    }

    /// Sends a transaction's marker to the leader. Schedules a retry unless the leader appends it.
    fn write_marker(&mut self, index: usize, recorder: &mut Recorder) {
        let Transaction {
            number,
            identity,
            committed,
            timed_out,
            decided_by,
            ..
        } = self.transactions.all[index];
        let identity = self.cluster.producer.identities[identity];
        // A marker with a higher epoch makes the leader reject late batches of this transaction.
        let fences = timed_out || self.cluster.settings.rules.transaction_v2;
        let stamp = ProducerStamp {
            id: identity.id,
            epoch: identity.epoch + u32::from(fences),
            first_sequence: 0,
            transactional: true,
        };

        let now = self.now;
        let mut phase = Phase::MarkerDue {
            at: now.plus(MARKER_BACKOFF),
        };
        let mut rejection = None;
        let leader = self.cluster.acting_leader().map(|leader| leader.id);
        if let Some(broker) = leader.filter(|id| !self.is_unresponsive(*id)) {
            self.with_outputs(recorder, decided_by, |simulation, outputs| {
                simulation
                    .cluster
                    .with_broker(now, broker, |leader, context| {
                        if leader.write_marker(context, stamp, committed, outputs) {
                            phase = Phase::MarkerAppended {
                                broker,
                                incarnation: leader.incarnation,
                                end: leader.leo(),
                                expires: now.plus(MARKER_TIMEOUT),
                            };
                        } else {
                            rejection = Some(RejectedMarker {
                                transaction: number,
                                commit: committed,
                                at: now,
                                broker,
                                min_isr: leader.effective_min_isr(context),
                                is_pending: true,
                            });
                        }
                    });
            });
        }

        let first = &mut self.transactions.all[index].rejection;
        *first = first.or(rejection);
        self.enter(index, phase);
    }
}
