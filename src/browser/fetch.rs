//! Loads the site's own data files.

use gloo_net::http::Request;
use web_sys::RequestCache;

use super::root;

#[derive(Debug, thiserror::Error)]
pub enum FetchError {
    #[error(transparent)]
    Network(#[from] gloo_net::Error),
    /// The server responded with an error status.
    #[error("HTTP {0}")]
    Status(u16),
}

/// Fetches a text file by its path from the site root.
pub async fn text(path: &str) -> Result<String, FetchError> {
    let url = format!("{}{path}", root::route().root());
    let mut response = Request::get(&url).send().await?;
    if !response.ok() {
        // The retry bypasses the cache, which may hold an error from a deployment in progress.
        response = Request::get(&url)
            .cache(RequestCache::Reload)
            .send()
            .await?;
    }

    if !response.ok() {
        return Err(FetchError::Status(response.status()));
    }
    Ok(response.text().await?)
}
