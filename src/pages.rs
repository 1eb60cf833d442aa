//! One module per page.

pub mod checker;
pub mod course;
#[cfg(target_arch = "wasm32")]
pub mod embed;
pub mod front;
pub mod gallery;
pub mod import;
#[cfg(target_arch = "wasm32")]
pub mod lab;
