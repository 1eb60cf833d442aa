//! Explains what a record is waiting for at an instant, in one sentence per unmet condition.

use highwater_core::sim::waits::{Fact, Wait, waits};
use highwater_core::sim::{Instant, RecordVerdict, Run};

use super::Text;
use super::arg::{broker_list, record_range};
use crate::say;

/// Explains why a record is not yet acknowledged, committed or visible, or says that it is all
/// three. Also reports a loss up to that instant.
pub fn explain_record_wait(
    text: &Text,
    run: &Run,
    record: &RecordVerdict,
    instant: Instant,
) -> Vec<String> {
    let mut sentences: Vec<String> = waits(run, record, instant)
        .iter()
        .map(|(fact, wait)| sentence(text, record.record, *fact, wait))
        .collect();

    let name = record_range(record.record, 1);
    let lost = record
        .lost
        .filter(|since| (since.event.0 as usize) < run.events_before(instant));
    if let Some(since) = lost {
        let lost = say!(text, FactLost, at = since.at);
        let line = say!(text, RecordLine, records = name, facts = lost);
        sentences.push(say!(text, FullStop, sentence = line));
    } else if sentences.is_empty() {
        sentences.push(say!(text, WaitNothing, record = name));
    }
    sentences
}

/// Explains why a record is not yet acknowledged, committed or visible, as selected by `fact`.
pub fn sentence(text: &Text, record: u64, fact: Fact, wait: &Wait) -> String {
    let record = record_range(record, 1);
    let why = match wait {
        Wait::NotProduced(at) => return say!(text, WaitNotProduced, record, at),
        Wait::NoPromise => say!(text, WaitNoPromise),
        Wait::NothingToAsk => say!(text, WaitNothingToAsk),
        Wait::Backoff(at) => say!(text, WaitBackoff, at),
        Wait::RequestOnItsWay(broker) => say!(text, WaitRequestOnItsWay, broker),
        Wait::AnswerOnItsWay => say!(text, WaitAnswerOnItsWay),
        Wait::Refused(error) => say!(text, WaitRefused, error),
        Wait::NothingSent => say!(text, WaitNothingSent),
        Wait::NoAnswer => say!(text, WaitNoAnswer),

        Wait::InNoLog => say!(text, WaitInNoLog),
        Wait::NoLeader { isr, elr } if elr.is_empty() => say!(text, WaitNoLeaderNoElr, isr),
        Wait::NoLeader { isr, elr } => say!(text, WaitNoLeader, isr, elr),
        Wait::LeaderDown(broker) => say!(text, WaitLeaderDown, broker),
        Wait::LeaderNotReady(broker) => say!(text, WaitLeaderNotReady, broker),
        Wait::NotInLeadersLog { leader, has } if has.is_empty() => {
            say!(text, WaitInNobodysLog, leader)
        }
        Wait::NotInLeadersLog { leader, has } => {
            say!(text, WaitNotInLeadersLog, leader, has = broker_list(has))
        }
        Wait::BelowMinIsr { isr, min, hw } => say!(text, WaitBelowMinIsr, isr, min, hw),
        Wait::BeforeEpochStart {
            isr,
            min,
            follower,
            epoch,
            start,
        } => say!(text, WaitBeforeEpochStart, isr, min, follower, epoch, start),
        Wait::PositionsUnknown {
            leader,
            epoch,
            start,
            brokers,
        } => say!(
            text,
            WaitPositionsUnknown,
            leader,
            epoch,
            start,
            brokers = broker_list(brokers)
        ),
        Wait::Lacking {
            brokers,
            isr,
            hw,
            required,
        } => say!(
            text,
            WaitLacking,
            brokers = broker_list(brokers),
            isr,
            hw,
            required
        ),
        Wait::NotTold(brokers) => say!(text, WaitNotTold, brokers = broker_list(brokers)),
        Wait::NextLook => say!(text, WaitNextLook),

        Wait::OpenTransaction { first, lso } => say!(text, WaitOpenTransaction, first, lso),
        Wait::Aborted => say!(text, WaitAborted),
        Wait::FollowersHw { broker, hw } => say!(text, WaitFollowersHw, broker, hw),

        Wait::NotCommitted => say!(text, WaitNotCommitted),
    };

    match fact {
        Fact::Acknowledged => say!(text, WaitAcknowledged, record, why),
        Fact::Committed => say!(text, WaitCommitted, record, why),
        Fact::Visible => say!(text, WaitVisible, record, why),
    }
}

#[cfg(test)]
mod tests;
