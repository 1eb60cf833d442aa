//! Renders the gallery's page: a grid of tiles, and a section for each figure.
//!
//! `gallery.css` shows the section that the URL's fragment names, or else the grid. It selects the
//! form and the grid as later siblings of that section, so their order matters.

use anyhow::Result;
use highwater::pages::gallery::{
    DESTINATION_FORM_ID, DestinationForm, FigureButtons, GalleryItem, figure_buttons_id,
};
use highwater::route::Route;
use highwater_i18n::{Locale, Text, say};
use leptos::prelude::*;

use super::figure::{GalleryFigure, Subject};
use super::{SITE_ROOT, thumbnail};
use crate::document::PageMetadata;
use crate::site::{self, Site};

/// Writes the page in one language. `translations` has the figures in each of [`Locale::ALL`].
pub fn write(site: &Site, locale: Locale, translations: &[Vec<GalleryFigure>]) -> Result<()> {
    let text = site::text(locale);
    let page = PageMetadata {
        route: Route::Gallery,
        locale,
        title: say!(text, GalleryTitle),
        description: say!(text, GalleryIntro),
        preview: None,
    };
    let example = format!("{SITE_ROOT}embed-examples/{}/", locale.folder());

    let mut entries = Vec::new();
    for (index, figure) in translations[locale as usize].iter().enumerate() {
        let queries: Vec<&str> = translations.iter().map(|all| &*all[index].query).collect();
        let item = GalleryItem {
            id: figure.id.clone(),
            queries: queries.join(" "),
            step: figure.form.lesson.clone(),
        };
        // Browsers download even a hidden picture unless it is lazy.
        let snippet = figure.snippet_html(text, SITE_ROOT);
        let snippet = snippet.replace("<img ", r#"<img loading="lazy" "#);
        entries.push(Entry {
            index,
            subject: figure.subject,
            heading: figure.heading(),
            is_story: figure.form.has_story(),
            snippet,
            item_json: serde_json::to_string(&item)?,
            item,
        });
    }

    site.write_page(page, move || {
        let subjects = entries.chunk_by(|a, b| a.subject == b.subject);
        let groups = subjects.map(|group| tile_group(text, group)).collect_view();
        let sections = entries.into_iter().map(|entry| entry.section(text));

        view! {
            <main class="gallery" id="main">
                <h1>{say!(text, GalleryTitle)}</h1>
                {sections.collect_view()}
                <div
                    class="gallery-destination"
                    id=DESTINATION_FORM_ID
                    role="group"
                    aria-label=say!(text, GalleryHosting)
                >
                    <fieldset class="until-ready contents" role="none" disabled>
                        <DestinationForm />
                    </fieldset>
                </div>
                <div class="gallery-overview">
                    <p class="gallery-intro">
                        {say!(text, GalleryIntro)}" "<a href=example>{say!(text, GalleryExample)}</a>
                    </p>
                    <nav id="contents" aria-label=say!(text, GalleryContents)>{groups}</nav>
                </div>
            </main>
        }
    })
}

/// The title and the tiles of `entries`, which share a subject.
fn tile_group(text: &Text, entries: &[Entry]) -> Option<impl IntoView + use<>> {
    let subject = entries.first()?.subject;
    let title = subject.title(text);
    let is_walkthroughs = subject == Subject::Walkthroughs;
    let intro = is_walkthroughs.then(|| say!(text, GalleryWalkthroughsIntro));
    let tiles = entries.iter().map(|entry| entry.tile(text)).collect_view();

    Some(view! {
        <h2 id=is_walkthroughs.then_some("walkthroughs")>{title.clone()}</h2>
        {intro.map(|intro| view! { <p class="quiet">{intro}</p> })}
        <ul class="gallery-tiles" aria-label=title>{tiles}</ul>
    })
}

/// A figure or a walkthrough.
struct Entry {
    /// The position among all figures and walkthroughs, which identifies the section's buttons.
    index: usize,
    subject: Subject,
    heading: String,
    is_story: bool,
    snippet: String,
    item: GalleryItem,
    /// `item` as JSON, from which the app rebuilds the buttons in the browser.
    item_json: String,
}

impl Entry {
    /// `src/boot/gallery.js` repeats the prefix.
    fn tile_id(&self) -> String {
        format!("tile-{}", self.item.id)
    }

    /// The link that opens the section. A walkthrough's also names its lesson.
    fn tile(&self, text: &Text) -> impl IntoView + use<> {
        let GalleryItem { id, step, .. } = &self.item;
        let picture = format!("{SITE_ROOT}{}", thumbnail::path(id, text.locale()));
        let lesson = step
            .as_ref()
            .map(|step| view! { " "<small>{say!(text, LessonWhole, name = step.title)}</small> });

        view! {
            <li>
                <a class="gallery-tile" id=self.tile_id() href=format!("#{id}")>
                    <span class="gallery-thumbnail" data-story=self.is_story>
                        <img loading="lazy" src=picture alt="" />
                    </span>
                    <b>{self.heading.clone()}</b>
                    {lesson}
                </a>
            </li>
        }
    }

    fn section(self, text: &Text) -> impl IntoView + use<> {
        let tile = format!("#{}", self.tile_id());
        let Entry {
            index,
            heading,
            snippet,
            item,
            item_json,
            ..
        } = self;
        let id = item.id.clone();
        // A figure shows its heading itself.
        let title = item
            .step
            .is_some()
            .then(|| view! { <h2>{heading.clone()}</h2> });

        view! {
            <section class="gallery-figure" id=id tabindex="-1" aria-label=heading>
                <a class="gallery-back" href=tile>{say!(text, GalleryAll)}</a>
                <div class="gallery-widget">{title}<div inner_html=snippet></div></div>
                <div class="gallery-actions" id=figure_buttons_id(index) data-item=item_json>
                    <fieldset class="until-ready contents" role="none" disabled>
                        <FigureButtons item />
                    </fieldset>
                </div>
            </section>
        }
    }
}
