//! Keeps each typed title with its row of Story while the figure gains, loses or reorders rows.
//!
//! A published figure lists its titles by position. So the form remembers which rows those
//! positions meant, and matches them with the current rows as a diff matches lines.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::Action;
use highwater_diagram::side::Side;
use highwater_diagram::story::StoryRow;
use highwater_i18n::Text;

use super::{Embed, EmbedForm};
use crate::figure::{SceneTitles, fragment};
use crate::link::widget;
use crate::session::Session;

/// The rows that a form's titles were written for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TitledRows {
    /// `None` until the form has a title.
    rows: Option<Vec<RowKey>>,
    /// The titles whose rows are gone.
    pub(super) dropped: Vec<String>,
}

/// Identifies a row across edits, which may change its time and the numbers of its records.
#[derive(Clone, Debug, PartialEq, Eq)]
struct RowKey {
    side: Side,
    subject: Subject,
    at: Millis,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Subject {
    /// The step that opens the row.
    Step(Action),
    /// The generated title, in English, of a row that no step opens.
    Title(String),
}

impl RowKey {
    fn new(session: &Session, row: &StoryRow) -> RowKey {
        let side = row.heading.side.unwrap_or(Side::A);
        let opening_step = session.runs().nth(side.index()).and_then(|result| {
            let run = &result.run;
            let mut starts = run.steps.iter().map(|step| Some(run.after(step.event?)));
            let index = starts.position(|start| start == Some(row.start))?;
            run.scenario.steps.get(index)
        });

        let subject = match opening_step {
            Some(step) => Subject::Step(step.action.clone()),
            None => Subject::Title(row.heading.title.clone()),
        };
        RowKey {
            side,
            subject,
            at: row.start.at,
        }
    }

    /// How well `other` matches, if it can be the same row. The time decides between like rows.
    fn likeness(&self, other: &RowKey) -> Option<u32> {
        let is_alike = self.side == other.side && self.subject == other.subject;
        is_alike.then_some(if self.at == other.at { 3 } else { 2 })
    }
}

/// One row of Story, as Share's field for its title shows it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TitleField {
    /// The row's number, such as `2` or `2A`.
    pub row: String,
    pub generated: String,
    /// The author's title. May be empty.
    pub typed: String,
}

impl Embed {
    /// A field for each row of the figure's Story, if it has one.
    pub fn title_fields(&self, session: &Session, text: &Text) -> Vec<TitleField> {
        if !self.form.has_story() {
            return Vec::new();
        }

        let (session, options, _) = self.preview_widget(session);
        let text = options.figure.named_text(text, &session);
        let story = SceneTitles::untitled_story(&text, &session, &options.figure);
        let mut typed = self.form.figure.scene_titles.iter().cloned();
        let headings = story.rows.iter().map(|row| &row.heading);
        headings
            .map(|it| TitleField {
                row: format!("{}{}", it.number, it.letter()),
                generated: it.title.clone(),
                typed: typed.next().unwrap_or_default(),
            })
            .collect()
    }

    /// The author's titles that the figure lacks, because their rows are gone.
    pub fn dropped_titles(&self) -> &[String] {
        &self.form.titled_rows.dropped
    }
}

impl EmbedForm {
    /// Sets the title of the row at index `row` in the figure of `session`.
    pub fn set_scene_title(&mut self, session: &Session, row: usize, title: String) {
        self.move_titles_to(self.row_keys(session));

        let titles = &mut self.figure.scene_titles;
        titles.resize(titles.len().max(row + 1), String::new());
        titles[row] = title;
    }

    /// Moves each title to where its row is in the figure of `session`, or drops it.
    pub(super) fn place_titles(&mut self, session: &Session) {
        if self.has_story() && !self.figure.scene_titles.is_empty() {
            self.move_titles_to(self.row_keys(session));
        }
    }

    fn move_titles_to(&mut self, rows: Vec<RowKey>) {
        let old_rows = self.titled_rows.rows.replace(rows.clone());
        let Some(old_rows) = old_rows.filter(|old| *old != rows) else {
            return;
        };

        let mut titles = vec![String::new(); rows.len()];
        let mut positions = new_positions(&old_rows, &rows).into_iter();
        for title in self.figure.scene_titles.drain(..) {
            match positions.next().flatten() {
                Some(position) => titles[position] = title,
                None if title.trim().is_empty() => {}
                None => self.titled_rows.dropped.push(title),
            }
        }
        self.figure.scene_titles = titles;
    }

    fn row_keys(&self, session: &Session) -> Vec<RowKey> {
        let query = fragment::widget_query(&format!("?v=1{}", self.fragment()));
        let mut options = widget::read(&query.unwrap_or_default());
        let mut session = session.whole_run();
        session.apply_widget_options(&mut options);

        let story = SceneTitles::untitled_story(&Text::english(), &session, &options.figure);
        let rows = story.rows.iter();
        rows.map(|row| RowKey::new(&session, row)).collect()
    }
}

/// The position in `new` of each row of `old`, unless it is gone.
fn new_positions(old: &[RowKey], new: &[RowKey]) -> Vec<Option<usize>> {
    let mut positions = positions_in_order(old, new);

    // A row that has moved past others is left over in both lists.
    for (i, row) in old.iter().enumerate() {
        let is_free_match =
            |j: &usize| row.likeness(&new[*j]).is_some() && !positions.contains(&Some(*j));
        positions[i] = positions[i].or_else(|| (0..new.len()).find(is_free_match));
    }
    positions
}

/// The matching that keeps the rows' order and has the greatest total likeness. Of equally good
/// rows, the earliest are matched.
fn positions_in_order(old: &[RowKey], new: &[RowKey]) -> Vec<Option<usize>> {
    // `best[i][j]` is that total for `old[i..]` and `new[j..]`.
    let mut best = vec![vec![0; new.len() + 1]; old.len() + 1];
    for (i, row) in old.iter().enumerate().rev() {
        for (j, other) in new.iter().enumerate().rev() {
            let matched = row.likeness(other).map_or(0, |it| it + best[i + 1][j + 1]);
            best[i][j] = matched.max(best[i + 1][j]).max(best[i][j + 1]);
        }
    }

    let mut positions = vec![None; old.len()];
    let (mut i, mut j) = (0, 0);
    while i < old.len() && j < new.len() {
        let likeness = old[i].likeness(&new[j]);
        if likeness.is_some_and(|it| it + best[i + 1][j + 1] == best[i][j]) {
            positions[i] = Some(j);
            (i, j) = (i + 1, j + 1);
        } else if best[i + 1][j] > best[i][j + 1] {
            i += 1;
        } else {
            j += 1;
        }
    }
    positions
}
