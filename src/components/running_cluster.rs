//! A cluster under traffic that the reader of a post or a lesson can break. It only arranges the
//! lab's own components.

mod answer;

use highwater_diagram::part::Parts;
use highwater_diagram::view::Panel;
use highwater_i18n::say;
use highwater_i18n::warnings::WarningSeverity;
use highwater_lab::controls::{Buttons, Controls};
use highwater_lab::session::Session;
use highwater_lab::toggle::Toggle;
use leptos::html::Div;
use leptos::prelude::*;

use self::answer::RunningAnswer;
use super::cluster::ClusterView;
use super::playback::CompactPlayback;
use super::run_warnings::RunWarnings;
use super::timelines::charts::ChartsView;
use super::toggles::Toggles;
use crate::browser::observe::use_on_screen;
use crate::i18n::use_text;
use crate::store::use_lab;

/// Shows the [`Lab`](crate::store::Lab) in context, in the height that its parent gives it. Its
/// clock stops while it is off screen.
#[component]
pub fn RunningCluster(
    /// The session that Reset returns to, as [`Session::cue_running_cluster`] prepared it.
    original: StoredValue<Session>,
    buttons: Buttons,
    toggles: Vec<Toggle>,
    /// The charts, and the details of the brokers' cards.
    parts: Parts,
    /// Whether to show the tiles and the present cause.
    #[prop(default = true)]
    has_answer: bool,
    /// Whether to suggest a crash or a stall.
    #[prop(optional)]
    suggests_fault: bool,
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let node = NodeRef::<Div>::new();
    let is_on_screen = use_on_screen(node);

    // The answer closes when play begins or ends, so that its new text cannot move the page.
    let is_open = RwSignal::new(false);
    Effect::watch(
        move || lab.is_live.get(),
        move |_, _, _| is_open.set(false),
        false,
    );
    let reset = move |_| {
        is_open.set(false);
        lab.reset_to(original.get_value());
    };

    let charts = Panel::ALL.iter().filter(|it| parts.has(**it)).count();
    let runs = original.read_value().runs().count();
    let replicas = original.read_value().scenario().all_replicas().len();
    let counts = format!("--charts:{charts};--runs:{runs};--replicas:{replicas}");
    view! {
        <div class="running" style=counts node_ref=node>
            {(!toggles.is_empty()).then(|| view! { <Toggles which=toggles names_run=true /> })}
            {has_answer.then(|| view! { <RunningAnswer suggests_fault is_open /> })}
            <div class="running-stage">
                <ClusterView controls=Controls::Only(buttons) parts=parts.with_rows_only() />
                <CompactPlayback is_suspended=Signal::derive(move || !is_on_screen.get())>
                    <button type="button" class="btn" on:click=reset>
                        {say!(text, LessonReset)}
                    </button>
                </CompactPlayback>
                <ChartsView panels=parts has_switch=true />
            </div>
            <RunWarnings only=WarningSeverity::Warning />
        </div>
    }
}
