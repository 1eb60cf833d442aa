//! The pages of the site and their URLs. Every URL is a file, and links are relative, so any host
//! path works.

use highwater_i18n::Locale;
use highwater_lab::link::RUNNING_CLUSTER_QUERY;

/// A URL fragment that makes the lab or the front page play its run once when it opens. The next
/// URL update removes it.
pub const AUTOPLAY_FRAGMENT: &str = "#autoplay";

/// A page of the site.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Route {
    /// The front page.
    Front,
    /// The lab. It shares the front page's file, and opens if the address has a run.
    Lab,
    /// The widget that other sites embed.
    Embed,
    /// The course index.
    Course,
    /// A lesson or a challenge, by its slug.
    Lesson(String),
    /// The exhaustive checker.
    Checker,
    /// "My cluster", which analyses pasted Kafka tool output and config files.
    Import,
    /// The comparison of the model with real Kafka.
    Evidence,
    /// Ready-made figures to embed in blog posts.
    Gallery,
}

impl Route {
    /// The value of `<html data-page>`, which selects the component that the app mounts.
    pub fn id(&self) -> String {
        match self {
            Route::Front => "front".to_owned(),
            Route::Lab => "lab".to_owned(),
            Route::Embed => "embed".to_owned(),
            Route::Course => "lessons".to_owned(),
            Route::Lesson(slug) => format!("lessons/{slug}"),
            Route::Checker => "check".to_owned(),
            Route::Import => "import".to_owned(),
            Route::Evidence => "evidence".to_owned(),
            Route::Gallery => "gallery".to_owned(),
        }
    }

    /// The inverse of [`Route::id`]. An unknown id is the lab.
    pub fn from_id(id: &str) -> Route {
        if let Some(slug) = id.strip_prefix("lessons/") {
            return Route::Lesson(slug.to_owned());
        }
        [
            Route::Front,
            Route::Embed,
            Route::Course,
            Route::Checker,
            Route::Import,
            Route::Evidence,
            Route::Gallery,
        ]
        .into_iter()
        .find(|route| route.id() == id)
        .unwrap_or(Route::Lab)
    }

    /// Whether each language has its own file. The other pages switch language in place.
    pub fn has_language_folder(&self) -> bool {
        !matches!(self, Route::Front | Route::Lab | Route::Embed)
    }

    /// The URL relative to the site root.
    pub fn path(&self, locale: Locale) -> String {
        let language = locale.folder();
        match self {
            Route::Front | Route::Lab => format!("?lang={language}"),
            Route::Embed => "embed.html".to_owned(),
            Route::Lesson(slug) => format!("lessons/{language}/{slug}/"),
            _ => format!("{}/{language}/", self.id()),
        }
    }

    /// The URL, relative to this page, that opens the lab with a healthy cluster under traffic.
    /// [`Route::href`] of [`Route::Lab`] opens the front page instead.
    pub fn running_cluster_href(&self, locale: Locale) -> String {
        let root = self.root();
        let language = locale.folder();
        format!("{root}{RUNNING_CLUSTER_QUERY}&lang={language}{AUTOPLAY_FRAGMENT}")
    }

    /// The site root relative to this page.
    pub fn root(&self) -> &'static str {
        match self {
            Route::Front | Route::Lab | Route::Embed => "./",
            Route::Lesson(_) => "../../../",
            _ => "../../",
        }
    }

    /// The URL of `target` relative to this page.
    pub fn href(&self, target: &Route, locale: Locale) -> String {
        format!("{}{}", self.root(), target.path(locale))
    }
}

/// The page being rendered.
pub fn use_route() -> Route {
    leptos::prelude::expect_context()
}
