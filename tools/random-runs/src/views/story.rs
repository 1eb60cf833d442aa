//! Checks that Story shows every loss, duplicate and long outage of a run, and no others.

use std::collections::BTreeSet;

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::settings::{Acks, FetchMode};
use highwater_core::sim::Run;
use highwater_diagram::steps::{Label, Meaning};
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

    let with_meaning = |meaning| {
        let all = story.rows.iter().flat_map(|row| client_labels(row));
        all.filter(move |label| label.meaning == meaning)
    };
    let lost = views.summary.answer.data.lost_records().iter().copied();
    check_records_in_labels("losses", with_meaning(Meaning::LostRecords), lost)?;

    let records = views.verdict.records.iter();
    let duplicated = records.filter(|it| it.duplicated).map(|it| it.record);
    check_records_in_labels("duplicates", with_meaning(Meaning::Duplicates), duplicated)?;

    let initial: Vec<_> = with_meaning(Meaning::LostOffsets).collect();
    if initial.len() != views.verdict.lost_initial.len() {
        return Err(format!(
            "the story has other losses of earlier records: {initial:?}"
        ));
    }

    let has_marker = with_meaning(Meaning::LostMarker).next().is_some();
    match views.summary.answer.data {
        // `Data::Lost` does not say whether a transaction marker was lost too, so the story may
        // show one or not.
        Data::Lost { .. } => {}
        ref data if has_marker == matches!(data, Data::MarkerLost { .. }) => {}
        ref data => return Err(format!("the story disagrees on a lost marker: {data:?}")),
    }
    for row in &story.rows {
        if (row.heading.role == Role::Loss) != client_labels(row).any(is_loss) {
            return Err(format!(
                "the colour of row {} contradicts it",
                row.heading.number
            ));
        }
    }

    check_resumed_writes(&views, &story)?;
    let outages = &views.summary.outages;
    let shows = |service, all| check_story_shows_outages(&views.run, &story, service, all);
    let writes = shows(Service::Writes, &outages.writes)?;
    let reads = shows(Service::Reads, &outages.paused_reads)?;
    let all = story.rows.iter().flat_map(|row| client_labels(row));
    let problems = all.filter(|it| is_loss(it) || it.meaning == Meaning::Duplicates);
    Ok(writes + reads + problems.count() as u64)
}

fn is_loss(label: &Label) -> bool {
    use Meaning::{LostMarker, LostOffsets, LostRecords};
    matches!(label.meaning, LostRecords | LostOffsets | LostMarker)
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
        let labels = story.rows.iter().flat_map(|row| &row.producer.labels);
        let labels = labels.filter(|label| {
            matches!(label.meaning, Meaning::Outage { resumes: true, .. })
                && gives_length(label, outage.length())
        });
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

/// Checks the story's outages of `service` against the `outages` of 1 s or more,
/// by first row, last row and duration. Returns the number of outages shown.
fn check_story_shows_outages(
    run: &Run,
    story: &Story,
    service: Service,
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
            .map(|end| (last_rows(end), end.since(period.start)));
        // A send that left a moment before the fault starts the outage, but the fault's row tells it.
        let row_at = |at| story.rows[number_at(at) - 1].start.at;
        (
            row_at(period.start)..=row_at(period.start.plus(NOTICEABLE)),
            end,
        )
    });
    let expected: Vec<_> = expected.collect();

    // Like `expected`, this has the time of each outage's first row and, if it ends, its last row
    // and label. `check_story_rows` tells apart the rows of one millisecond.
    let mut shown = Vec::new();
    for row in &story.rows {
        let cell = match service {
            Service::Writes => &row.producer,
            Service::Reads => &row.consumer,
        };
        for label in &cell.labels {
            let Meaning::Outage { begins, ends, .. } = label.meaning else {
                continue;
            };
            let end = ends.then_some((row.heading.number, label));
            match shown.last_mut() {
                _ if begins => shown.push((row.start.at, end)),
                Some((_, open @ None)) => *open = end,
                _ => {
                    return Err(format!(
                        "a row continues an outage that none began: {label:?}"
                    ));
                }
            }
        }
    }

    let mut pairs = shown.iter().zip(&expected);
    let agrees = pairs.all(|(shown, expected)| {
        expected.0.contains(&shown.0)
            && match (&shown.1, &expected.1) {
                (Some((row, label)), Some((rows, length))) => {
                    rows.contains(row) && gives_length(label, *length)
                }
                (shown, expected) => shown.is_none() && expected.is_none(),
            }
    });
    if agrees && shown.len() == expected.len() {
        Ok(shown.len() as u64)
    } else {
        Err(format!(
            "the story has other outages of {service:?}: {shown:?}, not {expected:?}"
        ))
    }
}

fn gives_length(label: &Label, length: Millis) -> bool {
    let words = label.text().replace('\u{a0}', " ");
    words.ends_with(&format!(" {}", duration(length)))
}

fn client_labels(row: &StoryRow) -> impl Iterator<Item = &Label> {
    row.producer.labels.iter().chain(&row.consumer.labels)
}

/// Checks that `labels` list the `expected` records: "m1, m3–m5" lists 1, 3, 4 and 5. A list
/// shortened with "more" may omit some.
fn check_records_in_labels<'a>(
    kind: &str,
    labels: impl Iterator<Item = &'a Label>,
    expected: impl Iterator<Item = u64>,
) -> Result<(), String> {
    let mut named = BTreeSet::new();
    let mut is_shortened = false;
    for word in labels.flat_map(|label| label.strong.split([' ', ','])) {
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
