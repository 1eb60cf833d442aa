//! Serializes a run as JSON. `docs/run-json.md` describes the format, with a tested example.
//!
//! The model's types derive `Serialize`, so their field names and order are part of the format.

mod impact;
mod schema;
pub(crate) mod shape;
mod value;

use super::event_log::{MessageRecord, StepRecord};
use super::impact::Impact;
use super::judge;
use super::replay::StepComparison;
use super::run::Run;
use super::verdict::Verdict;
use crate::clients::Client;
use crate::kafka::event::Event;
use crate::kafka::ids::Millis;
use crate::kafka::settings::Settings;
use crate::scenario::Script;
use crate::scenario::names;
use crate::scenario::notices::{self, InvalidConfig, MissingFeature};
use crate::scenario::printer::{print, print_step};
use crate::scenario::trace::Trace;
use impact::ImpactJson;
use serde::{Serialize, Serializer};

pub use schema::{EVENTS, MESSAGES};

/// The name and version of the JSON format for runs.
pub const FORM: &str = "highwater-run/1";

#[derive(Serialize)]
struct RunJson<'a> {
    form: &'static str,
    title: &'a str,
    script: String,
    #[serde(serialize_with = "settings_by_name")]
    settings: &'a Settings,
    end: Millis,
    cut_off: bool,
    invalid_configs: Vec<InvalidConfig>,
    missing_features: Vec<MissingFeature>,
    steps: Vec<StepJson<'a>>,
    events: &'a [Event],
    messages: &'a [MessageRecord],
    verdict: Verdict,
    impact: ImpactJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    recording: Option<RecordingJson<'a>>,
}

#[derive(Serialize)]
struct StepJson<'a> {
    step: String,
    #[serde(flatten)]
    record: &'a StepRecord,
}

#[derive(Serialize)]
struct RecordingJson<'a> {
    id: &'a str,
    kafka: &'a str,
    recorded: u64,
    steps: &'a [StepComparison],
}

/// Serializes a run as one line of JSON.
pub fn to_json(run: &Run) -> String {
    text(&document(run))
}

/// The JSON object for a run of `script`, whose text keeps the settings that it names. Writing it
/// to a stream avoids holding a long run's text in memory.
pub fn script_run_document(script: &Script, run: &Run) -> impl Serialize {
    let client = script.client().unwrap_or(Client::Java);
    RunJson {
        script: script.print_expanded(),
        invalid_configs: notices::invalid_configs(&run.scenario, client),
        ..document(run)
    }
}

/// The JSON object for the replay of a real cluster's recording, with the differences between that
/// cluster and the model.
pub fn recording_document<'a>(
    run: &'a Run,
    trace: &'a Trace,
    comparisons: &'a [StepComparison],
) -> impl Serialize {
    RunJson {
        recording: Some(RecordingJson {
            id: &trace.id,
            kafka: &trace.kafka,
            recorded: trace.recorded,
            steps: comparisons,
        }),
        ..document(run)
    }
}

fn text(document: &impl Serialize) -> String {
    // Cannot fail: every map key is a string, and every flattened value is an object.
    serde_json::to_string(document).unwrap_or_default()
}

fn document(run: &Run) -> RunJson<'_> {
    let scenario = &run.scenario;
    let steps = scenario.steps.iter().zip(&run.steps);
    let verdict = judge::verdict(run);
    RunJson {
        form: FORM,
        title: scenario.public_title(),
        script: print(&scenario.with_public_title()),
        settings: &scenario.settings,
        end: run.end,
        cut_off: run.cut_off,
        invalid_configs: notices::invalid_configs(scenario, Client::Java),
        missing_features: notices::missing_features(scenario),
        steps: steps
            .map(|(step, record)| StepJson {
                step: print_step(step),
                record,
            })
            .collect(),
        events: &run.events,
        messages: &run.messages,
        impact: ImpactJson::new(&Impact::new(run, &verdict)),
        verdict,
        recording: None,
    }
}

fn settings_by_name<S: Serializer>(settings: &Settings, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(
        names::ALL
            .iter()
            .map(|setting| (setting.name, setting.get(settings))),
    )
}

#[cfg(test)]
mod tests {
    use crate::kafka::error::KafkaError;
    use crate::kafka::event::{EventKind, Incident, QueryAnswer, Stop};
    use crate::kafka::ids::{BrokerId, Offset};
    use crate::kafka::message::Body;
    use crate::sim::verdict::Unavailable;

    fn json(value: impl serde::Serialize) -> String {
        serde_json::to_string(&value).expect("the value serializes")
    }

    #[test]
    fn variants_keep_their_published_shape() {
        assert_eq!(
            json(EventKind::ControllerStopped),
            r#"{"kind":"ControllerStopped","fields":{}}"#
        );
        assert_eq!(
            json(Body::Disconnected),
            r#"{"kind":"Disconnected","fields":{}}"#
        );
        assert_eq!(
            json(EventKind::ElectionAnswered { result: Ok(()) }),
            r#"{"kind":"ElectionAnswered","fields":{"result":{"ok":null}}}"#
        );
        assert_eq!(
            json(QueryAnswer::Latest(Err(KafkaError::OffsetNotAvailable))),
            r#"{"Latest":{"result":{"error":"OFFSET_NOT_AVAILABLE"}}}"#
        );
        assert_eq!(
            json(Stop::PowerLoss(Offset(2))),
            r#"{"PowerLoss":{"keep":2}}"#
        );
        assert_eq!(
            json(Incident::LogStartMoved(Offset(3))),
            r#"{"LogStartMoved":{"to":3}}"#
        );
        assert_eq!(
            json(Unavailable::LeaderUnresponsive(BrokerId(1))),
            r#"{"LeaderUnresponsive":{"broker":1}}"#
        );
    }
}
