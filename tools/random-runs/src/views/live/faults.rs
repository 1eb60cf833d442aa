//! Checks what the live line says of faults that hold nothing up: who has them, how many records
//! they have missed, and that writes go on.

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::event::ChangeReason;
use highwater_core::kafka::ids::{Millis, Offset};
use highwater_core::kafka::record::Payload;
use highwater_core::sim::Instant;
use highwater_core::sim::impact::Delivery;
use highwater_i18n::Text;
use highwater_lab::session::RunResult;
use highwater_lab::session::present::{HarmlessFaults, Present};
use highwater_summary::{LONG_WAIT, NOTICEABLE};

use super::cause::rerun;

/// Logs with a higher LEO take too long to compare offset by offset.
const LONGEST_LOG: Offset = Offset(100_000);

/// Returns whether the line tells of such faults at `now`.
pub(super) fn check_harmless_faults(result: &RunResult, now: Millis) -> Result<bool, String> {
    let text = Text::english();
    let present = Present::new(&text, result, Instant::end_of(now));
    let Some(faults) = present.harmless_faults() else {
        return Ok(false);
    };

    let sentences = present.cause();
    let line = text.sentences(sentences.clone());
    let refuted = |why: String| format!("is refuted, because {why}: {line}");
    check_cluster(result, &faults, &sentences, now).map_err(refuted)?;
    if faults.writes_go_on_with.is_some() {
        check_next_send(result, now).map_err(refuted)?;
    }
    Ok(true)
}

fn check_cluster(
    result: &RunResult,
    faults: &HarmlessFaults,
    sentences: &[String],
    now: Millis,
) -> Result<(), String> {
    let state = result.run.at(Instant::end_of(now));
    let cluster = state.cluster();
    let isr = &cluster.controller.partition.isr;
    let line = sentences.join(" ");
    if line.contains("The controller is down") == cluster.controller.running {
        return Err("of the controller's state".to_owned());
    }
    if line.contains("Writes go on") && !line.contains(&format!("with {} replica", isr.len())) {
        return Err(format!("the ISR is {isr:?}"));
    }

    let leader = cluster.acting_leader().ok_or("no broker leads")?;
    for id in faults.followers.iter() {
        let follower = cluster.broker(id).ok_or("a broker is unknown")?;
        let opening = format!("Broker {id} ");
        let sentence = sentences.iter().find(|it| it.starts_with(&opening));
        let sentence = sentence.ok_or_else(|| format!("it omits broker {id}"))?;

        if isr.contains(id) || sentence.contains(" down") == follower.is_up() {
            return Err(format!("of the state of broker {id}"));
        }
        if leader.leo() > LONGEST_LOG {
            continue;
        }
        let is_counted = match count_missed(leader, follower) {
            0 => !sentence.contains("missed"),
            n => sentence.contains(&format!("missed {n} record")),
        };
        if !is_counted {
            return Err(format!("broker {id} lacks another number of records"));
        }
    }
    Ok(())
}

fn count_missed(leader: &Broker, follower: &Broker) -> usize {
    let record = |broker: &Broker, offset| {
        let batch = broker.log.batch_at(offset)?.starting_at(offset)?;
        // A retry can append a sent record at the same offset in another epoch.
        let is_sent = matches!(batch.payload, Payload::Records { .. });
        Some(((!is_sent).then_some(batch.epoch), batch.payload))
    };
    let is_missed = |offset: &Offset| match record(leader, *offset) {
        None | Some((_, Payload::Marker { .. })) => false,
        own => own != record(follower, *offset),
    };
    let offsets = follower.log.log_start().0..leader.leo().0;
    offsets.map(Offset).filter(is_missed).count()
}

/// Without the later steps, the next record must be appended and must not wait for its ack.
fn check_next_send(result: &RunResult, now: Millis) -> Result<(), String> {
    let alone = rerun(result, now, &[&[]], LONG_WAIT);
    let Some(next) = alone.verdict.records.iter().find(|it| it.sent.at > now) else {
        return Ok(());
    };
    let Some(write) = alone.impact.record(next.record) else {
        return Ok(());
    };

    let is_written = match next.acknowledged {
        Some(ack) => ack.at.since(next.sent.at) <= LONG_WAIT,
        None => write.delivery == Delivery::Unconfirmed && !next.appended.is_empty(),
    };
    // The line speaks of the present, and does not foresee the periodic rebalance.
    let is_rebalanced = alone.index().partition_changes().iter().any(|it| {
        it.reason == ChangeReason::LeaderRebalance
            && (now..=next.sent.at.plus(NOTICEABLE)).contains(&it.at)
    });
    if is_written || is_rebalanced || alone.run.cut_off {
        Ok(())
    } else {
        Err(format!("m{} is not written in time", next.record))
    }
}
