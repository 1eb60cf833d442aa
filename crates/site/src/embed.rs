//! Writes `embed.html`, the page that widgets load in a frame.

use anyhow::Result;
use highwater::route::Route;
use highwater_i18n::Locale;
use leptos::prelude::*;

use crate::document::Page;
use crate::site::Site;

pub fn write(site: &Site) -> Result<()> {
    let page = Page {
        route: Route::Embed,
        locale: Locale::En,
        title: "Kafka replication".to_owned(),
        description: String::new(),
        preview: None,
    };
    site.write_page(
        page,
        || view! { <p class="loading" role="status">"Loading Highwater…"</p> },
    )
}
