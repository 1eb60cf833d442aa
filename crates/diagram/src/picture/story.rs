//! Draws the Story view for an exported picture.

use std::fmt::Write;

use highwater_i18n::{Key, Text, say};
use highwater_summary::scenes::Role;

use super::flow::TextFlow;
use super::steps::{HATCH_PATTERN, draw_cell_background, tone_style};
use super::{Figure, TextStyle, draw_legend};
use crate::marks::Line;
use crate::part::Parts;
use crate::steps::{Label, Tone};
use crate::story::{ClientCell, ColumnWidths, ReplicaCell, SceneHeading, Story, StoryRow};
use crate::view::Panel;

const PADDING: u32 = 4;
/// The left indent of a cell in px, which leaves room for the line that shows a broker's role.
const CELL_INDENT: u32 = 10;
const MIN_BROKER_COLUMN_WIDTH: u32 = 84;
/// The producer's and the consumer's columns are wider, because their labels are longer.
const MIN_CLIENT_COLUMN_WIDTH: u32 = 105;
const MIN_TITLE_COLUMN_WIDTH: u32 = 170;
/// In a narrower picture, each row's title always goes above its cells instead of beside them.
const MIN_WIDTH_FOR_SIDE_TITLES: u32 = 480;

const LEO_AND_HW_TEXT_STYLE: TextStyle = TextStyle::new("x-hw", 12, false);

/// A column of the story: the producer, a broker (by its index in `Story::brokers`) or the
/// consumer.
#[derive(Clone, Copy)]
enum Column {
    Producer,
    Replica(usize),
    Consumer,
}

impl Column {
    fn least_width(self, least: ColumnWidths) -> u32 {
        match self {
            Column::Replica(_) => least.log.max(MIN_BROKER_COLUMN_WIDTH),
            Column::Producer => MIN_CLIENT_COLUMN_WIDTH,
            Column::Consumer => least.client.max(MIN_CLIENT_COLUMN_WIDTH),
        }
    }
}

fn least_line_width(columns: &[Column], least: ColumnWidths) -> u32 {
    columns.iter().map(|column| column.least_width(least)).sum()
}

/// The arrangement of a story's columns. In a narrow picture, the cells of one row wrap onto
/// several lines.
struct Grid {
    width: u32,
    /// The columns of a line divide its width in proportion to their least widths.
    least: ColumnWidths,
    /// The width of the title column in px, or zero if titles go above the cells.
    title_width: u32,
    /// The columns on each line of a row. If cells wrap, the brokers come first, then the clients.
    lines: Vec<Vec<Column>>,
    /// Whether each cell starts with a name such as "Producer". A narrow picture wraps its cells,
    /// so it has no column headings.
    has_cell_names: bool,
}

impl Grid {
    fn new(story: &Story, panels: Parts, width: u32) -> Grid {
        let brokers = story.brokers.len();
        let least = story.least_column_widths();
        let columns = story.columns(panels);
        let shown = |panel: Panel| columns.has(panel);
        let replica_count = if shown(Panel::Lag) { brokers } else { 0 };
        let replicas = (0..replica_count).map(Column::Replica);
        let producer = shown(Panel::Acks).then_some(Column::Producer);
        let consumer = shown(Panel::Visibility).then_some(Column::Consumer);
        let all: Vec<Column> = producer
            .into_iter()
            .chain(replicas.clone())
            .chain(consumer)
            .collect();

        let needed = least_line_width(&all, least);
        // The title is as wide as two average columns, as far as the cells leave room. An empty
        // client's column counts, so that its room goes to the logs.
        let count = all.len() as u32 + story.empty_columns(panels).count() as u32;
        let title_width =
            if width >= MIN_WIDTH_FOR_SIDE_TITLES && needed + MIN_TITLE_COLUMN_WIDTH <= width {
                MIN_TITLE_COLUMN_WIDTH
                    .max(2 * width / (count + 2))
                    .min(width - needed)
            } else {
                0
            };

        let has_cell_names = title_width == 0 && shown(Panel::Lag);
        let mut lines = vec![all];
        if has_cell_names {
            let replicas: Vec<Column> = replicas.collect();
            let per_line = width / Column::Replica(0).least_width(least);
            lines = replicas
                .chunks(per_line.max(1) as usize)
                .map(Vec::from)
                .collect();
            lines.push(producer.into_iter().chain(consumer).collect());
        }

        Grid {
            width,
            least,
            title_width,
            lines,
            has_cell_names,
        }
    }

    /// Lays out one row. `title` and `content` draw the title and a cell at a given width; `paint`
    /// draws a cell's background.
    fn layout_row(
        &self,
        title: impl Fn(u32) -> Figure,
        content: impl Fn(Column, u32) -> Figure,
        paint: impl Fn(&mut Figure, Column, [u32; 4]),
    ) -> Figure {
        let mut row = Figure::default();
        let title = title(if self.title_width > 0 {
            self.title_width - PADDING
        } else {
            self.width
        });
        row.place(&title, 0, PADDING);

        let mut top = if self.title_width > 0 || title.height == 0 {
            0
        } else {
            row.height + PADDING
        };
        for line in self.lines.iter().filter(|line| !line.is_empty()) {
            let width_of = |column: Column| {
                (self.width - self.title_width) * column.least_width(self.least)
                    / least_line_width(line, self.least)
            };
            let cells: Vec<Figure> = line
                .iter()
                .map(|c| content(*c, width_of(*c) - CELL_INDENT - PADDING))
                .collect();
            let tallest = cells.iter().map(|cell| cell.height).max().unwrap_or(0);
            if tallest == 0 && self.lines.len() > 1 {
                continue;
            }

            let beside = if self.title_width > 0 {
                title.height
            } else {
                0
            };
            let height = tallest.max(beside) + 2 * PADDING;
            let mut left = self.title_width;
            for (&column, cell) in line.iter().zip(&cells) {
                paint(&mut row, column, [left, top, width_of(column), height]);
                row.place(cell, left + CELL_INDENT, top + PADDING);
                left += width_of(column);
            }
            top += height;
        }

        row.width = self.width;
        row.height = top.max(row.height);
        row
    }
}

/// Draws a story with its headings and legend. `panels` selects the columns: the producer's
/// ([`Panel::Acks`]), the brokers' ([`Panel::Lag`]) and the consumer's ([`Panel::Visibility`]).
pub fn draw_story(text: &Text, story: &Story, panels: Parts, width: u32) -> Figure {
    let grid = Grid::new(story, panels, width);
    let heading = |column, width| draw_column_heading(text, story, column, width);

    let mut blocks = vec![if grid.has_cell_names {
        Figure::paragraph(TextStyle::STRONG, &story.logs_title, width)
    } else {
        grid.layout_row(|_| Figure::default(), heading, |_, _, _| {})
    }];
    for (index, row) in story.rows.iter().enumerate() {
        let fold = story.describe_fold(text, index, |_| false, width);
        blocks.extend(fold.map(|line| Figure::paragraph(TextStyle::BODY, &line, width)));
        blocks.push(draw_story_row(text, &grid, row, &story.log_names));
    }

    let mut figure = Figure::column(
        PADDING,
        [
            Figure::column(0, blocks),
            draw_legend(&story.legend(text, panels, &|_| false), width),
        ],
    );
    figure.markup.insert_str(0, HATCH_PATTERN);
    figure
}

fn draw_column_heading(text: &Text, story: &Story, column: Column, width: u32) -> Figure {
    match column {
        Column::Producer => Figure::paragraph(TextStyle::STRONG, &Panel::Acks.title(text), width),
        Column::Consumer => {
            Figure::paragraph(TextStyle::STRONG, &Panel::Visibility.title(text), width)
        }
        Column::Replica(index) => {
            // The title spans all the brokers' columns. The first column draws it, and the others
            // only reserve its height.
            let span = width * story.brokers.len() as u32;
            let mut title = Figure::paragraph(TextStyle::STRONG, &story.logs_title, span);
            title.width = width;
            if index > 0 {
                title.markup.clear();
            }

            let name = Figure::paragraph(TextStyle::BODY, &story.log_names[index], width);
            Figure::column(0, [title, name])
        }
    }
}

fn draw_story_row(text: &Text, grid: &Grid, row: &StoryRow, log_names: &[String]) -> Figure {
    let name = |key| {
        if grid.has_cell_names {
            say!(text, AnswerLine, name = text.fill(key, &[]), value = "")
        } else {
            String::new()
        }
    };
    let content = |column, width| match column {
        Column::Producer => draw_client_cell(&name(Key::ClusterProducer), &row.producer, width),
        Column::Replica(index) => {
            let name = if grid.has_cell_names {
                log_names[index].as_str()
            } else {
                ""
            };
            draw_replica_cell(name, &row.replicas[index], width)
        }
        Column::Consumer => draw_client_cell(&name(Key::ClusterConsumer), &row.consumer, width),
    };
    let paint = |figure: &mut Figure, column, area| {
        let (line, fill) = match column {
            Column::Producer => (row.producer.line, row.producer.fill()),
            Column::Replica(index) => (row.replicas[index].line, row.replicas[index].fill),
            Column::Consumer => (row.consumer.line, row.consumer.fill()),
        };
        draw_cell_background(figure, line, fill, area);
    };
    let cells = grid.layout_row(|width| draw_row_heading(row, width), content, paint);

    // A title above its cells needs a margin to set it apart from the previous row.
    let margin = if grid.title_width == 0 { PADDING } else { 0 };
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

fn row_number_style(heading: &SceneHeading) -> TextStyle {
    tone_style(match heading.role {
        Role::Loss => Tone::Lost,
        _ if heading.is_cause => Tone::Leader,
        _ => Tone::Record,
    })
}

fn draw_row_heading(row: &StoryRow, width: u32) -> Figure {
    let heading = &row.heading;
    let effect = if heading.shows_data_loss {
        TextStyle::new("x-bad", 12, false)
    } else {
        TextStyle::BODY
    };

    let mut number = TextFlow::new(width);
    let label = format!("{}{}", heading.number, heading.letter());
    number.push(row_number_style(heading), &label);
    let indent = TextStyle::STRONG.font.width(&label) + 3 * PADDING;

    let lines = [
        (TextStyle::NOTE, &heading.pause),
        (TextStyle::STRONG, &heading.title),
        (effect, &heading.consequences),
        (TextStyle::chip("mark mark-info"), &heading.isr),
    ];
    let words = lines.map(|(style, words)| Figure::paragraph(style, words, width - indent));
    let mut figure = number.finish();
    figure.place(&Figure::column(0, words), indent, 0);
    figure
}

fn draw_client_cell(name: &str, cell: &ClientCell, width: u32) -> Figure {
    let line = |(index, label): (usize, &Label)| {
        let mut flow = TextFlow::new(width);
        if index == 0 {
            flow.push(TextStyle::NOTE, name.trim_end());
        }
        flow.push(tone_style(label.tone), &label.strong);
        flow.push(TextStyle::BODY, &label.rest);
        flow.finish()
    };
    Figure::column(PADDING, cell.labels.iter().enumerate().map(line))
}

/// Draws a broker's log, offsets, role and lag. `name` is empty if a column heading already names
/// the broker.
fn draw_replica_cell(name: &str, cell: &ReplicaCell, width: u32) -> Figure {
    let mut log = TextFlow::new(width);
    for block in &cell.blocks {
        let style = match block.mark {
            Some(mark) => TextStyle::chip(mark.class()),
            None => TextStyle::BODY,
        };
        log.push(style, &block.name);
    }

    let mut role = TextFlow::new(width + PADDING);
    role.push(TextStyle::NOTE, name);
    let role_style = if cell.line == Some(Line::Leader) {
        TextStyle::STRONG
    } else {
        TextStyle::BODY
    };
    role.push(role_style, &cell.role);

    let [offsets, reported] = [&cell.offsets, &cell.reported_leo]
        .map(|words| Figure::paragraph(LEO_AND_HW_TEXT_STYLE, words, width + PADDING));
    let mut parts = if name.is_empty() {
        vec![log.finish(), offsets, reported, role.finish()]
    } else {
        vec![role.finish(), log.finish(), offsets, reported]
    };

    if let Some(lag) = &cell.lag {
        let (class, ink) = if lag.contributes_to_loss {
            ("x-amber", "x-amber")
        } else {
            ("x-lag-bar", "x-quiet")
        };
        let mut bar = Figure::blank(width, 4);
        bar.rect(class, [0, 2, width * lag.percent / 100, 2], 1);
        let words = TextStyle::new(ink, 12, lag.contributes_to_loss);
        parts.extend([bar, Figure::paragraph(words, &lag.text, width + PADDING)]);
    }
    Figure::column(0, parts)
}
