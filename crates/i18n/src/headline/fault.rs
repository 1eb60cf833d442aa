//! Names the faults that a script caused, as in "brokers 2 and 3 crashed at 2 s and 5 s".

use highwater_core::kafka::ids::BrokerSet;
use highwater_summary::{Fault, FaultKind, NamedFault};

use crate::arg::list;
use crate::impact::duration;
use crate::{Key, Locale, Text, say};

/// The runs of like faults, each of which takes one clause. Only English pairs a list of brokers
/// with a list of times: Korean and Chinese put the times first, so that a reader cannot tell which
/// is whose.
fn groups(locale: Locale, faults: &[NamedFault]) -> Vec<Vec<NamedFault>> {
    let is_alike = |known: &NamedFault, next: &NamedFault| {
        let (Fault::Broker(a, kind), Fault::Broker(b, other)) = (known.fault, next.fault) else {
            return false;
        };
        let is_simultaneous = known.at.map(duration) == next.at.map(duration);
        a != b && kind == other && (is_simultaneous || locale == Locale::En)
    };

    let mut groups: Vec<Vec<NamedFault>> = Vec::new();
    for next in faults {
        match groups.last_mut() {
            Some(group) if group.iter().all(|known| is_alike(known, next)) => group.push(*next),
            _ => groups.push(vec![*next]),
        }
    }
    groups
}

pub fn fit_one_clause(locale: Locale, faults: &[NamedFault]) -> bool {
    groups(locale, faults).len() <= 1
}

pub fn clauses(text: &Text, faults: &[NamedFault]) -> Vec<String> {
    let groups = groups(text.locale(), faults);
    groups.iter().map(|it| timed_clause(text, it)).collect()
}

pub fn sentence(text: &Text, faults: &[NamedFault]) -> String {
    let mut clauses = clauses(text, faults);
    let mut list = clauses.pop().unwrap_or_default();
    if !clauses.is_empty() {
        let a = text.join(Key::InjectedMore, &mut clauses.into_iter());
        list = say!(text, InjectedAnd, a, b = list);
    }
    say!(text, InjectedSentence, list)
}

/// The brokers that a pronoun after `faults` would refer to. A link has two ends, so none is clear.
pub fn subjects(faults: &[NamedFault]) -> Option<BrokerSet> {
    let subject = |named: &NamedFault| match named.fault {
        Fault::Broker(id, kind) if kind.peer().is_none() => Some(id),
        _ => None,
    };
    faults.iter().map(subject).collect()
}

fn timed_clause(text: &Text, group: &[NamedFault]) -> String {
    let mut times: Vec<String> = group.iter().filter_map(|it| it.at).map(duration).collect();
    if times.first() == times.last() {
        times.truncate(1);
    }

    let cause = clause(text, group);
    if times.is_empty() {
        cause
    } else {
        say!(text, InjectedAt, cause, at = list(text, times))
    }
}

fn clause(text: &Text, group: &[NamedFault]) -> String {
    let Fault::Broker(_, kind) = group[0].fault else {
        return say!(text, InjectedControllerDown);
    };
    let broker = |named: &NamedFault| match named.fault {
        Fault::Broker(id, _) => Some(id),
        Fault::ControllerDown => None,
    };
    let brokers: Vec<_> = group.iter().filter_map(broker).collect();

    match kind {
        FaultKind::Crash => say!(text, InjectedCrash, brokers),
        FaultKind::PowerLoss => say!(text, InjectedPowerLoss, brokers),
        FaultKind::DiskLoss => say!(text, InjectedDiskLoss, brokers),
        FaultKind::Shutdown => say!(text, InjectedShutdown, brokers),
        FaultKind::Freeze => say!(text, InjectedFreeze, brokers),
        FaultKind::Blackhole => say!(text, InjectedBlackhole, brokers),
        FaultKind::Isolation => say!(text, InjectedIsolation, brokers),
        FaultKind::Fencing => say!(text, InjectedFencing, brokers),
        FaultKind::Stall => say!(text, InjectedStall, brokers),
        FaultKind::SlowFetch => say!(text, InjectedSlowFetch, brokers),
        FaultKind::Cut(to) => say!(text, InjectedCut, brokers, to),
        FaultKind::HeldLink(to) => say!(text, InjectedHeldLink, brokers, to),
        FaultKind::SlowLink(to) => say!(text, InjectedSlowLink, brokers, to),
    }
}
