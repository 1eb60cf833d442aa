//! The signals shared by the parts of one run's cluster view.

use std::sync::Arc;

use highwater_core::kafka::ids::Offset;
use highwater_core::kafka::message::Node;
use highwater_diagram::cluster::{ClusterSnapshot, Link, Replica, Row, Wire};
use highwater_diagram::part::Parts;
use highwater_diagram::side::Side;
use highwater_lab::controls::Controls;
use leptos::prelude::*;

use super::ClusterExtras;

#[derive(Clone, Copy)]
pub struct Board {
    /// The run that the board shows.
    pub side: Side,
    /// Whether each node is a line of the stage, instead of a card.
    pub is_stage: bool,
    pub snapshot: Memo<ClusterSnapshot>,
    pub rows: Memo<Vec<Row>>,
    pub wires: Memo<Vec<Wire>>,
    /// The connections that carry records during live play.
    pub busy_links: Memo<Vec<Link>>,
    pub parts: Signal<Parts>,
    pub controls: Signal<Controls>,
    pub hw_guess: Option<Callback<Offset>>,
    pub extras: StoredValue<Option<Arc<dyn ClusterExtras>>>,
}

impl Board {
    /// Derives a memo from the snapshot.
    pub fn select<T: PartialEq + Send + Sync + 'static>(
        self,
        read: impl Fn(&ClusterSnapshot, Parts) -> T + Send + Sync + 'static,
    ) -> Memo<T> {
        Memo::new(move |_| read(&self.snapshot.read(), self.parts.get()))
    }

    /// Reads the page's own marks, if it has any.
    pub fn extra<T>(self, read: impl FnOnce(&dyn ClusterExtras) -> T) -> Option<T> {
        self.extras.get_value().map(|extras| read(&*extras))
    }

    /// Reads the replica on `node`, if there is one. Reactive.
    pub fn replica<T>(self, node: Node, read: impl FnOnce(&Replica) -> T) -> Option<T> {
        self.snapshot.read().replica(node).map(read)
    }

    /// The rows in the zone with this index. `None` gives the top level: the zones and the nodes in
    /// no zone. Reactive.
    pub fn rows_in_zone(self, zone: Option<usize>) -> Vec<Row> {
        let mut rows = self.rows.get();
        rows.retain(|row| match *row {
            Row::Node(node) => self.snapshot.read().zones.index_of(node) == zone,
            Row::Zone(_) => zone.is_none(),
        });
        rows
    }
}
