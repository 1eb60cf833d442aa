//! Reads the volumes and the log directories of each node of a Compose file, a Kubernetes workload
//! or a chart.

use std::path::Path;

use super::{Deployment, namespace};
use crate::log_directory::{LogDirectory, LogSetting, LogSettings};
use crate::parsed_input::{DeploymentId, is_expression};
use crate::problem::Problem;
use crate::read::config_file::{self, ConfigFile};
use crate::read::identify::is_set;
use crate::read::image::{Image, KAFKA_LOG_DIRECTORY, SAMPLE_LOG_DIRECTORY};
use crate::read::tree::{EXPRESSION, Node};
use crate::read::{compose, container, erasure, mount};
use crate::storage::{self, Container, ContainerLogs, Durability, Volume};

impl Deployment<'_> {
    pub(super) fn read_compose_storage(&mut self, file: &Node, services: &Node) {
        let containers = services.entries().iter().map(|(_, service)| service);
        let erased = erasure::erased_volumes(containers);

        for (name, service) in services.entries() {
            let Some((image, ..)) = container::broker_image(service) else {
                continue;
            };
            let volumes = service.items("volumes").iter();
            self.warn_unresolved(volumes.filter_map(|volume| volume.get("type")));

            if compose::container_count(service) == 0 || !container::runs_node(service) {
                continue;
            }

            let logs = self.container_logs(service, image, service.has_value(&["hostname"]));
            let container = self.compose_container(file, name, service, logs);
            self.add_container(container, &erased);
        }
    }

    /// `erased` names the volumes from which a command may delete data.
    fn add_container(&mut self, container: Container, erased: &[String]) {
        for volume in container.volumes.iter().filter(|it| it.is_for_data) {
            let holds_volume = |name: &String| Path::new(&volume.name).starts_with(name);
            if volume.durability == Durability::Durable && erased.iter().any(holds_volume) {
                self.parsed.warn(volume.at, Problem::ErasedVolume);
            }
        }
        self.parsed.storage.containers.push(container);
    }

    pub(super) fn compose_container(
        &self,
        file: &Node,
        name: &str,
        service: &Node,
        logs: ContainerLogs,
    ) -> Container {
        // Services with profiles may be alternatives, and Swarm may place two on different hosts.
        let may_run_apart = !service.items("profiles").is_empty()
            || !service.items("deploy/placement/constraints").is_empty();
        Container {
            at: (self.locate)(service),
            deployment: DeploymentId::Compose((self.locate)(file)),
            owner: name.to_owned(),
            copies: if may_run_apart {
                0
            } else {
                compose::container_count(service)
            },
            volumes: mount::of_service(file, service, self.locate),
            may_have_other_volumes: service.has_value(&["volumes_from", "extends"])
                || service.text("volumes").is_some_and(is_expression),
            logs,
        }
    }

    pub(super) fn read_workload_storage(&mut self, workload: &Node, pod: &Node) {
        let is_stateful_set = workload.text("kind") == Some("StatefulSet");
        let lists = ["initContainers", "containers"].map(|key| pod.items(key));
        let erased = erasure::erased_volumes(lists.into_iter().flatten());

        for node in pod.items("containers") {
            // Other workloads also use a broker's image, to run Connect for example.
            let is_node = is_stateful_set || container::runs_node(node);
            let Some((image, ..)) = container::broker_image(node).filter(|_| is_node) else {
                continue;
            };

            let logs = self.container_logs(node, image, is_stateful_set);
            let container = self.workload_container(workload, pod, node, logs);
            self.add_container(container, &erased);
        }
    }

    pub(super) fn workload_container(
        &self,
        workload: &Node,
        pod: &Node,
        node: &Node,
        logs: ContainerLogs,
    ) -> Container {
        let lists = [
            (workload, "spec/volumeClaimTemplates"),
            (pod, "volumes"),
            (node, "volumeMounts"),
        ];
        let parts = lists
            .iter()
            .flat_map(|(owner, key)| owner.items(key).iter().chain(owner.get(key)));
        let replicas = workload.text("spec/replicas");
        Container {
            at: (self.locate)(node),
            deployment: DeploymentId::StatefulSets(namespace(workload)),
            owner: self.name(workload),
            copies: replicas.and_then(|it| it.parse().ok()).unwrap_or(1),
            volumes: mount::of_container(node, pod, workload, self.locate),
            may_have_other_volumes: parts.filter_map(Node::scalar).any(is_expression),
            logs,
        }
    }

    /// Checks the claim and the extra containers of a group of pods in Bitnami's chart.
    pub(super) fn read_chart_group(&mut self, group: &Node, default_count: usize) {
        let count = group.text("replicaCount").and_then(|it| it.parse().ok());
        if let Some(claim) = group.get("persistence/existingClaim")
            && claim.scalar().is_some_and(is_set)
            && count.unwrap_or(default_count) > 1
        {
            self.warn(claim, Problem::SharedLogDirectory);
        }

        let extra = ["initContainers", "sidecars"].map(|key| group.items(key));
        if erasure::erased_volumes(extra.into_iter().flatten()).contains(&"data".to_owned()) {
            self.warn(group, Problem::ErasedVolume);
        }
    }

    /// Checks the log of Bitnami's chart up to 23, whose claim and log directory are separate values.
    pub(super) fn read_chart_storage(&mut self, values: &Node) {
        const LOGS_KEY: &str = "logsDirs";
        self.context.log_variables = &[(LOGS_KEY, LogSetting::Dirs)];

        let mount = |node: &Node, target: &str, durability| Volume {
            at: (self.locate)(node),
            name: String::new(),
            target: target.to_owned(),
            durability,
            is_for_data: true,
            shared_source: None,
        };
        let path = values.get("persistence/mountPath");
        let target = path.and_then(Node::scalar).unwrap_or("/bitnami/kafka");
        let mut volumes = vec![mount(path.unwrap_or(values), target, Durability::Durable)];
        for extra in values.items("extraVolumeMounts") {
            let target = extra.text("mountPath").unwrap_or(EXPRESSION);
            volumes.push(mount(extra, target, Durability::Unknown));
        }

        let mut logs = ContainerLogs {
            default: LogDirectory::parse(Image::Bitnami.log_layout().default, None),
            key: LOGS_KEY,
            ..ContainerLogs::default()
        };
        if let Some(node) = values.get(LOGS_KEY) {
            let list = node.scalar().unwrap_or(EXPRESSION);
            logs.variables
                .set(LogSetting::Dirs, list, (self.locate)(node));
        }

        let container = Container {
            at: (self.locate)(values),
            deployment: self.standalone_deployment_id(values),
            owner: String::new(),
            copies: 1,
            volumes,
            may_have_other_volumes: false,
            logs,
        };
        for (at, problem) in storage::judge(&[container], &[]) {
            self.parsed.warn(at, problem);
        }
    }

    /// `keeps_host_name` is whether a replaced container has the same host name.
    fn container_logs(&self, node: &Node, image: Image, keeps_host_name: bool) -> ContainerLogs {
        let config = config_file::find(node, &self.parsed.empty_volumes);
        // An operator or a command can put the log anywhere.
        if image == Image::Strimzi
            || container::command_may_place_log(node)
            || matches!(config, Some(ConfigFile::Undecided(_)))
        {
            return ContainerLogs::default();
        }

        let layout = image.log_layout();
        let bypasses_image = container::calls_kafka_server_start(node);
        let mounts_config = matches!(config, Some(ConfigFile::Read(_)));
        // A variable overrides a file, except that Bitnami's image prefers a mounted config.
        let variables = if bypasses_image || (mounts_config && image == Image::Bitnami) {
            &[]
        } else {
            layout.variables
        };

        let mut settings = LogSettings {
            is_controller: compose::kafka_env_value(node, "PROCESS_ROLES") == Some("controller"),
            ..LogSettings::default()
        };
        for (name, setting) in variables {
            if let Some((variable, value)) = container::variable(node, name) {
                settings.set(*setting, value, (self.locate)(variable));
            }
        }

        let default = if bypasses_image {
            KAFKA_LOG_DIRECTORY
        } else if !mounts_config && uses_sample_config(node, image) {
            SAMPLE_LOG_DIRECTORY
        } else {
            layout.default
        };
        ContainerLogs {
            variables: settings,
            reads_config_file: mounts_config && (bypasses_image || image != Image::Wurstmeister),
            ignores_config_file: matches!(config, Some(ConfigFile::Ignored(_))),
            // A file of variables may name another directory.
            default: if node.has_value(&["env_file", "envFrom"]) {
                LogDirectory::default()
            } else {
                LogDirectory::parse(default, None)
            },
            key: variables.first().map_or("log.dirs", |(name, _)| name),
            may_move: default.contains("$HOSTNAME") && !keeps_host_name,
            appends_node_id: image == Image::Debezium && !bypasses_image,
            image_volumes: layout.volumes,
        }
    }
}

/// Apache's images use the sample config only as long as no variable sets anything.
fn uses_sample_config(node: &Node, image: Image) -> bool {
    let is_setting = |name: &str| name.starts_with("KAFKA_") && !name.ends_with("_OPTS");
    matches!(image, Image::Apache | Image::ApacheNative)
        && !container::variables(node).any(|(_, name, _)| is_setting(name))
}
