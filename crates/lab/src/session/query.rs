//! Values derived from a session for display.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::scenario::{Scenario, parse};
use highwater_core::sim::Instant;

use highwater_core::sim::compare::Difference;

use super::library;
use super::state::{Origin, Session};
use highwater_diagram::charts::Charts;
use highwater_diagram::steps::Steps;
use highwater_diagram::timeline::Timeline;
use highwater_diagram::view::{Mode, Options, Source, Style, View};
use highwater_i18n::Text;
use highwater_i18n::arg::millis;
use highwater_i18n::describe::record_line;
use highwater_i18n::say;

/// The view of the timelines: the reader's choice, or else the one that suits the run.
pub fn style(session: &Session) -> Style {
    session
        .style
        .unwrap_or_else(|| Style::for_run(&session.result().run))
}

/// The timeline of run A, and of run B during a comparison. They end at an open question.
pub fn timelines(session: &Session) -> Vec<Timeline> {
    let runs = session.runs();
    runs.map(|result| {
        Timeline::new(
            &result.run,
            &result.verdict,
            &result.impact,
            session.until(),
        )
    })
    .collect()
}

/// Pairs the session's [`timelines`] with their runs and names.
pub fn sources<'a>(session: &'a Session, timelines: &'a [Timeline]) -> Vec<Source<'a>> {
    let sides = session.runs().zip(timelines).enumerate();
    sides
        .map(|(side, (result, timeline))| Source {
            run: &result.run,
            timeline,
            name: run_name(session, side),
        })
        .collect()
}

/// The letter of run A (0) or B (1) and the settings in which it differs. It is empty outside a comparison.
pub fn run_name(session: &Session, side: usize) -> String {
    let Some(compared) = session.compared() else {
        return String::new();
    };
    let changed = compared.changed(&session.scenario().settings);
    let settings: Vec<_> = changed
        .iter()
        .map(|(name, a, b)| format!("{name}={}", [a, b][side]))
        .collect();
    let separator = if settings.is_empty() { "" } else { ": " };
    format!("{}{separator}{}", ["A", "B"][side], settings.join(", "))
}

/// The session's time range and expanded pauses, for these panels.
pub fn options(session: &Session, panels: [bool; 3]) -> Options {
    Options {
        panels,
        range: session.shown(),
        unfolded: session.unfolded().clone(),
    }
}

/// The Steps view of the session.
pub fn steps(text: &Text, session: &Session, panels: [bool; 3]) -> Steps {
    Steps::new(
        &sources(session, &timelines(session)),
        &options(session, panels),
        text,
    )
}

/// The Charts view of the session.
pub fn charts(text: &Text, session: &Session, panels: [bool; 3]) -> Charts {
    Charts::new(
        &sources(session, &timelines(session)),
        &options(session, panels),
        text,
    )
}

/// Past so many records the columns may be so narrow that a lens follows the selection.
const LENS_FROM: usize = 20;

/// The record whose column is magnified. In short runs the selection does not affect the layout.
pub fn lens(session: &Session) -> Option<u64> {
    session
        .selected()
        .filter(|_| session.result().verdict.records.len() > LENS_FROM)
}

/// The layout options of the diagram.
pub fn view(session: &Session) -> View {
    View {
        width: session.width(),
        mode: match session.compared() {
            Some(_) => Mode::for_halves(session.width(), session.panel()),
            None => Mode::for_width(session.width(), session.panel()),
        },
        late: session.compared().map_or_else(Vec::new, |b| b.late()),
        unfolded: session.unfolded().clone(),
        selected: lens(session),
        ..View::default()
    }
}

/// [`view`] with the playhead and the selection.
pub fn view_now(session: &Session) -> View {
    View {
        playhead: Some(session.playhead()),
        selected: session.selected(),
        ..view(session)
    }
}

/// The library entry with the open scenario's title, start and steps. Its settings may differ.
pub fn library_entry(session: &Session) -> Option<&'static library::Entry> {
    let scenario = session.scenario();
    library::entries()
        .find(|entry| entry.has_title(&scenario.title))
        .filter(|entry| {
            same_steps(entry.text, scenario)
                || same_steps(&entry.script(&scenario.settings), scenario)
        })
}

/// Whether the open library scenario runs without some of its lines, because the cluster has too few brokers.
pub fn is_shortened(session: &Session) -> bool {
    library_entry(session).is_some_and(|entry| !same_steps(entry.text, session.scenario()))
}

fn same_steps(script: &str, scenario: &Scenario) -> bool {
    parse(script).is_ok_and(|other| other.steps == scenario.steps && other.start == scenario.start)
}

/// The script of the library entry or recording that the open scenario's title comes from.
pub(super) fn title_source(session: &Session) -> Option<&str> {
    let title = &session.scenario().title;
    match session.origin() {
        Origin::Recording(recording)
            if parse(&recording.text).is_ok_and(|recorded| recorded.title == *title) =>
        {
            Some(&recording.text)
        }
        _ => library::entries()
            .find(|entry| entry.has_title(title))
            .map(|entry| entry.text),
    }
}

/// The name of the open scenario. A built-in title no longer applies once the steps have been edited.
pub fn name(text: &Text, session: &Session) -> String {
    let scenario = session.scenario();
    if let Some(entry) = library_entry(session) {
        text.fill(entry.name, &[])
    } else if scenario.title.is_empty()
        || title_source(session).is_some_and(|script| !same_steps(script, scenario))
    {
        say!(text, Untitled)
    } else {
        scenario.title.clone()
    }
}

/// A file name derived from the scenario's name.
pub fn file_name(text: &Text, session: &Session, extension: &str) -> String {
    let name = name(text, session);
    let words: Vec<&str> = name
        .split(|c: char| !c.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect();
    let stem = if words.is_empty() {
        "scenario".to_owned()
    } else {
        words.join("-")
    };
    format!("{stem}.{extension}")
}

/// The label of the first difference.
pub fn mark_words(text: &Text, session: &Session, difference: &Difference) -> String {
    match view(session).mode {
        Mode::Wide => say!(text, FirstDifference),
        _ => format!("≠ {}", millis(difference.at())),
    }
}

/// The controller's leader at the start of a millisecond.
pub fn leader_at(session: &Session, at: Millis) -> Option<BrokerId> {
    let instant = Instant { at, position: 0 };
    let run = &session.result().run;
    let happened = run
        .events
        .partition_point(|event| super::moments::after(event) <= instant);
    let changed = run.events.get(..happened).unwrap_or_default().iter().rev();
    let last = changed.filter_map(|event| match &event.kind {
        EventKind::PartitionChanged { after, .. } => Some(after.leader),
        _ => None,
    });
    let at_start = || match &run.scenario.start {
        Some(start) => start.leader,
        None => run.scenario.settings.replicas.first().copied(),
    };
    last.take(1).next().unwrap_or_else(at_start)
}

/// The step that was carried out last at the playhead.
pub fn step_at(session: &Session) -> Option<usize> {
    let at = session.playhead().at;
    let count = session.result().times.partition_point(|time| *time <= at);
    count.checked_sub(1)
}

/// Records that a description names one by one; of more it says how many.
const NAMED: usize = 12;

/// A text alternative for the diagram, starting with the sentence `how`.
pub fn in_words(text: &Text, session: &Session, how: String) -> String {
    let result = session.result();
    let mut out = vec![how];
    let records = &result.verdict.records;
    out.extend(
        records
            .iter()
            .take(NAMED)
            .map(|record| say!(text, FullStop, sentence = record_line(text, record))),
    );
    let more = records.len().saturating_sub(NAMED);
    if more > 0 {
        out.push(say!(text, RecordsMore, n = more));
    }
    let last = &result.run.last().cluster().controller.partition;
    out.push(match last.leader {
        Some(leader) => say!(
            text,
            EndsWithLeader,
            leader = leader,
            epoch = last.leader_epoch,
            isr = &last.isr
        ),
        None => say!(text, EndsWithoutLeader, isr = &last.isr, elr = &last.elr),
    });
    text.sentences(out)
}
