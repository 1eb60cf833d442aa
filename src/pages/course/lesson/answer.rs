//! The reader's answer to the question of a lesson step.

use highwater_core::kafka::ids::Offset;
use highwater_lab::question::{Question, Response};
use leptos::prelude::*;

use crate::pages::course::draft::StaticPageAnswers;
use crate::pages::course::progress::use_progress;

#[derive(Clone, Copy)]
pub struct StepAnswer {
    pub picks: RwSignal<Vec<usize>>,
    pub response: RwSignal<Option<Response>>,
    /// Whether `picks` differ from those with which the question opens.
    pub has_picked: Memo<bool>,
    /// Notifies when the bar's button submits `picks`.
    pub submit: Trigger,
}

impl StepAnswer {
    /// Restores the answer submitted on the static page, or else the one in the saved progress.
    /// Later responses are saved to the progress.
    pub fn restore(slug: String, step: usize, question: &Question) -> StepAnswer {
        let progress = use_progress();
        let draft = expect_context::<StoredValue<StaticPageAnswers>>()
            .write_value()
            .take(&format!("question-{step}"));
        let response = RwSignal::new(match draft.as_ref().filter(|draft| draft.submitted) {
            // The static page shows the solution even if the submitted answer is incomplete.
            Some(draft) => {
                let answer = question.answer_of(&draft.picks);
                Some(answer.map_or(Response::Revealed, Response::Picked))
            }
            None => untrack(|| progress.with(|progress| progress.response(&slug, step, question))),
        });

        Effect::new(move || {
            progress.update(|progress| progress.respond(&slug, step, response.get().as_ref()))
        });

        let initial = question.initial_picks();
        let picks = RwSignal::new(draft.map_or_else(|| initial.clone(), |draft| draft.picks));
        StepAnswer {
            picks,
            response,
            has_picked: Memo::new(move |_| *picks.read() != initial),
            submit: Trigger::new(),
        }
    }

    /// Lets the reader answer by dragging the high watermark marker: the callback selects the
    /// choice with the nearest offset. `offsets` has one offset per choice. It is empty, and the
    /// result is `None`, if the question is not about the HW.
    pub fn hw_guess_callback(self, offsets: Vec<u64>) -> Option<Callback<Offset>> {
        if offsets.is_empty() {
            return None;
        }
        Some(Callback::new(move |Offset(guess)| {
            let nearest = (0..offsets.len()).min_by_key(|index| offsets[*index].abs_diff(guess));
            self.picks.set(nearest.into_iter().collect());
        }))
    }
}
