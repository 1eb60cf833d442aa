//! The Story view as a table of text. Each row shows one scene (a group of related events), with
//! the producer's writes, the brokers' logs and the consumer's reads side by side.
//!
//! The table has no positions. The page lays it out with CSS, and export writes it as SVG.

mod causes;
mod clients;
mod columns;
mod consequences;
mod context;
mod fetches;
mod folds;
mod legend;
mod live;
mod log;
mod outages;
mod partition;
mod reads;
mod replica;
mod retries;
mod rows;
mod sentence;
mod takeover;
#[cfg(test)]
mod tests;
mod title;
mod truncations;
mod waits;

use std::sync::Arc;

use highwater_core::kafka::ids::{BrokerId, LeaderEpoch, Millis};
use highwater_core::scenario::Placement;
use highwater_core::sim::{Impact, Instant, Verdict};
use highwater_i18n::{Text, say};
use highwater_summary::scenes::Scenes;

use crate::marks::{Fill, Line, RecordMark};
use crate::part::Parts;
use crate::side::Side;
use crate::steps::Label;
use crate::steps::labels::of_broker;
use crate::view::Source;

pub use columns::ColumnWidths;
pub use consequences::describe_consequences;
pub use highwater_summary::scenes::Role;
pub use live::scene_so_far;
pub use sentence::{SceneSentence, describe_main_consequence, with_full_stops};
pub use title::scene_title;

/// A run and the analyses that its Story view is built from.
pub struct StorySource<'a> {
    pub source: Source<'a>,
    /// The zone of each broker, for the column headings.
    pub placement: &'a Placement,
    /// The run's scenes: the groups of events that become the rows of the Story view.
    pub scenes: &'a Scenes,
    /// The outcome of each record, such as acknowledged or lost.
    pub verdict: &'a Verdict,
    /// How long each record waited for its ack and to become readable.
    pub impact: &'a Impact,
}

/// An abbreviation that the Story view's legend explains if a row uses it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoryTerm {
    /// The in-sync replicas.
    Isr,
    /// The eligible leader replicas.
    Elr,
}

/// The content of the Story view: a row for each scene of one run, or of two compared runs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Story {
    /// The brokers whose logs are shown, from left to right.
    pub brokers: Vec<BrokerId>,
    /// The title above the brokers' columns.
    pub logs_title: String,
    /// The name of each broker's column, such as "Broker 1". In a narrow layout, each cell repeats
    /// it.
    pub log_names: Vec<String>,
    /// The rows in order. In a comparison, a scene that differs has a row for A and then one for B.
    pub rows: Vec<Arc<StoryRow>>,
    /// The optional details that it was built with.
    pub parts: Parts,
}

/// A row of the story, which shows one scene. Compared runs share a row if the scene looks the same
/// in both.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoryRow {
    pub heading: SceneHeading,
    /// The state of the writes in this scene, such as acknowledged or still waiting, and any long
    /// write outage.
    pub producer: ClientCell,
    /// Each broker's log at the end of the scene, in the order of [`Story::brokers`].
    pub replicas: Vec<ReplicaCell>,
    /// The records' visibility in this scene, such as readable or lost, and any long read outage.
    pub consumer: ClientCell,
    /// The instant just after the event that opens the scene.
    pub start: Instant,
    /// The cells show the state at this instant. It is the end of the scene, unless the story is
    /// cut off earlier.
    pub end: Instant,
    /// The time from the end of the previous scene's steps to the end of this one's. It includes
    /// the pause before the scene.
    pub elapsed: Millis,
    /// The number of scenes left out just before this row because the story exceeds its row limit.
    pub omitted: usize,
    /// The time that passes in those scenes.
    pub omitted_time: Millis,
    /// The title of the first of those scenes.
    pub first_omitted_title: String,
}

/// The first cell of a row, which describes the scene's events.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SceneHeading {
    /// The scene's number, from 1. In a comparison, the scenes of A and B at the same point in the
    /// script share a number.
    pub number: usize,
    /// The run that the row belongs to, if it belongs to only one run of a comparison.
    pub side: Option<Side>,
    /// The idle time before the scene, such as "10.1 s later". Empty for the first scene and for a
    /// pause under 2 s.
    pub pause: String,
    /// Describes the event or script step that starts the scene, such as "Broker 1 crashes".
    pub title: String,
    /// The effects of the opening event, such as an election or a truncation. May be empty.
    pub consequences: String,
    /// The ISR change, such as "ISR {1, 2} → {1}", or the ISR itself in the first row. Empty if the
    /// ISR is unchanged. Only stories that show each broker's LEO and HW include it.
    pub isr: String,
    /// The abbreviations that the row uses, which the legend then explains.
    pub terms: Vec<StoryTerm>,
    /// How the scene contributed to the run's data loss or delay.
    pub role: Role,
    pub is_cause: bool,
    /// Whether the scene is a cause because of a fault. Folds keep those longest.
    pub is_fault: bool,
    /// Whether the scene is the initial state or a send, rather than something that happens to the
    /// cluster.
    pub is_routine: bool,
    /// Whether records are lost in this scene, or a broker drops records here and so contributes to
    /// a loss.
    pub shows_data_loss: bool,
}

/// The producer's or the consumer's cell in a row of the Story view.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClientCell {
    /// A label for each group of records with the same outcome, and labels for long outages or a
    /// missing leader.
    pub labels: Vec<Label>,
    /// The amber line at the cell's edge, if a long outage of this client's writes or reads
    /// overlaps the scene.
    pub line: Option<Line>,
    /// Whether the partition has no leader that serves clients at the end of the scene.
    pub is_offline: bool,
}

/// A broker's log and role at the end of a scene.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReplicaCell {
    /// The line at the cell's edge, whose style shows the role: leader, in-sync follower or
    /// out-of-sync follower.
    pub line: Option<Line>,
    /// The cell's background, if the broker is down, paused, frozen or cut off.
    pub fill: Option<Fill>,
    /// The broker's log. The records that it dropped in this scene, and has not fetched again, come
    /// before those that replaced them.
    pub blocks: Vec<LogBlock>,
    /// The broker's role or fault, such as "down". Often empty, because most rows name only the
    /// roles that changed.
    pub role: String,
    /// Text such as "LEO 3, HW 2". Empty if the broker is down or the story does not show
    /// `FigurePart::Offsets`.
    pub offsets: String,
    /// Text such as "leader sees LEO 4", for a follower whose log is longer than it has reported.
    /// Empty unless each fetch has its row.
    pub reported_leo: String,
    /// `None` if no HW lag began in this scene, or if lag bars are hidden.
    pub lag: Option<HwLagBar>,
}

/// A bar that shows how long a follower's HW lagged behind the leader's. If several lags began in
/// the scene, it shows the one that contributes to a loss, or else the longest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HwLagBar {
    /// The label below the bar, such as "HW 5 ms late", or "HW behind" if the follower does not
    /// catch up.
    pub text: String,
    /// The length of the bar, in percent of the cell's width. The scale is logarithmic.
    pub percent: u32,
    /// Whether the follower later truncates its log to the stale HW, and so contributes to data
    /// loss.
    pub contributes_to_loss: bool,
}

/// A box in a Story cell that represents one or more consecutive entries of a broker's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogBlock {
    /// The text in the block, such as "m2" or "m1–4".
    pub name: String,
    /// The entries' state, such as committed or dropped. `None` for the "…" block that replaces
    /// earlier entries.
    pub mark: Option<RecordMark>,
    /// Whether the entries were in the log before the script's first step. Such entries are named
    /// by their offsets.
    pub is_initial: bool,
    /// The entries' leader epoch, if `name` includes it.
    pub epoch: Option<LeaderEpoch>,
}

impl SceneHeading {
    /// The letter after the number. Empty unless the row belongs to only one run of a comparison.
    pub fn letter(&self) -> &'static str {
        self.side.map_or("", Side::letter)
    }

    /// The heading as one line, such as "8. 10.1 s later: The controller declares broker 1 dead".
    pub fn describe(&self, text: &Text) -> String {
        let title = match self.pause.as_str() {
            "" => self.title.clone(),
            pause => say!(text, TimelineDetail, a = pause, b = self.title),
        };
        format!("{}{}. {title}", self.number, self.letter())
    }
}

impl ClientCell {
    pub fn fill(&self) -> Option<Fill> {
        self.is_offline.then_some(Fill::Down)
    }
}

impl ReplicaCell {
    fn drops_records(&self) -> bool {
        self.blocks
            .iter()
            .any(|block| block.mark == Some(RecordMark::Dropped))
    }

    /// The cell as plain text. A block's state is spelled out, unless it is committed or offline.
    pub fn describe(&self, text: &Text) -> String {
        let block = |block: &LogBlock| match block.mark {
            None | Some(RecordMark::Committed | RecordMark::Offline) => block.name.clone(),
            Some(mark) => say!(
                text,
                StoryRecordState,
                name = block.name,
                state = mark.meaning(text)
            ),
        };
        let mut log: Vec<String> = self.blocks.iter().map(block).collect();
        if log.is_empty() {
            log.push(say!(text, StoryEmptyLog));
        }

        let lag = self.lag.iter().map(|lag| lag.text.clone());
        let parts = [
            log.join(" "),
            self.offsets.clone(),
            self.reported_leo.clone(),
            self.role.clone(),
        ]
        .into_iter()
        .chain(lag);
        parts
            .filter(|part| !part.is_empty())
            .collect::<Vec<_>>()
            .join("; ")
    }
}

impl StoryRow {
    /// The row as lines of plain text: its heading, then each broker's cell and each client's cell
    /// that has labels.
    pub fn describe(&self, text: &Text, brokers: &[BrokerId]) -> Vec<String> {
        let client = |name: String, cell: &ClientCell| {
            let labels: Vec<String> = cell.labels.iter().map(Label::text).collect();
            (!labels.is_empty())
                .then(|| say!(text, TimelineDetail, a = name, b = labels.join("; ")))
        };

        let mut lines = vec![
            self.heading.describe(text),
            self.heading.consequences.clone(),
            self.heading.isr.clone(),
        ];
        lines.extend(client(say!(text, PanelAcks), &self.producer));
        let replicas = brokers.iter().zip(&self.replicas);
        lines.extend(replicas.map(|(id, cell)| of_broker(text, *id, &cell.describe(text))));
        lines.extend(client(say!(text, PanelVisibility), &self.consumer));
        lines.retain(|line| !line.is_empty());
        lines
    }
}
