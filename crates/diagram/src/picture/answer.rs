//! Draws the summary of a run's result as four tiles: Data, Copies, Writes and Reads.

use highwater_i18n::answer::{PartText, Severity};

use super::{Figure, TextStyle};

const GAP: u32 = 6;
const PADDING: u32 = 8;
const MIN_WIDTH_FOR_ONE_ROW: u32 = 560;

/// Draws a tile for each part, such as "Writes: stopped for 10.1 s". A row has four tiles, or two
/// if `width` is small.
pub fn draw_result_tiles(parts: &[PartText], width: u32) -> Figure {
    let columns = if width >= MIN_WIDTH_FOR_ONE_ROW { 4 } else { 2 };
    let tile_width = (width - (columns - 1) * GAP) / columns;
    let rows = parts
        .chunks(columns as usize)
        .map(|row| draw_tile_row(row, tile_width, width));
    Figure::column(GAP, rows)
}

/// Draws one tile's words without the tile, in its colour.
pub fn draw_result_line(words: &str, severity: Severity, width: u32) -> Figure {
    Figure::paragraph(value_style(severity), words, width)
}

fn value_style(severity: Severity) -> TextStyle {
    TextStyle::new(severity_classes(severity).value, 13, true)
}

/// Draws tiles side by side, all as tall as the tallest.
fn draw_tile_row(parts: &[PartText], tile_width: u32, width: u32) -> Figure {
    let contents: Vec<Figure> = parts
        .iter()
        .map(|part| draw_tile_text(part, tile_width - 2 * PADDING))
        .collect();
    let height = contents.iter().map(|c| c.height).max().unwrap_or(0) + PADDING;

    let tiles = parts.iter().zip(&contents).map(|(part, content)| {
        let mut tile = Figure::blank(tile_width, height);
        let background = severity_classes(part.severity).background;
        tile.rect(background, [0, 0, tile_width, height], 6);
        tile.place(content, PADDING, PADDING / 2);
        tile
    });
    Figure::rows(GAP, width, tiles)
}

fn draw_tile_text(part: &PartText, width: u32) -> Figure {
    let lines = [
        Figure::paragraph(TextStyle::BODY, &part.name, width),
        Figure::paragraph(value_style(part.severity), &part.value, width),
        Figure::paragraph(TextStyle::BODY, &part.note, width),
    ];
    Figure::column(0, lines)
}

/// The CSS classes of a tile's background and of its value's text.
pub(super) struct SeverityClasses {
    pub background: &'static str,
    pub value: &'static str,
}

pub(super) fn severity_classes(severity: Severity) -> SeverityClasses {
    let (background, value) = match severity {
        Severity::Loss => ("x-loss", "x-bad"),
        Severity::Warning => ("x-warning", "x-amber"),
        Severity::Good => ("x-healthy", "x-good"),
        Severity::Neutral => ("x-panel", "x-ink"),
    };
    SeverityClasses { background, value }
}
