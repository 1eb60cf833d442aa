//! Tracks the faults injected so far, and decides which properties must still hold.
//!
//! Violating such a property is a bug in the model or its rules. Any other violation is one that
//! the settings, release or faults allow. [`must_hold`] is a conservative reading of Kafka's rules
//! and of exhaustive searches over small clusters. A row such as R7 cites one such search in
//! `core/cases/checker-golden.json`.

use crate::ghosts::Ghosts;
use highwater_core::check::{Property, PropertySet};
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::{ChangeReason, Election, Event, EventKind, Stop};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, LeaderEpoch};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::partition::PartitionState;
use highwater_core::kafka::rules::{ControllerKind, Rules, Truncation};
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{Action, ConfigChange, Scenario};

/// The faults so far in a run that can void a guarantee.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Faults {
    /// The script sets its own initial state (a start section), so the history before that state is
    /// unknown.
    pub start_section: bool,
    /// The initial state has both a leader and a last known leader (`LastKnownElr`). Kafka clears
    /// the last known leader at the next partition change
    /// (`PartitionChangeBuilder.maybeUpdateLastKnownLeader`).
    pub leads_and_is_remembered: bool,
    /// The leader epoch that the run began with.
    pub first_epoch: LeaderEpoch,
    /// Whether the leader epoch has changed since the run began.
    pub leader_moved: bool,
    /// Whether any broker's process has ended, cleanly or not.
    pub stopped: bool,
    /// The number of unclean shutdowns: kills, power losses, and registrations that do not report a
    /// clean shutdown.
    pub unclean_shutdowns: u32,
    /// Whether any broker has lost unflushed records from its log.
    pub tail_lost: bool,
    /// A broker lost records and restarted without the controller noticing (`checker-golden.json`
    /// row R21).
    pub lost_unnoticed: bool,
    /// The leader lost records and restarted unnoticed. Its epoch then has two histories, which
    /// epoch-based truncation cannot distinguish. `checker-golden.json` row R21 covers only
    /// followers.
    pub leader_lost_unnoticed: bool,
    /// A broker restarted without the controller noticing. If it was the leader, it forgot any
    /// pending ISR proposal, which the controller may have accepted.
    pub bounced: bool,
    /// Whether the script forced a restarting broker to report a clean shutdown when it registered.
    pub false_proof: bool,
    /// A replica outside the ISR and ELR was elected, automatically or by an operator.
    pub unclean_election: bool,
    /// Whether the controller fell back to electing the last known leader (KIP-966).
    pub last_known_leader_elected: bool,
    /// Whether the script made a replica electable or changed the ISR, instead of leaving that to
    /// the leader.
    pub isr_forced: bool,
    /// Whether the script set `min.insync.replicas` during the run, or a reassignment changed its
    /// effective value.
    pub min_isr_changed: bool,
    /// Metadata may reach the leader after the AlterPartition response for the same partition
    /// epoch. Applying that metadata discards any newer ISR proposal (`Partition.makeLeader`,
    /// `updateAssignmentAndIsr`), so the leader's ISR can briefly be smaller than the controller's.
    pub metadata_late: bool,
    /// The smallest effective `min.insync.replicas` at any time in the run.
    pub least_min_isr: u32,
    /// Whether the producer sent any batch more than once.
    pub sent_again: bool,
    /// A `produce` step of the script used a separate producer or its own `acks`, so the default
    /// producer's idempotence may not cover its records.
    pub own_producer: bool,
    /// A produce step set its own sequence number, so a broker may acknowledge it as a duplicate of
    /// a different batch.
    pub own_sequence: bool,
    /// The brokers whose unclean shutdown is counted, so their registration must not count again.
    crashed: BrokerSet,
    /// Retention ran, and may have deleted the batches by which a replica recognises a retry.
    records_deleted: bool,
    /// The controller's current leader, to tell whether a `bounce` hits it.
    leader: Option<BrokerId>,
}

impl Faults {
    /// Creates the tracker for a run's initial state.
    pub fn new(scenario: &Scenario, cluster: &Cluster) -> Faults {
        let settings = &scenario.settings;
        let partition = &cluster.controller.partition;
        Faults {
            start_section: scenario.start.is_some(),
            leads_and_is_remembered: partition.leader.is_some()
                && !partition.last_known_elr.is_empty(),
            first_epoch: partition.leader_epoch,
            leader_moved: false,
            stopped: false,
            unclean_shutdowns: 0,
            tail_lost: false,
            lost_unnoticed: false,
            leader_lost_unnoticed: false,
            bounced: false,
            false_proof: false,
            unclean_election: false,
            last_known_leader_elected: false,
            isr_forced: false,
            min_isr_changed: false,
            metadata_late: settings.metadata_latency > settings.link_latency,
            least_min_isr: settings.effective_min_isr(settings.min_insync_replicas),
            sent_again: false,
            own_producer: false,
            own_sequence: false,
            crashed: BrokerSet::new(),
            records_deleted: false,
            leader: partition.leader,
        }
    }

    /// Records any fault that `event` represents.
    pub fn note(&mut self, scenario: &Scenario, event: &Event) {
        match &event.kind {
            EventKind::Step { step } => {
                if let Some(step) = scenario.steps.get(*step as usize) {
                    self.note_action(&scenario.settings, &step.action);
                }
            }
            EventKind::BrokerStopped { broker, how, .. } => {
                self.stopped = true;
                if *how != Stop::Clean {
                    self.crashed.insert(*broker);
                    self.unclean_shutdowns = self.unclean_shutdowns.saturating_add(1);
                }
                self.tail_lost |= matches!(how, Stop::PowerLoss(_));
            }
            EventKind::BrokerRegistered {
                broker,
                clean: false,
                ..
            } => self.note_unclean_registration(*broker),
            EventKind::ProduceAnswered { retry: true, .. } => self.sent_again = true,
            EventKind::PartitionChanged {
                before,
                after,
                election,
                reason,
            } => {
                self.note_replica_change(&scenario.settings, before, after);
                // Up to 4.4, a removed replica stays in the ELR. It is electable without its log if a
                // reassignment adds it again (KAFKA-21266).
                self.isr_forced |= before
                    .stale_elr()
                    .iter()
                    .any(|it| after.candidates().contains(it));
                // A cancelled reassignment can put a replica into the ISR without a proposal.
                self.isr_forced |= *reason == ChangeReason::ReassignmentCancelled
                    && !after.isr.minus(&before.isr).is_empty();
                self.leader = after.leader;
                self.leader_moved |= after.leader_epoch != self.first_epoch;
                self.unclean_election |= *election == Election::Unclean;
                self.last_known_leader_elected |= *election == Election::LastKnownLeader;
            }
            _ => {}
        }
    }

    /// Records how a reassignment lowers the number of copies that a committed record must have.
    fn note_replica_change(
        &mut self,
        settings: &Settings,
        before: &PartitionState,
        after: &PartitionState,
    ) {
        // The effective min ISR is capped at the number of replicas.
        let fewest =
            u32::try_from(before.replicas.len().min(after.replicas.len())).unwrap_or(u32::MAX);
        if before.replicas.len() != after.replicas.len() && fewest < settings.min_insync_replicas {
            self.min_isr_changed = true;
            self.least_min_isr = self.least_min_isr.min(fewest);
        }

        // Removing ISR or ELR members deletes their copies, which may leave fewer than min ISR.
        let electable = before.candidates();
        if electable.iter().any(|b| !after.replicas.contains(&b)) {
            let left = u32::try_from(after.isr.len()).unwrap_or(u32::MAX);
            self.least_min_isr = self.least_min_isr.min(left);
        }
    }

    /// Counts an unclean shutdown that a broker's registration reveals, unless it was already
    /// counted when the broker crashed.
    fn note_unclean_registration(&mut self, broker: BrokerId) {
        if !self.crashed.remove(broker) {
            self.unclean_shutdowns = self.unclean_shutdowns.saturating_add(1);
        }
    }

    fn note_action(&mut self, settings: &Settings, action: &Action) {
        match action {
            Action::Bounce { broker, keep } => {
                self.bounced = true;
                self.lost_unnoticed |= keep.is_some();
                self.leader_lost_unnoticed |= keep.is_some() && self.leader == Some(*broker);
            }
            Action::Start {
                clean: Some(true), ..
            } => self.false_proof = true,
            Action::Wipe(broker) => {
                self.stopped = true;
                self.tail_lost = true;
                if self.crashed.insert(*broker) {
                    self.unclean_shutdowns = self.unclean_shutdowns.saturating_add(1);
                }
            }
            Action::Retention(_) => self.records_deleted = true,
            Action::Freeze(_) | Action::Blackhole(_) => self.metadata_late = true,
            Action::ProposeIsr(_) => self.isr_forced = true,
            Action::HoldMetadata(_)
            | Action::Slow {
                from: Node::Controller,
                ..
            }
            | Action::Hold {
                from: Node::Controller,
                ..
            } => self.metadata_late = true,
            Action::SetConfig(ConfigChange::MinInsyncReplicas(min)) => {
                self.min_isr_changed = true;
                self.least_min_isr = self.least_min_isr.min(settings.effective_min_isr(*min));
            }
            Action::Produce(call) => {
                self.sent_again |= call.retry_of.is_some();
                let other_acks = call.acks.is_some_and(|acks| acks != settings.acks);
                self.own_producer |= call.producer.is_some() || other_acks;
                self.own_sequence |= call.sequence.is_some();
            }
            _ => {}
        }
    }
}

/// Returns the properties that must hold under these settings after these faults. `ghosts`, the
/// run's history, shows whether any record was acknowledged with `acks=1`.
pub fn must_hold(settings: &Settings, faults: &Faults, ghosts: &Ghosts) -> PropertySet {
    let mut must: PropertySet = [
        // `PartitionChangeBuilder` elects from the target ISR, or makes the winner its only member.
        Property::LeaderInIsr,
        // `PartitionRegistration.merge`: every change of the leader field takes a new epoch.
        Property::OneLeaderPerEpoch,
        // `Partition.makeLeader` and `makeFollower` ignore an older partition epoch.
        Property::EpochMonotone,
    ]
    .into_iter()
    .collect();

    if faults.start_section {
        // A script's custom initial state can have logs that Kafka could never produce, so no
        // property of the logs is guaranteed.
        if faults.leads_and_is_remembered && !settings.rules.last_known_leader_must_be_live {
            // Kafka 4.0 elects the last known leader even if it is fenced (KAFKA-19522), so a
            // leader can keep leading after its removal from the ISR.
            must.remove(Property::LeaderInIsr);
        }
        return must;
    }

    if !faults.leader_moved && !faults.stopped && !faults.isr_forced {
        // With a single leader that never stopped, no release can lose or rewrite records.
        must = PropertySet::all();
        if !faults.maximal_isr_covers_electable(settings) {
            must.remove(Property::EffIsrSuperset);
        }
    } else if keeps_logs_consistent(&settings.rules) {
        // Leader epochs can decrease along a log only without epoch fencing (KIP-320; row R17 of
        // `checker-golden.json`).
        if !faults.leader_lost_unnoticed {
            must.insert(Property::LogEpochsMonotone);
        }
        must.insert(Property::NoDupVisible);
        if faults.maximal_isr_covers_electable(settings) {
            must.insert(Property::EffIsrSuperset);
        }
        if nothing_lost(settings, faults) {
            must = must.union(durability_properties());
        }
    }

    if ghosts.acked_by_leader_alone {
        // With `acks=1`, an acknowledged record may exist only on the leader (`checker-golden.json`
        // rows R1, R1b).
        must.remove(Property::CandidatesComplete);
        if faults.leader_moved || faults.stopped {
            must.remove(Property::AckedDurable);
            must.remove(Property::AckedSomewhere);
        }
    }
    if faults.own_sequence {
        // If the script sets sequence numbers, a broker can mistake a new batch for a duplicate and
        // acknowledge it without appending it (`docs/kafka-rules.md`, section 4.3).
        must.remove(Property::AckedDurable);
        must.remove(Property::AckedSomewhere);
        must.remove(Property::CandidatesComplete);
    }
    if !appends_once(settings, faults) {
        // A retry without idempotence is appended again (`docs/kafka-rules.md`, section 4.2;
        // `checker-golden.json` row R22).
        must.remove(Property::NoDupVisible);
    }
    must
}

/// The properties that hold as long as no committed record is lost.
fn durability_properties() -> PropertySet {
    [
        Property::AckedDurable,
        Property::AckedSomewhere,
        Property::CandidatesComplete,
        Property::VisibleSurvives,
        Property::ReadStable,
        Property::LogsAgreeBelowHw,
        Property::AppliedHwMonotone,
    ]
    .into_iter()
    .collect()
}

/// Whether all the rules that keep logs consistent are on, as they are since 3.5. The
/// `checker-golden.json` rows show a violation without each: KIP-279 (R15, R16), recording the
/// epoch at election (R16c), epoch fencing (R17), the epoch start rule (R18), broker epochs (R19)
/// and the maximal ISR (R20).
fn keeps_logs_consistent(rules: &Rules) -> bool {
    let by_epoch = matches!(
        rules.truncation,
        Truncation::LeaderEpochAndOffset | Truncation::InFetch
    );
    by_epoch
        && rules.epoch_fencing
        && rules.epoch_recorded_at_election
        && rules.epoch_start_rule
        && rules.broker_epoch_check
        && rules.fenced_kept_out_of_isr
        && rules.maximal_isr
        && rules.controller == ControllerKind::KRaft
}

/// Whether every committed record is guaranteed to have survived the faults so far.
fn nothing_lost(settings: &Settings, faults: &Faults) -> bool {
    if faults.unclean_election || faults.isr_forced {
        // An unclean election can choose a replica that lacks committed records
        // (`checker-golden.json` rows R12, R14).
        return false;
    }
    if settings.elr_enabled() && (faults.min_isr_changed || !settings.rules.hw_gated_by_min_isr) {
        // ELR is safe only if the HW does not advance while the ISR is smaller than min ISR.
        // Otherwise the leader commits records that ELR members lack, as can a leader that has not
        // yet learned of a higher min ISR. Changing min ISR also clears the ELR (recording
        // `min-isr-change-leaderless`).
        return false;
    }

    if !faults.tail_lost && !faults.lost_unnoticed {
        // Crashes lose nothing while the page cache survives (`checker-golden.json` rows R2, R4,
        // R7c). The last known leader then has every acknowledged record (R8).
        return true;
    }

    // ELR tolerates min ISR - 1 unclean shutdowns (`checker-golden.json` rows R7, R7b, R8), but no
    // more (R9, R10). Without ELR, one is enough to lose records (R3, R5). The guarantee requires
    // that the HW does not advance while the ISR is smaller than min ISR (R11), and that the
    // controller notices each restart (R21). A false claim of a clean shutdown voids it, because a
    // broker that lost records then stays in the ELR (KIP-966).
    let counts_shutdowns = settings.elr_enabled()
        && settings.rules.hw_gated_by_min_isr
        && settings.rules.unclean_registration_leaves_elr;
    counts_shutdowns
        && !faults.lost_unnoticed
        && !faults.false_proof
        && faults.unclean_shutdowns < faults.least_min_isr
}

/// Whether each record is appended at most once, because nothing is retried or brokers detect
/// duplicates (KIP-98). Detection can fail after lost records, or with more than five requests in
/// flight (`docs/kafka-rules.md`, section 4.3).
fn appends_once(settings: &Settings, faults: &Faults) -> bool {
    if !faults.sent_again {
        return true;
    }
    settings.idempotence_in_force()
        && settings.max_in_flight <= 5
        && !faults.own_producer
        && !faults.records_deleted
        && !faults.own_sequence
        && !faults.start_section
        && nothing_lost(settings, faults)
}

impl Faults {
    /// Whether the leader's maximal ISR (its ISR plus pending additions) must include every
    /// electable replica. This requires KRaft and the maximal ISR rule (KIP-497,
    /// `checker-golden.json` row R20). A min ISR change or a forced ISR change voids the guarantee,
    /// as does a restart or late metadata that can make the leader forget a proposal.
    fn maximal_isr_covers_electable(&self, settings: &Settings) -> bool {
        let rules = &settings.rules;
        !self.min_isr_changed
            && !self.bounced
            && !self.metadata_late
            && !self.isr_forced
            && rules.maximal_isr
            && rules.controller == ControllerKind::KRaft
    }
}
