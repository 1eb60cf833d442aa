//! The marks that only lessons add to the cluster view. They are here so that the lab and widgets
//! do not download them.

mod disk;
mod exchange;
mod waiting;

use highwater_core::kafka::event::Outcome;
use highwater_diagram::cluster::{SendState, Sent};
use highwater_i18n::Text;
use serde::{Deserialize, Serialize};

use crate::query::eval::outcome_word;
use crate::query::response_label;

pub use disk::{assumed_flush_point, disk_bands};
pub use exchange::{Exchange, ExchangeLine, ExchangeRow, LaterExchange, field_values};
pub use waiting::{WaitingFetch, waiting_fetches};

/// The marks that a step or a challenge names. By default there are none.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LessonMarks {
    /// Whether a broker shows the fetches that wait on it.
    pub waiting: bool,
    /// Whether a failed send shows its error.
    pub errors: bool,
    /// Whether a log shows which records are on disk and which are only in memory.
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
