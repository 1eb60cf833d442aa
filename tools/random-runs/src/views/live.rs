//! Checks the screen of live play at sampled instants: the tiles, the cluster's cards and record
//! rows, and Charts must agree with each other, and with the run's events.

mod cause;
mod rows;

use std::collections::BTreeMap;

use highwater_core::kafka::event::{EventKind, Outcome};
use highwater_core::kafka::ids::{Millis, SendId};
use highwater_core::kafka::message::Node;
use highwater_core::sim::{Instant, RecordVerdict};
use highwater_diagram::charts::{Charts, ClientTrack, Label};
use highwater_diagram::cluster::labels::{role_labels, status_labels};
use highwater_diagram::cluster::records::RowMark;
use highwater_diagram::cluster::{ClusterSnapshot, SendState};
use highwater_diagram::part::Parts;
use highwater_diagram::side::Side;
use highwater_diagram::timeline::{NoLatency, Timeline};
use highwater_diagram::view::{Source, TimelineOptions};
use highwater_i18n::Text;
use highwater_i18n::answer::PartText;
use highwater_lab::session::RunResult;
use highwater_lab::session::present::Present;
use highwater_summary::{LONG_WAIT, Part, Severity};

pub use cause::check_present_causes;
pub use rows::check_rows;

use super::charts::Drawn;
use super::charts::model::{History, Tag, run_with_history, value_at};
use super::readable_at;
use crate::Case;

const SAMPLES: u64 = 5;

/// A broker's states, with the labels by which its card can show each.
const CARD_LABELS: [(Tag, &[&str]); 14] = [
    (Tag::Leader, &["leader"]),
    (Tag::InSync, &["ISR"]),
    (Tag::Starting, &["starting"]),
    (Tag::OutOfSync, &["not in ISR", "fenced", "declared dead"]),
    (Tag::InElr, &["ELR"]),
    (Tag::Crashed, &["crashed", "lost power"]),
    (Tag::DiskLost, &["crashed", "lost power", "down"]),
    (Tag::ShutDown, &["down"]),
    (Tag::Down, &["down"]),
    (Tag::Frozen, &["frozen"]),
    (Tag::CutOff, &["cut off", "cannot reach", "network silent"]),
    (Tag::LinkHeld, &["held"]),
    (Tag::Stalled, &["stalled"]),
    (Tag::Slow, &["slow"]),
];

/// Checks the frames at [`SAMPLES`] instants. Returns their number, or 0 if the run hit its limit.
///
/// # Errors
///
/// Fails at the first frame in which a view differs from another, or from the events.
pub fn check_live_screen(case: &Case) -> Result<u64, String> {
    let (run, history) = run_with_history(case);
    if run.cut_off {
        return Ok(0);
    }

    let result = RunResult::of(case);
    let whole = result.timeline(None);
    for at in sampled_times(&result) {
        let now = Instant::end_of(at);
        let timeline = whole.up_to(&result.run, now);
        let source = Source {
            run: &result.run,
            index: result.index(),
            timeline: &timeline,
            name: String::new(),
        };
        let options = TimelineOptions::default();
        let frame = Frame {
            charts: Charts::live(&[source], &options, result.run.end, &Text::english()),
            result: &result,
            now,
            timeline,
            snapshot: result.cluster_snapshot(now, false),
            text: Text::english(),
        };
        let drawn = Drawn {
            charts: &frame.charts,
            run: &result.run,
            verdict: &result.verdict,
            impact: &result.impact,
            summary: &result.summary,
        };
        let checked = drawn
            .check(&history)
            .and_then(|()| frame.check_cards(&history))
            .and_then(|()| frame.check_losses())
            .and_then(|()| frame.check_writes())
            .and_then(|()| frame.check_reads())
            .and_then(|()| {
                if result.suits_record_rows() {
                    check_rows(&result, now).and_then(|()| frame.check_tracks_against_rows())
                } else {
                    Ok(())
                }
            });
        checked.map_err(|why| format!("a live screen differs: {why}, at {at}"))?;
    }
    Ok(SAMPLES)
}

/// Times between the first send and the end of the traffic, on ticks of playback.
pub(crate) fn sampled_times(result: &RunResult) -> impl Iterator<Item = Millis> {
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
    charts: Charts,
    snapshot: ClusterSnapshot,
    text: Text,
}

impl Frame<'_> {
    fn tile(&self, part: Part) -> PartText {
        Present::new(&self.text, self.result, self.now).tile(part)
    }

    fn is_lost(&self, record: u64) -> bool {
        let mut sends = self.timeline.sends.iter();
        sends.any(|send| send.loss.is_some() && send.records.contains(record))
    }

    fn sent(&self) -> impl Iterator<Item = &RecordVerdict> {
        let records = self.result.verdict.records.iter();
        records.filter(|record| record.sent.at <= self.now.at)
    }

    /// Compares the roles and faults on the cards with the simulator's.
    fn check_cards(&self, history: &History) -> Result<(), String> {
        for (&id, replica) in &history.replicas {
            let Some(states) = value_at(&replica.tags, self.now.at) else {
                continue;
            };
            let node = Node::Broker(id);
            let mut labels = role_labels(&self.text, &self.snapshot, node, Parts::ALL);
            labels.extend(status_labels(&self.text, &self.snapshot, node, Parts::ALL));
            let card: Vec<&str> = labels.iter().map(|label| &*label.text).collect();
            let has = |words: &[&str]| {
                let mut words = words.iter();
                words.any(|word| card.iter().any(|label| label.contains(word)))
            };
            for (state, words) in CARD_LABELS {
                // A worse fault hides the others among the tags, and only these have none.
                let is_worst = state == Tag::Frozen
                    || (state == Tag::Crashed && !states.contains(&Tag::DiskLost));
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

        let tracks = self.charts.tracks(Side::A);
        let in_charts = [&tracks.acks, &tracks.reads].map(lost_in);
        let data = self.tile(Part::Data);
        let number = data.value.split(' ').next().and_then(|it| it.parse().ok());
        let in_tile: u64 = number.unwrap_or(0);
        let has_unnamed = !self.result.verdict.lost_initial.is_empty();
        if in_charts != [lost; 2] || in_tile < lost || (in_tile > lost && !has_unnamed) {
            return Err(format!(
                "{lost} are lost, beside {data:?} and {in_charts:?}"
            ));
        }
        Ok(())
    }

    /// Compares each client's dots, waiting records and loss with the marks of its row.
    fn check_tracks_against_rows(&self) -> Result<(), String> {
        let context = self.result.row_context(self.now.at, 0);
        let snapshot = self.result.record_snapshot(self.now, &context);
        let rows = snapshot.records.ok_or("there are no rows")?;
        let count = |node, is_wanted: &dyn Fn(RowMark, bool) -> bool| -> u64 {
            let spans = rows.row(node).into_iter().flat_map(|row| &row.spans);
            let wanted = spans.filter(|span| is_wanted(span.mark, span.is_lost));
            wanted.map(|span| span.count()).sum()
        };
        let lost = count(Node::Producer, &|_, is_lost| is_lost);

        // The consumer's row leaves out a lost record that was readable, but never read.
        let readable_and_lost = self.sent().filter(|record| {
            let readable = readable_at(&self.result.impact, record);
            self.is_lost(record.record) && readable.is_some_and(|at| at <= self.now.at)
        });
        let readable = count(Node::Consumer, &|mark, is_lost| {
            mark != RowMark::Unreadable && !is_lost
        });
        let of_consumer = [
            readable + readable_and_lost.count() as u64,
            count(Node::Consumer, &|mark, _| mark == RowMark::Unreadable),
            lost,
        ];
        let of_producer = [
            count(Node::Producer, &|mark, _| {
                matches!(mark, RowMark::Acked | RowMark::Unconfirmed)
            }),
            count(Node::Producer, &|mark, is_lost| {
                mark == RowMark::Waiting && !is_lost
            }),
            lost,
        ];

        let tracks = self.charts.tracks(Side::A);
        let mut outages = self.result.summary.outages.reads.iter();
        let is_cut_off = outages.any(|it| it.period.contains(self.now.at));
        for (track, in_row, hides_dots) in [
            (&tracks.acks, of_producer, false),
            (&tracks.reads, of_consumer, is_cut_off),
        ] {
            // During an outage of reads, a readable record has no dot yet.
            let dots: u64 = track.dots.iter().map(|dot| dot.records).sum();
            let waiting = track.labels.iter().find_map(|label| match *label {
                Label::Waiting(records) => Some(records),
                _ => None,
            });
            // A track counts its waiting records only once one of them has waited a second.
            let in_track = [
                if hides_dots {
                    dots.max(in_row[0])
                } else {
                    dots
                },
                waiting.unwrap_or(in_row[1]),
                lost_in(track),
            ];
            if in_track != in_row {
                return Err(format!(
                    "a track counts {in_track:?}, and its row {in_row:?}"
                ));
            }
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

/// The number of records that a track calls lost.
fn lost_in(track: &ClientTrack) -> u64 {
    match track.labels.first() {
        Some(Label::Lost { records, .. }) => *records,
        _ => 0,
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
