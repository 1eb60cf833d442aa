//! The outcome matrix: a script's outcome under every combination of the four main settings (the toggles). Each
//! combination is one cell, and cells are computed one at a time.

use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::value::Scenario;
use highwater_core::sim::matrix::{MeasuredCell, Toggles, Worst, combinations, measure};
use highwater_i18n::impact::duration;
use highwater_i18n::{Key, Text, say};
use highwater_summary::NOTICEABLE;

use crate::record_table::Tone;

/// The outcome matrix of a script, which may be incomplete.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Matrix {
    /// The scenario with the four main settings reset, so that changing one of them does not restart the computation.
    of: Scenario,
    /// Every combination of the four main settings, in table order.
    pub all: Vec<Toggles>,
    /// The cells computed so far, in table order.
    pub done: Vec<MeasuredCell>,
}

impl Matrix {
    /// Creates a matrix with no cell computed.
    pub fn new(scenario: &Scenario) -> Matrix {
        let all = combinations(&scenario.settings);
        Matrix {
            of: without_toggles(scenario, &all),
            all,
            done: Vec::new(),
        }
    }

    /// Whether the outcome has been computed for every combination of settings.
    pub fn finished(&self) -> bool {
        self.done.len() >= self.all.len()
    }

    /// Computes the outcome of the next combination of settings. If enabling unclean election cannot change the
    /// outcome, reuses the result of the same combination with unclean election disabled.
    pub fn step(&mut self) {
        let Some(toggles) = self.all.get(self.done.len()) else {
            return;
        };
        let mut known = self.done.iter().filter_map(MeasuredCell::with_unclean);
        let known = known.find(|known| known.cell.toggles == *toggles);
        let next = known.unwrap_or_else(|| measure(&self.of, *toggles));
        self.done.push(next);
    }

    /// Discards the computed cells if `scenario` has changed in anything but the four main settings.
    pub fn follow(&mut self, scenario: &Scenario) {
        let now = Matrix::new(scenario);
        if now.of != self.of || now.all != self.all {
            *self = now;
        }
    }
}

fn without_toggles(scenario: &Scenario, all: &[Toggles]) -> Scenario {
    let mut scenario = scenario.clone();
    if let Some(first) = all.first() {
        first.apply(&mut scenario.settings);
    }
    scenario
}

/// The text of a matrix cell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CellLabel {
    /// The most severe outcome of the run with this cell's settings, such as lost records.
    pub worst: String,
    /// The downtime and the numbers of duplicated, failed and unknown writes that `worst` does not report. May be
    /// empty.
    pub rest: String,
    /// Selects the cell's colour.
    pub tone: Tone,
}

/// Returns the text and colour that show one outcome in the matrix.
pub fn describe(text: &Text, measured: &MeasuredCell) -> CellLabel {
    let MeasuredCell {
        cell,
        downtime,
        failed,
        ..
    } = *measured;
    let outage = match downtime {
        None => Some(say!(text, MatrixUnavailable)),
        Some(time) => {
            (time >= NOTICEABLE).then(|| say!(text, MatrixDowntime, time = duration(time)))
        }
    };
    let count = |n: u32, key| {
        say!(
            text,
            MatrixCount,
            n = n,
            what = text.fill(key, &[]).to_lowercase()
        )
    };
    let (worst, tone) = match cell.worst {
        Worst::Lost => (count(cell.lost, Key::ColumnLost), Tone::Bad),
        Worst::Duplicated => (count(cell.duplicated, Key::ColumnDuplicated), Tone::Warning),

        Worst::Reordered => (say!(text, WorstReordered), Tone::Warning),
        Worst::Skipped => (say!(text, WorstSkipped), Tone::Warning),
        Worst::Incomplete => (say!(text, WorstIncomplete), Tone::Warning),

        _ if cell.toggles.acks == Acks::None && cell.unknown > 0 => {
            (say!(text, MatrixNoPromise), Tone::Muted)
        }
        _ if outage.is_some() || failed > 0 || cell.unknown > 0 => {
            (say!(text, MatrixSafe), Tone::Warning)
        }
        _ => (say!(text, MatrixSafe), Tone::Good),
    };
    let counts = [
        (cell.duplicated, Key::ColumnDuplicated),
        (failed, Key::MatrixRefused),
        (cell.unknown, Key::ColumnUnknown),
    ];
    let rest = counts
        .into_iter()
        .filter(|(n, _)| *n > 0)
        .map(|(n, key)| count(n, key));
    let rest = outage
        .into_iter()
        .chain(rest)
        .filter(|label| *label != worst)
        .collect::<Vec<_>>()
        .join(" · ");
    CellLabel { worst, rest, tone }
}
