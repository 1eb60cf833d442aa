//! `localStorage`. Where the browser blocks it, as in a cross-site frame, nothing is stored.

/// The chosen language: `en`, `ko` or `zh-Hans`.
pub const LANGUAGE: &str = "highwater.language";

fn storage() -> Option<web_sys::Storage> {
    if !cfg!(target_arch = "wasm32") {
        return None;
    }
    web_sys::window()?.local_storage().ok()?
}

pub fn read(key: &str) -> Option<String> {
    storage()?.get_item(key).ok()?
}

/// Writes a value, or removes it for `None`.
pub fn write(key: &str, value: Option<&str>) {
    let Some(storage) = storage() else { return };
    // A full quota only means that the value is not remembered.
    let _ = match value {
        Some(value) => storage.set_item(key, value),
        None => storage.remove_item(key),
    };
}
