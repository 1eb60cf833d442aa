//! Checks that each ZooKeeper ensemble in the input survives the loss of a node, as a KRaft quorum
//! must.

use std::mem::take;

use crate::config::Config;
use crate::keys::CONTROLLER;
use crate::location::Location;
use crate::parsed_input::ParsedInput;
use crate::problem::{Problem, UncertainConfig};
use crate::quorum::MIN_VOTERS;

/// The voting nodes that one part of a deployment adds to its ensemble.
pub struct ZooKeeperNodes {
    pub at: Location,
    /// Their number, or the reason why it is unknown.
    pub count: Result<usize, UncertainConfig>,
    /// The risks and doubts about their storage and their lists of servers.
    pub problems: Vec<(Location, Problem)>,
}

/// Warns about each ensemble that is too small or may lose its data. Returns the size of the smallest.
pub fn check(parsed: &mut ParsedInput, config: &Config) -> Option<usize> {
    // Beside a KRaft cluster, ZooKeeper serves another program.
    if config.row(CONTROLLER)?.known_value() == Some("kraft") {
        return None;
    }

    let mut sizes = Vec::new();
    for ensemble in take(&mut parsed.ensembles).into_values() {
        let mut size = Some(0_usize);
        for nodes in ensemble.values() {
            for (at, problem) in &nodes.problems {
                parsed.warn(*at, problem.clone());
            }
            if let Err(kind) = nodes.count {
                parsed.add_uncertain_config(nodes.at, kind);
            }
            size = size.zip(nodes.count.ok()).map(|(a, b)| a.saturating_add(b));
        }

        let first = ensemble.values().map(|nodes| nodes.at).min();
        if let Some((at, size @ 1..MIN_VOTERS)) = first.zip(size) {
            parsed.warn(at, Problem::FragileEnsemble(size));
        }
        sizes.extend(size.filter(|size| *size > 0));
    }
    sizes.into_iter().min()
}
