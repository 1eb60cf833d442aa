//! Trunk's post-build hook: renders the static pages and writes the site's data files.

mod check_and_import;
mod document;
mod embed;
mod evidence;
mod front;
mod gallery;
mod headers;
mod lessons;
mod licences;
mod previews;
mod recordings;
mod shell;
mod site;
mod widget_files;

use std::path::PathBuf;

use anyhow::{Context, Result};
use clap::{Parser, Subcommand};

use shell::Shell;
use site::Site;

/// Renders the site into Trunk's staging folder.
#[derive(Parser)]
struct Arguments {
    #[command(subcommand)]
    only: Option<Part>,
}

#[derive(Subcommand)]
enum Part {
    /// Render only one lesson or challenge
    Lesson {
        slug: String,
        /// A finished site, whose assets the lesson uses
        site: PathBuf,
        output: PathBuf,
    },
}

#[allow(unexpected_cfgs, reason = "`erase_components` is a flag of Leptos")]
fn main() -> Result<()> {
    if !cfg!(erase_components) {
        eprintln!(
            "warning: add `--cfg erase_components` to RUSTFLAGS; without it the wasm is larger and slower to build"
        );
    }

    match Arguments::parse().only {
        None => write_site(),
        Some(Part::Lesson { slug, site, output }) => {
            let shell = Shell::of_finished_site(&site)?;
            lessons::write_one(&Site::new(output, shell), &slug)
        }
    }
}

fn write_site() -> Result<()> {
    let output = std::env::var_os("TRUNK_STAGING_DIR")
        .map(PathBuf::from)
        .context("TRUNK_STAGING_DIR is not set; run `trunk build`")?;
    let shell = Shell::build(&output)?;
    let site = Site::new(output, shell);

    for folder in ["lessons", "check", "import", "evidence", "gallery"] {
        site.write_language_redirect(folder)?;
    }
    site.write(
        document::DEFAULT_PREVIEW,
        std::fs::read("docs/images/front-page.png")?,
    )?;

    let recordings = recordings::write(&site)?;
    front::write(&site)?;
    check_and_import::write(&site)?;
    embed::write(&site)?;
    let lessons = lessons::write(&site, &recordings)?;
    let pictures = gallery::write(&site, &lessons)?;
    let licences = licences::write(&site)?;
    widget_files::write(&site, &pictures, &licences)?;
    headers::write(&site)?;
    evidence::write(&site)
}
