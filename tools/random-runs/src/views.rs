//! Checks the Story, Steps, Charts and Messages views of a run against the simulator's state and the run's summary.
//!
//! The checks read what a user sees: each cell's line style and background, and its English text.

pub mod bars;
pub mod durations;
mod lags;
pub mod records;

use std::collections::BTreeSet;

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::map::Set;
use highwater_core::scenario::{Scenario, Script};
use highwater_core::sim::{self, Impact, Run, Simulation, Verdict};
use highwater_diagram::charts::Charts;
use highwater_diagram::clock::Clock;
use highwater_diagram::marks::{Fill, Line};
use highwater_diagram::messages::idle::MessageIndex;
use highwater_diagram::messages::{Diagram, Layout, RowKind};
use highwater_diagram::part::Parts;
use highwater_diagram::steps::{Label, Steps};
use highwater_diagram::story::{Role, Story, StoryRow, StorySource};
use highwater_diagram::timeline::{Lane, Timeline};
use highwater_diagram::view::{Source, TimelineOptions};
use highwater_i18n::Text;
use highwater_i18n::impact::duration;
use highwater_summary::answer::Data;
use highwater_summary::scenes::Scenes;
use highwater_summary::{Analysis, ServiceOutage, Summary};

use crate::MOST_EVENTS;

/// Checks that the views and the summary agree with the simulator on which brokers are down and which lead. Returns the
/// number of role changes in the run.
///
/// # Errors
///
/// Fails at the first broker whose state in a view differs from the simulator's.
pub fn check_broker_roles(scenario: &Scenario) -> Result<u64, String> {
    let mut states = Vec::new();
    let run = sim::run_watched(scenario, MOST_EVENTS, &mut |simulation, events| {
        states.push((events.len(), simulation.now, BrokerStates::of(simulation)));
    });
    let at = |at: Millis| &states[states.partition_point(|(_, now, _)| *now <= at) - 1].2;
    let (views, text) = (ViewInputs::of(run), Text::english());
    let (run, options) = (&views.run, TimelineOptions::default());

    let story = views.story();
    // A limit can stop a run partway through its last millisecond. Skip rows there, because `Run::at` would replay all of it.
    for row in (story.rows.iter()).filter(|row| !run.cut_off || row.end.at < run.end) {
        let state = BrokerStates::of(&run.at(row.end).simulation);
        for (&id, cell) in story.brokers.iter().zip(&row.replicas) {
            let shown = (
                cell.fill == Some(Fill::Down),
                cell.line == Some(Line::Leader),
            );
            let (is_down, leads) = state.is_down_and_is_leader(id);
            check_shown_role("Story", id, row.end.at, shown, (is_down, leads))?;

            // A deposed leader has a leader's line, so only its label tells it from the elected one.
            let is_deposed = leads && state.elected != Some(id);
            let wrong_label = if is_deposed {
                "leader"
            } else {
                "thinks it still leads"
            };
            if cell.role.starts_with(wrong_label) {
                return Err(format!(
                    "Story calls broker {id} \"{}\" at {}",
                    cell.role, row.end.at
                ));
            }
        }
    }
    for row in Steps::new(&[views.source()], &options, &text).rows() {
        for cell in &row.sides[0].cells {
            if let Lane::Broker(id) = cell.lane {
                let shown = (
                    cell.fill == Some(Fill::Down),
                    cell.line == Some(Line::Leader),
                );
                check_shown_role(
                    "Steps",
                    id,
                    row.at,
                    shown,
                    at(row.at).is_down_and_is_leader(id),
                )?;
            }
        }
    }
    let whole = TimelineOptions {
        range: Some((Millis(0), Millis(u64::MAX))),
        ..options
    };
    let charts = Charts::new(&[views.source()], &whole, &text).describe(0);
    for &id in &story.brokers {
        let shown =
            ["down", "crashed"].map(|word| charts.contains(&format!("Broker {id}: {word}")));
        if shown.contains(&true) != states.iter().any(|(_, now, _)| at(*now).down.contains(id)) {
            return Err(format!(
                "Charts disagree on whether broker {id} is down: {charts}"
            ));
        }
    }
    for row in views.messages().rows {
        let event = &run.events[row.event.0 as usize];
        // Accept any state from just before the row's event to the end of that millisecond. Skip the row if a broker starts
        // in that span, because it may show the middle of a `bounce` step, which `states` does not record.
        let first = states.partition_point(|(events, ..)| *events <= row.event.0 as usize);
        let last = states.partition_point(|(_, now, _)| *now <= event.at);
        let during = &states[first.saturating_sub(1)..last];
        let events = &run.events[during[0].0.min(row.event.0 as usize)..during[during.len() - 1].0];
        let restarts = (events.iter()).any(|e| matches!(e.kind, EventKind::BrokerStarted { .. }));
        let is_shown = |(.., state): &(usize, Millis, BrokerStates)| {
            (&state.down, &state.leaders) == (&row.roles.down, &row.roles.leaders)
        };
        if !restarts && !matches!(row.kind, RowKind::Pause(_)) && !during.iter().any(is_shown) {
            return Err(format!(
                "Messages show other roles at {}: {:?}",
                event.at, row.roles
            ));
        }
    }
    match (views.summary.answer.new_leader, at(run.end)) {
        (Some(id), state) if state.elected != Some(id) || !state.leaders.contains(id) => {
            Err(format!("the answer names broker {id} as the new leader"))
        }
        _ => Ok(states.chunk_by(|a, b| a.2 == b.2).count() as u64 - 1),
    }
}

/// Checks that the Story view shows exactly the run's lost records, duplicates, and outages of 1 s or more. Returns how
/// many it shows, or 0 if the run is cut off or the story omits scenes.
///
/// # Errors
///
/// Fails at the first difference between the story and the run.
pub fn check_story_completeness(scenario: &Scenario) -> Result<u64, String> {
    let views = ViewInputs::of(sim::run_watched(scenario, MOST_EVENTS, &mut |_, _| {}));
    let story = views.story();
    if views.run.cut_off || story.rows.iter().any(|row| row.omitted > 0) {
        return Ok(0);
    }
    let all = Vec::from_iter(story.rows.iter().flat_map(|row| client_labels(row)));
    let is_loss = |label: &String| label.contains(" lost") || label.ends_with(" gone");
    let lost = views.summary.answer.data.lost_records().iter().copied();
    check_records_in_labels("losses", all.iter().filter(|label| is_loss(label)), lost)?;
    let duplicated = views
        .verdict
        .records
        .iter()
        .filter(|record| record.duplicated);
    let duplicates = all.iter().filter(|label| label.ends_with(" duplicated"));
    check_records_in_labels(
        "duplicates",
        duplicates,
        duplicated.map(|record| record.record),
    )?;
    let initial = all.iter().filter(|label| label.starts_with("✕ #"));
    if initial.count() != views.verdict.lost_initial.len() {
        return Err(format!(
            "the story has other losses of earlier records: {all:?}"
        ));
    }
    let has_marker =
        (all.iter()).any(|label| ["✕ COMMIT lost", "✕ ABORT lost"].contains(&&**label));
    match views.summary.answer.data {
        // `Data::Lost` does not say whether a transaction marker was lost too, so the story may show one or not.
        Data::Lost { .. } => {}
        ref data if has_marker == matches!(data, Data::MarkerLost { .. }) => {}
        ref data => return Err(format!("the story disagrees on a lost marker: {data:?}")),
    }
    for row in &story.rows {
        if (row.heading.role == Role::Loss) != client_labels(row).any(|label| is_loss(&label)) {
            return Err(format!(
                "the colour of row {} contradicts it",
                row.heading.number
            ));
        }
    }
    let outages = &views.summary.outages;
    let writes = check_story_shows_outages(&story, "writes", &outages.writes)?;
    let reads = check_story_shows_outages(&story, "reads", &outages.reads)?;
    let harms = all
        .iter()
        .filter(|label| is_loss(label) || label.ends_with(" duplicated"));
    Ok(writes + reads + harms.count() as u64)
}

/// Checks the story's outages of `name` ("writes" or "reads") against the `outages` of 1 s or more, by first row, last row
/// and duration. Returns the number of outages shown.
fn check_story_shows_outages(
    story: &Story,
    name: &str,
    outages: &[ServiceOutage],
) -> Result<u64, String> {
    let number_at = |at: Millis| story.rows.partition_point(|row| row.start.at <= at).max(1);
    let long = outages
        .iter()
        .filter(|outage| outage.length() >= Millis(1_000));
    let expected = long.map(|ServiceOutage { period, .. }| {
        let end = period
            .end
            .map(|end| (number_at(end), duration(end.since(period.start))));
        (number_at(period.start), end)
    });
    let expected = Vec::from_iter(expected);
    let mut shown = Vec::new();
    for row in &story.rows {
        for label in client_labels(row).map(|label| label.replace('\u{a0}', " ")) {
            let is_outage = |words: &&str| words.contains("stop") || words.contains("resume");
            let Some(words) = label.strip_prefix(name).filter(is_outage) else {
                continue;
            };
            let length = words.split_once(" for ").or(words.split_once(" after "));
            let end = length.map(|(_, length)| (row.heading.number, length.to_owned()));
            let continues = words.contains("resume") || words.contains("still");
            // "writes stay stopped" can be the first label of an outage that never ends, or a later one.
            match shown.last_mut() {
                Some((_, open @ None)) if continues || words.contains("stay") => *open = end,
                _ if !continues => shown.push((row.heading.number, end)),
                _ => {
                    return Err(format!(
                        "a row continues an outage that none began: {label}"
                    ));
                }
            }
        }
    }
    match shown == expected {
        true => Ok(shown.len() as u64),
        false => Err(format!(
            "the story has other outages of {name}: {shown:?}, not {expected:?}"
        )),
    }
}

fn client_labels(row: &StoryRow) -> impl Iterator<Item = String> {
    let both = row.producer.labels.iter().chain(&row.consumer.labels);
    both.map(Label::text)
}

/// Checks that `labels` list the `expected` records: "m1, m3–m5" lists 1, 3, 4 and 5. A list shortened with "more" may omit some.
fn check_records_in_labels<'a>(
    kind: &str,
    labels: impl Iterator<Item = &'a String>,
    expected: impl Iterator<Item = u64>,
) -> Result<(), String> {
    let (mut named, mut is_shortened) = (BTreeSet::new(), false);
    for word in labels.flat_map(|label| label.split([' ', ','])) {
        let number = |name: &str| name.strip_prefix('m')?.parse::<u64>().ok();
        let (first, last) = word.split_once('–').unwrap_or((word, word));
        if let (Some(first), Some(last)) = (number(first), number(last)) {
            named.extend(first..=last);
        }
        is_shortened |= word == "more";
    }
    let expected = BTreeSet::from_iter(expected);
    match named == expected || (is_shortened && named.is_subset(&expected)) {
        true => Ok(()),
        false => Err(format!(
            "the story has other {kind}: {named:?}, not {expected:?}"
        )),
    }
}

/// `shown` and `expected` are `(is down, is leader)` pairs.
fn check_shown_role(
    view: &str,
    broker: BrokerId,
    at: Millis,
    shown: (bool, bool),
    expected: (bool, bool),
) -> Result<(), String> {
    match shown == expected {
        true => Ok(()),
        false => Err(format!(
            "{view} has broker {broker} at {at} as (down, leads) = {shown:?}"
        )),
    }
}

/// Which brokers are down and which act as leader, according to the simulator.
#[derive(PartialEq)]
struct BrokerStates {
    down: BrokerSet,
    leaders: BrokerSet,
    /// The leader according to the controller. `leaders` can differ until the brokers learn of an election.
    elected: Option<BrokerId>,
}

impl BrokerStates {
    fn of(simulation: &Simulation) -> BrokerStates {
        let brokers = |has: fn(&&Broker) -> bool| {
            let all = simulation.cluster.brokers.iter();
            all.filter(has).map(|broker| broker.id).collect()
        };
        BrokerStates {
            down: brokers(|broker| !broker.is_up()),
            leaders: brokers(|broker| broker.leader().is_some()),
            elected: simulation.cluster.controller.partition.leader,
        }
    }

    fn is_down_and_is_leader(&self, broker: BrokerId) -> (bool, bool) {
        (self.down.contains(broker), self.leaders.contains(broker))
    }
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
        self.cropped_story(None)
    }

    fn cropped_story(&self, range: Option<(Millis, Millis)>) -> Story {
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
            scenes: &Scenes::new(&script, run, verdict, impact, summary),
            verdict,
            impact,
        };
        Story::new(&[source], range, None, Parts::ALL, &Text::english())
    }

    fn messages(&self) -> Diagram {
        let clock = Clock::new(&[&self.run], &Set::new());
        let (index, layout) = (MessageIndex::new(&self.run), Layout::default());
        Diagram::new(&Text::english(), &self.source(), &index, &clock, layout)
    }
}
