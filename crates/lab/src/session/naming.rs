//! Recognizes built-in scenarios, and names the open scenario and its files.

use std::cell::RefCell;

use highwater_core::kafka::release::Release;
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{Scenario, parse};
use highwater_diagram::side::Side;
use highwater_i18n::{Text, say};

use super::library;
use super::state::{Origin, Session};

/// Finds the built-in scenario with the same title, initial state and steps as the open one. Its
/// settings may differ.
pub fn library_entry(session: &Session) -> Option<&'static library::LibraryEntry> {
    let scenario = session.scenario();
    let entry = library::entries().find(|entry| entry.has_title(&scenario.title))?;
    // With fewer brokers, `entry.script` drops the steps that name a missing one.
    let is_same = has_original_steps(entry, scenario)
        || has_same_steps(&entry.script(&session.result().script), scenario);
    is_same.then_some(entry)
}

/// Finds the built-in scenario that is open, if nothing but its settings was changed.
pub(super) fn unedited_library_entry(session: &Session) -> Option<&'static library::LibraryEntry> {
    library_entry(session)
        .filter(|entry| entry.script(&session.result().script) == **session.text())
}

/// Whether a scenario has the initial state and the steps of the built-in `entry`.
fn has_original_steps(entry: &'static library::LibraryEntry, scenario: &Scenario) -> bool {
    // Cache the parsed entry, because this function runs whenever a setting changes.
    thread_local! {
        static LAST_PARSED_ENTRY: RefCell<(&'static str, Scenario)> = RefCell::default();
    }
    LAST_PARSED_ENTRY.with_borrow_mut(|(id, own)| {
        if *id != entry.id {
            *id = entry.id;
            *own = parse(entry.text).unwrap_or_default();
        }
        own.steps == scenario.steps && own.start == scenario.start
    })
}

/// Whether lines were removed from the open built-in scenario because they mention brokers that the
/// cluster lacks.
pub fn is_shortened(session: &Session) -> bool {
    library_entry(session).is_some_and(|entry| !has_original_steps(entry, session.scenario()))
}

fn has_same_steps(script: &str, scenario: &Scenario) -> bool {
    parse(script).is_ok_and(|other| other.steps == scenario.steps && other.start == scenario.start)
}

/// Returns the original script of the recording or built-in scenario that has the same title as the
/// open scenario.
pub(super) fn script_with_same_title(session: &Session) -> Option<&str> {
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

/// The display name of the open scenario. A built-in scenario or recording counts as untitled once
/// its steps are edited.
pub fn name(text: &Text, session: &Session) -> String {
    let scenario = session.scenario();
    if let Some(entry) = library_entry(session) {
        text.fill(entry.name, &[])
    } else if scenario.public_title().is_empty()
        || script_with_same_title(session).is_some_and(|script| !has_same_steps(script, scenario))
    {
        if scenario.has_traffic() {
            say!(text, UntitledRunning)
        } else {
            say!(text, Untitled)
        }
    } else {
        scenario.public_title().to_owned()
    }
}

/// The name of the file for [`Session::script_of_run`]. In a comparison, it ends in the run's
/// letter.
pub fn file_name(text: &Text, session: &Session, side: Side) -> String {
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
    match session.compared() {
        Some(_) => format!("{stem}-{}.hw", side.letter()),
        None => format!("{stem}.hw"),
    }
}

/// Returns the name of a Kafka release, such as "Kafka 0.10", or `None` if it is the default.
pub fn non_default_release_name(release: Release) -> Option<String> {
    (release != Settings::default().release).then(|| format!("Kafka {release}"))
}
