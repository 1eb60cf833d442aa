//! The sentences above the What if table: what loses a record, and what stops writes.

use std::collections::BTreeMap;

use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::Script;
use highwater_i18n::arg::either;
use highwater_i18n::{Text, say};
use highwater_summary::setting_names::{RACK, REPLICAS, REPLICATION_FACTOR};

use crate::failure::Failure;
use crate::search::Outcome;
use crate::what_if::{Incident, Interruption, WhatIfReport};
use crate::zones::brokers_without_rack;

/// Says which failure loses a record, and whether one broker can stop writes for as long as it is
/// down.
pub fn headline(text: &Text, cluster: &Script, report: &WhatIfReport) -> String {
    let loss = crate::text::headline(text, &report.loss_report);
    let stop = describe_critical_broker(text, cluster, report);
    text.sentences([loss].into_iter().chain(stop))
}

/// Says that one broker's crash stops writes until it returns. `None` if it does not, or if these
/// settings never acknowledge a write anyway.
fn describe_critical_broker(
    text: &Text,
    cluster: &Script,
    report: &WhatIfReport,
) -> Option<String> {
    let search = report.loss_report.search_report(Failure::OneCrash);
    let accepts_writes = *search.outcome.as_ref()? != Outcome::NothingAcknowledged;
    if !accepts_writes || report.row(Incident::Crash)?.problems.writes != Interruption::Endless {
        return None;
    }

    let settings = cluster.settings();
    let replicas_needed = match settings.acks {
        Acks::All => settings.min_insync_replicas as usize,
        _ => 1,
    };
    Some(if replicas_needed >= settings.replicas.len() {
        say!(text, WhatIfAnyBrokerStops)
    } else {
        say!(text, WhatIfOneBrokerStops)
    })
}

/// Names the zones whose loss stops writes, and says whether there is advice against that. `None`
/// if there are no such zones.
pub fn describe_critical_zones(
    text: &Text,
    cluster: &Script,
    report: &WhatIfReport,
) -> Option<String> {
    let zones = &report.row(Incident::Zone)?.critical_zones;
    if zones.is_empty() {
        return None;
    }

    let mut sentences = vec![say!(
        text,
        WhatIfZoneStops,
        zones = either(text, zones.clone())
    )];

    let advice = report.advice.iter().find(|advice| {
        advice.incident == Incident::Zone || advice.also_prevents_outage == Some(Incident::Zone)
    });
    if let Some(advice) = advice {
        let placement = [RACK, REPLICAS, REPLICATION_FACTOR];
        sentences.push(if placement.iter().any(|name| advice.change.has(name)) {
            say!(text, WhatIfZoneRemedySpread)
        } else {
            say!(text, WhatIfZoneRemedy)
        });
    } else if report.done && brokers_without_rack(cluster).is_empty() {
        sentences.push(say!(text, WhatIfZoneNoRemedy));
        sentences.extend(describe_crowded_voters(text, cluster));
    }
    Some(text.sentences(sentences))
}

/// Says where the voters must be, if the loss of one zone leaves them without a majority.
fn describe_crowded_voters(text: &Text, cluster: &Script) -> Option<String> {
    let placement = cluster.placement();
    let mut counts = BTreeMap::<&str, usize>::new();
    for voter in placement.voters() {
        *counts.entry(placement.zone_of_voter(voter)?).or_default() += 1;
    }

    let is_crowded = 2 * counts.values().max()? >= placement.voters().len();
    if !is_crowded {
        return None;
    }
    Some(match counts.len() {
        2 => say!(text, WhatIfVotersNeedThirdZone),
        _ => say!(text, WhatIfVotersNeedSpread),
    })
}
