//! Starts the app: picks the language, then replaces the static HTML with live components.

use highwater_i18n::Locale;
use leptos::prelude::*;
use wasm_bindgen::JsCast;

use crate::browser::{root, storage};
use crate::components::header::Header;
use crate::components::term::TermTooltip;
use crate::i18n::Language;
use crate::pages::checker::CheckerPage;
use crate::pages::course::{self, CoursePage};
use crate::pages::embed::{EmbedPage, Widget};
use crate::pages::import::ImportPage;
use crate::route::Route;

/// Mounts the page that `<html data-page>` names.
pub fn start() {
    // A panic also traps, and the boot script reports the trap to the user.
    std::panic::set_hook(Box::new(|info| leptos::logging::error!("{info}")));
    wasm_bindgen_futures::spawn_local(async {
        let route = root::route();
        let language = Language::default();
        language.switch(initial_locale(&route)).await;
        mount("header", language, Header);
        leptos::mount::mount_to_body(move || view! { <TermTooltip language /> });
        match route {
            Route::Lab => mount("app", language, crate::pages::lab::LabPage),

            Route::Embed => {
                let widget = Widget::load().await;
                mount("app", language, move || view! { <EmbedPage widget /> });
            }

            Route::Course | Route::Lesson(_) => {
                let Some((page, draft)) = course::read_static_page() else {
                    return root::set_attribute("data-app", Some("failed"));
                };
                mount("app", language, move || view! { <CoursePage page draft /> });
            }

            Route::Checker => {
                let search = location().search().unwrap_or_default();
                mount("app", language, move || view! { <CheckerPage search /> });
            }

            Route::Import => mount("app", language, ImportPage),

            // The evidence page has no interactive parts.
            Route::Evidence => {}
        }
        root::set_attribute("data-app", Some("ready"));
    });
}

/// Replaces the content of the element `id`, if the document has one.
fn mount<V: IntoView + 'static>(id: &str, language: Language, view: impl FnOnce() -> V + 'static) {
    let Some(parent) = document().get_element_by_id(id) else {
        return;
    };
    parent.set_text_content(None);
    leptos::mount::mount_to(parent.unchecked_into(), move || {
        provide_context(root::route());
        provide_context(language);
        view()
    })
    .forget();
}

/// The language of the URL, else the stored choice (which widgets ignore), else the browser's.
fn initial_locale(route: &Route) -> Locale {
    let from_url = if route.has_language_folder() {
        root::attribute("lang")
    } else {
        highwater_lab::link::read(&location().search().unwrap_or_default())
            .view
            .language
    };
    let stored = (*route != Route::Embed).then(|| storage::read(storage::LANGUAGE));
    let preferred = window().navigator().languages();
    from_url
        .into_iter()
        .chain(stored.flatten())
        .chain(preferred.iter().filter_map(|tag| tag.as_string()))
        .find_map(|tag| Locale::of_tag(&tag))
        .unwrap_or_default()
}
