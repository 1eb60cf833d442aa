//! Reads a recording made by `cargo xtask record`: a script and the cluster state observed after
//! each step.

use super::values::{error_name, observation};
use super::{StepResult, Trace, TraceStep};
use crate::kafka::ids::Millis;
use crate::scenario::error::Expected;
use crate::scenario::form::OFFSET_MAX;
use crate::scenario::json_item::{Item, JsonError, Read};
use crate::scenario::{Scenario, parse, print_action};

pub(super) fn read_scripted(root: &Item<'_>) -> Read<Trace> {
    root.allow_only(&[
        "id",
        "title",
        "kafka",
        "script",
        "start",
        "steps",
        "longest_ack_ms",
    ])?;
    // A replay compares no durations, so only the recorder uses this one.
    if let Some(duration) = root.field("longest_ack_ms") {
        duration.number(OFFSET_MAX)?;
    }

    let scenario = script(&root.required_field("script")?)?;
    let start = observation(&root.required_field("start")?)?;
    let list = root.required_field("steps")?;
    let items = list.list()?;
    if items.len() != scenario.steps.len() {
        return Err(list.error(Expected::Json("one entry for each step of the script")));
    }

    let mut steps: Vec<TraceStep> = Vec::new();
    for (item, step) in items.iter().zip(&scenario.steps) {
        item.allow_only(&["t_ms", "observed", "result"])?;
        let observed = item
            .field("observed")
            .map(|state| observation(&state))
            .transpose()?
            .unwrap_or_default();

        // In this format each observation lists the whole state, so a missing value is unknown
        // rather than unchanged.
        let present: std::collections::BTreeSet<String> = observed.names().into_iter().collect();
        let mut varies = steps
            .last()
            .map_or(&start, |previous| &previous.observed)
            .names();
        varies.retain(|name| !present.contains(name));

        steps.push(TraceStep {
            index: steps.len() as u64,
            word: print_action(&step.action).split(' ').take(1).collect(),
            actions: vec![step.action.clone()],
            at: Millis(item.required_field("t_ms")?.number(OFFSET_MAX)?),
            observed,
            varies,
            result: item
                .field("result")
                .map(|name| error_name(&name))
                .transpose()?
                .map(StepResult::Done),
            rounds_possible: None,
        });
    }

    Ok(Trace {
        id: root.required_field("id")?.text()?.to_owned(),
        title: root.required_field("title")?.text()?.to_owned(),
        kafka: root.required_field("kafka")?.text()?.to_owned(),
        recorded: 1,
        settings: scenario.settings,
        start,
        partition_history: Vec::new(),
        steps,
        hw_not_recorded: Vec::new(),
        schedule: scenario.steps.iter().map(|step| step.when).collect(),
    })
}

fn script(item: &Item<'_>) -> Read<Scenario> {
    let lines = item.list()?;
    let text = lines
        .iter()
        .map(Item::text)
        .collect::<Read<Vec<_>>>()?
        .join("\n");

    parse(&text).map_err(|mut errors| {
        let error = errors.swap_remove(0);
        let line = lines
            .get((error.line as usize).saturating_sub(1))
            .unwrap_or(item);
        JsonError {
            found: error.found,
            ..line.error(error.expected)
        }
    })
}
