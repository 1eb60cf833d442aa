//! Writes `gallery/`, and puts its figures into the example posts.

mod figure;

use std::fs;

use anyhow::{Context, Result, ensure};
use highwater::pages::gallery::{
    DESTINATION_FORM_ID, DestinationForm, FigureButtons, figure_buttons_id,
};
use highwater::route::Route;
use highwater_i18n::{Locale, say};
use highwater_lab::snippet::gallery_picture_path;
use leptos::prelude::*;

use crate::document::PageMetadata;
use crate::site::{self, Site};
use figure::GalleryFigure;

/// The URL of the site root, relative to `gallery/en/` or `embed-examples/en/`.
const SITE_ROOT: &str = "../../";

/// Writes the gallery and the example posts in every language. Returns the paths of the figures' SVG files.
pub fn write(site: &Site) -> Result<Vec<String>> {
    let mut pictures = Vec::new();
    // A picture spells out the site's address, if the build has one.
    let root = site.address.as_deref().unwrap_or(SITE_ROOT);
    let translations = Locale::ALL.map(|locale| figure::load(site::text(locale)));
    let translations = translations.into_iter().collect::<Result<Vec<_>>>()?;
    for (locale, figures) in Locale::ALL.into_iter().zip(&translations) {
        for figure in figures {
            for narrow in [false, true] {
                let path = gallery_picture_path(&figure.id, locale, narrow);
                site.write(&path, figure.fallback_svg(site::text(locale), root, narrow))?;
                pictures.push(path);
            }
        }
        write_page(site, locale, &translations)?;
        insert_example_post_figures(site, locale, figures)?;
    }
    Ok(pictures)
}

/// Writes the gallery in one language. `translations` has the figures in each of [`Locale::ALL`].
fn write_page(site: &Site, locale: Locale, translations: &[Vec<GalleryFigure>]) -> Result<()> {
    let (text, figures) = (site::text(locale), &translations[locale as usize]);
    let mut sections = Vec::new();
    for (index, figure) in figures.iter().enumerate() {
        let code = figure.snippet_html(text, SITE_ROOT);
        let (id, heading) = (figure.id.clone(), figure.heading());
        let queries = translations.iter().map(|figures| &*figures[index].query);
        let queries = Vec::from_iter(queries).join(" ");
        sections.push(move || {
            view! {
                <section id=id.clone() aria-label=heading>
                    <div inner_html=code></div>
                    <div class="gallery-actions" id=figure_buttons_id(index) data-figure=id.clone() data-queries=queries.clone()>
                        <fieldset class="until-ready contents" role="none" disabled><FigureButtons id=id.clone() queries=queries.clone() /></fieldset>
                    </div>
                </section>
            }
        });
    }
    let contents: Vec<_> = figures
        .iter()
        .map(|figure| view! { <li><a href=format!("#{}", figure.id)>{figure.heading()}</a></li> })
        .collect();
    let page = PageMetadata {
        route: Route::Gallery,
        locale,
        title: say!(text, GalleryTitle),
        description: say!(text, GalleryIntro),
        preview: None,
    };
    let example = format!("{SITE_ROOT}embed-examples/{}/", locale.folder());
    site.write_page(page, move || {
        view! {
            <main class="gallery" id="main">
                <div class="gallery-index">
                    <h1>{say!(text, GalleryTitle)}</h1>
                    <p class="gallery-intro">{say!(text, GalleryIntro)}" "<a href=example>{say!(text, GalleryExample)}</a></p>
                    <div id=DESTINATION_FORM_ID><fieldset class="until-ready contents" role="none" disabled><DestinationForm /></fieldset></div>
                    <ol>{contents}</ol>
                </div>
                <div class="gallery-figures">{sections.into_iter().map(|section| section()).collect_view()}</div>
            </main>
        }
    })
}

/// Replaces each `<!-- figure ID -->` in the locale's example blog post with the HTML that embeds that gallery figure.
fn insert_example_post_figures(
    site: &Site,
    locale: Locale,
    figures: &[GalleryFigure],
) -> Result<()> {
    let path = format!("embed-examples/{}/index.html", locale.folder());
    let mut post =
        fs::read_to_string(site.path(&path)).with_context(|| format!("cannot read {path}"))?;
    for figure in figures {
        let marker = format!("<!-- figure {} -->", figure.id);
        post = post.replace(&marker, &figure.snippet_html(site::text(locale), SITE_ROOT));
    }
    ensure!(
        !post.contains("<!-- figure"),
        "{path} names a figure that {} lacks",
        figure::FILE
    );
    site.write(&path, post)
}
