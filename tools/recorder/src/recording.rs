//! Writes a recording and reports how the model compares with it.

use std::collections::BTreeMap;

use highwater_core::scenario::trace::Trace;
use highwater_core::scenario::{self, Scenario};
use highwater_core::sim::replay;
use serde::Deserialize;
use serde_json::Value;

/// The output of `Driver.java`.
#[derive(Deserialize)]
pub struct DriverOutput {
    start: Value,
    steps: Vec<Value>,
    /// The longest wait for an ack among the sends of `traffic` steps, if the script has any.
    pub longest_ack_ms: Option<u64>,
}

/// The output of `Failover.java`.
#[derive(Deserialize)]
pub struct FailoverOutput {
    #[serde(rename = "takes")]
    measurements: Vec<Value>,
    /// All other fields, which describe how the times were measured.
    #[serde(flatten)]
    method: BTreeMap<String, Value>,
}

/// Formats a recording as JSON, with each script line and each step on its own line so that diffs
/// are readable.
pub fn to_json(id: &str, release: &str, scenario: &Scenario, observed: &DriverOutput) -> String {
    let scenario = &scenario.with_public_title();
    let script: Vec<Value> = scenario::print(scenario).lines().map(Value::from).collect();
    let mut fields = vec![
        ("id", Value::from(id).to_string()),
        ("title", Value::from(scenario.title.as_str()).to_string()),
        ("kafka", Value::from(release).to_string()),
        ("script", format_json_array(&script)),
        ("start", observed.start.to_string()),
        ("steps", format_json_array(&observed.steps)),
    ];
    if let Some(longest) = observed.longest_ack_ms {
        fields.push(("longest_ack_ms", longest.to_string()));
    }
    format_json_object(fields)
}

/// Formats failover times as JSON, with each measurement on its own line.
pub fn failovers_to_json(release: &str, output: &FailoverOutput) -> String {
    let mut fields = vec![("kafka", Value::from(release).to_string())];
    fields.extend(
        output
            .method
            .iter()
            .map(|(key, value)| (key.as_str(), value.to_string())),
    );
    fields.push(("takes", format_json_array(&output.measurements)));
    format_json_object(fields)
}

fn format_json_array(items: &[Value]) -> String {
    let lines: Vec<String> = items.iter().map(|item| format!("  {item}")).collect();
    format!("[\n{}\n ]", lines.join(",\n"))
}

fn format_json_object<'a>(fields: impl IntoIterator<Item = (&'a str, String)>) -> String {
    let line = |(key, value)| format!(" \"{key}\": {value}");
    let lines: Vec<String> = fields.into_iter().map(line).collect();
    format!("{{\n{}\n}}\n", lines.join(",\n"))
}

/// Prints every difference between the simulator and the recording, and returns whether they agree.
pub fn report(trace: &Trace) -> bool {
    let steps = trace.scenario().steps;
    let report = replay::report(trace);
    let compared = report.compared();
    let different = report.differing();

    for comparison in report.comparisons() {
        if comparison.differences.is_empty() {
            continue;
        }
        match comparison.step {
            Some(index) => println!(
                "After step {} `{}`:",
                index + 1,
                scenario::print_step(&steps[index as usize])
            ),
            None => println!("At the start:"),
        }
        for difference in comparison.differences {
            println!(
                "  {}: Kafka {}, model {}",
                difference.name, difference.recorded, difference.model
            );
        }
    }

    println!(
        "{different} of {compared} values differ between Kafka {} and the model.",
        trace.kafka
    );
    if let Some(order) = report.expiry_order() {
        let order: Vec<_> = order.iter().map(ToString::to_string).collect();
        let order = order.join(", ");
        println!("Fitted: simultaneous sessions expired in the order {order}.");
    }
    for (reason, count) in report.omissions() {
        println!("Not compared ({count}): {}.", reason.description());
    }

    different == 0
}
