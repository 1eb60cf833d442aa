//! The stage: the playhead's sentence above the cluster of each run.

use highwater_core::sim::Instant;
use highwater_diagram::part::Parts;
use highwater_diagram::side::Side;
use highwater_diagram::story::{self, SceneSentence};
use highwater_diagram::with_non_breaking_durations;
use highwater_i18n::Text;
use highwater_lab::controls::Controls;
use highwater_lab::session::playback::Caption;
use highwater_lab::session::present::Present;
use highwater_lab::session::{RunResult, Session};
use leptos::prelude::*;

use crate::components::cluster::ClusterView;
use crate::components::playback::caption::{caption_text, politeness};
use crate::components::run_key::RunName;
use crate::i18n::use_run_text;
use crate::store::{Lab, use_lab};

#[component]
pub fn Stage(controls: Controls, #[prop(optional)] parts: Parts) -> impl IntoView {
    let lab = use_lab();
    let is_comparing = Memo::new(move |_| lab.run_b.read().is_some());
    let caption = lab.select(Session::caption);
    // The explanation of an event, or the words for two runs, would not fit in large type.
    let is_long = move || is_comparing.get() || matches!(caption.get(), Caption::Event { .. });
    let text = use_run_text();
    let sentence = move || with_non_breaking_durations(&describe(&text.get(), lab, caption.get()));

    view! {
        <div class="lab-stage stage">
            <p
                class="lab-sentence"
                class:lab-sentence-long=is_long
                class:lab-sentence-pair=is_comparing
                aria-live=move || politeness(lab)
                aria-atomic="true"
            >
                {sentence}
            </p>
            <div class="lab-clusters">
                <RunCluster side=Side::A controls parts />
                <Show when=move || is_comparing.get()><RunCluster side=Side::B controls parts /></Show>
            </div>
        </div>
    }
}

/// The stage's sentence for all runs. Reactive.
fn describe(text: &Text, lab: Lab, caption: Caption) -> String {
    let limit = lab.peek(Session::until).unwrap_or(lab.run.get().end());
    let is_comparing = lab.run_b.read().is_some();
    let of_run = |side| scene_sentence(text, &lab.result(side), caption, side, limit);

    match [
        of_run(Side::A),
        is_comparing.then(|| of_run(Side::B)).flatten(),
    ] {
        [None, None] => caption_text(text, lab, caption),
        [Some(only), _] if !is_comparing => only.describe(text),
        both => SceneSentence::describe_both(text, &both),
    }
}

/// `None` before a run's first scene, and for the caption of one event.
fn scene_sentence(
    text: &Text,
    result: &RunResult,
    caption: Caption,
    side: Side,
    limit: Instant,
) -> Option<SceneSentence> {
    let run = &result.run;
    let consequence = |scene: &_, limit| {
        story::describe_main_consequence(text, run, result.analyzed(), scene, limit)
    };

    match caption {
        Caption::Present(now) => {
            let present = Present::new(text, result, now);
            let scene = present.scene()?;
            Some(SceneSentence {
                title: present.title()?,
                consequence: consequence(&scene, now),
            })
        }
        Caption::Scenes(scenes) if !run.steps.is_empty() => {
            let (index, is_over) = scenes[side]?;
            let scene = result.scenes.all().get(index)?;
            Some(SceneSentence {
                title: story::scene_title(text, run, result.index(), scene, limit),
                consequence: if is_over {
                    consequence(scene, result.end())
                } else {
                    String::new()
                },
            })
        }
        Caption::Scenes(_) | Caption::Event { .. } => None,
    }
}

/// One run's cluster, under its name in a comparison.
#[component]
fn RunCluster(side: Side, controls: Controls, parts: Parts) -> impl IntoView {
    let lab = use_lab();
    let name = move || {
        lab.run_b
            .read()
            .is_some()
            .then(|| view! { <p class="run-key"><RunName side /></p> })
    };
    view! { <div>{name}<ClusterView controls parts is_stage=true side /></div> }
}
