//! The picture of a step's own run: its cluster, lanes, metrics and results.

use highwater_core::sim::Instant;
use highwater_diagram::side::Side;
use highwater_lessons::clip::View;
use leptos::context::Provider;
use leptos::html::Div;
use leptos::prelude::*;

use super::lanes::LanesView;
use super::layers::LayeredCluster;
use super::metrics::MetricTiles;
use super::player::StepPlayer;
use super::views::{ClipView, StepFigure};
use crate::browser::scroll;
use crate::components::cluster::ClusterOverrides;
use crate::components::legend::Legend;
use crate::pages::course::more::PlaybackCaption;
use crate::pages::course::prose::inline;
use crate::store::Lab;

const IS_IN_BROWSER: bool = cfg!(target_arch = "wasm32");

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
    let clip = figure.clip.get_value();
    let element = NodeRef::<Div>::new();
    reveal_on_playback(element, player);

    let is_leading_up = Memo::new(move |_| player.is_leading_up());
    let with_results = |is_shown: Signal<bool>| ClusterOverrides {
        run_notes: results
            .clone()
            .map(|lines| lines.map(|it| run_result(it, is_shown))),
        ..overrides.clone()
    };

    // A static page cannot play, so it also gets pictures of the question and of the outcome.
    let static_picture = |answered: bool| {
        let overrides = with_results(answered.into());
        view! { <Provider value=overrides><StaticPicture figure answered /></Provider> }
    };
    let has_static_question = !IS_IN_BROWSER && is_leading_up.get_untracked();
    let question = has_static_question.then(|| {
        let picture = static_picture(false);
        view! { <div class="lesson-picture walk-later">{picture}</div> }
    });
    // A walkthrough marks its own subjects, in place of the step's record.
    let highlights_record = player.outcome_walkthrough().is_none();
    let outcome = (!IS_IN_BROWSER && !player.finished.get_untracked()).then(|| {
        let picture = static_picture(true);
        view! { <div class="lesson-outcome" class:lesson-played=highlights_record>{picture}</div> }
    });

    // The step's text already describes the instant at which playback stops, so a caption is shown
    // only at other instants.
    let playback_end: Instant = if clip.pause == clip.outcome {
        player.lab.playhead.get_untracked()
    } else {
        clip.outcome.into()
    };
    let narrate = clip.narrate && clip.scripts.len() == 1 && clip.walkthrough.is_none();
    let shows_caption =
        move || narrate && !player.waiting.get() && player.lab.playhead.get() != playback_end;
    let shows_results = Memo::new(move |_| {
        player.finished.get() && player.lab.playhead.get().at == playback_end.at
    });

    // Lanes that are still to appear reserve their room, so that the picture is centred with them.
    let has_lanes = clip.lanes.is_some();
    let lanes = move || match figure.shown_lanes().filter(|_| !is_leading_up.get()) {
        Some(lanes) => {
            view! { <LanesView lanes is_asking=figure.waiting is_finished=player.finished /> }
                .into_any()
        }
        None => has_lanes
            .then(|| view! { <div class="lesson-lanes-room"></div> })
            .into_any(),
    };

    let kind = clip.views[0];
    let is_layered = player.walkthrough.is_some() || (has_lanes && kind == View::Cluster);
    let overrides = with_results(shows_results.into());
    // Only a cluster has the runs' names, with which their results stand.
    let loose_results = if is_layered || kind == View::Cluster {
        None
    } else {
        overrides.run_notes.clone().map(lettered)
    };
    let main_view = move || {
        if is_layered {
            view! { <LayeredCluster figure player=player.walkthrough /> }.into_any()
        } else {
            view! { <ClipView figure kind /> }.into_any()
        }
    };

    // The legend comes last, so that a short screen shows the caption instead.
    let legend = move || view! { <Legend entries=Memo::new(|_| Vec::new()) is_main=true /> };

    view! {
        <Provider value=overrides>
            <div
                class="lesson-picture"
                class:lesson-played=move || highlights_record && player.finished.get()
                class:walk-opening=has_static_question
                node_ref=element
                on:click=move |_| player.skip_to_outcome()
            >
                {loose_results}
                {main_view()}
                {caption.run()}
                {lanes}
                <MetricTiles metrics=clip.metrics />
                {is_layered.then(legend)}
                <Show when=shows_caption><PlaybackCaption /></Show>
            </div>
        </Provider>
        {question}
        {outcome}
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
