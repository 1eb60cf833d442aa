//! Walks a YAML, JSON or HCL document, and gives each setting the topic, container or profile that
//! encloses it.

use super::context::{Context, KeyRoot};
use super::deployment::Deployment;
use super::fields::topic_name;
use super::identify::{SoftwareMatch, identify_software, is_kafka_helm_values};
use super::line::{self, Line};
use super::pair;
use super::tree::{EXPRESSION, Node, Value};
use super::{client, kcat, mention, properties, uncertain_config, yaml};
use crate::entry::Scope;
use crate::keys::{self, MIN_ISR, REPLICATION_FACTOR};
use crate::location::Location;
use crate::parsed_input::{ConfigVisibility, Format, ParsedInput};
use crate::problem::Problem;
use crate::software::{KAFKA, PASS_THROUGH_RESOURCE, Software, join_dotted};

/// The maximum nesting depth that is visited. The YAML parser has its own limit, but aliases can
/// nest deeper than that.
const MAX_DEPTH: usize = 60;
/// Longer keys are truncated to this length. No setting has a key this long.
const MAX_KEY_BYTES: usize = 250;
const ISR_KEYS: [&str; 4] = ["isr", "isrs", "inSyncReplicas", "in_sync_replicas"];
const FACTOR_KEYS: [&str; 5] = [
    "replicationFactor",
    "replication_factor",
    "replication-factor",
    "replication.factor",
    "ReplicationFactor",
];
const TOPIC_KEYS: [&str; 6] = [
    "replicas",
    "replication",
    "partitions",
    "config",
    "configs",
    "topic_name",
];
const NAME_PATHS: [&str; 10] = [
    "spec/topicName",
    "spec/name",
    "metadata/name",
    "topic_name",
    "topicName",
    "topic-name",
    "TopicName",
    "name",
    "Name",
    "topic",
];

/// Reads every YAML and JSON document in a text.
pub fn read_yaml(lines: &mut [Line], context: &Context, parsed: &mut ParsedInput) {
    yaml::parse_all(lines, parsed, |root, lines, parsed| {
        read(root, lines, Format::Yaml, context, parsed)
    });
}

pub fn read(
    root: &Node,
    lines: &[Line],
    format: Format,
    context: &Context,
    parsed: &mut ParsedInput,
) {
    if kcat::is_json(root) {
        return kcat::read_json(root, |node| locate(lines, node.line), parsed);
    }

    if format == Format::Yaml && !context.embedded && may_be_helm_values(root) {
        parsed.chart_sources.insert(lines[0].at.source);
    }

    let mut context = Context {
        format,
        ..context.clone()
    };
    context.layer.section = lines[0].section;
    Visitor {
        lines,
        parsed,
        path: String::new(),
        keys: Vec::new(),
    }
    .visit(root, &context);
}

/// Whether a document may be a Helm `values.yaml`, so that the report can suggest rendering the
/// chart. Values have no fixed schema, so nested YAML counts unless it looks like another format,
/// such as Compose or Spring.
fn may_be_helm_values(root: &Node) -> bool {
    let others = [
        "services",
        "kind",
        "spring",
        "quarkus",
        "mp",
        "Resources",
        "resource",
    ];
    let is_nested = root
        .entries()
        .iter()
        .any(|(_, value)| !value.entries().is_empty());
    is_kafka_helm_values(root) || (is_nested && !root.has_any(&others))
}

fn locate(lines: &[Line], index: usize) -> Location {
    lines[index.min(lines.len() - 1)].at
}

struct Visitor<'a> {
    lines: &'a [Line<'a>],
    parsed: &'a mut ParsedInput,
    /// The keys from the root to the current node. A list's items repeat its key.
    keys: Vec<&'a str>,
    /// The dotted path from the document's root to the current node. Unlike `keys`, it does not
    /// repeat a list's key.
    path: String,
}

impl<'a> Visitor<'a> {
    fn visit(&mut self, node: &'a Node, context: &Context) {
        if self.parsed.exceeded.is_some() {
            return;
        }

        let key = self.key(0);
        let at = locate(self.lines, node.line);
        if self.keys.len() > MAX_DEPTH {
            return self.parsed.warn(at, Problem::InvalidSyntax);
        }
        if ISR_KEYS.iter().any(|isr| key.eq_ignore_ascii_case(isr)) {
            return self.parsed.warn(at, Problem::UnreadPartition);
        }

        match &node.value {
            Value::Scalar(value) => self.visit_scalar(value, node.line, context),
            // A list of replicas is a partition's assignment, as in a reassignment plan, which is
            // not read.
            Value::List(_) if key == "replicas" => self.parsed.warn(at, Problem::UnreadPartition),
            Value::List(items) => self.visit_list(items, node.line, context),
            Value::Map(_) => self.visit_map(node, context.clone()),
        }
    }

    fn visit_list(&mut self, items: &'a [Node], line: usize, context: &Context) {
        // A list with an option in it holds the arguments of one command.
        let scalars = || items.iter().filter_map(Node::scalar);
        if scalars().any(|item| item.starts_with("--")) {
            let command = scalars().collect::<Vec<_>>().join(" ");
            return self.visit_embedded_text(&command, line, context);
        }

        self.keys.push(self.key(0));
        let lists_topics = items.iter().any(|item| self.is_topic(item, context));
        for item in items {
            // A topic that has only a name inherits all of its settings.
            if lists_topics && item.has_any(&["name"]) && !self.is_topic(item, context) {
                self.enter_topic(item, &mut context.clone());
            }
            self.visit(item, context);
        }
        self.keys.pop();
    }

    /// `key(0)` is the current node's key, `key(1)` is its parent's, and so on. Empty above the
    /// root.
    fn key(&self, up: usize) -> &'a str {
        self.keys.iter().rev().nth(up).copied().unwrap_or_default()
    }

    fn visit_child(&mut self, key: &'a str, node: &'a Node, context: &Context) {
        self.with_key_pushed(key, |visitor| visitor.visit(node, context));
    }

    fn with_key_pushed(&mut self, key: &'a str, visit: impl FnOnce(&mut Self)) {
        let key = &key[..key.floor_char_boundary(MAX_KEY_BYTES)];
        let length = self.path.len();
        if length > 0 {
            self.path.push('.');
        }
        self.path += &keys::dotted(key);
        self.keys.push(key);
        visit(self);
        self.keys.pop();
        self.path.truncate(length);
    }

    fn visit_map(&mut self, node: &'a Node, mut context: Context) {
        let lines = self.lines;
        let at = locate(lines, node.line);
        // A Kubernetes environment variable: `{name: KAFKA_X, value: "1"}`.
        if let Some(name) = node.text("name") {
            if let Some(value) = node.get("value") {
                return self.visit_child(name, value, &context);
            } else if node.get("valueFrom").is_some() {
                pair::read(
                    &join_dotted(&self.path, &keys::dotted(name)),
                    name,
                    EXPRESSION,
                    at,
                    &context,
                    self.parsed,
                );
                return;
            }
        }

        let identified = self.enter_profile_and_software(node, &mut context);

        // A setting whose value is a map, such as CloudFormation's `{Ref: X}`, cannot be read.
        if let Some(name) =
            keys::find(&keys::dotted(self.key(0))).and_then(|(name, _)| mention::in_key(name))
        {
            self.parsed
                .warn(at, Problem::NotUnderstood(name.to_owned()));
        }

        if self.is_topic(node, &context) {
            // A topic resource of a managed service, such as Confluent Cloud, implies that
            // service's defaults.
            for (name, value) in identified.iter().flat_map(|software| software.defaults) {
                self.parsed
                    .add_implied_setting(at, Scope::ServiceDefault, name, value);
            }
            self.enter_topic(node, &mut context);
        } else if context.layer.topic().is_none() {
            let locate = &|node: &Node| locate(lines, node.line);
            // CloudFormation puts a resource's name one level above its `Properties`.
            let resource_name = match self.key(0) {
                "Properties" => self.key(1),
                key => key,
            };
            Deployment {
                resource_name,
                locate,
                context: &mut context,
                parsed: self.parsed,
                identified,
            }
            .read(node);
        }

        if let Some((part, kind)) = uncertain_config::find(node, &self.path, &context) {
            self.parsed
                .add_uncertain_config(locate(lines, part.line), kind);
            context.software = None;
        }

        self.visit_entries(node, &context);
    }

    /// Updates `context` for a map. Returns the software whose config starts at this map, if any.
    fn enter_profile_and_software(
        &self,
        node: &Node,
        context: &mut Context,
    ) -> Option<&'static Software> {
        // Quarkus nests a profile's settings under a key such as `%prod`.
        if let Some(profile) = self.key(0).strip_prefix('%') {
            context.layer.profile = Some(profile.into());
            if self.keys.len() == 1 {
                context.key_root.skipped = self.path.len();
            }
        }

        if context.is_software(&KAFKA) && context.key_root.prefix.is_none() {
            match identify_software(&self.keys, node) {
                SoftwareMatch::Inherited => {}
                SoftwareMatch::Known(software) => {
                    context.software = Some(software);
                    context.key_root.skipped = self.path.len();
                    return Some(software);
                }
                SoftwareMatch::Unknown => context.software = None,
            }
        }
        None
    }

    fn visit_entries(&mut self, node: &'a Node, context: &Context) {
        let is_resource = node.has_any(&["kind"]);
        let is_compose = node.has_any(&["services"]);

        // The state of a pod or a container is not read. Kafka's operators say if they are ready.
        let state = node.get(if is_resource { "status" } else { "State" });
        let is_ready = node.text("kind").is_some_and(|it| it.starts_with("Kafka"))
            && uncertain_config::unready_status(node).is_none();
        if state.is_some_and(|it| !it.entries().is_empty()) && !is_ready {
            self.parsed.transcript.add_unread(self.lines[0].at);
        }

        for (key, child) in node.entries() {
            match &**key {
                // Skip a Kubernetes resource's metadata and status, because they can hold outdated
                // copies of its settings.
                "metadata" | "status" if is_resource => {}
                // Compose ignores extensions, except through their aliases.
                key if is_compose && key.starts_with("x-") => {}
                "description" => {}
                "provisioning" if child.has_any(&["topics", "replicationFactor"]) => {
                    self.with_key_pushed(key, |visitor| visitor.visit_provisioning(child, context))
                }
                key => self.visit_child(key, child, context),
            }
        }
    }

    /// Whether a map defines a topic, judging by its own keys and those above it.
    fn is_topic(&self, node: &Node, context: &Context) -> bool {
        let key = self.key(0);
        let parent = self.key(1);
        let has_factor = node.has_any(&FACTOR_KEYS);
        if context.layer.topic().is_some() {
            // Terraform's `for_each` defines several topics inside one topic resource.
            return parent == "for_each" && (has_factor || node.has_any(&TOPIC_KEYS));
        }

        let has_topic_keys = [Some(node), node.get("spec")]
            .into_iter()
            .flatten()
            .any(|node| node.has_any(&TOPIC_KEYS));
        let ends_with = |key: &str, word| key.to_ascii_lowercase().ends_with(word);
        let is_listed =
            ends_with(parent, "topics") || ends_with(parent, "topic") || ends_with(key, "topic");
        node.text("kind") == Some("KafkaTopic")
            || (node.text("kind") == Some("Topic")
                && node
                    .text("apiVersion")
                    .is_some_and(|api| api.contains("kafka")))
            || (parent.ends_with("kafka_topic") && self.key(2) == "resource")
            || (is_listed && self.key(2) != "data" && (has_factor || has_topic_keys))
            || (has_factor && NAME_PATHS.iter().any(|path| node.text(path).is_some()))
    }

    /// Records the topic that `node` defines, and makes it the scope of `context`.
    fn enter_topic(&mut self, node: &Node, context: &mut Context) {
        // In `topics: {orders: {…}}` the key is the name. A list item only repeats its list's key.
        let own_key = Some(self.key(0)).filter(|key| *key != self.key(1) && *key != "topic");
        let name = NAME_PATHS
            .iter()
            .find_map(|path| node.text(path))
            .and_then(topic_name);

        self.parsed.formats.insert(context.format);
        if let Some(software) = context.software_defining_topic(&self.path) {
            self.parsed.add_software(software);
        } else {
            context.layer.is_unverified = true;
            self.parsed
                .add_unknown_software(locate(self.lines, node.line));
        }
        context.layer.scope = self.parsed.add_topic(
            name.or(own_key.and_then(topic_name)),
            ConfigVisibility::Hidden,
        );
    }

    /// Reads the topics that Bitnami's Helm chart creates. Their replication factor defaults to
    /// `provisioning.replicationFactor`, or else to 1. The brokers' default does not apply.
    fn visit_provisioning(&mut self, node: &'a Node, context: &Context) {
        if node.text("enabled") == Some("false") {
            return;
        }

        let factor = node.text("replicationFactor").unwrap_or("1");
        for topic in node.items("topics") {
            let mut context = context.clone();
            self.with_key_pushed("topics", |visitor| visitor.enter_topic(topic, &mut context));
            if !topic.has_any(&FACTOR_KEYS) {
                let at = locate(self.lines, topic.line);
                self.parsed.add_setting(
                    context.format,
                    at,
                    context.layer.clone(),
                    REPLICATION_FACTOR,
                    factor,
                );
            }
            self.visit_child("topics", topic, &context);
        }
    }

    fn visit_scalar(&mut self, value: &str, line: usize, context: &Context) {
        let key = self.key(0);
        let at = locate(self.lines, line);

        // A whole config that cannot be evaluated may set anything. The warning names min ISR.
        if value == EXPRESSION
            && ((context.layer.topic().is_some() && key.starts_with("config"))
                || key == "server_properties")
        {
            self.parsed
                .warn(at, Problem::Unresolved(MIN_ISR.to_owned()));
        } else if !["", "~"].contains(&value)
            && pair::read(&self.path, key, value, at, context, self.parsed).is_none()
            && value.contains(['=', ' ', '\n'])
            && key != "name"
        {
            self.visit_embedded_text(value, line, context);
        }
    }

    /// Reads a string that holds a variable, a command or a whole config file.
    fn visit_embedded_text(&mut self, text: &str, line: usize, outer: &Context) {
        let mut context = Context {
            embedded: true,
            key_root: KeyRoot {
                skipped: 0,
                prefix: Some(outer.key_path_from_root(&self.path).into()),
            },
            ..outer.clone()
        };

        // A key that is a file name, as in a ConfigMap, starts a config of its own.
        if [".properties", ".yml", ".yaml"]
            .iter()
            .any(|extension| self.key(0).ends_with(extension))
        {
            context.layer.section = self.parsed.new_section();
            context.layer.profile = client::profile_of_file(self.key(0));
            let parent = outer.parent_path(&self.path, self.key(0));
            let is_data = outer.is_software(&PASS_THROUGH_RESOURCE)
                && ["data", "string.data"].contains(&&*parent);
            self.parsed.has_config_map_properties |=
                is_data && self.key(0).ends_with("server.properties");
            if is_data || (outer.is_software(&KAFKA) && parent.is_empty()) {
                context.software = Some(&KAFKA);
                context.key_root.prefix = None;
            }
        }

        let mut lines = line::split(
            text,
            context.layer.section,
            |index| locate(self.lines, line + index),
            self.parsed,
        );
        if !outer.embedded && (text.contains('\n') || text.starts_with('{')) {
            read_yaml(&mut lines, &context, self.parsed);
        }
        properties::read(&lines, &context, self.parsed);
    }
}
