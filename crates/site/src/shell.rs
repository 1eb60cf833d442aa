//! Reads the asset names and the policy from Trunk's `index.html`, so that every page shares them.

use anyhow::{Context, Result};

/// The parts of `<head>` that all pages share. File names are relative to the site root.
#[derive(Clone)]
pub struct Shell {
    pub policy: String,
    pub stylesheets: Vec<String>,
    pub js: String,
    pub wasm: String,
    /// The inline script that `trunk serve` adds to reload the page.
    pub live_reload: Option<String>,
}

impl Shell {
    pub fn parse(html: &str) -> Result<Shell> {
        let dom = tl::parse(html, tl::ParserOptions::default())?;
        let all = |selector: &str, attribute: &str| -> Vec<String> {
            let nodes = dom.query_selector(selector).into_iter().flatten();
            nodes
                .filter_map(|node| {
                    let value = node
                        .get(dom.parser())?
                        .as_tag()?
                        .attributes()
                        .get(attribute)??;
                    Some(
                        value
                            .as_utf8_str()
                            .trim_start_matches(['.', '/'])
                            .to_owned(),
                    )
                })
                .collect()
        };
        let one = |selector, attribute| {
            all(selector, attribute)
                .pop()
                .with_context(|| format!("index.html: expected `{selector}` with `{attribute}`"))
        };
        let live_reload = html
            .split_once("<script>")
            .and_then(|(_, rest)| rest.split_once("</script>"));
        Ok(Shell {
            live_reload: live_reload.map(|(script, _)| script.to_owned()),
            policy: one("meta[http-equiv]", "content")?,
            stylesheets: all("link[rel=stylesheet]", "href"),
            js: one("script", "data-js")?,
            wasm: one("script", "data-wasm")?,
        })
    }
}
