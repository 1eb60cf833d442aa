//! Draws a client's track: its bands, its marks or bars, and the words that those leave room for.

use std::fmt::Write;
use std::ops::Range;
use std::slice;

use highwater_core::kafka::ids::Millis;

use super::layout::BAR_PADDING;
use super::text::{LINE_HEIGHT, Style};
use super::{ChartWriter, INDENT, baseline, length, rectangle, write_path};
use crate::charts::Tracks;
use crate::charts::client::{Caption, ClientTrack, Rank};
use crate::charts::drawing::{Track, TrackArea};
use crate::charts::incidents::LOSS_CLASS;
use crate::timeline::NoLatency;
use crate::view::Panel;

/// The marks always have a line of words above them. From this height on, words also fit between them.
const TWO_LINES: i32 = 2 * LINE_HEIGHT + 2;
/// Closer dots merge into a line.
const MIN_DOT_PITCH: i32 = 3;
const MAX_DOT_SIZE: i32 = 6;
/// The least distance between two marks of failed sends.
const FAILURE_PITCH: i32 = 6;
/// The marks of failed sends, as SVG path data relative to their centres.
const FAILURE_MARKS: [(NoLatency, &str); 3] = [
    (NoLatency::Rejected, "m-2-2h4v4h-4z"),
    (NoLatency::NotDelivered, "m0-2.5l2.5 4.5h-5z"),
    (NoLatency::Unknown, "m0-3l2.5 3l-2.5 3l-2.5-3z"),
];

impl Caption {
    fn style(&self) -> Style {
        match (self.rank, self.class) {
            (_, "") => Style::WORD.coloured("chart-quiet"),
            (Rank::Note, class) => Style::WORD.coloured(class),
            (_, class) => Style::FACT.coloured(class),
        }
    }
}

impl ChartWriter<'_> {
    pub(super) fn draw_client(&mut self, run: &Tracks, track: &ClientTrack, area: &TrackArea) {
        let y = &area.y;
        let has_bars = self.layout.has_bars();
        let end = if self.charts.form.is_lanes() {
            self.layout.axis.end
        } else {
            self.x(run.end)
        };
        let ground = rectangle(&(self.layout.axis.start..end), y);
        write_path(&mut self.ground, "chart-ground", &ground);

        let bands = track.bands.iter().filter(|band| self.shows(band.times));
        let bands = bands.map(|band| self.extent(band.times)).collect();
        self.draw_bands("chart-band", bands, y);
        self.draw_heading(area);
        self.draw_duplicates(track, y.start);

        if has_bars {
            return self.draw_client_bars(track, area);
        }

        let size = self.dot_size(run);
        let losses = track.losses().filter(|times| self.shows(*times));
        let losses = losses.map(|times| self.loss_extent(times)).collect();
        self.draw_bands("chart-loss-band", losses, y);

        let (lines, marks_y) = if length(y) >= TWO_LINES {
            let first = baseline(y) - LINE_HEIGHT / 2 - i32::from(length(y) > TWO_LINES + 4);
            let second = baseline(y) + LINE_HEIGHT / 2 + 1;
            (vec![first, second], second - 3)
        } else {
            (vec![y.start + 12], y.end - MAX_DOT_SIZE)
        };
        self.reserve_marks(track, marks_y);
        self.draw_captions(&track.captions.iter().collect::<Vec<_>>(), area, &lines);

        // The crosses come last, so that nothing covers them.
        let colour = match area.track {
            Track::Timeline(Panel::Acks) => "chart-acked",
            _ => "chart-readable",
        };
        self.draw_releases(track, false, colour, y.start + 2..y.end - 2);
        self.draw_releases(track, true, LOSS_CLASS, y.start + 2..marks_y - MAX_DOT_SIZE);
        self.draw_failures(track, marks_y);
        self.draw_dots(track, colour, marks_y, size);
    }

    /// Keeps the words off every mark on the line `y`.
    fn reserve_marks(&mut self, track: &ClientTrack, y: i32) {
        let dots = track.dots.iter().map(|dot| dot.at);
        let times = dots.chain(track.failures.iter().map(|(at, _)| *at));
        let mut places: Vec<i32> = times.filter_map(|at| self.shown_x(at)).collect();
        places.sort();

        let rows = places.chunk_by(|a, b| b - a < 2 * MAX_DOT_SIZE);
        let extents = rows.map(|row| (row[0]..row[row.len() - 1] + 1, y - 2..y + 2));
        self.marks.extend(extents);
    }

    /// Draws a bar at the end of each band that releases several records. `is_lost` selects the bands
    /// that release lost records.
    fn draw_releases(&mut self, track: &ClientTrack, is_lost: bool, colour: &str, y: Range<i32>) {
        let bands = track.bands.iter();
        let bars: String = bands
            .filter(|band| band.released.is_some() && band.releases_loss == is_lost)
            .filter_map(|band| self.shown_x(band.times.1))
            .map(|x| self.drawing.broken_line(x, y.clone()))
            .collect();
        self.write_path(&format!("chart-release {colour}"), &bars);
    }

    /// The bars give each wait, so only the other facts are written above them.
    fn draw_client_bars(&mut self, track: &ClientTrack, area: &TrackArea) {
        let Track::Timeline(panel) = area.track else {
            return;
        };
        let mut top = area.y.start + BAR_PADDING;
        let mut lines = Vec::new();
        for _ in 0..self.layout.caption_rows(panel) {
            lines.push(baseline(&(top..top + self.layout.sizes.row)));
            top += self.layout.sizes.row;
        }

        let captions = track.captions.iter();
        let facts = captions.filter(|it| it.rank != Rank::Note && !it.is_prompt);
        self.draw_captions(&facts.collect::<Vec<_>>(), area, &lines);
        self.draw_rows(&track.rows, top);
    }

    /// Bands that touch become one, so that the path does not grow with the records.
    fn draw_bands(&mut self, class: &str, mut extents: Vec<Range<i32>>, y: &Range<i32>) {
        extents.dedup_by(|next, kept| {
            let touches = next.start <= kept.end;
            if touches {
                kept.end = kept.end.max(next.end);
            }
            touches
        });
        let path: String = extents.iter().map(|x| rectangle(x, y)).collect();
        self.write_path(class, &path);
    }

    /// A band of crosses holds the first and the last one whole.
    fn loss_extent(&self, (from, to): (Millis, Millis)) -> Range<i32> {
        (self.x(from) - INDENT).max(self.layout.axis.start - INDENT)..self.x(to) + INDENT
    }

    /// Writes `captions` on the baselines `lines`, or in the heading. If their own places leave no
    /// room for a required one, they all move to the left.
    fn draw_captions(&mut self, captions: &[&Caption], area: &TrackArea, lines: &[i32]) {
        let written = self.drawing.texts.len();
        for (is_packed, shortest) in [(false, 0), (true, 0), (true, 1)] {
            self.drawing.texts.truncate(written);
            let mut has_all = true;
            for caption in captions {
                let wordings = &caption.wordings[shortest.min(caption.wordings.len() - 1)..];
                let wordings = if is_packed { wordings } else { &wordings[..1] };
                has_all &= self.draw_caption(caption, wordings, area, lines, is_packed);
            }
            if has_all {
                return;
            }
        }
    }

    /// Returns false if a required caption has no room.
    fn draw_caption(
        &mut self,
        caption: &Caption,
        wordings: &[String],
        area: &TrackArea,
        lines: &[i32],
        is_packed: bool,
    ) -> bool {
        let style = caption.style();
        let own = self.extent(caption.during);
        let inside = own.start + INDENT..own.end - INDENT;
        if caption.rank != Rank::Required {
            // A note follows the bar at the end of a band.
            let is_note = caption.rank == Rank::Note;
            let lines = if is_note { &lines[..1] } else { lines };
            let inside = inside.start + 2 * i32::from(is_note)..inside.end;
            let mut lines = lines.iter();
            lines.any(|y| self.write_within(style, &inside, *y, &caption.wordings));
            return true;
        }

        // In a comparison's gutter, a fact would stand between the two runs' names.
        let has_own_heading = self.layout.is_narrow || !self.layout.is_comparison();
        wordings.iter().any(|wording| {
            let one = slice::from_ref(wording);
            let in_heading =
                |writer: &mut Self| has_own_heading && writer.write_in_heading(area, style, one);
            let in_track = |writer: &mut Self| {
                let mut lines = lines.iter();
                lines.any(|y| writer.write_near(caption, wording, *y, is_packed))
            };
            if is_packed {
                in_heading(self) || in_track(self)
            } else {
                let mut lines = lines.iter();
                lines.any(|y| self.write_within(style, &inside, *y, one))
                    || in_track(self)
                    || in_heading(self)
            }
        })
    }

    /// Writes `text` in the track, as near its period as it fits, or else as far left.
    fn write_near(&mut self, caption: &Caption, text: &str, y: i32, is_packed: bool) -> bool {
        let style = caption.style();
        let width = style.width(text);
        let axis = self.layout.axis.start + INDENT..self.layout.axis.end - INDENT;
        let x = if is_packed {
            axis.start
        } else {
            self.x(caption.during.0) + INDENT
        };

        let rooms = self.free_parts(style, &axis, y).into_iter();
        let rooms = rooms.filter(|room| width <= length(room));
        let places = rooms.map(|room| x.clamp(room.start, room.end - width));

        let nearest = places.min_by_key(|left| (left - x).abs());
        if let Some(left) = nearest {
            self.write(style, left, y, text);
        }
        nearest.is_some()
    }

    /// Dots are as large as their usual distance allows.
    fn dot_size(&self, run: &Tracks) -> i32 {
        let Some(interval) = run.interval else {
            return MAX_DOT_SIZE;
        };
        let share = interval.0 as f64 / self.charts.scale_length();
        let pitch = (share * f64::from(length(&self.layout.axis))) as i32;
        (pitch - 1).clamp(MIN_DOT_PITCH, MAX_DOT_SIZE)
    }

    fn draw_dots(&mut self, track: &ClientTrack, colour: &str, y: i32, size: i32) {
        let places = |is_lost: bool| -> Vec<i32> {
            let dots = track.dots.iter().filter(|dot| dot.is_lost == is_lost);
            dots.filter_map(|dot| self.shown_x(dot.at)).collect()
        };
        let (mut dots, mut crosses) = (places(false), places(true));
        // A cross on a dot would pass for a dot.
        dots.retain(|x| {
            let next = crosses.get(crosses.partition_point(|cross| *cross <= x - size));
            next.is_none_or(|cross| x + size <= *cross)
        });

        // A stroke with round ends is a dot if it has no length.
        let mut path = String::new();
        for close in dots.chunk_by(|a, b| b - a < MIN_DOT_PITCH) {
            let _ = write!(path, "M{} {y}H{}.01", close[0], close[close.len() - 1]);
        }
        if !path.is_empty() {
            let _ = write!(
                self.drawing.shapes,
                r#"<path class="chart-dots {colour}" stroke-width="{size}" d="{path}"/>"#
            );
        }

        crosses.dedup_by(|next, kept| *next - *kept <= size);
        let arm = (size + 1) / 2;
        let (top, side) = (y - arm, 2 * arm);
        let cross = |x: &i32| format!("M{} {top}l{side} {side}m0-{side}l-{side} {side}", x - arm);
        let path: String = crosses.iter().map(cross).collect();
        self.write_path("chart-crosses", &path);
    }

    fn draw_failures(&mut self, track: &ClientTrack, y: i32) {
        let mut path = String::new();
        let mut free_from = i32::MIN;
        for &(at, why) in &track.failures {
            if let Some((_, shape)) = FAILURE_MARKS.iter().find(|(own, _)| *own == why)
                && let Some(x) = self.shown_x(at)
                && x >= free_from
            {
                let _ = write!(path, "M{x} {y}{shape}");
                free_from = x + FAILURE_PITCH;
            }
        }
        self.write_path("chart-warning", &path);
    }

    /// A triangle on the track's upper edge points at each duplicate.
    fn draw_duplicates(&mut self, track: &ClientTrack, top: i32) {
        let times = track.duplicates.iter().flat_map(|bar| &bar.intervals);
        let mut places: Vec<i32> = times.map(|(at, _)| self.x(*at)).collect();
        places.dedup();
        let triangle = |x: &i32| format!("M{x} {}h-4l4 5l4-5z", top - 2);
        let path: String = places.iter().map(triangle).collect();
        self.write_path("chart-instant", &path);
    }
}
