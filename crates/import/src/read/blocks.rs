//! Settings below a heading: `kafka-configs.sh` output, and logged blocks such as
//! `ProducerConfig values:`.

use super::fields::{id, topic_name};
use super::line::Line;
use super::properties::pairs;
use super::{quorum, release};
use crate::entry::{Layer, Scope};
use crate::keys::{self, Owner, RACK};
use crate::location::Location;
use crate::parsed_input::{Format, ParsedInput};

/// How many words of a line are searched for a config heading. The limit leaves room for a logger's
/// prefix.
const MAX_HEADING_WORDS: usize = 200;

/// The settings below a heading such as `ProducerConfig values:` in a log, or `All configs for` in
/// `kafka-configs.sh`.
struct ConfigBlock {
    format: Format,
    scope: Scope,
    /// The component that the block configures. `None` if its settings do not matter, as for an
    /// admin client.
    owner: Option<Owner>,
}

/// Reads and blanks every block. A block ends at the next heading, or at the first line that does
/// not look like one of its settings.
pub fn read(lines: &mut [Line], parsed: &mut ParsedInput) {
    let mut current: Option<ConfigBlock> = None;
    for line in lines.iter_mut().filter(|line| !line.is_comment()) {
        current = read_heading(line.text, line.at, parsed)
            .or_else(|| current.filter(|block| block.contains(line)));

        if let Some(block) = &current {
            block.read_line(line, parsed);
            line.text = "";
        }
    }
}

impl ConfigBlock {
    fn contains(&self, line: &Line) -> bool {
        let text = line.text;
        match self.format {
            _ if line.is_log() => false,
            Format::Configs => {
                ["sensitive=", "synonyms=", "_CONFIG:"]
                    .iter()
                    .any(|word| text.contains(word))
                    || (text.trim_end().ends_with('}') && !text.contains('"'))
                    || (line.indent() > 0 && text.contains('='))
            }
            // A logged block continues with `key = value` lines, and with the wrapped lines of a
            // list. The logger's name may end it.
            _ => {
                text.contains(" =")
                    || text.contains("\t=")
                    || text.trim_end().ends_with([',', ']'])
                    || text.ends_with("Config)")
            }
        }
    }

    fn read_line(&self, line: &Line, parsed: &mut ParsedInput) {
        // The tool's output counts as recognized even if it has no setting that the import reads.
        if self.format == Format::Configs {
            parsed.formats.insert(self.format);
        }

        // JSON logs and syslog put a whole block on one line, with escaped line breaks and tabs.
        let text = line
            .text
            .replace("\\n", " ")
            .replace("\\t", " ")
            .replace("#012#011", " ");
        for (key, value) in pairs(&text) {
            let key = keys::dotted(key);
            release::read_setting(&key, value, line.at, parsed);
            quorum::read_bootstrap_controllers(&key, value, line.at, parsed);
            self.read_rack_or_node_id(&key, value, line, parsed);
            self.read_setting(&key, value, line, parsed);
        }
    }

    /// `kafka-configs.sh` names the broker in its heading. A logged block has the id among its
    /// settings, so its rack and id are paired later.
    fn read_rack_or_node_id(&self, key: &str, value: &str, line: &Line, parsed: &mut ParsedInput) {
        match (key, &self.scope) {
            (RACK, Scope::Broker(node)) => parsed.add_listed_rack(*node, value),
            (RACK, Scope::Static) => parsed.racks.add_configured(line.section, value),
            ("broker.id" | "node.id", Scope::Static) => {
                if let Some(node) = id(value) {
                    parsed.racks.add_node_id(line.section, node);
                }
            }
            _ => {}
        }
    }

    fn read_setting(&self, key: &str, value: &str, line: &Line, parsed: &mut ParsedInput) {
        if key == keys::AUTO_CREATE_TOPICS {
            parsed.auto_creation.add(value, Some(line.section));
        }
        let Some((name, owner)) = keys::find(key) else {
            return;
        };

        // Accept broker settings even in a client's block, because a `server.properties` may be
        // pasted right below it. Exclude `replication.factor`, which is also a Kafka Streams
        // setting.
        let is_only_for_brokers = owner == Owner::Broker && name != keys::REPLICATION_FACTOR;
        if self.owner == Some(owner) || is_only_for_brokers {
            parsed.has_client |= owner != Owner::Broker;
            let layer = Layer::new(self.scope.clone(), line.section);
            parsed.add_setting(self.format, line.at, layer, name, value);
        }
    }
}

fn read_heading(line: &str, at: Location, parsed: &mut ParsedInput) -> Option<ConfigBlock> {
    // The first letter is left out to match both `Config` and `config`.
    if !line.contains("onfig") {
        return None;
    }

    let words: Vec<_> = line.split_whitespace().take(MAX_HEADING_WORDS).collect();
    let heading = words.join(" ");
    parse_logged_heading(&heading).or_else(|| read_tool_heading(&heading, at, parsed))
}

/// Parses a heading such as `INFO ProducerConfig values:`.
fn parse_logged_heading(heading: &str) -> Option<ConfigBlock> {
    let (class, _) = heading.split_once("Config values")?;
    let owners = [
        ("Producer", Owner::Producer),
        ("Consumer", Owner::Consumer),
        ("Kafka", Owner::Broker),
    ];
    let owner = owners
        .into_iter()
        .find(|(name, _)| class.ends_with(name))
        .map(|(_, owner)| owner);

    Some(ConfigBlock {
        format: Format::LoggedConfig,
        scope: Scope::Static,
        owner,
    })
}

/// Reads a heading such as `Dynamic configs for topic orders are:`, and records its topic.
fn read_tool_heading(heading: &str, at: Location, parsed: &mut ParsedInput) -> Option<ConfigBlock> {
    let (_, entity) = heading.split_once("onfigs for ")?;
    let mut words = entity.split([' ', ':']);
    let scope = match words.next()? {
        "topic" | "topics" => parsed.add_listed_topic(at, topic_name(words.next()?)?),
        "broker" | "brokers" | "default" => words
            .next()
            .and_then(|word| id(word.trim_matches('\'')))
            .map_or(Scope::ClusterDefault, Scope::Broker),
        _ => return None,
    };

    Some(ConfigBlock {
        format: Format::Configs,
        scope,
        owner: Some(Owner::Broker),
    })
}
