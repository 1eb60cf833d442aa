//! Each node must keep its log on a persistent volume of its own.

use crate::cases::{check, read};
use crate::support::import;

const PASSES: &str = "| Safe | no-warnings";
const EPHEMERAL: &str = "| Risk | EphemeralStorage";
const OUTSIDE: &str = "| Risk | LogOutsideVolume";
const SHARED: &str = "| Risk | SharedLogDirectory";

/// Three Compose services, in whose `volumes` and `log_dirs` an `N` stands for the node's id.
fn compose(image: &str, volumes: &str, log_dirs: &str) -> String {
    let prefix = if image.contains("bitnami") {
        "KAFKA_CFG"
    } else {
        "KAFKA"
    };
    let mut variables = vec![
        "DEFAULT_REPLICATION_FACTOR: 3".to_owned(),
        "OFFSETS_TOPIC_REPLICATION_FACTOR: 3".to_owned(),
        "TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 3".to_owned(),
        "MIN_INSYNC_REPLICAS: 2".to_owned(),
    ];

    let mut file = "services:\n".to_owned();
    for id in ["1", "2", "3"] {
        let volumes = volumes.replace('N', id);
        file +=
            &format!("  k{id}:\n    image: {image}\n    volumes: [{volumes}]\n    environment:\n");
        variables.truncate(4);
        if !log_dirs.is_empty() {
            variables.push(format!("LOG_DIRS: '{}'", log_dirs.replace('N', id)));
        }
        for variable in &variables {
            file += &format!("      {prefix}_{variable}\n");
        }
    }
    file
}

fn confluent(volumes: &str, log_dirs: &str) -> String {
    compose("confluentinc/cp-kafka:7.9.0", volumes, log_dirs)
}

#[test]
fn an_explicit_log_directory_must_be_on_a_data_volume_if_there_is_one() {
    for (volumes, log_dirs, case) in [
        ("'dN:/data'", "/data", PASSES),
        ("'./kafka.dN:/data/:rw,z'", "/data/log", PASSES),
        ("'aN:/a', 'bN:/b'", "/a/log, /b/log", PASSES),
        ("'${ROOT:-./data}/N:/data'", "${LOG:-/data/log}", PASSES),
        ("'/data'", "/data", PASSES),
        ("'dN:/data'", "${LOG}", PASSES),
        ("'dN:/data'", "", PASSES),
        ("'dN:/data'", "/data2", OUTSIDE),
        ("'dN:/data/log'", "/data", OUTSIDE),
        ("'aN:/a'", "/a/log,/b/log", OUTSIDE),
        ("'C:/kafka/N:/data'", "${LOG:-/tmp/log}", OUTSIDE),
        ("{type: volume, source: dN, target: /data}", "/log", OUTSIDE),
        // None of these is a data volume.
        ("", "/tmp/log", PASSES),
        ("'/etc/localtime:/etc/localtime'", "/tmp/log", PASSES),
        ("'./certs:/certs:ro', './a.sh:/a.sh'", "/tmp/log", PASSES),
    ] {
        check(case, &confluent(volumes, log_dirs));
    }

    let apache = compose("apache/kafka:4.1.0", "'dN:/data'", "/tmp/log");
    check(OUTSIDE, &apache.replace("LOG_DIRS", "LOG_DIR"));
    let bitnami = compose("bitnami/kafka:3.7", "'dN:/bitnami/kafka'", "/tmp/log");
    check(OUTSIDE, &bitnami);
    check(PASSES, &bitnami.replace("KAFKA_CFG_LOG", "KAFKA_LOG"));
}

#[test]
fn two_services_must_not_share_a_log_directory() {
    for (volumes, log_dirs, case) in [
        ("'d:/var/lib/kafka/data'", "", SHARED),
        ("'./d:/var/lib/kafka'", "", SHARED),
        ("'d:/dataN'", "/dataN/log", SHARED),
        ("{type: bind, source: /srv, target: /d}", "/d", SHARED),
        ("'d:/data'", "/data/N", PASSES),
        ("'d:/data'", "/data/$$HOST", PASSES),
        ("'/var/lib/kafka/data'", "", PASSES),
        ("'dN:/var/lib/kafka/data', 'all:/backup'", "", PASSES),
        (
            "{source: d, target: /d, volume: {subpath: kN}}",
            "/d",
            PASSES,
        ),
    ] {
        check(case, &confluent(volumes, log_dirs));
    }

    let own = confluent("'dN:/var/lib/kafka/data'", "");
    let renamed = "volumes: {d1: {name: a}, d2: {name: b}, d3: {name: b}}\n";
    check(SHARED, &format!("{own}{renamed}"));
    check(SHARED, &format!("{own}    scale: 2\n"));

    let formatter = "  format:\n    image: confluentinc/cp-kafka:7.9.0\n    \
        command: kafka-storage format\n    volumes: ['d1:/var/lib/kafka/data']\n";
    check(PASSES, &format!("{own}{formatter}"));
    check(PASSES, &compose("wurstmeister/kafka", "'d:/kafka'", ""));
}

/// A StatefulSet whose log is in `/var/lib/kafka/data`.
fn stateful_set(mounts: &str, volumes: &str, claims: &str) -> String {
    format!(
        "{}          volumeMounts: [{mounts}]\n      volumes: [{volumes}]\n  \
         volumeClaimTemplates: [{claims}]\n",
        read("statefulset-without-volume.yaml")
    )
}

#[test]
fn a_workload_needs_a_persistent_volume_under_its_log() {
    const DATA: &str = "{name: d, mountPath: /var/lib/kafka}";
    const CLAIM: &str = "{metadata: {name: d}}";
    const ONE_CLAIM: &str = "{name: d, persistentVolumeClaim: {claimName: c}}";
    for (mounts, volumes, claims, case) in [
        (DATA, "", CLAIM, PASSES),
        (DATA, "{name: d, hostPath: {path: /srv}}", "", PASSES),
        (DATA, "{name: d, emptyDir: {}}", "", EPHEMERAL),
        (DATA, "{name: d, ephemeral: {}}", "", EPHEMERAL),
        ("", "", CLAIM, EPHEMERAL),
        (
            "{name: tz, mountPath: /etc/localtime}",
            "{name: tz, hostPath: {path: /etc/localtime}}",
            "",
            EPHEMERAL,
        ),
        ("{name: d, mountPath: /data}", "", CLAIM, OUTSIDE),
        (
            "{name: d, mountPath: /var/lib/kafka}, {name: e, mountPath: /var/lib/kafka/data}",
            "{name: e, emptyDir: {}}",
            CLAIM,
            OUTSIDE,
        ),
        (DATA, ONE_CLAIM, "", SHARED),
        (
            "{name: d, mountPath: /var/lib/kafka, subPathExpr: $(POD)}",
            ONE_CLAIM,
            "",
            PASSES,
        ),
        (
            "'${MOUNT}'",
            "",
            CLAIM,
            "| Unknown | UncertainConfig(UnresolvedNodes)",
        ),
    ] {
        check(case, &stateful_set(mounts, volumes, claims));
    }

    let by_default = |mounts: &str| {
        stateful_set(mounts, "{name: e, emptyDir: {}}", CLAIM).replace("KAFKA_LOG_DIRS", "OTHER")
    };
    let (empty, claim) = ("{name: e, mountPath: /tmp}", "{name: d, mountPath: /logs}");
    check(EPHEMERAL, &by_default(&format!("{empty}, {claim}")));
    check(PASSES, &by_default(&format!("{empty}, {DATA}")));

    let without_volume = read("statefulset-without-volume.yaml");
    for kind in ["Deployment", "DaemonSet"] {
        check(EPHEMERAL, &without_volume.replace("StatefulSet", kind));
    }

    let deployment = |name| {
        stateful_set(DATA, ONE_CLAIM, "")
            .replace("StatefulSet\nmetadata:\n  name: kafka", name)
            .replace("replicas: 3", "replicas: 1")
    };
    let first = deployment("Deployment\nmetadata:\n  name: a");
    let second = deployment("Deployment\nmetadata:\n  name: b");
    check(SHARED, &format!("{first}---\n{second}"));
    let second = second.replace("claimName: c", "claimName: other");
    check(PASSES, &format!("{first}---\n{second}"));
}

#[test]
fn the_warning_names_the_line() {
    for (file, line) in [
        ("log-dir-outside-volume.yml", 11),
        ("copied-volume.yml", 22),
        ("statefulset-without-volume.yaml", 11),
    ] {
        assert_eq!(import(&read(file)).problems[0].0.line, line, "{file}");
    }
}
