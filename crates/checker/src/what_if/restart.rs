//! The search of the rolling restart's row. It is no part of the ladder, and the row reports only a loss that it finds.

use highwater_core::check::{Budget, Fault};
use highwater_core::kafka::settings::{Acks, Settings};

use crate::ladder::search_for_acknowledged_loss;
use crate::search::Search;

/// Limits the search with four or more replicas. A loss takes few events, and the row makes no use of a proof.
const MAX_STATES: u64 = 50_000;

/// One controlled shutdown.
pub fn faults() -> Budget {
    Budget::NONE.with(Fault::CleanShutdown, 1)
}

pub fn search(settings: &Settings, max_states: u64) -> Search {
    let mut settings = settings.clone();
    // The search needs acks. A record that acks=1 loses is lost with acks=0 too.
    if settings.acks == Acks::None {
        settings.acks = Acks::Leader;
    }
    search_for_acknowledged_loss(faults(), settings, max_states.min(MAX_STATES))
}
