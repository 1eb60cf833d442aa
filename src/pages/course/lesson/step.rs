//! One lesson step: its text and question beside its simulation.

use highwater_i18n::say;
use highwater_lessons::content::{self, Prediction};
use leptos::prelude::*;

use super::answer::StepAnswer;
use super::ending::Ending;
use super::navigation::{Navigator, StepList};
use super::pager::Pager;
use super::player::StepPlayer;
use super::reference::ReferenceSection;
use super::scroll_cue::ScrollCueTarget;
use super::share::ShareStepButton;
use super::stage::SimulationColumn;
use super::views::StepFigure;
use super::watch::{OutcomeExplanation, ReplayButton, WatchButton};
use crate::components::cluster::ClusterOverrides;
use crate::components::question::{OutcomePlayback, Question};
use crate::i18n::use_text;
use crate::pages::course::prose::{Prose, Trace, inline};

const IS_IN_BROWSER: bool = cfg!(target_arch = "wasm32");

#[component]
pub fn Step(navigator: Navigator, number: usize) -> impl IntoView {
    let lesson = navigator.lesson.read_value();
    let content::Step {
        heading,
        body_html,
        after_html,
        action,
        clip,
        settings,
        comparison,
        results,
        trace,
        prediction,
    } = lesson.steps[number - 1].clone();
    let asked = prediction.map(|prediction| {
        let answer = StepAnswer::restore(lesson.entry.slug.clone(), number, &prediction.question);
        (prediction, answer)
    });
    let answer = asked.as_ref().map(|(_, answer)| *answer);
    let unanswered =
        Memo::new(move |_| answer.is_some_and(|answer| answer.response.read().is_none()));
    let watch_label = action.clone().filter(|_| asked.is_none());
    let has_watch_button = watch_label.is_some();
    let started = RwSignal::new(!has_watch_button);
    let is_still_comparison = comparison.is_some() && !has_watch_button;
    let overrides = ClusterOverrides {
        run_names: comparison.map(|names| names.map(|name| name.replace('`', ""))),
        producer_name: clip.group.then(|| say!(use_text(), LessonGroup)),
        ..ClusterOverrides::default()
    };
    let clip = StoredValue::new(clip);
    let figure = StepFigure {
        clip,
        number,
        waiting: unanswered.into(),
        hw_guess: asked.as_ref().and_then(|(prediction, answer)| {
            answer.hw_guess_callback(prediction.hw_choices.clone())
        }),
    };
    let player = StepPlayer::new(
        clip,
        Memo::new(move |_| unanswered.get() || !started.get()).into(),
    );
    let finished = player.finished;
    let can_skip = !IS_IN_BROWSER
        || asked
            .as_ref()
            .is_some_and(|(prediction, _)| prediction.optional);
    let cue = Signal::derive(move || {
        if unanswered.get() {
            return Some(ScrollCueTarget::Question);
        }
        finished.get().then_some(ScrollCueTarget::Content)
    });
    let ending = (number == lesson.steps.len()).then(|| view! { <Ending navigator finished /> });
    view! {
        <section
            class="lesson-step"
            class:lesson-asking=move || answer.is_some() && !finished.get()
            class:lesson-comparison=is_still_comparison
            class:lesson-watch=has_watch_button
            id=format!("step-{number}")
            aria-labelledby=format!("heading-{number}")
        >
            <div class="lesson-column">
                <div class="lesson-text">
                    <StepList navigator current=number />
                    <h2 id=format!("heading-{number}") tabindex="-1">{inline(&heading)}</h2>
                    <Prose html=body_html />
                </div>
                {asked.map(|(prediction, answer)| view! { <StepQuestion prediction answer action player number /> })}
                {has_watch_button.then(|| view! { <OutcomeExplanation html=after_html player /> })}
                {ending}
                <Pager navigator current=number finished can_skip cue>
                    {watch_label.map(|label| view! { <WatchButton label started player /> })}
                    <ReplayButton player />
                </Pager>
            </div>
            <SimulationColumn figure player overrides results>
                {IS_IN_BROWSER.then(|| view! { " "<ShareStepButton navigator /> })}
                {settings.as_deref().map(|settings| view! { <p class="quiet">{inline(settings)}</p> })}
                {IS_IN_BROWSER.then(|| view! { <ReferenceSection navigator /> })}
                <Trace lines=trace.clone() />
            </SimulationColumn>
        </section>
    }
}

#[component]
fn StepQuestion(
    prediction: Prediction,
    answer: StepAnswer,
    action: Option<String>,
    player: StepPlayer,
    number: usize,
) -> impl IntoView {
    let text = use_text();
    let Prediction {
        prompt,
        question,
        hw_choices,
        optional,
        feedback_html,
        trace,
    } = prediction;
    let hint = (IS_IN_BROWSER && !hw_choices.is_empty()).then(|| say!(text, LessonDragHint));
    let outcome = OutcomePlayback {
        playing: player.playing_outcome,
        skip: Callback::new(move |()| player.skip_to_outcome()),
    };
    let prompt = move || {
        let tag = optional.then(
            || view! { <small class="lesson-optional">{say!(text, LessonOptional)}</small>" " },
        );
        view! { {tag}{inline(&prompt)} }
    };
    view! {
        <Question
            id=format!("question-{number}")
            question
            prompt
            response=answer.response
            picks=answer.picks
            action
            hint
            outcome
        >
            <Prose html=feedback_html.clone() />
            <Trace lines=trace.clone() />
        </Question>
    }
}
