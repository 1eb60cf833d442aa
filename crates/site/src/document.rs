//! The HTML document around a static page.

use highwater::components::footer::Footer;
use highwater::components::header::Header;
use highwater::i18n::use_text;
use highwater::route::Route;
use highwater_i18n::{Locale, say};
use leptos::attr::custom::CustomAttribute;
use leptos::prelude::*;

use crate::shell::Shell;

/// The link preview of pages without their own: a screenshot of the front page.
pub const DEFAULT_PREVIEW: &str = "preview.png";

#[derive(Clone)]
pub struct PageMetadata {
    pub route: Route,
    pub locale: Locale,
    pub title: String,
    pub description: String,
    /// The image for link previews, as a file in the page's folder.
    pub preview: Option<String>,
}

impl PageMetadata {
    /// The URL of this page's file in a language, relative to the site root.
    pub fn path(&self, locale: Locale) -> String {
        match self.route {
            // One `index.html` serves every language.
            Route::Front => String::new(),
            _ => self.route.path(locale),
        }
    }
}

/// Disables the controls of a static page, because the app would discard their input when it
/// starts.
#[component]
pub fn UntilReady(children: Children) -> impl IntoView {
    view! {
        <fieldset class="until-ready contents" role="none" disabled>{children()}</fieldset>
        <p class="loading" role="status">{say!(use_text(), AppLoading)}</p>
    }
}

/// A whole page. `address` is the site's public URL, if the build has one.
#[component]
pub fn Document(
    page: PageMetadata,
    shell: Shell,
    address: Option<String>,
    children: Children,
) -> impl IntoView {
    let root = page.route.root();
    let lab_url = shell.lab_url(&page.route);
    let embedded = page.route == Route::Embed;

    let module = shell.module(&page.route).cloned();
    let (js, wasm) = module.map(|module| (module.js, module.wasm)).unzip();
    // The lab shares the front page's file, and the boot script chooses between their modules.
    let lab = (page.route == Route::Front).then_some(shell.lab);
    let (lab_js, lab_wasm) = lab.map(|module| (module.js, module.wasm)).unzip();

    let metadata = if embedded {
        view! { <meta name="robots" content="noindex" /> }.into_any()
    } else {
        view! { <SearchEngineTags page=page.clone() address /> }.into_any()
    };

    view! {
        <!DOCTYPE html>
        <html lang=page.locale.tag() data-page=page.route.id()>
            <head>
                <meta charset="utf-8" />
                <meta http-equiv="Content-Security-Policy" content=shell.policy />
                <meta name="viewport" content="width=device-width, initial-scale=1" />
                <meta name="color-scheme" content="light dark" />
                <meta name="referrer" content="no-referrer" />
                <title>{format!("{} · Highwater", page.title)}</title>
                {metadata}
                <link rel="icon" type="image/svg+xml" href=format!("{root}favicon.svg") />
                <script
                    id="boot"
                    src=format!("{root}{}", shell.boot)
                    data-lab=lab_url
                    data-js=js
                    data-wasm=wasm
                    data-lab-js=lab_js
                    data-lab-wasm=lab_wasm
                    data-worker-js=shell.worker.js
                    data-worker-wasm=shell.worker.wasm
                    data-text-ko=shell.korean
                    data-text-zh=shell.chinese
                ></script>
                <link rel="stylesheet" href=format!("{root}{}", shell.stylesheet) />
            </head>
            <body>
                {(!embedded).then(|| view! { <div id="header"><Header /></div> })}
                <div id="app">{children()}</div>
                {(!embedded).then(|| view! { <div id="footer"><Footer /></div> })}
                {shell.live_reload.map(|script| view! { <script inner_html=script></script> })}
            </body>
        </html>
    }
}

/// Tags for search engines and link previews. Those that need absolute URLs are omitted without
/// `address`.
#[component]
fn SearchEngineTags(page: PageMetadata, address: Option<String>) -> impl IntoView {
    let absolute = address.map(|address| {
        let url = |locale| format!("{address}{}", page.path(locale));
        let image = match &page.preview {
            Some(file) => url(page.locale) + file,
            None => format!("{address}{DEFAULT_PREVIEW}"),
        };

        // A canonical URL would make a shared lab link lose its scenario.
        let canonical = page.route.has_language_folder().then(|| {
            view! {
                {open_graph("url", &url(page.locale))}
                <link rel="canonical" href=url(page.locale) />
                {Locale::ALL.map(|locale| view! {
                    <link rel="alternate" hreflang=locale.tag() href=url(locale) />
                })}
                <link rel="alternate" hreflang="x-default" href=url(Locale::En) />
            }
        });

        view! {
            {open_graph("image", &image)}
            {open_graph("image:alt", &page.title)}
            <meta name="twitter:card" content="summary_large_image" />
            {canonical}
        }
    });

    let locale = match page.locale {
        Locale::En => "en_GB",
        Locale::Ko => "ko_KR",
        Locale::Zh => "zh_CN",
    };
    view! {
        <meta name="description" content=page.description.clone() />
        {open_graph("type", "article")}
        {open_graph("site_name", "Highwater")}
        {open_graph("title", &page.title)}
        {open_graph("description", &page.description)}
        {open_graph("locale", locale)}
        {absolute}
    }
}

fn open_graph(name: &str, content: &str) -> AnyView {
    leptos::html::meta()
        .attr("property", format!("og:{name}"))
        .attr("content", content.to_owned())
        .into_any()
}

/// The page at a URL without a language. It redirects to the visitor's language or, without
/// JavaScript, to English.
#[component]
pub fn LanguageRedirect(boot: String) -> impl IntoView {
    let links = Locale::ALL.map(|locale| {
        view! {
            <li><a href=format!("{}/", locale.folder()) lang=locale.tag()>{locale.name()}</a></li>
        }
    });

    view! {
        <!DOCTYPE html>
        <html lang="en" data-page="redirect">
            <head>
                <meta charset="utf-8" />
                <title>"Highwater"</title>
                <meta name="robots" content="noindex" />
                <link rel="icon" type="image/svg+xml" href="../favicon.svg" />
                <script src=format!("../{boot}")></script>
                <noscript><meta http-equiv="refresh" content="0; url=en/" /></noscript>
            </head>
            <body><ul>{links}</ul></body>
        </html>
    }
}
