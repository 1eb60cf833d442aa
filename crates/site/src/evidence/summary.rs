//! The totals, with comparisons against Kafka kept apart from the model's self-checks.

use highwater::i18n::use_text;
use highwater_evidence::measured::{SuiteResults, TestResults, source};
use highwater_i18n::say;
use leptos::prelude::*;

use super::layout::{NumberCell, Section, Table};

#[component]
pub fn TestTotals<'a>(
    measured: &'a TestResults,
    controller: &'a SuiteResults,
) -> impl IntoView + use<> {
    let text = use_text();
    // A suite that compares with Kafka also has columns for the releases and the value counts.
    let row = |results: Option<&SuiteResults>, label: String, against_kafka: bool| {
        results.map(|results| {
            view! {
                <tr>
                    <th scope="row">{label}</th>
                    {against_kafka.then(|| view! { <td>{results.kafka.join(", ")}</td> })}
                    <NumberCell value=results.count - results.skipped />
                    <NumberCell value=results.passed />
                    {against_kafka.then(|| view! { <NumberCell value=results.values /> })}
                    {against_kafka.then(|| view! {
                        <NumberCell value=results.not_compared.values().sum() />
                    })}
                </tr>
            }
        })
    };

    let external = [
        row(
            measured.suite(source::RECORDINGS),
            say!(text, EvidenceRecordings),
            true,
        ),
        row(
            measured.suite(source::OPERATOR),
            say!(text, EvidenceOperator),
            true,
        ),
        row(Some(controller), say!(text, EvidenceController), true),
        row(
            measured.suite(source::UNIT_CASES),
            say!(text, EvidenceUnit),
            true,
        ),
        row(
            measured.suite(source::USER_CASES),
            say!(text, EvidenceUsers),
            true,
        ),
    ];
    let internal = [
        row(
            measured.suite(source::SEARCHES),
            say!(text, EvidenceSearches),
            false,
        ),
        row(
            measured.suite(source::RANDOM),
            say!(text, EvidenceRandom),
            false,
        ),
        row(
            measured.suite(source::WASM),
            say!(text, EvidenceWasm),
            false,
        ),
    ];

    let commit: String = measured.commit.chars().take(12).collect();
    view! {
        <Section
            id="kafka"
            title=say!(text, EvidenceExternal)
            about=say!(text, EvidenceExternalAbout)
        >
            <Table
                label=say!(text, EvidenceExternal)
                columns=vec![say!(text, EvidenceSource), "Kafka".to_owned()]
                numbers=vec![say!(text, EvidenceCases), say!(text, EvidencePassed), say!(text, EvidenceValues), say!(text, EvidenceOmitted)]
            >
                {external}
            </Table>
        </Section>
        <Section
            id="consistency"
            title=say!(text, EvidenceInternal)
            about=say!(text, EvidenceInternalAbout)
        >
            <Table
                label=say!(text, EvidenceInternal)
                columns=vec![say!(text, EvidenceSource)]
                numbers=vec![say!(text, EvidenceCases), say!(text, EvidencePassed)]
            >
                {internal}
            </Table>
        </Section>
        <p class="quiet">
            {say!(text, EvidenceCommit, commit)}" "
            <a href="../checked.json">{say!(text, EvidenceData)}</a>
        </p>
    }
}

#[component]
pub fn Limits() -> impl IntoView {
    let text = use_text();
    view! {
        <h2 id="limits">{say!(text, EvidenceLimits)}</h2>
        <ul>
            <li>{say!(text, EvidenceLimitScope)}</li>
            <li>{say!(text, EvidenceLimitQuorum)}</li>
            <li>{say!(text, EvidenceLimitStorage)}</li>
            <li>{say!(text, EvidenceLimitTiming)}</li>
        </ul>
    }
}
