//! Draws the Story view for an exported picture.

use std::fmt::Write;

use highwater_i18n::{Key, Text, say};
use highwater_summary::scenes::Role;

use super::flow::{Flow, LINE_HEIGHT};
use super::steps::{HATCH, background, style};
use super::{Figure, TextStyle};
use crate::part::Parts;
use crate::steps::{Fill, Label, Line};
use crate::story::{BlockKind, ClientCell, ReplicaCell, Row, Story};
use crate::view::Panel;

const PADDING: u32 = 4;
/// The space for the line that shows a broker's role.
const INSET: u32 = 10;
/// The width that a broker's log needs.
const MIN_LANE: u32 = 84;
/// The width that a title beside the lanes needs.
const MIN_TITLE: u32 = 170;
/// Below this width, a title is above the lanes.
const TITLE_BESIDE: u32 = 480;
const SWATCH: u32 = 14;
const STRONG: TextStyle = TextStyle::new("x-ink", 12, true);
const LEADS: TextStyle = TextStyle::new("x-ink", 11, true);
const QUIET: TextStyle = TextStyle::new("x-text", 11, false);
const RED: TextStyle = TextStyle::new("x-bad", 11, true);
const AMBER: TextStyle = TextStyle::new("x-behind", 11, true);

/// A cell of a row, other than its title.
#[derive(Clone, Copy)]
enum Column {
    Producer,
    Replica(usize),
    Consumer,
}

/// The columns of a story, on as many lines per row as the width requires.
struct Grid {
    width: u32,
    /// The width of the title beside the first line. Zero puts it above.
    title: u32,
    lines: Vec<Vec<Column>>,
    /// Whether the clients are under the logs. They would pass for brokers there, so each cell is named.
    names_clients: bool,
}

impl Grid {
    fn new(brokers: usize, panels: Parts, width: u32) -> Grid {
        let shown = |panel: Panel| panels.has(panel);
        let replicas = (0..brokers)
            .filter(|_| shown(Panel::Lag))
            .map(Column::Replica);
        let producer = shown(Panel::Acks).then_some(Column::Producer);
        let consumer = shown(Panel::Visibility).then_some(Column::Consumer);
        let all: Vec<Column> = producer
            .into_iter()
            .chain(replicas.clone())
            .chain(consumer)
            .collect();
        let needed = all.len() as u32 * MIN_LANE;
        let title = if width >= TITLE_BESIDE && needed + MIN_TITLE <= width {
            MIN_TITLE
                .max(2 * width / (all.len() as u32 + 2))
                .min(width - needed)
        } else {
            0
        };
        let names_clients = title == 0 && shown(Panel::Lag);
        let mut lines = vec![all];
        if names_clients {
            let replicas: Vec<Column> = replicas.collect();
            lines = replicas
                .chunks((width / MIN_LANE).max(1) as usize)
                .map(Vec::from)
                .collect();
            lines.push(producer.into_iter().chain(consumer).collect());
        }
        Grid {
            width,
            title,
            lines,
            names_clients,
        }
    }

    /// Places a title and the cells. `paint` draws a cell's background, given its rectangle.
    fn row(
        &self,
        title: impl Fn(u32) -> Figure,
        content: impl Fn(Column, u32) -> Figure,
        paint: impl Fn(&mut Figure, Column, [u32; 4]),
    ) -> Figure {
        let mut row = Figure::default();
        let title = title(if self.title > 0 {
            self.title - PADDING
        } else {
            self.width
        });
        row.place(&title, 0, PADDING);
        let mut top = if self.title > 0 || title.height == 0 {
            0
        } else {
            row.height + PADDING
        };
        for line in self.lines.iter().filter(|line| !line.is_empty()) {
            let lane = (self.width - self.title) / line.len() as u32;
            let cells: Vec<Figure> = line
                .iter()
                .map(|c| content(*c, lane - INSET - PADDING))
                .collect();
            let tallest = cells.iter().map(|cell| cell.height).max().unwrap_or(0);
            if tallest == 0 && self.lines.len() > 1 {
                continue;
            }
            let beside = if self.title > 0 { title.height } else { 0 };
            let height = tallest.max(beside) + 2 * PADDING;
            for (index, (column, cell)) in line.iter().zip(&cells).enumerate() {
                let left = self.title + index as u32 * lane;
                paint(&mut row, *column, [left, top, lane, height]);
                row.place(cell, left + INSET, top + PADDING);
            }
            top += height;
        }
        (row.width, row.height) = (self.width, top.max(row.height));
        row
    }
}

/// Draws the chosen timelines of a story, with their headings and legend.
pub fn story(text: &Text, story: &Story, panels: Parts, width: u32) -> Figure {
    let grid = Grid::new(story.brokers.len(), panels, width);
    // Under a title, a log is far from the heading of its column.
    let log_names =
        Some(&story.cell_names[..]).filter(|names| grid.names_clients && !names.is_empty());
    let heading = |column, width| {
        let (title, subtitle) = match column {
            _ if log_names.is_some() => return Figure::default(),
            Column::Producer | Column::Consumer if grid.names_clients => return Figure::default(),
            Column::Producer => (Panel::Acks.title(text), String::new()),
            Column::Consumer => (Panel::Visibility.title(text), String::new()),
            Column::Replica(index) => match story.log_headings[index].clone() {
                (_, log) if index > 0 && !log.is_empty() => ("\u{a0}".to_owned(), log),
                heading => heading,
            },
        };
        // A shared title runs on over the other brokers' columns.
        let span = if matches!(column, Column::Replica(0)) && !subtitle.is_empty() {
            story.brokers.len().min(2) as u32
        } else {
            1
        };
        let title = Figure {
            width,
            ..Figure::paragraph(STRONG, &title, width * span)
        };
        Figure::column(0, [title, Figure::paragraph(QUIET, &subtitle, width)])
    };
    let mut blocks = vec![grid.row(|_| Figure::default(), heading, |_, _, _| {})];
    for row in &story.rows {
        if row.omitted > 0 {
            blocks.push(Figure::paragraph(
                QUIET,
                &say!(text, StoryMore, n = row.omitted),
                width,
            ));
        }
        blocks.push(scene(text, &grid, row, log_names));
    }
    let mut figure = Figure::column(
        PADDING,
        [
            Figure::column(0, blocks),
            legend(text, story, panels, width),
        ],
    );
    figure.markup.insert_str(0, HATCH);
    figure
}

fn scene(text: &Text, grid: &Grid, row: &Row, log_names: Option<&[String]>) -> Figure {
    let name = |key| match grid.names_clients {
        true => say!(text, AnswerLine, name = text.fill(key, &[]), value = ""),
        false => String::new(),
    };
    let content = |column, width| match column {
        Column::Producer => client(&name(Key::ClusterProducer), &row.producer, width),
        Column::Replica(index) => {
            let name = log_names.map_or("", |names| &names[index]);
            replica(name, &row.replicas[index], width)
        }
        Column::Consumer => client(&name(Key::ClusterConsumer), &row.consumer, width),
    };
    let paint = |figure: &mut Figure, column, area| match column {
        Column::Replica(index) => background(
            figure,
            row.replicas[index].line,
            row.replicas[index].fill,
            area,
        ),
        _ => background(
            figure,
            None,
            row.producer.is_offline.then_some(Fill::Down),
            area,
        ),
    };
    let cells = grid.row(|width| title(row, width), content, paint);
    // A scene of several lines needs space around it to read as one.
    let margin = if grid.title == 0 { PADDING } else { 0 };
    let mut figure = Figure::default();
    let height = cells.height + 3 * margin;
    if row.heading.role == Role::Loss {
        figure.rect("x-loss", [0, 0, grid.width, height], 0);
    }
    figure.place(&cells, 0, margin);
    figure.height = height;
    let _ = write!(
        figure.markup,
        r#"<path class="x-rule" d="M0 0.5H{}"/>"#,
        grid.width
    );
    figure
}

fn number_style(role: Role) -> TextStyle {
    TextStyle::chip(match role {
        Role::Loss => "x-lost",
        Role::Cause | Role::AckOfLost => "x-leader",
        Role::Context => "x-record",
    })
}

fn title(row: &Row, width: u32) -> Figure {
    let heading = &row.heading;
    let effect = if heading.is_harmful { RED } else { QUIET };
    let mut number = Flow::new(width);
    let label = format!("{}{}", heading.number, heading.run);
    number.push(number_style(heading.role), &label);
    let indent = STRONG.font.width(&label) + 3 * PADDING;
    let lines = [
        (AMBER, &heading.pause),
        (STRONG, &heading.title),
        (effect, &heading.consequences),
        (TextStyle::chip("x-hw"), &heading.isr),
    ];
    let words = lines.map(|(style, words)| Figure::paragraph(style, words, width - indent));
    let mut figure = number.finish();
    figure.place(&Figure::column(0, words), indent, 0);
    figure
}

fn client(name: &str, cell: &ClientCell, width: u32) -> Figure {
    let line = |(index, label): (usize, &Label)| {
        let mut flow = Flow::new(width);
        if index == 0 {
            flow.push(TextStyle::NOTE, name.trim_end());
        }
        flow.push(style(label.tone), &label.strong);
        flow.push(QUIET, &label.rest);
        flow.finish()
    };
    Figure::column(0, cell.labels.iter().enumerate().map(line))
}

fn block_style(kind: BlockKind) -> TextStyle {
    match kind {
        BlockKind::Committed => TextStyle::chip("x-committed"),
        BlockKind::Unaware => TextStyle::chip("x-unaware"),
        BlockKind::Uncommitted => TextStyle::chip("x-uncommitted"),
        BlockKind::Dropped => TextStyle::chip("x-dropped"),
        BlockKind::Offline => TextStyle::chip("x-offline"),
        BlockKind::Elided => QUIET,
    }
}

fn replica(name: &str, cell: &ReplicaCell, width: u32) -> Figure {
    let mut log = Flow::new(width);
    for block in &cell.blocks {
        log.push(block_style(block.kind), &block.name);
    }
    let role = if cell.line == Some(Line::Leader) {
        LEADS
    } else {
        QUIET
    };
    let mut parts = vec![
        Figure::paragraph(QUIET, name, width + PADDING),
        log.finish(),
        Figure::paragraph(
            TextStyle::new("x-hw", 11, false),
            &cell.offsets,
            width + PADDING,
        ),
        Figure::paragraph(role, &cell.role, width),
    ];
    if let Some(lag) = &cell.lag {
        let mut bar = Figure {
            width,
            height: 5,
            ..Figure::default()
        };
        bar.rect("x-late", [0, 2, width * lag.percent / 100, 3], 1);
        parts.extend([
            bar,
            Figure::paragraph(
                TextStyle::new("x-behind", 11, false),
                &lag.text,
                width + PADDING,
            ),
        ]);
    }
    Figure::column(0, parts)
}

fn legend(text: &Text, story: &Story, panels: Parts, width: u32) -> Figure {
    let legend = story.legend(panels.has(Panel::Lag));
    let entry = |sample: Option<(TextStyle, &str)>, meaning: String| {
        let mut flow = Flow::new(width.min(QUIET.font.width(&meaning) + 2 * LINE_HEIGHT));
        sample.inspect(|(style, name)| flow.push(*style, name));
        flow.push(QUIET, &meaning);
        flow.finish()
    };
    let mut entries: Vec<Figure> = (legend.blocks.iter())
        .map(|(kind, key)| entry(Some((block_style(*kind), "m")), text.fill(*key, &[])))
        .collect();
    entries.extend(
        legend
            .has_initial
            .then(|| entry(None, say!(text, StoryKeyOffsets))),
    );
    entries.extend(
        legend
            .has_lag
            .then(|| entry(Some((AMBER, "—")), say!(text, StoryKeyLag))),
    );
    entries.extend((legend.terms.iter()).map(|(_, key)| entry(None, text.fill(*key, &[]))));
    entries.extend(legend.has_stall.then(|| {
        let mut entry = Figure::default();
        entry.rect("x-stalled x-rule", [0, 2, SWATCH, SWATCH], 0);
        let meaning = say!(text, StoryKeyStalled);
        entry.place(
            &Figure::paragraph(QUIET, &meaning, QUIET.font.width(&meaning)),
            SWATCH + PADDING,
            0,
        );
        entry
    }));
    entries.extend(legend.has_cause.then(|| {
        entry(
            Some((number_style(Role::Cause), "n")),
            say!(text, StoryKeyCause),
        )
    }));
    Figure::rows(PADDING, width, entries)
}
