//! Resolves the `lanes` of a step: the charts under its cluster view.

use highwater_core::sim::Instant;
use highwater_diagram::charts::{IncidentKind, Lanes};
use highwater_diagram::part::{PartView, Parts};
use highwater_lab::session::RunResult;

use super::diagnostic::Source;
use super::spec::{self, Expression};
use super::step::parse_figure_parts;
use crate::lanes::StepLanes;
use crate::query::{Mismatch, anchor};

/// The words that the key `faults` accepts.
const INCIDENTS: [(&str, IncidentKind); 7] = [
    ("broker", IncidentKind::Broker),
    ("hold", IncidentKind::Hold),
    ("leader", IncidentKind::NoLeader),
    ("min-isr", IncidentKind::BelowMinIsr),
    ("isr", IncidentKind::IsrChange),
    ("duplicate", IncidentKind::Duplicate),
    ("stops", IncidentKind::Outages),
];

/// Resolves the lanes of a step that shows `runs` and plays from `pause` to `outcome`.
pub fn resolve(
    spec: &spec::Lanes,
    runs: &[&RunResult],
    (pause, outcome): (Instant, Instant),
    source: &mut Source,
) -> Option<StepLanes> {
    let panels = parse_figure_parts(Some(&spec.show), &[PartView::Timelines], source);
    if spec.show.get_ref().trim().is_empty() {
        source.error_at(&spec.show, "`show` needs one of: acks, lag, visibility");
    }
    let incidents = match &spec.faults {
        Some(names) => {
            let kinds = names.get_ref().split_whitespace().map(incident);
            source.take(names, kinds.collect::<Result<_, _>>())?
        }
        None => Vec::new(),
    };

    let from = match &spec.from {
        Some(from) => instants(from, runs, source).into_iter().min()?,
        // A still picture plays nothing, so its lanes begin with the run.
        None if pause == outcome => Instant::default(),
        None => pause,
    };
    let mut end = match &spec.to {
        Some(to) => instants(to, runs, source).into_iter().max()?,
        None => outcome,
    };
    // Two runs may order the events of one millisecond differently.
    if runs.len() > 1 {
        end = runs.iter().map(|run| run.settle(end.at)).max()?;
    }
    if from.at >= end.at {
        let found = format!("{} ms to {} ms", from.at.0, end.at.0);
        source.error_at(&spec.show, Mismatch::new(found, "`from` before `to`"));
    }

    let lanes = Lanes {
        panels: Parts::ALL.only(&[PartView::Timelines], &panels),
        incidents,
        range: (from.at.0, end.at.0),
    };
    Some(StepLanes { lanes, end })
}

/// The instant in each run that has it. Reports an error if none does.
fn instants(name: &Expression, runs: &[&RunResult], source: &mut Source) -> Vec<Instant> {
    let find = |run: &&RunResult| anchor::instant(run, name.get_ref());
    let found: Vec<_> = runs.iter().flat_map(find).collect();
    if found.is_empty() {
        source.take(name, find(&runs[0]));
    }
    found
}

fn incident(name: &str) -> Result<IncidentKind, Mismatch> {
    let found = INCIDENTS.iter().find(|(known, _)| *known == name);
    found
        .map(|(_, kind)| *kind)
        .ok_or_else(|| Mismatch::new(name, INCIDENTS.map(|(known, _)| known).join(", ")))
}
