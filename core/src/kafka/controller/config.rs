//! Changes of the topic's configs (`kafka-rules.md` 5.5, 5.7).

use super::{Controller, Step, because};
use crate::kafka::cause::{Cause, Rule, Value};
use crate::kafka::change_builder::BuiltChange;
use crate::kafka::context::Context;
use crate::kafka::error::KafkaError;
use crate::kafka::event::{ChangeReason, Election, EventKind};
use crate::kafka::ids::{BrokerSet, EventId};
use crate::kafka::partition_change::PartitionChange;
use crate::kafka::sink::Sink;
use crate::kafka::topic::ConfigChange;

impl Controller {
    /// Changes a topic config (`ConfigurationControlManager.incrementalAlterConfigs`).
    ///
    /// An unchanged value writes no record. Changing `min.insync.replicas` clears the ELR. Enabling
    /// `unclean.leader.election.enable` starts an election only with ZooKeeper, from 2.1.
    ///
    /// # Errors
    ///
    /// INVALID_CONFIG for a min ISR of 0; REQUEST_TIMED_OUT if the controller is down.
    pub fn set_config<S: Sink>(
        &mut self,
        context: &Context<'_>,
        change: ConfigChange,
        sink: &mut S,
    ) -> Result<(), KafkaError> {
        let answered = self.act(context, sink, |controller, step| match change {
            ConfigChange::MinInsyncReplicas(value) => controller.set_min_isr(step, value),
            ConfigChange::UncleanLeaderElection(value) => {
                controller.set_unclean_election(step, value);
                Ok(())
            }
        });
        answered.unwrap_or(Err(KafkaError::RequestTimedOut))
    }

    pub(super) fn set_unclean_election<S: Sink>(&mut self, step: &mut Step<'_, S>, value: bool) {
        let changed = self.config.unclean_leader_election != value;
        self.config.unclean_leader_election = value;
        if changed {
            self.advance_offset();
        }

        let trigger = emit_config_set(step, "unclean.leader.election.enable", value, Ok(()));
        if value && step.zookeeper() && step.has_controller {
            self.zookeeper_elect_after_enabling_unclean(step, trigger);
        }
    }

    fn set_min_isr<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        value: u32,
    ) -> Result<(), KafkaError> {
        let name = "min.insync.replicas";
        if value == 0 {
            let result = Err(KafkaError::InvalidConfig);
            emit_config_set(step, name, value, result);
            return result;
        }

        let changed = self.config.min_insync_replicas != value;
        self.config.min_insync_replicas = value;
        if changed {
            self.advance_offset();
        }

        let trigger = emit_config_set(step, name, value, Ok(()));
        if changed && self.elr_enabled {
            self.clear_elr(step, trigger);
        }
        Ok(())
    }

    /// Clears the ELR (`ReplicationControlManager.replay(ClearElrRecord)`). Increments the
    /// partition epoch only if there was something to clear, and keeps the leader epoch.
    fn clear_elr<S: Sink>(&mut self, step: &mut Step<'_, S>, trigger: Option<EventId>) {
        let partition = &self.partition;
        if partition.elr.is_empty() && partition.stored_last_known_elr().is_empty() {
            self.advance_offset();
            return;
        }

        let built = BuiltChange {
            change: PartitionChange {
                elr: Some(BrokerSet::new()),
                last_known_elr: Some(Vec::new()),
                ..PartitionChange::default()
            },
            election: Election::None,
        };

        self.elr_index.cleared(&self.partition.elr);
        let why = because(ChangeReason::ElrCleared, Rule::ClearElr, trigger);
        self.commit(step, Some(built), why);
    }
}

fn emit_config_set<S: Sink>(
    step: &mut Step<'_, S>,
    name: &'static str,
    value: impl Into<Value>,
    result: Result<(), KafkaError>,
) -> Option<EventId> {
    step.sink.event(|| {
        let kind = EventKind::ConfigSet {
            name,
            value: value.into(),
            result,
        };
        (kind, Cause::of(Rule::AlterConfig))
    })
}
