//! The front page: a puzzle in which the reader changes four settings to prevent the loss of
//! records.

mod charts;

use std::sync::Arc;

use highwater_diagram::part::{FigurePart, Parts};
use highwater_diagram::with_non_breaking_durations;
use highwater_i18n::answer::{self, Part};
use highwater_i18n::{Locale, say};
use highwater_lab::link::RUNNING_CLUSTER_QUERY;
use highwater_lab::puzzle::{FrontView, Puzzle, PuzzleState};
use highwater_lab::session::playback::Progress;
use highwater_lab::session::{Command, Session};
use leptos::prelude::*;

use self::charts::StillCharts;
use super::notices::Notices;
use crate::browser::{focus, scroll};
use crate::components::cluster::ClusterView;
use crate::components::live::PresentCause;
use crate::components::playback::{PLAY_BUTTON_ID, PLAY_ICON, Playback};
use crate::components::segmented::Segmented;
use crate::components::timelines::Timelines;
use crate::components::toggles::Toggles;
use crate::components::verdict::AnswerTile;
use crate::i18n::use_text;
use crate::route::{AUTOPLAY_FRAGMENT, Route};
use crate::store::{shared_memo, use_lab};

/// Hidden on the front page, whose puzzle needs neither log end offsets nor leader epochs.
const HIDDEN_FIGURE_PARTS: [FigurePart; 2] = [FigurePart::Leo, FigurePart::Epochs];

#[component]
pub fn FrontPage() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let front_view = Memo::new(move |_| lab.with_content(FrontView::of).unwrap_or_default());
    let is_over_time = move || front_view.get() == FrontView::OverTime;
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

    let puzzle = shared_memo(move || {
        let front_view = front_view.get();
        Arc::new(lab.peek(|session| Puzzle::new(front_view, session)))
    });
    let state = Memo::new(move |_| puzzle.get().judge(&lab.run.read()));

    let cluster_parts = Signal::derive(move || {
        let parts = Parts::ALL.without(HIDDEN_FIGURE_PARTS);
        if is_over_time() {
            parts.with_rows_only()
        } else {
            parts
        }
    });

    let play = move |_| {
        lab.play_from_start();
        request_animation_frame(|| focus::without_scrolling(PLAY_BUTTON_ID));
        scroll::reveal_unless_passed(".front-side");
    };

    view! {
        <main
            id="main"
            class="front"
            class:front-over-time=is_over_time
            class:front-watching=is_watching
            tabindex="-1"
        >
            <header class="front-title">
                <h1>{say!(text, FrontQuestion)}</h1>
                <p class="front-about">{say!(text, FrontAbout)}</p>
                <a href=running_cluster_href(text.locale())>{say!(text, FrontRunning)}</a>
                <p class="front-setup">{move || front_view.get().setup(text)}</p>
            </header>
            <div class="front-controls">
                <Toggles in_full=true />
                <div class="front-views">
                    <ViewSwitch front_view />
                    <button type="button" class="btn main" on:click=play>
                        <svg viewBox="0 0 14 14" aria-hidden="true"><path d=PLAY_ICON /></svg>
                        {say!(text, FrontPlay)}
                    </button>
                </div>
            </div>
            <Notices />
            <div class="front-stage">
                <div class="front-side">
                    // Under traffic the tiles follow playback. Otherwise they would tell its end.
                    <Show when=move || is_over_time() || !is_watching.get()><FrontAnswerTiles /></Show>
                    <Show when=move || lab.is_live.get()><PresentCause /></Show>
                    <PuzzleStatus puzzle state has_watched />
                    <Show when=move || is_over_time() || is_watching.get()>
                        <ClusterView parts=cluster_parts />
                    </Show>
                </div>
                <Show when=move || is_watching.get() || !is_over_time() fallback=StillCharts>
                    <Timelines has_switch=false />
                </Show>
                <div class="front-more">
                    <Cause puzzle state />
                    <NextPageLinks />
                </div>
            </div>
            <Show when=move || is_watching.get()>
                <div class="lab-playback"><Playback space_key=true /></div>
            </Show>
        </main>
    }
}

#[component]
fn ViewSwitch(front_view: Memo<FrontView>) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let options = Signal::stored(FrontView::ALL.map(|it| (it, it.label(text))).to_vec());
    let on_change = Callback::new(move |chosen: FrontView| {
        lab.dispatch(Command::OpenLink(
            chosen.link(&lab.settings.get_untracked()),
        ));
    });
    view! { <Segmented label=say!(text, TimelineStyle) options value=front_view.into() on_change /> }
}

/// Shows the run's outcome for data, writes and reads.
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
fn PuzzleStatus(
    puzzle: Memo<Arc<Puzzle>>,
    state: Memo<PuzzleState>,
    has_watched: Signal<bool>,
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let message = move || with_non_breaking_durations(&puzzle.get().message(text, &state.read()));
    let is_solved = move || *state.read() == PuzzleState::Solved;
    view! {
        <div class="front-puzzle" class:front-solved=is_solved hidden=move || lab.is_live.get()>
            <p role="status">{message}</p>
            <a
                href=first_lesson_href(text.locale())
                hidden=move || !is_solved() && !has_watched.get()
            >
                {say!(text, FrontLearn)}
            </a>
        </div>
    }
}

#[component]
fn Cause(puzzle: Memo<Arc<Puzzle>>, state: Memo<PuzzleState>) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let cause = move || {
        // The initial run's own cause names settings, which would give away the puzzle.
        if *state.read() == PuzzleState::Untouched {
            puzzle.get().explain_loss(text).unwrap_or_default()
        } else {
            answer::explain_cause(text, lab.run.get().answer())
        }
    };
    view! { <p class="front-cause">{move || with_non_breaking_durations(&cause())}</p> }
}

fn running_cluster_href(locale: Locale) -> String {
    format!(
        "{RUNNING_CLUSTER_QUERY}&lang={}{AUTOPLAY_FRAGMENT}",
        locale.folder()
    )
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
            <a href=Route::Lab.href(&Route::Checker, locale)>{say!(text, FrontWhatIf)}</a>
        </nav>
    }
}
