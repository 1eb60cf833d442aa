//! Words the outages and waits of writes and reads.

use highwater_summary::answer::Period;
use highwater_summary::{ExitReason, OutageFinding, Part, Service};

use super::cause::{self, cause_clause};
use super::{delay, fault, repair};
use crate::answer::describe_delay;
use crate::arg::{Arg, broker_list};
use crate::impact::{blocker, duration};
use crate::prevention::traffic_name;
use crate::{Key, Text, say};

/// Says how long a client waited, what for, or what will end the wait.
pub fn describe(text: &Text, finding: &OutageFinding) -> Vec<String> {
    let only = match finding {
        &OutageFinding::Outage {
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
        OutageFinding::LeaderLostContact {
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
        OutageFinding::CutOffFromFollowers(brokers) => {
            say!(text, LeaderCutOff, brokers = broker_list(brokers))
        }
        OutageFinding::MinIsrUnenforced => say!(text, MinIsrUnenforced),
        &OutageFinding::Waited {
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
        OutageFinding::InitialHidden {
            offsets,
            period,
            is_dropped,
        } => match period.duration().map(duration) {
            Some(time) if *is_dropped => say!(text, InitialHiddenThenDropped, offsets, time),
            Some(time) => say!(text, InitialHidden, offsets, time),
            None => say!(text, InitialStillHidden, offsets),
        },
        OutageFinding::Durations(service, delays) => {
            let name = Arg::Said(match service {
                Service::Writes => Key::AnswerWrites,
                Service::Reads => Key::AnswerReads,
            });
            let mut each = delays.iter().map(|delay| describe_delay(text, *delay));
            let list = text.join(Key::AnswerClauses, &mut each);
            say!(text, VerdictDurations, name, list)
        }
        OutageFinding::Unbatched => say!(text, StallUnbatched),
        OutageFinding::Because(found) => say!(text, CauseWhole, cause = cause_clause(text, found)),
        OutageFinding::Delayed {
            faults,
            traffic,
            cause,
        } => return delay::delayed(text, faults, *traffic, cause),
        OutageFinding::Faults(faults) => fault::sentence(text, faults),
        OutageFinding::StillBlocked {
            writes,
            reads,
            cause,
            in_sync,
        } => return delay::still_blocked(text, *writes, *reads, cause, *in_sync),
        OutageFinding::EndsAtRebalance(timeout) => {
            say!(
                text,
                EndsAtRebalance,
                timeout = cause::describe_timeout(text, timeout)
            )
        }
        OutageFinding::OutageAtRefresh {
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
        OutageFinding::WritesStayBlocked(by) => {
            say!(text, WritesStayBlocked, why = blocker(text, by))
        }
        OutageFinding::MustRecover(needed) => repair::must_recover(text, needed),
        OutageFinding::ShutdownBlocked(brokers) => {
            say!(text, ShutdownWaited, brokers = broker_list(brokers))
        }
        OutageFinding::Exited {
            brokers,
            reason,
            session,
        } => {
            let brokers = broker_list(brokers);
            match reason {
                ExitReason::OldSession => {
                    let timeout = cause::describe_timeout(text, &cause::brief_timeout(*session));
                    say!(text, ExitedInOldSession, brokers, timeout)
                }
                ExitReason::RegistrationTimeout => say!(text, ExitedUnregistered, brokers),
                ExitReason::LongerLog { hangs: true } => say!(text, HungWithLongerLog, brokers),
                ExitReason::LongerLog { hangs: false } => say!(text, ExitedWithLongerLog, brokers),
            }
        }
        OutageFinding::StartIgnored { broker, at } => {
            say!(text, StartIgnored, broker, at = duration(*at))
        }
        OutageFinding::TimeoutInOutage { at, timeout } => say!(
            text,
            TimeoutInOutage,
            at = duration(*at),
            timeout = cause::describe_timeout(text, timeout)
        ),
    };
    vec![only]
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
