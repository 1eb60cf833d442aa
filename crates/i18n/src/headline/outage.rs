//! Words the outages and waits of writes and reads.

use highwater_summary::answer::Period;
use highwater_summary::{BrokerExit, ExitReason, Finding, Part, Service};

use super::cause::{self, cause_clause};
use super::{delay, fault, repair};
use crate::answer::describe_delay;
use crate::arg::{Arg, broker_list};
use crate::impact::{blocker, duration};
use crate::prevention::traffic_name;
use crate::{Key, Text, say};

/// Says how long a client waited, what for, or what will end the wait.
pub fn describe(text: &Text, finding: &Finding) -> String {
    match finding {
        &Finding::Outage {
            part,
            period,
            is_idle,
            is_longest,
            only_acks_all,
        } => {
            let statement = outage_sentence(text, part, period, is_idle, only_acks_all);
            if is_longest {
                statement
            } else {
                let at = duration(period.start);
                say!(text, OutageAt, at, text = statement)
            }
        }
        Finding::LeaderLostContact {
            broker,
            at,
            timeout,
        } => say!(
            text,
            LeaderLostContact,
            broker,
            at = duration(*at),
            setting = cause::describe_timeout(text, timeout)
        ),
        Finding::CutOffFromFollowers(brokers) => {
            say!(text, LeaderCutOff, brokers = broker_list(brokers))
        }
        Finding::MinIsrUnenforced => say!(text, MinIsrUnenforced),
        &Finding::Waited {
            part,
            record,
            period,
        } => {
            let record = text.record_name(record);
            match (part, period.duration().map(duration)) {
                (Part::Writes, Some(time)) => say!(text, StallAck, record, time),
                (Part::Writes, None) => say!(text, StillPending, record),
                (_, Some(time)) => say!(text, StallHidden, record, time),
                (_, None) => say!(text, StillHidden, records = record),
            }
        }
        Finding::InitialHidden {
            offsets,
            period,
            is_dropped,
        } => match period.duration().map(duration) {
            Some(time) if *is_dropped => say!(text, InitialHiddenThenDropped, offsets, time),
            Some(time) => say!(text, InitialHidden, offsets, time),
            None => say!(text, InitialStillHidden, offsets),
        },
        Finding::Durations(service, delays) => {
            let name = Arg::Said(match service {
                Service::Writes => Key::AnswerWrites,
                Service::Reads => Key::AnswerReads,
            });
            let mut each = delays.iter().map(|delay| describe_delay(text, *delay));
            let list = text.join(Key::AnswerClauses, &mut each);
            say!(text, VerdictDurations, name, list)
        }
        Finding::Unbatched => say!(text, StallUnbatched),
        Finding::Because(found) => say!(text, CauseWhole, cause = cause_clause(text, found)),
        Finding::Delayed {
            faults,
            traffic,
            cause,
        } => delay::delayed(text, faults, *traffic, cause),
        Finding::Faults(faults) => fault::sentence(text, faults),
        Finding::StillBlocked {
            writes,
            reads,
            cause,
        } => delay::still_blocked(text, *writes, *reads, cause),
        Finding::EndsAtRebalance(timeout) => {
            say!(
                text,
                EndsAtRebalance,
                timeout = cause::describe_timeout(text, timeout)
            )
        }
        Finding::OutageAtRefresh {
            broker,
            traffic,
            timeout,
        } => {
            let timeout = cause::describe_timeout(text, timeout);
            say!(
                text,
                OutageAtRefresh,
                broker,
                traffic = traffic_name(*traffic),
                timeout
            )
        }
        Finding::WritesStayBlocked(by) => say!(text, WritesStayBlocked, why = blocker(text, by)),
        Finding::MustRecover(needed) => repair::must_recover(text, needed),
        Finding::ShutdownBlocked(brokers) => say!(
            text,
            CauseWhole,
            cause = say!(text, ShutdownBlocked, brokers = broker_list(brokers))
        ),
        &Finding::Exited(BrokerExit { broker, reason }) => match reason {
            ExitReason::OldSession => say!(text, ExitedInOldSession, broker),
            ExitReason::RegistrationTimeout => say!(text, ExitedUnregistered, broker),
            ExitReason::LongerLog => say!(text, ExitedWithLongerLog, broker),
        },
        Finding::StartIgnored { broker, at } => {
            say!(text, StartIgnored, broker, at = duration(*at))
        }
        Finding::TimeoutInOutage { at, timeout } => say!(
            text,
            TimeoutInOutage,
            at = duration(*at),
            timeout = cause::describe_timeout(text, timeout)
        ),
        _ => unreachable!("`sentence` passes only this subject's findings"),
    }
}

fn outage_sentence(
    text: &Text,
    part: Part,
    period: Period,
    is_idle: bool,
    only_acks_all: bool,
) -> String {
    let name = Arg::Said(if only_acks_all {
        Key::AnswerWritesAcksAll
    } else {
        Key::AnswerWrites
    });
    let at = duration(period.start);
    match (part, period.duration(), is_idle) {
        (Part::Writes, None, _) if period.start.0 == 0 => say!(text, OutageWritesThroughout, name),
        (Part::Writes, None, _) => say!(text, OutageWritesSince, name, at),
        (_, None, _) => say!(text, OutageReadsSince, at),
        (_, Some(time), true) => say!(text, OutageWritesIdle, name, time = duration(time)),
        (Part::Writes, Some(time), _) => say!(text, OutageWrites, name, time = duration(time)),
        (_, Some(time), _) => say!(text, OutageReads, time = duration(time)),
    }
}
