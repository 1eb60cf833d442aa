//! Writes the text of a table of outcomes. A result that all runs share appears once below the
//! table, unless that would leave the table empty.
//!
//! A *list* has a row for each run and a column for each result. A *grid* has a run in each cell,
//! with the settings of its row and its column.

use highwater_core::kafka::map::Set;
use highwater_core::scenario::names;
use highwater_diagram::outcomes::{OutcomeCell, OutcomeHeading, OutcomeTable};
use highwater_diagram::part::{FigurePart, Parts};
use highwater_i18n::answer::{self, Answer, Part, Severity};
use highwater_i18n::arg::format_isr_history;
use highwater_i18n::prevention::setting_label;
use highwater_i18n::{Text, say};

use super::{Outcomes, RowOrColumn};
use crate::session::Session;
use crate::toggle::Toggle;

const GRID_COLUMN_RELATIVE_WIDTH: u32 = 44;

/// Where a grid shows the ISR of its runs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum IsrPlace {
    Columns,
    Rows,
    Cells,
}

impl IsrPlace {
    /// `isrs` describes the ISR of each run, in rows of `width`.
    fn choose(isrs: &[String], width: usize) -> IsrPlace {
        let is_uniform = |row: &[String]| row.iter().all(|isr| *isr == row[0]);
        if isrs.chunks(width).all(|row| *row == isrs[..width]) {
            IsrPlace::Columns
        } else if isrs.chunks(width).all(is_uniform) {
            IsrPlace::Rows
        } else {
            IsrPlace::Cells
        }
    }
}

impl Outcomes {
    /// Builds the table's text. `drawn` selects among the data, copies, writes and reads results.
    /// Selecting none shows all four.
    pub fn table(&self, text: &Text, drawn: Parts) -> OutcomeTable {
        let words =
            |run: &Session, part| answer::format_table_cell(text, run.result.answer(), part);
        let is_alike = |part: &Part| {
            self.runs
                .windows(2)
                .all(|pair| words(&pair[0], *part) == words(&pair[1], *part))
        };

        let mut parts = Part::ALL.to_vec();
        parts.retain(|part| drawn.has(figure_part_for(*part)));
        if parts.is_empty() {
            parts = Part::ALL.to_vec();
        }
        let (mut alike, mut shown): (Vec<_>, Vec<_>) = parts.into_iter().partition(is_alike);
        if shown.is_empty() {
            std::mem::swap(&mut alike, &mut shown);
        }

        let lines = alike
            .iter()
            .map(|part| words(&self.runs[0], *part).line(text));
        let common = lines.reduce(|a, b| say!(text, SceneAlso, a, b));
        let table = if self.columns.is_empty() {
            self.list_table(text, &shown)
        } else {
            self.grid_table(text, shown)
        };
        OutcomeTable {
            common: common.map_or_else(String::new, |list| say!(text, TableEveryRun, list)),
            ..table
        }
    }

    /// Builds a table with a row for each run and a column for each of `parts` (data, copies,
    /// writes or reads).
    fn list_table(&self, text: &Text, parts: &[Part]) -> OutcomeTable {
        let mut rows = Vec::new();
        for (run, (row, session)) in self.rows.iter().zip(&self.runs).enumerate() {
            let heading = OutcomeHeading {
                label: row.label(text),
                settings: self.differing_settings(text, row, &[session]),
                isr: describe_isr(text, session),
            };
            let cell = |part: &Part| result_cell(text, run, session.result.answer(), *part);
            rows.push((heading, parts.iter().map(cell).collect()));
        }

        let column = |part: &Part| {
            let heading = OutcomeHeading {
                label: figure_part_for(*part).label(text),
                ..OutcomeHeading::default()
            };
            (heading, relative_width(*part))
        };

        OutcomeTable {
            is_grid: false,
            columns: parts.iter().map(column).collect(),
            rows,
            common: String::new(),
        }
    }

    /// Builds a grid with a cell for each run. To avoid repetition, the ISR moves from the cells to
    /// the column or row headings when it depends only on the column or the row.
    fn grid_table(&self, text: &Text, mut parts: Vec<Part>) -> OutcomeTable {
        // Sort the results that differ between runs first, because a cell's first result is its
        // main text. Copies loses ties.
        let first = self.runs[0].result.answer();
        let differs = |part| {
            self.runs
                .iter()
                .any(|run| run.result.answer().differs(first, part))
        };
        parts.sort_by_cached_key(|part| (!differs(*part), *part == Part::Copies));

        let width = self.columns.len();
        let isrs: Vec<String> = self
            .runs
            .iter()
            .map(|run| describe_isr(text, run))
            .collect();
        let isr_place = IsrPlace::choose(&isrs, width);

        let mut columns = Vec::new();
        for (index, column) in self.columns.iter().enumerate() {
            let runs: Vec<_> = self.runs[index..].iter().step_by(width).collect();
            let mut heading = self.grid_heading(text, column, &runs);
            if isr_place == IsrPlace::Columns {
                heading.isr = isrs[index].clone();
            }
            columns.push((heading, GRID_COLUMN_RELATIVE_WIDTH));
        }

        let cell = |run: usize| {
            let mut cell = grid_cell(text, run, self.runs[run].result.answer(), &parts);
            if isr_place == IsrPlace::Cells {
                cell.notes.push(isrs[run].clone());
            }
            cell
        };
        let mut rows = Vec::new();
        for (index, row) in self.rows.iter().enumerate() {
            let range = index * width..(index + 1) * width;
            let runs: Vec<_> = self.runs[range.clone()].iter().collect();
            let mut heading = self.grid_heading(text, row, &runs);
            if isr_place == IsrPlace::Rows {
                heading.isr = isrs[range.start].clone();
            }
            rows.push((heading, range.map(cell).collect()));
        }

        OutcomeTable {
            is_grid: true,
            columns,
            rows,
            common: String::new(),
        }
    }

    fn grid_heading(
        &self,
        text: &Text,
        variant: &RowOrColumn,
        runs: &[&Session],
    ) -> OutcomeHeading {
        OutcomeHeading {
            label: variant.label(text),
            settings: self.differing_settings(text, variant, runs),
            isr: String::new(),
        }
    }

    /// Describes the settings that the `runs` of a row or column share, and that another run of the
    /// table lacks. Leaves out those that its label already states.
    fn differing_settings(&self, text: &Text, variant: &RowOrColumn, runs: &[&Session]) -> String {
        let label = variant.label(text);
        let mut described = Vec::new();
        for name in self.setting_names() {
            let Some(value) = runs[0].result.script.get(name) else {
                continue;
            };
            let has_value = |run: &Session| run.result.script.get(name).as_ref() == Some(&value);
            let differs = runs.iter().all(|run| has_value(run)) && !self.runs.iter().all(has_value);
            let exists = Toggle::from_name(name)
                .is_none_or(|toggle| toggle.exists_in(&runs[0].scenario.settings));
            if !differs || !exists {
                continue;
            }

            // Keep the author's spelling of the value, which a generated label has too.
            let mut assigned = variant
                .settings
                .pairs()
                .zip(variant.describe_settings(text));
            let own =
                assigned.find(|((own, _), _)| names::canonical(own) == names::canonical(name));
            let words = own.map_or_else(|| setting_label(text, name, &value), |(_, words)| words);
            if !label.contains(&words) {
                described.push(words);
            }
        }
        described.join(" · ")
    }

    /// The toggles and every other setting that a run names, in the spelling of the rows and
    /// columns if they have it.
    fn setting_names(&self) -> Vec<&str> {
        let assigned = self
            .rows
            .iter()
            .chain(&self.columns)
            .flat_map(|one| one.settings.pairs());
        let named = self
            .runs
            .iter()
            .flat_map(|run| run.result.script.named_settings());
        let mut all: Vec<&str> = Toggle::ALL.map(Toggle::name).into();
        all.extend(assigned.map(|(name, _)| name));
        all.extend(named.map(|(name, _)| -> &str { name }));

        let mut seen = Set::new();
        all.retain(|name| seen.insert(names::canonical(name)));
        all
    }
}

fn result_cell(text: &Text, run: usize, answer: &Answer, part: Part) -> OutcomeCell {
    let words = answer::format_table_cell(text, answer, part);
    OutcomeCell {
        run,
        value: words.value,
        notes: if words.note.is_empty() {
            Vec::new()
        } else {
            vec![words.note]
        },
        // Rejected writes are only a warning even if writes never resume, to match the other views.
        severity: if part == Part::Writes && answer.rejection.is_some() {
            Severity::Warning
        } else {
            words.severity
        },
    }
}

/// Builds a grid cell for one run. `parts[0]`, which must exist, gives the main text and colour,
/// and the other parts become notes. A run with no acknowledged record has no copies note.
fn grid_cell(text: &Text, run: usize, answer: &Answer, parts: &[Part]) -> OutcomeCell {
    let lead = parts[0];
    let line = |part, value: &str| {
        say!(
            text,
            AnswerLine,
            name = figure_part_for(part).label(text),
            value
        )
    };

    let mut cell = result_cell(text, run, answer, lead);
    cell.value = line(lead, &cell.value);
    let others = parts
        .iter()
        .copied()
        .filter(|part| *part != lead && (*part != Part::Copies || answer.copies.is_some()));
    let other = |part| line(part, &answer::format_table_cell(text, answer, part).value);
    cell.notes.extend(others.map(other));
    cell
}

fn figure_part_for(part: Part) -> FigurePart {
    match part {
        Part::Data => FigurePart::Data,
        Part::Copies => FigurePart::Copies,
        Part::Writes => FigurePart::Writes,
        Part::Reads => FigurePart::Reads,
    }
}

fn relative_width(part: Part) -> u32 {
    match part {
        Part::Data => 28,
        Part::Copies => 17,
        Part::Writes => 34,
        Part::Reads => 21,
    }
}

/// Describes a run's first and last ISR, such as "ISR {1, 2, 3} → {1} → {1, 2}". The smallest ISR
/// is included if it is smaller than both, because it explains why an acknowledged record has few
/// copies.
fn describe_isr(text: &Text, session: &Session) -> String {
    let index = session.result.index();
    let first = &index.status_after_events(0).partition;
    let last = &index.last().partition;
    let isrs = index.spans(|status| Some(status.partition.isr.clone()));
    let smallest = isrs.iter().map(|span| &span.by).min_by_key(|isr| isr.len());
    let dip = smallest.filter(|isr| isr.len() < first.isr.len().min(last.isr.len()));
    let isr = format_isr_history(
        text,
        [Some(&first.isr), dip, Some(&last.isr)]
            .into_iter()
            .flatten(),
    );

    // Without ELR, the last member stays in the ISR after it fails. Say that it is down, or the ISR
    // would look healthy.
    let is_down = |id| index.last().down.contains(id);
    if !last.isr.is_empty() && last.isr.iter().all(is_down) {
        return say!(text, TableAllDown, value = isr);
    }
    match last.leader {
        Some(_) => isr,
        None => say!(text, AnswerNotes, a = isr, b = say!(text, ClusterNoLeader)),
    }
}
