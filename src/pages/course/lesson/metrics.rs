//! Broker and controller metrics at the playhead, for lessons about monitoring.

use highwater_diagram::cluster::labels;
use highwater_diagram::side::Side;
use highwater_i18n::say;
use highwater_lessons::query::{Quantity, Query, eval};
use leptos::prelude::*;

use crate::i18n::use_text;
use crate::store::use_lab;

/// Shows each metric's value at the playhead, under its run.
#[component]
pub fn MetricTiles(metrics: Vec<Query>) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let run_count = lab.peek(|session| session.runs().count());

    let tile = |side: Side, query: &Query| {
        let Quantity::Metric(name, owner) = query.quantity().clone() else {
            return None;
        };
        let query = query.clone();
        // Show a dash if the metric has no value, as when its broker is down.
        let value = move || {
            eval::value(&lab.result(side), lab.playhead.get(), &query)
                .map_or_else(|_| "–".to_owned(), |value| value.localized(text))
        };
        Some(view! {
            <li><b>{value}</b><code>{name}</code><span>{labels::name(text, owner)}</span></li>
        })
    };

    let tiles_of_run = |side: Side| {
        let label = match run_count {
            1 => say!(text, LessonMetrics),
            _ => format!("{} · {}", side.letter(), say!(text, LessonMetrics)),
        };
        let tiles = metrics.iter().map(|metric| tile(side, metric));
        view! { <ul class="lesson-metrics" aria-label=label>{tiles.collect_view()}</ul> }
    };

    (!metrics.is_empty()).then(|| {
        view! {
            <div class="lesson-sides">{Side::of_runs(run_count).map(tiles_of_run).collect_view()}</div>
        }
    })
}
