//! Serves a folder on 127.0.0.1 as a static host would.

use std::net::{Ipv4Addr, TcpListener};
use std::path::Path;

use anyhow::{Context, Result};
use axum::Router;
use axum::extract::Request;
use axum::http::{HeaderValue, StatusCode, header};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Redirect, Response};
use tower_http::services::ServeDir;
use tower_http::set_header::SetResponseHeaderLayer;

/// Binds `port`, or the next free one. Port 0 lets the system choose.
pub fn listen(port: u16) -> Result<TcpListener> {
    (port..=port.saturating_add(100))
        .find_map(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).ok())
        .with_context(|| format!("found no free port from {port} on"))
}

/// Serves `folder` under `prefix` (empty, or such as `/a/b`) until the process ends, and returns
/// its URL.
pub fn spawn(folder: &Path, port: u16, prefix: &str) -> Result<String> {
    let files = ServeDir::new(folder)
        .precompressed_br()
        .precompressed_gzip();
    let router = match prefix {
        "" => Router::new().fallback_service(files),
        _ => Router::new().nest_service(prefix, files),
    };
    let set =
        |name, value| SetResponseHeaderLayer::overriding(name, HeaderValue::from_static(value));
    let router = router
        .layer(middleware::from_fn(keep_prefix))
        .layer(set(header::ACCESS_CONTROL_ALLOW_ORIGIN, "*"))
        .layer(set(header::CACHE_CONTROL, "no-cache"));
    Ok(format!("{}{prefix}/", spawn_router(router, port)?))
}

/// Serves `router` until the process ends, and returns its origin.
pub fn spawn_router(router: Router, port: u16) -> Result<String> {
    let listener = listen(port)?;
    listener.set_nonblocking(true)?;
    let origin = format!("http://{}", listener.local_addr()?);
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()?;
    std::thread::spawn(move || {
        runtime.block_on(async {
            axum::serve(tokio::net::TcpListener::from_std(listener)?, router).await
        })
    });
    Ok(origin)
}

/// `ServeDir` redirects `folder` to `folder/` without knowing the prefix, so the redirect is made
/// relative.
async fn keep_prefix(request: Request, next: Next) -> Response {
    let uri = request.uri().clone();
    let response = next.run(request).await;
    if response.status() != StatusCode::TEMPORARY_REDIRECT {
        return response;
    }
    let folder = uri.path().rsplit('/').next().unwrap_or_default();
    let query = uri
        .query()
        .map(|query| format!("?{query}"))
        .unwrap_or_default();
    Redirect::temporary(&format!("./{folder}/{query}")).into_response()
}
