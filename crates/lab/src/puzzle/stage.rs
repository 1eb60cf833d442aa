//! The front page's stage: the puzzle's run in five scenes, each with a sentence and the records
//! that the producer and the brokers have.

mod row;
#[cfg(test)]
mod tests;

use std::sync::Arc;
use std::time::Duration;

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::Instant;
use highwater_diagram::cluster::records::RowContext;
use highwater_i18n::{Text, say};
use highwater_summary::{Election, ElectionKind};

use crate::session::RunResult;
pub use row::{Cell, Label, Role, Row};

/// The times at which the script stops broker 2, stops broker 3, crashes the leader and restarts
/// the followers.
const SCRIPT_STEPS: [Millis; 4] = [Millis(4_200), Millis(9_200), Millis(14_200), Millis(17_200)];
/// By then the followers have matched the new leader's log.
const AFTER_ELECTION: Millis = Millis(50);

/// Ten frames give one to each record between two stops, and catch no record in transit.
const FRAMES_PER_SCENE: u32 = 10;
const FRAME_TIME: Duration = Duration::from_millis(120);
/// The additional time for which Play shows the frame of a scene.
const REST: Duration = Duration::from_millis(2_600);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Scene {
    InSync,
    FirstStop,
    SecondStop,
    Crash,
    Election,
}

impl Scene {
    pub const ALL: [Scene; 5] = [
        Scene::InSync,
        Scene::FirstStop,
        Scene::SecondStop,
        Scene::Crash,
        Scene::Election,
    ];

    pub fn name(self, text: &Text) -> String {
        match self {
            Scene::InSync => say!(text, FrontSceneInSync),
            Scene::FirstStop => say!(text, FrontSceneStop, broker = 2_u32),
            Scene::SecondStop => say!(text, FrontSceneStop, broker = 3_u32),
            Scene::Crash => say!(text, FrontSceneCrash),
            Scene::Election => say!(text, FrontSceneElection),
        }
    }

    pub const fn frame(self) -> Frame {
        Frame(self as u32 * FRAMES_PER_SCENE)
    }
}

/// A position of Play: a scene, or a point on the way to the next one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Frame(u32);

impl Frame {
    pub const FIRST: Frame = Scene::InSync.frame();
    pub const LAST: Frame = Scene::Election.frame();

    /// The frame that Play shows next, and the time until then. `None` after the last scene.
    pub fn next(self, has_motion: bool) -> Option<(Frame, Duration)> {
        if self == Frame::LAST {
            return None;
        }

        let done = self.0 % FRAMES_PER_SCENE;
        let frames = if has_motion {
            1
        } else {
            FRAMES_PER_SCENE - done
        };
        let rest = if done == 0 { REST } else { Duration::ZERO };
        Some((Frame(self.0 + frames), rest + FRAME_TIME * frames))
    }
}

/// The scenes of one run of the puzzle's script.
#[derive(Clone, Debug)]
pub struct Stage {
    run: Arc<RunResult>,
    election: Election,
}

impl Stage {
    /// `None` if `run` has no election, which every run of the puzzle has.
    pub fn new(run: Arc<RunResult>) -> Option<Stage> {
        let election = run.index().elections().next()?;
        Some(Stage { run, election })
    }

    /// The simulated time that `frame` shows.
    pub fn time(&self, frame: Frame) -> Millis {
        let time_of_scene = |index: u32| match SCRIPT_STEPS.get(index as usize) {
            Some(next_step) => next_step.since(Millis(1)),
            None => self.election.at.plus(AFTER_ELECTION),
        };
        let index = frame.0 / FRAMES_PER_SCENE;
        let from = time_of_scene(index);
        let gap = time_of_scene(index + 1).since(from);

        let done = u64::from(frame.0 % FRAMES_PER_SCENE);
        from.plus(Millis(gap.0 * done / u64::from(FRAMES_PER_SCENE)))
    }

    /// The last scene whose stop, crash or election has happened in `frame`.
    pub fn scene(&self, frame: Frame) -> Scene {
        let [first_stop, second_stop, crash, _] = SCRIPT_STEPS;
        let starts = [first_stop, second_stop, crash, self.election.at];
        let now = self.time(frame);
        Scene::ALL[starts.partition_point(|start| *start <= now)]
    }

    /// The number of records that reach a log before the election. The rows have no others.
    pub fn columns(&self) -> u64 {
        self.written_by(self.election.at)
    }

    /// The producer's row, and then each broker's.
    pub fn rows(&self, text: &Text, frame: Frame) -> Vec<Row> {
        let now = self.time(frame);
        let context = RowContext {
            columns: self.columns(),
            ..RowContext::default()
        };
        let snapshot = self.run.record_snapshot(Instant::end_of(now), &context);

        let brokers = snapshot.brokers.iter().map(|it| Node::Broker(it.id));
        let nodes = [Node::Producer].into_iter().chain(brokers);
        nodes
            .filter_map(|node| Row::new(text, &self.run, &snapshot, node))
            .collect()
    }

    /// Says what has happened up to `frame`, and why. Its counts are those of the frame's rows.
    pub fn sentence(&self, text: &Text, frame: Frame) -> String {
        let now = self.time(frame);
        // A follower keeps the records that were written before its stop.
        let [on_second, on_third, on_leader] = [Scene::InSync, Scene::FirstStop, Scene::SecondStop]
            .map(|scene| self.written_by(self.time(scene.frame()).min(now)));
        let only_on_leader = on_leader - on_third;

        match self.scene(frame) {
            Scene::InSync => say!(text, FrontInSync, n = on_second),
            Scene::FirstStop if on_third == on_second => {
                text.sentences([say!(text, FrontFirstStop), self.rejection(text, now)])
            }
            Scene::FirstStop => {
                let n = on_third - on_second;
                say!(text, FrontMisses, n, rule = self.acks_rule(text))
            }
            Scene::SecondStop => {
                let writes = match only_on_leader {
                    0 => self.rejection(text, now),
                    1 => say!(text, FrontOnlyLeaderHasOne),
                    n => say!(text, FrontOnlyLeaderHas, n),
                };
                text.sentences([say!(text, FrontSecondStop), writes])
            }
            Scene::Crash => {
                let [.., restart] = SCRIPT_STEPS;
                let followers = if now < restart {
                    say!(text, FrontCrash)
                } else {
                    say!(text, FrontCrashAndRestart)
                };
                let copies = if only_on_leader > 0 {
                    say!(text, FrontNeitherHas, n = only_on_leader)
                } else if on_second < on_leader {
                    say!(text, FrontOneHas, n = on_leader)
                } else {
                    say!(text, FrontBothHave, n = on_leader)
                };
                text.sentences([followers, copies])
            }
            Scene::Election => self.explain_election(text, on_leader),
        }
    }

    fn explain_election(&self, text: &Text, written: u64) -> String {
        let broker = self.election.winner;
        let lost = self.run.answer().data.lost_records().len();
        let rule = self.acks_rule(text);

        match self.election.kind {
            ElectionKind::Unclean if lost > 0 => say!(text, FrontUncleanLoss, rule, broker),
            ElectionKind::Unclean => say!(text, FrontUnclean, broker, n = written),
            ElectionKind::FromElr if lost > 0 => say!(text, FrontElrLoss, broker, rule, n = lost),
            ElectionKind::FromElr => say!(text, FrontElr, broker, n = written),
            // The crashed leader was the last member of the ISR, so only it can win in these ways.
            ElectionKind::FromIsr | ElectionKind::LastKnownLeader | ElectionKind::Handover => {
                say!(text, FrontLeaderReturns, broker, n = written)
            }
        }
    }

    fn acks_rule(&self, text: &Text) -> String {
        match self.run.script.settings().acks {
            Acks::All => say!(text, FrontAcksAll),
            Acks::Leader => say!(text, FrontAcksLeader),
            Acks::None => say!(text, FrontAcksNone),
        }
    }

    fn rejection(&self, text: &Text, now: Millis) -> String {
        let status = self.run.index().at(now);
        let min = self.run.script.settings().min_insync_replicas;
        say!(text, FrontRejects, min, n = status.partition.isr.len())
    }

    /// The number of records that a leader has appended by `time`.
    fn written_by(&self, time: Millis) -> u64 {
        let records = self.run.verdict.records.iter();
        records.filter(|it| row::is_written(it, time)).count() as u64
    }
}
