//! The goals of a challenge, and the report on the current attempt.

use highwater_i18n::{Text, say};
use highwater_lessons::challenge::Attempt;
use leptos::prelude::*;

use super::state::Game;
use crate::browser::scroll;
use crate::i18n::use_text;
use crate::pages::course::has_one_column;
use crate::pages::course::prose::inline;

/// The id of the line that says how the attempt stands.
pub const STATUS_ID: &str = "challenge-status";

#[component]
pub fn Goals(game: Game) -> impl IntoView {
    let text = use_text();
    let goals = move || {
        let challenge = game.challenge.read_value();
        let goals = challenge.goals.iter().zip(game.goals.get());
        let items = goals.map(|(label, shortfall)| {
            let (class, mark, state) = match shortfall {
                None => ("question-right", "✓", say!(text, ChallengeMet)),
                Some(shortfall) if shortfall.failed => {
                    ("question-wrong", "✕", say!(text, ChallengeFailed))
                }
                Some(_) => ("", "○", say!(text, ChallengeUnmet)),
            };
            view! {
                <li class=class><span role="img" aria-label=state>{mark}</span>{inline(label)}</li>
            }
        });
        items.collect_view()
    };

    view! {
        <div class="challenge-goals">
            <p class="strong">{say!(text, ChallengeGoals)}</p>
            <ul aria-label=say!(text, ChallengeGoals)>{goals}</ul>
        </div>
    }
}

/// Shows how many goals are met and why the others are not, followed by `children`.
#[component]
pub fn AttemptReport(game: Game, children: Children) -> impl IntoView {
    let text = use_text();
    let element = NodeRef::new();

    let status = move || {
        let goals = game.goals.get();
        // A goal without a shortfall is met.
        match goals.iter().filter(|goal| goal.is_none()).count() {
            _ if game.is_playing_move.get() => say!(text, QuestionPlaying),
            n if n == goals.len() && game.counts() => say!(text, ChallengeSolved),
            n if n == goals.len() => say!(text, ChallengeShown),
            n if game.was_solved.get() && game.is_done() => {
                say!(text, ChallengeChanged, n = n, all = goals.len())
            }
            n => say!(text, ChallengeProgress, n = n, all = goals.len()),
        }
    };
    // A winning move is saved before it has played.
    let is_solved_earlier =
        move || game.is_done() && !game.was_solved.get() && !game.is_playing_move.get();
    let reasons = move || unmet_goal_reasons(text, game);

    let out_of_moves = move || {
        (game.is_out_of_moves() && !game.is_playing_move.get() && !game.is_solved())
            .then(|| say!(text, ChallengeNoMoves))
    };

    // Scroll to the report after each change, but let playback end first, so that the reader can
    // watch the cluster.
    let is_idle = move || {
        game.attempt.track();
        !game.is_playing_move.get()
    };
    let reveal = move |is_idle: &bool, _: Option<&bool>, _| {
        // In one column, scrolling would take the controls and the cluster off the screen.
        if *is_idle && !has_one_column() {
            scroll::reveal(element);
        }
    };
    Effect::watch(is_idle, reveal, false);

    view! {
        <div class="challenge-report" node_ref=element>
            <p class="strong" id=STATUS_ID role="status" tabindex="-1">{status}</p>
            <Show when=is_solved_earlier>
                <p class="course-done">"✓ "{say!(text, ChallengeSolvedEarlier)}</p>
            </Show>
            <div aria-live="polite">{reasons}{out_of_moves}</div>
            {children()}
        </div>
    }
}

/// A paragraph for each unmet goal that is worth explaining now. Reactive.
fn unmet_goal_reasons(text: &Text, game: Game) -> impl IntoView + use<> {
    let challenge = game.challenge.read_value();
    let goals = game.goals.get();
    let has_failed_goal = goals.iter().flatten().any(|shortfall| shortfall.failed);
    let has_result = !game.is_playing_move.get()
        && (has_failed_goal || *game.attempt.read() != Attempt::default());

    // Explain only the goal whose moment the picture shows, if there is one.
    let pictured = game.decided.get().map(|(index, _)| index);
    let goals = challenge.goals.iter().zip(goals).enumerate();
    let goals = goals.filter(|(index, _)| pictured.is_none_or(|pictured| pictured == *index));

    let items = goals.filter_map(|(_, (label, shortfall))| {
        let shortfall = shortfall?;
        // Once a goal has failed, the open ones no longer matter.
        if !has_result || shortfall.failed != has_failed_goal {
            return None;
        }

        let goal = if game.was_solved.get() {
            say!(text, ChallengeGoalChanged, name = *label)
        } else if has_failed_goal {
            say!(text, ChallengeGoalFailed, name = *label)
        } else {
            say!(text, ChallengeGoalOpen, name = *label)
        };
        Some(view! {
            <p>
                <b class:question-wrong=has_failed_goal>{inline(&goal)}</b>" "
                {inline(&shortfall.reason)}
            </p>
        })
    });
    items.collect_view()
}
