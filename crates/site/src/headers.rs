//! Writes `_headers`, from which Netlify takes its response headers.

use std::fs;

use anyhow::{Context, Result};

use crate::site::Site;

const BASE_HEADERS_FILE: &str = "crates/site/hosting/_headers";

pub fn write(site: &Site) -> Result<()> {
    let mut rules = fs::read_to_string(BASE_HEADERS_FILE)
        .with_context(|| format!("cannot read {BASE_HEADERS_FILE}"))?;
    for file in site.shell.hashed_files() {
        rules += &format!("/{file}\n  Cache-Control: public, max-age=31536000, immutable\n");
    }
    site.write("_headers", rules)
}
