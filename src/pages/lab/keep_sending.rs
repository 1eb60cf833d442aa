//! The switch on the producer's card that starts and stops steady traffic.

use highwater_i18n::say;
use highwater_lab::session::{Command, Session};
use leptos::prelude::*;

use crate::i18n::use_text;
use crate::store::use_lab;

#[component]
pub fn KeepSending() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let is_on = lab.select(Session::is_sending);

    view! {
        <button
            type="button"
            class="lab-switch"
            role="switch"
            aria-checked=move || is_on.get().to_string()
            on:click=move |_| lab.dispatch(Command::KeepSending(!is_on.get_untracked()))
        >
            {say!(text, ControlKeepSending)}
        </button>
    }
}
