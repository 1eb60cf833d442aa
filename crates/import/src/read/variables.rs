//! Finds the Terraform variables to which the input gives another value than their default.
//!
//! This searches the text, because a module's arguments, `.tfvars` lines, `-var` and `TF_VAR_` can
//! be anywhere in a paste.

use std::collections::{BTreeMap, BTreeSet};

use super::line::{clean, trailing_comment};
use crate::source::Source;

/// The blocks whose attributes cannot set a variable.
const SKIPPED_BLOCKS: [&str; 7] = [
    "resource",
    "variable",
    "provider",
    "data",
    "locals",
    "terraform",
    "output",
];

/// The values that the input may give each declared variable, as text.
#[derive(Default)]
pub struct Overrides(BTreeMap<String, BTreeSet<String>>);

impl Overrides {
    pub fn find(sources: &[Source]) -> Overrides {
        let declarations = sources
            .iter()
            .flat_map(|it| it.text.split("variable \"").skip(1));
        let names = declarations.filter_map(|rest| Some(rest.split_once('"')?.0.to_owned()));
        let mut overrides = Overrides(names.map(|name| (name, BTreeSet::new())).collect());
        if !overrides.0.is_empty() {
            for source in sources {
                overrides.read(&clean(&source.text));
            }
        }
        overrides
    }

    /// Whether the variable `name` may have another value than the expression `default`.
    pub fn contradict(&self, name: &str, default: &str) -> bool {
        let mut values = self.0.get(name).into_iter().flatten();
        // `name = var.name` only passes the variable on to a module.
        values.any(|value| value != default.trim_matches('"') && *value != format!("var.{name}"))
    }

    fn read(&mut self, text: &str) {
        // The number of open braces in the current skipped block.
        let mut depth = 0_usize;
        for line in text.lines().map(str::trim) {
            if line.starts_with('#') || line.starts_with("//") {
                continue;
            }

            let line = &line[..trailing_comment(line).unwrap_or(line.len())];
            let (keyword, rest) = line.split_once(' ').unwrap_or_default();
            let opens_block = rest.starts_with(['"', '{']);
            if opens_block && keyword == "module" {
                depth = 0;
            }
            if depth > 0 || (opens_block && SKIPPED_BLOCKS.contains(&keyword)) {
                depth += line.matches('{').count();
                depth = depth.saturating_sub(line.matches('}').count());
            } else {
                // The replacement turns JSON's `"name": value` into an assignment.
                self.read_assignments(&line.replace("\":", "="));
            }
        }
    }

    fn read_assignments(&mut self, line: &str) {
        let is_name_character = |c: char| c.is_alphanumeric() || "_-.".contains(c);
        for (left, right) in line.split('=').zip(line.split('=').skip(1)) {
            let name = left.trim_end().rsplit(|c| !is_name_character(c)).next();
            let name = name.unwrap_or_default().trim_start_matches("TF_VAR_");
            if let Some(values) = self.0.get_mut(name) {
                values.insert(right.trim_matches([' ', '"', ',', '}']).to_owned());
            }
        }
    }
}
