//! Partitions grouped by health, worst first.

use std::sync::Arc;

use highwater_i18n::say;
use highwater_import::{ImportReport, Outage, Status, text as words};
use leptos::prelude::*;

use super::paged::{Disclosure, Paged};
use crate::components::script_link::ScriptLink;
use crate::i18n::use_text;

const MIN_PARTITIONS_FOR_FILTER: usize = 20;

/// `indexes` point into `report.findings`, worst partition first. The list takes the colour of the
/// worst status.
#[component]
pub fn WorstPartitions(
    report: StoredValue<Arc<ImportReport>>,
    indexes: Vec<usize>,
) -> impl IntoView {
    let worst = report.get_value().findings[*indexes.first()?].status;
    let row = |index| view! { <PartitionRow report=report.get_value() index /> };
    Some(view! {
        <div class="import-group" data-severity=status_severity(worst)>
            <ul class="import-list" aria-label=say!(use_text(), ImportWorstPartitions)>
                {indexes.into_iter().map(row).collect_view()}
            </ul>
        </div>
    })
}

fn status_severity(status: Status) -> &'static str {
    match status {
        Status::Offline | Status::BelowMinIsr => "bad",
        Status::Healthy => "good",
        _ => "warning",
    }
}

#[component]
pub fn PartitionGroups(report: StoredValue<Arc<ImportReport>>) -> impl IntoView {
    let text = use_text();
    let filter = RwSignal::new(String::new());
    let groups = Memo::new(move |_| {
        let report = report.get_value();
        let filter = filter.get();
        let mut groups = report.by_status();
        groups.retain_mut(|(_, indexes)| {
            indexes.retain(|index| {
                report.findings[*index]
                    .partition
                    .topic
                    .contains(filter.trim())
            });
            !indexes.is_empty()
        });
        groups
    });

    let search = (report.get_value().findings.len() >= MIN_PARTITIONS_FOR_FILTER).then(|| {
        let label = move || say!(text, ImportFilter);
        view! {
            <input
                class="field"
                type="search"
                aria-label=label
                placeholder=label
                bind:value=filter
            />
        }
    });

    let group = move |(status, indexes): (Status, Vec<usize>)| {
        // Expand only filter results and example partitions, because the summary already shows the
        // worst real partitions.
        let open = !filter.read_untracked().is_empty() || !report.get_value().has_partitions();
        view! { <StatusGroup report status indexes open /> }
    };

    view! {
        <h2>{say!(text, ImportPartitions)}</h2>
        <p class="quiet">{say!(text, ImportOpenHint)}</p>
        {search}
        <For
            each=move || groups.get()
            key=|(status, indexes)| (*status as u8, indexes.clone())
            children=group
        />
        <Show when=move || groups.read().is_empty()><p>{say!(text, ImportNoMatch)}</p></Show>
    }
}

#[component]
fn StatusGroup(
    report: StoredValue<Arc<ImportReport>>,
    status: Status,
    indexes: Vec<usize>,
    open: bool,
) -> impl IntoView {
    let (name, meaning) = words::status(use_text(), status);
    let total = indexes.len();
    let indexes = StoredValue::new(indexes);
    let summary = view! {
        <strong>{format!("{name} ({total})")}</strong> <span class="quiet">{meaning}</span>
    };
    let item = move |position: usize| {
        let index = indexes.read_value()[position];
        view! { <PartitionRow report=report.get_value() index /> }
    };

    view! {
        <div class="import-group" data-severity=status_severity(status)>
            <Disclosure open summary=summary.into_any()><Paged total first=5 item /></Disclosure>
        </div>
    }
}

#[component]
fn PartitionRow(report: Arc<ImportReport>, index: usize) -> impl IntoView {
    let text = use_text();
    let finding = &report.findings[index];
    let broker = finding.weakest.map(|(broker, _)| broker);
    let place = finding
        .at
        .map(|at| words::format_location(text, &report, at));
    let state = words::format_partition_state(&report, finding);
    let remarks = words::remarks(text, &report, finding);

    view! {
        <li>
            <PartitionLink report index outage=Outage::Crash broker />
            <code>{state}</code>
            <span class="quiet">{place}</span>
            {(!remarks.is_empty()).then(|| view! { <p class="quiet">{remarks}</p> })}
        </li>
    }
}

/// A partition's name. It opens the outage in the lab, unless the partition is beyond the model's
/// limits.
#[component]
pub fn PartitionLink(
    report: Arc<ImportReport>,
    /// The partition's index in `report.findings`.
    index: usize,
    outage: Outage,
    /// The broker that stops or crashes, if any.
    broker: Option<u32>,
) -> impl IntoView {
    let text = use_text();
    let finding = &report.findings[index];
    let name = finding.partition.name();
    let title = match (broker, outage) {
        (None, _) => name.clone(),
        (Some(broker), Outage::Stop) => say!(text, ImportStopTitle, name, broker),
        (Some(broker), Outage::Crash) => say!(text, ImportCrashTitle, name, broker),
    };

    match report.script(finding, outage, broker.as_slice()) {
        Some(script) => view! { <ScriptLink script title label=name /> }.into_any(),
        None => view! { <strong>{name}</strong> }.into_any(),
    }
}
