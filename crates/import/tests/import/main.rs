//! Tests of the readers and the analysis, through the public API.

mod analysis;
mod cases;
mod commands;
mod deployments;
mod guard;
mod ignored_keys;
mod listings;
mod mutation;
mod quorum;
mod quoted;
mod reading;
mod renaming;
mod software;
mod storage;
mod summary;
mod support;
mod trouble;
mod unknown_voters;
mod unread;
mod zones;
mod zookeeper;
