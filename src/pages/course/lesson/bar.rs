//! A step's buttons: Back, Skip or Replay, and the main button.

use gloo_timers::callback::Timeout;
use highwater_i18n::say;
use highwater_lessons::main_action::{MainAction, StepState};
use leptos::ev;
use leptos::prelude::*;

use super::answer::StepAnswer;
use super::navigation::Navigator;
use super::next::NextButton;
use super::player::StepPlayer;
use super::scroll_cue::{ScrollCue, ScrollCueTarget};
use super::watch::ReplayButton;
use crate::browser::{IS_IN_BROWSER, click, focus};
use crate::i18n::use_text;

/// The time in ms that a reader needs to notice that the main button has changed.
const REACTION_MS: u32 = 500;
/// The selector of the main button.
pub const MAIN_BUTTON: &str = ".lesson-main";
/// The places for the focus when its button has gone. A step that is shown alone ends without a main
/// button.
const FOCUS_SUCCESSORS: &[&str] = &[
    MAIN_BUTTON,
    ".question > fieldset:enabled",
    ".walk-dot[aria-current]",
    ".question-status",
    "h2",
];

/// The state on which a step's buttons act.
#[derive(Clone, Copy)]
pub struct StepControls {
    navigator: Navigator,
    number: usize,
    player: StepPlayer,
    answer: Option<StepAnswer>,
    /// Whether the reader has pressed the start button of a step without a walkthrough.
    started: RwSignal<bool>,
    cue: ScrollCue,
    action: Memo<MainAction>,
    /// Whether Next has only just replaced Skip, so that a press on it was meant for Skip.
    has_just_played: Signal<bool>,
}

impl StepControls {
    pub fn new(
        navigator: Navigator,
        number: usize,
        player: StepPlayer,
        answer: Option<StepAnswer>,
        started: RwSignal<bool>,
    ) -> StepControls {
        let is_asking = move || answer.is_some() && player.waiting.get() && !player.is_leading_up();
        let cue = ScrollCue::new(Memo::new(move |_| {
            if !navigator.has_bar() {
                None
            } else if is_asking() {
                Some(ScrollCueTarget::Question)
            } else {
                player.finished.get().then_some(ScrollCueTarget::Content)
            }
        }));
        let action = Memo::new(move |_| {
            let state = StepState {
                has_chosen: is_asking() && answer.is_some_and(|answer| answer.has_picked.get()),
                playback: player.state(answer.is_some()),
                has_more_below: cue.is_below.get(),
            };
            state.main_action()
        });

        StepControls {
            navigator,
            number,
            player,
            answer,
            started,
            cue,
            action,
            has_just_played: has_just_played(player),
        }
    }

    fn perform(self, action: MainAction) {
        match action {
            MainAction::Start | MainAction::Continue => match self.player.walkthrough {
                Some(walkthrough) => walkthrough.advance(),
                None => self.started.set(true),
            },
            MainAction::ScrollToQuestion => {
                self.cue.scroll();
                focus::without_scrolling(&format!("question-{}-choices", self.number));
            }
            MainAction::Submit => {
                if let Some(answer) = self.answer {
                    answer.submit.notify();
                }
            }
            MainAction::SkipToOutcome => self.player.skip_to_outcome(),
            MainAction::ReadOn => self.cue.scroll(),
            // A link performs it.
            MainAction::Next => {}
        }
    }

    fn handle_key(self, event: &ev::KeyboardEvent) {
        if let Some(walkthrough) = self.player.walkthrough {
            walkthrough.handle_key(event);
        }
    }
}

/// Turns true for [`REACTION_MS`] when playback in one go ends.
fn has_just_played(player: StepPlayer) -> Signal<bool> {
    let is_playing = Memo::new(move |_| player.playing_outcome.get() && player.lab.playing.get());
    let is_recent = RwSignal::new(false);
    // The effect owns the timer, so a new playback or the end of the step cancels it.
    let on_change = move |is_playing: &bool, _: Option<&bool>, _: Option<Option<Timeout>>| {
        is_recent.set(!is_playing);
        (!is_playing).then(|| Timeout::new(REACTION_MS, move || is_recent.set(false)))
    };
    Effect::watch(move || is_playing.get(), on_change, false);
    is_recent.into()
}

/// Shows Back, and then `children`.
#[component]
pub fn Bar(controls: StepControls, children: Children) -> impl IntoView {
    let previous = controls.number - 1;
    let go_back = move |event: ev::MouseEvent| {
        if click::is_second(&event) {
            event.prevent_default();
        } else {
            controls.navigator.follow_step_link(previous, None, &event);
        }
    };
    let back = (previous > 0).then(|| {
        view! {
            <a class="btn plain" href=format!("#step-{previous}") on:click=go_back>
                {say!(use_text(), LessonBack)}
            </a>
        }
    });

    view! { <div class="lesson-bar">{back}{children()}</div> }
}

/// The main button, after any that pass over or repeat a part of the step.
#[component]
pub fn Actions(controls: StepControls) -> impl IntoView {
    let text = use_text();
    let StepControls {
        navigator,
        number,
        player,
        action,
        ..
    } = controls;

    let skip = player.walkthrough.map(|walkthrough| {
        let can_skip = move || walkthrough.is_stepping.get() && walkthrough.can_continue();
        view! {
            <button
                class="btn plain walk-skip"
                disabled=move || !can_skip()
                on:click=move |_| {
                    keep_focus();
                    walkthrough.skip();
                }
            >
                {say!(text, WalkthroughSkip)}
            </button>
        }
    });

    let lesson = navigator.lesson.read_value();
    let prediction = lesson.steps[number - 1].prediction.as_ref();
    let is_optional = prediction.is_some_and(|prediction| prediction.optional);
    // The static page cannot play a step to its end, so it always offers the next one.
    let can_leave_early = move || match action.get() {
        MainAction::Next => false,
        MainAction::Submit | MainAction::ScrollToQuestion if is_optional => true,
        _ => !IS_IN_BROWSER,
    };

    // Without a bar, the question has its own button.
    let is_link = Memo::new(move |_| match action.get() {
        MainAction::Submit if !navigator.has_bar() => None,
        action => Some(action == MainAction::Next),
    });
    let main_button = move || {
        keep_focus();
        Some(if is_link.get()? {
            let is_disabled = controls.has_just_played;
            view! { <NextButton navigator current=number is_main=true is_disabled /> }.into_any()
        } else {
            view! { <MainButton controls /> }.into_any()
        })
    };

    view! {
        <div class="lesson-actions" on:keydown=move |event| controls.handle_key(&event)>
            {skip}
            {player.walkthrough.is_none().then(|| view! { <ReplayButton player /> })}
            <Show when=can_leave_early><NextButton navigator current=number is_main=false /></Show>
            {main_button}
        </div>
    }
}

/// One element serves every action that stays on the step, so that it keeps the focus.
#[component]
fn MainButton(controls: StepControls) -> impl IntoView {
    let text = use_text();
    let StepControls {
        navigator,
        number,
        player,
        answer,
        action,
        ..
    } = controls;
    let has_walkthrough = player.walkthrough.is_some();

    // The author's label belongs to the question, if the step has one.
    let authored = move || {
        navigator.lesson.read_value().steps[number - 1]
            .action
            .clone()
    };
    let label = move || match action.get() {
        MainAction::Start if answer.is_some() => say!(text, LessonWatch),
        MainAction::Start => authored().unwrap_or_else(|| say!(text, LessonWatch)),
        MainAction::Continue => say!(text, WalkthroughContinue),
        MainAction::ScrollToQuestion => say!(text, LessonToQuestion),
        MainAction::Submit => authored().unwrap_or_else(|| say!(text, QuestionCheck)),
        MainAction::SkipToOutcome => say!(text, QuestionSkip),
        MainAction::ReadOn if has_walkthrough => say!(text, WalkthroughContinue),
        MainAction::ReadOn => say!(text, LessonReadOn),
        MainAction::Next => say!(text, LessonNext),
    };
    let press = move |event| {
        if !click::is_second(&event) {
            controls.perform(action.get_untracked());
        }
    };

    view! {
        <button
            data-action=move || action.get().name()
            class="btn lesson-live lesson-main"
            // The reader should watch the outcome, so nothing invites a skip.
            class:main=move || action.get() != MainAction::SkipToOutcome
            disabled=!IS_IN_BROWSER
            on:click=press
        >
            {label}
            <Show when=move || action.get().scrolls()><span aria-hidden="true">"↓"</span></Show>
        </button>
    }
}

/// Call before a render that may remove the focused button of a step.
pub fn keep_focus() {
    focus::keep_in(".lesson-step", FOCUS_SUCCESSORS);
}
