//! Hides ("folds") the less important rows of a story until the rest fit an embedded widget that is
//! not expanded. On a narrow page, the rows share any height that is left.

use std::sync::Arc;

use highwater_diagram::story::Story;
use highwater_lab::link::widget::NARROW_BREAKPOINT;
use leptos::html::Div;
use leptos::prelude::*;
use web_sys::Element;

use crate::browser::fit::{fit, select_all, spare_height};
use crate::browser::root::matches_media;

/// The minimum height in px of the line that replaces a group of folded rows.
const FOLDED_ROWS_LINE_HEIGHT: i32 = 17;

/// Padding is less than a story's height divided by this, even on a phone, where it is largest.
const PADDING_SHARE_DIVISOR: i32 = 4;

/// For each row of the story, whether it is folded: hidden to save height.
#[derive(Clone, Copy)]
pub struct FoldedRows {
    folded: Memo<Vec<bool>>,
    /// Whether the rows have given up their padding, which they do if none then has to be folded.
    pub is_tight: RwSignal<bool>,
    /// The height in px that each row may add. Unlike a share that CSS computes, it stays when a
    /// row is opened.
    pub spare: RwSignal<u32>,
}

impl FoldedRows {
    /// While `compact` is set, measures the rendered story and folds rows until it fits or one is
    /// left. The `opened` row is never folded.
    pub fn new(
        story: Memo<Arc<Story>>,
        scroller: NodeRef<Div>,
        compact: Signal<bool>,
        opened: RwSignal<Option<usize>>,
    ) -> FoldedRows {
        let count = RwSignal::new(0);
        let is_tight = RwSignal::new(false);
        let spare = RwSignal::new(0);
        let is_first_step = StoredValue::new(true);

        let restore = move || {
            story.track();
            // Keep the current folding while a row is open. The widget grows then, and unfolding
            // other rows would move the open one away from the pointer.
            if opened.get().is_some() && compact.get() {
                return false;
            }
            count.set(0);
            spare.set(0);
            is_tight.set(false);
            is_first_step.set_value(true);
            compact.get()
        };

        let shrink = move |element: &Element, excess: u32| {
            // Try without padding first. If that is not enough, restore the padding and fold rows.
            if is_first_step.get_value() {
                is_first_step.set_value(false);
                if may_fit_without_padding(element, excess as i32) {
                    is_tight.set(true);
                    return true;
                }
            }
            if is_tight.get_untracked() {
                is_tight.set(false);
                return true;
            }

            // Fold an estimated number of rows, then one more at a time.
            let story = story.get_untracked();
            let folded = count.get_untracked();
            if folded + 1 >= story.rows.len() {
                return false;
            }
            count.set(match folded {
                0 => count_rows_to_fold(
                    &story.rows_by_ascending_importance(),
                    &row_heights(element),
                    excess as i32,
                ),
                _ => folded + 1,
            });
            true
        };
        let grow = move |element: &Element| {
            spare.set(spare_height_per_row(element));
            spare.get_untracked() > 0
        };
        fit(scroller, restore, shrink, grow);

        let folded = Memo::new(move |_| {
            let story = story.get();
            let count = count.get();
            let mut folded = vec![false; story.rows.len()];
            let foldable = story
                .rows_by_ascending_importance()
                .into_iter()
                .filter(|index| Some(*index) != opened.get());
            for index in foldable.take(count) {
                folded[index] = true;
            }
            folded
        });
        FoldedRows {
            folded,
            is_tight,
            spare,
        }
    }

    pub fn is_folded(self, index: usize) -> bool {
        self.folded.read().get(index) == Some(&true)
    }
}

/// Whether tight rows are worth trying. A failed attempt costs two layouts of the whole story.
fn may_fit_without_padding(scroller: &Element, excess: i32) -> bool {
    excess <= scroller.scroll_height() / PADDING_SHARE_DIVISOR
}

/// A snippet has one height for all narrow pages, although less text wraps on the wider ones.
fn spare_height_per_row(scroller: &Element) -> u32 {
    if !matches_media(&format!("(width < {NARROW_BREAKPOINT}px)")) {
        return 0;
    }
    let rows = select_all(scroller, ".st-row:not(.st-head, [hidden])").len();
    let spare = scroller.parent_element().as_ref().map_or(0, spare_height);
    spare / rows.max(1) as u32
}

/// The height of each scene's row, in px.
fn row_heights(scroller: &Element) -> Vec<i32> {
    let rows = select_all(scroller, ".st-row:not(.st-head)");
    // The border between rows is not part of `client_height`.
    rows.iter().map(|row| row.client_height() + 1).collect()
}

/// Returns how many rows to fold first, taken in `order`, to make the story `excess` px shorter.
/// Each line that folding adds counts against the saving. At least one row stays visible.
fn count_rows_to_fold(order: &[usize], heights: &[i32], excess: i32) -> usize {
    let mut folded = vec![false; order.len()];
    let mut saved = 0;
    let saves_enough = |&index: &usize| {
        folded[index] = true;
        saved += heights.get(index).copied().unwrap_or(0);
        // A folded row followed by a visible one ends a group, and each group costs one line.
        let groups = folded.windows(2).filter(|pair| pair[0] && !pair[1]);
        saved - groups.map(|_| FOLDED_ROWS_LINE_HEIGHT).sum::<i32>() >= excess
    };
    let last = order.iter().position(saves_enough).unwrap_or(order.len());
    let estimate = (last + 1).min(order.len() - 1);

    // The legend shrinks with the rows, so one row fewer may be enough.
    estimate.saturating_sub(1).max(1)
}
