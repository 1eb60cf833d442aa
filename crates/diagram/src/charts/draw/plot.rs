//! The scale of the plot of the lags, and the room that its lines and areas leave for words.

use std::ops::Range;

use highwater_core::kafka::ids::BrokerId;

use super::outline::Outline;
use super::text::{Style, meet};
use super::{ChartWriter, INDENT, length};
use crate::charts::Harm;
use crate::svg::{Tenths, px};

/// The least height of a lag that is not zero.
const MIN_LAG_HEIGHT: i32 = 2;
/// The distance between the bottom of the plot and the lowest baseline.
const FOOT: i32 = 4;

/// A y axis, from zero at the bottom of `y` to `records` at its top.
pub(super) struct Scale {
    pub records: u64,
    pub y: Range<i32>,
}

impl Scale {
    pub fn y(&self, lag: u64) -> Tenths {
        let share = lag.min(self.records) as f64 / self.records as f64;
        let height = (share * f64::from(px(length(&self.y)))).round() as Tenths;
        px(self.y.end) - height.max(px(MIN_LAG_HEIGHT * i32::from(lag > 0)))
    }
}

/// The records that one follower has not copied in one period.
pub(super) struct Area {
    pub broker: BrokerId,
    pub harm: Harm,
    pub outline: Outline,
}

/// The shapes of one run's plot.
pub(super) struct Plot {
    pub scale: Scale,
    pub lines: Vec<Outline>,
    /// From back to front.
    pub areas: Vec<Area>,
}

impl Plot {
    /// The areas that are seen at `x`, each with its rows of px.
    pub fn areas_at(&self, x: i32) -> impl Iterator<Item = (&Area, Range<i32>)> {
        let mut floor = self.scale.y.end;
        self.areas.iter().rev().filter_map(move |area| {
            let rows = area.outline.y_at(px(x))? / 10..floor;
            floor = floor.min(rows.start);
            (!rows.is_empty()).then_some((area, rows))
        })
    }
}

impl ChartWriter<'_> {
    /// The baselines, from the top down, on which a text in `x` meets no line, no other text, and no
    /// area that it must `avoid`.
    pub(super) fn clear_baselines(
        &self,
        plot: &Plot,
        x: &Range<i32>,
        avoid: &dyn Fn(&Area) -> bool,
    ) -> Vec<i32> {
        let axis = &self.layout.axis;
        if x.start < axis.start || axis.end < x.end {
            return Vec::new();
        }

        let samples = x.clone().step_by(INDENT as usize).chain([x.end]);
        let areas = samples.flat_map(|x| plot.areas_at(x));
        let areas = areas.filter_map(|(area, rows)| avoid(area).then_some(rows));
        let lines = plot.lines.iter().filter_map(|line| line.rows_within(x));
        let texts = self.taken().filter(|(own, _)| meet(own, x));
        let texts = texts.map(|(_, rows)| rows.clone());
        let taken: Vec<Range<i32>> = areas.chain(lines).chain(texts).collect();

        let rows = |y| Style::WORD.rows(y);
        let baselines = plot.scale.y.start - rows(0).start..=plot.scale.y.end - FOOT;
        baselines
            .filter(|y| taken.iter().all(|it| !meet(it, &rows(*y))))
            .collect()
    }
}
