//! Checks the write and read outages that a run's summary reports, by measuring them or by running
//! a changed scenario.
//!
//! Each experiment returns how many claims it compared with a measurement. Runs that hit the event
//! limit, and scripts with manual fetches or manual ISR changes, are skipped.

use std::collections::BTreeMap;

use highwater_core::kafka::broker::Process;
use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::{Acks, FetchMode, IsrMode};
use highwater_core::scenario::{Action, Produce, Scenario, Step, When, names};
use highwater_core::sim::impact::Blocker;
use highwater_core::sim::{Instant, RecordVerdict, Verdict};
use highwater_summary::answer::{Availability, Period};
use highwater_summary::{Answer, ClusterStatus, LONG_WAIT, NOTICEABLE, Service, Timeout};

use crate::incidents::SEND_INTERVAL;
use crate::{Case, SummarizedRun};

/// The delay from the end of a run to the first probe. It exceeds `metadata.max.age.ms`, so that
/// the clients have refreshed their metadata by then.
const FIRST_PROBE_DELAY: Millis = Millis(310_000);

/// The number of probes: sends added after a run, a minute apart, to test whether writes and reads
/// work.
const PROBE_ATTEMPTS: usize = 3;

/// The time that a retrying send needs to get its ack once an outage has ended: one back-off and
/// the round trips.
const MAX_ACK_DELAY_AFTER_OUTAGE: Millis = Millis(1_200);

/// The delay that the summary gives to an outage or a wait that outlasts the run.
const UNFINISHED_DELAY: Millis = Millis(u64::MAX);

impl SummarizedRun {
    pub(crate) fn of_case(case: &Case) -> Option<SummarizedRun> {
        SummarizedRun::simulate(case, case)
    }

    /// Runs a variant of `case`.
    pub(crate) fn simulate(case: &Case, scenario: &Scenario) -> Option<SummarizedRun> {
        SummarizedRun::simulate_longer(case, scenario, 5)
    }

    fn simulate_longer(case: &Case, scenario: &Scenario, factor: u32) -> Option<SummarizedRun> {
        let settings = &scenario.settings;
        if settings.fetch_mode == FetchMode::Manual || settings.isr_mode == IsrMode::Manual {
            return None;
        }
        let run = case.run_variant(scenario, factor);
        (!run.cut_off).then(|| SummarizedRun::new(run))
    }

    /// The `acks` level for which the summary reports write outages. A probe must use it to meet
    /// the same outage.
    pub(crate) fn acks_setting_for_write_outage(&self) -> Acks {
        let mut calls = self.run.last().cluster().producer.calls.iter();
        if calls.any(|call| call.acks == Acks::All) {
            Acks::All
        } else {
            self.run.scenario.settings.acks
        }
    }

    pub(crate) fn probe_send_step(&self, when: When) -> Step {
        send_step(when, Some(self.acks_setting_for_write_outage()))
    }

    /// Whether a send could prolong the outage from `start` to `end`, by waiting for a silent or
    /// replaced leader, or for a stalled follower that an idle partition keeps in its ISR.
    fn can_hold_send_beyond(&self, start: Millis, end: Millis) -> bool {
        let [first, last] = [start.plus(Millis(1)), end].map(|at| self.summary.index.at(at));
        let is_silent = |id| first.frozen.contains(id) || first.blackholed.contains(id);
        let mut holds = self.impact.outages.iter().flat_map(|it| &it.wait.holds);
        let had_silent_leader = first.partition.leader.is_some_and(is_silent)
            || holds.any(|hold| {
                matches!(hold.by, Blocker::LeaderUnresponsive(_))
                    && hold.start < end
                    && hold.end.is_none_or(|until| start < until)
            });
        if had_silent_leader || has_replaced_leader(last) {
            return true;
        }

        let Some(leader) = last.partition.leader else {
            return false;
        };
        let state = self.run.at(Instant::end_of(end));
        let is_stalled = |id| {
            last.fault_of(id).is_some()
                || last.is_cut(Node::Broker(id), Node::Broker(leader))
                || state
                    .cluster()
                    .broker(id)
                    .is_some_and(|it| it.process == Process::Registering)
        };
        self.acks_setting_for_write_outage() == Acks::All
            && last.leader_isr.without(leader).iter().any(is_stalled)
    }

    /// Whether a follower ends up pausing for over half the lag limit. It then stays in the ISR only
    /// if a send meets its fetch, so one ack says nothing about the next.
    fn has_borderline_follower(&self) -> bool {
        let lag_limit = self.run.scenario.settings.replica_lag_time_max;
        let last = self.run.last();
        let mut brokers = last.cluster().brokers.iter();
        brokers.any(|it| it.fetch_delay.plus(it.fetch_delay) > lag_limit)
    }

    /// Whether the script itself tested writes after its last fault, by ending with a send like
    /// those of [`Self::probe_send_step`]. Trailing checks and waits are ignored.
    fn ends_with_ordinary_send(&self) -> bool {
        let last_step = self.run.steps.last().and_then(|step| step.began);
        if let Some(call) = self.run.last().cluster().producer.calls.last()
            && call.is_traffic()
            && Some(call.called_at) > last_step
        {
            return call.acks == self.acks_setting_for_write_outage();
        }

        let mut actions = self.run.scenario.steps.iter().map(|step| &step.action);
        let last = actions.rfind(|action| !matches!(action, Action::Check | Action::Wait(_)));
        let is_ordinary = |send: &Produce| {
            let plain = Produce {
                records: send.records,
                acks: send.acks,
                id: send.id.clone(),
                ..Produce::default()
            };
            *send == plain
                && send.acks.unwrap_or(self.run.scenario.settings.acks)
                    == self.acks_setting_for_write_outage()
        };
        matches!(last, Some(Action::Produce(send)) if is_ordinary(send))
    }
}

/// Whether a replaced leader still leads. Its acks say nothing about a later send, because the
/// producer leaves it with its next metadata refresh.
fn has_replaced_leader(status: &ClusterStatus) -> bool {
    status.leaders.iter().any(|id| status.replaced.contains(id))
}

/// Checks the claim that a write or read outage ended, "ends by itself", lasts "until repaired" or
/// is yet to begin, by adding sends long after the end of the run.
///
/// # Errors
///
/// Fails if the later sends refute the claim.
pub fn check_recovery_claims(case: &Case) -> Result<u64, String> {
    let settings = &case.settings;
    // With very short timeouts, the added sends could fail even on a healthy cluster.
    if settings.request_timeout.min(settings.delivery_timeout) < LONG_WAIT {
        return Ok(0);
    }
    // Kafka refuses to start with these settings, because healthy followers would keep leaving the
    // ISR.
    if settings.replica_fetch_wait_max > settings.replica_lag_time_max {
        return Ok(0);
    }
    let Some(before) = SummarizedRun::of_case(case) else {
        return Ok(0);
    };

    let longer = with_late_probes(case, &before);
    // The event limit is raised because retries during an endless outage add many events, and a run
    // that hit the simulation limit is skipped.
    let Some(after) = SummarizedRun::simulate_longer(case, &longer, 15) else {
        return Ok(0);
    };
    Ok(check_write_recovery(&before, &after)? + check_read_recovery(&before, &after)?)
}

/// Appends probes to a scenario, long after its `original` run ended.
fn with_late_probes(scenario: &Scenario, original: &SummarizedRun) -> Scenario {
    let first = When::At(original.run.end.plus(FIRST_PROBE_DELAY));
    let minute_later = When::After(Millis(60_000));

    let mut longer = scenario.clone();
    longer.steps.push(original.probe_send_step(first));
    for _ in 1..PROBE_ATTEMPTS {
        longer.steps.push(original.probe_send_step(minute_later));
    }
    longer.steps.push(Step {
        when: minute_later,
        action: Action::Check,
    });
    longer
}

/// The half of [`check_recovery_claims`] that concerns the producer.
fn check_write_recovery(before: &SummarizedRun, after: &SummarizedRun) -> Result<u64, String> {
    let answer = &before.summary.answer;
    let probes = &after.verdict.records[before.verdict.records.len()..];
    let is_written = |record: &RecordVerdict| match before.acks_setting_for_write_outage() {
        Acks::None => !record.appended.is_empty(),
        _ => record.acknowledged.is_some(),
    };
    let is_written = probes.iter().any(is_written);

    let Availability {
        ends_by_itself,
        longest_outage,
        ..
    } = answer.writes;
    let endless = answer.writes.needs_repair();
    let has_ended = !endless
        && !answer.writes.has_ongoing_outage()
        && before.ends_with_ordinary_send()
        && !has_replaced_leader(before.summary.index.last())
        && !before.has_borderline_follower();
    if endless && is_written {
        return Err("writes are said to stay stopped, but a later send succeeds".to_owned());
    } else if ends_by_itself && !is_written {
        return Err("writes are said to resume, but no later send succeeds".to_owned());
    } else if has_ended && !is_written {
        return Err("writes are said to work, but no later send succeeds".to_owned());
    }

    let has_claim = endless || ends_by_itself || (has_ended && longest_outage.is_some());
    Ok(u64::from(has_claim))
}

/// The half of [`check_recovery_claims`] that concerns the consumer. `after` is the run `before`
/// with the later sends.
fn check_read_recovery(before: &SummarizedRun, after: &SummarizedRun) -> Result<u64, String> {
    let reads = before.summary.answer.reads;
    let probes = &after.verdict.records[before.verdict.records.len()..];
    let received: Vec<u64> = after.run.last().cluster().consumer.received().collect();
    let is_read = probes.iter().any(|probe| received.contains(&probe.record));

    // Ignore probes that are unreadable because the consumer's follower has a stale HW. The summary
    // cannot predict this, as it reports such a follower only if it delayed a record of the
    // original run.
    let is_readable = probes.iter().any(|probe| {
        let wait = after
            .impact
            .record(probe.record)
            .and_then(|write| write.hidden.as_ref());
        probe.committed.is_some()
            && !matches!(
                wait.and_then(|wait| wait.held_by()),
                Some(Blocker::FollowerHw(_))
            )
    });

    let stays_blocked = reads.has_outage_ahead()
        || (reads.delay() == UNFINISHED_DELAY
            && (!reads.ends_by_itself || before.summary.answer.records_stay_hidden));
    if reads.needs_repair() && is_read {
        return Err("reads are said to stay stopped, but a later record is read".to_owned());
    } else if !stays_blocked && !is_read && is_readable {
        return Err("reads are said to work, but no later record is read".to_owned());
    }

    // Without a record to read, the later sends say nothing about the consumer.
    let has_claim = reads.needs_repair() || (!stays_blocked && reads.delay() >= LONG_WAIT);
    Ok(u64::from(has_claim && (is_read || is_readable)))
}

/// The times of the acks, in order. Under traffic, a lone late ack, for the first sends after the
/// previous ack, is left out if the next comes at least `next_wait` later: it ends no outage.
fn acks_that_end_a_gap(verdict: &Verdict, has_traffic: bool, next_wait: Millis) -> Vec<Millis> {
    let mut last_send_by_ack = BTreeMap::new();
    for record in &verdict.records {
        if let Some(ack) = record.acknowledged {
            last_send_by_ack.insert(ack.at, record.sent.at);
        }
    }

    let all: Vec<(Millis, Millis)> = last_send_by_ack.into_iter().collect();
    let mut acks: Vec<Millis> = Vec::new();
    for (index, &(at, sent)) in all.iter().enumerate() {
        let began_gap = acks.last().is_some_and(|ack| sent.since(*ack) <= LONG_WAIT);
        let waits_again = all
            .get(index + 1)
            .is_some_and(|(next, _)| next.since(at) >= next_wait);
        if !(has_traffic && began_gap && at.since(sent) >= LONG_WAIT && waits_again) {
            acks.push(at);
        }
    }
    acks
}

/// Checks that the reported write outage, such as "stopped for 31 s", is as long as the longest gap
/// between acks. The scenario needs the sends of
/// [`scenario_with_steady_sends`](crate::incidents::scenario_with_steady_sends).
///
/// # Errors
///
/// Fails if the reported and the measured duration differ by more than two send intervals.
pub fn check_outage_lengths(case: &Case) -> Result<u64, String> {
    let Some(SummarizedRun {
        verdict, summary, ..
    }) = SummarizedRun::of_case(case)
    else {
        return Ok(0);
    };

    // The claim holds only under steady traffic, and shrinking a failed case can remove sends.
    let sends = verdict.records.iter().map(|record| record.sent.at);
    let previous = [Millis(0)].into_iter().chain(sends.clone());
    let is_steady = sends
        .zip(previous)
        .all(|(at, previous)| at.since(previous) <= SEND_INTERVAL);
    let Some(last) = verdict
        .records
        .last()
        .filter(|r| r.acknowledged.is_some() && is_steady)
    else {
        return Ok(0);
    };

    // A wait of less than a second after a late ack continues the outage only if a fault caused it.
    // The acks do not show that, so the gap is measured both ways.
    let [measured, with_brief_waits] = [LONG_WAIT, NOTICEABLE].map(|next_wait| {
        let acks = acks_that_end_a_gap(&verdict, case.has_traffic(), next_wait);
        // Ignore gaps between acks that begin after the last send, because the steady traffic has
        // ended by then.
        let waited = acks.windows(2).filter(|pair| pair[0] < last.sent.at);
        let gaps = waited.map(|pair| pair[1].since(pair[0]));
        gaps.max().unwrap_or_default()
    });

    let writes = summary.answer.writes;
    let claimed = writes.longest_outage.map_or(Millis(0), Period::length);
    let began_under_traffic = writes
        .longest_outage
        .is_none_or(|outage| outage.start < last.sent.at);
    let agrees = |gap: Millis| claimed.0.abs_diff(gap.0) <= 2 * SEND_INTERVAL.0;
    if began_under_traffic && !agrees(measured) && !agrees(with_brief_waits) {
        return Err(format!(
            "writes are said to stop for {claimed} ms, but the longest time without an ack is {measured} ms"
        ));
    }
    Ok(u64::from(began_under_traffic && measured >= LONG_WAIT))
}

/// Checks a claim such as "unavailable for 18.9 s" by adding a retrying send at the
/// start of the outage.
///
/// # Errors
///
/// Fails if that send is acknowledged too long after the outage ends, or never. A send that runs
/// out of retries or of `delivery.timeout.ms` before it is due proves nothing, and neither does one
/// that meets a later fault.
pub fn check_idle_outages(case: &Case) -> Result<u64, String> {
    let Some(before) = SummarizedRun::of_case(case)
        .filter(|found| found.acks_setting_for_write_outage() != Acks::None)
    else {
        return Ok(0);
    };
    let writes = before.summary.answer.writes;
    let Some(Period {
        start,
        end: Some(end),
    }) = writes.longest_outage
    else {
        return Ok(0);
    };
    if !writes.is_idle || before.can_hold_send_beyond(start, end) {
        return Ok(0);
    }

    // Give each step its original start time, so that the added send does not delay the later
    // steps.
    let mut changed = Scenario::clone(case);
    for (step, record) in changed.steps.iter_mut().zip(&before.run.steps) {
        step.when = record.began.map_or(step.when, When::At);
    }
    let sent = start.plus(Millis(1));
    let place = before
        .run
        .steps
        .partition_point(|step| step.began.is_some_and(|at| at <= sent));
    changed
        .steps
        .insert(place, before.probe_send_step(When::At(sent)));
    let Some(after) = SummarizedRun::simulate(case, &changed) else {
        return Ok(0);
    };

    let calls = &after.run.last().cluster().producer.calls;
    let probe = after
        .verdict
        .records
        .iter()
        .find(|record| record.sent.at == sent)
        .ok_or("the added send was never made")?;
    let due = end.plus(MAX_ACK_DELAY_AFTER_OUTAGE);
    let settings = &case.settings;
    let gives_up_early = sent.plus(settings.delivery_timeout) <= due
        || calls[probe.send.0 as usize].retries_left == 0;
    let meets_later_fault = before
        .summary
        .outages
        .writes
        .iter()
        .any(|outage| (end..=due).contains(&outage.period.start));

    match probe.acknowledged {
        Some(ack) if ack.at <= due => Ok(1),
        _ if meets_later_fault => Ok(0),
        Some(ack) => Err(format!(
            "writes are said to be back at {end} ms, but a send waits until {} ms",
            ack.at
        )),
        None if gives_up_early => Ok(0),
        None => Err(format!(
            "writes are said to be back at {end} ms, but a send is never acknowledged"
        )),
    }
}

/// Checks that each configurable timeout that is said to end a phase really affects it. A
/// rerun with a value about 8 times smaller or larger must change the phases. The
/// larger value also outlasts that delay, because the timeout may have ended only its first part.
///
/// # Errors
///
/// Fails if a setting has no such effect, or if the answer reports a different value from the
/// script's.
pub fn check_settings_named_as_cause(case: &Case) -> Result<u64, String> {
    let Some(before) = SummarizedRun::of_case(case) else {
        return Ok(0);
    };
    let times = |found: &SummarizedRun| {
        let entries = &found.summary.answer.entries;
        Service::BOTH.map(|it| {
            entries
                .phases(it)
                .map(|phase| phase.period)
                .collect::<Vec<_>>()
        })
    };
    let answer = &before.summary.answer;
    // Skip runs that end during an outage or a wait, because its length is unknown and so cannot be
    // compared.
    let longest = answer.writes.delay().max(answer.reads.delay());
    if longest == UNFINISHED_DELAY {
        return Ok(0);
    }

    let mut compared = 0;
    for timeout in deciding_timeouts(answer) {
        let Timeout { setting, value, .. } = timeout;
        let with = |value: u64| {
            let mut changed = Scenario::clone(case);
            names::set(&mut changed.settings, setting, &value.to_string()).ok()?;
            Some(changed)
        };
        // Setting the reported value must change nothing, and a fixed timeout must not be settable.
        match with(value.0) {
            None if timeout.is_fixed => continue,
            Some(same) if same == **case && !timeout.is_fixed => {}
            _ => {
                return Err(format!(
                    "the cause gives {setting} as {value} ms, which the script does not"
                ));
            }
        }

        // `None` for a rerun that is invalid or hit the simulation limit, which proves nothing.
        let larger = (value.0 * 8).max(longest.0) + LONG_WAIT.0;
        let moves = [value.0 / 8 + 1, larger].map(|value| {
            let after = SummarizedRun::of_case(&case.with(with(value)?))?;
            Some(times(&after) != times(&before))
        });
        if moves == [Some(false); 2] {
            return Err(format!("the cause names {setting}, which moves no time"));
        }
        if moves.contains(&Some(true)) {
            compared += 1;
        } else {
            case.mark_incomplete();
        }
    }
    Ok(compared)
}

/// The timeouts that ended a phase in the list of the run's result.
pub fn deciding_timeouts(answer: &Answer) -> Vec<Timeout> {
    let list = answer.explain(answer.main_part()).list;
    let phases = Service::BOTH
        .into_iter()
        .flat_map(|service| list.phases(service));
    let mut timeouts: Vec<Timeout> = phases.filter_map(|phase| phase.timeout).collect();
    timeouts.dedup();
    timeouts
}

/// A step that sends one record, with the script's `acks` unless another is given.
pub(crate) fn send_step(when: When, acks: Option<Acks>) -> Step {
    let action = Action::Produce(Produce {
        records: 1,
        acks,
        ..Produce::default()
    });
    Step { when, action }
}
