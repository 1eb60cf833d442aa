//! A widget's `answer=short` or `why`: one result and its cause, with the rest behind "Full verdict".

use highwater_lab::figure::AnswerLength;
use highwater_lab::session::playback::Progress;
use highwater_lab::short_answer::ShortAnswer;
use leptos::html::Div;
use leptos::prelude::*;

use crate::components::verdict::Disclosure;
use crate::components::verdict::cause::{fit_cause, use_forecast};
use crate::components::verdict::full::FullVerdict;
use crate::components::verdict::short::{ShortVerdict, use_short_answer};
use crate::i18n::use_run_text;
use crate::store::use_lab;

#[component]
pub fn FigureAnswer(length: AnswerLength) -> impl IntoView {
    let text = use_run_text();
    let is_revealed = use_lab().select(|session| session.until().is_none());
    let has_errors = use_lab().select(|session| !session.errors().is_empty());
    // A figure that plays keeps the answer's room, but does not give its end away.
    let is_waiting = use_lab().select(|it| !it.is_live() && it.progress() == Progress::Playing);
    let is_open = RwSignal::new(false);
    let answer =
        use_short_answer(move |session| ShortAnswer::for_figure(&text.get(), session, length));
    let forecast = use_forecast(move || answer.read().open_wait);

    let has_list = length == AnswerLength::Why;
    let node = NodeRef::<Div>::new();
    let reason = Memo::new(move |_| answer.read().reason.clone());
    fit_cause(node, move || {
        let _ = (reason.get(), forecast.get());
        has_list && !is_open.get()
    });

    view! {
        <Show when=move || is_revealed.get()>
            <div class="verdict" class:verdict-why=has_list class:verdict-waiting=is_waiting node_ref=node>
                <ShortVerdict answer forecast><Disclosure is_open attr:hidden=has_errors /></ShortVerdict>
                <Show when=move || is_open.get()><FullVerdict /></Show>
            </div>
        </Show>
    }
}
