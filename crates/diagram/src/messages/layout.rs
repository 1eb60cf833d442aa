//! Lays out the lanes, arrows and labels of one run.

use highwater_core::kafka::ids::{MessageId, Millis};
use highwater_core::sim::Instant;
use highwater_i18n::{Arg, Text, arg};

use super::arrow::{self, Arrow};
use super::idle::MessageIndex;
use super::labels::{self, Label};
use super::lanes::Lanes;
use super::margin::{self, Pause};
use crate::clock::{Clock, SegmentKind};
use crate::svg::{Tenths, px};
use crate::view::Source;

/// The vertical padding above and below the diagram's time range.
const PADDING: Tenths = px(20);

/// The display options of a diagram.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Layout {
    /// The width in px.
    pub width: u32,
    /// Whether idle polling and heartbeats are drawn too.
    pub idle: bool,
    /// The selected record. Messages that carry it are emphasized.
    pub record: Option<u64>,
    /// The time range to draw (inclusive), or `None` for the whole run.
    pub range: Option<(Millis, Millis)>,
    /// Messages that arrive or are lost after this instant are not drawn.
    pub until: Option<Instant>,
}

/// The laid-out sequence diagram of a run's messages.
#[derive(Clone, Debug)]
pub struct Diagram {
    /// The arrows, in order of departure.
    pub arrows: Vec<Arrow>,
    /// The collapsed or expanded idle periods, from top to bottom.
    pub pauses: Vec<Pause>,
    /// The y coordinates of the diagram's top and bottom edges on the time axis.
    pub extent: (Tenths, Tenths),
    pub(super) lanes: Lanes,
    pub(super) names: Vec<Label>,
    pub(super) labels: Vec<Label>,
}

impl Diagram {
    /// Lays out a run along the time axis `clock`. Two compared runs use the same clock.
    pub fn new(
        text: &Text,
        source: &Source<'_>,
        index: &MessageIndex,
        clock: &Clock,
        layout: Layout,
    ) -> Diagram {
        let run = source.run;
        let width = px(layout.width.clamp(200, 10_000) as i32);
        let margin = (width / 4).min(px(220));
        let lanes = Lanes::new(source, clock, margin, width);
        let (from, to) = layout.range.unwrap_or((Millis(0), clock.end()));
        let shown = clock
            .folds()
            .filter(|segment| from <= segment.from && segment.to <= to);
        let mut pauses: Vec<Pause> = shown
            .map(|segment| Pause::new(text, source, *segment))
            .collect();

        let known = layout
            .until
            .map_or(usize::MAX, |until| run.events_before(until));
        let mut arrows = Vec::new();
        for message in run
            .messages
            .iter()
            .filter(|message| layout.idle || !index.is_idle(message.id))
        {
            let (sent, ended) = (message.sent_at, arrow::ended(run, message));
            let earlier = pauses.partition_point(|pause| pause.segment.from < sent);
            let around = pauses[..earlier]
                .last_mut()
                .filter(|pause| ended < pause.segment.to);
            if let Some(pause) = around.filter(|pause| pause.segment.kind == SegmentKind::Folded) {
                pause.messages += 1;
            } else if let Some(mut arrow) = Arrow::new(run, message, clock, &lanes)
                && (from..=to).contains(&sent)
                && (arrow.event.0 as usize) < known
            {
                arrow.idle = index.is_idle(message.id);
                arrow.carries = layout
                    .record
                    .is_some_and(|record| index.carries(message.id, record));
                arrows.push(arrow);
            }
        }
        arrow::bundle(&mut arrows);

        let mut labels = margin::story(text, source, clock, (from, to), margin);
        let bottom = labels
            .last()
            .map_or(0, |label| label.start.y)
            .max(clock.y(to));
        labels.extend(
            pauses
                .iter()
                .flat_map(|pause| margin::pause(text, pause, &lanes)),
        );
        labels::add_for_arrows(&mut labels, run, &arrows, &lanes);
        let extent = (clock.y(from) - PADDING, bottom + PADDING);
        Diagram {
            arrows,
            pauses,
            extent,
            names: labels::for_lanes(&lanes, text),
            lanes,
            labels,
        }
    }

    /// The arrow that represents a message. Messages with the same path and timing share one arrow.
    pub fn arrow(&self, id: MessageId) -> Option<&Arrow> {
        self.arrows
            .iter()
            .find(|arrow| arrow.message == id || arrow.others.contains(&id))
    }

    /// Lists the names of the diagram's nodes as translated text.
    pub fn nodes(&self, text: &Text) -> String {
        arg::list(
            text,
            self.lanes
                .list
                .iter()
                .map(|lane| Arg::from(&lane.node).write(text))
                .collect(),
        )
    }
}
