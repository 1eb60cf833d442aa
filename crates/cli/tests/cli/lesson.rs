//! `lesson check`, and the lessons' link previews.

use highwater_i18n::Locale;
use highwater_lessons::authoring::{Course, preview};
use highwater_raster::{RasterError, Rasterizer};
use resvg::tiny_skia::Pixmap;

use crate::support::{highwater, rejection, repository, success};

#[test]
fn check_summarizes_a_lesson_and_rejects_an_unknown_slug() {
    let check = |slug| highwater("lesson", &["check", slug], "");
    assert_eq!(
        success(check("the-first-fetch")),
        "the-first-fetch: 5 steps, 2 questions\n"
    );
    assert!(rejection(check("nowhere")).contains("found `nowhere`"));
}

#[test]
#[ignore = "needs system fonts; `cargo xtask test` runs it"]
fn a_preview_has_a_title_and_a_diagram_with_system_fonts() {
    let course = Course::load(&repository(), Some("the-first-fetch")).expect("a valid lesson");
    let rasterizer = Rasterizer::new().expect("this test needs a system font");
    for text in highwater_i18n::every_language() {
        let card = preview::card(&course.lessons[0], &text).expect("a preview");
        let png = match rasterizer.draw(&card, preview::SIZE, 1) {
            // English must always be drawn. The others need CJK fonts, which a system may lack.
            Err(error @ RasterError::MissingGlyphs(_)) if text.locale() != Locale::En => {
                eprintln!(
                    "warning: the {:?} preview was not checked: {error}",
                    text.locale()
                );
                continue;
            }
            drawn => drawn.expect("a drawing"),
        };
        let image = Pixmap::decode_png(&png).expect("a PNG");
        assert_eq!((image.width(), image.height()), (1200, 630));
        for (part, top, bottom) in [("title", 80, 130), ("diagram", 300, 630)] {
            let rows = &image.pixels()[top * 1200..bottom * 1200];
            let dark = rows.iter().filter(|pixel| pixel.red() < 128).count();
            assert!(
                (1_000..rows.len() / 2).contains(&dark),
                "{:?}: {dark} dark pixels in the {part}",
                text.locale()
            );
        }
    }
}
