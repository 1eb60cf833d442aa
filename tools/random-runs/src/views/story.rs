//! Checks that Story shows every loss, duplicate and long outage of a run, and no others.

use std::collections::BTreeSet;

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::settings::{Acks, FetchMode};
use highwater_core::sim::Run;
use highwater_diagram::steps::Label;
use highwater_diagram::story::{Role, Story, StoryRow};
use highwater_i18n::impact::duration;
use highwater_summary::answer::Data;
use highwater_summary::{LONG_WAIT, NOTICEABLE, Service, ServiceOutage};

use super::ViewInputs;
use crate::Case;

/// Checks that the Story view shows exactly the run's lost records, duplicates, and outages of 1 s
/// or more. Returns how many it shows, or 0 if the run hit the simulation limit or the story omits
/// scenes.
///
/// # Errors
///
/// Fails at the first difference between the story and the run.
pub fn check_story_completeness(case: &Case) -> Result<u64, String> {
    let views = ViewInputs::of(case.run());
    let story = views.story();
    if views.run.cut_off || story.rows.iter().any(|row| row.omitted > 0) {
        case.mark_incomplete();
        return Ok(0);
    }

    let all: Vec<String> = story
        .rows
        .iter()
        .flat_map(|row| client_labels(row))
        .collect();
    let is_loss = |label: &String| {
        label.contains(" lost") || label.ends_with(" gone") || label.ends_with(" offline")
    };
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

    let has_marker = all
        .iter()
        .any(|label| ["✕ COMMIT lost", "✕ ABORT lost"].contains(&&**label));
    match views.summary.answer.data {
        // `Data::Lost` does not say whether a transaction marker was lost too, so the story may
        // show one or not.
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

    check_resumed_writes(&views, &story)?;
    let outages = &views.summary.outages;
    let writes = check_story_shows_outages(&views.run, &story, "writes", &outages.writes)?;
    let reads = check_story_shows_outages(&views.run, &story, "reads", &outages.paused_reads)?;
    let problems = all
        .iter()
        .filter(|label| is_loss(label) || label.ends_with(" duplicated"));
    Ok(writes + reads + problems.count() as u64)
}

/// Checks that neither the story nor the summary lets writes resume while a send would wait a second
/// or more for a stalled member of the ISR.
fn check_resumed_writes(views: &ViewInputs, story: &Story) -> Result<(), String> {
    let settings = &views.run.scenario.settings;
    if settings.acks != Acks::All || settings.fetch_mode == FetchMode::Manual {
        return Ok(());
    }

    let ViewInputs { summary, .. } = views;
    let stalls = summary.index.spans(|status| {
        // A replaced leader may acknowledge the send instead.
        let leader = status
            .partition
            .leader
            .filter(|_| status.leaders.minus(&status.replaced) == status.leaders)?;
        let is_stalled = |id| status.paused.contains(id) || status.cannot_reach_leader(id);
        let followers = status.leader_isr.without(leader);
        followers.iter().any(is_stalled).then_some(())
    });

    for outage in summary.outages.long_outages(Service::Writes) {
        let Some(end) = outage.period.end else {
            continue;
        };
        let later = end.plus(LONG_WAIT);
        let would_wait = later <= views.run.end
            && stalls
                .iter()
                .any(|it| it.start <= end && later < it.end_or_forever());

        // Another outage of the same length has the same words.
        let length = duration(outage.length());
        let all = summary.outages.long_outages(Service::Writes);
        let alike = all.filter(|it| duration(it.length()) == length).count();
        let words = format!("resume after {length}");
        let labels = story.rows.iter().flat_map(|row| &row.producer.labels);
        let labels = labels.filter(|label| label.text().replace('\u{a0}', " ").ends_with(&words));
        let resumes = labels.count() >= alike
            || !summary
                .outages
                .writes
                .iter()
                .any(|it| it.period.contains(end.plus(NOTICEABLE)));
        if would_wait && resumes {
            return Err(format!(
                "writes resume at {end} ms, although a follower in the ISR is stalled"
            ));
        }
    }
    Ok(())
}

/// Checks the story's outages of `name` ("writes" or "reads") against the `outages` of 1 s or more,
/// by first row, last row and duration. Returns the number of outages shown.
fn check_story_shows_outages(
    run: &Run,
    story: &Story,
    name: &str,
    outages: &[ServiceOutage],
) -> Result<u64, String> {
    let number_at = |at: Millis| story.rows.partition_point(|row| row.start.at <= at).max(1);
    // An outage that a new leader ends can end in the row of its election, a moment earlier.
    let last_rows = |end: Millis| {
        let mut events = run.events.iter();
        let has_takeover =
            events.any(|it| it.at == end && matches!(it.kind, EventKind::BecameLeader { .. }));
        let early = if has_takeover { NOTICEABLE } else { Millis(0) };
        number_at(end.since(early))..=number_at(end)
    };
    let long = outages
        .iter()
        .filter(|outage| outage.length() >= Millis(1_000));
    let expected = long.map(|ServiceOutage { period, .. }| {
        let end = period
            .end
            .map(|end| (last_rows(end), duration(end.since(period.start))));
        // A send that left a moment before the fault starts the outage, but the fault's row tells it.
        let row_at = |at| story.rows[number_at(at) - 1].start.at;
        (
            row_at(period.start)..=row_at(period.start.plus(NOTICEABLE)),
            end,
        )
    });
    let expected: Vec<_> = expected.collect();

    // Like `expected`, this has the time of each outage's first row and, if it ends, its last row
    // and length. `check_story_rows` tells apart the rows of one millisecond.
    let mut shown = Vec::new();
    for row in &story.rows {
        for label in client_labels(row).map(|label| label.replace('\u{a0}', " ")) {
            let Some((words, length)) = read_outage_label(&label, name) else {
                continue;
            };
            let end = length.map(|length| (row.heading.number, length.to_owned()));
            let continues = ["resume", "still", "were"]
                .iter()
                .any(|it| words.contains(it));
            // "writes stay stopped" can be the first label of an outage that never ends, or a later
            // one.
            match shown.last_mut() {
                Some((_, open @ None)) if continues || words.contains("stay") => *open = end,
                _ if !continues => shown.push((row.start.at, end)),
                _ => {
                    return Err(format!(
                        "a row continues an outage that none began: {label}"
                    ));
                }
            }
        }
    }

    let mut pairs = shown.iter().zip(&expected);
    let agrees = pairs.all(|(shown, expected)| {
        expected.0.contains(&shown.0)
            && match (&shown.1, &expected.1) {
                (Some((row, length)), Some((rows, right))) => rows.contains(row) && length == right,
                (shown, expected) => shown.is_none() && expected.is_none(),
            }
    });
    if agrees && shown.len() == expected.len() {
        Ok(shown.len() as u64)
    } else {
        Err(format!(
            "the story has other outages of {name}: {shown:?}, not {expected:?}"
        ))
    }
}

/// The words and the duration of a label that tells of an outage of `name`.
fn read_outage_label<'a>(label: &'a str, name: &str) -> Option<(&'a str, Option<&'a str>)> {
    let is_outage = |words: &&str| words.contains("stop") || words.contains("resume");
    let words = label.strip_prefix(name).filter(is_outage)?;
    // A reason can follow a colon, and its "for" introduces no duration.
    let words = words.split_once(": ").map_or(words, |(state, _)| state);
    let length = words.split_once(" for ").or(words.split_once(" after "));
    Some((words, length.map(|(_, length)| length)))
}

/// The durations that a story gives to the outages of `name`.
pub(super) fn outage_lengths(story: &Story, name: &str) -> impl Iterator<Item = String> {
    let labels = story.rows.iter().flat_map(|row| client_labels(row));
    labels.filter_map(move |label| {
        let label = label.replace('\u{a0}', " ");
        Some(read_outage_label(&label, name)?.1?.to_owned())
    })
}

fn client_labels(row: &StoryRow) -> impl Iterator<Item = String> {
    let both = row.producer.labels.iter().chain(&row.consumer.labels);
    both.map(Label::text)
}

/// Checks that `labels` list the `expected` records: "m1, m3–m5" lists 1, 3, 4 and 5. A list
/// shortened with "more" may omit some.
fn check_records_in_labels<'a>(
    kind: &str,
    labels: impl Iterator<Item = &'a String>,
    expected: impl Iterator<Item = u64>,
) -> Result<(), String> {
    let mut named = BTreeSet::new();
    let mut is_shortened = false;
    for word in labels.flat_map(|label| label.split([' ', ','])) {
        let number = |name: &str| name.strip_prefix('m')?.parse::<u64>().ok();
        let (first, last) = word.split_once('–').unwrap_or((word, word));
        if let (Some(first), Some(last)) = (number(first), number(last)) {
            named.extend(first..=last);
        }
        is_shortened |= word == "more";
    }

    let expected: BTreeSet<u64> = expected.collect();
    if named == expected || (is_shortened && named.is_subset(&expected)) {
        Ok(())
    } else {
        Err(format!(
            "the story has other {kind}: {named:?}, not {expected:?}"
        ))
    }
}
