//! The outcome matrix: a script's outcome under every combination of the four main settings (the
//! toggles). Each combination is one cell, and cells are computed one at a time.

use highwater_core::scenario::{Scenario, Script};
use highwater_core::sim::matrix::{Toggles, combinations};
use highwater_i18n::Text;
use highwater_i18n::answer::{self, Answer, Part, Severity};

use super::comparison::toggles_as_overrides;
use crate::record_table::CellTone;

/// The outcome matrix of a script, which may be incomplete.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Matrix {
    /// The script that every cell runs, each with its own settings.
    script: Script,
    /// Every combination of the four main settings, in table order.
    pub all: Vec<Toggles>,
    /// The outcomes computed so far, in the order of `all`. `None` where the script is invalid with
    /// those settings.
    pub done: Vec<Option<Answer>>,
}

impl Matrix {
    /// Creates a matrix with no cell computed.
    pub fn new(script: &Script) -> Matrix {
        Matrix {
            script: script.clone(),
            all: combinations(script.settings()),
            done: Vec::new(),
        }
    }

    /// Whether the outcome has been computed for every combination of settings.
    pub fn finished(&self) -> bool {
        self.done.len() >= self.all.len()
    }

    /// Computes one more cell, by running the script with the next combination of settings.
    pub fn step(&mut self) {
        if let Some(toggles) = self.all.get(self.done.len()) {
            self.done
                .push(toggles_as_overrides(*toggles).answer(&self.script));
        }
    }

    /// The script's outcome with `toggles`. `None` if it is not computed yet, or the script is
    /// invalid with those settings.
    pub fn answer(&self, toggles: Toggles) -> Option<&Answer> {
        self.done
            .get(self.all.iter().position(|other| *other == toggles)?)?
            .as_ref()
    }

    /// Discards the computed cells if an edit has made them stale. Changing only the [`Toggles`]
    /// normally keeps the cells, because each cell overrides those settings.
    pub fn reset_if_script_changed(&mut self, script: &Script) {
        let now = Matrix::new(script);
        if now.all != self.all
            || now.scenario_ignoring_toggles() != self.scenario_ignoring_toggles()
        {
            *self = now;
        }
    }

    /// The scenario with the first cell's toggles, so that its own do not affect a comparison.
    fn scenario_ignoring_toggles(&self) -> Scenario {
        let mut scenario = self.script.scenario().clone();
        if let Some(first) = self.all.first() {
            first.apply(&mut scenario.settings);
        }
        scenario
    }
}

/// A run's [`Answer`] (what happened to data, copies, writes and reads), shortened for a cell of
/// the outcome matrix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MatrixCell {
    /// The cell's main text: whether data was lost.
    pub data: String,
    /// A line for each of copies, writes and reads whose severity is [`Severity::Warning`] or
    /// worse.
    pub warnings: Vec<String>,
    /// The colour of `data`. It matches the Data tile in the run's summary.
    pub tone: CellTone,
}

pub fn cell_for_answer(text: &Text, answer: &Answer) -> MatrixCell {
    let others = [Part::Copies, Part::Writes, Part::Reads].into_iter();
    let warnings: Vec<String> = others
        .filter(|part| answer.severity(*part) >= Severity::Warning)
        .map(|part| answer::format_grid_line(text, answer, part))
        .collect();
    let tone = match answer.severity(Part::Data) {
        Severity::Loss => CellTone::Bad,
        Severity::Warning => CellTone::Warning,
        Severity::Good => CellTone::Good,
        Severity::Neutral => CellTone::Muted,
    };

    MatrixCell {
        data: answer::format_part(text, answer, Part::Data).value,
        warnings,
        tone,
    }
}
