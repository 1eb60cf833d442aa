//! The schema of `lesson.toml`. `lessons/README.md` documents each field.

use std::collections::BTreeMap;

use highwater_i18n::Locale;
use serde::Deserialize;
use toml::Spanned;

use crate::clip::View;

/// An expression with its position, for error messages.
pub type Expression = Spanned<String>;

/// The expressions without their positions.
pub fn words(list: &[Expression]) -> Vec<&str> {
    list.iter().map(|word| word.get_ref().as_str()).collect()
}

/// A text in every language.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Translated {
    en: Expression,
    ko: Expression,
    zh: Expression,
}

impl Translated {
    pub fn get(&self, locale: Locale) -> &Expression {
        match locale {
            Locale::En => &self.en,
            Locale::Ko => &self.ko,
            Locale::Zh => &self.zh,
        }
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Lesson {
    pub runs: BTreeMap<String, Expression>,
    #[serde(default)]
    pub names: Vec<String>,
    #[serde(default)]
    pub recorded: Vec<Expression>,
    #[serde(default)]
    pub title: BTreeMap<String, Translated>,
    #[serde(default)]
    pub claims: BTreeMap<String, Expression>,
    /// An introduction has no misconception to quote, and ends with a running cluster.
    #[serde(default)]
    pub introduction: bool,
    pub parts: Option<Expression>,
    #[serde(rename = "step")]
    pub steps: Vec<Step>,
    pub experiment: Option<Experiment>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Experiment {
    pub script: Expression,
    pub buttons: Expression,
    pub toggles: Option<Expression>,
    pub panel: Option<Expression>,
    pub solution: Spanned<Vec<Expression>>,
    #[serde(default, rename = "goal")]
    pub goals: Vec<Goal>,
    #[serde(default)]
    pub claims: BTreeMap<String, Expression>,
}

/// A goal of a challenge or an experiment.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Goal {
    pub check: Expression,
    pub label: Translated,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Step {
    pub show: Option<Expression>,
    pub from: Option<Expression>,
    pub until: Option<Expression>,
    pub press: Option<Expression>,
    pub hops: bool,
    pub metrics: Vec<Expression>,
    pub group: bool,
    pub select: Option<Expression>,
    pub lanes: Option<Lanes>,
    pub panel: Option<Expression>,
    pub views: Option<Spanned<Vec<View>>>,
    pub parts: Option<Expression>,
    pub marks: Option<Expression>,
    pub request: Option<Request>,
    pub narrate: Option<bool>,
    pub because: Vec<Expression>,
    pub walkthrough: Vec<Spanned<Sentence>>,
    pub decision: Option<Spanned<EventNames>>,
    pub ask: Option<Spanned<Ask>>,
    pub setting: Option<Setting>,
}

impl Step {
    /// The sentences that explain the answer to the step's question.
    pub fn answer_sentences(&self) -> &[Spanned<Sentence>] {
        self.ask
            .as_ref()
            .map_or(&[], |ask| &ask.get_ref().walkthrough)
    }

    /// All sentences of the step's walkthrough, in order.
    pub fn sentences(&self) -> impl Iterator<Item = &Spanned<Sentence>> {
        self.walkthrough.iter().chain(self.answer_sentences())
    }
}

/// The moment and the subject of a sentence: `at` with `subject`, or one message.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Sentence {
    pub at: Option<Expression>,
    pub subject: Option<Expression>,
    pub request: Option<RequestName>,
    pub response: Option<RequestName>,
    pub decision: Option<Spanned<EventNames>>,
}

#[derive(Clone, Deserialize)]
#[serde(
    untagged,
    expecting = "expected an event, or a list with one for each run"
)]
pub enum EventNames {
    One(String),
    PerRun(Vec<String>),
}

impl EventNames {
    pub fn as_slice(&self) -> &[String] {
        match self {
            EventNames::One(name) => std::slice::from_ref(name),
            EventNames::PerRun(names) => names,
        }
    }
}

#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Setting {
    pub name: Expression,
    pub values: Vec<SettingValue>,
}

/// A value of a setting. Its `until` and `decision` replace those of the step.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SettingValue {
    pub run: Expression,
    pub until: Option<Expression>,
    pub decision: Option<Spanned<EventNames>>,
}

#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RequestName {
    pub api: Expression,
    pub from: Expression,
    pub at: Option<Expression>,
}

#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Lanes {
    pub show: Expression,
    pub from: Option<Expression>,
    pub to: Option<Expression>,
    pub faults: Option<Expression>,
}

#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Request {
    pub api: Expression,
    pub from: Expression,
    pub at: Option<Expression>,
    pub fields: Option<Expression>,
    pub response: Option<Expression>,
}

/// A question. It has exactly one of the fields from `offset` to `value`.
#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Ask {
    pub offset: Option<Expression>,
    pub record: Option<Expression>,
    pub fate: Option<Expression>,
    pub answer: Option<Expression>,
    pub order: Option<Vec<Expression>>,
    pub broker: Option<Expression>,
    pub brokers: Option<Expression>,
    pub duration: Option<Expression>,
    pub value: Option<Expression>,
    pub among: Vec<Expression>,
    pub run: Option<Expression>,
    pub at: Option<Expression>,
    pub reveal: Option<Expression>,
    pub hide: Option<Expression>,
    pub optional: bool,
    pub decision: Option<Spanned<EventNames>>,
    pub walkthrough: Vec<Spanned<Sentence>>,
    pub because: Vec<Expression>,
}
