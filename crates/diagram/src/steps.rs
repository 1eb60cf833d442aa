//! The Steps view as a table of text: a row for each millisecond in which something changes, and a
//! cell for each lane.
//!
//! The table has no positions or sizes. The page lays it out with CSS, and export writes it as SVG.

mod build;
mod gaps;
pub(crate) mod labels;

use std::sync::Arc;

use highwater_core::kafka::ids::Millis;
use highwater_i18n::{Text, say};

use crate::marks::{CellStyle, Fill, LegendEntry, LegendSample, Line, RecordMark};
use crate::timeline::{Lane, RecordRange};
use crate::view::Panel;

/// The table of a run's changes over time, or of two compared runs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Steps {
    /// A single run has one section. A comparison has up to two: the initial rows that A and B have
    /// in common, then the remaining rows of both runs side by side.
    pub sections: Vec<StepsSection>,
}

/// A group of table rows that share their column headings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepsSection {
    /// One heading, or one for each run if the section shows A and B side by side.
    pub headings: Vec<StepsHeading>,
    /// The rows, in order of time.
    pub rows: Vec<Arc<StepsRow>>,
}

/// The column headings of one run, or of the rows that A and B have in common.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepsHeading {
    /// The name of the run, such as "B: acks=1". It is empty outside a comparison.
    pub run: String,
    /// The heading of each visible timeline, such as producer acks.
    pub panels: Vec<PanelHeading>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PanelHeading {
    pub panel: Panel,
    /// The text above the timeline's columns, such as "Producer acks".
    pub title: String,
    /// The subtitle of each column, such as "Broker 2" or "acks=all, min ISR 2".
    pub lanes: Vec<String>,
}

/// A table row, which shows all changes that have the same timestamp.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct StepsRow {
    pub at: Millis,
    /// The long idle period between the previous row and this one, if any.
    pub gap: Option<IdleGap>,
    /// The row's content for each run, in the order of the section's headings.
    pub sides: Vec<RunCells>,
}

/// A long idle period between two table rows.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct IdleGap {
    /// The time of the previous row.
    pub from: Millis,
    /// The idle period's duration and what ended it, such as "10.1 s later: broker 1's session
    /// expires".
    pub text: String,
    /// Whether the user has expanded the idle period. If so, `text` also counts the requests sent
    /// during it.
    pub open: bool,
}

/// The cells of a table row that belong to one run. In an A/B comparison, a row can have two such
/// parts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct RunCells {
    /// The labels in the table's "What happens" column, such as script steps and elections.
    pub story: Vec<Label>,
    /// One cell for each producer, broker or consumer column.
    pub cells: Vec<StepsCell>,
}

/// One table cell: the producer, a broker or the consumer at one row's time.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct StepsCell {
    /// The column that the cell is in.
    pub lane: Lane,
    /// The vertical line at the cell's left edge, which shows a broker's role or a client's wait.
    pub line: Option<Line>,
    /// The cell's background, which shows lag or a fault.
    pub fill: Option<Fill>,
    /// The cell's text, as phrases that are laid out inline and wrapped.
    pub labels: Vec<Label>,
    /// Whether the last line of text may overflow into the cell below, which has no text.
    pub spills: bool,
}

/// A short phrase, such as "**✓ m1 acked** in 4 ms".
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Label {
    /// The style of the label's emphasized part, `strong`.
    pub tone: Tone,
    /// The first part of the label, which is emphasized. It may be empty.
    pub strong: String,
    /// The rest of the label, in plain text. It may be empty.
    pub rest: String,
    pub records: Option<RecordRange>,
    pub meaning: Meaning,
}

/// The trouble that a label in Story tells of, so that checks need not read its words.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Meaning {
    #[default]
    Other,
    LostRecords,
    /// Lost records of the `start` section.
    LostOffsets,
    LostMarker,
    Duplicates,
    /// An outage of the cell's client, which may begin or end in this row.
    Outage {
        begins: bool,
        ends: bool,
        /// Whether the label says that the client works again.
        resumes: bool,
    },
}

/// The style of a label's emphasized part: either styled text, or text in a rounded box.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Tone {
    /// Bold text in the normal colour, such as a record's name or a script step.
    #[default]
    Plain,
    /// Grey text, for HW lag.
    Quiet,
    /// Amber text, for a delay or an outage that affects the producer or the consumer.
    Wait,
    /// Amber text on its own line, for the name of a Kafka error.
    Error,
    /// Red text, for a permanent failure: the loss of records that were readable, or an outage that
    /// never ends.
    Severe,
    /// An outlined box, for records in a log.
    Record,
    /// A black box, for a broker that becomes the leader.
    Leader,
    /// A dark blue box, for the leader's HW.
    LeaderHw,
    /// A light blue box, for a follower's HW and for readable records.
    Hw,
    /// A green box, for an acknowledged write.
    Acked,
    /// An amber box, for records that are rejected, duplicated, never readable or of unknown
    /// outcome.
    Warning,
    /// A red box, for lost or truncated records.
    Lost,
}

impl Tone {
    /// The CSS classes of the tone's box, or `None` if the tone has no box.
    pub fn box_class(self) -> Option<&'static str> {
        Some(match self {
            Tone::Plain | Tone::Quiet | Tone::Wait | Tone::Error | Tone::Severe => return None,
            Tone::Record => RecordMark::Stored.class(),
            Tone::Leader => "mark mark-strong",
            Tone::LeaderHw => "mark mark-leader-hw",
            Tone::Hw => "mark mark-info",
            Tone::Acked => "mark mark-acked",
            Tone::Warning => "mark mark-warning",
            Tone::Lost => "mark mark-lost",
        })
    }
}

impl Steps {
    /// Returns the legend entries for the lines and backgrounds that the table uses, and a "not to
    /// scale" note.
    pub fn legend(&self, text: &Text) -> Vec<LegendEntry> {
        let cells = self
            .rows()
            .flat_map(|row| &row.sides)
            .flat_map(|side| &side.cells);
        let mut cells = cells.map(|cell| CellStyle {
            is_broker: matches!(cell.lane, Lane::Broker(_)),
            line: cell.line,
            fill: cell.fill,
        });

        let mut entries = LegendEntry::for_cells(text, &mut cells);
        entries.push(LegendEntry::new(
            LegendSample::Notation,
            say!(text, TimelineNotToScale),
        ));
        entries
    }

    /// The rows of all sections, in order of time.
    pub fn rows(&self) -> impl DoubleEndedIterator<Item = &Arc<StepsRow>> {
        self.sections.iter().flat_map(|section| &section.rows)
    }

    /// The last row at or before a time.
    pub fn row_at(&self, at: Millis) -> Option<&Arc<StepsRow>> {
        self.sections.iter().rev().find_map(|section| {
            section.rows[..section.rows.partition_point(|row| row.at <= at)].last()
        })
    }
}

impl StepsRow {
    /// The row's time. Seconds always have three decimals, so that a column of them lines up.
    pub fn time(&self) -> String {
        match (self.at.0 / 1000, self.at.0 % 1000) {
            (0, ms) => format!("{ms} ms"),
            (seconds, ms) => format!("{seconds}.{ms:03} s"),
        }
    }
}

impl RunCells {
    pub fn labels(&self) -> impl Iterator<Item = &Label> {
        let cells = self.cells.iter().flat_map(|cell| &cell.labels);
        self.story.iter().chain(cells)
    }

    /// Joins all labels into one line for screen readers. A broker's labels are prefixed with its
    /// name.
    pub fn describe(&self, text: &Text) -> String {
        let mut parts: Vec<String> = self.story.iter().map(Label::text).collect();
        for cell in &self.cells {
            parts.extend(cell.labels.iter().map(|label| match cell.lane {
                Lane::Broker(broker) => labels::of_broker(text, broker, &label.text()),
                _ => label.text(),
            }));
        }
        parts.join("; ")
    }
}

impl Label {
    pub(crate) fn meaning(self, meaning: Meaning) -> Label {
        Label { meaning, ..self }
    }

    /// The whole label as plain text: `strong`, then `rest`.
    pub fn text(&self) -> String {
        format!("{} {}", self.strong, self.rest).trim().to_owned()
    }
}
