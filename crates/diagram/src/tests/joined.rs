//! Adjacent shapes of one class are merged into one element.

use super::super::svg;
use super::super::view::View;
use super::{draw, samples};

#[test]
fn neighbouring_words_of_one_look_are_one_element_where_that_is_wanted() {
    let (_, picture) = draw(samples::ONE, &View::wide(1072));
    let texts = |markup: &str| markup.matches("<text").count();
    let apart = svg::markup(&picture.shapes);
    let joined = svg::joined(&picture.shapes, true);
    let said = |markup: &str| {
        let plain = markup
            .replace("<tspan class=\"strong\">", "")
            .replace("<tspan", "<text");
        let words = plain
            .split("<text")
            .skip(1)
            .filter_map(|part| part.split_once('>'));
        let mut words: Vec<String> = words
            .map(|(_, w)| w.split('<').next().unwrap_or("").to_owned())
            .collect();
        words.retain(|word| !word.is_empty());
        words
    };
    assert!(texts(&joined) < texts(&apart));
    assert_eq!(said(&joined), said(&apart));
    assert_eq!(
        joined.matches("<text").count(),
        joined.matches("</text>").count()
    );
}
