//! Describes script steps and their outcomes.

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::EventKind;
use highwater_core::scenario::value::{Produce, SkipReason, StepOutcome};
use highwater_core::scenario::{Action, ConfigChange, ElectionKind, Scenario, Step};
use highwater_core::sim::Run;

use super::arg::assignment;
use super::{Arg, Text};
use crate::impact::exact_duration;
use crate::say;

/// A short label for each step of a scenario, such as `send m3` or `crash broker 1`.
pub fn steps(text: &Text, scenario: &Scenario) -> Vec<String> {
    let mut next_record = Some(1);
    scenario
        .steps
        .iter()
        .map(|step| {
            let words = describe_step(text, &scenario.steps, step, next_record);
            next_record = next_record.and_then(|first| record_after_step(first, step));
            words
        })
        .collect()
}

/// Describes the step at `index`, or returns `#index` if there is none.
pub fn step_of_run(text: &Text, run: &Run, index: u32) -> String {
    let steps = &run.scenario.steps;
    let Some(step) = steps.get(index as usize) else {
        return format!("#{index}");
    };
    match &step.action {
        Action::Produce(call) if let Some(records) = sent_by_step(run, index) => {
            describe_produce(text, call, Some(records))
        }
        _ => describe_step(text, steps, step, record_after(&steps[..index as usize])),
    }
}

/// The first record and the number of records that a `produce` step sent, if it ran.
fn sent_by_step(run: &Run, index: u32) -> Option<(u64, u64)> {
    let began = run.steps.get(index as usize)?.event?;
    match run.events.get(began.0 as usize + 1)?.kind {
        EventKind::ProduceCalled {
            first_record,
            count,
            ..
        } => Some((first_record, count)),
        _ => None,
    }
}

/// Describes one of `steps`. A send begins at `next_record`, unless it resends the records of an
/// earlier step.
fn describe_step(text: &Text, steps: &[Step], step: &Step, next_record: Option<u64>) -> String {
    match &step.action {
        Action::Produce(
            call @ Produce {
                retry_of: Some(name),
                ..
            },
        ) => describe_produce(text, call, batch_records(steps, name)),
        action => describe_action(text, action, next_record),
    }
}

/// The first record and the number of records of the batch that `steps` call `name`.
fn batch_records<'a>(steps: &'a [Step], mut name: &'a str) -> Option<(u64, u64)> {
    // A resend names an earlier step, so one backward pass follows a chain of resends to its start.
    for (index, step) in steps.iter().enumerate().rev() {
        if let Action::Produce(call) = &step.action
            && call.id.as_deref() == Some(name)
        {
            match &call.retry_of {
                Some(earlier) => name = earlier,
                None => return Some((record_after(&steps[..index])?, call.records)),
            }
        }
    }
    None
}

/// The number of the first record that is sent after `steps`.
fn record_after(steps: &[Step]) -> Option<u64> {
    steps.iter().try_fold(1, record_after_step)
}

/// The number of the next record after a step that begins at record `first`. Once traffic has
/// started, only a run can tell.
fn record_after_step(first: u64, step: &Step) -> Option<u64> {
    match &step.action {
        Action::Traffic(_) => None,
        Action::Produce(call) if call.retry_of.is_none() => {
            Some(first.saturating_add(call.records))
        }
        _ => Some(first),
    }
}

/// Describes a script action. `first_record` lets a send name its records (`m3–m4`). With `None` it
/// counts them (`2 records`).
pub fn describe_action(text: &Text, action: &Action, first_record: Option<u64>) -> String {
    match action {
        Action::Traffic(traffic) => say!(
            text,
            StepTraffic,
            delay = exact_duration(traffic.interval()),
            wait = exact_duration(traffic.duration())
        ),
        Action::Produce(call) => {
            describe_produce(text, call, first_record.map(|first| (first, call.records)))
        }
        Action::Freeze(broker) => say!(text, StepFreeze, broker),
        Action::Thaw(broker) => say!(text, StepThaw, broker),
        Action::Wipe(broker) => say!(text, StepWipe, broker),
        Action::Blackhole(broker) => say!(text, StepBlackhole, broker),
        Action::Reassign(target) => say!(text, StepReassign, replicas = assignment(text, target)),
        Action::CancelReassignment => say!(text, StepCancelReassignment),
        Action::Retention(offset) => say!(text, StepRetention, offset),
        Action::Fetch {
            broker,
            rounds,
            lose_response: false,
        } => say!(text, StepFetch, n = rounds, broker),
        Action::Fetch { broker, rounds, .. } => say!(text, StepFetchLost, n = rounds, broker),
        Action::PauseFetch(broker) => say!(text, StepPauseFetch, broker),
        Action::ResumeFetch(broker) => say!(text, StepResumeFetch, broker),
        Action::SlowFetch { broker, delay } => say!(text, StepSlowFetch, broker, delay),
        Action::LimitFetch {
            broker,
            records: Some(n),
        } => say!(text, StepLimitFetch, broker, n),
        Action::LimitFetch { broker, .. } => say!(text, StepUnlimitFetch, broker),
        Action::CatchUp(broker) => say!(text, StepCatchUp, broker),

        Action::Stop(broker) => say!(text, StepStop, broker),
        Action::Kill(broker) => say!(text, StepKill, broker),
        Action::PowerLoss { broker, keep } => say!(text, StepPowerLoss, broker, keep),
        Action::Start { broker, clean, .. } => match clean {
            None => say!(text, StepStart, broker),
            Some(true) => say!(text, StepStartClean, broker),
            Some(false) => say!(text, StepStartUnclean, broker),
        },
        Action::Bounce { broker, keep } => match keep {
            None => say!(text, StepBounce, broker),
            Some(keep) => say!(text, StepBounceKeep, broker, keep),
        },
        Action::KillController => say!(text, StepKillController),
        Action::StartController => say!(text, StepStartController),

        Action::Isolate(broker) => say!(text, StepIsolate, broker),
        Action::Heal(broker) => say!(text, StepHeal, broker),
        Action::HealAll => say!(text, StepHealAll),
        Action::CutController(broker) => say!(text, StepCutController, broker),
        Action::HealController(broker) => say!(text, StepHealController, broker),
        Action::ControllerFailover => say!(text, StepFailover),
        Action::CancelFailover => say!(text, StepControllerReturn),
        Action::Cut(from, to) => say!(text, StepCut, from, to),
        Action::HealLink(from, to) => say!(text, StepHealLink, from, to),
        Action::Slow { from, to, latency } => say!(text, StepSlow, from, to, latency),
        Action::Hold { from, to } => say!(text, StepHold, from, to),
        Action::Release {
            from,
            to,
            count: None,
        } => say!(text, StepRelease, from, to),
        Action::Release {
            from,
            to,
            count: Some(n),
        } => say!(text, StepReleaseSome, n, from, to),
        Action::LoseNext { from, to } => say!(text, StepLoseNext, from, to),

        Action::HoldAlterPartition(broker) => say!(text, StepHoldAlter, broker),
        Action::ReleaseAlterPartition(broker) => say!(text, StepReleaseAlter, broker),
        Action::LoseAlterPartitionResponse(broker) => say!(text, StepLoseAlter, broker),
        Action::Fence(broker) => say!(text, StepFence, broker),
        Action::Unfence(broker) => say!(text, StepUnfence, broker),
        Action::HoldMetadata(broker) => say!(text, StepHoldMetadata, broker),
        Action::DeliverMetadata {
            broker,
            count: None,
        } => say!(text, StepDeliverMetadata, broker),
        Action::DeliverMetadata {
            broker,
            count: Some(n),
        } => say!(text, StepDeliverSome, broker, n),
        Action::Elect(ElectionKind::Preferred) => say!(text, StepElectPreferred),
        Action::Elect(ElectionKind::Unclean) => say!(text, StepElectUnclean),
        Action::Elect(ElectionKind::Named(broker)) => say!(text, StepElectNamed, broker),
        Action::SetConfig(ConfigChange::MinInsyncReplicas(n)) => {
            say!(text, StepSetConfig, name = "min.insync.replicas", value = n)
        }
        Action::SetConfig(ConfigChange::UncleanLeaderElection(on)) => say!(
            text,
            StepSetConfig,
            name = "unclean.leader.election.enable",
            value = if *on { "true" } else { "false" },
        ),
        Action::ProposeIsr(isr) => say!(text, StepProposeIsr, isr),
        Action::IsrCheck(broker) => say!(text, StepIsrCheck, broker),

        Action::Consume {
            offset, from: None, ..
        } => say!(text, StepConsume, offset),
        Action::Consume {
            offset,
            from: Some(broker),
            ..
        } => say!(text, StepConsumeFrom, offset, broker),
        Action::ListOffset { .. } => say!(text, StepListOffset),
        Action::EpochEnd { epoch, .. } => say!(text, StepEpochEnd, epoch),
        Action::RestartConsumer {
            offset,
            epoch: None,
        } => say!(text, StepRestartConsumer, offset),
        Action::RestartConsumer {
            offset,
            epoch: Some(epoch),
        } => say!(text, StepRestartConsumerEpoch, offset, epoch),
        Action::TransactionBegin => say!(text, StepTransactionBegin),
        Action::TransactionEnd { commit: true } => say!(text, StepCommit),
        Action::TransactionEnd { commit: false } => say!(text, StepAbort),
        Action::AwaitFenced(broker) => say!(text, StepAwaitFenced, broker),
        Action::AwaitUnfenced(broker) => say!(text, StepAwaitUnfenced, broker),
        Action::AwaitIsr(isr) => say!(text, StepAwaitIsr, isr),
        Action::AwaitAck(name) => say!(text, StepAwaitAck, name),
        Action::Wait(wait) => say!(text, StepWait, wait),
        Action::Check => say!(text, StepCheck),
    }
}

/// `batch` is the first record and the number of records, if they are known.
fn describe_produce(text: &Text, call: &Produce, batch: Option<(u64, u64)>) -> String {
    let records = match batch {
        Some((first, count)) => Arg::Records { first, count },
        None => Arg::SomeRecords(call.records),
    };
    let mut words = match (&call.retry_of, call.to, call.acks) {
        (Some(_), _, _) if batch.is_some() => say!(text, StepResend, records),
        (Some(name), _, _) => say!(text, StepRetry, name),
        (None, None, None) => say!(text, StepProduce, records),
        (None, Some(broker), None) => say!(text, StepProduceTo, records, broker),
        (None, None, Some(acks)) => say!(text, StepProduceAcks, records, acks),
        (None, Some(broker), Some(acks)) => say!(text, StepProduceToAcks, records, broker, acks),
    };

    if call.transactional {
        words = say!(text, StepTransactional, step = words);
    }
    if call.lose_request {
        words = say!(text, StepLoseRequest, step = words);
    }
    if call.lose_response {
        words = say!(text, StepLoseResponse, step = words);
    }
    words
}

/// Explains a step that returned a Kafka error or was skipped as impossible. `None` for every other
/// outcome.
pub fn outcome(text: &Text, outcome: &StepOutcome) -> Option<String> {
    match outcome {
        StepOutcome::Done | StepOutcome::NeverHappened => None,
        StepOutcome::Error(KafkaError::UnknownServerError) => Some(say!(text, OutcomeWithoutCode)),
        StepOutcome::Error(error) => Some(say!(text, OutcomeError, error)),
        StepOutcome::Impossible(reason) => Some(say!(
            text,
            OutcomeImpossible,
            reason = describe_skip_reason(text, *reason)
        )),
    }
}

fn describe_skip_reason(text: &Text, reason: SkipReason) -> String {
    match reason {
        SkipReason::NoBrokerRunning => say!(text, ImpossibleNoBroker),
        SkipReason::NoOpenTransaction => say!(text, ImpossibleNoTransaction),
        SkipReason::NoLeader => say!(text, ImpossibleNoLeader),
        SkipReason::BrokerRunning => say!(text, ImpossibleRunning),
        SkipReason::BrokerDown => say!(text, ImpossibleDown),
        SkipReason::BrokerUnresponsive => say!(text, ImpossibleUnresponsive),
        SkipReason::BrokerNotFrozen => say!(text, ImpossibleNotFrozen),
        SkipReason::RegistrationFailed => say!(text, ImpossibleToRegister),
        SkipReason::ControllerRunning => say!(text, ImpossibleControllerRunning),
        SkipReason::ControllerDown => say!(text, ImpossibleControllerDown),
        SkipReason::NotInRelease => say!(text, ImpossibleInRelease),
        SkipReason::IsrNotAllowed => say!(text, ImpossibleIsr),
    }
}

#[cfg(test)]
mod tests;
