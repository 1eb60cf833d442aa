//! Reads Amazon MSK clusters and configurations from Terraform and CloudFormation.

use super::{BROKER_ONLY_ROLES, Deployment};
use crate::entry::Scope;
use crate::parsed_input::MskResource;
use crate::read::release::{self, leading_version};
use crate::read::tree::Node;
use crate::software::{MSK, msk_defaults};

/// Starts a Terraform reference such as `aws_msk_configuration.main.arn`.
pub const MSK_CONFIGURATION_PREFIX: &str = "aws_msk_configuration.";

impl Deployment<'_> {
    pub(super) fn read_msk(&mut self, node: &Node) {
        let either = |terraform, cloud| node.get(terraform).or(node.get(cloud));
        let count = either("number_of_broker_nodes", "NumberOfBrokerNodes");
        if count.is_none() && !self.context.is_software(&MSK) {
            return;
        }
        let is_known = self.record_software(node).is_some();
        self.context.layer.section = self.parsed.new_section();
        let (at, section) = ((self.locate)(node), self.context.layer.section);
        let resource = |configuration: Option<&str>| MskResource {
            at,
            section,
            configuration: configuration.map(str::to_owned),
        };
        let version = either("kafka_version", "KafkaVersion");
        if count.is_none() && version.is_none() {
            let configuration = resource(Some(self.resource_name));
            self.parsed.msk_configurations.push(configuration);
            // Only clusters have a broker count or a version, so this is a configuration resource. Assume a cluster without
            // tiered storage, where MSK enables unclean election. `Inferred` lets a cluster in the input override that guess.
            for (name, value) in msk_defaults(0, false) {
                self.add_default(node, Scope::Inferred, name, value);
            }
            return;
        }
        self.add_pool(
            self.standalone_deployment_id(node),
            "",
            count,
            BROKER_ONLY_ROLES,
        );
        self.read_kafka_version(version);
        let text = version.and_then(Node::scalar).unwrap_or_default();
        let at = (self.locate)(version.unwrap_or(node));
        if text.ends_with(".kraft") {
            release::record_kraft_mode(at, self.parsed);
        } else if leading_version(text).starts_with(['1', '2', '3']) {
            release::record_zookeeper_mode(at, self.parsed);
        }
        if !is_known {
            return;
        }
        self.parsed
            .msk_clusters
            .push(resource(configuration_name(node)));

        let scalar = |node: Option<&Node>| node.and_then(Node::scalar).map(str::to_owned);
        let instance = either(
            "broker_node_group_info/instance_type",
            "BrokerNodeGroupInfo/InstanceType",
        );
        let is_tiered = scalar(either("storage_mode", "StorageMode")).as_deref() == Some("TIERED")
            || scalar(instance).is_some_and(|instance| instance.starts_with("express."));
        let zones = node.items("broker_node_group_info/client_subnets").len()
            + node.items("BrokerNodeGroupInfo/ClientSubnets").len();
        for (name, value) in msk_defaults(zones, is_tiered) {
            self.add_default(node, Scope::ServiceDefault, name, value);
        }
    }
}

/// The name of the configuration resource that an MSK cluster uses, or `None` if it uses none. The name is empty if the
/// reference cannot be resolved, as with a Terraform variable, data source or pinned revision.
fn configuration_name(cluster: &Node) -> Option<&str> {
    if let Some(info) = cluster.get("ConfigurationInfo") {
        let attribute = info.items("Arn/Fn::GetAtt").iter().chain(info.items("Arn"));
        let references = ["Arn", "Arn/Ref", "Arn/Fn::GetAtt"].map(|path| info.get(path));
        let mut nodes = references.into_iter().flatten().chain(attribute);
        return Some(
            nodes
                .find_map(Node::scalar)
                .unwrap_or_default()
                .trim_end_matches(".Arn"),
        );
    }
    let info = cluster.get("configuration_info");
    let info = info.or(cluster.get("dynamic/configuration_info/content"))?;
    let is_latest = info.text("revision").is_none_or(|it| it.contains('$'));
    let reference = info
        .text("arn")
        .and_then(|arn| arn.split_once(MSK_CONFIGURATION_PREFIX));
    let reference = reference.filter(|(before, _)| is_latest && !before.ends_with("data."));
    let name = reference.and_then(|(_, rest)| rest.split(['.', '[']).next());
    Some(name.unwrap_or_default())
}
