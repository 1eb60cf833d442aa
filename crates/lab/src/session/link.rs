//! Converts between sessions and links, validating a link against the library, the settings and the
//! run.
//!
//! A variable named `read` is a parsed [`Link`]. Each step that applies a part of it adds its
//! errors to `read.mistakes`.

use std::sync::Arc;

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::map::Set;
use highwater_core::scenario::{Expected, Script, nearest};
use highwater_core::sim::Instant;

use super::editing::comments::without_comments;
use super::editing::{lines, rewrite};
use super::library;
use super::link_script::{required_overrides, resolve_script, split_off_settings};
use super::state::{Origin, Session};
use crate::link::{self, Content, Link, Playhead, Tab, View, published};
use highwater_diagram::clock::Segment;
use highwater_diagram::view::TimelineView;

pub use crate::link::{LONGEST, LinkError};

/// The result of opening a link.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Opened {
    /// The link as it was given.
    pub original: String,
    /// One error for each invalid parameter of the link.
    pub mistakes: Vec<LinkError>,
    /// Whether none of the link was applied, so that the previous run is still open.
    pub is_refused: bool,
    /// The id of the recording that the link names, if it still has to be fetched.
    wanted: Option<String>,
}

impl Session {
    /// Opens a link with an empty undo history, at the moment at which a figure would open.
    pub fn from_link(link: &str) -> Session {
        Session::of_link(link, false)
    }

    /// Opens a link as the lab does.
    pub fn for_lab(link: &str) -> Session {
        Session::of_link(link, true)
    }

    fn of_link(link: &str, opens_at_key_entry: bool) -> Session {
        let mut session = match link::read(link).view.content {
            // The default scenario stays open if the recording cannot be loaded.
            Content::Recording(_) => Session::default(),
            // The link replaces the script, so start with one that is quick to run.
            _ => Session::with_script(library::DEFAULT_ID, ""),
        };
        session.opens_at_key_entry = opens_at_key_entry;
        session.open_link(link);
        session.history = Default::default();
        session.script_id = 0;
        session
    }

    /// The most recently opened link and its errors. `None` once the user has dismissed them.
    pub fn opened(&self) -> Option<&Opened> {
        self.opened.as_deref()
    }

    /// The id of the recording that the opened link needs. The caller fetches it and applies
    /// `Command::LoadTrace`.
    pub fn wanted_recording(&self) -> Option<&str> {
        self.opened()?.wanted.as_deref()
    }

    /// Returns the URL query that reopens the current script and view. With no `language`, it opens
    /// in the reader's language.
    pub fn link(&self, language: Option<&str>) -> String {
        link::write(&self.link_view(language))
    }

    /// The parameters of [`Session::link`].
    pub fn link_view(&self, language: Option<&str>) -> View {
        let mut view = self.encode_script_for_link();
        // The lab opens a figure's link too, and must show the same moment.
        if self.playhead != self.default_playhead()
            || (!self.opens_at_key_entry && self.has_two_openings())
        {
            view.playhead = Some(self.link_playhead());
        }
        if self.selected != self.default_selection() {
            view.record = Some(self.selected);
        }
        self.encode_live_play(&mut view);

        // List only the expanded idle periods that still exist, because an edit may have removed
        // some.
        let open = self
            .clock
            .folds()
            .filter(|s| self.unfolded.contains(&s.from));
        view.open = open.map(|pause| pause.from.0).collect();
        view.idle = self.idle;

        // A link with a playhead or an expanded idle period opens in the Steps view by default, so
        // write `view=story`.
        let points_inside = view.playhead.is_some() || !view.open.is_empty();
        let story = (points_inside && self.shows_story()).then_some(TimelineView::Story);
        view.tab = self.tab.or(story.map(Tab::Timeline));

        view.language = language.map(str::to_owned);
        view.against = self
            .compared()
            .map(|b| b.shortest_overrides(&self.result.script));
        view
    }

    /// A copy whose text is the script of the run on screen, without comments. A picture, a snippet
    /// and the address bar pass on a script without showing it, so they take it from this copy.
    pub fn for_publishing(&self) -> Session {
        let mut session = self.clone();
        if !self.errors.is_empty() {
            session.text = without_comments(&self.result.script.to_string()).into();
            session.errors = Arc::default();
        } else if self.recording().is_none_or(|it| it.id.is_empty()) {
            // A built-in recording is passed on as its id.
            session.text = without_comments(&self.text).into();
        }
        session
    }

    /// Like [`Session::for_publishing`], and without the script's title if the figure's `heading`
    /// replaces it. A built-in scenario keeps its id.
    pub fn for_figure(&self, heading: &str) -> Session {
        let mut session = self.for_publishing();
        session.opens_at_key_entry = false;
        if !heading.trim().is_empty()
            && matches!(session.encode_script_for_link().content, Content::Script(_))
        {
            session.text = lines::without_title(&session.text).into();
        }
        session
    }

    pub(super) fn link_playhead(&self) -> Playhead {
        match self.playhead.position {
            // This position means "after every event of the millisecond", as at the end of a run.
            u32::MAX => Playhead::End,
            position => Playhead::At(self.playhead.at.0, position),
        }
    }

    /// Returns a copy of this session that takes its view, comparison, playhead and selection from
    /// `link`. The link's scenario and its settings for run A are ignored.
    pub fn with_link_view(&self, link: &str) -> Session {
        let mut session = self.clone();
        session.opened = None;
        session.opens_at_key_entry = false;
        session.apply_link_view(&mut link::read(link));
        session
    }

    /// Encodes the open script as a link's `content` and `settings`. To keep the link short, it
    /// prefers the id of a recording or built-in scenario, and includes the script's text only if
    /// no id reproduces it exactly.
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

        // Try the id with settings, then the script with its settings as parameters, then the whole
        // script. `resolve_script` gives the text that each candidate would open.
        let mut read = Link::default();
        if let Some(entry) = library {
            read.view.content = Content::Library(entry.id.to_owned());
            read.view.settings = required_overrides(entry, &self.result.script);
            if resolve_script(&mut read) == *self.text {
                return read.view;
            }
        }

        (read.view.content, read.view.settings) = split_off_settings(&self.text);
        if resolve_script(&mut read) != *self.text {
            read.view.content = Content::Script(self.text.to_string());
            read.view.settings = published::changed_defaults(&self.text);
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
            self.restore_wait();
            opened.mistakes = read.mistakes;
        }
        self.opened = Some(Arc::new(opened));
    }

    /// Records a link's errors without applying any of it.
    pub(super) fn refuse_link(&mut self, link: String) {
        let mut read = link::read(&link);
        // This adds the errors of an unknown scenario and of invalid settings.
        resolve_script(&mut read);

        self.opened = Some(Arc::new(Opened {
            original: link,
            mistakes: read.mistakes,
            is_refused: true,
            wanted: None,
        }));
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

    /// Stores the link's errors, and clears [`Session::wanted_recording`] so that the recording is
    /// not fetched again.
    fn finish_recording_link(&mut self, opened: &Opened, read: Link) {
        self.opened = Some(Arc::new(Opened {
            original: opened.original.clone(),
            mistakes: read.mistakes,
            ..Opened::default()
        }));
    }

    /// Records an error that the link names an unknown recording, and suggests the most similar id
    /// in `known`.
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
        let (script, invalid) = read.view.settings.apply_valid(&self.result.script);
        read.refuse_settings("", invalid);
        if script.scenario() != &*self.scenario {
            let text = rewrite::with_settings(&self.text, &script).into();
            self.load_script(script, text);
            self.focus_on_outcome();
        }
    }

    fn open_content(&mut self, read: &mut Link) {
        let text = resolve_script(read);
        let entry = match &read.view.content {
            Content::Library(id) => library::find(id),
            Content::Recording(_) | Content::Script(_) => None,
        };
        let origin = Origin::Library(entry.unwrap_or(library::default_entry()).id);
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

    /// Runs the script without its invalid lines, falling back to an empty script. The editor's
    /// text is unchanged.
    pub(super) fn run_valid_lines(&mut self) {
        let valid = lines::without_invalid(self.text.to_string());
        self.run_script(Script::parse(&valid).unwrap_or_default());
    }

    /// Starts the A/B comparison that the link specifies. Ends any comparison if the link specifies
    /// none.
    fn open_compared(&mut self, read: &mut Link) {
        let Some(mut settings) = read.view.against.take() else {
            if self.compared().is_some() {
                self.set_compared(None);
            }
            return;
        };

        let (_, invalid) = settings.apply_valid(&self.result.script);
        read.refuse_settings("b.", invalid);
        self.compare_with(&settings);
    }

    /// Applies the link's view, comparison, playhead, selection and live play.
    fn apply_link_view(&mut self, read: &mut Link) {
        self.idle = read.view.idle;
        self.tab = read.view.tab;
        if read.view.playhead.is_some() || !read.view.open.is_empty() {
            self.prefer_steps_view();
        }

        self.open_compared(read);
        self.apply_link_playhead(read);
        self.apply_link_selection(read);
        self.expand_idle_periods(read);
        self.apply_link_live_play(read);
    }

    fn apply_link_playhead(&mut self, read: &mut Link) {
        self.player.reset(read.view.playhead.is_some());
        let end = self.end();
        match read.view.playhead {
            None => self.playhead = self.default_playhead(),
            Some(Playhead::End) => self.playhead = end,
            Some(Playhead::At(at, _)) if Millis(at) > end.at => {
                let (min, max) = (Millis(0), end.at);
                read.refuse("at", &format!("{at}ms"), Expected::Time { min, max }, None);
                self.playhead = self.default_playhead();
            }
            Some(Playhead::At(at, position)) => {
                let at = Millis(at);
                self.playhead = Instant { at, position };
            }
        }
    }

    fn apply_link_selection(&mut self, read: &mut Link) {
        match read.view.record {
            None => {}
            Some(Some(record)) if !self.has_record(record) => {
                let max = self.result.verdict.records.len() as u64;
                let expected = Expected::Number { min: 1, max };
                read.refuse("record", &record.to_string(), expected, None);
            }
            Some(record) => self.selected = record,
        }
    }

    /// Switches from Story to Steps, which can show a single instant inside a scene. An explicitly
    /// chosen view is kept.
    pub fn prefer_steps_view(&mut self) {
        if self.tab.is_none() && self.shows_story() {
            self.tab = Some(Tab::Timeline(TimelineView::Steps));
        }
    }

    /// Unfolds the idle periods that the URL's `open` parameter names. Any time within a period
    /// selects it, so that a shared URL survives small shifts in the model's timing.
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

#[cfg(test)]
mod tests;
