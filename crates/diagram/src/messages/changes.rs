//! Words the changes that the diagram notes on the brokers' lines.

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis, Offset};
use highwater_core::kafka::map::Map;
use highwater_i18n::{Text, say};
use highwater_summary::{ClusterStatus, RunIndex};

/// The brokers that act as leader, which a deposed one still does, and those that are down.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Roles {
    /// The brokers with a thick line.
    pub leaders: BrokerSet,
    /// The brokers with a dotted line.
    pub down: BrokerSet,
}

impl From<&ClusterStatus> for Roles {
    fn from(status: &ClusterStatus) -> Roles {
        Roles {
            leaders: status.leaders.clone(),
            down: status.down.clone(),
        }
    }
}

/// The offsets that the notes so far have reported.
#[derive(Default)]
pub struct Brokers {
    /// The LEO that each leader knows for each follower.
    reported: Map<(BrokerId, BrokerId), Offset>,
    /// The LEO before the batches that are being appended.
    appending: Option<Offset>,
}

impl Brokers {
    /// Whether the message that arrives just before `later` is a fetch that raises the LEO known for its follower.
    pub fn takes_as_ack(&self, later: &[Event]) -> bool {
        later.first().is_some_and(|event| match event.kind {
            EventKind::FollowerStateUpdated {
                leader,
                follower,
                leo,
                ..
            } => (self.reported.get(&(leader, follower))).is_some_and(|known| *known < leo),
            _ => false,
        })
    }

    /// Applies the next event, which the events in `later` follow. Returns the broker that it changes and a note,
    /// unless the diagram omits the change.
    pub fn apply(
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
                // The batches of one fetch share a note.
                let from = self.appending.take().unwrap_or(batch.base);
                let next = later
                    .iter()
                    .find(|next| !matches!(next.kind, EventKind::EpochAssigned { .. }));
                if next.is_some_and(|next| next.at == event.at && matches!(next.kind, EventKind::Appended { broker: same, .. } if same == broker)) {
                    self.appending = Some(from);
                    return None;
                }
                Some((broker, format!("LEO {from} → {leo}")))
            }
            EventKind::Truncated {
                broker, from, to, ..
            } if from != to => {
                let (a, b) = (say!(text, TimelineTruncates), format!("LEO {from} → {to}"));
                Some((broker, say!(text, TimelineDetail, a, b)))
            }
            EventKind::HwChanged {
                broker, from, to, ..
            } => Some((broker, format!("HW {from} → {to}"))),
            EventKind::FollowerStateUpdated {
                leader,
                follower,
                leo,
                ..
            } => {
                let is_news = self.reported.insert((leader, follower), leo) != Some(leo);
                is_news.then(|| {
                    (
                        leader,
                        say!(text, MessagesReported, broker = follower, offset = leo),
                    )
                })
            }
            EventKind::BecameLeader { broker, epoch, .. } => {
                // The diagram names the first leader above its rows.
                if event.at == Millis(0) && index.after(event.id.0).leaders.contains(broker) {
                    return None;
                }
                self.reported.retain(|(leader, _), _| *leader != broker);
                Some((
                    broker,
                    format!("{}, epoch {epoch}", say!(text, ClusterLeader)),
                ))
            }
            EventKind::BrokerStopped { broker, .. } => Some((broker, say!(text, ClusterDown))),
            EventKind::BrokerStarted {
                broker, leo, hw, ..
            } => Some((broker, format!("LEO {leo}, HW {hw}"))),
            _ => None,
        }
    }
}
