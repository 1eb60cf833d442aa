//! The captions of two runs. They state facts on which the runs differ, which a verdict on each run often does not.

use highwater_core::kafka::ids::Millis;
use highwater_i18n::{Text, say};
use highwater_lab::session::RunResult;

use crate::query::{Value, anchor, eval};

/// The most facts in a caption.
const MAX_FACTS: usize = 2;

/// A caption for each run. Facts about one record are about `selected`, or else the last one.
pub fn summaries(runs: [&RunResult; 2], selected: Option<u64>, text: &Text) -> [String; 2] {
    let record = format!(
        "m{}",
        selected.unwrap_or(runs[0].verdict.records.len() as u64)
    );
    let facts = runs.map(|result| Facts {
        result,
        record: &record,
        text,
    });
    let differing = |[a, b]: [Vec<Option<Fact>>; 2]| -> Vec<[String; 2]> {
        let pairs = a.into_iter().zip(b).filter_map(|(a, b)| Some([a?, b?]));
        let pairs = pairs.filter(|[a, b]| a.differs_from(b)).take(MAX_FACTS);
        pairs.map(|pair| pair.map(|fact| fact.sentence)).collect()
    };
    let mut pairs = differing(facts.map(Facts::seen_by_clients));
    if pairs.is_empty() {
        pairs = differing(facts.map(Facts::internal));
    }
    if pairs.is_empty() {
        pairs.push([0, 1].map(|_| say!(text, TraceSame)));
    }
    [0, 1].map(|side| text.sentences(pairs.iter().map(|pair| pair[side].clone())))
}

struct Fact {
    sentence: String,
    duration: Option<Millis>,
}

impl Fact {
    fn plain(sentence: String) -> Fact {
        Fact {
            sentence,
            duration: None,
        }
    }

    /// Durations must differ by half. A smaller difference comes from the phase of a timer and is not a step's point.
    fn differs_from(&self, other: &Fact) -> bool {
        match self.duration.zip(other.duration) {
            Some((a, b)) => a.0.abs_diff(b.0) * 2 > a.0.min(b.0),
            None => self.sentence != other.sentence,
        }
    }
}

/// The facts at the end of one run, the most important first. `None` means that a fact does not apply.
#[derive(Clone, Copy)]
struct Facts<'a> {
    result: &'a RunResult,
    record: &'a str,
    text: &'a Text,
}

impl Facts<'_> {
    fn value(self, query: &str) -> Option<Value> {
        eval::value(self.result, self.result.run.end(), query).ok()
    }

    fn plain(self, query: &str, sentence: impl Fn(String) -> String) -> Option<Fact> {
        Some(Fact::plain(sentence(
            self.value(query)?.localized(self.text),
        )))
    }

    fn timed(self, duration: Millis, sentence: impl Fn(String) -> String) -> Fact {
        Fact {
            sentence: sentence(Value::Millis(duration).localized(self.text)),
            duration: Some(duration),
        }
    }

    /// The time between two events of the record, if both happen.
    fn delay(self, from: &str, to: &str, sentence: impl Fn(String) -> String) -> Option<Fact> {
        match self.value(&format!("time from {0}.{from} to {0}.{to}", self.record))? {
            Value::Millis(duration) => Some(self.timed(duration, sentence)),
            _ => None,
        }
    }

    fn seen_by_clients(self) -> Vec<Option<Fact>> {
        let Facts { record, text, .. } = self;
        let downtime = match self.result.impact.downtime() {
            None => Fact::plain(say!(text, ContrastStillDown)),
            Some(Millis(0)) => Fact::plain(say!(text, ContrastNoDowntime)),
            Some(total) => self.timed(total, |time| say!(text, ContrastDowntime, time = time)),
        };
        let acknowledged = self.delay("sent", "acknowledged", |time| {
            say!(text, ContrastAcknowledged, record = record, time = time)
        });
        let failed = self.plain(&format!("outcome of {record}"), |why| {
            say!(text, ContrastUnacknowledged, record = record, why = why)
        });
        let read = self.delay("sent", "read", |time| {
            say!(text, ContrastRead, record = record, time = time)
        });
        let unread = Fact::plain(say!(text, ContrastUnread, record = record));
        vec![
            self.plain("acknowledged and lost", |list| {
                say!(text, ContrastLost, list = list)
            }),
            self.plain("duplicated", |list| {
                say!(text, ContrastDuplicated, list = list)
            }),
            acknowledged.or(failed),
            Some(downtime),
            read.or(Some(unread)),
        ]
    }

    fn internal(self) -> Vec<Option<Fact>> {
        let Facts {
            result,
            record,
            text,
        } = self;
        let replicas = &result.run.scenario.settings.replicas;
        let logs = replicas.iter().map(|id| {
            self.plain(&format!("log of {id}"), |log| {
                say!(text, ContrastLog, broker = *id, list = log)
            })
        });
        let truncations = replicas.iter().map(|id| {
            let at = anchor::instant(result, &format!("truncated {id}")).ok()?;
            let leo = eval::value(result, at, &format!("leo of {id}")).ok()?;
            Some(Fact::plain(say!(
                text,
                ContrastTruncated,
                broker = *id,
                offset = leo.localized(text)
            )))
        });
        let epoch = self.plain("leader_epoch", |epoch| {
            say!(text, ContrastEpoch, epoch = epoch)
        });
        let hw_lag = replicas.last().and_then(|id| {
            self.delay("committed", &format!("known@{id}"), |time| {
                say!(
                    text,
                    ContrastHwLag,
                    broker = *id,
                    record = record,
                    time = time
                )
            })
        });
        truncations.chain(logs).chain([epoch, hw_lag]).collect()
    }
}
