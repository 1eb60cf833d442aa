//! The author's choices in the Share dialog.

use highwater_diagram::view::Style;
use highwater_i18n::Locale;

use super::kind::{self, Kind};
use super::platform::Platform;
use crate::link::widget::{Options, TOGGLES, VIEWS};
use crate::link::{self, Playhead};
use crate::session::Session;
use crate::toggle::Toggle;

/// The views that a widget shows if it has no `show` attribute: the three timelines.
const TIMELINES: [bool; 5] = [true, true, true, false, false];
/// The place of the cluster view in [`VIEWS`].
pub(super) const CLUSTER: usize = 3;
/// The place of the sequence diagram in [`VIEWS`].
pub(super) const MESSAGES: usize = 4;

/// The lesson step that the dialog was opened from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonStep {
    /// The last part of the lesson's URL.
    pub slug: String,
    /// The step's number, from 1.
    pub number: usize,
    /// Whether the step asks a question.
    pub has_question: bool,
}

/// The choices that make a figure. Text is kept as typed; see [`Embed::errors`](super::Embed::errors).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EmbedForm {
    /// The kind of figure. [`EmbedForm::choose`] sets it.
    pub kind: Kind,
    /// The step that the lesson kinds embed.
    pub lesson: Option<LessonStep>,
    /// The publishing platform that the embed code is for.
    pub platform: Platform,
    /// The figure's title. If empty, the scenario's name.
    pub heading: String,
    /// Whether the figure shows the run's answer.
    pub answer: bool,
    /// Which of [`VIEWS`] the figure shows.
    pub views: [bool; 5],
    /// How the timelines are drawn.
    pub style: Style,
    /// The moment of the cluster view, of Steps and of a question. `None` leaves it to the widget.
    pub playhead: Option<Playhead>,
    /// The runs of a table, as in the `rows` attribute. They are kept while another kind is chosen.
    pub rows: String,
    /// The columns that make the table a grid, as in the `columns` attribute.
    pub columns: String,
    /// The parts that the figure leaves out, as in the `hide` attribute.
    pub hide: Vec<String>,
    /// Whether the cluster view is a tree instead of rows.
    pub tree: bool,
    /// Which of the settings in [`TOGGLES`] the reader can change.
    pub toggles: [bool; 4],
    /// The outcome that readers are asked to predict, such as `lost`. Empty if the widget asks no question.
    pub question: &'static str,
    /// The simulated time at which the widget starts.
    pub start: String,
    /// The simulated time at which the widget ends.
    pub end: String,
    /// The caption below the figure.
    pub caption: String,
    /// The `height` attribute. If empty, the measured heights are used.
    pub height: String,
    /// The figure's language.
    pub locale: Locale,
    /// The figure's colour scheme: `auto`, `light` or `dark`.
    pub theme: &'static str,
    /// Whether the preview and the picture have a phone's width instead of a blog column's.
    pub narrow: bool,
    /// Whether the picture is an SVG file, where the platform accepts one.
    pub svg: bool,
    /// Whether the widget's placeholder, shown until it loads, is a picture instead of a text link.
    pub picture: bool,
    /// Whether the widget loads only after the reader interacts with its placeholder picture.
    pub load_on_touch: bool,
    /// The URL at which the author publishes the picture. If empty, the platform's usual image path is used.
    pub picture_url: String,
}

impl EmbedForm {
    /// Creates the form with the default value of every widget option.
    pub fn new(locale: Locale) -> EmbedForm {
        EmbedForm {
            kind: Kind::Story,
            lesson: None,
            platform: Platform::Html,
            heading: String::new(),
            answer: true,
            views: TIMELINES,
            style: Style::Story,
            playhead: None,
            rows: String::new(),
            columns: String::new(),
            hide: Vec::new(),
            tree: false,
            toggles: [true; 4],
            question: "",
            start: String::new(),
            end: String::new(),
            caption: String::new(),
            height: String::new(),
            locale,
            theme: "auto",
            narrow: false,
            svg: false,
            picture: false,
            load_on_touch: false,
            picture_url: String::new(),
        }
    }

    /// Creates the form of a ready figure, from the query of its `embed.html`. Also returns its session.
    pub fn of_widget(query: &str, locale: Locale) -> (Session, EmbedForm) {
        let options: Options = link::widget::read(query);
        let session = Session::from_link(&options.link);
        let [acks, lag, visibility] = options.show.map(|shown| shown && !options.messages);
        let typed = |name| link::query::plain(query, name);
        let form = EmbedForm {
            kind: match () {
                () if !options.rows.is_empty() => Kind::Table,
                () if options.messages => Kind::Requests,
                () if options.cluster => Kind::Cluster,
                () => Kind::of(&session),
            },
            views: [acks, lag, visibility, options.cluster, options.messages],
            style: crate::session::query::style(&session),
            playhead: link::read(&options.link).view.playhead,
            toggles: Toggle::ALL.map(|toggle| options.controls.contains(&toggle.name())),
            answer: options.answer,
            heading: options.heading,
            rows: options.rows,
            columns: options.columns,
            hide: options.hide,
            tree: options.tree,
            caption: options.caption,
            start: typed("start"),
            end: typed("end"),
            height: typed("height"),
            ..EmbedForm::new(locale)
        };
        (session, form)
    }

    /// The kinds that the dialog offers.
    pub fn kinds(&self) -> Vec<Kind> {
        let of_lesson = self.lesson.iter().flat_map(|step| {
            let question = step.has_question.then_some(Kind::Question);
            [Some(Kind::Step), question, Some(Kind::Lesson)]
        });
        of_lesson.flatten().chain(Kind::OF_A_RUN).collect()
    }

    /// Makes a clean figure of a kind: its one diagram, and only the toggles that change the answer.
    pub fn choose(&mut self, kind: Kind, session: &Session) {
        let only = |place| std::array::from_fn(|index| index == place);
        self.kind = kind;
        (self.hide, self.tree) = Default::default();
        self.views = match kind {
            Kind::Story | Kind::Charts | Kind::Table => TIMELINES,
            Kind::Requests => only(MESSAGES),
            // The picture of a lesson is its cluster.
            Kind::Cluster | Kind::Step | Kind::Question | Kind::Lesson => only(CLUSTER),
        };
        self.style = match kind {
            Kind::Charts => Style::Charts,
            _ => Style::Story,
        };
        self.answer = matches!(kind, Kind::Story | Kind::Charts | Kind::Table);
        self.toggles = match kind {
            Kind::Story | Kind::Charts | Kind::Requests => {
                kind::influence(session).map(|part| part.is_some())
            }
            _ => [false; 4],
        };
        if kind == Kind::Table && self.rows.trim().is_empty() {
            self.rows = kind::compared_rows(session)
                .unwrap_or_else(|| kind::rows_of(kind::deciding_toggle(session), session));
        }
        self.playhead = (self.views[CLUSTER] || session.is_positioned())
            .then(|| kind::playhead_at(session, kind::first_moment(session)));
        if !self.has_diagram_options() {
            (self.question, self.start, self.end) = Default::default();
        }
    }

    /// Whether the diagrams, toggles, question and time range can be chosen.
    pub fn has_diagram_options(&self) -> bool {
        self.kind != Kind::Table && !self.kind.is_lesson()
    }

    /// Shows or hides one of [`VIEWS`]. The last one cannot be hidden, and the sequence diagram replaces the timelines.
    pub fn set_view(&mut self, index: usize, shown: bool) {
        match index {
            MESSAGES if shown => self.views[..CLUSTER].fill(false),
            _ if shown && index < CLUSTER => self.views[MESSAGES] = false,
            _ => {}
        }
        self.views[index] = shown;
        self.views[index] |= !self.views.contains(&true);
    }

    /// Changes the platform. Where posts show only a picture, it starts at the width that phones can read.
    pub fn set_platform(&mut self, platform: Platform) {
        self.narrow |= platform.needs_picture() && !self.platform.needs_picture();
        self.platform = platform;
    }

    /// Writes the figure's view into a link's.
    pub(super) fn apply(&self, view: &mut link::View) {
        let has_moment =
            self.views[CLUSTER] || self.style == Style::Steps || !self.question.is_empty();
        view.playhead = self.playhead.filter(|_| has_moment);
        view.messages = self.views[MESSAGES];
        view.style = Some(self.style);
        if self.kind == Kind::Table {
            (view.against, view.style) = (None, None);
        }
    }

    /// The theme to write. A plain frame cannot see its page, and would turn black on a white blog at night.
    pub(super) fn written_theme(&self) -> &'static str {
        match (self.theme, self.platform) {
            ("auto", Platform::Frame | Platform::Tistory | Platform::DevTo) => "light",
            (theme, _) => theme,
        }
    }

    /// The widget attributes that differ from their defaults, except the height.
    pub(super) fn attributes(&self) -> Vec<(&'static str, String)> {
        let list = |names: &[&str], chosen: &[bool]| {
            let names: Vec<_> = names
                .iter()
                .zip(chosen)
                .filter_map(|(name, on)| on.then_some(*name))
                .collect();
            if names.is_empty() {
                "none".to_owned()
            } else {
                names.join(",")
            }
        };
        let typed = |value: &str| Some(value.trim().to_owned()).filter(|value| !value.is_empty());
        let is_table = self.kind == Kind::Table;
        let has_other_toggles = self.toggles.contains(&false) && !is_table;
        [
            ("heading", typed(&self.heading)),
            ("rows", typed(&self.rows).filter(|_| is_table)),
            ("columns", typed(&self.columns).filter(|_| is_table)),
            (
                "show",
                (self.views != TIMELINES).then(|| list(VIEWS, &self.views)),
            ),
            (
                "controls",
                has_other_toggles.then(|| list(TOGGLES, &self.toggles)),
            ),
            ("hide", typed(&self.hide.join(","))),
            ("layout", self.tree.then(|| "tree".to_owned())),
            ("answer", (!self.answer).then(|| "off".to_owned())),
            ("question", typed(self.question)),
            ("start", typed(&self.start)),
            ("end", typed(&self.end)),
            ("caption", typed(&self.caption)),
            (
                "theme",
                typed(self.written_theme()).filter(|theme| theme != "auto"),
            ),
        ]
        .into_iter()
        .filter_map(|(name, value)| Some((name, value?)))
        .collect()
    }
}
