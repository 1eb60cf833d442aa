//! Picks the safeguards to try, and orders them: alone, and then together.

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::{Script, names};
use highwater_core::sim::impact::Blocker;

use super::release::{self, is_upgrade};
use super::{Problem, Remedy, Safeguard, reassignment};
use crate::setting_names::{ACKS, MIN_ISR, REPLICATION_FACTOR, REQUEST_TIMEOUT, UNCLEAN};
use crate::trial::{AnalyzedRun, SettingsChange, config_steps};
use crate::{FailureFinding, Fault, Finding, SendLimit};

/// The most replicas that a remedy adds.
const MAX_ADDED_REPLICAS: usize = 3;

/// The values of `delivery.timeout.ms` to try. The first two are the defaults of the Java client
/// and of librdkafka.
const DELIVERY_TIMEOUTS: [Millis; 3] = [Millis(120_000), Millis(300_000), Millis(900_000)];

/// The values of `request.timeout.ms` to try. The first is the Java client's default.
const REQUEST_TIMEOUTS: [Millis; 3] = [Millis(30_000), Millis(60_000), Millis(300_000)];

/// One way to prevent a problem, as the changes that put it into effect, nearest to the current
/// settings first. It is empty if the script already has it.
type Measure = Vec<SettingsChange>;

/// A change of settings to rerun the script with.
#[derive(Clone, Debug, Default)]
pub(super) struct Candidate {
    pub change: SettingsChange,
    /// Whether the change is made of weaker settings instead of safeguards.
    pub is_trade_off: bool,
    /// Whether the new values also replace those of the script's `config` steps.
    pub edits_config_steps: bool,
    /// Whether the change is of no use unless it ends the whole problem, because a smaller one
    /// already lessens it.
    pub must_end_problem: bool,
    /// Whether the change is of no use unless writes and reads go on, because a smaller one leaves
    /// them stopped for good.
    pub must_stay_available: bool,
    /// Whether a first trial was undecided, so that this one gets a higher event limit.
    pub is_second_trial: bool,
    /// Whether the change is a remedy with idempotence added, against that remedy's duplicates or
    /// reordering.
    pub is_supplemented: bool,
    /// The indices of the [`Measure`]s that the change combines.
    measures: Vec<usize>,
}

impl Candidate {
    /// Whether the change is one measure, and not a combination.
    pub fn is_single(&self) -> bool {
        self.measures.len() == 1 && !self.is_supplemented
    }

    /// This candidate with idempotence, if its `remedy` for `script` duplicates or reorders records.
    pub fn with_idempotence(&self, script: &Script, remedy: &Remedy) -> Option<Candidate> {
        // Idempotence needs `acks=all`, which a trade-off may have given up.
        if !remedy.misdelivers() || (self.is_trade_off && self.change.get(ACKS).is_some()) {
            return None;
        }

        let idempotence = Safeguard::Idempotence.change(&self.change.apply(script)?)?;
        Some(Candidate {
            change: self.change.with(&idempotence),
            must_end_problem: !remedy.leaves_loss(),
            must_stay_available: remedy.leaves_partition_working(),
            is_supplemented: true,
            ..self.clone()
        })
    }

    fn adds_replicas(&self) -> bool {
        self.change.get(REPLICATION_FACTOR).is_some()
    }

    /// Whether this goes further than `found`, with more measures or more replicas.
    pub fn goes_beyond(&self, found: &Candidate) -> bool {
        self.adds_replicas() || self.measures.len() > found.measures.len()
    }

    /// Whether this is still worth trying once `found` has worked. Only the smallest remedies are
    /// listed, so larger combinations are not, and neither is `min.insync.replicas=3` after 2.
    /// More replicas are no alternative to a mere change of settings.
    pub fn is_alternative_to(&self, found: &Candidate) -> bool {
        if self.adds_replicas() && !found.adds_replicas() && !is_upgrade(&found.change) {
            return false;
        }
        if self.is_trade_off != found.is_trade_off {
            // A risk gains nothing on top of safeguards that work without it.
            return self.change.with(&found.change) != self.change;
        }
        self.measures.len() <= found.measures.len() && self.measures != found.measures
    }
}

/// The safeguards against `problem`, alone and then together, followed by more replicas and by the
/// trade-offs. If a `config` step would undo a change, the change is tried a second time with that
/// step edited.
pub(super) fn against_problem(original: AnalyzedRun<'_>, problem: &Problem) -> Vec<Candidate> {
    let script = original.script;
    let mut safeguards = combinations(&safeguards(original, problem));
    // To limit the reruns, more replicas are combined with at most one other measure.
    safeguards.retain(|it| !it.adds_replicas() || it.measures.len() <= 2);
    safeguards.sort_by_cached_key(Candidate::adds_replicas);

    let mut trade_offs = combinations(&trade_offs(original, problem));
    for candidate in &mut trade_offs {
        candidate.is_trade_off = true;
    }

    let mut all = Vec::new();
    for candidate in safeguards.into_iter().chain(trade_offs) {
        if config_steps::override_any(script, &candidate.change) {
            let edited = Candidate {
                edits_config_steps: true,
                ..candidate.clone()
            };
            all.extend([candidate, edited]);
        } else {
            all.push(candidate);
        }
    }
    all
}

/// The changes to try against a loss that a search has found in `cluster`, smallest first. An
/// upgrade is the last resort.
pub fn against_any_loss(cluster: &Script) -> Vec<SettingsChange> {
    let upgrade = release::upgrade_for_elr(cluster).filter(is_upgrade);
    let mut picked = vec![
        Safeguard::AcksAll,
        Safeguard::MinIsr(2),
        Safeguard::NoUncleanElection,
        Safeguard::Elr,
        Safeguard::ReplicationFactor(3),
    ];
    // If ELR needs an upgrade, it is added below, after all the changes that need none.
    picked.retain(|safeguard| *safeguard != Safeguard::Elr || upgrade.is_none());

    let measures: Vec<Measure> = picked
        .into_iter()
        .map(|safeguard| measure(cluster, [safeguard]))
        .collect();
    let mut all: Vec<SettingsChange> = combinations(&measures)
        .into_iter()
        .map(|candidate| candidate.change)
        .collect();
    // Without a third replica, min.insync.replicas=2 would stop writes at every restart.
    all.retain(|change| {
        cluster.settings().replicas.len() >= 3
            || change.get(MIN_ISR).is_none()
            || change.get(REPLICATION_FACTOR).is_some()
    });

    if let Some((upgrade, elr)) = upgrade.zip(Safeguard::Elr.change(cluster)) {
        let mut bases = [vec![SettingsChange::default()], all.clone()].concat();
        // An upgrade that turns unclean election off would make the bases with and without that
        // equal.
        bases.retain(|base| upgrade.get(UNCLEAN).is_none() || base.get(UNCLEAN).is_some());
        all.extend(bases.iter().map(|base| base.with(&upgrade).with(&elr)));
    }
    all
}

fn measure(script: &Script, safeguards: impl IntoIterator<Item = Safeguard>) -> Measure {
    let changes = safeguards.into_iter().map(|each| each.change(script));
    changes.flatten().collect()
}

/// Kafka's safeguards against `problem`. A newer release comes last.
fn safeguards(original: AnalyzedRun<'_>, problem: &Problem) -> Vec<Measure> {
    let script = original.script;
    let factor = script.settings().replicas.len();
    if matches!(problem, Problem::Duplicate(_) | Problem::Reorder(_)) {
        return vec![measure(script, [Safeguard::Idempotence])];
    }
    if *problem == Problem::FailedSends {
        return vec![
            retries(script),
            measure(script, DELIVERY_TIMEOUTS.map(Safeguard::DeliveryTimeout)),
            longer_request_timeouts(original),
            more_replicas(original, problem),
        ];
    }

    let mut measures = vec![
        measure(script, [Safeguard::Elr]),
        measure(script, [Safeguard::AcksAll]),
        measure(script, [Safeguard::NoUncleanElection]),
        measure(script, (1..).take(factor).map(Safeguard::MinIsr)),
    ];
    if matches!(
        problem,
        Problem::Skip(_) | Problem::Stall { hidden: true, .. }
    ) {
        measures.push(measure(script, [Safeguard::ResetToEarliest]));
    }
    // `acks=1` makes the producer retry, without the waits of `acks=all`.
    if script.settings().acks == Acks::None && matches!(problem, Problem::Loss(_)) {
        measures.push(vec![SettingsChange::of(ACKS, 1)]);
    }
    measures.push(more_replicas(original, problem));

    let newer = release::newer_releases(script.settings());
    measures.push(newer.map(|to| release::upgrade(script, to)).collect());
    measures
}

/// Retries alone, and then with idempotence against their duplicates and reordering.
fn retries(script: &Script) -> Measure {
    let alone = Safeguard::Retries.change(script);
    let idempotent = Safeguard::Idempotence.change(script);
    let both = idempotent.map(|it| it.with(&alone.clone().unwrap_or_default()));
    alone.into_iter().chain(both).collect()
}

/// A longer `request.timeout.ms` helps if that failed a send. Before Kafka 2.1, it also limits the
/// time in the producer's queue.
fn longer_request_timeouts(original: AnalyzedRun<'_>) -> Measure {
    let verdict = &original.answer().full;
    let mut findings = verdict.title.iter().chain(&verdict.details);
    let has_failed_send = findings.any(|finding| match finding {
        Finding::Failure(FailureFinding::Failed { timeout, .. }) => timeout.is_some(),
        Finding::Failure(
            FailureFinding::TimedOut(_, expiry)
            | FailureFinding::RejectedBelowMinIsr {
                limit: Some(SendLimit::Timeout(expiry)),
                ..
            },
        ) => expiry.setting == REQUEST_TIMEOUT,
        _ => false,
    });
    if !has_failed_send {
        return Vec::new();
    }
    measure(
        original.script,
        REQUEST_TIMEOUTS.map(Safeguard::RequestTimeout),
    )
}

/// More replicas help against an outage, and wherever a lack of them hides records or fails sends.
fn more_replicas(original: AnalyzedRun<'_>, problem: &Problem) -> Measure {
    let can_help = match problem {
        Problem::Stall { .. } => problem.is_outage() || original.answer().reads.frozen_hw.is_some(),
        Problem::FailedSends => {
            let outages = original.impact.outages.iter();
            let mut holds = outages.flat_map(|outage| &outage.wait.holds);
            holds.any(|hold| {
                matches!(
                    hold.by,
                    Blocker::BelowMinIsr { .. } | Blocker::NoEligibleLeader(_)
                )
            })
        }
        _ => false,
    };
    if !can_help || fails_every_broker(original) {
        return Vec::new();
    }

    let script = original.script;
    (script.settings().replicas.len() + 1..=names::MAX_REPLICAS)
        .take(MAX_ADDED_REPLICAS)
        .map(|factor| reassignment(script, factor, None))
        .collect()
}

/// Whether several brokers, and all of the cluster, fail at once. An added one would be spared only
/// because the script does not know it.
fn fails_every_broker(original: AnalyzedRun<'_>) -> bool {
    let brokers = &original.script.settings().brokers;
    let faults = &original.summary.index.faults;
    let fails =
        |id, fault| matches!(fault, Fault::Broker(it, kind) if it == id && kind.peer().is_none());
    let mut instants = faults.chunk_by(|a, b| a.start == b.start);
    brokers.len() > 1
        && instants.any(|all| {
            brokers
                .iter()
                .all(|id| all.iter().any(|it| fails(*id, it.by)))
        })
}

/// The weaker settings that can end an outage, or free the HW, at the risk of a loss. `acks=0` is not
/// one, because it only hides failures.
fn trade_offs(original: AnalyzedRun<'_>, problem: &Problem) -> Vec<Measure> {
    let is_hw_frozen =
        matches!(problem, Problem::Stall { .. }) && original.answer().reads.frozen_hw.is_some();
    if !problem.is_outage() && !is_hw_frozen {
        return Vec::new();
    }

    let script = original.script;
    let settings = script.settings();
    let highest = config_steps::min_isr_values(script).max().unwrap_or(1);
    let highest = settings.effective_min_isr(highest) as usize;
    let lower = (1..highest.min(settings.replicas.len() + 1)).rev();
    let mut measures: Vec<Measure> =
        vec![lower.map(|min| SettingsChange::of(MIN_ISR, min)).collect()];
    if !problem.is_outage() {
        return measures;
    }

    if config_steps::unclean_values(script).any(|is_on| !is_on) {
        measures.push(vec![SettingsChange::of(UNCLEAN, true)]);
    }
    if settings.acks == Acks::All {
        measures.push(vec![SettingsChange::of(ACKS, 1)]);
    }

    // A weaker setting may lose records unless these accompany it. Without a weaker setting, the
    // search rejects them as trade-offs before it runs them.
    if settings.rules.elr_available {
        measures.push(measure(script, [Safeguard::Elr]));
    }
    measures.push(measure(script, [Safeguard::AcksAll]));
    measures
}

/// Every way to take one change each from one or more `measures`, the fewest measures first.
fn combinations(measures: &[Measure]) -> Vec<Candidate> {
    let mut all = vec![Candidate::default()];
    for (index, measure) in measures.iter().enumerate() {
        let mut extended = Vec::new();
        for base in &all {
            // To limit the reruns, only the newest of the releases is combined with other measures.
            let is_release = measure.first().is_some_and(is_upgrade);
            let skipped = if is_release && !base.measures.is_empty() {
                measure.len() - 1
            } else {
                0
            };
            extended.extend(measure[skipped..].iter().map(|change| Candidate {
                change: base.change.with(change),
                measures: [&base.measures[..], &[index]].concat(),
                ..Candidate::default()
            }));
        }
        all.extend(extended);
    }

    all.sort_by_cached_key(|candidate| candidate.measures.len());
    // The first candidate is the empty change that the others were built from.
    all.split_off(1)
}
