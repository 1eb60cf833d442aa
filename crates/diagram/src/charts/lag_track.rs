//! The track of follower HW lag: the leader's HW, and a plot of how far each follower is behind it.

use std::cmp::Reverse;

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_i18n::impact::exact_duration;
use highwater_i18n::{Text, say};
use highwater_summary::entry::Countdown;
use highwater_summary::{LONG_WAIT, NOTICEABLE};

use super::incidents::LabelledBar;
use super::lags::{Lags, terms};
use super::periods::{Times, intersection, overlap};
use super::ribbons::{BrokerState, Fill, HwState, Ribbon, Segment, State};
use super::{Scope, rows};
use crate::timeline::Timeline;
use crate::view::Source;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LagTrack {
    /// The states of the leader's HW.
    pub hw: Ribbon,
    pub followers: Vec<Follower>,
    /// The labelled areas, the most harmful first.
    pub backlogs: Vec<Backlog>,
    /// The timeouts that ended a wait, the longest first.
    pub brackets: Vec<Bracket>,
    /// Whether the plot has nothing but the usual lag.
    pub(super) is_plain: bool,
    /// The remarks about the usual lag, and about a lag that stays flat in an outage.
    pub(super) notes: Vec<LagNote>,
    /// A bar for each follower's lags, or a placeholder. Empty if there are too many sends.
    pub rows: Vec<LabelledBar>,
}

/// One broker's line and area in the plot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Follower {
    pub broker: BrokerId,
    pub lags: Lags,
    /// The periods in which the broker follows, and so has lags.
    pub following: Vec<Times>,
    /// The part of `following` in which it is in the ISR.
    pub(super) in_isr: Vec<Times>,
    /// The parts of `following` in which it runs, and those in which it is down.
    pub(super) up: Vec<Times>,
    pub(super) down: Vec<Times>,
    /// The periods in which it lacks records.
    pub areas: Vec<(Times, Harm)>,
    pub(super) colour: Option<usize>,
}

/// Whether it matters that a follower lacks records, in ascending order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Harm {
    None,
    /// The follower is in the ISR, so the HW waits for it.
    InIsr,
    /// A broker that lacked the same records was elected, which lost them.
    Lost,
}

/// The records that some followers had not copied at the end of a fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Backlog {
    pub brokers: Vec<BrokerId>,
    pub records: u64,
    /// The last moment at which the area has that many.
    pub at: Millis,
    pub harm: Harm,
    /// The full label, then a shorter one.
    pub(super) wordings: Vec<String>,
}

/// A timeout on the time axis, with a label such as "replica.lag.time.max.ms = 30 s".
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bracket {
    pub countdown: Countdown,
    pub(super) label: String,
}

impl Bracket {
    fn new(countdown: Countdown) -> Bracket {
        let Countdown { timeout, .. } = countdown;
        let label = format!("{} = {}", timeout.setting, exact_duration(timeout.value));
        Bracket { countdown, label }
    }

    pub fn times(&self) -> Times {
        (self.countdown.start, self.countdown.noticed)
    }
}

/// A remark that may stand in any of its periods.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct LagNote {
    pub wordings: Vec<String>,
    pub periods: Vec<Times>,
}

impl LagTrack {
    /// `lags` has an item for each of `ribbons`.
    pub(super) fn new(
        source: &Source<'_>,
        ribbons: &[Ribbon],
        lags: Vec<Lags>,
        has_bars: bool,
        scope: Scope,
        text: &Text,
    ) -> LagTrack {
        let timeline = source.timeline;
        let losses = lossy_elections(ribbons, &lags);
        let followers = ribbons.iter().zip(lags);

        // A bracket that the axis cuts off would be shorter than its timeout.
        let countdowns = timeline.progress.countdowns.iter();
        let mut brackets: Vec<Bracket> = countdowns
            .filter(|it| !has_bars && scope.shown.0 <= it.start && it.noticed <= scope.shown.1)
            .map(|it| Bracket::new(*it))
            .collect();
        // Sessions that expire together would repeat one bracket.
        brackets.dedup_by(|next, kept| {
            next.label == kept.label && next.times().1.since(kept.times().1) < LONG_WAIT
        });
        brackets.sort_by_cached_key(|it| Reverse(it.countdown.timeout.value));

        let mut track = LagTrack {
            hw: Ribbon::of_hw(source, text),
            followers: followers
                .filter_map(|(ribbon, lags)| Follower::new(ribbon, lags, &losses, timeline))
                .collect(),
            backlogs: Vec::new(),
            brackets,
            is_plain: false,
            notes: Vec::new(),
            rows: Vec::new(),
        };

        track.add_backlogs(ribbons, timeline.end, scope.shown, text);
        track.add_notes(ribbons, timeline.end, scope.shown, text);
        if has_bars {
            track.rows = rows::lag_rows(source, scope, text);
        }
        track
    }

    /// The words in the plot, for screen readers.
    pub(super) fn describe(&self) -> Vec<&str> {
        let labels = self.backlogs.iter().map(|it| &it.wordings[0]);
        let brackets = self.brackets.iter().map(|it| &it.label);
        let notes = self.notes.iter().map(|it| &it.wordings[0]);
        let all = labels.chain(brackets).chain(notes);
        all.map(String::as_str).collect()
    }

    /// Labels each backlog that a fault left. Equal ones share their label.
    fn add_backlogs(&mut self, ribbons: &[Ribbon], end: Millis, shown: Times, text: &Text) {
        // A leader that is cut off leaves its healthy followers behind.
        let is_cut_off = |it: &Segment| matches!(it.state, State::Hw(HwState::LeaderCutOff, _));
        let cut_off = self.hw.periods_with(is_cut_off);

        for (follower, ribbon) in self.followers.iter().zip(ribbons) {
            let own = ribbon.periods_of(|it| it.state.broker()?.trouble);
            for at in follower.backlog_ends([own, cut_off.clone()].concat(), end, shown) {
                let records = follower.lags.leo.at(at);
                let mut areas = follower.areas.iter();
                let Some(&((_, to), harm)) =
                    areas.find(|((from, to), _)| (*from..*to).contains(&at))
                else {
                    continue;
                };
                // An area that stays as high has more room for its label further on.
                let to = to.min(shown.1).max(at.plus(Millis(1)));
                let change = follower
                    .lags
                    .leo
                    .during((at, to))
                    .find(|it| it.1 != records);
                let at = change.map_or(to, |(at, _)| at).since(Millis(1));

                let equal = self.backlogs.iter_mut().find(|it| {
                    let distance = it.at.max(at).since(it.at.min(at));
                    (it.records, it.harm) == (records, harm) && distance < NOTICEABLE
                });
                match equal {
                    Some(backlog) => backlog.brokers.push(follower.broker),
                    None => self.backlogs.push(Backlog {
                        brokers: vec![follower.broker],
                        records,
                        at,
                        harm,
                        wordings: Vec::new(),
                    }),
                }
            }
        }

        for backlog in &mut self.backlogs {
            let (brokers, n) = (backlog.brokers.clone(), backlog.records);
            let names = super::ribbons::short_names(&brokers, text);
            backlog.wordings = vec![
                say!(text, ChartNotCopied, brokers, n),
                say!(text, ChartNotCopiedShort, names, n),
            ];
        }
        self.backlogs.sort_by_cached_key(|it| Reverse(it.harm));
    }

    fn add_notes(&mut self, ribbons: &[Ribbon], end: Millis, shown: Times, text: &Text) {
        let is_rising = |it: &Segment| matches!(it.state, State::Hw(HwState::Rising, _));
        let rising = intersection(&self.hw.periods_with(is_rising), &[shown]);
        let followers = self.followers.iter().zip(ribbons);
        let lags = followers.filter_map(|(follower, ribbon)| {
            let healthy =
                ribbon.periods_with(|it| it.is_usual() && it.state.fill() == Fill::InSync);
            follower.usual_lag(&intersection(&healthy, &rising), end)
        });
        let usual = lags.min_by_key(|(_, periods)| periods.first().copied());

        let most_usual = usual.as_ref().map_or(1, |(lag, _)| *lag) + 1;
        let is_flat = |times: &Times| {
            let mut followers = self.followers.iter();
            followers.all(|Follower { lags, .. }| {
                let mut values = lags.hw.during(*times).chain(lags.leo.during(*times));
                values.all(|(_, lag)| lag <= most_usual)
            })
        };
        let is_stuck = |it: &Segment| matches!(&it.state, State::Hw(state, _) if state.is_stuck());
        let mut flat = intersection(&self.hw.periods_with(is_stuck), &[shown]);
        let has_bracket = |times: &Times| {
            let mut brackets = self.brackets.iter();
            brackets.any(|it| overlap(it.times(), *times) > Millis(0))
        };
        flat.retain(|times| is_flat(times) && !has_bracket(times));
        self.is_plain = is_flat(&shown) && self.brackets.is_empty() && self.backlogs.is_empty();

        self.notes.extend(usual.map(|(n, periods)| LagNote {
            wordings: vec![say!(text, ChartOneFetchLate), say!(text, ChartBehind, n)],
            periods,
        }));
        if !flat.is_empty() {
            self.notes.push(LagNote {
                wordings: vec![say!(text, ChartFlatLag), say!(text, ChartFlatLagShort)],
                periods: flat,
            });
        }
    }
}

impl Follower {
    /// `losses` is the result of [`lossy_elections`].
    fn new(
        ribbon: &Ribbon,
        lags: Lags,
        losses: &[(Millis, u64)],
        timeline: &Timeline,
    ) -> Option<Follower> {
        let broker = ribbon.broker?;
        let mut between_terms = Vec::new();
        let mut start = Some(Millis(0));
        for term in terms(timeline, broker) {
            between_terms.extend(start.map(|from| (from, term.start)));
            start = term.end;
        }
        between_terms.extend(start.map(|from| (from, timeline.end)));

        let following_while = |applies: &dyn Fn(BrokerState) -> bool| {
            let is_wanted = |state: BrokerState| state.is_follower() && applies(state);
            let periods = ribbon.periods_with(|it| it.state.broker().is_some_and(is_wanted));
            intersection(&periods, &between_terms)
        };
        let following = following_while(&|_| true);
        let [inside, outside] = [true, false].map(|is| following_while(&|it| it.is_in_isr == is));

        let mut areas = Vec::new();
        for backlog in intersection(&lags.leo.backlogs(timeline.end), &following) {
            let mut elections = losses.iter();
            let loss = elections.find(|&&(at, records)| {
                (backlog.0..backlog.1).contains(&at) && lags.leo.at(at) == records
            });
            // Every send causes a backlog of a few round trips.
            if loss.is_none() && backlog.1.since(backlog.0) < NOTICEABLE {
                continue;
            }
            let lost_until = loss.map_or(backlog.0, |(at, _)| at.plus(Millis(1)));

            areas.extend(loss.map(|_| ((backlog.0, lost_until), Harm::Lost)));
            for (periods, harm) in [(&inside, Harm::InIsr), (&outside, Harm::None)] {
                let rest = intersection(periods, &[(lost_until, backlog.1)]);
                areas.extend(rest.into_iter().map(|times| (times, harm)));
            }
        }
        areas.sort_by_cached_key(|((from, _), _)| *from);

        Some(Follower {
            broker,
            lags,
            following,
            in_isr: inside,
            up: following_while(&|it| !it.is_down()),
            down: following_while(&|it| it.is_down()),
            areas,
            colour: ribbon.colour,
        })
    }

    /// The last moment of each backlog in the last of the `faults` that it overlaps.
    fn backlog_ends(&self, mut faults: Vec<Times>, end: Millis, shown: Times) -> Vec<Millis> {
        faults.sort_by_cached_key(|(_, to)| *to);
        let backlogs = intersection(&self.lags.leo.backlogs(end), &self.following);
        let backlogs = intersection(&backlogs, &[shown]);

        let mut ends = vec![None; backlogs.len()];
        for (from, to) in faults {
            if let Some(last) = backlogs.iter().rposition(|it| it.0 < to && from < it.1) {
                ends[last] = Some(to.min(backlogs[last].1).since(Millis(1)));
            }
        }
        ends.into_iter().flatten().collect()
    }

    /// The HW lag that the follower has for longest in the first of the `healthy` periods that has
    /// one, and the periods that have this lag.
    fn usual_lag(&self, healthy: &[Times], end: Millis) -> Option<(u64, Vec<Times>)> {
        let hw = &self.lags.hw;
        let mut periods = intersection(healthy, &self.following);
        let usual = periods.iter().find_map(|times| {
            let totals = hw.totals(&[*times], end).into_iter();
            let lags = totals.filter(|&(lag, time)| lag > 0 && time > 0);
            lags.max_by_key(|(_, time)| *time).map(|(lag, _)| lag)
        })?;
        periods.retain(|times| hw.during(*times).any(|(_, lag)| lag == usual));
        Some((usual, periods))
    }
}

/// The last moment before each election that lost records, and the winner's LEO lag then.
fn lossy_elections(ribbons: &[Ribbon], lags: &[Lags]) -> Vec<(Millis, u64)> {
    let winners = ribbons.iter().zip(lags);
    let elections = winners.flat_map(|(ribbon, lags)| {
        let terms = ribbon.periods_of(|it| it.state.broker()?.lack).into_iter();
        let moments = terms.map(|(start, _)| start.since(Millis(1)));
        moments.map(|at| (at, lags.leo.at(at)))
    });
    elections.collect()
}
