//! Checks the plot of the followers' lags: its lines, areas and backlogs.

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::record::{Batch, Payload};
use highwater_core::sim::Instant;
use highwater_diagram::charts::{Follower, Harm, Times};
use highwater_summary::{LONG_WAIT, NOTICEABLE};

use super::Drawn;
use super::model::{History, Replica, value_at};
use crate::views::lags::Lag;

pub(super) fn check(drawn: &Drawn<'_>, history: &History) -> Result<(), String> {
    let track = &drawn.tracks().lag;
    for follower in &track.followers {
        let id = follower.broker;
        let replica = &history.replicas[&id];
        check_lines(follower, replica, drawn)?;

        for &((from, to), harm) in &follower.areas {
            let last = to.since(Millis(1));
            let is_true = is_harm_true(drawn, id, harm, last)
                && (harm == Harm::Lost || is_harm_true(drawn, id, harm, from));
            if !is_true {
                return Err(format!(
                    "an area is not {harm:?}: broker {id}'s from {from} to {to}"
                ));
            }
        }

        for backlog in track.backlogs.iter().filter(|it| it.brokers.contains(&id)) {
            // Brokers share a label if their backlogs end at nearly the same time.
            let mut around =
                (backlog.at.since(NOTICEABLE).0..=backlog.at.plus(NOTICEABLE).0).map(Millis);
            let is_true = |at| {
                has_backlog(replica, backlog.records, at)
                    && is_harm_true(drawn, id, backlog.harm, at)
            };
            if !is_true(backlog.at) && !around.any(is_true) {
                return Err(format!("broker {id} has another backlog: {backlog:?}"));
            }
        }
    }
    Ok(())
}

/// Checks that the bars are the `periods` in which a follower's HW is behind.
pub(super) fn check_bars(drawn: &Drawn<'_>, periods: &[Lag]) -> Result<(), String> {
    let rows = drawn.tracks().lag.rows.iter();
    let mut bars: Vec<Times> = rows.flat_map(|row| &row.intervals).copied().collect();
    let times = |lag: &Lag| (lag.start, lag.end.unwrap_or(drawn.now()));
    let mut lags: Vec<Times> = periods.iter().map(times).collect();
    bars.sort_unstable();
    lags.sort_unstable();
    if bars != lags {
        return Err(format!(
            "the bars of HW lags differ: {bars:?}, not {lags:?}"
        ));
    }
    Ok(())
}

/// Compares the lines with the simulator's lags, at each drawn change and at each lasting real one.
fn check_lines(follower: &Follower, replica: &Replica, drawn: &Drawn<'_>) -> Result<(), String> {
    let id = follower.broker;
    let now = drawn.now();
    let lags = &follower.lags;
    let ends = replica.lags.iter().skip(1).map(|it| it.0).chain([now]);
    let steps = replica.lags.iter().map(|it| it.0).zip(ends);
    // A former leader's line can begin during a step.
    let steps = steps.flat_map(|(from, to)| {
        let periods = follower.following.iter();
        periods.map(move |it| (from.max(it.0), to.min(it.1)))
    });
    // The plot may delay a step by the brief ones that it leaves out.
    let lasting: Vec<Millis> = steps
        .filter(|(from, to)| now.min(*to).since(*from) >= LONG_WAIT)
        .map(|(from, _)| from.plus(NOTICEABLE))
        .collect();
    let real_at = |at: Millis| {
        let mut following = follower.following.iter();
        let is_drawn = following.any(|it| (it.0..it.1).contains(&at));
        (*value_at(&replica.lags, at)?).filter(|_| is_drawn)
    };

    for (name, lag, is_hw) in [("HW", &lags.hw, true), ("LEO", &lags.leo, false)] {
        let changes = lag.changes().iter().map(|it| it.0);
        for at in changes.chain(lasting.iter().copied()) {
            let real = real_at(at).and_then(|it| if is_hw { it.hw } else { Some(it.leo) });
            let Some(real) = real else { continue };
            let drawn = lag.at(at);
            // A brief peak of the HW lag is levelled.
            let is_levelled = is_hw && drawn < real && !lasting.contains(&at);
            if drawn != real && !is_levelled {
                return Err(format!(
                    "the {name} lag of broker {id} at {at} is {real}, not {drawn}"
                ));
            }
        }
    }

    // Only a former leader may follow without a line, because its log may differ from the new one's.
    let index = &drawn.summary.index;
    let is_elected = |event: &Event| match event.kind {
        EventKind::BecameLeader { broker, .. } => broker == id,
        _ => false,
    };
    let has_led = index.status_after_events(0).leaders.contains(id)
        || drawn.run.events.iter().any(is_elected);
    let is_missing = |at: &&Millis| {
        let real = value_at(&replica.lags, **at).copied().flatten();
        !has_led && real.is_some_and(|it| it.hw > Some(0) || it.leo > 0) && real_at(**at).is_none()
    };
    match lasting.iter().find(is_missing) {
        Some(at) => Err(format!("broker {id} lags without a line at {at}")),
        None => Ok(()),
    }
}

/// Whether the replica lacks `records` at `at`, apart from a brief last step that the plot leaves
/// out. Without a leader, its last lag holds.
fn has_backlog(replica: &Replica, records: u64, at: Millis) -> bool {
    let past = replica.lags.iter().rev().skip_while(|it| it.0 > at);
    let mut steps = past.filter_map(|&(since, lags)| Some((since, lags?.leo)));
    let decisive =
        steps.find(|&(since, lag)| lag == 0 || lag == records || at.since(since) > NOTICEABLE);
    decisive.is_some_and(|(_, lag)| lag == records && lag > 0)
}

/// An area is red only if the broker lacks an appended record that is lost, and otherwise amber
/// exactly while the broker is in the ISR.
fn is_harm_true(drawn: &Drawn<'_>, id: BrokerId, harm: Harm, at: Millis) -> bool {
    if harm != Harm::Lost {
        return drawn.summary.index.at(at).partition.isr.contains(id) == (harm == Harm::InIsr);
    }

    let state = drawn.run.at(Instant::end_of(at));
    let log = state
        .cluster()
        .broker(id)
        .map_or(&[][..], |it| it.log.batches());
    let has = |batch: &Batch, record: u64| match batch.payload {
        Payload::Records { first } => (first..first + batch.count).contains(&record),
        _ => false,
    };
    drawn.verdict.records.iter().any(|record| {
        drawn.is_lost(record.record)
            && record.appended.iter().any(|it| it.since.at <= at)
            && !log.iter().any(|batch| has(batch, record.record))
    })
}
