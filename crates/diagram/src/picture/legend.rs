//! Draws the legend of an exported picture.

use super::steps::draw_cell_background;
use super::{Figure, TextStyle};
use crate::cluster::records::draw_sample;
use crate::marks::{LegendEntry, LegendSample};

const SWATCH_WIDTH: u32 = 16;
const SWATCH_HEIGHT: u32 = 12;
const SWATCH_TOP_MARGIN: u32 = 3;
const GAP: u32 = 6;

/// Draws a legend, wrapping its entries into rows of at most `width` px.
pub fn draw_legend(entries: &[LegendEntry], width: u32) -> Figure {
    let figures = entries.iter().map(|entry| draw_entry(entry, width));
    Figure::rows(2 * GAP, width, figures)
}

fn draw_entry(entry: &LegendEntry, width: u32) -> Figure {
    let mut figure = Figure::default();
    let area = [0, SWATCH_TOP_MARGIN, SWATCH_WIDTH, SWATCH_HEIGHT];
    let mut indent = SWATCH_WIDTH + GAP;
    match entry.sample {
        LegendSample::Record(mark) => figure.rect(mark.class(), area, 3),
        LegendSample::Row(mark) => {
            let sample = Figure {
                markup: draw_sample(mark),
                ..Figure::default()
            };
            figure.place(&sample, GAP, SWATCH_TOP_MARGIN);
        }
        LegendSample::Line(line) => draw_cell_background(&mut figure, Some(line), None, area),
        LegendSample::Fill(fill) => draw_cell_background(&mut figure, None, Some(fill), area),
        LegendSample::LagBar => figure.rect("x-lag-bar", [0, 8, SWATCH_WIDTH, 2], 1),
        LegendSample::HarmfulLagBar => figure.rect("x-amber", [0, 8, SWATCH_WIDTH, 2], 1),
        LegendSample::Cause => figure.rect("mark mark-strong", area, 4),
        LegendSample::Ring | LegendSample::Notation => indent = 0,
    }

    let style = TextStyle::BODY;
    let meaning = &entry.meaning;
    let room = style.font.width(meaning).min(width.saturating_sub(indent));
    figure.place(&Figure::paragraph(style, meaning, room), indent, 0);
    figure
}
