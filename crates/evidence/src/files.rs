//! Reads the case files of the repository.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, anyhow};
use highwater_core::scenario::trace::{self, Trace};
use serde::de::DeserializeOwned;

/// The directory of the test case files, relative to the repository root.
pub const CASES: &str = "core/cases";

fn read(path: &Path) -> Result<String> {
    fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))
}

pub fn json<T: DeserializeOwned>(path: &Path) -> Result<T> {
    serde_json::from_str(&read(path)?).with_context(|| format!("invalid {}", path.display()))
}

/// All files below a folder, sorted.
pub fn below(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for entry in walkdir::WalkDir::new(folder).sort_by_file_name() {
        paths.push(entry?.into_path());
    }
    paths.retain(|path| path.is_file());
    Ok(paths)
}

pub(crate) fn read_recording(path: &Path) -> Result<Trace> {
    trace::read(&read(path)?).map_err(|errors| {
        let errors: Vec<_> = errors.iter().map(ToString::to_string).collect();
        anyhow!("{}: {}", path.display(), errors.join("; "))
    })
}

/// The recordings of real clusters, sorted by id.
pub fn recordings(root: &Path) -> Result<Vec<Trace>> {
    let mut recordings = Vec::new();
    for path in below(&root.join(CASES).join("cluster-traces"))? {
        if path
            .extension()
            .is_some_and(|extension| extension == "json")
        {
            recordings.push(read_recording(&path)?);
        }
    }
    recordings.sort_by(|a, b| a.id.cmp(&b.id));
    Ok(recordings)
}
