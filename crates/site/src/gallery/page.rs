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
    let figures = &translations[locale as usize];

    site.write_page(page, move || {
        let subjects = figures.chunk_by(|a, b| a.subject == b.subject);
        let groups = subjects.map(|group| tile_group(text, group)).collect_view();
        let sections = figures.iter().enumerate().map(|(index, figure)| {
            let queries: Vec<&str> = translations.iter().map(|all| &*all[index].query).collect();
            section(text, figure, index, &queries)
        });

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

/// The title and the tiles of `figures`, which share a subject.
fn tile_group(text: &Text, figures: &[GalleryFigure]) -> Option<impl IntoView + use<>> {
    let subject = figures.first()?.subject;
    let title = subject.title(text);
    let is_walkthroughs = subject == Subject::Walkthroughs;
    let intro = is_walkthroughs.then(|| say!(text, GalleryWalkthroughsIntro));
    let tiles = figures.iter().map(|it| tile(text, it)).collect_view();

    Some(view! {
        <h2 id=is_walkthroughs.then_some("walkthroughs")>{title.clone()}</h2>
        {intro.map(|intro| view! { <p class="quiet">{intro}</p> })}
        <ul class="gallery-tiles" aria-label=title>{tiles}</ul>
    })
}

/// `src/boot/gallery.js` repeats the prefix.
fn tile_id(figure: &GalleryFigure) -> String {
    format!("tile-{}", figure.id)
}

/// The link that opens the section. A walkthrough's also names its lesson.
fn tile(text: &Text, figure: &GalleryFigure) -> impl IntoView + use<> {
    let GalleryFigure { id, form, .. } = figure;
    let picture = format!("{SITE_ROOT}{}", thumbnail::path(id, text.locale()));
    let lesson = form
        .lesson
        .as_ref()
        .map(|step| view! { " "<small>{say!(text, LessonWhole, name = step.title)}</small> });

    view! {
        <li>
            <a class="gallery-tile" id=tile_id(figure) href=format!("#{id}")>
                <span class="gallery-thumbnail" data-story=form.has_story()>
                    <img loading="lazy" src=picture alt="" />
                </span>
                <b>{figure.heading()}</b>
                {lesson}
            </a>
        </li>
    }
}

/// The section of the figure at `index` among all figures and walkthroughs.
fn section(
    text: &Text,
    figure: &GalleryFigure,
    index: usize,
    queries: &[&str],
) -> impl IntoView + use<> {
    let item = GalleryItem {
        id: figure.id.clone(),
        queries: queries.join(" "),
        step: figure.form.lesson.clone(),
    };
    // The app rebuilds the buttons from this in the browser.
    let item_json = serde_json::to_string(&item).expect("an item has only strings and numbers");

    let snippet = figure.embed(text, SITE_ROOT).with_lazy_picture().code();
    let tile = format!("#{}", tile_id(figure));
    // A figure shows its heading itself.
    let title = figure
        .is_walkthrough()
        .then(|| view! { <h2>{figure.heading()}</h2> });

    view! {
        <section class="gallery-figure" id=figure.id.clone() tabindex="-1" aria-label=figure.heading()>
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
