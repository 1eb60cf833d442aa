//! YAML and JSON: Spring, Strimzi, Compose, Kubernetes and Helm.

mod tree;

use super::fields::topic_name;
use super::line::Line;
use crate::keys::{self, Owner};
use crate::reading::{Format, Problem, Reading, Scope};
use tree::Node;

pub fn read(lines: &mut [Line], reading: &mut Reading) {
    read_documents(lines, reading, false);
}

fn read_documents(mut lines: &mut [Line], reading: &mut Reading, embedded: bool) {
    while let Some(start) = lines.iter().position(opens_document) {
        let length = document_length(&lines[start..]);
        let (document, rest) = lines[start..].split_at_mut(length);
        let text: String = document
            .iter()
            .map(|line| line.text.replace('\t', "    ") + "\n")
            .collect();
        let (root, error) = tree::parse(&text);
        // Prose with a colon also starts like YAML, and its errors are not worth reporting.
        if let Some(line) = error
            && ["kafka:", "kind:", "KAFKA_"]
                .iter()
                .any(|word| text.contains(word))
        {
            reading
                .problems
                .push((document[line.min(length - 1)].at, Problem::InvalidYaml));
        }
        if let Some(root) = root {
            Visitor {
                lines: document,
                reading,
                embedded,
            }
            .visit(&root, "", &Scope::Static);
        }
        lines = rest;
    }
}

fn opens_document(line: &Line) -> bool {
    line.text.trim_start().starts_with('{') || is_entry(line)
}

/// Whether the line is `key:` or `key: value`, possibly as a list item.
fn is_entry(line: &Line) -> bool {
    let Some((key, value)) = line
        .text
        .trim_start_matches([' ', '\t', '-'])
        .split_once(':')
    else {
        return false;
    };
    let is_key = key
        .trim_end()
        .chars()
        .all(|c| c.is_alphanumeric() || "._-/[]\"'<%".contains(c));
    is_key && value.chars().next().is_none_or(char::is_whitespace)
}

fn document_length(lines: &[Line]) -> usize {
    let indent = lines[0].indent();
    let is_json = !is_entry(&lines[0]);
    let is_resource = |line: &Line| line.text.trim_start().starts_with("apiVersion:");
    let mut has_resource = lines.first().is_some_and(is_resource);
    let belongs = |line: &&Line| {
        let text = line.text.trim_start();
        if line.is_comment() || line.indent() != indent {
            return line.is_comment() || line.indent() > indent;
        }
        if is_json {
            return text.starts_with(['}', ']', '"']);
        }
        // Resources are often pasted one after another without `---`.
        let starts_another = is_resource(line) && std::mem::replace(&mut has_resource, true);
        !starts_another && (is_entry(line) || text.starts_with("- "))
    };
    1 + lines[1..].iter().take_while(belongs).count()
}

struct Visitor<'a, 'text> {
    lines: &'a mut [Line<'text>],
    reading: &'a mut Reading,
    /// Whether this document is a block scalar of another one.
    embedded: bool,
}

impl Visitor<'_, '_> {
    fn visit(&mut self, node: &Node, path: &str, scope: &Scope) {
        match node {
            Node::Scalar { value, line } => self.scalar(path, value, *line, scope),
            Node::Block(range) => {
                let Some(lines) = self.lines.get_mut(range.clone()) else {
                    return;
                };
                // kubectl's copy of an earlier version of the resource.
                if path.ends_with("last-applied-configuration") {
                    super::line::mark_used(lines);
                } else if !self.embedded {
                    read_documents(lines, self.reading, true);
                }
            }
            Node::List(items) => items.iter().for_each(|item| self.visit(item, path, scope)),
            Node::Map(entries) => {
                let topic = self.resource(node);
                for (key, child) in entries {
                    // A Kubernetes environment variable: `{name: KAFKA_X, value: "1"}`.
                    let variable = (key == "value" && entries.len() == 2)
                        .then(|| node.text(&["name"]))
                        .flatten();
                    self.visit(
                        child,
                        &format!("{path}/{}", variable.unwrap_or(key)),
                        topic.as_ref().unwrap_or(scope),
                    );
                }
            }
        }
    }

    /// Reads the fields that are specific to a Strimzi resource. For a topic, returns its scope.
    fn resource(&mut self, node: &Node) -> Option<Scope> {
        match node.text(&["kind"])? {
            "Kafka" => {
                self.reading.formats.insert(Format::Yaml);
                self.field(
                    node,
                    &["spec", "kafka", "version"],
                    keys::VERSION,
                    Scope::Static,
                );
                if node.get(&["spec", "zookeeper"]).is_some() {
                    let at = self.lines[0].at;
                    self.reading
                        .add_hint(at, Scope::Inferred, keys::VERSION, "3.9");
                    self.reading
                        .add_hint(at, Scope::Inferred, keys::CONTROLLER, "zookeeper");
                }
                None
            }
            "KafkaTopic" => {
                self.reading.formats.insert(Format::Yaml);
                let name = node
                    .text(&["spec", "topicName"])
                    .or(node.text(&["metadata", "name"]));
                let scope = Scope::Topic(name.and_then(topic_name).unwrap_or_default().to_owned());
                self.field(
                    node,
                    &["spec", "replicas"],
                    keys::REPLICATION_FACTOR,
                    scope.clone(),
                );
                Some(scope)
            }
            _ => None,
        }
    }

    fn field(&mut self, node: &Node, path: &[&str], name: &'static str, scope: Scope) {
        if let Some(Node::Scalar { value, line }) = node.get(path)
            && let Some(line) = self.lines.get(*line)
        {
            self.reading
                .add_setting(Format::Yaml, line.at, scope, name, value);
        }
    }

    fn scalar(&mut self, path: &str, value: &str, line: usize, scope: &Scope) {
        // `- KAFKA_X=1` and command lines are left to the properties reader.
        let Some(line) = self
            .lines
            .get_mut(line)
            .filter(|_| !value.contains('=') && !["", "~"].contains(&value))
        else {
            return;
        };
        line.text = "";
        // A broker setting's full name is unambiguous under any parent.
        let by_own_key = || {
            keys::find(&keys::dotted(path.rsplit('/').next()?)).filter(|(name, owner)| {
                *owner == Owner::Broker && *name != keys::REPLICATION_FACTOR
            })
        };
        if let Some((name, _)) = keys::find(&keys::dotted(path)).or_else(by_own_key) {
            self.reading
                .add_setting(Format::Yaml, line.at, scope.clone(), name, value);
        }
    }
}
