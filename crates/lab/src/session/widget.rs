//! Applies a widget's options and its host page's requests to a session.

mod missing_run;

use std::sync::Arc;

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::scenario::{Action, Expected, nearest, time};
use highwater_core::sim::Instant;
use highwater_diagram::messages::Retries;
use highwater_diagram::part::{FigurePart, PartView};
use highwater_diagram::style::Theme;
use highwater_diagram::view::TimelineView;
use highwater_i18n::Text;
use highwater_summary::answer::Data;
use highwater_summary::scenes::FetchRows;

use super::command::Command;
use super::state::Session;
use super::views;
use crate::figure::{FigureSpec, fragment};
use crate::link::message::HostRequest;
use crate::link::widget::Height;
use crate::link::{self, LinkError, Playhead, Tab, widget};
use crate::question;
use highwater_diagram::svg::Tenths;

pub use super::playback::player::Window;
pub use crate::link::widget::WidgetOptions;
pub use missing_run::missing_run_messages;

/// A question that the reader answers before seeing the outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prompt {
    /// The outcome that the reader has to predict.
    pub asks: widget::PredictionKind,
    /// The author's own wording, or empty for the default.
    custom: String,
}

impl Prompt {
    /// Returns the question's text: the embedding author's own, or else the default.
    pub fn wording(&self, text: &Text) -> String {
        match self.custom.as_str() {
            "" => question::default_prompt(self.asks, text),
            custom => custom.to_owned(),
        }
    }
}

impl Session {
    /// Creates an embedded widget's session and options from the URL query of `embed.html`.
    pub fn of_widget(query: &str) -> (Session, WidgetOptions) {
        let mut options = widget::read(query);
        let mut session = Session::from_link(&options.link);
        if session.wanted_recording().is_none() {
            session.apply_widget_options(&mut options);
        }
        (session, options)
    }

    /// Applies the widget options that depend on the run. If the widget shows a recording, call
    /// this after it loads.
    pub fn apply_widget_options(&mut self, options: &mut WidgetOptions) {
        self.leave_live_play();
        self.set_fetch_rows(options.figure.fetch_rows);
        if options.figure.has_buttons() && !self.scenario.has_traffic() {
            let found = std::mem::take(&mut options.figure.buttons).attribute();
            let mistake = LinkError::new("buttons", 0, &found, widget::TRAFFIC_STEP);
            options.mistakes.push(mistake);
        }

        if options.figure.has_buttons() {
            self.cue_running_cluster();
        } else {
            self.cue_replay(options);
        }

        self.check_broker_names(options);

        self.history = Default::default();
        if let Some(opened) = self.opened.take() {
            options
                .mistakes
                .extend(opened.mistakes.iter().map(suggest_attribute));
        }
    }

    /// Regroups the `fetch` steps in the scenes of runs A and B, and of every later run.
    pub fn set_fetch_rows(&mut self, fetch_rows: FetchRows) {
        self.cache.fetch_rows = fetch_rows;
        self.result = self.result.clone().with_fetch_rows(fetch_rows);
        if let Some(b) = self.compared.as_mut().map(Arc::make_mut) {
            b.result = b.result.clone().with_fetch_rows(fetch_rows);
        }
    }

    /// Refuses a name for a broker that no run has. The rows of a table may add brokers.
    fn check_broker_names(&self, options: &mut WidgetOptions) {
        if !options.figure.rows.is_empty() {
            return;
        }
        let brokers = self.all_brokers();
        let unknown = options
            .figure
            .broker_names
            .extract_if(.., |(id, _)| !brokers.contains(id));
        options.mistakes.extend(unknown.map(|(id, _)| {
            let expected = Expected::BrokerOf(brokers.clone());
            LinkError::new("broker-names", 0, &id.to_string(), expected)
        }));
    }

    /// The brokers that ever hold a replica in run A or run B, by id.
    pub fn all_brokers(&self) -> Vec<BrokerId> {
        let all = self.runs().flat_map(|it| it.run.scenario.all_replicas());
        all.collect::<BrokerSet>().iter().collect()
    }

    /// Prepares a script with traffic for a reader who will break it: live play waits a few
    /// seconds in, in Charts, and the traffic extends itself.
    pub fn cue_running_cluster(&mut self) {
        self.tab = Some(Tab::Timeline(TimelineView::Charts));
        self.extends_traffic = true;
        self.cue_live_play();

        let opening = self.running_cluster_opening();
        if opening > Millis(0) {
            self.seek(self.instant_after_events_at(opening));
        }
    }

    /// A time at which a few records have been sent, unless the script has a fault before that.
    fn running_cluster_opening(&self) -> Millis {
        const SENDING: Millis = Millis(2_000);
        /// Lets the latest record arrive everywhere.
        const SETTLING: Millis = Millis(400);
        const BEFORE_STEP: Millis = Millis(100);

        let steps = self.scenario.steps.iter().zip(&self.result.times);
        let limits = steps.filter_map(|(step, at)| match step.action {
            Action::Traffic(traffic) => {
                Some(at.plus(SENDING.max(traffic.interval())).plus(SETTLING))
            }
            Action::Produce(_) | Action::Wait(_) | Action::Check => None,
            _ => Some(at.since(BEFORE_STEP)),
        });
        limits.fold(self.live_end().since(BEFORE_STEP), Millis::min)
    }

    /// An instant at which the traffic has made a few sends, but before any other step has acted.
    pub(crate) fn instant_before_faults(&self) -> Instant {
        const SENDS: u64 = 4;
        let steps = self.scenario.steps.iter().zip(&self.result.times);
        let limits = steps.filter_map(|(step, at)| match step.action {
            Action::Traffic(traffic) => Some(at.plus(Millis(traffic.interval().0 * (SENDS + 1)))),
            Action::Produce(_) => None,
            _ => Some(*at),
        });
        Instant {
            at: limits.min().unwrap_or_default(),
            position: 0,
        }
    }

    /// Sets the playhead, the time range and the question of a widget that replays its author's run.
    fn cue_replay(&mut self, options: &mut WidgetOptions) {
        let has_playhead = link::read(&options.link).view.playhead.is_some();
        self.agree_on_messages(&mut options.figure);
        if options.start.is_some() || options.end.is_some() {
            self.prefer_steps_view();
            if !has_playhead {
                self.playhead = self.default_playhead();
            }
        }
        if !has_playhead && let Some(instant) = self.opening_instant(&options.figure) {
            self.playhead = instant;
        }
        self.apply_time_range(options);

        if let Some((asks, custom)) = options.figure.question.clone() {
            if !has_playhead {
                self.playhead = question::default_pause(&self.result);
            }
            // Clear the selection. A lost record is selected by default, which would reveal the
            // answer.
            self.selected = None;
            self.until = Some(self.playhead);
            self.question = Some(Prompt { asks, custom });
        }

        // Seeking clamps the playhead to the new time range.
        self.seek(self.playhead);
    }

    /// Makes the link's `view=messages` and the attribute `show=messages` mean the same.
    fn agree_on_messages(&mut self, figure: &mut FigureSpec) {
        // A table opens its runs as timelines, and a question is asked about them.
        let needs_timelines = !figure.rows.is_empty() || figure.question.is_some();
        if self.tab == Some(Tab::Messages) && figure.accepts_messages_view() && !needs_timelines {
            figure.set_part_visible(FigurePart::Requests, true);
        }
        // Timelines beside the sequence diagram keep the view that the link names.
        let keeps_view = self.tab.is_some() && figure.parts.has_any(&[PartView::Timelines]);
        if figure.parts.has(FigurePart::Requests) && !keeps_view {
            self.tab = Some(Tab::Messages);
        }
    }

    /// The instant at which `figure` opens, if its diagram has a better one than the lab's default.
    fn opening_instant(&self, figure: &FigureSpec) -> Option<Instant> {
        // The script's `check` step marks the moment that its author wants to show.
        if figure.parts.has(FigurePart::Cluster)
            && let Some(marked) = self.result.marked_instant()
        {
            return Some(marked);
        }

        // Open Messages at the duplicate, because a tall diagram scrolls to the playhead.
        if figure.parts.has(FigurePart::Requests)
            && matches!(self.result.answer().data, Data::Duplicated(..))
        {
            let duplicate = Retries::new(&self.result.run).first_duplicate()?;
            return Some(self.result.run.after(duplicate));
        }
        None
    }

    fn apply_time_range(&mut self, options: &mut WidgetOptions) {
        let end = self.result.end().at;
        let mut refuse = |name: &str, at: Millis, min| {
            let expected = Expected::Time { min, max: end };
            let mistake = LinkError::new(name, 0, &time::print(at), expected);
            options.mistakes.push(mistake);
        };

        let mut window = Window::default();
        match options.start {
            Some(start) if start >= end => refuse("start", start, Millis(0)),
            start => window.from = start.unwrap_or_default(),
        }
        match options.end {
            Some(to) if to > end || to <= window.from => {
                refuse("end", to, window.from.plus(Millis(1)));
            }
            to => window.to = to,
        }
        self.window = window;
    }

    /// Returns the query and fragment of the lab link that reopens this session as `figure`, with
    /// its time range and a fixed `height`. Share measures any other height again.
    pub fn figure_link(&self, figure: &FigureSpec, height: Height, language: &str) -> String {
        let mut view = link::read(&self.link(Some(language))).view;
        // A link omits the lab's default playhead, but the cluster view and a question have other
        // defaults in a widget.
        let has_moment = figure.parts.has(FigurePart::Cluster) || figure.question.is_some();
        if has_moment && view.playhead.is_none() {
            view.playhead = Some(self.link_playhead());
            view.tab = Some(views::tab(self));
        }

        let mut attributes = figure.attributes();
        if self.window.from > Millis(0) {
            attributes.push(("start", time::print(self.window.from)));
        }
        if let Some(to) = self.window.to {
            attributes.push(("end", time::print(to)));
        }
        if figure.theme != Theme::Auto {
            attributes.push(("theme", figure.theme.name().to_owned()));
        }
        if let Height::Fixed(height) = height {
            attributes.push(("height", height.to_string()));
        }

        link::write(&view) + &fragment::write(&attributes)
    }

    /// Whether both sessions have the same settings, in run A and in any run B.
    pub fn has_same_settings(&self, other: &Session) -> bool {
        let own = self.runs().map(|result| &result.run.scenario.settings);
        own.eq(other.runs().map(|result| &result.run.scenario.settings))
    }

    /// Whether all settings in a host message are valid, and leave the script valid. A message is
    /// applied whole or not at all.
    pub fn can_apply_host_requests(&self, requests: &[HostRequest]) -> bool {
        let mut trial = self.clone();
        let are_valid = requests.iter().all(|request| match request {
            HostRequest::Set(..) => {
                trial.error = None;
                trial.apply_host_request(request.clone());
                trial.error.is_none()
            }
            _ => true,
        });
        are_valid && trial.errors.len() <= self.errors.len()
    }

    /// Applies a request from the page that embeds the widget. Ignores theme and language requests,
    /// which the caller must apply.
    pub fn apply_host_request(&mut self, request: HostRequest) {
        self.apply(match request {
            HostRequest::At(Playhead::End) => Command::Last,
            HostRequest::At(Playhead::At(at, position)) => Command::Seek(Instant {
                at: Millis(at),
                position,
            }),
            HostRequest::Play(play) if play != self.playing() => Command::PlayPause,
            HostRequest::Set(name, value) => Command::SetSetting {
                name: name.to_owned(),
                value,
            },
            HostRequest::Play(_) | HostRequest::Theme(_) | HostRequest::Language(_) => return,
        });
    }

    /// The widget's question, until it is answered.
    pub fn question(&self) -> Option<&Prompt> {
        self.question.as_ref()
    }

    /// Closes the prediction question, shows the hidden events, and resets the playhead and
    /// selection. Does nothing if no question is open.
    pub fn reveal_outcome(&mut self) {
        if self.question.take().is_some() {
            self.focus_on_outcome();
            self.set_until(None);
        }
    }

    /// The instant after which events are hidden, so that the reader can predict the outcome.
    /// `None` if none are hidden.
    pub fn until(&self) -> Option<Instant> {
        self.until
    }

    /// Hides the run after an instant, or shows all of it for `None`.
    pub fn set_until(&mut self, until: Option<Instant>) {
        self.until = until;
        self.seek(self.playhead);
    }

    /// The time range that the diagrams and playback are limited to.
    pub fn window(&self) -> Window {
        self.window
    }

    /// Limits the diagrams and playback to a time range.
    pub fn set_window(&mut self, window: Window) {
        self.window = window;
        self.seek(self.playhead);
    }

    /// The start of the visible time range.
    pub fn begin(&self) -> Instant {
        Instant {
            at: self.window.from,
            position: 0,
        }
    }

    /// The visible time range, or `None` if the whole run is visible.
    pub fn shown(&self) -> Option<(Millis, Millis)> {
        let (from, to) = (self.window.from, self.last().at);
        let whole = from == Millis(0) && to >= self.result.end().at;
        (!whole).then_some((from, to))
    }

    /// Converts a time to a slider position between 0 and `length`.
    pub fn slider_position(&self, at: Millis, length: Tenths) -> Tenths {
        if let Some(span) = self.linear_slider_span() {
            return (at.since(self.window.from).0 as f64 / span * f64::from(length)) as Tenths;
        }

        let (from, to) = self.slider_range();
        let place = self.clock.y(at).saturating_sub(from);
        let span = i64::from(to.saturating_sub(from)).max(1);
        let scaled = i64::from(place) * i64::from(length) / span;
        Tenths::try_from(scaled).unwrap_or_default()
    }

    /// Converts a slider position between 0 and `length` to the instant after all events at that
    /// position's time.
    pub fn instant_at_slider(&self, place: Tenths, length: Tenths) -> Instant {
        if let Some(span) = self.linear_slider_span() {
            let elapsed = Millis((span * f64::from(place) / f64::from(length.max(1))) as u64);
            return self.instant_after_events_at(self.window.from.plus(elapsed));
        }

        let (from, to) = self.slider_range();
        let span = i64::from(to.saturating_sub(from));
        let scaled = i64::from(place) * span / i64::from(length.max(1));
        let scaled = Tenths::try_from(scaled).unwrap_or_default();
        self.instant_after_events_at(self.clock.time_at(from.saturating_add(scaled)))
    }

    /// The simulated ms that the slider covers during live play, when it is to scale.
    fn linear_slider_span(&self) -> Option<f64> {
        self.is_live()
            .then(|| self.live_end().since(self.window.from).0 as f64)
    }

    /// The start and end of the visible time range, as positions on [`Session::clock`].
    fn slider_range(&self) -> (Tenths, Tenths) {
        match self.shown() {
            Some((from, to)) => (self.clock.y(from), self.clock.y(to)),
            None => (0, self.clock.bottom()),
        }
    }
}

/// Adapts an "unknown setting" error for a widget, where the name may be a misspelled attribute.
/// The new error lists the attributes and suggests the closest. Other errors at most gain a
/// suggestion.
fn suggest_attribute(mistake: &LinkError) -> LinkError {
    let mut mistake = widget::with_view_suggestion(mistake.clone());
    if mistake.expected == Expected::SettingName {
        let near = nearest(&mistake.part, widget::NAMES.iter().copied());
        if let Some(name) = near {
            mistake.instead = Some(name.to_owned());
        }
        mistake.expected = Expected::Words([COMMON_LINK_PARAMETERS, widget::NAMES].concat());
    }
    mistake
}

/// The lab link parameters that the error for an unknown widget attribute lists as valid, along
/// with [`widget::NAMES`].
const COMMON_LINK_PARAMETERS: &[&str] = &["scenario", "script", "at", "lang", "acks"];

#[cfg(test)]
mod tests;
