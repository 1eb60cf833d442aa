//! Draws the chips above the brokers, each on the line of its instant.

use super::text::Style;
use super::{ChartWriter, baseline, rectangle};
use crate::charts::Chip;
use crate::charts::drawing::PlacedChip;

const HEIGHT: i32 = 16;
/// The distance from a chip's edge to its text.
const PADDING: i32 = 5;
/// The least distance between two chips.
const GAP: i32 = 2;

impl ChartWriter<'_> {
    pub(super) fn draw_chips(&mut self) {
        if self.layout.sizes.chips == 0 {
            return;
        }

        for chip in self.charts.chips.iter().flatten() {
            let Some(centre) = self.shown_x(chip.at) else {
                continue;
            };
            let width = Style::NAME.width(&chip.label) + 2 * PADDING;
            let left = (centre - width / 2).min(self.layout.width - width).max(0);
            let (x, y) = (left..left + width, 0..HEIGHT);
            let mut placed = self.drawing.chips.iter();
            if placed.any(|it| it.x.start < x.end + GAP && x.start < it.x.end + GAP) {
                continue;
            }

            let [ground, ink] = Chip::classes(chip.is_key, chip.is_loss);
            self.write_path(ground, &rectangle(&x, &y));
            let style = Style::NAME.coloured(ink);
            self.write(style, left + PADDING, baseline(&y) + 1, &chip.label);
            let chip = chip.clone();
            self.drawing.chips.push(PlacedChip { chip, x });
        }
        self.drawing.chips.sort_by_key(|it| it.x.start);
    }
}
