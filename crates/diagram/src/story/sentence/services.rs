//! A scene's consequences for clients: writes or reads stop, wait or resume.

use highwater_core::kafka::ids::Millis;
use highwater_i18n::arg::broker_list;
use highwater_i18n::say;
use highwater_summary::scenes::Opening;
use highwater_summary::{LONG_WAIT, NOTICEABLE, Service, ServiceOutage, WaitReason};

use super::SceneFacts;
use crate::steps::labels::duration;
use crate::story::outages::onset;

/// How a scene leaves writes or reads, from the least to the most serious.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum ServiceChange {
    Resumes,
    /// An outage of this length begins and ends in the scene.
    Pauses(Millis),
    /// There is no outage, but records have waited since an earlier scene.
    StillWaits,
    StaysStopped,
    Waits,
    Stops,
}

pub(super) struct ServiceWords {
    pub words: String,
    /// False if the scene changes nothing for the clients.
    pub is_news: bool,
}

impl SceneFacts<'_> {
    /// Describes the service that is worse off, or both if they are alike.
    pub(super) fn describe_services(&self) -> Option<ServiceWords> {
        use ServiceChange::*;

        let text = self.text;
        let writes = self.change_of(Service::Writes);
        let reads = self.change_of(Service::Reads);
        // Reads that stop for lack of writes are no worse than those.
        let (service, change) = if writes >= reads || writes == Some(StaysStopped) {
            (Service::Writes, writes?)
        } else {
            (Service::Reads, reads?)
        };
        if change == Resumes && matches!(self.scene.opening, Opening::Recovery(_)) {
            return None;
        }

        let reason = self.describe_reason(service);
        let is_shared = writes == reads
            && (change == Resumes || reason == self.describe_reason(Service::Reads));
        let name = match service {
            _ if is_shared => say!(text, StageWritesAndReads),
            Service::Writes => say!(text, StoryWrites),
            Service::Reads => say!(text, StoryReadsName),
        };
        let state = match (change, service) {
            (Resumes, _) => say!(text, StageResumes, name),
            (Pauses(time), _) => say!(text, StagePauses, name, wait = duration(time)),
            (StaysStopped, _) => say!(text, StageStaysStopped, name),
            (Stops, _) => say!(text, StageStops, name),
            (Waits | StillWaits, Service::Writes) => say!(text, StageAcksWait),
            (Waits, Service::Reads) => say!(text, StageRecordsHidden),
            (StillWaits, Service::Reads) => say!(text, StageRecordsStillHidden),
        };

        let is_old = |change| matches!(change, None | Some(StillWaits | StaysStopped));
        Some(ServiceWords {
            words: match reason.filter(|_| change >= StillWaits) {
                Some(reason) => say!(text, TimelineDetail, a = state, b = reason),
                None => state,
            },
            is_news: !is_old(writes) || !is_old(reads) || self.election().is_some(),
        })
    }

    fn change_of(&self, service: Service) -> Option<ServiceChange> {
        let summary = self.analysis.summary;
        let start = self.scene.start.at;

        let mut ended = None;
        for outage in summary.outages.long_outages(service) {
            let onset = onset(outage);
            if onset >= self.until() {
                break;
            }
            match self.ends_after_scene(outage) {
                Some(true) if onset >= start => return Some(ServiceChange::Stops),
                Some(true) => return Some(ServiceChange::StaysStopped),
                Some(false) if !summary.outages.resumes(service, outage) => {}
                Some(false) if onset >= start => {
                    ended = Some(ServiceChange::Pauses(outage.length()));
                }
                Some(false) => ended = Some(ServiceChange::Resumes),
                None => {}
            }
        }

        // Records also wait without an outage, as behind a stalled follower with `acks=1`.
        let is_election_near = |at: Millis| {
            let election = self.election();
            election.is_some_and(|it| at < it.at.plus(NOTICEABLE))
        };
        let wait = summary.waits.at(service, self.until().since(Millis(1)));
        match wait.filter(|it| it.length() >= LONG_WAIT && !is_election_near(it.end_or_forever())) {
            Some(wait) if wait.start >= start => Some(ServiceChange::Waits),
            Some(_) => Some(ServiceChange::StillWaits),
            None => ended,
        }
    }

    /// Whether `outage` outlasts the scene. `None` if it ended before the scene.
    fn ends_after_scene(&self, outage: &ServiceOutage) -> Option<bool> {
        let Some(end) = outage.period.end else {
            return Some(true);
        };

        // Clients take a moment to find a new leader, and other steps can come in between. The end
        // still belongs to the election.
        let mut elections = self.analysis.summary.index.elections();
        let events = &self.scene.events;
        match elections.rfind(|it| it.at <= end && end <= it.at.plus(NOTICEABLE)) {
            Some(it) => (it.event.0 >= events.start).then_some(it.event.0 >= events.end),
            None => (end >= self.scene.start.at).then_some(end >= self.until()),
        }
    }

    /// Says what holds `service` up at the end of the scene, if a few plain words can.
    fn describe_reason(&self, service: Service) -> Option<String> {
        use WaitReason::*;

        let text = self.text;
        let summary = self.analysis.summary;
        let status = summary.index.status_after_events(self.scene.events.end);
        let is_served = status.has_responsive_leader();
        match status.partition.leader {
            Some(broker) if status.down.contains(broker) => {
                return Some(say!(text, StageLeaderDown, broker));
            }
            Some(broker) if status.is_unresponsive(broker) => {
                return Some(say!(text, StageLeaderSilent, broker));
            }
            _ if !is_served => return Some(say!(text, StageNoWorkingLeader)),
            Some(broker)
                if !status.leaders.contains(broker) && status.fault_of(broker).is_none() =>
            {
                return Some(say!(text, StageLeaderUnaware, broker));
            }
            _ => {}
        }

        let wait = summary.waits.at(service, self.until().since(Millis(1)))?;
        match &wait.by {
            SmallIsr { min, .. } | HwFrozen { min, .. } | ImpossibleMinIsr { min, .. } => {
                let n = status.partition.isr.len();
                (1..*min as usize)
                    .contains(&n)
                    .then(|| say!(text, StageTooFewInSync, n, min = *min))
            }
            Followers { brokers, .. }
            | JoiningFollowers(brokers)
            | RemovalNeededController(brokers) => {
                let brokers = broker_list(brokers);
                Some(say!(text, StageWaitsForCopies, brokers))
            }
            &LeaderCutOff(broker) => Some(say!(text, StageLeaderCutOff, broker)),
            &(ProducerAtStaleLeader(broker) | ConsumerAtStaleLeader(broker)) => {
                Some(say!(text, StageAtOldLeader, broker))
            }
            &(ProducerAtUnresponsiveBroker(broker) | ConsumerUnanswered { broker, .. }) => {
                Some(say!(text, StageAwaitsResponse, broker))
            }
            NoController { .. } | ControllerElection => Some(say!(text, StageNoController)),
            Transaction { .. } | MarkerLost { .. } | HangingTransaction { .. } => {
                Some(say!(text, StageOpenTransaction))
            }
            _ => None,
        }
    }
}
