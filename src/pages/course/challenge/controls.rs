//! The controls for the settings that a challenge lets the reader change, and the list of moves
//! made so far.

use highwater_i18n::say;
use highwater_i18n::warnings::{WarningSeverity, warnings};
use highwater_lab::toggle::{Toggle, value_label};
use highwater_lessons::challenge::Attempt;
use leptos::prelude::*;

use super::state::Game;
use crate::browser::{IS_IN_BROWSER, focus};
use crate::components::segmented::Segmented;
use crate::i18n::use_text;

#[component]
pub fn ChallengeSettings(game: Game) -> impl IntoView {
    let settings = game.challenge.read_value().rules.settings.clone();
    let is_empty = settings.is_empty();
    let settings = settings
        .into_iter()
        .map(|(name, values)| view! { <Setting game name values /> });

    let text = use_text();
    // The reader can combine values that Kafka rejects, such as idempotence without retries.
    let conflicts = move || {
        let mut all = warnings(text, &game.lab.run.get().run);
        all.retain(|warning| warning.severity == WarningSeverity::Warning);
        let lines = all
            .into_iter()
            .map(|warning| view! { <p class="lesson-error" role="alert">{warning.text}</p> });
        lines.collect_view()
    };

    view! {
        <fieldset class="challenge-settings" hidden=is_empty disabled=!IS_IN_BROWSER>
            {settings.collect_view()}
        </fieldset>
        {conflicts}
    }
}

#[component]
fn Setting(game: Game, name: String, values: Vec<String>) -> impl IntoView {
    let text = use_text();
    let authored_label = |key: &str| {
        let label = game.challenge.read_value().labels.get(key).cloned();
        label.map(|label| label.replace('`', ""))
    };
    let label = authored_label(&name)
        .or_else(|| Toggle::from_name(&name).map(|toggle| toggle.label(text)))
        .unwrap_or_else(|| name.clone());

    let options = values.into_iter().map(|value| {
        let label =
            authored_label(&format!("{name}={value}")).unwrap_or_else(|| value_label(text, &value));
        (value, label)
    });
    let options = Signal::stored(options.collect::<Vec<_>>());

    let name = StoredValue::new(name);
    let value = Signal::derive(move || {
        game.lab
            .run
            .read()
            .script
            .get(&name.read_value())
            .unwrap_or_default()
    });
    let on_change = Callback::new(move |value: String| {
        game.edit_attempt(|attempt| attempt.set(&name.read_value(), &value))
    });

    view! {
        <div>
            <span class="quiet">{label.clone()}</span><Segmented label options value on_change />
        </div>
    }
}

/// Lists the reader's moves in a challenge, with a move counter and the Undo, Reset and Skip
/// buttons.
#[component]
pub fn MoveHistory(game: Game) -> impl IntoView {
    let text = use_text();
    let rules = &game.challenge.read_value().rules;
    let max = rules.max_moves;
    let has_actions = !rules.actions.is_empty();

    let used = move || game.attempt.read().moves.len();
    let reset = move |_| game.edit_attempt(|attempt| *attempt = Attempt::default());
    let undo = move |_| game.edit_attempt(|attempt| drop(attempt.moves.pop()));
    let is_idle = move || {
        focus::keep_in(".lesson-buttons", &["button:not([hidden])"]);
        !game.is_playing_move.get()
    };

    view! {
        <fieldset class="lesson-buttons" disabled=!IS_IN_BROWSER>
            <span class="quiet" hidden=!has_actions>
                {move || say!(text, ChallengeActions, n = used(), max)}
            </span>
            <button
                class="btn plain"
                hidden=!has_actions
                aria-disabled=move || (used() == 0).to_string()
                on:click=undo
            >
                {say!(text, ChallengeUndo)}
            </button>
            <button class="btn plain" on:click=reset>{say!(text, LessonReset)}</button>
            <button
                class="btn plain"
                hidden=is_idle
                on:click=move |_| game.skip_playback()
            >
                {say!(text, QuestionSkip)}
            </button>
        </fieldset>
        <MoveList game />
    }
}

#[component]
fn MoveList(game: Game) -> impl IntoView {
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
