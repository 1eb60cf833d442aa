//! A reload button for downloads that fail after a redeploy.

use highwater_i18n::say;
use leptos::prelude::*;

use crate::i18n::use_text;

/// Suggests a reload: a redeploy removes the files that an open page refers to.
#[component]
pub fn ReloadHint() -> impl IntoView {
    let text = use_text();
    view! {
        " " {say!(text, AppMayBeOutdated)} " "
        <button class="btn" on:click=|_| drop(location().reload())>{say!(text, AppReload)}</button>
    }
}
