//! Converts between sessions and links, validating a link against the library, the settings and the run.

use std::sync::Arc;

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::map::Set;
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::value::Scenario;
use highwater_core::scenario::{Expected, Script, names, nearest, parse};
use highwater_core::sim::Instant;

use super::state::{Origin, Session};
use super::{library, lines, query, rewrite};
use crate::link::{self, Content, Link, Playhead, Setting, View, frozen};
use highwater_diagram::clock::Segment;
use highwater_diagram::view::Style;

pub use super::origin::Opened;
pub use crate::link::{LONGEST, LinkError};

impl Session {
    /// Opens a link with an empty undo history.
    pub fn from_link(link: &str) -> Session {
        let mut session = match link::read(link).view.content {
            // The default scenario stays open if the recording cannot be loaded.
            Content::Recording(_) => Session::default(),
            _ => Session::with_script(library::DEFAULT_ID, ""),
        };
        session.open_link(link);
        session.history = Default::default();
        session
    }

    /// The most recently opened link and its errors. `None` once the user has dismissed them.
    pub fn opened(&self) -> Option<&Opened> {
        self.opened.as_deref()
    }

    /// The id of the recording that the opened link needs. The caller fetches it and applies `Command::LoadTrace`.
    pub fn wanted_recording(&self) -> Option<&str> {
        self.opened()?.wanted.as_deref()
    }

    /// Returns the URL query that reopens the current script and view. With no `language`, it opens in the reader's
    /// language.
    pub fn link(&self, language: Option<&str>) -> String {
        let mut view = self.encode_script_for_link();
        let (selected, playhead) = self.default_focus();
        if self.playhead != playhead {
            view.playhead = Some(match self.playhead.position {
                u32::MAX => Playhead::End,
                position => Playhead::At(self.playhead.at.0, position),
            });
        }
        if self.selected != selected {
            view.record = Some(self.selected);
        }
        // List only the expanded idle periods that still exist, because an edit may have removed some.
        let open = self
            .clock
            .folds()
            .filter(|s| self.unfolded.contains(&s.from));
        view.open = open.map(|pause| pause.from.0).collect();
        (view.messages, view.idle) = (self.messages, self.idle);
        // A link with a playhead or an expanded idle period opens in the Steps view by default, so write `view=story`.
        let style = query::style(self);
        let points_inside = view.playhead.is_some() || !view.open.is_empty();
        view.style = self
            .style
            .or((points_inside && style == Style::Story).then_some(style));
        view.language = language.map(str::to_owned);
        let a = &self.result.script;
        view.against = self.compared().map(|b| {
            let changed = b.changed_settings(a).into_iter();
            changed
                .map(|(name, _, value)| setting(name, &value))
                .collect()
        });
        link::write(&view)
    }

    /// Returns a copy of this session that takes its view, comparison, playhead and selection from `link`. The link's
    /// scenario and its settings for run A are ignored.
    pub fn with_link_view(&self, link: &str) -> Session {
        let mut session = self.clone();
        session.opened = None;
        session.apply_link_view(&mut link::read(link));
        session
    }

    /// Encodes the open script as a link's `content` and `settings`. To keep the link short, it prefers the id of a recording
    /// or built-in scenario, and includes the script's text only if no id reproduces it exactly.
    fn encode_script_for_link(&self) -> View {
        let library = match &self.origin {
            // A recording from the user's own file has no id to link to.
            Origin::Recording(recorded)
                if self.recording().is_some() && !recorded.id.is_empty() =>
            {
                return View {
                    content: Content::Recording(recorded.id.clone()),
                    ..View::default()
                };
            }
            Origin::Recording(_) => None,
            Origin::Library(id) => library::find(id),
        };
        let mut read = Link::default();
        if let Some(entry) = library {
            read.view.content = Content::Library(entry.id.to_owned());
            read.view.settings = required_overrides(entry.text, &self.scenario.settings);
            if resolve_script(&mut read) == *self.text {
                return read.view;
            }
        }
        (read.view.content, read.view.settings) = split_off_settings(&self.text);
        if resolve_script(&mut read) != *self.text {
            read.view.content = Content::Script(self.text.to_string());
            read.view.settings = changed_defaults(&self.text);
        }
        read.view
    }

    /// Applies the valid parts of a link and records its errors.
    pub(super) fn open_link(&mut self, link: &str) {
        let mut read = link::read(link);
        let mut opened = Opened {
            original: link.to_owned(),
            ..Opened::default()
        };
        if let Content::Recording(id) = &read.view.content {
            opened.wanted = Some(id.clone());
        } else {
            self.open_content(&mut read);
            self.apply_link_view(&mut read);
            opened.mistakes = read.mistakes;
        }
        self.opened = Some(Arc::new(opened));
    }

    /// Applies the rest of the link once its recording has loaded.
    pub(super) fn apply_pending_recording_link(&mut self, id: &str) {
        let Some(opened) = self.opened.take() else {
            return;
        };
        if opened.wanted.as_deref() == Some(id) {
            let mut read = link::read(&opened.original);
            self.apply_link_settings(&mut read);
            self.apply_link_view(&mut read);
            self.finish_recording_link(&opened, read);
        }
    }

    /// Stores the link's errors, and clears [`Session::wanted_recording`] so that the recording is not fetched again.
    fn finish_recording_link(&mut self, opened: &Opened, read: Link) {
        self.opened = Some(Arc::new(Opened {
            original: opened.original.clone(),
            mistakes: read.mistakes,
            wanted: None,
        }));
    }

    /// Records an error that the link names an unknown recording, and suggests the most similar id in `known`.
    pub fn reject_unknown_recording(&mut self, known: &[&str]) {
        let Some(opened) = self.opened.take() else {
            return;
        };
        let id = opened.wanted.as_deref().unwrap_or_default();
        let mut read = link::read(&opened.original);
        let instead = nearest(id, known.iter().copied()).map(str::to_owned);
        read.refuse("recording", id, Expected::Name, instead);
        self.finish_recording_link(&opened, read);
    }

    /// Applies the link's settings to the recording that the link opened.
    fn apply_link_settings(&mut self, read: &mut Link) {
        let mut scenario = Scenario::clone(&self.scenario);
        apply_settings(read, &mut scenario.settings, |_| {});
        if scenario != *self.scenario {
            let text = rewrite::with_settings(&self.text, &scenario.settings).into();
            self.load_script(scenario.into(), text);
            self.focus_on_outcome();
        }
    }

    fn open_content(&mut self, read: &mut Link) {
        let text = resolve_script(read);
        let entry = library_entry_of(&read.view.content).unwrap_or(library::default_entry());
        let origin = Origin::Library(entry.id);
        if *self.text != *text || self.origin != origin {
            self.open_text(text);
            self.origin = origin;
        }
        self.focus_on_outcome();
    }

    /// Opens a script. Invalid lines are left out of the run.
    pub(super) fn open_text(&mut self, text: String) {
        self.begin_edit();
        self.opened = None;
        self.open(text.as_str().into());
        if !self.errors.is_empty() {
            self.run_valid_lines();
            self.focus_on_outcome();
        }
    }

    /// Runs the script without its invalid lines, falling back to an empty script. The editor's text is unchanged.
    pub(super) fn run_valid_lines(&mut self) {
        let valid = lines::without_invalid(self.text.to_string());
        self.run_script(Script::parse(&valid).unwrap_or_default());
    }

    /// Starts the A/B comparison that the link specifies. Ends any comparison if the link specifies none.
    fn open_compared(&mut self, read: &mut Link) {
        let Some(settings) = read.view.against.take() else {
            if self.compared().is_some() {
                self.set_compared(None);
            }
            return;
        };
        let mut good = Vec::new();
        for Setting { name, value } in settings {
            match self.result.script.clone().set(&name, &value) {
                Ok(()) => good.push((name, value)),
                Err(error) => {
                    read.refuse(&format!("b.{name}"), &value, error.expected, error.instead);
                }
            }
        }
        self.compare_with(good, None);
    }

    /// Applies the link's view, comparison, playhead and selection.
    fn apply_link_view(&mut self, read: &mut Link) {
        (self.messages, self.idle) = (read.view.messages, read.view.idle);
        self.style = read.view.style;
        if read.view.playhead.is_some() || !read.view.open.is_empty() {
            self.prefer_steps_view();
        }
        self.open_compared(read);
        self.player.reset(read.view.playhead.is_some());
        let end = self.end();
        match read.view.playhead {
            None => self.playhead = self.default_focus().1,
            Some(Playhead::End) => self.playhead = end,
            Some(Playhead::At(at, _)) if Millis(at) > end.at => {
                let (min, max) = (Millis(0), end.at);
                read.refuse("at", &format!("{at}ms"), Expected::Time { min, max }, None);
                self.playhead = self.default_focus().1;
            }
            Some(Playhead::At(at, position)) => {
                let at = Millis(at);
                self.playhead = Instant { at, position };
            }
        }
        match read.view.record {
            None => {}
            Some(Some(record)) if !self.has_record(record) => {
                let max = self.result.verdict.records.len() as u64;
                let expected = Expected::Number { min: 1, max };
                read.refuse("record", &record.to_string(), expected, None);
            }
            Some(record) => self.selected = record,
        }
        self.expand_idle_periods(read);
    }

    /// Switches from Story to Steps, which can show a single instant inside a scene. An explicitly chosen view is kept.
    pub fn prefer_steps_view(&mut self) {
        if self.style.is_none() && query::style(self) == Style::Story {
            self.style = Some(Style::Steps);
        }
    }

    /// Unfolds the idle periods that the URL's `open` parameter names. Any time within a period selects it, so that a
    /// shared URL survives small shifts in the model's timing.
    fn expand_idle_periods(&mut self, read: &mut Link) {
        let mut open = Set::new();
        for at in core::mem::take(&mut read.view.open) {
            let contains = |pause: &&Segment| pause.from.0 <= at && at < pause.to.0;
            if let Some(pause) = self.clock.folds().find(contains) {
                open.insert(pause.from);
                continue;
            }
            let min = self.clock.folds().next().map_or(Millis(0), |s| s.from);
            let max = self.clock.folds().last().map_or(Millis(0), |s| s.to);
            read.refuse("open", &at.to_string(), Expected::Time { min, max }, None);
        }
        if self.unfolded != open {
            self.unfolded = open;
            self.rebuild_clock();
        }
    }
}

fn library_entry_of(content: &Content) -> Option<&'static library::LibraryEntry> {
    match content {
        Content::Library(id) => library::find(id),
        Content::Recording(_) | Content::Script(_) => None,
    }
}

/// Applies a link's settings in dependency order, and calls `done` for each valid one.
fn apply_settings(read: &mut Link, settings: &mut Settings, mut done: impl FnMut(&Setting)) {
    let wanted = core::mem::take(&mut read.view.settings);
    for known in names::ALL {
        let Some(one) = wanted.iter().find(|one| one.name == known.name) else {
            continue;
        };
        match names::set(settings, &one.name, &one.value) {
            Ok(()) => done(one),
            Err(error) => read.refuse(&one.name, &one.value, error.expected, error.instead),
        }
    }
    read.view.settings = wanted;
}

/// Returns the link's `voters` value if it is valid for a cluster with these settings, or else adds an error to `read`.
fn validate_voters(read: &mut Link, settings: &Settings) -> Option<String> {
    let mut wanted = read.view.settings.iter();
    let value = wanted.find(|one| one.name == names::VOTERS)?.value.clone();
    let mut cluster = Script::from(Scenario {
        settings: settings.clone(),
        ..Scenario::default()
    });
    match cluster.set(names::VOTERS, &value) {
        Ok(()) => Some(value),
        Err(error) => {
            read.refuse(names::VOTERS, &value, error.expected, error.instead);
            None
        }
    }
}

/// Returns the script that a link opens, with the link's settings applied. An unknown scenario is reported and replaced
/// by the default.
fn resolve_script(read: &mut Link) -> String {
    let is_script = matches!(read.view.content, Content::Script(_));
    let mut text = match read.view.content.clone() {
        Content::Script(text) => text,
        Content::Library(id) | Content::Recording(id) => match library::find(&id) {
            Some(entry) => entry.text.to_owned(),
            None => {
                let ids: Vec<&str> = library::entries().map(|entry| entry.id).collect();
                let instead = nearest(&id, ids.iter().copied()).map(str::to_owned);
                read.refuse("scenario", &id, Expected::Words(ids), instead);
                library::default_entry().text.to_owned()
            }
        },
    };
    let mut scenario = parse(&text).unwrap_or_default();
    for (name, frozen_value, _) in frozen::changed_in(&Settings::default()) {
        if !lines::has_setting(&text, name) {
            // Ignoring the error is safe: a test checks every value in `frozen::DEFAULTS`.
            let _ = names::set(&mut scenario.settings, name, frozen_value);
            text = lines::with_setting(&text, name, frozen_value);
        }
    }
    apply_settings(read, &mut scenario.settings, |set| {
        text = lines::with_setting(&text, &set.name, &set.value);
    });
    if let Some(voters) = validate_voters(read, &scenario.settings) {
        return lines::with_setting(&text, names::VOTERS, &voters);
    }
    if is_script || read.view.settings.is_empty() {
        return text;
    }
    let entry = library_entry_of(&read.view.content).unwrap_or(library::default_entry());
    entry.script(&scenario.settings)
}

/// Returns the settings that `text` leaves unset and whose default has changed since link format 1. A link must include
/// them, or it would open with the old defaults.
fn changed_defaults(text: &str) -> Vec<Setting> {
    frozen::changed_in(&Settings::default())
        .filter(|(name, ..)| !lines::has_setting(text, name))
        .map(|(name, _, now)| setting(name, &now))
        .collect()
}

fn setting(name: &str, value: &str) -> Setting {
    Setting {
        name: name.to_owned(),
        value: value.to_owned(),
    }
}

/// Returns the settings that a link must include so that the script `text` runs with the settings `wanted`.
fn required_overrides(text: &str, wanted: &Settings) -> Vec<Setting> {
    let mut settings = changed_defaults(text);
    let mut from = parse(text).unwrap_or_default().settings;
    for known in names::ALL {
        let value = known.get(wanted);
        // `replication.factor=N` implies replicas 1 to N. Any other list is written as `replicas`.
        let consecutive = wanted
            .replicas
            .iter()
            .zip(1..)
            .all(|(broker, n)| broker.0 == n);
        if known.get(&from) == value || (known.name == "replication.factor" && !consecutive) {
            continue;
        }
        if names::set(&mut from, known.name, &value).is_ok() {
            settings.retain(|one| one.name != known.name);
            settings.push(setting(known.name, &value));
        }
    }
    settings
}

/// Returns the script without its `set` lines, and the settings that those lines assigned.
fn split_off_settings(text: &str) -> (Content, Vec<Setting>) {
    let mut rest = String::with_capacity(text.len());
    let mut settings = changed_defaults(text);
    for line in text.split_inclusive('\n') {
        let pair = line.strip_prefix("set ").map(str::trim_end);
        match pair.and_then(|pair| pair.split_once('=')) {
            Some((name, value)) => settings.push(setting(name, value)),
            None => rest.push_str(line),
        }
    }
    (Content::Script(rest), settings)
}

#[cfg(test)]
mod tests;
