//! A challenge: goals, a limited set of controls, and hints.

mod controls;
mod state;

use highwater_i18n::say;
use highwater_lessons::content::Challenge;
use highwater_lessons::scene::cluster_parts;
use leptos::prelude::*;

use super::prose::{NextLinks, Prose, Title, inline};
use crate::components::cluster::ClusterView;
use crate::components::copy_button::CopyButton;
use crate::components::playback::Playback;
use crate::i18n::use_text;
use controls::Controls;
use state::Game;

#[component]
pub fn ChallengePage(challenge: Challenge) -> impl IntoView {
    let (text, game) = (use_text(), Game::new(challenge.clone()));
    provide_context(game.lab);
    let Challenge {
        entry,
        chapter,
        mut sections,
        goals,
        parts,
        next,
        ..
    } = challenge;
    let (heading, task) = sections.remove(0);
    let explanation = sections.pop().unwrap_or_default();
    let solved = Signal::derive(move || game.solved());
    let prompt = Signal::derive(move || {
        game.awaits_first_move()
            .then(|| say!(text, ChallengeYourTurn))
    });
    let error = move || {
        let error = game.errors.get().into_iter().next()?;
        let found: String = error.found.chars().take(40).collect();
        let message = say!(
            text,
            ChallengeBadLink,
            found = found,
            expected = error.expected
        );
        Some(view! { <p class="lesson-error" role="alert">{message}</p> })
    };
    view! {
        <main id="main" class="lesson challenge">
            {error}
            <Title chapter title=entry.title />
            <div class="lesson-step">
                <div class="lesson-column">
                    <div class="lesson-text">
                        <h2>{inline(&heading)}</h2>
                        <Prose html=task />
                        <p class="lesson-error challenge-needs-app">{say!(text, ChallengeNeedsApp)}</p>
                    </div>
                    <div class="question">
                        <Goals game labels=goals />
                        <Controls game />
                        <Show when=move || solved.get()><Explanation game section=explanation.clone() /></Show>
                    </div>
                    <Hints game hints=sections />
                    <div class="lesson-pager"><NextLinks links=next recommend=solved /></div>
                </div>
                <div class="lesson-figure">
                    <ClusterView parts=cluster_parts(&parts, &[]) />
                    <div class="lesson-live" inert=!cfg!(target_arch = "wasm32")><Playback note=prompt /></div>
                </div>
            </div>
        </main>
    }
}

#[component]
fn Goals(game: Game, labels: Vec<String>) -> impl IntoView {
    let (text, all) = (use_text(), labels.len());
    let goals = labels.iter().enumerate().map(|(index, label)| {
        let met = move || game.goals.read()[index];
        let state = move || {
            if met() {
                say!(text, ChallengeMet)
            } else {
                say!(text, ChallengeUnmet)
            }
        };
        view! {
            <li class:question-right=met>
                <span role="img" aria-label=state>{move || if met() { "✓" } else { "○" }}</span>
                {inline(label)}
            </li>
        }
    });
    let status = move || match game.goals.read().iter().filter(|met| **met).count() {
        n if n == all => say!(text, ChallengeSolved),
        n => say!(text, ChallengeProgress, n = n, all = all),
    };
    view! {
        <p class="strong" class:question-right=move || game.solved() role="status">{status}</p>
        <ul class="challenge-goals" aria-label=say!(text, ChallengeGoals)>{goals.collect_view()}</ul>
    }
}

#[component]
fn Explanation(game: Game, section: (String, String)) -> impl IntoView {
    let (heading, html) = section;
    view! {
        <div class="challenge-explanation">
            <h3>{inline(&heading)}</h3>
            <Prose html />
            <CopyButton content=Signal::derive(move || game.url()) label=say!(use_text(), ChallengeShare) />
        </div>
    }
}

/// Each hint contains the next one, and the last one offers the solution.
#[component]
fn Hints(game: Game, hints: Vec<(String, String)>) -> impl IntoView {
    let label = say!(use_text(), ChallengeShowSolution);
    let solution = view! { <button class="btn lesson-live" on:click=move |_| game.show_solution()>{label}</button> };
    let nested = hints.into_iter().rfold(solution.into_any(), |rest, (heading, html)| {
        view! { <details class="lesson-fold"><summary>{inline(&heading)}</summary><Prose html />{rest}</details> }.into_any()
    });
    view! { <div class="lesson-extras">{nested}</div> }
}
