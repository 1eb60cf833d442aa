//! Writes the recordings and link corrections that the lab loads on demand.

use std::path::Path;

use anyhow::Result;
use highwater_evidence::files;
use highwater_lab::recording::{self, IndexEntry};

use crate::site::Site;

/// Writes each cluster recording, their index and the changelog of model fixes. Returns the index.
pub fn write(site: &Site) -> Result<Vec<IndexEntry>> {
    let recordings = files::recordings(Path::new("."))?;
    for trace in &recordings {
        site.write(&recording::path(&trace.id), recording::file(trace))?;
    }

    let index = recording::index(&recordings);
    site.write(recording::INDEX_PATH, serde_json::to_string(&index)?)?;
    site.write("text/changes.txt", highwater_lab::link::CORRECTIONS)?;
    Ok(index)
}
