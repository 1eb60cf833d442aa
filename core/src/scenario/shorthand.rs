//! Shorthand for several steps: `repeat N`, a list of brokers or zones, and `restart`.

use super::check::MAX_STEPS;
use super::error::{Expected, ScriptError, SettingError};
use super::form::Kind;
use super::lexer::{Mark, Token};
use super::lists::{read_broker, read_brokers, read_number};
use super::names::MAX_BROKERS;
use super::placement::{Placement, ZONE_PREFIX};
use super::value::{Action, Scenario};
use super::verbs::Verb;
use crate::kafka::ids::BrokerId;

/// Reads the count after `repeat`. It saturates, so that any huge count is reported as exceeding
/// the step limit.
pub(super) fn repeat_count(text: &str, mark: Mark) -> Result<usize, ScriptError> {
    let digits = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    if !digits || read_number(text) == Some(0) {
        let max = MAX_STEPS as u64;
        return Err(mark.error(text, Expected::Number { min: 1, max }));
    }
    Ok(text.parse().unwrap_or(usize::MAX))
}

/// One item of a list such as `1,zone:b`.
pub(super) struct BrokerListItem<'a> {
    pub zone: Option<&'a str>,
    pub brokers: Vec<BrokerId>,
}

/// Reads the first argument of a step such as `kill 1,2` or `kill zone:a`. Returns `None` if it is
/// not such a list, or if the verb's first parameter is not a single broker.
pub(super) fn read_broker_list<'a>(
    verb: &Verb,
    first: &'a Token<'_>,
    placement: &Placement,
) -> Result<Option<Vec<BrokerListItem<'a>>>, ScriptError> {
    let takes_broker = verb.params.first().is_some_and(|p| p.kind == Kind::Broker);
    let is_list = first.value.contains(',') || first.value.starts_with(ZONE_PREFIX);
    if !takes_broker || !is_list || first.key.is_some_and(|key| key != "broker") {
        return Ok(None);
    }

    let all = placement
        .expand_zones(&first.value)
        .map_err(|error| error_at_list_item(first, error))?;
    if read_brokers(&all).is_none() {
        let (min, max) = (1, MAX_BROKERS);
        return Err(first
            .value_mark
            .error(&first.value, Expected::BrokerList { min, max }));
    }

    let item = |text: &'a str| {
        let zone = text.strip_prefix(ZONE_PREFIX);
        let brokers = match zone {
            Some(zone) => placement.brokers_in(zone),
            None => read_broker(text).into_iter().collect(),
        };
        BrokerListItem { zone, brokers }
    };
    Ok(Some(first.value.split(',').map(item).collect()))
}

/// Expands zones in arguments that take a broker list: `await-isr zone:a` becomes `await-isr 1,2`
/// if zone a holds 1 and 2.
pub(super) fn expand_zones_in_lists<'a>(
    verb: &Verb,
    arguments: &[Token<'a>],
    placement: &Placement,
) -> Result<Vec<Token<'a>>, ScriptError> {
    let expand_zones = |token: &Token<'a>| {
        let param = match token.key {
            Some(key) => verb.params.iter().find(|param| param.name == key),
            None => verb.params.first(),
        };
        let mut token = token.clone();
        if param.is_some_and(|param| param.kind == Kind::Brokers)
            && token.value.contains(ZONE_PREFIX)
        {
            let brokers = placement.expand_zones(&token.value);
            token.value = brokers
                .map_err(|error| error_at_list_item(&token, error))?
                .into();
        }
        Ok(token)
    };
    arguments.iter().map(expand_zones).collect()
}

fn error_at_list_item(list: &Token<'_>, error: SettingError) -> ScriptError {
    let mark = list.value_mark.narrow_to_item(&list.value, &error.found);
    mark.setting_error(error)
}

/// Whether broker `id` is down after the scenario's initial state and the steps parsed so far.
pub(super) fn leaves_down(scenario: &Scenario, id: BrokerId) -> bool {
    // The last step that stops or starts the broker decides.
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
