//! Reads the ZooKeeper nodes of Compose files, operators' resources, Helm values and workloads.

use std::collections::BTreeSet;
use std::rc::Rc;

use super::{Deployment, ephemeral_volume, namespace, storage_types};
use crate::location::Location;
use crate::parsed_input::{DeploymentId, resolve_placeholder};
use crate::problem::{Problem, UncertainConfig};
use crate::quorum::MIN_VOTERS;
use crate::read::compose;
use crate::read::tree::Node;
use crate::read::zookeeper_image::{self, ServerList};
use crate::storage::{self, Container};
use crate::zookeeper::ZooKeeperNodes;

/// Each ensemble of a Compose file is matched against each service. Only this many are read.
const MAX_ENSEMBLES: usize = 100;

/// The default size of the ensemble in Confluent's chart.
const CP_HELM_SERVERS: usize = 3;

/// A Compose service, with its name.
type Service = (Rc<str>, Node);

impl Deployment<'_> {
    pub(super) fn read_strimzi_zookeeper(&mut self, zookeeper: &Node) {
        let storage = zookeeper.get("storage");
        self.warn_unresolved(storage_types(storage));
        if let Some(replicas) = zookeeper.get("replicas") {
            self.add_ensemble(replicas, count(replicas), ephemeral_volume(storage));
        }
    }

    /// Reads the `Zookeeper` resource of Confluent's operator.
    pub(super) fn read_zookeeper_resource(&mut self, resource: &Node) {
        if let Some(replicas) = resource.get("spec/replicas") {
            self.add_ensemble(replicas, count(replicas), None);
        }
    }

    /// Reads the values of Confluent's `cp-zookeeper` chart, if they are among those of `parent`.
    pub(super) fn read_cp_zookeeper(&mut self, parent: &Node) {
        if let Some(values) = parent.get("cp-zookeeper")
            && values.text("enabled") != Some("false")
        {
            self.read_zookeeper_chart(values, "servers", CP_HELM_SERVERS);
        }
    }

    /// Reads a subchart's `values`, whose key `count_key` overrides the `default` number of nodes.
    pub(super) fn read_zookeeper_chart(&mut self, values: &Node, count_key: &str, default: usize) {
        let switches = ["enabled", "persistence", "persistence/enabled"];
        self.warn_unresolved(switches.iter().filter_map(|path| values.get(path)));
        self.read_chart_group(values, default);

        let persistence = values.get("persistence/enabled");
        let off = persistence.filter(|it| it.scalar() == Some("false"));
        match values.get(count_key) {
            Some(node) => self.add_ensemble(node, count(node), off),
            None => self.add_ensemble(values, Ok(default), off),
        }
    }

    /// Reads a StatefulSet or a Deployment, as a rendered chart has them.
    pub(super) fn read_zookeeper_workload(&mut self, workload: &Node, pod: &Node) {
        let mut containers = pod.items("containers").iter();
        let Some(node) = containers.find(|it| zookeeper_image::is_named(it)) else {
            return;
        };

        let logs = zookeeper_image::logs(node, self.locate);
        let mut problems = storage_problems(&[self.workload_container(workload, pod, node, logs)]);
        let replicas = workload.get("spec/replicas");
        let mut count = replicas.map_or(Ok(1), count);

        let list = zookeeper_image::servers(node);
        match list.voters {
            Ok(voters @ ..MIN_VOTERS) => {
                problems.push(self.short_list_problem(&list, voters, count != Ok(1)))
            }
            Ok(_) => {}
            Err(kind) => count = count.and(Err(kind)),
        }

        let nodes = ZooKeeperNodes {
            at: (self.locate)(replicas.unwrap_or(node)),
            count,
            problems,
        };
        let id = DeploymentId::StatefulSets(namespace(workload));
        self.add_zookeeper_nodes(id, self.name(workload), nodes);
    }

    /// Reads one ensemble for each address that the brokers connect to.
    pub(super) fn read_compose_zookeeper(&mut self, file: &Node, services: &Node) {
        let services = services.entries();
        let mut addresses: BTreeSet<_> = services
            .iter()
            .filter_map(|(_, service)| compose::kafka_env_value(service, "ZOOKEEPER_CONNECT"))
            .collect();
        if addresses.is_empty() {
            // The brokers or their configs may be in another file.
            addresses.insert("");
        }

        for address in addresses.into_iter().take(MAX_ENSEMBLES) {
            let servers = resolve_placeholder("", address).split(',');
            let servers: BTreeSet<_> = servers.map(str::trim).collect();
            let hosts = servers.iter().filter_map(|it| it.split([':', '/']).next());
            let mut hosts: BTreeSet<_> = hosts.collect();

            // The brokers may know only some of the nodes, which then name the others.
            let mut members = services_at(services, &hosts);
            let lists = members.iter().map(|(_, it)| zookeeper_image::servers(it));
            hosts.extend(lists.flat_map(|list| list.hosts).collect::<Vec<_>>());
            members = services_at(services, &hosts);

            // A count, an address or an alias names no service, so any of the others may be a node.
            let lists = members.iter().map(|(_, it)| zookeeper_image::servers(it));
            let voters = lists.filter_map(|list| list.voters.ok()).max();
            if members.len() < voters.unwrap_or(1) {
                let is_zookeeper = |(_, it): &&Service| zookeeper_image::is_named(it);
                hosts.extend(services.iter().filter(is_zookeeper).map(|it| &*it.0));
                members = services_at(services, &hosts);
            }
            self.add_compose_ensemble(file, &members, servers.len());
        }
    }

    /// `addresses` is the number of servers that the brokers know. The shortest of the members'
    /// lists is the ensemble's size, because some of its nodes may run on other hosts.
    fn add_compose_ensemble(&mut self, file: &Node, members: &[&Service], addresses: usize) {
        let lists = members.iter().map(|(_, it)| zookeeper_image::servers(it));
        // A risk comes first, and then a doubt.
        let rank = |list: &ServerList| (!matches!(list.voters, Ok(..MIN_VOTERS)), list.voters.ok());
        let Some(list) = lists.min_by_key(rank) else {
            return;
        };

        let containers = members.iter().map(|(name, service)| {
            self.compose_container(
                file,
                name,
                service,
                zookeeper_image::logs(service, self.locate),
            )
        });
        let containers: Vec<_> = containers.collect();
        let mut nodes = ZooKeeperNodes {
            at: (self.locate)(list.node),
            count: list.voters,
            problems: storage_problems(&containers),
        };

        let has_others = addresses > 1 || members.len() > 1;
        if let Some(profile) = members
            .iter()
            .find_map(|(_, it)| it.items("profiles").first())
        {
            nodes.at = (self.locate)(profile);
            nodes.count = Err(UncertainConfig::OptionalService);
        } else if list.voters == Ok(1) && has_others {
            nodes
                .problems
                .push(self.short_list_problem(&list, 1, has_others));
            nodes.count = Ok(members.len().max(addresses));
        }
        let id = DeploymentId::Compose(containers[0].at);
        self.add_zookeeper_nodes(id, String::new(), nodes);
    }

    /// The risk of a list with only one or two `voters`. `has_others` is whether the node seems to
    /// be meant as one of several.
    fn short_list_problem(
        &self,
        list: &ServerList,
        voters: usize,
        has_others: bool,
    ) -> (Location, Problem) {
        let problem = if voters == 1 && has_others {
            Problem::StandaloneZooKeeper(list.key.to_owned())
        } else {
            Problem::FragileEnsemble(voters)
        };
        ((self.locate)(list.node), problem)
    }

    pub(super) fn add_ensemble(
        &mut self,
        node: &Node,
        count: Result<usize, UncertainConfig>,
        ephemeral_storage: Option<&Node>,
    ) {
        let ephemeral =
            ephemeral_storage.map(|it| ((self.locate)(it), Problem::EphemeralZooKeeper));
        let nodes = ZooKeeperNodes {
            at: (self.locate)(node),
            count,
            problems: ephemeral.into_iter().collect(),
        };
        self.add_zookeeper_nodes(self.standalone_deployment_id(node), String::new(), nodes);
    }

    /// Of two groups with the same name, the one with fewer nodes is kept.
    fn add_zookeeper_nodes(&mut self, id: DeploymentId, name: String, nodes: ZooKeeperNodes) {
        self.parsed.formats.insert(self.context.format);
        let ensemble = self.parsed.ensembles.entry(id).or_default();
        let is_smaller = |known: &ZooKeeperNodes| nodes.count.ok() < known.count.ok();
        if ensemble.get(&name).is_none_or(is_smaller) {
            ensemble.insert(name, nodes);
        }
    }
}

fn count(node: &Node) -> Result<usize, UncertainConfig> {
    let count = node.scalar().and_then(|text| text.parse().ok());
    count.ok_or(UncertainConfig::UnresolvedNodes)
}

fn services_at<'a>(services: &'a [Service], hosts: &BTreeSet<&str>) -> Vec<&'a Service> {
    let is_host = |(name, service): &&Service| {
        compose::host_names(name, service).any(|it| hosts.contains(it))
    };
    services.iter().filter(is_host).collect()
}

/// Judges ZooKeeper's storage by the brokers' rule, and words the risks for ZooKeeper.
fn storage_problems(containers: &[Container]) -> Vec<(Location, Problem)> {
    let reword = |problem| match problem {
        Problem::DefaultLogOutsideVolume(path, _) | Problem::HiddenMount(path) => {
            Problem::ZooKeeperOutsideVolume(path)
        }
        Problem::EphemeralStorage | Problem::NoDataVolume | Problem::LogOutsideVolume => {
            Problem::EphemeralZooKeeper
        }
        other => other,
    };
    let problems = storage::judge(containers, &[]).into_iter();
    problems.map(|(at, it)| (at, reword(it))).collect()
}
