//! The section of claims about Kafka's behaviour, each with the recordings that confirm it.

use highwater::i18n::use_text;
use highwater_evidence::claim::{ConfirmedClaim, record_names};
use highwater_evidence::facts::RecordingFacts;
use highwater_i18n::{Key, Text, say};
use leptos::prelude::*;

use super::layout::{RecordingLink, Section, Table};

#[component]
pub fn ClaimsSection<'a>(claims: &'a [ConfirmedClaim<'a>]) -> impl IntoView + use<> {
    let text = use_text();
    let claims = claims
        .iter()
        .map(|confirmed| view! { <ClaimWithRecordings confirmed /> })
        .collect_view();
    view! {
        <Section
            id="findings"
            title=say!(text, EvidenceFindings)
            about=say!(text, EvidenceFindingsAbout)
        >
            {claims}
        </Section>
    }
}

#[component]
fn ClaimWithRecordings<'a>(confirmed: &'a ConfirmedClaim<'a>) -> impl IntoView + use<> {
    let text = use_text();
    let title = text.fill(confirmed.claim.title, &[]);
    let rows = confirmed
        .recordings
        .iter()
        .map(|recording| {
            let trace = &recording.replay.trace;
            let (outcome, harmful) =
                describe_outcome(text, confirmed.claim.title, &recording.facts);
            view! {
                <tr>
                    <th scope="row">
                        {trace.kafka.clone()} {trace.settings.elr_enabled().then_some(" + ELR")}
                    </th>
                    <td class:harmful=harmful>{outcome}</td>
                    <td><RecordingLink id=trace.id.clone() /></td>
                </tr>
            }
        })
        .collect_view();

    let columns = vec![
        "Kafka".to_owned(),
        say!(text, EvidenceOutcome),
        say!(text, EvidenceRecording),
    ];
    view! {
        <h3 id=confirmed.claim.name>{title.clone()}</h3>
        <p>{confirmed.describe(text)}</p>
        <Table label=title columns>{rows}</Table>
    }
}

/// Returns a recording's text for the outcome column, and whether to highlight it because records
/// were lost or logs diverged. `claim` is the key of the claim's title.
fn describe_outcome(text: &Text, claim: Key, facts: &RecordingFacts) -> (String, bool) {
    match (claim, &facts.divergence, facts.refused_after_append.first()) {
        (Key::FindingDivergenceTitle, Some((offset, records)), _) => {
            let records: Vec<_> = records
                .values()
                .map(|record| format!("m{record}"))
                .collect();
            let records = records.join(" ≠ ");
            (say!(text, EvidenceDiverged, offset, records), true)
        }
        (Key::FindingDivergenceTitle, None, _) => (say!(text, EvidenceLogsAgree), false),
        (Key::FindingAfterAppendTitle, _, Some(refused)) => {
            let record = format!("m{}", refused.first);
            let error = refused.error;
            (say!(text, EvidenceStillInLog, record, error), false)
        }
        (Key::FindingMinIsrChangeTitle, ..) => (say!(text, EvidenceNoCandidate), false),
        _ if facts.lost.is_empty() => (say!(text, EvidenceKept), false),
        _ => (
            say!(text, EvidenceLost, records = record_names(&facts.lost)),
            true,
        ),
    }
}
