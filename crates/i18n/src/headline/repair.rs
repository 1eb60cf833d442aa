//! Words what must recover before writes or reads can resume.
//!
//! The sentence lists each part of a [`Repair`] once. A broker appears in one of three ways:
//!
//! | The broker | Example |
//! |---|---|
//! | Has failed | "To write again, bring back broker 2." |
//! | Is healthy, but has blocked links | "To write again, restore broker 2's links." |
//! | Has failed, and has blocked links | "To write again, bring back broker 2, and restore its links." |
//!
//! If any few of several brokers will do, "broker 2 or 3" or "2 of brokers 1, 2 and 3" takes its
//! place.

use highwater_core::kafka::ids::BrokerId;
use highwater_summary::Repair;
use highwater_summary::prevention::Traffic;

use crate::arg::{broker_list, either_broker, list};
use crate::{Text, say};

pub fn must_recover(text: &Text, repair: &Repair) -> String {
    let failed = repair.all_of.minus(&repair.healthy);
    let has_failed_choice = !repair.some_of.minus(&repair.healthy).is_empty();

    let mut absent = Vec::new();
    if repair.controller {
        absent.push(say!(text, NodeController));
    }
    if !failed.is_empty() {
        absent.push(say!(text, TheBrokers, brokers = broker_list(&failed)));
    }
    let mut returning = failed.clone();
    let mut n = failed.len();
    if has_failed_choice {
        absent.push(some_of(text, repair, absent.is_empty()));
        returning = returning.union(&repair.some_of);
        n += repair.needed;
    }

    let mut links = Vec::new();
    if repair.links.iter().any(|(id, _)| returning.contains(*id)) {
        links.push(say!(text, RepairOwnLinks, n));
    }
    let healthy = repair.all_of.minus(&failed);
    links.extend(healthy.iter().filter_map(|id| links_of(text, repair, id)));
    if repair.producer_link {
        links.push(say!(text, RepairProducerLink));
    }
    if repair.needed > 0 && !has_failed_choice {
        let which = some_of(text, repair, links.is_empty());
        links.push(say!(text, RepairLinksOf, which));
    }

    let steps = match (absent.is_empty(), links.is_empty()) {
        (_, true) => say!(text, RepairBringBack, list = list(text, absent)),
        (true, _) => say!(text, RepairRestore, list = list(text, links)),
        _ => say!(
            text,
            RepairBoth,
            a = list(text, absent),
            b = list(text, links)
        ),
    };
    let mut cause = if repair.traffic == Traffic::Reads {
        say!(text, RepairForReads, steps)
    } else {
        say!(text, RepairForWrites, steps)
    };
    if let Some(min) = repair.min {
        let limit = format!("min.insync.replicas={min}");
        cause = say!(text, CauseWithLimit, cause, limit);
    }
    say!(text, CauseWhole, cause)
}

/// Names a healthy broker's blocked links, or both ends of the link if nothing else is listed.
fn links_of(text: &Text, repair: &Repair, broker: BrokerId) -> Option<String> {
    let mut links = repair.links.iter().filter(|(id, _)| *id == broker);
    let &(_, to) = links.next()?;
    // A link's two ends would blur into a list of other brokers.
    let is_alone = repair.all_of == repair.healthy && repair.all_of.len() == 1;
    Some(if is_alone && links.next().is_none() {
        say!(text, RepairLink, broker, to)
    } else {
        say!(text, RepairLinks, broker)
    })
}

/// Names the brokers of which only some are needed. "Or" is clear only if it `is_alone` in its list.
fn some_of(text: &Text, repair: &Repair, is_alone: bool) -> String {
    let (n, brokers) = (repair.needed, &repair.some_of);
    if n == 1 && is_alone {
        say!(text, RepairAnyOf, brokers = either_broker(text, brokers))
    } else {
        say!(text, RepairSomeOf, n, brokers = broker_list(brokers))
    }
}
