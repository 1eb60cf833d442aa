//! The form of a step, for errors in which the expected word alone would not explain it.
//!
//! [`ScriptError`] cannot gain a field, so such an error has the step's example as its suggestion.

use super::error::ScriptError;

/// How a step is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Usage {
    /// The step with placeholders, such as `traffic every TIME for TIME`.
    pub form: &'static str,
    /// A valid step of that form.
    pub example: &'static str,
}

const TRAFFIC: Usage = Usage {
    form: "traffic every TIME for TIME",
    example: "traffic every 500ms for 60s",
};

const TRAFFIC_IN_JSON: Usage = Usage {
    form: r#"{"do": "traffic", "every": TIME, "for": TIME}"#,
    example: r#"{"do": "traffic", "every": 500, "for": 60000}"#,
};

impl Usage {
    /// The suggestion for any error in the arguments of `verb`, if it has one.
    pub(super) fn text_example(verb: &str) -> Option<String> {
        (verb == "traffic").then(|| TRAFFIC.example.to_owned())
    }

    /// Like [`Usage::text_example`], for a step in JSON.
    pub(super) fn json_example(verb: &str) -> Option<String> {
        (verb == "traffic").then(|| TRAFFIC_IN_JSON.example.to_owned())
    }
}

impl ScriptError {
    /// The form of the invalid step, if the error should show it in place of a suggestion.
    pub fn usage(&self) -> Option<Usage> {
        [TRAFFIC, TRAFFIC_IN_JSON]
            .into_iter()
            .find(|usage| self.instead.as_deref() == Some(usage.example))
    }
}
