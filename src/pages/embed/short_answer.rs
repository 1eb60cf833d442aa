//! A widget's `answer=short`: one result and one sentence, with the rest behind "Full verdict".

use highwater_lab::session::playback::Progress;
use highwater_lab::short_answer::ShortAnswer;
use leptos::prelude::*;

use crate::components::verdict::Disclosure;
use crate::components::verdict::cause::use_forecast;
use crate::components::verdict::full::FullVerdict;
use crate::components::verdict::short::{ShortVerdict, use_short_answer};
use crate::i18n::use_run_text;
use crate::store::use_lab;

#[component]
pub fn FigureAnswer() -> impl IntoView {
    let text = use_run_text();
    let is_revealed = use_lab().select(|session| session.until().is_none());
    let has_errors = use_lab().select(|session| !session.errors().is_empty());
    // A figure that plays keeps the answer's room, but does not give its end away.
    let is_waiting = use_lab().select(|it| !it.is_live() && it.progress() == Progress::Playing);
    let is_open = RwSignal::new(false);
    let answer = use_short_answer(move |session| ShortAnswer::for_figure(&text.get(), session));
    let forecast = use_forecast(move || answer.read().open_wait);

    view! {
        <Show when=move || is_revealed.get()>
            <div class="verdict" class:verdict-waiting=is_waiting>
                <ShortVerdict answer forecast><Disclosure is_open attr:hidden=has_errors /></ShortVerdict>
                <Show when=move || is_open.get()><FullVerdict /></Show>
            </div>
        </Show>
    }
}
