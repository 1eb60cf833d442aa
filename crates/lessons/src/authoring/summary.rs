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
    let differing = |[a, b]: [Vec<Option<String>>; 2]| -> Vec<[String; 2]> {
        let pairs = a.into_iter().zip(b).filter_map(|(a, b)| Some([a?, b?]));
        pairs.filter(|[a, b]| a != b).take(MAX_FACTS).collect()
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

/// Sentences about the end of one run, the most important first. `None` means that a fact does not apply.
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

    fn word(self, query: &str) -> Option<String> {
        Some(self.value(query)?.localized(self.text))
    }

    fn delay(self, from: &str, to: &str) -> Option<String> {
        self.word(&format!("time from {0}.{from} to {0}.{to}", self.record))
    }

    fn seen_by_clients(self) -> Vec<Option<String>> {
        let Facts { record, text, .. } = self;
        let downtime = match self.result.impact.downtime() {
            None => say!(text, ContrastStillDown),
            Some(Millis(0)) => say!(text, ContrastNoDowntime),
            Some(time) => say!(
                text,
                ContrastDowntime,
                time = Value::Millis(time).localized(text)
            ),
        };
        let response = match self.delay("sent", "acknowledged") {
            Some(time) => Some(say!(
                text,
                ContrastAcknowledged,
                record = record,
                time = time
            )),
            None => self
                .word(&format!("outcome of {record}"))
                .map(|why| say!(text, ContrastUnacknowledged, record = record, why = why)),
        };
        let read = match self.delay("sent", "read") {
            Some(time) => say!(text, ContrastRead, record = record, time = time),
            None => say!(text, ContrastUnread, record = record),
        };
        vec![
            self.word("acknowledged and lost")
                .map(|list| say!(text, ContrastLost, list = list)),
            self.word("duplicated")
                .map(|list| say!(text, ContrastDuplicated, list = list)),
            response,
            Some(downtime),
            Some(read),
        ]
    }

    fn internal(self) -> Vec<Option<String>> {
        let Facts {
            result,
            record,
            text,
        } = self;
        let replicas = &result.run.scenario.settings.replicas;
        let logs = replicas.iter().map(|id| {
            let log = self.word(&format!("log of {id}"))?;
            Some(say!(text, ContrastLog, broker = *id, list = log))
        });
        let truncations = replicas.iter().map(|id| {
            let at = anchor::instant(result, &format!("truncated {id}")).ok()?;
            let leo = eval::value(result, at, &format!("leo of {id}")).ok()?;
            Some(say!(
                text,
                ContrastTruncated,
                broker = *id,
                offset = leo.localized(text)
            ))
        });
        let epoch = self
            .word("leader_epoch")
            .map(|epoch| say!(text, ContrastEpoch, epoch = epoch));
        let hw_lag = replicas.last().and_then(|id| {
            let time = self.delay("committed", &format!("known@{id}"))?;
            Some(say!(
                text,
                ContrastHwLag,
                broker = *id,
                record = record,
                time = time
            ))
        });
        truncations.chain(logs).chain([epoch, hw_lag]).collect()
    }
}
