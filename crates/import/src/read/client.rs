//! Client libraries and frameworks: their defaults, profiles and channels.

use std::rc::Rc;

use highwater_core::clients::Client;

use super::context::Context;
use super::line::Line;
use crate::entry::{Layer, Scope};
use crate::keys::{self, ACKS, REPLICATION_FACTOR};
use crate::location::Location;
use crate::parsed_input::{Format, ParsedInput};
use crate::software::{self, MIRROR_MAKER, QUARKUS};

/// The start of a kafka-go `WriterConfig` literal. Its `acks` defaults to `all`, and
/// `RequiredAcks: 0` selects that default.
pub const KAFKA_GO_WRITER_CONFIG_MARKER: &str = "kafka.WriterConfig{";

/// Substrings of source code or dependency lists, and the client library that each indicates.
const LIBRARY_MARKERS: [(&str, Client); 13] = [
    ("sarama.NewConfig", Client::Sarama),
    ("sarama.NewSyncProducer", Client::Sarama),
    ("sarama.NewAsyncProducer", Client::Sarama),
    ("kafka.Writer{", Client::KafkaGo),
    (KAFKA_GO_WRITER_CONFIG_MARKER, Client::KafkaGo),
    ("kafkajs", Client::KafkaJs),
    ("confluent_kafka", Client::Librdkafka),
    ("confluent-kafka-go", Client::Librdkafka),
    ("Confluent.Kafka", Client::Librdkafka),
    ("rdkafka", Client::Librdkafka),
    ("kafka-python==2", Client::KafkaPython2),
    ("kafka-python==3", Client::KafkaPython),
    ("new KafkaProducer", Client::Java),
];

/// The prefixes of Spring properties that configure a producer, from lowest to highest precedence.
const SPRING_KEY_PREFIXES: [&str; 6] = [
    "spring.cloud.stream.kafka.binder.",
    "spring.kafka.properties.",
    "spring.kafka.producer.",
    "spring.kafka.producer.properties.",
    "spring.cloud.stream.kafka.binder.configuration.",
    "spring.cloud.stream.kafka.binder.producer.properties.",
];

/// The key suffixes that follow the name of a Quarkus channel, as in
/// `mp.messaging.outgoing.NAME.topic`.
const QUARKUS_CHANNEL_KEY_SUFFIXES: [&str; 6] = [
    ".connector",
    ".topic",
    ".acks",
    ".key.serializer",
    ".value.serializer",
    ".bootstrap.servers",
];

/// Adds MirrorMaker's defaults if `source` configures mirroring. Does nothing if it sets
/// `replication.factor` itself.
pub fn add_mirror_maker_defaults(source: &str, lines: &[Line], parsed: &mut ParsedInput) {
    let copies_topics = |text: &str| {
        text.contains("MirrorSourceConnector")
            || text.trim_start().starts_with("sourceConnector:")
            || (text.contains("->") && text.contains(".enabled") && text.contains("true"))
    };
    let sets_factor = |text: &str| {
        let mut keys = text.split([' ', '"', '\'', '=', ':', '{', ',']);
        keys.any(|key| key == REPLICATION_FACTOR)
    };

    // Without its first letter, the word matches both `MirrorSourceConnector` and
    // `sourceConnector`.
    if !source.contains("ourceConnector") && !MIRROR_MAKER.matches_markers(source) {
        return;
    }
    let mut lines = lines.iter().filter(|line| !line.is_comment());
    if !lines.clone().any(|line| sets_factor(line.text))
        && let Some(line) = lines.find(|line| copies_topics(line.text))
    {
        parsed.add_software(&MIRROR_MAKER);
        for (name, value) in MIRROR_MAKER.defaults {
            parsed.add_implied_setting(line.at, Scope::SoftwareDefault, name, value);
        }
    }
}

/// Adds the defaults of the libraries that the text uses.
pub fn read_libraries(lines: &mut [Line], parsed: &mut ParsedInput) {
    // The section and marker of the last library found.
    let mut previous = None;
    for line in lines
        .iter()
        .filter(|line| !line.text.is_empty() && !line.is_comment())
    {
        let library = LIBRARY_MARKERS
            .iter()
            .find(|(mark, _)| mentions_library(line.text, mark));
        // Skip lines with "rdkafka#", because they are kcat's log output and say nothing about the
        // user's producers.
        if let Some(&(mark, client)) = library
            && !line.text.contains("rdkafka#")
        {
            parsed.has_client = true;
            parsed.add_software(&software::CLIENT_LIBRARIES);
            parsed.has_kafka_python_version |=
                matches!(client, Client::KafkaPython | Client::KafkaPython2);

            let is_repeat = previous == Some((line.section, mark));
            previous = Some((line.section, mark));
            if !is_repeat {
                add_library_defaults(client, mark, line, parsed);
            }
        } else if line.text.contains("KafkaProducer(") {
            // Without `new`, this is kafka-python. Its default `acks` is ambiguous, because
            // versions 2 and 3 differ.
            parsed.formats.insert(Format::Properties);
            parsed.has_client = true;
            parsed.has_ambiguous_client = true;
        }
    }

    if previous.is_some() {
        erase_kafka_go_zero_acks(lines);
    }
}

fn add_library_defaults(client: Client, mark: &str, line: &Line, parsed: &mut ParsedInput) {
    let layer = Layer::new(Scope::SoftwareDefault, line.section);
    for (name, value) in keys::client_defaults(client) {
        let waits_for_all = name == ACKS && mark == KAFKA_GO_WRITER_CONFIG_MARKER;
        let value = if waits_for_all { "all" } else { &value };
        parsed.add_setting(Format::Properties, line.at, layer.clone(), name, value);
    }
}

/// Whether `text` contains the library name `mark`. A match followed by `_`, as in
/// `confluent_kafka_topic`, does not count.
fn mentions_library(text: &str, mark: &str) -> bool {
    // Check `contains` first, because most lines do not match and it rejects them several times
    // faster than `split`.
    text.contains(mark) && text.split(mark).skip(1).any(|rest| !rest.starts_with('_'))
}

/// Blanks each line that sets `RequiredAcks` to zero inside a `kafka.WriterConfig`, where zero
/// means "use the default".
fn erase_kafka_go_zero_acks(lines: &mut [Line]) {
    let mut depth = 0_usize;
    for line in lines {
        let inside = match line.text.split_once(KAFKA_GO_WRITER_CONFIG_MARKER) {
            Some((_, rest)) => {
                depth = 1;
                rest
            }
            None if depth > 0 => line.text,
            None => continue,
        };
        depth = (depth + inside.matches('{').count()).saturating_sub(inside.matches('}').count());

        let value = inside.split_once("RequiredAcks:").map(|(_, value)| value);
        let value = value.and_then(|value| value.split([',', '}']).next());
        let is_zero =
            value.is_some_and(|value| value.trim() == "0" || value.contains("RequireNone"));
        if is_zero && !line.text.contains("kafka.Writer{") {
            line.text = "";
        }
    }
}

/// Records the literal value after each `acks` in `code`, as in `put(ACKS_CONFIG, "1")` or
/// `{'acks': 1}`. Stops and returns false at the first `acks` that has no valid literal.
pub fn read_literal_acks(
    code: &str,
    at: Location,
    context: &Context,
    parsed: &mut ParsedInput,
) -> bool {
    code.to_ascii_lowercase().split("acks").skip(1).all(|rest| {
        let rest = rest
            .trim_start_matches("_config")
            .trim_start_matches(|c| " \t\"',:=>(]".contains(c));
        let after =
            rest.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || "-.".contains(c));
        let value = &rest[..rest.len() - after.len()];
        let after = after.trim_start_matches(['"', '\'', ' ']);
        // The value must not begin a longer expression. `--` starts a command's next flag.
        let is_whole =
            after.is_empty() || after.starts_with([',', ';', ')', '}']) || after.starts_with("--");
        let is_literal = is_whole && keys::validate(ACKS, value).is_ok();

        if is_literal {
            let layer = Layer {
                section: context.layer.section,
                is_unverified: !context.passes_settings_to_kafka(),
                ..Layer::default()
            };
            parsed.has_client = true;
            parsed.add_setting(context.format, at, layer, ACKS, value);
        }
        is_literal
    })
}

/// The profile in a name such as `application-prod.yml`.
pub fn profile_of_file(path: &str) -> Option<Rc<str>> {
    let name = path.rsplit(['/', '\\']).next()?;
    let (profile, _extension) = name.strip_prefix("application-")?.rsplit_once('.')?;
    Some(profile.into())
}

/// Whether Spring Boot ignores a producer setting because it is at the wrong `path`. For example,
/// it ignores `spring.kafka.producer.enable.idempotence`, which belongs below
/// `spring.kafka.producer.properties`.
pub fn is_ignored_by_spring(path: &str) -> bool {
    match path.strip_prefix("spring.kafka.producer.") {
        Some(rest) => !["acks", "retries"].contains(&rest) && !rest.starts_with("properties."),
        None => path == "spring.kafka.acks",
    }
}

/// Whether a framework's key implies a producer with that framework's default `acks`.
#[derive(PartialEq, Eq)]
enum ImpliedDefault {
    Absent,
    Certain,
    /// The default depends on a version or on code that the input does not show.
    Uncertain,
}

/// Reads a Spring or Quarkus key. Stores its profile, channel and Spring precedence in `layer`, and
/// records any profiles and defaults that it implies.
pub fn read_framework(
    path: &str,
    key: &str,
    value: &str,
    at: Location,
    context: &Context,
    layer: &mut Layer,
    parsed: &mut ParsedInput,
) {
    let format = context.format;
    // Quarkus puts the profile in the key, as in `%prod.kafka.acks`.
    if let Some((profile, _)) = key.strip_prefix('%').and_then(|key| key.split_once('.')) {
        layer.profile = Some(profile.into());
    }
    if read_profiles(path, value, layer, parsed) {
        parsed.formats.insert(format);
    }

    let implied = if let Some((_, rest)) = path.split_once("mp.messaging.outgoing.") {
        read_quarkus_channel(rest, value, layer)
    } else if path.contains("spring.kafka.") || path.contains("spring.cloud.stream.") {
        read_spring_key(path, layer)
    } else if path.ends_with("kafka.bootstrap.servers")
        && !software::is_env_variable(key)
        && context.applications.contains(&&QUARKUS)
    {
        // Add the Kafka connector's defaults without seeing a channel, because Quarkus channels may
        // be declared only in code.
        ImpliedDefault::Uncertain
    } else {
        return;
    };

    parsed.has_client = true;
    parsed.formats.insert(format);
    if implied != ImpliedDefault::Absent {
        // Record the defaults under `prod` for a Quarkus `%dev` or `%test` key, because production
        // ignores that key.
        let profile = match layer.profile.as_deref() {
            Some("dev" | "test") if layer.spring_rank.is_none() => Some("prod".into()),
            _ => layer.profile.clone(),
        };
        let layer = Layer {
            is_uncertain: implied == ImpliedDefault::Uncertain,
            profile,
            scope: Scope::SoftwareDefault,
            key: None,
            ..layer.clone()
        };
        // Use Quarkus's defaults for Spring Cloud Stream too, because they are the same up to its
        // version 5.0.1.
        for (name, value) in QUARKUS.defaults {
            parsed.add_setting(format, at, layer.clone(), name, value);
        }
    }
}

/// Stores the channel in `layer`. `rest` is the key's path after `mp.messaging.outgoing.`.
fn read_quarkus_channel(rest: &str, value: &str, layer: &mut Layer) -> ImpliedDefault {
    let channel = QUARKUS_CHANNEL_KEY_SUFFIXES
        .iter()
        .find_map(|attribute| rest.strip_suffix(attribute));
    layer.channel = channel.map(Rc::from);

    let is_other_connector = rest.ends_with(".connector") && !value.contains("kafka");
    if channel.is_some() && !is_other_connector {
        ImpliedDefault::Certain
    } else {
        ImpliedDefault::Absent
    }
}

/// Stores the key's precedence and binding in `layer`. Only Spring Cloud Stream implies a default.
fn read_spring_key(path: &str, layer: &mut Layer) -> ImpliedDefault {
    let group = SPRING_KEY_PREFIXES
        .iter()
        .rposition(|group| path.contains(group));
    // A key with none of the prefixes, such as a binding's own, has the highest precedence.
    layer.spring_rank = Some(group.unwrap_or(SPRING_KEY_PREFIXES.len()) as u8);

    let has_default = if path.contains("kafka.streams.") {
        layer.channel = Some("streams".into());
        false
    } else if let Some((_, rest)) = path.split_once(".bindings.") {
        // Only an output binding has a producer.
        let output = rest
            .strip_suffix(".destination")
            .filter(|name| !is_input_binding(name));
        layer.channel = output
            .or(rest.split_once(".producer.").map(|(name, _)| name))
            .map(Rc::from);
        layer.channel.is_some()
    } else {
        path.contains("spring.cloud.stream.")
    };

    if has_default {
        ImpliedDefault::Uncertain
    } else {
        ImpliedDefault::Absent
    }
}

/// Whether a binding's dotted name shows it to be a consumer's. Spring names a function's bindings
/// like `orders-in-0` and `orders-out-0`; other names are the application's choice.
fn is_input_binding(name: &str) -> bool {
    let words: Vec<_> = name.split('.').collect();
    match words[..] {
        [.., direction @ ("in" | "out"), index] if index.parse::<u32>().is_ok() => {
            direction == "in"
        }
        _ => name.contains("input") && !name.contains("output") && !words.contains(&"out"),
    }
}

/// Records a key that activates or declares profiles. Returns whether it is
/// `spring.profiles.active` or `quarkus.profile`.
fn read_profiles(path: &str, value: &str, layer: &Layer, parsed: &mut ParsedInput) -> bool {
    /// A longer list of profiles is not evaluated.
    const MAX_BYTES: usize = 200;
    let profiles = &mut parsed.profiles;
    // These characters mark a placeholder or an expression, whose value is known only at run time.
    let is_plain = value.len() <= MAX_BYTES && !value.contains(['$', '@', '{', '(']);
    match path {
        "spring.profiles.active" | "quarkus.profile" => {
            profiles.is_undecided |= !is_plain || !profiles.activated.is_empty();
            if !profiles.is_undecided {
                profiles
                    .activated
                    .extend(value.split(',').map(|name| name.trim().to_owned()));
            }
            return true;
        }
        "spring.profiles" | "spring.config.activate.on.profile" => {
            profiles.is_undecided |= !is_plain
                || profiles
                    .by_section
                    .insert(layer.section, value.into())
                    .is_some();
        }
        _ => {
            profiles.is_undecided |= path.starts_with("spring.profiles.include")
                || path.starts_with("spring.profiles.group")
        }
    }
    false
}
