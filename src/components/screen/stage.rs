//! The stage: the playhead's sentence above the cluster of each run.

use highwater_diagram::part::Parts;
use highwater_diagram::side::Side;
use highwater_lab::controls::Controls;
use highwater_lab::session::Session;
use highwater_lab::session::playback::Caption;
use highwater_lab::session::run_names::differing_settings;
use leptos::prelude::*;

use crate::components::cluster::ClusterView;
use crate::components::playback::caption::{CaptionWords, politeness};
use crate::i18n::use_text;
use crate::store::use_lab;

#[component]
pub fn Stage(controls: Controls, #[prop(optional)] parts: Parts) -> impl IntoView {
    let lab = use_lab();
    let is_comparing = Memo::new(move |_| lab.run_b.read().is_some());
    let caption = lab.select(Session::caption);
    // The explanation of an event, or the words for two runs, would not fit in large type.
    let is_long = move || is_comparing.get() || matches!(caption.get(), Caption::Event { .. });

    view! {
        <div class="lab-stage stage">
            <p
                class="lab-sentence"
                class:lab-sentence-long=is_long
                aria-live=move || politeness(lab)
                aria-atomic="true"
            >
                <CaptionWords caption />
            </p>
            <div class="lab-clusters">
                <RunCluster side=Side::A controls parts />
                <Show when=move || is_comparing.get()><RunCluster side=Side::B controls parts /></Show>
            </div>
        </div>
    }
}

/// One run's cluster, under its name in a comparison.
#[component]
fn RunCluster(side: Side, controls: Controls, parts: Parts) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let name = move || {
        let settings = lab.with_content(|session| differing_settings(text, session))?;
        Some(view! {
            <p class="run-key"><span><b class="run-letter">{side.letter()}</b>" "{settings[side].clone()}</span></p>
        })
    };
    view! { <div>{name}<ClusterView controls parts is_stage=true side /></div> }
}
