//! Validates a whole scenario, independently of its input format.

use crate::kafka::map::Map;

use crate::kafka::ids::{BrokerId, BrokerSet, Millis};
use crate::kafka::message::Node;
use crate::kafka::settings::{ProducerMetadata, Settings};

use super::convert::{form_of, form_of_replica, form_of_start};
use super::error::{Counted, Expected, shorten};
use super::form::{Form, Kind, MAX_RANGES, OFFSET_MAX, PairList, Value, valid_name};
use super::names::MAX_REPLICAS;
use super::time;
use super::traffic::Traffic;
use super::value::{Action, ElectionKind, Produce, Scenario, Start, StartReplica, When};
use super::verbs::{self, BROKER_LINE, MAX_RECORDS, RECORDS, START, Verb};

/// The maximum number of steps in a script.
pub const MAX_STEPS: usize = 5_000;
/// The longest title, in characters.
pub const MAX_TITLE: usize = 500;

pub(super) const STEP_LIMIT: Expected = Expected::AtMost {
    what: Counted::Steps,
    max: MAX_STEPS as u64,
};

/// The part of a scenario that an error refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Place {
    /// The scenario's title.
    Title,
    /// An argument of the `start` line.
    Start(&'static str),
    /// An argument of a start section's `broker` line, by line index and argument name.
    Replica(usize, &'static str),
    /// An argument of a step, by step index and argument name. `when` means its time and `do` its
    /// action.
    Step(usize, &'static str),
}

/// A validation error in a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The location of the error.
    pub place: Place,
    /// The invalid input.
    pub found: String,
    /// The input that would be valid.
    pub expected: Expected,
}

struct Checker<'a> {
    settings: &'a Settings,
    /// The brokers that the script may refer to as replicas of the partition.
    replicas: Vec<BrokerId>,
    faults: Vec<Fault>,
}

/// Returns all validation errors in a scenario.
pub fn check(scenario: &Scenario) -> Vec<Fault> {
    let mut checker = Checker {
        settings: &scenario.settings,
        replicas: scenario.settings.replicas.clone(),
        faults: Vec::new(),
    };

    if !valid_title(&scenario.title) {
        checker.report(Place::Title, &scenario.title, Expected::Title);
    }
    if let Some(start) = &scenario.start {
        checker.check_start(start);
    }
    if scenario.steps.len() > MAX_STEPS {
        let found = scenario.steps.len().to_string();
        checker.report(Place::Step(MAX_STEPS, "when"), &found, STEP_LIMIT);
        return checker.faults;
    }

    // Unlike the start section, steps may also name the replicas that a reassignment adds.
    checker.replicas = scenario.all_replicas();
    checker.check_times(scenario);
    checker.check_calls(scenario);
    checker.check_traffic(scenario);
    for (index, step) in scenario.steps.iter().enumerate() {
        checker.check_step(index, &step.action);
    }

    checker.faults.sort_by_cached_key(|fault| fault.place);
    checker.faults
}

/// Whether a title is one line without spaces at its ends.
pub(crate) fn valid_title(title: &str) -> bool {
    title.trim() == title
        && title.chars().take(MAX_TITLE + 1).count() <= MAX_TITLE
        && !title.chars().any(char::is_control)
        && !title.contains(super::normalize::LINE_ENDS)
}

impl Checker<'_> {
    fn report(&mut self, place: Place, found: &str, expected: Expected) {
        self.faults.push(Fault {
            place,
            found: shorten(found),
            expected,
        });
    }

    /// Checks that every argument is well formed and in range, so that it can be printed and parsed
    /// again.
    fn check_form(&mut self, verb: &Verb, form: &Form, place: impl Fn(&'static str) -> Place) {
        for (name, value) in &form.0 {
            let Some(param) = verb.params.iter().find(|p| p.name == *name) else {
                continue;
            };
            let fits = match value {
                Value::Name(name) => valid_name(name),
                Value::Ranges(pairs) => PairList::Ranges.is_valid(pairs),
                Value::Starts(pairs) => PairList::Starts.is_valid(pairs),
                Value::Bool(_) => true,
                other => param.kind.read(&other.print()).is_ok(),
            };
            if !fits {
                self.report(place(name), &value.print(), param.kind.expected());
            }
        }
    }

    fn require_replicas(&mut self, place: Place, brokers: &BrokerSet) {
        for broker in brokers.iter() {
            self.require_replica(place, broker);
        }
    }

    fn require_replica(&mut self, place: Place, broker: BrokerId) {
        if !self.replicas.contains(&broker) {
            let replicas = self.replicas.clone();
            self.report(place, &broker.to_string(), Expected::ReplicaOf(replicas));
        }
    }

    fn require_broker(&mut self, place: Place, broker: BrokerId) {
        if !self.settings.brokers.contains(&broker) {
            let brokers = self.settings.brokers.clone();
            self.report(place, &broker.to_string(), Expected::BrokerOf(brokers));
        }
    }

    fn check_start(&mut self, start: &Start) {
        self.check_form(&START, &form_of_start(start), Place::Start);
        self.require_replicas(Place::Start("isr"), &start.isr);
        self.require_replicas(Place::Start("elr"), &start.elr);
        self.require_replicas(
            Place::Start("last-known-elr"),
            &start.last_known_elr.iter().copied().collect(),
        );

        if let Some(both) = start.elr.iter().find(|b| start.isr.contains(*b)) {
            self.report(Place::Start("elr"), &both.to_string(), Expected::NotInIsr);
        }
        if let Some(leader) = start.leader {
            self.require_replica(Place::Start("leader"), leader);
            if !start.isr.contains(leader) {
                let place = Place::Start("leader");
                self.report(place, &leader.to_string(), Expected::LeaderInIsr);
            }
        }

        for (index, replica) in start.replicas.iter().enumerate() {
            let mut earlier = start.replicas.iter().take(index);
            if earlier.any(|r| r.broker == replica.broker) {
                let found = replica.broker.to_string();
                self.report(Place::Replica(index, "broker"), &found, Expected::Once);
            }
            self.check_start_replica(start, index, replica);
        }

        if let Some(offset) = start.open_transaction {
            let longest = longest_log(start);
            if offset.0 > longest {
                let place = Place::Start("open-transaction");
                self.report(place, &offset.to_string(), Expected::OffsetUpTo(longest));
            }
        }
    }

    fn check_start_replica(&mut self, start: &Start, index: usize, replica: &StartReplica) {
        let place = move |name| Place::Replica(index, name);
        self.check_form(&BROKER_LINE, &form_of_replica(replica), place);
        self.require_broker(place("broker"), replica.broker);
        // A broker without a replica may be listed, but cannot have a log.
        let bare = replica.log.is_empty() && replica.hw.0 == 0 && replica.log_start.0 == 0;
        if !bare || replica.epochs.is_some() {
            self.require_replica(place("broker"), replica.broker);
        }

        let end = log_end(replica);
        if end > OFFSET_MAX {
            let found = end.to_string();
            self.report(place("log"), &found, Expected::OffsetUpTo(OFFSET_MAX));
        }
        if replica.hw.0 > end {
            let found = replica.hw.to_string();
            self.report(place("hw"), &found, Expected::OffsetUpTo(end));
        }
        let epochs = replica.epochs.iter().flatten();
        if let Some((_, offset)) = epochs.clone().find(|(_, offset)| offset.0 > end) {
            let found = offset.to_string();
            self.report(place("epochs"), &found, Expected::OffsetUpTo(end));
        }

        let known = replica.log.iter().map(|(epoch, _)| ("log", *epoch));
        let known = known.chain(epochs.map(|(epoch, _)| ("epochs", *epoch)));
        if let Some((name, epoch)) = known.into_iter().find(|(_, e)| *e > start.leader_epoch) {
            let expected = Expected::EpochUpTo(start.leader_epoch.0);
            self.report(place(name), &epoch.to_string(), expected);
        }

        if replica.clean && !replica.down {
            self.report(place("clean"), "clean", Expected::Down);
        }
    }

    /// Checks that step times never decrease and that the script lasts at most a day.
    fn check_times(&mut self, scenario: &Scenario) {
        // `total` also counts `wait` steps. `earliest` does not, because an `at` step may
        // interrupt a wait.
        let mut earliest = Millis(0);
        let mut total = Millis(0);
        for (index, step) in scenario.steps.iter().enumerate() {
            let place = Place::Step(index, "when");
            let time = match step.when {
                When::At(time) | When::After(time) => time,
                When::Settled => Millis(0),
            };
            if time > time::LONGEST {
                self.report(place, &time::print(time), Kind::Time(0).expected());
            }

            match step.when {
                When::At(time) if time < earliest => {
                    self.report(place, &time::print(time), Expected::NotBefore(earliest));
                }
                When::At(time) => {
                    earliest = time;
                    total = Millis(total.0.max(time.0));
                }
                When::After(time) => {
                    earliest = earliest.plus(time);
                    total = total.plus(time);
                }
                When::Settled => {}
            }
            if let Action::Wait(time) = step.action {
                total = total.plus(time);
            }

            // Traffic delays no step, but it lengthens the run.
            let end = total.plus(step.action.traffic().map_or(Millis(0), Traffic::duration));
            // A single time beyond the limit was already reported above.
            if end > time::LONGEST && time <= time::LONGEST {
                let expected = Expected::AtMost {
                    what: Counted::Duration,
                    max: time::LONGEST.0,
                };
                self.report(place, &time::print(end), expected);
                return;
            }
        }
    }

    /// Checks that the total record count is within the limit, that produce ids are unique and
    /// defined before use, and that no `keep` offset exceeds the longest possible log.
    fn check_calls(&mut self, scenario: &Scenario) {
        let mut records_by_id: Map<&str, u64> = Map::new();
        let mut sent = 0u64;
        // Automatic retries can append duplicates, so the script then gives no bound on log length.
        let is_bounded = scenario.settings.retries == 0;
        let mut longest = scenario.start.as_ref().map_or(0, longest_log);

        for (index, step) in scenario.steps.iter().enumerate() {
            match &step.action {
                // `check_traffic` applies the limit of traffic.
                Action::Traffic(traffic) => {
                    longest = longest.saturating_add(traffic.sends());
                }
                Action::Produce(call) => {
                    self.check_call(index, call, &records_by_id);
                    sent = sent.saturating_add(call.records);
                    longest = longest.saturating_add(call.records);
                    // Only the step that crosses the limit is reported.
                    if sent > MAX_RECORDS && sent - call.records <= MAX_RECORDS {
                        let expected = Expected::AtMost {
                            what: Counted::Records,
                            max: MAX_RECORDS,
                        };
                        let place = Place::Step(index, "records");
                        self.report(place, &sent.to_string(), expected);
                    }
                    if let Some(id) = &call.id {
                        records_by_id.insert(id, call.records);
                    }
                }
                // The transaction marker takes an offset.
                Action::TransactionEnd { .. } => longest = longest.saturating_add(1),
                Action::AwaitAck(name) => {
                    self.require_earlier_call(Place::Step(index, "id"), name, &records_by_id)
                }
                Action::PowerLoss { keep, .. }
                | Action::Bounce {
                    keep: Some(keep), ..
                } if is_bounded && keep.0 > longest => {
                    let place = Place::Step(index, "keep");
                    self.report(place, &keep.to_string(), Expected::OffsetUpTo(longest));
                }
                _ => {}
            }
        }
    }

    /// Checks that each `traffic` step sends something, through a producer that has a queue, and
    /// that their sends together are within the limit.
    fn check_traffic(&mut self, scenario: &Scenario) {
        let mut sends = 0;
        for (index, step) in scenario.steps.iter().enumerate() {
            let Some(traffic) = step.action.traffic() else {
                continue;
            };

            if self.settings.producer_metadata == ProducerMetadata::Fresh {
                let expected = Expected::OneOf(&["producer.metadata=cached"]);
                self.report(
                    Place::Step(index, "do"),
                    "producer.metadata=fresh",
                    expected,
                );
            }

            let place = Place::Step(index, "for");
            if traffic.duration() < traffic.interval() {
                let expected = Kind::Time(traffic.interval().0).expected();
                self.report(place, &time::print(traffic.duration()), expected);
            }

            sends += traffic.sends();
            if sends > Traffic::MAX_SENDS {
                let expected = Expected::AtMost {
                    what: Counted::TrafficSends,
                    max: Traffic::MAX_SENDS,
                };
                return self.report(place, &sends.to_string(), expected);
            }
        }
    }

    fn require_earlier_call(&mut self, place: Place, name: &str, records_by_id: &Map<&str, u64>) {
        if !records_by_id.contains_key(name) {
            let known = records_by_id
                .keys()
                .take(8)
                .map(|n| (*n).to_owned())
                .collect();
            self.report(place, name, Expected::EarlierCall(known));
        }
    }

    fn check_call(&mut self, index: usize, call: &Produce, records_by_id: &Map<&str, u64>) {
        if let Some(id) = &call.id
            && records_by_id.contains_key(id.as_str())
        {
            self.report(Place::Step(index, "id"), id, Expected::UnusedName);
        }

        // Check the record count here, because a retry has no count argument for `check_form` to
        // range-check.
        if !(1..=MAX_RECORDS).contains(&call.records) {
            let expected = RECORDS.expected();
            let place = Place::Step(index, "records");
            self.report(place, &call.records.to_string(), expected);
        }

        let Some(retried) = &call.retry_of else {
            return;
        };
        self.require_earlier_call(Place::Step(index, "retry-of"), retried, records_by_id);
        if let Some(records) = records_by_id.get(retried.as_str())
            && *records != call.records
        {
            let place = Place::Step(index, "records");
            let expected = Expected::SameRecords(*records);
            self.report(place, &call.records.to_string(), expected);
        }
    }

    fn check_step(&mut self, index: usize, action: &Action) {
        let place = move |name| Place::Step(index, name);
        let (word, form) = form_of(action);
        if let Some(verb) = verbs::find(word) {
            self.check_form(verb, &form, place);
        }

        for name in ["broker", "to", "from"] {
            match form.get(name) {
                Some(Value::Number(_)) => {
                    if let Some(broker) = form.maybe_broker(name) {
                        self.require_broker(place(name), broker);
                    }
                }
                Some(Value::Node(Node::Broker(broker))) => {
                    self.require_broker(place(name), *broker)
                }
                _ => {}
            }
        }

        match action {
            Action::Elect(ElectionKind::Named(broker)) => {
                self.require_replica(place("winner"), *broker)
            }
            Action::ProposeIsr(set) | Action::AwaitIsr(set) => {
                self.require_replicas(place("isr"), set)
            }
            Action::Reassign(target) => {
                if !(1..=MAX_REPLICAS).contains(&target.len()) {
                    let found = form.get("replicas").map(Value::print).unwrap_or_default();
                    self.report(
                        place("replicas"),
                        &found,
                        Expected::BrokerList {
                            min: 1,
                            max: MAX_REPLICAS,
                        },
                    );
                }
                for broker in target {
                    self.require_broker(place("replicas"), *broker);
                }
            }
            Action::Cut(a, b)
            | Action::HealLink(a, b)
            | Action::Slow { from: a, to: b, .. }
            | Action::Hold { from: a, to: b }
            | Action::Release { from: a, to: b, .. }
            | Action::LoseNext { from: a, to: b }
                if a == b =>
            {
                let found = form.get("to").map(Value::print).unwrap_or_default();
                self.report(place("to"), &found, Expected::TwoNodes);
            }
            _ => {}
        }
    }
}

/// A replica's initial LEO, saturating at `u64::MAX`.
fn log_end(replica: &StartReplica) -> u64 {
    let counts = replica.log.iter().take(MAX_RANGES).map(|(_, count)| *count);
    counts.fold(replica.log_start.0, u64::saturating_add)
}

/// The newest epoch in a start section's logs and epoch caches.
pub(super) fn newest_epoch(start: &Start) -> u32 {
    let epochs = start.replicas.iter().flat_map(|replica| {
        let cached = replica.epochs.iter().flatten().map(|(epoch, _)| epoch.0);
        replica.log.iter().map(|(epoch, _)| epoch.0).chain(cached)
    });
    epochs.max().unwrap_or(0)
}

fn longest_log(start: &Start) -> u64 {
    start.replicas.iter().map(log_end).max().unwrap_or(0)
}
