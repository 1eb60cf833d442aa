//! The button that opens the Share dialog for a lesson step.

use highwater_i18n::say;
use highwater_lab::snippet::{EmbedForm, FigureKind, LessonStep};
use leptos::prelude::*;

use super::navigation::Navigator;
use crate::browser::focus;
use crate::components::share::{ShareDialog, site_url};
use crate::i18n::use_text;
use crate::route::Route;

#[component]
pub fn ShareStepButton(navigator: Navigator) -> impl IntoView {
    const BUTTON_ID: &str = "open-share";
    let text = use_text();
    let is_open = RwSignal::new(false);
    let on_close = Callback::new(move |()| {
        is_open.set(false);
        focus::after_render(BUTTON_ID);
    });

    let dialog = move || {
        if !is_open.get() {
            return None;
        }

        let number = untrack(|| navigator.step());
        let lesson = navigator.lesson.read_value();
        let step = &lesson.steps[number - 1];
        let slug = lesson.entry.slug.clone();
        let page = Route::Lesson(slug.clone()).path(text.locale());
        let link = format!("{}{page}?step={number}", site_url());

        let session = step.clip.sandbox();
        let mut form = EmbedForm {
            lesson: Some(LessonStep {
                slug,
                title: lesson.entry.title.replace('`', ""),
                number,
                has_question: step.prediction.is_some(),
            }),
            ..EmbedForm::new(text.locale())
        };
        form.figure.heading = step.heading.replace('`', "");
        form.choose_kind(FigureKind::Step, &session);
        Some(view! { <ShareDialog session form draft_key=number.to_string() link on_close /> })
    };

    view! {
        <button
            type="button"
            class="btn lesson-share"
            id=BUTTON_ID
            aria-haspopup="dialog"
            on:click=move |_| is_open.set(true)
        >
            {say!(text, LessonShare)}
        </button>
        {dialog}
    }
}
