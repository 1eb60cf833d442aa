//! The building blocks of an exported picture. Lengths are whole pixels; the classes are in
//! `style/export.css`.

mod answer;
mod entries;
mod flow;
mod legend;
mod outcomes;
mod steps;
mod story;
mod wrap;

use std::fmt::Write;

pub use answer::{draw_result_line, draw_result_tiles};
pub use entries::draw_entries;
use flow::TextFlow;
pub use flow::TextStyle;
pub use legend::draw_legend;
pub use outcomes::draw_outcome_table;
pub use steps::{Highlight, draw_steps};
pub use story::draw_story;
pub use wrap::{Font, wrap};

/// SVG elements that fill a rectangle whose top left corner is the origin.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Figure {
    pub markup: String,
    pub width: u32,
    pub height: u32,
}

impl Figure {
    /// A figure that has a size, but no content yet.
    fn blank(width: u32, height: u32) -> Figure {
        Figure {
            markup: String::new(),
            width,
            height,
        }
    }

    /// Draws a paragraph wrapped to `width`. As in HTML, consecutive white space becomes one space.
    pub fn paragraph(style: TextStyle, text: &str, width: u32) -> Figure {
        let mut flow = TextFlow::new(width);
        flow.push(
            style,
            &text.split_ascii_whitespace().collect::<Vec<_>>().join(" "),
        );
        flow.finish()
    }

    /// Stacks figures from top to bottom. Empty ones get no gap.
    pub fn column(gap: u32, figures: impl IntoIterator<Item = Figure>) -> Figure {
        let mut column = Figure::default();
        for figure in figures.into_iter().filter(|figure| figure.height > 0) {
            let top = if column.height == 0 {
                0
            } else {
                column.height + gap
            };
            column.place(&figure, 0, top);
        }
        column
    }

    /// Arranges figures from left to right, and starts a new row when the next one would exceed
    /// `width`.
    pub fn rows(gap: u32, width: u32, figures: impl IntoIterator<Item = Figure>) -> Figure {
        let mut rows = Figure::default();
        let (mut x, mut y) = (0, 0);
        for figure in figures {
            if x > 0 && x + figure.width > width {
                (x, y) = (0, rows.height + gap / 2);
            }
            rows.place(&figure, x, y);
            x += figure.width + gap;
        }
        rows
    }

    /// Draws `other` on top of this figure, which grows to contain it.
    pub fn place(&mut self, other: &Figure, x: u32, y: u32) {
        if !other.markup.is_empty() {
            let _ = write!(
                self.markup,
                r#"<g transform="translate({x} {y})">{}</g>"#,
                other.markup
            );
        }
        self.width = self.width.max(x + other.width);
        self.height = self.height.max(y + other.height);
    }

    fn rect(&mut self, class: &str, [x, y, width, height]: [u32; 4], radius: u32) {
        let _ = write!(
            self.markup,
            r#"<rect class="{class}" x="{x}" y="{y}" width="{width}" height="{height}" rx="{radius}"/>"#
        );
    }
}
