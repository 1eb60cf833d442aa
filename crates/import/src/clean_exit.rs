//! A container that has ended without an error, and that may be a broker's.
//!
//! A broker that shuts down cleanly leaves its ISRs first. Its exit is therefore no cause for doubt
//! if the whole cluster is described afterwards.

use std::collections::BTreeSet;

use crate::location::Location;
use crate::partition::Partition;
use crate::transcript::Transcript;

/// The last clean exit of each source, with the topics that the source describes after it.
#[derive(Default)]
pub struct CleanExits(Vec<(Location, BTreeSet<String>)>);

impl CleanExits {
    /// Records an exit. Call this before the source's partitions are read.
    pub fn add(&mut self, at: Location) {
        self.0.pop_if(|(earlier, _)| earlier.source == at.source);
        self.0.push((at, BTreeSet::new()));
    }

    pub fn add_description(&mut self, at: Location, topic: &str, transcript: &Transcript) {
        if let Some((exit, topics)) = self.0.last_mut()
            && transcript.is_whole_output_after(at, *exit)
        {
            topics.insert(topic.to_owned());
        }
    }

    /// The first exit that no whole description follows. `partitions` has the line on which each
    /// first appears.
    pub fn unexplained(&self, partitions: &[(Location, Partition)]) -> Option<Location> {
        let (at, _) = self.0.iter().find(|(exit, topics)| {
            let mut others = partitions
                .iter()
                .filter(|(at, _)| at.source != exit.source || at < exit);
            topics.is_empty() || others.any(|(_, it)| !topics.contains(&it.topic))
        })?;
        Some(*at)
    }
}
