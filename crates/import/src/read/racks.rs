//! Reads each node's rack and state from `kafka-cluster.sh list-endpoints` and
//! `kafka-broker-api-versions.sh`.

use std::collections::BTreeSet;

use super::fields::id;
use super::line::Line;
use super::prompt;
use crate::location::Location;
use crate::nodes::NodeTrouble;
use crate::parsed_input::{Format, ParsedInput};

const MAX_WORDS_PER_LINE: usize = 20;
const ENDPOINT_HEADER: [&str; 4] = ["ID", "HOST", "PORT", "RACK"];
/// `STATE` and `ENDPOINT_TYPE`.
const COLUMNS_AFTER_RACK: usize = 2;

/// The brokers that one run of a tool has listed so far, with the line of the first.
#[derive(Default)]
struct NodeList(Option<(Location, BTreeSet<u32>)>);

impl NodeList {
    fn add(&mut self, at: Location, node: u32, parsed: &mut ParsedInput) {
        // A repeated id starts the output of another run.
        if self.0.as_ref().is_some_and(|(_, ids)| ids.contains(&node)) {
            self.finish(parsed);
        }

        let (_, nodes) = self.0.get_or_insert((at, BTreeSet::new()));
        nodes.insert(node);
    }

    fn finish(&mut self, parsed: &mut ParsedInput) {
        if let Some((at, nodes)) = self.0.take() {
            parsed.nodes.add_node_list(at, nodes);
        }
    }
}

pub fn read(lines: &mut [Line], parsed: &mut ParsedInput) {
    // The number of columns after `RACK` in the `list-endpoints` table, or `None` outside that
    // table.
    let mut trailing_columns = None;
    // Whether the line is among the API versions in parentheses below a broker's heading.
    let mut in_api_list = false;
    let mut node_list = NodeList::default();

    for line in lines {
        let text = line.text.trim();
        let words = || {
            text.split_whitespace()
                .take(MAX_WORDS_PER_LINE)
                .collect::<Vec<_>>()
        };
        // A row with a state can be read without the header, which `grep` removes.
        let columns = trailing_columns.or(text.contains("fenced ").then_some(COLUMNS_AFTER_RACK));

        if text.starts_with("ID") && words().starts_with(&ENDPOINT_HEADER) {
            node_list.finish(parsed);
            trailing_columns = Some(words().len() - ENDPOINT_HEADER.len());
        } else if let Some((node, rack)) = columns.and_then(|n| parse_endpoint(&words(), n)) {
            let is_fenced = words().contains(&"fenced");
            let is_controller = text.ends_with("controller");
            // Fenced rows without a header may be a filtered result, not a list of all brokers.
            if !is_controller && (trailing_columns.is_some() || !is_fenced) {
                node_list.add(line.at, node, parsed);
            }
            // The list of controllers has no rack even for a node that has one as a broker.
            let rack = Some(&*rack).filter(|rack| !is_controller || *rack != "null");
            add_node(node, rack, is_fenced.then_some(NodeTrouble::Fenced), parsed);
        } else if let Some((node, rack)) = parse_api_heading(text) {
            node_list.add(line.at, node, parsed);
            add_node(node, Some(rack), trouble_in_api_heading(text), parsed);
            in_api_list = text.contains("-> (");
        } else if in_api_list && (text == ")" || text.contains("): ")) && !line.is_log() {
            in_api_list = text != ")";
        } else {
            if text.is_empty() || trailing_columns.is_some() || prompt::strip_common(text).is_some()
            {
                node_list.finish(parsed);
            }
            trailing_columns = None;
            in_api_list = false;
            continue;
        }
        line.text = "";
    }
    node_list.finish(parsed);
}

fn trouble_in_api_heading(text: &str) -> Option<NodeTrouble> {
    if text.contains("isFenced: true") {
        Some(NodeTrouble::Fenced)
    } else if text.contains("-> ERROR") {
        Some(NodeTrouble::Unreachable)
    } else {
        None
    }
}

fn add_node(node: u32, rack: Option<&str>, trouble: Option<NodeTrouble>, parsed: &mut ParsedInput) {
    parsed.formats.insert(Format::Nodes);
    if let Some(rack) = rack {
        parsed.add_listed_rack(node, rack);
    }
    if let Some(trouble) = trouble {
        parsed.nodes.add(node, trouble);
    }
}

/// Parses a row such as `1  host  9092  az1  unfenced  broker` into the node and its rack. A rack may contain spaces.
fn parse_endpoint(words: &[&str], trailing_columns: usize) -> Option<(u32, String)> {
    let [node, _host, port, rest @ ..] = words else {
        return None;
    };
    let rack = rest.get(..rest.len().checked_sub(trailing_columns)?)?;
    id(port).and(id(node)).zip(Some(rack.join(" ")))
}

/// Parses `host:9092 (id: 1 rack: az1 isFenced: false) -> (` into the node and its rack. Releases
/// before 4.0 omit `isFenced`.
fn parse_api_heading(text: &str) -> Option<(u32, &str)> {
    if !text.contains("(id: ") {
        return None;
    }
    let (address, node) = text.split_once("(id: ")?;

    // Runbooks often quote the heading without `->`. Client logs print nodes in the same form, so
    // require that nothing but the address precedes `(id: `.
    let node = match node.split_once(") ->") {
        Some((node, _)) => node,
        None if address.trim().contains(' ') => return None,
        None => node.strip_suffix(')')?,
    };
    let (number, rest) = node.split_once(" rack: ")?;
    Some((id(number)?, rest.split(" isFenced:").next()?))
}
