//! The output folder.

use std::fs;
use std::path::PathBuf;
use std::sync::LazyLock;

use anyhow::{Context, Result};
use highwater::i18n::Language;
use highwater_i18n::{Locale, Text};
use leptos::prelude::*;

use crate::document::{Document, LanguageRedirect, Page};
use crate::shell::Shell;
use crate::styles;

/// The messages of a language.
pub fn text(locale: Locale) -> &'static Text {
    static TEXTS: LazyLock<Vec<Text>> = LazyLock::new(highwater_i18n::every_language);
    &TEXTS[locale as usize]
}

/// A site that Trunk has built and that the hook adds files to.
pub struct Site {
    output: PathBuf,
    shell: Shell,
    /// The public URL with a trailing slash, from `HIGHWATER_ADDRESS`.
    pub address: Option<String>,
}

impl Site {
    pub fn open(output: PathBuf) -> Result<Site> {
        let index = output.join("index.html");
        let html = fs::read_to_string(&index)
            .with_context(|| format!("cannot read {}", index.display()))?;
        let address = std::env::var("HIGHWATER_ADDRESS")
            .ok()
            .filter(|address| !address.is_empty())
            .map(|address| format!("{}/", address.trim_end_matches('/')));
        let mut html = styles::join(&output, &Shell::parse(&html)?.stylesheets, &html)?;
        let mut shell = Shell::parse(&html)?;
        if shell.live_reload.is_some() {
            let relaxed = shell
                .policy
                .replace("script-src", "script-src 'unsafe-inline'");
            html = html.replace(&shell.policy, &relaxed);
            shell.policy = relaxed;
        }
        fs::write(&index, html)?;
        Ok(Site {
            output,
            shell,
            address,
        })
    }

    /// Writes a file by its path from the site root.
    pub fn write(&self, path: &str, content: impl AsRef<[u8]>) -> Result<()> {
        let path = self.output.join(path);
        fs::create_dir_all(path.parent().unwrap_or(&self.output))
            .and_then(|()| fs::write(&path, content))
            .with_context(|| format!("cannot write {}", path.display()))
    }

    /// Renders `body` as a complete document at the page's URL.
    pub fn write_page<V: IntoView + 'static>(
        &self,
        page: Page,
        body: impl FnOnce() -> V,
    ) -> Result<()> {
        let mut path = page.route.path(page.locale);
        if path.ends_with('/') {
            path += "index.html";
        }
        let (shell, address) = (self.shell.clone(), self.address.clone());
        let html = Owner::new().with(|| {
            provide_context(page.route.clone());
            provide_context(Language::new(text(page.locale)));
            let body = body();
            view! { <Document page shell address>{body}</Document> }.to_html()
        });
        self.write_html(&path, &html)
    }

    /// Writes `folder/index.html`, which forwards to the visitor's language.
    pub fn write_language_redirect(&self, folder: &str) -> Result<()> {
        self.write_html(
            &format!("{folder}/index.html"),
            &LanguageRedirect().to_html(),
        )
    }

    fn write_html(&self, path: &str, html: &str) -> Result<()> {
        // The app does not hydrate, and Leptos's hydration markers would show as text in <title> and <textarea>.
        self.write(path, html.replace("<!>", ""))
    }
}
