//! Checks the Story, Steps, Charts and Messages views of a run against the simulator's state and
//! the run's summary.
//!
//! The checks read what a user sees: each cell's line style and background, and its labels.
//! Charts is checked in its typed model instead.

pub mod charts;
mod lags;
pub mod live;
pub mod records;
mod roles;
mod rows;
mod story;

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::map::Set;
use highwater_core::scenario::Script;
use highwater_core::sim::{Impact, RecordVerdict, Run, Verdict};
use highwater_diagram::clock::Clock;
use highwater_diagram::messages::idle::MessageIndex;
use highwater_diagram::messages::{Diagram, Layout};
use highwater_diagram::part::Parts;
use highwater_diagram::story::{Story, StorySource};
use highwater_diagram::timeline::Timeline;
use highwater_diagram::view::Source;
use highwater_i18n::Text;
use highwater_summary::scenes::Scenes;
use highwater_summary::{Analysis, Summary};

pub use roles::check_broker_roles;
pub use rows::check_story_rows;
pub use story::check_story_completeness;

/// When the consumer's replica could first serve a record. A follower does so after the leader.
fn readable_at(impact: &Impact, record: &RecordVerdict) -> Option<Millis> {
    let served = impact.record(record.record)?.hidden.as_ref()?.end?;
    Some(served.max(record.visible?.at))
}

/// A run, with the derived data that its views are built from.
struct ViewInputs {
    run: Run,
    verdict: Verdict,
    impact: Impact,
    summary: Summary,
    timeline: Timeline,
}

impl ViewInputs {
    fn of(run: Run) -> ViewInputs {
        let Analysis {
            verdict,
            impact,
            summary,
        } = Analysis::of(&run);
        ViewInputs {
            timeline: Timeline::new(&run, &verdict, &impact, &summary, None),
            run,
            verdict,
            impact,
            summary,
        }
    }

    fn source(&self) -> Source<'_> {
        Source {
            run: &self.run,
            index: &self.summary.index,
            timeline: &self.timeline,
            name: String::new(),
        }
    }

    fn story(&self) -> Story {
        let ViewInputs {
            run,
            verdict,
            impact,
            summary,
            ..
        } = self;
        let script = Script::from(run.scenario.clone());
        let source = StorySource {
            source: self.source(),
            placement: script.placement(),
            scenes: &Scenes::new(&script, run, verdict, summary),
            verdict,
            impact,
        };
        Story::new(&[source], None, None, Parts::ALL, &Text::english())
    }

    fn messages(&self) -> Diagram {
        let clock = Clock::new(&[&self.run], &Set::new());
        let index = MessageIndex::new(&self.run);
        let layout = Layout::default();
        Diagram::new(&Text::english(), &self.source(), &index, &clock, layout)
    }
}
