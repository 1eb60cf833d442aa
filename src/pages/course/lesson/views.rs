//! The lab's views, as a lesson step shows them.

use highwater_core::kafka::ids::Offset;
use highwater_i18n::say;
use highwater_lessons::clip::{LessonClip, View};
use highwater_lessons::lanes::StepLanes;
use leptos::prelude::*;

use super::decision::DecisionMarks;
use super::walkthrough::SubjectMarks;
use crate::browser::IS_IN_BROWSER;
use crate::components::cluster::ClusterView;
use crate::components::inspector::Inspector;
use crate::components::messages::MessagesView;
use crate::components::timelines::Timelines;
use crate::i18n::use_text;
use crate::pages::course::marks::cluster_extras;
use crate::pages::course::prose::Fold;
use crate::store::use_lab;

/// The data needed to draw a lesson step's figure: an excerpt of the run, and the state of the
/// step's question.
#[derive(Clone, Copy)]
pub struct StepFigure {
    pub clip: StoredValue<LessonClip>,
    pub number: usize,
    /// Whether its question is still open.
    pub waiting: Signal<bool>,
    /// Set while the reader can answer by dragging the HW.
    pub hw_guess: Signal<Option<Callback<Offset>>>,
    pub subjects: Option<SubjectMarks>,
}

impl StepFigure {
    /// The figure as a still picture of the walkthrough's sentence at `index`, or of none.
    pub fn resting_at(self, index: Option<usize>) -> StepFigure {
        let subjects = self.subjects.map(|marks| marks.resting_at(index));
        StepFigure { subjects, ..self }
    }

    /// The step's lanes, unless they would answer its open question. Reactive.
    pub fn shown_lanes(self) -> Option<StepLanes> {
        let clip = self.clip.read_value();
        let is_withheld = clip.gives_answer_away(View::Timelines) && self.waiting.get();
        if is_withheld {
            None
        } else {
            clip.lanes.clone()
        }
    }
}

/// Renders the cluster, timelines, messages or inspector for the run of the
/// [`Lab`](crate::store::Lab) in the context.
#[component]
pub fn ClipView(figure: StepFigure, kind: View) -> impl IntoView {
    let clip = figure.clip.read_value();
    match kind {
        View::Cluster => view! { <StepClusterView figure /> }.into_any(),
        View::Timelines if clip.views.first() == Some(&kind) => {
            view! { <Timelines panels=Signal::stored(clip.parts) has_switch=false /> }.into_any()
        }
        View::Timelines if IS_IN_BROWSER => view! { <Timelines /> }.into_any(),
        // Use a lazily loaded image in static HTML, because inlining the timelines of every step
        // would make the page large.
        View::Timelines => {
            let src = format!("step-{}.svg", figure.number);
            let alt = say!(use_text(), LessonViewTimelines);
            view! {
                <div class="lesson-timelines">
                    <img src=src alt=alt loading="lazy" tabindex="0" />
                </div>
            }
            .into_any()
        }
        View::Messages => view! { <MessagesView /> }.into_any(),
        View::Inspector => view! { <Inspector /> }.into_any(),
    }
}

#[component]
fn StepClusterView(figure: StepFigure) -> impl IntoView {
    let lab = use_lab();
    let parts = Memo::new(move |_| {
        let clip = figure.clip.read_value();
        clip.cluster_parts_at(figure.waiting.get(), lab.playhead.get())
    });

    move || {
        let clip = figure.clip.read_value();
        let waiting = figure.waiting.get();
        let decisions = DecisionMarks {
            clip: figure.clip,
            subjects: figure.subjects,
            is_asking: waiting,
            lab,
        };
        let extras = cluster_extras(
            clip.marks.clone(),
            figure.subjects,
            Some(decisions),
            waiting,
        );
        let hw_guess = figure.hw_guess.get();
        view! { <ClusterView parts hw_guess extras /> }.into_any()
    }
}

/// Shows the view `kind` in a collapsed section. A view that would reveal the answer is withheld
/// while the question is open.
#[component]
pub fn FoldedView(figure: StepFigure, kind: View) -> impl IntoView {
    let text = use_text();
    let label = match kind {
        View::Cluster => say!(text, LessonViewCluster),
        View::Timelines => say!(text, LessonViewTimelines),
        View::Messages => say!(text, LessonViewMessages),
        View::Inspector => say!(text, LessonViewInspector),
    };

    let needs_app = matches!(kind, View::Messages | View::Inspector);
    let gives_answer_away = figure.clip.read_value().gives_answer_away(kind);
    let locked = move || gives_answer_away && figure.waiting.get();
    // Static HTML has the view too, and the style sheet hides it until the answer is checked.
    let rendered = move || if IS_IN_BROWSER { !locked() } else { !needs_app };

    view! {
        <Fold label needs_app>
            <Show when=locked>
                <p class="quiet lesson-locked">{say!(text, LessonAfterAnswer)}</p>
            </Show>
            <Show when=rendered><ClipView figure kind /></Show>
        </Fold>
    }
}
