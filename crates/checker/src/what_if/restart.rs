//! Searches for a record that one controlled shutdown loses, for the rolling restart's row.
//!
//! A rolling restart stops every broker in turn, and this search stops only one. A loss that it
//! finds therefore applies to the row, but finding none does not prove the whole restart safe.

use highwater_core::check::{Budget, Fault};
use highwater_core::kafka::settings::{Acks, Settings};

use crate::loss_checks::search_for_acknowledged_loss;
use crate::search::Search;

/// The state limit with four or more replicas. It can be low, because a loss takes few events and
/// so is found early, and the row gains nothing from an exhaustive search that finds none.
const MAX_STATES: u64 = 50_000;

/// The faults that the search may inject: one controlled shutdown.
pub fn faults() -> Budget {
    Budget::NONE.with(Fault::CleanShutdown, 1)
}

/// Prepares the search. The state limits apply only with four or more replicas.
pub fn search(settings: &Settings, max_states: u64) -> Search {
    let mut settings = settings.clone();
    // The search looks for a lost acknowledged record, and acks=0 acknowledges none. Use acks=1
    // instead: a record that it loses is lost with acks=0 too.
    if settings.acks == Acks::None {
        settings.acks = Acks::Leader;
    }

    search_for_acknowledged_loss(faults(), settings, max_states.min(MAX_STATES))
}
