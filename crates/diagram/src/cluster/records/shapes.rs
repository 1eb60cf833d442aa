//! The SVG shape of each [`RowMark`]. Lengths are px, and the classes are in
//! `style/record-marks.css`. Marks that can share a row differ in shape as well as in colour.

use std::fmt::Write;

use super::RowMark;

/// The width and height of [`draw_sample`].
pub const SAMPLE_SIZE: u32 = 12;

/// The room for a mark.
#[derive(Clone, Copy)]
pub(super) struct Slot {
    /// The coordinates of the centre.
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

/// Draws a mark by itself, for a legend or beside a count.
pub fn draw_sample(mark: RowMark) -> String {
    let size = f64::from(SAMPLE_SIZE);
    let slot = Slot {
        x: size / 2.0,
        y: size / 2.0,
        width: if mark == RowMark::JoinLine { size } else { 7.0 },
        height: size - 1.0,
    };
    let mut shapes = Shapes::default();
    shapes.add(mark, slot);
    shapes.markup()
}

/// Collects all marks of a kind into one path, so that more records need no more elements.
#[derive(Default)]
pub(super) struct Shapes {
    /// The path data of each kind, in drawing order.
    paths: Vec<(RowMark, String)>,
}

impl Shapes {
    /// Adds the mark of one record, or a line.
    pub fn add(&mut self, mark: RowMark, slot: Slot) {
        use RowMark::*;
        let Slot { x, y, .. } = slot;
        let size = slot.width.min(slot.height);
        let r = size / 2.0;

        let path = self.path(mark);
        match mark {
            Acked | Waiting | Read | Unreadable => {
                let arc = format!("a{r:.1} {r:.1} 0 1 0 .1 0z");
                let _ = write!(path, "M{x:.1} {:.1}{arc}", y - r);
            }
            Failed | Unread => rectangle(path, slot.with_height(size)),
            Unknown => polygon(path, &[(x, y - 4.5), (x + r, y), (x, y + 4.5), (x - r, y)]),
            LostAtClient => {
                polygon(path, &[(x - r, y - 3.5), (x + r, y + 3.5)]);
                polygon(path, &[(x - r, y + 3.5), (x + r, y - 3.5)]);
            }
            Duplicated => polygon(path, &[(x - r, y - r), (x + r, y - r), (x, y + r)]),
            Reordered => polygon(path, &[(x - r, y - r), (x + r, y), (x - r, y + r)]),
            Unconfirmed | HwLine => rectangle(path, Slot { width: 2.0, ..slot }),
            JoinLine => rectangle(path, slot.with_height(1.0)),
            BelowHw | AboveHw | Offline | LostInLog | Lacked => self.add_band(mark, slot),
        }
    }

    /// Adds the bar of one record, with the round corners of the stage.
    pub fn add_rounded(&mut self, mark: RowMark, slot: Slot) {
        let r = (slot.width / 3.0).min(3.0);
        let width = slot.width - 2.0 * r;
        let height = slot.height - 2.0 * r;
        let left = slot.x - width / 2.0;
        let top = slot.y - slot.height / 2.0;
        let _ = write!(
            self.path(mark),
            "M{left:.1} {top:.1}h{width:.1}q{r:.1} 0 {r:.1} {r:.1}v{height:.1}q0 {r:.1} -{r:.1} {r:.1}\
             h-{width:.1}q-{r:.1} 0 -{r:.1} -{r:.1}v-{height:.1}q0 -{r:.1} {r:.1} -{r:.1}z"
        );
    }

    /// Adds one shape for records that are too narrow for a mark each.
    pub fn add_band(&mut self, mark: RowMark, slot: Slot) {
        use RowMark::*;
        let path = self.path(mark);
        match mark {
            // A gap strikes lost records out.
            LostAtClient | LostInLog => {
                let half = slot.with_height(slot.height / 2.0 - 0.75);
                let shift = (slot.height - half.height) / 2.0;
                for y in [slot.y - shift, slot.y + shift] {
                    rectangle(path, Slot { y, ..half });
                }
            }
            Acked | Waiting | Read | Unreadable => rectangle(path, slot.with_height(5.0)),
            Unconfirmed => rectangle(path, slot.with_height(2.0)),
            Failed | Unknown | Unread | BelowHw | AboveHw | Offline | Duplicated | Reordered
            | HwLine | JoinLine | Lacked => rectangle(path, slot),
        }
    }

    pub fn markup(&self) -> String {
        let mut out = String::new();
        for (mark, path) in &self.paths {
            let _ = write!(out, r#"<path class="{}" d="{path}"/>"#, mark.class());
        }
        out
    }

    fn path(&mut self, mark: RowMark) -> &mut String {
        let index = self.paths.partition_point(|(other, _)| *other < mark);
        if self.paths.get(index).is_none_or(|(it, _)| *it != mark) {
            self.paths.insert(index, (mark, String::new()));
        }
        &mut self.paths[index].1
    }
}

impl Slot {
    fn with_height(self, height: f64) -> Slot {
        Slot { height, ..self }
    }
}

fn rectangle(path: &mut String, slot: Slot) {
    let Slot { width, height, .. } = slot;
    let left = slot.x - width / 2.0;
    let top = slot.y - height / 2.0;
    let _ = write!(
        path,
        "M{left:.1} {top:.1}h{width:.1}v{height:.1}H{left:.1}z"
    );
}

fn polygon(path: &mut String, corners: &[(f64, f64)]) {
    path.push('M');
    for (x, y) in corners {
        let _ = write!(path, "{x:.1} {y:.1} ");
    }
    path.push('z');
}

impl RowMark {
    /// The CSS class of the mark's shape, which also colours the words that count it.
    pub fn class(self) -> &'static str {
        match self {
            RowMark::Acked => "rec-acked",
            RowMark::Unconfirmed => "rec-unconfirmed",
            RowMark::Waiting | RowMark::Unread | RowMark::Unreadable => "rec-pending",
            RowMark::Failed | RowMark::Unknown | RowMark::Duplicated | RowMark::Reordered => {
                "rec-warning"
            }
            RowMark::Read => "rec-read",
            RowMark::LostAtClient => "rec-cross",
            RowMark::BelowHw => "rec-below-hw",
            RowMark::AboveHw => "rec-above-hw",
            RowMark::Offline => "rec-offline",
            RowMark::LostInLog => "rec-lost",
            RowMark::HwLine => "rec-hw",
            RowMark::JoinLine => "rec-join",
            RowMark::Lacked => "rec-lacked",
        }
    }
}
