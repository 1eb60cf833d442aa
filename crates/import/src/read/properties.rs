//! `key=value` text: `.properties`, environment variables, `kafka-configs.sh` output and logged config blocks.

use super::fields::topic_name;
use super::line::Line;
use crate::keys::{self, Owner};
use crate::reading::{Format, Reading, Scope};

/// The meaning that a heading gives to the lines below it.
struct Block {
    format: Format,
    scope: Scope,
    /// `None` for components whose settings do not matter, such as an admin client.
    owner: Option<Owner>,
}

/// Reads the blocks that have a heading.
pub fn read_blocks(lines: &mut [Line], reading: &mut Reading) {
    let mut current: Option<Block> = None;
    for line in lines.iter_mut().filter(|line| !line.is_comment()) {
        current = heading(line.text).or_else(|| current.filter(|block| block.contains(line)));
        let Some(block) = &current else { continue };
        if block.format == Format::Configs {
            reading.formats.insert(block.format);
        }
        // JSON logs and syslog put a whole block on one line.
        let text = line
            .text
            .replace("\\n", " ")
            .replace("\\t", " ")
            .replace("#012#011", " ");
        for (key, value) in pairs(&text) {
            // No client has a broker's settings: those belong to a file that was pasted right below the block.
            if let Some((name, owner)) = keys::find(&keys::dotted(key))
                && (block.owner == Some(owner)
                    || (owner == Owner::Broker && name != keys::REPLICATION_FACTOR))
            {
                reading.add_setting(block.format, line.at, block.scope.clone(), name, value);
            }
        }
        line.text = "";
    }
}

impl Block {
    fn contains(&self, line: &Line) -> bool {
        let text = line.text;
        match self.format {
            Format::Configs => {
                ["sensitive=", "synonyms=", "_CONFIG:"]
                    .iter()
                    .any(|word| text.contains(word))
                    || text.trim_end().ends_with('}')
                    || (line.indent() > 0 && text.contains('='))
            }
            // A wrapped list of servers does not end the block.
            _ => {
                text.contains(" =") || text.contains("\t=") || text.trim_end().ends_with([',', ']'])
            }
        }
    }
}

fn heading(line: &str) -> Option<Block> {
    if !line.contains("onfig") {
        return None;
    }
    let line = Vec::from_iter(line.split_whitespace()).join(" ");
    if let Some((class, _)) = line.split_once("Config values") {
        let owners = [
            ("Producer", Owner::Producer),
            ("Consumer", Owner::Consumer),
            ("Kafka", Owner::Broker),
        ];
        let owner = owners
            .into_iter()
            .find(|(name, _)| class.ends_with(name))
            .map(|(_, owner)| owner);
        return Some(Block {
            format: Format::LoggedConfig,
            scope: Scope::Static,
            owner,
        });
    }
    let mut words = line.split_once("onfigs for ")?.1.split([' ', ':']);
    let scope = match words.next()? {
        "topic" | "topics" => Scope::Topic(topic_name(words.next()?)?.to_owned()),
        "broker" | "brokers" | "default" => Scope::Dynamic,
        _ => return None,
    };
    Some(Block {
        format: Format::Configs,
        scope,
        owner: Some(Owner::Broker),
    })
}

/// Reads the settings on all remaining lines.
pub fn read(lines: &mut [Line], reading: &mut Reading) {
    let mut lines = lines.iter().filter(|line| !line.is_comment());
    while let Some(line) = lines.next() {
        let mut text = line.text.trim().to_owned();
        while text.ends_with('\\')
            && let Some(next) = lines.next()
        {
            text.pop();
            text += next.text.trim();
        }
        let text = text.split(" #").next().unwrap_or_default();
        let words: Vec<&str> = text.split_whitespace().collect();
        let option = |name| {
            words
                .windows(2)
                .find(|pair| pair[0] == name)
                .map(|pair| pair[1])
        };
        let topic = option("--topic")
            .or(option("--entity-name").filter(|_| words.contains(&"topics")))
            .and_then(topic_name);
        let factor =
            option("--replication-factor").map(|factor| (keys::REPLICATION_FACTOR, factor));
        for (key, value) in pairs(text)
            .chain(factor)
            .chain(pair_without_equals(text, line.indent()))
        {
            if let Some((name, owner)) = keys::find(&keys::dotted(key)) {
                let scope = topic
                    .filter(|_| owner == Owner::Broker)
                    .map_or(Scope::Static, |topic| Scope::Topic(topic.to_owned()));
                reading.add_setting(Format::Properties, line.at, scope, name, value);
            }
        }
    }
}

/// Java also accepts `key: value` and `key value`.
fn pair_without_equals(line: &str, indent: usize) -> Option<(&str, &str)> {
    let (key, value) = line.split_once([':', ' ', '\t'])?;
    let value = value
        .trim_start_matches([':', ' ', '\t'])
        .trim_end_matches([',', ' ']);
    // An indented `retries: 3` is a piece of YAML whose parent is unknown.
    let is_ambiguous = indent > 0 && key == "retries";
    (!is_ambiguous && !value.is_empty() && !line.contains('=') && !value.contains(' '))
        .then_some((key, value))
}

/// Every `key=value` on a line, except the synonyms that `kafka-configs.sh` lists after a value.
pub fn pairs(line: &str) -> impl Iterator<Item = (&str, &str)> {
    let is_padding = |c: char| c.is_whitespace() || c == '"' || c == '\'';
    line.split('=')
        .zip(line.split('=').skip(1))
        .enumerate()
        .filter_map(move |(index, (left, right))| {
            let left = left.trim_end_matches(is_padding);
            let before =
                left.trim_end_matches(|c: char| c.is_alphanumeric() || "._-[]".contains(c));
            let is_inside_value = index > 0 && before.is_empty();
            if is_inside_value || before.ends_with("_CONFIG:") || before.ends_with('#') {
                return None;
            }
            let value = right
                .trim_start_matches(is_padding)
                .split(is_padding)
                .next()?;
            // A comma separates pairs, except in `30,000`, which must not be read as 30.
            let value = match value.split_once([',', ';']) {
                Some((value, rest)) if !rest.starts_with(|c: char| c.is_ascii_digit()) => value,
                _ => value,
            };
            let value = if value.starts_with('$') {
                value
            } else {
                value.trim_end_matches([')', '}', ']', '`'])
            };
            Some((&left[before.len()..], value))
        })
}
