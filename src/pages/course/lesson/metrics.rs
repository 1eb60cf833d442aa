//! Broker and controller metrics at the playhead, for lessons about monitoring.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::message::Node;
use highwater_diagram::cluster::labels;
use highwater_i18n::say;
use highwater_lessons::lanes::RUN_LETTERS;
use highwater_lessons::query;
use leptos::prelude::*;

use crate::i18n::use_text;
use crate::store::use_lab;

/// Shows each metric's value at the playhead, under its run. A metric is written as `NAME of BROKER_ID` or `NAME of controller`.
#[component]
pub fn MetricTiles(metrics: Vec<String>) -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let run_count = lab.peek(|session| session.runs().count());
    let tile = |side: usize, metric: &String| {
        let (name, owner) = metric.split_once(" of ").unwrap_or_default();
        let owner = owner
            .parse()
            .map_or(Node::Controller, |id| Node::Broker(BrokerId(id)));
        let query = format!("metric {metric}");
        // Show a dash if the metric has no value, as when its broker is down.
        let value = move || {
            query::eval::value(&lab.result(side == 1), lab.playhead.get(), &query)
                .map_or_else(|_| "–".to_owned(), |value| value.localized(text))
        };
        view! { <li><b>{value}</b><code>{name.to_owned()}</code><span>{labels::name(text, owner)}</span></li> }
    };
    let tiles_of_run = |side: usize| {
        let label = match run_count {
            1 => say!(text, LessonMetrics),
            _ => format!("{} · {}", RUN_LETTERS[side], say!(text, LessonMetrics)),
        };
        let tiles = metrics.iter().map(|metric| tile(side, metric));
        view! { <ul class="lesson-metrics" aria-label=label>{tiles.collect_view()}</ul> }
    };
    (!metrics.is_empty()).then(|| view! { <div class="lesson-sides">{(0..run_count).map(tiles_of_run).collect_view()}</div> })
}
