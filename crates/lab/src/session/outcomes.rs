//! Simulates the runs that a widget's `rows` and `columns` attributes define, for a table that
//! compares their outcomes.

mod table;
#[cfg(test)]
mod tests;

use highwater_core::scenario::{Expected, Scenario};
use highwater_i18n::Text;
use highwater_summary::trial::SettingsChange;

use super::state::{CommandError, Session};
use super::{Command, RunResult, naming};
use crate::figure::TableEntry;
use crate::link::widget::{MAX_RUNS, WidgetOptions};
use crate::link::{self, Content, LinkError};
use crate::toggle::Toggle;

/// The maximum number of columns in a table of outcomes. More would not fit a phone.
const MAX_COLUMNS: usize = 3;

/// The simulated runs of a table of outcomes, with the rows and columns that define them.
#[derive(Clone, Debug)]
pub struct Outcomes {
    /// A session for each run, row by row. Each has the default view, with no time range or
    /// comparison.
    pub runs: Vec<Session>,
    rows: Vec<RowOrColumn>,
    /// The columns of a grid, in which every row is run once for each column. Empty if each row is
    /// a single run.
    columns: Vec<RowOrColumn>,
}

/// A row or a column of the table. Each is a variation of the widget's run, with other settings or
/// another scenario.
#[derive(Clone, Debug)]
struct RowOrColumn {
    /// The name of the row or column in error messages, such as `rows[2]`.
    place: String,
    entry: TableEntry,
    /// Whether `entry` names a scenario or script, instead of only changing the widget's settings.
    has_own_scenario: bool,
    settings: SettingsChange,
    /// The run with only this row's or column's scenario and settings applied.
    session: Session,
}

impl Outcomes {
    /// Simulates the runs of a widget's table. Rows and columns that are invalid or over the limit
    /// are skipped and reported in `options.mistakes`. Returns `None` if no row is valid.
    pub fn new(base: &Session, options: &mut WidgetOptions) -> Option<Outcomes> {
        let mistakes = &mut options.mistakes;
        let columns = run_rows_or_columns(
            base,
            "columns",
            &options.figure.columns,
            MAX_COLUMNS,
            mistakes,
        );
        let max_rows = MAX_RUNS / columns.len().max(1);
        let mut rows = run_rows_or_columns(base, "rows", &options.figure.rows, max_rows, mistakes);

        let mut runs = Vec::new();
        rows.retain(|row| match run_row(row, &columns) {
            Ok(sessions) => {
                runs.extend(sessions.into_iter().map(reset_view_and_comparison));
                true
            }
            Err(error) => {
                mistakes.push(error);
                false
            }
        });
        // If the rows and a column both set `acks`, for example, every row has the same error.
        // Report it only once.
        mistakes.dedup_by(|a, b| {
            a.expected == Expected::Once && (&a.expected, &a.found) == (&b.expected, &b.found)
        });

        if runs.is_empty() {
            return None;
        }
        Some(Outcomes {
            runs,
            rows,
            columns,
        })
    }

    pub fn results(&self) -> Vec<&RunResult> {
        self.runs.iter().map(|run| &*run.result).collect()
    }

    pub fn scenarios(&self) -> impl Iterator<Item = &Scenario> {
        self.runs.iter().map(|run| &*run.scenario)
    }

    /// The session that the table's link opens in the lab: `base`, the widget's own run, unless the
    /// table neither varies nor lists it. The first run then stands in for it.
    pub fn linked_session<'a>(&'a self, base: &'a Session) -> &'a Session {
        let varies = |entries: &[RowOrColumn]| entries.iter().any(|one| !one.has_own_scenario);
        let is_varied = varies(&self.rows) && (self.columns.is_empty() || varies(&self.columns));
        let is_listed = self.scenarios().any(|run| *run == *base.scenario);
        if is_varied || is_listed {
            base
        } else {
            &self.runs[0]
        }
    }

    /// Returns a label for each run: its row's label, followed by its column's in a grid.
    pub fn labels(&self, text: &Text) -> Vec<String> {
        let rows = self.rows.iter().map(|row| row.label(text));
        if self.columns.is_empty() {
            return rows.collect();
        }

        let mut labels = Vec::new();
        for row in rows {
            for column in &self.columns {
                labels.push(format!("{row} · {}", column.label(text)));
            }
        }
        labels
    }
}

/// Validates a table row that the user typed, by running it. Returns the parsed row, with any
/// pasted link converted to parameters, and its label. `place` is the row's name in error messages.
pub fn validate_table_row(
    text: &Text,
    base: &Session,
    place: &str,
    written: &str,
) -> Result<(TableEntry, String), LinkError> {
    let row = RowOrColumn::run(base, place, TableEntry::parse(written));
    let row = row.map_err(|error| with_error_location(place, error))?;
    let label = row.label(text);
    Ok((row.entry, label))
}

/// Parses and runs up to `max` rows or columns from the value of an attribute. Errors are added to
/// `mistakes`.
fn run_rows_or_columns(
    base: &Session,
    attribute: &str,
    written: &str,
    max: usize,
    mistakes: &mut Vec<LinkError>,
) -> Vec<RowOrColumn> {
    let written = TableEntry::parse_all(written);
    if written.len() > max {
        let found = written.len().to_string();
        let expected = Expected::Number {
            min: 1,
            max: max as u64,
        };
        mistakes.push(LinkError::new(attribute, 0, &found, expected));
    }

    let mut variants = Vec::new();
    for (number, one) in (1..=max).zip(written) {
        let place = format!("{attribute}[{number}]");
        match RowOrColumn::run(base, &place, one) {
            Ok(variant) => variants.push(variant),
            Err(error) => mistakes.push(with_error_location(&place, error)),
        }
    }
    variants
}

fn with_error_location(place: &str, error: LinkError) -> LinkError {
    LinkError {
        part: format!("{place} {}", error.part).trim_end().into(),
        place: 0,
        ..error
    }
}

/// Returns a row's run for each column, or its only run if there are no columns.
fn run_row(row: &RowOrColumn, columns: &[RowOrColumn]) -> Result<Vec<Session>, LinkError> {
    if columns.is_empty() {
        return Ok(vec![row.session.clone()]);
    }
    columns
        .iter()
        .map(|column| run_grid_cell(row, column))
        .collect()
}

/// Runs a grid cell with the combined settings of its row and column. The row and the column must
/// not both choose the scenario or the same setting: with `acks=1` in one and `acks=all` in the
/// other, one heading would be wrong.
fn run_grid_cell(row: &RowOrColumn, column: &RowOrColumn) -> Result<Session, LinkError> {
    // Start from the one that chooses the scenario, and add the other's settings.
    let (base, added) = if column.has_own_scenario {
        (column, row)
    } else {
        (row, column)
    };
    let is_repeated = |(name, _): &(&str, &str)| base.settings.get(name).is_some();

    let result = if added.has_own_scenario {
        Err(LinkError::new("", 0, "scenario", Expected::Once))
    } else if let Some((name, value)) = added.settings.pairs().find(is_repeated) {
        Err(LinkError::new(name, 0, value, Expected::Once))
    } else {
        with_settings(&base.session, &added.settings)
    };
    result.map_err(|error| with_error_location(&format!("{} {}", row.place, column.place), error))
}

fn reset_view_and_comparison(mut session: Session) -> Session {
    session.apply(Command::CloseB);
    session.tab = None;
    session.player.reset(false);
    session.set_window(Default::default());
    session.focus_on_outcome();
    session
}

impl RowOrColumn {
    /// Simulates one row or column. `base` supplies the scenario if `entry` has only settings.
    fn run(base: &Session, place: &str, entry: TableEntry) -> Result<RowOrColumn, LinkError> {
        let entry = entry.expand_links()?;
        let query = entry.query();
        let has_own_scenario = entry.has_own_scenario();
        let read = link::read(&query);
        if let Some(mistake) = read.mistakes.into_iter().next() {
            return Err(mistake);
        }

        let session = match read.view.content {
            Content::Recording(_) => {
                let expected = Expected::OneOf(&["scenario", "script"]);
                return Err(LinkError::new("", 0, "recording", expected));
            }
            _ if has_own_scenario => open_validated_link(&query)?,
            _ => with_settings(base, &read.view.settings)?,
        };
        Ok(RowOrColumn {
            place: place.to_owned(),
            entry,
            has_own_scenario,
            settings: read.view.settings,
            session,
        })
    }

    /// Returns the author's label, or else a label made of the scenario's name and the changed
    /// settings.
    fn label(&self, text: &Text) -> String {
        if !self.entry.label.is_empty() {
            return self.entry.label.clone();
        }

        let mut parts = self.describe_settings(text);
        if self.has_own_scenario {
            parts.insert(0, naming::name(text, &self.session));
        }
        parts.join(" · ")
    }

    /// Describes each setting that the row or column assigns, such as `acks=1`.
    fn describe_settings(&self, text: &Text) -> Vec<String> {
        let describe = |(name, value)| match Toggle::from_name(name) {
            Some(toggle) => toggle.describe(text, &self.session.scenario.settings),
            None => highwater_i18n::kafka_names::setting(text, name, value),
        };
        self.settings.pairs().map(describe).collect()
    }
}

fn open_validated_link(query: &str) -> Result<Session, LinkError> {
    let mut session = Session::from_link(query);
    let opened = session.opened.take();
    if let Some(mistake) = opened.iter().flat_map(|opened| &opened.mistakes).next() {
        return Err(mistake.clone());
    }
    reject_invalid_script(session)
}

fn reject_invalid_script(session: Session) -> Result<Session, LinkError> {
    match session.errors.first() {
        Some(error) => Err(LinkError::new(
            "script",
            0,
            &error.found,
            error.expected.clone(),
        )),
        None => Ok(session),
    }
}

fn with_settings(base: &Session, change: &SettingsChange) -> Result<Session, LinkError> {
    let mut session = base.clone();
    session.change_settings(change);
    // The reader has not seen the run without the change.
    session.before_flip = None;
    match session.error.take() {
        Some(CommandError::Setting { name, value, error }) => Err(LinkError {
            instead: error.instead,
            ..LinkError::new(&name, 0, &value, error.expected)
        }),
        // A setting can remove a broker that a step names. A run without that step would not match
        // its heading.
        _ => reject_invalid_script(session),
    }
}
