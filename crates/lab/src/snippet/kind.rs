//! The kinds of figure that the Share dialog offers, and the default options of each.

use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::Script;
use highwater_core::sim::Instant;
use highwater_diagram::part::{FigurePart, Parts};
use highwater_diagram::side::Side;
use highwater_diagram::view::TimelineView;
use highwater_i18n::arg::millis;
use highwater_i18n::{Text, say};
use highwater_summary::Part;
use highwater_summary::answer::Answer;
use highwater_summary::trial::SettingsChange;

use crate::link::{Playhead, Tab};
use crate::session::{Session, views};
use crate::toggle::Toggle;

/// The size of the largest run that is simulated again to try the toggles. A larger one would stall
/// the Share dialog.
const MAX_EVENTS_TO_RERUN: usize = 30_000;

/// The content that an author can embed: part of a lesson, or one view of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum FigureKind {
    /// One step of a lesson, with its text.
    Step,
    /// Only the question of a lesson's step.
    Question,
    /// A whole lesson, with the controls to move between its steps.
    Lesson,
    /// The Story view, which splits the run into titled rows.
    #[default]
    Story,
    /// The cluster at one moment.
    Cluster,
    /// The Charts view, which plots the run over time.
    Charts,
    /// The Messages view, which is a sequence diagram.
    Messages,
    /// A table that compares the results of a few runs.
    Table,
}

impl FigureKind {
    /// The kinds that are available for every run, in menu order.
    pub const RUN_KINDS: [FigureKind; 5] = [
        FigureKind::Story,
        FigureKind::Cluster,
        FigureKind::Charts,
        FigureKind::Messages,
        FigureKind::Table,
    ];

    /// The kind that matches the session's current view. The Steps view has no kind of its own and
    /// maps to `Story`.
    pub fn of(session: &Session) -> FigureKind {
        match views::tab(session) {
            Tab::Messages => FigureKind::Messages,
            _ if views::timeline_view(session) == TimelineView::Charts => FigureKind::Charts,
            _ => FigureKind::Story,
        }
    }

    /// The kind of a figure that draws these diagrams.
    pub(super) fn of_diagrams(parts: Parts, timeline_view: TimelineView) -> FigureKind {
        match timeline_view {
            _ if parts.has(FigurePart::Requests) => FigureKind::Messages,
            _ if parts.has(FigurePart::Cluster) => FigureKind::Cluster,
            TimelineView::Charts => FigureKind::Charts,
            TimelineView::Story | TimelineView::Steps => FigureKind::Story,
        }
    }

    /// Whether this kind embeds a lesson page instead of a widget.
    pub fn is_lesson(self) -> bool {
        matches!(
            self,
            FigureKind::Step | FigureKind::Question | FigureKind::Lesson
        )
    }

    pub fn name(self, text: &Text) -> String {
        match self {
            FigureKind::Step => say!(text, KindStep),
            FigureKind::Question => say!(text, KindQuestion),
            FigureKind::Lesson => say!(text, KindLesson),
            FigureKind::Story => TimelineView::Story.label(text),
            FigureKind::Cluster => say!(text, KindCluster),
            FigureKind::Charts => TimelineView::Charts.label(text),
            FigureKind::Messages => say!(text, TabMessages),
            FigureKind::Table => say!(text, KindTable),
        }
    }
}

/// The toggles that a figure starts with: those with which a reader can change its result.
pub(super) fn default_toggles(session: &Session) -> Vec<Toggle> {
    let script = &session.result().script;
    let matters_after_flip = |toggle, other| {
        flips(other, script).any(|flip| {
            let flipped = flip.apply(script).zip(flip.answer(script));
            flipped.is_some_and(|(script, answer)| changed_part(toggle, &script, &answer).is_some())
        })
    };

    let mut toggles = Vec::new();
    for (toggle, part) in effects_of_toggles(session) {
        // Unclean election and ELR both let a replica outside the ISR lead, so either can hide the
        // effect of the other.
        let matters = part.is_some()
            || match toggle {
                Toggle::Unclean => matters_after_flip(toggle, Toggle::Elr),
                Toggle::Elr => matters_after_flip(toggle, Toggle::Unclean),
                _ => false,
            };
        if matters {
            toggles.push(toggle);
        }
    }
    toggles
}

/// Each toggle of the run, with the most serious [`Part`] that it changes. Above
/// [`MAX_EVENTS_TO_RERUN`] events, assumes that every toggle changes [`Part::Data`].
fn effects_of_toggles(session: &Session) -> Vec<(Toggle, Option<Part>)> {
    let result = session.result();
    let effect = |toggle| {
        if result.run.events.len() > MAX_EVENTS_TO_RERUN {
            return Some(Part::Data);
        }
        changed_part(toggle, &result.script, result.answer())
    };
    Toggle::ALL
        .into_iter()
        .filter(|toggle| toggle.exists_in(result.script.settings()))
        .map(|toggle| (toggle, effect(toggle)))
        .collect()
}

/// The most serious part of `answer` that changes if `script` runs with another value of `toggle`.
fn changed_part(toggle: Toggle, script: &Script, answer: &Answer) -> Option<Part> {
    let others: Vec<_> = flips(toggle, script)
        .filter_map(|flip| flip.answer(script))
        .collect();
    let differs = |part: &Part| others.iter().any(|other| answer.differs(other, *part));
    Part::BY_SERIOUSNESS.into_iter().find(differs)
}

/// A change to each value of `toggle` that `script` does not have.
fn flips(toggle: Toggle, script: &Script) -> impl Iterator<Item = SettingsChange> + use<> {
    let own = toggle.value(script.settings());
    let values = toggle.values(script.settings()).into_iter();
    values
        .filter(move |value| *value != own)
        .map(move |value| SettingsChange::of(toggle.name(), value))
}

/// Chooses the toggle whose values become the rows of a new table. For an `acks=all` run, `acks` is
/// the last resort: weakening it changes almost any run, so it says little about this one.
pub(super) fn default_table_toggle(session: &Session) -> Toggle {
    if session.scenario().settings.acks != Acks::All {
        return Toggle::Acks;
    }

    let toggles = effects_of_toggles(session);
    let changing = |part| {
        toggles
            .iter()
            .find(|(toggle, changed)| *toggle != Toggle::Acks && *changed == Some(part))
    };
    let found = Part::BY_SERIOUSNESS.into_iter().find_map(changing);
    found.map_or(Toggle::Acks, |(toggle, _)| *toggle)
}

/// Returns a `rows` attribute with one table row for each value of `toggle`, such as
/// `acks=0 | acks=1 | acks=all`.
pub(super) fn rows_for_toggle(toggle: Toggle, session: &Session) -> String {
    let values = toggle.values(&session.scenario().settings).into_iter();
    let rows: Vec<_> = values.map(|v| format!("{}={v}", toggle.name())).collect();
    rows.join(" | ")
}

/// Returns a `rows` attribute with one row for run A and one for run B. `None` if there is no run
/// B, or if it has the same settings as A.
pub(super) fn comparison_rows_attribute(session: &Session) -> Option<String> {
    let changed = session
        .compared()?
        .changed_settings(&session.result().script);
    if changed.is_empty() {
        return None;
    }

    let mut row_a = Vec::new();
    let mut row_b = Vec::new();
    for (name, a, b) in changed {
        row_a.push(format!("{name}={a}"));
        row_b.push(format!("{name}={b}"));
    }
    Some(format!("{} | {}", row_a.join(" "), row_b.join(" ")))
}

/// Lists the tables that the dialog suggests for a session, as `(rows attribute, name)`.
pub fn suggested_tables(text: &Text, session: &Session) -> Vec<(String, String)> {
    let toggles = Toggle::ALL.into_iter();
    let toggles = toggles.filter(|toggle| toggle.exists_in(&session.scenario().settings));
    let compared = comparison_rows_attribute(session).map(|rows| (rows, "A / B".to_owned()));
    let of_toggles = toggles.map(|toggle| (rows_for_toggle(toggle, session), toggle.label(text)));
    compared.into_iter().chain(of_toggles).collect()
}

/// The instant that a cluster figure shows by default: the playhead. Until the playhead has been
/// moved, the instant that the script marks with a `check` step takes precedence.
pub(super) fn initial_instant(session: &Session) -> Instant {
    if !session.is_playhead_placed()
        && let Some(marked) = session.result().marked_instant()
    {
        return marked;
    }
    session.playhead()
}

/// Converts an instant to a link's playhead position. The end of run A becomes [`Playhead::End`].
pub(super) fn playhead_at(session: &Session, instant: Instant) -> Playhead {
    if instant == session.result().end() {
        Playhead::End
    } else {
        Playhead::At(instant.at.0, instant.position)
    }
}

/// Lists the instants that a cluster figure can show, with menu labels: the default and the end of
/// each Story row of run A.
pub fn playhead_choices(text: &Text, session: &Session) -> Vec<(Playhead, String)> {
    let story = views::story(text, session);
    let scenes = story
        .rows
        .iter()
        .filter(|row| row.heading.side != Some(Side::B));
    let mut moments: Vec<_> = scenes
        .map(|row| {
            let name = format!("{}. {}", row.heading.number, row.heading.title);
            (playhead_at(session, row.end), name)
        })
        .collect();

    let first = initial_instant(session);
    let playhead = playhead_at(session, first);
    if moments.iter().all(|(moment, _)| *moment != playhead) {
        moments.insert(
            0,
            (playhead, say!(text, ClusterAt, time = millis(first.at))),
        );
    }
    moments
}
