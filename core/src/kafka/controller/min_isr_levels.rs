//! Cluster-level and broker-level `min.insync.replicas` with ELR enabled (`kafka-rules.md` 5.7).
//! Simulations use the topic-level value, which takes precedence. The other two levels are modelled
//! because enabling ELR rewrites them.

use std::collections::BTreeMap;

use crate::kafka::error::KafkaError;
use crate::kafka::ids::BrokerId;

/// The level that a config is set at.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ConfigLevel {
    /// The cluster-wide dynamic default.
    Cluster,
    /// One broker's dynamic value.
    Broker(BrokerId),
}

/// `min.insync.replicas` at the cluster and broker levels.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MinIsrLevels {
    /// The `min.insync.replicas` in the active controller's properties file. Defaults to 1.
    pub controller_static: Option<u32>,
    /// The cluster-wide dynamic default for `min.insync.replicas`.
    pub cluster: Option<u32>,
    /// Each broker's dynamic `min.insync.replicas`, if set.
    pub brokers: BTreeMap<BrokerId, u32>,
    /// Whether ELR is on.
    pub elr_enabled: bool,
}

impl MinIsrLevels {
    /// Enables ELR. Sets a cluster-wide value and removes the per-broker ones, so that the
    /// controller and the brokers agree
    /// (`ConfigurationControlManager.maybeGenerateElrSafetyRecords`).
    pub fn enable_elr(&mut self) {
        let value = self.cluster.or(self.controller_static).unwrap_or(1);
        self.cluster = Some(value);
        self.brokers.clear();
        self.elr_enabled = true;
    }

    /// Sets `min.insync.replicas` at `level`, or removes it if `value` is `None`.
    ///
    /// # Errors
    ///
    /// With ELR on, INVALID_CONFIG for changing a broker's value or removing the cluster-wide one.
    pub fn alter(&mut self, level: ConfigLevel, value: Option<u32>) -> Result<(), KafkaError> {
        let forbidden = match level {
            ConfigLevel::Broker(_) => true,
            ConfigLevel::Cluster => value.is_none(),
        };
        if self.elr_enabled && forbidden {
            return Err(KafkaError::InvalidConfig);
        }
        match (level, value) {
            (ConfigLevel::Cluster, value) => self.cluster = value,
            (ConfigLevel::Broker(id), Some(value)) => {
                self.brokers.insert(id, value);
            }
            (ConfigLevel::Broker(id), None) => {
                self.brokers.remove(&id);
            }
        }
        Ok(())
    }
}
