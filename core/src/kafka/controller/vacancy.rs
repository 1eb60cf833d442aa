//! Models ZooKeeper while no broker is the controller, and the next controller's startup
//! (`kafka-rules.md` 5.8).
//!
//! `Controller` also holds ZooKeeper's data, so here `running` means that ZooKeeper is up.

use super::{Controller, Step};
use crate::kafka::context::Context;
use crate::kafka::event::ChangeReason;
use crate::kafka::ids::BrokerId;
use crate::kafka::release::Feature;
use crate::kafka::sink::Sink;

impl Controller {
    /// Ends the expired ZooKeeper sessions without changing the leader or the ISR. Returns whether
    /// any session ended.
    pub(crate) fn expire_sessions_without_controller<S: Sink>(
        &mut self,
        context: &Context<'_>,
        sink: &mut S,
    ) -> bool {
        let before = self.offset;
        while self.running
            && let Some(broker) = self.oldest_expired_broker(context.settings, context.now)
        {
            self.act_without_controller(context, sink, |zookeeper, step| {
                zookeeper.expire_session(step, broker)
            });
        }
        self.offset != before
    }

    pub(crate) fn fence_without_controller<S: Sink>(
        &mut self,
        context: &Context<'_>,
        broker: BrokerId,
        sink: &mut S,
    ) {
        self.act_without_controller(context, sink, |zookeeper, step| {
            zookeeper.fence_and_keep_fenced(step, broker)
        });
    }

    pub(crate) fn set_unclean_election_without_controller<S: Sink>(
        &mut self,
        context: &Context<'_>,
        value: bool,
        sink: &mut S,
    ) {
        self.act_without_controller(context, sink, |zookeeper, step| {
            zookeeper.set_unclean_election(step, value)
        });
    }

    /// Runs `action` without the elections and ISR changes that a controller would make in
    /// response.
    fn act_without_controller<S: Sink>(
        &mut self,
        context: &Context<'_>,
        sink: &mut S,
        action: impl FnOnce(&mut Controller, &mut Step<'_, S>),
    ) {
        self.act(context, sink, |zookeeper, step| {
            step.has_controller = false;
            action(zookeeper, step);
        });
    }

    /// Handles each ISR member without a ZooKeeper session as a failed broker, as a new controller
    /// does (`ReplicaStateMachine.startup`). Before Kafka 2.3, the partition is left unchanged if
    /// no replica can become leader.
    pub(crate) fn remove_absent_brokers_from_isr<S: Sink>(
        &mut self,
        context: &Context<'_>,
        sink: &mut S,
    ) {
        let rules = context.rules();
        let isr = self.partition.isr.clone();
        let winner = self
            .choose_offline_partition_leader(rules, isr.clone())
            .winner;
        if winner.is_none() && !context.has(Feature::AbsentLeaderCleared) {
            return;
        }

        self.act(context, sink, |controller, step| {
            for broker in isr.iter() {
                if !controller.is_active(broker) {
                    let reason = ChangeReason::SessionExpired(broker);
                    controller.zookeeper_broker_failed(step, broker, reason, None);
                }
            }
        });
    }
}
