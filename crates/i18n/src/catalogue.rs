//! The messages of one language, indexed by key.

use std::borrow::Cow;
use std::ops::Range;

use super::keys::Key;

/// The messages of one language. A language file has one message per line, in the order of the
/// keys.
#[derive(Clone, Debug)]
pub struct Catalogue {
    text: Cow<'static, str>,
    /// The byte range of each message in `text`.
    ranges: Vec<Range<usize>>,
}

/// A language file has the wrong number of lines: it is truncated, or the server sent an error
/// page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("found {found} messages, expected {}", Key::ALL.len())]
pub struct CatalogueError {
    found: usize,
}

impl Catalogue {
    /// The embedded English messages.
    pub fn english() -> Catalogue {
        Catalogue::new(include_str!(concat!(env!("OUT_DIR"), "/en.txt")).into())
    }

    /// Parses a language file. It must come from the same build, because messages are matched to
    /// keys by line number.
    pub fn read(file: String) -> Result<Catalogue, CatalogueError> {
        let catalogue = Catalogue::new(file.into());
        match catalogue.ranges.len() {
            found if found == Key::ALL.len() => Ok(catalogue),
            found => Err(CatalogueError { found }),
        }
    }

    fn new(text: Cow<'static, str>) -> Catalogue {
        let mut ranges = Vec::new();
        let mut start = 0;
        for line in text.split_inclusive('\n') {
            ranges.push(start..start + line.trim_end_matches(['\n', '\r']).len());
            start += line.len();
        }
        Catalogue { text, ranges }
    }

    /// Returns the message template for `key`, with its `{name}` placeholders not yet filled in.
    pub fn message(&self, key: Key) -> &str {
        &self.text[self.ranges[key as usize].clone()]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Locale, bundle};

    #[test]
    fn a_key_finds_its_message_with_either_line_ending() {
        assert_eq!(Catalogue::english().message(Key::NavLessons), "Lessons");
        let chinese = Catalogue::read(bundle(Locale::Zh).replace('\n', "\r\n")).unwrap();
        assert_eq!(chinese.message(Key::NavLessons), "课程");
    }

    #[test]
    fn a_truncated_file_or_an_error_page_is_refused() {
        let (_, without_first) = bundle(Locale::Ko).split_once('\n').unwrap();
        for file in [without_first, "<!DOCTYPE html>", ""] {
            let found = file.lines().count();
            assert_eq!(
                Catalogue::read(file.to_owned()).err(),
                Some(CatalogueError { found })
            );
        }
    }
}
