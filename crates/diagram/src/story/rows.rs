//! Builds the rows of a story, and lines up those of two runs.

use std::sync::Arc;

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::sim::Instant;
use highwater_i18n::{Text, say};
use highwater_summary::scenes::{LONG_PAUSE, Role, Scene};

use super::frame::Frame;
use super::{
    Heading, ReplicaCell, Row, Story, StoryFormat, StorySource, clients, consequences, log,
    partition, replica, title,
};
use crate::cluster::history;
use crate::steps::labels::duration;
use crate::view::Panel;

/// A longer story keeps its causes, its beginning and its end. Each row costs a replay.
const MAX_SCENES: usize = 60;

impl Story {
    /// Builds the story of one run, or of two compared runs. It shows the scenes that overlap `range`, and cuts the
    /// last one at `until`.
    pub fn new(
        sources: &[StorySource<'_>],
        range: Option<(Millis, Millis)>,
        until: Option<Instant>,
        format: StoryFormat,
        text: &Text,
    ) -> Story {
        let mut brokers: Vec<BrokerId> = Vec::new();
        for broker in sources.iter().flat_map(|of| &of.source.timeline.brokers) {
            if !brokers.contains(broker) {
                brokers.push(*broker);
            }
        }
        let mut each = sources
            .iter()
            .map(|of| rows(of, &brokers, range, until, format, text));
        let rows = match (each.next().unwrap_or_default(), each.next()) {
            (a, Some(b)) => line_up(a, b),
            (only, None) => only.into_iter().map(|(_, row)| row).collect(),
        };
        let log_title = |&broker: &BrokerId| {
            let mut zones = sources.iter().map(|of| of.placement.zone_of(broker));
            // Compared runs can place a broker differently.
            match zones
                .next()
                .flatten()
                .filter(|a| zones.all(|b| b == Some(a)))
            {
                Some(zone) => say!(text, StoryLogInZone, broker = broker, name = zone),
                None => say!(text, StoryLog, broker = broker),
            }
        };
        let logs = Vec::from_iter(brokers.iter().map(log_title));
        let heading = |log: &String| match format.lateness {
            true => (Panel::Lag.title(text), log.clone()),
            false => (log.clone(), String::new()),
        };
        Story {
            log_headings: logs.iter().map(heading).collect(),
            cell_names: if format.lateness { Vec::new() } else { logs },
            rows: rows.into_iter().map(Arc::new).collect(),
            brokers,
        }
    }
}

/// A scene's place in the script.
type Place = (Option<u32>, usize);

fn rows(
    of: &StorySource<'_>,
    brokers: &[BrokerId],
    range: Option<(Millis, Millis)>,
    until: Option<Instant>,
    format: StoryFormat,
    text: &Text,
) -> Vec<(Place, Row)> {
    let (run, scenes) = (of.source.run, of.scenes.all());
    let (from, to) = range.unwrap_or((Millis(0), Millis(u64::MAX)));
    let range_end = Instant::end_of(to);
    let limit = until.map_or(range_end, |until| until.min(range_end));
    let count = of.scenes.index_at(limit) + 1;
    let first = scenes[..count - 1].partition_point(|scene| scene.end.at < from);
    let is_spoiler_free = until.is_some_and(|until| until < scenes[scenes.len() - 1].end);
    let has_loss = scenes.iter().any(|scene| scene.role == Role::Loss);
    let places: Vec<Place> = of.scenes.places().collect();
    let (names_epochs, mut last_isr) = (log::initial_logs_diverge(run), None);

    let mut rows: Vec<(Place, Row)> = Vec::new();
    let (mut previous, mut expected) = (None, first);
    for index in shown(&scenes[..count], first) {
        let scene = &scenes[index];
        let end = scene.end.min(limit);
        let known = if end == scene.end {
            scene.events.end
        } else {
            run.events_before(end) as u32
        };
        let frame = Frame {
            text,
            of,
            events: scene.events.start..known.max(scene.events.start),
            start: run
                .events
                .get(scene.events.start as usize)
                .map_or(Millis(0), |e| e.at),
            end,
            next: scenes[..count].get(index + 1).map(|next| next.start.at),
            is_last: index + 1 == count,
            status: (of.source.index).after(history::events(run, end).len() as u32),
            format,
            names_epochs,
        };
        let state = run.at(end);
        let replicas = replica::cells(&frame, state.cluster(), brokers, &mut previous);
        let isr = partition::isr(&frame, &mut last_isr);
        let was_offline = rows.last().is_some_and(|(_, row)| row.producer.is_offline);
        let [producer, consumer] = clients::cells(&frame, was_offline);
        let role = if is_spoiler_free {
            Role::Context
        } else {
            scene.role
        };
        let heading = Heading {
            number: index + 1,
            run: "",
            pause: pause(text, scene, index),
            title: title(text, run, of.source.index, scene, end),
            consequences: consequences::of_frame(&frame, scene),
            terms: partition::terms(&frame, scene, &isr),
            isr,
            role: match role {
                Role::Cause | Role::AckOfLost if !format.causes => Role::Context,
                role => role,
            },
            is_harmful: role == Role::Loss
                || (role == Role::Cause
                    && has_loss
                    && replicas.iter().any(ReplicaCell::drops_records)),
        };
        let row = Row {
            heading,
            producer,
            replicas,
            consumer,
            start: scene.start,
            end,
            omitted: index - expected,
        };
        rows.push((places[index], row));
        expected = index + 1;
    }
    rows
}

/// The indexes of the scenes that get a row, from `first` on.
fn shown(scenes: &[Scene], first: usize) -> Vec<usize> {
    let mut indexes: Vec<usize> = (first..scenes.len()).collect();
    if indexes.len() > MAX_SCENES {
        let from_edge = |index: usize| (index - first).min(scenes.len() - 1 - index);
        indexes.sort_by_key(|&index| {
            (
                from_edge(index) > 2,
                std::cmp::Reverse(scenes[index].role),
                from_edge(index),
            )
        });
        indexes.truncate(MAX_SCENES);
        indexes.sort();
    }
    indexes
}

fn pause(text: &Text, scene: &Scene, index: usize) -> String {
    if index == 0 || scene.pause < LONG_PAUSE {
        return String::new();
    }
    say!(text, TimelineLater, wait = duration(scene.pause))
}

/// Merges the rows of A and B by their place in the script. A scene that looks the same in both appears once.
fn line_up(a: Vec<(Place, Row)>, b: Vec<(Place, Row)>) -> Vec<Row> {
    let (mut a, mut b) = (a.into_iter().peekable(), b.into_iter().peekable());
    let (mut rows, mut number) = (Vec::new(), 0);
    while let Some(place) = [a.peek(), b.peek()]
        .into_iter()
        .flatten()
        .map(|(p, _)| *p)
        .min()
    {
        number += 1;
        let [in_a, in_b] = [&mut a, &mut b].map(|rows| {
            let (_, mut row) = rows.next_if(|(other, _)| *other == place)?;
            row.heading.number = number;
            Some(row)
        });
        match (in_a, in_b) {
            (Some(mut in_a), Some(in_b)) if looks_same(&in_a, &in_b) => {
                in_a.heading.role = in_a.heading.role.max(in_b.heading.role);
                in_a.heading.is_harmful |= in_b.heading.is_harmful;
                rows.push(in_a);
            }
            (in_a, in_b) => {
                for (run, row) in [("A", in_a), ("B", in_b)] {
                    rows.extend(row.map(|mut row| {
                        row.heading.run = run;
                        row
                    }));
                }
            }
        }
    }
    rows
}

fn looks_same(a: &Row, b: &Row) -> bool {
    let words = |row: &Row| {
        (
            row.heading.pause.clone(),
            row.heading.title.clone(),
            row.heading.consequences.clone(),
            row.heading.isr.clone(),
        )
    };
    (&a.producer, &a.replicas, &a.consumer) == (&b.producer, &b.replicas, &b.consumer)
        && words(a) == words(b)
}
