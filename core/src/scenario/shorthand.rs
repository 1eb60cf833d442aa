//! Syntax that stands for several steps: `repeat N`, a list of brokers, and `restart`.

use super::check::MAX_STEPS;
use super::error::{Counted, Expected, ScriptError};
use super::form::Kind;
use super::lexer::{Mark, Token};
use super::lists::{read_brokers, read_number};
use super::names::MAX_BROKERS;
use super::value::{Action, Scenario};
use super::verbs::Verb;
use crate::kafka::ids::BrokerId;

pub(super) const STEP_LIMIT: Expected = Expected::AtMost {
    what: Counted::Steps,
    max: MAX_STEPS as u64,
};

/// Reads the count after `repeat`. It saturates, so that any huge count is reported as exceeding the step limit.
pub(super) fn repeat_count(text: &str, mark: Mark) -> Result<usize, ScriptError> {
    let digits = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    if !digits || read_number(text) == Some(0) {
        let max = MAX_STEPS as u64;
        return Err(mark.error(text, Expected::Number { min: 1, max }));
    }
    Ok(text.parse().unwrap_or(usize::MAX))
}

/// Expands a step that lists several brokers, such as `kill 1,2`, into one set of arguments per broker.
pub(super) fn per_broker<'a>(
    verb: &Verb,
    arguments: &[Token<'a>],
) -> Result<Vec<Vec<Token<'a>>>, ScriptError> {
    let takes_broker = verb.params.first().is_some_and(|p| p.kind == Kind::Broker);
    let Some((list, rest)) = arguments.split_first().filter(|(first, _)| {
        takes_broker && first.key.is_none_or(|key| key == "broker") && first.value.contains(',')
    }) else {
        return Ok(vec![arguments.to_vec()]);
    };
    let brokers = read_brokers(&list.value).ok_or_else(|| {
        let (min, max) = (1, MAX_BROKERS);
        list.value_mark
            .error(&list.value, Expected::BrokerList { min, max })
    })?;
    let arguments_for = |broker: BrokerId| {
        let first = Token {
            value: broker.to_string().into(),
            ..list.clone()
        };
        [&[first], rest].concat()
    };
    Ok(brokers.into_iter().map(arguments_for).collect())
}

/// Whether broker `id` is down after the scenario's initial state and the steps parsed so far.
pub(super) fn leaves_down(scenario: &Scenario, id: BrokerId) -> bool {
    let by_steps = scenario
        .steps
        .iter()
        .rev()
        .find_map(|step| match step.action {
            Action::Stop(broker)
            | Action::Kill(broker)
            | Action::Wipe(broker)
            | Action::PowerLoss { broker, .. } => (broker == id).then_some(true),
            Action::Start { broker, .. } => (broker == id).then_some(false),
            _ => None,
        });
    by_steps.unwrap_or_else(|| {
        let mut replicas = scenario.start.iter().flat_map(|start| &start.replicas);
        replicas.any(|replica| replica.broker == id && replica.down)
    })
}
