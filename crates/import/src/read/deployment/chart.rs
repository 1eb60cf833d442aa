//! Reads the `values.yaml` of Bitnami's and Confluent's Kafka Helm charts.

use highwater_core::kafka::release::Version;

use super::{BROKER_ONLY_ROLES, Deployment};
use crate::keys::{AUTO_CREATE_TOPICS, NEW_TOPIC_DEFAULT_KEYS};
use crate::parsed_input::NodeRoles;
use crate::problem::Problem;
use crate::read::identify::{bitnami_root_and_groups, is_set};
use crate::read::image::Image;
use crate::read::release::{self, leading_version};
use crate::read::tree::Node;
use crate::software::{BITNAMI_CHART_23, BITNAMI_CHART_24, BITNAMI_CHART_32, CP_HELM};

/// The Helm values that name an existing ConfigMap or Secret with the brokers' config file.
const EXTERNAL_CONFIG_KEYS: [&str; 2] = ["existingConfigmap", "existingSecretConfig"];
const EXTERNAL_ENV_KEYS: [&str; 2] = ["extraEnvVarsCM", "extraEnvVarsSecret"];
const DEFAULT_CONTROLLER_COUNT: usize = 3;
const DEFAULT_ZOOKEEPER_COUNT: usize = 1;

impl Deployment<'_> {
    pub(super) fn read_helm_values(&mut self, node: &Node) {
        let software = self.record_software(node);
        self.read_chart_pools(node);
        for group in bitnami_root_and_groups(node) {
            let enabled = group.get("persistence/enabled");
            self.warn_ephemeral_storage_at(
                enabled.filter(|enabled| enabled.scalar() == Some("false")),
            );
        }
        let Some(software) = software else { return };

        for group in bitnami_root_and_groups(node) {
            let switches = ["persistence", "persistence/enabled", "controllerOnly"];
            self.warn_unresolved(switches.iter().filter_map(|path| group.get(path)));
        }
        self.read_chart_group(node, 1);
        for (name, count) in [("controller", DEFAULT_CONTROLLER_COUNT), ("broker", 0)] {
            if let Some(group) = node.get(name) {
                self.read_chart_group(group, count);
            }
        }

        if let Some(tag) = node.get("image/tag") {
            let text = tag.scalar().unwrap_or_default();
            Image::Bitnami.read_tag(text, (self.locate)(tag), self.parsed);
        }
        self.read_kraft_or_zookeeper(node);
        if self.context.is_software(&BITNAMI_CHART_23) {
            self.read_chart_storage(node);
        }

        // From chart 24 on, extra environment variables no longer become settings.
        let variables: &[&str] = if self.context.is_software(&BITNAMI_CHART_23) {
            &EXTERNAL_ENV_KEYS
        } else {
            &[]
        };
        let file = EXTERNAL_CONFIG_KEYS
            .iter()
            .chain(variables)
            .find_map(|key| {
                bitnami_root_and_groups(node)
                    .find_map(|group| group.get(key).filter(|n| n.scalar().is_some_and(is_set)))
            });
        match file {
            Some(file) => self.warn_external_config_file(file),
            None => self.add_defaults(node, software),
        }
    }

    fn read_chart_pools(&mut self, node: &Node) {
        let has_groups = self.context.is_software(&BITNAMI_CHART_24)
            || self.context.is_software(&BITNAMI_CHART_32)
            || node.get("controller/replicaCount").is_some();
        if has_groups {
            self.read_node_groups(node);
            return;
        }

        let id = self.standalone_deployment_id(node);
        let count = node.get("brokers").or(node.get("replicaCount"));
        if count.is_none() && self.context.is_software(&BITNAMI_CHART_23) {
            self.add_pool_of_size(id, node, "", 1, BROKER_ONLY_ROLES);
        } else {
            self.add_pool(id, "", count, BROKER_ONLY_ROLES);
        }
    }

    fn read_kraft_or_zookeeper(&mut self, node: &Node) {
        let at = (self.locate)(node);
        let kraft = node.text("kraft/enabled");
        let runs_zookeeper = self.runs_bitnami_zookeeper(node);
        if runs_zookeeper {
            match node.get("zookeeper") {
                Some(values) => {
                    self.read_zookeeper_chart(values, "replicaCount", DEFAULT_ZOOKEEPER_COUNT);
                }
                None => self.add_ensemble(node, Ok(DEFAULT_ZOOKEEPER_COUNT), None),
            }
        }

        if self.context.is_software(&CP_HELM) || kraft == Some("false") || runs_zookeeper {
            release::record_zookeeper_mode(at, self.parsed);
        } else if kraft.is_some() || self.context.is_software(&BITNAMI_CHART_24) {
            release::record_kraft_mode(at, self.parsed);
        }
    }

    /// Whether Bitnami's chart deploys its ZooKeeper subchart. It did so by default up to chart 21,
    /// and chart 22 came with Kafka 3.4.
    fn runs_bitnami_zookeeper(&self, values: &Node) -> bool {
        if self.context.is_software(&CP_HELM) || self.context.is_software(&BITNAMI_CHART_32) {
            return false;
        }
        if let Some(enabled) = values.text("zookeeper/enabled") {
            return enabled != "false";
        }

        let release = values.text("image/tag").map(leading_version);
        let is_old = release
            .and_then(Version::of_release)
            .is_some_and(|it| it < Version::V3_4);
        let is_implied = match values.text("kraft/enabled") {
            Some(kraft) => kraft == "false",
            None => is_old || values.has_any(&["zookeeper"]),
        };
        is_implied && self.context.is_software(&BITNAMI_CHART_23)
    }

    /// Reads the `controller` and `broker` node groups of Bitnami's Helm chart, version 24 and
    /// later. The default is three controllers that are also brokers, and no other brokers.
    fn read_node_groups(&mut self, node: &Node) {
        let roles = NodeRoles {
            is_broker: node.text("controller/controllerOnly") != Some("true"),
            is_controller: true,
        };
        let controllers = node.get("controller/replicaCount");
        let brokers = node.get("broker/replicaCount");

        let id = self.standalone_deployment_id(node);
        match controllers {
            Some(_) => self.add_pool(id.clone(), "controller", controllers, roles),
            None => self.add_pool_of_size(
                id.clone(),
                node,
                "controller",
                DEFAULT_CONTROLLER_COUNT,
                roles,
            ),
        }
        match brokers {
            Some(_) => self.add_pool(id, "broker", brokers, BROKER_ONLY_ROLES),
            None => self.add_pool_of_size(id, node, "broker", 0, BROKER_ONLY_ROLES),
        }

        // A group without nodes omits nothing.
        let has_controllers = controllers.and_then(Node::scalar) != Some("0");
        let has_brokers = brokers.and_then(Node::scalar).is_some_and(|n| n != "0");
        let controllers_omit =
            |name| has_controllers && is_omitted_by(node, "controller", "broker", name);
        let brokers_omit = |name| has_brokers && is_omitted_by(node, "broker", "controller", name);

        // The nodes that omit a setting use Kafka's default, which is 1 for each of these.
        for name in NEW_TOPIC_DEFAULT_KEYS {
            if (controllers_omit(name) || brokers_omit(name)) && self.identified.is_some() {
                if controllers_omit(name) {
                    self.warn(node, Problem::ControllerOmits(name.to_owned()));
                }
                self.parsed
                    .add_kafka_default((self.locate)(node), name, "1");
            }
        }

        // Kafka's default turns it on, and any node with the broker role can then create a topic.
        self.parsed.auto_creation.is_on |= brokers_omit(AUTO_CREATE_TOPICS)
            || (roles.is_broker && controllers_omit(AUTO_CREATE_TOPICS));
    }
}

/// Whether the nodes of `group` lack a setting that those of `other` have. With
/// `min.insync.replicas=2` under `broker` alone, the `controller` nodes lack it.
fn is_omitted_by(values: &Node, group: &str, other: &str, name: &str) -> bool {
    let is_set_in = |group| values.get(group).is_some_and(|it| it.has_setting(name));
    // A setting outside both groups reaches all nodes, unless it is for a provisioned topic.
    let is_shared = values.entries().iter().any(|(key, value)| {
        ![group, other, "provisioning"].contains(&&**key) && value.has_setting(name)
    });
    is_set_in(other) && !is_set_in(group) && !is_shared
}
