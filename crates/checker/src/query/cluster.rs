//! Builds the cluster that [`SettingOverrides`] describe.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{Script, Voter, names};
use highwater_summary::setting_names::BROKERS;
use highwater_summary::trial::InvalidSetting;

use super::{InvalidParameter, SettingOverrides};
use crate::ids::format_ids;

impl SettingOverrides {
    /// The settings, starting from the lab's defaults.
    pub fn settings(&self) -> Result<Settings, InvalidParameter> {
        Ok(self.cluster()?.settings().clone())
    }

    /// Returns the cluster that the query describes (settings, voters and client library), as a
    /// script without steps.
    pub fn cluster(&self) -> Result<Script, InvalidParameter> {
        let (cluster, error) = self.resolve();
        error.map_or(Ok(cluster), Err)
    }

    /// Like [`SettingOverrides::cluster`], but skips invalid settings and returns the first one's
    /// error along with the cluster.
    pub(crate) fn resolve(&self) -> (Script, Option<InvalidParameter>) {
        let (cluster, error) = self.cluster_from_valid_settings();
        if error.is_some()
            && let Some(extended) = self.cluster_with_implied_brokers()
        {
            return (extended, None);
        }
        (cluster, error)
    }

    /// Builds the cluster after adding any broker that appears only in `voters` or `broker.rack`,
    /// such as broker 3 in `rf=2 voters=1,2,3`. An explicit `brokers` is never extended. Returns
    /// `None` if the cluster is still invalid, or if the ids have a gap, which is probably a
    /// mistake.
    fn cluster_with_implied_brokers(&self) -> Option<Script> {
        (2..=names::MAX_BROKERS).find_map(|count| self.cluster_with_broker_count(count))
    }

    /// The cluster with brokers 1 to `count`, if it is valid and a setting names each of them.
    fn cluster_with_broker_count(&self, count: usize) -> Option<Script> {
        let brokers: Vec<_> = (1..).map(BrokerId).take(count).collect();
        let implied = SettingOverrides::from_iter([(BROKERS, format_ids(&brokers))]);
        let (cluster, error) = implied.with(self).cluster_from_valid_settings();

        let is_named = |broker: &BrokerId| {
            let placement = cluster.placement();
            cluster.settings().replicas.contains(broker)
                || placement.voters().contains(&Voter::Broker(*broker))
                || placement.zone_of(*broker).is_some()
        };
        (error.is_none() && brokers.iter().all(is_named)).then_some(cluster)
    }

    fn cluster_from_valid_settings(&self) -> (Script, Option<InvalidParameter>) {
        let (cluster, invalid) = self.settings_change().apply_valid(&Script::default());
        let first = invalid.into_iter().next();
        (
            cluster,
            first.map(|InvalidSetting { name, error, .. }| InvalidParameter { name, error }),
        )
    }
}
