//! The front page: a puzzle in which the reader changes four settings to prevent the loss of a
//! record.

use highwater_diagram::part::{FigurePart, Parts};
use highwater_i18n::answer::Part;
use highwater_i18n::{Locale, say};
use highwater_lab::puzzle::{Puzzle, PuzzleState};
use highwater_lab::session::Session;
use highwater_lab::session::playback::Progress;
use leptos::prelude::*;

use super::notices::Notices;
use crate::browser::{focus, scroll};
use crate::components::cluster::ClusterView;
use crate::components::playback::{PLAY_BUTTON_ID, PLAY_ICON, Playback};
use crate::components::timelines::Timelines;
use crate::components::toggles::Toggles;
use crate::components::verdict::AnswerTile;
use crate::i18n::use_text;
use crate::route::Route;
use crate::store::use_lab;

/// Hidden on the front page, whose puzzle needs neither log end offsets nor leader epochs.
const HIDDEN_FIGURE_PARTS: [FigurePart; 2] = [FigurePart::Leo, FigurePart::Epochs];

#[component]
pub fn FrontPage() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let is_finished = lab.select(|session| session.progress() == Progress::Finished);
    let revision = lab.select(Session::revision);

    // Remember which revision was played, so that the cluster view stays after playback ends, until
    // the next edit or undo.
    let watched_revision = Memo::new(move |watched: Option<&Option<u64>>| {
        let now = Some(revision.get());
        if !is_finished.get() || watched == Some(&now) {
            now
        } else {
            None
        }
    });
    let is_watching = Memo::new(move |_| watched_revision.get().is_some());
    let has_watched = Signal::derive(move || is_watching.get() && is_finished.get());

    let play = move |_| {
        lab.play_from_start();
        request_animation_frame(|| focus::without_scrolling(PLAY_BUTTON_ID));
        scroll::reveal_unless_passed(".front-side");
    };

    view! {
        <main id="main" class="front" class:front-watching=is_watching tabindex="-1">
            <header class="front-title">
                <h1>{say!(text, FrontQuestion)}</h1>
                <p>{say!(text, FrontAbout)}</p>
            </header>
            <p class="front-setup">{say!(text, FrontSetup)}</p>
            <div class="front-controls">
                <Toggles in_full=true />
                <button type="button" class="btn main" on:click=play>
                    <svg viewBox="0 0 14 14" aria-hidden="true"><path d=PLAY_ICON /></svg>
                    {say!(text, FrontPlay)}
                </button>
            </div>
            <Notices />
            <PuzzleStatus has_watched />
            <div class="front-stage">
                <div class="front-side">
                    <Show when=move || is_watching.get() fallback=FrontAnswerTiles>
                        <ClusterView parts=Parts::ALL.without(HIDDEN_FIGURE_PARTS) />
                    </Show>
                </div>
                <Timelines has_switch=false />
                <NextPageLinks />
            </div>
            <Show when=move || is_watching.get()>
                <div class="lab-playback"><Playback space_key=true /></div>
            </Show>
        </main>
    }
}

/// Shows the run's outcome for data, writes and reads. The cause is left out, because it would give
/// away the puzzle.
#[component]
fn FrontAnswerTiles() -> impl IntoView {
    let tiles = [Part::Data, Part::Writes, Part::Reads].map(|part| view! { <AnswerTile part /> });
    view! {
        <div role="status" aria-label=say!(use_text(), VerdictLabel)>
            <dl class="answer">{tiles}</dl>
        </div>
    }
}

/// Shows the puzzle's task, or the result of the reader's attempt.
/// Solving the puzzle or watching the run adds a link to the course.
#[component]
fn PuzzleStatus(has_watched: Signal<bool>) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let puzzle = StoredValue::new(Puzzle::default());
    let state = Memo::new(move |_| puzzle.read_value().judge(&lab.run.read()));
    let is_solved = move || *state.read() == PuzzleState::Solved;
    view! {
        <div class="front-puzzle" class:front-solved=is_solved>
            <p role="status">{move || puzzle.read_value().message(text, &state.read())}</p>
            <a
                href=first_lesson_href(text.locale())
                hidden=move || !is_solved() && !has_watched.get()
            >
                {say!(text, FrontLearn)}
            </a>
        </div>
    }
}

fn first_lesson_href(locale: Locale) -> String {
    Route::Lab.href(&Route::Lesson("first-ten-minutes".to_owned()), locale)
}

#[component]
fn NextPageLinks() -> impl IntoView {
    let text = use_text();
    let locale = text.locale();
    view! {
        <nav class="front-next" aria-label=say!(text, FrontWays)>
            <a href=first_lesson_href(locale)>{say!(text, FrontLearn)}</a>
            <a href=Route::new_cluster_path(locale)>{say!(text, FrontLab)}</a>
            <a href=Route::Lab.href(&Route::Checker, locale)>{say!(text, FrontWhatIf)}</a>
        </nav>
    }
}
