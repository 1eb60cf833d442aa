//! The output folder.

use std::fs;
use std::path::PathBuf;
use std::sync::LazyLock;

use anyhow::{Context, Result};
use highwater::i18n::Language;
use highwater::route::Route;
use highwater_i18n::{Locale, Text};
use leptos::prelude::*;

use crate::document::{Document, LanguageRedirect, PageMetadata};
use crate::shell::Shell;

/// The messages of a language.
pub fn text(locale: Locale) -> &'static Text {
    static TEXTS: LazyLock<Vec<Text>> = LazyLock::new(highwater_i18n::every_language);
    &TEXTS[locale as usize]
}

/// Renders a view with the context that the app gives it in the browser.
pub fn render<V: IntoView>(route: Route, locale: Locale, view: impl FnOnce() -> V) -> String {
    Owner::new().with(|| {
        provide_context(route);
        provide_context(Language::new(text(locale)));
        view().to_html()
    })
}

/// The output of a Trunk build, to which this program adds files.
pub struct Site {
    output: PathBuf,
    pub shell: Shell,
    /// The public URL with a trailing slash, from `HIGHWATER_ADDRESS`.
    pub address: Option<String>,
}

impl Site {
    pub fn new(output: PathBuf, shell: Shell) -> Site {
        let address = std::env::var("HIGHWATER_ADDRESS")
            .ok()
            .filter(|address| !address.is_empty())
            .map(|address| format!("{}/", address.trim_end_matches('/')));
        Site {
            output,
            shell,
            address,
        }
    }

    /// Converts a path relative to the site root into a path in the output folder.
    pub fn path(&self, path: &str) -> PathBuf {
        self.output.join(path)
    }

    /// Writes a file by its path from the site root.
    pub fn write(&self, path: &str, content: impl AsRef<[u8]>) -> Result<()> {
        let path = self.path(path);
        fs::create_dir_all(path.parent().unwrap_or(&self.output))
            .and_then(|()| fs::write(&path, content))
            .with_context(|| format!("cannot write {}", path.display()))
    }

    /// Renders a page and writes it to the file that its URL maps to, such as
    /// `gallery/en/index.html`.
    pub fn write_page<V: IntoView + 'static>(
        &self,
        page: PageMetadata,
        body: impl FnOnce() -> V,
    ) -> Result<()> {
        let mut path = page.path(page.locale);
        if !path.ends_with(".html") {
            path += "index.html";
        }
        self.write(&path, self.render_page(page, self.shell.clone(), body))
    }

    /// Returns the HTML of a whole page, with `body` inside a [`Document`].
    pub fn render_page<V: IntoView + 'static>(
        &self,
        page: PageMetadata,
        shell: Shell,
        body: impl FnOnce() -> V,
    ) -> String {
        let address = self.address.clone();
        without_hydration_markers(&render(page.route.clone(), page.locale, || {
            let body = body();
            view! { <Document page shell address>{body}</Document> }
        }))
    }

    /// Writes `folder/index.html`, which forwards to the visitor's language.
    pub fn write_language_redirect(&self, folder: &str) -> Result<()> {
        let html = view! { <LanguageRedirect boot=self.shell.boot.clone() /> }.to_html();
        self.write(
            &format!("{folder}/index.html"),
            without_hydration_markers(&html),
        )
    }
}

/// Removes Leptos's `<!>` markers, which would show as text in `<title>` and `<textarea>`. Only
/// hydration needs them, and the app does not hydrate.
fn without_hydration_markers(html: &str) -> String {
    html.replace("<!>", "")
}
