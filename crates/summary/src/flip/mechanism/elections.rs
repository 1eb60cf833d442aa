//! The rules that read the first election in which the two runs differ.

use highwater_core::kafka::event::ChangeReason;

use super::{Mechanism, Pair};
use crate::{Election, ElectionKind, NOTICEABLE};

pub(super) fn unclean(pair: Pair<'_>) -> Option<Mechanism> {
    let [_, loose] = first_difference(pair);
    let loose = loose.filter(|it| it.kind == ElectionKind::Unclean)?;
    Some(Mechanism::NoUncleanElection(loose.winner))
}

pub(super) fn elected_from_elr(pair: Pair<'_>) -> Option<Mechanism> {
    let [strict, loose] = first_difference(pair);
    let broker = strict.filter(|it| it.kind == ElectionKind::FromElr)?.winner;

    let index = &pair.loose.run.summary.index;
    let status = match loose {
        Some(election) => index.status_after_events(election.event.0),
        None => index.at(pair.loose.now),
    };
    let is_eligible = status.partition.candidates().contains(broker);
    (!is_eligible).then_some(Mechanism::ElectedFromElr(broker))
}

pub(super) fn passed_over_crashed(pair: Pair<'_>) -> Option<Mechanism> {
    let [strict, loose] = first_difference(pair);
    let loose = loose.filter(|it| it.kind == ElectionKind::FromIsr)?;
    let broker = loose.winner;
    if strict.is_some_and(|strict| strict.winner == broker && strict.at <= loose.at) {
        return None;
    }

    // The broker stopped being eligible when it registered after its crash.
    let changes = pair.strict.run.summary.index.partition_changes().iter();
    let exit = changes
        .filter(|change| change.at <= loose.at)
        .rfind(|change| change.before.candidates().contains(broker))?;
    let after_crash = ChangeReason::Registered {
        broker,
        clean: false,
    };
    (exit.reason == after_crash).then_some(Mechanism::PassedOverCrashed(broker))
}

/// The strict and the loose run's first elections that differ. A run may have none.
fn first_difference(pair: Pair<'_>) -> [Option<Election>; 2] {
    let mut strict = pair.strict.elections();
    let mut loose = pair.loose.elections();
    loop {
        match [strict.next(), loose.next()] {
            [Some(strict), Some(loose)] if is_same(strict, loose) => {}
            elections => return elections,
        }
    }
}

/// Steps that wait for each other can shift an election in time, and ELR takes the last member of
/// the ISR from another list. Neither alone makes a difference.
fn is_same(a: Election, b: Election) -> bool {
    a.winner == b.winner && (a.kind == b.kind || a.at.0.abs_diff(b.at.0) < NOTICEABLE.0)
}
