//! Checks how Story and the cluster view mark each record, against the simulator's states.

use std::collections::BTreeSet;

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::ids::{BrokerId, Offset};
use highwater_core::kafka::map::Map;
use highwater_core::kafka::record::{Batch, Payload};
use highwater_core::kafka::release::Feature;
use highwater_core::scenario::Action;
use highwater_core::sim::impact::Delivery;
use highwater_core::sim::{Instant, Run};
use highwater_diagram::cluster::{COLUMNS, ClusterSnapshot, SendState, history};
use highwater_diagram::marks::RecordMark;
use highwater_diagram::story::LogBlock;
use highwater_diagram::timeline::NoLatency;
use highwater_i18n::Text;
use highwater_i18n::describe::record_line;
use highwater_summary::{FailureFinding, Finding, SendFailure};

use super::ViewInputs;
use crate::Case;

/// The checks visit every offset, so they skip runs with longer logs.
const LONGEST_LOG: Offset = Offset(300);

/// A log entry that a broker's HW had passed after the first `events` events.
struct Passed {
    entry: Batch,
    events: usize,
    by_leader: bool,
}

fn entry_at(broker: &Broker, offset: Offset) -> Option<Batch> {
    entry_in(broker.log.batches(), offset)
}

fn entry_in(log: &[Batch], offset: Offset) -> Option<Batch> {
    let batch = log.get(log.partition_point(|batch| batch.end() <= offset))?;
    batch.starting_at(offset)?.up_to(offset.plus(1))
}

/// Runs a scenario, and notes the entries below each HW. `None` if a log or the run is too long.
fn run_with_passed_entries(case: &Case) -> Option<(Run, Vec<Passed>)> {
    let mut passed = Vec::new();
    let mut last_seen = Map::<BrokerId, (Offset, bool)>::new();
    let mut logs = Map::<BrokerId, Vec<Batch>>::new();
    let mut is_long = false;

    let run = case.run_watched(&mut |simulation, events| {
        for broker in &simulation.cluster.brokers {
            is_long |= broker.leo() > LONGEST_LOG;
            let by_leader = broker.leader().is_some();
            let state = (broker.hw(), by_leader);
            if is_long {
                continue;
            }

            // One fetch response can move a follower's HW past records and delete them.
            let log = broker.log.batches();
            let before = logs.insert(broker.id, log.to_vec()).unwrap_or_default();
            if last_seen.insert(broker.id, state) == Some(state) {
                continue;
            }

            let entries = (0..broker.hw().0).map(Offset).filter_map(|offset| {
                let is_deleted = offset < broker.log.log_start();
                entry_in(log, offset).or_else(|| entry_in(&before, offset).filter(|_| is_deleted))
            });
            passed.extend(entries.map(|entry| Passed {
                entry,
                events: events.len(),
                by_leader,
            }));
        }
    });
    (!is_long && !run.cut_off).then_some((run, passed))
}

/// Checks each record of Story and of the cluster view at the end of each scene. It is "not
/// committed" only if no leader's HW has passed it, "committed" only if some HW has, and "differs"
/// if the leader has another record there or lacks this committed one. Only a release whose logs
/// have epochs shows them. Returns the number of marks checked.
///
/// # Errors
///
/// Fails at the first wrong mark.
pub fn check_record_marks(case: &Case) -> Result<u64, String> {
    let Some((run, passed)) = run_with_passed_entries(case) else {
        case.mark_incomplete();
        return Ok(0);
    };
    let has_epochs = case.settings.release.has(Feature::LeaderEpochs);
    let views = ViewInputs::of(run);
    let run = &views.run;
    let story = views.story();

    let mut checked = 0;
    for row in &story.rows {
        let state = history::state_at(run, row.end);
        let oracle = Oracle {
            cluster: state.cluster(),
            passed: &passed,
            // The row's instant may lie within a state transition, all of which the views show.
            fewest_events: run.events_before(row.end),
            most_events: run.events_before(Instant::end_of(row.end.at)),
            has_epochs,
        };

        for (&id, cell) in story.brokers.iter().zip(&row.replicas) {
            let Some(broker) = oracle.cluster.broker(id) else {
                continue;
            };
            // Match the blocks to offsets backwards from the LEO. Dropped records take no offset.
            let mut offsets = (0..broker.leo().0).rev().map(Offset);
            for block in cell.blocks.iter().rev() {
                let Some(mark) = block.mark.filter(|mark| *mark != RecordMark::Dropped) else {
                    continue;
                };
                for offset in offsets.by_ref().take(entry_count(block)) {
                    oracle.check("Story", broker, offset, mark, block.epoch.is_some())?;
                    checked += 1;
                }
            }
        }

        for replica in ClusterSnapshot::new(run, row.end, COLUMNS).brokers {
            let Some(broker) = oracle.cluster.broker(replica.id) else {
                continue;
            };
            for cell in &replica.cells {
                let Some(mark) = cell.mark else { continue };
                for offset in (cell.offsets.start.0..cell.offsets.end.0).map(Offset) {
                    oracle.check("the cluster", broker, offset, mark, cell.epoch.is_some())?;
                    checked += 1;
                }
            }
        }
    }
    Ok(checked)
}

/// The number of entries in a block, such as 3 for "m1–3".
fn entry_count(block: &LogBlock) -> usize {
    let mut numbers = block
        .name
        .split(['–', '\u{a0}'])
        .map(|part| part.trim_start_matches(['m', '#']).parse::<usize>());
    match (numbers.next(), numbers.next()) {
        (Some(Ok(first)), Some(Ok(last))) => last - first + 1,
        _ => 1,
    }
}

/// Decides from the simulator's state which marks a record may have at one instant.
struct Oracle<'a> {
    cluster: &'a Cluster,
    passed: &'a [Passed],
    /// The fewest and the most events that may have led to `cluster`.
    fewest_events: usize,
    most_events: usize,
    has_epochs: bool,
}

impl Oracle<'_> {
    /// In a release without leader epochs, two copies of a record at one offset are the same even
    /// if the model gives them different epochs.
    fn is_same(&self, a: Batch, b: Batch) -> bool {
        let is_same_record =
            (a.base, a.payload) == (b.base, b.payload) && a.payload != Payload::Before;
        a == b || (is_same_record && !self.has_epochs)
    }

    fn check(
        &self,
        view: &str,
        broker: &Broker,
        offset: Offset,
        mark: RecordMark,
        shows_epoch: bool,
    ) -> Result<(), String> {
        if shows_epoch && !self.has_epochs {
            return Err(format!("{view} shows an epoch in a log that has none"));
        }
        if !broker.is_up() || offset < broker.log.log_start() {
            return Ok(());
        }
        let Some(entry) = entry_at(broker, offset) else {
            return Ok(());
        };

        let leader = self
            .cluster
            .controller
            .partition
            .leader
            .and_then(|id| self.cluster.broker(id));
        let differs = leader
            .filter(|leader| offset >= leader.log.log_start())
            .and_then(|leader| entry_at(leader, offset))
            .is_some_and(|other| !self.is_same(entry, other));
        let mut passes = self
            .passed
            .iter()
            .filter(|pass| self.is_same(pass.entry, entry));
        let shorter_leader = leader.filter(|leader| leader.leo() <= offset);
        let is_lost =
            offset < broker.hw() && shorter_leader.is_some_and(|it| it.leader().is_some());

        let is_right = match mark {
            _ if differs || is_lost => mark == RecordMark::Diverged,
            RecordMark::Diverged => {
                shorter_leader.is_some() && passes.any(|pass| pass.events <= self.most_events)
            }
            RecordMark::Uncommitted => {
                !passes.any(|pass| pass.by_leader && pass.events <= self.fewest_events)
            }
            RecordMark::Committed => offset < broker.hw(),
            RecordMark::CommittedElsewhere => {
                offset >= broker.hw() && passes.any(|pass| pass.events <= self.most_events)
            }
            _ => true,
        };
        if is_right {
            Ok(())
        } else {
            Err(format!(
                "{view} has a wrong mark: {mark:?} at offset {offset} on broker {}",
                broker.id
            ))
        }
    }
}

/// Checks that the timelines, the cluster view, the record list and the full verdict call the same
/// records rejected, and that none of them was appended. Returns their number. Also checks that
/// exactly the failed sends without a request are "not delivered". Skips scripts that send a record
/// twice, for which the views describe each send and the verdict both.
///
/// # Errors
///
/// Fails at the first record on which they disagree.
pub fn check_rejections(case: &Case) -> Result<u64, String> {
    let mut actions = case.steps.iter().map(|step| &step.action);
    if actions.any(|action| matches!(action, Action::Produce(call) if call.retry_of.is_some())) {
        return Ok(0);
    }

    let views = ViewInputs::of(case.run());
    let sends = views
        .timeline
        .sends
        .iter()
        .filter(|send| send.ack == Err(NoLatency::Rejected));
    let rejected: BTreeSet<u64> = sends
        .flat_map(|send| (send.records.first..).take(send.records.count as usize))
        .collect();
    let agrees = |view: &str, record: u64, is_rejected: bool| {
        if rejected.contains(&record) == is_rejected {
            Ok(())
        } else {
            Err(format!(
                "{view} and the timelines disagree on a rejection: m{record}"
            ))
        }
    };

    for record in &views.verdict.records {
        let line = record_line(&Text::english(), record, &views.impact);
        if line.contains("failed with TimeoutException") {
            agrees("the verdict", record.record, record.is_refused())?;
        } else if line.contains("failed with") {
            agrees("the record list", record.record, false)?;
        }
        if !record.appended.is_empty() {
            agrees("the log", record.record, false)?;
        }
        if line.contains("rejected with") {
            agrees("the record list", record.record, true)?;
        }
    }

    for send in &views.timeline.sends {
        let write = views.impact.record(send.records.first);
        let is_unsent = write.is_some_and(|write| {
            write.attempts == 0
                && matches!(write.delivery, Delivery::Failed(_) | Delivery::TimedOut)
        });
        if is_unsent != (send.ack == Err(NoLatency::NotDelivered)) {
            let record = send.records.first;
            return Err(format!(
                "m{record} is \"not delivered\" although it was sent, or the reverse"
            ));
        }
    }

    let full = &views.summary.answer.full;
    for finding in full.title.iter().chain(&full.details) {
        if let Finding::Failure(FailureFinding::Failed {
            records,
            is_rejected,
            ..
        }) = finding
            && records.iter().all(|record| rejected.contains(record)) != *is_rejected
        {
            return Err(format!(
                "the verdict and the timelines disagree on a rejection: {records:?}"
            ));
        }
    }

    for sent in ClusterSnapshot::new(&views.run, views.run.end(), COLUMNS).sends {
        let is_rejected = sent.state == SendState::Failed(SendFailure::Rejected);
        if let Some(first) = sent.records.first {
            agrees("the cluster", first, is_rejected)?;
        }
    }
    Ok(rejected.len() as u64)
}
