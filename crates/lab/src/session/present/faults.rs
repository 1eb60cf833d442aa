//! The faults that hold nothing up yet, such as a follower that is down and out of the ISR.

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::log::Log;
use highwater_core::kafka::record::{Batch, Payload};
use highwater_i18n::say;
use highwater_summary::{BrokerFault, ClusterStatus, LONG_WAIT, ReplicaRole, Service};

use super::Present;
use super::words::Wording;

/// The faults of a cluster whose writes and reads are running.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HarmlessFaults {
    pub leader: BrokerId,
    /// The replicas that have a fault. None of them is in the ISR.
    pub followers: BrokerSet,
    pub is_controller_down: bool,
    /// The size of the ISR. `None` if no traffic is running.
    pub writes_go_on_with: Option<usize>,
}

impl Present<'_> {
    /// The faults that the line tells of. `None` if there are none, or if a loss, a wait or the
    /// last outage is the news.
    pub fn harmless_faults(self) -> Option<HarmlessFaults> {
        let now = self.instant.at;
        let status = self.result.index().at(now);
        let partition = &status.partition;
        let leader = partition.leader?;

        let replicas = partition.replicas.iter().copied();
        let followers: BrokerSet = replicas.filter(|id| has_fault(status, *id)).collect();
        if followers.is_empty() && !status.controller_down {
            return None;
        }

        // A fault within the ISR is about to hold the next record up.
        let mut isr = partition.isr.iter();
        let is_isr_healthy = status.role_of(leader) == ReplicaRole::Leader
            && isr.all(|id| !has_fault(status, id) && !status.cannot_reach_leader(id));
        let mut losses = self.history.losses.iter();
        let has_loss = losses.any(|loss| loss.began < self.next_event);
        if !is_isr_healthy || has_loss || !self.is_running() {
            return None;
        }

        let is_new = self.began_after_last_outage(|it| it.controller_down)
            || followers
                .iter()
                .any(|id| self.began_after_last_outage(|it| has_fault(it, id)));
        let is_sending = self.result.traffic.running_at(now).is_some();
        is_new.then(|| HarmlessFaults {
            leader,
            followers,
            is_controller_down: status.controller_down,
            writes_go_on_with: is_sending.then_some(partition.isr.len()),
        })
    }

    /// The sentences of `faults`. A follower's sentence counts the records that it has missed.
    pub(super) fn describe_faults(self, faults: &HarmlessFaults, wording: Wording) -> Vec<String> {
        let Wording { text, status, .. } = wording;
        let now = self.result.run.at(self.instant);
        let log = |id| now.cluster().broker(id).map(|broker| &broker.log);

        let describe_follower = |broker| {
            let state = match status.fault_of(broker) {
                Some(BrokerFault::Down) if status.shut_down.contains(broker) => {
                    say!(text, StateShutDown)
                }
                Some(BrokerFault::Paused) => say!(text, StateStalled),
                _ => wording.state(broker),
            };
            let logs = log(faults.leader).zip(log(broker));
            match logs.map_or(0, |(leader, own)| count_missed(leader, own)) {
                0 => say!(text, NowFollowerFault, broker, state),
                n => say!(text, NowFollowerMissed, broker, state, n),
            }
        };

        let mut sentences: Vec<String> = faults.followers.iter().map(describe_follower).collect();
        if faults.is_controller_down {
            sentences.push(say!(text, NowControllerDown));
        }
        if let Some(n) = faults.writes_go_on_with {
            sentences.push(say!(text, NowWritesGoOn, n));
        }
        sentences
    }

    /// Whether `condition` holds now, and no outage that the line explains has ended since it began.
    fn began_after_last_outage(self, condition: impl Fn(&ClusterStatus) -> bool) -> bool {
        let outages = [Service::Writes, Service::Reads]
            .into_iter()
            .filter_map(|service| self.history.last_outage(service, self.instant.at))
            .filter(|outage| outage.length() >= LONG_WAIT);
        let recovered = outages.filter_map(|it| it.end).max().unwrap_or(Millis(0));

        let index = self.result.index();
        let spans = index.spans_until(self.next_event.0, |status| condition(status).then_some(()));
        spans
            .last()
            .is_some_and(|span| span.end.is_none() && span.start >= recovered)
    }
}

fn has_fault(status: &ClusterStatus, broker: BrokerId) -> bool {
    status.fault_of(broker).is_some()
}

/// The number of records in the leader's log that the follower lacks. LEOs do not give it, because
/// a former leader can have other records at the same offsets.
fn count_missed(leader: &Log, follower: &Log) -> u64 {
    let missed = |batch: &Batch| {
        let mut offset = batch.base.max(leader.log_start()).max(follower.log_start());
        let mut differing = 0;
        while offset < batch.end()
            && let Some(copy) = follower.batch_at(offset)
        {
            let end = copy.end().min(batch.end());
            if !copy.has_same_record_at(batch, offset) {
                differing += end.0 - offset.0;
            }
            offset = end;
        }
        differing + batch.end().0.saturating_sub(offset.0)
    };

    let batches = leader.batches().iter();
    batches
        .filter(|batch| !matches!(batch.payload, Payload::Marker { .. }))
        .map(missed)
        .fold(0, u64::saturating_add)
}
