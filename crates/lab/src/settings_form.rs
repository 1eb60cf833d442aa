//! The headings of the settings form, and the values that it offers for each setting.

use highwater_core::kafka::release::Release;
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{Expected, names};
use highwater_i18n::Key;

use crate::toggle::Toggle;

/// The form's headings, each with the name prefixes of its settings. A setting goes under the first
/// heading that matches, and the last heading matches every name.
const GROUPS: [(Key, &[&str]); 7] = [
    (
        Key::GroupTopic,
        &[
            "kafka.version",
            "defaults",
            "replication.factor",
            "replicas",
            "brokers",
            "broker.rack",
            names::VOTERS,
        ],
    ),
    (
        Key::GroupProducer,
        &[
            "enable.idempotence",
            "retries",
            "retry.",
            "request.",
            "delivery.",
            "max.in.flight",
            "producer.",
            "transaction",
        ],
    ),
    (Key::GroupReplication, &["replica.", "isr."]),
    (
        Key::GroupConsumer,
        &[
            "isolation.",
            "fetch.",
            "consumer.",
            "auto.offset",
            "client.rack",
        ],
    ),
    (
        Key::GroupController,
        &["broker.", "unclean.", "auto.leader", "leader."],
    ),
    (Key::GroupRules, &["rule."]),
    (Key::GroupSimulation, &[""]),
];

/// Groups the settings by heading, leaving out the four main settings that are always on screen.
pub fn groups() -> Vec<(Key, Vec<&'static str>)> {
    let all = names::ALL.iter().map(|setting| setting.name);
    let mut rest: Vec<_> = all
        .filter(|name| Toggle::from_name(name).is_none())
        .chain([names::VOTERS])
        .collect();

    GROUPS
        .into_iter()
        .map(|(title, prefixes)| {
            let members = rest.extract_if(.., |name| {
                prefixes.iter().any(|prefix| name.starts_with(prefix))
            });
            (title, members.collect())
        })
        .collect()
}

/// The values to offer for a setting, including its current value. Empty if the setting takes free
/// text.
pub fn choices(name: &str, settings: &Settings) -> Vec<String> {
    let mut choices: Vec<String> = match names::find(name).map(|setting| setting.expected()) {
        Some(Expected::OneOf(words)) => words.iter().map(ToString::to_string).collect(),
        Some(Expected::Words(words)) => words.iter().map(ToString::to_string).collect(),
        Some(Expected::KafkaVersion) => Release::all().rev().map(|line| line.to_string()).collect(),
        Some(Expected::BrokerOr(word)) => std::iter::once(word.to_owned())
            .chain(settings.brokers.iter().map(ToString::to_string))
            .collect(),
        _ => return Vec::new(),
    };

    if let Some(current) = names::get(settings, name)
        && !choices.contains(&current)
    {
        choices.push(current);
    }
    choices
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_setting_is_offered_with_valid_choices() {
        let offered: Vec<_> = groups().into_iter().flat_map(|(_, names)| names).collect();
        assert_eq!(offered.len() + Toggle::ALL.len(), names::ALL.len() + 1);
        for name in offered {
            for choice in choices(name, &Settings::default()) {
                assert_eq!(
                    names::set(&mut Settings::default(), name, &choice),
                    Ok(()),
                    "{name}={choice}"
                );
            }
        }
    }
}
