//! Invalid attributes, script errors and failed downloads.

use highwater_i18n::mistake::{expected, mistake, with_instead};
use highwater_i18n::{Text, say};
use highwater_lab::link::LinkError;
use leptos::prelude::*;

use super::state::Widget;
use crate::i18n::{use_language, use_text};

#[component]
pub fn Errors(widget: Widget) -> impl IntoView {
    let (text, language) = (use_text(), use_language());
    let mut errors: Vec<_> = widget
        .options
        .read_value()
        .mistakes
        .iter()
        .map(|error| describe(text, error))
        .collect();
    widget
        .lab
        .peek(|session| errors.extend(session.errors().iter().map(|error| mistake(text, error))));
    let invalid = (!errors.is_empty()).then(|| {
        view! {
            <div class="widget-errors" role="alert">
                <p>{say!(text, WidgetWrong)}</p>
                <ul>{errors.into_iter().map(|error| view! { <li>{error}</li> }).collect_view()}</ul>
            </div>
        }
    });
    let failed = move || {
        let recording = widget
            .load_error
            .read_value()
            .as_ref()
            .map(|error| error.message(text));
        recording
            .or(language.error())
            .map(|error| view! { <p class="widget-errors" role="alert">{error}</p> })
    };
    (invalid, failed)
}

fn describe(text: &Text, error: &LinkError) -> String {
    // Authors do not write the version, so the lab's explanation of a truncated or newer link applies.
    if error.part == "v" {
        return error.message(text);
    }
    let (found, expected) = (
        format!("`{}`", error.found),
        expected(text, &error.expected),
    );
    let message = say!(
        text,
        WidgetMistake,
        part = error.part,
        found = found,
        expected = expected
    );
    with_instead(text, message, error.instead.as_deref())
}
