//! Each node must keep its log on a persistent volume of its own.

use highwater_i18n::Text;
use highwater_import::{Problem, Reason, text as words};

use crate::cases::{check, lines_of_reasons, read};
use crate::support::{document, import};

const PASSES: &str = "| Safe | no-warnings";
const EPHEMERAL: &str = "| Risk | EphemeralStorage";
const ANONYMOUS: &str = "| Risk | UnfitVolume(Anonymous)";
const READ_ONLY: &str = "| Risk | UnfitVolume(ReadOnly)";
const TEMPORARY: &str = "| Risk | UnfitVolume(TemporaryHostDirectory)";
const NO_VOLUME: &str = "| Risk | NoDataVolume";
const UNCHECKED: &str = "| Unknown | Unchecked(UncheckedStorage)";
const UNUSED: &str = "| Unknown | Unchecked(UnusedLogDirectory)";
const OUTSIDE: &str = "| Risk | LogOutsideVolume";
const DEFAULT_OUTSIDE: &str = "| Risk | DefaultLogOutsideVolume";
const HIDDEN: &str = "| Risk | HiddenMount";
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

fn with_variable(compose: &str, variable: &str) -> String {
    compose.replace(
        "environment:\n",
        &format!("environment:\n      {variable}\n"),
    )
}

fn confluent(volumes: &str, log_dirs: &str) -> String {
    compose("confluentinc/cp-kafka:7.9.0", volumes, log_dirs)
}

#[test]
fn an_explicit_log_directory_must_be_on_a_data_volume() {
    for (volumes, log_dirs, case) in [
        ("'dN:/data'", "/data", PASSES),
        ("'./kafka.dN:/data/:rw,z'", "/data/log", PASSES),
        ("'aN:/a', 'bN:/b'", "/a/log, /b/log", PASSES),
        ("'${ROOT:-./data}/N:/data'", "${LOG:-/data/log}", PASSES),
        ("'/data'", "/data", ANONYMOUS),
        ("'dN:/data'", "${LOG}", UNCHECKED),
        ("'dN:/data'", "/log/$$HOST", OUTSIDE),
        ("'dN:/data'", "/data2", OUTSIDE),
        ("'dN:/data/log'", "/data", OUTSIDE),
        ("'aN:/a'", "/a/log,/b/log", OUTSIDE),
        ("'C:/kafka/N:/data'", "${LOG:-/tmp/log}", OUTSIDE),
        ("{type: volume, source: dN, target: /data}", "/log", OUTSIDE),
        // None of these is a data volume.
        ("", "/tmp/log", NO_VOLUME),
        ("", "${LOG}", NO_VOLUME),
        ("'/etc/localtime:/etc/localtime'", "/tmp/log", NO_VOLUME),
        ("'./certs:/certs:ro', './a.sh:/a.sh'", "/tmp/log", NO_VOLUME),
    ] {
        check(case, &confluent(volumes, log_dirs));
    }

    let apache = compose("apache/kafka:4.1.0", "'dN:/data'", "/tmp/log");
    check(OUTSIDE, &apache.replace("LOG_DIRS", "LOG_DIR"));
    let bitnami = compose("bitnami/kafka:3.7", "'dN:/bitnami/kafka'", "/tmp/log");
    check(OUTSIDE, &bitnami);
    for alias in ["KAFKA_LOG", "KAFKA_LOGS"] {
        check(OUTSIDE, &bitnami.replace("KAFKA_CFG_LOG", alias));
    }
    let overridden = with_variable(&bitnami, "KAFKA_LOGS_DIRS: /bitnami/kafka/log");
    check(PASSES, &overridden);
    check(OUTSIDE, &with_variable(&overridden, "KAFKA_LOG_DIRS: /a"));
}

#[test]
fn only_a_writable_volume_that_survives_a_restart_passes() {
    for (volume, case) in [
        ("'/srv/kafka/N:/data'", PASSES),
        ("'/var/tmp/N:/data'", PASSES),
        ("'/run/media/ops/disk/N:/data'", PASSES),
        ("{source: dN, target: /data, read_only: false}", PASSES),
        ("{type: volume, target: /data}", ANONYMOUS),
        ("'dN:/data:z,ro'", READ_ONLY),
        ("{source: dN, target: /data, read_only: True}", READ_ONLY),
        ("{source: dN, target: /data, read_only: '${RO}'}", UNCHECKED),
        ("{type: image, source: dN, target: /data}", UNCHECKED),
        ("'/tmp/kafka-N:/data'", TEMPORARY),
        ("'${ROOT:-/dev/shm}/N:/data'", TEMPORARY),
    ] {
        check(case, &confluent(volume, "/data"));
    }

    let declared = |options| {
        let services = confluent("'dN:/data'", "/data");
        format!("{services}volumes:\n  d2: {{driver_opts: {{{options}}}}}\n")
    };
    check(PASSES, &declared("type: none, o: bind, device: /srv/a"));
    check(TEMPORARY, &declared("type: none, o: bind, device: /tmp/a"));
    check(READ_ONLY, &declared("type: nfs, o: 'addr=a,ro'"));
}

#[test]
fn too_many_configs_are_named_as_the_cause() {
    let volumes = "'dN:/data', './conf:/mnt/shared/config'";
    let with_configs = |count| {
        let config = format!("---\n{CONFIG}log.dirs=/data\n");
        compose("apache/kafka:4.1.0", volumes, "") + &config.repeat(count)
    };
    check(PASSES, &with_configs(100));
    check("| Unknown | TooManyConfigs(100)", &with_configs(101));
}

#[test]
fn a_mounted_config_counts_only_where_the_image_reads_it() {
    const IGNORED: &str = "| Risk | IgnoredConfig{is_in_input:true} default.replication.factor=1";
    const UNDECIDED: &str = "| Unknown | UncertainConfig(UndecidedConfigFile)";
    const START: &str = "kafka-server-start /etc/kafka/server.properties";
    const COPY: &str = "sh -c 'cp /a/* /mnt/shared/config; /etc/kafka/docker/run'";
    let (apache, bitnami, cp) = (
        "apache/kafka:4.1.0",
        "bitnami/kafka:3.7",
        "confluentinc/cp-kafka:7.9.0",
    );

    for (image, directory, command, case) in [
        (apache, "/mnt/shared/config", "null", PASSES),
        (apache, "/opt/kafka/config", "null", IGNORED),
        (apache, "/etc/kafka", "null", IGNORED),
        (apache, "/a", COPY, UNDECIDED),
        (bitnami, "/bitnami/kafka/config", "null", PASSES),
        (bitnami, "/mnt/shared/config", "null", IGNORED),
        (cp, "/mnt/shared/config", "null", IGNORED),
        (cp, "/etc/kafka", START, PASSES),
        (cp, "/etc/kafka/kraft", START, UNDECIDED),
    ] {
        let service = |id| {
            format!(
                "  k{id}:\n    image: {image}\n    command: {command}\n    environment: [TZ=UTC]\n    \
                 volumes: ['d{id}:/data', './server.properties:{directory}/server.properties']\n"
            )
        };
        let services = [1, 2, 3].map(service).concat();
        check(
            case,
            &format!("services:\n{services}---\n{CONFIG}log.dirs=/data\n"),
        );
    }

    // The variables decide, whatever an ignored file says.
    let stray = confluent(
        "'dN:/var/lib/kafka/data', './a:/etc/kafka/server.properties'",
        "",
    );
    check(
        "cp-mounted-server.properties | Safe | IgnoredConfig{is_in_input:true}",
        &stray,
    );
    check("| Unknown | IgnoredConfig{is_in_input:false}", &stray);
}

#[test]
fn the_log_of_bitnamis_old_chart_must_be_on_its_claim() {
    let values = read("chart-default-logsdirs.yaml");
    let moved = values.replace("mountPath: /bitnami/kafka", "mountPath: /data");
    check(PASSES, &values.replace("/bitnami/kafka", "/data"));
    check(OUTSIDE, &moved);
    check(DEFAULT_OUTSIDE, &moved.replace("logsDirs", "#"));
    check(
        OUTSIDE,
        &values.replace("kafka/data", "kafka/data,/tmp/log"),
    );
    check(
        UNCHECKED,
        &format!("{moved}extraVolumeMounts: [{{mountPath: /bitnami}}]\n"),
    );
}

#[test]
fn the_default_directory_of_the_image_must_be_on_the_data_volume() {
    const DATA: &str = "/var/lib/kafka/data";
    for (image, target, case) in [
        ("apache/kafka:4.1.0", DATA, DEFAULT_OUTSIDE),
        (
            "apache/kafka:4.1.0",
            "/tmp/kraft-combined-logs",
            DEFAULT_OUTSIDE,
        ),
        ("apache/kafka:4.1.0", "/tmp", PASSES),
        (
            "docker.io/apache/kafka-native:4.1.0",
            "/tmp/kafka-logs/",
            PASSES,
        ),
        (
            "mirror.example:5000/apache/kafka:4.1.0@sha256:0a1b",
            DATA,
            DEFAULT_OUTSIDE,
        ),
        ("confluentinc/cp-kafka:7.9.0", DATA, PASSES),
        (
            "confluentinc/cp-kafka:7.9.0",
            "/var/lib/kafka/data//",
            PASSES,
        ),
        ("confluentinc/cp-kafka:7.9.0", "/data", DEFAULT_OUTSIDE),
        (
            "confluentinc/cp-kafka:7.9.0",
            "/mnt/kafka-1",
            DEFAULT_OUTSIDE,
        ),
        (
            "confluentinc/cp-kafka:7.9.0",
            "${TARGET:-/data}",
            DEFAULT_OUTSIDE,
        ),
        ("confluentinc/cp-server:7.9.0", "/var/lib/kafka/", HIDDEN),
        ("bitnami/kafka:3.7", "/bitnami", PASSES),
        ("bitnami/kafka:3.7", "/bitnami/kafka", PASSES),
        ("quay.io/debezium/kafka:2.7", "/kafka/data", PASSES),
        ("quay.io/debezium/kafka:2.7", "/kafka", HIDDEN),
        ("wurstmeister/kafka", DATA, DEFAULT_OUTSIDE),
    ] {
        check(case, &compose(image, &format!("'dN:{target}'"), ""));
        let long = format!("{{type: bind, source: ./dN, target: '{target}'}}");
        check(case, &compose(image, &long, ""));
    }
}

#[test]
fn the_innermost_mount_counts_and_so_does_the_volume_of_the_image() {
    const PARENT: &str = "'dN:/var/lib/kafka'";
    const TMPFS: &str = "{type: tmpfs, target: /data/log}";
    for (volumes, log_dirs, case) in [
        (PARENT, "/var/lib/kafka/data/log", HIDDEN),
        (PARENT, "/var/lib/kafka/data/$$HOST", HIDDEN),
        (PARENT, "/var/lib/kafka/a,/var/lib/kafka/data", HIDDEN),
        (PARENT, "/var/lib/kafka/data-1", PASSES),
        (
            "'dN:/var/lib/kafka/data/log'",
            "/var/lib/kafka/data/log",
            PASSES,
        ),
        (&format!("'dN:/data', {TMPFS}"), "/data/log/a", EPHEMERAL),
        (&format!("'dN:/data/log/a', {TMPFS}"), "/data/log/a", PASSES),
        (TMPFS, "/data/log", EPHEMERAL),
    ] {
        check(case, &confluent(volumes, log_dirs));
    }

    let native = compose("apache/kafka-native:4.1.0", PARENT, "/var/lib/kafka/data");
    check(PASSES, &native);
    check(HIDDEN, &native.replace("-native", ""));
}

#[test]
fn a_service_without_a_data_volume_is_at_risk() {
    for image in [
        "apache/kafka:4.1.0",
        "confluentinc/cp-kafka:7.9.0",
        "bitnami/kafka:3.7",
    ] {
        check(NO_VOLUME, &compose(image, "", ""));
        check(NO_VOLUME, &compose(image, "'./a:/etc/kafka/secrets'", ""));
        check(DEFAULT_OUTSIDE, &compose(image, "'./aN:/certs'", ""));
    }

    let version_1 = |volumes| {
        let services = confluent(volumes, "").replace("services:\n", "");
        services.replace("    image:", "    links: [zookeeper]\n    image:")
    };
    check(NO_VOLUME, &version_1(""));
    check(PASSES, &version_1("'dN:/var/lib/kafka/data'"));

    let shell = "  shell:\n    image: confluentinc/cp-kafka:7.9.0\n    command: bash\n";
    check(PASSES, &(confluent("'dN:/var/lib/kafka/data'", "") + shell));
}

#[test]
fn storage_is_the_last_risk() {
    let text = confluent("", "")
        + "  app:\n    image: a\n    environment: [CONNECT_STATUS_STORAGE_REPLICATION_FACTOR=1]\n";
    assert_eq!(
        import(&text).assessment.reasons,
        [
            Problem::SingleReplica("status.storage".into()),
            Problem::NoDataVolume
        ]
        .map(Reason::Hazard)
    );
}

#[test]
fn the_metadata_log_must_be_on_a_volume_too() {
    let file = read("combined-metadata-outside.yml");
    check(OUTSIDE, &file.replace("'broker,controller'", "broker"));
    check(
        PASSES,
        &file.replace("kafka/metadata", "kafka/data/metadata"),
    );
}

#[test]
fn a_log_directory_that_was_not_used_is_unknown() {
    let cp = confluent("'dN:/var/lib/kafka/data'", "");
    let bitnami = compose("bitnami/kafka:3.7", "'dN:/bitnami/kafka'", "");
    let debezium = compose("quay.io/debezium/kafka:2.7", "'dN:/kafka/data'", "");
    for (file, variable, case) in [
        (&cp, "KAFKA_CFG_LOG_DIRS: /tmp/log", UNUSED),
        (&cp, "KAFKA_LOG_DIR: /tmp/log", UNUSED),
        (&cp, "KAFKA_DATA_DIRS: /tmp/log", UNUSED),
        (&bitnami, "KAFKA_METADATA_LOG_DIR: /tmp/log", UNUSED),
        (&debezium, "KAFKA_LOG_DIRS: /tmp/log", UNUSED),
        (&cp, "LOG_DIR: /var/log/kafka", PASSES),
        (&cp, "KAFKA_OPTS: -Dkafka.logs.dir=/logs -Da=b", PASSES),
        (&cp, "KAFKA_NUM_RECOVERY_THREADS_PER_DATA_DIR: 2", PASSES),
        (&cp, "KAFKA_LOG_DIR_FAILURE_TIMEOUT_MS: 1000", PASSES),
        (&bitnami, "KAFKA_LOG_DIR: /opt/bitnami/kafka/logs", PASSES),
    ] {
        check(case, &with_variable(file, variable));
    }

    let chart = "overrideConfiguration:\n  default.replication.factor: 3\n";
    check(UNUSED, &format!("{chart}  log.dirs: /tmp/log\n"));
    let run =
        "docker run -e KAFKA_DEFAULT_REPLICATION_FACTOR=3 -e KAFKA_LOG_DIRS=/a apache/kafka:4.1.0";
    check(UNUSED, run);
    // No container mounts this file.
    check(UNUSED, &format!("{cp}---\n{CONFIG}log.dirs=/tmp/log\n"));
    check(PASSES, &format!("{CONFIG}log.dirs=/srv/log\n"));
}

const CONFIG: &str = "process.roles=broker\ndefault.replication.factor=3\nmin.insync.replicas=2\n";

#[test]
fn a_mounted_config_in_the_input_places_the_log() {
    let volumes = "'dN:/data', './server.properties:/mnt/shared/config/server.properties'";
    let apache = |log_dirs| compose("apache/kafka:4.1.0", volumes, log_dirs);
    let second = format!("log.dirs=/data/a\n---\n{CONFIG}log.dirs=");
    for (variable, keys, case) in [
        ("", "log.dirs=/data/log", PASSES),
        ("", "log.dirs=/data/log\nlog.dir=/tmp", PASSES),
        ("", "log.dirs=/data/log,/tmp/log", OUTSIDE),
        ("", "log.dir=/tmp/log", OUTSIDE),
        ("", "log.dirs=/data\nmetadata.log.dir=/meta", OUTSIDE),
        ("", "", DEFAULT_OUTSIDE),
        ("", "log.dirs=${LOG}", UNCHECKED),
        ("", "log.dirs=/data\nlog_dirs=/tmp", UNUSED),
        ("", &format!("{second}/data/b"), PASSES),
        ("", &format!("{second}/tmp/b"), UNCHECKED),
        ("/data", "log.dirs=/tmp/log", PASSES),
        ("/tmp/log", "log.dirs=/data", OUTSIDE),
    ] {
        let config = format!("{CONFIG}{keys}\n");
        check(case, &format!("{}---\n{config}", apache(variable)));
        check(case, &format!("{config}---\n{}", apache(variable)));
    }
}

#[test]
fn bitnamis_rendered_chart_is_checked_against_its_config_map() {
    let file = read("bitnami-rendered.yaml");
    let key = "log.dir=/bitnami/kafka/data";
    check(PASSES, &file);
    check(PASSES, &file.replace(key, ""));
    check(OUTSIDE, &file.replace(key, "log.dir=/data"));
    check(EPHEMERAL, &file.replace(key, "log.dir=/tmp/data"));
}

#[test]
fn a_controller_needs_only_its_metadata_log_on_the_volume() {
    let controller = |directory: &str| {
        let brokers = compose("apache/kafka:4.1.0", "", "");
        let (_, variables) = brokers.rsplit_once("environment:\n").expect("variables");
        format!(
            "{brokers}  c:\n    image: apache/kafka:4.1.0\n    volumes: ['c:/metadata']\n    \
             environment:\n{variables}      KAFKA_PROCESS_ROLES: controller\n      \
             KAFKA_METADATA_LOG_DIR: {directory}\n"
        )
    };
    let is_flagged =
        |text: String| format!("{:?}", import(&text).problems).contains("OutsideVolume");
    assert!(!is_flagged(controller("/metadata")));
    assert!(is_flagged(controller("/other")));
}

#[test]
fn storage_that_cannot_be_decided_is_unknown() {
    let is_noted = |text: &str| document(text)["unchecked_storage"].is_object();
    let with =
        |text: String, key: &str| text.replace("    volumes:", &format!("    {key}\n    volumes:"));
    let elsewhere = || confluent("'dN:/data'", "");
    let wurstmeister = || compose("wurstmeister/kafka", "'dN:/kafka'", "");

    for text in [
        confluent("'dN:/data'", "${LOG}"),
        confluent("'dN:/data'", "${A:-/a}/${B}"),
        confluent("'dataN:${TARGET}'", ""),
        confluent("'dN:/data/N'", "/data/$$ID"),
        with(elsewhere(), "volumes_from: [disk]"),
        with(
            elsewhere(),
            "command: LOG_DIRS=/a /etc/confluent/docker/run",
        ),
        wurstmeister(),
    ] {
        check(UNCHECKED, &text);
        assert!(is_noted(&text), "{text}");
    }
    for key in ["env_file: kafka.env", "command: kafka-server-start /a.conf"] {
        let text = with(elsewhere(), key);
        check(UNCHECKED, &text);
    }
    for text in [
        elsewhere(),
        confluent("", "${LOG}"),
        confluent("'dN:/data'", "/data/$$ID"),
        with(wurstmeister(), "hostname: kafka"),
    ] {
        assert!(!is_noted(&text), "{text}");
    }
}

#[test]
fn a_file_that_is_not_in_the_input_may_name_the_log_directory() {
    const MOUNTED: &str = "| Unknown | MountedConfig";
    let apache = |config: &str| compose("apache/kafka:4.1.0", &format!("'dN:/data', {config}"), "");
    check(MOUNTED, &apache("'${CONF:-./conf}:/mnt/shared/config:ro'"));
    check(MOUNTED, &apache("'C:/conf:/mnt/shared/config'"));
    let config =
        "    configs: [{source: a, target: /mnt/shared/config/server.properties}]\n    volumes:";
    check(MOUNTED, &apache("").replace("    volumes:", config));

    // These volumes start empty.
    check(DEFAULT_OUTSIDE, &apache("/mnt/shared/config"));
    let named = apache("'conf:/mnt/shared/config'");
    check(
        DEFAULT_OUTSIDE,
        &format!("{named}volumes: {{conf: {{}}}}\n"),
    );

    let unmerged = "| Unknown | UncertainConfig(UnmergedService)";
    let named_elsewhere =
        "services:\n  broker1:\n    environment: [KAFKA_LOG_DIRS=/var/lib/kafka/data]\n";
    check(
        &format!("apache-volume-unused.yml {unmerged}"),
        named_elsewhere,
    );
}

#[test]
fn the_advice_names_the_variable_or_the_path() {
    for (file, advice) in [
        ("apache-volume-unused.yml", "Set KAFKA_LOG_DIRS to"),
        ("debezium-log-dirs.yml", "Set KAFKA_DATA to"),
        ("claim-on-parent.yaml", "at /var/lib/kafka/data itself"),
    ] {
        let report = import(&read(file));
        let said =
            words::advice_for_reason(&Text::english(), &report, &report.assessment.reasons[0]);
        assert!(
            said.as_ref().is_some_and(|it| it.contains(advice)),
            "{said:?}"
        );
    }

    let debezium = read("debezium-log-dirs.yml");
    check(PASSES, &debezium.replace("KAFKA_LOG_DIRS", "KAFKA_DATA"));
}

#[test]
fn two_services_must_not_share_a_log_directory() {
    for (volumes, log_dirs, case) in [
        ("'d:/var/lib/kafka/data'", "", SHARED),
        ("'./d:/var/lib/kafka'", "/var/lib/kafka/log", SHARED),
        ("'d:/dataN'", "/dataN/log", SHARED),
        ("{type: bind, source: /srv, target: /d}", "/d", SHARED),
        ("'d:/data'", "/data/N", PASSES),
        ("'d:/data'", "/data/$$HOST", PASSES),
        ("'/var/lib/kafka/data'", "", ANONYMOUS),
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
    let named_after_host = compose("wurstmeister/kafka", "'d:/kafka'", "");
    check(
        PASSES,
        &named_after_host.replace("    image:", "    hostname: ${HOST}\n    image:"),
    );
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
    const DATA: &str = "{name: d, mountPath: /var/lib/kafka/data}";
    const CLAIM: &str = "{metadata: {name: d}}";
    const ONE_CLAIM: &str = "{name: d, persistentVolumeClaim: {claimName: c}}";
    for (mounts, volumes, claims, case) in [
        (DATA, "", CLAIM, PASSES),
        (DATA, "{name: d, hostPath: {path: /srv}}", "", PASSES),
        (DATA, "{name: d, hostPath: {path: /tmp/a}}", "", TEMPORARY),
        (DATA, "{name: d, flexVolume: {}}", "", UNCHECKED),
        (
            &DATA.replace('}', ", readOnly: true}"),
            "",
            CLAIM,
            READ_ONLY,
        ),
        (
            DATA,
            &ONE_CLAIM.replace("c}", "c, readOnly: true}"),
            "",
            READ_ONLY,
        ),
        (DATA, "{name: d, emptyDir: {}}", "", EPHEMERAL),
        (DATA, "{name: d, ephemeral: {}}", "", EPHEMERAL),
        ("", "", CLAIM, NO_VOLUME),
        (
            "{name: tz, mountPath: /etc/localtime}",
            "{name: tz, hostPath: {path: /etc/localtime}}",
            "",
            NO_VOLUME,
        ),
        ("{name: d, mountPath: /data}", "", CLAIM, OUTSIDE),
        (
            "{name: d, mountPath: /var/lib/kafka}, {name: e, mountPath: /var/lib/kafka/data}",
            "{name: e, emptyDir: {}}",
            CLAIM,
            EPHEMERAL,
        ),
        ("{name: d, mountPath: /var/lib/kafka}", "", CLAIM, HIDDEN),
        (
            "{name: d, mountPath: /var/lib/kafka/data/, subPath: data}",
            "",
            CLAIM,
            PASSES,
        ),
        (DATA, ONE_CLAIM, "", SHARED),
        (
            "{name: d, mountPath: /var/lib/kafka/data, subPathExpr: $(POD)}",
            ONE_CLAIM,
            "",
            PASSES,
        ),
        ("'${MOUNT}'", "", CLAIM, UNCHECKED),
    ] {
        check(case, &stateful_set(mounts, volumes, claims));
    }

    let by_default = |mounts: &str| {
        stateful_set(mounts, "{name: e, emptyDir: {}}", CLAIM).replace("KAFKA_LOG_DIRS", "OTHER")
    };
    let (empty, claim) = ("{name: e, mountPath: /tmp}", "{name: d, mountPath: /logs}");
    check(EPHEMERAL, &by_default(&format!("{empty}, {claim}")));
    check(EPHEMERAL, &by_default(&format!("{empty}, {DATA}")));
    check(DEFAULT_OUTSIDE, &by_default(DATA));
    let inner = "{name: d, mountPath: /tmp/kafka-logs}";
    check(PASSES, &by_default(&format!("{empty}, {inner}")));

    let without_volume = read("statefulset-without-volume.yaml");
    for kind in ["Deployment", "DaemonSet"] {
        check(NO_VOLUME, &without_volume.replace("StatefulSet", kind));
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
        ("apache-volume-unused.yml", 5),
        ("apache-claim-unused.yaml", 32),
        ("bitnami-volume-elsewhere.yml", 5),
        ("claim-on-parent.yaml", 28),
        ("statefulset-without-volume.yaml", 11),
    ] {
        assert_eq!(import(&read(file)).problems[0].0.line, line, "{file}");
    }
    assert_eq!(lines_of_reasons(&read("log-dirs-variable.yml")), [10]);
}

#[test]
fn a_command_that_deletes_from_the_data_volume_is_unknown() {
    const ERASED: &str = "| Unknown | Unchecked(ErasedVolume)";
    let pod = read("init-wipes-data.yaml");
    let original = r#"["sh", "-c", "rm -rf /var/lib/kafka/data/*"]"#;
    for (command, case) in [
        ("[/bin/rm, -r, /var/lib/kafka/data/orders-0]", ERASED),
        (
            "[sh, -c, 'cd /var/lib/kafka/data && rm -rf lost+found *']",
            ERASED,
        ),
        ("[sh, -c, 'ls /var/lib/kafka/data | xargs rm']", ERASED),
        (
            "[find, /var/lib/kafka/data, -mindepth, '1', -delete]",
            ERASED,
        ),
        (
            "[sh, -c, 'rm -rf \"$DATA/lost+found/\" 2>/dev/null || true']",
            PASSES,
        ),
        ("[chown, -R, '1000', /var/lib/kafka/data]", PASSES),
    ] {
        check(case, &pod.replace(original, command));
    }
    check(PASSES, &pod.replacen("- name: data", "- name: scratch", 1));

    let brokers = confluent("'./data/N:/var/lib/kafka/data'", "");
    for (source, case) in [
        ("./data/2", ERASED),
        ("./data", ERASED),
        ("./cache", PASSES),
    ] {
        let service = format!("{{image: busybox, command: rm -rf /d, volumes: ['{source}:/d']}}");
        check(case, &format!("{brokers}  clean: {service}\n"));
    }

    let chart = read("chart-existing-claim.yaml").replace("    existingClaim: kafka-data\n", "");
    let init = "{command: [rm, -r, /d/data], volumeMounts: [{name: data, mountPath: /d}]}";
    check(PASSES, &chart);
    check(ERASED, &format!("{chart}  initContainers: [{init}]\n"));
}

#[test]
fn the_pods_of_a_chart_cannot_share_an_existing_claim() {
    let chart = "overrideConfiguration: {default.replication.factor: 3, min.insync.replicas: 2}\n";
    for (values, case) in [
        ("controller: {persistence: {existingClaim: a}}", SHARED),
        (
            "broker: {replicaCount: 2, persistence: {existingClaim: a}}",
            SHARED,
        ),
        (
            "broker: {replicaCount: 1, persistence: {existingClaim: a}}",
            PASSES,
        ),
        ("controller: {persistence: {existingClaim: ''}}", PASSES),
    ] {
        check(case, &format!("{chart}{values}\n"));
    }
    let old = "replicaCount: 3\ndefaultReplicationFactor: 3\npersistence: {existingClaim: a}\n";
    check(SHARED, old);
}

#[test]
fn a_config_without_a_container_names_the_directories_of_a_host() {
    for (keys, case) in [
        ("log.dir=/dev/shm/kafka", TEMPORARY),
        ("log.dirs=/srv/a,/tmp/b", TEMPORARY),
        ("log.dirs=/srv/a\nmetadata.log.dir=/run/kafka", TEMPORARY),
        ("log.dirs=/srv/a\nlog.dir=/tmp/kafka-logs", PASSES),
        ("log.dirs=/tmpdata/kafka", PASSES),
    ] {
        check(case, &format!("{CONFIG}{keys}\n"));
    }
}

#[test]
fn a_config_that_an_image_may_not_start_from_is_unknown() {
    const UNDECIDED: &str = "| Unknown | UncertainConfig(UndecidedConfigFile)";
    let debezium = read("debezium-kraft-mounted.yml");
    let with_role = debezium.replace("CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qk", "NODE_ROLE: combined");
    check(
        &format!("debezium-server.properties {UNDECIDED}"),
        &with_role,
    );

    for tag in ["3.3.2", "3.4", "3.1.2-debian-11-r7"] {
        let file = read("bitnami-33-opt-mount.yml").replace("3.3.2", tag);
        check(&format!("bitnami-server.properties {UNDECIDED}"), &file);
        let problems = import(&file).problems;
        let is_ignored = |(_, it): &(_, Problem)| matches!(it, Problem::IgnoredKey(_));
        assert!(!problems.iter().any(is_ignored), "{problems:?}");
    }
}
