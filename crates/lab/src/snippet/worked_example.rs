//! Share's first choices for a worked example: a script that starts from its author's own numbers,
//! or that makes each fetch by hand.

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::settings::FetchMode;
use highwater_core::scenario::time;
use highwater_core::sim::Instant;
use highwater_diagram::part::FigurePart;
use highwater_summary::answer::Data;
use highwater_summary::scenes::{FetchRows, Opening, Scene};

use crate::figure::names::unique_offsets;
use crate::figure::{AnswerLength, FigureSpec};
use crate::link::Content;
use crate::session::{RunResult, Session};
use crate::toggle::Toggle;

pub fn is_worked_example(session: &Session) -> bool {
    let scenario = session.scenario();
    (scenario.start.is_some() || is_manual(session))
        && !scenario.has_traffic()
        && matches!(session.link_view(None).content, Content::Script(_))
}

fn is_manual(session: &Session) -> bool {
    session.scenario().settings.fetch_mode == FetchMode::Manual
}

/// An author who makes each fetch by hand wants to show each.
pub fn default_fetch_rows(session: &Session) -> FetchRows {
    if is_manual(session) {
        FetchRows::Each
    } else {
        FetchRows::Merged
    }
}

/// Makes a figure of Story the figure of a textbook. It keeps its answer and its toggles only if
/// records are harmed or the rules of an election matter: `acks` changes almost any run.
pub fn apply(figure: &mut FigureSpec, session: &Session) {
    let mut replicas = session.scenario().start.iter().flat_map(|it| &it.replicas);
    let has_records = replicas.any(|replica| replica.batches().next().is_some());
    let is_harmed = session
        .runs()
        .any(|it| matches!(it.answer().data, Data::Lost { .. } | Data::LogsDiffer(_)));
    let mut toggles = figure.controls.iter();
    let is_about_elections = toggles.any(|it| matches!(it, Toggle::Unclean | Toggle::Elr));

    figure.parts = figure
        .parts
        .without([FigurePart::Lateness, FigurePart::Player]);
    let uses_offsets = has_records && unique_offsets(session).is_some();
    figure.parts.set(FigurePart::Names, !uses_offsets);
    // The script's pacing would read as Kafka's latency.
    figure.parts.set(FigurePart::Times, !is_manual(session));
    if !is_harmed && !is_about_elections {
        figure.controls.clear();
        figure.answer = AnswerLength::Off;
    }
}

/// The `end` of a worked example, or nothing. After its last step, nobody makes the fetches of a
/// manual script, so it would run on into timeouts.
pub fn default_end(session: &Session) -> String {
    if !is_manual(session) || !is_worked_example(session) {
        return String::new();
    }

    let end = session
        .runs()
        .map(end_of_effects)
        .fold(Millis(1), Millis::max);
    let mut scenes = session.runs().flat_map(|it| it.scenes.all());
    if scenes.any(|scene| scene.start.at > end) && end <= session.result().end().at {
        time::print(end)
    } else {
        String::new()
    }
}

/// When the last step's scene ends, with the expired sessions and the replication that follow it.
fn end_of_effects(result: &RunResult) -> Millis {
    let run = &result.run;
    let done = run
        .steps
        .iter()
        .filter_map(|step| step.done.or(step.began))
        .max();
    let last = result
        .scenes
        .index_at(Instant::end_of(done.unwrap_or_default()));

    let is_effect = |scene: &&Scene| match scene.opening {
        Opening::Timer(event) => result
            .index()
            .expired_session(&run.events[event.0 as usize])
            .is_some(),
        Opening::Replication => true,
        Opening::Start | Opening::Step(_) | Opening::Recovery(_) => false,
    };
    let scenes = result.scenes.all();
    let effects = scenes[last + 1..].iter().take_while(is_effect);
    effects.last().unwrap_or(&scenes[last]).end.at
}
