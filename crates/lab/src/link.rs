//! The link format, which encodes a scenario and the state of its view in a URL query. See
//! `docs/links.md`.
//!
//! The format has its own types and defaults, so that published links keep their meaning when the
//! model changes.
//!
//! `v1` has the parameters of a link, and `widget` the attributes of a widget, which
//! `public/embed.js` passes on. `published` has the migrations of old links.

#[cfg(test)]
mod front_page_tests;
#[cfg(test)]
pub(crate) mod fuzz;
pub mod message;
pub mod published;
pub mod query;
pub mod script;
mod tab;
pub mod tracking;
pub mod v1;
pub mod widget;

pub use tab::{DetailView, Tab};
pub use v1::{read, write};

use highwater_core::scenario::Expected;
use highwater_i18n::mistake::expected;
use highwater_i18n::{Text, say};
use highwater_summary::trial::{InvalidSetting, SettingsChange};

use crate::toggle::Toggle;

/// The maximum length of a link, in characters.
pub const LONGEST: usize = 8_000;

/// A changelog of the model fixes after which a published link can give a different result.
pub const CORRECTIONS: &str = include_str!("link/changes.txt");

/// The scenario that opens when the URL has no lab parameters.
pub const FRONT_PAGE_SCENARIO_ID: &str = "four-toggles-traffic";

/// The query that opens a healthy cluster whose producer keeps sending.
pub const RUNNING_CLUSTER_QUERY: &str = "?script=set_client=java~0_traffic_every_500ms_for_60s&v=1";

/// Whether a query has nothing but `lang`, `theme` and tracking parameters, and so opens the front
/// page. `src/boot/front-or-lab.js` has the same rule, and `link/front-page.txt` compares the two.
pub fn opens_front_page(query: &str) -> bool {
    let is_neutral = |name: &str| {
        ["lang", "theme"]
            .iter()
            .any(|own| name.eq_ignore_ascii_case(own))
    };
    let parameters = query::parameters(query);
    parameters
        .iter()
        .all(|p| is_neutral(&p.name) || tracking::is_tracking(&p.name))
}

/// Returns `query`, or the query of the front page's scenario if it [`opens_front_page`].
pub fn query_or_front_page(query: &str) -> String {
    if opens_front_page(query) {
        format!("?scenario={FRONT_PAGE_SCENARIO_ID}&at=end&v=1")
    } else {
        query.to_owned()
    }
}

/// The supported language that a query names. Unlike [`read`], this reads nothing else.
pub fn language(query: &str) -> Option<String> {
    let parameters = query::parameters(query);
    let mut named = parameters.iter();
    let tag = named.find(|it| it.name.eq_ignore_ascii_case("lang"))?;
    v1::language(tag.value.trim()).map(str::to_owned)
}

/// Returns the URL query that opens the real-cluster recording `id`.
pub fn to_recording(id: &str) -> String {
    write(&View {
        content: Content::Recording(id.to_owned()),
        ..View::default()
    })
}

/// Returns the lesson URL, relative to the course index, for a link with `lesson` or `step`:
/// `lesson=isr&step=2` gives `isr/?step=2`, and a missing or malformed `lesson` gives "". The lab
/// rejects both parameters, so they are in `errors`.
pub fn lesson_path(errors: &[LinkError]) -> Option<String> {
    if !errors.iter().any(LinkError::names_a_lesson) {
        return None;
    }

    let value = |name| {
        errors
            .iter()
            .find(|error| error.part == name)
            .map(|error| error.found.to_ascii_lowercase())
    };
    let slug = value("lesson").filter(|slug| {
        !slug.is_empty() && slug.chars().all(|c| c.is_ascii_alphanumeric() || c == '-')
    });
    let step = value("step").and_then(|step| step.parse::<u32>().ok());

    Some(match (slug, step) {
        (Some(slug), Some(step)) => format!("{slug}/?step={step}"),
        (Some(slug), None) => format!("{slug}/"),
        (None, _) => String::new(),
    })
}

/// The scenario that a link opens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Content {
    /// The id of a built-in scenario.
    Library(String),
    /// The id of a recording of a real Kafka cluster.
    Recording(String),
    /// The text of a scenario script, carried in the link itself.
    Script(String),
}

impl Default for Content {
    fn default() -> Content {
        Content::Library(published::SCENARIO.to_owned())
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Playhead {
    /// A time in ms, and the number of events at that time that the playhead has already passed.
    At(u64, u32),
    /// The playhead is at the end of the run, however long the run is.
    End,
}

/// The scenario and display state that a link encodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct View {
    pub content: Content,
    /// Settings that override those in the scenario's script.
    pub settings: SettingsChange,
    /// In a comparison, the settings in which run B differs from run A.
    pub against: Option<SettingsChange>,
    /// The playback position, or `None` for the scenario's default position.
    pub playhead: Option<Playhead>,
    /// Whether live play is paused at the playhead, so that nothing later is shown.
    pub is_live: bool,
    /// The toggle that was flipped last, and its previous value.
    pub before_flip: Option<(Toggle, String)>,
    /// The selected record. `Some(None)` selects no record, and `None` uses the default selection.
    pub record: Option<Option<u64>>,
    /// The expanded idle periods, each identified by a time within it, in ms.
    pub open: Vec<u64>,
    /// Whether the Messages view also draws idle polling, which it otherwise collapses.
    pub idle: bool,
    /// The open tab, or `None` for the run's default timeline view.
    pub tab: Option<Tab>,
    /// A language tag, or `None` for the user's language.
    pub language: Option<String>,
}

/// A parsed link.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Link {
    /// The scenario and display state, built from the link's valid parameters.
    pub view: View,
    /// An error for each parameter that is invalid or cannot be applied. A script without the `v`
    /// (version) parameter is an error too, because the link may have been cut off.
    pub mistakes: Vec<LinkError>,
    /// Each parameter's canonical name and its 1-based character position in the link.
    pub places: Vec<(String, usize)>,
}

impl Link {
    /// Records an error for a parameter that parsed but cannot be applied, such as a time after the
    /// end of the run.
    pub fn refuse(&mut self, part: &str, found: &str, expected: Expected, instead: Option<String>) {
        let place = self
            .places
            .iter()
            .find(|(name, _)| name == v1::place_name(part));
        let place = place.map_or(0, |(_, place)| *place);
        let mistake = LinkError::new(part, place, found, expected);
        self.mistakes.push(LinkError { instead, ..mistake });
    }

    /// Records an error for each setting that cannot be applied. `prefix` is `b.` for the settings
    /// of run B.
    pub fn refuse_settings(&mut self, prefix: &str, invalid: Vec<InvalidSetting>) {
        for InvalidSetting { name, value, error } in invalid {
            self.refuse(
                &format!("{prefix}{name}"),
                &value,
                error.expected,
                error.instead,
            );
        }
    }
}

/// A link parameter or widget attribute that is invalid or cannot be applied.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("invalid parameter {part:?} at character {place}: {found:?}")]
pub struct LinkError {
    /// The name of the parameter.
    pub part: String,
    /// The parameter's 1-based character position in the link, or 0 if it has none, as for a widget
    /// attribute.
    pub place: usize,
    /// The invalid text, truncated to 40 characters.
    pub found: String,
    /// The values that the parameter accepts.
    pub expected: Expected,
    /// The valid name or value that the user most likely meant.
    pub instead: Option<String>,
}

impl LinkError {
    /// Creates an error without a suggested correction. `part` and `found` are cut to 40
    /// characters.
    pub fn new(part: &str, place: usize, found: &str, expected: Expected) -> LinkError {
        let short = |text: &str| -> String {
            let mut short: String = text.chars().take(40).collect();
            if text.chars().nth(40).is_some() {
                short.push('…');
            }
            short
        };

        LinkError {
            part: short(part),
            place,
            found: short(found),
            expected,
            instead: None,
        }
    }

    /// Translates the error for display. The suggested correction (`instead`) is not included.
    pub fn message(&self, text: &Text) -> String {
        let part = format!("`{}`", self.part);
        let found = format!("`{}`", self.found);
        let expected = match self.part.as_str() {
            "v" if self.found.is_empty() => return say!(text, LinkEnds),
            "v" if self.has_newer_version() => {
                return say!(text, LinkNewer, part, place = self.place, found);
            }
            "v" => "`1`".to_owned(),
            _ if self.expected == widget::TRAFFIC_STEP => say!(text, LinkTraffic),
            _ if self.is_unknown_id() => say!(text, LinkRecording),
            _ => expected(text, &self.expected),
        };
        say!(text, LinkMistake, part, place = self.place, found, expected)
    }

    /// Whether the link names a scenario or a recording that does not exist.
    pub fn is_unknown_id(&self) -> bool {
        matches!(self.part.as_str(), "recording" | "scenario") && self.expected != Expected::Once
    }

    /// Whether the error is in a row or a column of a widget's table. Such an error is named after
    /// its position, as in `rows[2] acks`.
    pub fn is_in_table(&self) -> bool {
        self.part.starts_with("rows[") || self.part.starts_with("columns[")
    }

    /// Whether the rejected parameter is `lesson` or `step`, which identify a lesson instead of a
    /// lab scenario.
    pub fn names_a_lesson(&self) -> bool {
        matches!(self.part.as_str(), "lesson" | "step")
    }

    /// Whether the link has a newer format version than this build reads.
    pub fn has_newer_version(&self) -> bool {
        self.part == "v" && self.found.parse::<u32>().is_ok_and(|version| version > 1)
    }
}

#[cfg(test)]
mod tests;
