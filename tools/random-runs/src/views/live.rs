//! Checks the screen of live play at sampled instants: the tiles, the cluster's cards and record
//! rows, and Charts must agree with each other, and with the run's events.

mod cause;
mod rows;

use std::collections::BTreeMap;

use highwater_core::kafka::event::{EventKind, Outcome};
use highwater_core::kafka::ids::{Millis, SendId};
use highwater_core::kafka::message::Node;
use highwater_core::sim::{Instant, RecordVerdict};
use highwater_diagram::charts::Charts;
use highwater_diagram::cluster::labels::{role_labels, status_labels};
use highwater_diagram::cluster::{ClusterSnapshot, SendState};
use highwater_diagram::part::Parts;
use highwater_diagram::timeline::{NoLatency, Timeline};
use highwater_diagram::view::{Source, TimelineOptions};
use highwater_i18n::Text;
use highwater_i18n::answer::PartText;
use highwater_lab::session::RunResult;
use highwater_lab::session::present::Present;
use highwater_summary::{LONG_WAIT, NOTICEABLE, Part, Severity};

pub use cause::check_present_causes;
pub use rows::check_rows;

use super::strips::model::{Words, run_with_strips};
use super::strips::{number_after, words_of_strips};
use crate::Case;

const SAMPLES: u64 = 5;

/// A strip's word for a state, with the labels by which a broker's card can show that state.
const CARD_LABELS: [(&str, &[&str]); 13] = [
    ("leader", &["leader"]),
    ("in sync", &["ISR"]),
    ("starting", &["starting"]),
    ("out of sync", &["not in ISR", "fenced", "declared dead"]),
    ("in ELR", &["ELR"]),
    ("crashed", &["crashed", "lost power"]),
    ("shut down", &["down"]),
    ("down", &["down"]),
    ("frozen", &["frozen"]),
    ("cut off", &["cut off", "cannot reach", "network silent"]),
    ("link held", &["held"]),
    ("stalled", &["stalled"]),
    ("slow", &["slow"]),
];

/// Checks the frames at [`SAMPLES`] instants. Returns their number, or 0 if the run hit its limit.
///
/// # Errors
///
/// Fails at the first frame in which a view differs from another, or from the events.
pub fn check_live_screen(case: &Case) -> Result<u64, String> {
    let (run, strips) = run_with_strips(case);
    if run.cut_off {
        return Ok(0);
    }

    let result = RunResult::of(case);
    let whole = result.timeline(None);
    for at in sampled_times(&result) {
        let now = Instant::end_of(at);
        let frame = Frame {
            result: &result,
            now,
            timeline: whole.up_to(&result.run, now),
            snapshot: result.cluster_snapshot(now, false),
            text: Text::english(),
        };
        let checked = frame
            .check_brokers(&strips)
            .and_then(|()| frame.check_losses())
            .and_then(|()| frame.check_writes())
            .and_then(|()| frame.check_reads())
            .and_then(|()| {
                if result.suits_record_rows() {
                    check_rows(&result, now)
                } else {
                    Ok(())
                }
            });
        checked.map_err(|why| format!("a live screen differs: {why}, at {at}"))?;
    }
    Ok(SAMPLES)
}

/// Times between the first send and the end of the traffic, on ticks of playback.
fn sampled_times(result: &RunResult) -> impl Iterator<Item = Millis> {
    let records = &result.verdict.records;
    let time = |record: Option<&RecordVerdict>| record.map_or(0, |record| record.sent.at.0);
    let first = time(records.first());
    let last = (time(records.last()) + 10_000).min(result.run.end.0);
    (1..=SAMPLES).map(move |index| {
        let at = first + last.saturating_sub(first) * index / (SAMPLES + 1);
        Millis(at - at % 100)
    })
}

struct Frame<'a> {
    result: &'a RunResult,
    now: Instant,
    timeline: Timeline,
    snapshot: ClusterSnapshot,
    text: Text,
}

impl Frame<'_> {
    fn tile(&self, part: Part) -> PartText {
        Present::new(&self.text, self.result, self.now).tile(part)
    }

    fn charts(&self, range: Option<(Millis, Millis)>) -> Charts {
        let source = Source {
            run: &self.result.run,
            index: self.result.index(),
            timeline: &self.timeline,
            name: String::new(),
        };
        let options = TimelineOptions {
            range,
            ..TimelineOptions::default()
        };
        Charts::live(&[source], &options, self.result.run.end, &self.text)
    }

    /// The description of the producer's chart.
    fn acks_chart(&self) -> String {
        let all = self.charts(None).describe(0);
        let own = all.split("; ").find(|it| it.starts_with("Producer acks"));
        own.unwrap_or_default().to_owned()
    }

    fn is_lost(&self, record: u64) -> bool {
        let mut sends = self.timeline.sends.iter();
        sends.any(|send| send.loss.is_some() && send.records.contains(record))
    }

    fn sent(&self) -> impl Iterator<Item = &RecordVerdict> {
        let records = self.result.verdict.records.iter();
        records.filter(|record| record.sent.at <= self.now.at)
    }

    /// Compares the roles and faults on the strips and the cards with the simulator's `strips`.
    fn check_brokers(&self, strips: &[Vec<(Millis, Words)>]) -> Result<(), String> {
        let recently = self.now.at.since(Millis(50));
        let drawn = words_of_strips(&self.charts(Some((recently, self.now.at))));

        let brokers = self.timeline.brokers.iter().zip(strips).enumerate();
        for (row, (&id, changes)) in brokers {
            let Some((since, states)) = changes.iter().rfind(|(at, _)| *at <= self.now.at) else {
                continue;
            };
            // A state that has just begun is too narrow for its words.
            let strip = drawn.get(&row).cloned().unwrap_or_default();
            if *since < recently && strip != *states {
                return Err(format!(
                    "broker {id} has the strip {strip:?}, not {states:?}"
                ));
            }

            let node = Node::Broker(id);
            let mut labels = role_labels(&self.text, &self.snapshot, node, Parts::ALL);
            labels.extend(status_labels(&self.text, &self.snapshot, node, Parts::ALL));
            let card: Vec<&str> = labels.iter().map(|label| &*label.text).collect();
            let has = |words: &[&str]| {
                let mut words = words.iter();
                words.any(|word| card.iter().any(|label| label.contains(word)))
            };
            for (state, words) in CARD_LABELS {
                // A worse fault hides the others on a strip, and only these two have none.
                let is_worst = ["crashed", "frozen"].contains(&state);
                if (states.contains(&state) || is_worst) && states.contains(&state) != has(words) {
                    return Err(format!(
                        "broker {id} has the card {card:?}, but is {states:?}"
                    ));
                }
            }
        }
        Ok(())
    }

    fn check_losses(&self) -> Result<(), String> {
        let mut lost = 0;
        for record in self.sent() {
            let is_certain = record.lost.is_some_and(|lost| lost.at <= self.now.at);
            let is_shown = self.is_lost(record.record);
            if (is_certain && !is_shown) || (is_shown && record.in_final_log) {
                return Err(format!(
                    "the chart is wrong on the loss of m{}",
                    record.record
                ));
            }
            lost += u64::from(is_shown);
        }

        let chart = self.acks_chart();
        let acked_then_lost = chart.split(", ").zip(chart.split(", ").skip(1));
        let counted: u64 = acked_then_lost
            .filter(|(count, rest)| count.ends_with(" acked") && *rest == "then lost")
            .map(|(count, _)| number_after::<u64>(count, ""))
            .sum();
        let in_chart = counted + number_after::<u64>(&chart, ", lost: ");

        let data = self.tile(Part::Data);
        let in_tile: u64 = number_after(&data.value, "");
        let has_unnamed = !self.result.verdict.lost_initial.is_empty();
        if in_chart != lost || in_tile < lost || (in_tile > lost && !has_unnamed) {
            return Err(format!("{lost} are lost, beside {data:?} and {chart:?}"));
        }
        Ok(())
    }

    /// The number of records in each send that has no result yet. A script can send a record again.
    fn open_sends(&self) -> BTreeMap<SendId, u64> {
        let run = &self.result.run;
        let mut open = BTreeMap::new();
        for event in &run.events[..run.events_before(self.now)] {
            match event.kind {
                EventKind::ProduceCalled { send, count, .. } => {
                    *open.entry(send).or_default() += count
                }
                EventKind::DeliveryTimedOut { send }
                | EventKind::ProduceAnswered {
                    send, retry: false, ..
                } => {
                    open.remove(&send);
                }
                _ => {}
            }
        }
        open
    }

    fn check_writes(&self) -> Result<(), String> {
        let open = self.open_sends();
        let waiting: Vec<_> = self
            .sent()
            .filter(|it| open.contains_key(&it.send))
            .collect();
        let sends = self.snapshot.sends.iter();
        let on_card: u64 = sends
            .filter(|sent| matches!(sent.state, SendState::Waiting | SendState::Retrying))
            .map(|sent| sent.records.count)
            .sum();
        if on_card != open.values().sum::<u64>() {
            return Err(format!("the card has {on_card} waiting, not {open:?}"));
        }

        let age = |record: &&RecordVerdict| self.now.at.since(record.sent.at);
        let chart = self.acks_chart();
        let expected = if waiting.iter().any(|record| age(record) >= NOTICEABLE) {
            waiting.iter().filter(|it| !self.is_lost(it.record)).count()
        } else {
            0
        };
        if number_after::<usize>(&chart, "still waiting: ") != expected {
            return Err(format!("{expected} records wait, beside {chart:?}"));
        }

        // Nobody waits for the ack of an `acks=0` send.
        let asks_for_ack = |record: &&&RecordVerdict| {
            !matches!(record.last_outcome, Some((Outcome::NoAnswerExpected, _)))
        };
        let longest = waiting.iter().filter(asks_for_ack).map(age).max();
        check_wait(&self.tile(Part::Writes), longest, longest)
    }

    fn check_reads(&self) -> Result<(), String> {
        let age = |sent: Millis| self.now.at.since(sent);
        let sends = self.timeline.sends.iter();
        let in_chart = sends
            .filter(|send| send.readable == Err(NoLatency::Pending) && send.loss.is_none())
            .map(|send| age(send.at))
            .max();

        let is_readable_later =
            |it: &&RecordVerdict| it.visible.is_some_and(|it| it.at > self.now.at);
        let certain = self.sent().filter(is_readable_later);
        if certain.map(|record| age(record.sent.at)).max() > in_chart {
            return Err(format!("the chart's longest wait is only {in_chart:?}"));
        }

        // The tile also counts a readable record that the consumer has not received.
        let state = self.result.run.at(self.now);
        let received: Vec<u64> = state.cluster().consumer.received().collect();
        let unread = self
            .sent()
            .filter(|it| it.visible.is_some() && !received.contains(&it.record))
            .map(|record| age(record.sent.at));
        check_wait(
            &self.tile(Part::Reads),
            in_chart,
            unread.max().max(in_chart),
        )
    }
}

/// Checks that a tile is not green while a record has waited a second, and that the wait which it
/// names lies between `least` and `most`.
fn check_wait(tile: &PartText, least: Option<Millis>, most: Option<Millis>) -> Result<(), String> {
    let seconds = |wait: Option<Millis>| wait.unwrap_or_default().0 / 1_000;
    let is_named_right = match tile.note.strip_prefix("a record has waited ") {
        Some(time) => (seconds(least)..=seconds(most))
            .any(|seconds| highwater_i18n::impact::duration(Millis(seconds * 1_000)) == time),
        None => true,
    };
    if !is_named_right || (least >= Some(LONG_WAIT) && tile.severity < Severity::Warning) {
        return Err(format!("a record has waited {least:?}, beside {tile:?}"));
    }
    Ok(())
}
