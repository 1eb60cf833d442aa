//! The question of a lesson step, and the explanation of its answer.

use highwater_i18n::say;
use highwater_lessons::content::Prediction;
use leptos::prelude::*;

use super::answer::StepAnswer;
use super::player::StepPlayer;
use super::walkthrough::{AnsweringSentence, Conclusion, Sentences};
use crate::browser::IS_IN_BROWSER;
use crate::components::question::Question;
use crate::i18n::use_text;
use crate::pages::course::prose::{Prose, Trace, inline};

#[component]
pub fn StepQuestion(
    prediction: Prediction,
    answer: StepAnswer,
    /// Replaces the label of the button that submits the answer.
    action: Option<String>,
    /// Notifies when the bar's button submits the answer. `None` if the question has that button.
    submit: Option<Trigger>,
    /// The text between the sentences that lead up to the question and the question itself.
    intro_html: String,
    player: StepPlayer,
    number: usize,
) -> impl IntoView {
    let text = use_text();
    let Prediction {
        prompt,
        question,
        hw_choices,
        optional,
        sentences_html,
        feedback_html,
        trace,
    } = prediction;

    let hint = (IS_IN_BROWSER && !hw_choices.is_empty()).then(|| say!(text, LessonDragHint));
    let prompt = move || {
        let tag = optional.then(
            || view! { <small class="lesson-optional">{say!(text, LessonOptional)}</small>" " },
        );
        view! { {tag}{inline(&prompt)} }
    };

    let walkthrough = player.outcome_walkthrough();
    let clip = player.clip;
    let sentences = StoredValue::new(sentences_html);
    let explanation = Callback::new(move |()| {
        let feedback = view! { <Prose html=feedback_html.clone() /><Trace lines=trace.clone() /> };
        let Some(player) = walkthrough else {
            return feedback.into_any();
        };
        // The explanation continues after the sentences that led up to the question.
        let first = player.walkthrough.read_value().lead_up;
        let retry = IS_IN_BROWSER.then(|| {
            view! {
                <button class="btn plain" on:click=move |_| answer.response.set(None)>
                    {say!(text, QuestionRetry)}
                </button>
            }
        });
        view! {
            <Sentences player clip first html=sentences.get_value() />
            <Conclusion player>{feedback}{retry}</Conclusion>
        }
        .into_any()
    });

    // A walkthrough goes outside the question's box, so that a narrow screen can put the picture
    // between the two.
    let grades_only = IS_IN_BROWSER && walkthrough.is_some();
    view! {
        <div class="lesson-question" class:walk-later=move || player.is_leading_up()>
            {(!intro_html.is_empty()).then(|| view! { <Prose html=intro_html /> })}
            <Question
                id=format!("question-{number}")
                question
                prompt
                response=answer.response
                picks=answer.picks
                action
                hint
                is_playing_outcome=player.playing_outcome
                submit
                grades_only
            >
                {match walkthrough {
                    Some(player) if grades_only => {
                        view! { <AnsweringSentence player html=sentences.get_value() /> }.into_any()
                    }
                    _ => explanation.run(()),
                }}
            </Question>
        </div>
        <Show when=move || grades_only && !player.waiting.get()>{explanation.run(())}</Show>
    }
}
