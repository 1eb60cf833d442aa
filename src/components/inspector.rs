//! The cluster at the playhead: its internal state, or the output of Kafka's own tools.

mod operator;
mod state;

use std::time::Duration;

use highwater_core::sim::Instant;
use highwater_diagram::side::Side;
use highwater_i18n::say;
use leptos::prelude::*;

use super::segmented::{bool_switch, side_switch};
use crate::i18n::use_text;
use crate::store::{shared_memo, use_lab};
use operator::OperatorView;
use state::InternalState;

const REFRESH_INTERVAL: Duration = Duration::from_millis(100);

/// Shows run A or B at the playhead: either the nodes' internal state, or what an operator's tools
/// would report.
#[component]
pub fn Inspector() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let shows_operator = RwSignal::new(false);
    let side = RwSignal::new(Side::A);
    let instant = use_throttled_playhead();
    let result = shared_memo(move || lab.result(side.get()));
    let views = [say!(text, InspectorState), say!(text, InspectorOperator)];

    view! {
        <div class="inspector">
            <div class="inspector-tools">
                {bool_switch(say!(text, InspectorView), views, shows_operator)}
                <Show when=move || lab.run_b.read().is_some()>
                    {side_switch(say!(text, InspectorRun), side)}
                </Show>
                <h2>{move || say!(text, InspectorAt, at = instant.get().at)}</h2>
            </div>
            <Show
                when=move || shows_operator.get()
                fallback=move || view! { <InternalState result instant /> }
            >
                <OperatorView result instant />
            </Show>
        </div>
    }
}

/// Returns a copy of the playhead that updates at most once every [`REFRESH_INTERVAL`]. Rebuilding
/// a long run's state and logs on every frame is too slow.
fn use_throttled_playhead() -> ReadSignal<Instant> {
    let playhead = use_lab().playhead;
    let (instant, set_instant) = signal(playhead.get_untracked());
    let scheduled = StoredValue::new(false);

    let refresh = move || {
        if !scheduled.is_disposed() {
            scheduled.set_value(false);
            set_instant.set(playhead.get_untracked());
        }
    };
    Effect::new(move || {
        if playhead.get() != instant.get_untracked() && !scheduled.get_value() {
            scheduled.set_value(true);
            set_timeout(refresh, REFRESH_INTERVAL);
        }
    });

    instant
}
