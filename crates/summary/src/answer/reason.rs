//! Chooses `Answer::reasons`: the few findings that best explain a run's outcome.

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::Acks;

use super::copies::WeakestAck;
use super::failures::main_failure_findings;
use super::leader_changes::{handover_finding, kept_acknowledging_findings};
use super::loss::{endangered_records_findings, lossless_election_finding};
use super::notes;
use super::record_problem::RecordProblem;
use super::service::{Availability, Delays, ServiceDelays, outage_ahead_finding};
use super::shortage::{earlier_shortage_finding, remark_on_shortage};
use super::{Part, Period};
use crate::cause::{WaitCause, WaitReason, in_time_order};
use crate::facts::{Facts, LONG_WAIT};
use crate::finding::Finding;
use crate::index::{BrokerFault, ElectionKind};
use crate::timeout::Timeout;
use crate::trial::RelativeOutcome;

/// The most causes that `Answer::reasons` lists for one problem. `Answer::full` has the rest.
const MAX_CAUSES: usize = 2;

/// Explains each harm that the answer reports: the worst problem with a record, the worst delays of
/// writes and reads, and the failed sends. A lasting outage displaces the
/// delays that have ended.
pub(super) fn choose_reasons(
    facts: Facts<'_>,
    problem: Option<&RecordProblem>,
    delays: &Delays<'_>,
    weakest: Option<WeakestAck>,
) -> Vec<Finding> {
    // Reads that resume by themselves must not pass for the cause of an outage of writes.
    let is_stopped =
        delays.writes.availability.has_ongoing_outage() || delays.reads.availability.endless;
    let mut reasons: Vec<Finding> = match problem {
        Some(problem) if !problem.causes.is_empty() => {
            // The fixes may switch unclean election off, so the line must say that there was one.
            let causes = problem.causes.iter();
            let mut others = causes.clone().skip(MAX_CAUSES);
            let unclean = others.find(|it| matches!(it, Finding::ElectedUncleanly(_)));
            causes.take(MAX_CAUSES).chain(unclean).cloned().collect()
        }
        _ if is_stopped || delays.reads.availability.has_ongoing_outage() => Vec::new(),
        // An ELR or unclean election that lost nothing still shortened the outage.
        _ => {
            let outage = delays.writes.availability.longest_outage;
            lossless_election_finding(facts, outage.unwrap_or(Period::WHOLE_RUN))
                .into_iter()
                .collect()
        }
    };
    reasons.extend(explain_delays(delays, &reasons, is_stopped));
    reasons.extend(fallback_election_finding(facts, delays, &reasons));

    // A failover is easier to judge beside the run's planned leader changes. A brief outage, which
    // Writes does not count, may belong to one of them.
    if let [Finding::Because(only)] = &reasons[..]
        && matches!(only.cause, WaitReason::LeaderSession { .. })
        && delays
            .writes
            .outages
            .iter()
            .all(|it| it.length() >= LONG_WAIT)
    {
        reasons.extend(handover_finding(facts));
    }

    let failures = main_failure_findings(facts);
    if reasons.is_empty() && failures.is_empty() {
        reasons = kept_acknowledging_findings(facts, &|_| true);
        if reasons.is_empty() {
            reasons.extend(notes::finished_reassignment_finding(facts));
            reasons.extend(fallback_reason(facts, weakest));
        }
    }
    reasons.extend(outlook_finding(facts, delays));
    let repairs = repair_findings(facts, &delays.writes);
    if repairs.is_empty() {
        remark_on_shortage(facts, &delays.writes, &mut reasons);
    }
    reasons.extend(repairs);
    reasons.extend(notes::ignored_start_findings(facts));
    reasons.extend(endangered_records_findings(facts));
    if !failures.is_empty() {
        reasons.extend(earlier_shortage_finding(&delays.writes));
    }
    reasons.extend(failures);

    let unwritten = facts
        .run
        .rejected_markers()
        .find(|marker| marker.is_pending);
    reasons.extend(unwritten.map(Finding::MarkerRejected));
    reasons
}

/// Tells that a broker which was `said` to be ineligible ended the outage after all.
fn fallback_election_finding(
    facts: Facts<'_>,
    delays: &Delays<'_>,
    said: &[Finding],
) -> Option<Finding> {
    let mut causes = said.iter().filter_map(Finding::wait_cause);
    let broker = causes.find_map(|found| match found.cause {
        WaitReason::NoCandidate { excluded, .. } => Some(excluded?.broker),
        _ => None,
    })?;
    let outage = delays.writes.availability.longest_outage?;
    let during = outage.start..=outage.end?;

    let was_elected = facts.index.elections().any(|election| {
        election.kind == ElectionKind::LastKnownLeader
            && election.winner == broker
            && during.contains(&facts.event(election.event).at)
    });
    was_elected.then_some(Finding::ElectedLastKnownLeader(broker))
}

/// Tells what happens after the run, where the cause of an ongoing outage does not say it.
pub(super) fn outlook_finding(facts: Facts<'_>, delays: &Delays<'_>) -> Option<Finding> {
    let writes = delays.writes.availability;
    let reads = delays.reads.availability;
    if let Some(finding) = outage_ahead_finding(writes, reads) {
        return Some(finding);
    }
    // The cause names a timeout, which would suggest that writes resume when it expires.
    if writes.endless && writes.timeout.is_some() {
        let blocker = facts.run.outlook().writes_blocked_by.clone();
        return blocker.map(Finding::WritesStayBlocked);
    }
    if let Some(held) = reads.frozen_hw
        && reads.has_ongoing_outage()
    {
        return Some(Finding::HwStaysHeld(held.min));
    }

    let lacks_timer =
        |of: Availability| of.has_ongoing_outage() && of.ends_by_itself && of.timeout.is_none();
    if (lacks_timer(writes) || lacks_timer(reads)) && facts.run.outlook().is_rebalanced {
        let interval = facts.settings().leader_imbalance_check_interval;
        let timer = Timeout::new("leader.imbalance.check.interval.seconds", interval);
        return Some(Finding::EndsAtRebalance(timer));
    }
    None
}

/// Names what must come back to end a lasting outage of writes, besides what its cause names.
pub(super) fn repair_findings(facts: Facts<'_>, writes: &ServiceDelays<'_>) -> Vec<Finding> {
    let outage = writes.longest_outage().filter(|outage| outage.endless);
    let Some(WaitCause { cause, .. }) = outage.and_then(|outage| outage.causes.first()) else {
        return Vec::new();
    };
    let status = facts.index.last();
    if cause.unmet_min_isr().is_some() {
        return status
            .controller_down
            .then_some(Finding::ControllerDown)
            .into_iter()
            .collect();
    }

    let leader = status.partition.leader.map(Node::Broker);
    let keeps_out_of_isr = |fault: BrokerFault| match fault {
        BrokerFault::Down
        | BrokerFault::Frozen
        | BrokerFault::Blackholed
        | BrokerFault::Isolated => true,
        BrokerFault::CutFrom(peer) | BrokerFault::HeldLink(peer) => {
            peer == Node::Controller || Some(peer) == leader
        }
        // A paused follower could still be elected, once the controller is back.
        BrokerFault::Paused => !status.controller_down,
        BrokerFault::CutFromFollowers | BrokerFault::SlowLink(_) | BrokerFault::SlowFetch => false,
    };
    let is_away = |id: &BrokerId| status.faults_of(*id).into_iter().any(keeps_out_of_isr);
    let replicas = &status.partition.replicas;
    let away: BrokerSet = replicas.iter().copied().filter(is_away).collect();

    // The cause already asks for particular brokers, or for any one of several.
    let (brokers, awaits_one) = match cause {
        WaitReason::NoCandidate {
            awaited,
            crashed_elr,
            ..
        } if awaited.len() <= 1 => (away.minus(awaited).minus(crashed_elr), false),
        WaitReason::NoCandidate { .. } | WaitReason::NoReplicaUp => (away, true),
        _ => (away, false),
    };
    let min = facts.final_cluster().controller.effective_min_isr();
    let needed = (min as usize).saturating_sub(replicas.len() - brokers.len());
    if !facts.uses_acks_all() || needed <= usize::from(awaits_one) {
        return Vec::new();
    }
    vec![Finding::MustReturn {
        needed,
        brokers,
        min,
    }]
}

/// An outage or a record's wait that the answer reports.
struct Delay<'a> {
    service: &'a ServiceDelays<'a>,
    is_outage: bool,
    /// Whether this wait is told in place of the longest outage.
    replaces_outage: bool,
    period: Period,
    causes: &'a [WaitCause],
}

impl<'a> Delay<'a> {
    /// A client's longest outage, and its longest wait if that is longer.
    fn of(service: &'a ServiceDelays<'a>) -> Vec<Delay<'a>> {
        let delay = |is_outage, period, causes| Delay {
            service,
            is_outage,
            replaces_outage: false,
            period,
            causes,
        };
        let mut delays = Vec::new();
        if let Some(outage) = service.longest_outage() {
            delays.push(delay(true, outage.period, &outage.causes[..]));
        }
        if let Some((period, causes)) = &service.longer_wait {
            // One wait for an ack can span several outages, and then tells their causes in order.
            let is_told =
                |main: &WaitCause| causes.iter().take(MAX_CAUSES).any(|it| main.repeats(it));
            let outage = delays.pop_if(|outage| {
                let is_spanned = period.overlap(outage.period).0 > outage.period.length().0 / 2;
                service.part == Part::Writes
                    && is_spanned
                    && outage.causes.first().is_some_and(is_told)
            });
            delays.push(Delay {
                replaces_outage: outage.is_some(),
                ..delay(false, *period, &causes[..])
            });
        }
        delays
    }

    /// Whether this is an ongoing outage that began noticeably earlier than its present cause.
    fn has_changed_cause(&self) -> bool {
        let outage = self.service.longest_outage().filter(|_| self.is_outage);
        let last = outage.and_then(|outage| outage.periods.last());
        last.is_some_and(|it| it.end.is_none() && it.start.since(self.period.start) >= LONG_WAIT)
    }

    /// Without such a cause, the longest would pass for that of the whole outage.
    fn owes_a_third_to(&self, cause: &WaitCause) -> bool {
        self.is_outage
            && cause
                .duration
                .is_some_and(|time| time.0 > self.period.length().0 / 3)
    }

    fn is_brief(&self) -> bool {
        self.period.length() < LONG_WAIT
    }

    /// After a sentence on another subject, a cause names its delay, so that it is not read as
    /// part of that subject.
    fn finding(&self, cause: &WaitCause, changes_subject: bool) -> Finding {
        let part = self.service.part;
        let cause = widen_to_all_outages(cause, self.service);
        match (self.is_outage, self.period.end) {
            (true, None) if changes_subject => Finding::OngoingOutageCause(part, cause),
            (true, Some(_)) if changes_subject => Finding::OutageCause(part, cause),
            (false, None) if part == Part::Reads => Finding::HiddenRecordsCause(cause),
            (false, Some(_)) if changes_subject && part == Part::Writes => {
                Finding::AckDelayCause(cause)
            }
            (false, Some(_)) if changes_subject => Finding::ReadDelayCause(cause),
            _ => Finding::of_delay(part, cause),
        }
    }
}

/// Gives each reported delay its main cause, without repeating one. A short line also gets a second
/// cause. `said` are the findings that precede these. If a client `is_stopped` when the run ends,
/// delays that have ended are left to the full verdict.
fn explain_delays(
    Delays { writes, reads }: &Delays<'_>,
    said: &[Finding],
    is_stopped: bool,
) -> Vec<Finding> {
    // The most serious delay gets a cause that several share.
    let mut delays = Delay::of(writes);
    delays.extend(Delay::of(reads));
    delays.retain(|delay| !is_stopped || delay.period.end.is_none());
    delays.sort_by_key(|delay| {
        (
            delay.period.end.is_some(),
            delay.is_brief(),
            !delay.is_outage && !delay.replaces_outage,
        )
    });

    let mut named: Vec<(Period, WaitCause)> = said
        .iter()
        .filter_map(|finding| Some((Period::WHOLE_RUN, finding.wait_cause()?.clone())))
        .collect();
    let had_write_outage = writes.availability.count > 0;
    let mut findings = Vec::new();
    for delay in delays {
        if delay.is_brief() && !(said.is_empty() && named.is_empty()) {
            continue;
        }

        // A record that was late only for a delay that has been explained needs no cause of its own.
        if delay.service.part == Part::Reads
            && !delay.is_outage
            && delay.period.end.is_some()
            && named.iter().any(|(told, _)| covers(*told, delay.period))
        {
            continue;
        }

        // A similar cause at another time says nothing about this delay.
        let is_concurrent = |period: &Period| period.overlap(delay.period) > Millis(0);
        let is_told = |cause: &WaitCause| {
            named.iter().any(|(period, other)| {
                let shares_most =
                    period.overlap(delay.period).0 > cause.duration.unwrap_or_default().0 / 2;
                cause == other || (shares_most && cause.repeats(other))
            })
        };
        let mut causes = Vec::new();
        for (rank, cause) in delay.causes.iter().take(MAX_CAUSES).enumerate() {
            let has_room = said.len() < MAX_CAUSES && named.len() + causes.len() < MAX_CAUSES;
            // Records that were later than the outage was long need a cause for the rest.
            let is_needed = rank == 0
                || delay.owes_a_third_to(cause)
                || (causes.is_empty() && !delay.is_outage);
            if (is_needed || has_room) && !is_told(cause) {
                causes.push(cause.clone());
            }
        }

        // As the line's opening, a cause reads as that of the whole outage.
        let opens_line = said.is_empty()
            && findings.is_empty()
            && !delay.has_changed_cause()
            && !delay.replaces_outage
            && !(delay.service.part == Part::Reads
                && delay.period.end.is_none()
                && had_write_outage);
        let is_separate = named
            .last()
            .is_some_and(|(period, _)| !is_concurrent(period));
        for (index, cause) in in_time_order(&causes).iter().enumerate() {
            findings.push(if index == 0 && is_separate {
                Finding::SeparateCause {
                    start: delay.period.start,
                    outage: delay.is_outage.then_some(delay.service.part),
                    cause: widen_to_all_outages(cause, delay.service),
                }
            } else {
                delay.finding(cause, index == 0 && !opens_line)
            });
        }
        named.extend(causes.into_iter().map(|cause| (delay.period, cause)));
    }
    findings
}

/// Whether `period` contains nearly all of `wait`.
fn covers(period: Period, wait: Period) -> bool {
    RelativeOutcome::compare_durations(period.overlap(wait), wait.length())
        != RelativeOutcome::Worse
}

/// Names no broker as missing from the ISR if other outages lacked other brokers, as in a rolling
/// restart. An ongoing outage keeps its brokers, because those need the repair.
fn widen_to_all_outages(cause: &WaitCause, service: &ServiceDelays<'_>) -> WaitCause {
    let mut widened = cause.clone();
    if service.availability.count < 2 || service.availability.has_ongoing_outage() {
        return widened;
    }

    if let WaitReason::SmallIsr { missing, .. } = &mut widened.cause {
        let mut causes = service.outages.iter().flat_map(|outage| &outage.causes);
        if causes.any(|other| {
            matches!(other.cause, WaitReason::SmallIsr { .. }) && other.cause != cause.cause
        }) {
            *missing = BrokerSet::new();
        }
    }
    widened
}

/// Chooses the most informative finding when no loss, outage, delay or failed send has supplied a
/// reason.
fn fallback_reason(facts: Facts<'_>, weakest: Option<WeakestAck>) -> Option<Finding> {
    let risk = weakest.filter(|ack| ack.copies.is_at_risk());
    risk.and_then(|ack| explain_weakest_ack(facts, ack))
        .or_else(|| notes::stuck_reassignment_finding(facts))
        .or_else(|| notes::aborted_records_finding(facts))
        .or_else(|| handover_finding(facts))
        .or_else(|| notes::smallest_isr_commit_finding(facts))
        .or_else(|| notes::acks_zero_finding(facts))
        .or_else(|| weakest.and_then(|ack| explain_weakest_ack(facts, ack)))
        .or(facts.has_no_records().then_some(Finding::SendHint))
}

/// Explains why the leader did not wait for more copies before it sent `ack`.
fn explain_weakest_ack(facts: Facts<'_>, ack: WeakestAck) -> Option<Finding> {
    let WeakestAck { record, copies, .. } = ack;
    Some(match ack.acks {
        Acks::All if copies.fewest == copies.replicas => Finding::AckedByAll,
        Acks::All => {
            // The leader applies the value that it knows, which can be older than the controller's.
            let state = facts.run.at(facts.run.after(ack.sent));
            let leader = state.cluster().broker(ack.leader)?;
            Finding::AckedWithFewer {
                record,
                copies: copies.fewest,
                min: leader.metadata.min_insync_replicas,
            }
        }
        _ => Finding::EarlyAck {
            records: vec![record],
            crashed: false,
            successor: None,
            hold: None,
        },
    })
}
