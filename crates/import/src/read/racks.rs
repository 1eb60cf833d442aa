//! Reads each node's rack and fenced state from `kafka-cluster.sh list-endpoints` and `kafka-broker-api-versions.sh`.

use super::fields::id;
use super::line::Line;
use crate::reading::{Format, Reading};

const MAX_WORDS_PER_LINE: usize = 20;

pub fn read(lines: &mut [Line], reading: &mut Reading) {
    // The number of columns after `RACK` in the `list-endpoints` table, or `None` outside that table.
    let mut trailing_columns = None;
    let mut in_api_list = false;
    for line in lines {
        let text = line.text.trim();
        let words = || Vec::from_iter(text.split_whitespace().take(MAX_WORDS_PER_LINE));
        if text.starts_with("ID") && words().starts_with(&["ID", "HOST", "PORT", "RACK"]) {
            trailing_columns = Some(words().len() - 4);
        } else if let Some((node, rack)) =
            trailing_columns.and_then(|n| parse_endpoint(&words(), n))
        {
            add_listed_node(node, &rack, words().contains(&"fenced"), reading);
        } else if let Some((node, rack)) = parse_api_heading(text) {
            add_listed_node(node, rack, text.contains("isFenced: true"), reading);
            in_api_list = text.contains("->");
        } else if in_api_list && (text == ")" || text.contains("): ")) {
            in_api_list = text != ")";
        } else {
            (trailing_columns, in_api_list) = (None, false);
            continue;
        }
        line.text = "";
    }
}

fn add_listed_node(node: u32, rack: &str, is_fenced: bool, reading: &mut Reading) {
    reading.quorum.fenced.extend(is_fenced.then_some(node));
    reading.formats.insert(Format::Nodes);
    reading.add_listed_rack(node, rack);
}

/// Parses a row such as `1  host  9092  az1  unfenced  broker` into the node and its rack. A rack may contain spaces.
fn parse_endpoint(words: &[&str], trailing_columns: usize) -> Option<(u32, String)> {
    let [node, _host, port, rest @ ..] = words else {
        return None;
    };
    let rack = rest.get(..rest.len().checked_sub(trailing_columns)?)?;
    id(port).and(id(node)).zip(Some(rack.join(" ")))
}

/// Parses `host:9092 (id: 1 rack: az1 isFenced: false) -> (` into the node and its rack. Releases before 4.0 omit
/// `isFenced`.
fn parse_api_heading(text: &str) -> Option<(u32, &str)> {
    if !text.contains("(id: ") {
        return None;
    }
    let (address, node) = text.split_once("(id: ")?;
    // Runbooks often quote the heading without `->`. Client logs print nodes in the same form, so require that nothing but the
    // address precedes `(id: `.
    let bare = node
        .strip_suffix(')')
        .filter(|_| !address.trim().contains(' '));
    let node = node.split_once(") ->").map(|(node, _)| node).or(bare)?;
    let (number, rest) = node.split_once(" rack: ")?;
    Some((id(number)?, rest.split(" isFenced:").next()?))
}
