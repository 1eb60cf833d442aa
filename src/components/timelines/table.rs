//! The state shared by all rows of the Steps view.

mod keyboard;
mod window;

use std::sync::Arc;

use highwater_core::kafka::ids::Millis;
use highwater_diagram::steps::Steps;
use highwater_diagram::view::TimelineOptions;
use highwater_lab::session::{Command, views};
use leptos::html::Div;
use leptos::prelude::*;

use super::{RunTimelines, scroll};
use crate::browser::focus;
use crate::i18n::use_run_text;
use crate::store::{Lab, shared_memo, use_lab};

pub use window::ROW_HEIGHT;
use window::{INITIAL_VIEWPORT_ROWS, OVERSCAN_ROWS};

#[derive(Clone, Copy)]
pub struct StepsState {
    pub lab: Lab,
    pub timelines: RunTimelines,
    pub scroller: NodeRef<Div>,
    /// The time of the row at the playhead.
    pub current: Memo<Option<Millis>>,
    /// The time of the row whose explanation is open.
    pub explained: RwSignal<Option<Millis>>,
    /// The hovered record, or else the selected one.
    pub highlighted: Memo<Option<u64>>,
    pub steps: Memo<Arc<Steps>>,
    /// The time of each row in order, for finding a row's index by binary search.
    times: Memo<Vec<Millis>>,
    /// The half-open range of row indexes to render. It applies only if
    /// [`StepsState::is_virtualized`].
    pub window: RwSignal<(usize, usize)>,
    /// The number of rows that fill the viewport, estimated from the rows last rendered.
    capacity: StoredValue<usize>,
    /// The number of scrolls to the playhead that may happen in the next animation frame.
    /// `fill_viewport` waits for them.
    pending_scrolls: StoredValue<usize>,
}

impl StepsState {
    pub fn new(timelines: RunTimelines, options: Memo<TimelineOptions>) -> StepsState {
        let lab = use_lab();
        let text = use_run_text();
        let steps = shared_memo(move || {
            let timelines = timelines.get();
            let options = options.get();
            let text = &text.get();
            Arc::new(lab.peek(|session| {
                Steps::new(&views::sources(text, session, &timelines), &options, text)
            }))
        });

        StepsState {
            lab,
            timelines,
            scroller: NodeRef::new(),
            current: Memo::new(move |_| {
                steps.get().row_at(lab.playhead.get().at).map(|row| row.at)
            }),
            explained: RwSignal::new(None),
            highlighted: Memo::new(move |_| lab.hovered.get().or(lab.selected.get())),
            steps,
            times: Memo::new(move |_| steps.get().rows().map(|row| row.at).collect()),
            window: RwSignal::new((0, INITIAL_VIEWPORT_ROWS + OVERSCAN_ROWS)),
            capacity: StoredValue::new(INITIAL_VIEWPORT_ROWS),
            pending_scrolls: StoredValue::new(0),
        }
    }

    /// Moves the playhead to the end of a row.
    pub fn seek(self, at: Millis) {
        self.lab.dispatch(Command::Seek(
            self.lab.peek(|session| session.instant_after_events_at(at)),
        ));
    }

    /// Moves the playhead to a row and opens its explanation.
    pub fn explain(self, at: Millis) {
        self.seek(at);
        self.explained.set(Some(at));
        scroll::reveal(self.scroller, ".tl-explanation");
    }

    /// Closes any open explanation and focuses the table, so that the focus is not lost with the
    /// explanation's Close button.
    pub fn close(self) {
        self.explained.set(None);
        if let Some(scroller) = self.scroller.get_untracked() {
            focus::in_place(&scroller);
        }
    }
}
