//! Converts cluster traces to recordings.

use highwater_core::kafka::map::Map;
use highwater_core::scenario::print;
use highwater_core::scenario::trace::Trace;
use highwater_core::sim::replay::{self, Report};

use super::format::{IndexEntry, RecordedValue, Recording, Totals};
use super::playback::TraceScript;

/// Converts a trace to a recording. Uses `replay::report` to compare the trace with the simulator,
/// so that the lab reports the same differences as the command line and the site's evidence page.
pub fn from_trace(trace: &Trace) -> Recording {
    let report = replay::report(trace);
    let playback = TraceScript::of(trace);
    Recording {
        id: trace.id.clone(),
        kafka: trace.kafka.clone(),
        times: trace.recorded,
        text: print(&playback.scenario).into(),
        totals: Totals {
            compared: report.compared(),
            differing: report.differing(),
            omitted: report.omitted(),
            unobserved_steps: report.unobserved_steps(),
        },
        rows: comparison_rows(&report, &playback.last_steps),
    }
}

/// Converts a trace to the file that [`Recording::read`] parses.
pub fn file(trace: &Trace) -> String {
    serde_json::to_string(&from_trace(trace)).expect("strings and numbers always serialize")
}

/// Builds the index of the recordings. Appends "(ELR on)" or "(ELR off)" to titles that repeat
/// within a Kafka version.
pub fn index(traces: &[Trace]) -> Vec<IndexEntry> {
    let entry = |trace: &Trace| {
        let same_title = traces
            .iter()
            .filter(|other| other.kafka == trace.kafka && other.title == trace.title);
        let suffix = match (same_title.count(), trace.settings.elr) {
            (1, _) => "",
            (_, true) => " (ELR on)",
            (_, false) => " (ELR off)",
        };
        IndexEntry {
            id: trace.id.clone(),
            kafka: trace.kafka.clone(),
            title: format!("{}{suffix}", trace.title),
        }
    };
    traces.iter().map(entry).collect()
}

/// Builds the table rows that compare recorded values with simulated ones. A value gets a row when
/// it first appears, when its recorded or simulated value changes, and whenever the two differ. A
/// step's `result` always gets a row.
fn comparison_rows(report: &Report, last_steps: &[usize]) -> Vec<RecordedValue> {
    // The report begins with the initial state, which belongs to no step.
    let steps = std::iter::once(None).chain(last_steps.iter().copied().map(Some));
    let mut latest = Map::new();
    let mut rows = Vec::new();

    for (report, step) in report.steps.iter().zip(steps) {
        let compared = report
            .values
            .iter()
            .map(|value| (&value.name, Some((&value.recorded, &value.model))));
        // A step that was not observed gets one blank row instead of a row per omitted value.
        let omitted = if report.observed {
            &report.omitted[..]
        } else {
            &[]
        };
        let omitted = omitted.iter().map(|(name, _)| (name, None));
        for (name, values) in compared.chain(omitted) {
            let changed = latest.insert(name, values) != Some(values);
            let row = RecordedValue {
                step,
                name: name.clone(),
                values: values.map(|(recorded, model)| (recorded.clone(), model.clone())),
            };
            if changed || row.differs() || name == "result" {
                rows.push(row);
            }
        }

        if !report.observed {
            rows.push(RecordedValue {
                step,
                name: String::new(),
                values: None,
            });
        }
    }
    rows
}
