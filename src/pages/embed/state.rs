//! The state of a widget, which outlives a change of language.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::release::Release;
use highwater_diagram::style::Theme;
use highwater_i18n::{Locale, Text};
use highwater_lab::link::message::HostRequest;
use highwater_lab::link::widget::{self, Height};
use highwater_lab::question::Response;
use highwater_lab::session::outcomes::Outcomes;
use highwater_lab::session::widget::{Prompt, WidgetOptions, missing_run_messages};
use highwater_lab::session::{Command, Session, run_names};
use leptos::prelude::*;
use leptos::task::spawn_local;

use crate::browser::{assets, host, root};
use crate::i18n::{Language, use_language};
use crate::recordings::{self, RecordingLoadError};
use crate::store::Lab;

/// The name that `embed.js` gives a frame whose `theme` parameter is the page's theme, and not the
/// author's choice.
const AUTO_THEME_FRAME_NAME: &str = "highwater-auto-theme";

/// A session with its author's options.
#[derive(Clone, Copy)]
pub struct Widget {
    pub(super) lab: Lab,
    pub(super) options: StoredValue<WidgetOptions>,
    pub(super) load_error: StoredValue<Option<RecordingLoadError>>,
    pub(super) prompt: RwSignal<Option<Prompt>>,
    pub(super) response: RwSignal<Option<Response>>,
    /// Whether the reader has chosen "Show all".
    pub(super) expanded: RwSignal<bool>,
    /// The runs that the widget shows as a table of outcomes. `None` if the widget is not a table.
    pub(super) outcomes: StoredValue<Option<Outcomes>>,
    /// The index of the run that is expanded in the table of outcomes, if any.
    pub(super) open_run_index: RwSignal<Option<usize>>,
    /// The run that a table's link opens in the lab while no run is expanded.
    table_session: StoredValue<Option<Session>>,
    /// The session as its author published it.
    pub(super) original: StoredValue<Session>,
}

impl Widget {
    /// The names that the page's query gives the brokers.
    pub fn broker_names() -> Vec<(BrokerId, String)> {
        widget::read(&root::query()).figure.broker_names
    }

    /// Reads the page's query and fetches the recording that it names, if any.
    pub async fn load() -> Widget {
        let (session, mut options) = Session::of_widget(&location().search().unwrap_or_default());
        let needs_recording = session.wanted_recording().is_some();
        let lab = Lab::new(session);
        let load_error = recordings::open_requested_recording(lab).await.err();
        if needs_recording && load_error.is_none() {
            lab.update(|session| session.apply_widget_options(&mut options));
        }

        let outcomes = lab.peek(|session| Outcomes::new(session, &mut options));
        let table_session = outcomes
            .as_ref()
            .map(|outcomes| lab.peek(|base| outcomes.linked_session(base).clone()));
        if let Some(outcomes) = &outcomes {
            lab.update(|session| session.clone_from(&outcomes.runs[0]));
        }

        Widget {
            lab,
            outcomes: StoredValue::new(outcomes),
            open_run_index: RwSignal::new(None),
            table_session: StoredValue::new(table_session),
            original: StoredValue::new(lab.peek(Session::clone)),
            options: StoredValue::new(options),
            load_error: StoredValue::new(load_error),
            prompt: RwSignal::new(lab.peek(|session| session.question().cloned())),
            response: RwSignal::new(None),
            expanded: RwSignal::new(false),
        }
    }

    /// Applies the theme, height, lab and autoplay options, and starts reacting to host messages
    /// and to the reader's answer.
    pub(super) fn connect(self) {
        let lab = self.lab;
        let language = use_language();
        let options = self.options.read_value();
        set_theme(options.figure.theme.name());
        root::set_attribute("data-fits", (options.height == Height::Auto).then_some(""));

        // Outside a frame, a crafted URL could make this site's own page link to any other site.
        if let Some(url) = &options.lab
            && host::is_framed()
        {
            assets::set_lab_url(url);
        }

        host::on_requests(move |requests| self.apply_host_requests(requests, language));
        if options.autoplay && !root::prefers_reduced_motion() {
            lab.play_from_start();
        }
        self.play_outcome_on_answer();
    }

    /// The errors that leave the widget without its author's run, if any.
    pub(super) fn missing_run_messages(self, text: &Text) -> Vec<String> {
        let table = self.outcomes.read_value();
        let session = self.original.read_value();
        missing_run_messages(text, &session, &self.options.read_value(), table.as_ref())
    }

    /// Whether the session holds the author's run, and not another in its place.
    pub(super) fn has_run(self, text: &Text) -> bool {
        self.load_error.read_value().is_none() && self.missing_run_messages(text).is_empty()
    }

    /// Whether the figure's settings differ from those that its author published. A table's never
    /// change. Reactive.
    pub(super) fn is_changed(self) -> bool {
        let is_original =
            |session: &Session| session.has_same_settings(&self.original.read_value());
        self.outcomes.read_value().is_none() && !self.lab.with_content(is_original)
    }

    /// The Kafka release of the figure, unless its runs differ in it. Reactive.
    pub(super) fn shared_release(self) -> Option<Release> {
        match &*self.outcomes.read_value() {
            Some(table) => run_names::shared_release(table.results()),
            None => self
                .lab
                .with_content(|it| run_names::shared_release(it.runs())),
        }
    }

    /// The height in px before "Show all", for the `[wide, narrow]` layouts. With no height option,
    /// it is at least the iframe's.
    pub(super) fn collapsed_heights(self) -> [u32; 2] {
        let options = self.options.read_value();
        let frame = if options.height == Height::Unspecified {
            host::frame_height()
        } else {
            None
        };
        let fill = |height: u32| height.max(frame.unwrap_or(0));
        options.collapsed_heights().map(fill)
    }

    /// The query and fragment that open the figure in the lab, as `session` shows it. An expanded
    /// run of a table opens alone.
    pub(super) fn lab_link(self, session: &Session, language: &str) -> String {
        if self.open_run_index.get().is_some() {
            return session.link(Some(language));
        }

        let options = self.options.read_value();
        let table = self.table_session.read_value();
        let mut figure = options.figure.clone();
        if window()
            .name()
            .is_ok_and(|name| name == AUTO_THEME_FRAME_NAME)
        {
            figure.theme = Theme::Auto;
        }

        let session = table.as_ref().unwrap_or(session);
        session.figure_link(&figure, options.height, language)
    }

    /// Expands or collapses the table's run at `index`. Expanding it replaces the widget's session
    /// with that run.
    pub(super) fn toggle_open_run(self, index: usize) {
        let opens = self.open_run_index.get_untracked() != Some(index);
        if opens && let Some(outcomes) = &*self.outcomes.read_value() {
            self.lab
                .update(|session| session.clone_from(&outcomes.runs[index]));
        }
        self.open_run_index.set(opens.then_some(index));
    }

    fn play_outcome_on_answer(self) {
        let lab = self.lab;
        let session_before_answer = StoredValue::new(None);
        Effect::new(move || {
            let answered = self.response.read().is_some();
            lab.update(|session| match session.until() {
                // `until` is set while the run is held at the question, so this is a new answer.
                from @ Some(_) if answered => {
                    session_before_answer.set_value(Some(session.clone()));
                    session.reveal_outcome();
                    session.apply(Command::Play { from, to: None });
                }
                // The reader cleared the answer to try again, so restore the session to its state
                // before the answer.
                None if !answered => {
                    if let Some(before) = session_before_answer.write_value().take() {
                        *session = before;
                    }
                }
                _ => {}
            });
        });

        // Remove an answered question when the run changes, because its feedback describes the old
        // run.
        Effect::new(move || {
            lab.track_content();
            if self.response.read_untracked().is_some() {
                self.prompt.set(None);
            }
        });
    }

    fn apply_host_requests(self, requests: Vec<HostRequest>, language: Language) {
        if !self
            .lab
            .peek(|session| session.can_apply_host_requests(&requests))
        {
            return;
        }

        for request in requests {
            match request {
                HostRequest::Theme(theme) => set_theme(theme),
                HostRequest::Language(tag) => {
                    spawn_local(language.switch(Locale::of_tag(&tag).unwrap_or_default()))
                }
                other => self.lab.update(|session| session.apply_host_request(other)),
            }
        }
    }
}

fn set_theme(theme: &str) {
    root::set_attribute("data-theme", (theme != "auto").then_some(theme));
}
