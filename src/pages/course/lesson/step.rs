//! One lesson step: its text and question beside its simulation.

use highwater_diagram::part::FigurePart;
use highwater_i18n::say;
use highwater_lessons::content;
use highwater_lessons::walkthrough::Walkthrough;
use leptos::ev;
use leptos::prelude::*;

use super::answer::StepAnswer;
use super::bar::{Actions, Bar, MAIN_BUTTON, StepControls};
use super::ending::Ending;
use super::navigation::{Navigator, StepList};
use super::player::StepPlayer;
use super::question::StepQuestion;
use super::reference::ReferenceSection;
use super::setting::{SettingChoice, SettingResult};
use super::share::ShareStepButton;
use super::stage::SimulationColumn;
use super::views::StepFigure;
use super::walkthrough::{
    Announcer, Caption, Conclusion, Sentences, SubjectMarks, follow_walkthrough,
};
use super::watch::OutcomeExplanation;
use crate::browser::observe::on_window;
use crate::browser::{IS_IN_BROWSER, focus};
use crate::components::cluster::ClusterOverrides;
use crate::components::footer::Footer;
use crate::i18n::use_text;
use crate::pages::course::prose::{Prose, Trace, inline};
use crate::pages::course::{has_one_column, when_true};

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
    Effect::new(move || navigator.record_visit());

    let asked = prediction.map(|prediction| {
        let answer = StepAnswer::restore(lesson.entry.slug.clone(), number, &prediction.question);
        (prediction, answer)
    });
    let answer = asked.as_ref().map(|(_, answer)| *answer);
    let unanswered =
        Memo::new(move |_| answer.is_some_and(|answer| answer.response.read().is_none()));

    // `action` labels the question's submit button, or else a button that starts playback.
    let has_watch_button = asked.is_none() && action.is_some();
    let opens_at_score = navigator.opens_at_score();
    // A walkthrough waits for its own Continue button, so it counts as started.
    let started = RwSignal::new(!has_watch_button || clip.walkthrough.is_some() || opens_at_score);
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
    let skips_walkthrough = is_answered || opens_at_score || navigator.opens_at_question();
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

    let controls = StepControls::new(navigator, number, player, answer, started);
    // An answer disables the question's choices, which may have the focus.
    when_true(
        move || !unanswered.get(),
        || focus::first_of(&[MAIN_BUTTON]),
    );

    let in_sandbox = RwSignal::new(false);
    let after_answer = asked
        .iter()
        .flat_map(|(prediction, _)| &prediction.sentences_html);
    let html = StoredValue::new(sentences_html.iter().chain(after_answer).cloned().collect());
    let (caption, in_bar) = caption_and_bar(navigator, controls, player, html, in_sandbox);
    let caption = match setting {
        Some(choice) => ViewFn::from(move || view! { <SettingResult choice /> }),
        None => caption,
    };

    let sentences = if sentences_html.is_empty() {
        None
    } else {
        walkthrough.map(|player| view! { <Sentences player clip first=0 html=sentences_html /> })
    };
    let question_or_conclusion = match (asked, walkthrough) {
        (Some((prediction, answer)), _) => {
            let submit = navigator.has_bar().then_some(answer.submit);
            let intro_html = after_html;
            view! { <StepQuestion prediction answer action submit intro_html player number /> }
                .into_any()
        }
        (None, Some(player)) => {
            view! { <Conclusion player><Prose html=after_html /></Conclusion> }.into_any()
        }
        (None, None) => has_watch_button
            .then(|| view! { <OutcomeExplanation html=after_html player /> })
            .into_any(),
    };

    let is_before_sentences =
        move || walkthrough.is_some_and(|own| own.has_caption() && own.marked.get().is_none());
    let is_last = number == lesson.steps.len();
    let ends_lesson = is_last && lesson.experiment.is_none();
    let has_notice = ends_lesson && navigator.has_bar();
    view! {
        <section
            class="lesson-step"
            class:lesson-asking=is_question_open
            class:lesson-comparison=is_still_comparison
            class:lesson-watch=has_watch_button
            class:lesson-walk=walkthrough.is_some()
            class:walk-messages=has_message
            class:walk-stepping=move || walkthrough.is_some_and(|own| own.is_stepping.get())
            class:walk-unstarted=is_before_sentences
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
                {is_last.then(|| view! { <Ending navigator finished /> })}
                {walkthrough.map(|player| view! { <Announcer player /> })}
            </div>
            <Bar controls>{in_bar}</Bar>
            <SimulationColumn
                figure
                player
                overrides
                results
                caption
                setting
                in_sandbox
                offers_sandbox=ends_lesson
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
            {has_notice.then(|| view! { <Footer /> })}
        </section>
    }
}

/// Returns the caption under the cluster, and the content of the bar.
///
/// The two are joined where there is no room for both: in one column the bar holds the caption, and
/// without a bar the caption holds the buttons.
fn caption_and_bar(
    navigator: Navigator,
    controls: StepControls,
    player: StepPlayer,
    html: StoredValue<Vec<String>>,
    in_sandbox: RwSignal<bool>,
) -> (ViewFn, AnyView) {
    let actions = move || view! { <Actions controls /> };
    let Some(player) = player.walkthrough else {
        return (ViewFn::default(), actions().into_any());
    };

    let has_bar = navigator.has_bar();
    let is_narrow = RwSignal::new(has_bar && has_one_column());
    on_window(ev::resize, move |_| {
        is_narrow.set(has_bar && has_one_column());
    });

    let has_caption = move || player.has_caption() && !in_sandbox.get();
    let holds_actions = Memo::new(move |_| IS_IN_BROWSER && !has_bar && has_caption());
    // The caption that an answer will bring takes its room before that.
    let is_on_stage = move || !is_narrow.get() && (has_caption() || player.unanswered.get());

    let on_stage = move || {
        view! {
            <Show when=is_on_stage>
                <Caption player html><Show when=move || holds_actions.get()>{actions()}</Show></Caption>
            </Show>
        }
    };
    let in_bar = view! {
        <Show when=move || is_narrow.get() && has_caption()><Caption player html /></Show>
        <Show when=move || !holds_actions.get()>{actions()}</Show>
    };
    (on_stage.into(), in_bar.into_any())
}
