//! The Leptos front end. The binaries in `src/bin` mount it in the browser; `highwater-site`
//! renders its static pages.

#[cfg(target_arch = "wasm32")]
pub mod app;
pub mod browser;
pub mod components;
pub mod i18n;
pub mod import_handover;
pub mod lab_handover;
pub mod pages;
pub mod recordings;
pub mod route;
pub mod store;
