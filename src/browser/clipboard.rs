//! The system clipboard.

use leptos::prelude::window;
use wasm_bindgen_futures::JsFuture;

/// The browser denied access to the clipboard.
#[derive(Debug, thiserror::Error)]
#[error("the clipboard is unavailable")]
pub struct ClipboardError;

pub async fn write(text: &str) -> Result<(), ClipboardError> {
    let clipboard = window().navigator().clipboard();
    // Pages served over plain HTTP have no clipboard API.
    if clipboard.is_undefined() {
        return Err(ClipboardError);
    }

    let written = JsFuture::from(clipboard.write_text(text)).await;
    written.map(drop).map_err(|_| ClipboardError)
}
