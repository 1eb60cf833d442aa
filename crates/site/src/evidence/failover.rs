//! The evidence page's failover section. It compares write and read outages on Kafka and in the
//! model when one of three nodes fails. Each node is both broker and controller.

use highwater::i18n::use_text;
use highwater_core::kafka::ids::Millis;
use highwater_evidence::failover::{
    ABSOLUTE_TOLERANCE, FailoverCase, FailoverRecording, KnownDifference, NodeFault,
    OutageDurations, TOLERANCE_PERCENT,
};
use highwater_i18n::impact::duration;
use highwater_i18n::{Text, say};
use leptos::prelude::*;

use super::layout::{Section, Table};

#[component]
pub fn FailoverSection<'a>(
    recording: &'a FailoverRecording,
    cases: &'a [FailoverCase],
) -> impl IntoView + use<> {
    let text = use_text();
    let rows = cases
        .chunk_by(|a, b| (a.fault, a.leader) == (b.fault, b.leader))
        .map(|cases| view! { <FaultRows cases /> })
        .collect_view();

    let times = || cases.iter().flat_map(|case| [&case.writes, &case.reads]);
    let about = say!(
        text,
        EvidenceFailoverAbout,
        version = recording.kafka,
        n = times().filter(|times| times.is_within_tolerance()).count(),
        all = times().count(),
        percent = TOLERANCE_PERCENT,
        time = duration(ABSOLUTE_TOLERANCE)
    );
    let method = say!(
        text,
        EvidenceFailoverMethod,
        min = recording.min_isr,
        time = duration(Millis(recording.send_interval)),
        cores = recording.cores,
        load = recording.load
    );

    let columns = vec![
        say!(text, WhatIfFailure),
        say!(text, EvidenceFailoverActive),
    ];
    let sources = ["Kafka".to_owned(), say!(text, AgainstModel)];
    let numbers = [say!(text, AnswerWrites), say!(text, AnswerReads)]
        .iter()
        .flat_map(|part| {
            sources
                .iter()
                .map(move |source| say!(text, AnswerLine, name = part, value = source))
        })
        .collect::<Vec<_>>();

    view! {
        <Section id="failover" title=say!(text, EvidenceFailover) about>
            <div class="evidence-times">
                <Table label=say!(text, EvidenceFailover) columns numbers>{rows}</Table>
            </div>
            <p class="quiet">
                {method} " " <a href="../failover.json">{say!(text, EvidenceData)}</a>
            </p>
        </Section>
    }
}

/// The table rows for one kind of failure. The rows differ in whether the failed node is the active
/// controller.
#[component]
fn FaultRows<'a>(cases: &'a [FailoverCase]) -> impl IntoView + use<> {
    let text = use_text();
    let row = |(index, case): (usize, &FailoverCase)| {
        let heading = (index == 0).then(|| {
            view! {
                <th scope="row" rowspan=cases.len() class="evidence-fault">
                    {failure_name(text, case)}
                    {measurement_note(text, case).map(|note| view! {
                        <span class="quiet">{note}</span>
                    })}
                </th>
            }
        });
        let active = if case.active {
            say!(text, EvidenceFailoverYes)
        } else {
            say!(text, EvidenceFailoverNo)
        };

        view! {
            <tr>
                {heading}
                <td>{active}</td>
                <OutageDurationCells times=&case.writes />
                <OutageDurationCells times=&case.reads />
            </tr>
        }
    };
    cases.iter().enumerate().map(row).collect_view()
}

#[component]
fn OutageDurationCells<'a>(times: &'a OutageDurations) -> impl IntoView + use<> {
    let ends = [times.kafka.first(), times.kafka.last()];
    let ends: Vec<_> = ends.into_iter().flatten().copied().map(duration).collect();
    let range = ends.join(" – ");
    view! {
        <td class="n">{duration(times.median())} " " <span class="quiet">{range}</span></td>
        <td class="n">{duration(times.model)}</td>
    }
}

fn failure_name(text: &Text, case: &FailoverCase) -> String {
    let node = if case.leader {
        say!(text, EvidenceFailoverLeader)
    } else {
        say!(text, EvidenceFailoverFollower)
    };
    match case.fault {
        NodeFault::Stop => say!(text, EvidenceFailoverStop, node),
        NodeFault::Kill => say!(text, EvidenceFailoverKill, node),
        NodeFault::Blackhole => say!(text, EvidenceFailoverBlackhole, node),
        NodeFault::Freeze => say!(text, EvidenceFailoverFreeze, node),
        NodeFault::PauseFetch => say!(text, EvidenceFailoverPauseFetch, node),
    }
}

/// Explains a known difference between Kafka and the model, or how the recorder approximates a
/// blackhole.
fn measurement_note(text: &Text, case: &FailoverCase) -> Option<String> {
    match case.difference {
        Some(KnownDifference::Handover) => Some(say!(text, EvidenceFailoverStopNote)),
        Some(KnownDifference::LagCheck { shortest, longest }) => {
            let (from, to) = (duration(shortest), duration(longest));
            Some(say!(text, EvidenceFailoverLagNote, from, to))
        }
        None => (case.fault == NodeFault::Blackhole).then(|| say!(text, EvidenceFailoverProxyNote)),
    }
}
