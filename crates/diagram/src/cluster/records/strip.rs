//! Lays out the marks of one row as SVG. Lengths are px.

use std::fmt::Write;
use std::ops::Range;

use highwater_core::kafka::message::Node;
use highwater_i18n::{Text, say};

use super::columns::Columns;
use super::shapes::{Shapes, Slot};
use super::words::{self, Count};
use super::{Join, RecordRow, RecordRows, RowMark};
use crate::cluster::ClusterSnapshot;
use crate::part::{FigurePart, Parts};
use crate::picture::Font;
use crate::svg::escape;

/// In narrower columns, marks merge into bands.
const MIN_COLUMN_FOR_MARKS: f64 = 4.0;
/// In narrower columns, the dashes of neighbouring outlines blur, so lacked records share one.
const MIN_COLUMN_FOR_OUTLINES: f64 = 10.0;
/// The least width of a band of lost, duplicated or reordered records.
const MIN_HARM_WIDTH: f64 = 3.0;
/// Leaves room for a HW line at either end.
const MARGIN: f64 = 2.0;

const CLIENT_HEIGHT: u32 = 12;
const AXIS_HEIGHT: u32 = 14;
const DOT_HEIGHT: f64 = 8.0;
const EXTRA_MARK_HEIGHT: f64 = 5.0;
const MIN_TICK_DISTANCE: f64 = 64.0;
const FONT: Font = Font {
    size: 11,
    bold: false,
};

/// The sizes that differ between a card and the stage.
struct Sizes {
    max_column: f64,
    /// The part of its column that a mark fills.
    fill: f64,
    broker_height: u32,
    bar_height: f64,
    hw_height: f64,
}

const CARD: Sizes = Sizes {
    max_column: 14.0,
    fill: 0.7,
    broker_height: 24,
    bar_height: 14.0,
    hw_height: 20.0,
};
/// The style sheet stretches a broker's strip to the height of its card, so it has no words.
const STAGE: Sizes = Sizes {
    max_column: 27.0,
    fill: 0.8,
    broker_height: 44,
    bar_height: 34.0,
    hw_height: 44.0,
};

/// The drawing of one row at a given width.
pub struct RowStrip<'a> {
    text: &'a Text,
    snapshot: &'a ClusterSnapshot,
    rows: &'a RecordRows,
    row: &'a RecordRow,
    node: Node,
    parts: Parts,
    sizes: &'static Sizes,
    width: f64,
    columns: Columns,
    column_width: f64,
}

impl<'a> RowStrip<'a> {
    /// `None` if `node` has no record row.
    pub fn new(
        text: &'a Text,
        snapshot: &'a ClusterSnapshot,
        node: Node,
        parts: Parts,
        width: u32,
    ) -> Option<RowStrip<'a>> {
        let rows = snapshot.records.as_ref()?;
        let columns = if snapshot.is_stage {
            Columns::folded(rows)
        } else {
            Columns::default()
        };
        let count = (rows.context.columns.max(1) as f64).max(columns.before(rows.sent + 1));
        let width = f64::from(width);
        let room = (width - 2.0 * MARGIN).max(1.0);
        let sizes = if snapshot.is_stage { &STAGE } else { &CARD };

        Some(RowStrip {
            text,
            snapshot,
            rows,
            row: rows.row(node)?,
            node,
            parts,
            sizes,
            width,
            columns,
            column_width: (room / count).min(sizes.max_column),
        })
    }

    pub fn height(&self) -> u32 {
        self.marks_height() + if self.has_axis() { AXIS_HEIGHT } else { 0 }
    }

    /// The counts to show beside the strip. They include the labels that its joins have no room
    /// for.
    pub fn counts(&self) -> Vec<Count> {
        let mut counts = words::counts(self.text, self.snapshot, self.node, self.parts);
        if self.join_labels().is_none() {
            counts.extend(words::join_totals(self.text, self.row));
        }
        counts
    }

    /// The record in the column at `x`, if it has been sent.
    pub fn record_at(&self, x: f64) -> Option<u64> {
        (1..=self.rows.sent).find(|record| x < self.left_of(record + 1))
    }

    /// The x of the middle of a record's column.
    pub fn centre_of(&self, record: u64) -> f64 {
        self.slot(&(record..record + 1)).x
    }

    pub fn markup(&self) -> String {
        let mut out = self.shapes().markup();
        if self.snapshot.is_stage {
            return out;
        }

        for (join, label) in self.join_labels().unwrap_or_default() {
            let Slot { x, y, .. } = self.slot(&join.records);
            write_text(
                &mut out,
                "rec-note rec-loss-note rec-middle",
                x,
                y - 2.0,
                &label,
            );
        }
        for join in &self.row.joins {
            self.write_offsets(&mut out, join);
        }
        if self.is_broker() {
            self.write_lost_count(&mut out);
        }
        if self.has_axis() {
            self.write_axis(&mut out);
        }
        out
    }

    fn shapes(&self) -> Shapes {
        let shows_hw = self.parts.has(FigurePart::Hw);
        let mut shapes = Shapes::default();
        for span in &self.row.spans {
            let mark = match span.mark {
                _ if span.is_lost && self.is_broker() => RowMark::LostInLog,
                _ if span.is_lost => RowMark::LostAtClient,
                // A figure that hides the HW must not show which records are committed.
                RowMark::BelowHw if !shows_hw => RowMark::AboveHw,
                RowMark::Unreadable if !shows_hw => continue,
                mark => mark,
            };
            let slot = self.slot(&span.records);
            self.add_marks(&mut shapes, mark, &span.records, slot, span.is_lost);
        }

        for span in &self.row.extra_marks {
            let slot = Slot {
                y: EXTRA_MARK_HEIGHT / 2.0,
                height: EXTRA_MARK_HEIGHT,
                ..self.slot(&span.records)
            };
            self.add_marks(&mut shapes, span.mark, &span.records, slot, true);
        }
        for join in &self.row.joins {
            if !(self.snapshot.is_stage && join.is_all_lost()) {
                shapes.add(RowMark::JoinLine, self.slot(&join.records));
            }
        }
        if self.snapshot.is_stage {
            for records in &self.row.lacked {
                self.add_marks(
                    &mut shapes,
                    RowMark::Lacked,
                    records,
                    self.slot(records),
                    true,
                );
            }
        }

        if shows_hw && let Some(column) = self.row.hw_column {
            let slot = Slot {
                height: self.sizes.hw_height,
                ..self.slot(&(column + 1..column + 1))
            };
            shapes.add(RowMark::HwLine, slot);
        }
        shapes
    }

    /// Fills `slot` with a mark for each of `records`, or with one band.
    fn add_marks(
        &self,
        shapes: &mut Shapes,
        mark: RowMark,
        records: &Range<u64>,
        slot: Slot,
        is_harm: bool,
    ) {
        if self.column_width < MIN_COLUMN_FOR_MARKS {
            let width = slot.width.max(if is_harm { MIN_HARM_WIDTH } else { 0.5 });
            return shapes.add_band(mark, Slot { width, ..slot });
        }

        let width = (self.column_width * self.sizes.fill).max(MIN_HARM_WIDTH);
        if mark == RowMark::Lacked && self.column_width < MIN_COLUMN_FOR_OUTLINES {
            let width = slot.width - self.column_width + width;
            return shapes.add_rounded(mark, Slot { width, ..slot });
        }

        let is_rounded = self.snapshot.is_stage
            && self.is_broker()
            && !matches!(mark, RowMark::Duplicated | RowMark::Reordered);
        for piece in self.columns.pieces(records) {
            let room = self.slot(&piece);
            let width = width + room.width - self.column_width;
            let slot = Slot {
                x: room.x,
                width,
                ..slot
            };
            if is_rounded {
                shapes.add_rounded(mark, slot);
            } else if piece.end - piece.start > 1 {
                shapes.add_band(mark, slot);
            } else {
                shapes.add(mark, slot);
            }
        }
    }

    /// The label of each join that has lost records. `None` unless all of them fit.
    fn join_labels(&self) -> Option<Vec<(&Join, String)>> {
        let joins = self.row.joins.iter().filter(|join| join.lost > 0);
        joins
            .map(|join| {
                let room = self.slot(&join.records).width - 4.0;
                let mut labels = words::join_labels(self.text, join).into_iter();
                Some((join, labels.find(|label| text_width(label) <= room)?))
            })
            .collect()
    }

    /// Writes the adjacent offsets under the ends of a join, if they fit. They show that the log
    /// has no hole.
    fn write_offsets(&self, out: &mut String, join: &Join) {
        let Some(next) = join.next_offset else { return };
        let named = |offset: u64| say!(self.text, RowOffset, offset);
        let left = next.0.checked_sub(1).map(named).unwrap_or_default();
        let right = named(next.0);

        let Slot { x, y, width, .. } = self.slot(&join.records);
        if text_width(&left) + text_width(&right) + 12.0 <= width {
            let reach = width / 2.0 - 2.0;
            write_text(out, "rec-note", x - reach, y + 10.5, &left);
            write_text(out, "rec-note rec-end", x + reach, y + 10.5, &right);
        }
    }

    /// Counts a broker's red bars after its last bar, if there is room.
    fn write_lost_count(&self, out: &mut String) {
        let n = self.row.lost_count();
        let Some(last) = self.row.spans.last().filter(|_| n > 0) else {
            return;
        };

        let Slot { x, y, width, .. } = self.slot(&last.records);
        let left = x + width / 2.0 + 5.0;
        let labels = [
            say!(self.text, RowHoldsLost, n),
            say!(self.text, RowLost, n),
        ];
        if let Some(label) = labels.iter().find(|it| left + text_width(it) <= self.width) {
            write_text(out, "rec-note rec-loss-note", left, y + 4.0, label);
        }
    }

    fn write_axis(&self, out: &mut String) {
        let mut steps = (1..9).flat_map(|power| [1, 2, 5].map(|it| it * 10_u64.pow(power)));
        let Some(step) = steps.find(|it| *it as f64 * self.column_width >= MIN_TICK_DISTANCE)
        else {
            return;
        };

        let top = self.marks_height();
        let mut ticks = String::new();
        for record in (0..).map(|index| (index * step).max(1)) {
            let x = self.centre_of(record);
            if x > self.width {
                break;
            }

            let name = format!("m{record}");
            let half = text_width(&name) / 2.0;
            let middle = x.min(self.width - half).max(half);
            write_text(
                out,
                "rec-note rec-middle",
                middle,
                f64::from(top + 12),
                &name,
            );
            let _ = write!(ticks, "M{x:.1} {top}v3");
        }
        let _ = write!(out, r#"<path class="rec-axis" d="{ticks}"/>"#);
    }

    /// The lowest row names the columns, except on the stage.
    fn has_axis(&self) -> bool {
        if self.snapshot.is_stage {
            return false;
        }
        let mut nodes = self.snapshot.rows(self.parts).into_iter();
        nodes.rfind(|node| self.rows.row(*node).is_some()) == Some(self.node)
    }

    fn is_broker(&self) -> bool {
        matches!(self.node, Node::Broker(_))
    }

    fn marks_height(&self) -> u32 {
        if self.is_broker() {
            self.sizes.broker_height
        } else {
            CLIENT_HEIGHT
        }
    }

    fn left_of(&self, record: u64) -> f64 {
        MARGIN + self.columns.before(record) * self.column_width
    }

    fn slot(&self, records: &Range<u64>) -> Slot {
        let left = self.left_of(records.start);
        let right = self.left_of(records.end);
        Slot {
            x: (left + right) / 2.0,
            y: f64::from(self.marks_height()) / 2.0,
            width: right - left,
            height: if self.is_broker() {
                self.sizes.bar_height
            } else {
                DOT_HEIGHT
            },
        }
    }
}

fn text_width(words: &str) -> f64 {
    f64::from(FONT.width(words))
}

fn write_text(out: &mut String, class: &str, x: f64, y: f64, words: &str) {
    let _ = write!(out, r#"<text class="{class}" x="{x:.1}" y="{y:.1}">"#);
    escape(out, words);
    out.push_str("</text>");
}
