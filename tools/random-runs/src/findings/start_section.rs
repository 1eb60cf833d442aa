//! Checks what the answer says about a start section's records, and about logs that differ.
//!
//! Those records have no number and no append event. So the checks rebuild every log from the start
//! section, and take two entries for the same record if they have the same offset and epoch.

use std::collections::BTreeMap;
use std::ops::Range;

use highwater_core::kafka::event::{EventKind, Incident, TransactionState};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, LeaderEpoch, Millis, Offset};
use highwater_core::kafka::record::{Batch, Payload};
use highwater_core::kafka::settings::Isolation;
use highwater_core::sim::Run;
use highwater_summary::answer::{Data, Period};
use highwater_summary::{Answer, Finding, LONG_WAIT, OutageFinding, Part, Severity, StartGap};

/// Every broker's batches, rebuilt from the start section and the events. Retention is ignored.
struct Logs(BTreeMap<BrokerId, Vec<Batch>>);

impl Logs {
    fn at_start(run: &Run) -> Logs {
        let replicas = run.scenario.start.iter().flat_map(|start| &start.replicas);
        Logs(
            replicas
                .map(|it| (it.broker, it.batches().collect()))
                .collect(),
        )
    }

    fn apply(&mut self, kind: &EventKind) {
        let (broker, end) = match *kind {
            EventKind::Appended { broker, batch, .. } => {
                return self.0.entry(broker).or_default().push(batch);
            }
            // A follower behind the leader's log start drops its whole log.
            EventKind::Truncated {
                broker, from, to, ..
            } if to > from => (broker, Offset(0)),
            EventKind::Incident {
                broker,
                what: Incident::DiskWiped | Incident::ReplicaDeleted,
            } => (broker, Offset(0)),
            EventKind::Truncated {
                broker, to: leo, ..
            }
            | EventKind::BrokerStopped { broker, leo, .. } => (broker, leo),
            _ => return,
        };
        let log = self.0.entry(broker).or_default();
        *log = log.iter().filter_map(|batch| batch.up_to(end)).collect();
    }

    /// The identity of the record at `offset`: its number if it was sent, and otherwise its epoch.
    fn record(&self, broker: BrokerId, offset: Offset) -> Option<(Payload, Option<LeaderEpoch>)> {
        let mut batches = self.0.get(&broker)?.iter();
        let batch = batches.find(|it| (it.base..it.end()).contains(&offset))?;
        let payload = batch.starting_at(offset)?.payload;
        let is_sent = matches!(payload, Payload::Records { .. });
        Some((payload, (!is_sent).then_some(batch.epoch)))
    }

    /// The first and last offset of every batch. Any difference between two logs includes one.
    fn boundaries(&self) -> impl Iterator<Item = Offset> {
        let batches = self.0.values().flatten();
        batches.flat_map(|batch| [batch.base, Offset(batch.end().0 - 1)])
    }
}

/// How long the first leader's record at `offset` waited, and whether it was then dropped. `None` if
/// there is no such record, or it was readable at once.
///
/// The wait begins at 0 ms. It ends when the newest leader's HW (for `read_committed`, its LSO)
/// passes the record, or a new leader lacks it. If the leader starts with `log=0:5 hw=3`, offset 2
/// has no wait, and offset 4 waits until the HW is 5. If a follower with `log=0:4` takes over first,
/// offset 4 is dropped then. The record of a transaction that is aborted counts as dropped too.
fn wait_of(run: &Run, offset: Offset) -> Option<(Period, bool)> {
    let start = run.scenario.start.as_ref()?;
    let waits_for_lso = run.scenario.settings.isolation == Isolation::ReadCommitted;
    // The first offset of the start section's transaction, while that holds the consumer back.
    let mut open = start.open_transaction.filter(|_| waits_for_lso);
    let mut is_aborted = false;
    let mut logs = Logs::at_start(run);
    let mut record = None;
    let mut newest_leader = None;

    let waited = |end| Period {
        start: Millis(0),
        end,
    };
    for event in &run.events {
        logs.apply(&event.kind);
        let is_newest = |broker| newest_leader.is_some_and(|(_, id)| id == broker);
        let readable_end = match event.kind {
            EventKind::BecameLeader {
                broker, epoch, hw, ..
            } if newest_leader.is_none_or(|(known, _)| epoch >= known) => {
                // A transaction holds nothing back on a leader that lacks its first record.
                open = open.filter(|first| {
                    matches!(logs.record(broker, *first), Some((Payload::Before, _)))
                });
                let readable_end = open.map_or(hw, |first| first.min(hw));

                let own = logs.record(broker, offset);
                if newest_leader.is_none() {
                    record = Some(own.filter(|_| offset >= readable_end)?);
                } else if own != record {
                    return Some((waited(Some(event.at)), true));
                }
                newest_leader = Some((epoch, broker));
                readable_end
            }
            EventKind::HwChanged {
                broker,
                to,
                leads: true,
                ..
            } if is_newest(broker) && !waits_for_lso => to,
            EventKind::LsoChanged { broker, to, .. } if is_newest(broker) && waits_for_lso => to,
            EventKind::TransactionChanged {
                transaction: 1,
                state: TransactionState::Aborted,
            } => {
                is_aborted = open.is_some() && start.open_transaction == Some(offset);
                continue;
            }
            // A transaction whose first records are deleted holds the LSO at the log's start.
            EventKind::Incident {
                broker,
                what: Incident::LogStartMoved(log_start),
            } if is_newest(broker) => {
                open = open.map(|first| first.max(log_start));
                continue;
            }
            _ => continue,
        };

        if offset < readable_end {
            return Some((waited(Some(event.at)), is_aborted));
        }
        open = open.filter(|first| *first >= readable_end);
    }
    record.map(|_| (waited(None), false))
}

/// Whether the records at `offsets` waited as [`OutageFinding::InitialHidden`] says: the last for exactly
/// `period`, and the first for at least 90 % of it.
pub fn waited(run: &Run, offsets: &Range<Offset>, period: Period, is_dropped: bool) -> bool {
    let length = period.length().0;
    wait_of(run, Offset(offsets.end.0 - 1)) == Some((period, is_dropped))
        && wait_of(run, offsets.start).is_some_and(|(first, was_dropped)| {
            was_dropped == is_dropped && first.length().0 >= length - length / 10
        })
}

/// Requires Reads and the cause to report an initial record that waited a second or more. Returns 1
/// if there is one.
pub fn check_waits_reported(run: &Run, answer: &Answer) -> Result<u64, String> {
    // The longest wait is that of a batch's first or last record, or of the last one that a new leader
    // keeps of a batch.
    let elections = run.events.iter().filter_map(|event| match event.kind {
        EventKind::BecameLeader { epoch_start, .. } => epoch_start.0.checked_sub(1).map(Offset),
        _ => None,
    });
    let waits = Logs::at_start(run)
        .boundaries()
        .chain(elections)
        .filter_map(|offset| Some((wait_of(run, offset)?.0, offset)))
        .filter(|(wait, _)| wait.end.unwrap_or(run.end) >= LONG_WAIT)
        .max_by_key(|(wait, _)| wait.length());
    let Some((wait, offset)) = waits else {
        return Ok(0);
    };

    let covers = |period: Period| period.length() >= wait.length();
    let is_named = answer
        .closing
        .iter()
        .any(|finding| matches!(finding, Finding::Outage(OutageFinding::InitialHidden { period, .. }) if covers(*period)));
    let is_counted = answer.reads.longest_wait.is_some_and(covers)
        && answer.severity(Part::Reads) != Severity::Good;
    if is_named && is_counted {
        Ok(1)
    } else {
        Err(format!(
            "the wait of initial offset {offset} is not reported: {wait:?}"
        ))
    }
}

/// The members of the final ISR that have another record than the leader below its HW.
pub fn differing_members(run: &Run) -> BrokerSet {
    let cluster = run.last().cluster();
    let Some(leader) = cluster.acting_leader() else {
        return BrokerSet::new();
    };
    let mut logs = Logs::at_start(run);
    for event in &run.events {
        logs.apply(&event.kind);
    }

    let differs = |id: &BrokerId| {
        let own_start = cluster.broker(*id).map(|it| it.log.log_start());
        let start = leader.log.log_start().max(own_start.unwrap_or_default());
        let mut offsets = logs.boundaries().chain([start]);
        offsets.any(|offset| {
            let records = [leader.id, *id].map(|broker| logs.record(broker, offset));
            (start..leader.hw()).contains(&offset)
                && matches!(records, [Some(a), Some(b)] if a != b)
        })
    };
    cluster
        .controller
        .partition
        .isr
        .iter()
        .filter(differs)
        .collect()
}

/// Requires Data to be red if logs differ, and to say so only then. Returns 1 if they do.
pub fn check_difference_reported(run: &Run, answer: &Answer) -> Result<u64, String> {
    let brokers = differing_members(run);
    let is_right = match &answer.data {
        Data::Lost { .. } | Data::MarkerLost { .. } => true,
        Data::LogsDiffer(difference) => {
            difference.brokers == brokers && answer.severity(Part::Data) == Severity::Loss
        }
        _ => brokers.is_empty(),
    };
    if is_right {
        Ok(u64::from(!brokers.is_empty()))
    } else {
        Err(format!(
            "the ISR members with other records are {brokers:?}, but Data is {:?}",
            answer.data
        ))
    }
}

/// Whether a member of the start section's ISR lacks the first record of `gap`, although another
/// replica has it below its HW.
pub fn lacks_committed(run: &Run, gap: &StartGap) -> bool {
    let Some(start) = &run.scenario.start else {
        return false;
    };
    let offset = gap.offsets.start;
    let epoch_in = |broker| {
        let replica = start.replicas.iter().find(|it| it.broker == broker)?;
        let batch = replica
            .batches()
            .find(|it| it.base <= offset && offset < it.end())?;
        Some(batch.epoch)
    };

    let mut committed = start.replicas.iter().filter(|it| it.hw >= gap.offsets.end);
    start.isr.contains(gap.broker)
        && committed
            .any(|it| epoch_in(it.broker).is_some_and(|epoch| epoch_in(gap.broker) != Some(epoch)))
}

#[cfg(test)]
mod tests {
    use highwater_core::scenario::parse;
    use highwater_core::sim;

    use super::*;
    use crate::generators;

    fn run(text: &str) -> (Run, Answer) {
        let run = sim::run(&parse(text).unwrap());
        let answer = Answer::of(&run);
        (run, answer)
    }

    #[test]
    fn an_answer_that_omits_a_wait_fails() {
        let (run, answer) = run(include_str!(
            "../../../../crates/i18n/tests/posts/400-behind.hw"
        ));
        assert_eq!(check_waits_reported(&run, &answer), Ok(1));

        let mut unnamed = answer.clone();
        unnamed.closing.clear();
        let mut uncounted = answer;
        uncounted.reads.longest_wait = None;
        for answer in [unnamed, uncounted] {
            assert!(check_waits_reported(&run, &answer).is_err());
        }
    }

    #[test]
    fn a_green_answer_for_logs_that_differ_fails() {
        let (run, mut answer) = run(include_str!(
            "../../../../crates/i18n/tests/posts/kip-279.hw"
        ));
        assert_eq!(check_difference_reported(&run, &answer), Ok(1));
        answer.data = Data::NothingLost;
        assert!(check_difference_reported(&run, &answer).is_err());
    }

    #[test]
    fn generated_start_sections_have_long_waits_and_logs_that_differ() {
        let mut waits = 0;
        let mut differences = 0;
        for seed in 0..60 {
            let run = generators::start_section(seed).run();
            let answer = Answer::of(&run);
            waits += check_waits_reported(&run, &answer).unwrap();
            differences += u64::from(matches!(answer.data, Data::LogsDiffer(_)));
        }
        assert!(waits >= 10 && differences >= 3, "{waits}, {differences}");
    }
}
