//! Reads Amazon MSK clusters and configurations from Terraform and CloudFormation.

use super::{BROKER_ONLY_ROLES, Deployment};
use crate::entry::Scope;
use crate::parsed_input::MskResource;
use crate::problem::UncertainConfig;
use crate::read::release::{self, leading_version};
use crate::read::tree::Node;
use crate::software::{MSK, msk_defaults};

/// Starts a Terraform reference such as `aws_msk_configuration.main.arn`.
pub const MSK_CONFIGURATION_PREFIX: &str = "aws_msk_configuration.";

/// A configuration resource does not say how many zones its cluster spans.
const UNKNOWN_ZONE_COUNT: usize = 0;

impl Deployment<'_> {
    /// Reads a map that defines an MSK cluster or configuration. Ignores any other map.
    pub(super) fn read_msk(&mut self, node: &Node) {
        let is_serverless = |it: &&Node| it.text("Type") == Some("AWS::MSK::ServerlessCluster");
        let serverless = node.child("aws_msk_serverless_cluster");
        if let Some(cluster) = serverless.or(Some(node).filter(is_serverless)) {
            self.warn_uncertain(cluster, UncertainConfig::MskServerless);
        }

        let count = property(node, "number_of_broker_nodes", "NumberOfBrokerNodes");
        if count.is_none() && !self.context.is_software(&MSK) {
            return;
        }

        let is_known = self.record_software(node).is_some();
        self.context.layer.section = self.parsed.new_section();

        // Only clusters have a broker count or a version.
        let version = property(node, "kafka_version", "KafkaVersion");
        if count.is_none() && version.is_none() {
            self.add_msk_configuration(node);
            return;
        }

        let id = self.standalone_deployment_id(node);
        self.add_pool(id, "", count, BROKER_ONLY_ROLES);
        self.read_kafka_version(version);
        if let Some(version) = version {
            self.read_msk_controller_mode(version);
        }
        if is_known {
            self.add_msk_cluster(node);
        }
    }

    fn add_msk_configuration(&mut self, node: &Node) {
        let configuration = self.msk_resource(node, Some(self.resource_name));
        self.parsed.msk_configurations.push(configuration);

        // Assume a cluster without tiered storage, where MSK enables unclean election. `Inferred`
        // lets a cluster in the input override that guess.
        for (name, value) in msk_defaults(UNKNOWN_ZONE_COUNT, false) {
            self.add_default(node, Scope::Inferred, name, value);
        }
    }

    fn add_msk_cluster(&mut self, node: &Node) {
        let cluster = self.msk_resource(node, configuration_name(node));
        self.parsed.msk_clusters.push(cluster);

        // Each subnet stands for one availability zone.
        let zones = node.items("broker_node_group_info/client_subnets").len()
            + node.items("BrokerNodeGroupInfo/ClientSubnets").len();
        for (name, value) in msk_defaults(zones, is_tiered_or_express(node)) {
            self.add_default(node, Scope::ServiceDefault, name, value);
        }
    }

    /// Before Kafka 4, MSK uses ZooKeeper unless the version ends in `.kraft`.
    fn read_msk_controller_mode(&mut self, version: &Node) {
        let text = version.scalar().unwrap_or_default();
        let at = (self.locate)(version);
        if text.ends_with(".kraft") {
            release::record_kraft_mode(at, self.parsed);
        } else if leading_version(text).starts_with(['1', '2', '3']) {
            release::record_zookeeper_mode(at, self.parsed);
        }
    }

    fn msk_resource(&self, node: &Node, configuration: Option<&str>) -> MskResource {
        MskResource {
            at: (self.locate)(node),
            section: self.context.layer.section,
            configuration: configuration.map(str::to_owned),
        }
    }
}

/// A resource's property, under its path in either Terraform or CloudFormation.
fn property<'a>(node: &'a Node, terraform: &str, cloud_formation: &str) -> Option<&'a Node> {
    node.get(terraform).or(node.get(cloud_formation))
}

fn is_tiered_or_express(cluster: &Node) -> bool {
    let storage = property(cluster, "storage_mode", "StorageMode");
    let instance = property(
        cluster,
        "broker_node_group_info/instance_type",
        "BrokerNodeGroupInfo/InstanceType",
    );

    storage.and_then(Node::scalar) == Some("TIERED")
        || instance
            .and_then(Node::scalar)
            .is_some_and(|instance| instance.starts_with("express."))
}

/// The name of the configuration resource that an MSK cluster uses, or `None` if it uses none. The
/// name is empty if the reference cannot be resolved, as with a Terraform variable, data source or
/// pinned revision.
fn configuration_name(cluster: &Node) -> Option<&str> {
    if let Some(info) = cluster.get("ConfigurationInfo") {
        return Some(cloud_formation_reference(info).unwrap_or_default());
    }

    let info = cluster
        .get("configuration_info")
        .or(cluster.get("dynamic/configuration_info/content"))?;
    Some(terraform_reference(info).unwrap_or_default())
}

/// The `Name` in `Ref: Name`, `Fn::GetAtt: Name.Arn`, `Fn::GetAtt: [Name, Arn]` or a short form.
fn cloud_formation_reference(info: &Node) -> Option<&str> {
    let scalars = ["Arn", "Arn/Ref", "Arn/Fn::GetAtt"]
        .into_iter()
        .filter_map(|path| info.get(path));
    let list_items = info.items("Arn/Fn::GetAtt").iter().chain(info.items("Arn"));

    let reference = scalars.chain(list_items).find_map(Node::scalar)?;
    Some(reference.trim_end_matches(".Arn"))
}

/// The `main` in `arn = aws_msk_configuration.main.arn`.
fn terraform_reference(info: &Node) -> Option<&str> {
    let (before, rest) = info.text("arn")?.split_once(MSK_CONFIGURATION_PREFIX)?;

    // A literal revision may be older than the configuration in the input.
    let is_pinned = info.text("revision").is_some_and(|it| !it.contains('$'));
    if is_pinned || before.ends_with("data.") {
        return None;
    }
    rest.split(['.', '[']).next()
}
