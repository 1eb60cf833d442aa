//! One lesson step: its text and question beside its simulation.

use highwater_diagram::part::FigurePart;
use highwater_i18n::say;
use highwater_lessons::content;
use highwater_lessons::walkthrough::Walkthrough;
use leptos::prelude::*;

use super::answer::StepAnswer;
use super::buttons::StepButtons;
use super::ending::Ending;
use super::navigation::{Navigator, StepList};
use super::pager::{NextButton, Pager};
use super::player::StepPlayer;
use super::question::StepQuestion;
use super::reference::ReferenceSection;
use super::scroll_cue::ScrollCueTarget;
use super::setting::{SettingChoice, SettingResult};
use super::share::ShareStepButton;
use super::stage::SimulationColumn;
use super::views::StepFigure;
use super::walkthrough::{
    Announcer, Conclusion, PlayedSentences, Sentences, SubjectMarks, follow_walkthrough,
};
use super::watch::OutcomeExplanation;
use crate::components::cluster::ClusterOverrides;
use crate::i18n::use_text;
use crate::pages::course::prose::{Prose, Trace, inline};

const IS_IN_BROWSER: bool = cfg!(target_arch = "wasm32");

#[component]
pub fn Step(navigator: Navigator, number: usize) -> impl IntoView {
    let lesson = navigator.lesson.read_value();
    let content::Step {
        heading,
        body_html,
        sentences_html,
        after_html,
        action,
        clip,
        settings,
        comparison,
        results,
        trace,
        prediction,
        setting,
    } = lesson.steps[number - 1].clone();
    let setting = setting.map(SettingChoice::new);

    let asked = prediction.map(|prediction| {
        let answer = StepAnswer::restore(lesson.entry.slug.clone(), number, &prediction.question);
        (prediction, answer)
    });
    let answer = asked.as_ref().map(|(_, answer)| *answer);
    let unanswered =
        Memo::new(move |_| answer.is_some_and(|answer| answer.response.read().is_none()));

    // `action` labels the question's submit button, or else a button that starts playback.
    let has_watch_button = asked.is_none() && action.is_some();
    // A walkthrough waits for its own Continue button, so it counts as started.
    let started = RwSignal::new(!has_watch_button || clip.walkthrough.is_some());
    let is_still_comparison = (comparison.is_some() || setting.is_some()) && !has_watch_button;
    let has_message = clip
        .walkthrough
        .as_ref()
        .is_some_and(Walkthrough::has_message);
    let overrides = ClusterOverrides {
        run_names: comparison.map(|names| names.map(|name| name.replace('`', ""))),
        producer_name: clip.group.then(|| say!(use_text(), LessonGroup)),
        keeps_gutter: clip.parts.has(FigurePart::Messages),
        ..ClusterOverrides::default()
    };

    let clip = StoredValue::new(clip);
    let is_answered = answer.is_some() && !unanswered.get_untracked();
    let waits_for_reader = Memo::new(move |_| unanswered.get() || !started.get());
    let skips_walkthrough = is_answered || navigator.opens_at_question();
    let player = StepPlayer::new(clip, waits_for_reader.into(), skips_walkthrough);
    let StepPlayer {
        finished,
        walkthrough,
        ..
    } = player;
    if let Some(walkthrough) = walkthrough {
        follow_walkthrough(walkthrough, number);
    }

    // The question appears only after the walkthrough's sentences that lead up to it.
    let is_question_open = Memo::new(move |_| unanswered.get() && !player.is_leading_up());
    let hw_guess = asked
        .as_ref()
        .and_then(|(prediction, answer)| answer.hw_guess_callback(prediction.hw_choices.clone()));
    let figure = StepFigure {
        clip,
        number,
        waiting: unanswered.into(),
        hw_guess: Signal::derive(move || {
            let on_guess = hw_guess?;
            (IS_IN_BROWSER && is_question_open.get()).then_some(on_guess)
        }),
        subjects: walkthrough.map(SubjectMarks::following),
    };

    let is_optional = asked
        .as_ref()
        .is_some_and(|(prediction, _)| prediction.optional);
    let next = next_button(navigator, number, finished, is_question_open, is_optional);

    let in_sandbox = RwSignal::new(false);
    let start_label = if has_watch_button {
        action.clone()
    } else {
        None
    };
    let after_answer = asked
        .iter()
        .flat_map(|(prediction, _)| &prediction.sentences_html);
    let html = StoredValue::new(sentences_html.iter().chain(after_answer).cloned().collect());
    let has_lanes = clip.read_value().lanes.is_some();
    let StepButtons { in_pager, caption } = match walkthrough {
        Some(player) => StepButtons::with_walkthrough(
            player,
            start_label,
            html,
            number,
            in_sandbox,
            has_lanes,
            next,
        ),
        None => StepButtons::without_walkthrough(player, start_label, started, next),
    };
    let caption = match setting {
        Some(choice) => ViewFn::from(move || view! { <SettingResult choice /> }),
        None => caption.unwrap_or_default(),
    };

    let sentences = if sentences_html.is_empty() {
        None
    } else {
        walkthrough.map(|player| view! { <Sentences player clip first=0 html=sentences_html /> })
    };
    let question_or_conclusion = match (asked, walkthrough) {
        (Some((prediction, answer)), _) => {
            view! { <StepQuestion prediction answer action intro_html=after_html player number /> }
                .into_any()
        }
        (None, Some(player)) => {
            view! { <Conclusion player><Prose html=after_html /></Conclusion> }.into_any()
        }
        (None, None) => has_watch_button
            .then(|| view! { <OutcomeExplanation html=after_html player /> })
            .into_any(),
    };

    // Lanes take the room under the picture.
    let played = ViewFn::from(move || {
        walkthrough.map(|player| view! { <PlayedSentences player clip html /> })
    });
    let (under_text, under_picture) = if has_lanes {
        (played, ViewFn::default())
    } else {
        (ViewFn::default(), played)
    };

    let is_last = number == lesson.steps.len();
    let offers_sandbox = is_last && lesson.experiment.is_none();
    view! {
        <section
            class="lesson-step"
            class:lesson-asking=move || is_question_open.get() || (answer.is_some() && player.playing_outcome.get())
            class:lesson-comparison=is_still_comparison
            class:lesson-watch=has_watch_button
            class:lesson-walk=walkthrough.is_some()
            class:walk-messages=has_message
            class:walk-stepping=move || walkthrough.is_some_and(|own| own.is_stepping.get())
            id=format!("step-{number}")
            aria-labelledby=format!("heading-{number}")
        >
            <div class="lesson-column">
                <div class="lesson-text">
                    <StepList navigator current=number />
                    <h2 id=format!("heading-{number}") tabindex="-1">{inline(&heading)}</h2>
                    <Prose html=body_html />
                </div>
                {sentences}
                {question_or_conclusion}
                {under_text.run()}
                {is_last.then(|| view! { <Ending navigator finished /> })}
                <Pager navigator current=number walkthrough>{in_pager}</Pager>
                {walkthrough.map(|player| view! { <Announcer player /> })}
            </div>
            <SimulationColumn
                figure
                player
                overrides
                results
                caption
                played=under_picture
                setting
                in_sandbox
                offers_sandbox
            >
                {IS_IN_BROWSER.then(|| view! { " "<ShareStepButton navigator /> })}
                {settings.as_deref().map(|settings| view! {
                    <p class="quiet">{inline(settings)}</p>
                })}
                {IS_IN_BROWSER.then(|| view! { <ReferenceSection navigator /> })}
                {setting.is_none_or(SettingChoice::is_initial).then(|| view! {
                    <Trace lines=trace.clone() />
                })}
            </SimulationColumn>
        </section>
    }
}

/// The Next button of step `number`. It can skip an open question only if that `is_optional`.
fn next_button(
    navigator: Navigator,
    number: usize,
    finished: Signal<bool>,
    is_question_open: Memo<bool>,
    is_optional: bool,
) -> ViewFn {
    // The static page cannot play a step to its end, so it always shows the link.
    let can_skip =
        Signal::derive(move || !IS_IN_BROWSER || (is_optional && is_question_open.get()));
    let cue = Signal::derive(move || {
        if is_question_open.get() {
            return Some(ScrollCueTarget::Question);
        }
        finished.get().then_some(ScrollCueTarget::Content)
    });
    ViewFn::from(move || view! { <NextButton navigator current=number finished can_skip cue /> })
}
