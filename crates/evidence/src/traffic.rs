//! The recordings of scripts with a `traffic` step, each compared with the model.

use std::path::Path;

use anyhow::Result;
use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::trace::Trace;
use highwater_core::sim;
use highwater_core::sim::replay::{self, Report};
use serde::Deserialize;

use crate::files;
use crate::longest_ack::{LongestAck, longest_ack};

/// The folder of the recordings, relative to the repository root.
const FOLDER: &str = "core/tests/engine/recordings";
const NAME_PREFIX: &str = "traffic-";

pub struct TrafficRecording {
    pub trace: Trace,
    /// The comparison of the states, and of each send's result and offset.
    pub report: Report,
    /// The number of sends whose result was recorded.
    pub sends: usize,
    pub longest_ack: LongestAck,
    /// The model's longest ack with the script's own timing of the ISR check, as in the lab.
    pub unfitted: Millis,
}

/// The part of a recording's file that a [`Trace`] does not keep.
#[derive(Deserialize)]
struct Timing {
    longest_ack_ms: u64,
}

impl TrafficRecording {
    /// Reads and replays every recording with traffic in the repository at `root`.
    pub fn load_all(root: &Path) -> Result<Vec<TrafficRecording>> {
        let mut paths = files::below(&root.join(FOLDER))?;
        paths.retain(|path| {
            let name = path.file_name().unwrap_or_default();
            name.to_string_lossy().starts_with(NAME_PREFIX)
        });
        paths.iter().map(|path| Self::load(path)).collect()
    }

    fn load(path: &Path) -> Result<TrafficRecording> {
        let trace = files::read_recording(path)?;
        let timing: Timing = files::json(path)?;
        let scenario = trace.scenario();
        let sends = trace.steps.iter().map(|step| step.observed.acks.len());

        Ok(TrafficRecording {
            report: replay::report(&trace),
            sends: sends.max().unwrap_or(0),
            longest_ack: LongestAck::fit(timing.longest_ack_ms, &scenario),
            unfitted: Millis(longest_ack(&sim::run(&scenario))),
            trace,
        })
    }
}
