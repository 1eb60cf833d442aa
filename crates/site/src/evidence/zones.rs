//! The evidence page's zone section. It compares the time from a zone's failure to the next ack on
//! Kafka and in the model.

use highwater::i18n::use_text;
use highwater_core::kafka::ids::Millis;
use highwater_evidence::history::Replay;
use highwater_evidence::zone::ZoneFailure;
use highwater_i18n::impact::duration;
use highwater_i18n::say;
use leptos::prelude::*;

use super::layout::{RecordingLink, Section, Table};

#[component]
pub fn ZoneFailuresSection<'a>(replays: &'a [Replay]) -> impl IntoView + use<> {
    let text = use_text();
    let time = |time: Option<Millis>| match time {
        Some(time) => duration(time),
        None => say!(text, EvidenceZonesNoAck),
    };

    let row = |failure: ZoneFailure| {
        let replica_counts: Vec<_> = failure.replicas.iter().map(usize::to_string).collect();
        let placement = replica_counts.join(" + ");
        let fault = if failure.is_unreachable {
            say!(text, EvidenceZonesUnreachable)
        } else {
            say!(text, EvidenceZonesCrash)
        };
        view! {
            <tr>
                <th scope="row">{placement}</th>
                <td>{fault}</td>
                <td><RecordingLink id=failure.id /></td>
                <td class="n">{time(failure.recorded)}</td>
                <td class="n">{time(failure.model)}</td>
            </tr>
        }
    };

    let rows = replays
        .iter()
        .filter_map(|replay| ZoneFailure::of(&replay.trace))
        .map(row)
        .collect_view();
    let columns = vec![
        say!(text, WhatIfZones),
        say!(text, WhatIfFailure),
        say!(text, EvidenceRecording),
    ];
    let numbers = vec!["Kafka".to_owned(), say!(text, AgainstModel)];

    view! {
        <Section id="zones" title=say!(text, EvidenceZones) about=say!(text, EvidenceZonesAbout)>
            <Table label=say!(text, EvidenceZones) columns numbers>{rows}</Table>
        </Section>
    }
}
