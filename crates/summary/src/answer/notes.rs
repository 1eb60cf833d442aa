//! Builds the findings on side topics, such as reassignments, transactions and latency.

use highwater_core::kafka::cause::{Quantity, Value};
use highwater_core::kafka::event::{ChangeReason, EventKind, QueryAnswer};
use highwater_core::kafka::ids::{BrokerId, BrokerSet};
use highwater_core::kafka::settings::{Acks, FetchMode, IsrMode, OffsetReset};
use highwater_core::scenario::Action;

use super::Data;
use super::leader_changes::handover_finding;
use super::loss::has_lost_committed_records;
use crate::consumer_reset::ConsumerReset;
use crate::exit::BrokerExit;
use crate::facts::{Facts, LONG_WAIT, NOTICEABLE};
use crate::finding::{Finding, NoteFinding, OutageFinding, OutcomeFinding, RecordFinding};
use crate::timeout::Timeout;

/// Returns informational findings. A run without problems (`uneventful`) also gets details such as
/// its latency.
pub fn informational_findings(facts: Facts<'_>, uneventful: bool) -> impl Iterator<Item = Finding> {
    let mut notes = vec![
        aborted_records_finding(facts),
        open_transaction_finding(facts),
        facts
            .records(&|r| r.deleted.is_some())
            .map(|it| Finding::Record(RecordFinding::Deleted(it))),
        finished_reassignment_finding(facts),
        handover_finding(facts),
        acks_zero_finding(facts),
        forces_event_order(facts).then_some(Finding::Note(NoteFinding::ForcedOrder)),
    ];
    if uneventful {
        notes.extend([
            latency_finding(facts),
            smallest_isr_commit_finding(facts),
            facts
                .has_no_records()
                .then_some(Finding::Note(NoteFinding::SendHint)),
        ]);
    }
    notes.into_iter().flatten()
}

/// Reports the records of aborted transactions that remain in the final log.
pub fn aborted_records_finding(facts: Facts<'_>) -> Option<Finding> {
    let records = facts.records(&|r| facts.is_aborted(r) && r.in_final_log)?;
    Some(Finding::Record(RecordFinding::Aborted(records)))
}

/// Reports the first reset that took the consumer back to records that it then received again.
pub fn read_again_finding(facts: Facts<'_>) -> Option<Finding> {
    if facts.settings().auto_offset_reset != OffsetReset::Earliest {
        return None;
    }

    facts.run.events.iter().find_map(|event| {
        let from = event.cause.offset(Quantity::FetchOffset);
        let reset = ConsumerReset::of(event).filter(|reset| Some(reset.to) < from)?;
        let state = facts.run.at(facts.run.after(event.id));
        let mut earlier: Vec<u64> = state.cluster().consumer.received().collect();
        let all = facts.final_cluster().consumer.received();
        let mut later: Vec<u64> = all.skip(earlier.len()).collect();
        earlier.sort();
        later.sort();

        // A duplicate in the log is received twice without any reset.
        let records = facts.records(&|it| {
            let is_in = |records: &[u64]| records.binary_search(&it.record).is_ok();
            !it.duplicated && is_in(&earlier) && is_in(&later)
        })?;
        Some(Finding::Record(RecordFinding::ReadAgain(reset, records)))
    })
}

fn open_transaction_finding(facts: Facts<'_>) -> Option<Finding> {
    let open = facts.impact.open_transaction?;
    Some(Finding::Note(NoteFinding::TransactionOpen {
        number: open.number,
        offset: open.offset,
        expires: open.expires?,
    }))
}

/// Reports how the last reassignment ended, unless one is still in progress.
pub fn finished_reassignment_finding(facts: Facts<'_>) -> Option<Finding> {
    if facts.final_cluster().controller.partition.is_reassigning() {
        return None;
    }
    let mut changes = facts.index.partition_changes().iter();
    let last = changes
        .rfind(|it| it.before.is_reassigning() || it.before.replicas != it.after.replicas)?;
    let replicas = last.after.replicas.clone();
    Some(match last.reason {
        ChangeReason::ReassignmentCancelled => {
            Finding::Note(NoteFinding::ReassignmentCancelled(replicas))
        }
        _ => Finding::Note(NoteFinding::Reassigned(replicas)),
    })
}

/// Reports whether the records sent with `acks=0` are all in the log. `None` if there are no such
/// records.
pub fn acks_zero_finding(facts: Facts<'_>) -> Option<Finding> {
    facts.records(&|r| facts.is_unconfirmed(r))?;
    match facts.records(&|r| facts.is_unconfirmed(r) && !r.in_final_log) {
        None => Some(Finding::Outcome(OutcomeFinding::UnconfirmedInLog)),
        Some(_) => Some(Finding::Outcome(OutcomeFinding::Data(Data::Unconfirmed))),
    }
}

/// Reports the replicas that the least replicated `acks=all` commit did not wait for: those outside
/// the leader's maximal ISR.
pub fn smallest_isr_commit_finding(facts: Facts<'_>) -> Option<Finding> {
    let writes = facts
        .verdict
        .records
        .iter()
        .filter(|r| r.acknowledged.is_some() && facts.acks(r) == Some(Acks::All));
    let commits = writes.filter_map(|record| {
        let event = facts.run.events.get(record.committed?.event.0 as usize)?;
        let EventKind::HwChanged { broker, .. } = event.kind else {
            return None;
        };
        match event.cause.value(Quantity::MaximalIsr(broker))? {
            Value::Brokers(isr) => Some((event, isr)),
            _ => None,
        }
    });
    let (event, isr) = commits.min_by_key(|(_, isr)| isr.len())?;

    let replicas: BrokerSet = facts
        .partition_at(event.at)
        .replicas
        .iter()
        .copied()
        .collect();
    let brokers = replicas.minus(isr);
    (!brokers.is_empty()).then(|| {
        Finding::Note(NoteFinding::AckedWithout {
            brokers,
            copies: isr.len(),
        })
    })
}

fn latency_finding(facts: Facts<'_>) -> Option<Finding> {
    Some(Finding::Note(NoteFinding::Latency {
        ack: facts.impact.longest_ack()?.1.duration()?,
        hidden: facts.impact.longest_hidden()?.1.duration()?,
    }))
}

/// Whether the script controls fetches, ISR changes and metadata delivery itself, as the model
/// checker's scripts do.
fn forces_event_order(facts: Facts<'_>) -> bool {
    let settings = facts.settings();
    let steps = &facts.run.scenario.steps;
    settings.fetch_mode == FetchMode::Manual
        && settings.isr_mode == IsrMode::Manual
        && steps
            .iter()
            .any(|step| matches!(step.action, Action::HoldMetadata(_)))
}

/// Reports the first ListOffsets query that returned a lower offset than the one before it.
pub fn falling_latest_offset_findings(facts: Facts<'_>) -> Option<Vec<Finding>> {
    let mut answers = Vec::new();
    for event in facts.run.infrequent_events() {
        let EventKind::QueryAnswered {
            step,
            answer: QueryAnswer::Latest(Ok(to)),
        } = event.kind
        else {
            continue;
        };

        // Compare only identical queries, because `read_committed` returns the LSO instead of the
        // HW.
        let query = &facts.run.scenario.steps.get(step as usize)?.action;
        if let Some(&(_, from)) = answers.iter().rfind(|(earlier, _)| *earlier == query)
            && to < from
        {
            // Before KIP-207 (OFFSET_NOT_AVAILABLE), a new leader responds with its stale HW. After
            // a loss, the log may really be shorter.
            let stale =
                !facts.settings().rules.offset_not_available && !has_lost_committed_records(facts);
            let mut findings = vec![Finding::Record(RecordFinding::LatestOffsetFell {
                from,
                to,
            })];
            if stale {
                findings.push(Finding::Record(RecordFinding::StaleLatestOffset));
            }
            return Some(findings);
        }
        answers.push((query, to));
    }
    None
}

/// Reports an ISR that stayed below `min.insync.replicas` for at least [`NOTICEABLE`] in a run that
/// never uses `acks=all`.
pub fn unenforced_min_isr_finding(facts: Facts<'_>) -> Option<Finding> {
    let mut outages = facts.impact.outages.iter();
    outages
        .any(|outage| !outage.stops_writes && outage.wait.length() >= NOTICEABLE)
        .then_some(Finding::Outage(OutageFinding::MinIsrUnenforced))
}

/// Reports a controller that is down when the run ends.
pub fn controller_down_finding(facts: Facts<'_>) -> Option<Finding> {
    let quorum = !facts.uses_zookeeper();
    let note = Finding::Note(NoteFinding::ControllerDown { quorum });
    facts.index.last().controller_down.then_some(note)
}

/// Reports the restarts and the reassignment that have not taken effect when the run ends, and the
/// shutdowns that were blocked for long or still are.
pub fn unfinished_step_findings(facts: Facts<'_>) -> Vec<Finding> {
    let is_held_up = |id: &BrokerId| {
        let spans = facts.index.spans_where(&|it| it.is_shutdown_blocked(*id));
        spans.iter().any(|span| span.length() >= LONG_WAIT)
    };
    let brokers = facts.settings().brokers.iter().copied();
    let running: BrokerSet = brokers.filter(is_held_up).collect();

    let mut findings = ignored_start_findings(facts);
    findings.extend(exit_findings(facts));
    findings.extend(
        (!running.is_empty()).then_some(Finding::Outage(OutageFinding::ShutdownBlocked(running))),
    );
    findings.extend(stuck_reassignment_finding(facts));
    findings
}

/// Reports the brokers that exited and were not started again, by their reason.
fn exit_findings(facts: Facts<'_>) -> Vec<Finding> {
    let mut exits: Vec<BrokerExit> = Vec::new();
    for event in facts.run.infrequent_events() {
        if let EventKind::BrokerStarted { broker, .. } = event.kind {
            exits.retain(|earlier| earlier.broker != broker);
        }
        exits.extend(BrokerExit::of(event));
    }
    let finding = |alike: &[BrokerExit]| OutageFinding::Exited {
        brokers: alike.iter().map(|it| it.broker).collect(),
        reason: alike[0].reason,
        session: Timeout::session_timeout(facts.settings()),
    };
    let groups = exits.chunk_by(|a, b| a.reason == b.reason);
    groups.map(finding).map(Finding::Outage).collect()
}

/// Reports a reassignment that has not completed, with the brokers that it waits for.
fn stuck_reassignment_finding(facts: Facts<'_>) -> Option<Finding> {
    let partition = &facts.index.last().partition;
    let is_awaited = |id: &_| !partition.removing.contains(id) && !partition.isr.contains(*id);
    let awaited = partition.replicas.iter().copied().filter(is_awaited);
    partition
        .is_reassigning()
        .then(|| Finding::Note(NoteFinding::ReassignmentStuck(awaited.collect())))
}

/// Reports the brokers that are down at the end although the script started them, because that
/// step came during their shutdown.
fn ignored_start_findings(facts: Facts<'_>) -> Vec<Finding> {
    let last_start = |id| {
        facts.run.infrequent_events().rfind(|event| match event.kind {
            EventKind::Step { step } => matches!(facts.run.scenario.steps[step as usize].action, Action::Start { broker, .. } if broker == id),
            EventKind::BrokerStarted { broker, .. } => broker == id,
            _ => false,
        })
    };
    let ignored = |broker| {
        let start = last_start(broker).filter(|it| matches!(it.kind, EventKind::Step { .. }))?;
        let status = facts.index.status_after_events(start.id.0);
        status
            .stopping
            .contains(broker)
            .then_some(Finding::Outage(OutageFinding::StartIgnored {
                broker,
                at: start.at,
            }))
    };
    facts.index.last().down.iter().filter_map(ignored).collect()
}
