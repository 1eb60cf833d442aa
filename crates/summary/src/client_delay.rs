//! Chooses the one duration that describes a client's trouble. Its tile and its chart both give it.

pub(crate) mod pauses;
#[cfg(test)]
mod tests;

use highwater_core::kafka::ids::Millis;

use crate::answer::{Answer, Availability};
use crate::facts::{Facts, LONG_WAIT, SHORTEST_STALL};
use crate::interval::{FOREVER, Period};
use crate::losses::Losses;
use crate::outages::{Service, ServiceOutage, ServiceOutages};
use crate::read_delay::ReadWait;
use crate::trial::grows;
use crate::{delay, read_delay};

/// A duration of one client, and what it measures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientDelay {
    pub kind: DelayKind,
    /// It always has an end.
    pub period: Period,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DelayKind {
    /// An outage. If `count` is 2 or more, it is the longest of that many.
    Stopped { count: usize },
    /// An outage of writes during which nothing was sent.
    Unavailable,
    /// The consumer had an outage, or got nothing although a record had been sent.
    NothingNew,
    /// A send waited this long for its ack.
    SlowAcks,
    /// A record took this long from its send to the consumer.
    LateRecords,
}

impl ClientDelay {
    pub fn length(self) -> Millis {
        self.period.length()
    }

    /// Whether this is the wait of one record, rather than a time without service.
    pub fn is_wait(self) -> bool {
        matches!(self.kind, DelayKind::SlowAcks | DelayKind::LateRecords)
    }

    /// Whether live play's time without service still goes on at `now`.
    pub fn is_growing_at(self, now: Millis) -> bool {
        !self.is_wait() && self.period.end == Some(now)
    }

    /// The delay as live play shows it at `now`. One that still grows loses its fraction of a
    /// second, which would be too fast to read, and so is `None` in its first second.
    pub fn as_shown_at(mut self, now: Millis) -> Option<ClientDelay> {
        if self.is_growing_at(now) {
            self.period.end = Some(now.since(Millis(self.length().0 % 1_000)));
        }
        (self.length() > Millis(0)).then_some(self)
    }

    /// The first one wins a tie.
    fn longest(delays: impl DoubleEndedIterator<Item = ClientDelay>) -> Option<ClientDelay> {
        delays.rev().max_by_key(|it| it.length())
    }

    /// The longest time without service, unless a record waited over 10 % longer.
    fn worst(delays: impl Iterator<Item = ClientDelay>) -> Option<ClientDelay> {
        let (waits, others): (Vec<_>, Vec<_>) = delays.partition(|it| it.is_wait());
        let [wait, other] = [waits, others].map(|all| ClientDelay::longest(all.into_iter()));

        let without_service = other.map_or(Millis(0), ClientDelay::length);
        let is_longer = |wait: &ClientDelay| grows(without_service, wait.length());
        wait.filter(is_longer).or(other)
    }
}

impl Availability {
    /// The longest outage as a tile's duration, unless it outlasts the run.
    pub fn longest_ended_outage(self) -> Option<ClientDelay> {
        let period = self.longest_outage.filter(|it| it.end.is_some())?;
        let kind = if self.is_idle {
            DelayKind::Unavailable
        } else {
            DelayKind::Stopped { count: self.count }
        };
        Some(ClientDelay { kind, period })
    }
}

impl Answer {
    /// The duration in the tile of `service`. `None` without traffic, if nothing was delayed, or if
    /// the tile tells of trouble that outlasts the run.
    pub fn client_delay(&self, service: Service) -> Option<ClientDelay> {
        if !self.has_traffic || self.outlasts_run(service) {
            return None;
        }
        ClientDelay::worst(self.durations(service).iter().copied())
    }

    /// The outages and waits that the tile of `service` is about.
    pub fn shown_availability(&self, service: Service) -> Availability {
        match service {
            Service::Writes => self.writes,
            Service::Reads => self.reads_since_send(),
        }
    }

    /// The ended outage in the tile of `service`, in a run without traffic. `None` if the tile also
    /// gives a record's longer wait.
    pub fn sole_outage(&self, service: Service) -> Option<ClientDelay> {
        let of = self.shown_availability(service);
        if self.has_traffic || self.outlasts_run(service) || of.wait_longer_than_outage().is_some()
        {
            return None;
        }
        of.longest_ended_outage()
    }

    /// Whether the client is still without service, or a record still waits, when the run ends.
    pub(crate) fn outlasts_run(&self, service: Service) -> bool {
        match service {
            Service::Writes => self.writes.has_ongoing_outage() || self.writes.has_ongoing_wait(),
            Service::Reads => self.reads_at_end().is_some() || self.lasting_read_pause().is_some(),
        }
    }

    pub(crate) fn durations(&self, service: Service) -> &[ClientDelay] {
        match service {
            Service::Writes => &self.write_durations,
            Service::Reads => &self.read_durations,
        }
    }
}

/// Every pause, outage and noticeable wait of both clients. Empty without traffic.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClientDelays {
    writes: Vec<Candidate>,
    reads: Vec<Candidate>,
}

/// A period that may be the one to show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Candidate {
    kind: DelayKind,
    period: Period,
    /// When live play begins to show it, or [`FOREVER`].
    shown_from: Millis,
}

impl ClientDelays {
    pub(crate) fn new(
        facts: Facts<'_>,
        outages: &ServiceOutages,
        losses: &Losses,
        read_pauses: &[Period],
    ) -> ClientDelays {
        if !facts.run.scenario.has_traffic() {
            return ClientDelays::default();
        }

        let writes = outages.writes.iter();
        let writes = writes.map(|it| Candidate::of_outage(it, it.period.start));
        let acks = delay::ack_waits(facts).into_iter();
        let acks = acks.filter_map(|wait| Candidate::of_wait(DelayKind::SlowAcks, wait.period));

        // Live play shows an outage of reads as its pause. It shows no other brief pause, which a
        // slow link would make flicker.
        let reads = outages
            .reads
            .iter()
            .map(|it| Candidate::of_outage(it, FOREVER));
        let pauses = read_pauses.iter().map(|&pause| {
            let outage = outages.reads.iter().map(|it| it.period.start);
            let first = outage.filter(|at| pause.contains(*at));
            let long = (pause.length() >= LONG_WAIT).then(|| pause.start.plus(LONG_WAIT));
            let shown_from = first.chain(long).fold(FOREVER, Ord::min);
            Candidate::new(DelayKind::NothingNew, pause, shown_from)
        });
        let ended = read_delay::waits_from_send(facts, losses).into_iter();
        let unread = delay::read_waits(facts).into_iter().map(|it| it.period);
        let late = ended
            .filter_map(ReadWait::ended)
            .chain(unread.filter(|wait| wait.end.is_none()))
            .filter_map(|wait| Candidate::of_wait(DelayKind::LateRecords, wait));

        ClientDelays {
            writes: sorted_by_start(writes.chain(acks).collect()),
            reads: sorted_by_start(pauses.chain(reads).chain(late).collect()),
        }
    }

    fn of(&self, service: Service) -> &[Candidate] {
        match service {
            Service::Writes => &self.writes,
            Service::Reads => &self.reads,
        }
    }

    /// The longest pause, outage and wait of `service`, as far as they ended. A pause includes any
    /// outage of reads, and comes first so that it wins a tie.
    pub(crate) fn longest(&self, service: Service) -> Vec<ClientDelay> {
        let all = self.of(service).iter();
        let all = all.map(|&Candidate { kind, period, .. }| ClientDelay { kind, period });
        let pauses = all.clone().filter(|it| it.kind == DelayKind::NothingNew);
        let outages = all
            .clone()
            .filter(|it| it.kind != DelayKind::NothingNew && !it.is_wait());
        let waits = all.filter(|it| it.is_wait());

        let mut outage = ClientDelay::longest(outages.clone());
        if let Some(DelayKind::Stopped { count }) = outage.as_mut().map(|it| &mut it.kind) {
            *count = outages.filter(|it| it.length() >= LONG_WAIT).count();
        }
        let longest = [
            ClientDelay::longest(pauses),
            outage,
            ClientDelay::longest(waits),
        ];
        longest
            .into_iter()
            .flatten()
            .filter(|it| it.period.end.is_some())
            .collect()
    }

    /// The union of the delays of `service`. Up to `now`, it has only those that live play shows,
    /// and one that goes on has no end.
    pub fn periods(&self, service: Service, now: Option<Millis>) -> Vec<Period> {
        let now = now.unwrap_or(FOREVER);
        let shown = self.of(service).iter().filter(|it| it.shown_from <= now);
        let so_far = shown.filter_map(|it| {
            let start = it.period.start;
            let end = it.period.end.filter(|end| *end <= now);
            // A delay that has just begun may still turn out too brief to count.
            (end.is_some() || now.since(start) >= LONG_WAIT).then_some(Period { start, end })
        });
        Period::union(so_far.collect())
    }

    /// The duration of the current or last incident of `service`, as far as it has come by `now`.
    /// A delay that goes on ends at `now`.
    pub fn at(&self, service: Service, now: Millis) -> Option<ClientDelay> {
        let all = self.of(service);
        let begun = &all[..all.partition_point(|it| it.period.start <= now)];
        let shown = begun.iter().filter(|it| it.shown_from <= now);

        // An incident is the delays that overlap, even through others. One that is not shown yet
        // joins none, because it may depend on later steps.
        let mut first_of_incident = 0;
        let mut reached = Millis(0);
        for (index, candidate) in shown.clone().enumerate() {
            if candidate.period.start >= reached {
                first_of_incident = index;
            }
            reached = reached.max(candidate.period.end_or_forever());
        }

        let so_far = |it: &Candidate| ClientDelay {
            kind: it.kind,
            period: Period::new(it.period.start, it.period.end_or_forever().min(now)),
        };
        ClientDelay::worst(shown.skip(first_of_incident).map(so_far))
    }
}

impl Candidate {
    fn new(kind: DelayKind, period: Period, shown_from: Millis) -> Candidate {
        Candidate {
            kind,
            period,
            shown_from,
        }
    }

    fn of_outage(outage: &ServiceOutage, shown_from: Millis) -> Candidate {
        let kind = if outage.is_idle {
            DelayKind::Unavailable
        } else {
            DelayKind::Stopped { count: 1 }
        };
        Candidate::new(kind, outage.period, shown_from)
    }

    /// Live play shows a record's wait once it has ended, if it was long.
    fn of_wait(kind: DelayKind, wait: Period) -> Option<Candidate> {
        let shown_from = wait.end.filter(|_| wait.length() >= LONG_WAIT);
        (wait.length() >= SHORTEST_STALL)
            .then(|| Candidate::new(kind, wait, shown_from.unwrap_or(FOREVER)))
    }
}

fn sorted_by_start(mut candidates: Vec<Candidate>) -> Vec<Candidate> {
    candidates.sort_by_cached_key(|it| it.period.start);
    candidates
}
