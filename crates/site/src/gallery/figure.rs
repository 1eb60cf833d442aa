//! Reads the gallery's figures. An invalid option or script fails the build.

use std::collections::BTreeMap;
use std::fs;

use anyhow::{Context, Result, ensure};
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::scenario::Action;
use highwater_i18n::answer::Part;
use highwater_i18n::{Key, Text};
use highwater_lab::controls::Buttons;
use highwater_lab::figure::{FigureSpec, TableEntry};
use highwater_lab::link::{query, script};
use highwater_lab::session::outcomes::Outcomes;
use highwater_lab::session::{Command, Session};
use highwater_lab::snippet::{Embed, EmbedForm};
use highwater_lab::toggle::Toggle;
use highwater_lessons::content::Lesson;
use serde::Deserialize;

use super::walkthrough::WalkthroughEntry;

pub const FILE: &str = "gallery/figures.toml";

#[derive(Deserialize)]
struct FigureFile {
    figure: Vec<FigureEntry>,
    walkthrough: Vec<WalkthroughEntry>,
}

/// The groups of the gallery's grid, in the page's order.
#[derive(Clone, Copy, Deserialize, PartialEq, Eq, PartialOrd, Ord)]
#[serde(rename_all = "lowercase")]
pub enum Subject {
    Acks,
    Isr,
    Truncation,
    Elections,
    Retries,
    #[serde(skip)]
    Walkthroughs,
}

impl Subject {
    pub fn title(self, text: &Text) -> String {
        let key = match self {
            Subject::Acks => Key::GallerySubjectAcks,
            Subject::Isr => Key::GallerySubjectIsr,
            Subject::Truncation => Key::GallerySubjectTruncation,
            Subject::Elections => Key::GallerySubjectElections,
            Subject::Retries => Key::GallerySubjectRetries,
            Subject::Walkthroughs => Key::GalleryWalkthroughs,
        };
        text.fill(key, &[])
    }
}

#[derive(Deserialize)]
struct FigureEntry {
    id: String,
    subject: Subject,
    script: Option<String>,
    query: String,
    picture: Option<String>,
    #[serde(default)]
    rows: Vec<RowOrColumnSpec>,
    #[serde(default)]
    columns: Vec<RowOrColumnSpec>,
    /// The entry's other keys: a table for each language, such as `ko`.
    #[serde(flatten)]
    languages: BTreeMap<String, FigureText>,
}

impl FigureEntry {
    /// The query string with which `embed.html` shows the figure with these `words`.
    fn widget_query(&self, words: &FigureText) -> Result<String> {
        // The labels are those of the rows, followed by those of the columns.
        let variants = self.rows.iter().chain(&self.columns);
        let found = words.labels.len();
        let expected = variants.clone().count();
        ensure!(
            found == expected,
            "found {found} labels, expected {expected}"
        );
        let labelled: Vec<_> = variants
            .zip(&words.labels)
            .map(|(variant, label)| variant.to_table_entry(label))
            .collect();
        let (rows, columns) = labelled.split_at(self.rows.len());

        // The heading becomes the script's title, which the lab shows when a reader opens the
        // figure.
        let script = self.script.as_ref();
        let script =
            script.map(|steps| script::shorten(&format!("title {}\n{steps}", words.heading)));

        let mut query = format!("?{}", self.query.replace(' ', "%20"));
        for (name, value) in [
            ("script", &script.unwrap_or_default()),
            ("heading", &words.heading),
            ("rows", &TableEntry::format_all(rows)),
            ("columns", &TableEntry::format_all(columns)),
            ("caption", &words.caption),
            ("height", &words.height),
        ] {
            if !value.is_empty() {
                query::append(&mut query, name, value);
            }
        }
        query.push_str("&v=1");
        Ok(query)
    }
}

/// The script and settings of one row or column, in a figure that shows a table of outcomes.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RowOrColumnSpec {
    script: Option<String>,
    #[serde(default)]
    settings: String,
}

impl RowOrColumnSpec {
    fn to_table_entry(&self, label: &str) -> TableEntry {
        let mut run = String::new();
        if let Some(script) = &self.script {
            run.push_str("script=");
            query::encode(&mut run, &script::shorten(script));
        }
        TableEntry {
            label: label.to_owned(),
            run: format!("{run} {}", self.settings).trim().to_owned(),
        }
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct FigureText {
    heading: String,
    #[serde(default)]
    caption: String,
    #[serde(default)]
    labels: Vec<String>,
    /// The widget's `height` parameter for this language.
    height: String,
}

/// A gallery figure or walkthrough, translated into one language.
pub struct GalleryFigure {
    pub id: String,
    pub subject: Subject,
    /// The query string with which `embed.html` shows this figure, or a walkthrough's picture.
    pub query: String,
    /// The query string of the figure's tile and fallback image.
    pub picture_query: String,
    pub session: Session,
    pub form: EmbedForm,
}

/// Returns the figures by subject, followed by the walkthroughs. `lessons` must be in the language
/// of `text`.
pub fn load(text: &Text, lessons: &[Lesson]) -> Result<Vec<GalleryFigure>> {
    let source = fs::read_to_string(FILE).with_context(|| format!("cannot read {FILE}"))?;
    let mut source: FigureFile = toml::from_str(&source).context(FILE)?;
    source.figure.sort_by_key(|entry| entry.subject);
    let place = |id: &str| format!("{FILE}: {id} ({})", text.locale().folder());

    let figures = source
        .figure
        .iter()
        .map(|entry| GalleryFigure::new(entry, text).with_context(|| place(&entry.id)));
    let walkthroughs = source.walkthrough.iter().map(|entry| {
        entry
            .to_figure(text, lessons)
            .with_context(|| place(&entry.id))
    });
    figures.chain(walkthroughs).collect()
}

impl GalleryFigure {
    fn new(entry: &FigureEntry, text: &Text) -> Result<GalleryFigure> {
        let words = entry.languages.get(text.locale().folder());
        let words = words.context("the translation is missing")?;
        let query = entry.widget_query(words)?;
        check_widget_query(&query)?;

        let mut picture_query = query.clone();
        if let Some(picture) = &entry.picture {
            picture_query = format!("?{picture}");
            query::append(&mut picture_query, "heading", &words.heading);
            check_widget_query(&picture_query)?;
        }

        let (session, form) = EmbedForm::of_widget(&query, text.locale());
        check_settings_in_caption(text, &session, &form.figure)?;
        check_toggles(&session, &form.figure)?;
        Ok(GalleryFigure {
            id: entry.id.clone(),
            subject: entry.subject,
            query,
            picture_query,
            session,
            form,
        })
    }

    pub fn is_walkthrough(&self) -> bool {
        self.form.lesson.is_some()
    }

    pub fn heading(&self) -> String {
        self.form.figure.heading.clone()
    }

    /// The figure as a page embeds it. `root` is the site root, relative to that page.
    pub fn embed(&self, text: &Text, root: &str) -> Embed {
        let embed = Embed::new(&self.session, text, root, self.form.clone());
        let embed = embed.with_gallery_picture(&self.id);
        embed.with_fallback_text(&self.session, text)
    }

    /// Draws the snippet's fallback image as SVG, at a phone's width if `narrow` and otherwise at a
    /// blog column's.
    pub fn fallback_svg(&self, text: &Text, root: &str, narrow: bool) -> String {
        let (session, form) = EmbedForm::of_widget(&self.picture_query, text.locale());
        let form = EmbedForm {
            svg: true,
            narrow,
            ..form
        };
        let embed = Embed::new(&session, text, root, form);
        embed.picture(&session, text).svg
    }
}

/// Fails if the widget would report an error, or if it is a table with a start section. Authors add
/// rows with other replicas to a table, and a start section would fix the same ISR for them.
fn check_widget_query(query: &str) -> Result<()> {
    let (widget, mut options) = Session::of_widget(query);
    let outcomes = Outcomes::new(&widget, &mut options);
    let mut of_table = outcomes.iter().flat_map(Outcomes::scenarios);

    ensure!(
        of_table.all(|scenario| scenario.start.is_none()),
        "found a start section in a table, expected steps only"
    );
    ensure!(options.mistakes.is_empty(), "{:?}", options.mistakes);
    ensure!(widget.errors().is_empty(), "{:?}", widget.errors());
    Ok(())
}

/// Fails if only the heading, which an author may replace, names one of the run's main settings.
fn check_settings_in_caption(text: &Text, session: &Session, figure: &FigureSpec) -> Result<()> {
    for toggle in Toggle::ALL {
        let setting = toggle.describe(text, &session.scenario().settings);
        let has_toggle = figure.rows.is_empty() && figure.controls.contains(&toggle);
        ensure!(
            has_toggle || figure.caption.contains(&setting) || !figure.heading.contains(&setting),
            "found {setting} only in the heading, expected it in the caption too"
        );
    }
    Ok(())
}

/// `session`, and the same after each click of a reader who takes its brokers out one by one.
fn with_readers_faults(session: &Session, buttons: Buttons) -> Vec<Session> {
    /// Long enough for a stalled follower to leave the ISR.
    const BETWEEN_CLICKS: Millis = Millis(46_000);

    let [one, two, three] = [1, 2, 3].map(BrokerId);
    let faults = [
        Action::PauseFetch(two),
        Action::PauseFetch(three),
        Action::Kill(one),
        Action::Kill(three),
    ];

    let mut sessions = vec![session.clone()];
    let mut broken = session.clone();
    broken.cue_running_cluster();
    for fault in faults.into_iter().filter(|fault| buttons.allow(fault)) {
        broken.apply(Command::Act(fault));
        let next = broken.playhead().at.plus(BETWEEN_CLICKS);
        broken.apply(Command::Seek(broken.instant_after_events_at(next)));
        sessions.push(broken.clone());
    }
    sessions
}

fn changes_answer(toggle: Toggle, session: &Session) -> bool {
    let before = session.result().answer();
    let values = toggle.values(&session.scenario().settings);
    values.into_iter().any(|value| {
        let name = toggle.name().to_owned();
        let mut flipped = session.clone();
        flipped.apply(Command::SetSetting { name, value });
        let after = flipped.result().answer();
        Part::ALL
            .into_iter()
            .any(|part| after.differs(before, part))
    })
}

/// Fails if the figure offers a toggle that can contradict its start section, or with which the
/// reader cannot change its answer.
fn check_toggles(session: &Session, figure: &FigureSpec) -> Result<()> {
    // A table shows no toggles.
    if !figure.rows.is_empty() {
        return Ok(());
    }

    let sessions = with_readers_faults(session, figure.buttons);
    for &toggle in &figure.controls {
        ensure!(
            !toggle.can_contradict_start(session.scenario()),
            "found a start section that a value of {} contradicts, expected no such toggle",
            toggle.name()
        );
        ensure!(
            sessions.iter().any(|it| changes_answer(toggle, it)),
            "found one answer for every value of {}, expected a toggle that changes it",
            toggle.name()
        );
    }
    Ok(())
}
