//! The sections of a report.

use std::sync::Arc;

use highwater_i18n::say;
use highwater_import::{Edit, ImportReport, ImportSummary, Profile, text as words};
use highwater_lab::link::query::encode;
use leptos::prelude::*;

use super::answer::ResultExplanation;
use super::brokers::BrokerOutageTable;
use super::paged::Paged;
use super::partitions::{PartitionGroups, WorstPartitions};
use crate::i18n::use_text;
use crate::route::Route;

#[component]
pub fn Findings(report: Arc<ImportReport>, on_answer: Callback<Edit>) -> impl IntoView {
    let has_problems = words::warnings(&report, &report.assessment)
        .next()
        .is_some();
    let has_partitions = report.has_partitions();
    // For an input without partitions, the report makes up example partitions. They are worth
    // listing only if their logs come from the user's leader epoch checkpoint file.
    let lists_partitions = has_partitions || report.epochs.is_some();

    let ImportSummary { causes, examples } = ImportSummary::new(&report, None);
    let report = StoredValue::new(report);
    view! {
        <ResultExplanation report=report.get_value() causes on_answer />
        <WorstPartitions report indexes=examples />
        {has_problems.then(|| view! { <InputWarningList report /> })}
        {has_partitions.then(|| view! { <BrokerOutageTable report /> })}
        {lists_partitions.then(|| view! { <PartitionGroups report /> })}
        <WhatIfLinks report />
    }
}

#[component]
fn InputWarningList(report: StoredValue<Arc<ImportReport>>) -> impl IntoView {
    let text = use_text();
    let report = report.get_value();
    let warnings: Vec<_> = words::warnings(&report, &report.assessment)
        .cloned()
        .collect();
    let total = warnings.len();
    let item = move |index: usize| {
        let (at, problem) = &warnings[index];
        view! {
            <li>
                <strong>{words::format_location(text, &report, *at)}</strong>
                ": "
                {words::problem(text, problem)}
            </li>
        }
    };

    view! {
        <div class="import-problems">
            <h2>{say!(text, ImportWarnings)}</h2>
            <Paged total first=3 item />
        </div>
    }
}

/// Lists the groups of topics with equal settings, with links that open those settings on the "What
/// if?" page.
#[component]
fn WhatIfLinks(report: StoredValue<Arc<ImportReport>>) -> impl IntoView {
    let text = use_text();
    // The riskiest settings come first: unclean leader election, then the lowest effective
    // `min.insync.replicas`.
    let mut profiles = report.get_value().profiles.clone();
    profiles.sort_by_cached_key(|profile| {
        let is_clean = profile.query.value("unclean.leader.election.enable") == "false";
        (is_clean, profile.replicas.min(profile.min_isr as usize))
    });

    let total = profiles.len();
    let item = move |index: usize| view! { <TopicSettingsLink profile=profiles[index].clone() /> };
    if total == 0 {
        return None;
    }
    Some(view! {
        <h2>{say!(text, CheckerTitle)}</h2>
        <p class="quiet">{say!(text, ImportWhatIfHint)}</p>
        <div class="import-profiles"><Paged total first=10 item /></div>
    })
}

#[component]
fn TopicSettingsLink(profile: Profile) -> impl IntoView {
    let text = use_text();
    let topics = words::some_names(text, profile.topics.iter().cloned());
    let settings = words::describe_profile(text, &profile);

    let link = match profile.what_if_query() {
        Some(query) => {
            let mut href = Route::Import.href(&Route::Checker, text.locale());
            for (index, (name, value)) in query.pairs().enumerate() {
                href.push(if index == 0 { '?' } else { '&' });
                encode(&mut href, &format!("{name}={value}"));
            }
            // The link opens a new tab, so that the report stays open.
            view! { <a href=href target="_blank">{settings}</a> }.into_any()
        }
        None => text
            .sentences([format!("{settings}."), words::why_unchecked(text, &profile)])
            .into_any(),
    };

    let assumption = profile
        .assumes_elr
        .then(|| view! { <div class="quiet">{say!(text, LossChecksAssumesElr)}</div> });
    view! { <li><strong>{topics}</strong>" "{link}{assumption}</li> }
}
