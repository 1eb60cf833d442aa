//! Reads every line of every lesson's runs as a learner would, and works out its result from the
//! printed values.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

use highwater_core::kafka::event::{ChangeReason, Stop};
use highwater_core::kafka::record::ProducerStamp;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::{self, time};
use highwater_lab::session::RunResult;

use super::*;
use crate::authoring::Course;

const ASPECTS: [Aspect; 5] = [
    Aspect::Main,
    Aspect::Isr,
    Aspect::Elr,
    Aspect::Sequence,
    Aspect::Lso,
];

/// No lesson forces an election.
const FORCED_ELECTION: &str = "set replicas=1,2 min.insync.replicas=1 elr=off
at 0 kill 2
then await-fenced 2
then kill 1
then await-fenced 1
then start 2
then elect unclean";

/// A phrase that identifies a template, and whether such a line is right. The first phrase that
/// matches applies.
type Check = (&'static str, fn(&Line<'_>) -> bool);

const CHECKS: &[Check] = &[
    ("≥ min ISR", |line| {
        line.values[0] >= line.values[1] && line.says("→ accept")
    }),
    ("< min ISR", |line| {
        line.values[0] < line.values[1] && !line.says("→ accept")
    }),
    ("is not checked", |line| line.values[0] <= 1),
    ("acks=0 →", |line| line.acks() == Acks::None),
    ("acks=1 →", |line| line.acks() == Acks::Leader),
    ("is not past", |line| line.values[0] <= line.values[1]),
    ("is past", |line| line.values[0] > line.values[1]),
    ("already stored", |line| {
        line.stored_stamps()
            .any(|stamp| u64::from(stamp.first_sequence) == line.values[0])
    }),
    ("Nothing stored", |line| {
        line.stored_stamps()
            .all(|stamp| stamp.id.to_string() != line.values[0].to_string())
    }),
    ("follows the stored", |line| {
        line.values[0] == line.values[1] + 1
    }),
    (
        "No sequence",
        |line| matches!(line.writer.event.kind, EventKind::Appended { batch, .. } if batch.producer.is_none()),
    ),
    (" unknown", |line| {
        line.says("HW stays") && line.deciding.is_empty()
    }),
    ("Lowest known LEO", |line| {
        // Every second number is a broker's id.
        let lowest = *line.values.iter().step_by(2).min().unwrap();
        let is_marked = line.deciding.iter().all(|value| *value == lowest);
        let never_falls = line.says("HW stays") && lowest < line.result[0];
        is_marked && (lowest == line.result[0] || never_falls)
    }),
    ("HW in the response", |line| line.takes_lowest(&line.values)),
    ("→ LSO", |line| line.takes_lowest(&line.values)),
    ("last caught up", |line| line.exceeds_limit()),
    ("No heartbeat", |line| line.exceeds_limit()),
    ("may join", |line| line.values[1] >= line.values[2]),
    ("leaves the ISR", |line| {
        !line.candidates().available.contains(&line.values[0])
    }),
    ("did not shut down", |line| line.last_stop() != Stop::Clean),
    ("shut down cleanly", |line| line.last_stop() == Stop::Clean),
    ("Still in the ISR", |line| {
        let Candidates { isr, available, .. } = line.candidates();
        line.values.iter().all(|id| isr.contains(id))
            && line.elects_first_of(&line.values, &available)
    }),
    ("ISR was empty", |line| {
        let Candidates {
            isr,
            elr,
            available,
        } = line.candidates();
        isr.is_empty()
            && line.values.starts_with(&elr)
            && line.elects_first_of(&line.deciding, &available)
    }),
    ("were empty", |line| {
        let Candidates { isr, elr, .. } = line.candidates();
        isr.is_empty() && elr.is_empty() && line.values == line.result
    }),
    ("election forced", |line| {
        line.has_no_clean_candidate() && !line.allows_unclean()
    }),
    ("election on", |line| {
        line.has_no_clean_candidate() && line.allows_unclean()
    }),
    ("election off", |line| {
        line.has_no_clean_candidate() && !line.allows_unclean()
    }),
    ("→ no leader", |line| {
        line.candidates().available.is_empty()
    }),
    (
        "keep the whole log",
        |line| matches!(line.values[..], [.., limit, own] if limit >= own),
    ),
    ("on the leader", |line| line.takes_lowest(&line.values[1..])),
    ("The leader says", |line| line.takes_lowest(&line.values)),
    ("Own HW", |line| line.takes_lowest(&line.values)),
];

/// An English line, and the numbers in each of its parts.
struct Line<'a> {
    writer: LineWriter<'a>,
    broker: Option<BrokerId>,
    words: String,
    values: Vec<u64>,
    deciding: Vec<u64>,
    result: Vec<u64>,
}

/// The brokers that an election could choose from.
struct Candidates {
    isr: Vec<u64>,
    elr: Vec<u64>,
    /// In assignment order.
    available: Vec<u64>,
}

fn numbers(decision: &Decision, parts: &[Emphasis]) -> Vec<u64> {
    decision
        .spans()
        .iter()
        .filter(|(emphasis, _)| parts.contains(emphasis))
        .flat_map(|(_, words)| words.split(|c: char| !c.is_ascii_digit()))
        .filter_map(|digits| digits.parse().ok())
        .collect()
}

fn ids(brokers: impl Iterator<Item = BrokerId>) -> Vec<u64> {
    brokers.map(|id| u64::from(id.0)).collect()
}

impl<'a> Line<'a> {
    fn read(writer: LineWriter<'a>, decision: &Decision) -> Self {
        Line {
            writer,
            broker: decision.broker,
            words: decision.line.replace(DECIDING, ""),
            values: numbers(decision, &[Emphasis::Plain, Emphasis::Deciding]),
            deciding: numbers(decision, &[Emphasis::Deciding]),
            result: numbers(decision, &[Emphasis::Result]),
        }
    }

    fn says(&self, phrase: &str) -> bool {
        self.words.contains(phrase)
    }

    fn takes_lowest(&self, values: &[u64]) -> bool {
        values.iter().min() == self.result.first() && self.deciding == self.result
    }

    fn exceeds_limit(&self) -> bool {
        let durations: Vec<_> = self
            .words
            .split(' ')
            .filter(|word| word.ends_with('s'))
            .filter_map(|word| time::read(&word.replace('\u{a0}', "")))
            .collect();
        matches!(durations[..], [time, limit] if time > limit)
    }

    fn acks(&self) -> Acks {
        let calls = |event: &Event| match (&event.kind, &self.writer.event.kind) {
            (
                EventKind::ProduceCalled { send, acks, .. },
                EventKind::ProduceCompleted { send: own, .. },
            ) if send == own => Some(*acks),
            _ => None,
        };
        self.writer.earlier().find_map(calls).unwrap()
    }

    fn stored_stamps(&self) -> impl Iterator<Item = ProducerStamp> {
        self.writer.earlier().filter_map(|event| match event.kind {
            EventKind::Appended { broker, batch, .. } if Some(broker) == self.broker => {
                batch.producer
            }
            _ => None,
        })
    }

    fn last_stop(&self) -> Stop {
        let stop = |event: &Event| match event.kind {
            EventKind::BrokerStopped { broker, how, .. }
                if u64::from(broker.0) == self.values[0] =>
            {
                Some(how)
            }
            _ => None,
        };
        self.writer.earlier().find_map(stop).unwrap()
    }

    fn allows_unclean(&self) -> bool {
        self.writer.run.scenario.settings.unclean_leader_election
    }

    fn elects_first_of(&self, listed: &[u64], available: &[u64]) -> bool {
        available.iter().find(|id| listed.contains(id)) == self.result.first()
    }

    fn has_no_clean_candidate(&self) -> bool {
        let Candidates {
            isr,
            elr,
            available,
        } = self.candidates();
        let mut trusted = isr.iter().chain(&elr).chain(&self.values);
        !available.is_empty() && !trusted.any(|id| available.contains(id))
    }

    /// Works forwards from the state before the change, whereas the writer works backwards from the
    /// state after it.
    fn candidates(&self) -> Candidates {
        let state = self.writer.state();
        let controller = &state.cluster().controller;
        let (before, reason) = match &self.writer.event.kind {
            EventKind::PartitionChanged { before, reason, .. } => (&**before, Some(*reason)),
            _ => (&controller.partition, None),
        };

        let mut isr = before.isr.clone();
        let mut elr = before.elr.clone();
        match reason {
            Some(
                ChangeReason::SessionExpired(broker) | ChangeReason::ControlledShutdown(broker),
            ) => {
                let was_in_sync = isr.remove(broker);
                if was_in_sync && controller.elr_enabled {
                    elr.insert(broker);
                }
            }
            Some(ChangeReason::Registered {
                broker,
                clean: false,
            }) => {
                isr.remove(broker);
                elr.remove(broker);
            }
            _ => {}
        }

        // One check of the sessions may fence several brokers, with an election after each.
        let is_fenced_next = |id: BrokerId| {
            let own = self.writer.event;
            self.writer.run.events[own.id.0 as usize..]
                .iter()
                .take_while(|event| event.at == own.at)
                .any(|event| matches!(event.kind, EventKind::BrokerFenced { broker, session_expired: true } if broker == id))
        };
        let replicas = before.replicas.iter().copied();
        Candidates {
            isr: ids(isr.iter()),
            elr: ids(elr.iter()),
            available: ids(replicas.filter(|id| controller.is_active(*id) || is_fenced_next(*id))),
        }
    }
}

fn all_runs() -> Vec<(String, Arc<RunResult>)> {
    let course =
        Course::load(Path::new("../.."), None).unwrap_or_else(|errors| panic!("\n{errors}"));

    let mut runs = Vec::new();
    for lesson in course.lessons {
        for (name, result) in lesson.runs {
            runs.push((format!("{} {name}", lesson.slug), result));
        }
    }

    let script = scenario::Script::parse(FORCED_ELECTION).unwrap();
    runs.push(("a forced election".to_owned(), RunResult::of_script(script)));
    runs
}

#[test]
fn the_result_of_every_line_follows_from_its_values_in_every_language() {
    let texts = highwater_i18n::every_language();
    let mut unused: BTreeSet<_> = CHECKS.iter().map(|(phrase, _)| *phrase).collect();
    let mut wrong = Vec::new();

    for (name, result) in all_runs() {
        let run = &result.run;
        for (event, aspect) in run
            .events
            .iter()
            .flat_map(|event| ASPECTS.map(|aspect| (event, aspect)))
        {
            let writer = LineWriter {
                run,
                event,
                text: &texts[0],
            };
            let Some(decision) = writer.write(aspect) else {
                continue;
            };

            let line = Line::read(writer, &decision);
            let (phrase, holds) = CHECKS
                .iter()
                .find(|(phrase, _)| line.says(phrase))
                .expect(&line.words);
            unused.remove(phrase);
            if !holds(&line) {
                wrong.push(format!("{name}, {}ms: {}", event.at, decision.line));
            }

            for text in &texts[1..] {
                let translated = LineWriter { text, ..writer }.write(aspect).unwrap();
                for part in [Emphasis::Plain, Emphasis::Deciding, Emphasis::Result] {
                    assert!(
                        translated
                            .spans()
                            .iter()
                            .any(|(emphasis, _)| *emphasis == part),
                        "{}",
                        translated.line
                    );
                    assert_eq!(
                        numbers(&translated, &[part]),
                        numbers(&decision, &[part]),
                        "{}",
                        translated.line
                    );
                }
            }
        }
    }

    assert!(
        wrong.is_empty() && unused.is_empty(),
        "wrong: {wrong:#?}\nin no run: {unused:?}"
    );
}

#[test]
fn unclean_election_is_called_off_only_if_the_setting_is_off() {
    let text = &highwater_i18n::Text::english();
    for is_on in [false, true] {
        let script = format!("set version=3.6 unclean={is_on}\n{FORCED_ELECTION}");
        let run = &highwater_core::sim::run(&scenario::parse(&script).unwrap());
        let last_line = run
            .events
            .iter()
            .rev()
            .filter(|event| matches!(event.kind, EventKind::BrokerUnfenced { .. }))
            .find_map(|event| LineWriter { run, event, text }.still_no_leader())
            .unwrap()
            .line;
        assert_eq!(
            last_line.contains("unclean election"),
            !is_on,
            "{last_line}"
        );
    }
}

#[test]
fn rounding_never_makes_a_time_equal_to_the_limit_that_it_exceeds() {
    assert_eq!(
        time_and_limit(Millis(10_125), Millis(9_000)),
        ["10.1\u{a0}s", "9\u{a0}s"]
    );
    assert_eq!(
        time_and_limit(Millis(10_004), Millis(10_000)),
        ["10.004\u{a0}s", "10\u{a0}s"]
    );
}
