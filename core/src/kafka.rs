//! Kafka's replication protocol as state machines, driven by [`cluster::Cluster::step`].
//!
//! A transition takes a message or a timer, updates one node, and writes its messages, timers and
//! events to a `sink::Sink`. It does no I/O, so the [simulator](crate::sim) and the
//! [checker](crate::check) run the same code.
//!
//! | Subject | Modules |
//! |---|---|
//! | Nodes | [`broker`], [`controller`], `producer`, `consumer` |
//! | A replica | `leader`, `follower`, `log`, [`epoch_cache`], `producer_state` |
//! | Elections | [`partition`], `change_builder` |
//! | Configuration | [`settings`], [`release`], `rules` |
//! | Outputs | `message`, [`event`], [`cause`] |
//!
//! # Terms and citations
//!
//! | Term | Meaning |
//! |---|---|
//! | LEO | Log end offset: the offset that a replica's next record will get |
//! | HW | High watermark: all records below it are committed |
//! | LSO | Last stable offset: the HW, or the start of an earlier pending transaction |
//! | ISR, ELR | In-sync replicas; eligible leader replicas (KIP-966) |
//! | Parked | A request that waits at a broker, in what Kafka calls purgatory |
//!
//! A name such as `Partition.makeLeader` cites Kafka's source. "Rules 6.1" cites a section of
//! `docs/kafka-rules.md` in Highwater's repository.
//!
//! # Example
//!
//! The parts also work alone. A former leader wrote offsets 0 to 4 in epoch 0, but its successor
//! began epoch 1 at offset 3. The former leader must truncate to 3:
//!
//! ```
//! use highwater_core::kafka::epoch_cache::EpochCache;
//! use highwater_core::kafka::ids::{LeaderEpoch, Offset};
//! use highwater_core::kafka::truncation::truncation_point;
//!
//! let follower = EpochCache::from_entries([(LeaderEpoch(0), Offset(0))]);
//! let mut leader = follower.clone();
//! leader.assign(LeaderEpoch(1), Offset(3));
//! let (follower_leo, leader_leo) = (Offset(5), Offset(8));
//!
//! let epoch_end = leader.end_offset_for(follower.latest(), leader_leo);
//! let point = truncation_point(epoch_end, &follower, follower_leo, follower_leo);
//! assert_eq!(point.to, Offset(3));
//! ```

pub mod broker;
#[doc(hidden)]
pub mod call;
pub mod cause;
#[doc(hidden)]
pub mod change_builder;
pub mod cluster;
#[doc(hidden)]
pub mod consumer;
#[doc(hidden)]
pub mod context;
pub mod controller;
#[doc(hidden)]
pub mod delayed_produce;
pub mod epoch_cache;
#[doc(hidden)]
pub mod error;
pub mod event;
mod fetch;
mod fetch_response;
mod fetcher;
#[doc(hidden)]
pub mod follower;
mod high_watermark;
pub mod ids;
mod isr;
#[doc(hidden)]
pub mod leader;
mod lifecycle;
#[doc(hidden)]
pub mod log;
#[doc(hidden)]
pub mod map;
#[doc(hidden)]
pub mod message;
#[doc(hidden)]
pub mod metrics;
mod offsets;
pub mod partition;
#[doc(hidden)]
pub mod partition_change;
mod produce;
#[doc(hidden)]
pub mod producer;
#[doc(hidden)]
pub mod producer_state;
pub(crate) mod reachability;
#[doc(hidden)]
pub mod read_replica;
#[doc(hidden)]
pub mod reassignment;
#[doc(hidden)]
pub mod record;
pub mod release;
#[doc(hidden)]
pub mod roles;
#[doc(hidden)]
pub mod rules;
pub mod settings;
#[doc(hidden)]
pub mod sink;
mod storage;
#[doc(hidden)]
pub mod topic;
pub mod truncation;
