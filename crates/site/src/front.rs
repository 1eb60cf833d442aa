//! Writes `index.html`, with the front page in every language. `src/boot/first-screen.js` selects
//! the language. The lab has the same file, and replaces its content.

use anyhow::Result;
use highwater::components::footer::Footer;
use highwater::components::header::Header;
use highwater::pages::front::FrontPage;
use highwater::route::Route;
use highwater_i18n::{Locale, say};
use leptos::prelude::*;

use crate::document::{PageMetadata, UntilReady};
use crate::site::{self, Site};

pub fn write(site: &Site) -> Result<()> {
    let text = site::text(Locale::En);
    let page = PageMetadata {
        route: Route::Front,
        locale: Locale::En,
        title: say!(text, FrontQuestion),
        description: "Watch a simulated Kafka cluster lose ten acknowledged records, and save them with one setting. Then break a running cluster yourself.".to_owned(),
        preview: None,
    };

    let translations = [Locale::Ko, Locale::Zh].map(|locale| {
        let html = site::render(Route::Front, locale, || {
            view! {
                <div id="header"><Header /></div>
                <div id="app"><FirstScreen /></div>
                <div id="footer"><Footer /></div>
            }
        });
        view! { <template lang=locale.tag() inner_html=html></template> }
    });

    site.write_page(page, || {
        view! {
            <noscript>
                <p>
                    "The controls need JavaScript and WebAssembly. "
                    <a href="./lessons/en/">"The lessons"</a>
                    " work without them."
                </p>
            </noscript>
            <FirstScreen />
            {translations}
        }
    })
}

#[component]
fn FirstScreen() -> impl IntoView {
    view! { <UntilReady><FrontPage /></UntilReady> }
}
