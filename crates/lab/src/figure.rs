//! The options that define a figure's content. Widgets, exported pictures and embed code all use
//! them.

mod entry;
pub mod fragment;
pub(crate) mod html;
pub(crate) mod names;
pub mod published;
mod scene_titles;

use highwater_core::kafka::ids::BrokerId;
use highwater_diagram::part::{FigurePart, PartView, Parts};
use highwater_diagram::style::Theme;
use highwater_diagram::view::Panel;
use highwater_summary::scenes::FetchRows;

pub use self::entry::TableEntry;
pub use self::scene_titles::SceneTitles;
use crate::controls::Buttons;
use crate::link::widget::{PredictionKind, QUESTIONS, control_name};
use crate::toggle::Toggle;

/// How much of a run's outcome a figure tells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnswerLength {
    Off,
    /// A [`ShortAnswer`](crate::short_answer::ShortAnswer).
    Short,
    /// The result and its timed list, whose times Charts repeats.
    Why,
    /// The four tiles, their cause and the fixes.
    Full,
}

impl AnswerLength {
    pub fn is_shown(self) -> bool {
        self != AnswerLength::Off
    }

    /// Whether it is one result, rather than the four tiles.
    pub fn is_one_result(self) -> bool {
        matches!(self, AnswerLength::Short | AnswerLength::Why)
    }

    /// The value of the `answer` attribute.
    fn name(self) -> &'static str {
        match self {
            AnswerLength::Off => "off",
            AnswerLength::Short => "short",
            AnswerLength::Why => "why",
            AnswerLength::Full => "on",
        }
    }
}

/// The display options of a figure, such as its heading, diagrams and controls.
/// [`link::widget::read`](crate::link::widget::read) parses them from a widget's attributes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FigureSpec {
    /// The title above the figure. If it is empty, the scenario's name is used.
    pub heading: String,
    /// The text below the figure.
    pub caption: String,
    pub answer: AnswerLength,
    /// The names that replace brokers' ids. An invalid one, which only Share can hold, is not
    /// published.
    pub broker_names: Vec<(BrokerId, String)>,
    /// The titles of Story's rows, in order. An empty one keeps the generated title.
    pub scene_titles: Vec<String>,
    /// Whether each `fetch` step is a row of Story.
    pub fetch_rows: FetchRows,
    /// The diagrams to draw, and their visible parts. At least one diagram is always selected.
    pub parts: Parts,
    /// The `rows` attribute, in the syntax of [`TableEntry`]. If it is not empty, a table of
    /// outcomes replaces the diagrams.
    pub rows: String,
    /// The `columns` attribute, in the syntax of [`TableEntry`]. If it is not empty, each row is
    /// run once for each column's settings.
    pub columns: String,
    /// The settings that the widget's reader can change.
    pub controls: Vec<Toggle>,
    /// The faults that the widget's reader can cause. With any, the figure is a running cluster.
    pub buttons: Buttons,
    /// The outcome that the reader must predict, and the question's text. Empty text selects the
    /// default wording.
    pub question: Option<(PredictionKind, String)>,
    pub theme: Theme,
}

impl Default for FigureSpec {
    fn default() -> FigureSpec {
        FigureSpec {
            heading: String::new(),
            caption: String::new(),
            answer: AnswerLength::Full,
            broker_names: Vec::new(),
            scene_titles: Vec::new(),
            fetch_rows: FetchRows::Merged,
            // Everything but the cluster view and the sequence diagram.
            parts: Parts::ALL.only(&[PartView::Diagrams], &[]),
            rows: String::new(),
            columns: String::new(),
            controls: Toggle::ALL.into(),
            buttons: Buttons::default(),
            question: None,
            theme: Theme::Auto,
        }
    }
}

impl FigureSpec {
    /// A table, buttons and a question leave no room for the list, so `why` then means `short`.
    pub(crate) fn fitting_answer(&self) -> AnswerLength {
        let is_crowded = !self.rows.is_empty() || self.has_buttons() || self.question.is_some();
        match self.answer {
            AnswerLength::Why if is_crowded => AnswerLength::Short,
            answer => answer,
        }
    }

    /// The diagrams of a figure with buttons, unless its author chooses others.
    pub(crate) const RUNNING_DIAGRAMS: &[FigurePart] = &[FigurePart::Cluster, FigurePart::Acks];

    /// Whether readers can break the figure's cluster.
    pub fn has_buttons(&self) -> bool {
        !self.buttons.is_empty()
    }

    pub fn has_timelines_or_messages(&self) -> bool {
        self.parts.has(FigurePart::Requests) || self.parts.has_any(&[PartView::Timelines])
    }

    /// Whether `view=messages` makes the figure draw the sequence diagram. It does not if the
    /// figure selects only some of the timelines.
    pub(crate) fn accepts_messages_view(&self) -> bool {
        self.parts.has(FigurePart::Requests)
            || Panel::ALL.into_iter().all(|panel| self.parts.has(panel))
    }

    /// Whether the figure shows the cluster at one moment, and nothing from another time.
    pub(crate) fn shows_only_cluster(&self) -> bool {
        !self.answer.is_shown() && !self.has_timelines_or_messages()
    }

    /// Shows or hides a part. The sequence diagram and the timelines exclude each other, so showing
    /// one hides the other. At least one diagram and one table column always stay visible.
    pub fn set_part_visible(&mut self, part: FigurePart, shown: bool) {
        let mut parts = self.parts;
        parts.set(part, shown);
        if shown && part == FigurePart::Requests {
            parts = parts.only(&[PartView::Timelines], &[]);
        } else if shown && part.view() == PartView::Timelines {
            parts.set(FigurePart::Requests, false);
        }

        let has_diagram = if self.has_buttons() {
            parts.has_any(&[PartView::Timelines])
        } else {
            parts.has_any(PartView::IN_SHOW_ATTRIBUTE)
        };
        let has_table_column = parts.has_any(&[PartView::Table]);
        if shown || (has_diagram && has_table_column) {
            self.parts = parts;
        }
    }

    /// Returns the widget attributes that differ from their defaults. Omits `theme`, which also
    /// depends on the publishing platform.
    pub fn attributes(&self) -> Vec<(&'static str, String)> {
        let defaults = FigureSpec::default().all_attributes();
        let mut attributes = Vec::from(self.all_attributes());
        // `show` has another default beside `buttons`.
        attributes.retain(|it| !defaults.contains(it) || (it.0 == "show" && self.has_buttons()));
        attributes
    }

    fn all_attributes(&self) -> [(&'static str, String); 14] {
        let names = |views, shown| {
            let parts = FigurePart::of(views).filter(|part| self.parts.has(*part) == shown);
            parts.map(FigurePart::name).collect::<Vec<_>>().join(",")
        };
        let controls: Vec<_> = Toggle::IN_FIGURES
            .into_iter()
            .filter(|toggle| self.controls.contains(toggle))
            .map(control_name)
            .collect();
        let controls = if controls.is_empty() {
            "none".to_owned()
        } else {
            controls.join(",")
        };
        let question = match &self.question {
            None => String::new(),
            Some((kind, wording)) if wording.is_empty() => QUESTIONS[*kind as usize].to_owned(),
            Some((kind, wording)) => format!("{}: {wording}", QUESTIONS[*kind as usize]),
        };
        let named = self
            .broker_names
            .iter()
            .filter(|(id, name)| !name.trim().is_empty() && !self.has_invalid_name(*id));
        let broker_names: Vec<_> = named
            .map(|(id, name)| format!("{id}:{}", name.trim()))
            .collect();
        // A `|` would end its title.
        let titles: Vec<_> = self
            .scene_titles
            .iter()
            .map(|title| title.trim().replace('|', "¦"))
            .collect();
        let layout = if self.parts.tree { "tree" } else { "rows" };
        let fetch_rows = match self.fetch_rows {
            FetchRows::Merged => "merged",
            FetchRows::Each => "each",
        };

        [
            ("heading", self.heading.trim().to_owned()),
            ("rows", TableEntry::all_for_publishing(self.rows.trim())),
            (
                "columns",
                TableEntry::all_for_publishing(self.columns.trim()),
            ),
            ("show", names(PartView::IN_SHOW_ATTRIBUTE, true)),
            ("controls", controls),
            ("buttons", self.buttons.attribute()),
            ("hide", names(PartView::IN_HIDE_ATTRIBUTE, false)),
            ("layout", layout.to_owned()),
            ("answer", self.fitting_answer().name().to_owned()),
            ("fetch-rows", fetch_rows.to_owned()),
            ("broker-names", broker_names.join(",")),
            (
                "scene-titles",
                titles.join("|").trim_end_matches('|').to_owned(),
            ),
            ("question", question),
            ("caption", self.caption.trim().to_owned()),
        ]
    }
}
