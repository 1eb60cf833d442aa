//! Decision lines: the values that a node compared, and the result. The build writes them, so the
//! app only picks one.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::message::Node;
use highwater_core::sim::Instant;
use highwater_diagram::side::Side;
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Emphasis {
    Plain,
    /// A value that decided the result.
    Deciding,
    /// The arrow and the result, which end the line.
    Result,
}

/// A line such as "acks=all: ISR size 1 < min ISR 2 → reject m3", in one language.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct DecisionLine {
    /// The pieces of its plain text, with their spaces.
    pub spans: Vec<(Emphasis, String)>,
    pub place: Place,
}

/// Where and when a line is shown. It is the same in every language.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Place {
    pub side: Side,
    /// The broker that decides. `None` for the controller.
    pub broker: Option<BrokerId>,
    /// The index of its sentence in the walkthrough. `None` if the step or its answer names it.
    pub sentence: Option<usize>,
    /// Whether it stays hidden until the reader has answered.
    pub is_answer: bool,
    /// The instant of its event.
    pub from: Instant,
    /// The instant at which the picture rests with it.
    pub moment: Instant,
}

impl Place {
    pub fn node(self) -> Node {
        self.broker.map_or(Node::Controller, Node::Broker)
    }

    /// A line is shown from its event until its moment, unless another `sentence` is marked.
    fn is_shown(self, sentence: Option<usize>, playhead: Instant) -> bool {
        // The lanes move the playhead by whole ms.
        let is_current = self.from <= playhead && playhead.at <= self.moment.at;

        match (self.sentence, sentence) {
            (Some(own), Some(marked)) => own == marked && is_current,
            // With no sentence marked, a sentence's line appears only at its exact moment.
            (Some(_), None) => playhead == self.moment,
            // A marked sentence hides the step's own line, but not that of the answer.
            (None, Some(_)) => self.is_answer && is_current,
            (None, None) => is_current,
        }
    }
}

impl DecisionLine {
    /// The line without its emphasis.
    pub fn text(&self) -> String {
        self.spans.iter().map(|(_, text)| text.as_str()).collect()
    }
}

/// The lines of a step, in the order in which they appear.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Decisions(pub Vec<DecisionLine>);

impl Decisions {
    /// The line that the step's run `side` shows while `sentence` of the walkthrough is
    /// marked.
    pub fn shown(
        &self,
        side: Side,
        sentence: Option<usize>,
        playhead: Instant,
        is_asking: bool,
    ) -> Option<&DecisionLine> {
        self.0.iter().rfind(|DecisionLine { place, .. }| {
            let is_hidden = is_asking && place.is_answer;
            place.side == side && !is_hidden && place.is_shown(sentence, playhead)
        })
    }

    /// Every line that the card of `node` shows at some time.
    pub fn of_node(&self, side: Side, node: Node) -> impl Iterator<Item = &DecisionLine> {
        self.0
            .iter()
            .filter(move |line| line.place.side == side && line.place.node() == node)
    }

    /// The lines of a sentence: at most one for each run.
    pub fn of_sentence(&self, index: usize) -> impl Iterator<Item = &DecisionLine> {
        self.0
            .iter()
            .filter(move |line| line.place.sentence == Some(index))
    }
}
