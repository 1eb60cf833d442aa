//! Writes `embed.html`, the page that widgets load in a frame.

use anyhow::Result;
use highwater::route::Route;
use highwater_i18n::{Locale, say};
use leptos::prelude::*;

use crate::document::PageMetadata;
use crate::shell::Shell;
use crate::site::{Site, text};

pub fn write(site: &Site) -> Result<()> {
    site.write("embed.html", render_html(site, &site.shell))
}

/// Renders `embed.html`, for the site or for the zip of self-hosted widget files.
pub fn render_html(site: &Site, shell: &Shell) -> String {
    let page = PageMetadata {
        route: Route::Embed,
        locale: Locale::En,
        title: "Kafka replication".to_owned(),
        description: String::new(),
        preview: None,
    };

    let lab_url = shell.lab_url(&page.route);
    site.render_page(page, shell.clone(), || {
        let placeholder = |locale| view! { <Placeholder locale lab_url=lab_url.clone() /> };
        let placeholders = Locale::ALL.map(placeholder);
        view! { <main id="main" class="widget">{placeholders}</main> }
    })
}

/// The widget's content until the app starts. CSS selects which language and which elements are
/// visible. The boot script adds the figure's text and completes the link to the lab.
#[component]
fn Placeholder(locale: Locale, lab_url: String) -> impl IntoView {
    let text = text(locale);
    let link = (!lab_url.is_empty()).then(
        || view! { <a href=lab_url target="_blank" rel="noopener">{say!(text, OpenInLab)}</a> },
    );

    view! {
        <div class="widget-placeholder" lang=locale.tag()>
            <h1>{say!(text, WidgetPlaceholder)}</h1>
            <button type="button" class="btn main">{say!(text, WidgetRun)}</button>
            <p role="status">{say!(text, WidgetLoading)}</p>
            <noscript>{say!(text, WidgetNeedsScripts)}</noscript>
            {link}
        </div>
    }
}
