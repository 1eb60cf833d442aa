//! Writes the zip that lets a blog serve widgets from its own static folder.

use std::fs::{self, File};
use std::io::Write;

use anyhow::{Context, Result};
use highwater_lab::snippet::hosting::{ARCHIVE_FILE_NAME, ARCHIVE_FOLDER_NAME};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use crate::embed;
use crate::site::Site;

/// Zips the widget's files, `pictures` and `licences`. Their paths are relative to the site root.
pub fn write(site: &Site, pictures: &[String], licences: &[&str]) -> Result<()> {
    let mut shell = site.shell.clone();
    // The blog has no lab, so link to the public site's. Without an address, the link is hidden.
    shell.lab_url = Some(site.address.clone().unwrap_or_default());
    shell.live_reload = None;

    let archive = File::create(site.path(ARCHIVE_FILE_NAME));
    let mut zip =
        ZipWriter::new(archive.with_context(|| format!("cannot write {ARCHIVE_FILE_NAME}"))?);
    let mut add = |name: &str, content: std::io::Result<Vec<u8>>| -> Result<()> {
        let content = content.with_context(|| format!("cannot read {name}"))?;
        zip.start_file(
            format!("{ARCHIVE_FOLDER_NAME}/{name}"),
            SimpleFileOptions::default(),
        )?;
        Ok(zip.write_all(&content)?)
    };

    add(
        "embed.html",
        Ok(embed::render_html(site, &shell).into_bytes()),
    )?;
    let unhashed = ["embed.js", "boot.js", "favicon.svg"].into_iter();
    let pictures = pictures.iter().map(String::as_str);
    for name in unhashed.chain(shell.hashed_widget_files()).chain(pictures) {
        add(name, fs::read(site.path(name)))?;
    }
    for licence in licences {
        add(licence, fs::read(site.path(licence)))?;
    }

    zip.finish()?;
    Ok(())
}
