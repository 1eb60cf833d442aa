//! The trademark line at the foot of every page. Widgets and embedded lessons have none.

use highwater_i18n::say;
use leptos::prelude::*;

use crate::i18n::{Localized, use_text};
use crate::route::use_route;

/// The file with the notices and the licences, relative to the site root.
pub const NOTICES_FILE: &str = "notices.txt";

#[component]
pub fn Footer() -> impl IntoView {
    view! { <footer class="site-footer"><Localized><Trademark /></Localized></footer> }
}

#[component]
fn Trademark() -> impl IntoView {
    let text = use_text();
    let href = format!("{}{NOTICES_FILE}", use_route().root());
    view! { <p>{say!(text, FooterTrademark)}" "<a href=href>{say!(text, FooterNotices)}</a></p> }
}
