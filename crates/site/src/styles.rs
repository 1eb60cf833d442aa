//! Joins the style sheets. Trunk links each one, and two dozen blocking requests delay the first paint.

use std::fs;
use std::hash::{DefaultHasher, Hasher};
use std::path::Path;

use anyhow::Result;

/// Replaces the `sheets` in `folder` with one file, and returns `html` with their links replaced too.
pub fn join(folder: &Path, sheets: &[String], html: &str) -> Result<String> {
    let Some((first, rest)) = sheets.split_first() else {
        return Ok(html.to_owned());
    };
    let mut css = Vec::new();
    for sheet in sheets {
        css.extend(fs::read(folder.join(sheet))?);
        fs::remove_file(folder.join(sheet))?;
    }
    let mut hasher = DefaultHasher::new();
    hasher.write(&css);
    let name = format!("style-{:016x}.css", hasher.finish());
    fs::write(folder.join(&name), css)?;

    let tags = html
        .split_inclusive('>')
        .filter(|tag| !rest.iter().any(|sheet| tag.contains(sheet)));
    Ok(tags.collect::<String>().replace(first, &name))
}
