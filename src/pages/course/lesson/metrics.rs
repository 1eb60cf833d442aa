//! Broker and controller metrics at the playhead, for lessons about monitoring.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::message::Node;
use highwater_diagram::cluster::labels;
use highwater_i18n::say;
use highwater_lab::session::RunResult;
use highwater_lessons::query;
use leptos::prelude::*;

use crate::i18n::use_text;
use crate::store::use_lab;

/// Shows each metric's value at the playhead. A metric is written as `NAME of BROKER_ID` or `NAME of controller`.
#[component]
pub fn MetricTiles(metrics: Vec<String>) -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let tile = |metric: &String| {
        let (name, owner) = metric.split_once(" of ").unwrap_or_default();
        let owner = owner
            .parse()
            .map_or(Node::Controller, |id| Node::Broker(BrokerId(id)));
        let query = format!("metric {metric}");
        let value = move || {
            // Show a dash if the metric has no value, as when its broker is down.
            let read = |result: &RunResult| {
                query::eval::value(result, lab.playhead.get(), &query)
                    .map_or_else(|_| "–".to_owned(), |value| value.localized(text))
            };
            match (read(&lab.run.get()), lab.run_b.get()) {
                (a, Some(b)) => format!("A {a} · B {}", read(&b.result)),
                (a, None) => a,
            }
        };
        view! { <li><b>{value}</b><code>{name.to_owned()}</code><span>{labels::name(text, owner)}</span></li> }
    };
    (!metrics.is_empty()).then(|| {
        view! { <ul class="lesson-metrics" aria-label=say!(text, LessonMetrics)>{metrics.iter().map(tile).collect_view()}</ul> }
    })
}
