//! Words the event of an entry, such as "leader 1 crashes".

use highwater_summary::answer::LeaderMove;
use highwater_summary::entry::{Elected, Entry, EntryEvent};
use highwater_summary::{ElectionKind, FaultKind, Timeout};

use crate::arg::{assignment, broker_list};
use crate::describe::config_value;
use crate::headline::leader_move_name;
use crate::timeout::with_timeout;
use crate::{Arg, Key, Text, say};

/// The [`clause`] of the event, and another if it elects a broker that has failed.
pub fn clauses(text: &Text, entry: &Entry, timeout: Option<Timeout>) -> Vec<String> {
    let unnoticed = entry.election.filter(|it| it.is_away);
    let unnoticed = unnoticed.map(|it| say!(text, EntryWinnerAway, broker = it.election.winner));
    clause(text, entry, timeout)
        .into_iter()
        .chain(unnoticed)
        .collect()
}

/// The event with its election, if there is either. `timeout` is the setting to name.
pub fn clause(text: &Text, entry: &Entry, timeout: Option<Timeout>) -> Option<String> {
    let event = entry.event.as_ref();
    let cause = event.map(|it| with_timeout(text, event_clause(text, entry, it), timeout));
    let Some(elected) = entry.election else {
        return cause;
    };

    let broker = elected.election.winner;
    Some(match cause {
        Some(_) if event == Some(&EntryEvent::Fault(FaultKind::Shutdown)) => {
            say!(
                text,
                EntryHandover,
                who = subject(text, entry),
                n = entry.brokers.len(),
                broker
            )
        }
        Some(cause) => with_kind(text, say!(text, EntryAndElects, cause, broker), elected),
        None => with_kind(text, say!(text, EntryElects, broker), elected),
    })
}

/// Adds what is unusual about an election to its `cause` clause.
fn with_kind(text: &Text, cause: String, elected: Elected) -> String {
    match elected.election.kind {
        ElectionKind::Handover if elected.change != LeaderMove::Failover => {
            say!(
                text,
                EntryPlanned,
                cause,
                change = leader_move_name(elected.change)
            )
        }
        ElectionKind::FromIsr | ElectionKind::Handover => cause,
        ElectionKind::FromElr => say!(text, EntryFromElr, cause),
        ElectionKind::LastKnownLeader => say!(text, EntryLastKnownLeader, cause),
        ElectionKind::Unclean => say!(text, EntryUnclean, cause),
    }
}

/// Names the entry's brokers, such as "leader 1" or "brokers 2 and 3".
fn subject(text: &Text, entry: &Entry) -> String {
    match entry.leader {
        Some(broker) if entry.brokers.iter().eq([broker]) => say!(text, EntryLeader, broker),
        _ => say!(text, TheBrokers, brokers = broker_list(&entry.brokers)),
    }
}

fn event_clause(text: &Text, entry: &Entry, event: &EntryEvent) -> String {
    let brokers = broker_list(&entry.brokers);
    let n = brokers.len();
    match *event {
        EntryEvent::Fault(kind) => fault_clause(text, &subject(text, entry), n, kind),
        EntryEvent::Repair(kind) => repair_clause(text, &subject(text, entry), n, kind),
        EntryEvent::Restart { must_wait: false } => say!(text, EntryRestart, brokers),
        EntryEvent::Restart { must_wait: true } => say!(text, EntryRestartWaits, brokers),
        EntryEvent::SessionExpired(_) => say!(text, EntryDeclaredDead, brokers),
        EntryEvent::OldSessionExpired(_) => say!(text, EntryOldSession, brokers),
        EntryEvent::LeftIsr(_) => say!(text, EntryLeftIsr, brokers),
        EntryEvent::TooFarBehind => {
            let cause = say!(text, EntryLeftIsr, brokers);
            say!(
                text,
                CauseWithLimit,
                cause,
                limit = "replica.lag.max.messages"
            )
        }
        EntryEvent::JoinedIsr => say!(text, EntryJoinedIsr, brokers),
        EntryEvent::ControllerDown => say!(text, EntryControllerDown),
        EntryEvent::ControllerUp => say!(text, EntryControllerUp),
        EntryEvent::ConfigSet(name, ref value) => {
            say!(
                text,
                EntryConfigSet,
                name,
                value = config_value(text, value)
            )
        }
        EntryEvent::Reassignment(ref replicas) => {
            say!(
                text,
                EntryReassignment,
                replicas = assignment(text, replicas)
            )
        }
        EntryEvent::ReassignmentCancelled => say!(text, EntryReassignmentCancelled),
        EntryEvent::Timeout(timeout) => Arg::Said(expiry_key(timeout)).write(text),
    }
}

/// `who` names `n` brokers.
fn fault_clause(text: &Text, who: &str, n: usize, kind: FaultKind) -> String {
    match kind {
        FaultKind::Crash => say!(text, EntryCrash, who, n),
        FaultKind::PowerLoss => say!(text, EntryPowerLoss, who, n),
        FaultKind::DiskLoss => say!(text, EntryDiskLoss, who, n),
        FaultKind::Shutdown => say!(text, EntryShutdown, who, n),
        FaultKind::Freeze => say!(text, EntryFreeze, who, n),
        FaultKind::Blackhole => say!(text, EntryBlackhole, who, n),
        FaultKind::Isolation => say!(text, EntryIsolation, who, n),
        FaultKind::Fencing => say!(text, EntryFencing, who),
        FaultKind::Stall => say!(text, EntryStall, who, n),
        FaultKind::SlowFetch => say!(text, EntrySlowFetch, who, n),
        FaultKind::Cut(to) => say!(text, EntryCut, who, n, to),
        FaultKind::HeldLink(to) => say!(text, EntryHeldLink, who, to),
        FaultKind::SlowLink(to) => say!(text, EntrySlowLink, who, to),
    }
}

fn repair_clause(text: &Text, who: &str, n: usize, kind: FaultKind) -> String {
    match kind {
        FaultKind::Crash
        | FaultKind::PowerLoss
        | FaultKind::DiskLoss
        | FaultKind::Shutdown
        | FaultKind::Freeze => say!(text, EntryRunsAgain, who, n),
        FaultKind::Blackhole | FaultKind::Isolation => say!(text, EntryReconnected, who, n),
        FaultKind::Fencing => say!(text, EntryUnfenced, who),
        FaultKind::Stall => say!(text, EntryFetchesAgain, who, n),
        FaultKind::SlowFetch => say!(text, EntryFullSpeed, who, n),
        FaultKind::Cut(to) | FaultKind::HeldLink(to) | FaultKind::SlowLink(to) => {
            say!(text, EntryLinkRestored, who, to)
        }
    }
}

/// What happens when `timeout` runs out.
fn expiry_key(timeout: Timeout) -> Key {
    match timeout.setting {
        "request.timeout.ms" => Key::EntryRequestTimeout,
        "consumer.request.timeout.ms" => Key::EntryFetchTimeout,
        "metadata.max.age.ms" => Key::EntryMetadataRefresh,
        "socket.connection.setup.timeout.ms" => Key::EntryConnectionTimeout,
        "controller.quorum.fetch.timeout.ms" => Key::EntryControllerElected,
        "transaction.timeout.ms" => Key::EntryTransactionTimeout,
        "fetch.max.wait.ms" | "replica.fetch.wait.max.ms" => Key::EntryFetchReturns,
        _ => Key::EntryTimer,
    }
}
