//! The words in the ribbons.

use highwater_core::kafka::ids::BrokerId;
use highwater_i18n::{Text, say};
use highwater_summary::{BrokerFault, ElectionKind, ReplicaRole};

use super::{BrokerState, HwState, Lack, State, Trouble};
use crate::steps::labels::fault_label;

/// One thing that a ribbon says. It has one of the wordings whole, or none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fact {
    /// The full text, then any shorter ones.
    pub wordings: Vec<String>,
    /// Whether it is a healthy state.
    pub is_usual: bool,
}

impl Fact {
    fn notable(wordings: impl IntoIterator<Item = String>) -> Fact {
        Fact {
            wordings: wordings.into_iter().collect(),
            is_usual: false,
        }
    }

    fn usual(wordings: impl IntoIterator<Item = String>) -> Fact {
        Fact {
            is_usual: true,
            ..Fact::notable(wordings)
        }
    }

    pub fn in_full(&self) -> &str {
        self.wordings.first().map_or("", String::as_str)
    }
}

/// Names brokers where the word "broker" does not fit: "B2, B3".
pub fn short_names(brokers: &[BrokerId], text: &Text) -> String {
    let names = brokers.iter().map(|id| text.short_broker_name(*id));
    names.collect::<Vec<_>>().join(", ")
}

pub fn facts(state: &State, text: &Text) -> Vec<Fact> {
    match state {
        State::Hw(state, in_sync) => hw_facts(state, *in_sync, text),
        State::Broker(state) => broker_facts(*state, text),
    }
}

fn hw_facts(state: &HwState, in_sync: Option<usize>, text: &Text) -> Vec<Fact> {
    let count = in_sync.map(|n| say!(text, ChartInSyncCount, n));

    let mut wordings = match state {
        HwState::Still => return count.into_iter().map(|it| Fact::usual([it])).collect(),
        // A narrow segment keeps the count, which is all that changes in a healthy HW's ribbon.
        HwState::Rising => {
            let rising = say!(text, ChartRising);
            return vec![match count {
                Some(count) => Fact::usual([format!("{rising} · {count}"), count]),
                None => Fact::usual([rising]),
            }];
        }
        HwState::NoLeader { has_acting_leader } => {
            let precise = has_acting_leader.then(|| say!(text, ChartNoWorkingLeader));
            precise
                .into_iter()
                .chain([say!(text, TimelineNoLeader)])
                .collect()
        }
        HwState::LeaderCutOff => vec![say!(text, ChartLeaderCutOff), say!(text, TimelineIsolated)],
        HwState::WaitsFor(holders) => {
            let brokers: Vec<BrokerId> = holders.iter().collect();
            let names = short_names(&brokers, text);
            vec![
                say!(text, ChartWaitsFor, brokers),
                say!(text, ChartWaitsForShort, names),
            ]
        }
        HwState::SlowedBy(holders) => {
            let brokers: Vec<BrokerId> = holders.iter().collect();
            let names = short_names(&brokers, text);
            vec![
                say!(text, ChartSlowedBy, brokers),
                say!(text, ChartSlowedByShort, names),
                say!(text, ChartSlowed),
            ]
        }
        HwState::TooFewInSync { have, min } => vec![
            say!(text, SceneTooFew, n = have, min),
            say!(text, ChartInSyncCount, n = have),
        ],
        HwState::ProducerAtStaleLeader(broker) => {
            let name = text.short_broker_name(*broker);
            vec![
                say!(text, ChartProducerAtStaleLeader, broker),
                say!(text, ChartProducerAtStaleLeaderShort, name),
            ]
        }
    };

    if state.is_stuck() {
        let stuck = say!(text, ChartStuck);
        let explained = say!(text, TimelineDetail, a = stuck.clone(), b = wordings[0]);
        wordings.insert(0, explained);
        wordings.push(stuck);
    }
    if let Some(count) = count {
        wordings.insert(0, format!("{} ({count})", wordings[0]));
    }
    vec![Fact::notable(wordings)]
}

fn broker_facts(state: BrokerState, text: &Text) -> Vec<Fact> {
    let notable = |word| Some(Fact::notable([word]));
    let has_failed = state.trouble.is_some_and(Trouble::is_failure);

    let role = match state.role {
        ReplicaRole::Leader => Some(leader_fact(state.election, text)),
        ReplicaRole::StaleLeader => Some(Fact::notable([
            say!(text, StoryStaleLeader),
            say!(text, ChartStaleLeader),
        ])),
        _ if state.blocks_hw && state.is_in_isr && state.trouble.is_some() => {
            notable(say!(text, ChartStillInIsr))
        }
        _ if state.blocks_hw => Some(Fact::notable([
            say!(text, ChartBlocksHw),
            say!(text, ChartBlocksHwShort),
        ])),
        _ if state.has_left_isr => notable(say!(text, ChartLeftIsr)),
        ReplicaRole::InSync if has_failed => notable(say!(text, ChartStillInIsr)),
        ReplicaRole::InSync if state.is_behind => notable(say!(text, ChartInIsr)),
        ReplicaRole::InSync => Some(Fact::usual([say!(text, StoryInSync)])),
        _ if state.has_restarted => notable(say!(text, ChartRestarted)),
        ReplicaRole::Starting | ReplicaRole::OutOfSync => notable(say!(text, StoryOutOfSync)),
        ReplicaRole::Down | ReplicaRole::Unassigned => None,
    };
    let trouble = state.trouble.map(|trouble| trouble_fact(trouble, text));
    if state.is_absent_winner {
        let elected = [say!(text, ChartAbsentWinner), say!(text, ChartElected)];
        return [Fact::notable(elected)]
            .into_iter()
            .chain(trouble)
            .collect();
    }
    let elr = state
        .is_in_elr
        .then(|| say!(text, StoryInElr))
        .and_then(notable);

    // Whether a broker can be elected matters more than that it is out of sync.
    [trouble, elr, role].into_iter().flatten().collect()
}

fn trouble_fact(trouble: Trouble, text: &Text) -> Fact {
    let word = match trouble {
        Trouble::ShutDown => say!(text, ClusterShutDown),
        Trouble::Crashed => say!(text, ClusterCrashed),
        Trouble::DiskLost => say!(text, ChartDiskLost),
        Trouble::ShuttingDown => say!(text, TimelineShuttingDown),
        Trouble::Fault(fault) => fault_label(text, fault),
    };
    let short = match trouble {
        Trouble::Fault(BrokerFault::CutFrom(_) | BrokerFault::CutFromFollowers) => {
            Some(say!(text, ChartLinkCut))
        }
        Trouble::Fault(BrokerFault::HeldLink(_)) => Some(say!(text, ChartLinkHeld)),
        _ => None,
    };
    Fact::notable([word].into_iter().chain(short))
}

/// A segment that is too short to tell how the broker was elected still says that it leads.
fn leader_fact(election: Option<ElectionKind>, text: &Text) -> Fact {
    let leader = say!(text, TimelineLeader);
    let [full, short] = match election {
        None => return Fact::usual([leader]),
        Some(ElectionKind::Handover | ElectionKind::FromIsr) => {
            return Fact::usual([say!(text, ChartNewLeader), leader]);
        }
        Some(ElectionKind::FromElr) => {
            [say!(text, ChartElrLeader), say!(text, ChartElrLeaderShort)]
        }
        Some(ElectionKind::LastKnownLeader | ElectionKind::Unclean) => [
            say!(text, ChartUncleanLeader),
            say!(text, ChartUncleanLeaderShort),
        ],
    };
    Fact::notable([full, short, leader])
}

pub fn lack_fact(lack: Lack, text: &Text) -> Fact {
    let n = lack.records;
    let short = say!(text, ChartLacks, n);
    let full = if lack.are_all_acked {
        say!(text, ChartLacksAcked, n)
    } else {
        short.clone()
    };

    if lack.is_whole_loss {
        Fact::notable([full, short, say!(text, RowLacksShort, n)])
    } else {
        let full = say!(text, ChartAtElection, lack = full);
        Fact::notable([full, say!(text, ChartLackedAtElection, n)])
    }
}

pub fn drop_fact(n: u64, text: &Text) -> Fact {
    Fact::notable([
        say!(text, ChartDropped, n),
        say!(text, ChartDroppedShort, n),
    ])
}
