//! The stage: the playhead's sentence above the cluster of each run.

use highwater_core::kafka::message::Node;
use highwater_diagram::side::Side;
use highwater_lab::controls::Controls;
use highwater_lab::session::Session;
use highwater_lab::session::playback::Caption;
use highwater_lab::session::run_names::differing_settings;
use leptos::context::Provider;
use leptos::prelude::*;

use super::keep_sending::KeepSending;
use super::state::use_page;
use crate::components::cluster::{ClusterOverrides, ClusterView};
use crate::components::playback::caption::{CaptionWords, politeness};
use crate::i18n::use_text;

#[component]
pub fn Stage() -> impl IntoView {
    let page = use_page();
    let lab = page.lab;
    let caption = lab.select(Session::caption);
    // The explanation of an event, or the words for two runs, would not fit in large type.
    let is_long = move || page.comparing.get() || matches!(caption.get(), Caption::Event { .. });

    let overrides = ClusterOverrides {
        buttons: vec![(Node::Producer, ViewFn::from(KeepSending))],
        ..ClusterOverrides::default()
    };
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
                <Provider value=overrides>
                    <RunCluster side=Side::A />
                    <Show when=move || page.comparing.get()><RunCluster side=Side::B /></Show>
                </Provider>
            </div>
        </div>
    }
}

/// One run's cluster, under its name in a comparison.
#[component]
fn RunCluster(side: Side) -> impl IntoView {
    let lab = use_page().lab;
    let text = use_text();
    let name = move || {
        let settings = lab.with_content(|session| differing_settings(text, session))?;
        Some(view! {
            <p class="run-key"><span><b class="run-letter">{side.letter()}</b>" "{settings[side].clone()}</span></p>
        })
    };
    view! { <div>{name}<ClusterView controls=Controls::All is_stage=true side /></div> }
}
