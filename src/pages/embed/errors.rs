//! Invalid attributes, script errors and failed downloads.

use highwater_i18n::say;
use highwater_lab::link::widget::error_messages;
use leptos::prelude::*;

use super::state::Widget;
use crate::i18n::{use_language, use_text};

#[component]
pub fn Errors(widget: Widget) -> impl IntoView {
    let text = use_text();
    let language = use_language();
    let mut errors = widget.missing_run_messages(text);
    let title = if errors.is_empty() {
        errors = error_messages(text, &widget.options.read_value().mistakes);
        say!(text, WidgetWrong)
    } else {
        say!(text, WidgetNoRun)
    };
    let invalid = (!errors.is_empty()).then(|| {
        view! {
            <div class="widget-errors" role="alert">
                <p>{title}</p>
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
