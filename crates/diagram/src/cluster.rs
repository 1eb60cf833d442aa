//! The cluster view: the producer, the replicas' logs, the consumer and the controller at one
//! instant of a run.
//!
//! [`ClusterSnapshot`] holds the values and [`labels`] turns them into text. The page's components
//! and [`draw_cluster`] both render from these two. A log is drawn as a cell for each offset, or
//! under traffic as one of the [`records`] rows.

mod clients;
mod drawing;
mod flow;
pub mod history;
pub mod labels;
mod log;
mod network;
pub mod records;
mod snapshot;
mod timer;
mod tree;
mod wires;
mod zones;

pub use clients::{Consumer, Records, SendState, Sent};
pub use drawing::{draw_cluster, draw_snapshot};
pub use flow::busy_links;
pub use log::Cell;
pub use network::{Flight, FlightState, Link, LinkState, Motion};
pub(crate) use snapshot::outdated_leo;
pub use snapshot::{COLUMNS, ClusterSnapshot, LogStyle, Replica, Row};
pub use timer::{Timer, TimerKind};
pub use tree::{TreeBox, tree_levels};
pub use wires::{Wire, wires};
pub use zones::{Zone, Zones};
