//! The parameters of the checker page's URL.

use highwater_core::check::{Bounds, Budget, Fault, NoBudget, Property, Question};
use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{Expected, Script, SettingError, Voter, names, time};
use highwater_summary::trial::{InvalidSetting, SettingsChange};
use serde::{Deserialize, Serialize};

use crate::ids::format_ids;

/// The parameters of a custom search, with their defaults. All other parameters are settings.
const SEARCH_PARAMETERS: [(&str, &str); 4] = [
    ("faults", "power_loss=1,fence=1"),
    ("records", "2"),
    ("epochs", "3"),
    ("property", "AckedDurable"),
];

/// A parameter with an unknown name or an invalid value.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{name}: {error}")]
pub struct InvalidParameter {
    pub name: String,
    pub error: SettingError,
}

/// A list of name-value pairs. A name is a setting, as scripts spell it, or `faults`, `records`, `epochs` or `property`.
/// Values are not validated until they are used.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Query(Vec<(String, String)>);

impl<N: AsRef<str>, V: AsRef<str>> FromIterator<(N, V)> for Query {
    fn from_iter<I: IntoIterator<Item = (N, V)>>(pairs: I) -> Query {
        let mut query = Query::default();
        for (name, value) in pairs {
            query.set(name.as_ref(), value.as_ref());
        }
        query
    }
}

impl Query {
    /// The parameters, with aliases resolved.
    pub fn pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0
            .iter()
            .map(|(name, value)| (name.as_str(), value.as_str()))
    }

    /// The parameters that are settings: all except `faults`, `records`, `epochs` and `property`.
    pub fn setting_pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        self.pairs()
            .filter(|(name, _)| SEARCH_PARAMETERS.iter().all(|(other, _)| other != name))
    }

    /// Whether any parameter of a custom search is given.
    pub fn is_custom(&self) -> bool {
        self.setting_pairs().count() < self.0.len()
    }

    pub fn set(&mut self, name: &str, value: &str) {
        // Store the longest duration instead, because 0 means "no timeout" only under this librdkafka alias.
        if (name, value) == ("message.timeout.ms", "0") {
            return self.set(name, &time::LONGEST.to_string());
        }
        let name = names::find(name).map_or(name, |setting| setting.name);
        match name {
            "replication.factor" => self.remove("replicas"),
            "replicas" => self.remove("replication.factor"),
            _ => {}
        }
        match self.0.iter_mut().find(|(other, _)| other == name) {
            Some((_, old)) => *old = value.to_owned(),
            None => self.0.push((name.to_owned(), value.to_owned())),
        }
    }

    /// Returns a copy with each parameter of `change` set. Setting `replicas` removes `replication.factor`, and vice versa.
    pub fn with(&self, change: &Query) -> Query {
        self.pairs().chain(change.pairs()).collect()
    }

    /// Whether the query sets `name`. Defaults do not count, and aliases are not resolved.
    pub fn has(&self, name: &str) -> bool {
        self.pairs().any(|(other, _)| other == name)
    }

    /// Removes the parameter `name`, if it is set, so that its default applies. Aliases are not resolved.
    pub fn remove(&mut self, name: &str) {
        self.0.retain(|(other, _)| other != name);
    }

    /// The value of a parameter or its default, as a form shows it.
    pub fn value(&self, name: &str) -> String {
        self.resolve()
            .0
            .get(name)
            .unwrap_or_else(|| self.raw_value(name).to_owned())
    }

    /// How often a fault may happen: a number or `unbounded`.
    pub fn fault(&self, fault: Fault) -> String {
        let times = self.faults().unwrap_or_default().budget(fault);
        times.map_or_else(|| "unbounded".to_owned(), |times| times.to_string())
    }

    /// Changes how often one fault may happen.
    pub fn set_fault(&mut self, fault: Fault, times: &str) {
        let items = Fault::ALL.into_iter().filter_map(|kind| {
            let times = if kind == fault {
                times.to_owned()
            } else {
                self.fault(kind)
            };
            (times != "0").then(|| format!("{}={times}", kind.name()))
        });
        self.set("faults", &Vec::from_iter(items).join(","));
    }

    /// The settings, starting from the lab's defaults.
    pub fn settings(&self) -> Result<Settings, InvalidParameter> {
        Ok(self.cluster()?.settings().clone())
    }

    /// Returns the cluster that the query describes (settings, voters and client library), as a script without steps.
    pub fn cluster(&self) -> Result<Script, InvalidParameter> {
        let (cluster, error) = self.resolve();
        error.map_or(Ok(cluster), Err)
    }

    /// The checker's input for a custom search: the settings, faults, bounds and property.
    pub fn question(&self) -> Result<Question, InvalidParameter> {
        let name = self.raw_value("property");
        let known = || Expected::Words(Property::ALL.map(Property::name).into());
        let property =
            Property::from_name(name).ok_or_else(|| invalid("property", name, known()))?;
        Ok(Question {
            faults: self.faults()?,
            bounds: Bounds {
                records: self.parse_bound("records", Bounds::MOST_RECORDS)?,
                epochs: self.parse_bound("epochs", Bounds::MOST_EPOCHS)?,
            },
            properties: [property].into_iter().collect(),
            ..Question::of(self.settings()?)
        })
    }

    /// Like [`Query::cluster`], but skips invalid settings and returns the first one's error along with the cluster.
    pub(crate) fn resolve(&self) -> (Script, Option<InvalidParameter>) {
        let (cluster, error) = self.cluster_from_valid_settings();
        match error
            .as_ref()
            .and_then(|_| self.cluster_with_implied_brokers())
        {
            Some(cluster) => (cluster, None),
            None => (cluster, error),
        }
    }

    /// Builds the cluster after adding any broker that appears only in `voters` or `broker.rack`, such as broker 3 in
    /// `rf=2 voters=1,2,3`. An explicit `brokers` is never extended. Returns `None` if the cluster is still invalid, or if
    /// the ids have a gap, which is probably a mistake.
    fn cluster_with_implied_brokers(&self) -> Option<Script> {
        let with_count = |count| {
            let brokers = Vec::from_iter((1..).map(BrokerId).take(count));
            let pair = Query::from_iter([("brokers", format_ids(&brokers))]);
            let (cluster, error) = pair.with(self).cluster_from_valid_settings();
            let is_named = |broker: &BrokerId| {
                let placement = cluster.placement();
                cluster.settings().replicas.contains(broker)
                    || placement.voters().contains(&Voter::Broker(*broker))
                    || placement.zone_of(*broker).is_some()
            };
            (error.is_none() && brokers.iter().all(is_named)).then_some(cluster)
        };
        (2..=names::MAX_BROKERS).find_map(with_count)
    }

    fn cluster_from_valid_settings(&self) -> (Script, Option<InvalidParameter>) {
        let mut change: SettingsChange = self.setting_pairs().collect();
        let (cluster, invalid) = change.apply_valid(&Script::default());
        let first = invalid.into_iter().next();
        (
            cluster,
            first.map(|InvalidSetting { name, error, .. }| InvalidParameter { name, error }),
        )
    }

    fn raw_value(&self, name: &str) -> &str {
        self.pairs()
            .chain(SEARCH_PARAMETERS)
            .find(|(other, _)| *other == name)
            .map_or("", |(_, value)| value)
    }

    fn faults(&self) -> Result<Budget, InvalidParameter> {
        Budget::read(self.raw_value("faults")).map_err(|error| match error {
            NoBudget::Kind(kind) => {
                let known = Fault::ALL.map(Fault::name).into();
                invalid("faults", &kind, Expected::Words(known))
            }
            NoBudget::Times(_, times) => out_of_range_error("faults", &times, 0, Budget::MOST),
        })
    }

    fn parse_bound(&self, name: &str, max: u8) -> Result<u8, InvalidParameter> {
        let value = self.raw_value(name);
        let number = value.parse().ok().filter(|n| (1..=max).contains(n));
        number.ok_or_else(|| out_of_range_error(name, value, 1, max))
    }
}

fn out_of_range_error(name: &str, found: &str, min: u64, max: u8) -> InvalidParameter {
    let max = max.into();
    invalid(name, found, Expected::Number { min, max })
}

fn invalid(name: &str, found: &str, expected: Expected) -> InvalidParameter {
    InvalidParameter {
        name: name.to_owned(),
        error: SettingError::new(found, expected),
    }
}
