//! Serializes a run's outages and client waits, which appear under the `impact` key of its JSON.

use crate::kafka::ids::{BrokerSet, Millis};
use crate::sim::impact::{Blocker, Impact, Wait, Write};
use serde::Serialize;

#[derive(Serialize)]
pub struct ImpactJson {
    outages: Vec<OutageJson>,
    longest_ack: Option<WaitJson>,
    longest_hidden: Option<WaitJson>,
}

#[derive(Serialize)]
struct OutageJson {
    kind: &'static str,
    start: Millis,
    end: Option<Millis>,
    cause: Option<&'static str>,
    stops_writes: bool,
    holds: Vec<HoldJson>,
}

#[derive(Serialize)]
struct WaitJson {
    record: u64,
    ms: Option<Millis>,
    held_by: Option<&'static str>,
    delivery: &'static str,
    holds: Vec<HoldJson>,
}

#[derive(Serialize)]
struct HoldJson {
    start: Millis,
    end: Option<Millis>,
    by: &'static str,
    brokers: BrokerSet,
}

impl ImpactJson {
    pub fn new(impact: &Impact) -> ImpactJson {
        let outages = impact.outages.iter().map(|outage| OutageJson {
            kind: outage.kind.name(),
            start: outage.wait.start,
            end: outage.wait.end,
            cause: outage.wait.held_by().map(Blocker::name),
            stops_writes: outage.stops_writes,
            holds: holds(&outage.wait),
        });
        ImpactJson {
            outages: outages.collect(),
            longest_ack: impact.longest_ack().map(wait),
            longest_hidden: impact.longest_hidden().map(wait),
        }
    }
}

fn wait((write, wait): (&Write, &Wait)) -> WaitJson {
    WaitJson {
        record: write.records.start,
        ms: wait.duration(),
        held_by: wait.held_by().map(Blocker::name),
        delivery: write.delivery.name(),
        holds: holds(wait),
    }
}

fn holds(wait: &Wait) -> Vec<HoldJson> {
    let holds = wait.holds.iter().map(|hold| HoldJson {
        start: hold.start,
        end: hold.end,
        by: hold.by.name(),
        brokers: hold.by.brokers(),
    });
    holds.collect()
}
