//! Each node's value of one setting, such as its rack, collected from tool output and from config
//! files.

use std::collections::BTreeMap;

use crate::entry::Section;

/// A longer value is treated as garbled input rather than as the name of a rack or a role.
const MAX_NAME_BYTES: usize = 100;

#[derive(Default)]
pub struct NodeValues {
    /// Each node's value as a running cluster reports it. `None` if it is empty, is not a literal
    /// name, or conflicts.
    reported: BTreeMap<u32, Option<String>>,
    configured: BTreeMap<Section, SectionValues>,
}

/// The node ids and the values that one section of a config file states, in input order.
#[derive(Default)]
struct SectionValues {
    nodes: Vec<u32>,
    values: Vec<Option<String>>,
}

impl NodeValues {
    pub fn add_reported(&mut self, node: u32, value: &str) {
        insert_or_mark_conflict(&mut self.reported, node, parse_literal_name(value));
    }

    pub fn reported_count(&self) -> usize {
        self.reported.len()
    }

    pub fn add_node_id(&mut self, section: Section, node: u32) {
        let nodes = &mut self.configured.entry(section).or_default().nodes;
        // Skip a repeated id, because one node's file may set both `broker.id` and `node.id`.
        if nodes.last() != Some(&node) {
            nodes.push(node);
        }
    }

    pub fn add_configured(&mut self, section: Section, value: &str) {
        let values = &mut self.configured.entry(section).or_default().values;
        values.push(parse_literal_name(value));
    }

    /// Merges both sources by node id, with tool output overriding config files. `None` marks an
    /// unusable or conflicting value. A config file's node is omitted if no value can be paired
    /// with its id.
    pub fn resolve(self) -> BTreeMap<u32, Option<String>> {
        let mut all = BTreeMap::new();
        for SectionValues { nodes, mut values } in self.configured.into_values() {
            // In one node's config, the last value replaces the earlier ones.
            if nodes.len() == 1 {
                values = values.pop().into_iter().collect();
            }
            // Ids and values are paired by position, which is reliable only if their counts match.
            if nodes.len() == values.len() {
                for (node, value) in nodes.into_iter().zip(values) {
                    insert_or_mark_conflict(&mut all, node, value);
                }
            }
        }
        all.extend(self.reported);
        all
    }
}

/// Inserts a node's value, or sets it to `None` if the node already has a different one.
fn insert_or_mark_conflict(
    values: &mut BTreeMap<u32, Option<String>>,
    node: u32,
    value: Option<String>,
) {
    let known = values.entry(node).or_insert_with(|| value.clone());
    if *known != value {
        *known = None;
    }
}

fn parse_literal_name(value: &str) -> Option<String> {
    let name = value.trim().trim_matches(['"', '\'']);
    let is_literal = !name.contains(['$', '{', '<', '%', '`']) && !name.contains(char::is_control);
    (is_literal && !["", "null"].contains(&name) && name.len() <= MAX_NAME_BYTES)
        .then(|| name.to_owned())
}
