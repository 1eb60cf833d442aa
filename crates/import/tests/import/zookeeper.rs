//! ZooKeeper's nodes are counted as voters are.

use highwater_i18n::Text;
use highwater_import::text::describe_quorum;

use crate::cases::{check, lines_of_reasons, read};
use crate::support::import;

const PASSES: &str = "| Safe | no-warnings";
const ONE: &str = "| Risk | FragileEnsemble(1)";
const TWO: &str = "| Risk | FragileEnsemble(2)";
const EPHEMERAL: &str = "| Risk | EphemeralZooKeeper";
const UNRESOLVED: &str = "| Unknown | UncertainConfig(UnresolvedNodes)";
const ALONE: &str = "| Risk | StandaloneZooKeeper";
const OUTSIDE: &str = "| Risk | ZooKeeperOutsideVolume";
const UNDECIDED: &str = "| Unknown | UncertainConfig(UndecidedEnsemble)";

const THREE: &[&str] = &["a", "b", "c"];
const ALL: &str = "KAFKA_ZOOKEEPER_CONNECT: a:2181,b:2181,c:2181/kafka";
const SERVERS: &str =
    "server.1=a:2888:3888;2181 server.2=b:2888:3888;2181 server.3=c:2888:3888;2181";

/// Three brokers that have `variable`, and ZooKeeper services that each have the `keys`, in which
/// `@` stands for the service's name.
fn compose(variable: &str, nodes: &[&str], keys: &str) -> String {
    let mut file = "services:\n".to_owned();
    for id in 1..=3 {
        file += &format!(
            "  kafka{id}:\n    image: confluentinc/cp-kafka:7.4.0\n    \
             volumes: ['k{id}:/var/lib/kafka/data']\n    environment:\n      {variable}\n      \
             KAFKA_DEFAULT_REPLICATION_FACTOR: 3\n      KAFKA_MIN_INSYNC_REPLICAS: 2\n"
        );
    }
    for name in nodes {
        file += &format!("  {name}: {{{}}}\n", keys.replace('@', name));
    }
    file
}

/// The keys of a service with the official image, a list of servers and both volumes.
fn official(servers: &str) -> String {
    format!(
        "image: 'zookeeper:3.8', volumes: ['@:/data', '@-log:/datalog'], \
         environment: {{ZOO_SERVERS: '{servers}'}}"
    )
}

#[test]
fn a_compose_file_needs_three_nodes() {
    const FIRST: &str = "KAFKA_ZOOKEEPER_CONNECT: a:2181";
    let (two, _) = SERVERS.rsplit_once(' ').expect("three servers");
    let with_observer = format!("{two} server.3=c:2888:3888:observer;2181");

    for (variable, nodes, servers, case) in [
        (FIRST, &["a"][..], "", ONE),
        ("KAFKA_ZOOKEEPER_CONNECT: 10.0.0.1:2181", &["a"], "", ONE),
        (ALL, &["a", "b"], two, TWO),
        (ALL, THREE, SERVERS, PASSES),
        (ALL, THREE, "", ALONE),
        // The other two serve something else.
        (FIRST, THREE, "", ONE),
        (FIRST, THREE, SERVERS, PASSES),
        // The other two run on other hosts.
        (FIRST, &["a"], SERVERS, PASSES),
        (ALL, &["a"], "", ALONE),
        (ALL, THREE, &with_observer, TWO),
        (ALL, THREE, "${SERVERS}", UNRESOLVED),
        ("KAFKA_PROCESS_ROLES: broker", &["a"], "", PASSES),
    ] {
        check(case, &compose(variable, nodes, &official(servers)));
    }

    // Each node counts, also one that only the others name.
    let file = compose(FIRST, &["a", "b"], &official(SERVERS));
    check(
        ALONE,
        &format!("{file}  c: {{{}}}\n", official("").replace('@', "c")),
    );
}

#[test]
fn only_the_variable_of_the_image_forms_an_ensemble() {
    const SEMICOLONS: &str = "'a:2888:3888;b:2888:3888;c:2888:3888'";
    let cp = (
        "confluentinc/cp-zookeeper",
        "'@:/var/lib/zookeeper/data', '@-log:/var/lib/zookeeper/log'",
    );
    let bitnami = ("bitnami/zookeeper", "'@:/bitnami'");
    let debezium = (
        "quay.io/debezium/zookeeper",
        "'@:/zookeeper/data', '@-log:/zookeeper/txns'",
    );
    let docker = ("docker.io/library/zookeeper", "'@:/data', '@-log:/datalog'");

    for ((image, volumes), variable, value, case) in [
        (cp, "ZOOKEEPER_SERVERS", SEMICOLONS, PASSES),
        (cp, "ZOO_SERVERS", SEMICOLONS, ALONE),
        (bitnami, "ZOO_SERVERS", SEMICOLONS, PASSES),
        (bitnami, "ZOOKEEPER_SERVERS", SEMICOLONS, ALONE),
        (docker, "ZOO_SERVERS", SEMICOLONS, ALONE),
        (debezium, "SERVER_COUNT", "3", PASSES),
        (debezium, "ZOO_SERVERS", SEMICOLONS, ALONE),
        (
            ("example/zookeeper", docker.1),
            "ZOO_SERVERS",
            SEMICOLONS,
            UNDECIDED,
        ),
    ] {
        let keys =
            format!("image: {image}, volumes: [{volumes}], environment: {{{variable}: {value}}}");
        check(case, &compose(ALL, THREE, &keys));
    }
}

#[test]
fn storage_is_judged_as_the_brokers_is_unless_a_config_may_decide() {
    const LOG: &str = "'@-log:/datalog'";
    for (old, new, case) in [
        (LOG, "", OUTSIDE),
        (LOG, "/datalog", "| Risk | UnfitVolume(Anonymous)"),
        (LOG, "'@-log:/datalog:ro'", "| Risk | UnfitVolume(ReadOnly)"),
        (LOG, "'log:/datalog'", "| Risk | SharedLogDirectory"),
        (LOG, "{type: tmpfs, target: /datalog}", EPHEMERAL),
        (LOG, "'./zoo.cfg:/conf/zoo.cfg'", UNDECIDED),
        ("ZOO_S", "ZOO_DATA_LOG_DIR: /data/log, ZOO_S", PASSES),
        ("ZOO_S", "ZOO_DATA_LOG_DIR: /log, ZOO_S", EPHEMERAL),
        ("ZOO_S", "ZOO_CFG_EXTRA: dataDir=/a, ZOO_S", UNDECIDED),
        ("image", "tmpfs: [/tmp], image", PASSES),
        ("image", "command: /start.sh, image", UNDECIDED),
        (
            "image",
            "env_file: zk.env, image",
            "| Unknown | UncheckedStorage",
        ),
        (
            "image",
            "profiles: [full], image",
            "| Unknown | UncertainConfig(OptionalService)",
        ),
    ] {
        check(
            case,
            &compose(ALL, THREE, &official(SERVERS).replace(old, new)),
        );
    }
}

#[test]
fn an_operators_resource_needs_three_nodes() {
    let ephemeral = read("ephemeral-zookeeper.yaml");
    assert_eq!(lines_of_reasons(&ephemeral), [16, 18]);
    let strimzi = |replicas: &str, storage| {
        let file = ephemeral.replace("replicas: 1", &format!("replicas: {replicas}"));
        file.replace("ephemeral", storage)
    };
    check(TWO, &strimzi("2", "persistent-claim"));
    check(EPHEMERAL, &strimzi("3", "ephemeral"));
    check(UNRESOLVED, &strimzi("${COUNT}", "persistent-claim"));
    check(PASSES, &strimzi("3", "persistent-claim"));

    let confluent = |replicas| {
        format!(
            "apiVersion: platform.confluent.io/v1beta1\nkind: Zookeeper\nspec: {{replicas: {replicas}}}\n---\n\
             apiVersion: platform.confluent.io/v1beta1\nkind: Kafka\nspec:\n  replicas: 3\n  \
             configOverrides: {{server: [default.replication.factor=3, min.insync.replicas=2]}}\n"
        )
    };
    check(ONE, &confluent(1));
    check(PASSES, &confluent(3));
}

#[test]
fn a_chart_needs_three_nodes() {
    let bitnami = "replicaCount: 3\ndefaultReplicationFactor: 3\noffsetsTopicReplicationFactor: 3\n\
        transactionStateLogReplicationFactor: 3\n";
    let confluent = "cp-kafka:\n  configurationOverrides: {default.replication.factor: 3}\n";
    for (chart, values, case) in [
        (bitnami, "zookeeper: {enabled: true}", ONE),
        (bitnami, "kraft: {enabled: false}", ONE),
        (
            bitnami,
            "image: {repository: bitnami/kafka, tag: 3.2.0}",
            ONE,
        ),
        (bitnami, "zookeeper: {replicaCount: 2}", TWO),
        (bitnami, "zookeeper: {replicaCount: 3}", PASSES),
        (
            bitnami,
            "zookeeper: {replicaCount: 3, persistence: {enabled: false}}",
            EPHEMERAL,
        ),
        (
            bitnami,
            "zookeeper: {enabled: false, replicaCount: 1}",
            PASSES,
        ),
        (confluent, "cp-zookeeper: {servers: 1}", ONE),
        (
            confluent,
            "cp-zookeeper: {persistence: {enabled: false}}",
            EPHEMERAL,
        ),
        (
            confluent,
            "cp-zookeeper: {enabled: false, servers: 1}",
            PASSES,
        ),
        (confluent, "cp-zookeeper: {enabled: true}", PASSES),
    ] {
        check(case, &format!("{chart}{values}\n"));
    }
}

#[test]
fn a_rendered_chart_needs_three_nodes() {
    let rendered = |replicas, volume| {
        let brokers = read("bitnami-rendered.yaml")
            .replace(
                "process.roles=controller,broker",
                "zookeeper.connect=zk:2181",
            )
            .replace("controller.quorum.voters", "#");
        format!(
            "{brokers}---\nkind: StatefulSet\nspec:\n  replicas: {replicas}\n  template:\n    spec:\n      \
             volumes: [{{name: data, {volume}}}]\n      containers:\n        \
             - image: docker.io/bitnami/zookeeper:3.9\n          \
             env: [{{name: ZOO_SERVERS, value: 'a:2888:3888::1 b:2888:3888::2 c:2888:3888::3'}}]\n          \
             volumeMounts: [{{name: data, mountPath: /bitnami/zookeeper}}]\n"
        )
    };
    check(ONE, &rendered(1, "hostPath: {path: /srv}"));
    check(EPHEMERAL, &rendered(3, "emptyDir: {}"));
    let healthy = rendered(3, "hostPath: {path: /srv}");
    check(PASSES, &healthy);
    check(ALONE, &healthy.replace("ZOO_SERVERS", "SERVERS"));
    check(OUTSIDE, &healthy.replace("/bitnami/zookeeper}", "/data}"));
}

#[test]
fn the_report_says_whether_zookeeper_was_counted() {
    for (nodes, sentence) in [
        (&["a", "b", "c"][..], "The files define 3 ZooKeeper nodes"),
        (&[], "ZooKeeper was not checked"),
    ] {
        let report = import(&compose(ALL, nodes, &official(SERVERS)));
        let said = describe_quorum(&Text::english(), &report, &report.assessment);
        assert!(said.starts_with(sentence), "{said}");
    }
}

#[test]
fn bitnamis_image_reads_only_the_first_line_of_its_servers() {
    let file = read("bitnami-zk-multiline.yml");
    check(PASSES, &file.replace("ZOO_SERVERS: |", "ZOO_SERVERS: >"));
    check(TWO, &file.replace("3888\n        zk2:", "3888,zk2:"));
}

#[test]
fn a_list_that_names_no_services_counts_every_node() {
    let by_address = SERVERS
        .replace("=b:", "=10.0.0.2:")
        .replace("=c:", "=10.0.0.3:");
    let file = compose(
        "KAFKA_ZOOKEEPER_CONNECT: a:2181",
        THREE,
        &official(&by_address),
    );
    check(PASSES, &file);
    check(EPHEMERAL, &file.replace("'c:/data', 'c-log:/datalog'", ""));
}
