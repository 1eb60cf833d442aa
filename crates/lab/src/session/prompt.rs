//! The question that an embedded widget asks the reader before it shows the outcome.

use highwater_i18n::Text;

use crate::link::widget;
use crate::question;

/// A question that the reader answers before seeing the outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prompt {
    /// The outcome that the reader has to predict.
    pub asks: widget::PredictionKind,
    /// The author's own wording, or empty for the default.
    pub(super) custom: String,
}

impl Prompt {
    /// Returns the question's text: the embedding author's own, or else the default.
    pub fn wording(&self, text: &Text) -> String {
        match self.custom.as_str() {
            "" => question::default_prompt(self.asks, text),
            custom => custom.to_owned(),
        }
    }
}
