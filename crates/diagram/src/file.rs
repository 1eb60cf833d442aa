//! Standalone SVG files: a figure with its styles, a description for screen readers and a link that
//! reopens the view.

use std::fmt::Write;

use crate::picture::Figure;
use crate::style::{Theme, style_sheet};
use crate::svg::escape;

/// The space around the figure, in pixels.
pub const MARGIN: u32 = 16;

/// A figure and its metadata, to be written as a standalone SVG file. An empty `title`, `about` or
/// `link` is omitted.
#[derive(Clone, Debug, Default)]
pub struct SvgFile<'a> {
    /// The visible content, which the file surrounds with [`MARGIN`].
    pub figure: Figure,
    /// The picture's title, which screen readers announce as its name.
    pub title: &'a str,
    /// The picture's description, for screen readers.
    pub about: &'a str,
    /// The link that reopens the view.
    pub link: &'a str,
    /// The language tag of the picture's text, such as `ko`.
    pub language: &'a str,
    pub theme: Theme,
}

impl SvgFile<'_> {
    /// The file's width and height in px, including the margins.
    pub fn size(&self) -> (u32, u32) {
        (
            self.figure.width + 2 * MARGIN,
            self.figure.height + 2 * MARGIN,
        )
    }

    /// Writes the whole SVG document, with its style sheet inlined.
    pub fn svg(&self) -> String {
        let (width, height) = self.size();
        let language = self.language;
        let mut out = format!(
            r#"<svg xmlns="http://www.w3.org/2000/svg" class="pic" viewBox="0 0 {width} {height}" width="{width}" height="{height}" role="img" xml:lang="{language}">"#
        );

        let style = style_sheet(self.theme, language.starts_with("zh"));
        for (name, text) in [
            ("title", self.title),
            ("desc", self.about),
            ("metadata", self.link),
            ("style", &style),
        ] {
            if !text.is_empty() {
                let _ = write!(out, "<{name}>");
                escape(&mut out, text);
                let _ = write!(out, "</{name}>");
            }
        }

        // The background is opaque because the surrounding page may not follow the system's colour
        // scheme.
        out.push_str(r#"<rect class="x-paper" width="100%" height="100%"/>"#);
        let _ = writeln!(
            out,
            r#"<g transform="translate({MARGIN} {MARGIN})">{}</g></svg>"#,
            self.figure.markup
        );
        out
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_are_escaped_and_empty_ones_omitted() {
        let svg = SvgFile {
            title: "<b>&\"\u{1}\u{ffff}\u{fffe}a\u{202e}\u{2067}b",
            ..SvgFile::default()
        }
        .svg();
        assert!(
            svg.contains("<title>&lt;b&gt;&amp;&quot; \u{fffd}\u{fffd}ab</title>"),
            "{svg}"
        );
        assert!(!svg.contains("<metadata>") && !svg.contains("<desc>"));
    }
}
