//! Saves files from the page.

use gloo_file::{Blob, ObjectUrl};
use gloo_timers::callback::Timeout;
use leptos::prelude::*;
use wasm_bindgen::JsCast;

/// How long the browser has to start the download, in ms.
const URL_LIFETIME: u32 = 60_000;

/// Offers `bytes` as a download.
pub fn save(name: &str, mime: &str, bytes: &[u8]) {
    let url = ObjectUrl::from(Blob::new_with_options(bytes, Some(mime)));
    if let Ok(link) = document().create_element("a") {
        let link: web_sys::HtmlAnchorElement = link.unchecked_into();
        link.set_href(&url);
        link.set_download(name);
        link.click();
    }

    Timeout::new(URL_LIFETIME, move || drop(url)).forget();
}
