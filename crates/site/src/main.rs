//! Trunk's post-build hook: renders the static pages and writes the site's data files.

mod check_and_import;
mod document;
mod embed;
mod evidence;
mod gallery;
mod headers;
mod lab;
mod lessons;
mod previews;
mod recordings;
mod shell;
mod site;
mod widget_files;

use anyhow::{Context, Result};

use site::Site;

#[allow(unexpected_cfgs, reason = "`erase_components` is a flag of Leptos")]
fn main() -> Result<()> {
    if !cfg!(erase_components) {
        eprintln!(
            "warning: add `--cfg erase_components` to RUSTFLAGS; without it the wasm is larger and slower to build"
        );
    }

    let output = std::env::var_os("TRUNK_STAGING_DIR")
        .context("TRUNK_STAGING_DIR is not set; run `trunk build`")?;
    let site = Site::open(output.into())?;

    for folder in ["lessons", "check", "import", "evidence", "gallery"] {
        site.write_language_redirect(folder)?;
    }
    site.write(
        document::DEFAULT_PREVIEW,
        std::fs::read("docs/images/front-page.png")?,
    )?;

    let recordings = recordings::write(&site)?;
    lab::write(&site)?;
    check_and_import::write(&site)?;
    embed::write(&site)?;
    let lessons = lessons::write(&site, &recordings)?;
    let pictures = gallery::write(&site, &lessons)?;
    widget_files::write(&site, &pictures)?;
    headers::write(&site)?;
    evidence::write(&site)
}
