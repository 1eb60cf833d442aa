//! The value of the Writes or the Reads tile.

use highwater_core::kafka::ids::Millis;

use crate::answer::{Answer, Availability, FrozenHw, ReadsAtEnd};
use crate::trial::RelativeOutcome;
use crate::{ClientDelay, ClientDelays, DelayKind, History, Service, ServiceState};

/// The worst trouble of a client, or in live play its current or last one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Interruption {
    None,
    /// The client was delayed, and runs again.
    Ended(ClientDelay),
    /// The client is without service in live play. The duration appears after the first second.
    Stopped(Option<ClientDelay>),
    /// The outage that began at this time outlasts the run.
    StoppedSince(Millis),
    /// The leader serves the consumer, but its ISR is too small for the HW to advance.
    FrozenHw(FrozenHw),
    /// The leader serves the consumer, but nothing has become readable since this time.
    NothingNewSince(Millis),
    /// There is no outage, but a record is still waiting.
    Waiting,
    /// An outage begins after the run. The value is the worst delay during the run.
    Ahead(Option<ClientDelay>),
}

impl Interruption {
    /// The duration or the time that the tile gives.
    pub fn shown_time(self) -> Option<Millis> {
        match self {
            Interruption::Ended(delay) => Some(delay.length()),
            Interruption::Stopped(delay) | Interruption::Ahead(delay) => Some(delay?.length()),
            Interruption::StoppedSince(at) | Interruption::NothingNewSince(at) => Some(at),
            _ => None,
        }
    }

    pub(super) fn live(
        delays: &ClientDelays,
        history: &History,
        service: Service,
        now: Millis,
    ) -> Interruption {
        let delay = delays.at(service, now);
        let growing = delay.filter(|it| it.is_growing_at(now));
        let stopped = Interruption::Stopped(growing.and_then(|it| it.as_shown_at(now)));

        match history.state(service, now) {
            ServiceState::Stopped(_) => stopped,
            _ if growing.is_some_and(|it| it.kind == DelayKind::NothingNew) => stopped,
            ServiceState::Delayed(_) => Interruption::Waiting,
            ServiceState::Running | ServiceState::AtReplacedLeader(_) => {
                delay.map_or(Interruption::None, Interruption::Ended)
            }
        }
    }

    /// The duration by which this compares with another.
    pub fn delay(self) -> Option<ClientDelay> {
        match self {
            Interruption::Ended(delay) => Some(delay),
            Interruption::Stopped(so_far) => so_far,
            _ => None,
        }
    }

    pub fn is_over(self) -> bool {
        matches!(self, Interruption::None | Interruption::Ended(_))
    }

    /// The numbers of outages `[before, after]`, if the longest ones of both are about as long.
    pub fn outage_counts(before: Interruption, after: Interruption) -> Option<[usize; 2]> {
        let [old, new] = [before.delay()?, after.delay()?];
        let lengths = RelativeOutcome::compare_durations(old.length(), new.length());
        match (old.kind, new.kind, lengths) {
            (
                DelayKind::Stopped { count: old },
                DelayKind::Stopped { count: new },
                RelativeOutcome::Same,
            ) if before.is_over() && after.is_over() => Some([old, new].map(|it| it.max(1))),
            _ => None,
        }
    }

    /// One that goes on is worse than any that has ended. Two that go on are alike, unless both have
    /// a duration.
    pub(crate) fn compare(before: Interruption, after: Interruption) -> RelativeOutcome {
        if let Some([old, new]) = Interruption::outage_counts(before, after) {
            return RelativeOutcome::of(old, new);
        }

        let lengths = [before, after].map(|it| it.delay().map(ClientDelay::length));
        match (before.is_over(), after.is_over(), lengths) {
            (true, false, _) => RelativeOutcome::Worse,
            (false, true, _) => RelativeOutcome::Better,
            (false, false, [None, _] | [_, None]) => RelativeOutcome::Same,
            (.., [before, after]) => RelativeOutcome::compare_durations(
                before.unwrap_or(Millis(0)),
                after.unwrap_or(Millis(0)),
            ),
        }
    }
}

impl Answer {
    /// The value of the tile of `service`.
    pub fn interruption(&self, service: Service) -> Interruption {
        if service == Service::Reads {
            if let Some(ReadsAtEnd::FrozenHw(frozen)) = self.reads_at_end() {
                return Interruption::FrozenHw(frozen);
            }
            if let Some(pause) = self.lasting_read_pause() {
                return Interruption::NothingNewSince(pause.period.start);
            }
        }

        let availability = self.shown_availability(service);
        match self.client_delay(service) {
            Some(delay) => availability.after_delay(Some(delay)),
            None => availability.interruption(service),
        }
    }
}

impl Availability {
    /// The outage, or else the wait. Trouble that outlasts the run comes before any that has ended.
    pub fn interruption(self, service: Service) -> Interruption {
        if let Some(outage) = self.longest_outage.filter(|it| it.end.is_none()) {
            return Interruption::StoppedSince(outage.start);
        }
        let wait = self.wait_longer_than_outage();
        if wait.is_some_and(|wait| wait.end.is_none()) {
            return Interruption::Waiting;
        }

        let kind = match service {
            Service::Writes => DelayKind::SlowAcks,
            Service::Reads => DelayKind::LateRecords,
        };
        let wait = wait.map(|period| ClientDelay { kind, period });
        self.after_delay(self.longest_ended_outage().or(wait))
    }

    fn after_delay(self, delay: Option<ClientDelay>) -> Interruption {
        if self.has_outage_ahead() {
            Interruption::Ahead(delay)
        } else {
            delay.map_or(Interruption::None, Interruption::Ended)
        }
    }
}
