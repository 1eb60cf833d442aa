//! The simulation beside a step's text: the lesson's own run, or a sandbox copy that the reader can change.

use highwater_i18n::say;
use highwater_lab::controls::Controls;
use highwater_lab::session::Session;
use highwater_lessons::clip::View;
use leptos::context::Provider;
use leptos::html::Div;
use leptos::prelude::*;

use super::lanes::LanesView;
use super::metrics::MetricTiles;
use super::player::StepPlayer;
use super::results::RunResults;
use super::views::{ClipView, FoldedView, StepFigure};
use crate::browser::{focus, scroll};
use crate::components::cluster::{ClusterOverrides, ClusterView};
use crate::components::playback::Playback;
use crate::components::toggles::Toggles;
use crate::components::verdict::Verdict;
use crate::i18n::use_text;
use crate::pages::course::more::{MoreSection, PlaybackCaption};
use crate::route::use_route;
use crate::store::Lab;

const IS_IN_BROWSER: bool = cfg!(target_arch = "wasm32");

/// Shows a step's figure, or its sandbox. `children` are placed in the "More" section.
#[component]
pub fn SimulationColumn(
    figure: StepFigure,
    player: StepPlayer,
    overrides: ClusterOverrides,
    /// The lines under two runs.
    results: Option<[String; 2]>,
    children: ChildrenFn,
) -> impl IntoView {
    let (text, in_sandbox) = (use_text(), RwSignal::new(false));
    Effect::watch(
        move || {
            player.waiting.track();
            player.replayed.track();
        },
        move |_, _, _| {
            if in_sandbox.get_untracked() {
                in_sandbox.set(false);
            }
        },
        false,
    );
    // Open "More" when the reader leaves the sandbox, because the "Try it yourself" button in "More" must take the focus.
    let was_in_sandbox = StoredValue::new(false);
    let authored = move || {
        let (overrides, results, children) = (overrides.clone(), results.clone(), children.clone());
        let folded = figure.clip.read_value().views[1..].to_vec();
        view! {
            <Provider value=player.lab>
                <Provider value=overrides><LessonRunView figure player results /></Provider>
                <MoreSection open=was_in_sandbox.get_value()>
                    {IS_IN_BROWSER.then(|| view! { <SandboxToggle in_sandbox label=say!(text, LessonTry) /> })}
                    {children()}
                    {folded.into_iter().map(|kind| view! { <FoldedView figure kind /> }).collect_view()}
                </MoreSection>
            </Provider>
        }
    };
    let content = move || {
        if in_sandbox.get() {
            was_in_sandbox.set_value(true);
            view! { <Sandbox figure in_sandbox /> }.into_any()
        } else {
            untrack(&authored).into_any()
        }
    };
    view! { <div class="lesson-column lesson-stage">{content}</div> }
}

#[component]
fn LessonRunView(
    figure: StepFigure,
    player: StepPlayer,
    results: Option<[String; 2]>,
) -> impl IntoView {
    let clip = figure.clip.get_value();
    let element = NodeRef::<Div>::new();
    Effect::new(move || {
        if player.playing_outcome.get() {
            scroll::reveal(element);
        }
    });
    Effect::watch(
        move || player.replayed.track(),
        move |_, _, _| scroll::reveal(element),
        false,
    );
    let outcome = (!IS_IN_BROWSER && player.waiting.get_untracked())
        .then(|| view! { <StaticOutcome figure results=results.clone() /> });
    // The step's text already describes the instant at which playback stops, so a caption is shown only at other instants.
    let playback_end = match clip.pause == clip.outcome {
        true => player.lab.playhead.get_untracked(),
        false => clip.outcome.into(),
    };
    let compares = clip.scripts.len() == 2;
    let (kind, narrate) = (clip.views[0], clip.narrate && !compares);
    let captioned =
        move || narrate && !player.waiting.get() && player.lab.playhead.get() != playback_end;
    let is_locked = clip.gives_answer_away(View::Timelines);
    let lanes = move || {
        let lanes = figure.clip.read_value().lanes.clone()?;
        let is_withheld = is_locked && figure.waiting.get();
        (!is_withheld).then(
            || view! { <LanesView lanes is_asking=figure.waiting is_finished=player.finished /> },
        )
    };
    view! {
        <div class="lesson-picture" class:lesson-played=player.finished node_ref=element on:click=move |_| player.skip_to_outcome()>
            <ClipView figure kind />
            {lanes}
            <MetricTiles metrics=clip.metrics />
            {move || results.clone().filter(|_| player.finished.get()).map(|lines| view! { <RunResults lines /> })}
            <Show when=captioned><PlaybackCaption /></Show>
        </div>
        {outcome}
    }
}

/// A still picture of the cluster and lanes at the step's outcome, for readers whose browser cannot run the app. CSS keeps it hidden
/// until the step's question, if any, is answered.
#[component]
fn StaticOutcome(figure: StepFigure, results: Option<[String; 2]>) -> impl IntoView {
    let lab = Lab::new(figure.clip.read_value().session(true));
    let figure = StepFigure {
        waiting: false.into(),
        ..figure
    };
    let lanes = figure.clip.read_value().lanes.clone();
    view! {
        <div class="lesson-outcome lesson-played">
            <Provider value=lab>
                <ClipView figure kind=View::Cluster />
                {lanes.map(|lanes| view! { <LanesView lanes is_asking=figure.waiting is_finished=Signal::stored(true) /> })}
                {results.map(|lines| view! { <RunResults lines /> })}
            </Provider>
        </div>
    }
}

/// The "Try it yourself" copy of the run. It has its own [`Lab`], so changes here do not affect the question.
#[component]
fn Sandbox(figure: StepFigure, in_sandbox: RwSignal<bool>) -> impl IntoView {
    let (text, root) = (use_text(), use_route().root());
    let fresh = move || figure.clip.read_value().sandbox();
    let lab = Lab::new(fresh());
    let reset = move |_| lab.update(|session| *session = fresh());
    let href = move || {
        let query =
            lab.with_content(|session: &Session| session.link(Some(text.locale().folder())));
        format!("{root}?{}", query.trim_start_matches('?'))
    };
    view! {
        <Provider value=lab>
            <div class="lesson-sandbox">
                <div class="lesson-buttons">
                    <SandboxToggle in_sandbox label=say!(text, LessonTryClose) />
                    <button class="btn" on:click=reset>{say!(text, LessonReset)}</button>
                    <a href=href target="_blank">{say!(text, LessonOpenLab)}</a>
                </div>
                <Toggles />
                <ClusterView controls=Controls::ALL />
                <Playback />
                <Verdict />
                <p class="quiet">{say!(text, LessonTryNote)}</p>
                <FoldedView figure kind=View::Timelines />
            </div>
        </Provider>
    }
}

/// Switches between the lesson's own run and the sandbox, then focuses the button that switches back.
#[component]
fn SandboxToggle(in_sandbox: RwSignal<bool>, label: String) -> impl IntoView {
    const BUTTON_ID: &str = "switch-run";
    let switch = move |_| {
        in_sandbox.update(|on| *on = !*on);
        focus::after_render(BUTTON_ID);
    };
    view! { <button class="btn" id=BUTTON_ID on:click=switch>{label}</button> }
}
