//! Checks the producer's and the consumer's track: its dots, failed sends, labels, bands and bars.

use std::collections::{BTreeMap, BTreeSet};

use highwater_core::kafka::event::{EventKind, Outcome};
use highwater_core::kafka::ids::{Millis, SendId};
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::RecordVerdict;
use highwater_diagram::charts::{ClientTrack, Label, Times};
use highwater_diagram::timeline::RecordProblem;
use highwater_summary::answer::Period;
use highwater_summary::losses::dropped_at;
use highwater_summary::{ClientDelay, LONG_WAIT, NOTICEABLE, Service};

use super::Drawn;
use crate::views::readable_at;

/// The history so far of one record, or of a range of a `start` section's records.
struct Fate {
    records: u64,
    sent: Millis,
    /// When it was acked, sent with `acks=0` or became readable.
    served: Option<Millis>,
    /// When the producer gave up on it, or it could no longer become readable.
    failed: Option<Millis>,
    is_lost: bool,
    /// Whether this is the producer's track, and it asked for no ack.
    is_unconfirmed: bool,
}

impl Fate {
    fn ended(&self) -> Option<Millis> {
        self.served.or(self.failed)
    }

    fn wait(&self) -> Option<Millis> {
        Some(self.served?.since(self.sent))
    }
}

struct Client<'a> {
    drawn: &'a Drawn<'a>,
    service: Service,
    track: &'a ClientTrack,
    fates: Vec<Fate>,
}

pub(super) fn check(drawn: &Drawn<'_>, service: Service) -> Result<(), String> {
    let client = Client::new(drawn, service);
    client
        .check_marks()
        .and_then(|()| client.check_labels())
        .and_then(|()| client.check_durations())
        .and_then(|()| client.check_bands())
        .and_then(|()| client.check_releases())
        .and_then(|()| client.check_range())
        .map_err(|why| format!("{service:?}: {why}"))
}

/// Checks that each send has a bar as long as its wait. Nobody waits for a send with `acks=0`.
pub(super) fn check_bars(drawn: &Drawn<'_>, service: Service) -> Result<(), String> {
    let Client { track, fates, .. } = Client::new(drawn, service);
    let wait = |fate: &Fate| match fate.ended() {
        _ if fate.is_unconfirmed => (fate.sent, fate.sent),
        end => (fate.sent, end.unwrap_or(drawn.now())),
    };
    let waits: BTreeSet<Times> = fates.iter().map(wait).collect();
    let bars = track.rows.iter().flat_map(|row| &row.intervals);
    if bars.copied().collect::<BTreeSet<Times>>() != waits {
        return Err(format!(
            "the sends' bars differ: {:?}, not {waits:?}",
            track.rows
        ));
    }
    Ok(())
}

impl<'a> Client<'a> {
    fn new(drawn: &'a Drawn<'a>, service: Service) -> Client<'a> {
        let tracks = drawn.tracks();
        let (track, initial) = match service {
            Service::Writes => (&tracks.acks, Vec::new()),
            Service::Reads => (&tracks.reads, initial_fates(drawn)),
        };
        let mut fates = record_fates(drawn, service);
        fates.extend(initial);
        Client {
            drawn,
            service,
            track,
            fates,
        }
    }

    fn count(&self, is_wanted: impl Fn(&Fate) -> bool) -> u64 {
        let wanted = self.fates.iter().filter(|fate| is_wanted(fate));
        wanted.map(|fate| fate.records).sum()
    }

    /// The time of a record's mark. A band's outage of reads delays it, or hides it while it lasts.
    fn marked_at(&self, fate: &Fate) -> Option<Millis> {
        let (at, now) = (fate.served?, self.drawn.now());
        let mut outages = self.drawn.summary.outages.reads.iter().map(|it| it.period);
        let outage = outages.find(|it| self.service == Service::Reads && it.contains(at));
        let mut bands = self.track.bands.iter().map(|band| band.times);
        let band = bands.find(|&(from, to)| from <= at && (at < to || to == now));

        let Some((outage, (_, band_end))) = outage.zip(band) else {
            return Some(at);
        };
        match outage.end.filter(|end| *end <= now) {
            Some(end) => {
                let read = self.drawn.summary.index.next_read(end);
                let soon = read.filter(|at| *at <= now.min(end.plus(LONG_WAIT)));
                Some(soon.unwrap_or(end).min(band_end))
            }
            None if self.drawn.is_live() && now.since(outage.start) < LONG_WAIT => Some(at),
            None => fate.is_lost.then_some(at),
        }
    }

    /// Each served record has a dot, which is a cross if it is lost. Each failed send has a mark.
    fn check_marks(&self) -> Result<(), String> {
        let ClientTrack { dots, failures, .. } = self.track;
        let mut counts: BTreeMap<(Millis, bool), [u64; 2]> = BTreeMap::new();
        for dot in dots {
            counts.entry((dot.at, dot.is_lost)).or_default()[0] += dot.records;
        }
        for fate in &self.fates {
            let Some(at) = self.marked_at(fate) else {
                continue;
            };
            counts.entry((at, fate.is_lost)).or_default()[1] += fate.records;
        }
        if let Some((key, [drawn, real])) = counts.iter().find(|(_, [a, b])| a != b) {
            return Err(format!(
                "the dots (at, lost) = {key:?} have {drawn} records, not {real}"
            ));
        }

        let mut failed = BTreeSet::new();
        if self.service == Service::Writes {
            failed.extend(self.fates.iter().filter_map(|fate| fate.failed));
        }
        if failures.iter().map(|it| it.0).collect::<BTreeSet<_>>() != failed {
            return Err(format!(
                "the failed sends differ: {failures:?}, not {failed:?}"
            ));
        }
        Ok(())
    }

    /// The labels count the records that are lost, have a problem, failed or still wait.
    fn check_labels(&self) -> Result<(), String> {
        let lost = Label::Lost {
            records: self.count(|it| it.is_lost),
            served: self.count(|it| it.is_lost && it.served.is_some()),
            has_unconfirmed: self.count(|it| it.is_lost && it.is_unconfirmed) > 0,
        };
        let failed = self.count(|it| it.failed.is_some() && !it.is_lost);
        let (_, axis_end) = self.drawn.charts.range;
        let waits = |it: &Fate| it.ended().is_none() && !it.is_lost && it.sent <= axis_end;
        // A frame mentions no wait before one has lasted a second.
        let is_named =
            |it: &Fate| !self.drawn.is_live() || self.drawn.now().since(it.sent) >= LONG_WAIT;

        let labels = &self.track.labels;
        let is_true = |label: &Label| match *label {
            Label::Lost { .. } => *label == lost,
            Label::Failed(_, n) | Label::NeverReadable(n) => n == failed,
            Label::Waiting(n) => n == self.count(waits),
            Label::Problem(problem, n) => self.is_problem_count(problem, n),
            _ => true,
        };
        let has = |is_wanted: fn(&Label) -> bool| labels.iter().any(is_wanted);
        let names_failures = has(|it| matches!(it, Label::Failed(..) | Label::NeverReadable(_)))
            || labels.contains(&Label::Problem(RecordProblem::Aborted, failed));
        if !labels.iter().all(is_true)
            || labels.contains(&lost) != (self.count(|it| it.is_lost) > 0)
            || names_failures != (failed > 0)
            || has(|it| matches!(it, Label::Waiting(_)))
                != (self.count(|it| waits(it) && is_named(it)) > 0)
        {
            let waiting = self.count(waits);
            return Err(format!(
                "the labels miscount {lost:?}, {failed} failed and {waiting} waiting: {labels:?}"
            ));
        }
        Ok(())
    }

    /// A frame has only the problems so far.
    fn is_problem_count(&self, problem: RecordProblem, n: u64) -> bool {
        let Drawn {
            verdict, impact, ..
        } = self.drawn;
        let count = |has: &dyn Fn(&RecordVerdict) -> bool| {
            verdict.records.iter().filter(|it| has(it)).count() as u64
        };
        let all = match problem {
            RecordProblem::InitialLost => verdict
                .lost_initial
                .iter()
                .map(|it| it.end.since(it.start))
                .sum(),
            RecordProblem::Duplicated => count(&|it| it.duplicated),
            RecordProblem::Reordered => count(&|it| it.reordered),
            RecordProblem::Skipped => count(&|it| it.skipped),
            RecordProblem::Aborted => count(&|it| {
                let write = impact.record(it.record).filter(|write| write.aborted);
                write.is_some_and(|write| dropped_at(write, it).is_some())
                    && !self.drawn.is_lost(it.record)
            }),
        };
        n == all || (n < all && self.drawn.is_live())
    }

    /// The duration in the client's tile.
    fn tile(&self) -> Option<ClientDelay> {
        let Drawn {
            summary, charts, ..
        } = self.drawn;
        match charts.present() {
            Some(now) => summary.delays.at(self.service, now)?.as_shown_at(now),
            None => summary.answer.client_delay(self.service),
        }
    }

    /// Under traffic, a track gives the duration of its tile, and no other. Otherwise it gives the
    /// longest wait, or the tile's outage instead.
    fn check_durations(&self) -> Result<(), String> {
        let (from, to) = self.drawn.charts.range;
        let fates = self.fates.iter();
        let shown = fates.filter(|it| it.is_lost || (it.sent <= to && it.served >= Some(from)));
        let waits = shown.filter_map(Fate::wait);
        let (shortest, longest) = (waits.clone().min(), waits.max());

        let has_traffic = self.drawn.run.scenario.has_traffic();
        let expected = if has_traffic {
            self.tile().map(Label::Delay)
        } else {
            let outage = self.drawn.summary.answer.sole_outage(self.service);
            let long = longest.filter(|wait| *wait >= LONG_WAIT);
            long.map(|wait| outage.map_or(Label::Waited(wait), Label::Delay))
        };
        // A record that is never served may have waited longer.
        let is_required = has_traffic || self.count(|it| it.served.is_none() && !it.is_lost) == 0;

        let labels = &self.track.labels;
        let is_true = |label: &Label| match *label {
            Label::Delay(_) | Label::Waited(_) => Some(*label) == expected,
            Label::NothingNew(length) => {
                let pause = self.drawn.summary.answer.read_pause;
                !has_traffic && pause.is_some_and(|it| it.period.length() == length)
            }
            Label::Prompt(least, most) => {
                (Some(least), Some(most)) == (shortest, longest)
                    && most < LONG_WAIT
                    && labels[0] == *label
            }
            _ => true,
        };
        if !labels.iter().all(is_true)
            || expected.is_some_and(|it| is_required && !labels.contains(&it))
        {
            return Err(format!(
                "the labels have other durations than {expected:?}: {labels:?}"
            ));
        }
        Ok(())
    }

    /// The bands cover the tile's duration, every long outage, and every long wait that has no bar.
    /// Something is delayed in each.
    fn check_bands(&self) -> Result<(), String> {
        let Drawn { summary, run, .. } = self.drawn;
        let now = self.drawn.now();
        let bands: Vec<Times> = self.track.bands.iter().map(|band| band.times).collect();
        let edges = bands.iter().flat_map(|&(from, to)| [from, to]);
        if !edges.chain([now]).is_sorted() {
            return Err(format!("the bands overlap or are out of order: {bands:?}"));
        }

        let so_far = |it: Period| (it.start.min(now), it.end.unwrap_or(now).min(now));
        let outages = match self.service {
            Service::Writes => &summary.outages.writes,
            Service::Reads => &summary.outages.reads,
        };
        let mut delays: Vec<Times> = outages.iter().map(|it| so_far(it.period)).collect();

        let mut required = delays.clone();
        if run.scenario.has_traffic() || self.track.rows.is_empty() {
            // A frame shows a record's wait only once the client has received it.
            let is_shown =
                |it: &Fate| !self.drawn.is_live() || self.received(it).is_some_and(|at| at <= now);
            let fates = self.fates.iter();
            let awaited = fates.filter(|it| !it.is_unconfirmed && is_shown(it));
            required.extend(awaited.filter_map(|it| Some((it.sent, it.served?))));
        }
        required.retain(|(from, to)| to.since(*from) >= LONG_WAIT);
        required.extend(self.tile().map(|it| so_far(it.period)));
        let is_covered = |times: &Times| bands.iter().any(|it| it.0 <= times.0 && times.1 <= it.1);
        if let Some(times) = required.iter().find(|times| !is_covered(times)) {
            return Err(format!(
                "no band covers a delay: {times:?} is outside {bands:?}"
            ));
        }

        // A wait that outlasts a finished run is a delay, however late it began.
        let end = if self.drawn.is_live() {
            now
        } else {
            now.plus(NOTICEABLE)
        };
        let fates = self.fates.iter();
        let waits = fates.map(|it| (it.sent, self.received(it).unwrap_or(end)));
        delays.extend(waits.filter(|(from, to)| to.since(*from) >= NOTICEABLE));
        // While nothing can be written, the consumer gets nothing new either.
        if self.service == Service::Reads {
            delays.extend(summary.outages.writes.iter().map(|it| so_far(it.period)));
        }
        let has_delay = |band: &Times| delays.iter().any(|it| it.0 <= band.1 && band.0 <= it.1);
        match bands.iter().find(|band| !has_delay(band)) {
            Some(band) => Err(format!("nothing is delayed in a band: {band:?}")),
            None => Ok(()),
        }
    }

    /// When the client got a record's ack, or first read anything once the record was readable.
    fn received(&self, fate: &Fate) -> Option<Millis> {
        let served = fate.served?;
        if self.service == Service::Writes {
            return Some(served);
        }
        let events = &self.drawn.run.events;
        let mut later = events[events.partition_point(|it| it.at < served)..].iter();
        let read =
            later.find(|it| matches!(it.kind, EventKind::Consumed { from, to, .. } if from < to));
        read.map(|event| event.at)
    }

    /// A band releases only records that waited in it and are served around its end, and at least
    /// those that waited long for that very millisecond.
    fn check_releases(&self) -> Result<(), String> {
        for band in &self.track.bands {
            let (start, end) = band.times;
            let is_near = |at: Millis| at.0.abs_diff(end.0) <= NOTICEABLE.0;
            let most = self.count(|it| {
                let marked = self.marked_at(it).filter(|at| is_near(*at));
                it.sent < end && marked.is_some_and(|at| at.since(it.sent) >= NOTICEABLE)
            });
            let least =
                self.count(|it| self.marked_at(it) == Some(end) && end.since(it.sent) >= LONG_WAIT);
            let is_true = match band.released {
                Some(records) => (least.max(2)..=most).contains(&records),
                None => least < 2 || end.since(start) < LONG_WAIT || end == self.drawn.now(),
            };
            if !is_true {
                return Err(format!(
                    "a band releases other records: {band:?}, not {least} to {most}"
                ));
            }
        }
        Ok(())
    }

    /// The time axis leaves out no loss, failure or long wait.
    fn check_range(&self) -> Result<(), String> {
        let (from, to) = self.drawn.charts.range;
        for fate in &self.fates {
            let end = fate.ended().unwrap_or(self.drawn.now());
            let is_trouble =
                fate.is_lost || fate.failed.is_some() || end.since(fate.sent) >= LONG_WAIT;
            // A lost record has no wait to show unless it has a cross.
            let last = if fate.is_lost {
                fate.served.unwrap_or(fate.sent)
            } else {
                end
            };
            if is_trouble && (fate.sent < from || to < last) {
                return Err(format!(
                    "the axis from {from} to {to} leaves out the send at {}",
                    fate.sent
                ));
            }
        }
        Ok(())
    }
}

fn record_fates(drawn: &Drawn<'_>, service: Service) -> Vec<Fate> {
    let past = |at: Option<Millis>| at.filter(|at| *at <= drawn.now());
    let results = send_results(drawn);
    let calls = &drawn.run.last().cluster().producer.calls;
    let fate = |record: &RecordVerdict| {
        let result = results.get(&record.send);
        let ended = |as_written| result.filter(|it| it.1 == as_written).map(|it| it.0);
        let (served, failed) = match service {
            Service::Writes => (ended(true), ended(false)),
            Service::Reads => match readable_at(drawn.impact, record) {
                Some(at) => (past(Some(at)), None),
                None => (None, past(unreadable_from(drawn, record, result.is_some()))),
            },
        };
        Fate {
            records: 1,
            sent: record.sent.at,
            served,
            failed,
            is_lost: drawn.is_lost(record.record),
            is_unconfirmed: service == Service::Writes
                && served.is_some()
                && calls[record.send.0 as usize].acks == Acks::None,
        }
    };
    let records = drawn.verdict.records.iter();
    records
        .filter(|it| it.sent.at <= drawn.now())
        .map(fate)
        .collect()
}

/// When a record that never becomes readable was dropped, or was sent if it reached no log.
fn unreadable_from(drawn: &Drawn<'_>, record: &RecordVerdict, has_result: bool) -> Option<Millis> {
    let write = drawn.impact.record(record.record)?;
    match write.hidden {
        // A frame cannot know that the producer will not resend it.
        Some(_) => dropped_at(write, record).filter(|_| has_result || !drawn.is_live()),
        None => has_result.then_some(record.sent.at),
    }
}

/// The ranges of a `start` section's records that the consumer noticeably waits for.
fn initial_fates(drawn: &Drawn<'_>) -> Vec<Fate> {
    let now = drawn.now();
    let waits = drawn.impact.initial.iter();
    let fates = waits.map(|wait| {
        let end = wait.hidden.end.filter(|at| *at <= now);
        Fate {
            records: wait.count(),
            sent: Millis(0),
            served: end.filter(|_| !wait.is_dropped),
            failed: end.filter(|_| wait.is_dropped),
            is_lost: false,
            is_unconfirmed: false,
        }
    });
    fates
        .filter(|it| it.ended().unwrap_or(now) >= NOTICEABLE)
        .collect()
}

/// When each send has ended, and whether the producer took it as written.
fn send_results(drawn: &Drawn<'_>) -> BTreeMap<SendId, (Millis, bool)> {
    let mut results = BTreeMap::new();
    for event in drawn
        .run
        .events
        .iter()
        .take_while(|it| it.at <= drawn.now())
    {
        let (send, is_written) = match event.kind {
            EventKind::ProduceAnswered {
                send,
                outcome,
                retry: false,
                ..
            } => (
                send,
                matches!(outcome, Outcome::Ok(_) | Outcome::NoAnswerExpected),
            ),
            EventKind::DeliveryTimedOut { send } => (send, false),
            _ => continue,
        };
        results.entry(send).or_insert((event.at, is_written));
    }
    results
}
