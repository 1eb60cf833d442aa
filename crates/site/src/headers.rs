//! Writes `_headers`, from which Netlify takes its response headers.

use std::fs;

use anyhow::{Context, Result};

use crate::site::Site;

const SOURCE: &str = "hosting/_headers";

pub fn write(site: &Site) -> Result<()> {
    let mut rules = fs::read_to_string(SOURCE).with_context(|| format!("cannot read {SOURCE}"))?;
    for file in site.shell.hashed_files() {
        rules += &format!("/{file}\n  Cache-Control: public, max-age=31536000, immutable\n");
    }
    site.write("_headers", rules)
}
