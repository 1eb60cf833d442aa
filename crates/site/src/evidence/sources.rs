//! One section for each source of test cases.

use std::collections::{BTreeMap, BTreeSet};

use highwater::i18n::use_text;
use highwater_evidence::claim::release_sort_key;
use highwater_evidence::history::Replay;
use highwater_evidence::measured::{TestResults, source};
use highwater_evidence::sources::{SearchCase, UnitCase, UserCase, address, classes};
use highwater_i18n::say;
use leptos::prelude::*;

use super::layout::{NumberCell, RecordingLink, Section, Table};

#[component]
fn CountRow(#[prop(into)] name: String, count: u64) -> impl IntoView {
    view! { <tr><th scope="row" class="mono">{name}</th><NumberCell value=count /></tr> }
}

#[component]
pub fn KafkaUnitTestsSection<'a>(cases: &'a [UnitCase]) -> impl IntoView + use<> {
    let text = use_text();
    let rows = classes(cases)
        .into_iter()
        .map(|(name, count)| view! { <CountRow name count=count as u64 /> })
        .collect_view();
    let columns = vec![say!(text, EvidenceClass)];
    let numbers = vec![say!(text, EvidenceCases)];

    view! {
        <Section id="unit-tests" title=say!(text, EvidenceUnit) about=say!(text, EvidenceUnitAbout)>
            <Table label=say!(text, EvidenceUnit) columns numbers>{rows}</Table>
        </Section>
    }
}

#[component]
pub fn RecordingsSection<'a>(replays: &'a [Replay]) -> impl IntoView + use<> {
    let text = use_text();
    let mut releases: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for Replay { trace, report, .. } in replays {
        releases
            .entry((release_sort_key(&trace.kafka), trace.kafka.clone()))
            .or_default()
            .push(view! {
                <tr>
                    <th scope="row">
                        <RecordingLink id=trace.id.clone() />
                        <span class="quiet" lang="en">{trace.title.clone()}</span>
                    </th>
                    <NumberCell value=report.compared() as u64 />
                    <NumberCell value={(report.compared() - report.differing()) as u64} />
                    <NumberCell value=report.omitted() as u64 />
                </tr>
            });
    }

    let groups = releases
        .into_iter()
        .rev()
        .map(|((_, release), rows)| {
            let label = say!(text, EvidenceOfVersion, version = release, n = rows.len());
            let numbers = vec![
                say!(text, EvidenceValues),
                say!(text, EvidencePassed),
                say!(text, EvidenceOmitted),
            ];
            view! {
                <details>
                    <summary>{label.clone()}</summary>
                    <Table label columns=vec![say!(text, EvidenceRecording)] numbers>{rows}</Table>
                </details>
            }
        })
        .collect_view();

    view! {
        <Section
            id="recordings"
            title=say!(text, EvidenceRecordings)
            about=say!(text, EvidenceRecordingsAbout)
        >
            {groups}
        </Section>
    }
}

#[component]
pub fn PublicIncidentsSection<'a>(cases: &'a [UserCase]) -> impl IntoView + use<> {
    let text = use_text();
    let (scripted, prose): (Vec<_>, Vec<_>) = cases.iter().partition(|case| case.sim.is_some());
    let groups = [
        (say!(text, EvidenceWithScript, n = scripted.len()), scripted),
        (say!(text, EvidenceWithoutScript, n = prose.len()), prose),
    ]
    .map(|(label, cases)| {
        let items = cases
            .into_iter()
            .map(|case| view! { <Incident case /> })
            .collect_view();
        view! { <details><summary>{label}</summary><ul lang="en">{items}</ul></details> }
    });

    view! {
        <Section
            id="incidents"
            title=say!(text, EvidenceUsers)
            about=say!(text, EvidenceUsersAbout)
        >
            {groups}
        </Section>
    }
}

#[component]
fn Incident<'a>(case: &'a UserCase) -> impl IntoView + use<> {
    let urls: BTreeSet<String> = case
        .sources
        .iter()
        .filter_map(|source| address(source))
        .collect();

    let text = use_text();
    let uncited = case.sources.is_empty().then(|| {
        view! {
            " "
            <span class="quiet" lang=text.locale().folder()>{say!(text, EvidenceNoSource)}</span>
        }
    });
    let links = urls.into_iter().map(|url| {
        let label = url
            .trim_start_matches("https://")
            .trim_start_matches("github.com/")
            .to_owned();
        view! { " " <a href=url>{label}</a> }
    });

    view! {
        <li>
            <code>{case.id.clone()}</code> " " {case.title.clone()} {links.collect_view()} {uncited}
        </li>
    }
}

#[component]
pub fn ExhaustiveSearchesSection<'a>(
    searches: &'a [SearchCase],
    measured: &'a TestResults,
) -> impl IntoView + use<> {
    let text = use_text();
    let rows = searches
        .iter()
        .map(|search| {
            // The length of the shortest counterexample that loses an acknowledged record, if any.
            let loss = search.expect.get("AckedDurable").copied().flatten();
            let verdict = match loss {
                Some(length) => say!(text, EvidenceCanLose, n = length),
                None => say!(text, EvidenceCannotLose),
            };
            let states = measured
                .suite(source::SEARCHES)
                .and_then(|results| results.figures.get(&search.id));
            view! {
                <tr>
                    <th scope="row">{search.settings.to_string()}</th>
                    <td>{search.fault_budget()}</td>
                    <td class:harmful=loss.is_some()>{verdict}</td>
                    <NumberCell value=states.copied().unwrap_or_default() />
                </tr>
            }
        })
        .collect_view();

    let columns = vec![
        say!(text, EvidenceSettings),
        say!(text, EvidenceFaults),
        say!(text, EvidenceVerdict),
    ];
    view! {
        <Section
            id="searches"
            title=say!(text, EvidenceSearches)
            about=say!(text, EvidenceSearchesAbout)
        >
            <Table
                label=say!(text, EvidenceSearches)
                columns
                numbers=vec![say!(text, EvidenceStates)]
            >
                {rows}
            </Table>
        </Section>
    }
}

#[component]
pub fn RandomRunsSection<'a>(measured: &'a TestResults) -> impl IntoView + use<> {
    let text = use_text();
    let rows = measured
        .suite(source::RANDOM)
        .into_iter()
        .flat_map(|results| results.figures.clone())
        // Every other figure counts the violations of a property.
        .filter(|(name, _)| name != "events")
        .map(|(name, count)| view! { <CountRow name count /> })
        .collect_view();
    let columns = vec![say!(text, EvidenceProperty)];
    let numbers = vec![say!(text, EvidenceViolations)];

    view! {
        <Section
            id="random-runs"
            title=say!(text, EvidenceRandom)
            about=say!(text, EvidenceRandomAbout)
        >
            <Table label=say!(text, EvidenceRandom) columns numbers>{rows}</Table>
        </Section>
    }
}
