//! The What if table: what each failure does to data, writes and reads.

mod advice;
mod row;

use highwater_checker::SettingOverrides;
use highwater_checker::what_if::text::{self as words, RowText};
use highwater_checker::what_if::{self, Incident, WhatIfReport};
use highwater_core::scenario::Script;
use highwater_i18n::{Text, say};
use highwater_jobs::{Request, Update};
use leptos::prelude::*;

use self::advice::AdviceList;
use self::row::{AddZonesRow, FailureRow};
use super::job::{JobError, JobState, use_job};
use crate::i18n::use_text;
use crate::route::{Route, use_route};

/// Simulates each failure in a worker and shows the results. The effects on writes and reads appear
/// first, and each Data cell is filled in when its search for data loss ends.
#[component]
pub fn WhatIfTable(
    /// The cluster's settings, which must be valid. They may include `broker.rack`, `voters` and
    /// `client` (the client library).
    #[prop(into)]
    settings: Signal<SettingOverrides>,
    /// Receives the settings to change when the user applies a suggestion or adds zones.
    on_apply: Callback<SettingOverrides>,
) -> impl IntoView {
    let text = use_text();
    let cluster = Memo::new(move |_| what_if::cluster(&settings.read()).unwrap_or_default());
    let Simulation {
        job,
        report,
        row_texts,
        change,
    } = use_simulation(settings, cluster);

    let table = NodeRef::<leptos::html::Table>::new();
    let on_apply = Callback::new(move |change| {
        // Move the focus to the table, because applying the change removes the pressed button.
        if let Some(table) = table.get() {
            let _ = table.focus();
        }
        on_apply.run(change);
    });

    let headline = Memo::new(move |_| words::headline(text, &cluster.read(), &report.read()));
    let zones =
        Memo::new(move |_| words::describe_critical_zones(text, &cluster.read(), &report.read()));
    let warnings = move || {
        let warning = |words| view! { <p class="tool-error">{words}</p> };
        let warnings = words::warnings(text, &cluster.read());
        warnings.into_iter().map(warning).collect_view()
    };
    let caveats = Memo::new(move |_| {
        let cluster = cluster.read();
        let report = report.read();
        let mut all = words::caveats(text, &cluster, &row_texts.read(), &report.loss_report);
        all.insert(
            0,
            words::describe_defaults(text, &settings.read(), &cluster),
        );
        all
    });

    let headings = [
        say!(text, WhatIfFailure),
        say!(text, AnswerData),
        say!(text, AnswerWrites),
        say!(text, AnswerReads),
    ];
    let rows = move || listed_failures(&cluster.read());
    let row = move |listed| match listed {
        ListedFailure::Simulated(incident) => {
            let report = report.read_only();
            let row_texts = row_texts.read_only();
            view! { <FailureRow incident cluster report row_texts /> }.into_any()
        }
        ListedFailure::NeedsZones(incident) => {
            view! { <AddZonesRow incident cluster settings on_apply /> }.into_any()
        }
    };

    let has_durations =
        move || row_texts.read().len() == Incident::possible_in(&cluster.read()).len();
    let evidence = use_route().href(&Route::Evidence, text.locale()) + "#failover";

    view! {
        <div class="what-if" class:what-if-failed=job.failed data-durations=has_durations>
            <JobError job />
            <div role="status">
                <p class="what-if-headline">
                    <b>{say!(text, WhatIfCanItLose)}</b>" "<span>{move || headline.get()}</span>
                </p>
                {move || zones.get().map(|words| view! { <p class="what-if-headline">{words}</p> })}
                {move || change.get().map(|words| view! { <p>{words}</p> })}
                {warnings}
            </div>
            <table
                aria-label=say!(text, LossChecksLabel)
                aria-busy=move || job.running.get().to_string()
                tabindex="-1"
                node_ref=table
            >
                <thead>
                    <tr>{headings.map(|heading| view! { <th scope="col">{heading}</th> })}</tr>
                </thead>
                <For each=rows key=|row| *row children=row />
            </table>
            <AdviceList settings report=report.read_only() on_apply />
            {move || caveats.get().into_iter().map(|words| view! {
                <p class="quiet">{words}</p>
            }).collect_view()}
            <p class="quiet"><a href=evidence>{say!(text, WhatIfEvidence)}</a></p>
        </div>
    }
}

/// A row of the table.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum ListedFailure {
    Simulated(Incident),
    /// A zone failure in a cluster without racks. Its row offers to add zones.
    NeedsZones(Incident),
}

fn listed_failures(cluster: &Script) -> Vec<ListedFailure> {
    let possible = Incident::possible_in(cluster);
    let has_racks = !cluster.settings().broker_racks.is_empty();

    let mut listed = Vec::new();
    for incident in Incident::ALL {
        if possible.contains(&incident) {
            listed.push(ListedFailure::Simulated(incident));
        } else if incident.is_zone_failure() && !has_racks {
            listed.push(ListedFailure::NeedsZones(incident));
        }
    }
    listed
}

/// The worker's job, and its results so far.
struct Simulation {
    job: JobState,
    report: RwSignal<WhatIfReport>,
    row_texts: RwSignal<Vec<RowText>>,
    /// A sentence that compares the finished report with the previous one.
    change: RwSignal<Option<String>>,
}

/// Simulates the failures, and starts over whenever `settings` change.
fn use_simulation(settings: Signal<SettingOverrides>, cluster: Memo<Script>) -> Simulation {
    let text = use_text();
    let report = RwSignal::new(WhatIfReport::default());
    let row_texts = RwSignal::new(Vec::<RowText>::new());
    let last_finished = StoredValue::new(None::<(SettingOverrides, WhatIfReport)>);
    let change = RwSignal::new(None::<String>);

    let request = move || {
        report.set(WhatIfReport::default());
        row_texts.set(Vec::new());
        change.set(None);
        Some(Request::WhatIf(settings.get()))
    };
    let on_update = move |update| {
        let Update::WhatIf(update) = update else {
            return;
        };

        // Each update carries all rows so far, so only the new ones need their text.
        let known = report.read_untracked().rows.len();
        for row in update.rows.iter().skip(known) {
            let words = RowText::new(text, &cluster.read_untracked(), row);
            row_texts.write().extend(words);
        }

        if update.done {
            let finished = (settings.get_untracked(), (*update).clone());
            let last = last_finished.get_value();
            change.set(last.and_then(|last| describe_change_effects(text, &last, &finished)));
            last_finished.set_value(Some(finished));
        }
        report.set(*update);
    };

    Simulation {
        job: use_job(request, on_update),
        report,
        row_texts,
        change,
    }
}

/// Describes which settings differ between two finished reports, and how the results changed.
/// `None` if no setting differs or either query is invalid.
fn describe_change_effects(
    text: &Text,
    (old_query, old_report): &(SettingOverrides, WhatIfReport),
    (new_query, new_report): &(SettingOverrides, WhatIfReport),
) -> Option<String> {
    let [before, after] = [old_query, new_query].map(|query| what_if::cluster(query).ok());
    let either = old_query.with(new_query);
    let names = either.pairs().map(|(name, _)| name);
    words::describe_settings_change(
        text,
        names,
        [&before?, &after?],
        &what_if::effects(old_report, new_report),
    )
}
