//! Chooses the numbers in a follower's lane: the records that it had not copied at the end of each
//! fault, and its usual HW lag.

use highwater_core::kafka::ids::Millis;
use highwater_i18n::{Text, say};
use highwater_summary::NOTICEABLE;

use super::{Fill, HwState, Segment, State, Strip, Times, Tone, intersection};
use crate::timeline::Timeline;

/// The value of one of a lane's two series.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LagLabel {
    pub records: u64,
    pub place: LagPlace,
    pub(in crate::charts) text: String,
}

/// The series that a label describes, and where it may stand.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LagPlace {
    /// The LEO lag at `at`, the last moment of a backlog in the fault that began at `since`.
    NotCopied { since: Millis, at: Millis },
    /// The HW lag in any of these periods, apart from dips between two sends.
    Usual(Vec<Times>),
}

/// Returns the labels of `strip` within `shown`, the most important first. `hw` is the HW's strip.
pub(super) fn labels(
    strip: &Strip,
    hw: &Strip,
    timeline: &Timeline,
    shown: Times,
    text: &Text,
) -> Vec<LagLabel> {
    let mut labels = Vec::new();
    for (since, at) in backlog_ends(strip, hw, timeline.end, shown) {
        let n = strip.lags.leo.at(at);
        labels.push(LagLabel {
            records: n,
            place: LagPlace::NotCopied { since, at },
            text: say!(text, ChartNotCopied, n),
        });
    }

    labels.extend(
        usual_lag(strip, timeline, shown).map(|(n, periods)| LagLabel {
            records: n,
            place: LagPlace::Usual(periods),
            text: say!(text, ChartBehind, n),
        }),
    );
    labels
}

/// The start of each fault that left a backlog, and the last moment of both. A backlog that lasts
/// through several faults belongs to the last.
fn backlog_ends(strip: &Strip, hw: &Strip, end: Millis, shown: Times) -> Vec<Times> {
    let own = strip.periods_of(|segment| match segment.state {
        State::Broker(state) => state.trouble,
        State::Hw(..) => None,
    });
    // A leader that is cut off leaves its healthy followers behind.
    let is_cut_off = |it: &Segment| matches!(it.state, State::Hw(HwState::LeaderCutOff, _));
    let mut faults = [own, hw.periods_of(|it| is_cut_off(it).then_some(()))].concat();
    faults.sort_by_cached_key(|(_, to)| *to);

    let backlogs = intersection(&strip.lags.leo.backlogs(end), &strip.following);
    let backlogs = intersection(&backlogs, &[shown]);
    let mut ends = vec![None; backlogs.len()];
    for (from, to) in faults {
        if let Some(last) = backlogs.iter().rposition(|it| it.0 < to && from < it.1) {
            let at = to.min(backlogs[last].1).since(Millis(1));
            ends[last] = Some((from.max(shown.0), at));
        }
    }
    ends.into_iter().flatten().collect()
}

/// The HW lag that the follower has for the longest time while it is healthy, and when it has it.
fn usual_lag(strip: &Strip, timeline: &Timeline, shown: Times) -> Option<(u64, Vec<Times>)> {
    let healthy = strip.periods_of(|segment| {
        let is_usual = segment.facts.iter().all(|fact| fact.tone == Tone::Usual);
        (is_usual && segment.state.fill() == Fill::InSync).then_some(())
    });
    let healthy = intersection(&intersection(&healthy, &strip.following), &[shown]);

    let mut totals: Vec<(u64, Millis)> = Vec::new();
    let steps = || strip.lags.hw.steps(timeline.end).filter(|it| it.2 > 0);
    for (from, to, lag) in steps() {
        let overlaps = healthy.iter().map(|it| to.min(it.1).since(from.max(it.0)));
        let time = overlaps.fold(Millis(0), Millis::plus);
        match totals.iter_mut().find(|(own, _)| *own == lag) {
            Some((_, total)) => *total = total.plus(time),
            None => totals.push((lag, time)),
        }
    }
    let (usual, _) = totals.into_iter().max_by_key(|(_, time)| *time)?;

    // Under slow traffic, the follower catches up between two sends.
    let longest_dip = timeline.progress.pace.interval.max(NOTICEABLE);
    let mut periods: Vec<Times> = Vec::new();
    let mut is_open = false;
    for (from, to, lag) in steps() {
        if lag == usual {
            let earlier = periods.pop_if(|last| is_open && from.since(last.1) <= longest_dip);
            periods.push((earlier.map_or(from, |it| it.0), to));
            is_open = true;
        } else if lag > usual && to.since(from) > NOTICEABLE {
            is_open = false;
        }
    }
    let mut periods = intersection(&periods, &healthy);
    periods.retain(|&(from, to)| strip.lags.hw.during(from, to).any(|lag| lag == usual));
    (!periods.is_empty()).then_some((usual, periods))
}
