//! The selection that the diagram, the list and the details share.

use std::sync::Arc;

use highwater_core::kafka::ids::{EventId, MessageId};
use highwater_diagram::messages::idle::MessageIndex;
use highwater_diagram::side::Side;
use highwater_lab::messages;
use highwater_lab::session::{Command, RunResult};
use leptos::prelude::*;

use crate::browser::focus;
use crate::store::{Lab, shared_memo, use_lab};

#[derive(Clone, Copy)]
pub struct RunMessages {
    /// The element id of the diagram's `Arrows` overlay, which gets the focus when the details
    /// panel closes.
    pub id: &'static str,
    pub result: Memo<Arc<RunResult>>,
    pub index: Memo<Arc<MessageIndex>>,
}

#[derive(Clone, Copy)]
pub struct MessagesState {
    lab: Lab,
    sides: [RunMessages; 2],
    /// The run that the selection and the list belong to.
    pub side: RwSignal<Side>,
    pub selected: RwSignal<Option<MessageId>>,
    pub show_idle: Memo<bool>,
}

impl MessagesState {
    pub fn new() -> Self {
        let lab = use_lab();
        let run_b = shared_memo(move || lab.result(Side::B));
        let sides =
            [("messages-a", lab.run), ("messages-b", run_b)].map(|(id, result)| RunMessages {
                id,
                result,
                index: shared_memo(move || Arc::new(MessageIndex::new(&result.get().run))),
            });

        let side = RwSignal::new(Side::A);
        let selected = RwSignal::new(None);
        // Clear the selection when the script or either run changes, because message ids are valid
        // only within one run.
        Effect::new(move || {
            lab.track_content();
            side.set(Side::A);
            selected.set(None);
        });

        MessagesState {
            lab,
            sides,
            side,
            selected,
            show_idle: lab.select(|session| session.idle),
        }
    }

    pub fn run_messages(self, side: Side) -> RunMessages {
        self.sides[side]
    }

    pub fn active_run_messages(self) -> RunMessages {
        self.run_messages(self.side.get())
    }

    /// Selects a message of the active run and moves the playhead to its arrival.
    pub fn select(self, id: MessageId) {
        self.selected.set(Some(id));
        if let Some(record) = messages::find(&self.active_run_messages().result.get().run, id) {
            self.seek(record.end_event.unwrap_or(record.sent_event));
        }
    }

    /// Moves the playhead to an event of the active run.
    pub fn seek(self, event: EventId) {
        if let Some(instant) = self.active_run_messages().result.get().after(event) {
            self.lab.dispatch(Command::Seek(instant));
        }
    }

    /// Clears the selection and returns the focus to the diagram.
    pub fn close(self) {
        self.selected.set(None);
        focus::without_scrolling(self.active_run_messages().id);
    }
}
