//! The results of runs A and B, one line under each.

use highwater_i18n::say;
use highwater_lessons::lanes::RUN_LETTERS;
use leptos::prelude::*;

use crate::i18n::use_text;
use crate::pages::course::prose::inline;

#[component]
pub fn RunResults(
    lines: [String; 2],
    /// Whether the picture shows the moment that the lines describe. They keep their space either
    /// way.
    #[prop(into)]
    is_shown: Signal<bool>,
) -> impl IntoView {
    let cards = RUN_LETTERS.into_iter().zip(lines).map(|(letter, line)| {
        view! { <p><b class="lesson-letter">{letter}</b>" "<span>{inline(&line)}</span></p> }
    });
    view! {
        <div
            class="lesson-sides lesson-run-results"
            class:lesson-elsewhere=move || !is_shown.get()
            role="group"
            aria-label=say!(use_text(), LessonResults)
        >
            {cards.collect_view()}
        </div>
    }
}
