//! Recognizes the program that a Compose service, a Kubernetes container or a Helm chart runs.

use super::image::Image;
use super::mount;
use super::tree::{EXPRESSION, Node};

const NON_BROKER_COMMAND_MARKERS: [&str; 6] = [
    "kafka-topics",
    "kafka-console",
    "kafka-configs",
    "perf-test",
    "sleep",
    "tail ",
];

/// The startup scripts of known broker images and of Bitnami's Helm chart. They turn environment
/// variables into settings.
const START_SCRIPTS: [&str; 6] = [
    "/docker/run",
    "/docker/configure",
    "/run.sh",
    "entrypoint.sh",
    "start-kafka.sh",
    "/scripts/setup.sh",
];

const CONNECT_IMAGES: [&str; 6] = [
    "confluentinc/cp-kafka-connect",
    "confluentinc/cp-kafka-connect-base",
    "confluentinc/cp-server-connect",
    "confluentinc/cp-server-connect-base",
    "debezium/connect",
    "debezium/connect-base",
];

fn image_name_node(node: &Node) -> Option<&Node> {
    let image = node.get("image")?;
    let name = image.get("repository").or(image.get("application"));
    Some(name.unwrap_or(image))
}

pub fn image_name(node: &Node) -> Option<&str> {
    image_name_node(node)?
        .scalar()
        .filter(|name| !name.is_empty())
}

/// The owner and the name of a container's image. The owner is empty for an official image.
pub fn owner_and_name(node: &Node) -> Option<(&str, &str)> {
    let mut parts = image_name(node)?.rsplit('/');
    let name = parts.next()?.split([':', '@']).next()?;
    let is_owner = |part: &&str| *part != "library" && !part.contains(['.', ':']);
    Some((parts.next().filter(is_owner).unwrap_or_default(), name))
}

/// Returns the broker image of a container or Helm chart, its tag, and the node that states the
/// tag. `None` if the image is unknown or only runs a command-line tool.
pub fn broker_image(node: &Node) -> Option<(Image, &str, &Node)> {
    let name = image_name_node(node)?;
    let (image, inline_tag) = Image::parse(name.scalar()?)?;
    let tag = node.get("image/tag").or(node.get("imageTag"));
    let text = tag.and_then(Node::scalar).unwrap_or(inline_tag);
    (!runs_only_tool(node)).then_some((image, text, tag.unwrap_or(name)))
}

/// Guesses whether a container runs a broker, even with an unknown image such as `acme/kafka`.
pub fn seems_to_run_broker(node: &Node) -> bool {
    let is_kafka = owner_and_name(node).is_some_and(|(_, name)| name == "kafka");
    let mounts_file = mount::all(node).any(|it| it.target.ends_with("/server.properties"));
    (is_kafka || mounts_file) && !runs_only_tool(node)
}

/// Whether a container only runs a command-line tool, for example to create topics, or idles with
/// `sleep` or `tail`.
pub fn runs_only_tool(node: &Node) -> bool {
    !shows_broker(node)
        && command_strings(node).any(|command| {
            NON_BROKER_COMMAND_MARKERS
                .iter()
                .any(|tool| command.contains(tool))
        })
}

/// Whether a container's command or variables are those of a broker or a controller.
fn shows_broker(node: &Node) -> bool {
    calls_kafka_server_start(node)
        || strings_under(node, &["environment", "env"]).any(|variable| {
            ["LISTENERS", "NODE_ID", "PROCESS_ROLES"]
                .iter()
                .any(|word| variable.contains(word))
        })
}

/// Whether a container with a broker's image runs a broker or a controller.
pub fn runs_node(node: &Node) -> bool {
    runs_start_script(node) || shows_broker(node)
}

/// Whether a container has its image's own command, or calls the script of a known image.
pub fn runs_start_script(node: &Node) -> bool {
    let is_known = |command: &str| START_SCRIPTS.iter().any(|script| command.contains(script));
    command_strings(node).next().is_none() || command_strings(node).any(is_known)
}

/// Whether a container's command names a log directory, or is a script that is not known.
pub fn command_may_place_log(node: &Node) -> bool {
    let names_one = |command: &str| command.contains("LOG_DIR") || command.contains("log.dir");
    let is_known = runs_start_script(node) || calls_kafka_server_start(node);
    !is_known || command_strings(node).any(names_one)
}

/// Whether a container calls `kafka-server-start`, bypassing the image's script that turns
/// variables into settings.
pub fn calls_kafka_server_start(node: &Node) -> bool {
    command_strings(node).any(|command| command.contains("kafka-server-start"))
}

/// Whether a container's custom command may bypass the image's script that turns environment
/// variables into settings.
pub fn may_ignore_environment(node: &Node) -> bool {
    node.has_any(&["environment", "env"]) && !runs_start_script(node)
}

/// Whether a container runs a known image of Kafka Connect.
pub fn runs_connect(node: &Node) -> bool {
    owner_and_name(node)
        .is_some_and(|(owner, name)| CONNECT_IMAGES.contains(&&*format!("{owner}/{name}")))
}

/// The place and the value of an environment variable. Its last definition counts.
pub fn variable<'a>(node: &'a Node, name: &str) -> Option<(&'a Node, &'a str)> {
    let defined = variables(node).filter(|(_, key, _)| *key == name).last();
    // Compose takes a variable without a value from its own environment.
    let mut items = node.items("environment").iter();
    let inherited = items.find(|item| item.scalar() == Some(name));
    defined
        .map(|(node, _, value)| (node, value))
        .or(inherited.map(|node| (node, EXPRESSION)))
}

/// The environment variables of a Compose service or a Kubernetes container: each one's place in
/// the document, its name and its value.
pub fn variables(node: &Node) -> impl Iterator<Item = (&Node, &str, &str)> {
    let map = node.get("environment").map(Node::entries);
    let entries = map.unwrap_or_default().iter();
    let entries = entries.filter_map(|(name, value)| Some((value, &**name, value.scalar()?)));
    let items = node.items("environment").iter().filter_map(|item| {
        let (name, value) = item.scalar()?.split_once('=')?;
        Some((item, name, value))
    });
    let env = node.items("env").iter().filter_map(|item| {
        let value = item.text("value").unwrap_or(EXPRESSION);
        Some((item, item.text("name")?, value))
    });
    entries.chain(items).chain(env)
}

pub fn command_strings(node: &Node) -> impl Iterator<Item = &str> {
    strings_under(node, &["command", "entrypoint", "args"])
}

/// The strings directly under any of `keys`: a scalar value, a list's items (or their `name`), or a
/// map's keys.
fn strings_under<'a>(node: &'a Node, keys: &'static [&str]) -> impl Iterator<Item = &'a str> {
    keys.iter().flat_map(move |key| {
        let items = node.items(key).iter();
        let entries = node.get(key).map(Node::entries).unwrap_or_default();
        items
            .filter_map(|item| item.scalar().or(item.text("name")))
            .chain(entries.iter().map(|(key, _)| &**key))
            .chain(
                node.get(key)
                    .filter(|it| !it.is_null())
                    .and_then(Node::scalar),
            )
    })
}
