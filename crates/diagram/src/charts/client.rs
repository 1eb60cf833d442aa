//! The producer's or the consumer's track. A healthy client is a row of dots, and an outage is a gap
//! in it.

use std::cmp::Reverse;

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::settings::Acks;
use highwater_i18n::{Text, say};
use highwater_summary::answer::Period;
use highwater_summary::{LONG_WAIT, NOTICEABLE, Service};

use super::incidents::{IncidentKind, LabelledBar, WARNING_CLASS, incident_bars};
use super::labels::{Label, labels};
use super::passages::{Passage, Passages};
use super::periods::{Times, overlap};
use super::{Scope, outages, rows};
use crate::timeline::NoLatency;
use crate::view::Source;

/// This many of a track's facts are printed at every size.
const REQUIRED_FACTS: usize = 2;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientTrack {
    /// In order of time.
    pub dots: Vec<Dot>,
    /// When each send failed, and how, in order of time. Only the producer has any.
    pub failures: Vec<(Millis, NoLatency)>,
    pub bands: Vec<Band>,
    /// The facts about the records, the worst first.
    pub labels: Vec<Label>,
    /// The words in the track, the most important first.
    pub(super) captions: Vec<Caption>,
    /// The outages, with the labels that Story gives them.
    pub(super) outages: Vec<LabelledBar>,
    /// When a resent batch was appended again. Only the producer has any.
    pub(super) duplicates: Vec<LabelledBar>,
    /// A bar for each send, or a placeholder. Empty if there are too many sends.
    pub rows: Vec<LabelledBar>,
    pub(super) passages: Vec<Passage>,
    pub(super) acks: Acks,
}

/// Records that are acked, sent with `acks=0` or can reach the consumer at one time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dot {
    pub at: Millis,
    pub records: u64,
    /// Whether they are lost later, which makes the dot a cross.
    pub is_lost: bool,
}

/// A period in which the client is delayed or without service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Band {
    pub times: Times,
    /// The number of waiting records that its end releases at once, if there are several.
    pub released: Option<u64>,
    /// Whether any of the released records is lost later.
    pub releases_loss: bool,
}

/// Words in a client's track.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Caption {
    /// The full text, then any shorter one.
    pub wordings: Vec<String>,
    /// The CSS class of its colour, which is empty if nothing is wrong.
    pub class: &'static str,
    /// The period that it is about, and in which it stands if it fits.
    pub during: Times,
    pub rank: Rank,
    /// Whether it only gives the waits of healthy sends, as their bars do too.
    pub is_prompt: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Rank {
    /// Printed at every size, if need be outside its period.
    Required,
    /// Printed only in its period.
    Minor,
    /// Printed only in its period, on the line above the marks.
    Note,
}

impl ClientTrack {
    pub(super) fn new(
        service: Service,
        source: &Source<'_>,
        passages: &Passages,
        scope: Scope,
        text: &Text,
    ) -> ClientTrack {
        let Scope { form, range, .. } = scope;
        let rows = rows::client_rows(service, source, scope, text);
        let outages = outages::outage_bars(source, service, scope, text);
        let passages = passages.through(service);

        // A lesson's bars say all that its author chose to say.
        let has_only_bars = form.is_lanes() && !rows.is_empty();
        let delays: Vec<Period> = if source.run.scenario.has_traffic() && !has_only_bars {
            source.timeline.delays.periods(service).to_vec()
        } else {
            // Without bars, nothing else would show that a record waited.
            let unbarred = if rows.is_empty() { passages } else { &[] };
            let waits = unbarred
                .iter()
                .filter_map(|it| it.long_wait(form.now(source)));
            let mut periods = outages::periods(source, service, scope);
            periods.extend(waits);
            periods.sort_by_cached_key(|period| period.start);
            Period::union(periods)
        };
        let received = match service {
            Service::Writes => passages.to_vec(),
            Service::Reads => as_received(passages, &delays, source, form.now(source)),
        };
        let band = |period| Band::of(period, &received, form.now(source));

        let is_duplicate = |kind| kind == IncidentKind::Duplicate;
        let mut track = ClientTrack {
            dots: dots(&received),
            failures: Vec::new(),
            bands: delays.into_iter().map(band).collect(),
            labels: Vec::new(),
            captions: Vec::new(),
            outages,
            duplicates: Vec::new(),
            rows,
            passages: passages.to_vec(),
            acks: source.run.scenario.settings.acks,
        };
        if service == Service::Writes {
            let failures = passages.iter().filter_map(|it| it.left.zip(it.failure));
            track.failures = failures.collect();
            track.failures.sort_by_cached_key(|(at, _)| *at);
            if !form.is_lanes() {
                track.duplicates = incident_bars(source, form, range, &is_duplicate, text);
            }
        }

        let labels = if has_only_bars {
            Vec::new()
        } else {
            labels(passages, source, service, scope)
        };
        track.add_facts(&labels, service, scope.repeats_tiles(source), scope, text);
        track.add_notes(service, scope, text);
        track
    }

    pub(super) fn has_bars(&self) -> bool {
        !self.rows.is_empty()
    }

    /// The periods from the first to the last of adjacent crosses.
    pub(super) fn losses(&self) -> impl Iterator<Item = Times> {
        let runs = self.dots.chunk_by(|a, b| a.is_lost == b.is_lost);
        runs.filter(|dots| dots[0].is_lost)
            .map(|dots| (dots[0].at, dots[dots.len() - 1].at))
    }

    /// The facts, for screen readers.
    pub(super) fn describe(&self) -> Vec<&str> {
        let facts = self.captions.iter().filter(|it| it.rank != Rank::Note);
        let words = facts.map(|it| it.wordings[0].as_str());
        // The run's incidents include the duplicates.
        words
            .filter(|words| self.duplicates.iter().all(|it| it.label != *words))
            .collect()
    }

    /// Words `labels` and the outages. An outage ranks below harm to records, and above a wait that
    /// has ended.
    fn add_facts(
        &mut self,
        labels: &[(Label, Times)],
        service: Service,
        repeats_tiles: bool,
        scope: Scope,
        text: &Text,
    ) {
        self.labels = labels.iter().map(|(label, _)| *label).collect();
        let caption = |&(label, times): &(Label, Times)| Caption {
            wordings: label.wordings(service, text),
            class: label.class(),
            during: match label {
                Label::Prompt(..) => self.healthy_start(scope),
                Label::Lost { served: 1.., .. } => {
                    // Records that are acked together have crosses at one instant, after their wait.
                    let shown = self.losses().filter(|it| scope.shown.0 <= it.1);
                    let longest = shown.min_by_key(|(from, to)| Reverse(to.since(*from)));
                    longest.unwrap_or(times)
                }
                _ => nearest(self.bands.iter().map(|band| band.times), times),
            },
            rank: Rank::Minor,
            is_prompt: label.is_prompt(),
        };

        // The label of an outage that has ended would be a second, slightly different duration.
        // So would that of one in live play, whose duration counts up.
        let has_duration = self.labels.iter().any(Label::is_duration);
        let named = self.outages.iter().filter(|outage| {
            if outage.is_open {
                !(has_duration && scope.form.is_live())
            } else {
                !has_duration && !repeats_tiles
            }
        });
        let worse = labels.iter().filter(|(label, _)| label.is_harm());
        let milder = labels.iter().filter(|(label, _)| !label.is_harm());
        let mut facts: Vec<Caption> = worse
            .map(caption)
            .chain(named.map(Caption::of_bar))
            .chain(milder.map(caption))
            .collect();

        for fact in facts.iter_mut().take(REQUIRED_FACTS) {
            fact.rank = Rank::Required;
        }
        facts.extend(self.duplicates.iter().map(|bar| Caption {
            class: WARNING_CLASS,
            rank: Rank::Required,
            ..Caption::of_bar(bar)
        }));
        self.captions = facts;
    }

    /// Words the producer's healthy start, and the records that each band releases.
    fn add_notes(&mut self, service: Service, scope: Scope, text: &Text) {
        let note = |wordings, class, during| Caption {
            wordings,
            class,
            during,
            rank: Rank::Note,
            is_prompt: false,
        };

        let start = self.healthy_start(scope);
        let is_sent_only = service == Service::Writes && self.acks == Acks::None;
        if is_sent_only {
            let wordings = vec![say!(text, ChartSentNoAck), say!(text, TimelineSent)];
            self.captions.push(note(wordings, "", start));
        } else if service == Service::Writes && !self.labels.iter().any(Label::is_prompt) {
            let served = self.passages.iter().filter(|it| {
                let served = it.served();
                served.is_some_and(|at| (start.0..start.1).contains(&at))
            });
            let prompt = Label::prompt(served);
            let wordings = prompt.map(|label| label.wordings(service, text));
            self.captions.extend(wordings.map(|it| note(it, "", start)));
        }

        for (index, band) in self.bands.iter().enumerate() {
            // Lost records already have the label of their loss.
            let Some(n) = band.released.filter(|_| !band.releases_loss) else {
                continue;
            };
            let (wording, class) = match service {
                _ if is_sent_only => (say!(text, ChartReleasedSent, n), "chart-acked"),
                Service::Writes => (say!(text, ChartReleasedAcked, n), "chart-acked"),
                Service::Reads => (say!(text, ChartReleasedReadable, n), "chart-readable"),
            };
            let next = self.bands.get(index + 1);
            let during = (band.times.1, next.map_or(scope.shown.1, |it| it.times.0));
            self.captions.push(note(vec![wording], class, during));
        }
    }

    /// The part of the time axis before the first band, cross or failed send.
    fn healthy_start(&self, scope: Scope) -> Times {
        let (from, to) = scope.shown;
        let troubles = self.bands.iter().map(|band| band.times);
        let failures = self.failures.iter().map(|&(at, _)| (at, at));
        let shown = troubles
            .chain(self.losses())
            .chain(failures)
            .filter(|times| from <= times.1);
        (from, shown.map(|times| times.0).fold(to, Ord::min))
    }
}

impl Band {
    fn of(period: Period, passages: &[Passage], now: Millis) -> Band {
        // The records of a backlog are served within a few round trips of each other.
        let end = period.end.filter(|_| period.length() >= LONG_WAIT);
        let window = end.map(|end| end.since(NOTICEABLE)..=end.plus(NOTICEABLE));
        let waited = passages.iter().filter(|it| {
            it.served()
                .zip(window.as_ref())
                .is_some_and(|(at, window)| window.contains(&at) && at.since(it.sent) >= NOTICEABLE)
        });
        let released = waited.clone().map(|it| it.records).sum();

        Band {
            // An outage can begin after the run's end, when a broker receives the last metadata.
            times: (period.start.min(now), period.end.unwrap_or(now).min(now)),
            released: (released > 1).then_some(released),
            releases_loss: waited.clone().any(|it| it.lost.is_some()),
        }
    }
}

impl Caption {
    fn of_bar(bar: &LabelledBar) -> Caption {
        Caption {
            wordings: vec![bar.label.clone()],
            class: bar.class,
            during: bar.intervals[bar.labelled],
            rank: Rank::Minor,
            is_prompt: false,
        }
    }
}

/// Delays the records that become readable during an outage of reads until its end, so that no dot
/// contradicts its band. While it lasts, only the lost ones have a mark.
fn as_received(
    passages: &[Passage],
    bands: &[Period],
    source: &Source<'_>,
    now: Millis,
) -> Vec<Passage> {
    let delay = |passage: &Passage| {
        let at = passage.served()?;
        let mut outages = source.timeline.outages.reads.iter();
        let outage = outages.find(|it| it.period.contains(at))?.period;
        let band = bands.iter().find(|band| band.contains(at))?;

        // The consumer needs a round trip or two after the outage.
        let end = outage.end.filter(|end| *end <= now).map(|end| {
            let read = source.index.next_read(end);
            let read = read.filter(|at| *at <= now.min(end.plus(LONG_WAIT)));
            read.unwrap_or(end).min(band.end.unwrap_or(now))
        });
        Some(Passage {
            left: end.or(passage.lost.and(Some(at))),
            ..*passage
        })
    };
    let all = passages.iter();
    all.map(|it| delay(it).unwrap_or(*it)).collect()
}

fn dots(passages: &[Passage]) -> Vec<Dot> {
    let dot = |passage: &Passage| {
        Some(Dot {
            at: passage.served()?,
            records: passage.records,
            is_lost: passage.lost.is_some(),
        })
    };
    let mut dots: Vec<Dot> = passages.iter().filter_map(dot).collect();
    dots.sort_by_cached_key(|dot| dot.at);
    dots
}

/// The one of `bands` that overlaps `times` most, or `times` if none does.
fn nearest(bands: impl Iterator<Item = Times>, times: Times) -> Times {
    let overlapping = bands.filter(|band| overlap(*band, times) > Millis(0));
    let best = overlapping.max_by_key(|band| overlap(*band, times));
    best.unwrap_or(times)
}
