//! A button that copies text.

use gloo_timers::future::TimeoutFuture;
use highwater_i18n::say;
use leptos::prelude::*;
use leptos::task::spawn_local;

use crate::browser::clipboard;
use crate::i18n::use_text;

const FEEDBACK_MS: u32 = 2_500;

/// Copies `content` to the clipboard and briefly shows whether that worked.
#[component]
pub fn CopyButton(
    /// The text to copy. It is read only when the button is clicked.
    #[prop(into)]
    content: Signal<String>,
    /// The button's text, which defaults to "Copy".
    #[prop(optional, into)]
    label: Option<String>,
) -> impl IntoView {
    let text = use_text();
    let label = label.unwrap_or_else(|| say!(text, Copy));
    let feedback = RwSignal::new(None);

    let copy = move |_| {
        let content = content.get_untracked();
        spawn_local(async move {
            // Use `try_set`, because the button may have been removed during either `await`.
            feedback.try_set(Some(match clipboard::write(&content).await {
                Ok(()) => say!(text, Copied),
                Err(_) => say!(text, CopyFailed),
            }));
            TimeoutFuture::new(FEEDBACK_MS).await;
            feedback.try_set(None);
        });
    };

    view! {
        <button type="button" class="btn" aria-live="polite" on:click=copy>
            {move || feedback.get().unwrap_or_else(|| label.clone())}
        </button>
    }
}
