//! The hooks through which lessons add their own marks to the cluster view.

use std::ops::Range;

use highwater_core::kafka::message::Node;
use highwater_diagram::cluster::labels::Band;
use highwater_diagram::cluster::{Replica, Sent};
use highwater_diagram::marks::LegendEntry;
use leptos::prelude::*;

use super::Board;

/// Marks that a page adds to a [`ClusterView`](super::ClusterView). Only the binary of that page
/// contains their code.
pub trait ClusterExtras: Send + Sync {
    /// Words to add to the label of a send.
    fn send_detail(&self, sent: &Sent) -> Option<String>;
    /// Another row of bands under a log, or `None` for no row. Reactive.
    fn bands(&self, board: Board, replica: &Replica) -> Option<Vec<(Range<usize>, Band)>>;
    /// The last lines of a node's card.
    fn card_footer(&self, board: Board, node: Node) -> AnyView;
    /// Whether the footer gives the reason for a decision of `node`, which its status then leaves
    /// out. Reactive.
    fn explains(&self, board: Board, node: Node) -> bool;
    /// Rows under the nodes, and marks on the wires.
    fn row(&self, board: Board) -> AnyView;
    /// Whether the text beside the view is about `node`. Reactive.
    fn is_subject(&self, board: Board, node: Node) -> bool;
    /// The records in the log of `node` that the text is about. Reactive.
    fn subject_records(&self, board: Board, node: Node) -> Vec<u64>;
    /// Another entry for the legend. Reactive.
    fn legend_entry(&self, board: Board) -> Option<LegendEntry>;
}
