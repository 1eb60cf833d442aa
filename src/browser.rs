//! Thin wrappers around web APIs. They panic outside a browser, so call them from effects and event
//! handlers.

pub mod assets;
pub mod click;
pub mod clipboard;
pub mod download;
pub mod fetch;
pub mod fit;
pub mod focus;
pub mod history;
pub mod host;
pub mod observe;
pub mod popover;
pub mod raster;
pub mod root;
pub mod scroll;
pub mod storage;
pub mod worker;

/// Whether this is the app in a browser, rather than the build that renders the static pages.
pub const IS_IN_BROWSER: bool = cfg!(target_arch = "wasm32");
