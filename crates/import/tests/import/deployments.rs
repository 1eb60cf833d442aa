//! Files that do not show which brokers run, or whose settings reach only some of them.

use highwater_i18n::Text;
use highwater_import::ImportAnswer::{Safe, Unknown};
use highwater_import::Source;
use highwater_import::text::{advice_for_reason, error};

use crate::cases::{check, read};
use crate::support::{import, try_import};

const PASSES: &str = "| Safe | no-warnings";
const NEEDS_POOL: &str = "| Unknown | UncertainConfig(MissingNodePool)";
const OPTIONAL: &str = "| Unknown | UncertainConfig(OptionalService)";
const TIMEOUT: &str = "broker.session.timeout.ms: 4000";

fn strimzi(api: &str, metadata: &str, kafka: &str) -> String {
    format!(
        "apiVersion: kafka.strimzi.io/{api}\nkind: Kafka\nmetadata: {{name: a, {metadata}}}\n\
         spec:\n  kafka: {{{kafka}, config: {{default.replication.factor: 3, min.insync.replicas: 2}}}}\n"
    )
}

fn pool(metadata: &str, cluster: &str, roles: &str) -> String {
    format!(
        "---\nkind: KafkaNodePool\nmetadata: {{{metadata}, labels: {{strimzi.io/cluster: {cluster}}}}}\n\
         spec: {{replicas: 3, roles: [{roles}]}}\n"
    )
}

#[test]
fn a_strimzi_cluster_with_node_pools_needs_its_own_pool_of_brokers() {
    let plain = "namespace: shop";
    let annotated = |name| format!("{plain}, annotations: {{strimzi.io/{name}: enabled}}");
    let image = "replicas: 3, image: 'quay.io/strimzi/kafka:0.46.0-kafka-4.0.0'";
    for kafka in [
        strimzi("v1beta2", plain, "version: 4.1.0, replicas: 3"),
        strimzi("v1beta2", plain, "version: 3.9.0"),
        strimzi("v1beta2", plain, image),
        strimzi("v1beta2", &annotated("node-pools"), "replicas: 3"),
        strimzi("v1beta2", &annotated("kraft"), "replicas: 3"),
        strimzi("v1", plain, "replicas: 3"),
    ] {
        for (pool, case) in [
            (String::new(), NEEDS_POOL),
            (pool("name: x", "other", "broker"), NEEDS_POOL),
            (pool("namespace: test", "a", "broker"), NEEDS_POOL),
            (pool("name: x", "a", "controller"), NEEDS_POOL),
            (pool("name: x", "a", "broker, controller"), PASSES),
            (pool(plain, "a", "broker, controller"), PASSES),
        ] {
            check(case, &format!("{kafka}{pool}"));
        }
    }
    check(
        PASSES,
        &strimzi("v1beta2", plain, "version: 3.8.0, replicas: 3"),
    );
}

#[test]
fn a_risk_in_the_settings_counts_without_knowing_the_brokers() {
    let weaken = |file, from, to| read(file).replace(from, to);
    let case = "| Risk | :OneFailureAway";
    check(
        case,
        &weaken("strimzi-without-pool.yaml", "factor: 3", "factor: 1"),
    );
    check(case, &weaken("profiles.yml", "FACTOR: 3", "FACTOR: 1"));
}

#[test]
fn the_advice_names_what_to_paste() {
    for (file, command) in [
        ("strimzi-without-pool.yaml", "kubectl get kafkanodepools"),
        ("profiles.yml", "Delete the profiles lines"),
    ] {
        let report = import(&read(file));
        let advice = advice_for_reason(&Text::english(), &report, &report.assessment.reasons[0]);
        assert!(advice.is_some_and(|it| it.contains(command)), "{file}");
    }
}

#[test]
fn strimzi_passes_on_the_brokers_timeouts_from_0_48() {
    let file = read("strimzi-39-session.yaml");
    for (version, is_listed, warning) in [
        ("3.9.0", false, "NeedsNewerStrimzi"),
        ("4.0.0", true, "NeedsNewerStrimzi"),
        ("4.0.1", true, "no-warnings"),
        ("4.1.0", true, "no-warnings"),
    ] {
        for setting in [TIMEOUT, "broker.heartbeat.interval.ms: 4000"] {
            let text = file.replace("3.9.0", version).replace(TIMEOUT, setting);
            check(&format!("| Safe | {warning}"), &text);
            let listed = import(&text).settings.iter().any(|row| row.value == "4000");
            assert_eq!(listed, is_listed, "{version} {setting}");
        }
    }
}

#[test]
fn strimzi_never_passes_on_the_voters_or_a_rack() {
    for (setting, case) in [
        (
            "controller.quorum.voters: 1@a:9093",
            "| Unknown | IgnoredKey",
        ),
        ("broker.rack: a", "| Safe | IgnoredKey"),
    ] {
        let text = read("strimzi-39-session.yaml").replace(TIMEOUT, setting);
        check(case, &text);
    }
}

#[test]
fn compose_must_show_which_kafka_nodes_start() {
    let file = read("profiles.yml");
    let with = |key| file.replace("profiles: [cluster]", key);
    let unresolved = "| Unknown | UncertainConfig(UnresolvedNodes)";
    check(unresolved, &with("scale: ${COUNT}"));
    check(unresolved, &with("deploy: {replicas: '${COUNT:-0}'}"));
    check(OPTIONAL, &format!("name: shop\n{file}"));
    check(
        "| Unknown | UncertainConfig(UnmergedService)",
        &with("extends: {file: base.yml, service: kafka}"),
    );

    let always = with("profiles: []");
    check(PASSES, &always);
    check(
        PASSES,
        &format!("{always}  ui:\n    image: example/ui\n    profiles: [tools]\n"),
    );
}

#[test]
fn a_file_with_profiles_passes_once_the_advice_is_followed() {
    for file in [
        "rendered-named-network.yml",
        "rendered-without-interpolation.yml",
    ] {
        let profiles = "    profiles:\n      - cluster\n";
        check(PASSES, &read(file).replace(profiles, ""));
    }
}

#[test]
fn only_a_null_command_is_no_custom_command() {
    let with = |command| read("rendered.json").replace("\"command\": null", command);
    check(PASSES, &with("\"args\": null"));
    check(
        "| Unknown | UnknownSoftware",
        &with("\"command\": [\"/my.sh\"]"),
    );
}

#[test]
fn msk_serverless_is_refused_by_name() {
    let cloud_formation = "Resources:\n  Orders:\n    Type: AWS::MSK::ServerlessCluster\n";
    for file in [&read("msk-serverless.tf"), cloud_formation] {
        let refusal = try_import(file, &[]).expect_err("a refusal");
        let said = error(&Text::english(), &refusal);
        assert!(
            said.contains("MSK Serverless") && said.contains("--describe"),
            "{said}"
        );
        assert!(!said.contains("helm"), "{said}");
    }
}

#[test]
fn strimzi_needs_controllers_unless_it_runs_zookeeper() {
    let missing = "| Unknown | UncertainConfig(MissingControllerPool)";
    let brokers = pool("name: x", "a", "broker");
    let cluster = |version, rest| strimzi("v1beta2", "namespace: shop", version) + rest + &brokers;
    let zookeeper = "  zookeeper: {replicas: 3}\n";
    check(PASSES, &cluster("version: 3.9.0", zookeeper));
    check(missing, &cluster("version: 4.1.0", zookeeper));

    let kraft = cluster("version: 3.9.0", "");
    check(missing, &kraft);
    check(
        missing,
        &(kraft.clone() + &pool("name: y", "other", "controller")),
    );
    check(PASSES, &(kraft + &pool("name: y", "a", "controller")));
}

fn three_nodes() -> String {
    read("profiles.yml").replace("    profiles: [cluster]\n", "")
}

#[test]
fn each_node_of_a_compose_cluster_needs_its_own_id() {
    let conflict = "| Unknown | UncertainConfig(ConflictingNodeId)";
    let file = three_nodes();
    check(conflict, &file.replace("ID: 3", "ID: 4"));
    check(
        conflict,
        &file
            .replace("ID: 3", "ID: ${ID:-2}")
            .replace("@kafka", "@host"),
    );
    let per_container = file.replace("./data3", "data-{{.Task.Slot}}");
    check(conflict, &format!("{per_container}    scale: 2\n"));

    let second_cluster = file.replace("services:\n", "").replace("kafka-", "mirror-");
    let second_cluster = second_cluster.replace("./data", "./mirror");
    check(PASSES, &(file + &second_cluster));

    let report = import(&read("duplicate-node-id.yml"));
    assert_eq!(report.problems[0].0.line, 24);
}

#[test]
fn a_variable_that_decides_the_nodes_or_their_storage_is_unknown() {
    let pools = read("strimzi-storage-variable.yaml").replace(
        "\"${STORAGE}\"",
        "jbod, volumes: [{id: 0, type: persistent-claim}]",
    );
    let single = strimzi(
        "v1beta2",
        "namespace: shop",
        "version: 3.8.0, replicas: 3, storage: {type: persistent-claim}",
    );
    let chart = "extraConfig: |\n  min.insync.replicas=2\n  default.replication.factor=3\n\
        controller:\n  replicaCount: 3\n  controllerOnly: false\n  persistence: {enabled: true}\n";
    let compose = three_nodes();

    for (file, key, value) in [
        (&*pools, "replicas", "3"),
        (&pools, "roles", "[controller]"),
        (&pools, "storage", "{type: persistent-claim, size: 10Gi}"),
        (&pools, "0, type", "persistent-claim"),
        (&single, " replicas", "3"),
        (&single, "type", "persistent-claim"),
        (chart, "replicaCount", "3"),
        (chart, "controllerOnly", "false"),
        (chart, "enabled", "true"),
        (&compose, "NODE_ID", "3"),
        (&compose, "ROLES", "broker,controller"),
        (
            &compose,
            "VOTERS",
            "1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093",
        ),
    ] {
        check(PASSES, file);
        for variable in ["${VALUE}", "$VALUE", "{{ .Values.value }}"] {
            let text = file.replace(
                &format!("{key}: {value}"),
                &format!("{key}: \"{variable}\""),
            );
            assert_eq!(import(&text).assessment.answer(), Unknown, "{text}");
        }
    }
}

const CREATES: &str = "orders-topic.tf | Risk | :OneFailureAway";
const CREATES_NONE: &str = "orders-topic.tf | Safe | orders:Healthy";

#[test]
fn auto_creation_is_off_only_if_every_broker_turns_it_off() {
    let off = "auto.create.topics.enable=false\n";
    let node = |id, role, setting| {
        format!("node.id={id}\nprocess.roles={role}\nmin.insync.replicas=2\n{setting}")
    };
    for separator in ["", "---\n"] {
        let brokers = |last| [node(1, "broker", off), node(2, "broker", last)].join(separator);
        check(CREATES, &brokers(""));
        check(CREATES_NONE, &brokers(off));
    }
    let with_controller = |broker, controller| {
        [node(1, "broker", broker), node(9, "controller", controller)].join("---\n")
    };
    check(CREATES, &with_controller("", off));
    check(CREATES_NONE, &with_controller(off, ""));

    let variable = "      KAFKA_AUTO_CREATE_TOPICS_ENABLE: \"false\"\n";
    let compose = read("auto-create-off-on-one.yml").replace(variable, "");
    let everywhere = format!("    environment:\n{variable}");
    check(
        CREATES_NONE,
        &compose.replace("    environment:\n", &everywhere),
    );
}

#[test]
fn auto_creation_follows_the_groups_of_a_chart_and_the_clusters_of_an_operator() {
    let off = ", extraConfig: auto.create.topics.enable=false";
    let chart = |controller: &str, broker: &str| {
        format!(
            "extraConfig: min.insync.replicas=2\ncontroller: {{replicaCount: 3{controller}}}\n\
             broker: {{replicaCount: 3{broker}}}\n"
        )
    };
    check(CREATES, &chart(off, ""));
    check(CREATES, &chart("", off));
    check(CREATES_NONE, &chart(off, off));
    check(CREATES_NONE, &chart(", controllerOnly: true", off));

    let kafka = "replicas: 3, image: 'quay.io/strimzi/kafka:0.43.0-kafka-3.8.0'";
    let cluster = |setting| {
        strimzi("v1beta2", "namespace: shop", kafka)
            .replace("default.replication.factor: 3", setting)
    };
    let without = cluster("auto.create.topics.enable: false");
    check(CREATES_NONE, &without);
    check(
        CREATES,
        &format!("{without}---\n{}", cluster("num.partitions: 3")),
    );
}

#[test]
fn compose_files_with_one_broker_each_must_show_enough_hosts() {
    let host = |id| {
        Source {
        name: format!("host{id}.yml"),
        text: format!(
            "services:\n  kafka{id}:\n    image: confluentinc/cp-kafka:7.6.0\n    volumes: ['data{id}:/var/lib/kafka/data']\n    environment: \
             {{KAFKA_BROKER_ID: {id}, KAFKA_DEFAULT_REPLICATION_FACTOR: 3, KAFKA_MIN_INSYNC_REPLICAS: 2}}\n"
        ).into(),
    }
    };
    let hosts = [1, 2, 3].map(host);
    let answers = [1, 2, 3].map(|count| {
        let report = highwater_import::import(&hosts[..count], &[]).expect("a report");
        report.assessment.answer()
    });
    assert_eq!(answers, [Unknown, Unknown, Safe]);
}
