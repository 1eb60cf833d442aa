//! The evidence page's claims about Kafka's behaviour. A claim must hold both in recordings of real
//! clusters and when the simulator replays those recordings.
//!
//! Versions, records and brokers in the text come from the recordings. A refuted claim fails the
//! build; one without recordings is omitted.

mod checks;

use std::collections::BTreeSet;

use anyhow::{Context, Result, ensure};
use highwater_i18n::{Arg, Key, Text, keys};

use crate::facts::RecordingFacts;
use crate::history::Replay;

pub use checks::CLAIMS;

/// A statement about Kafka on the evidence page, such as "Acknowledged records were lost even with
/// ELR".
#[derive(Clone, Copy, Debug)]
pub struct Claim {
    /// The claim's HTML anchor on the evidence page.
    pub name: &'static str,
    pub title: Key,
    body: Key,
    /// The ids of the supporting recordings. An id `x` also matches variants with a dotted suffix,
    /// such as `x.elr`.
    pub recordings: &'static [&'static str],
    /// Checks the claim against its recordings, oldest release first, and returns the values for
    /// `body`.
    confirm: fn(&[SupportingRecording<'_>]) -> Result<PlaceholderValues>,
}

/// The values to insert into a claim's text. For example, `("records", "m3, m4")` fills
/// `{records}`.
pub type PlaceholderValues = Vec<(&'static str, String)>;

pub struct SupportingRecording<'a> {
    /// The recording and the simulator's replay of it.
    pub replay: &'a Replay,
    /// The outcomes, such as lost records, on which the real cluster and the simulator agree.
    pub facts: RecordingFacts,
}

impl SupportingRecording<'_> {
    fn release(&self) -> &str {
        &self.replay.trace.kafka
    }
}

pub struct ConfirmedClaim<'a> {
    pub claim: Claim,
    pub slots: PlaceholderValues,
    /// The supporting recordings, oldest Kafka version first.
    pub recordings: Vec<SupportingRecording<'a>>,
}

/// Checks each claim against its recordings. A claim with no recording in `all` is left out of the
/// result.
///
/// # Errors
/// Fails if a recording, or the simulator's replay of it, contradicts a claim.
pub fn confirm_all(all: &[Replay]) -> Result<Vec<ConfirmedClaim<'_>>> {
    CLAIMS
        .iter()
        .filter_map(|claim| confirm(*claim, all).context(claim.name).transpose())
        .collect()
}

impl ConfirmedClaim<'_> {
    /// Returns the claim's text, with its placeholders filled in from the recordings.
    pub fn describe(&self, text: &Text) -> String {
        // The catalogue identifies a placeholder by the position of its name in `SLOTS`.
        let arguments: Vec<_> = (0..)
            .zip(keys::SLOTS)
            .filter_map(|(slot, name)| {
                let (_, value) = self.slots.iter().find(|(own, _)| own == name)?;
                Some((slot, Arg::from(value)))
            })
            .collect();
        text.fill(self.claim.body, &arguments)
    }
}

fn confirm(claim: Claim, all: &[Replay]) -> Result<Option<ConfirmedClaim<'_>>> {
    let mut recordings = Vec::new();
    for replay in all
        .iter()
        .filter(|replay| claim.cites_recording(&replay.trace.id))
    {
        recordings.push(SupportingRecording {
            facts: verified_facts(replay)?,
            replay,
        });
    }
    recordings.sort_by_key(|recording| {
        let trace = &recording.replay.trace;
        (release_sort_key(&trace.kafka), trace.id.clone())
    });
    if recordings.is_empty() {
        return Ok(None);
    }

    let slots = (claim.confirm)(&recordings)?;
    Ok(Some(ConfirmedClaim {
        claim,
        slots,
        recordings,
    }))
}

/// Derives a recording's outcomes, such as lost records and truncations.
///
/// # Errors
/// Fails if the simulator's replay has different outcomes.
pub fn verified_facts(replay: &Replay) -> Result<RecordingFacts> {
    let min_isr = replay.trace.settings.min_insync_replicas;
    let recorded = RecordingFacts::of(&replay.recorded, min_isr);
    let model = RecordingFacts::of(&replay.model, min_isr);
    let id = &replay.trace.id;
    ensure!(
        recorded == model,
        "{id}: the cluster showed {recorded:?}, the model {model:?}"
    );
    Ok(recorded)
}

impl Claim {
    pub fn cites_recording(&self, id: &str) -> bool {
        self.recordings.iter().any(|name| {
            id.strip_prefix(name)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
        })
    }
}

/// Splits a release such as `3.7.2` into its numbers, so that releases can be ordered.
pub fn release_sort_key(release: &str) -> Vec<u32> {
    release
        .split('.')
        .filter_map(|part| part.parse().ok())
        .collect()
}

/// Formats record numbers as a list of names, such as `m3, m4`.
pub fn record_names(records: &BTreeSet<u64>) -> String {
    let names: Vec<String> = records.iter().map(|record| format!("m{record}")).collect();
    names.join(", ")
}
