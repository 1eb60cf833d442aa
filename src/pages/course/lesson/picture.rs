//! The picture of a step's own run: its cluster, lanes, metrics and results.

use highwater_core::sim::Instant;
use highwater_diagram::side::Side;
use highwater_lessons::clip::{LessonClip, View};
use leptos::context::Provider;
use leptos::html::Div;
use leptos::prelude::*;

use super::lanes::LanesView;
use super::layers::LayeredCluster;
use super::metrics::MetricTiles;
use super::player::StepPlayer;
use super::views::{ClipView, StepFigure};
use crate::browser::{IS_IN_BROWSER, scroll};
use crate::components::cluster::ClusterOverrides;
use crate::components::legend::Legend;
use crate::pages::course::more::PlaybackCaption;
use crate::pages::course::prose::inline;
use crate::store::Lab;

#[component]
pub fn StepPicture(
    figure: StepFigure,
    player: StepPlayer,
    overrides: ClusterOverrides,
    /// The result lines of runs A and B, in a comparison.
    results: Option<[String; 2]>,
    /// The text directly under the cluster.
    caption: ViewFn,
) -> impl IntoView {
    let element = NodeRef::<Div>::new();
    reveal_on_playback(element, player);

    let end = end_of_playback(player).at;
    let shows_results =
        Memo::new(move |_| player.finished.get() && player.lab.playhead.get().at == end);
    let own_overrides = with_results(overrides.clone(), results.clone(), shows_results.into());
    let notes = own_overrides.run_notes.clone();

    let layout = Layout::of(&figure.clip.read_value());
    let metrics = figure.clip.read_value().metrics.clone();
    // The legend comes last, so that a short screen shows the caption instead.
    let legend = move || view! { <Legend entries=Memo::new(|_| Vec::new()) is_main=true /> };

    view! {
        <Provider value=own_overrides>
            <div
                class="lesson-picture"
                class:lesson-played=move || highlights_record(player) && player.finished.get()
                class:walk-opening=!IS_IN_BROWSER && untrack(|| player.is_leading_up())
                node_ref=element
                on:click=move |_| player.skip_to_outcome()
            >
                <MainView figure player layout notes />
                {caption.run()}
                <LanesOrRoom figure player />
                <MetricTiles metrics />
                {(layout == Layout::Layered).then(legend)}
                <Narration player />
            </div>
        </Provider>
        {(!IS_IN_BROWSER).then(|| view! { <LaterPictures figure player overrides results /> })}
    }
}

/// How a step draws its first view.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Layout {
    /// A cluster that keeps its height while the sentences or the lanes move the playhead.
    Layered,
    Plain(View),
}

impl Layout {
    fn of(clip: &LessonClip) -> Layout {
        match clip.views[0] {
            _ if clip.walkthrough.is_some() => Layout::Layered,
            View::Cluster if clip.lanes.is_some() => Layout::Layered,
            kind => Layout::Plain(kind),
        }
    }
}

#[component]
fn MainView(
    figure: StepFigure,
    player: StepPlayer,
    layout: Layout,
    /// The results of runs A and B. A cluster shows them itself, with the runs' names.
    notes: Option<[ViewFn; 2]>,
) -> impl IntoView {
    match layout {
        Layout::Layered => view! { <LayeredCluster figure player=player.walkthrough /> }.into_any(),
        Layout::Plain(kind @ View::Cluster) => view! { <ClipView figure kind /> }.into_any(),
        Layout::Plain(kind) => view! { {notes.map(lettered)}<ClipView figure kind /> }.into_any(),
    }
}

/// Lanes that are still to appear reserve their room, so that the picture is centred with them.
#[component]
fn LanesOrRoom(figure: StepFigure, player: StepPlayer) -> impl IntoView {
    let is_leading_up = Memo::new(move |_| player.is_leading_up());
    let lanes = move || match figure.shown_lanes() {
        Some(lanes) if !is_leading_up.get() => {
            view! { <LanesView lanes is_asking=figure.waiting is_finished=player.finished /> }
                .into_any()
        }
        _ => view! { <div class="lesson-lanes-room"></div> }.into_any(),
    };
    figure.clip.read_value().lanes.is_some().then_some(lanes)
}

/// Describes the events of a single run without a walkthrough. The step's text already describes
/// the instant at which playback stops.
#[component]
fn Narration(player: StepPlayer) -> impl IntoView {
    let clip = player.clip.read_value();
    let is_narrated = clip.narrate && clip.scripts.len() == 1 && clip.walkthrough.is_none();
    let end = end_of_playback(player);
    let is_shown = move || is_narrated && !player.waiting.get() && player.lab.playhead.get() != end;
    view! { <Show when=is_shown><PlaybackCaption /></Show> }
}

/// The instant at which playback stops. A step that does not play stays where it opens.
fn end_of_playback(player: StepPlayer) -> Instant {
    let clip = player.clip.read_value();
    if clip.pause == clip.outcome {
        player.lab.playhead.get_untracked()
    } else {
        clip.outcome
    }
}

/// A walkthrough marks its own subjects, in place of the step's record.
fn highlights_record(player: StepPlayer) -> bool {
    player.outcome_walkthrough().is_none()
}

/// Adds the `results` of a comparison to the names of its runs.
fn with_results(
    overrides: ClusterOverrides,
    results: Option<[String; 2]>,
    is_shown: Signal<bool>,
) -> ClusterOverrides {
    ClusterOverrides {
        run_notes: results.map(|lines| lines.map(|line| run_result(line, is_shown))),
        ..overrides
    }
}

/// A run's result. It keeps its room while the picture shows another moment.
fn run_result(line: String, is_shown: Signal<bool>) -> ViewFn {
    ViewFn::from(move || {
        view! {
            " "
            <span class="lesson-run-result" class:lesson-elsewhere=move || !is_shown.get()>
                {inline(&line)}
            </span>
        }
    })
}

fn lettered(results: [ViewFn; 2]) -> impl IntoView {
    let line = |(side, result): (Side, ViewFn)| {
        view! { <p class="cl-run"><b>{side.letter()}</b>{result.run()}</p> }
    };
    let lines = Side::enumerate(results).map(line);
    view! { <div class="lesson-sides">{lines.collect_view()}</div> }
}

/// Scrolls to `element` when the step starts to play its outcome, and on each replay.
fn reveal_on_playback(element: NodeRef<Div>, player: StepPlayer) {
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
}

/// A static page cannot play, so it also gets the pictures of the question and of the outcome,
/// unless the step opens with them.
#[component]
fn LaterPictures(
    figure: StepFigure,
    player: StepPlayer,
    overrides: ClusterOverrides,
    results: Option<[String; 2]>,
) -> impl IntoView {
    let picture = |answered: bool| {
        let overrides = with_results(overrides.clone(), results.clone(), answered.into());
        view! { <Provider value=overrides><StaticPicture figure answered /></Provider> }
    };
    let question = untrack(|| player.is_leading_up()).then(|| picture(false));
    let outcome = (!player.finished.get_untracked()).then(|| picture(true));

    view! {
        {question.map(|picture| view! { <div class="lesson-picture walk-later">{picture}</div> })}
        {outcome.map(|picture| view! {
            <div class="lesson-outcome" class:lesson-played=highlights_record(player)>{picture}</div>
        })}
    }
}

/// The cluster and lanes at the step's question or at its outcome, for readers whose browser cannot
/// run the app.
#[component]
fn StaticPicture(figure: StepFigure, answered: bool) -> impl IntoView {
    let lab = Lab::new(figure.clip.read_value().session(answered));
    let figure = StepFigure {
        waiting: (!answered).into(),
        ..figure.resting_at(None)
    };
    let lanes = untrack(|| figure.shown_lanes());
    view! {
        <Provider value=lab>
            <ClipView figure kind=View::Cluster />
            {lanes.map(|lanes| view! {
                <LanesView lanes is_asking=figure.waiting is_finished=Signal::stored(answered) />
            })}
        </Provider>
    }
}
