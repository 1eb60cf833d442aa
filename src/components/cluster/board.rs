//! The signals shared by the parts of one run's cluster view.

use highwater_core::kafka::ids::Offset;
use highwater_core::kafka::message::Node;
use highwater_diagram::cluster::{ClusterSnapshot, Replica, Row};
use highwater_diagram::part::Parts;
use highwater_lab::controls::Controls;
use leptos::prelude::*;

#[derive(Clone, Copy)]
pub struct Board {
    pub snapshot: Memo<ClusterSnapshot>,
    pub rows: Memo<Vec<Row>>,
    pub parts: Signal<Parts>,
    pub controls: Signal<Controls>,
    pub hw_guess: Option<Callback<Offset>>,
}

impl Board {
    pub fn new(
        snapshot: Memo<ClusterSnapshot>,
        parts: Signal<Parts>,
        controls: Signal<Controls>,
        hw_guess: Option<Callback<Offset>>,
    ) -> Board {
        let rows = Memo::new(move |_| snapshot.read().rows_grouped_by_zone(parts.get()));
        Board {
            snapshot,
            rows,
            parts,
            controls,
            hw_guess,
        }
    }

    /// Derives a memo from the snapshot.
    pub fn select<T: PartialEq + Send + Sync + 'static>(
        self,
        read: impl Fn(&ClusterSnapshot, Parts) -> T + Send + Sync + 'static,
    ) -> Memo<T> {
        Memo::new(move |_| read(&self.snapshot.read(), self.parts.get()))
    }

    /// Reads the replica on `node`, if there is one. Reactive.
    pub fn replica<T>(self, node: Node, read: impl FnOnce(&Replica) -> T) -> Option<T> {
        self.snapshot.read().replica(node).map(read)
    }

    /// The rows in the zone with this index. `None` gives the top level: the zones and the nodes in no zone. Reactive.
    pub fn rows_in_zone(self, zone: Option<usize>) -> Vec<Row> {
        let mut rows = self.rows.get();
        rows.retain(|row| match *row {
            Row::Node(node) => self.snapshot.read().zones.index_of(node) == zone,
            Row::Zone(_) => zone.is_none(),
        });
        rows
    }

    /// The CSS grid row of a node or a zone, counted from 1. `None` if it is not shown. Reactive.
    pub fn grid_row(self, wanted: Row) -> Option<usize> {
        Some(self.rows.read().iter().position(|row| *row == wanted)? + 1)
    }
}
