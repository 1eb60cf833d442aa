//! Draws a timed list: each time as a chip, beside its words.

use highwater_i18n::entry::EntryText;

use super::flow::TextFlow;
use super::{Figure, TextStyle};
use crate::charts::Chip;

const CHIP_WIDTH: u32 = 50;
const CHIP_HEIGHT: u32 = 17;
/// The distance from the left edge to the words.
const INDENT: u32 = CHIP_WIDTH + 8;
const KEY_EVENT: TextStyle = TextStyle::new("x-ink", 13, true);

pub fn draw_entries(entries: &[EntryText], width: u32) -> Figure {
    let rows = entries.iter().map(|entry| {
        let mut words = TextFlow::new(width - INDENT);
        let event = if entry.is_key {
            KEY_EVENT
        } else {
            TextStyle::LEAD_SENTENCE
        };
        words.push(event, &entry.event);
        words.push(TextStyle::LEAD_SENTENCE, &entry.effects);
        let words = words.finish();

        let [ground, ink] = Chip::classes(entry.is_key, entry.is_loss);
        let time = Figure::paragraph(TextStyle::new(ink, 11, true), &entry.time(), INDENT);
        let mut row = Figure::blank(width, words.height.max(CHIP_HEIGHT));
        row.rect(ground, [0, 1, CHIP_WIDTH, CHIP_HEIGHT - 1], 3);
        row.place(&time, 6, 1);
        row.place(&words, INDENT, 0);
        row
    });
    Figure::column(2, rows)
}
