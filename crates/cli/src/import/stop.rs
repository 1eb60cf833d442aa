//! Parses the values of `--stop`, checks them against the input, and simulates stopping those
//! brokers.

use std::str::FromStr;

use highwater_i18n::Text;
use highwater_import::{ImportReport, ShutdownReport, text as words};

use crate::error::{Error, Result, reject};

/// One value of `--stop`: a broker's id, or `zone:NAME`.
#[derive(Clone)]
pub enum StopTarget {
    Broker(u32),
    Zone(String),
}

impl FromStr for StopTarget {
    type Err = Error;

    fn from_str(value: &str) -> Result<StopTarget> {
        match value.strip_prefix("zone:") {
            Some(name) if !name.is_empty() => Ok(StopTarget::Zone(name.to_owned())),
            _ => value
                .parse()
                .map(StopTarget::Broker)
                .map_err(|_| Error::expected("a broker id or zone:NAME")),
        }
    }
}

/// Simulates `--stop`, if it was given. An unknown id or zone is an error, so that a typo cannot
/// pass as safe to stop.
pub fn simulate(targets: &[StopTarget], report: &ImportReport) -> Result<Option<ShutdownReport>> {
    let mut brokers = Vec::new();
    let mut zones = Vec::new();
    for target in targets {
        match target {
            StopTarget::Broker(id) => brokers.push(*id),
            StopTarget::Zone(name) => zones.push(name.clone()),
        }
    }

    let first = brokers.first().map(u32::to_string);
    let Some(first) = first.or(zones.first().map(|name| format!("zone:{name}"))) else {
        return Ok(None);
    };
    // The input did have partitions if `--ignore-topic` removed them all.
    if !report.has_partitions() && report.ignored.is_empty() {
        return Err(Error::Input(format!(
            "--stop {first}: found no partitions, expected the output of `kafka-topics.sh --describe`"
        )));
    }

    let known = &report.cluster.nodes;
    let unknown_brokers = brokers
        .iter()
        .filter(|id| !known.contains(id))
        .map(|id| format!("--stop: found `{id}`, expected a broker in the input: {known:?}"));
    let unknown_zones = zones
        .iter()
        .filter_map(|name| unknown_zone_message(name, report));
    reject(unknown_brokers.chain(unknown_zones))?;

    Ok(Some(highwater_import::assess_zone_shutdown(
        report, &zones, &brokers,
    )))
}

fn unknown_zone_message(name: &str, report: &ImportReport) -> Option<String> {
    let mut known: Vec<_> = report.zones.iter().map(|zone| zone.name.as_str()).collect();
    known.sort_unstable();

    if known.is_empty() {
        let step = words::how_to_find_racks(&Text::english());
        Some(format!(
            "--stop zone:{name}: found no racks in the input. {step}"
        ))
    } else if known.contains(&name) {
        None
    } else {
        Some(format!(
            "--stop: found `zone:{name}`, expected a zone in the input: {}",
            known.join(", ")
        ))
    }
}
