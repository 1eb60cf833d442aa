//! Reads Kafka tool output and config files, and simulates what a failure would do to that cluster.
//!
//! [`import`] has three stages: `read` extracts partitions and settings from the text, `config` applies precedence,
//! edits and Kafka's defaults, and `analysis` runs the simulator once per partition shape. Only topic names, numbers and
//! the settings listed in `keys` survive the first stage, so hosts and passwords cannot reach a report.

mod analysis;
mod config;
mod detect;
pub mod json;
mod keys;
mod partition;
mod read;
mod reading;
mod report;
pub mod samples;
mod scenario;
mod simulator;
mod source;
pub mod text;

pub use analysis::stop_together;
pub use config::{Edit, Origin, SettingRow, Target};
pub use detect::looks_like_kafka_text;
pub use partition::Partition;
pub use reading::{Format, Location, Problem};
pub use report::{BrokerReport, Effect, Finding, Impact, Profile, Report, Status};
pub use scenario::Outage;
pub use source::{ImportError, MAX_BYTES, Source};

/// Reads the sources as one cluster, applies the edits and simulates failures. Edits must pass [`Edit::validate`].
pub fn import(sources: &[Source], edits: &[Edit]) -> Result<Report, ImportError> {
    if sources
        .iter()
        .map(|source| source.text.len())
        .sum::<usize>()
        > MAX_BYTES
    {
        return Err(ImportError::TooLarge);
    }
    let reading = read::read(sources.iter().map(|source| &*source.text));
    if reading.formats.is_empty() {
        let first = reading.problems.into_iter().next();
        return Err(first.map_or(ImportError::Unrecognized, |(at, problem)| {
            ImportError::Invalid(sources[at.source].name.clone(), at, problem)
        }));
    }
    let names = sources.iter().map(|source| source.name.clone()).collect();
    Ok(analysis::analyze(reading, names, edits))
}
