//! Performs each way of recovering that an answer names, and checks that service resumes.

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::{Action, Scenario, Step, When};
use highwater_core::sim::{self, Run};
use highwater_summary::prevention::Traffic;
use highwater_summary::{Answer, Finding, LONG_WAIT, OutageFinding, Repair, WaitReason};

use crate::{Case, SummarizedRun};

/// Enough for a shutdown that waited for the controller to finish.
const SHUTDOWN_TIME: Millis = Millis(30_000);

/// Enough for the periodic unclean election, and for the clients to refresh their metadata.
const RECOVERY_TIME: Millis = Millis(330_000);

/// Enough for a send to give up on a silent broker, and to succeed at another.
const PROBE_TIME: Millis = Millis(60_000);

/// The brokers that an election needs, according to the answer.
#[derive(Default)]
struct Election {
    all_of: BrokerSet,
    /// One of these is needed, if there are any.
    any_of: BrokerSet,
}

/// Checks every smallest set of repairs that the answer of `case` allows. Returns their number.
///
/// # Errors
///
/// Fails if the traffic that was said to need the repairs does not resume after them, or if the
/// brokers that an election was said to need return and none is elected.
pub fn check_named_repairs(case: &Case) -> Result<u64, String> {
    match SummarizedRun::of_case(case) {
        Some(before) => check_answer(case, &before, &before.summary.answer),
        None => Ok(0),
    }
}

fn check_answer(case: &Case, before: &SummarizedRun, answer: &Answer) -> Result<u64, String> {
    let mut election = Election::default();
    let mut repair = None;
    for finding in &answer.reasons {
        match finding {
            Finding::Outage(OutageFinding::StillBlocked { cause, .. })
                if let WaitReason::NoCandidate {
                    awaited,
                    all_needed,
                    ..
                } = &cause.cause =>
            {
                election.all_of = all_needed.clone();
                election.any_of = awaited.clone();
            }
            Finding::Outage(OutageFinding::MustRecover(found)) => repair = Some(found),
            _ => {}
        }
    }

    let ways = ways_to_recover(&election, repair);
    if ways.is_empty() && repair.is_some() {
        return Err(format!("no election can follow {repair:?}"));
    }

    let mut checked = 0;
    for brokers in ways {
        // A ZooKeeper controller that starts on another broker drops the absent candidates from
        // the ISR, all but one. So a candidate returns first.
        let others = brokers.minus(&election.any_of);
        let groups = [brokers.minus(&others), others];
        let after = case.run_variant(&repaired(case, before, &groups, repair), 5);
        if after.cut_off {
            continue;
        }
        if !has_resumed(&after, repair.map(|it| it.traffic)) {
            return Err(format!(
                "service does not resume after the named repairs: {{{brokers:?}, {repair:?}}}"
            ));
        }
        checked += 1;
    }
    Ok(checked)
}

/// The smallest sets of brokers that satisfy both the `election` and the `repair`.
fn ways_to_recover(election: &Election, repair: Option<&Repair>) -> Vec<BrokerSet> {
    let Some(repair) = repair else {
        let alone = election.any_of.iter().map(|id| [id].into_iter().collect());
        let ways = alone.chain([election.all_of.clone()]);
        return ways.filter(|way| !way.is_empty()).collect();
    };

    let mut ways = vec![repair.all_of.clone()];
    for id in repair.some_of.iter() {
        for mut way in ways.clone() {
            way.insert(id);
            ways.push(way);
        }
    }

    // A candidate that the repair leaves out has nothing to recover from.
    let named = repair.all_of.union(&repair.some_of);
    ways.retain(|way| {
        let is_back = |id| way.contains(id) || !named.contains(id);
        way.len() == repair.all_of.len() + repair.needed
            && election.all_of.iter().all(is_back)
            && (election.any_of.is_empty() || election.any_of.iter().any(is_back))
    });
    ways
}

/// The scenario with the repairs after its end, one of the `groups` of brokers after another, and
/// much later two sends.
fn repaired(
    case: &Case,
    before: &SummarizedRun,
    groups: &[BrokerSet],
    repair: Option<&Repair>,
) -> Scenario {
    let mut scenario = Scenario::clone(case);
    let mut now = before.run.end;
    let mut add = |pause: Millis, action| {
        now = now.plus(pause);
        let when = When::At(now);
        scenario.steps.push(Step { when, action });
    };

    if repair.is_some_and(|it| it.controller) {
        add(Millis(0), Action::StartController);
    }
    if let Some(leader) = before.summary.index.last().partition.leader
        && repair.is_some_and(|it| it.producer_link)
    {
        add(
            Millis(0),
            Action::HealLink(Node::Producer, Node::Broker(leader)),
        );
    }
    for group in groups.iter().filter(|it| !it.is_empty()) {
        let actions = group.iter().flat_map(|id| match repair {
            Some(repair) if repair.healthy.contains(id) => restore_links(repair, id),
            _ => recover(id),
        });
        for action in actions {
            add(Millis(0), action);
        }

        // A start does nothing to a broker that runs.
        add(SHUTDOWN_TIME, Action::Check);
        for broker in group.iter() {
            let start = Action::Start {
                broker,
                clean: None,
                wait: false,
            };
            add(Millis(0), start);
        }
        add(LONG_WAIT, Action::Check);
    }

    for pause in [RECOVERY_TIME, PROBE_TIME] {
        add(pause, before.probe_send_step(When::Settled).action);
    }
    scenario
}

/// Repairs every fault of a broker, except that it stays down.
fn recover(id: BrokerId) -> Vec<Action> {
    let clients = [Node::Producer, Node::Consumer];
    let links = clients.map(|client| Action::HealLink(client, Node::Broker(id)));
    let own = [Action::Thaw(id), Action::Heal(id), Action::ResumeFetch(id)];
    own.into_iter().chain(links).collect()
}

fn restore_links(repair: &Repair, id: BrokerId) -> Vec<Action> {
    let links = repair.links.iter().filter(|(own, _)| *own == id);
    let heal = |&(_, peer): &(_, Node)| Action::HealLink(Node::Broker(id), peer);
    links.map(heal).collect()
}

/// Whether the last send of `run` got through. Without `traffic`, only a leader was promised.
fn has_resumed(run: &Run, traffic: Option<Traffic>) -> bool {
    let verdict = sim::verdict(run);
    let probe = verdict.records.last().expect("the added send");
    match traffic {
        None => run.last().cluster().acting_leader().is_some(),
        Some(Traffic::Reads) => verdict.unavailable.is_none(),
        Some(_) => probe.acknowledged.is_some(),
    }
}

#[cfg(test)]
mod tests {
    use highwater_core::scenario::parse;

    use super::*;

    fn brokers(ids: &[u32]) -> BrokerSet {
        ids.iter().map(|id| BrokerId(*id)).collect()
    }

    fn case(script: &str) -> Case {
        parse(&script.replace(" / ", "\n")).unwrap().into()
    }

    #[test]
    fn a_failed_leader_that_is_still_listed_is_part_of_every_repair() {
        let case = case(
            "set client=java rule.controller=zookeeper / at 1s kill 1 / at 13s freeze 3 \
             / at 25s isolate 2",
        );
        assert_eq!(check_named_repairs(&case), Ok(2));
    }

    #[test]
    fn a_repair_without_a_controller_is_named_only_if_it_is_enough() {
        for (steps, ways) in [
            ("freeze 2 / at 2s kill 1 / at 2s kill-controller", 2),
            // Broker 2 is out of sync, so that it cannot lead.
            ("stop 2 / at 5s kill-controller / at 5s kill 1,3", 0),
            // Broker 2 shuts down when the controller returns.
            (
                "stop 3 / at 5s kill-controller / at 5s stop 2 / at 5s freeze 1",
                0,
            ),
        ] {
            let case = case(&format!("set client=java / at 1s {steps}"));
            assert_eq!(check_named_repairs(&case), Ok(ways), "{steps}");
        }
    }

    #[test]
    fn a_crashed_elr_without_the_last_known_leader_is_no_way_to_recover() {
        let script = "set client=java / at 0 traffic every 1s for 40s / at 2s stop 2 / at 4s kill 3 \
                      / at 15s kill 1 / at 26s start 1 no-wait / at 30s kill 1";
        let case = case(script);
        assert_eq!(check_named_repairs(&case), Ok(1));

        let before = SummarizedRun::of_case(&case).unwrap();
        let mut answer = before.summary.answer.clone();
        answer.reasons = vec![Finding::Outage(OutageFinding::MustRecover(Repair {
            traffic: Traffic::Writes,
            controller: false,
            producer_link: false,
            all_of: brokers(&[3]),
            needed: 1,
            some_of: brokers(&[1, 2]),
            links: Vec::new(),
            healthy: BrokerSet::new(),
            min: Some(2),
        }))];
        assert!(check_answer(&case, &before, &answer).is_err());
    }
}
