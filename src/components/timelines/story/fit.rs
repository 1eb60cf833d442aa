//! Hides ("folds") the less important rows of a story until the rest fit an embedded widget that is not expanded.

use std::sync::Arc;

use highwater_diagram::story::Story;
use leptos::html::Div;
use leptos::prelude::*;
use leptos::task::{spawn_local, tick};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use crate::browser::observe::use_width;

/// The minimum height in px of the line, such as "3 more scenes", that replaces a group of folded rows.
const FOLDED_ROWS_LINE_HEIGHT: i32 = 17;

/// For each row of the story, whether it is folded: hidden to save height.
#[derive(Clone, Copy)]
pub struct FoldedRows(Memo<Vec<bool>>);

impl FoldedRows {
    /// While `compact` is set, measures the rendered story and folds rows until it fits or one is left. The `opened` row is
    /// never folded.
    pub fn new(
        story: Memo<Arc<Story>>,
        scroller: NodeRef<Div>,
        compact: Signal<bool>,
        opened: RwSignal<Option<usize>>,
    ) -> FoldedRows {
        let (count, width) = (RwSignal::new(0), use_width(scroller));
        let attempt = StoredValue::new(0_u32);
        Effect::new(move || {
            let (story, _) = (story.get(), width.get());
            // Keep the current folding while a row is open. The widget grows then, and unfolding other rows would move
            // the open one away from the pointer.
            if opened.get().is_some() && compact.get() {
                return;
            }
            attempt.update_value(|attempt| *attempt += 1);
            let this_attempt = attempt.get_value();
            count.set(0);
            if !compact.get() {
                return;
            }
            // Fold an estimated number of rows, then one more at a time until the story fits. `tick` waits for the DOM
            // update but not for a paint, so the user sees only the final result.
            spawn_local(async move {
                let mut folded = 0;
                while folded + 1 < story.rows.len() {
                    tick().await;
                    let Some(element) = scroller.try_get_untracked().flatten() else {
                        return;
                    };
                    let excess = element.scroll_height() - element.client_height() - 1;
                    if excess <= 0 || attempt.try_get_value() != Some(this_attempt) {
                        return;
                    }
                    folded = match folded {
                        0 => count_rows_to_fold(
                            &story.rows_by_ascending_importance(),
                            &row_heights(&element),
                            excess,
                        ),
                        _ => folded + 1,
                    };
                    count.set(folded);
                }
            });
        });
        FoldedRows(Memo::new(move |_| {
            let (story, count) = (story.get(), count.get());
            let mut folded = vec![false; story.rows.len()];
            let order = story.rows_by_ascending_importance().into_iter();
            for index in order
                .filter(|index| count > 0 && Some(*index) != opened.get())
                .take(count)
            {
                folded[index] = true;
            }
            folded
        }))
    }

    pub fn is_folded(self, index: usize) -> bool {
        self.0.read().get(index) == Some(&true)
    }
}

/// The height of each scene's row, in px.
fn row_heights(scroller: &Element) -> Vec<i32> {
    let Ok(rows) = scroller.query_selector_all(".st-row:not(.st-head)") else {
        return Vec::new();
    };
    let rows = (0..rows.length()).filter_map(|index| rows.item(index));
    rows.map(|row| row.unchecked_into::<HtmlElement>().offset_height())
        .collect()
}

/// Returns how many rows to fold, taken in `order`, to make the story `excess` px shorter. Each "3 more scenes" line that
/// folding adds counts against the saving. At least one row stays visible.
fn count_rows_to_fold(order: &[usize], heights: &[i32], excess: i32) -> usize {
    let mut folded = vec![false; order.len()];
    let mut saved = 0;
    let saves_enough = |&index: &usize| {
        folded[index] = true;
        saved += heights.get(index).copied().unwrap_or(0);
        let groups = folded.windows(2).filter(|pair| pair[0] && !pair[1]);
        saved - groups.map(|_| FOLDED_ROWS_LINE_HEIGHT).sum::<i32>() >= excess
    };
    let last = order.iter().position(saves_enough).unwrap_or(order.len());
    (last + 1).min(order.len() - 1)
}
