//! The line that says what runs A and B are.

use highwater_diagram::side::Side;
use highwater_i18n::say;
use highwater_lab::session::run_names::differing_settings;
use leptos::prelude::*;

use crate::i18n::use_text;
use crate::store::use_lab;

/// Gives each run's letter with the settings in which it differs. Empty outside a comparison.
#[component]
pub fn RunKey() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let settings = Memo::new(move |_| lab.with_content(|it| differing_settings(text, it)));

    let run = |(side, settings): (Side, String)| {
        view! { <span><b class="run-letter">{side.letter()}</b>" "{settings}</span>" " }
    };
    move || {
        let content = match settings.get()? {
            [a, b] if a == b => say!(text, ComparisonSameSettings).into_any(),
            both => Side::enumerate(both).map(run).collect_view().into_any(),
        };
        Some(view! {
            <p class="run-key" role="group" aria-label=say!(text, ComparisonRuns)>{content}</p>
        })
    }
}
