//! Checks that each loss has its entries, and that the events support them.

use highwater_core::kafka::ids::EventId;
use highwater_core::kafka::settings::Acks;
use highwater_summary::answer::{Data, Loss, LossCause, Lost, MissingBecause};
use highwater_summary::entry::EntryEffect;
use highwater_summary::{Answer, Part};

use super::elections::Damage;
use super::history::History;

/// Fails unless the list of Data has each lost record once, with a cause that holds.
pub fn check_explained(history: &History<'_>, answer: &Answer) -> Result<(), String> {
    let list = answer.explain(Part::Data).list;
    let mut told: Vec<u64> = Vec::new();
    let mut told_initial = 0_u64;

    for effect in list.effects() {
        let EntryEffect::Lost(loss) = effect else {
            continue;
        };
        let has_start = loss.written.is_none()
            || list
                .effects()
                .any(|it| *it == EntryEffect::Written(loss.clone()));
        if !has_start || !is_supported(history, loss) {
            return Err(format!("no events support {loss:?}"));
        }
        match &loss.what {
            Lost::Records(records) => told.extend(records),
            Lost::Offsets(_) => told_initial = told_initial.saturating_add(loss.count()),
            Lost::Marker => {}
        }
    }

    told.sort();
    let (lost, initial) = match &answer.data {
        Data::Lost {
            records, initial, ..
        } => (&records[..], *initial),
        _ => (&[][..], 0),
    };
    if told == lost && told_initial == initial {
        Ok(())
    } else {
        Err(format!(
            "the entries do not have each lost record once: {{{told:?}, {lost:?}}}"
        ))
    }
}

fn is_supported(history: &History<'_>, loss: &Loss) -> bool {
    let cause_holds = match loss.cause {
        LossCause::NewLeaderLacks(broker, why) => match why {
            MissingBecause::NotFetched { .. } => history
                .takeovers_since(loss.decided)
                .any(|it| it.0 == broker),
            MissingBecause::PowerLoss => history.led_after(broker, Damage::PowerLoss),
            MissingBecause::DiskWiped => history.led_after(broker, Damage::DiskWiped),
            MissingBecause::TruncatedToHw(_) => history.led_after(broker, Damage::TruncatedToHw),
            MissingBecause::JoinedAtStaleHw => history.joined_below_epoch_start(broker),
        },
        LossCause::NoCopyLeft => Damage::of(&history.since(loss.decided)[0]).is_some(),
        LossCause::NoElectableCopy => history.final_leader().is_none(),
        _ => true,
    };
    let was_passed_over = loss
        .passed_over
        .as_ref()
        .is_none_or(|(exclusion, records)| {
            records
                .iter()
                .all(|it| history.passed_over(*it, *exclusion))
        });

    // Initial records and markers have no events to trace.
    let Lost::Records(records) = &loss.what else {
        return cause_holds;
    };
    cause_holds
        && was_passed_over
        && records
            .iter()
            .all(|it| was_written(history, loss, *it) && was_lost(history, loss, *it))
}

fn was_written(history: &History<'_>, loss: &Loss, record: u64) -> bool {
    let leader = loss.written.and_then(|it| it.leader);
    let is_acked_as_told = match loss.acks {
        Some(Acks::None) => history.is_unconfirmed(record),
        Some(acks) => history
            .acks_of(record)
            .any(|it| it.acks == acks && leader.is_none_or(|id| id == it.broker)),
        None => !history.is_acked(record),
    };

    let never_on = loss.written.and_then(|it| it.never_on);
    let mut copies = history.entries.iter().filter(|it| it.record == record);
    is_acked_as_told && copies.all(|it| Some(it.broker) != never_on)
}

fn was_lost(history: &History<'_>, loss: &Loss, record: u64) -> bool {
    match loss.cause {
        LossCause::MistakenForRetry | LossCause::NotAppended | LossCause::Misdirected => {
            !history.is_appended(record)
        }
        LossCause::SentToSilentBroker(broker) => {
            !history.is_appended(record) && history.went_to_silent_broker(record, broker)
        }
        LossCause::StaleLeader(broker) => history
            .appends_of(record)
            .any(|it| it.broker == broker && history.was_replaced(broker, it.event)),
        LossCause::NewLeaderLacks(broker, _) => history.took_over_without(broker, record),
        LossCause::NoCopyLeft => history
            .entries_at(record, EventId(loss.decided.0 + 1))
            .next()
            .is_none(),
        LossCause::NoElectableCopy => !history.has_electable_copy(record),
    }
}
