//! Follows the brokers through a run's events, and words the changes that the diagram notes on their lines.

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis, Offset};
use highwater_core::kafka::map::Map;
use highwater_core::sim::{Instant, Run};
use highwater_i18n::{Text, say};

/// The brokers that act as leader, which a deposed one still does, and those that are down.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Roles {
    pub leaders: BrokerSet,
    pub down: BrokerSet,
}

/// The state of the brokers after the events so far.
#[derive(Default)]
pub struct Brokers {
    pub roles: Roles,
    /// The LEO that each leader knows for each follower.
    reported: Map<(BrokerId, BrokerId), Offset>,
    /// The LEO before the batches that are being appended.
    appending: Option<Offset>,
}

impl Brokers {
    pub fn new(run: &Run) -> Brokers {
        let (mut brokers, start) = (Brokers::default(), run.at(Instant::default()));
        for broker in &start.cluster().brokers {
            if broker.leader().is_some() {
                brokers.roles.leaders.insert(broker.id);
            }
        }
        brokers
    }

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
        event: &Event,
        later: &[Event],
    ) -> Option<(BrokerId, String)> {
        let roles = &mut self.roles;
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
                let change = format!("LEO {from} → {to}");
                Some((
                    broker,
                    say!(
                        text,
                        TimelineDetail,
                        a = say!(text, TimelineTruncates),
                        b = change
                    ),
                ))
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
                if event.at == Millis(0) && roles.leaders.contains(broker) {
                    return None;
                }
                roles.leaders.insert(broker);
                self.reported.retain(|(leader, _), _| *leader != broker);
                Some((
                    broker,
                    format!("{}, epoch {epoch}", say!(text, ClusterLeader)),
                ))
            }
            EventKind::BecameFollower { broker, .. } => {
                roles.leaders.remove(broker);
                None
            }
            EventKind::BrokerStopped { broker, .. } | EventKind::BrokerExited { broker, .. } => {
                roles.leaders.remove(broker);
                roles.down.insert(broker);
                Some((broker, say!(text, ClusterDown)))
            }
            EventKind::BrokerStarted {
                broker, leo, hw, ..
            } => {
                roles.down.remove(broker);
                Some((broker, format!("LEO {leo}, HW {hw}")))
            }
            _ => None,
        }
    }
}
