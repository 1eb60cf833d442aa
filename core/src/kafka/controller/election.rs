//! Elections triggered by a client, a script or a timer (`kafka-rules.md` 5.5, 5.6).

use super::{Controller, Exclusions, Step, because};
use crate::kafka::cause::{Cause, Rule};
use crate::kafka::change_builder::{BuiltChange, ElectionType, PartitionChangeBuilder};
use crate::kafka::context::Context;
use crate::kafka::error::KafkaError;
use crate::kafka::event::{ChangeReason, Election, EventKind};
use crate::kafka::ids::BrokerId;
use crate::kafka::release::Feature;
use crate::kafka::rules::Rules;
use crate::kafka::sink::Sink;
use crate::kafka::topic::ElectionKind;

impl Controller {
    /// Holds an election requested by an operator or a script
    /// (`ReplicationControlManager.electLeader`).
    ///
    /// # Errors
    ///
    /// ELECTION_NOT_NEEDED if it would change nothing; PREFERRED_LEADER_NOT_AVAILABLE or
    /// ELIGIBLE_LEADERS_NOT_AVAILABLE if no candidate qualifies; REQUEST_TIMED_OUT if the
    /// controller is down.
    pub fn elect<S: Sink>(
        &mut self,
        context: &Context<'_>,
        kind: ElectionKind,
        sink: &mut S,
    ) -> Result<(), KafkaError> {
        let answered = self.act(context, sink, |controller, step| {
            let result = controller.run_requested_election(step, kind);
            step.sink.event(|| {
                let kind = EventKind::ElectionAnswered { result };
                (kind, Cause::of(Rule::ElectLeaders))
            });
            result
        });
        answered.unwrap_or(Err(KafkaError::RequestTimedOut))
    }

    fn run_requested_election<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        kind: ElectionKind,
    ) -> Result<(), KafkaError> {
        let leader = self.partition.leader;
        let preferred = self.partition.replicas.first().copied();
        let (needed, error) = match kind {
            ElectionKind::Preferred => (
                leader.is_none() || leader != preferred,
                KafkaError::PreferredLeaderNotAvailable,
            ),
            ElectionKind::Unclean => (leader.is_none(), KafkaError::EligibleLeadersNotAvailable),
            ElectionKind::Named(winner) => (
                leader != Some(winner),
                KafkaError::EligibleLeadersNotAvailable,
            ),
        };
        let release = step.settings.release;
        if !needed {
            // Before KIP-460, Kafka reported an unnecessary election as a success.
            let error = KafkaError::ElectionNotNeeded;
            return if release.has_error(error) {
                Err(error)
            } else {
                Ok(())
            };
        }

        let built = match kind {
            _ if step.zookeeper() => self.zookeeper_election(step.rules, kind),
            ElectionKind::Preferred => self.build_election(step.rules, ElectionType::Preferred),
            ElectionKind::Unclean => self.build_election(step.rules, ElectionType::Unclean),
            ElectionKind::Named(winner) => self.build_named_election(step.rules, winner),
        };
        let reason = match kind {
            ElectionKind::Preferred => ChangeReason::PreferredElection,
            ElectionKind::Unclean => ChangeReason::UncleanElection,
            ElectionKind::Named(winner) => ChangeReason::NamedElection(winner),
        };

        let built = built.ok_or(release.error_for(error))?;
        self.commit(step, Some(built), because(reason, Rule::ElectLeaders, None));
        Ok(())
    }

    /// Tries an unclean election if it is enabled and there is no leader
    /// (`maybeElectUncleanLeaders`, KAFKA-12670). Runs every `unclean.leader.election.interval.ms`.
    pub fn periodic_unclean<S: Sink>(&mut self, context: &Context<'_>, sink: &mut S) {
        let rules = context.rules();
        let wanted = rules.retries_unclean_election() && self.unclean_enabled(rules);
        if !wanted || self.partition.leader.is_some() {
            return;
        }

        let reason = ChangeReason::UncleanElectionTimer;
        let why = because(reason, Rule::UncleanTimer, None);
        self.act(context, sink, |controller, step| {
            let built = controller.build_election(step.rules, ElectionType::Unclean);
            controller.commit(step, built, why);
        });
    }

    /// Tries to elect the preferred leader (`maybeBalancePartitionLeaders`). Runs every
    /// `leader.imbalance.check.interval.seconds`; the caller checks `auto.leader.rebalance.enable`.
    pub fn periodic_preferred<S: Sink>(&mut self, context: &Context<'_>, sink: &mut S) {
        let leader = self.partition.leader;
        if leader.is_some() && leader == self.partition.replicas.first().copied() {
            return;
        }

        let reason = ChangeReason::LeaderRebalance;
        let why = because(reason, Rule::RebalanceTimer, None);
        self.act(context, sink, |controller, step| {
            let postponed = controller.partition.is_reassigning()
                && !step
                    .settings
                    .release
                    .has(Feature::RebalanceDuringReassignment);
            let built = if !step.zookeeper() {
                controller.build_election(step.rules, ElectionType::Preferred)
            } else if postponed {
                None
            } else {
                controller.zookeeper_election(step.rules, ElectionKind::Preferred)
            };
            controller.commit(step, built, why);
        });
    }

    /// Replaces a leader that is fenced, or fills the vacancy if a running broker can be elected.
    /// Only a script's start section gives the controller such a partition.
    pub(crate) fn elect_first_leader<S: Sink>(&mut self, context: &Context<'_>, sink: &mut S) {
        let leader = self.partition.leader;
        if leader.is_some_and(|id| self.is_active(id)) {
            return;
        }

        self.act(context, sink, |controller, step| {
            let isr = controller.partition.isr.iter();
            let live = isr.filter(|id| controller.is_active(*id)).collect();
            let built = if step.zookeeper() {
                controller.zookeeper_offline_election(step)
            } else {
                let builder = controller.builder(step.rules, Exclusions::default());
                let election = controller.default_election(step.rules);
                builder.election(election).target_isr(live).build()
            };

            // A partition that is already offline waits for whatever triggers an unclean election.
            let clean = built.as_ref().filter(|it| it.election != Election::Unclean);
            let winner = clean.and_then(|built| built.change.leader.flatten());
            let why = match (leader, winner) {
                (Some(id), _) => because(ChangeReason::SessionExpired(id), Rule::Fence, None),
                (None, Some(id)) => because(ChangeReason::Unfenced(id), Rule::Unfence, None),
                (None, None) => return,
            };
            controller.commit(step, built, why);
        });
    }

    fn build_election(&self, rules: &Rules, election: ElectionType) -> Option<BuiltChange> {
        self.builder(rules, Exclusions::default())
            .election(election)
            .build()
    }

    /// Builds a change that elects `winner`, if that election is clean.
    fn build_named_election(&self, rules: &Rules, winner: BrokerId) -> Option<BuiltChange> {
        let builder = PartitionChangeBuilder::new(
            &self.partition,
            |broker| broker == winner && self.is_active(broker),
            rules,
            self.effective_min_isr(),
            self.elr_enabled,
        );
        let result = builder.elect();
        let wins = result.leader == Some(winner) && !result.unclean();
        if wins { builder.build() } else { None }
    }
}
