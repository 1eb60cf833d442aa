//! The labels for a timeline's point events (`Mark`) and intervals (`Span`).

mod events;

use std::ops::Range;

use highwater_core::kafka::cause::{Quantity, Value};
use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::{Event, EventKind, Outcome, TransactionState};
use highwater_core::kafka::ids::{BrokerId, Millis, Offset};
use highwater_core::kafka::record::Payload;
use highwater_core::sim::Run;
use highwater_core::sim::impact::Blocker;
use highwater_i18n::arg::broker_list;
use highwater_i18n::because::Narrator;
use highwater_i18n::impact::blocker;
use highwater_i18n::{Arg, Text, say};
use highwater_summary::losses::UnnamedLoss;
use highwater_summary::{BrokerFault, Election, ElectionKind, PartitionChange, RunIndex};

use super::{Label, Meaning, Tone};
use crate::timeline::{LatencyRange, Mark, MarkKind, NoLatency, Span, SpanKind};
use crate::view::Source;

pub struct Labeller<'a> {
    text: &'a Text,
    run: &'a Run,
    index: &'a RunIndex,
    narrator: Narrator<'a>,
}

/// Formats a rounded duration, with a non-breaking space between the number and the unit.
pub fn duration(time: Millis) -> String {
    highwater_i18n::impact::duration(time).replace(' ', "\u{a0}")
}

/// Formats the time of a running clock. The fixed decimal keeps its width from changing.
pub fn clock_time(at: Millis) -> String {
    format!("{}.{} s", at.0 / 1000, at.0 % 1000 / 100)
}

/// Makes the space in each duration, such as "500 ms", non-breaking, so that the number and unit
/// wrap together.
pub fn with_non_breaking_durations(sentence: &str) -> String {
    let keep = |(index, c): (usize, char)| match c {
        ' ' if is_space_in_duration(sentence, index) => '\u{a0}',
        c => c,
    };
    sentence.char_indices().map(keep).collect()
}

/// Whether the space at byte `index` separates a number from a unit of time.
pub fn is_space_in_duration(text: &str, index: usize) -> bool {
    let unit = text[index + 1..]
        .split(|c: char| !c.is_ascii_alphabetic())
        .next();
    text[..index].ends_with(|c: char| c.is_ascii_digit())
        && matches!(unit, Some("ms" | "s" | "min" | "h"))
}

/// Formats a range of latencies, such as "4 ms–6 ms", or one value if both ends are equal after
/// rounding.
pub fn format_latency_range((shortest, longest): LatencyRange) -> String {
    match (duration(shortest), duration(longest)) {
        (a, b) if a == b => a,
        (a, b) => format!("{a}–{b}"),
    }
}

/// Prefixes a phrase with the broker that it is about.
pub fn of_broker(text: &Text, broker: BrokerId, phrase: &str) -> String {
    say!(
        text,
        TimelineDetail,
        a = say!(text, TimelineBroker, broker),
        b = phrase
    )
}

/// Adds a duration to a state, as in "down for 9 s". A state without one is returned as it is.
pub fn with_duration(text: &Text, state: String, length: Option<Millis>) -> String {
    match length {
        Some(length) => say!(text, TimelineFor, state, wait = duration(length)),
        None => state,
    }
}

/// Labels a HW lag: "HW 5 ms late" if the follower learned the HW after `length`, and otherwise "HW
/// behind".
pub fn hw_lag_label(text: &Text, length: Option<Millis>) -> String {
    match length {
        Some(length) => say!(text, StoryHwLate, time = duration(length)),
        None => say!(text, StoryHwBehind),
    }
}

/// Returns the label for a period of degraded service, such as "down" or "no leader". Other kinds
/// of span give `None`.
pub fn incident(text: &Text, kind: SpanKind) -> Option<String> {
    Some(match kind {
        SpanKind::NoLeader => say!(text, TimelineNoLeader),
        SpanKind::BelowMinIsr => say!(text, TimelineBelowMinIsr),
        SpanKind::ShuttingDown => say!(text, TimelineShuttingDown),
        SpanKind::HoldsHw => say!(text, TimelineHoldsHw),
        SpanKind::Fault(fault) => fault_label(text, fault),
        _ => return None,
    })
}

/// Labels a broker's fault, as in "frozen".
pub fn fault_label(text: &Text, fault: BrokerFault) -> String {
    match fault {
        BrokerFault::Down => say!(text, TimelineDown),
        BrokerFault::Frozen => say!(text, TimelineFrozen),
        BrokerFault::Blackholed | BrokerFault::Isolated => say!(text, TimelineIsolated),
        BrokerFault::CutFromFollowers => say!(text, TimelineCutFromFollowers),
        BrokerFault::CutFrom(node) => say!(text, TimelineCutFrom, node),
        BrokerFault::HeldLink(node) => say!(text, TimelineHeldLink, node),
        BrokerFault::Paused => say!(text, TimelinePaused),
        BrokerFault::SlowLink(_) | BrokerFault::SlowFetch => say!(text, ClusterSlowFlow),
    }
}

/// Says why a change left the partition without a leader, as in "no replica can be elected".
pub fn describe_no_leader(text: &Text, change: &PartitionChange) -> String {
    match broker_list(&change.after.elr.minus(&change.after.stale_elr())) {
        brokers if brokers.is_empty() => say!(text, SceneNoLeader),
        brokers => say!(text, SceneElrUnavailable, brokers),
    }
}

/// Labels an election, as in "Unclean election: broker 2".
pub fn election_label(text: &Text, election: Election) -> String {
    let broker = election.winner;
    match election.kind {
        ElectionKind::Handover | ElectionKind::FromIsr => say!(text, TimelineElection, broker),
        ElectionKind::FromElr => say!(text, TimelineElrElection, broker),
        ElectionKind::LastKnownLeader => say!(text, TimelineLastLeaderElection, broker),
        ElectionKind::Unclean => say!(text, TimelineUncleanElection, broker),
    }
}

/// Explains why transaction `n` blocks reads at time `at`. It does so even after it ends, because
/// the LSO waits for its marker, as in "transaction 1 is committed, but waits for its COMMIT
/// marker".
pub fn describe_transaction_wait(text: &Text, index: &RunIndex, n: u32, at: Millis) -> String {
    match index.transaction_state_at(n, at) {
        TransactionState::Began => say!(text, BlockerTransaction, n),
        TransactionState::Committed => say!(text, BlockerCommitMarker, n),
        TransactionState::Aborted => say!(text, BlockerAbortMarker, n),
    }
}

/// Labels the loss of log entries that have no record name, such as "✕ #5–7 lost" or "✕ COMMIT
/// lost".
pub fn unnamed_loss_label(text: &Text, loss: UnnamedLoss) -> Label {
    let (name, meaning) = match loss {
        UnnamedLoss::Offsets(from, end) => (offset_names(text, from..end), Meaning::LostOffsets),
        UnnamedLoss::Marker { commit } => (marker_name(commit), Meaning::LostMarker),
    };
    strong_label(Tone::Lost, say!(text, TimelineLost, records = name)).meaning(meaning)
}

/// Names records of a `start` section by their offsets, as in "#4" or "#5–7".
pub fn offset_names(text: &Text, offsets: Range<Offset>) -> String {
    format!("#{}", Arg::from(&offsets).write(text))
}

pub fn marker_name(commit: bool) -> String {
    if commit { "COMMIT" } else { "ABORT" }.to_owned()
}

pub(crate) fn label(tone: Tone, strong: String, rest: String) -> Label {
    Label {
        tone,
        strong: with_non_breaking_durations(&strong),
        rest: with_non_breaking_durations(&rest),
        ..Label::default()
    }
}

pub(crate) fn strong_label(tone: Tone, strong: String) -> Label {
    label(tone, strong, String::new())
}

pub(crate) fn plain_label(rest: String) -> Label {
    label(Tone::Plain, String::new(), rest)
}

impl<'a> Labeller<'a> {
    pub fn new(text: &'a Text, &Source { run, index, .. }: &Source<'a>) -> Self {
        Labeller {
            text,
            run,
            index,
            narrator: Narrator::new(text, run),
        }
    }

    pub fn span(&self, span: &Span) -> Option<Label> {
        let lasting = |state| with_duration(self.text, state, span.duration());
        Some(match span.kind {
            SpanKind::HwLag(n) => {
                strong_label(Tone::Quiet, lasting(say!(self.text, TimelineBehind, n)))
            }
            kind => plain_label(lasting(incident(self.text, kind)?)),
        })
    }

    /// Labels a point event, and adds how often it occurred if repeats were merged into it.
    pub fn mark(&self, mark: &Mark) -> Option<Label> {
        let mut label = self.phrase(mark)?;
        if mark.times > 1 {
            let wait = duration(mark.last.since(mark.at));
            let times = say!(self.text, TimelineTimes, n = mark.times, wait);
            label.rest = format!("{} {times}", label.rest).trim_start().to_owned();
        }
        Some(Label {
            records: mark.records,
            ..label
        })
    }

    fn event_of(&self, mark: &Mark) -> Option<&'a Event> {
        self.run.events.get(mark.event?.0 as usize)
    }

    fn phrase(&self, mark: &Mark) -> Option<Label> {
        let text = self.text;
        let names = mark
            .records
            .map(|records| text.record_range(records.first, records.count))
            .or_else(|| Some(offset_names(text, mark.initial.clone()?)));
        // Transaction markers have no names, nor do entries from before the run that never waited.
        let named = names.is_some();
        let records = names.unwrap_or_default();
        let within = |wait| say!(text, TimelineIn, wait = format_latency_range(wait));
        let offsets = |from, end| say!(text, TimelineOffsets, offsets = Arg::Offsets { from, end });

        Some(match mark.kind {
            MarkKind::Event => self.event(self.event_of(mark)?, &records),
            MarkKind::Sent => label(Tone::Plain, records, say!(text, TimelineSent)),
            MarkKind::Waiting(ref by) => plain_label(blocker(text, by)),
            MarkKind::Retried(_) => label(Tone::Plain, records, say!(text, TimelineRetried)),
            MarkKind::Acked(wait) => label(
                Tone::Acked,
                say!(text, TimelineAcked, records),
                within(wait),
            ),
            MarkKind::NotAcked(why, _, wait) => self.not_acked(why, &records, wait),
            MarkKind::Duplicated => {
                strong_label(Tone::Warning, say!(text, TimelineDuplicated, records))
            }
            MarkKind::Lost => strong_label(Tone::Lost, say!(text, TimelineLost, records)),
            MarkKind::LostUnnamed(loss) => unnamed_loss_label(text, loss),
            MarkKind::Leads(epoch) => label(
                Tone::Leader,
                say!(text, TimelineLeader),
                format!("epoch\u{a0}{epoch}"),
            ),
            MarkKind::Resigned => plain_label(say!(text, TimelineResigned)),
            MarkKind::Appended(from, end) => label(
                Tone::Record,
                self.marker(mark).unwrap_or(records),
                offsets(from, end),
            ),
            MarkKind::Fetched(leo) => label(
                Tone::Record,
                self.marker(mark).unwrap_or(records),
                format!("LEO\u{a0}{leo}"),
            ),
            MarkKind::Dropped(_) if named => {
                strong_label(Tone::Lost, say!(text, TimelineDrops, records))
            }
            MarkKind::Dropped(leo) => label(
                Tone::Lost,
                say!(text, TimelineTruncates),
                format!("LEO\u{a0}{leo}"),
            ),
            MarkKind::Loaded(_) if named => plain_label(say!(text, TimelineHas, records)),
            MarkKind::Loaded(leo) => plain_label(format!("LEO\u{a0}{leo}")),
            MarkKind::LeaderHw(hw) => strong_label(Tone::LeaderHw, format!("HW {hw}")),
            MarkKind::FollowerHw(hw) => strong_label(Tone::Hw, format!("HW {hw}")),
            MarkKind::Hidden(ref by) => self.hidden(by.as_ref(), &records, mark.at),
            MarkKind::Readable(wait) => label(
                Tone::Hw,
                say!(text, TimelineReadable, records),
                say!(text, TimelineHiddenFor, wait = format_latency_range(wait)),
            ),
            MarkKind::Discarded(Blocker::Aborted) => {
                label(Tone::Warning, records, say!(text, TimelineAborted))
            }
            MarkKind::Discarded(_) => {
                label(Tone::Warning, records, say!(text, TimelineNeverReadable))
            }
            MarkKind::Read(from, end) => plain_label(say!(
                text,
                TimelineReads,
                records = if named { records } else { offsets(from, end) }
            )),
        })
    }

    fn not_acked(&self, why: NoLatency, records: &str, wait: LatencyRange) -> Label {
        let text = self.text;
        let result = match why {
            NoLatency::NotRequested => return plain_label(say!(text, TimelineNoAck)),
            NoLatency::NotDelivered => say!(text, TimelineNotDelivered, records),
            NoLatency::Rejected => say!(text, TimelineRejected, records),
            _ => say!(text, TimelineUnknown, records),
        };

        let wait = format_latency_range(wait);
        let latency = if why == NoLatency::Rejected {
            say!(text, TimelineIn, wait)
        } else {
            say!(text, TimelineAfter, wait)
        };
        label(Tone::Warning, result, latency)
    }

    /// Labels records that consumers cannot read yet, with the reason if it is known.
    fn hidden(&self, by: Option<&Blocker>, records: &str, at: Millis) -> Label {
        let text = self.text;
        let hidden = say!(text, TimelineHidden, records);
        let reason = match by {
            None => return plain_label(hidden),
            Some(Blocker::Followers(brokers)) => {
                let brokers: Vec<_> = brokers.iter().collect();
                say!(text, TimelineHwWaits, brokers)
            }
            Some(&Blocker::OpenTransaction { transaction, .. }) => {
                describe_transaction_wait(text, self.index, transaction, at)
            }
            Some(by) => blocker(text, by),
        };
        plain_label(say!(text, TimelineDetail, a = hidden, b = reason))
    }

    /// Names the transaction marker (commit or abort) appended by the event behind `mark`, or
    /// `None` if there is none.
    fn marker(&self, mark: &Mark) -> Option<String> {
        let EventKind::Appended { batch, .. } = self.event_of(mark)?.kind else {
            return None;
        };
        let Payload::Marker { commit } = batch.payload else {
            return None;
        };
        Some(marker_name(commit))
    }

    /// Labels why a write failed or was retried: a Kafka error, a missing response, a delivery
    /// timeout and so on.
    pub fn error(&self, mark: &Mark) -> Option<Label> {
        let text = self.text;
        let outcome = match mark.kind {
            MarkKind::NotAcked(_, None, _) => {
                return Some(plain_label(say!(text, PauseDeliveryTimeout)));
            }
            MarkKind::Retried(outcome) | MarkKind::NotAcked(_, Some(outcome), _) => outcome,
            _ => return None,
        };

        Some(match outcome {
            Outcome::Ok(_) | Outcome::NoAnswerExpected => return None,
            Outcome::Refused(error) => {
                let below_min = matches!(
                    error,
                    KafkaError::NotEnoughReplicas | KafkaError::NotEnoughReplicasAfterAppend
                );
                let reason = match self.event_of(mark) {
                    Some(response) if below_min => self.min_isr_check(response),
                    _ => None,
                };
                label(
                    Tone::Error,
                    error.name().to_owned(),
                    reason.unwrap_or_default(),
                )
            }
            Outcome::NoAnswer | Outcome::ResponseLost => {
                plain_label(say!(text, TimelineNoResponse))
            }
            Outcome::ConnectionClosed => plain_label(say!(text, TimelineDisconnected)),
            Outcome::LeaderDown | Outcome::NoLeader => {
                plain_label(say!(text, TimelineNobodyToSendTo))
            }
        })
    }

    /// Formats the ISR and `min.insync.replicas` that the leader compared before it sent this
    /// produce response.
    fn min_isr_check(&self, response: &Event) -> Option<String> {
        let EventKind::ProduceAnswered { send: answered, .. } = response.kind else {
            return None;
        };

        let mut earlier = self.run.events[..response.id.0 as usize].iter().rev();
        earlier.find_map(|event| match event.kind {
            EventKind::AppendRefused { broker, send, .. }
            | EventKind::ProduceCompleted { broker, send, .. }
                if send == answered =>
            {
                match (
                    event.cause.value(Quantity::CommittedIsr(broker))?,
                    event.cause.value(Quantity::MinIsr)?,
                ) {
                    (Value::Brokers(isr), Value::Count(min)) => {
                        Some(say!(self.text, TimelineIsrTooSmall, isr, min = *min))
                    }
                    _ => None,
                }
            }
            _ => None,
        })
    }
}
