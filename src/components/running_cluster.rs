//! A cluster under traffic that the reader of a post or a lesson can break. It only arranges the
//! lab's own components.

use highwater_diagram::part::Parts;
use highwater_i18n::warnings::WarningSeverity;
use highwater_i18n::{Key, say};
use highwater_lab::controls::{Buttons, Controls};
use highwater_lab::session::{Command, Session};
use highwater_lab::toggle::Toggle;
use leptos::html::Div;
use leptos::prelude::*;

use super::cluster::ClusterView;
use super::playback::{PLAY_ICON, Playback};
use super::run_warnings::RunWarnings;
use super::timelines::Timelines;
use super::toggles::Toggles;
use super::verdict::Verdict;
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
    /// The sentences that suggest what to try.
    #[prop(optional)]
    hints: &'static [Key],
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let node = NodeRef::<Div>::new();
    let is_on_screen = use_on_screen(node);
    let reset = move |_| lab.update(|session| *session = original.get_value());

    view! {
        <div class="running" node_ref=node>
            {(!toggles.is_empty()).then(|| view! { <Toggles which=toggles /> })}
            {has_answer.then(|| view! { <Verdict hints /> })}
            <div class="running-stage">
                <ClusterView controls=Controls::Only(buttons) parts=parts.with_rows_only() />
                <div class="running-bar">
                    <Playback is_suspended=Signal::derive(move || !is_on_screen.get()) />
                    <button type="button" class="btn" on:click=reset>
                        {say!(text, LessonReset)}
                    </button>
                </div>
                <div class="running-charts">
                    <RunWarnings only=WarningSeverity::Warning />
                    <Timelines panels=parts compact=true has_switch=false />
                    <LargePlayButton />
                </div>
            </div>
        </div>
    }
}

/// Covers the charts while they are empty. It repeats the playback bar's button, so keyboards and
/// screen readers skip it.
#[component]
fn LargePlayButton() -> impl IntoView {
    let lab = use_lab();
    let is_cued = lab.select(Session::is_cued);
    view! {
        <div
            class="btn main running-play"
            aria-hidden="true"
            hidden=move || !is_cued.get()
            on:click=move |_| lab.dispatch(Command::PlayPause)
        >
            <svg viewBox="0 0 14 14"><path d=PLAY_ICON /></svg>
            {say!(use_text(), PlayerPlay)}
        </div>
    }
}
