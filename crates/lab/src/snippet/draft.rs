//! The figures that the author has begun, which outlive the Share dialog and edits of the run.

use highwater_core::kafka::map::Map;
use highwater_i18n::{Locale, Text};

use super::{EmbedForm, FigureKind, kind};
use crate::figure::{TableEntry, fragment};
use crate::session::{Origin, Session};

/// The author's drafts. A key names the scenario, lesson step or gallery figure that a draft began
/// from.
#[derive(Debug, Default)]
pub struct Drafts(Map<String, Draft>);

impl Drafts {
    /// The key of a figure of the lab. It names the scenario or recording that was opened last, so
    /// that the figure survives edits but stays with its scenario.
    pub fn key(session: &Session) -> String {
        match (session.wanted_recording(), session.origin()) {
            (Some(id), _) | (None, &Origin::Library(id)) => id.to_owned(),
            (None, Origin::Recording(recording)) => recording.id.clone(),
        }
    }

    pub fn get(&self, key: &str) -> Option<&Draft> {
        self.0.get(key)
    }

    pub fn set(&mut self, key: &str, draft: Draft) {
        self.0.insert(key.to_owned(), draft);
    }

    /// Removes the draft of the lab's `session`.
    pub fn discard(&mut self, session: &Session) {
        self.0.remove(&Drafts::key(session));
    }

    /// Replaces the draft of `session`, which has just opened `link`, with the link's figure, and
    /// returns it. A link without a figure removes the draft. `page_locale` applies if the link
    /// names no language.
    pub fn open(&mut self, link: &str, session: &Session, page_locale: Locale) -> Option<&Draft> {
        self.discard(session);
        let draft = Draft {
            session: session.clone(),
            form: EmbedForm::of_query(&fragment::widget_query(link)?, session, page_locale),
            page_locale,
            is_reopened: true,
        };
        Some(self.0.entry(Drafts::key(session)).or_insert(draft))
    }
}

/// The author's choices, with the run that they were made for.
#[derive(Clone, Debug)]
pub struct Draft {
    pub session: Session,
    pub form: EmbedForm,
    /// The language of the page at the time. The figure follows the page's language unless the
    /// author chose another.
    pub page_locale: Locale,
    /// Whether the figure came from a link or a picture. Its language, toggles and rows then count
    /// as the author's choices, even if they equal the defaults.
    pub is_reopened: bool,
}

impl Draft {
    /// Returns the form for `session`, whose run may have been edited. The author's choices and a
    /// table's rows stay, and titles follow their rows of Story. Other options that still had their
    /// defaults get those of the new run.
    pub fn resume(&self, session: &Session, text: &Text) -> EmbedForm {
        let mut form = self.form_with_rows_for(session);
        let [old_defaults, new_defaults] =
            [&self.session, session].map(|run| defaults(form.kind, run));
        let follows_defaults = !self.is_reopened;
        if follows_defaults && form.locale == self.page_locale {
            form.locale = text.locale();
        }
        if follows_defaults && form.figure.controls == old_defaults.figure.controls {
            form.figure.controls = new_defaults.figure.controls;
        }

        if follows_defaults && form.figure.fetch_rows == old_defaults.figure.fetch_rows {
            form.figure.fetch_rows = new_defaults.figure.fetch_rows;
        }
        if follows_defaults && form.end == old_defaults.end {
            form.end = new_defaults.end;
        }
        let brokers = session.all_brokers();
        if form.kind != FigureKind::Table {
            form.figure
                .broker_names
                .retain(|(id, _)| brokers.contains(id));
        }

        let moments = kind::playhead_choices(text, session);
        let is_offered = moments.iter().any(|(at, _)| Some(*at) == form.playhead);
        // A published question without a moment has chosen its own.
        let is_settled =
            self.is_reopened && form.playhead.is_none() && form.figure.question.is_some();
        if !is_settled && (form.playhead == old_defaults.playhead || !is_offered) {
            form.playhead = new_defaults.playhead;
        }

        // The author has seen the notice about the titles that earlier edits dropped.
        form.titled_rows.dropped.clear();
        form.place_titles(session);
        form
    }

    /// The URL fragment that reopens this figure when it follows the link of `session`.
    pub fn fragment(&self, session: &Session) -> String {
        let mut form = self.form_with_rows_for(session);
        form.place_titles(session);
        form.fragment()
    }

    fn form_with_rows_for(&self, session: &Session) -> EmbedForm {
        let mut form = self.form.clone();
        let rows = TableEntry::parse_all(&form.figure.rows);
        if rows.iter().any(TableEntry::has_own_scenario) {
            // This table collects several runs, so a row such as `acks=1` must keep its result.
            // Saving against the old run and restoring against the new one writes the old run's
            // scenario and settings into such a row.
            let saved = TableEntry::save(&rows, &TableEntry::of_session(&self.session));
            let rows = TableEntry::restore(&saved, &TableEntry::of_session(session));
            form.figure.rows = TableEntry::format_all(&rows);
        }
        form
    }
}

fn defaults(kind: FigureKind, session: &Session) -> EmbedForm {
    let mut form = EmbedForm::default();
    form.choose_kind(kind, session);
    form
}
