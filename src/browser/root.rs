//! The attributes of the `<html>` element.

use leptos::prelude::document;

use super::IS_IN_BROWSER;
use crate::route::Route;

pub fn attribute(name: &str) -> Option<String> {
    document().document_element()?.get_attribute(name)
}

/// Sets an attribute, or removes it for `None`.
pub fn set_attribute(name: &str, value: Option<&str>) {
    if let Some(root) = document().document_element() {
        // Only an invalid attribute name can fail.
        let _ = match value {
            Some(value) => root.set_attribute(name, value),
            None => root.remove_attribute(name),
        };
    }
}

/// The page that this document was built for.
pub fn route() -> Route {
    Route::from_id(&attribute("data-page").unwrap_or_default())
}

/// The query string of the page's URL, including the `?`. Empty in static rendering.
pub fn query() -> String {
    if !IS_IN_BROWSER {
        return String::new();
    }
    leptos::prelude::location().search().unwrap_or_default()
}

pub fn prefers_reduced_motion() -> bool {
    matches_media("(prefers-reduced-motion: reduce)")
}

pub fn matches_media(query: &str) -> bool {
    let query = leptos::prelude::window().match_media(query);
    query.ok().flatten().is_some_and(|query| query.matches())
}
