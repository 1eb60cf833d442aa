//! Reads and writes a scenario as JSON, using the same keywords and argument names as the text
//! format.
//!
//! ```json
//! {"title": "…",
//!  "settings": {"acks": "1", "min.insync.replicas": "2", "replicas": [1, 2, 3]},
//!  "start": {"leader": 1, "epoch": 4, "isr": [1, 2],
//!            "brokers": [{"broker": 1, "log": [[0, 3], [4, 2]], "hw": 3}, {"broker": 3, "down": true}]},
//!  "steps": [{"at": 530, "do": "produce", "records": 3, "id": "p1"}, {"after": 8, "do": "kill", "broker": 1},
//!            {"do": "await-ack", "id": "p1"}]}
//! ```
//!
//! `do` names a step's action, and its arguments have the names in `docs/scenario-language.md`.
//! `at` or `after` gives its time, in ms or as text such as `"5.53s"`. A step with neither runs
//! once the cluster is idle.

use super::check::{MAX_STEPS, Place, STEP_LIMIT, check};
use super::convert::{action_of, form_of, form_of_replica, form_of_start, replica_of, start_of};
use super::error::{Expected, ScriptError};
use super::form::{Form, Kind, Value};
use super::json_item::{Item, JsonError, Read, Segment, as_text, document, key, repeated_keys};
use super::parser::{MAX_BYTES, MAX_ERRORS, with_records};
use super::usage::Usage;
use super::value::{Scenario, Start, Step, When};
use super::verbs::{self, BROKER_LINE, START, Verb};
use super::words::nearest;
use super::{Script, names, normalize};
use crate::clients::Client;
use crate::kafka::settings::Settings;

/// Reads a scenario. Errors have line, column and the path in the document.
pub fn from_json(text: &str) -> Result<Scenario, Vec<ScriptError>> {
    read(text).map(Scenario::from)
}

pub(super) fn read(text: &str) -> Result<Script, Vec<ScriptError>> {
    // A JSON parser keeps only the last value of a key, so a step or an argument would vanish.
    let repeated = repeated_keys(text, |path| path != ["settings"]);
    if !repeated.is_empty() {
        return Err(repeated);
    }

    document(text, MAX_BYTES, |root| {
        let mut errors = Vec::new();
        let (scenario, client) = scenario(root, &mut errors).map_err(|error| vec![error])?;
        if errors.is_empty() {
            let faults = check(&scenario).into_iter().take(MAX_ERRORS);
            errors
                .extend(faults.map(|fault| {
                    JsonError::new(path_of(fault.place), fault.found, fault.expected)
                }));
        }
        if !errors.is_empty() {
            return Err(errors);
        }

        let mut script = Script::of_scenario(scenario, client);
        if root
            .field("start")
            .is_some_and(|start| start.field("isr").is_none())
        {
            script.leave_isr_to_default();
        }
        Ok(script)
    })
}

/// The JSON path of the value that a validation error refers to. If the document omits that value,
/// the error is later reported at the enclosing object.
fn path_of(place: Place) -> Vec<Segment> {
    match place {
        Place::Title => vec![key("title")],
        Place::Start(name) => vec![key("start"), key(name)],
        Place::Replica(index, name) => {
            vec![
                key("start"),
                key("brokers"),
                Segment::Index(index),
                key(name),
            ]
        }
        Place::Step(index, "when") => vec![key("steps"), Segment::Index(index)],
        Place::Step(index, name) => vec![key("steps"), Segment::Index(index), key(name)],
    }
}

/// Reads the document. Invalid settings are collected in `errors`; any other error ends the
/// reading.
fn scenario(root: &Item<'_>, errors: &mut Vec<JsonError>) -> Read<(Scenario, Option<Client>)> {
    root.allow_only(&["title", "settings", "start", "steps"])?;

    let mut scenario = Scenario::default();
    if let Some(title) = root.field("title") {
        // A title is one line, so Unicode line and paragraph separators become spaces.
        scenario.title = title.text()?.replace(['\u{2028}', '\u{2029}'], " ");
    }
    let client = match root.field("settings") {
        Some(settings) => read_settings(&settings, &mut scenario, errors)?,
        None => None,
    };
    if let Some(start) = root.field("start") {
        scenario.start = Some(read_start(&start, &scenario.settings)?);
    }

    for step in root.optional_list("steps")? {
        if scenario.steps.len() >= MAX_STEPS {
            return Err(step.error(STEP_LIMIT));
        }
        let step = read_step(&step, &scenario.steps)?;
        scenario.steps.push(step);
    }
    Ok((scenario, client))
}

/// Applies the settings to `scenario`, and returns the client library that they name.
fn read_settings(
    item: &Item<'_>,
    scenario: &mut Scenario,
    errors: &mut Vec<JsonError>,
) -> Read<Option<Client>> {
    let entries = item.entries()?;
    let mut texts = Vec::new();
    for (name, value) in &entries {
        let name = normalize::keyword(name);
        let text = match value.value.as_number() {
            // The `.0` of a release such as 4.0 is part of its name.
            Some(release) if names::canonical(&name) == Some("kafka.version") => {
                release.to_string()
            }
            _ => as_text(value.value, ':').ok_or_else(|| value.error(Expected::NameAndValue))?,
        };
        // Rack names are case-sensitive.
        let text = if name.ends_with("rack") {
            text
        } else {
            normalize::keyword(&text)
        };
        texts.push((name, text));
    }

    let pairs: Vec<(&str, &str)> = texts
        .iter()
        .map(|(n, v)| (n.as_str(), v.as_str()))
        .collect();
    let invalid = names::set_all(&mut scenario.settings, &pairs)
        .err()
        .unwrap_or_default();

    for (place, error) in invalid.into_iter().take(MAX_ERRORS) {
        let path = entries.get(place).map(|(_, item)| item.path.clone());
        let expected = match error.expected {
            Expected::SettingName if names::is_voters_setting(&error.found) => {
                Expected::Json("another setting, because only a script can hold voters")
            }
            expected => expected,
        };
        errors.push(JsonError {
            instead: error.instead,
            ..JsonError::new(path.unwrap_or_default(), error.found, expected)
        });
    }

    let client = pairs
        .iter()
        .find(|(name, _)| names::is_client_library_setting(name));
    Ok(client.and_then(|(_, id)| Client::from_id(id)))
}

/// Reads an action's arguments from a JSON object, ignoring the keys in `others`.
fn arguments(verb: &'static Verb, item: &Item<'_>, others: &[&'static str]) -> Read<Form> {
    let known: Vec<&'static str> = verb.params.iter().map(|p| p.name).collect();
    item.allow_only(&[&known, others].concat())?;

    let mut form = Form::default();
    for param in verb.params {
        match item.field(param.name) {
            Some(item) if param.kind == Kind::Flag => {
                form = form.with_flag(param.name, item.boolean()?);
            }
            Some(item) => form = form.with(param.name, item.value(param.kind)?),
            None if param.syntax.is_required() => {
                // The field is absent, so this returns the error for a missing argument.
                item.required_field(param.name)?;
            }
            None => {}
        }
    }
    Ok(form)
}

fn read_start(item: &Item<'_>, settings: &Settings) -> Read<Start> {
    let mut start = start_of(&arguments(&START, item, &["brokers"])?);
    for broker in item.optional_list("brokers")? {
        let replica = replica_of(&arguments(&BROKER_LINE, &broker, &[])?);
        start.replicas.push(replica);
    }
    if item.field("isr").is_none() {
        start.isr = start.default_isr(settings);
    }
    Ok(start)
}

fn read_step(item: &Item<'_>, before: &[Step]) -> Read<Step> {
    let what = item.required_field("do")?;
    let word = what.text()?;
    let verb = verbs::find(&normalize::keyword(word)).ok_or_else(|| JsonError {
        instead: nearest(word, verbs::keywords()).map(str::to_owned),
        ..what.error(Expected::Action)
    })?;
    let form = arguments(verb, item, &["at", "after", "do"]).map_err(|error| JsonError {
        usage: (verb.word == "traffic").then_some(Usage::TrafficInJson),
        ..error
    })?;

    let time = |item: Item<'_>| match item.value(Kind::Time(0))? {
        Value::Time(time) => Ok(time),
        _ => Err(item.error(Kind::Time(0).expected())),
    };
    let when = match (item.field("at"), item.field("after")) {
        (Some(at), None) => When::At(time(at)?),
        (None, Some(after)) => When::After(time(after)?),
        (None, None) => When::Settled,
        (Some(_), Some(after)) => return Err(after.error(Expected::Words(vec!["at", "after"]))),
    };

    let action = action_of(verb.word, &form).map_err(|expected| item.error(expected))?;
    let action = with_records(before, action, form.get("records").is_some());
    Ok(Step { when, action })
}

/// The scenario as JSON, one step a line. `from_json(to_json(s)) == s` for every valid scenario.
pub fn to_json(scenario: &Scenario) -> String {
    let mut parts = Vec::new();
    if !scenario.title.is_empty() {
        parts.push(format!("\"title\":{}", quote(&scenario.title)));
    }

    let settings: Vec<String> = names::entries(&scenario.settings)
        .into_iter()
        .map(|(name, value)| format!("{}:{}", quote(name), quote(&value)))
        .collect();
    if !settings.is_empty() {
        parts.push(format!("\"settings\":{{{}}}", settings.join(",")));
    }

    if let Some(start) = &scenario.start {
        parts.push(format!("\"start\":{}", print_start(start)));
    }

    let steps: Vec<String> = scenario.steps.iter().map(print_step).collect();
    parts.push(format!("\"steps\":[\n{}\n]", steps.join(",\n")));
    format!("{{{}}}", parts.join(",\n"))
}

fn print_start(start: &Start) -> String {
    let mut brokers = Vec::new();
    for replica in &start.replicas {
        let fields = print_form(&BROKER_LINE, &form_of_replica(replica));
        brokers.push(format!("{{{}}}", fields.join(",")));
    }

    let mut fields = print_form(&START, &form_of_start(start));
    fields.push(format!("\"brokers\":[{}]", brokers.join(",")));
    format!("{{{}}}", fields.join(","))
}

fn print_step(step: &Step) -> String {
    let (word, form) = form_of(&step.action);
    let mut fields = match step.when {
        When::At(time) => vec![format!("\"at\":{time}")],
        When::After(time) => vec![format!("\"after\":{time}")],
        When::Settled => Vec::new(),
    };
    fields.push(format!("\"do\":{}", quote(word)));
    if let Some(verb) = verbs::find(word) {
        fields.extend(print_form(verb, &form));
    }
    format!("{{{}}}", fields.join(","))
}

fn print_form(verb: &Verb, form: &Form) -> Vec<String> {
    let field = |(name, value): &(&'static str, Value)| {
        let kind = verb.params.iter().find(|p| p.name == *name).map(|p| p.kind);
        format!("{}:{}", quote(name), print_value(value, kind))
    };
    form.0.iter().map(field).collect()
}

fn print_value(value: &Value, kind: Option<Kind>) -> String {
    let pairs = |list: &[(u32, u64)]| {
        let list: Vec<String> = list.iter().map(|(a, b)| format!("[{a},{b}]")).collect();
        format!("[{}]", list.join(","))
    };
    match value {
        Value::Number(number) => number.to_string(),
        Value::Time(time) => time.to_string(),
        Value::Bool(value) => value.to_string(),
        Value::Word("none") if kind == Some(Kind::Leader) => "null".to_owned(),
        Value::Word(word) => quote(word),
        Value::Name(name) => quote(name),
        Value::Brokers(list) => {
            let list: Vec<String> = list.iter().map(ToString::to_string).collect();
            format!("[{}]", list.join(","))
        }
        Value::Node(crate::kafka::message::Node::Broker(broker)) => broker.to_string(),
        Value::Node(_) => quote(&value.print()),
        Value::Ranges(list) | Value::Starts(list) => pairs(list),
    }
}

fn quote(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}
