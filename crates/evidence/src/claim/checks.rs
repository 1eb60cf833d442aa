//! The evidence page's claims about Kafka, and the function that confirms each from its recordings.
//!
//! Each function gets its recordings oldest release first, and returns the values for the claim's
//! text. Where a loop overwrites those values, the text quotes the newest recording in that loop.

use std::collections::BTreeSet;

use anyhow::{Context, Result, bail, ensure};
use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::ids::BrokerId;
use highwater_core::scenario::trace::Observation;
use highwater_core::scenario::value::Action;
use highwater_i18n::Key;

use super::{Claim, PlaceholderValues, SupportingRecording, record_names, release_sort_key};
use crate::facts::{RecordingFacts, RefusedAfterAppend};
use crate::history::Replay;

/// All claims, in their order on the evidence page.
pub const CLAIMS: &[Claim] = &[
    Claim {
        name: "TruncateToHw",
        title: Key::FindingTruncateToHwTitle,
        body: Key::FindingTruncateToHw,
        recordings: &["history-truncate-to-hw"],
        confirm: confirm_truncate_to_hw,
    },
    Claim {
        name: "Divergence",
        title: Key::FindingDivergenceTitle,
        body: Key::FindingDivergence,
        recordings: &["history-divergence"],
        confirm: confirm_divergence,
    },
    Claim {
        name: "LastStanding",
        title: Key::FindingLastStandingTitle,
        body: Key::FindingLastStanding,
        recordings: &["last-replica-standing"],
        confirm: confirm_last_replica_loss,
    },
    Claim {
        name: "LastStandingKept",
        title: Key::FindingLastStandingKeptTitle,
        body: Key::FindingLastStandingKept,
        recordings: &[
            "last-replica-standing-clean",
            "last-replica-standing-isolated",
        ],
        confirm: confirm_elr_prevents_last_replica_loss,
    },
    Claim {
        name: "AfterAppend",
        title: Key::FindingAfterAppendTitle,
        body: Key::FindingAfterAppend,
        recordings: &["history-after-append"],
        confirm: confirm_error_after_append,
    },
    Claim {
        name: "MinIsrChange",
        title: Key::FindingMinIsrChangeTitle,
        body: Key::FindingMinIsrChange,
        recordings: &["min-isr-change-leaderless"],
        confirm: confirm_min_isr_change_empties_elr,
    },
];

/// Splits the recordings into `(old, new)` at the Kafka release that removed a behaviour, such as
/// losing records. Fails if there is no such release: both groups must be non-empty, and all of
/// `old` must predate `new`.
fn split_into_old_and_new_releases<'r, 'a>(
    recordings: &'r [SupportingRecording<'a>],
    has_old_behaviour: impl Fn(&RecordingFacts) -> bool,
) -> Result<(
    Vec<&'r SupportingRecording<'a>>,
    Vec<&'r SupportingRecording<'a>>,
)> {
    let (old, new): (Vec<_>, Vec<_>) = recordings.iter().partition(|r| has_old_behaviour(&r.facts));
    ensure!(!old.is_empty(), "no recording shows it");
    ensure!(!new.is_empty(), "every recording shows it");

    let newest = old.iter().map(|r| release_sort_key(r.release())).max();
    let oldest = new.iter().map(|r| release_sort_key(r.release())).min();
    ensure!(
        newest < oldest,
        "a version that shows it is newer than one that does not"
    );
    Ok((old, new))
}

fn join_releases(recordings: &[&SupportingRecording<'_>]) -> String {
    let mut list: Vec<_> = recordings.iter().map(|r| r.release()).collect();
    list.dedup();
    list.join(", ")
}

fn first_release(recordings: &[&SupportingRecording<'_>]) -> String {
    recordings.first().map_or("", |r| r.release()).to_owned()
}

fn last_release(recordings: &[&SupportingRecording<'_>]) -> String {
    recordings.last().map_or("", |r| r.release()).to_owned()
}

fn has_elr(recording: &&SupportingRecording<'_>) -> bool {
    recording.replay.trace.settings.elr_enabled()
}

fn broker_names<'b>(brokers: impl IntoIterator<Item = &'b BrokerId>) -> String {
    let names: Vec<String> = brokers.into_iter().map(BrokerId::to_string).collect();
    names.join(", ")
}

/// Confirms that old releases lose `acks=all` records because a follower truncates to its HW and
/// later becomes leader. Newer releases must lose no record.
fn confirm_truncate_to_hw(recordings: &[SupportingRecording<'_>]) -> Result<PlaceholderValues> {
    let (old, new) = split_into_old_and_new_releases(recordings, |facts| !facts.lost.is_empty())?;

    let mut slots = Vec::new();
    for SupportingRecording { replay, facts } in &old {
        let id = &replay.trace.id;
        ensure!(
            !replay.trace.settings.unclean_leader_election,
            "{id}: unclean election is on"
        );
        ensure!(
            facts.all_lost_records_used_acks_all(),
            "{id}: lost {:?}, of which acks=all confirmed {:?}",
            facts.lost,
            facts.acks_all
        );

        let to_hw = |cut: &&crate::facts::Truncation| {
            cut.hw == Some(cut.to) && cut.led_later && facts.lost.is_subset(&cut.records)
        };
        let cut = facts.truncations.iter().find(to_hw).with_context(|| {
            format!(
                "{id}: no follower that led later cut what was lost at its own HW: {:?}",
                facts.truncations
            )
        })?;
        slots = vec![
            ("record", record_names(&facts.lost)),
            ("follower", cut.broker.to_string()),
            ("from", cut.from.to_string()),
            ("hw", cut.to.to_string()),
        ];
    }

    for SupportingRecording { replay, facts } in &new {
        ensure!(
            facts.lost.is_empty() && !facts.acks_all.is_empty(),
            "{}: lost {:?}",
            replay.trace.id,
            facts.lost
        );
    }

    slots.push(("old", join_releases(&old)));
    slots.push(("new", first_release(&new)));
    Ok(slots)
}

/// Confirms that only old releases leave ISR members with different records after a power loss and
/// an unclean election.
fn confirm_divergence(recordings: &[SupportingRecording<'_>]) -> Result<PlaceholderValues> {
    let (old, new) =
        split_into_old_and_new_releases(recordings, |facts| facts.divergence.is_some())?;
    for SupportingRecording { replay, .. } in old.iter().chain(&new) {
        let settings = &replay.trace.settings;
        ensure!(
            settings.unclean_leader_election,
            "{}: unclean election is off",
            replay.trace.id
        );
        let power = count_actions(replay, |action| matches!(action, Action::PowerLoss { .. }));
        ensure!(power > 0, "{}: no power loss", replay.trace.id);
    }

    for SupportingRecording { replay, facts } in &new {
        // Lost records show that the unclean election took place (the ZooKeeper controller and
        // KRaft since 4.0 honour the setting). The returning replica must then have replaced its
        // divergent records with the leader's.
        let elected = !facts.lost.is_empty();
        ensure!(
            !elected || !facts.replaced.is_empty(),
            "{}: no record took the place of another",
            replay.trace.id
        );
    }
    let has_replacement = new.iter().any(|r| !r.facts.replaced.is_empty());
    ensure!(has_replacement, "no log was made to agree with another");

    let last = old.last().and_then(|r| r.facts.divergence.clone());
    let (offset, records) = last.context("nothing is different")?;
    let kept: Vec<_> = records
        .values()
        .map(|record| format!("m{record}"))
        .collect();
    Ok(vec![
        ("old", join_releases(&old)),
        ("new", first_release(&new)),
        ("offset", offset.to_string()),
        ("brokers", broker_names(records.keys())),
        ("records", kept.join(", ")),
    ])
}

/// Fails unless the recording has `min.insync.replicas=2` and unclean election disabled.
fn ensure_min_isr_2_and_clean_elections(replay: &Replay) -> Result<()> {
    let settings = &replay.trace.settings;
    ensure!(
        settings.min_insync_replicas == 2 && !settings.unclean_leader_election,
        "{}: other settings than min.insync.replicas 2 without unclean election",
        replay.trace.id
    );
    Ok(())
}

fn final_leader(replay: &Replay) -> Option<BrokerId> {
    let last = replay.recorded.moments.last();
    last.and_then(|moment| moment.state.leader.flatten())
}

/// Confirms that `acks=all` records are lost, even with ELR, when two replicas crash and the third
/// loses power.
fn confirm_last_replica_loss(recordings: &[SupportingRecording<'_>]) -> Result<PlaceholderValues> {
    let with_elr: Vec<_> = recordings.iter().filter(has_elr).collect();
    ensure!(!with_elr.is_empty(), "no recording with ELR");

    for SupportingRecording { replay, facts } in recordings {
        let (id, settings) = (&replay.trace.id, &replay.trace.settings);
        ensure_min_isr_2_and_clean_elections(replay)?;
        ensure!(
            !facts.lost.is_empty() && facts.all_lost_records_used_acks_all(),
            "{id}: lost {:?}, acks=all confirmed {:?}",
            facts.lost,
            facts.acks_all
        );

        let killed = killed_brokers(replay);
        let power = brokers_that_lost_power(replay);
        ensure!(
            killed.len() == 2 && power.len() == 1,
            "{id}: killed {killed:?}, lost power {power:?}"
        );
        ensure!(
            !settings.elr_enabled() || unclean_restarts_leave_elr(replay),
            "{id}: a killed member was in the ELR after it had come back"
        );

        let led = final_leader(replay);
        ensure!(
            led.is_some_and(|leader| power.contains(&leader)),
            "{id}: at the end {led:?} leads, power was lost by {power:?}"
        );
    }

    let newest = with_elr.last().context("no recording with ELR")?;
    let lost = &newest.facts.lost;
    ensure!(
        recordings.iter().all(|r| r.facts.lost == *lost),
        "the recordings lost different records"
    );

    Ok(vec![
        ("elr", join_releases(&with_elr)),
        ("records", record_names(lost)),
        ("count", lost.len().to_string()),
        ("crashed", broker_names(&killed_brokers(newest.replay))),
        (
            "power",
            broker_names(&brokers_that_lost_power(newest.replay)),
        ),
        (
            "min",
            newest.replay.trace.settings.min_insync_replicas.to_string(),
        ),
    ])
}

/// Confirms that ELR keeps every acknowledged record when the last ISR member loses power, provided
/// that another replica left the ISR through a clean stop or isolation instead of a crash.
fn confirm_elr_prevents_last_replica_loss(
    recordings: &[SupportingRecording<'_>],
) -> Result<PlaceholderValues> {
    for SupportingRecording { replay, facts } in recordings {
        let (id, settings) = (&replay.trace.id, &replay.trace.settings);
        ensure_min_isr_2_and_clean_elections(replay)?;
        if settings.elr_enabled() {
            ensure!(
                facts.lost.is_empty() && !facts.acks_all.is_empty(),
                "{id}: lost {:?}",
                facts.lost
            );
            let led = final_leader(replay);
            ensure!(
                led.is_some_and(|leader| !brokers_that_lost_power(replay).contains(&leader)),
                "{id}: at the end {led:?} leads"
            );
        }

        let clean_departures = count_actions(replay, |a| {
            matches!(a, Action::Stop(_) | Action::Isolate(_))
        });
        ensure!(
            clean_departures > 0 && brokers_that_lost_power(replay).len() == 1,
            "{id}: nobody was stopped cleanly or cut off before the power loss"
        );
    }

    let (elr, without): (Vec<_>, Vec<_>) = recordings.iter().partition(has_elr);
    let lost_without = without.iter().filter(|r| !r.facts.lost.is_empty());
    let kept = elr.last().context("no recording with ELR")?;
    Ok(vec![
        ("new", last_release(&elr)),
        ("kept", record_names(&kept.facts.acks_all)),
        ("lost_without", lost_without.count().to_string()),
        ("without", without.len().to_string()),
    ])
}

/// Confirms that an `acks=all` send can fail yet leave its record in the log, if the ISR falls
/// below `min.insync.replicas` while the send waits. Only old releases report
/// `NOT_ENOUGH_REPLICAS_AFTER_APPEND`; newer ones time out.
fn confirm_error_after_append(recordings: &[SupportingRecording<'_>]) -> Result<PlaceholderValues> {
    let mut first = 0;
    for SupportingRecording { replay, facts } in recordings {
        let [refused] = facts.refused_after_append.as_slice() else {
            bail!("{}: {:?}", replay.trace.id, facts.refused_after_append);
        };
        ensure!(
            refused.isr_fell && refused.kept,
            "{}: {refused:?}",
            replay.trace.id
        );
        let known = matches!(
            refused.error,
            KafkaError::NotEnoughReplicasAfterAppend | KafkaError::RequestTimedOut
        );
        ensure!(known, "{}: {refused:?}", replay.trace.id);
        first = refused.first;
    }

    let (old, new) = split_into_old_and_new_releases(recordings, |facts| {
        facts
            .refused_after_append
            .iter()
            .any(|r: &RefusedAfterAppend| r.error == KafkaError::NotEnoughReplicasAfterAppend)
    })?;
    Ok(vec![
        ("record", format!("m{first}")),
        ("old", last_release(&old)),
        ("new", first_release(&new)),
    ])
}

/// Confirms that changing `min.insync.replicas` empties a leaderless partition's ELR, forcing an
/// unclean election.
fn confirm_min_isr_change_empties_elr(
    recordings: &[SupportingRecording<'_>],
) -> Result<PlaceholderValues> {
    let mut slots = Vec::new();
    for SupportingRecording { replay, facts } in recordings {
        let emptied = facts.emptied.as_ref().with_context(|| {
            format!(
                "{}: no ELR was emptied by a change of configuration",
                replay.trace.id
            )
        })?;
        ensure!(
            !emptied.returned_unelected.is_empty() && emptied.ended_uncleanly,
            "{}: {emptied:?}",
            replay.trace.id
        );
        slots = vec![
            ("members", broker_names(&emptied.members)),
            ("back", broker_names(&emptied.returned_unelected)),
        ];
    }

    let all: Vec<&SupportingRecording<'_>> = recordings.iter().collect();
    slots.push(("versions", join_releases(&all)));
    Ok(slots)
}

fn recorded_actions(replay: &Replay) -> impl Iterator<Item = &Action> {
    let moments = replay.recorded.moments.iter();
    moments.flat_map(|moment| &moment.actions)
}

fn count_actions(replay: &Replay, wanted: impl Fn(&Action) -> bool) -> usize {
    recorded_actions(replay)
        .filter(|action| wanted(action))
        .count()
}

/// Whether restarting a killed ELR member always removed it from the ELR at once. Requires at least
/// one such restart.
fn unclean_restarts_leave_elr(replay: &Replay) -> bool {
    let killed = killed_brokers(replay);
    let mut left = Vec::new();
    for [before, after] in replay.recorded.moments.array_windows() {
        let starts = after.actions.iter().filter_map(|action| match action {
            Action::Start { broker, .. } if killed.contains(broker) => Some(*broker),
            _ => None,
        });
        let in_elr = |state: &Observation, broker| {
            state.elr.as_ref().is_some_and(|elr| elr.contains(broker))
        };
        left.extend(
            starts
                .filter(|broker| in_elr(&before.state, *broker))
                .map(|broker| !in_elr(&after.state, broker)),
        );
    }

    !left.is_empty() && left.iter().all(|left| *left)
}

fn killed_brokers(replay: &Replay) -> BTreeSet<BrokerId> {
    let killed = recorded_actions(replay).filter_map(|action| match action {
        Action::Kill(broker) => Some(*broker),
        _ => None,
    });
    killed.collect()
}

fn brokers_that_lost_power(replay: &Replay) -> BTreeSet<BrokerId> {
    let lost = recorded_actions(replay).filter_map(|action| match action {
        Action::PowerLoss { broker, .. } => Some(*broker),
        _ => None,
    });
    lost.collect()
}
