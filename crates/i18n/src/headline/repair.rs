//! Words what must recover before writes or reads can resume.
//!
//! The sentence lists each part of a [`Repair`] once. A broker appears in one of three ways:
//!
//! | The broker | Example |
//! |---|---|
//! | Has failed | "Writes need broker 2 to recover." |
//! | Is healthy, but has blocked links | "Writes need broker 2's links to be restored." |
//! | Has failed, and has blocked links | "Writes need broker 2, with its links, to recover." |
//!
//! If any few of several brokers will do, "at least 1 of brokers 2 and 3" takes its place.

use highwater_core::kafka::ids::{BrokerId, BrokerSet};
use highwater_summary::Repair;

use crate::arg::{broker_list, list};
use crate::prevention::traffic_name;
use crate::{Text, say};

pub fn must_recover(text: &Text, repair: &Repair) -> String {
    let failed = repair.all_of.minus(&repair.healthy);
    let healthy = repair.all_of.minus(&failed);
    let links = healthy.iter().map(|id| links_of(text, repair, id));
    // The links come first, because "broker 2 and broker 3's links" would be ambiguous.
    let parts = links.chain([
        repair.controller.then(|| say!(text, NodeController)),
        repair.producer_link.then(|| say!(text, RepairProducerLink)),
        (!failed.is_empty()).then(|| {
            let which = say!(text, TheBrokers, brokers = broker_list(&failed));
            with_links(text, repair, which, &failed, failed.len())
        }),
        (repair.needed > 0).then(|| some_of(text, repair)),
    ]);
    let list = list(text, parts.flatten().collect());

    let traffic = traffic_name(repair.traffic);
    let are_all_links =
        !repair.controller && repair.all_of.union(&repair.some_of) == repair.healthy;
    let mut cause = if are_all_links {
        say!(text, RepairLinksNeeded, traffic, list)
    } else {
        say!(text, RepairNeeded, traffic, list)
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

/// Names the brokers of which only some are needed, or their links.
fn some_of(text: &Text, repair: &Repair) -> String {
    let n = repair.needed;
    let which = say!(
        text,
        RepairSomeOf,
        n,
        brokers = broker_list(&repair.some_of)
    );
    if repair.some_of.minus(&repair.healthy).is_empty() {
        say!(text, RepairLinksOf, which)
    } else {
        with_links(text, repair, which, &repair.some_of, n)
    }
}

/// Adds their links to `which`, the name of `n` of `brokers`, if those need a repair too.
fn with_links(
    text: &Text,
    repair: &Repair,
    which: String,
    brokers: &BrokerSet,
    n: usize,
) -> String {
    if repair.links.iter().any(|(id, _)| brokers.contains(*id)) {
        say!(text, RepairWithLinks, which, n)
    } else {
        which
    }
}
