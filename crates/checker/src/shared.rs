//! Lets data-loss checks on several threads, and the trials of What if's advice, share the searches
//! that they have in common.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use highwater_core::check::Budget;
use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::settings::Settings;

use crate::search::SearchReport;

/// Identifies a search by its faults, its maximum counterexample length and its settings.
type SearchKey = (Budget, Option<u32>, Settings);
/// The result of one search. It is empty while a thread is still searching.
type Slot = Arc<OnceLock<SearchReport>>;

/// The results of finished searches, for data-loss checks that have the same limit on states.
#[derive(Default)]
pub struct SharedSearches(Mutex<BTreeMap<SearchKey, Slot>>);

impl SharedSearches {
    /// Returns the cell that holds a search's result, creating it if needed. Equivalent settings
    /// share a cell, such as `replicas=1,2,3` and `replicas=3,1,2`.
    pub(crate) fn slot(
        &self,
        faults: Budget,
        max_events: Option<u32>,
        settings: &Settings,
    ) -> Slot {
        let replicas: Vec<BrokerId> = (1..).take(settings.replicas.len()).map(BrokerId).collect();
        let canonical = Settings {
            brokers: replicas.clone(),
            replicas,
            broker_racks: Vec::new(),
            min_insync_replicas: settings.effective_min_isr(settings.min_insync_replicas),
            elr: settings.elr_enabled(),
            ..settings.clone()
        };

        let mut slots = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        Arc::clone(slots.entry((faults, max_events, canonical)).or_default())
    }
}
