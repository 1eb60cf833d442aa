//! The times of the answer's entries, which Charts repeats above the brokers.

use highwater_core::kafka::ids::Millis;
use highwater_i18n::impact::duration;
use highwater_summary::entry::EntryList;

use super::Charts;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chip {
    pub at: Millis,
    pub label: String,
    pub is_key: bool,
    pub is_loss: bool,
}

impl Chip {
    /// A chip for each entry. The key entry's is first, so that it is the last to lack room.
    pub fn of_list(list: &EntryList) -> Vec<Chip> {
        let chips = list.entries.iter().enumerate().map(|(index, entry)| Chip {
            at: entry.at,
            label: duration(entry.at),
            is_key: list.key == Some(index),
            is_loss: entry.largest_loss().is_some(),
        });
        let (mut key, others): (Vec<_>, Vec<_>) = chips.partition(|chip| chip.is_key);
        key.extend(others);
        key
    }

    /// The CSS classes of the chip's ground and of its text.
    pub fn classes(is_key: bool, is_loss: bool) -> [&'static str; 2] {
        match (is_key, is_loss) {
            (_, true) => ["chart-bar chart-loss", "chart-on-leader"],
            (true, false) => ["chart-key-chip", "chart-on-leader"],
            (false, false) => ["chart-in-sync", "chart-on-chip"],
        }
    }
}

impl Charts {
    /// Adds a strip of `chips`. Live play keeps even an empty one, so that its layout never changes.
    pub fn with_chips(mut self, chips: Option<Vec<Chip>>) -> Charts {
        self.chips = chips.filter(|it| self.form.is_live() || !it.is_empty());
        self
    }
}
