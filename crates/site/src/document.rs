//! The HTML document around a static page.

use highwater::components::header::Header;
use highwater::route::Route;
use highwater_i18n::Locale;
use leptos::attr::custom::CustomAttribute;
use leptos::prelude::*;

use crate::shell::Shell;

/// The metadata of a page.
#[derive(Clone)]
pub struct Page {
    pub route: Route,
    pub locale: Locale,
    pub title: String,
    pub description: String,
    /// The image for link previews, as a file in the page's folder.
    pub preview: Option<String>,
}

#[component]
pub fn Document(
    page: Page,
    shell: Shell,
    address: Option<String>,
    children: Children,
) -> impl IntoView {
    let root = page.route.root();
    let embedded = page.route == Route::Embed;
    let stylesheets = shell
        .stylesheets
        .iter()
        .map(|name| view! { <link rel="stylesheet" href=format!("{root}{name}") /> });
    let metadata = if embedded {
        view! { <meta name="robots" content="noindex" /> }.into_any()
    } else {
        view! { <SearchMetadata page=page.clone() address /> }.into_any()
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
                <script src=format!("{root}boot.js") data-js=shell.js data-wasm=shell.wasm></script>
                {stylesheets.collect_view()}
            </head>
            <body>
                {(!embedded).then(|| view! { <div id="header"><Header /></div> })}
                <div id="app">{children()}</div>
                {shell.live_reload.map(|script| view! { <script inner_html=script></script> })}
            </body>
        </html>
    }
}

/// Tags for search engines and link previews. Those that need absolute URLs are omitted without `address`.
#[component]
fn SearchMetadata(page: Page, address: Option<String>) -> impl IntoView {
    let absolute = address.map(|address| {
        let url = |locale| format!("{address}{}", page.route.path(locale));
        let image = page.preview.as_ref().map(|file| {
            view! {
                {open_graph("image", &(url(page.locale) + file))}
                {open_graph("image:alt", &page.title)}
                <meta name="twitter:card" content="summary_large_image" />
            }
        });
        view! {
            {open_graph("url", &url(page.locale))}
            {image}
            <link rel="canonical" href=url(page.locale) />
            {Locale::ALL.map(|locale| view! { <link rel="alternate" hreflang=locale.tag() href=url(locale) /> })}
            <link rel="alternate" hreflang="x-default" href=url(Locale::En) />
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

/// The page at a URL without a language. The boot script forwards it; without scripts it leads to English.
#[component]
pub fn LanguageRedirect() -> impl IntoView {
    let links = Locale::ALL.map(|locale| {
        view! { <li><a href=format!("{}/", locale.folder()) lang=locale.tag()>{locale.name()}</a></li> }
    });
    view! {
        <!DOCTYPE html>
        <html lang="en" data-page="redirect">
            <head>
                <meta charset="utf-8" />
                <title>"Highwater"</title>
                <meta name="robots" content="noindex" />
                <link rel="icon" type="image/svg+xml" href="../favicon.svg" />
                <script src="../boot.js"></script>
                <noscript><meta http-equiv="refresh" content="0; url=en/" /></noscript>
            </head>
            <body><ul>{links}</ul></body>
        </html>
    }
}
