//! Says what runs A and B are.

use highwater_diagram::side::Side;
use highwater_i18n::say;
use highwater_lab::session::run_names::differing_settings;
use leptos::prelude::*;

use crate::i18n::use_text;
use crate::store::use_lab;

/// A run's letter, and the settings in which it differs from the other.
#[component]
pub fn RunName(side: Side) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let settings = move || Some(lab.with_content(|it| differing_settings(text, it))?[side].clone());
    view! { <span class="run-name"><b class="run-letter">{side.letter()}</b>" "{settings}</span> }
}

/// Gives each run's letter with the settings in which it differs. Empty outside a comparison.
#[component]
pub fn RunKey() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let settings = Memo::new(move |_| lab.with_content(|it| differing_settings(text, it)));

    move || {
        let content = match settings.get()? {
            [a, b] if a == b => say!(text, ComparisonSameSettings).into_any(),
            _ => view! { <RunName side=Side::A />" "<RunName side=Side::B /> }.into_any(),
        };
        Some(view! {
            <p class="run-key" role="group" aria-label=say!(text, ComparisonRuns)>{content}</p>
        })
    }
}
