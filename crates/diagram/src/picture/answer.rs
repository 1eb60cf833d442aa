//! Draws the summary of a run's result as four tiles: Data, Copies, Writes and Reads.

use highwater_i18n::answer::{PartText, Severity};

use super::{Figure, TextStyle};

const GAP: u32 = 6;
const PADDING: u32 = 8;
const MIN_WIDTH_FOR_ONE_ROW: u32 = 560;

/// Draws a tile for each part, such as "Writes: stopped for 10.1 s". A row has four tiles, or two if `width` is small.
pub fn draw_result_tiles(parts: &[PartText], width: u32) -> Figure {
    let columns = if width >= MIN_WIDTH_FOR_ONE_ROW { 4 } else { 2 };
    let tile_width = (width - (columns - 1) * GAP) / columns;
    let content = |part: &PartText| {
        let lines = [
            (TextStyle::BODY, &part.name),
            (
                TextStyle::new(severity_classes(part.severity).1, 13, true),
                &part.value,
            ),
            (TextStyle::BODY, &part.note),
        ];
        Figure::column(
            0,
            lines.map(|(style, words)| Figure::paragraph(style, words, tile_width - 2 * PADDING)),
        )
    };
    let line = |parts: &[PartText]| {
        let contents: Vec<Figure> = parts.iter().map(content).collect();
        let height = contents.iter().map(|c| c.height).max().unwrap_or(0) + PADDING;
        let tiles = parts.iter().zip(&contents).map(|(part, content)| {
            let mut tile = Figure {
                width: tile_width,
                height,
                ..Figure::default()
            };
            tile.rect(
                severity_classes(part.severity).0,
                [0, 0, tile_width, height],
                6,
            );
            tile.place(content, PADDING, PADDING / 2);
            tile
        });
        Figure::rows(GAP, width, tiles)
    };
    Figure::column(GAP, parts.chunks(columns as usize).map(line))
}

/// Returns the CSS classes of a tile's background and of its value's text.
pub(super) fn severity_classes(severity: Severity) -> (&'static str, &'static str) {
    match severity {
        Severity::Loss => ("x-loss", "x-bad"),
        Severity::Warning => ("x-warning", "x-amber"),
        Severity::Good => ("x-healthy", "x-good"),
        Severity::Neutral => ("x-panel", "x-ink"),
    }
}
