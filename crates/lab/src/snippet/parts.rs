//! The parts that an author can leave out of a figure.

use highwater_diagram::cluster;
use highwater_diagram::story::StoryFormat;
use highwater_diagram::view::{Panel, Style};
use highwater_i18n::answer::Part;
use highwater_i18n::{Key, Text};

use super::form::{CLUSTER, EmbedForm, MESSAGES};
use super::kind::Kind;
use crate::session::outcomes::table;

/// Parts of one diagram, each with its name in the `hide` attribute and its label.
type Parts = &'static [(&'static str, Key)];

const NODES: Parts = &[
    ("producer", Key::ClusterProducer),
    ("consumer", Key::ClusterConsumer),
    ("controller", Key::ClusterController),
];
const OF_CLUSTER: Parts = &[
    ("followers", Key::PartFollowers),
    ("messages", Key::PartMessages),
    ("leo", Key::PartLeo),
    ("hw", Key::PartHw),
    ("isr", Key::PartIsr),
    ("epochs", Key::PartEpochs),
    ("slots", Key::PartSlots),
    ("names", Key::PartNames),
    ("legend", Key::PartLegend),
];
const OF_STORY: Parts = &[("lateness", Key::PartLateness), ("causes", Key::PartCauses)];
/// A story has these only in place of its lateness.
const OF_PLAIN_STORY: Parts = &[("offsets", Key::PartOffsets)];
const OF_ANY: Parts = &[("settings", Key::PartSettings)];

impl EmbedForm {
    /// The parts of the chosen diagrams, each with its name in the `hide` attribute and its label.
    pub fn parts(&self, text: &Text) -> Vec<(&'static str, String)> {
        let is_run = self.has_diagram_options();
        let is_story = is_run && self.views[Panel::Lag.place()] && self.style == Style::Story;
        let of_table = Part::ALL.map(table::names);
        let diagrams = [
            (
                is_run && (self.views[CLUSTER] || self.views[MESSAGES]),
                NODES,
            ),
            (is_run && self.views[CLUSTER], OF_CLUSTER),
            (is_story, OF_STORY),
            (
                is_story && !StoryFormat::without(&self.hide).lateness,
                OF_PLAIN_STORY,
            ),
            (self.kind == Kind::Table, &of_table),
            (is_run || self.kind == Kind::Table, OF_ANY),
        ];
        (diagrams.into_iter().filter(|(is_shown, _)| *is_shown))
            .flat_map(|(_, parts)| parts)
            .filter(|(name, _)| !(self.tree && cluster::Parts::NOT_IN_TREE.contains(name)))
            .map(|(name, label)| (*name, text.fill(*label, &[])))
            .collect()
    }

    /// Shows or hides one of [`EmbedForm::parts`]. A table keeps its last one.
    pub fn set_part(&mut self, name: &str, shown: bool) {
        self.hide.retain(|hidden| hidden != name);
        let is_gone = |part: &str| part == name || self.hide.iter().any(|hidden| hidden == part);
        if !shown && !Part::ALL.iter().all(|part| is_gone(table::names(*part).0)) {
            self.hide.push(name.to_owned());
        }
    }
}
