//! Runs scripts under the property checks and reads their results.

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::partition::PartitionState;
use highwater_core::operator::{Topic, metrics, view};
use highwater_core::scenario::{Scenario, parse};
use highwater_core::sim::{EVENT_LIMIT, RecordVerdict, Run, verdict};
use test_harness::trial;

use crate::support::CORE_DIR;

/// Parses a script in which " / " separates lines.
pub fn scenario(script: &str) -> Scenario {
    parse(&script.replace(" / ", "\n")).unwrap()
}

pub fn run(script: &str) -> Run {
    trial(&scenario(script), EVENT_LIMIT).unwrap().run
}

/// Reads a file relative to the repository.
pub fn read(path: &str) -> String {
    std::fs::read_to_string(format!("{CORE_DIR}/../{path}")).unwrap()
}

pub fn script(name: &str) -> String {
    read(&format!("core/tests/engine/scripts/{name}.hw"))
}

pub fn report(name: &str) -> Run {
    run(&script(name))
}

pub fn partition(run: &Run) -> &PartitionState {
    &run.last().cluster().controller.partition
}

/// The final leader and ISR.
pub fn leadership(run: &Run) -> (Option<u32>, Vec<u32>) {
    let partition = partition(run);
    (
        partition.leader.map(|b| b.0),
        partition.isr.iter().map(|b| b.0).collect(),
    )
}

pub fn broker(run: &Run, id: u32) -> &Broker {
    run.last().cluster().broker(BrokerId(id)).unwrap()
}

pub fn record(run: &Run, number: usize) -> RecordVerdict {
    verdict(run).records.swap_remove(number - 1)
}

/// The numbers of the records that satisfy `is`.
pub fn records(run: &Run, is: fn(&RecordVerdict) -> bool) -> Vec<u64> {
    verdict(run)
        .records
        .into_iter()
        .filter(is)
        .map(|r| r.record)
        .collect()
}

/// The times of the events that satisfy `is`, in milliseconds.
pub fn times(run: &Run, is: impl Fn(&EventKind) -> bool) -> Vec<u64> {
    run.events
        .iter()
        .filter(|e| is(&e.kind))
        .map(|e| e.at.0)
        .collect()
}

/// All operator output at the end of a run.
pub fn operator(run: &Run) -> String {
    let topic = Topic::default();
    let all = metrics(&run.last().simulation, &run.events, &run.messages, &topic);
    format!("{:?} {all:?}", view(run, run.end(), &topic))
}
