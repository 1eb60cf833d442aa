//! The settings and actions that a challenge allows.

use highwater_diagram::cluster::{COLUMNS, ClusterSnapshot};
use highwater_i18n::say;
use highwater_i18n::step::step_words;
use highwater_lessons::challenge::{Attempt, is_pointless, present};
use leptos::prelude::*;

use super::state::Game;
use crate::components::segmented::Segmented;
use crate::i18n::use_text;

#[component]
pub fn Controls(game: Game) -> impl IntoView {
    let rules = game.challenge.read_value().rules.clone();
    let settings = rules
        .settings
        .into_iter()
        .map(|(name, values)| view! { <Setting game name values /> });
    let reset = move |_| game.change(|attempt| *attempt = Attempt::default());
    let undo = move |_| game.change(|attempt| drop(attempt.moves.pop()));
    let (text, has_actions) = (use_text(), !rules.actions.is_empty());
    let no_moves = move || game.attempt.read().moves.is_empty().to_string();
    view! {
        <fieldset class="challenge-controls" disabled=!cfg!(target_arch = "wasm32")>
            <div class="challenge-settings">{settings.collect_view()}</div>
            {has_actions.then(|| view! { <Actions game /> })}
            <div class="lesson-buttons">
                <button class="btn plain" hidden=!has_actions aria-disabled=no_moves on:click=undo>
                    {say!(text, ChallengeUndo)}
                </button>
                <button class="btn plain" on:click=reset>{say!(text, LessonReset)}</button>
                <button class="btn plain" hidden=move || !game.watching.get() on:click=move |_| game.skip()>
                    {say!(text, QuestionSkip)}
                </button>
            </div>
        </fieldset>
    }
}

#[component]
fn Setting(game: Game, name: String, values: Vec<String>) -> impl IntoView {
    let name = StoredValue::new(name);
    let options = Signal::stored(
        values
            .into_iter()
            .map(|value| (value.clone(), value))
            .collect::<Vec<_>>(),
    );
    let value = Signal::derive(move || {
        game.lab
            .run
            .read()
            .script
            .get(&name.read_value())
            .unwrap_or_default()
    });
    let on_change = Callback::new(move |value: String| {
        game.change(|attempt| attempt.set(&name.read_value(), &value))
    });
    view! { <div><code>{name.get_value()}</code><Segmented label=name.get_value() options value on_change /></div> }
}

#[component]
fn Actions(game: Game) -> impl IntoView {
    let (text, rules) = (use_text(), game.challenge.read_value().rules.clone());
    let max = rules.max_moves;
    let used = move || game.attempt.read().moves.len();
    let cluster = Memo::new(move |_| {
        let result = game.lab.run.get();
        ClusterSnapshot::new(&result.run, present(&result), COLUMNS)
    });
    let buttons = rules.actions.iter().cloned().filter_map(|script| {
        let action = rules.action(&script)?;
        let disabled = Signal::derive({
            let action = action.clone();
            move || used() >= max || is_pointless(&action, &cluster.read())
        });
        let label = move || {
            let next = game.lab.run.read().verdict.records.len() as u64 + 1;
            step_words(text, &action, Some((next, next)))
        };
        let act = move |_| {
            if !disabled.get() {
                game.act(script.clone());
            }
        };
        // Not `disabled`: the button that was just pressed would lose the focus.
        Some(view! { <button class="btn" aria-disabled=move || disabled.get().to_string() on:click=act>{label}</button> })
    });
    view! {
        <p class="quiet">{move || say!(text, ChallengeActions, n = used(), max = max)}</p>
        <div class="lesson-buttons">{buttons.collect_view()}</div>
    }
}

#[component]
pub fn Moves(game: Game) -> impl IntoView {
    let text = use_text();
    let moves = move || {
        let steps = highwater_i18n::step::steps(text, &game.lab.run.read().run.scenario);
        let indices = game
            .challenge
            .read_value()
            .rules
            .move_steps(&game.attempt.read());
        indices
            .into_iter()
            .filter_map(|index| steps.get(index).cloned())
            .map(|step| view! { <li>{step}</li> })
            .collect_view()
    };
    view! { <ol class="challenge-moves" aria-label=say!(text, ChallengeMoves)>{moves}</ol> }
}
