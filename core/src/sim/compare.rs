//! Compares two runs of one script, separating different outcomes from delays.
//!
//! Events are matched by meaning instead of time: responses by produce call and attempt, record
//! outcomes by record, and elections and ISR changes by order (longest common subsequence, so one
//! extra change does not shift the rest). Idle polling and heartbeats are not matched.

use super::align::common;
use super::run::Run;
use super::verdict::{Since, Unavailable, Verdict};
use crate::kafka::event::{Event, EventKind, Outcome};
use crate::kafka::ids::{BrokerId, BrokerSet, EventId, Millis, SendId};
use crate::kafka::map::{Map, Set};

/// An aspect in which two runs are compared, such as the ISR or whether a given record was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Subject {
    /// The result of one produce attempt.
    Answer {
        /// The produce call that made the attempt in run A. [`send_in_b`] finds that of run B.
        send: SendId,
        /// The attempt, counted from 1.
        attempt: u32,
    },
    /// The partition's leader.
    Leader,
    /// The controller's ISR.
    Isr,
    /// The controller's ELR.
    Elr,
    /// The record with this number was committed.
    Committed(u64),
    /// The record with this number became visible to consumers.
    Visible(u64),
    /// The record with this number was lost.
    Lost(u64),
    /// The record with this number is in the final log more than once.
    Duplicated(u64),
    /// The record with this number comes after a later-sent record in the log.
    Reordered(u64),
    /// The consumer skipped the record with this number.
    Skipped(u64),
    /// Records that were already committed in the script's initial state were lost.
    LostInitial,
    /// The run was stopped early by one of the simulator's limits.
    CutOff,
    /// The partition is unavailable at the end of the run.
    Unavailable,
}

/// The value of a [`Subject`] in one of the two runs, and when it took that value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    /// When the compared aspect took this value.
    pub at: Millis,
    /// The event that produced the value, if any.
    pub event: Option<EventId>,
    /// The value of the compared aspect, such as the ISR's members.
    pub value: Told,
}

/// The value of a [`Subject`] in one run.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Told {
    /// The result of a produce attempt.
    Answer(Answer),
    /// The partition's leader, or `None` if it has none.
    Leader(Option<BrokerId>),
    /// The members of the ISR or the ELR.
    Brokers(BrokerSet),
    /// The compared aspect is a yes-or-no fact, such as "record m1 was committed", and it became
    /// true.
    So,
    /// Why the partition is unavailable.
    Unavailable(String),
}

/// The result of a produce attempt. All successes compare equal, whatever their offsets.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Answer {
    /// The produce attempt succeeded.
    Ok,
    /// Any result other than success.
    Other(Outcome),
}

/// Whether two runs differ in an outcome or only in its timing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    /// The two runs have different outcomes, or the outcome occurs in only one of them.
    Outcome,
    /// The outcome is the same, but happens this many ms later in run B than in run A. Negative
    /// means earlier.
    Timing(i64),
}

/// One difference between two runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The aspect that differs.
    pub subject: Subject,
    /// Whether the outcome differs, or only its timing.
    pub kind: Kind,
    /// The value in run A, or `None` if it only occurred in B.
    pub a: Option<Moment>,
    /// The value in run B, or `None` if it only occurred in A.
    pub b: Option<Moment>,
}

impl Difference {
    /// The time of the difference: the earlier of its times in the two runs.
    pub fn at(&self) -> Millis {
        let times = [&self.a, &self.b].into_iter().flatten().map(|m| m.at);
        times.min().unwrap_or_default()
    }
}

/// The result of comparing two runs of one script.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Comparison {
    /// All differences in order of time. Within a millisecond, outcomes come before timings.
    pub differences: Vec<Difference>,
    /// Whether a run was stopped early by a simulator limit. If so, the absence of a difference
    /// proves nothing.
    pub cut_off: bool,
}

impl Comparison {
    /// The first difference in outcome. Differences in timing are skipped.
    pub fn first(&self) -> Option<&Difference> {
        self.differences.iter().find(|d| d.kind == Kind::Outcome)
    }
}

/// Compares two runs of one script under two settings.
pub fn compare(a: (&Run, &Verdict), b: (&Run, &Verdict)) -> Comparison {
    let (run_a, verdict_a) = a;
    let (run_b, verdict_b) = b;

    let mut differences = Vec::new();
    compare_unique(
        &produce_results(run_a),
        &produce_results_of_b(run_a, run_b),
        &mut differences,
    );
    compare_unique(
        &record_outcomes(verdict_a),
        &record_outcomes(verdict_b),
        &mut differences,
    );
    compare_unique(&final_conditions(a), &final_conditions(b), &mut differences);
    for subject in [Subject::Leader, Subject::Isr, Subject::Elr] {
        compare_sequences(
            subject,
            &changes(run_a, subject),
            &changes(run_b, subject),
            &mut differences,
        );
    }

    let key = |d: &Difference| (d.at(), d.kind != Kind::Outcome, d.subject);
    differences.sort_by_cached_key(key);
    Comparison {
        differences,
        cut_off: run_a.cut_off || run_b.cut_off,
    }
}

type Moments = Map<Subject, Moment>;

/// Compares the outcomes that occur at most once per run, such as a given record being committed.
fn compare_unique(a: &Moments, b: &Moments, differences: &mut Vec<Difference>) {
    let subjects: Set<Subject> = a.keys().chain(b.keys()).copied().collect();
    for subject in subjects {
        differences.extend(difference(subject, a.get(&subject), b.get(&subject)));
    }
}

/// Compares a value that changes repeatedly, such as the ISR, by aligning its sequences of values
/// in the two runs.
fn compare_sequences(
    subject: Subject,
    a: &[Moment],
    b: &[Moment],
    differences: &mut Vec<Difference>,
) {
    let same = common(a, b, |x, y| x.value == y.value);
    let (mut next_a, mut next_b) = (0, 0);
    // The extra pair at the end covers the values after the last common one.
    for (in_a, in_b) in same.into_iter().chain([(a.len(), b.len())]) {
        // The values before the next common one differ between the runs. Pair them up in order.
        while next_a < in_a || next_b < in_b {
            let of_a = a[..in_a].get(next_a);
            let of_b = b[..in_b].get(next_b);
            differences.push(Difference {
                subject,
                kind: Kind::Outcome,
                a: of_a.cloned(),
                b: of_b.cloned(),
            });
            next_a += usize::from(of_a.is_some());
            next_b += usize::from(of_b.is_some());
        }

        differences.extend(difference(subject, a.get(in_a), b.get(in_b)));
        (next_a, next_b) = (in_a + 1, in_b + 1);
    }
}

fn difference(subject: Subject, a: Option<&Moment>, b: Option<&Moment>) -> Option<Difference> {
    let kind = match (a, b) {
        (None, None) => return None,
        (Some(a), Some(b)) if a.value == b.value => {
            let delay = i64::try_from(b.at.0)
                .unwrap_or(i64::MAX)
                .saturating_sub(i64::try_from(a.at.0).unwrap_or(i64::MAX));
            if delay == 0 {
                return None;
            }
            Kind::Timing(delay)
        }
        _ => Kind::Outcome,
    };
    Some(Difference {
        subject,
        kind,
        a: a.cloned(),
        b: b.cloned(),
    })
}

fn produce_results(run: &Run) -> Moments {
    let mut moments = Moments::new();
    for event in &run.events {
        if let EventKind::ProduceAnswered {
            send,
            attempt,
            outcome,
            ..
        } = event.kind
        {
            let answer = match outcome {
                Outcome::Ok(_) => Answer::Ok,
                other => Answer::Other(other),
            };
            moments.insert(
                Subject::Answer { send, attempt },
                moment(event, Told::Answer(answer)),
            );
        }
    }
    moments
}

/// The results of run B's attempts, under the ids that their sends have in run A.
fn produce_results_of_b(a: &Run, b: &Run) -> Moments {
    let own = produce_results(b);
    let calls = &b.last().cluster().producer.calls;

    let mut moments = Moments::new();
    for (in_b, in_a) in matching_sends(a, b).into_iter().zip(0..) {
        for attempt in 0..=calls[in_b.0 as usize].attempt {
            let subject = |send| Subject::Answer { send, attempt };
            if let Some(moment) = own.get(&subject(in_b)) {
                moments.insert(subject(SendId(in_a)), moment.clone());
            }
        }
    }
    moments
}

/// Returns the produce call of run B that has the first record of run A's call `send`. The ids
/// differ only if the runs batch their traffic differently.
pub fn send_in_b(a: &Run, b: &Run, send: SendId) -> Option<SendId> {
    matching_sends(a, b).get(send.0 as usize).copied()
}

/// The [`send_in_b`] of each call of run A, followed by the calls that only run B made.
fn matching_sends(a: &Run, b: &Run) -> Vec<SendId> {
    let called = |event: &Event| match event.kind {
        EventKind::ProduceCalled { send, .. } => Some(send),
        _ => None,
    };

    let mut sends_of_a = a.events.iter().filter_map(called);
    let mut matching = Vec::new();
    for in_b in b.events.iter().filter_map(called) {
        let starts_batch = match sends_of_a.next() {
            Some(in_a) => in_a.0 as usize == matching.len(),
            None => matching.last() != Some(&in_b),
        };
        if starts_batch {
            matching.push(in_b);
        }
    }
    matching
}

fn record_outcomes(verdict: &Verdict) -> Moments {
    let mut moments = Moments::new();
    let mut add = |subject, since: Option<Since>| {
        if let Some(since) = since {
            moments.insert(
                subject,
                Moment {
                    at: since.at,
                    event: Some(since.event),
                    value: Told::So,
                },
            );
        }
    };

    for record in &verdict.records {
        add(Subject::Committed(record.record), record.committed);
        add(Subject::Visible(record.record), record.visible);
        add(Subject::Lost(record.record), record.lost);

        let appended = record.appended.last().map(|append| append.since);
        if record.duplicated {
            add(Subject::Duplicated(record.record), appended);
        }
        if record.reordered {
            add(Subject::Reordered(record.record), appended);
        }
        if record.skipped {
            add(Subject::Skipped(record.record), record.visible);
        }
    }
    moments
}

fn final_conditions((run, verdict): (&Run, &Verdict)) -> Moments {
    let unavailable = verdict.unavailable.as_ref().map(|why| match why {
        Unavailable::NoLeader { .. } => "no leader",
        Unavailable::LeaderDown(_) => "leader down",
        Unavailable::LeaderUnresponsive(_) => "leader unresponsive",
        Unavailable::BelowMinIsr { .. } => "below min ISR",
    });
    let facts = [
        (
            Subject::LostInitial,
            verdict.lost_initial.first().map(|_| Told::So),
        ),
        (Subject::CutOff, verdict.cut_off.map(|_| Told::So)),
        (
            Subject::Unavailable,
            unavailable.map(|word| Told::Unavailable(word.to_owned())),
        ),
    ];

    let at_end = |value| Moment {
        at: run.end,
        event: None,
        value,
    };
    facts
        .into_iter()
        .filter_map(|(subject, value)| Some((subject, at_end(value?))))
        .collect()
}

/// The successive changes of the leader, the ISR or the ELR.
fn changes(run: &Run, subject: Subject) -> Vec<Moment> {
    run.events
        .iter()
        .filter_map(|event| {
            let EventKind::PartitionChanged { before, after, .. } = &event.kind else {
                return None;
            };
            let value = match subject {
                Subject::Leader if before.leader != after.leader => Told::Leader(after.leader),
                Subject::Isr if before.isr != after.isr => Told::Brokers(after.isr.clone()),
                Subject::Elr if before.elr != after.elr => Told::Brokers(after.elr.clone()),
                _ => return None,
            };
            Some(moment(event, value))
        })
        .collect()
}

fn moment(event: &Event, value: Told) -> Moment {
    Moment {
        at: event.at,
        event: Some(event.id),
        value,
    }
}
