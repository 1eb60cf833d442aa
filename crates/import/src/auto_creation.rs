//! Decides whether the brokers create a topic on its first use. A client may ask any broker, so
//! auto-creation is off only if every broker turns it off.

use std::collections::BTreeMap;

use crate::entry::Section;
use crate::parsed_input::ParsedInput;

/// The values of `auto.create.topics.enable` in the input.
#[derive(Default)]
pub struct AutoCreation {
    /// Whether some broker is known to leave it on, or has a value that may be true.
    pub is_on: bool,
    /// How often each section turns it off.
    off_counts: BTreeMap<Section, usize>,
}

impl AutoCreation {
    /// Records a value. `broker` is the section of the broker that is sure to read it.
    pub fn add(&mut self, value: &str, broker: Option<Section>) {
        if !value.eq_ignore_ascii_case("false") {
            self.is_on = true;
        } else if let Some(section) = broker {
            *self.off_counts.entry(section).or_default() += 1;
        }
    }
}

pub fn is_on(parsed: &ParsedInput) -> bool {
    let AutoCreation { is_on, off_counts } = &parsed.auto_creation;
    let leaves_it_on = |section: &Section| {
        // Several files may have been pasted into one section.
        let nodes = parsed.node_count(*section);
        let is_controller = nodes == 1 && parsed.controllers.contains_key(section);
        !is_controller && off_counts.get(section).is_none_or(|count| *count < nodes)
    };
    *is_on || parsed.broker_sections.iter().any(leaves_it_on)
}
