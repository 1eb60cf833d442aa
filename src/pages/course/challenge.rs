//! A challenge: goals, a limited set of controls, and hints.

mod actions;
mod controls;
mod goals;
mod state;

use highwater_i18n::say;
use highwater_lessons::content::Challenge;
use leptos::context::Provider;
use leptos::prelude::*;

use super::marks::cluster_extras;
use super::more::{MoreSection, PlaybackCaption};
use super::prose::{Fold, NextLink, Prose, Title, inline};
use crate::browser::focus;
use crate::components::cluster::{ClusterOverrides, ClusterView};
use crate::components::copy_button::CopyButton;
use crate::components::timelines::Timelines;
use crate::i18n::use_text;
use actions::{AllowedMove, MoveButtons};
use controls::{ChallengeSettings, MoveHistory};
use goals::{AttemptReport, Goals, STATUS_ID};
use state::Game;

/// An error message quotes at most this much of an invalid link.
const MAX_QUOTED_CHARS: usize = 40;

#[component]
pub fn ChallengePage(challenge: Challenge) -> impl IntoView {
    let text = use_text();
    let game = Game::new(challenge.clone());
    provide_context(game.lab);
    let Challenge {
        entry,
        chapter,
        mut sections,
        parts,
        marks,
        next,
        ..
    } = challenge;

    // The first section is the task, the last explains the solution, and the others are hints.
    let (heading, task) = sections.remove(0);
    let explanation = sections.pop().unwrap_or_default();

    let mut moves = AllowedMove::group_by_node(game, parts);
    let buttons_without_node = moves.remove(&None).map(|moves| {
        view! { <div class="lesson-buttons" tabindex="-1"><MoveButtons game moves /></div> }
    });
    let buttons = moves.into_iter().filter_map(|(node, moves)| {
        let buttons = move || view! { <MoveButtons game moves=moves.clone() /> };
        Some((node?, ViewFn::from(buttons)))
    });
    let overrides = ClusterOverrides {
        buttons: buttons.collect(),
        ..ClusterOverrides::default()
    };
    let is_asking = false;
    let extras = cluster_extras(marks, None, None, is_asking);

    let solved = game.was_solved;
    // The prompt replaces the playback caption: `None` keeps the caption, and "" blanks it.
    let prompt = Signal::derive(move || match game.decided.get() {
        Some((goal, moment)) if game.lab.playhead.get().at == moment.at => {
            let name = game.challenge.read_value().goals[goal].replace('`', "");
            Some(say!(text, ChallengeDecided, name = name))
        }
        _ if !game.is_at_end_of_move() => None,
        _ if solved.get() || game.has_failed() => Some(String::new()),
        _ => Some(say!(text, ChallengeYourTurn)),
    });

    let error = move || {
        let error = game.errors.get().into_iter().next()?;
        let found: String = error.found.chars().take(MAX_QUOTED_CHARS).collect();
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
                        <p class="lesson-error lesson-without-app">
                            {say!(text, ChallengeNeedsApp)}
                        </p>
                    </div>
                    <div class="question" class:challenge-solved=move || game.is_solved() && game.counts()>
                        <Goals game />
                        <AttemptReport game>
                            <Show when=move || solved.get()>
                                <Explanation game section=explanation.clone() />
                            </Show>
                        </AttemptReport>
                    </div>
                    <div class="challenge-hints" hidden=move || solved.get()>
                        <Hints game hints=sections />
                    </div>
                    <NextLink link=next recommend=solved />
                </div>
                <div class="lesson-column lesson-stage stage">
                    <ChallengeSettings game />
                    <div class="lesson-picture">
                        <Provider value=overrides><ClusterView parts extras /></Provider>
                        <PlaybackCaption note=prompt />
                    </div>
                    {buttons_without_node}
                    <MoveHistory game />
                    <MoreSection>
                        <Fold label=say!(text, LessonViewTimelines) needs_app=true>
                            <Timelines />
                        </Fold>
                    </MoreSection>
                </div>
            </div>
        </main>
    }
}

#[component]
fn Explanation(game: Game, section: (String, String)) -> impl IntoView {
    let (heading, html) = section;
    view! {
        <div class="challenge-explanation">
            <h3>{inline(&heading)}</h3>
            <Prose html />
            <Show when=move || game.is_solved()>
                <CopyButton
                    content=Signal::derive(move || game.url())
                    label=say!(use_text(), ChallengeShare)
                />
            </Show>
        </div>
    }
}

/// Renders the hints as nested `<details>`, so that they open in order. The innermost has the
/// button that shows the solution.
#[component]
fn Hints(game: Game, hints: Vec<(String, String)>) -> impl IntoView {
    let label = say!(use_text(), ChallengeShowSolution);
    let show = move |_| {
        game.show_solution();
        // The solution hides the hints, and this button with them.
        focus::without_scrolling(STATUS_ID);
    };
    let solution = view! { <button class="btn lesson-live" on:click=show>{label}</button> };
    hints
        .into_iter()
        .rfold(solution.into_any(), |rest, (heading, html)| {
            view! {
                <details class="lesson-fold">
                    <summary>{inline(&heading)}</summary><Prose html />{rest}
                </details>
            }
            .into_any()
        })
}
