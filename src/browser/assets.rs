//! The hashed file names of this build, which the page lists on its boot script.

use leptos::prelude::document;

/// The path of an asset from the site root, by a name such as `worker-js` or `text-ko`.
pub fn path(name: &str) -> String {
    document()
        .get_element_by_id("boot")
        .and_then(|script| script.get_attribute(&format!("data-{name}")))
        .unwrap_or_default()
}

/// The lab's URL followed by `query`. `None` in a self-hosted widget that was built without the
/// lab's URL.
pub fn lab_link(query: &str) -> Option<String> {
    let lab = path("lab");
    (!lab.is_empty()).then(|| lab + query)
}

/// Makes [`lab_link`] lead to the lab at `url`, or nowhere if it is empty.
pub fn set_lab_url(url: &str) {
    if let Some(script) = document().get_element_by_id("boot") {
        // Only an invalid attribute name can fail.
        let _ = script.set_attribute("data-lab", url);
    }
}
