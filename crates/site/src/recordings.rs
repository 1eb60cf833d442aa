//! Writes the recordings and link corrections that the lab loads on demand.

use std::path::Path;

use anyhow::Result;
use highwater_evidence::files;
use highwater_lab::recording;

use crate::site::Site;

pub fn write(site: &Site) -> Result<()> {
    let recordings = files::recordings(Path::new("."))?;
    for trace in &recordings {
        site.write(&recording::path(&trace.id), recording::file(trace))?;
    }
    site.write(recording::INDEX_PATH, recording::index(&recordings))?;
    site.write("text/changes.txt", highwater_lab::link::CORRECTIONS)
}
