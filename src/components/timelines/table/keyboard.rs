//! Moves through the rows of the Steps view with the keyboard.

use std::sync::Arc;

use highwater_diagram::steps::StepsRow;
use leptos::ev::KeyboardEvent;
use leptos::prelude::*;
use web_sys::Element;

use super::StepsState;

impl StepsState {
    /// Moves the playhead on Up, Down, Home and End, opens the row's explanation on Enter, and
    /// closes it on Escape. Returns the row that the playhead was placed on, if any, and highlights
    /// that row's first record.
    pub fn handle_key(self, event: &KeyboardEvent) -> Option<Arc<StepsRow>> {
        let key = event.key();
        let is_open = self.explained.get_untracked().is_some();
        if key == "Escape" && is_open {
            self.close();
        }

        let scroller: Element = self.scroller.get_untracked()?.into();
        if event_target::<Element>(event) != scroller
            || event.alt_key()
            || event.ctrl_key()
            || event.meta_key()
        {
            return None;
        }

        let steps = self.steps.get_untracked();
        let index = self.current.get_untracked().map(|at| self.row_index_at(at));
        let row = match key.as_str() {
            "ArrowDown" => steps.rows().nth(index.map_or(0, |index| index + 1)),
            "ArrowUp" => steps.rows().nth(index?.checked_sub(1)?),
            "Home" => steps.rows().next(),
            "End" => steps.rows().next_back(),
            "Enter" => steps.rows().nth(index?),
            _ => None,
        }?;

        event.prevent_default();
        if is_open || key == "Enter" {
            self.explain(row.at)
        } else {
            self.seek(row.at)
        }

        let records = row
            .sides
            .iter()
            .flat_map(|side| side.labels())
            .find_map(|label| label.records);
        self.lab.hovered.set(records.map(|records| records.first));
        Some(row.clone())
    }
}
