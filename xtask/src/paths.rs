//! Locations in the checkout.

use std::env;
use std::path::PathBuf;

/// The repository root. Read at run time, so that a moved checkout works without a rebuild.
pub fn root() -> PathBuf {
    let mut path = PathBuf::from(
        env::var_os("CARGO_MANIFEST_DIR").unwrap_or(env!("CARGO_MANIFEST_DIR").into()),
    );
    path.pop();
    path
}

/// Cargo's build directory.
pub fn target() -> PathBuf {
    root().join(env::var_os("CARGO_TARGET_DIR").unwrap_or("target".into()))
}

/// The built site.
pub fn dist() -> PathBuf {
    root().join("dist")
}

/// The repository as a URL for Cargo's git sources.
pub fn git_url() -> String {
    let path = root().display().to_string().replace('\\', "/");
    format!("file:///{}", path.trim_start_matches('/'))
}
