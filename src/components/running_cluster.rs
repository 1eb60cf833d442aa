//! A cluster under traffic that the reader of a post or a lesson can break: a result, the toggles
//! and the timelines, with the buttons on the brokers. It only arranges the lab's own components.

mod answer;
mod logs;

use highwater_diagram::part::Parts;
use highwater_i18n::say;
use highwater_i18n::warnings::WarningSeverity;
use highwater_lab::controls::Buttons;
use highwater_lab::session::Session;
use highwater_lab::toggle::Toggle;
use leptos::html::Div;
use leptos::prelude::*;

use self::answer::RunningAnswer;
use self::logs::Logs;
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
    /// The timelines, and the details of the logs.
    parts: Parts,
    #[prop(default = true)] has_answer: bool,
    /// Whether the answer ends in what to try next.
    #[prop(optional)]
    has_hints: bool,
    /// Shows the logs even if the parent's height has no room for them.
    #[prop(optional)]
    has_logs: bool,
    /// The rest of the last line.
    children: Children,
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

    let has_acks = toggles.contains(&Toggle::Acks);
    let hint = lab.select(move |it| has_hints.then(|| it.hint(text, buttons, has_acks))?);
    let spare = RwSignal::new(0);
    let are_logs_open = RwSignal::new(false);

    view! {
        <div
            class="running"
            class:running-enlarged=move || is_open.get() || are_logs_open.get()
            node_ref=node
        >
            {has_answer.then(|| view! { <RunningAnswer hint is_open /> })}
            {(!toggles.is_empty()).then(|| view! { <Toggles which=toggles names_run=true /> })}
            <ChartsView panels=parts has_switch=true buttons spare />
            <CompactPlayback is_suspended=Signal::derive(move || !is_on_screen.get())>
                <button type="button" class="btn" on:click=reset>{say!(text, LessonReset)}</button>
            </CompactPlayback>
            <Logs parts has_logs spare is_open=are_logs_open is_frozen=is_open>{children()}</Logs>
            <RunWarnings only=WarningSeverity::Warning />
        </div>
    }
}
