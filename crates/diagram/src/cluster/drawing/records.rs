//! Draws a record row inside its node's card.

use std::fmt::Write;

use highwater_core::kafka::message::Node;

use super::{BOX_GAP, Canvas, LINE_HEIGHT, PADDING, text_width};
use crate::cluster::labels;
use crate::cluster::records::{RowStrip, SAMPLE_SIZE, draw_sample};

impl Canvas<'_> {
    /// Draws the row's words from `x` on, in the line that ends at `bottom`, and its marks under
    /// them. Returns the bottom edge, or `None` if `node` has no record row.
    pub(super) fn draw_record_row(
        &mut self,
        node: Node,
        mut x: i32,
        mut bottom: i32,
    ) -> Option<i32> {
        let Canvas {
            text,
            snapshot,
            parts,
            ..
        } = *self;
        // A zone indents its cards, but the columns of all rows must line up.
        let zones = &snapshot.zones;
        let is_outside_zones = !zones.all.is_empty() && zones.index_of(node).is_none();
        let padding = PADDING + if is_outside_zones { BOX_GAP } else { 0 };
        let width = (self.right - self.left - 2 * padding).unsigned_abs();
        let strip = RowStrip::new(text, snapshot, node, parts, width)?;

        let mut items = Vec::new();
        for count in strip.counts() {
            let class = format!("rec-count {}", count.mark.class());
            items.push((Some(count.mark), class, count.text));
        }
        if let Some(replica) = snapshot.replica(node) {
            let offsets = labels::offset_marks(replica, parts).into_iter();
            items.extend(offsets.map(|it| (None, format!("cl-{}", it.term), it.label())));
        }

        for (mark, class, words) in items {
            let indent = mark.map_or(0, |_| SAMPLE_SIZE as i32 + 2);
            let width = indent + text_width(12, &words);
            if x + width > self.right - PADDING {
                x = self.left + PADDING;
                bottom += LINE_HEIGHT;
            }
            if let Some(mark) = mark {
                self.place(&draw_sample(mark), x, bottom - 19);
            }
            self.write_text(&class, x + indent, bottom - 9, &words);
            x += width + 8;
        }

        self.place(&strip.markup(), self.left + padding, bottom);
        Some(bottom + strip.height() as i32)
    }

    fn place(&mut self, markup: &str, x: i32, y: i32) {
        let _ = write!(
            self.out,
            r#"<g transform="translate({x} {y})">{markup}</g>"#
        );
    }
}
