//! The URLs of a figure: its own page, which a frame loads, and the link that reopens it in the
//! lab.

use super::hosting::{self, Hosting};
use super::{Embed, FigureKind, LessonStep};
use crate::link::{self, query};

/// The scenario and its options are too long to encode in a URL.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the URL has {length} characters; the limit is {}", link::LONGEST)]
pub struct UrlTooLong {
    /// The length of the figure's longest URL.
    pub length: usize,
}

/// Repeats a query as the fragment, which the widget reads if its host drops the query in a
/// redirect.
fn with_query_in_fragment(query: &str) -> String {
    format!("{query}{}", query.replacen('?', "#", 1))
}

impl Embed {
    /// Checks that the figure's URLs are within the length limit. A figure that exceeds it can
    /// still be saved as a picture.
    pub fn validate_url_length(&self) -> Result<(), UrlTooLong> {
        // The repeated query does not count, because no server receives it and the widget works
        // without it.
        let frame = self.frame_url().split('#').next().map_or(0, str::len);
        let length = frame.max(self.lab_or_lesson_url().len());
        if length > link::LONGEST {
            return Err(UrlTooLong { length });
        }
        Ok(())
    }

    /// The URL of the figure's own page, for use as an iframe's `src`.
    pub fn frame_url(&self) -> String {
        let height = self.height_attribute().map(|height| ("height", height));
        let extra = height.into_iter().chain(self.lab_attribute()).collect();
        self.build_frame_url(self.form.snippet_theme(), extra)
    }

    /// Like [`Embed::frame_url`], but for the Share dialog's preview: it loads from the current
    /// site, and `page_theme` replaces the `auto` theme. A widget's height defaults to that of its
    /// content. Its link to the lab is the one that readers get.
    pub fn preview_url(&self, page_theme: Option<&str>) -> String {
        let theme = match self.form.snippet_theme() {
            "auto" => page_theme.unwrap_or("auto"),
            theme => theme,
        };

        let local = self.clone().with_hosting(&Hosting::default());
        let mut extra = vec![self.unmeasured_height_attribute()];
        if self.addresses != local.addresses {
            extra.push(("lab", self.public_lab_url().unwrap_or("none").to_owned()));
        }
        local.build_frame_url(theme, extra)
    }

    /// The URL of the lab, unless it is on `localhost`, which readers cannot reach.
    pub(super) fn public_lab_url(&self) -> Option<&str> {
        Some(self.addresses.site.as_str()).filter(|site| !hosting::is_loopback(site))
    }

    /// The attribute that tells self-hosted widget files, which have no lab of their own, where to
    /// link.
    pub(super) fn lab_attribute(&self) -> Option<(&'static str, String)> {
        // Only self-hosted files have a `folder`.
        self.addresses.folder.as_ref()?;
        Some(("lab", self.public_lab_url().unwrap_or("none").to_owned()))
    }

    /// The query and fragment that reopen the figure in any copy of the lab. They depend on neither
    /// the platform nor the hosts.
    pub(super) fn figure_link(&self) -> String {
        format!("{}{}", self.query, self.form.fragment())
    }

    /// The URL that opens the figure in the lab, or its lesson step in the course.
    pub(super) fn lab_or_lesson_url(&self) -> String {
        match (self.lesson_step(), self.lesson_scope_attribute()) {
            (Some(step), Some((_, number))) => format!("{}?step={number}", self.lesson_url(step)),
            (Some(step), None) => self.lesson_url(step),
            (None, _) => format!("{}{}", self.addresses.site, self.figure_link()),
        }
    }

    /// The URL that a published picture links to. A table links to its own widget page, because the
    /// lab cannot show tables.
    pub(super) fn picture_link_url(&self) -> String {
        match self.form.kind {
            FigureKind::Table => self.widget_page_url() + &self.own_page_query(),
            _ => self.lab_or_lesson_url(),
        }
    }

    /// The query and fragment with which `embed.html` shows the figure as a page of its own.
    pub(super) fn own_page_query(&self) -> String {
        let height = vec![self.unmeasured_height_attribute()];
        self.frame_query(self.form.figure.theme.name(), height)
    }

    pub(super) fn widget_page_url(&self) -> String {
        format!("{}embed.html", self.addresses.widget_base_url())
    }

    pub(super) fn widget_query(&self, attributes: Vec<(&str, String)>) -> String {
        // Keep `v=1` last, so that punctuation typed after a pasted link cannot corrupt another
        // value.
        let (view, version) = self.query.rsplit_once('&').unwrap_or((&self.query, ""));
        let mut query = view.to_owned();
        for (name, value) in attributes {
            query::append(&mut query, name, &value);
        }
        query + "&" + version
    }

    fn unmeasured_height_attribute(&self) -> (&'static str, String) {
        (
            "height",
            self.form.custom_height().unwrap_or("content".to_owned()),
        )
    }

    fn lesson_url(&self, step: &LessonStep) -> String {
        let language = self.form.locale.folder();
        format!("{}lessons/{language}/{}/", self.addresses.site, step.slug)
    }

    /// The URL of the figure's page. A lesson ignores the `extra` attributes.
    fn build_frame_url(&self, theme: &str, extra: Vec<(&'static str, String)>) -> String {
        if let Some(step) = self.lesson_step() {
            let only = match self.lesson_scope_attribute() {
                Some((name, number)) => format!("&only={name}-{number}"),
                None => String::new(),
            };
            let url = self.lesson_url(step);
            return format!("{url}?embed{only}&theme={theme}");
        }
        self.widget_page_url() + &self.frame_query(theme, extra)
    }

    fn frame_query(&self, theme: &str, extra: Vec<(&'static str, String)>) -> String {
        let query = self.widget_query([self.form.attributes(theme), extra].concat());
        with_query_in_fragment(&query)
    }
}
