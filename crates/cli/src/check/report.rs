//! The output of `highwater check`, as text or JSON.

use highwater_core::check::{Answer, Budget, Checker, Counterexample, Difference, Fault, Property};
use serde_json::{Value, json};

const PROFILE: &str = if cfg!(debug_assertions) {
    " (debug build)"
} else {
    ""
};

/// The result of a search, which may have stopped early at the `--states` limit.
pub struct CheckReport {
    pub checker: Checker,
    pub seconds: f64,
    pub violations: Vec<ReportedViolation>,
}

pub struct ReportedViolation {
    pub counterexample: Counterexample,
    pub fewest_faults: u8,
    /// The script that replays the counterexample, or where the replay diverges.
    pub script: Result<String, Difference>,
}

impl ReportedViolation {
    /// Lists the counterexample's events, and says whether the lab can replay them.
    fn text(&self, with_script: bool) -> String {
        let found = &self.counterexample;
        let mut out = format!(
            "\n{}: {} Events in the counterexample: {}. Fewest faults needed: {}.\n",
            found.property.name(),
            found.property.meaning(),
            found.events.len(),
            self.fewest_faults
        );
        for (index, event) in found.events.iter().enumerate() {
            out += &format!("{:>4}. {event}\n", index + 1);
        }

        match &self.script {
            Ok(text) if with_script => out += &format!("\n{text}"),
            Ok(_) => out += "      The lab replays it to the same state after every event.\n",
            Err(difference) => {
                let reason = describe_difference(difference);
                out += &format!("      No scenario replays it in the lab: {reason}\n");
            }
        }
        out
    }
}

impl CheckReport {
    /// Formats the report as plain text. `with_script` adds the script that replays each
    /// counterexample.
    pub fn text(&self, with_script: bool) -> String {
        let question = self.checker.question();
        let mut out = format!(
            "{} replicas, {} records, {} leader epochs, faults: {}\n\n",
            question.settings.replicas.len(),
            question.bounds.records,
            question.bounds.epochs,
            describe_faults(question.faults)
        );

        for property in question.properties.iter() {
            out += &format!("{:<20}{}\n", property.name(), self.verdict(property));
        }
        for violation in &self.violations {
            out += &violation.text(with_script);
        }

        let progress = self.checker.progress();
        out.push_str(&format!(
            "\n{} distinct states, {} generated, depth {}, widest level {}\n",
            progress.states, progress.generated, progress.depth, progress.widest
        ));
        out.push_str(&format!(
            "{:.2} s, {:.0} states per second{}, {:.0} bytes per state\n",
            self.seconds,
            self.states_per_second(),
            PROFILE,
            self.bytes_per_state()
        ));
        out
    }

    fn verdict(&self, property: Property) -> String {
        match self.checker.answer(property) {
            Answer::Violated { length } => format!("violated, shortest way {length} events"),
            Answer::Holds { diameter, hit } => {
                let mut bounds = Vec::new();
                if hit.records {
                    bounds.push("records");
                }
                if hit.epochs {
                    bounds.push("epochs");
                }
                let bounds = if bounds.is_empty() {
                    "no bound was hit".to_owned()
                } else {
                    format!("bounded by {}", bounds.join(" and "))
                };
                format!("holds: every state was looked at, diameter {diameter}, {bounds}")
            }
            Answer::Unknown { none_up_to } => {
                format!("unknown: the search was ended; no way of up to {none_up_to} events")
            }
        }
    }

    fn states_per_second(&self) -> f64 {
        self.checker.progress().states as f64 / self.seconds.max(1e-6)
    }

    fn bytes_per_state(&self) -> f64 {
        self.checker.progress().peak_bytes as f64 / (self.checker.progress().states.max(1)) as f64
    }

    /// Formats the report as JSON. `overrides` are the `--set` pairs, which the output lists under
    /// `set`.
    pub fn json(&self, overrides: &[(String, String)]) -> Value {
        let question = self.checker.question();
        let budget = |fault: Fault| match question.faults.budget(fault) {
            Some(0) => None,
            times => Some((fault.name(), times.map_or(json!("unbounded"), Value::from))),
        };
        let faults: Value = Fault::ALL.into_iter().filter_map(budget).collect();
        let properties: Value = question
            .properties
            .iter()
            .map(|property| self.property_json(property))
            .collect();
        let set: Value = overrides.iter().cloned().collect();
        let progress = self.checker.progress();

        json!({
            "set": set,
            "faults": faults,
            "records": question.bounds.records,
            "epochs": question.bounds.epochs,
            "symmetry": question.symmetry,
            "properties": properties,
            "exhausted": progress.done && self.checker.exhausted(),
            "states": progress.states,
            "generated": progress.generated,
            "depth": progress.depth,
            "widest_level": progress.widest,
            "seconds": self.seconds,
            "states_per_second": self.states_per_second(),
            "bytes_per_state": self.bytes_per_state(),
        })
    }

    fn property_json(&self, property: Property) -> Value {
        let name = property.name();
        let mut result = match self.checker.answer(property) {
            Answer::Violated { length } => {
                json!({"name": name, "verdict": "violated", "length": length})
            }
            Answer::Holds { diameter, hit } => json!({
                "name": name, "verdict": "holds", "diameter": diameter,
                "bounds_hit": {"records": hit.records, "epochs": hit.epochs},
            }),
            Answer::Unknown { none_up_to } => {
                json!({"name": name, "verdict": "unknown", "none_up_to": none_up_to})
            }
        };

        let mut violations = self.violations.iter();
        if let Some(violation) = violations.find(|it| it.counterexample.property == property) {
            let events = violation.counterexample.events.iter();
            result["fewest_faults"] = json!(violation.fewest_faults);
            result["events"] = events.map(ToString::to_string).collect();
            match &violation.script {
                Ok(text) => result["scenario"] = json!(text),
                Err(why) => result["no_scenario"] = json!(describe_difference(why)),
            }
        }
        result
    }
}

fn describe_faults(faults: Budget) -> String {
    let parts: Vec<String> = Fault::ALL
        .into_iter()
        .filter_map(|fault| match faults.budget(fault) {
            Some(0) => None,
            Some(times) => Some(format!("{} {times}", fault.name())),
            None => Some(format!("{} unbounded", fault.name())),
        })
        .collect();
    if parts.is_empty() {
        "none".to_owned()
    } else {
        parts.join(", ")
    }
}

fn describe_difference(difference: &Difference) -> String {
    format!("after {} events: {}", difference.events, difference.what)
}
