//! A figure that the author has begun, which outlives the Share dialog and edits of the run.

use highwater_i18n::{Locale, Text};

use super::{EmbedForm, FigureKind, kind};
use crate::figure::TableEntry;
use crate::session::Session;

/// The author's choices, with the run that they were made for.
#[derive(Clone, Debug)]
pub struct Draft {
    pub session: Session,
    pub form: EmbedForm,
    /// The language of the page at the time. The figure follows the page's language unless the author chose another.
    pub page_locale: Locale,
}

impl Draft {
    /// Reads the figure from the link in an exported picture. `None` if the link has no figure attributes.
    pub fn of_picture(link: &str, page_locale: Locale) -> Option<Draft> {
        let (query, attributes) = link.split_once('#')?;
        let (session, form) = EmbedForm::of_widget(&format!("{query}&{attributes}"), page_locale);
        Some(Draft {
            session,
            form,
            page_locale,
        })
    }

    /// Returns the form for `session`, whose run may have been edited. The author's choices stay, and the options that still
    /// had their defaults get those of the new run.
    pub fn resume(&self, session: &Session, text: &Text) -> EmbedForm {
        let mut form = self.form.clone();
        let [before, now] = [&self.session, session].map(|run| defaults(form.kind, run));
        if form.locale == self.page_locale {
            form.locale = text.locale();
        }
        if form.figure.controls == before.figure.controls {
            form.figure.controls = now.figure.controls;
        }
        let moments = kind::playhead_choices(text, session);
        let is_offered = moments.iter().any(|(at, _)| Some(*at) == form.playhead);
        if form.playhead == before.playhead || !is_offered {
            form.playhead = now.playhead;
        }
        let rows = TableEntry::parse_all(&form.figure.rows);
        if form.figure.rows == before.figure.rows {
            form.figure.rows = now.figure.rows;
        } else if rows.iter().any(TableEntry::has_own_scenario) {
            // This table collects several runs, so the rows that varied the previous run keep it.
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
