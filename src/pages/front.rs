//! The front page: one question, its answer, the cluster that lost the records, and the three
//! charts. The reader changes four settings to prevent the loss.
//!
//! It has its own binary, which stays small as long as nothing here uses the lab's `Session`.

mod address;
mod charts;
mod stage;

use std::sync::Arc;

use highwater_diagram::with_non_breaking_durations;
use highwater_i18n::say;
use highwater_lab::puzzle::stage::Stage;
use highwater_lab::puzzle::{self, Puzzle, PuzzleState};
use highwater_lab::session::RunResult;
use highwater_lab::toggle::Toggle;
use leptos::ev;
use leptos::prelude::*;
use leptos::task::spawn_local;

use self::charts::FrontCharts;
use self::stage::{Player, StageView};
use crate::browser::observe::on_window;
use crate::browser::root::query;
use crate::components::toggles::ToggleControl;
use crate::i18n::{Localized, use_language, use_text};
use crate::lab_handover::{self, Transfer};
use crate::route::Route;

/// The puzzle, and its run with the reader's toggles.
#[derive(Clone, Copy)]
struct Attempt {
    puzzle: StoredValue<Puzzle>,
    run: RwSignal<Arc<RunResult>>,
}

/// The front page, whose toggles survive a change of language.
#[component]
pub fn FrontPage() -> impl IntoView {
    let puzzle = Puzzle::default();
    let attempt = Attempt {
        run: RwSignal::new(puzzle.open(&query())),
        puzzle: StoredValue::new(puzzle),
    };

    let language = use_language();
    Effect::new(move || {
        let question = say!(language.text(), FrontQuestion);
        document().set_title(&format!("{question} · Highwater"));
    });
    address::synchronize(attempt);
    send_drop_and_paste_to_lab(attempt);

    view! { <Localized><FrontLayout attempt /></Localized> }
}

fn send_drop_and_paste_to_lab(attempt: Attempt) {
    let language = use_language();
    let send = move |event: &web_sys::Event, transfer: Transfer| {
        if transfer.is_empty() {
            return;
        }
        event.prevent_default();
        let link = untrack(|| {
            let run = attempt.run.get();
            puzzle::plain_lab_link(run.script.settings(), language.text().locale())
        });
        spawn_local(lab_handover::send(transfer, link));
    };

    lab_handover::allow_file_drops();
    on_window(ev::drop, move |event| {
        send(&event, Transfer::of(event.data_transfer()));
    });
    on_window(ev::paste, move |event| {
        send(&event, Transfer::of(event.clipboard_data()));
    });
}

#[component]
fn FrontLayout(attempt: Attempt) -> impl IntoView {
    let text = use_text();
    let locale = text.locale();
    let run = Signal::from(attempt.run);

    let stage = Signal::derive(move || Stage::new(run.get()));
    let player = Player::new(run);
    let playhead = Memo::new(move |_| Some(stage.get()?.time(player.frame.get())));

    // `src/boot/lesson.js` finds the learner's step, which keeps the progress out of this binary.
    let first_lesson = Route::Lesson("first-ten-minutes".to_owned());
    let lesson_href = Route::Front.href(&first_lesson, locale) + "?resume";
    view! {
        <main id="main" class="front" tabindex="-1">
            <div class="front-screen">
                <div class="front-text">
                    <h1>{say!(text, FrontQuestion)}</h1>
                    <p class="front-setup">{say!(text, FrontSetup)}</p>
                    <Answer attempt />
                    <div class="front-task">
                        <b>{say!(text, PuzzleTask)}</b>
                        <Toggles attempt />
                    </div>
                    <p class="front-actions">
                        <a class="btn main" href=lesson_href>{say!(text, FrontLearn)}</a>
                        <a href=Route::Front.running_cluster_href(locale)>{say!(text, FrontRunning)}</a>
                    </p>
                </div>
                <StageView stage player />
            </div>
            <FrontCharts run playhead />
            <p class="front-links">
                <a href=move || puzzle::story_link(run.get().script.settings(), locale)>
                    {say!(text, FrontStory)}
                </a>
                <a href=move || puzzle::lab_link(run.get().script.settings(), locale)>
                    {say!(text, OpenInLab)}
                </a>
            </p>
            <p class="front-next">
                <a href=Route::Front.href(&Route::Checker, locale)>{say!(text, FrontWhatIf)}</a>
                {say!(text, FrontWhatIfHelp)}
            </p>
        </main>
    }
}

/// The number of lost records, and the reason for the loss or the result of the reader's change.
#[component]
fn Answer(attempt: Attempt) -> impl IntoView {
    let text = use_text();
    let Attempt { puzzle, run } = attempt;
    let reply = Memo::new(move |_| puzzle.read_value().reply(text, &run.read()));
    let outcome = move || match reply.read().state {
        PuzzleState::Untouched | PuzzleState::StillLost { .. } | PuzzleState::OthersLost => "lost",
        PuzzleState::SolvedWithDrawbacks(_) => "costly",
        PuzzleState::Solved => "solved",
    };

    view! {
        <div class="contents" role="status" aria-label=say!(text, FrontAnswer)>
            <p class="front-headline" data-outcome=outcome>{move || reply.read().headline.clone()}</p>
            <p class="front-reason">{move || with_non_breaking_durations(&reply.read().explanation)}</p>
        </div>
    }
}

#[component]
fn Toggles(attempt: Attempt) -> impl IntoView {
    let text = use_text();
    let Attempt { puzzle, run } = attempt;

    let control = |toggle: Toggle| {
        let name = match toggle {
            Toggle::Elr => say!(text, SettingElrInFull),
            _ => toggle.label(text),
        };
        let label = name.clone();
        let on_change = Callback::new(move |value: String| {
            run.update(|run| *run = puzzle.read_value().flip(run, toggle, &value));
        });
        view! { <ToggleControl toggle run=run.into() name label on_change /> }
    };
    view! { <div class="toggles">{Toggle::ALL.map(control)}</div> }
}
