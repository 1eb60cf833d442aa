//! Trunk's post-build hook: renders the static pages and writes the site's data files.

mod document;
mod embed;
mod evidence;
mod lessons;
mod recordings;
mod shell;
mod site;
mod styles;
mod tools;

use std::path::PathBuf;

use anyhow::{Context, Result};
use clap::{Parser, ValueEnum};
use highwater_i18n::Locale;

use site::Site;

/// Completes a Trunk build. Run it from the repository root.
#[derive(Parser)]
struct Args {
    /// The folder with Trunk's index.html [default: $TRUNK_STAGING_DIR]
    output: Option<PathBuf>,
    /// Write only these parts
    #[arg(long, value_delimiter = ',')]
    only: Vec<Part>,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
enum Part {
    Languages,
    Recordings,
    Embed,
    Lessons,
    Evidence,
    Tools,
}

fn main() -> Result<()> {
    let args = Args::parse();
    let output = args
        .output
        .or_else(|| std::env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from))
        .context("expected an output folder, as an argument or in TRUNK_STAGING_DIR")?;
    let site = Site::open(output)?;
    let parts = if args.only.is_empty() {
        Part::value_variants()
    } else {
        &args.only
    };
    parts.iter().try_for_each(|part| match part {
        Part::Languages => write_languages(&site),
        Part::Recordings => recordings::write(&site),
        Part::Tools => tools::write(&site),
        Part::Embed => embed::write(&site),
        Part::Lessons => lessons::write(&site),
        Part::Evidence => evidence::write(&site),
    })
}

fn write_languages(site: &Site) -> Result<()> {
    for locale in Locale::ALL {
        if let Some(file) = locale.file() {
            site.write(file, highwater_i18n::bundle(locale))?;
        }
    }
    ["lessons", "check", "import", "evidence"]
        .into_iter()
        .try_for_each(|folder| site.write_language_redirect(folder))
}
