//! The marks that only lessons add to the cluster view. They are here so that the lab and widgets do not download them.

mod exchange;
mod waiting;

use std::ops::Range;

use highwater_core::kafka::event::{EventKind, Outcome, Stop};
use highwater_core::sim::{Instant, Run};
use highwater_diagram::cluster::labels::{self, Band};
use highwater_diagram::cluster::{Cell, Replica, SendState, Sent};
use highwater_i18n::{Text, say};
use serde::{Deserialize, Serialize};

use crate::query::eval::outcome_word;
use crate::query::response_label;

pub use exchange::{Exchange, ExchangeLine, ExchangeRow, LaterExchange, field_values};
pub use waiting::{WaitingFetch, waiting_fetches};

/// The marks that a step or a challenge names. By default there are none.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LessonMarks {
    /// Whether a broker shows the fetches that wait on it.
    pub waiting: bool,
    /// Whether a failed send shows its error.
    pub errors: bool,
    /// Whether a log shows what the next power loss keeps.
    pub disk: bool,
    pub request: Option<Box<ExchangeRow>>,
}

/// The error of a send that has failed or is being retried.
pub fn error_name(text: &Text, sent: &Sent) -> Option<String> {
    if sent.expired {
        return Some("TimeoutException".to_owned());
    }
    if sent.state == SendState::Waiting {
        return None;
    }
    match sent.outcome? {
        Outcome::Ok(_) | Outcome::NoAnswerExpected => None,
        failure => Some(response_label(text, outcome_word(failure))),
    }
}

/// The bands under the records that the broker's next power loss keeps and drops. The model has no flush, so a broker
/// without a power loss ahead has none.
pub fn disk_bands(
    text: &Text,
    run: &Run,
    now: Instant,
    replica: &Replica,
) -> Vec<(Range<usize>, Band)> {
    let mut later = run.events[run.events_before(now)..].iter();
    let keep = later.find_map(|event| match event.kind {
        EventKind::BrokerStopped {
            broker,
            how: Stop::PowerLoss(keep),
            ..
        } if broker == replica.id => Some(keep),
        _ => None,
    });
    let band = |text, short, class| {
        Some(Band {
            text,
            short,
            class,
            term: None,
        })
    };
    labels::bands(&replica.cells, |cell: &Cell| {
        let (keep, Range { start, end }) = (keep?, cell.offsets.clone());
        if start < replica.log_start || end > replica.leo {
            None
        } else if end <= keep {
            band(
                say!(text, ClusterOnDisk),
                say!(text, ClusterOnDiskShort),
                "mark mark-band",
            )
        } else if start >= keep {
            band(
                say!(text, ClusterInMemory),
                say!(text, ClusterInMemoryShort),
                "mark mark-band-warning",
            )
        } else {
            None
        }
    })
}
