//! Wraps the shared dialog component for use on the lab page.

use leptos::prelude::*;

use super::state::use_page;
use crate::components::dialog;

#[component]
pub fn Dialog(title: String, kind: &'static str, children: Children) -> impl IntoView {
    let page = use_page();
    let on_close = Callback::new(move |()| page.modal.set(None));
    view! { <dialog::Dialog title kind on_close>{children()}</dialog::Dialog> }
}
