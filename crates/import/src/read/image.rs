//! Container images of brokers: their names, the Kafka release in their tags, and their log
//! directories.

use highwater_core::kafka::release::Version;

use super::release::{leading_version, strip_scala_version};
use crate::entry::Scope;
use crate::keys::VERSION;
use crate::location::Location;
use crate::log_directory::LogSetting::{self, Dir, Dirs, Metadata};
use crate::parsed_input::{ParsedInput, resolve_placeholder};
use crate::problem::UncertainConfig;
use crate::software::{self as known, Software};

/// The default of Kafka's `log.dir`.
pub const KAFKA_LOG_DIRECTORY: &str = "/tmp/kafka-logs";
/// The log directory in Kafka's sample config for KRaft.
pub const SAMPLE_LOG_DIRECTORY: &str = "/tmp/kraft-combined-logs";
/// Before Kafka 3.6, the variables of Bitnami's image may override a config anywhere else.
pub const OLD_BITNAMI_CONFIG: &[&str] = &["/bitnami/kafka/config"];

/// Where an image keeps its log.
pub struct LogLayout {
    /// The environment variables that place the log. The first is the usual one, and a later one
    /// overrides an earlier one for the same setting.
    pub variables: &'static [(&'static str, LogSetting)],
    /// The log directory if no variable names one.
    pub default: &'static str,
    /// The Dockerfile's `VOLUME` for data. The container runtime puts a temporary volume there
    /// unless a mount has exactly this path.
    pub volumes: &'static [&'static str],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Image {
    Apache,
    ApacheNative,
    Bitnami,
    Confluent,
    ConfluentLocal,
    /// This image's tag is a Debezium release, not a Kafka release.
    Debezium,
    Strimzi,
    Wurstmeister,
}

impl Image {
    /// Recognizes `registry/owner/name:tag`, and returns the image and its tag.
    pub fn parse(reference: &str) -> Option<(Image, &str)> {
        let (path, last) = reference.rsplit_once('/')?;
        let (name, tag) = last.split_once([':', '@']).unwrap_or((last, ""));
        let owner = path.rsplit('/').next()?;
        // `/opt/bitnami/kafka` is a directory.
        if reference.starts_with(['/', '.']) || reference.contains(":/") || reference.contains('=')
        {
            return None;
        }

        let image = match (owner, name) {
            ("confluentinc", "cp-kafka" | "cp-server" | "cp-enterprise-kafka") => Image::Confluent,
            ("confluentinc", "confluent-local") => Image::ConfluentLocal,
            ("apache", "kafka") => Image::Apache,
            ("apache", "kafka-native") => Image::ApacheNative,
            ("wurstmeister", "kafka") => Image::Wurstmeister,
            ("bitnami" | "bitnamilegacy", "kafka") => Image::Bitnami,
            ("debezium", "kafka") => Image::Debezium,
            ("strimzi", "kafka") => Image::Strimzi,
            _ => return None,
        };
        Some((image, tag))
    }

    /// The image's defaults and the keys that it reads. `None` for Strimzi's image, which works
    /// only with its operator.
    pub fn software(self, tag: &str) -> Option<&'static Software> {
        Some(match self {
            Image::Apache | Image::ApacheNative => &known::APACHE_IMAGE,
            Image::Bitnami if tag.starts_with(['0', '1', '2', '3']) => &known::BITNAMI_IMAGE_3,
            Image::Bitnami => &known::BITNAMI_IMAGE_4,
            Image::Confluent => &known::CONFLUENT_IMAGE,
            Image::ConfluentLocal => &known::CONFLUENT_LOCAL_IMAGE,
            Image::Debezium => &known::DEBEZIUM_IMAGE,
            Image::Wurstmeister => &known::WURSTMEISTER_IMAGE,
            Image::Strimzi => return None,
        })
    }

    /// The directories from which the image is known to read a user's `server.properties`.
    /// Confluent's images start from a file that they generate.
    pub fn config_directories(self, tag: &str) -> &'static [&'static str] {
        let release = leading_version(resolve_placeholder("", tag));
        let is_old =
            release == "2" || Version::of_release(release).is_some_and(|it| it < Version::V3_6);
        match self {
            Image::Apache | Image::ApacheNative => &["/mnt/shared/config"],
            Image::Bitnami if is_old => OLD_BITNAMI_CONFIG,
            Image::Bitnami => &["/bitnami/kafka/config", "/opt/bitnami/kafka/config"],
            Image::Wurstmeister => &["/opt/kafka/config"],
            Image::Confluent | Image::ConfluentLocal | Image::Debezium | Image::Strimzi => &[],
        }
    }

    /// Where the image keeps its log, according to the scripts in its [`Software::source`].
    pub fn log_layout(self) -> LogLayout {
        const DIRS: (&str, LogSetting) = ("KAFKA_LOG_DIRS", Dirs);
        const METADATA: (&str, LogSetting) = ("KAFKA_METADATA_LOG_DIR", Metadata);
        const CONFLUENT: LogLayout = LogLayout {
            variables: &[DIRS, METADATA],
            default: "/var/lib/kafka/data",
            volumes: &["/var/lib/kafka/data"],
        };
        const APACHE: LogLayout = LogLayout {
            variables: &[DIRS, ("KAFKA_LOG_DIR", Dir), METADATA],
            default: KAFKA_LOG_DIRECTORY,
            ..CONFLUENT
        };

        match self {
            Image::Apache => APACHE,
            Image::ApacheNative => LogLayout {
                volumes: &[],
                ..APACHE
            },
            Image::Bitnami => LogLayout {
                variables: &[
                    ("KAFKA_CFG_LOG_DIRS", Dirs),
                    ("KAFKA_LOGS_DIRS", Dirs),
                    DIRS,
                    ("KAFKA_CFG_METADATA_LOG_DIR", Metadata),
                ],
                default: "/bitnami/kafka/data",
                volumes: &[],
            },
            Image::Confluent => CONFLUENT,
            Image::ConfluentLocal => LogLayout {
                default: SAMPLE_LOG_DIRECTORY,
                ..CONFLUENT
            },
            // The script overwrites `KAFKA_LOG_DIRS` with `$KAFKA_DATA/$NODE_ID`.
            Image::Debezium => LogLayout {
                variables: &[("KAFKA_DATA", Dirs), METADATA],
                default: "/kafka/data",
                volumes: &["/kafka/data"],
            },
            Image::Wurstmeister => LogLayout {
                variables: &[DIRS],
                default: "/kafka/kafka-logs-$HOSTNAME",
                volumes: &["/kafka"],
            },
            Image::Strimzi => LogLayout {
                variables: &[],
                default: "/var/lib/kafka/data",
                volumes: &[],
            },
        }
    }

    /// Records the Kafka release that an image's tag implies. Marks the config as uncertain if a
    /// Debezium image may ignore the configured voters.
    pub fn read_tag(self, tag: &str, at: Location, parsed: &mut ParsedInput) {
        // A variable such as `${TAG:-7.6.1}` is read as its default value.
        let tag = tag.split_once(":-").map_or(tag, |(_, default)| default);
        if self == Image::Debezium && !debezium_uses_configured_voters(tag) {
            parsed.add_uncertain_config(at, UncertainConfig::OwnQuorum);
        }

        let release = match self {
            Image::Confluent | Image::ConfluentLocal => confluent_release(leading_version(tag)),
            Image::Debezium => None,
            Image::Strimzi => tag
                .split_once("-kafka-")
                .map(|(_, tag)| leading_version(tag).to_owned()),
            Image::Apache | Image::ApacheNative | Image::Bitnami | Image::Wurstmeister => {
                Some(leading_version(strip_scala_version(tag).unwrap_or(tag)).to_owned())
            }
        };

        match release.as_deref() {
            // A tag such as `3` points to the newest 3.x release.
            Some("1") => parsed.add_implied_setting(at, Scope::Inferred, VERSION, "1.1"),
            Some("2") => parsed.add_implied_setting(at, Scope::Inferred, VERSION, "2.8"),
            Some("3") => parsed.add_implied_setting(at, Scope::Inferred, VERSION, "3.9"),
            Some(release) if release.contains('.') => {
                parsed.add_implied_setting(at, Scope::Static, VERSION, release)
            }
            _ => {}
        }
    }
}

/// Whether the tag shows a Debezium release before 3.4, whose image uses the configured voters.
/// From 3.4 the image ignores them and formats every node with `--standalone`.
fn debezium_uses_configured_voters(debezium_tag: &str) -> bool {
    let mut numbers = leading_version(debezium_tag).split('.');
    let mut next = || numbers.next()?.parse::<u32>().ok();
    // A tag without a minor version points to the newest one.
    next().is_some_and(|major| (major, next().unwrap_or(u32::MAX)) < (3, 4))
}

/// The Kafka release in a Confluent Platform release: 5.5 ships Kafka 2.5, and 7.6 ships 3.6.
fn confluent_release(version: &str) -> Option<String> {
    let mut parts = version
        .split('.')
        .map(|part| part.parse::<u8>().ok().map(u32::from));
    let (major, minor) = match (parts.next()??, parts.next()??) {
        (major @ (4 | 5), minor) => (major - 3, minor),
        (3, 3) => (0, 11),
        (3, _) => (0, 10),
        (6, minor) => (2, minor + 6),
        (major @ 7.., minor) => (major - 4, minor),
        _ => return None,
    };
    Some(format!("{major}.{minor}"))
}
