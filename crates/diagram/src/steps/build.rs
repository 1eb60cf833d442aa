//! Builds the rows of the Steps table from the timelines of one or two runs.

use std::sync::Arc;

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::settings::Isolation;
use highwater_i18n::{Text, say};
use highwater_summary::BrokerFault;

use super::labels::Labeller;
use super::{PanelHeading, RunCells, Steps, StepsCell, StepsHeading, StepsRow, StepsSection, gaps};
use crate::marks::{Fill, Line};
use crate::timeline::{Lane, Mark, Span, SpanKind};
use crate::view::{Panel, Source, TimelineOptions};

impl Steps {
    /// Builds the table of changes for one run, or for two compared runs.
    pub fn new(sources: &[Source<'_>], options: &TimelineOptions, text: &Text) -> Steps {
        let lanes = visible_lanes(sources, options);
        let times = row_times(sources, options, &lanes);

        let mut rows: Vec<StepsRow> = times
            .iter()
            .map(|&at| StepsRow {
                at,
                gap: None,
                sides: Vec::new(),
            })
            .collect();
        for source in sources {
            let labeller = Labeller::new(text, source);
            for (row, side) in rows
                .iter_mut()
                .zip(build_run_cells(source, &labeller, &lanes, &times))
            {
                row.sides.push(side);
            }
        }
        for (row, previous) in rows.iter_mut().skip(1).zip(&times) {
            row.gap = gaps::between(*previous, row.at, sources, options, text);
        }

        // The rows before the first difference between the runs are shown only once.
        let common = rows
            .iter()
            .take_while(|row| row.sides.first() == row.sides.last())
            .count();
        let differing = rows.split_off(common);
        for row in &mut rows {
            row.sides.truncate(1);
        }

        let shared_name = match sources {
            [a, b] if differing.is_empty() => {
                say!(text, TimelineNoDifference, a = a.name, b = b.name)
            }
            [a, b] => say!(text, TimelineCommon, a = a.name, b = b.name),
            _ => String::new(),
        };
        let shared = vec![build_heading(shared_name, sources, &lanes, text)];
        let own = sources
            .chunks(1)
            .map(|one| build_heading(one[0].name.clone(), one, &lanes, text));
        let mut sections = vec![
            build_section(shared, rows),
            build_section(own.collect(), differing),
        ];
        sections.retain(|section| !section.rows.is_empty());
        Steps { sections }
    }
}

fn visible_lanes(sources: &[Source<'_>], options: &TimelineOptions) -> Vec<Lane> {
    let mut lanes = vec![Lane::Producer];
    let brokers = crate::view::all_brokers(sources.iter().map(|source| source.timeline));
    lanes.extend(brokers.into_iter().map(Lane::Broker));
    lanes.push(Lane::Consumer);
    lanes.retain(|lane| Panel::of(*lane).is_some_and(|panel| options.panels.has(panel)));
    lanes
}

/// Returns the times at which a visible column changes. Each time becomes a table row.
fn row_times(sources: &[Source<'_>], options: &TimelineOptions, lanes: &[Lane]) -> Vec<Millis> {
    let (from, to) = options.range.unwrap_or((Millis(0), Millis(u64::MAX)));
    let shown = |lane| lane == Lane::Story || lanes.contains(&lane);

    let mut times = Vec::new();
    for Source { timeline, .. } in sources {
        times.extend(
            timeline
                .marks
                .iter()
                .filter(|mark| shown(mark.lane))
                .map(|mark| mark.at),
        );
        for span in timeline
            .spans
            .iter()
            .filter(|span| shown(span.lane) && fill_of(span).is_some())
        {
            times.push(span.start);
            times.extend(span.end);
        }
    }

    times.retain(|at| (from..=to).contains(at));
    if times.is_empty() {
        times.push(from);
    }
    times.sort();
    times.dedup();
    times
}

fn fill_of(span: &Span) -> Option<Fill> {
    match span.kind {
        SpanKind::NoLeader | SpanKind::Fault(BrokerFault::Down) => Some(Fill::Down),
        SpanKind::Fault(_) => Some(Fill::Stalled),
        SpanKind::HwLag(1..) => Some(Fill::Lag),
        _ => None,
    }
}

/// Builds one run's part of each row: its "What happens" labels and a cell for each lane.
fn build_run_cells(
    source: &Source<'_>,
    labeller: &Labeller<'_>,
    lanes: &[Lane],
    times: &[Millis],
) -> Vec<RunCells> {
    let mut sides: Vec<RunCells> = times
        .iter()
        .map(|at| cells_with_marks(source.timeline.marks_at(*at), labeller, lanes))
        .collect();

    for (column, lane) in lanes.iter().enumerate() {
        let is_client = !matches!(lane, Lane::Broker(_));
        let spans = source.timeline.spans.iter();
        let spans = spans
            .filter(|span| span.lane == *lane || (is_client && span.kind == SpanKind::NoLeader));
        let mut cells: Vec<&mut StepsCell> = sides
            .iter_mut()
            .map(|side| &mut side.cells[column])
            .collect();
        apply_spans_to_column(&mut cells, times, spans, labeller);
    }
    sides
}

/// Builds one run's part of a row from the `marks` at its time, without lines or backgrounds.
fn cells_with_marks(marks: &[Mark], labeller: &Labeller<'_>, lanes: &[Lane]) -> RunCells {
    let empty = |&lane| StepsCell {
        lane,
        line: None,
        fill: None,
        labels: Vec::new(),
        spills: false,
    };
    let mut cells: Vec<StepsCell> = lanes.iter().map(empty).collect();
    let mut story = Vec::new();

    for mark in marks {
        if mark.lane == Lane::Story {
            story.extend(labeller.mark(mark));
        } else if let Some(cell) = cells.iter_mut().find(|cell| cell.lane == mark.lane) {
            cell.labels.extend(labeller.mark(mark));
            // Error names are too long for the narrow cells, so they go under "What happens".
            if let Some(error) = labeller.error(mark)
                && !story.contains(&error)
            {
                story.push(error);
            }
        }
    }
    RunCells { story, cells }
}

/// Sets the lines, backgrounds and labels of one column's cells from `spans`, the states that last
/// over an interval.
fn apply_spans_to_column<'a>(
    cells: &mut [&mut StepsCell],
    times: &[Millis],
    spans: impl Iterator<Item = &'a Span>,
    labeller: &Labeller<'_>,
) {
    // Thousands of waits can overlap. Instead of drawing each, record the change in the number of
    // waits at each row.
    let mut wait_changes = vec![0_i64; times.len() + 1];
    for span in spans {
        let row_of = |at| times.partition_point(|time| *time < at);
        let (first, end) = (row_of(span.start), span.end.map_or(times.len(), row_of));
        let line = match span.kind {
            SpanKind::Wait => {
                wait_changes[first] += 1;
                wait_changes[end] -= 1;
                continue;
            }
            SpanKind::Leader => Some(Line::Leader),
            SpanKind::Follower(true) => Some(Line::InSync),
            SpanKind::Follower(false) => Some(Line::OutOfSync),
            _ => None,
        };

        for cell in &mut cells[first..end] {
            cell.line = line.or(cell.line);
            cell.fill = match (cell.fill, fill_of(span)) {
                // Only a lag and a stall can overlap, because a broker that is down has no lag.
                (Some(_), Some(_)) => Some(Fill::StalledLag),
                (old, new) => old.or(new),
            };
        }
        if first < end && fill_of(span).is_some() {
            cells[first].labels.extend(labeller.span(span));
        }
    }

    let mut waits = 0;
    for (cell, change) in cells.iter_mut().zip(wait_changes) {
        let was_waiting = waits > 0;
        let is_waiting = waits + change > 0;
        cell.line = match (was_waiting, is_waiting) {
            (false, false) => cell.line,
            (false, true) => Some(Line::WaitStart),
            (true, true) => Some(Line::Wait),
            (true, false) => Some(Line::WaitEnd),
        };
        waits += change;
    }
}

fn build_section(headings: Vec<StepsHeading>, mut rows: Vec<StepsRow>) -> StepsSection {
    for index in 1..rows.len() {
        let [row, next] = &mut rows[index - 1..=index] else {
            continue;
        };
        // A long label may extend into the cell below, unless the next row has its own text above
        // its cells.
        if next.gap.is_some() || next.sides.iter().any(|side| !side.story.is_empty()) {
            continue;
        }

        let cells = row.sides.iter_mut().flat_map(|side| &mut side.cells);
        for (cell, below) in cells.zip(next.sides.iter().flat_map(|side| &side.cells)) {
            cell.spills =
                !cell.labels.is_empty() && below.labels.is_empty() && below.fill == cell.fill;
        }
    }

    StepsSection {
        headings,
        rows: rows.into_iter().map(Arc::new).collect(),
    }
}

/// Builds the column headings for rows that all runs in `sources` share, omitting the settings in
/// which they differ.
fn build_heading(run: String, sources: &[Source<'_>], lanes: &[Lane], text: &Text) -> StepsHeading {
    let subtitle = |lane: &Lane| {
        let each = sources
            .iter()
            .map(|source| lane_subtitle(source, *lane, text));
        each.reduce(|a, b| if a == b { a } else { String::new() })
            .unwrap_or_default()
    };

    let panels = lanes
        .chunk_by(|a, b| Panel::of(*a) == Panel::of(*b))
        .filter_map(|lanes| {
            let panel = Panel::of(lanes[0])?;
            Some(PanelHeading {
                panel,
                title: panel.heading(text),
                lanes: lanes.iter().map(subtitle).collect(),
            })
        });
    StepsHeading {
        run,
        panels: panels.collect(),
    }
}

fn lane_subtitle(source: &Source<'_>, lane: Lane, text: &Text) -> String {
    let settings = &source.run.scenario.settings;
    match lane {
        Lane::Broker(broker) => say!(text, TimelineBroker, broker),
        Lane::Producer => say!(
            text,
            TimelineAckSettings,
            acks = settings.acks,
            min = settings.min_insync_replicas
        ),
        _ if settings.isolation == Isolation::ReadCommitted => {
            say!(text, TimelineReadsBelow, limit = "LSO")
        }
        _ => say!(text, TimelineReadsBelow, limit = "HW"),
    }
}
