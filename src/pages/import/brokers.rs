//! The table of the effects of stopping or crashing each broker.

use std::sync::Arc;

use highwater_i18n::say;
use highwater_import::{
    BrokerReport, ImportReport, Majority, Outage, OutageEffect, OutageImpact, text as words,
};
use leptos::prelude::*;

use super::paged::{Disclosure, Paged, ShowMore};
use super::partitions::PartitionLink;
use crate::i18n::use_text;

const INITIAL_ROWS: usize = 9;

#[component]
pub fn BrokerOutageTable(report: StoredValue<Arc<ImportReport>>) -> impl IntoView {
    let text = use_text();
    let total = report.get_value().brokers.len();

    // One column is enough if a clean shutdown and a crash have the same effect for every broker.
    let all_outages_agree = report
        .get_value()
        .brokers
        .iter()
        .all(BrokerReport::is_shutdown_same_as_crash);
    let headings = if all_outages_agree {
        vec![say!(text, ImportIfDown)]
    } else {
        vec![say!(text, ImportIfStopped), say!(text, ImportIfCrashed)]
    };
    let headings = headings
        .into_iter()
        .map(|heading| view! { <th scope="col">{heading}</th> });

    let doubt = words::describe_doubt_about_outages(text, &report.get_value());
    let is_in_doubt = doubt.is_some();

    let shown = RwSignal::new(INITIAL_ROWS);
    let row = move |index: usize| {
        let broker = report.get_value().brokers[index].clone();
        let agree = broker.is_shutdown_same_as_crash();
        let BrokerReport {
            id,
            stop,
            crash,
            majority,
        } = broker;
        let cell = |outage, mut impacts: Vec<OutageImpact>| {
            // Harm to the partitions that were read is certain, but its absence proves nothing.
            impacts.retain(|impact| !is_in_doubt || severity(impact.effect).is_some());
            let unknown = impacts.is_empty().then(|| {
                view! { <p data-severity="warning">{say!(text, ImportAnswerUnknown)}</p> }
            });
            let list = |impact| view! { <ImpactList report broker=id outage impact /> };
            view! {
                {unknown}
                {impacts.into_iter().map(list).collect_view()}
                <QuorumImpact majority />
            }
        };
        view! {
            <tr>
                <th scope="row">{id}</th>
                {(!agree).then(|| view! { <td>{cell(Outage::Stop, stop)}</td> })}
                <td colspan=(agree && !all_outages_agree).then_some("2")>
                    {cell(Outage::Crash, crash)}
                </td>
            </tr>
        }
    };

    view! {
        <h2 id="import-brokers">{say!(text, ImportBrokers)}</h2>
        {doubt.map(|doubt| view! { <p class="quiet">{doubt}</p> })}
        <table class="import-brokers" aria-labelledby="import-brokers">
            <thead>
                <tr>
                    <th scope="col">{say!(text, ImportBroker)}</th>
                    {headings.collect_view()}
                </tr>
            </thead>
            <tbody>
                <For each=move || 0..shown.get().min(total) key=|index| *index children=row />
            </tbody>
        </table>
        <ShowMore shown total />
    }
}

/// Says that the controller quorum loses or may lose its majority, or that this was not checked.
#[component]
fn QuorumImpact(majority: Majority) -> impl IntoView {
    let effect = words::describe_majority_without_broker(use_text(), majority)?;
    let severity = match majority {
        Majority::Lost => Some("bad"),
        Majority::InDoubt => Some("warning"),
        Majority::Uncounted | Majority::Kept => None,
    };
    Some(view! { <p data-severity=severity>{effect}</p> })
}

/// `None` for a harmless effect.
fn severity(effect: OutageEffect) -> Option<&'static str> {
    match effect {
        OutageEffect::Unknown | OutageEffect::NotSimulated => Some("warning"),
        effect => effect.is_risk().then_some("bad"),
    }
}

#[component]
fn ImpactList(
    report: StoredValue<Arc<ImportReport>>,
    broker: u32,
    outage: Outage,
    impact: OutageImpact,
) -> impl IntoView {
    let total = impact.partitions.len();
    let indexes = StoredValue::new(impact.partitions);
    let severity = severity(impact.effect);
    let summary = words::describe_effect(use_text(), impact.effect, total).into_any();

    let item = move |position: usize| {
        let index = indexes.read_value()[position];
        view! {
            <li><PartitionLink report=report.get_value() index outage broker=Some(broker) /></li>
        }
    };
    view! {
        <div data-severity=severity>
            <Disclosure summary><Paged total first=10 item /></Disclosure>
        </div>
    }
}
