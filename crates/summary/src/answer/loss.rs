//! Explains how records were lost. Every lost record gets exactly one [`LossCause`].
//!
//! Initial records are those that the log had before the script's first step.

mod endangered;
mod holdings;
mod takeover;
mod uncommitted;

use std::cmp::Reverse;

use highwater_core::kafka::event::{Event, EventKind, Incident, Stop};
use highwater_core::kafka::ids::{BrokerId, EventId, Millis, SendId};
use highwater_core::kafka::map::Map;
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::RecordVerdict;

use super::Misdirection;
use super::ack::Ack;
use super::leader_changes::{kept_acknowledging_findings, was_acked_by_stale_leader};
use crate::facts::Facts;
use crate::finding::{CommitObstacle, Finding, LossFinding, Records, Succession};
use crate::index::ElectionKind;
use crate::interval::Period;
use crate::losses::{self, LossCauses, UnnamedLoss};
use crate::start_gap::StartGap;
pub use endangered::endangered_records_findings;
use holdings::Holdings;
use takeover::Takeover;

/// Why a record was lost. Records with equal causes share their findings.
#[derive(Clone, Copy, PartialEq)]
enum LossCause {
    /// The record was acknowledged without an append.
    MistakenForRetry,
    /// The record was sent with `acks=0`, and never appended.
    NotAppended(Option<Misdirection>),
    /// The record was sent with `acks=0` to this unresponsive broker, which never appended it.
    SentToSilentBroker(BrokerId),
    /// Only this replaced leader appended the record, and acknowledged it without a commit.
    StaleAck(BrokerId),
    /// Only this replaced leader appended the record, and acknowledged it as usual.
    StaleCommit(BrokerId),
    /// Only this replaced leader appended the record.
    StaleAppend(BrokerId),
    /// The record was acknowledged with `acks=1`, and never committed.
    EarlyAck {
        crashed: bool,
        successor: Option<Takeover>,
    },
    /// The record was never committed, and this next leader did not have it.
    Uncommitted(Takeover),
    /// The new leader lacked a committed record.
    Takeover(Takeover),
    /// No leader has taken over since the record went missing.
    NoElectableCopy,
}

/// Explains the loss of the sorted records `lost` and of any initial records. The result is empty
/// only if there are none of either.
pub fn explain_losses(facts: Facts<'_>, lost: &[u64]) -> Vec<LossFinding> {
    let losses = Losses::new(facts, lost);
    let mut groups = losses.group_by_cause(lost);
    // The largest loss comes first, because a page may show no other cause.
    groups.sort_by_cached_key(|group| Reverse(group.records.len()));
    let first_takeover = groups.iter().find_map(|group| match group.cause {
        LossCause::Takeover(takeover) => Some((takeover, &group.records)),
        _ => None,
    });

    // The findings of a takeover cover the initial records too.
    let mut causes = match first_takeover {
        Some(_) => Vec::new(),
        None => losses.explain_initial_loss(),
    };
    for finding in groups.iter().flat_map(|group| losses.describe(group)) {
        if !causes.contains(&finding) {
            causes.push(finding);
        }
    }

    // A short answer has room for two causes, and must not blame Kafka for the script's own state.
    let lost_initial = &facts.verdict.lost_initial;
    let gap = StartGap::find_all(&facts.run.scenario)
        .into_iter()
        .find(|gap| {
            lost_initial
                .iter()
                .any(|lost| lost.start < gap.offsets.end && gap.offsets.start < lost.end)
        });
    if let Some(gap) = gap {
        causes.insert(causes.len().min(1), LossFinding::StartedWithout(gap));
    }

    // These come last, so that the short answer first has a cause for each record.
    causes.extend(kept_acknowledging_findings(facts, &|record| {
        record.lost.is_some()
            && !matches!(
                losses.cause_of(record),
                LossCause::StaleAck(_) | LossCause::StaleCommit(_)
            )
    }));
    if let Some((takeover, records)) = first_takeover {
        causes.extend(takeover.passed_over(facts, &losses.holdings, records));
    } else {
        let passed_over = |group: &LossGroup| {
            let next = group.successor()?;
            next.passed_over(facts, &losses.holdings, &group.records)
        };
        let unclean = groups.iter().find_map(LossGroup::unclean_election);
        causes.extend(unclean.or_else(|| groups.iter().find_map(passed_over)));
    }
    causes
}

/// Explains the run's losses one by one, in the order in which they were complete.
pub fn explain_each_loss(facts: Facts<'_>, all: &losses::Losses) -> Vec<LossCauses> {
    let lost: Vec<u64> = all.records.iter().map(|(_, record)| *record).collect();
    if lost.is_empty() && all.unnamed.is_empty() {
        return Vec::new();
    }

    let losses = Losses::new(facts, &lost);
    let mut explained = Vec::new();
    for group in losses.group_by_cause(&lost) {
        // An election loses its records at once. A producer that writes to the wrong place loses
        // one after another, which counts as one loss for as long as it goes on.
        let is_gradual = !matches!(
            group.cause,
            LossCause::EarlyAck { .. }
                | LossCause::Uncommitted(_)
                | LossCause::Takeover(_)
                | LossCause::NoElectableCopy
        );
        let is_same_loss =
            |a: &u64, b: &u64| all.event_of(*a) == all.event_of(*b) || (is_gradual && a + 1 == *b);
        for records in group.records.chunk_by(is_same_loss) {
            let events = records.iter().filter_map(|record| all.event_of(*record));
            let part = LossGroup {
                cause: group.cause,
                records: records.to_vec(),
            };
            explained.push(LossCauses {
                began: events.clone().min().unwrap_or_default(),
                ended: events.max().unwrap_or_default(),
                findings: losses.describe(&part),
            });
        }
    }

    explained.extend(all.unnamed.iter().map(|&(event, loss)| LossCauses {
        began: event,
        ended: event,
        findings: match loss {
            UnnamedLoss::Offsets(..) => losses.explain_initial_loss(),
            UnnamedLoss::Marker { .. } => Vec::new(),
        },
    }));
    explained.sort_by_cached_key(|loss| loss.ended);
    explained
}

/// Records that were lost for the same reason.
struct LossGroup {
    cause: LossCause,
    records: Records,
}

impl LossGroup {
    /// The takeover that dropped the records, if they were uncommitted.
    fn successor(&self) -> Option<Takeover> {
        match self.cause {
            LossCause::Uncommitted(next) => Some(next),
            LossCause::EarlyAck { successor, .. } => successor,
            _ => None,
        }
    }

    /// The unclean election that dropped uncommitted records. It is only their second cause, because
    /// a clean election may drop them too.
    fn unclean_election(&self) -> Option<LossFinding> {
        let next = self.successor()?;
        next.is(ElectionKind::Unclean)
            .then_some(LossFinding::ElectedUncleanly(next.leader))
    }
}

/// The parts of a run that can explain a loss.
struct Losses<'a> {
    facts: Facts<'a>,
    holdings: Holdings,
    takeovers: Vec<Takeover>,
    misdirections: Map<SendId, Misdirection>,
    silent_receivers: Map<SendId, BrokerId>,
    crashes: Vec<(BrokerId, EventId)>,
}

impl<'a> Losses<'a> {
    fn new(facts: Facts<'a>, lost: &[u64]) -> Losses<'a> {
        Losses {
            facts,
            holdings: Holdings::trace(&facts.run.events, lost),
            takeovers: Takeover::all(facts),
            misdirections: Misdirection::of_sends(facts),
            silent_receivers: silent_receivers(facts),
            crashes: facts.run.events.iter().filter_map(crash).collect(),
        }
    }

    fn group_by_cause(&self, lost: &[u64]) -> Vec<LossGroup> {
        let mut groups: Vec<LossGroup> = Vec::new();
        for &number in lost {
            let cause = self.cause_of(self.facts.record(number));
            match groups.iter_mut().find(|group| group.cause == cause) {
                Some(group) => group.records.push(number),
                None => groups.push(LossGroup {
                    cause,
                    records: vec![number],
                }),
            }
        }
        groups
    }

    fn cause_of(&self, record: &RecordVerdict) -> LossCause {
        let Some(append) = record.appended.last() else {
            return match record.acknowledged {
                Some(_) => LossCause::MistakenForRetry,
                None if let Some(broker) = self.silent_receivers.get(&record.send) => {
                    LossCause::SentToSilentBroker(*broker)
                }
                None => LossCause::NotAppended(self.misdirections.get(&record.send).copied()),
            };
        };

        let is_committed = record.committed.is_some();
        let early_ack =
            Ack::of(self.facts, record).filter(|ack| ack.acks == Acks::Leader && !is_committed);
        if let Some(ack) = early_ack
            && was_replaced(self.facts, ack.broker, ack.sent.event)
        {
            return LossCause::StaleAck(ack.broker);
        }
        let Some(last_held) = self.last_held_by_leader(record) else {
            return if was_acked_by_stale_leader(self.facts, record, append.broker) {
                LossCause::StaleCommit(append.broker)
            } else {
                LossCause::StaleAppend(append.broker)
            };
        };

        let mut takeovers = self.takeovers.iter().copied();
        let successor = takeovers.find(|next| next.event > last_held);
        match (successor, early_ack) {
            (Some(next), _) if is_committed => LossCause::Takeover(next),
            (_, Some(ack)) => {
                // A crash lost nothing if another broker had been elected, or took over with the record.
                let next = self
                    .takeovers
                    .iter()
                    .find(|next| next.event > ack.sent.event);
                let replaced = self.facts.index.elections().find(|election| {
                    election.event > ack.sent.event && election.winner != ack.broker
                });
                let ends = next
                    .map(|it| it.event)
                    .into_iter()
                    .chain(replaced.map(|it| it.event));
                let until_loss = ack.sent.event..ends.min().unwrap_or(EventId(u32::MAX));
                let crashed = next.copied() == successor
                    && self
                        .crashes
                        .iter()
                        .any(|(broker, crash)| *broker == ack.broker && until_loss.contains(crash));
                LossCause::EarlyAck { crashed, successor }
            }
            (Some(next), None) => LossCause::Uncommitted(next),
            (None, None) => LossCause::NoElectableCopy,
        }
    }

    /// The last event in which a leader that had not been replaced appended the record, or took
    /// over with it.
    fn last_held_by_leader(&self, record: &RecordVerdict) -> Option<EventId> {
        let append = record
            .appended
            .iter()
            .rfind(|append| !was_replaced(self.facts, append.broker, append.since.event));
        let takeover = self.takeovers.iter().rfind(|takeover| {
            self.holdings
                .holders(record.record, takeover.event)
                .contains(takeover.leader)
        });
        let appended = append.map(|append| append.since.event);
        appended.max(takeover.map(|takeover| takeover.event))
    }

    /// Returns at least one finding.
    fn describe(&self, group: &LossGroup) -> Vec<LossFinding> {
        let records = group.records.clone();
        let first = self.facts.record(records[0]);
        let finding = match group.cause {
            LossCause::MistakenForRetry => LossFinding::MistakenForRetry(records),
            LossCause::NotAppended(Some(why)) => LossFinding::UnconfirmedRejected(records, why),
            LossCause::NotAppended(None) => LossFinding::UnconfirmedNotAppended {
                records,
                at: first.sent.at,
            },
            LossCause::SentToSilentBroker(broker) => {
                LossFinding::SentToSilentBroker { broker, records }
            }
            LossCause::StaleAck(broker) => LossFinding::StaleLeaderAck { broker, records },
            LossCause::StaleCommit(broker) => LossFinding::KeptAcknowledging { broker, records },
            LossCause::StaleAppend(broker) => LossFinding::StaleLeaderAppend { broker, records },
            LossCause::EarlyAck { crashed, successor } => LossFinding::EarlyAck {
                records,
                crashed,
                successor: successor
                    .filter(|next| !next.is(ElectionKind::Unclean))
                    .map(|next| (next.leader, next.succession(self.facts)))
                    .filter(|(_, how)| !crashed || *how != Succession::Failover),
                hold: self.obstacle(group, successor),
            },
            LossCause::Uncommitted(next) => LossFinding::Uncommitted {
                is_unconfirmed: records
                    .iter()
                    .all(|record| self.facts.is_unconfirmed(self.facts.record(*record))),
                records,
                successor: Some((next.leader, next.succession(self.facts)))
                    .filter(|(_, how)| *how != Succession::Failover),
                hold: self.obstacle(group, Some(next)),
            },
            LossCause::NoElectableCopy if let Some(found) = self.destruction(first) => found,
            LossCause::NoElectableCopy => LossFinding::NoElectableCopy {
                records,
                wiped: self.wiped_holder(first.record),
                hold: self.obstacle(group, None),
            },
            LossCause::Takeover(takeover) => {
                let append = first
                    .appended
                    .iter()
                    .rfind(|append| append.since.event < takeover.event)
                    .expect("a leader had the record before the takeover that lost it");
                return takeover.explain(self.facts, append.since.event, append.offset, records);
            }
        };
        vec![finding]
    }

    /// Why the group's records stayed uncommitted until `next` took over, or the run ended.
    fn obstacle(&self, group: &LossGroup, next: Option<Takeover>) -> Option<CommitObstacle> {
        let Facts { run, index, .. } = self.facts;
        let first = self.facts.record(group.records[0]);
        let since = self.last_held_by_leader(first)?;
        let (end, successor) = match next {
            Some(next) => (next.event.0 as usize, next.leader),
            None if first.committed.is_some() => return None,
            None => (run.events.len(), index.last().partition.isr.iter().next()?),
        };
        let events = &run.events[since.0 as usize..end];
        uncommitted::obstacle(index, events, &self.holdings, &group.records, successor)
    }

    /// The damage that had destroyed every copy of `record` when it was lost.
    fn destruction(&self, record: &RecordVerdict) -> Option<LossFinding> {
        let append = record.appended.last()?;
        let events = self.facts.events_until(record.lost?.at);

        // A fetch response in transit can still bring the record to a follower.
        let loss = events.last()?.id;
        if self
            .holdings
            .of(record.record)
            .any(|it| it.during.start > loss)
        {
            return None;
        }
        takeover::without_any_copy(
            self.facts,
            events.get(append.since.event.0 as usize..)?,
            append.offset,
        )
    }

    /// The last broker that lost the record with its disk.
    fn wiped_holder(&self, record: u64) -> Option<BrokerId> {
        self.facts
            .run
            .events
            .iter()
            .rev()
            .find_map(|event| match event.kind {
                EventKind::Incident {
                    broker,
                    what: Incident::DiskWiped,
                } if self.holdings.holders(record, event.id).contains(broker) => Some(broker),
                _ => None,
            })
    }

    /// Returns at least one finding if initial records were lost.
    fn explain_initial_loss(&self) -> Vec<LossFinding> {
        let Some(lost) = self.facts.verdict.lost_initial.first() else {
            return Vec::new();
        };
        if let Some(takeover) = self.takeovers.iter().find(|next| next.leo <= lost.start) {
            return takeover.explain(self.facts, EventId(0), lost.start, Vec::new());
        }

        match self.facts.final_cluster().acting_leader() {
            Some(leader) => vec![LossFinding::LeaderLacksInitial(leader.id)],
            None => vec![LossFinding::NoElectableCopy {
                records: Vec::new(),
                wiped: None,
                hold: None,
            }],
        }
    }
}

/// The sends whose request went to a frozen or blackholed broker.
fn silent_receivers(facts: Facts<'_>) -> Map<SendId, BrokerId> {
    let receiver = |event: &Event| match event.kind {
        EventKind::ProduceSent { send, to, .. } => {
            let status = facts.index.status_after_events(event.id.0);
            status.is_unresponsive(to).then_some((send, to))
        }
        _ => None,
    };
    facts.run.events.iter().filter_map(receiver).collect()
}

fn crash(event: &Event) -> Option<(BrokerId, EventId)> {
    match event.kind {
        EventKind::BrokerStopped { broker, how, .. } if how != Stop::Clean => {
            Some((broker, event.id))
        }
        _ => None,
    }
}

/// Whether the controller's latest leader was another broker than `broker` when `event` happened.
/// That leader may have failed since.
fn was_replaced(facts: Facts<'_>, broker: BrokerId, event: EventId) -> bool {
    let leader = facts.index.status_after_events(event.0).partition.leader;
    let last_elected = || Some(facts.index.elections().rfind(|it| it.event < event)?.winner);
    leader.or_else(last_elected).is_some_and(|it| it != broker)
}

pub fn has_lost_committed_records(facts: Facts<'_>) -> bool {
    !facts.verdict.lost_initial.is_empty() || facts.verdict.lost().any(|r| r.committed.is_some())
}

/// Reports the first ELR or unclean election of a new leader in `period`, provided that the run
/// finished and lost no committed record.
pub fn lossless_election(facts: Facts<'_>, period: Period) -> Option<(Millis, Finding)> {
    if has_lost_committed_records(facts) || facts.run.cut_off {
        return None;
    }
    facts.index.elections().find_map(|election| {
        let broker = election.winner;
        let at = election.at;
        let finding = match election.kind {
            _ if !(period.start..=period.end_or_forever()).contains(&at) => None,
            // The previous leader's re-election needs neither ELR nor unclean election.
            _ if election.predecessor == Some(broker) => None,
            // The controller can elect a broker whose failure it has yet to notice.
            _ if facts.index.at(at).is_away(broker) => None,
            ElectionKind::FromElr => Some(LossFinding::ElectedFromElr(broker)),
            ElectionKind::Unclean => Some(LossFinding::ElectedUncleanly(broker)),
            ElectionKind::Handover | ElectionKind::FromIsr | ElectionKind::LastKnownLeader => None,
        };
        Some((at, Finding::Loss(finding?)))
    })
}
