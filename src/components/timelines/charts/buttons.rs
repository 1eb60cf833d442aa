//! The buttons with which a reader breaks the brokers, beside their ribbons.

use std::sync::Arc;

use highwater_core::kafka::ids::BrokerId;
use highwater_diagram::charts::Charts;
use highwater_diagram::cluster::ClusterSnapshot;
use highwater_diagram::side::Side;
use highwater_i18n::say;
use highwater_lab::controls::{Button, Buttons};
use highwater_lab::session::Session;
use leptos::prelude::*;

use crate::browser::click;
use crate::i18n::use_text;
use crate::store::use_lab;

/// A group for each broker of run A, in the order of the ribbons.
#[component]
pub fn BrokerButtons(buttons: Buttons, charts: Memo<Arc<Charts>>) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let brokers = Memo::new(move |_| {
        let charts = charts.read();
        let ribbons = charts.tracks(Side::A).brokers.iter();
        let brokers = ribbons.filter_map(|ribbon| ribbon.broker.zip(ribbon.colour));
        brokers.collect::<Vec<_>>()
    });

    // A snapshot replays part of the run, and only a change of status changes a button.
    let status = Memo::new(move |_| {
        let result = lab.run.get();
        let events = result.run.events_before(lab.playhead.get());
        result.index().status_after_events(events as u32).clone()
    });
    let snapshot = Memo::new(move |_| {
        status.with(|_| ());
        let now = lab.playhead.get_untracked();
        lab.run.get().cluster_snapshot(now, true)
    });

    let group = move |(broker, colour): (BrokerId, usize)| {
        let name = say!(text, TimelineBroker, broker);
        let slot = |button| view! { <Slot button buttons broker snapshot /> };
        view! {
            <div role="group" aria-label=name.clone() style=format!("--slots:{}", buttons.slots().count())>
                <b class=format!("chart-broker rec-broker-{}", colour + 1)>{name.clone()}</b>
                {buttons.slots().map(slot).collect_view()}
            </div>
        }
    };
    view! { <For each=move || brokers.get() key=|broker| *broker children=group /> }
}

/// A fault's button, or its repair's. It keeps its place, its width and the focus while it does not
/// apply.
#[component]
fn Slot(
    button: Button,
    buttons: Buttons,
    broker: BrokerId,
    snapshot: Memo<ClusterSnapshot>,
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let control = Memo::new(move |_| buttons.control(button, text, &snapshot.read(), broker));
    // A step after the traffic would show nothing.
    let is_sending = lab.select(Session::is_sending);
    let is_off = move || control.read().is_none() || !is_sending.get();
    let [fault, repair] = button.labels(text);

    // A second Crash would be a Restart.
    let act = move |event| {
        if let Some(control) = control.get()
            && !is_off()
            && !click::is_second(&event)
        {
            lab.dispatch(control.command);
        }
    };
    let idle_label = fault.clone();
    view! {
        <button
            type="button"
            class="btn"
            aria-disabled=move || is_off().then_some("true")
            tabindex=move || is_off().then_some("-1")
            data-fault=fault
            data-repair=repair
            on:click=act
        >
            <span>{move || control.get().map_or_else(|| idle_label.clone(), |it| it.label)}</span>
        </button>
    }
}
