//! Parts of a document that deploy brokers: containers, operators' resources, Helm values and
//! managed clusters.
//!
//! Risks such as ephemeral storage are reported for any software. Defaults are applied only for
//! identified software.

mod chart;
mod msk;
mod storage;
mod zookeeper;

use super::config_file::{self, ConfigFile};
use super::context::Context;
use super::identify::{is_kafka_helm_values, is_set, is_version_1_service};
use super::release::{self, leading_version};
use super::tree::Node;
use super::{compose, container, overrides, strimzi, uncertain_config};
use crate::entry::{Layer, Scope};
use crate::keys::{MIN_ISR, NEW_TOPIC_DEFAULT_KEYS, VERSION};
use crate::location::Location;
use crate::parsed_input::{
    DeploymentId, NodeRoles, ParsedInput, Pool, PooledCluster, ReplaceableFields, is_expression,
};
use crate::problem::{Problem, UncertainConfig};
use crate::software::{
    CONFLUENT_OPERATOR, CP_HELM, CUSTOM_CONFIG_CONTAINER, KAFKA, PASS_THROUGH_RESOURCE, STRIMZI,
    Software, TOOLS, confluent_operator_defaults,
};
pub use msk::MSK_CONFIGURATION_PREFIX;

const BROKER_ONLY_ROLES: NodeRoles = NodeRoles {
    is_broker: true,
    is_controller: false,
};

/// Reads the facts about a deployment from one map of a document.
pub struct Deployment<'a> {
    pub locate: &'a dyn Fn(&Node) -> Location,
    pub context: &'a mut Context,
    pub parsed: &'a mut ParsedInput,
    /// The recognized software, set only if this map is the root of its config, such as a whole
    /// Strimzi `Kafka` resource.
    pub identified: Option<&'static Software>,
    /// The map's Terraform or CloudFormation name: `main` in
    /// `resource "aws_msk_configuration" "main"`.
    pub resource_name: &'a str,
}

impl Deployment<'_> {
    /// Reads a map's broker count, storage, release and defaults, and updates the context for its
    /// children.
    pub fn read(&mut self, node: &Node) {
        if node.has_any(&["image", "environment", "env", "kind"]) {
            self.context.layer.section = self.parsed.new_section();
        }
        if self.context.is_software(&TOOLS) {
            return;
        }

        let image = container::broker_image(node);
        if let Some((image, tag, source)) = image {
            image.read_tag(tag, (self.locate)(source), self.parsed);
        }

        // A known Kubernetes resource or Helm chart manages its own images and sidecars, so they
        // are not read as separate deployments.
        let has_enclosing_software =
            !self.context.is_software(&KAFKA) && !self.context.is_software(&PASS_THROUGH_RESOURCE);
        if self.identified.is_none() && self.context.software.is_some() && has_enclosing_software {
            return;
        }

        match node.text("kind") {
            Some("Kafka") => self.read_kafka_resource(node),
            Some("KafkaNodePool") => self.read_node_pool(node),
            Some("KRaftController") => self.read_kraft_controller(node),
            Some("Zookeeper") if is_confluent_resource(node) => {
                release::record_zookeeper_mode((self.locate)(node), self.parsed);
                self.read_zookeeper_resource(node);
            }
            Some("StatefulSet" | "Deployment") => self.read_kubernetes_workload(node),
            Some("DaemonSet" | "ReplicaSet" | "Pod") => {
                if let Some(pod) = node.get("spec/template/spec").or(node.get("spec")) {
                    self.read_workload_storage(node, pod);
                }
            }
            _ => {}
        }
        self.read_compose_file(node);
        self.read_cp_zookeeper(node);
        if is_kafka_helm_values(node) || self.context.is_software(&CP_HELM) {
            self.read_helm_values(node);
        } else if image.is_some() || container::seems_to_run_broker(node) {
            self.read_container(node);
        }
        self.read_msk(node);
    }

    /// Records the input format and the software of a map that configures Kafka nodes. Returns the
    /// software if it is known.
    fn record_software(&mut self, node: &Node) -> Option<&'static Software> {
        self.parsed.formats.insert(self.context.format);
        let software = if self.context.is_software(&PASS_THROUGH_RESOURCE) {
            None
        } else {
            self.identified
        };
        match software {
            Some(software) => self.parsed.add_software(software),
            None => self.parsed.add_unknown_software((self.locate)(node)),
        }
        software
    }

    /// Makes the current section fall back to the software's defaults, and to Kafka's own if the
    /// software keeps them.
    fn add_defaults(&mut self, node: &Node, software: &Software) {
        let section = self.context.layer.section;
        if software.has_kafka_defaults {
            self.parsed.broker_sections.insert(section);
            self.context.broker_section = Some(section);
        }
        for (name, value) in software.defaults {
            self.add_default(node, Scope::SoftwareDefault, name, value);
        }
    }

    fn add_default(&mut self, node: &Node, scope: Scope, name: &'static str, value: &str) {
        let layer = Layer::new(scope, self.context.layer.section);
        self.parsed
            .add_setting(self.context.format, (self.locate)(node), layer, name, value);
    }

    /// Reads a broker's container. The image's defaults apply only if no file may replace them.
    fn read_container(&mut self, node: &Node) {
        let name = node.get("image").unwrap_or(node);
        let software = self.record_software(name);
        let Some((software, (image, ..))) = software.zip(container::broker_image(node)) else {
            return;
        };
        self.parsed.has_known_image = true;
        let has_own_config = self.context.is_software(&CUSTOM_CONFIG_CONTAINER);
        if !has_own_config {
            self.context.log_variables = image.log_layout().variables;
        }

        if let Some(file) = node.get("env_file").or(node.get("envFrom")) {
            self.warn_external_config_file(file);
        }
        match config_file::find(node, &self.parsed.empty_volumes) {
            Some(ConfigFile::Read(mount)) => self.expect_config_file(mount),
            Some(ConfigFile::Undecided(part)) => {
                self.expect_config_file(part);
                self.warn_uncertain(part, UncertainConfig::UndecidedConfigFile);
            }
            _ if has_own_config => self.expect_config_file(name),
            _ if node.has_any(&["env_file", "envFrom"]) => {}
            Some(ConfigFile::Ignored(mount)) => {
                self.parsed
                    .ignored_config
                    .get_or_insert((self.locate)(mount));
                self.configure_by_variables(name, software);
            }
            None if node.has_any(&["environment", "env"]) => {
                self.configure_by_variables(name, software)
            }
            None if node.has_value(&["command", "entrypoint"]) => {}
            None => self.add_defaults(name, software),
        }
    }

    fn expect_config_file(&mut self, node: &Node) {
        self.parsed
            .mounted_config
            .get_or_insert((self.locate)(node));
    }

    /// Records a container that has only its variables and the defaults of its `image`.
    fn configure_by_variables(&mut self, image: &Node, software: &Software) {
        let section = self.context.layer.section;
        self.parsed.containers.insert(section, (self.locate)(image));
        self.add_defaults(image, software);
    }

    /// Warns about a config file that is not in the input. The warning names min ISR as one setting
    /// that the file may set.
    fn warn_external_config_file(&mut self, node: &Node) {
        self.warn(node, Problem::Unresolved(MIN_ISR.to_owned()));
    }

    /// Reads a `Kafka` custom resource of Strimzi or Confluent for Kubernetes.
    fn read_kafka_resource(&mut self, node: &Node) {
        if let Some(software) = self.record_software(node) {
            self.add_defaults(node, software);
        }
        let brokers = node.text("spec/replicas").and_then(|n| n.parse().ok());
        if self.context.is_software(&CONFLUENT_OPERATOR)
            && let Some(brokers) = brokers
        {
            for (name, value) in confluent_operator_defaults(brokers) {
                self.add_default(node, Scope::ServiceDefault, name, value);
            }
        }

        if let Some(kafka) = node.get("spec/kafka") {
            self.read_strimzi_versions(kafka);
            self.context.strimzi_timeouts = strimzi::timeout_usage(node);
        }

        let zookeeper = node
            .get("spec/zookeeper")
            .or(node.get("spec/dependencies/zookeeper"));
        let kraft = node
            .get("spec/kafka")
            .or(node.get("spec/dependencies/kRaftController"));
        if let Some(zookeeper) = zookeeper {
            release::record_zookeeper_mode((self.locate)(zookeeper), self.parsed);
        } else if let Some(kraft) = kraft {
            release::record_kraft_mode((self.locate)(kraft), self.parsed);
        }

        if let Some(zookeeper) = zookeeper
            && strimzi::uses_zookeeper(node)
        {
            self.read_strimzi_zookeeper(zookeeper);
        }

        let uses_node_pools = strimzi::uses_node_pools(node);
        if !uses_node_pools {
            self.read_replicas_and_storage(node);
        }
        if self.context.is_software(&STRIMZI)
            && (uses_node_pools || node.get("spec/kafka/replicas").is_none())
        {
            let cluster = PooledCluster {
                at: (self.locate)(node),
                namespace: namespace(node),
                name: node.text("metadata/name").unwrap_or_default().to_owned(),
                has_zookeeper: strimzi::uses_zookeeper(node),
            };
            self.parsed.pooled_clusters.push(cluster);
        }
    }

    /// Reads the fields of a `Kafka` resource that Strimzi's node pools replace.
    fn read_replicas_and_storage(&mut self, node: &Node) {
        let id = self.standalone_deployment_id(node);
        let count = node
            .get("spec/kafka/replicas")
            .or(node.get("spec/replicas"));
        let ephemeral = ephemeral_volume(node.get("spec/kafka/storage"));
        self.add_pool(id.clone(), "", count, BROKER_ONLY_ROLES);
        self.warn_ephemeral_storage_at(ephemeral);
        self.warn_unresolved(storage_types(node.get("spec/kafka/storage")));

        if strimzi::may_use_node_pools(node) {
            let fields = ReplaceableFields {
                deployment: id,
                ephemeral_storage: ephemeral.map(self.locate),
                replaced_by: DeploymentId::NodePools(namespace(node), self.name(node)),
            };
            self.parsed.replaceable_fields.push(fields);
        }
    }

    fn read_strimzi_versions(&mut self, kafka: &Node) {
        self.read_kafka_version(kafka.get("version"));
        self.parsed.upgrade_leaves_elr_off = true;

        if let Some(node) = kafka.get("metadataVersion")
            && let Some(version) = node.scalar()
        {
            let at = (self.locate)(node);
            release::read_finalized_metadata_version(leading_version(version), at, self.parsed);
        }
    }

    /// Reads Confluent's `KRaftController` resource.
    fn read_kraft_controller(&mut self, node: &Node) {
        self.record_software(node);
        let at = (self.locate)(node);
        let roles = NodeRoles {
            is_broker: false,
            is_controller: true,
        };
        self.add_pool(
            self.standalone_deployment_id(node),
            "",
            node.get("spec/replicas"),
            roles,
        );

        let omitted = NEW_TOPIC_DEFAULT_KEYS
            .into_iter()
            .filter(|name| !node.has_setting(name));
        self.parsed
            .controller_omissions
            .extend(omitted.map(|name| (name, at)));
    }

    fn read_node_pool(&mut self, node: &Node) {
        self.record_software(node);

        let has_role = |name| {
            node.items("spec/roles")
                .iter()
                .any(|role| role.scalar() == Some(name))
        };
        let roles = NodeRoles {
            is_broker: has_role("broker"),
            is_controller: has_role("controller"),
        };
        self.parsed.quorum.has_combined_nodes |= roles.is_broker && roles.is_controller;

        let label = node
            .get("metadata/labels")
            .and_then(|labels| labels.child("strimzi.io/cluster"));
        let cluster = label.and_then(Node::scalar).unwrap_or_default();
        let id = DeploymentId::NodePools(namespace(node), cluster.to_owned());
        self.add_pool(id, &self.name(node), node.get("spec/replicas"), roles);
        self.warn_ephemeral_storage_at(ephemeral_volume(node.get("spec/storage")));
        self.warn_unresolved(storage_types(node.get("spec/storage")));
        self.warn_unresolved(
            node.items("spec/roles")
                .iter()
                .chain(node.get("spec/roles")),
        );
    }

    fn read_kubernetes_workload(&mut self, node: &Node) {
        let Some(pod) = node.get("spec/template/spec") else {
            return;
        };
        self.read_zookeeper_workload(node, pod);
        if !pod
            .items("containers")
            .iter()
            .any(|item| container::broker_image(item).is_some())
        {
            let at = (self.locate)(pod);
            self.parsed.unknown_workload.get_or_insert(at);
            if node.text("kind") == Some("StatefulSet") {
                self.parsed.unknown_stateful_set.get_or_insert(at);
            }
            return;
        }

        if let Some(status) = uncertain_config::unready_status(node) {
            self.warn_uncertain(status, UncertainConfig::NotReady);
        }

        self.warn_unresolved(node.get("spec/volumeClaimTemplates"));
        self.read_workload_storage(node, pod);

        if node.text("kind") == Some("StatefulSet") {
            let id = DeploymentId::StatefulSets(namespace(node));
            match node.get("spec/replicas") {
                None => self.add_pool_of_size(id, node, &self.name(node), 1, BROKER_ONLY_ROLES),
                count => self.add_pool(id, &self.name(node), count, BROKER_ONLY_ROLES),
            }
        }
    }

    fn read_compose_file(&mut self, file: &Node) {
        let is_root = self.resource_name.is_empty();
        let services = match file.get("services") {
            Some(services) => services,
            None if is_root
                && file
                    .entries()
                    .iter()
                    .any(|(_, it)| is_version_1_service(it)) =>
            {
                file
            }
            None => return,
        };

        overrides::read(services, self.locate, self.parsed);
        let id = DeploymentId::Compose((self.locate)(file));
        self.parsed.empty_volumes = compose::empty_volumes(file, services);
        for (name, service) in services.entries() {
            let image = container::broker_image(service);
            if image.is_some()
                && let Some(variable) = compose::unresolved_identity(service)
            {
                self.warn_uncertain(variable, UncertainConfig::UnresolvedNodes);
            }
            if image.is_some() || compose::node_id(service).is_some() {
                // Even the output of `docker compose config` can list a service that does not start.
                if let Some(profile) = service.items("profiles").first() {
                    self.warn_uncertain(profile, UncertainConfig::OptionalService);
                }
                self.warn_unresolved(compose::replicas(service));
            }
            if let Some(count) = compose::broker_count(service, image.is_some()) {
                self.add_pool_of_size(id.clone(), service, name, count, BROKER_ONLY_ROLES);
            }
        }

        self.read_compose_storage(file, services);
        self.read_compose_zookeeper(file, services);
        if let Some(id) = compose::conflicting_node_id(services) {
            self.warn_uncertain(id, UncertainConfig::ConflictingNodeId);
        }
    }

    fn read_kafka_version(&mut self, node: Option<&Node>) {
        if let Some(node) = node
            && let Some(version) = node.scalar()
        {
            let at = (self.locate)(node);
            let version = leading_version(version);
            self.parsed
                .add_implied_setting(at, Scope::Static, VERSION, version);
        }
    }

    fn warn(&mut self, node: &Node, problem: Problem) {
        self.parsed.warn((self.locate)(node), problem);
    }

    fn warn_uncertain(&mut self, node: &Node, kind: UncertainConfig) {
        self.parsed.add_uncertain_config((self.locate)(node), kind);
    }

    /// Warns about the first variable among `values`, which decide the nodes or their storage.
    fn warn_unresolved<'n>(&mut self, values: impl IntoIterator<Item = &'n Node>) {
        if let Some(variable) = values
            .into_iter()
            .find(|it| it.scalar().is_some_and(is_expression))
        {
            self.warn_uncertain(variable, UncertainConfig::UnresolvedNodes);
        }
    }

    fn standalone_deployment_id(&self, node: &Node) -> DeploymentId {
        DeploymentId::Single((self.locate)(node))
    }

    /// A Kubernetes resource's name. An unnamed resource uses its section number, so that the name
    /// is unique.
    fn name(&self, node: &Node) -> String {
        node.text("metadata/name")
            .map_or_else(|| self.context.layer.section.to_string(), str::to_owned)
    }

    /// Adds a pool if `count` is a literal number, and warns about any other value. `name` may be
    /// empty for a deployment's only pool.
    fn add_pool(&mut self, id: DeploymentId, name: &str, count: Option<&Node>, roles: NodeRoles) {
        let Some(node) = count else { return };
        if let Some(count) = node.scalar().and_then(|text| text.parse().ok()) {
            self.add_pool_of_size(id, node, name, count, roles);
        } else if self.context.software.is_some() && node.scalar().is_none_or(is_set) {
            self.parsed.uncounted_deployments.insert(id);
            self.warn_uncertain(node, UncertainConfig::UnresolvedNodes);
        }
    }

    fn add_pool_of_size(
        &mut self,
        id: DeploymentId,
        node: &Node,
        name: &str,
        count: usize,
        roles: NodeRoles,
    ) {
        let at = (self.locate)(node);
        self.parsed.add_pool(id, name, Pool { at, count, roles });
    }

    fn warn_ephemeral_storage_at(&mut self, node: Option<&Node>) {
        if let Some(node) = node {
            self.warn(node, Problem::EphemeralStorage);
        }
    }
}

fn is_confluent_resource(resource: &Node) -> bool {
    let api = resource.text("apiVersion");
    api.is_some_and(|api| api.starts_with("platform.confluent.io/"))
}

fn namespace(resource: &Node) -> String {
    resource
        .text("metadata/namespace")
        .unwrap_or_default()
        .to_owned()
}

/// The `type` of the first ephemeral volume in Strimzi's `storage`.
fn ephemeral_volume(storage: Option<&Node>) -> Option<&Node> {
    storage_types(storage).find(|kind| kind.scalar() == Some("ephemeral"))
}

/// The `type` of Strimzi's `storage` and of each of its volumes. A part without one, such as a
/// variable in place of a whole volume, is returned itself.
fn storage_types(storage: Option<&Node>) -> impl Iterator<Item = &Node> {
    storage
        .into_iter()
        .flat_map(|it| {
            it.items("volumes")
                .iter()
                .chain(it.get("volumes"))
                .chain([it])
        })
        .map(|part| part.get("type").unwrap_or(part))
}
