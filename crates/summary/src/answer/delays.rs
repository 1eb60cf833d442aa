//! Chooses at most two causes of a run's outages and waits, and names the faults behind them.

use std::cmp::Reverse;

use highwater_core::kafka::ids::Millis;

use super::service::{Delays, ServiceDelays};
use super::{Period, repair};
use crate::cause::{
    WaitCause, WaitReason, faults_behind, faults_that_began, faults_that_began_loss,
    faults_that_excluded, faults_that_prolonged, superseded_cause,
};
use crate::facts::{Facts, LONG_WAIT};
use crate::finding::{Finding, NamedFault, OutageFinding};
use crate::in_sync::in_sync_without;
use crate::index::Fault;
use crate::interval::{Interval, subtract_intervals, total_length, within};
use crate::outages::{Service, ServiceOutage};
use crate::prevention::Traffic;
use crate::waits::{WaitPeriod, Waits};

/// The most causes that `Answer::reasons` lists for one problem. `Answer::full` has the rest.
pub(super) const MAX_CAUSES: usize = 2;

/// A second cause is told only if it took at least its delay divided by this.
const MINOR_CAUSE_DIVISOR: u64 = 8;

/// A cause that the answer could tell.
struct Candidate {
    cause: WaitCause,
    traffic: Traffic,
    /// The outage or wait that it explains.
    delay: Period,
    is_outage: bool,
    is_idle: bool,
    rank: Rank,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// The main cause of a client's longest outage.
    Outage,
    /// The main cause of a record's wait that is longer still.
    Wait,
    /// Another cause of a client's longest outage, whose length the main one does not explain.
    RestOfOutage,
    Other,
}

impl Candidate {
    /// The causes of a client's longest outage and wait, and of outages half as long or more.
    fn all(facts: Facts<'_>, service: &ServiceDelays<'_>) -> Vec<Candidate> {
        let longest = service.availability.longest_outage;
        let outages = service
            .outages
            .iter()
            .filter(|it| longest.is_some_and(|longest| it.length().0 >= longest.length().0 / 2));
        let outages = outages.map(|it| (it.period, &it.causes, Some(it)));
        let wait = service
            .longer_wait
            .iter()
            .map(|(period, causes)| (*period, causes, None));

        let traffic = traffic_of(service.kind);
        let mut all = Vec::new();
        for (delay, causes, outage) in outages.chain(wait) {
            let last = outage.and_then(cause_after_client_timeout);
            let main = last
                .filter(|_| has_timed_out_in_vain(&causes[0]))
                .or(causes.first());

            for cause in causes {
                let is_onset = outage.is_some()
                    && cause.start() == delay.start
                    && faults_behind(facts, cause) != faults_behind(facts, &causes[0]);
                let rank = match outage {
                    Some(_) if Some(cause) == main && Some(delay) == longest => Rank::Outage,
                    None if Some(cause) == main => Rank::Wait,
                    _ if is_onset || [main, last].contains(&Some(cause)) => Rank::Other,
                    _ if cause.duration().0 < delay.length().0 / MINOR_CAUSE_DIVISOR => continue,
                    Some(_) if Some(delay) == longest => Rank::RestOfOutage,
                    _ => Rank::Other,
                };
                all.push(Candidate {
                    cause: cause.clone(),
                    traffic,
                    delay,
                    is_outage: outage.is_some(),
                    is_idle: outage.is_some_and(|it| it.is_idle),
                    rank,
                });
            }
        }
        all
    }

    fn is_lasting(&self) -> bool {
        self.delay.end.is_none()
    }

    /// Whether `other` says nothing new. A record that waits during an outage needs no cause of its
    /// own for that time.
    fn covers(&self, other: &Candidate) -> bool {
        let rest = total_length(&subtract_intervals(
            &other.cause.periods,
            &self.cause.periods,
        ));
        if self.cause.includes(&other.cause) {
            // The two clients can meet one handover at different times.
            let is_one_event = rest < other.cause.duration()
                || matches!(self.cause.cause, WaitReason::Handover { .. });
            self.is_lasting() == other.is_lasting() && is_one_event
        } else {
            !other.is_outage
                && (other.is_lasting() && self.is_lasting()
                    || rest.0 < other.cause.duration().0 / 4)
        }
    }
}

/// The faults that the answer names for `outage`, even if it has no room for their causes: those
/// that began it, and those that it still waited for after a client's timeout.
fn key_faults<'a>(
    facts: Facts<'a>,
    service: Service,
    outage: &ServiceOutage,
) -> Vec<&'a Interval<Fault>> {
    let mut faults = faults_that_began(facts, service, outage);
    if let Some(last) = cause_after_client_timeout(outage) {
        faults.extend(faults_behind(facts, last));
    }
    faults
}

/// The last cause of `outage`, if its longest is a client's wait for a former leader, after which
/// service did not resume.
fn cause_after_client_timeout(outage: &ServiceOutage) -> Option<&WaitCause> {
    let (longest, others) = outage.causes.split_first()?;
    longest.cause.broker_awaited_by_client()?;
    let later = others
        .iter()
        .filter(|it| it.end() > longest.end() && it.cause.broker_awaited_by_client().is_none());
    later.max_by_key(|it| it.end())
}

/// Whether a client's request timed out, but another value of its timeout would have changed nothing.
fn has_timed_out_in_vain(found: &WaitCause) -> bool {
    let has_timed_out = matches!(
        found.cause,
        WaitReason::WrongLeader {
            timed_out: true,
            ..
        } | WaitReason::ConsumerUnanswered {
            timed_out: true,
            ..
        }
    );
    has_timed_out && found.timeout.is_none()
}

/// Who waited for `found`, which is a cause of a delay of `traffic`. A follower that holds the HW
/// back often holds both clients up, although only one of them has an outage.
fn waiting_clients(waits: &Waits, found: &WaitCause, traffic: Traffic) -> Traffic {
    let is_for_followers = |reason: &WaitReason| {
        matches!(
            reason,
            WaitReason::Followers { .. } | WaitReason::RemovalNeededController(_)
        )
    };
    // New records wait for the followers even while a working consumer is busy with older ones.
    let has_waited = |service| {
        use WaitReason::{ConsumerFetchWait, FollowerHw, NextFetch};
        let periods = waits.periods(service).iter().filter(|it| {
            is_for_followers(&it.by)
                || matches!(it.by, FollowerHw(_) | ConsumerFetchWait | NextFetch)
        });
        fills_most_of(found, periods)
    };

    if is_for_followers(&found.cause) && has_waited(Service::Writes) && has_waited(Service::Reads) {
        Traffic::Both
    } else {
        traffic
    }
}

/// Whether `found` was also a cause of outages of `service`, even of ones too short to be told.
fn has_stopped(service: &ServiceDelays<'_>, found: &WaitCause) -> bool {
    let outages = service.outages.iter().filter(|it| !it.is_idle);
    let alike = outages
        .flat_map(|it| &it.causes)
        .filter(|it| found.includes(it));
    fills_most_of(found, alike.flat_map(|it| &it.periods))
}

/// Whether `periods` cover more than half of the time that `found` lasted.
fn fills_most_of<'a>(found: &WaitCause, periods: impl Iterator<Item = &'a WaitPeriod>) -> bool {
    let shared = periods.flat_map(|it| within(&found.periods, it.period()));
    let shared: Vec<WaitPeriod> = shared.collect();
    total_length(&shared).0 > found.duration().0 / 2
}

fn traffic_of(service: Service) -> Traffic {
    match service {
        Service::Writes => Traffic::Writes,
        Service::Reads => Traffic::Reads,
    }
}

/// The causes to tell, in time order. After a loss, each must explain a tile's value. An outage
/// that lasts displaces those that ended, because it is what the reader has to repair.
fn choose(
    facts: Facts<'_>,
    delays: &Delays<'_>,
    said: &[Finding],
    has_loss: bool,
) -> Vec<Candidate> {
    let mut all = Candidate::all(facts, &delays.writes);
    all.extend(Candidate::all(facts, &delays.reads));
    all.retain(|it| {
        (it.is_lasting() || !delays.is_stopped())
            && said
                .iter()
                .filter_map(Finding::wait_cause)
                .all(|told| !told.includes(&it.cause))
    });

    let is_long = |it: &Candidate| it.delay.length() >= LONG_WAIT;
    if !said.is_empty() || all.iter().any(is_long) {
        all.retain(is_long);
    }
    all.sort_by_cached_key(|it| !it.is_outage);

    let mut chosen: Vec<Candidate> = Vec::new();
    for next in all {
        let Some(known) = chosen.iter_mut().find(|known| known.covers(&next)) else {
            chosen.push(next);
            continue;
        };
        known.rank = known.rank.min(next.rank);
        if next.is_outage && next.traffic != known.traffic {
            known.traffic = Traffic::Both;
            if known.cause.timeout.is_none()
                && (known.cause.cause == next.cause.cause || next.cause.client_timeout().is_some())
            {
                known.cause.timeout = next.cause.timeout;
            }
        }
    }

    chosen.sort_by_cached_key(|it| (!it.is_lasting(), it.rank, Reverse(it.cause.duration())));
    if has_loss {
        let has_outage = chosen.iter().any(|it| it.is_outage);
        chosen
            .retain(|it| it.rank <= Rank::Wait && (it.is_outage || it.is_lasting() || !has_outage));
    }
    chosen.truncate(MAX_CAUSES);
    chosen.sort_by_cached_key(|it| {
        (
            if it.is_lasting() {
                it.delay.start
            } else {
                it.cause.start()
            },
            it.traffic == Traffic::Reads,
        )
    });
    chosen
}

/// The outages that the `chosen` causes explain, and those in the tiles that need a cause.
fn reported_outages<'a>(
    delays: &'a Delays<'a>,
    chosen: &[Candidate],
) -> Vec<(Service, &'a ServiceOutage)> {
    let is_stopped = delays.is_stopped();
    let services = [&delays.writes, &delays.reads];
    let in_tiles = services.map(|it| it.availability.longest_outage);
    let writes = delays.writes.outages.iter().map(|it| (Service::Writes, it));
    let reads = delays.reads.outages.iter().map(|it| (Service::Reads, it));
    let is_reported = |(_, outage): &(Service, &ServiceOutage)| {
        let needs_cause = in_tiles.contains(&Some(outage.period))
            && outage.length() >= LONG_WAIT
            && (outage.period.end.is_none() || !is_stopped);
        needs_cause || chosen.iter().any(|it| it.delay == outage.period)
    };
    writes.chain(reads).filter(is_reported).collect()
}

/// The faults that no sentence has named yet.
struct UnnamedFaults<'a> {
    facts: Facts<'a>,
    faults: Vec<&'a Interval<Fault>>,
    /// Whether a fault is named with its time.
    is_timed: bool,
}

impl<'a> UnnamedFaults<'a> {
    fn new(facts: Facts<'a>, is_timed: bool) -> Self {
        let faults = facts.index.faults.iter().collect();
        UnnamedFaults {
            facts,
            faults,
            is_timed,
        }
    }

    /// Names those of `wanted` that are still unnamed, in time order.
    fn take(&mut self, wanted: &[&Interval<Fault>]) -> Vec<NamedFault> {
        let new = self.faults.extract_if(.., |it| wanted.contains(it));
        new.map(|it| NamedFault {
            fault: it.by,
            at: self.is_timed.then_some(it.start),
        })
        .collect()
    }

    /// Tells `cause` with its unnamed faults. Also returns its start.
    fn tell(&mut self, cause: WaitCause, traffic: Option<Traffic>) -> (Millis, Finding) {
        let start = cause.start();
        let finding = OutageFinding::Delayed {
            faults: self.take(&faults_behind(self.facts, &cause)),
            traffic,
            cause,
        };
        (start, Finding::Outage(finding))
    }

    /// Names each of `key_faults` before the first of the `past` findings that began later.
    fn insert_among(
        mut self,
        past: Vec<(Millis, Finding)>,
        key_faults: &[&Interval<Fault>],
    ) -> Vec<Finding> {
        let mut name = |wanted: &[&Interval<Fault>]| {
            let faults = self.take(wanted);
            (!faults.is_empty()).then_some(Finding::Outage(OutageFinding::Faults(faults)))
        };

        let mut findings = Vec::new();
        for (start, finding) in past {
            let mut earlier = key_faults.to_vec();
            earlier.retain(|it| it.start <= start);
            findings.extend(name(&earlier));
            findings.push(finding);
        }
        findings.extend(name(key_faults));
        findings
    }
}

/// Tells the main causes of one outage that has ended, in time order. Every fault has its time,
/// because live play must not reveal whether others follow.
pub(crate) fn explain_outage(
    facts: Facts<'_>,
    waits: &Waits,
    service: Service,
    outage: &ServiceOutage,
) -> Vec<Finding> {
    let mut causes: Vec<_> = outage.causes.iter().take(MAX_CAUSES).collect();
    causes.sort_by_cached_key(|cause| cause.start());

    let mut unnamed = UnnamedFaults::new(facts, true);
    let tell = |cause: &WaitCause| {
        let traffic = waiting_clients(waits, cause, traffic_of(service));
        unnamed.tell(cause.clone(), (!outage.is_idle).then_some(traffic))
    };
    let past = causes.into_iter().map(tell).collect();
    unnamed.insert_among(past, &key_faults(facts, service, outage))
}

/// Tells the chosen causes and the `elections` in time order, and last what is still blocked. `said`
/// are the findings that precede these.
pub(super) fn explain_delays(
    facts: Facts<'_>,
    delays: &Delays<'_>,
    said: &[Finding],
    has_loss: bool,
    elections: Vec<(Millis, Finding)>,
) -> Vec<Finding> {
    let is_timed = !facts.index.faults.is_sorted_by(|a, b| a.start == b.start);
    let mut unnamed = UnnamedFaults::new(facts, is_timed);

    let mut past = elections;
    let mut lasting = Vec::new();
    let causes = choose(facts, delays, said, has_loss);
    let outages = reported_outages(delays, &causes);
    let reported = outages
        .iter()
        .flat_map(|(service, outage)| key_faults(facts, *service, outage));
    // The sentences of a loss say what a broker lacked, but not which fault began that.
    let mut key_faults: Vec<_> = reported.chain(faults_that_began_loss(facts)).collect();
    key_faults.extend(repair::faults_to_repair(facts, delays));

    for &(service, outage) in &outages {
        if let Some(first) = superseded_cause(facts, outage) {
            let traffic = waiting_clients(delays.waits, &first, traffic_of(service));
            past.push(unnamed.tell(first, (!outage.is_idle).then_some(traffic)));
            break;
        }
    }

    let partition = &facts.index.last().partition;
    let mut told = Vec::new();
    for chosen in causes {
        let faults = faults_behind(facts, &chosen.cause);
        told.extend(&faults);
        key_faults.extend(faults_that_excluded(facts, &chosen.cause));
        if chosen.is_lasting() && (chosen.is_outage || chosen.traffic == Traffic::Reads) {
            let since = |service: &ServiceDelays<'_>, other| {
                let outage = service.availability.longest_outage?;
                (chosen.is_outage && chosen.traffic != other).then_some(outage.start)
            };
            key_faults.extend(faults);
            lasting.push(Finding::Outage(OutageFinding::StillBlocked {
                writes: since(&delays.writes, Traffic::Reads),
                reads: since(&delays.reads, Traffic::Writes),
                in_sync: in_sync_without(partition, &chosen.cause.cause.blamed_brokers()),
                cause: chosen.cause,
            }));
        } else {
            let services = [&delays.writes, &delays.reads];
            let traffic = if services.iter().all(|it| has_stopped(it, &chosen.cause)) {
                Traffic::Both
            } else {
                waiting_clients(delays.waits, &chosen.cause, chosen.traffic)
            };
            past.push(unnamed.tell(chosen.cause, (!chosen.is_idle).then_some(traffic)));
        }
    }

    for (_, outage) in outages {
        let named = [&told[..], &key_faults].concat();
        key_faults.extend(faults_that_prolonged(facts, outage, &named));
    }

    past.sort_by_cached_key(|(at, _)| *at);
    let mut findings = unnamed.insert_among(past, &key_faults);
    findings.extend(lasting);
    findings
}

#[cfg(test)]
mod tests {
    use highwater_core::scenario::parse;
    use highwater_core::sim;

    use super::*;
    use crate::Answer;
    use crate::test_runs::{under_traffic, variant};

    /// A finding's faults, such as "Crash 1", or else its kind.
    fn outline(finding: &Finding) -> String {
        let faults = match finding {
            Finding::Outage(
                OutageFinding::Delayed { faults, .. } | OutageFinding::Faults(faults),
            ) => faults,
            Finding::Outage(it) => return variant(it),
            Finding::Loss(it) => return variant(it),
            Finding::Outcome(it) => return variant(it),
            Finding::Record(it) => return variant(it),
            Finding::Failure(it) => return variant(it),
            Finding::Note(it) => return variant(it),
        };
        let name = |named: &NamedFault| match named.fault {
            Fault::Broker(id, kind) => format!("{} {id}", variant(&kind)),
            other => variant(&other),
        };
        faults.iter().map(name).collect::<Vec<_>>().join(" + ")
    }

    #[test]
    fn harm_comes_first_and_then_two_causes_in_time_order() {
        for (settings, steps, expected) in [
            (
                "",
                "at 2s pause-fetch 3 / at 9s resume-fetch 3 / at 20s kill 1",
                "Stall 3, Crash 1",
            ),
            (
                "",
                "at 2s freeze 2 / at 7s thaw 2 / at 12s kill 3 / at 25s start 3 / at 40s kill 1",
                "Crash 3, Crash 1",
            ),
            (
                "",
                "at 2s pause-fetch 1 / at 3s cut 2 3 / at 5s freeze 3",
                "Freeze 3",
            ),
            (
                "",
                "at 2s freeze 1 / at 2005ms thaw 1 / at 2010ms kill 1",
                "Crash 1",
            ),
            (
                "min.isr=3",
                "at 2s pause-fetch 2 / at 6s stop 1 / at 20s start 1",
                "Stall 2 + Shutdown 1",
            ),
            (
                "acks=1 min.isr=1",
                "at 1s slow-fetch 3 20ms / at 2s pause-fetch 2 / at 5s kill 1",
                "EarlyAck, PassedOver, Stall 2, Crash 1",
            ),
            (
                "",
                "at 2s kill 3 / at 15s start 3 / at 20s stop 2,3",
                "Shutdown 2 + Shutdown 3, StillBlocked, MustRecover, FailedInBrief",
            ),
            (
                "",
                "at 2s kill-controller / at 5s kill 1",
                "ControllerDown + Crash 1, StillBlocked, FailedInBrief",
            ),
            (
                "",
                "at 2s pause-fetch 3 / at 2.5s resume-fetch 3 / at 2.5s kill 1",
                "Stall 3, Crash 1",
            ),
            (
                "",
                "at 1s slow-fetch 3 20ms / at 2s slow 1 3 20ms / at 5s kill 3",
                "Crash 3",
            ),
            (
                "min.isr=3",
                "at 2s stop 3 / at 9s kill 2 / at 20s start 3",
                "Shutdown 3 + Crash 2, StillBlocked, MustRecover, FailedInBrief",
            ),
        ] {
            let reasons = under_traffic(settings, steps).answer.reasons;
            let told: Vec<String> = reasons.iter().map(outline).collect();
            assert_eq!(told.join(", "), expected, "{steps}");
        }
    }

    #[test]
    fn a_fault_that_prevents_nothing_is_not_named() {
        let told = |settings, steps: &str| {
            let reasons = under_traffic(settings, steps).answer.reasons;
            reasons.iter().map(outline).collect::<Vec<_>>().join(", ")
        };

        for id in 1..=3 {
            let steps = format!(
                "at 2s cut-controller {id} / at 3s slow-fetch 2 10s / at 6s heal-controller {id} \
                 / at 8s kill 1"
            );
            let expected = "EarlyAck, PassedOver, SlowFetch 2, Crash 1";
            assert_eq!(told("acks=1", &steps), expected, "{steps}");
        }

        for harmless in ["pause-fetch 1", "cut consumer 2", "cut producer 2"] {
            let steps = format!("at 10200ms stop 3 / at 10201ms {harmless}");
            let expected = "Shutdown 3, StillBlocked, MustRecover, FailedInBrief";
            assert_eq!(told("min.isr=3", &steps), expected, "{steps}");
        }
    }

    #[test]
    fn a_recent_restart_is_named_only_if_min_isr_needs_that_broker() {
        let restart = "at 5200ms stop 3 / after 10ms start 3";
        for (settings, fault, is_named) in [("", "stop 2", true), ("min.isr=1", "kill 2", false)] {
            let steps = format!("{restart} / after 20ms {fault}");
            let reasons = under_traffic(settings, &steps).answer.reasons;
            let told = reasons.iter().map(outline).collect::<Vec<_>>().join(", ");
            assert_eq!(told.contains("Shutdown 3"), is_named, "{steps}: {told}");
        }
    }

    #[test]
    fn a_fault_that_exposes_an_older_one_begins_the_outage() {
        let script = parse("at 1s pause-fetch 3\nat 12s kill-controller").expect("a valid script");
        let reasons = Answer::of(&sim::run(&script)).reasons;
        let told: Vec<String> = reasons.iter().map(outline).collect();
        assert_eq!(
            told,
            ["Stall 3 + ControllerDown", "StillBlocked", "ControllerDown"]
        );
    }

    #[test]
    fn the_loss_of_a_read_replica_begins_an_outage_that_it_had_hidden() {
        for (step, fault) in [
            ("stop 2", "Shutdown 2"),
            ("kill 2", "Crash 2"),
            ("blackhole 2", "Blackhole 2"),
        ] {
            let steps = format!("at 3s hold 1 consumer / at 11s {step}");
            let reasons = under_traffic("consumer.reads.from=2", &steps)
                .answer
                .reasons;
            let told: Vec<String> = reasons.iter().map(outline).collect();
            assert!(told.iter().any(|it| it.contains(fault)), "{step}: {told:?}");
        }
    }
}
