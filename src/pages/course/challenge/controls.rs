//! The settings and actions that a challenge allows.

use highwater_core::scenario::names;
use highwater_i18n::say;
use highwater_i18n::step::step_words;
use highwater_lessons::challenge::Attempt;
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
            </div>
            <Moves game />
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
        names::get(&game.lab.settings.read(), &name.read_value()).unwrap_or_default()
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
    let buttons = rules.actions.iter().cloned().filter_map(|script| {
        let action = rules.action(&script)?;
        let label = move || {
            let next = game.lab.run.read().verdict.records.len() as u64 + 1;
            step_words(text, &action, Some((next, next)))
        };
        let exhausted = move || used() >= max;
        Some(view! { <button class="btn" disabled=exhausted on:click=move |_| game.act(script.clone())>{label}</button> })
    });
    view! {
        <p class="quiet">{move || say!(text, ChallengeActions, n = used(), max = max)}</p>
        <div class="lesson-buttons">{buttons.collect_view()}</div>
    }
}

#[component]
fn Moves(game: Game) -> impl IntoView {
    let text = use_text();
    let moves = move || {
        let steps = highwater_i18n::step::steps(text, &game.lab.run.read().run.scenario);
        let stride = 1 + game.challenge.read_value().rules.after_move.len();
        let setup = steps
            .len()
            .saturating_sub(stride * game.attempt.read().moves.len());
        steps
            .into_iter()
            .skip(setup)
            .step_by(stride)
            .map(|step| view! { <li>{step}</li> })
            .collect_view()
    };
    view! { <ol class="challenge-moves" aria-label=say!(text, ChallengeMoves)>{moves}</ol> }
}
