//! Words the outages and waits of writes and reads.

use highwater_summary::answer::Period;
use highwater_summary::prevention::Traffic;
use highwater_summary::{ExitReason, OutageFinding, Part, Service};

use crate::answer::describe_delay;
use crate::arg::{Arg, broker_list};
use crate::entry::{event_clause, sentence, wait_clause};
use crate::impact::duration;
use crate::prevention::traffic_name;
use crate::timeout::{describe_timeout, with_timeout};
use crate::{Key, Text, say};

/// Says how long a client waited, what for, or what will end the wait.
pub fn describe(text: &Text, finding: &OutageFinding) -> String {
    match finding {
        &OutageFinding::Outage {
            part,
            period,
            is_idle,
            only_acks_all,
        } => outage_sentence(text, part, period, is_idle, only_acks_all),
        OutageFinding::OtherOutage {
            service,
            period,
            began,
        } => {
            let traffic = traffic_name((*service).into());
            let from = duration(period.start);
            let cause = match period.end {
                Some(end) => say!(text, OtherOutage, traffic, from, to = duration(end)),
                None => say!(text, OtherOutageLasts, traffic, from),
            };
            match began
                .as_ref()
                .and_then(|entry| event_clause(text, entry, None))
            {
                Some(event) => sentence(text, say!(text, OtherOutageWhen, cause, event)),
                None => sentence(text, cause),
            }
        }
        OutageFinding::StillStopped(service, phase) => {
            let clients = Traffic::from(*service);
            let why = wait_clause(text, clients, phase);
            say!(text, StillStopped, traffic = traffic_name(clients), why)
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
        OutageFinding::Because(phase) => sentence(text, wait_clause(text, Traffic::Writes, phase)),
        OutageFinding::OutageAtRefresh {
            broker,
            traffic,
            timeout,
        } => {
            let timeout = describe_timeout(text, timeout);
            say!(
                text,
                OutageAtRefresh,
                broker,
                traffic = traffic_name(*traffic),
                timeout
            )
        }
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
                    let cause = say!(text, ExitedInOldSession, brokers);
                    sentence(text, with_timeout(text, cause, Some(*session)))
                }
                ExitReason::RegistrationTimeout => say!(text, ExitedUnregistered, brokers),
                ExitReason::LongerLog { hangs: true } => say!(text, HungWithLongerLog, brokers),
                ExitReason::LongerLog { hangs: false } => say!(text, ExitedWithLongerLog, brokers),
            }
        }
        OutageFinding::StartIgnored { broker, at } => {
            say!(text, StartIgnored, broker, at = duration(*at))
        }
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
