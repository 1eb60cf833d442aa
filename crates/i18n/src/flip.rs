//! Words the reply to a change of settings: "With SETTING, MECHANISM. GAIN, but PRICE."

use highwater_core::kafka::settings::Acks;
use highwater_summary::flip::{Flip, Mechanism, Recourse};
use highwater_summary::prevention::{ChangeCost, Traffic, main_costs};
use highwater_summary::results::{Effect, Harm, Interruption};
use highwater_summary::{ClientDelay, DelayKind, Service};

use crate::arg::broker_list;
use crate::impact::duration;
use crate::prevention::{describe_costs, traffic_name};
use crate::{Text, say};

/// The sentences of the reply to `flip`. `setting` is the toggle with its new value, if the change
/// was one, and `acks` is that of the new run. The `costs` of a fix, if any, replace the price.
pub fn describe(
    text: &Text,
    flip: &Flip,
    setting: Option<String>,
    acks: Acks,
    costs: &[ChangeCost],
) -> Vec<String> {
    let price = flip
        .price()
        .filter(|_| costs.is_empty() || flip.gain().is_none());
    let [gain, price] = [flip.gain(), price]
        .map(|effect| effect.map(|it| describe_effect(text, it, flip.is_loss_undecided)));
    let clause = match (gain, price) {
        (Some(gain), Some(price)) => say!(text, FlipBut, gain, price),
        (gain, price) => gain.or(price).unwrap_or_default(),
    };

    let mut sentences = match (setting, &flip.mechanism) {
        (None, _) => vec![say!(text, FlipWithChange, clause)],
        (Some(setting), None) => vec![say!(text, FlipWith, setting, clause)],
        (Some(setting), Some(mechanism)) => {
            let mechanism = if flip.is_stricter {
                towards_strict(text, mechanism, acks)
            } else {
                towards_loose(text, mechanism, acks)
            };
            vec![
                say!(text, FlipWith, setting, clause = mechanism),
                say!(text, FlipEffects, clause),
            ]
        }
    };
    if !costs.is_empty() {
        sentences.push(describe_costs(text, main_costs(costs)));
    }
    sentences
}

fn towards_strict(text: &Text, mechanism: &Mechanism, acks: Acks) -> String {
    match *mechanism {
        Mechanism::NoticesUndelivered => say!(text, MechanismNoticed),
        Mechanism::WaitsForAck(Some(Recourse::Retried)) => say!(text, MechanismRetried),
        Mechanism::WaitsForAck(Some(Recourse::ReportedError)) => say!(text, MechanismReported),
        Mechanism::WaitsForAck(None) if acks == Acks::All => say!(text, MechanismAckAfterIsr),
        Mechanism::WaitsForAck(None) => say!(text, MechanismAwaitsAck),
        Mechanism::Idempotence => say!(text, MechanismIdempotent),
        Mechanism::Retries => say!(text, MechanismRetries),
        Mechanism::RefusesBelowMinIsr => say!(text, MechanismRefuses),
        Mechanism::WaitsForFollowers(ref brokers) => {
            say!(text, MechanismWaited, brokers = broker_list(brokers))
        }
        Mechanism::TooFewToAck(n) => say!(text, MechanismTooFewToAck, n),
        Mechanism::TooFewToCommit(n) if acks == Acks::All => say!(text, MechanismTooFewToAck, n),
        Mechanism::TooFewToCommit(n) => say!(text, MechanismTooFewToCommit, n, acks),
        Mechanism::NoUncleanElection(broker) => say!(text, MechanismNotElected, broker),
        Mechanism::ElectedFromElr(broker) => say!(text, MechanismEligible, broker),
        Mechanism::PassedOverCrashed(broker) => say!(text, MechanismPassedOver, broker),
    }
}

fn towards_loose(text: &Text, mechanism: &Mechanism, acks: Acks) -> String {
    match *mechanism {
        Mechanism::NoticesUndelivered => say!(text, MechanismUnnoticed),
        Mechanism::WaitsForAck(_) if acks == Acks::None => say!(text, MechanismMovedOn),
        Mechanism::WaitsForAck(_) => say!(text, MechanismEarlyAck),
        Mechanism::Idempotence => say!(text, MechanismNotIdempotent),
        Mechanism::Retries => say!(text, MechanismNeverRetries),
        Mechanism::RefusesBelowMinIsr => say!(text, MechanismTakes),
        Mechanism::WaitsForFollowers(ref brokers) => {
            say!(text, MechanismNotWaited, brokers = broker_list(brokers))
        }
        Mechanism::TooFewToAck(n) => say!(text, MechanismEnoughToAck, n),
        Mechanism::TooFewToCommit(n) => say!(text, MechanismEnoughToCommit, n),
        Mechanism::NoUncleanElection(broker) => say!(text, MechanismElectedUnclean, broker),
        Mechanism::ElectedFromElr(broker) => say!(text, MechanismIneligible, broker),
        Mechanism::PassedOverCrashed(broker) => say!(text, MechanismElectedCrashed, broker),
    }
}

fn describe_effect(text: &Text, effect: Effect, is_loss_undecided: bool) -> String {
    let instead_of = |clause: String, before: u64, after: u64| {
        if before > 0 && after > 0 {
            say!(text, FlipInsteadOf, clause, before)
        } else {
            clause
        }
    };

    match effect {
        Effect::Harm {
            harm: Harm::Lost,
            after: 0,
            ..
        } if is_loss_undecided => say!(text, EffectNoLossYet),
        Effect::Harm {
            harm,
            before,
            after,
        } => instead_of(describe_harm(text, harm, after), before, after),
        Effect::Service {
            service,
            before,
            after,
        } => describe_interruption(text, service, before, after),
        Effect::FailedSends { after: 0, .. } => say!(text, EffectNoFailure),
        Effect::FailedSends { before, after } => {
            instead_of(say!(text, EffectFailures, n = after), before, after)
        }
        Effect::Leader(true) => say!(text, EffectLeader),
        Effect::Leader(false) => say!(text, EffectNoLeader),
        Effect::Acks(true) => say!(text, EffectAcks),
        Effect::Acks(false) => say!(text, EffectNoAcks),
        Effect::Copies { before, after: n } if n > before => say!(text, EffectMoreCopies, n),
        Effect::Copies { after: n, .. } => say!(text, EffectFewerCopies, n),
    }
}

fn describe_harm(text: &Text, harm: Harm, n: u64) -> String {
    match (harm, n) {
        (Harm::Lost, 0) => say!(text, EffectNoLoss),
        (Harm::Lost, _) => say!(text, EffectLost, n),
        (Harm::MarkerLost, 0) => say!(text, EffectMarkerKept),
        (Harm::MarkerLost, _) => say!(text, EffectMarkerLost),
        (Harm::LogsDiffer, 0) => say!(text, EffectEqualLogs),
        (Harm::LogsDiffer, _) => say!(text, EffectLogsDiffer, n),
        (Harm::Duplicated, 0) => say!(text, EffectNoDuplicate),
        (Harm::Duplicated, _) => say!(text, EffectDuplicated, n),
        (Harm::Reordered, 0) => say!(text, EffectInOrder),
        (Harm::Reordered, _) => say!(text, EffectReordered, n),
        (Harm::Skipped, 0) => say!(text, EffectNoSkip),
        (Harm::Skipped, _) => say!(text, EffectSkipped, n),
    }
}

fn describe_interruption(
    text: &Text,
    service: Service,
    before: Interruption,
    after: Interruption,
) -> String {
    let traffic = traffic_name(match service {
        Service::Writes => Traffic::Writes,
        Service::Reads => Traffic::Reads,
    });
    let was_only_late =
        before == Interruption::Waiting || before.delay().is_some_and(ClientDelay::is_wait);

    let instead_of = |clause: String, before: String| say!(text, FlipInsteadOf, clause, before);
    if let Some([old, n]) = Interruption::outage_counts(before, after) {
        return instead_of(say!(text, EffectStopCount, traffic, n), old.to_string());
    }

    let had_nothing_new = matches!(
        before,
        Interruption::FrozenHw(_) | Interruption::NothingNewSince(_)
    );
    let delay = match after {
        _ if had_nothing_new => return say!(text, EffectReadable),
        Interruption::None if was_only_late => return say!(text, EffectNoDelay, traffic),
        Interruption::None => return say!(text, EffectNoStop, traffic),
        Interruption::Ended(_) if !before.is_over() => return say!(text, EffectResumes, traffic),
        Interruption::Stopped(None) | Interruption::StoppedSince(_) => {
            return say!(text, EffectStopped, traffic);
        }
        Interruption::FrozenHw(_) | Interruption::NothingNewSince(_) => {
            return say!(text, EffectNothingNew);
        }
        Interruption::Waiting => return say!(text, EffectWaiting, traffic),
        Interruption::Ahead(_) => return say!(text, EffectOutageAhead, traffic),
        Interruption::Ended(delay) | Interruption::Stopped(Some(delay)) => delay,
    };

    let time = duration(delay.length());
    let clause = match delay.kind {
        DelayKind::NothingNew => say!(text, EffectPause, time),
        DelayKind::SlowAcks => say!(text, EffectSlowAcks, time),
        DelayKind::LateRecords => say!(text, EffectLateRecords, time),
        _ if !after.is_over() => say!(text, EffectStoppedFor, traffic, time),
        DelayKind::Stopped { count: 2.. } => say!(text, EffectStopsOften, traffic, time),
        DelayKind::Stopped { .. } | DelayKind::Unavailable => {
            say!(text, EffectStops, traffic, time)
        }
    };
    match before.delay() {
        Some(old) if before.is_over() == after.is_over() => {
            instead_of(clause, duration(old.length()).to_string())
        }
        _ => clause,
    }
}
