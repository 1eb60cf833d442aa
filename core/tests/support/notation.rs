//! Converts the `sim_notation` of `cases/user-cases.json` to scenarios, one for each run of a case.
//!
//! The file's `sim_notation` section defines the notation. The conversion never depends on a
//! particular case, and an unknown word or key is an error.

mod config;
mod fault;
mod op;
mod start;
mod words;

use std::collections::BTreeMap;

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{Action, Scenario, Step, When};
use serde_json::Value;

/// Messages take time in the model but not in the notation, so checks happen this many ms later.
pub const CHECK_SLACK: u64 = 20;
/// The time in ms by which the followers' first fetches are waiting at the leader.
const PARKING: u64 = 10;

/// The keys of a script. The last ones are comments.
const OF_A_SCRIPT: &[&str] = &[
    "run", "config", "start", "steps", "end", "run_note", "note", "notes", "also", "why",
    "contrast",
];

/// One run of a case.
#[derive(Clone, Debug)]
pub struct NotationRun {
    /// The case's id.
    pub case: String,
    /// The values that select this run: config keys with a list, `case`, `mode`, `version` and
    /// `branch`.
    pub choice: BTreeMap<String, Value>,
    pub scenario: Scenario,
    /// The notation's steps that belong to this run.
    pub steps: Vec<NotationStep>,
    /// The names that the case gives its brokers.
    pub brokers: BTreeMap<String, BrokerId>,
    /// The expectations for the end of the run.
    pub end: Value,
}

/// One step of the notation.
#[derive(Clone, Debug)]
pub struct NotationStep {
    /// The step as written, including its expectations.
    pub raw: Value,
    /// The scenario steps that it was converted to. Its expectations apply once the last has
    /// settled, or at its own time if it has one.
    pub steps: core::ops::Range<usize>,
    /// The last produce call so far.
    pub produce: Option<String>,
}

/// All runs of a case. Empty if it has no script, or a `special` one.
pub fn runs(case: &Value) -> Result<Vec<NotationRun>, String> {
    let id = text(case, "id")?;
    let is_run = |sim: &&Value| sim.is_object() && sim["run"] != "special";
    let Some(sim) = case.get("sim").filter(is_run) else {
        return Ok(Vec::new());
    };
    let inner = || -> Result<Vec<NotationRun>, String> {
        // An unknown key could be an expectation that would go unchecked.
        let keys = sim.as_object().into_iter().flat_map(|sim| sim.keys());
        if let Some(key) = keys
            .into_iter()
            .find(|key| !OF_A_SCRIPT.contains(&key.as_str()))
        {
            return Err(words::unknown("key of the script", key, OF_A_SCRIPT));
        }
        let empty = Vec::new();
        let steps = sim["steps"].as_array().unwrap_or(&empty);
        let mut runs = Vec::new();
        for (branch, steps) in branches(steps)? {
            for mut choice in choices(&sim["config"], &steps)? {
                if let Some(branch) = branch {
                    choice.insert("branch".into(), branch.into());
                }
                runs.push(run(&id, sim, choice, &steps)?);
            }
        }
        Ok(runs)
    };
    inner().map_err(|why| format!("{id}: {why}"))
}

/// A branch's number (`None` for the main line) and its steps.
type Branch = (Option<usize>, Vec<Value>);

/// The main line, and each `branch` preceded by the steps before it.
fn branches(steps: &[Value]) -> Result<Vec<Branch>, String> {
    let mut main = Vec::new();
    let mut found = Vec::new();
    for step in steps {
        if step["do"] != "branch" {
            main.push(step.clone());
            continue;
        }
        let own = step["steps"].as_array().ok_or("a branch without steps")?;
        let mut all = main.clone();
        all.extend(own.iter().cloned());
        found.push((Some(found.len() + 1), all));
    }
    found.insert(0, (None, main));
    Ok(found)
}

/// Steps that only set up the initial state.
const SETS_UP: [&str; 4] = [
    "pause_fetch",
    "fetch_delay",
    "set_fetch_rate",
    "drop_next_response",
];

const SELECTORS: [&str; 3] = ["case", "mode", "version"];

/// The config key that a step's selector refers to.
fn config_key(selector: &str) -> &str {
    match selector {
        "mode" => "truncate_by",
        other => other,
    }
}

/// Every combination of the values in config lists and step selectors.
fn choices(config: &Value, steps: &[Value]) -> Result<Vec<BTreeMap<String, Value>>, String> {
    let mut lists: BTreeMap<String, Vec<Value>> = BTreeMap::new();
    for (key, value) in config.as_object().ok_or("no config")? {
        if let (Some(list), false) = (value.as_array(), key == "replicas") {
            lists.insert(key.clone(), list.clone());
        }
    }
    for selector in SELECTORS {
        let key = config_key(selector);
        if config[key].is_array() {
            continue;
        }
        let mut values: Vec<Value> = Vec::new();
        for value in steps.iter().filter_map(|step| step.get(selector)) {
            if !values.contains(value) {
                values.push(value.clone());
            }
        }
        if !values.is_empty() {
            lists.insert(key.to_owned(), values);
        }
    }
    let mut all = vec![BTreeMap::new()];
    for (key, values) in lists {
        let with = |choice: &BTreeMap<String, Value>| {
            let each = values.iter().map(|value| {
                let mut choice = choice.clone();
                choice.insert(key.clone(), value.clone());
                choice
            });
            each.collect::<Vec<_>>()
        };
        all = all.iter().flat_map(with).collect();
    }
    Ok(all)
}

fn belongs(step: &Value, choice: &BTreeMap<String, Value>) -> bool {
    SELECTORS.iter().all(|selector| {
        let wanted = step.get(*selector);
        wanted.is_none() || wanted == choice.get(config_key(selector))
    })
}

fn run(
    id: &str,
    sim: &Value,
    choice: BTreeMap<String, Value>,
    steps: &[Value],
) -> Result<NotationRun, String> {
    let mut config = sim["config"].clone();
    for (key, value) in &choice {
        if !matches!(key.as_str(), "case" | "branch") {
            config[key] = value.clone();
        }
    }
    let steps: Vec<Value> = steps
        .iter()
        .filter(|s| belongs(s, &choice))
        .cloned()
        .collect();
    let brokers = broker_names(&config["replicas"])?;
    let settings = config::settings(&config, &brokers, &steps)?;
    let mut writer = Writer {
        start: start::section(&sim["start"], &settings, &brokers)?,
        leader: None,
        brokers,
        idempotent: config["idempotent"] == true,
        settings,
        steps: Vec::new(),
        calls: 0,
        last_call: None,
        lose_next_response: false,
        base: 0,
        down: Vec::new(),
        fenced_by_step: Vec::new(),
        frozen: true,
    };
    for step in steps.iter().filter(|step| step["do"] == "fence") {
        let broker = broker(&step["broker"], &writer.brokers)?;
        writer.fenced_by_step.push(broker);
    }
    writer.leader = writer.start.leader;
    if sim["start"].get("parked_fetches").is_some() {
        writer.push(When::At(Millis(0)), Action::Check);
        writer.base = PARKING;
    }
    let mut told = Vec::new();
    for (index, raw) in steps.iter().enumerate() {
        let later_time = steps.iter().skip(index + 1).any(|s| s.get("t").is_some());
        let first = writer.steps.len();
        writer
            .step(raw, later_time)
            .map_err(|why| format!("step {index} {raw}: {why}"))?;
        told.push(NotationStep {
            raw: raw.clone(),
            steps: first..writer.steps.len(),
            produce: writer.last_call.clone(),
        });
    }
    Ok(NotationRun {
        case: id.to_owned(),
        choice,
        scenario: Scenario {
            title: String::new(),
            settings: writer.settings,
            start: Some(writer.start),
            steps: writer.steps,
        },
        steps: told,
        brokers: writer.brokers,
        end: sim["end"].clone(),
    })
}

/// Maps the case's broker names to ids: a number as is, a name by its trailing number if those are
/// distinct, and otherwise by rank.
fn broker_names(replicas: &Value) -> Result<BTreeMap<String, BrokerId>, String> {
    let list = replicas.as_array().ok_or("no replicas")?;
    let mut names: Vec<String> = list.iter().map(name_of).collect::<Result<_, _>>()?;
    let tail = |name: &String| -> Option<u32> {
        name.trim_start_matches(|c: char| !c.is_ascii_digit())
            .parse()
            .ok()
    };
    names.sort();
    let mut ids: Vec<Option<u32>> = names.iter().map(tail).collect();
    ids.sort();
    ids.dedup();
    let numbered = ids.len() == names.len() && ids.iter().all(Option::is_some);
    let id = |(rank, name): (usize, &String)| match (numbered, tail(name)) {
        (true, Some(id)) => (name.clone(), BrokerId(id)),
        _ => (name.clone(), BrokerId(rank as u32 + 1)),
    };
    Ok(names.iter().enumerate().map(id).collect())
}

fn name_of(value: &Value) -> Result<String, String> {
    match value {
        Value::String(name) => Ok(name.clone()),
        Value::Number(id) => Ok(id.to_string()),
        other => Err(format!("no broker: {other}")),
    }
}

fn text(value: &Value, key: &str) -> Result<String, String> {
    let text = value[key].as_str().map(str::to_owned);
    text.ok_or_else(|| format!("no text under {key}"))
}

fn broker(value: &Value, brokers: &BTreeMap<String, BrokerId>) -> Result<BrokerId, String> {
    let name = name_of(value)?;
    let known = brokers.get(&name).copied();
    known.ok_or_else(|| format!("unknown broker {name}"))
}

/// Writes the scenario of one run.
pub(crate) struct Writer {
    settings: Settings,
    start: highwater_core::scenario::Start,
    brokers: BTreeMap<String, BrokerId>,
    /// Whether the producer is idempotent.
    idempotent: bool,
    steps: Vec<Step>,
    calls: u32,
    last_call: Option<String>,
    lose_next_response: bool,
    /// The leader, if the script determines it.
    leader: Option<BrokerId>,
    /// An offset in ms that is added to every step's time.
    base: u64,
    /// Brokers that a step has stopped.
    down: Vec<BrokerId>,
    /// Brokers whose session expires at an explicit step.
    fenced_by_step: Vec<BrokerId>,
    /// Whether only set-up steps have run so far.
    frozen: bool,
}

impl Writer {
    fn push(&mut self, when: When, action: Action) {
        self.steps.push(Step { when, action });
    }

    /// The latest time that a step is scheduled at.
    fn latest(&self) -> u64 {
        let at = |step: &Step| match step.when {
            When::At(time) => Some(time.0),
            _ => None,
        };
        self.steps.iter().filter_map(at).max().unwrap_or(0)
    }

    fn step(&mut self, raw: &Value, later_time: bool) -> Result<(), String> {
        let slack = if raw["do"] == "check" { CHECK_SLACK } else { 0 };
        let when = match raw.get("t") {
            Some(t) => {
                let t = t.as_u64().ok_or("t is no number")?;
                When::At(Millis((self.base + t + slack).max(self.latest())))
            }
            // Steps before a timed one run without delay. So do set-up steps, which must finish
            // before the first fetch.
            None if later_time || (self.frozen && !self.steps.is_empty()) => When::After(Millis(0)),
            None => When::Settled,
        };
        self.frozen &= raw["do"]
            .as_str()
            .is_some_and(|word| SETS_UP.contains(&word))
            && raw.get("with_writes").is_none();
        let actions = self.actions(raw)?;
        for (place, (own, action)) in actions.into_iter().enumerate() {
            let rest = if raw.get("t").is_some() || later_time {
                When::After(Millis(0))
            } else {
                When::Settled
            };
            let when = own.unwrap_or(if place == 0 { when } else { rest });
            self.push(when, action);
        }
        Ok(())
    }
}
