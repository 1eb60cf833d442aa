//! How long a send waited for its ack or to become readable, and how that wait ended.

use highwater_core::kafka::ids::Millis;
use highwater_i18n::{Text, say};
use highwater_summary::Service;

use super::Form;
use crate::steps::labels::duration;
use crate::timeline::{NoLatency, SendLatency};
use crate::view::Source;

/// Returns a short label that says why a latency could not be measured.
pub(super) fn missing_latency_label(text: &Text, why: NoLatency) -> String {
    match why {
        NoLatency::Pending => say!(text, ChartPending),
        NoLatency::NotRequested => say!(text, TimelineNoAck),
        NoLatency::NotDelivered => say!(text, ChartNotDelivered),
        NoLatency::Rejected => say!(text, ChartRejected),
        NoLatency::Unknown => say!(text, ChartUnknown),
        NoLatency::NeverReadable => say!(text, TimelineNeverReadable),
    }
}

/// One send's wait in the producer's or the consumer's track.
pub(super) struct Wait {
    /// `None` if nobody waited: no ack was requested, or the record reached no log.
    pub length: Option<Millis>,
    /// Why the wait did not end with an ack or a readable record.
    pub failure: Option<NoLatency>,
}

impl Wait {
    pub fn of(send: &SendLatency, service: Service, source: &Source<'_>, form: Form) -> Wait {
        let is_ack = service == Service::Writes;
        let latency = if is_ack { send.ack } else { send.readable };
        let until = |end: Millis| end.since(send.at);

        Wait {
            length: match latency {
                Ok(length) => Some(length),
                Err(NoLatency::Pending) => Some(until(form.now(source))),
                Err(NoLatency::NotRequested) => None,
                Err(NoLatency::NeverReadable) => send.discarded.map(until),
                Err(_) => send.ended_without_ack.map(until),
            },
            failure: latency.err(),
        }
    }

    pub fn is_pending(&self) -> bool {
        self.failure == Some(NoLatency::Pending)
    }

    /// The length and the ending, such as "5 ms" or "rejected after 9 s".
    pub fn label(&self, service: Service, form: Form, text: &Text) -> String {
        let length = self.length.map(duration);
        let Some(why) = self.failure else {
            return length.unwrap_or_default();
        };

        let ending = match why {
            NoLatency::Pending if service == Service::Reads => say!(text, ChartNotReadable),
            _ => missing_latency_label(text, why),
        };
        match (why, length) {
            (_, None) => ending,
            // The length of a growing bar would give the scale of the axis, which a question hides.
            (NoLatency::Pending, _) if form.is_growing() => ending,
            (NoLatency::Pending, Some(wait)) => say!(text, ChartOpenAfter, ending, wait),
            (NoLatency::NeverReadable, Some(wait)) => say!(text, ChartWaitsInVain, ending, wait),
            (_, Some(wait)) => say!(text, ChartEndsAfter, ending, wait),
        }
    }
}
