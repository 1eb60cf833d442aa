//! One step: its text and question beside its stage.

use highwater_core::kafka::ids::Offset;
use highwater_i18n::say;
use highwater_lab::question::{self as model, Response};
use highwater_lessons::content::{self, Prediction};
use leptos::prelude::*;

use super::navigation::{Navigator, Pager, StepList};
use super::stage::Stage;
use super::views::Figure;
use crate::components::question::Question;
use crate::i18n::use_text;
use crate::pages::course::draft::Draft;
use crate::pages::course::progress::use_progress;
use crate::pages::course::prose::{Prose, Trace, inline};

#[component]
pub fn Step(navigator: Navigator, number: usize) -> impl IntoView {
    let lesson = navigator.lesson.read_value();
    let content::Step {
        heading,
        body_html,
        scene,
        captions,
        trace,
        prediction,
    } = lesson.steps[number - 1].clone();
    let answer = prediction
        .as_ref()
        .map(|prediction| Answer::restore(lesson.entry.slug.clone(), number, &prediction.question));
    let waiting =
        Signal::derive(move || answer.is_some_and(|answer| answer.response.read().is_none()));
    let asked = prediction.zip(answer);
    let hw_guess = asked
        .as_ref()
        .and_then(|(prediction, answer)| answer.hw_guess(prediction.hw_choices.clone()));
    let figure = Figure {
        scene: StoredValue::new(scene),
        number,
        waiting,
        hw_guess,
    };
    view! {
        <section class="lesson-step" id=format!("step-{number}") aria-labelledby=format!("heading-{number}")>
            <div class="lesson-column">
                <div class="lesson-text">
                    <StepList navigator current=number />
                    <h2 id=format!("heading-{number}") tabindex="-1">{inline(&heading)}</h2>
                    <Prose html=body_html />
                    <Trace lines=trace />
                </div>
                {asked.map(|(prediction, answer)| view! { <Ask prediction answer number /> })}
                <Pager navigator current=number waiting />
            </div>
            <Stage figure captions />
        </section>
    }
}

#[derive(Clone, Copy)]
struct Answer {
    picks: RwSignal<Vec<usize>>,
    response: RwSignal<Option<Response>>,
}

impl Answer {
    /// Starts from the static page or the saved progress, and saves every response.
    fn restore(slug: String, step: usize, question: &model::Question) -> Answer {
        let progress = use_progress();
        let draft = expect_context::<StoredValue<Draft>>()
            .write_value()
            .take(&format!("question-{step}"));
        let response = RwSignal::new(match draft.as_ref().filter(|draft| draft.submitted) {
            Some(draft) if question.accepts(&draft.picks) => {
                Some(Response::Picked(draft.picks.clone()))
            }
            Some(_) => Some(Response::Revealed),
            None => untrack(|| progress.with(|progress| progress.response(&slug, step, question))),
        });
        Effect::new(move || {
            progress.update(|progress| progress.respond(&slug, step, response.get().as_ref()))
        });
        Answer {
            picks: RwSignal::new(
                draft.map_or_else(|| question.initial_picks(), |draft| draft.picks),
            ),
            response,
        }
    }

    /// Picks the choice that is nearest to a dragged HW marker.
    fn hw_guess(self, offsets: Vec<u64>) -> Option<Callback<Offset>> {
        (!offsets.is_empty()).then(|| {
            Callback::new(move |Offset(guess)| {
                let nearest =
                    (0..offsets.len()).min_by_key(|index| offsets[*index].abs_diff(guess));
                self.picks.set(nearest.into_iter().collect());
            })
        })
    }
}

#[component]
fn Ask(prediction: Prediction, answer: Answer, number: usize) -> impl IntoView {
    let Prediction {
        prompt,
        question,
        hw_choices,
        feedback_html,
        trace,
    } = prediction;
    let Answer { picks, response } = answer;
    let draggable = cfg!(target_arch = "wasm32") && !hw_choices.is_empty();
    let hint = draggable.then(|| say!(use_text(), LessonDragHint));
    view! {
        <Question id=format!("question-{number}") question prompt=move || inline(&prompt) response picks hint>
            <Prose html=feedback_html.clone() />
            <Trace lines=trace.clone() />
        </Question>
    }
}
