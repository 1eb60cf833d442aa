//! The sentence above the lab's stage: a scene's title and its most serious consequence for records
//! or clients, without offsets or epochs.

mod records;
mod services;

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::scenario::value::StepOutcome;
use highwater_core::sim::{Instant, Run};
use highwater_i18n::{Text, say};
use highwater_summary::scenes::{Opening, Scene};
use highwater_summary::trial::AnalyzedRun;
use highwater_summary::{BrokerExit, Election};

use super::describe_consequences;
use crate::side::Side;

/// The words for one run's scene, without full stops.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SceneSentence {
    pub title: String,
    /// Empty if the scene has no effect, or has yet to show one.
    pub consequence: String,
}

impl SceneSentence {
    pub fn describe(&self, text: &Text) -> String {
        with_full_stops(text, &[&self.title, &self.consequence])
    }

    /// Describes runs A and B. A title that they share is said once.
    pub fn describe_both(text: &Text, [a, b]: &[Option<SceneSentence>; 2]) -> String {
        let mut parts = Vec::new();
        let mut shares_title = false;
        match (a, b) {
            (Some(a), Some(b)) if a == b => return a.describe(text),
            (Some(a), Some(b)) if a.title == b.title => {
                parts.push(with_full_stops(text, &[&a.title]));
                shares_title = true;
            }
            _ => {}
        }

        for (side, sentence) in [(Side::A, a), (Side::B, b)] {
            let words = match sentence {
                Some(sentence) if shares_title => with_full_stops(text, &[&sentence.consequence]),
                Some(sentence) => sentence.describe(text),
                None => continue,
            };
            if !words.is_empty() {
                parts.push(say!(text, InRun, run = side.letter(), text = words));
            }
        }
        text.sentences(parts)
    }
}

/// Joins the `parts` that are not empty, each as a sentence.
pub fn with_full_stops(text: &Text, parts: &[&str]) -> String {
    let mut sentences = Vec::new();
    for &sentence in parts.iter().filter(|part| !part.is_empty()) {
        sentences.push(say!(text, FullStop, sentence));
    }
    text.sentences(sentences)
}

/// Describes the most serious consequence of `scene` for records or clients. A scene without one
/// has its [other effects](describe_consequences), with their numbers. Losses after `limit` are left
/// out.
pub fn describe_main_consequence(
    text: &Text,
    run: &Run,
    analysis: AnalyzedRun<'_>,
    scene: &Scene,
    limit: Instant,
) -> String {
    let facts = SceneFacts {
        text,
        run,
        analysis,
        scene,
        events: &run.events[scene.events.start as usize..scene.events.end as usize],
        limit,
    };
    match facts.main_consequence() {
        Some(words) => say!(text, TimelineStep, step = words),
        None => describe_consequences(text, run, &analysis.summary.index, scene),
    }
}

/// A scene, as far as it has got, and the run that it belongs to.
struct SceneFacts<'a> {
    text: &'a Text,
    run: &'a Run,
    analysis: AnalyzedRun<'a>,
    scene: &'a Scene,
    events: &'a [Event],
    limit: Instant,
}

impl SceneFacts<'_> {
    fn main_consequence(&self) -> Option<String> {
        if let Some(loss) = self.describe_loss() {
            return Some(loss);
        }

        let (change, unchanged) = match self.describe_services() {
            Some(service) if service.is_news => (Some(service.words), None),
            service => (None, service.map(|it| it.words)),
        };
        let words = self
            .describe_duplicates()
            .or_else(|| self.describe_consumer_reset())
            .or(change)
            .or_else(|| self.describe_failed_sends())
            .or_else(|| self.describe_dropped_records())
            .or(unchanged.filter(|_| !self.has_setback()))
            .or_else(|| self.describe_released_records())?;
        Some(self.after_election(words))
    }

    /// Puts the scene's election before `words`, so that no leader changes unannounced.
    fn after_election(&self, words: String) -> String {
        match self.untitled_winner() {
            Some(broker) => say!(self.text, StageAfterElection, broker, text = words),
            None => words,
        }
    }

    /// The election of the leader that the scene ends with.
    fn election(&self) -> Option<Election> {
        let index = &self.analysis.summary.index;
        let mut changes = index.partition_changes_in(self.events).iter();
        changes.rfind(|change| change.changes_leader())?.election
    }

    /// The winner of the scene's election, unless the title names it.
    fn untitled_winner(&self) -> Option<BrokerId> {
        let election = self.election()?;
        let event = &self.run.events[election.event.0 as usize];
        let is_title = self.scene.opening == Opening::Timer(election.event)
            && self.analysis.summary.index.expired_session(event).is_none();
        (!is_title).then_some(election.winner)
    }

    /// Whether a step or a restart fails, which says more than an outage that goes on.
    fn has_setback(&self) -> bool {
        let is_impossible = |step: &u32| {
            let outcome = &self.run.steps[*step as usize].outcome;
            matches!(outcome, StepOutcome::Impossible(_))
        };
        let fails_to_start = |event: &Event| {
            matches!(event.kind, EventKind::RegistrationRefused { .. })
                || BrokerExit::of(event).is_some()
        };
        self.scene.steps.iter().any(is_impossible) || self.events.iter().any(fails_to_start)
    }

    /// The time of the first event after the scene. The scene accounts for all the time before it.
    fn until(&self) -> Millis {
        let next = self.run.events.get(self.scene.events.end as usize);
        let end = self.limit.at.min(self.run.end).plus(Millis(1));
        next.map_or(end, |event| event.at.min(end))
    }

    fn covers(&self, at: Millis) -> bool {
        self.scene.start.at <= at && at < self.until()
    }
}
