//! Writes `embed.html`, the page that widgets load in a frame.

use anyhow::Result;
use highwater::route::Route;
use highwater_i18n::{Locale, say};
use leptos::prelude::*;

use crate::document::Page;
use crate::site::{Site, text};

pub fn write(site: &Site) -> Result<()> {
    let page = Page {
        route: Route::Embed,
        locale: Locale::En,
        title: "Kafka replication".to_owned(),
        description: String::new(),
        preview: None,
    };
    site.write_page(page, || {
        let placeholders = Locale::ALL.map(|locale| view! { <Placeholder locale /> });
        view! { <main id="main" class="widget">{placeholders}</main> }
    })
}

/// Shown until the app starts. The style sheet picks the language and the state, and the boot script completes the link.
#[component]
fn Placeholder(locale: Locale) -> impl IntoView {
    let text = text(locale);
    view! {
        <div class="widget-placeholder" lang=locale.tag()>
            <h1>{say!(text, WidgetPlaceholder)}</h1>
            <button type="button" class="btn main">{say!(text, WidgetRun)}</button>
            <p role="status">{say!(text, WidgetLoading)}</p>
            <noscript>{say!(text, WidgetNeedsScripts)}</noscript>
            <a href="./" target="_blank" rel="noopener">{say!(text, OpenInLab)}</a>
        </div>
    }
}
