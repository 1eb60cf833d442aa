//! Starts the app: picks the language, then replaces the static HTML with live components.

use highwater_i18n::Locale;
use leptos::prelude::*;
use wasm_bindgen::JsCast;

use crate::browser::{root, storage};
use crate::components::term::TermTooltip;
use crate::i18n::Language;
use crate::route::Route;

// A run makes many small allocations, which talc serves faster than the default allocator.
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

/// Loads the language and calls `mount_page`, which returns `None` if it cannot replace the static
/// page.
pub fn start(mount_page: impl AsyncFnOnce(Language) -> Option<()> + 'static) {
    // A panic also traps, and the boot script reports the trap to the user.
    std::panic::set_hook(Box::new(|info| leptos::logging::error!("{info}")));

    wasm_bindgen_futures::spawn_local(async {
        let route = root::route();
        let language = Language::default();
        language.switch(initial_locale(&route)).await;

        root::set_attribute("data-static", None);
        leptos::mount::mount_to_body(move || view! { <TermTooltip language /> });
        let state = mount_page(language).await.map_or("failed", |()| "ready");
        root::set_attribute("data-app", Some(state));
    });
}

/// Replaces the content of the element `id`, if the document has one.
pub fn mount<V: IntoView + 'static>(
    id: &str,
    language: Language,
    view: impl FnOnce() -> V + 'static,
) {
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
        highwater_lab::link::language(&root::query())
    };
    let stored = if *route == Route::Embed {
        None
    } else {
        storage::read(storage::LANGUAGE)
    };
    let preferred = window().navigator().languages();

    from_url
        .into_iter()
        .chain(stored)
        .chain(preferred.iter().filter_map(|tag| tag.as_string()))
        .find_map(|tag| Locale::of_tag(&tag))
        .unwrap_or_default()
}
