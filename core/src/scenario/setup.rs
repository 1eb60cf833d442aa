//! A script's settings, including the two that [`Settings`] cannot hold: the voters and the client library.

mod named;

use super::error::{Expected, SettingError};
use super::names;
use super::placement::{Placement, Voters, read_voters};
use crate::clients::Client;
use crate::kafka::settings::Settings;
use named::{Entries, canonical_names};

/// Errors in a list of settings, each with the index of its `(name, value)` pair.
pub(super) type SettingErrors = Vec<(usize, SettingError)>;

/// The simulator's [`Settings`], with the nodes' placement, the client library and explicit `rule.` overrides.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ScriptSetup {
    pub settings: Settings,
    pub placement: Placement,
    pub client: Option<Client>,
    /// The `rule.` settings that were given explicitly. They are applied again after a change of release.
    rules: Entries,
    /// The settings that the script names, other than `voters`. [`ScriptSetup::read`] turns them into `settings`.
    named: Entries,
}

impl Default for ScriptSetup {
    fn default() -> ScriptSetup {
        let settings = Settings::default();
        ScriptSetup {
            placement: Placement::new(&settings, Voters::default()),
            settings,
            client: None,
            rules: Vec::new(),
            named: Vec::new(),
        }
    }
}

impl ScriptSetup {
    /// Creates a setup from bare settings. The values that differ from the defaults count as named.
    pub fn new(settings: Settings, client: Option<Client>) -> ScriptSetup {
        let mut setup = ScriptSetup {
            placement: Placement::new(&settings, Voters::default()),
            settings,
            client,
            ..ScriptSetup::default()
        };
        setup.infer_named(|_| false);
        setup
    }

    /// Applies settings as [`names::set_all`] does, including `voters`. A named value that equals its old default moves
    /// with the default.
    pub fn set_all(&mut self, pairs: &[(&str, &str)]) -> Result<(), SettingErrors> {
        self.apply(pairs)?;
        let mut named = canonical_names(pairs);
        let is_unchanged = |(name, value): &&(&str, String)| {
            names::get(&self.settings, name).as_ref() == Some(value)
        };
        named.extend(self.named.iter().filter(is_unchanged).map(|entry| entry.0));
        self.infer_named(|name| named.contains(&name));
        Ok(())
    }

    /// Sets the values, but not `named`. Valid pairs are applied even if others are invalid.
    fn apply(&mut self, pairs: &[(&str, &str)]) -> Result<(), SettingErrors> {
        let canonical = |name| names::find(name).map(|setting| setting.name);
        let is_given = |name| pairs.iter().any(|pair| canonical(pair.0) == Some(name));
        let mut rules = self.rules.clone();
        rules.retain(|(name, _)| !is_given(name));
        let (of_voters, places): (Vec<usize>, Vec<usize>) =
            (0..pairs.len()).partition(|place| names::is_voters_setting(pairs[*place].0));

        let mut plain = Vec::from_iter(places.iter().map(|place| pairs[*place]));
        if is_given("kafka.version") {
            plain.extend(rules.iter().map(|(name, value)| (*name, value.as_str())));
        }
        let failed = names::set_all(&mut self.settings, &plain)
            .err()
            .unwrap_or_default();
        let mut errors: SettingErrors = failed
            .into_iter()
            .filter_map(|(index, error)| Some((*places.get(index)?, error)))
            .collect();

        let mut voters = self.placement.voters.clone();
        for (count, &place) in of_voters.iter().enumerate() {
            let (name, value) = pairs[place];
            match read_voters(value) {
                _ if count > 0 => errors.push((place, SettingError::new(name, Expected::Once))),
                Ok(read) => voters = read,
                Err(error) => errors.push((place, error)),
            }
        }
        self.placement = Placement::new(&self.settings, voters);
        if let (true, Err(error)) = (errors.is_empty(), self.placement.check_voters_exist()) {
            let place = of_voters.first().copied();
            errors.push((place.unwrap_or_else(|| blamed_pair_index(pairs)), error));
        }

        for &(name, value) in pairs {
            if names::is_client_library_setting(name) {
                self.client = Client::from_id(value).or(self.client);
            } else if let Some(rule) = canonical(name).filter(|name| name.starts_with("rule.")) {
                rules.push((rule, value.to_owned()));
            }
        }
        self.rules = rules;
        errors.sort_by_key(|error| error.0);
        if errors.is_empty() {
            Ok(())
        } else {
            Err(errors)
        }
    }
}

/// Chooses which `(name, value)` pair to report when a change of settings removes a broker or zone that the script
/// uses. Returns the pair's index.
pub(super) fn blamed_pair_index(pairs: &[(&str, &str)]) -> usize {
    let position = |wanted| {
        let canonical = |name| names::find(name).map_or(name, |setting| setting.name);
        pairs.iter().position(|pair| canonical(pair.0) == wanted)
    };
    [
        "broker.rack",
        "brokers",
        "replicas",
        "replication.factor",
        names::VOTERS,
    ]
    .into_iter()
    .find_map(position)
    .unwrap_or(0)
}
