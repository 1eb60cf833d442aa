//! Loads recordings of real clusters on demand.

use highwater_i18n::{Text, say};
use highwater_lab::recording::{self, IndexEntry, Recording};
use highwater_lab::session::Command;

use crate::browser::fetch::{self, FetchError};
use crate::store::Lab;

/// Why a JSON data file, such as a recording or the search index, could not be loaded.
#[derive(Debug, thiserror::Error)]
pub enum DataFileError {
    #[error(transparent)]
    Fetch(#[from] FetchError),
    /// The response was not the expected JSON.
    #[error(transparent)]
    Format(#[from] serde_json::Error),
}

#[derive(Debug, thiserror::Error)]
#[error("cannot load the recording {id}")]
pub struct RecordingLoadError {
    id: String,
    source: DataFileError,
}

impl RecordingLoadError {
    pub fn message(&self, text: &Text) -> String {
        say!(
            text,
            RecordingFailed,
            id = self.id,
            reason = self.source.to_string()
        )
    }
}

async fn fetch_index() -> Result<Vec<IndexEntry>, DataFileError> {
    Ok(serde_json::from_str(
        &fetch::text(recording::INDEX_PATH).await?,
    )?)
}

async fn fetch_file(id: &str) -> Result<String, DataFileError> {
    let file = fetch::text(&recording::path(id)).await?;
    // Some hosts answer an unknown path with an HTML page and status 200.
    Recording::read(id, &file)?;
    Ok(file)
}

/// Opens the recording that the session's link names, if any. An unknown id becomes a link error in
/// the session.
pub async fn open_requested_recording(lab: Lab) -> Result<(), RecordingLoadError> {
    let requested = || lab.peek(|session| session.wanted_recording().map(str::to_owned));
    let Some(id) = requested() else {
        return Ok(());
    };

    let file = fetch_file(&id).await;
    // After a failure, the index tells an unknown id from a failed download.
    let index = match file {
        Ok(_) => Vec::new(),
        Err(_) => fetch_index().await.unwrap_or_default(),
    };

    // The user may have opened something else in the meantime.
    if lab.is_disposed() || requested().as_ref() != Some(&id) {
        return Ok(());
    }

    let known: Vec<&str> = index.iter().map(|entry| entry.id.as_str()).collect();
    match file {
        Ok(file) => lab.dispatch(Command::LoadTrace { id, file }),
        Err(source) if known.is_empty() || known.contains(&id.as_str()) => {
            return Err(RecordingLoadError { id, source });
        }
        Err(_) => lab.update(|session| session.reject_unknown_recording(&known)),
    }
    Ok(())
}
