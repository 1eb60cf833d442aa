//! The author's choices in the Share dialog.

use highwater_core::kafka::ids::BrokerId;
use highwater_diagram::part::{FigurePart, HIDDEN_IN_TREE, PartView, Parts};
use highwater_diagram::view::TimelineView;
use highwater_i18n::Locale;
use serde::{Deserialize, Serialize};

use super::kind::{self, FigureKind};
use super::platform::Platform;
use super::titles::TitledRows;
use super::worked_example::{self, is_worked_example};
use crate::controls::{Button, Buttons};
use crate::figure::names::unique_offsets;
use crate::figure::{AnswerLength, FigureSpec, fragment};
use crate::link::{self, Playhead, Tab};
use crate::session::{Session, views};
use crate::toggle::Toggle;

/// The parts that a running cluster lacks if it has record rows.
const PARTS_OF_CELLS: [FigurePart; 3] = [FigurePart::Epochs, FigurePart::Slots, FigurePart::Names];

/// The lesson step that the Share dialog was opened from, or that the gallery offers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonStep {
    /// The lesson's name in its URL.
    pub slug: String,
    /// The lesson's title.
    pub title: String,
    /// The step's number, from 1.
    pub number: usize,
    pub has_question: bool,
}

/// The options that the author has chosen in the Share dialog. Text is kept as typed, and
/// [`Embed::errors`](super::Embed::errors) validates it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EmbedForm {
    /// The kind of figure. Change it with [`EmbedForm::choose_kind`], which also resets the options
    /// that depend on it.
    pub kind: FigureKind,
    pub lesson: Option<LessonStep>,
    pub platform: Platform,
    /// The figure's display options. A table's rows and columns are kept even if the author
    /// switches to another kind.
    pub figure: FigureSpec,
    /// The rows that the figure's scene titles were written for.
    pub titled_rows: TitledRows,
    /// The figure's timeline view: Story, Steps or Charts.
    pub timeline_view: TimelineView,
    /// The instant that the cluster view, the Steps view or a question opens at. With `None`, the
    /// widget chooses one.
    pub playhead: Option<Playhead>,
    /// The `start` attribute: the simulated time at which the diagrams and playback start. May be
    /// empty.
    pub start: String,
    /// The `end` attribute: the simulated time at which the diagrams and playback end. May be
    /// empty.
    pub end: String,
    /// The widget's `height` attribute. If it is empty, the heights measured in the preview are
    /// used.
    pub height: String,
    /// The language of the figure, which can differ from the dialog's.
    pub locale: Locale,
    /// Whether the picture has a phone's width instead of a blog column's.
    pub narrow: bool,
    /// Whether the picture is an SVG file, where the platform accepts one.
    pub svg: bool,
    /// Whether the widget's placeholder, shown until it loads, is a picture that the author
    /// publishes. Applies only on platforms that run scripts.
    pub picture: bool,
    /// Whether the widget loads only after the reader interacts with its placeholder picture.
    pub load_on_touch: bool,
    /// The URL at which the author publishes the picture. If empty, the platform's usual image path
    /// is used.
    pub picture_url: String,
    /// The [file name](super::Embed::picture_file_name) of the picture that the author saved last.
    pub saved_picture: Option<String>,
    /// The file name of the picture that was the newest when the author typed `picture_url`.
    pub picture_at_url: Option<String>,
}

impl EmbedForm {
    pub fn new(locale: Locale) -> EmbedForm {
        EmbedForm {
            locale,
            ..EmbedForm::default()
        }
    }

    /// The form with which Share starts a figure of the lab's run. `shown` is the kind that is on
    /// the screen, which a worked example overrides.
    pub fn first_choices(session: &Session, shown: FigureKind, locale: Locale) -> EmbedForm {
        let is_story = shown != FigureKind::Table && is_worked_example(session);
        let mut form = EmbedForm::new(locale);
        form.choose_kind(if is_story { FigureKind::Story } else { shown }, session);
        form
    }

    /// Rebuilds the session and the form of an existing figure, such as one in the gallery. `query`
    /// is the query of the figure's `embed.html` URL.
    pub fn of_widget(query: &str, locale: Locale) -> (Session, EmbedForm) {
        let session = Session::from_link(&link::widget::read(query).link);
        let form = EmbedForm::of_query(query, &session, locale);
        (session, form)
    }

    /// Makes the form embed a lesson's `step`. Its figure then serves as the step's picture.
    pub fn embed_step(&mut self, step: LessonStep) {
        self.kind = FigureKind::Step;
        self.lesson = Some(step);
    }

    /// Reads the form from a widget's `query`, whose run `session` has opened. `locale` applies if
    /// it names no language.
    pub(super) fn of_query(query: &str, session: &Session, locale: Locale) -> EmbedForm {
        let options = link::widget::read(query);
        let view = link::read(&options.link).view;
        let timeline_view = match view.tab {
            // The session may be in the editor, into which the query was pasted.
            Some(Tab::Timeline(named)) => named,
            _ => views::timeline_view(session),
        };
        let typed = |name| link::query::plain(query, name);
        let language = view.language.and_then(|tag| Locale::of_tag(&tag));

        let mut form = EmbedForm {
            kind: if options.figure.rows.is_empty() {
                FigureKind::of_diagrams(options.figure.parts, timeline_view)
            } else {
                FigureKind::Table
            },
            timeline_view,
            playhead: view.playhead,
            figure: options.figure,
            start: typed("start"),
            end: typed("end"),
            height: typed("height"),
            ..EmbedForm::new(language.unwrap_or(locale))
        };
        // Until a recording has loaded, the session holds another run.
        if session.wanted_recording().is_none() {
            form.place_titles(session);
        }
        form
    }

    /// Lists the kinds of figure that the dialog offers. The lesson kinds come first, if it was
    /// opened from a lesson.
    pub fn kinds(&self) -> Vec<FigureKind> {
        let mut kinds = Vec::new();
        if let Some(step) = &self.lesson {
            kinds.push(FigureKind::Step);
            if step.has_question {
                kinds.push(FigureKind::Question);
            }
            kinds.push(FigureKind::Lesson);
        }
        kinds.extend(FigureKind::RUN_KINDS);
        kinds
    }

    /// Switches to `kind`, and resets the options that depend on the kind, such as the visible
    /// parts and the playhead.
    pub fn choose_kind(&mut self, kind: FigureKind, session: &Session) {
        let figure = &mut self.figure;
        self.kind = kind;
        figure.buttons = Buttons::default();
        figure.fetch_rows = worked_example::default_fetch_rows(session);
        figure.parts = match kind {
            FigureKind::Story | FigureKind::Charts | FigureKind::Table => {
                FigureSpec::default().parts
            }
            FigureKind::Messages => {
                Parts::ALL.only(PartView::IN_SHOW_ATTRIBUTE, &[FigurePart::Requests])
            }
            // A lesson is embedded as a page, but its saved picture shows the cluster view.
            FigureKind::Cluster | FigureKind::Step | FigureKind::Question | FigureKind::Lesson => {
                Parts::ALL.only(PartView::IN_SHOW_ATTRIBUTE, &[FigurePart::Cluster])
            }
        };
        self.timeline_view = match kind {
            FigureKind::Charts => TimelineView::Charts,
            _ => TimelineView::Story,
        };

        figure.answer = match kind {
            FigureKind::Story => AnswerLength::Short,
            FigureKind::Charts => AnswerLength::Why,
            FigureKind::Table => AnswerLength::Full,
            _ => AnswerLength::Off,
        };
        figure.controls = match kind {
            FigureKind::Story | FigureKind::Charts | FigureKind::Messages => {
                kind::default_toggles(session)
            }
            _ => Vec::new(),
        };
        if kind == FigureKind::Table && figure.rows.trim().is_empty() {
            figure.rows = kind::comparison_rows_attribute(session).unwrap_or_else(|| {
                kind::rows_for_toggle(kind::default_table_toggle(session), session)
            });
        }

        let has_moment = figure.parts.has(FigurePart::Cluster)
            || session.is_playhead_placed()
            || (kind == FigureKind::Charts && session.has_two_openings());
        self.playhead = if has_moment {
            Some(kind::playhead_at(session, kind::initial_instant(session)))
        } else {
            None
        };
        if !self.has_diagram_options() {
            self.clear_question_and_range();
        } else if self.end.is_empty() {
            self.end = worked_example::default_end(session);
        }
        if kind == FigureKind::Story && is_worked_example(session) {
            worked_example::apply(&mut self.figure, session);
        }
    }

    /// Makes the figure a running cluster that readers can break, or else the Charts of its run.
    pub fn set_breakable(&mut self, is_on: bool, session: &Session) {
        if !is_on {
            return self.choose_kind(FigureKind::Charts, session);
        }

        self.kind = FigureKind::Cluster;
        self.timeline_view = TimelineView::Charts;
        self.clear_question_and_range();

        let figure = &mut self.figure;
        figure.buttons = Buttons::of(&[Button::Crash, Button::Pause]);
        figure.parts = Parts::ALL.only(&[PartView::Diagrams], &[]);
        figure.answer = AnswerLength::Full;
        figure.controls = Toggle::ALL.into();
    }

    /// Shows or hides the answer. A running cluster's is always the lab's short answer.
    pub fn set_answer_shown(&mut self, is_on: bool) {
        self.figure.answer = if !is_on {
            AnswerLength::Off
        } else if self.figure.has_buttons() {
            AnswerLength::Full
        } else if self.kind == FigureKind::Charts {
            AnswerLength::Why
        } else {
            AnswerLength::Short
        };
    }

    pub fn has_story(&self) -> bool {
        self.has_diagram_options()
            && self.timeline_view == TimelineView::Story
            && self.figure.parts.has_any(&[PartView::Timelines])
    }

    /// Whether Story has each broker's LEO and HW, and the ISR. They take the place of the HW lags.
    pub fn shows_offsets(&self) -> bool {
        self.figure.parts.has(FigurePart::Offsets) && !self.figure.parts.has(FigurePart::Lateness)
    }

    pub fn set_offsets_shown(&mut self, is_on: bool) {
        self.figure.parts.set(FigurePart::Offsets, true);
        self.figure.parts.set(FigurePart::Lateness, !is_on);
    }

    /// The name that the author has typed for a broker. May be empty.
    pub fn broker_name(&self, broker: BrokerId) -> String {
        let found = self
            .figure
            .broker_names
            .iter()
            .find(|(id, _)| *id == broker);
        found.map(|(_, name)| name.clone()).unwrap_or_default()
    }

    pub fn set_broker_name(&mut self, broker: BrokerId, name: String) {
        let names = &mut self.figure.broker_names;
        names.retain(|(id, _)| *id != broker);
        if !name.is_empty() {
            names.insert(
                names.partition_point(|(id, _)| *id < broker),
                (broker, name),
            );
        }
    }

    fn clear_question_and_range(&mut self) {
        self.figure.question = None;
        self.start.clear();
        self.end.clear();
    }

    /// The kind to mark as chosen. `None` for the Steps view and for a figure with buttons, which
    /// are no kind's default.
    pub fn selected_kind(&self) -> Option<FigureKind> {
        let is_steps = self.kind == FigureKind::Story && self.timeline_view == TimelineView::Steps;
        (!is_steps && !self.figure.has_buttons()).then_some(self.kind)
    }

    /// Makes the kind match the diagrams, after the author has changed those. Unlike
    /// [`EmbedForm::choose_kind`], it keeps the other options.
    pub fn match_kind_to_diagrams(&mut self, session: &Session) {
        if !self.has_diagram_options() {
            return;
        }
        self.kind = FigureKind::of_diagrams(self.figure.parts, self.timeline_view);
        if self.figure.parts.has(FigurePart::Cluster) && self.playhead.is_none() {
            self.playhead = Some(kind::playhead_at(session, kind::initial_instant(session)));
        }
    }

    /// Changes the language. `translations` is empty, or has a ready figure in each of
    /// [`Locale::ALL`]: its texts are then translated too, except those that the author has edited.
    pub fn set_locale(&mut self, locale: Locale, translations: &[FigureSpec]) {
        let [from, to] = [self.locale, locale].map(|locale| translations.get(locale as usize));
        self.locale = locale;
        let (Some(from), Some(to)) = (from, to) else {
            return;
        };

        for (own, from, to) in [
            (&mut self.figure.heading, &from.heading, &to.heading),
            (&mut self.figure.caption, &from.caption, &to.caption),
            (&mut self.figure.rows, &from.rows, &to.rows),
            (&mut self.figure.columns, &from.columns, &to.columns),
        ] {
            if own == from {
                own.clone_from(to);
            }
        }
    }

    /// Sets the picture's URL, which is taken to hold the picture that was saved last, or else the
    /// `current` one.
    pub fn set_picture_url(&mut self, url: String, current: String) {
        self.picture_url = url;
        self.picture_at_url = Some(self.saved_picture.clone().unwrap_or(current));
    }

    /// Whether the author can choose diagrams, toggles, a question and a time range. False for a
    /// table or a lesson.
    pub fn has_diagram_options(&self) -> bool {
        self.kind != FigureKind::Table && !self.kind.is_lesson()
    }

    /// The toggles that the author can give the figure: the four, and the lag limit if the run's list
    /// names it or the figure already has it.
    pub fn offered_toggles(&self, session: &Session) -> Vec<Toggle> {
        let answer = session.result().answer();
        let timeouts = answer.explain(answer.main_part()).list.timeouts();
        let is_offered = |toggle: &Toggle| {
            Toggle::ALL.contains(toggle)
                || self.figure.controls.contains(toggle)
                || timeouts.iter().any(|it| it.setting == toggle.name())
        };
        Toggle::IN_FIGURES.into_iter().filter(is_offered).collect()
    }

    /// The parts of the figure that the author can hide, given the other options.
    pub fn hideable_parts(&self, session: &Session) -> Vec<FigurePart> {
        let parts = self.figure.parts;
        let is_run = self.has_diagram_options();
        let is_running = self.figure.has_buttons();
        let has_cells = !session.has_record_rows(parts);
        let is_offered = |part: &FigurePart| match part.view() {
            _ if is_running && *part == FigurePart::Messages => false,
            _ if is_running && !has_cells && PARTS_OF_CELLS.contains(part) => false,
            view if is_running && (view == PartView::Nodes || *part == FigurePart::Legend) => false,
            _ if *part == FigurePart::Names && unique_offsets(session).is_none() => false,
            _ if parts.tree && HIDDEN_IN_TREE.contains(part) => false,
            _ if *part == FigurePart::Offsets && parts.has(FigurePart::Lateness) => false,
            PartView::Timelines | PartView::Diagrams => false,
            PartView::Nodes => is_run && parts.has_any(&[PartView::Diagrams]),
            PartView::Cluster
                if self.has_story() && [FigurePart::Names, FigurePart::Legend].contains(part) =>
            {
                true
            }
            PartView::Cluster => is_run && (is_running || parts.has(FigurePart::Cluster)),
            PartView::Story => {
                is_run && parts.has(FigurePart::Lag) && self.timeline_view == TimelineView::Story
            }
            PartView::Table => self.kind == FigureKind::Table,
            PartView::Heading => !self.kind.is_lesson(),
            PartView::Playback => is_run && !is_running,
        };

        FigurePart::of(PartView::IN_HIDE_ATTRIBUTE)
            .filter(is_offered)
            .collect()
    }

    /// Changes the platform. A switch between a widget and a picture also resets `narrow`: pictures
    /// default to phone width.
    pub fn set_platform(&mut self, platform: Platform) {
        if platform.needs_picture() != self.platform.needs_picture() {
            self.narrow = platform.needs_picture();
        }
        self.platform = platform;
    }

    /// Copies the figure's playhead and choice of diagram into `view`, which becomes the figure's
    /// link. Removes state that the figure does not use, such as run B for a table.
    pub(super) fn apply_to_view(&self, view: &mut link::View) {
        let has_moment = self.figure.parts.has(FigurePart::Cluster)
            || (self.timeline_view != TimelineView::Story
                && !self.figure.parts.has(FigurePart::Requests))
            || self.figure.question.is_some();
        view.playhead = if has_moment && !self.figure.has_buttons() {
            self.playhead
        } else {
            None
        };
        view.tab = if self.figure.parts.has(FigurePart::Requests) {
            Some(Tab::Messages)
        } else {
            (self.kind != FigureKind::Table).then_some(Tab::Timeline(self.timeline_view))
        };
        if self.kind == FigureKind::Table {
            view.against = None;
        }
    }

    /// The theme that the snippet specifies. On platforms that use a plain iframe, `auto` becomes
    /// `light`, because the iframe cannot detect the page's theme and could turn dark on a white
    /// blog.
    pub(super) fn snippet_theme(&self) -> &'static str {
        match (self.figure.theme.name(), self.platform) {
            ("auto", Platform::Frame | Platform::Tistory) => "light",
            (theme, _) => theme,
        }
    }

    pub(super) fn custom_height(&self) -> Option<String> {
        Some(self.height.trim().to_owned()).filter(|height| !height.is_empty())
    }

    /// The URL fragment in which a lab link carries this figure.
    pub(super) fn fragment(&self) -> String {
        let mut attributes = self.attributes(self.figure.theme.name());
        attributes.extend(self.custom_height().map(|height| ("height", height)));
        fragment::write(&attributes)
    }

    /// The widget attributes that differ from their defaults, except the height. `theme` replaces
    /// the figure's.
    pub(super) fn attributes(&self, theme: &str) -> Vec<(&'static str, String)> {
        let mut attributes = self.figure.attributes();
        attributes.retain(|(name, _)| match self.kind {
            _ if ["scene-titles", "fetch-rows"].contains(name) => self.has_story(),
            FigureKind::Table => *name != "controls",
            _ => !["rows", "columns"].contains(name),
        });

        let rest = [
            ("start", self.start.trim()),
            ("end", self.end.trim()),
            ("theme", if theme == "auto" { "" } else { theme }),
        ];
        let rest = rest.into_iter().filter(|(_, value)| !value.is_empty());
        attributes.extend(rest.map(|(name, value)| (name, value.to_owned())));
        attributes
    }
}
