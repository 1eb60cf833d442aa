//! Builds the rows of a story, and lines up those of two runs.

use std::sync::Arc;

use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::map::Set;
use highwater_core::scenario::Action;
use highwater_core::sim::{Instant, Run};
use highwater_i18n::{Text, say};
use highwater_summary::scenes::{LONG_PAUSE, Opening, Role, Scene};

use super::context::SceneContext;
use super::takeover::Takeover;
use super::{
    ReplicaCell, SceneHeading, Story, StoryRow, StorySource, causes, clients, consequences, log,
    partition, replica, scene_title,
};
use crate::cluster::history;
use crate::marks::Commits;
use crate::part::{FigurePart, Parts};
use crate::side::Side;
use crate::steps::labels::{duration, with_non_breaking_durations};
use crate::view::Panel;

/// The most scenes of one run that get a row. Each row is costly, because it replays the run up to
/// its scene. [`shown_scene_indexes`] chooses among the scenes of a longer run.
const MAX_SCENES: usize = 60;
const SCENES_KEPT_AT_EACH_END: usize = 3;

impl Story {
    /// Builds the story of one run, or of two compared runs. It shows up to 60 scenes per run that
    /// overlap `range`, and omits events after `until` or the end of `range`.
    pub fn new(
        sources: &[StorySource<'_>],
        range: Option<(Millis, Millis)>,
        until: Option<Instant>,
        parts: Parts,
        text: &Text,
    ) -> Story {
        let brokers = crate::view::all_brokers(sources.iter().map(|input| input.source.timeline));
        let (from, to) = range.unwrap_or((Millis(0), Millis(u64::MAX)));
        let limit = until.map_or(Instant::end_of(to), |until| until.min(Instant::end_of(to)));

        let positions = |input: &StorySource<'_>| -> Vec<_> {
            let count = input.scenes.index_at(limit) + 1;
            input.scenes.script_positions().take(count).collect()
        };
        // Number the scenes by their position in the script, so that matching scenes of two
        // compared runs get the same number.
        let all: Set<_> = sources.iter().flat_map(positions).collect();
        let number = |place| all.partition_point(|other| *other <= place);
        let numbers: Vec<Vec<usize>> = sources
            .iter()
            .map(|input| positions(input).into_iter().map(number).collect())
            .collect();

        // Both runs of a comparison show the ELR or neither, so it splits only rows that differ in it.
        let shows_elr = sources
            .iter()
            .any(|input| partition::elects_from_elr(&input.source, limit));

        let mut rows_by_run = Side::enumerate(sources.iter()).map(|(side, input)| {
            let last = input.scenes.all().last();
            let hides_future = until
                .zip(last)
                .is_some_and(|(until, last)| until < last.end);
            let extent = ShownRange {
                from,
                limit,
                hides_future,
                numbers: &numbers[side],
                compared: sources
                    .get(side.other().index())
                    .map(|other| (other, &*numbers[side.other()])),
            };
            build_rows(input, &brokers, extent, parts, shows_elr, text)
        });
        let rows = match (rows_by_run.next().unwrap_or_default(), rows_by_run.next()) {
            (a, Some(b)) => merge_compared_rows(a, b),
            (only, None) => only,
        };

        Story {
            logs_title: if parts.has(FigurePart::Lateness)
                && parts.has(FigurePart::Times)
                && brokers.len() > 1
            {
                Panel::Lag.heading(text)
            } else {
                say!(text, StoryLogs)
            },
            log_names: brokers
                .iter()
                .map(|broker| log_name(text, sources, *broker))
                .collect(),
            rows: rows.into_iter().map(Arc::new).collect(),
            brokers,
            parts,
        }
    }
}

/// The heading of a broker's column. It names the zone only if compared runs agree on it.
fn log_name(text: &Text, sources: &[StorySource<'_>], broker: BrokerId) -> String {
    let mut zones = sources.iter().map(|input| input.placement.zone_of(broker));
    if let Some(zone) = zones.next().flatten()
        && zones.all(|other| other == Some(zone))
    {
        say!(text, StoryLogInZone, broker, name = zone)
    } else {
        say!(text, TimelineBroker, broker)
    }
}

/// The time range of one run that a story shows, and the numbers of its scenes.
struct ShownRange<'a> {
    from: Millis,
    limit: Instant,
    /// Whether the rest of the run is hidden until the user answers a question about it.
    hides_future: bool,
    /// The displayed number of each scene that begins by [`ShownRange::limit`].
    numbers: &'a [usize],
    /// The other run of a comparison, and the numbers of its scenes.
    compared: Option<(&'a StorySource<'a>, &'a [usize])>,
}

fn build_rows(
    input: &StorySource<'_>,
    brokers: &[BrokerId],
    ShownRange {
        from,
        limit,
        hides_future,
        numbers,
        compared,
    }: ShownRange<'_>,
    parts: Parts,
    shows_elr: bool,
    text: &Text,
) -> Vec<StoryRow> {
    let run = input.source.run;
    let scenes = input.scenes.all();
    let count = numbers.len();
    // The last scene is left out of the search, so that the story has at least one row.
    let first = scenes[..count - 1].partition_point(|scene| scene.end.at < from);
    let has_loss = scenes.iter().any(|scene| scene.role == Role::Loss);
    let shows_epochs = log::shows_epochs(run);
    let stale_hw_truncations = if has_loss && !hides_future {
        causes::stale_hw_truncations(run, scenes)
    } else {
        Vec::new()
    };

    // The time at which the pause before a scene begins. No pause precedes the first scene or
    // follows the last. A story without times counts none.
    let pause_start = |index: usize| match scenes[..count].get(index) {
        _ if !parts.has(FigurePart::Times) => Millis(0),
        Some(scene) if index > 0 => scene.start.at.since(scene.pause),
        _ => scenes[index.min(count - 1)].start.at,
    };

    let mut rows: Vec<StoryRow> = Vec::new();
    let mut commits = Commits::at_start(run);
    let mut last_roles = None;
    let mut last_isr = None;
    // The scene that the next row shows unless scenes are omitted.
    let mut next_unshown = first;
    for index in shown_scene_indexes(&scenes[..count], first) {
        let scene = &scenes[index];
        let end = scene.end.min(limit);
        let events_end = if end == scene.end {
            scene.events.end
        } else {
            run.events_before(end) as u32
        };
        let next = scenes[..count].get(index + 1).map(|next| next.start.at);
        let past = history::events(run, end);
        commits.advance(past);

        let context = SceneContext {
            text,
            input,
            scenes: &scenes[..count],
            position: index,
            compared: compared.and_then(|(other, others)| {
                let same = others.binary_search(&numbers[index]).ok()?;
                Some((other.source.run, &other.scenes.all()[same]))
            }),
            events: scene.events.start..events_end.max(scene.events.start),
            start: run
                .events
                .get(scene.events.start as usize)
                .map_or(Millis(0), |e| e.at),
            end,
            next,

            limit: limit.at,
            hides_future,
            stale_hw_truncations: &stale_hw_truncations,
            is_initial: scene.opening == Opening::Start && index + 1 < count,
            is_last: index + 1 == count,
            status: input.source.index.status_after_events(past.len() as u32),
            takeover: Takeover::after(run, input.source.index, past.len() as u32, limit.at),
            commits: &commits,
            parts,
            shows_epochs,
            shows_elr,
        };

        let state = history::state_at(run, end);
        let replicas = replica::replica_cells(&context, state.cluster(), brokers, &mut last_roles);
        let isr = partition::isr_change_line(&context, &mut last_isr);
        let was_offline = rows.last().is_some_and(|row| row.producer.is_offline);
        let [producer, consumer] = clients::client_cells(&context, state.cluster(), was_offline);
        let drops_records = has_loss && replicas.iter().any(ReplicaCell::drops_records);
        let heading = SceneHeading {
            number: numbers[index],
            pause: pause_label(&context, scene),
            ..scene_heading(&context, state.cluster(), scene, isr, drops_records)
        };

        rows.push(StoryRow {
            heading,
            producer,
            replicas,
            consumer,
            start: scene.start,
            end,
            elapsed: pause_start(index + 1).since(pause_start(index)),
            omitted: index - next_unshown,
            omitted_time: pause_start(index).since(pause_start(next_unshown)),
            first_omitted_title: scenes[next_unshown..index]
                .first()
                .map(|omitted| scene_title(text, run, input.source.index, omitted, end))
                .unwrap_or_default(),
        });
        next_unshown = index + 1;
    }
    rows
}

/// Builds a row's heading without its number and pause. `drops_records` means that a broker drops
/// records in this scene of a run that loses data.
fn scene_heading(
    context: &SceneContext<'_>,
    cluster: &Cluster,
    scene: &Scene,
    isr: String,
    drops_records: bool,
) -> SceneHeading {
    let run = context.run();
    let role = if context.hides_future {
        Role::Context
    } else {
        scene.role
    };
    let drops_before_loss = role == Role::Cause && drops_records;
    let is_cause = scene.is_cause && !context.hides_future && context.parts.has(FigurePart::Causes);

    let title = scene_title(context.text, run, context.index(), scene, context.end);
    SceneHeading {
        title: with_non_breaking_durations(&title),
        consequences: consequences::describe_row_consequences(context, cluster, scene),
        terms: partition::heading_abbreviations(context, scene, &isr),
        isr,
        role,
        is_cause,
        is_fault: is_cause && scene.is_fault,
        is_routine: is_routine(run, scene),
        shows_data_loss: role == Role::Loss || drops_before_loss,
        ..SceneHeading::default()
    }
}

/// Returns the sorted indexes of up to [`MAX_SCENES`] scenes from index `first` on. The first three
/// and last three are always included, and the remaining places go to the scenes with the most
/// important [`Role`].
fn shown_scene_indexes(scenes: &[Scene], first: usize) -> Vec<usize> {
    let mut indexes: Vec<usize> = (first..scenes.len()).collect();
    if indexes.len() > MAX_SCENES {
        let from_edge = |index: usize| (index - first).min(scenes.len() - 1 - index);
        indexes.sort_by_cached_key(|&index| {
            (
                from_edge(index) >= SCENES_KEPT_AT_EACH_END,
                std::cmp::Reverse(scenes[index].role),
                from_edge(index),
            )
        });
        indexes.truncate(MAX_SCENES);
        indexes.sort();
    }
    indexes
}

fn is_routine(run: &Run, scene: &Scene) -> bool {
    match scene.opening {
        Opening::Start | Opening::Replication => true,
        Opening::Step(step) => {
            matches!(
                run.scenario.steps[step as usize].action,
                Action::Produce(_) | Action::Traffic(_)
            )
        }
        Opening::Timer(_) | Opening::Recovery(_) => false,
    }
}

fn pause_label(context: &SceneContext<'_>, scene: &Scene) -> String {
    if context.position == 0 || !context.shows_times() || scene.pause < LONG_PAUSE {
        return String::new();
    }
    say!(context.text, TimelineLater, wait = duration(scene.pause))
}

/// Merges the rows of runs A and B by scene number. A scene that looks the same in both appears
/// once.
fn merge_compared_rows(a: Vec<StoryRow>, b: Vec<StoryRow>) -> Vec<StoryRow> {
    let (mut a, mut b) = (a.into_iter().peekable(), b.into_iter().peekable());
    let mut rows = Vec::new();
    let number = |row: &StoryRow| row.heading.number;
    while let Some(next) = [a.peek(), b.peek()].into_iter().flatten().map(number).min() {
        let [in_a, in_b] = [&mut a, &mut b].map(|rows| rows.next_if(|row| number(row) == next));
        match (in_a, in_b) {
            (Some(mut in_a), Some(in_b)) if looks_same(&in_a, &in_b) => {
                in_a.heading.role = in_a.heading.role.max(in_b.heading.role);
                in_a.heading.is_cause |= in_b.heading.is_cause;
                in_a.heading.is_fault |= in_b.heading.is_fault;
                in_a.heading.shows_data_loss |= in_b.heading.shows_data_loss;
                rows.push(in_a);
            }
            (in_a, in_b) => {
                for (side, row) in Side::enumerate([in_a, in_b]) {
                    if let Some(mut row) = row {
                        row.heading.side = Some(side);
                        rows.push(row);
                    }
                }
            }
        }
    }
    rows
}

fn looks_same(a: &StoryRow, b: &StoryRow) -> bool {
    let (x, y) = (&a.heading, &b.heading);
    (&a.producer, &a.replicas, &a.consumer) == (&b.producer, &b.replicas, &b.consumer)
        && (&x.pause, &x.title, &x.consequences, &x.isr)
            == (&y.pause, &y.title, &y.consequences, &y.isr)
}
