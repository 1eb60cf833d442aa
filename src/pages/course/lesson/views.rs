//! The lab's views, as a lesson step shows them.

use highwater_core::kafka::ids::Offset;
use highwater_i18n::say;
use highwater_lessons::scene::{Scene, View, cluster_parts};
use leptos::prelude::*;

use crate::components::cluster::ClusterView;
use crate::components::inspector::Inspector;
use crate::components::messages::MessagesView;
use crate::components::timelines::Timelines;
use crate::i18n::use_text;

const LIVE: bool = cfg!(target_arch = "wasm32");

/// What a step shows.
#[derive(Clone, Copy)]
pub struct Figure {
    pub scene: StoredValue<Scene>,
    /// The number of the step.
    pub number: usize,
    /// Whether its question is still open.
    pub waiting: Signal<bool>,
    pub hw_guess: Option<Callback<Offset>>,
}

/// One view of the store in context.
#[component]
pub fn SceneView(figure: Figure, kind: View) -> impl IntoView {
    let content = match kind {
        View::Cluster => return view! { <Cluster figure /> }.into_any(),
        View::Timelines if figure.scene.read_value().views.first() == Some(&kind) => {
            let panels = [0, 1, 2].map(|panel| panel == figure.scene.read_value().panel);
            view! { <Timelines panels=Signal::stored(panels) /> }.into_any()
        }
        // Static pages load folded timelines as a picture, which also replaces the views that need the app.
        _ if !LIVE => {
            let alt = say!(use_text(), LessonViewTimelines);
            view! { <img src=format!("step-{}.svg", figure.number) alt=alt loading="lazy" tabindex="0" /> }.into_any()
        }
        View::Timelines => view! { <Timelines /> }.into_any(),
        View::Messages => return view! { <MessagesView /> }.into_any(),
        View::Inspector => return view! { <Inspector /> }.into_any(),
    };
    view! { <div class="lesson-timelines">{content}</div> }.into_any()
}

#[component]
fn Cluster(figure: Figure) -> impl IntoView {
    move || {
        let (scene, waiting) = (figure.scene.read_value(), figure.waiting.get());
        let parts = cluster_parts(&scene.parts, if waiting { &scene.spoilers } else { &[] });
        match figure.hw_guess.filter(|_| LIVE && waiting) {
            Some(hw_guess) => view! { <ClusterView parts hw_guess /> }.into_any(),
            None => view! { <ClusterView parts /> }.into_any(),
        }
    }
}

/// A view that is rendered only while it is unfolded.
#[component]
pub fn FoldedView(figure: Figure, kind: View) -> impl IntoView {
    let text = use_text();
    let label = match kind {
        View::Cluster => say!(text, LessonViewCluster),
        View::Timelines => say!(text, LessonViewTimelines),
        View::Messages => say!(text, LessonViewMessages),
        View::Inspector => say!(text, LessonViewInspector),
    };
    let needs_app = matches!(kind, View::Messages | View::Inspector);
    let rendered = RwSignal::new(!LIVE && !needs_app);
    let toggle =
        move |event| rendered.set(event_target::<web_sys::HtmlDetailsElement>(&event).open());
    view! {
        <details class="lesson-fold" class:lesson-live=needs_app on:toggle=toggle>
            <summary>{label}</summary>
            <Show when=move || rendered.get()><SceneView figure kind /></Show>
        </details>
    }
}
