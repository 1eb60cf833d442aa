//! The events and cluster state from which one Story row's cells are built.
//!
//! A row ends at an event, but waits and outages have only times. That matters if two scenes share
//! a millisecond. With `at 1s pause-fetch 2` and `at 1s kill 1`, the partition has no leader from
//! 1 s, yet the stall's row still draws one. So a row that the next one
//! [interrupts](SceneContext::is_interrupted) ignores the periods that begin in its last
//! millisecond, and goes by the cluster's status instead.

use std::ops::Range;

use highwater_core::kafka::event::Event;
use highwater_core::kafka::ids::{BrokerId, EventId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::sim::{Instant, Run};
use highwater_i18n::Text;
use highwater_summary::scenes::{Scene, deciding_event};
use highwater_summary::{ClusterStatus, RunIndex, WaitPeriod, WaitReason};

use super::StorySource;
use super::causes::StaleHwTruncation;
use super::takeover::Takeover;
use crate::marks::Commits;
use crate::part::{FigurePart, Parts};
use crate::timeline::{Lane, Mark, MarkKind, SpanKind, Timeline};

/// The inputs for building one row of a story: the scene's events and times, and the cluster's
/// status at its end.
pub struct SceneContext<'a> {
    pub text: &'a Text,
    pub input: &'a StorySource<'a>,
    /// The run's scenes that begin by [`SceneContext::limit`].
    pub scenes: &'a [Scene],
    /// The index of the row's scene among them.
    pub position: usize,
    /// The other run of a comparison, and its scene with the same number.
    pub compared: Option<(&'a Run, &'a Scene)>,
    /// The ids of the scene's events, up to the instant [`SceneContext::end`].
    pub events: Range<u32>,
    /// The time of the scene's first event.
    pub start: Millis,
    /// The end of the scene, or of the story if that is earlier. The cells show the state then.
    pub end: Instant,
    /// The time at which the next scene opens, or `None` if the story shows no later scene.
    pub next: Option<Millis>,
    /// The simulated time at which the story ends.
    pub limit: Millis,
    /// Whether the rest of the run is hidden until the user answers a question about it.
    pub hides_future: bool,
    /// When each follower dropped records by truncating to its own HW, used to highlight the HW lag
    /// behind a loss. Empty if the run loses nothing or `hides_future` is set.
    pub stale_hw_truncations: &'a [StaleHwTruncation],
    /// Whether the row shows the state as typed, and later rows show what happens to it.
    pub is_initial: bool,
    pub is_last: bool,
    /// The faults, roles and ISR at the end of the scene.
    pub status: &'a ClusterStatus,
    /// The election that its winner has yet to hear of at the end of the scene.
    pub takeover: Option<Takeover>,
    /// The log entries that are committed by the end of the scene.
    pub commits: &'a Commits,
    /// The optional details to draw, such as HW lag bars, highlighted causes and offsets.
    pub parts: Parts,
    /// Whether records of the initial state are labelled with their leader epoch, as in "#0 ep 5".
    pub shows_epochs: bool,
    /// Whether a broker's cell says that it is in the ELR.
    pub shows_elr: bool,
}

impl<'a> SceneContext<'a> {
    pub fn run(&self) -> &'a Run {
        self.input.source.run
    }

    pub fn index(&self) -> &'a RunIndex {
        self.input.source.index
    }

    pub fn timeline(&self) -> &'a Timeline {
        self.input.source.timeline
    }

    pub fn events(&self) -> &'a [Event] {
        &self.run().events[self.events.start as usize..self.events.end as usize]
    }

    /// Whether the row shows each broker's LEO and HW, and a line for any ISR change. Showing the
    /// HW lag bars ([`FigurePart::Lateness`]) turns these off.
    pub fn shows_offsets(&self) -> bool {
        self.parts.has(FigurePart::Offsets) && !self.parts.has(FigurePart::Lateness)
    }

    pub fn shows_times(&self) -> bool {
        self.parts.has(FigurePart::Times)
    }

    pub fn happened_by_end(&self, event: EventId) -> bool {
        event.0 < self.events.end
    }

    /// Iterates over the timeline's point events in `lane` that belong to this scene.
    pub fn marks(&self, lane: Lane) -> impl Iterator<Item = &'a Mark> {
        let events = self.events.clone();
        self.marks_until(self.end.at, lane)
            .filter(move |mark| mark.event.is_some_and(|id| events.contains(&id.0)))
    }

    /// Iterates over the losses in `lane` that this scene [decides](deciding_event).
    pub fn losses(&self, lane: Lane) -> impl Iterator<Item = &'a Mark> {
        let (run, index, verdict) = (self.run(), self.index(), self.input.verdict);
        let events = self.events.clone();
        let is_decided_here = move |mark: &&Mark| {
            // Records are numbered from 1.
            let record = mark
                .records
                .map(|it| &verdict.records[it.first as usize - 1]);
            mark.event
                .is_some_and(|loss| events.contains(&deciding_event(run, index, loss, record).0))
        };

        // Only an election decides a loss that comes after its scene.
        let mut changes = index.partition_changes_in(self.events()).iter();
        let until = if changes.any(|change| change.election.is_some()) {
            self.limit
        } else {
            self.end.at
        };
        self.marks_until(until, lane)
            .filter(|mark| matches!(mark.kind, MarkKind::Lost | MarkKind::LostUnnamed(_)))
            .filter(is_decided_here)
    }

    fn marks_until(&self, until: Millis, lane: Lane) -> impl Iterator<Item = &'a Mark> {
        let marks = &self.timeline().marks;
        let later = &marks[marks.partition_point(|mark| mark.at < self.start)..];
        let during = later.iter().take_while(move |mark| mark.at <= until);
        during.filter(move |mark| mark.lane == lane)
    }

    /// The reason for the wait that is under way when the scene ends.
    ///
    /// A record that waits for a stalled follower first waits a millisecond for a request in
    /// flight. The row stands for all the time until the next one, so the last reason counts.
    pub fn reason_in<'p>(&self, periods: &'p [WaitPeriod]) -> Option<&'p WaitReason> {
        let now = self.end.at;
        let next = self.next.unwrap_or(now.plus(Millis(1)));
        let begun = &periods[..periods.partition_point(|period| period.start < next)];
        begun
            .last()
            .filter(|last| now < last.end_or_forever())
            .map(|last| &last.by)
    }

    /// Whether the row's last millisecond goes on in another row.
    fn is_interrupted(&self) -> bool {
        self.is_initial || self.next == Some(self.end.at)
    }

    /// Whether no leader serves clients at the end of the scene.
    pub fn is_offline(&self) -> bool {
        let status = self.status;
        let is_taking_over = self.takeover.is_some_and(|it| it.promptly_at.is_some());
        let acts_as_leader = |id: &BrokerId| is_taking_over || status.leaders.contains(*id);
        let leader = status.partition.leader.filter(acts_as_leader);
        let is_served = leader.is_some_and(|id| serves_clients(status, id));

        let now = self.end.at;
        let mut spans = self.timeline().spans.iter();
        let span = spans.find(|span| span.kind == SpanKind::NoLeader && span.overlaps(now, now));
        if self.is_interrupted() || is_taking_over {
            let began_earlier = span.is_some_and(|span| span.start < now);
            !status.has_responsive_leader() || (began_earlier && !is_served)
        } else {
            span.is_some()
        }
    }
}

/// Whether a leader responds, and both clients can reach it.
pub fn serves_clients(status: &ClusterStatus, leader: BrokerId) -> bool {
    !status.is_unresponsive(leader)
        && !status.is_link_blocked(Node::Producer, leader)
        && !status.is_link_blocked(Node::Consumer, leader)
}
