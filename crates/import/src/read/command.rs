//! The options of `kafka-topics.sh`, `kafka-configs.sh` and `docker run`.
//!
//! Commands are often quoted inside `sh -c`, so quotes are dropped rather than parsed.

use super::config_file;
use super::context::Context;
use super::fields::{id, topic_name};
use super::image::Image;
use crate::entry::{Layer, Scope};
use crate::keys::REPLICATION_FACTOR;
use crate::location::Location;
use crate::parsed_input::{ConfigVisibility, ParsedInput};
use crate::problem::UncertainConfig;
use crate::software::Software;

/// Splits a line that holds several commands.
pub fn split(line: &str) -> impl Iterator<Item = &str> {
    line.split(';')
        .flat_map(|part| part.split("&&"))
        .flat_map(|part| part.split("kafka-topics"))
}

fn words(command: &str) -> impl Iterator<Item = &str> {
    command
        .split([' ', '\t', '=', '"', '\''])
        .filter(|word| !word.is_empty())
}

/// The word after the option `name`.
fn option_value<'a>(command: &'a str, name: &str) -> Option<&'a str> {
    words(command).skip_while(|word| *word != name).nth(1)
}

/// The value of `--replication-factor`, or else the fewest replicas in `--replica-assignment`.
fn replication_factor(command: &str) -> Option<String> {
    if let Some(factor) = option_value(command, "--replication-factor") {
        return Some(factor.to_owned());
    }

    let assignment =
        option_value(command, "--replica-assignment").filter(|list| !list.contains('$'))?;
    let counts = assignment
        .split(',')
        .map(|replicas| replicas.split(':').count());
    counts.min().map(|count| count.to_string())
}

/// Reads a shell command's container image and options, and sets the scope for its `key=value`
/// pairs in `context`. Returns whether it read a replication factor.
pub fn read(command: &str, at: Location, context: &mut Context, parsed: &mut ParsedInput) -> bool {
    let has = |wanted| words(command).any(|word| word == wanted);
    let option = |name| option_value(command, name);

    // A `docker run` without `KAFKA_` variables probably runs a command-line tool. Its image is
    // ignored, because the brokers may use a different one.
    if let Some((image, tag)) = words(command).find_map(Image::parse)
        && (command.contains("KAFKA_") || !has("run"))
    {
        image.read_tag(tag, at, parsed);
        if has("run") && context.passes_settings_to_kafka() {
            apply_docker_run_image(command, image.software(tag), at, context, parsed);
            let targets = words(command).flat_map(|word| word.split([':', ',']));
            let mut files = targets
                .filter(|it| it.ends_with("server.properties"))
                .peekable();
            if files.peek().is_some() && !files.any(|it| config_file::is_read_from(image, tag, it))
            {
                parsed.add_uncertain_config(at, UncertainConfig::UndecidedConfigFile);
            }
        }
    }

    if !command.contains("--") {
        return false;
    }
    let factor = replication_factor(command);
    if factor.is_none()
        && !["--create", "--alter", "--config", "--add-config"]
            .into_iter()
            .any(has)
    {
        return false;
    }

    let entity = |kind| {
        if has(kind) {
            option("--entity-name")
        } else {
            None
        }
    };
    let topic = option("--topic").or(entity("topics"));
    context.layer.is_unverified |= !context.passes_settings_to_kafka();
    if topic.is_some() || factor.is_some() {
        parsed.formats.insert(context.format);
        context.layer.scope =
            parsed.add_topic(topic.and_then(topic_name), ConfigVisibility::Hidden);
    } else if let Some(broker) = option("--broker").or(entity("brokers")).and_then(id) {
        context.layer.scope = Scope::Broker(broker);
    } else if has("--entity-default") || has("--broker-defaults") {
        context.layer.scope = Scope::ClusterDefault;
    }

    // A later command for the same topic replaces the value.
    context.layer.key = context.layer.topic().map(Into::into);
    if let Some(factor) = &factor {
        parsed.add_setting(
            context.format,
            at,
            context.layer.clone(),
            REPLICATION_FACTOR,
            factor,
        );
    }
    factor.is_some()
}

/// Makes `context` treat the `key=value` pairs of a `docker run` as a broker's environment. Also
/// adds the image's defaults, unless an `--env-file` or a `server.properties` may override them.
fn apply_docker_run_image(
    command: &str,
    software: Option<&'static Software>,
    at: Location,
    context: &mut Context,
    parsed: &mut ParsedInput,
) {
    context.software = software;
    context.key_root.prefix = Some("env".into());

    let Some(software) = software else { return };
    parsed.add_software(software);
    if command.contains("--env-file") || command.contains("server.properties") {
        parsed.mounted_config.get_or_insert(at);
        return;
    }

    parsed.broker_sections.insert(context.layer.section);
    for (name, value) in software.defaults {
        let layer = Layer::new(Scope::SoftwareDefault, context.layer.section);
        parsed.add_setting(context.format, at, layer, name, value);
    }
}
