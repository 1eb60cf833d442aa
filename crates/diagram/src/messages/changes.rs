//! Writes the notes that the sequence diagram puts on a broker's line, such as "HW 1 → 2".

use highwater_core::kafka::event::{Event, EventKind, TruncationReason};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis, Offset};
use highwater_core::kafka::map::Map;
use highwater_core::sim::{Instant, Run};
use highwater_i18n::{Arg, Text, say};
use highwater_summary::{ClusterStatus, RunIndex};

use super::retries::Retries;
use crate::checkpoint::has_older_hw;
use crate::cluster::history::state_at;

/// The state that decides how the sequence diagram draws each broker's vertical line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BrokerRoles {
    /// The brokers that act as leader, including one that has not yet learned of its replacement.
    /// Their line is thick.
    pub leaders: BrokerSet,
    /// The brokers that are down. Their line is dotted.
    pub down: BrokerSet,
}

impl From<&ClusterStatus> for BrokerRoles {
    fn from(status: &ClusterStatus) -> BrokerRoles {
        BrokerRoles {
            leaders: status.leaders.clone(),
            down: status.down.clone(),
        }
    }
}

/// Turns events into notes on the brokers' lines in the sequence diagram, such as "HW 1 → 2". A
/// follower's reported LEO gets a note only when it changes.
pub struct NoteWriter<'a> {
    run: &'a Run,
    retries: &'a Retries,
    /// The follower's LEO as its leader last saw it, by `(leader, follower)`.
    follower_leos: Map<(BrokerId, BrokerId), Offset>,
    /// The old LEO in a pending "LEO 3 → 5" note, saved while a broker appends several batches that
    /// share the note.
    append_start: Option<Offset>,
}

impl<'a> NoteWriter<'a> {
    pub fn new(run: &'a Run, retries: &'a Retries) -> Self {
        NoteWriter {
            run,
            retries,
            follower_leos: initial_follower_leos(run),
            append_start: None,
        }
    }

    /// Whether the message that just arrived acts as a follower's ack: a fetch that reports a
    /// higher LEO than the follower last reported to this leader. `later` holds the events after
    /// the arrival, not yet passed to `note_for_event`.
    pub fn is_follower_ack(&self, later: &[Event]) -> bool {
        later.first().is_some_and(|event| match event.kind {
            EventKind::FollowerStateUpdated {
                leader,
                follower,
                leo,
                ..
            } => self
                .follower_leos
                .get(&(leader, follower))
                .is_some_and(|known| *known < leo),
            _ => false,
        })
    }

    /// Returns the broker that `event` is about and its note, or `None` if the event gets no note.
    /// Call it for every event, in order, because a note can depend on earlier events. `later`
    /// holds the events after `event`.
    pub fn note_for_event(
        &mut self,
        text: &Text,
        index: &RunIndex,
        event: &Event,
        later: &[Event],
    ) -> Option<(BrokerId, String)> {
        match event.kind {
            EventKind::Appended {
                broker, batch, leo, ..
            } => {
                // A broker's consecutive appends in the same millisecond, such as the batches of
                // one fetch, share a note.
                let from = self.append_start.take().unwrap_or(batch.base);
                let note = format!("LEO {from} → {leo}");
                if self.retries.duplicates.contains(&event.id) {
                    let records = Arg::Records {
                        first: batch.records()?.start,
                        count: batch.count,
                    };
                    return Some((broker, say!(text, MessagesDuplicate, records, note)));
                }

                if is_followed_by_append(broker, event.at, later) {
                    self.append_start = Some(from);
                    return None;
                }
                Some((broker, note))
            }
            EventKind::Truncated {
                broker,
                from,
                to,
                reason,
                ..
            } => Some((broker, truncation_note(text, from, to, reason))),
            EventKind::HwChanged {
                broker, from, to, ..
            } => Some((broker, format!("HW {from} → {to}"))),
            EventKind::FollowerStateUpdated {
                leader,
                follower,
                leo,
                ..
            } => {
                let known = self.follower_leos.insert((leader, follower), leo);
                if known == Some(leo) {
                    return None;
                }
                let note = say!(text, MessagesReported, broker = follower, offset = leo);
                Some((leader, note))
            }
            EventKind::BecameLeader { broker, epoch, .. } => {
                // The initial leader needs no note, because it is already labelled above the first
                // row.
                if event.at == Millis(0)
                    && index
                        .status_after_events(event.id.0)
                        .leaders
                        .contains(broker)
                {
                    return None;
                }

                self.follower_leos
                    .retain(|(leader, _), _| *leader != broker);
                Some((
                    broker,
                    format!("{}, epoch {epoch}", say!(text, ClusterLeader)),
                ))
            }
            EventKind::BrokerStopped { broker, .. } => Some((broker, say!(text, ClusterDown))),
            EventKind::BrokerStarted {
                broker, leo, hw, ..
            } => {
                let mut note = format!("LEO {leo}, HW {hw}");
                if has_older_hw(self.run, broker, event.id) {
                    note = say!(text, MessagesOlderHw, note);
                }
                Some((broker, note))
            }
            _ => None,
        }
    }
}

/// What the leader of a `start` section knows of its followers. No event reports that.
fn initial_follower_leos(run: &Run) -> Map<(BrokerId, BrokerId), Offset> {
    let state = state_at(run, Instant::default());
    let mut leos = Map::default();
    for broker in &state.cluster().brokers {
        for (id, follower) in broker
            .leader()
            .into_iter()
            .flat_map(|it| it.followers.iter())
        {
            if let Some(leo) = follower.leo {
                leos.insert((broker.id, *id), leo);
            }
        }
    }
    leos
}

/// Gives the reason for the new LEO only if no message above the note shows it.
fn truncation_note(text: &Text, from: Offset, to: Offset, reason: TruncationReason) -> String {
    let a = say!(text, TimelineTruncates);
    let note = say!(text, TimelineDetail, a, b = format!("LEO {from} → {to}"));
    match reason {
        TruncationReason::OwnEpochEnd(epoch) => say!(text, MessagesOwnEpochEnd, note, epoch),
        TruncationReason::LeaderLogStart => say!(text, MessagesStartsAgain, offset = to),
        _ => note,
    }
}

/// Whether `later` begins with another append by broker `id` at time `at`, ignoring a new epoch.
fn is_followed_by_append(id: BrokerId, at: Millis, later: &[Event]) -> bool {
    later
        .iter()
        .find(|next| !matches!(next.kind, EventKind::EpochAssigned { .. }))
        .is_some_and(|next| {
            next.at == at && matches!(next.kind, EventKind::Appended { broker, .. } if broker == id)
        })
}
