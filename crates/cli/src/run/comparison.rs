//! Compares a recording of a real cluster with the model, step by step.

use highwater_core::scenario::trace::Trace;
use highwater_core::sim::replay::{Report, StepReport};

/// One line per step, per value that differs, and per reason for not comparing values.
pub fn text(trace: &Trace, report: &Report) -> String {
    let compared = report.compared();
    let different = report.differing();
    let found = match different {
        0 => "all as recorded".to_owned(),
        1 => "1 differs".to_owned(),
        _ => format!("{different} differ"),
    };
    let mut out = format!(
        "Recorded on Kafka {}: {compared} values compared, {found}.\n",
        trace.kafka
    );

    for comparison in &report.steps {
        out.push_str(&step_line(trace, comparison));
        for difference in comparison.differences() {
            out.push_str(&format!(
                "    {}: recorded {}, model {}\n",
                difference.name, difference.recorded, difference.model
            ));
        }
    }

    if let Some(order) = report.expiry_order() {
        let order: Vec<_> = order.iter().map(ToString::to_string).collect();
        let order = order.join(", ");
        out.push_str(&format!(
            "Sessions that expire together are a race. Kafka's order was {order}, and the comparison uses it; the run above has the lowest id first.\n"
        ));
    }
    for (reason, count) in report.omissions() {
        out.push_str(&format!(
            "Not compared ({count}): {}.\n",
            reason.description()
        ));
    }
    out
}

fn step_line(trace: &Trace, comparison: &StepReport) -> String {
    let name = match comparison.step {
        None => "start".to_owned(),
        Some(index) => {
            let step = trace.steps.iter().find(|step| step.index == index);
            let word = step.map_or("", |step| step.word.as_str());
            format!("step {index}, {word}")
        }
    };

    let compared = comparison.values.len();
    let verdict = match comparison.differences().count() {
        0 if compared == 0 => "nothing to compare".to_owned(),
        0 => "as recorded".to_owned(),
        count => format!("{count} of {compared} differ"),
    };
    let unobserved = if comparison.observed {
        ""
    } else {
        " (the state was not read)"
    };
    format!("{name:<32} {compared:>3} values, {verdict}{unobserved}\n")
}
