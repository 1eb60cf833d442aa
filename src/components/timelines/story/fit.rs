//! Folds the less important rows of a story until the rest fits a collapsed widget.

use std::sync::Arc;

use highwater_diagram::story::Story;
use leptos::html::Div;
use leptos::prelude::*;
use leptos::task::{spawn_local, tick};

use crate::browser::observe::use_width;

/// Which rows are folded.
#[derive(Clone, Copy)]
pub struct Folding(Memo<Vec<bool>>);

impl Folding {
    /// Nothing is folded unless `compact` is set. The `opened` row never is.
    pub fn new(
        story: Memo<Arc<Story>>,
        scroller: NodeRef<Div>,
        compact: Signal<bool>,
        opened: RwSignal<Option<usize>>,
    ) -> Folding {
        let (count, width) = (RwSignal::new(0), use_width(scroller));
        let attempt = StoredValue::new(0_u32);
        Effect::new(move || {
            let (rows, _) = (story.read().rows.len(), width.get());
            // The widget grows for an opened row. Unfolding would move that row away from the pointer.
            if opened.get().is_some() && compact.get() {
                return;
            }
            attempt.update_value(|attempt| *attempt += 1);
            let own = attempt.get_value();
            count.set(0);
            if !compact.get() {
                return;
            }
            // Each turn waits only for the rendering, so the browser paints nothing but the result.
            spawn_local(async move {
                for next in 1..rows {
                    tick().await;
                    let element = scroller.try_get_untracked().flatten();
                    let overflows =
                        element.is_some_and(|e| e.scroll_height() > e.client_height() + 1);
                    if !overflows || attempt.try_get_value() != Some(own) {
                        break;
                    }
                    count.set(next);
                }
            });
        });
        Folding(Memo::new(move |_| {
            let (story, count) = (story.get(), count.get());
            let mut folded = vec![false; story.rows.len()];
            let order = story.folding_order().into_iter();
            for index in order
                .filter(|index| count > 0 && Some(*index) != opened.get())
                .take(count)
            {
                folded[index] = true;
            }
            folded
        }))
    }

    pub fn hides(self, index: usize) -> bool {
        self.0.read().get(index) == Some(&true)
    }

    /// The number of folded rows directly before a row.
    pub fn folded_before(self, index: usize) -> usize {
        let folded = self.0.read();
        folded
            .iter()
            .take(index)
            .rev()
            .take_while(|folded| **folded)
            .count()
    }
}
