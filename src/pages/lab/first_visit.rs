//! The invitation to the first lesson.

use highwater_i18n::say;
use leptos::prelude::*;

use crate::browser::storage;
use crate::i18n::use_text;
use crate::route::Route;

/// Set to `seen` once the invitation has been followed or dismissed.
const TOUR_KEY: &str = "highwater.tour";

#[component]
pub fn FirstVisit() -> impl IntoView {
    let text = use_text();
    let seen = RwSignal::new(storage::read(TOUR_KEY).as_deref() == Some("seen"));
    let remember = || storage::write(TOUR_KEY, Some("seen"));
    let dismiss = move |_| {
        remember();
        seen.set(true);
    };
    let lesson = Route::Lab.href(
        &Route::Lesson("first-ten-minutes".to_owned()),
        text.locale(),
    );
    view! {
        <p class="lab-welcome" class:lab-seen=move || seen.get()>
            <a href=lesson on:click=move |_| remember()>{say!(text, FirstVisit)}</a>
            <button type="button" class="btn plain" aria-label=say!(text, TourDismiss) on:click=dismiss>"×"</button>
        </p>
    }
}
