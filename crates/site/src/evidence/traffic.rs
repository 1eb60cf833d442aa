//! The evidence page's traffic section. It compares the longest ack of a steady producer on Kafka
//! and in the model.

use highwater::i18n::use_text;
use highwater_core::kafka::ids::Millis;
use highwater_evidence::traffic::TrafficRecording;
use highwater_i18n::impact::duration;
use highwater_i18n::say;
use leptos::prelude::*;

use super::layout::{NumberCell, Section, Table};

#[component]
pub fn TrafficSection<'a>(recordings: &'a [TrafficRecording]) -> impl IntoView + use<> {
    let text = use_text();
    let rows = recordings
        .iter()
        .map(|recording| view! { <TrafficRow recording /> })
        .collect_view();

    let longest_ack = |source: String| {
        let name = say!(text, EvidenceTrafficLongest);
        say!(text, AnswerLine, name, value = source)
    };
    let columns = vec![say!(text, EvidenceRecording)];
    let numbers = vec![
        say!(text, EvidenceTrafficSends),
        say!(text, EvidenceValues),
        say!(text, EvidencePassed),
        longest_ack("Kafka".to_owned()),
        longest_ack(say!(text, AgainstModel)),
        longest_ack(say!(text, EvidenceTrafficFitted)),
    ];

    view! {
        <Section
            id="traffic"
            title=say!(text, EvidenceTraffic)
            about=say!(text, EvidenceTrafficAbout)
        >
            <Table label=say!(text, EvidenceTraffic) columns numbers>{rows}</Table>
        </Section>
    }
}

#[component]
fn TrafficRow<'a>(recording: &'a TrafficRecording) -> impl IntoView + use<> {
    let TrafficRecording { trace, report, .. } = recording;
    let name = format!("{} (Kafka {})", trace.id, trace.kafka);
    let title = trace.title.clone();
    let counts = [
        recording.sends,
        report.compared(),
        report.compared() - report.differing(),
    ];
    let times = [
        Millis(recording.longest_ack.kafka),
        recording.unfitted,
        Millis(recording.longest_ack.model),
    ];

    view! {
        <tr>
            <th scope="row">{name} " " <span class="quiet" lang="en">{title}</span></th>
            {counts.map(|count| view! { <NumberCell value=count as u64 /> }).collect_view()}
            {times.map(|time| view! { <td class="n">{duration(time)}</td> }).collect_view()}
        </tr>
    }
}
