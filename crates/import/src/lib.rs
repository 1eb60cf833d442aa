//! Reads Kafka tool output and config files, and simulates what a failure would do to that cluster.
//!
//! [`import`] has four stages: `read` extracts partitions and settings from the text, `config`
//! applies precedence, edits and defaults, `analysis` runs the simulator once per partition shape,
//! and `assessment` gives the answer. Only topic and rack names, numbers and the settings listed in
//! `keys` survive the first stage, so hosts and passwords cannot reach a report.

mod analysis;
mod answer;
mod assessment;
mod auto_creation;
mod cluster;
mod config;
mod detect;
mod entry;
mod finding;
mod impacts;
pub mod json;
mod keys;
mod limit;
mod location;
mod log_directory;
mod node_values;
mod nodes;
mod parsed_input;
mod partition;
mod precedence;
mod problem;
mod profile;
mod quorum;
mod read;
mod report;
pub mod samples;
mod scenario;
mod setting;
mod simulator;
mod software;
mod source;
mod storage;
mod summary;
pub mod text;
mod transcript;
mod zone;
mod zookeeper;

pub use answer::{Assessment, ImportAnswer, QuorumTrigger, Reason};
pub use assessment::{ShutdownReport, assess_shutdown, assess_zone_shutdown};
pub use cluster::Cluster;
pub use detect::looks_like_kafka_text;
pub use finding::{OutageEffect, OutageImpact, PartitionHealth, Status};
pub use limit::InputLimit;
pub use location::Location;
pub use nodes::NodeTrouble;
pub use parsed_input::Format;
pub use partition::Partition;
pub use problem::{Problem, UncertainConfig, VolumeFault};
pub use profile::Profile;
pub use quorum::{Majority, Quorum};
pub use report::{AssessmentBasis, BrokerReport, ImportReport};
pub use scenario::Outage;
pub use setting::{Edit, Origin, SettingRow, Target};
pub use source::{ImportError, MAX_BYTES, Source};
pub use summary::{CommonCause, ImportSummary};
pub use zone::ZoneLoss;

/// Reads the sources as one cluster, applies the edits and simulates failures. Edits must pass
/// [`Edit::validate`].
pub fn import(sources: &[Source], edits: &[Edit]) -> Result<ImportReport, ImportError> {
    import_ignoring(sources, edits, &[])
}

/// Like [`import`], without the topics that match a pattern. `*` matches any text and `?` one
/// character.
pub fn import_ignoring(
    sources: &[Source],
    edits: &[Edit],
    patterns: &[String],
) -> Result<ImportReport, ImportError> {
    let size: usize = sources.iter().map(|source| source.text.len()).sum();
    if size > MAX_BYTES {
        return Err(ImportError::TooLarge);
    }

    let parsed = read::read(sources).map_err(ImportError::Exceeds)?;
    if parsed.formats.is_empty() {
        let first = parsed
            .problems
            .into_iter()
            .find(|(_, problem)| *problem != Problem::NothingRead);
        return Err(first.map_or(ImportError::Unrecognized, |(at, problem)| {
            ImportError::Invalid(sources[at.source].name.clone(), at, problem)
        }));
    }

    let names = sources.iter().map(|source| source.name.clone()).collect();
    analysis::analyze(parsed, names, edits, patterns).map_err(ImportError::Exceeds)
}
