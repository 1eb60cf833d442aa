//! Parts of a document that deploy brokers: containers, operators' resources, Helm values and managed clusters.

use super::compose;
use super::context::Context;
use super::image::Image;
use super::release::{self, leading_version};
use super::tree::Node;
use crate::entry::Scope;
use crate::keys::{MIN_ISR, VERSION};
use crate::location::Location;
use crate::problem::Problem;
use crate::reading::{DeploymentId, Pool, Reading};

/// Keys that only the values of a Kafka chart have.
const CHART_KEYS: [&str; 5] = [
    "configurationOverrides",
    "overrideConfiguration",
    "defaultReplicationFactor",
    "offsetsTopicReplicationFactor",
    "kraft",
];

struct Roles {
    is_broker: bool,
    is_controller: bool,
}

const BROKER: Roles = Roles {
    is_broker: true,
    is_controller: false,
};

pub struct Deployment<'a> {
    pub locate: &'a dyn Fn(&Node) -> Location,
    pub context: &'a mut Context,
    pub reading: &'a mut Reading,
}

impl Deployment<'_> {
    /// Reads what a map says about the brokers, and updates the context for its children.
    pub fn read(&mut self, node: &Node) {
        if node.has_any(&["image", "environment", "env", "kind"]) {
            self.context.layer.section = self.reading.new_section();
            self.context.image = None;
        }
        match node.text("kind") {
            Some("Kafka") => self.kafka_resource(node),
            Some("KafkaNodePool") => self.node_pool(node),
            Some("StatefulSet" | "Deployment") => self.workload(node),
            _ => {}
        }
        self.compose_file(node);
        let image = broker_image(node);
        if let Some((image, tag, source)) = image {
            image.read_tag(tag, (self.locate)(source), self.reading);
            self.context.image = Some(image);
            if let Some(file) = node.get("env_file").or(node.get("envFrom")) {
                self.reading.formats.insert(self.context.format);
                return self
                    .reading
                    .warn((self.locate)(file), Problem::Unresolved(MIN_ISR.to_owned()));
            }
            if node.has_any(&["environment", "env"]) {
                self.reading
                    .containers
                    .insert(self.context.layer.section, (self.locate)(source));
            }
        }
        // Confluent's charts for other components have the same keys, and its operator names an `application`.
        let has_node_groups = node.get("controller/replicaCount").is_some()
            && node.has_any(&["extraConfig", "broker", "provisioning"]);
        let is_chart =
            (has_node_groups || node.has_any(&CHART_KEYS)) && node.text("image").is_none();
        if is_chart || (image.is_some() && node.get("image/application").is_none()) {
            self.configures_broker();
            self.chart(node);
        }
        self.managed_cluster(node);
    }

    /// Strimzi's or Confluent's `Kafka`.
    fn kafka_resource(&mut self, node: &Node) {
        self.reading.formats.insert(self.context.format);
        // Confluent's operator generates settings of its own, so Kafka's defaults cannot be assumed.
        if !node
            .text("apiVersion")
            .is_some_and(|api| api.contains("confluent"))
        {
            self.configures_broker();
        }
        self.release(node.get("spec/kafka/version"));
        if let Some(zookeeper) = node
            .get("spec/zookeeper")
            .or(node.get("spec/dependencies/zookeeper"))
        {
            release::uses_zookeeper((self.locate)(zookeeper), self.reading);
        }
        let annotations = node.get("metadata/annotations");
        if !annotations.is_some_and(|annotations| annotations.has_any(&["strimzi.io/node-pools"])) {
            let count = node
                .get("spec/kafka/replicas")
                .or(node.get("spec/replicas"));
            self.add_pool(self.single(node), "", count, BROKER);
            self.storage(node.get("spec/kafka/storage"));
        }
    }

    fn node_pool(&mut self, node: &Node) {
        self.reading.formats.insert(self.context.format);
        let has_role = |name| {
            node.items("spec/roles")
                .iter()
                .any(|role| role.scalar() == Some(name))
        };
        let roles = Roles {
            is_broker: has_role("broker"),
            is_controller: has_role("controller"),
        };
        self.reading.combined_nodes |= roles.is_broker && roles.is_controller;
        let labels = node
            .get("metadata/labels")
            .map(Node::entries)
            .unwrap_or_default();
        let cluster = labels
            .iter()
            .find(|(key, _)| &**key == "strimzi.io/cluster");
        let cluster = cluster
            .and_then(|(_, name)| name.scalar())
            .unwrap_or_default();
        let id = DeploymentId::NodePools(namespace(node), cluster.to_owned());
        self.add_pool(id, &self.name(node), node.get("spec/replicas"), roles);
        self.storage(node.get("spec/storage"));
    }

    fn storage(&mut self, storage: Option<&Node>) {
        let volumes = storage
            .into_iter()
            .flat_map(|storage| storage.items("volumes").iter().chain([storage]));
        let mut types = volumes.filter_map(|volume| volume.get("type"));
        self.ephemeral(types.find(|kind| kind.scalar() == Some("ephemeral")));
    }

    fn workload(&mut self, node: &Node) {
        let Some(pod) = node.get("spec/template/spec") else {
            return;
        };
        if !pod
            .items("containers")
            .iter()
            .any(|container| broker_image(container).is_some())
        {
            return;
        }
        let volumes = || pod.items("volumes").iter();
        let persists = node.get("spec/volumeClaimTemplates").is_some()
            || volumes().any(|volume| volume.has_any(&["persistentVolumeClaim", "hostPath"]));
        self.ephemeral(
            volumes()
                .find_map(|volume| volume.get("emptyDir"))
                .filter(|_| !persists),
        );
        if node.text("kind") == Some("StatefulSet") {
            let id = DeploymentId::StatefulSets(namespace(node));
            self.add_pool(id, &self.name(node), node.get("spec/replicas"), BROKER);
        }
    }

    fn compose_file(&mut self, file: &Node) {
        let id = DeploymentId::Compose((self.locate)(file));
        for (name, service) in file.get("services").map(Node::entries).unwrap_or_default() {
            let image = broker_image(service).map(|(image, ..)| image);
            if let Some(image) = image {
                self.ephemeral(compose::data_on_tmpfs(file, service, image));
            }
            if let Some(count) = compose::broker_count(service, image.is_some()) {
                let pool = Pool {
                    at: (self.locate)(service),
                    count,
                    is_broker: true,
                    is_controller: false,
                };
                self.reading.add_pool(id.clone(), name, pool);
            }
        }
    }

    /// The values of Bitnami's and Confluent's charts.
    fn chart(&mut self, node: &Node) {
        let count = node.get("brokers").or(node.get("replicaCount"));
        self.add_pool(self.single(node), "", count, BROKER);
        if let Some(count) = node.get("controller/replicaCount") {
            let roles = Roles {
                is_broker: node.text("controller/controllerOnly") != Some("true"),
                is_controller: true,
            };
            self.add_pool(self.single(node), "controller", Some(count), roles);
            self.add_pool(
                self.single(node),
                "broker",
                node.get("broker/replicaCount"),
                BROKER,
            );
        }
        for path in [
            "persistence/enabled",
            "controller/persistence/enabled",
            "broker/persistence/enabled",
        ] {
            self.ephemeral(
                node.get(path)
                    .filter(|enabled| enabled.scalar() == Some("false")),
            );
        }
    }

    /// Amazon MSK. Its defaults are not Kafka's, so the settings that it omits stay unknown.
    fn managed_cluster(&mut self, node: &Node) {
        if let Some(count) = node
            .get("number_of_broker_nodes")
            .or(node.get("NumberOfBrokerNodes"))
        {
            self.reading.formats.insert(self.context.format);
            self.add_pool(self.single(node), "", Some(count), BROKER);
            self.release(node.get("kafka_version").or(node.get("KafkaVersion")));
        }
        for (_, cluster) in node
            .get("aws_msk_cluster")
            .map(Node::entries)
            .unwrap_or_default()
        {
            self.release(cluster.get("kafka_version"));
        }
    }

    fn configures_broker(&mut self) {
        self.reading.formats.insert(self.context.format);
        self.reading
            .broker_sections
            .insert(self.context.layer.section);
    }

    fn release(&mut self, node: Option<&Node>) {
        if let Some((node, version)) = node.zip(node.and_then(Node::scalar)) {
            self.reading.add_hint(
                (self.locate)(node),
                Scope::Static,
                VERSION,
                leading_version(version),
            );
        }
    }

    fn single(&self, node: &Node) -> DeploymentId {
        DeploymentId::Single((self.locate)(node))
    }

    /// A resource's name. One without a name differs from all others.
    fn name(&self, node: &Node) -> String {
        node.text("metadata/name")
            .map_or_else(|| self.context.layer.section.to_string(), str::to_owned)
    }

    fn add_pool(&mut self, id: DeploymentId, name: &str, count: Option<&Node>, roles: Roles) {
        if let Some((node, count)) = count.zip(count.and_then(|node| node.scalar()?.parse().ok())) {
            let pool = Pool {
                at: (self.locate)(node),
                count,
                is_broker: roles.is_broker,
                is_controller: roles.is_controller,
            };
            self.reading.add_pool(id, name, pool);
        }
    }

    fn ephemeral(&mut self, node: Option<&Node>) {
        if let Some(node) = node {
            self.reading
                .warn((self.locate)(node), Problem::EphemeralStorage);
        }
    }
}

fn namespace(resource: &Node) -> String {
    resource
        .text("metadata/namespace")
        .unwrap_or_default()
        .to_owned()
}

/// The image that a container or chart runs as a broker, its tag, and the node that has the tag.
fn broker_image(node: &Node) -> Option<(Image, &str, &Node)> {
    let image = node.get("image")?;
    let name = image
        .get("repository")
        .or(image.get("application"))
        .unwrap_or(image);
    let (kind, inline_tag) = Image::parse(name.scalar()?)?;
    let tag = image.get("tag").or(node.get("imageTag"));
    (!runs_tool(node)).then(|| {
        (
            kind,
            tag.and_then(Node::scalar).unwrap_or(inline_tag),
            tag.unwrap_or(name),
        )
    })
}

/// Whether a container only uses the image's tools, for example to create topics.
fn runs_tool(node: &Node) -> bool {
    let texts = |key| {
        let items = node
            .items(key)
            .iter()
            .filter_map(|item| item.scalar().or(item.text("name")));
        let keys = node
            .get(key)
            .map(Node::entries)
            .unwrap_or_default()
            .iter()
            .map(|(key, _)| &**key);
        items.chain(keys).chain(node.text(key))
    };
    let mut commands = ["command", "entrypoint", "args"]
        .into_iter()
        .flat_map(texts);
    let mut variables = ["environment", "env"].into_iter().flat_map(texts);
    commands.any(|command| {
        [
            "kafka-topics",
            "kafka-console",
            "kafka-configs",
            "perf-test",
            "sleep",
            "tail ",
        ]
        .iter()
        .any(|tool| command.contains(tool))
    }) && !variables.any(|variable| variable.contains("LISTENERS"))
}
