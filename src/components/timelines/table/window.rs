//! Renders only those rows of a long Steps view that are near the viewport, and scrolls to the
//! playhead's row.

use highwater_core::kafka::ids::Millis;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::Element;

use super::StepsState;
use crate::components::timelines::scroll;

/// A view with up to this many rows is rendered whole, so that the browser's Find and screen
/// readers reach every row.
const MAX_FULLY_RENDERED_ROWS: usize = 200;
/// The minimum height of a row in px. Spacers assume this height for each row that is not rendered.
pub const ROW_HEIGHT: usize = 18;
/// How many rows are rendered beyond each edge of the viewport.
pub const OVERSCAN_ROWS: usize = 4;
/// An estimate of how many rows fill the viewport, used until the first measurement.
pub const INITIAL_VIEWPORT_ROWS: usize = 46;

impl StepsState {
    /// Whether the view has so many rows that only those near the viewport are rendered.
    pub fn is_virtualized(self) -> bool {
        self.times.read().len() > MAX_FULLY_RENDERED_ROWS
    }

    pub fn row_index_at(self, at: Millis) -> usize {
        self.times
            .read_untracked()
            .partition_point(|time| *time < at)
    }

    /// Sets `window` to the rows of a viewport that begins at row `first`, plus [`OVERSCAN_ROWS`]
    /// on each side.
    fn move_window_to(self, first: usize) {
        let window = (
            first.saturating_sub(OVERSCAN_ROWS),
            first + self.capacity.get_value() + OVERSCAN_ROWS,
        );
        if self.window.get_untracked() != window {
            self.window.set(window);
        }
    }

    /// Renders the rows that have scrolled into view in a virtualized table, and re-estimates
    /// `capacity`. The return value exists only to allow `?`.
    pub fn fill_viewport(self) -> Option<()> {
        let scroller = self.scroller.try_get_untracked()??;
        if !untrack(|| self.is_virtualized()) {
            return None;
        }

        let view = scroller.get_bounding_client_rect();
        let rows = scroller.query_selector_all(".tl-row").ok()?;
        let area = |index| {
            let row: Element = rows.get(index)?.unchecked_into();
            Some(row.get_bounding_client_rect())
        };
        let top = area(0)?.top();
        let bottom = area(rows.length() - 1)?.bottom();
        let row_height = ((bottom - top) / f64::from(rows.length())).max(ROW_HEIGHT as f64);
        self.capacity
            .set_value((view.height() / row_height).ceil() as usize);

        // The table is about to scroll to the playhead's row. Moving `window` now could remove that
        // row from the DOM.
        if self.pending_scrolls.get_value() > 0 {
            return None;
        }

        let (from, to) = self.window.get_untracked();
        let count = self.times.read_untracked().len();
        let rows_in = |height: f64| height as usize / ROW_HEIGHT;
        // If a spacer is in view above or below the rendered rows, move the window towards it.
        if top > view.top() && from > 0 {
            self.move_window_to(from.saturating_sub(rows_in(top - view.top())));
        } else if bottom < view.bottom() && to < count {
            let passed = (0..rows.length())
                .filter_map(area)
                .take_while(|row| row.bottom() < view.top());
            self.move_window_to(
                (from + passed.count() + rows_in(view.top() - bottom)).min(count - 1),
            );
        }

        // Spacer heights are only estimates, so the new rows may still not cover the viewport.
        // Check again in the next frame.
        if self.window.get_untracked() != (from, to) {
            request_animation_frame(move || {
                self.fill_viewport();
            });
        }
        Some(())
    }

    /// Keeps the playhead's row rendered, and scrolls it into view unless its explanation is open.
    pub fn follow_playhead(self) {
        Effect::new(move |previous: Option<()>| {
            let current = self.current.get();
            let index = self.row_index_at(current.unwrap_or_default());
            let steps = self.steps.get_untracked();
            // In a comparison, the second section begins where runs A and B first differ.
            let first_difference = steps.sections.get(1).map(|section| section.rows[0].at);
            let was_clicked = current.is_some() && self.explained.get_untracked() == current;

            // While the user drags the playback slider, move `window` with every change. Waiting
            // until the playhead leaves `window` would render a whole page of new rows in one
            // frame.
            let is_scrubbing =
                previous.is_some() && !was_clicked && !self.lab.playing.get_untracked();
            let (from, to) = self.window.get_untracked();
            if self.is_virtualized() && (is_scrubbing || !(from..to).contains(&index)) {
                // Put the row two thirds of the way down, about where scrolling will place it.
                self.move_window_to(index.saturating_sub(self.capacity.get_value() * 2 / 3));
            }

            if was_clicked {
                // Do not scroll, so that the clicked row stays under the pointer.
            } else if first_difference.is_some() && first_difference == current {
                scroll::to_top(self.scroller, ".tl-pair");
            } else if self.is_virtualized() && is_scrubbing {
                scroll::align(self.scroller, ".tl-current");
            } else {
                scroll::reveal(self.scroller, ".tl-current");
            }

            self.pending_scrolls.update_value(|count| *count += 1);
            request_animation_frame(move || {
                self.pending_scrolls.try_update_value(|count| *count -= 1);
                self.fill_viewport();
            });
        });
    }
}
