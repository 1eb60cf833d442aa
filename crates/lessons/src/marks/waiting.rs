//! The fetches that wait on a broker for data (long polling).

use highwater_core::kafka::context::Context;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::sim::{Instant, Run};
use highwater_i18n::arg::list;
use highwater_i18n::{Arg, Text, say};

/// One or more fetches that wait on one broker for the same thing and until the same time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaitingFetch {
    /// The broker that holds the fetches.
    pub broker: BrokerId,
    /// The followers, or the consumer, that sent them.
    pub senders: Vec<Node>,
    /// The bytes that the broker could return now.
    pub bytes: u64,
    pub min_bytes: u64,
    pub since: Millis,
    /// The time at which the broker responds anyway.
    pub until: Millis,
}

impl WaitingFetch {
    /// For example, "Fetches of brokers 2 and 3 wait here: 100 of 5000 bytes".
    pub fn label(&self, text: &Text) -> String {
        let mut brokers: Vec<_> = self
            .senders
            .iter()
            .filter_map(|node| match node {
                Node::Broker(id) => Some(*id),
                _ => None,
            })
            .collect();
        brokers.sort();

        let mut names = Vec::new();
        if !brokers.is_empty() {
            names.push(say!(text, ClusterFollowerList, brokers));
        }
        if self.senders.contains(&Node::Consumer) {
            names.push(Arg::Node(Node::Consumer).write(text));
        }
        let nodes = list(text, names);

        let n = self.senders.len();
        match self.min_bytes {
            ..=1 => say!(text, ClusterFetchWaits, n, nodes),
            min => say!(
                text,
                ClusterFetchWaitsForBytes,
                n,
                nodes,
                have = self.bytes,
                min
            ),
        }
    }

    /// The fraction of the wait that remains at `now`, from 0 to 1.
    pub fn fraction_left(&self, now: Millis) -> f64 {
        (self.until.since(now).0 as f64 / self.until.since(self.since).0.max(1) as f64).min(1.0)
    }
}

/// The fetches of `senders` that wait on any broker at `now`.
pub fn waiting_fetches(run: &Run, now: Instant, senders: &[Node]) -> Vec<WaitingFetch> {
    // After the end of the run, where a comparison can take the playhead, polling is no longer
    // simulated.
    if now.at > run.end {
        return Vec::new();
    }

    let state = run.at(now);
    let settings = &state.cluster().settings;
    let context = Context {
        settings,
        now: now.at,
    };

    let mut groups: Vec<WaitingFetch> = Vec::new();
    for broker in &state.cluster().brokers {
        let parked = broker.parked_fetches.iter();
        for parked in parked.filter(|parked| senders.contains(&parked.from)) {
            let read = broker.read(&parked.fetch, &context);
            let records = read.map_or(0, |read| read.batches.iter().map(|batch| batch.count).sum());
            let own = WaitingFetch {
                broker: broker.id,
                senders: vec![parked.from],
                bytes: settings.record_bytes.saturating_mul(records),
                min_bytes: parked.fetch.min_bytes,
                since: parked.since,
                until: parked.until,
            };

            let wait =
                |fetch: &WaitingFetch| (fetch.broker, fetch.bytes, fetch.min_bytes, fetch.until);
            match groups.iter_mut().find(|group| wait(group) == wait(&own)) {
                Some(group) => group.senders.push(parked.from),
                None => groups.push(own),
            }
        }
    }
    groups
}
