use highwater_core::kafka::ids::{EventId, Millis};

use super::*;
use crate::test_runs::{under_traffic, variant};

/// The kinds of an entry's event and effects, such as "Fault Wait".
fn outline(list: &EntryList) -> String {
    let describe = |entry: &Entry| {
        let event = entry.event.iter().map(variant);
        let election = entry.election.map(|_| "Elected".to_owned());
        let effects = entry.effects.iter().map(variant);
        event
            .chain(election)
            .chain(effects)
            .collect::<Vec<_>>()
            .join(" ")
    };
    list.entries
        .iter()
        .map(describe)
        .collect::<Vec<_>>()
        .join(", ")
}

#[test]
fn the_list_of_a_result_has_only_the_events_that_concern_it() {
    let failover = "Fault Wait, SessionExpired Elected Resume";
    for (settings, steps, expected) in [
        ("", "at 5s kill 1", failover),
        // A leader need not fetch, and a repeated step changes nothing.
        (
            "",
            "at 2s pause-fetch 1 / at 5s kill 1 / at 6s kill 1",
            failover,
        ),
        // The client waits neither for broker 3 nor for a fault that was repaired.
        ("min.isr=1", "at 2s stop 3 / at 5s kill 1", failover),
        (
            "",
            "at 1s freeze 2 / at 1.1s thaw 2 / at 5s kill 1",
            failover,
        ),
        // Two crashes in one millisecond are one event.
        (
            "min.isr=1",
            "at 5s kill 2,3",
            "Fault Wait, SessionExpired Resume",
        ),
        // The broker that min ISR misses left long before.
        ("", "at 2s stop 3 / at 20s stop 2", "Fault, Fault Wait"),
    ] {
        let answer = under_traffic(settings, steps).answer;
        assert_eq!(
            outline(&answer.explain(answer.main_part()).list),
            expected,
            "{steps}"
        );
    }
}

#[test]
fn the_key_is_the_longest_phase_or_else_the_last() {
    for (steps, key) in [
        (
            "at 2s pause-fetch 3 / at 20s kill 1 / at 21s resume-fetch 3",
            2_000,
        ),
        (
            "at 2s pause-fetch 3 / at 4s kill 1 / at 5s resume-fetch 3",
            4_000,
        ),
        (
            "at 2s pause-fetch 3 / at 20s kill-controller / at 22s kill 1",
            22_000,
        ),
    ] {
        let answer = under_traffic("", steps).answer;
        let list = answer.explain(crate::Part::Writes).list;
        assert_eq!(
            list.key_entry().map(|it| it.at),
            Some(Millis(key)),
            "{steps}"
        );
    }
}

#[test]
fn live_play_knows_a_phase_after_a_second_and_an_ack_only_with_its_loss() {
    let summary = under_traffic("acks=1 min.isr=1", "at 3.2s pause-fetch 2 / at 8.2s kill 1");
    let all = &summary.answer.entries;
    let loss = summary.losses.records[0].0;

    for (now, next_event, expected) in [
        (3_000, loss, ""),
        (4_000, loss, "Fault"),
        (6_000, loss, "Fault Wait"),
        (8_500, loss, "Fault Wait, Fault"),
    ] {
        let list = all.until(&summary.losses, Millis(now), next_event);
        assert_eq!(outline(&list), expected, "at {now}");
    }

    let after = all.until(&summary.losses, Millis(30_000), EventId(u32::MAX));
    assert_eq!(
        outline(&after.of_losses()),
        "Fault Written, Fault, SessionExpired Elected Lost"
    );
}

#[test]
fn the_present_incident_stays_until_the_next_begins() {
    let summary = under_traffic(
        "",
        "at 2s pause-fetch 3 / at 6s resume-fetch 3 / at 20s kill 1",
    );
    for (now, expected) in [
        (19_000, "Fault Wait Wait, Repair Resume Resume"),
        (20_500, "Fault Wait Wait, Repair Resume Resume, Fault"),
        (22_000, "Fault Wait Wait"),
    ] {
        let list = summary
            .answer
            .entries
            .until(&summary.losses, Millis(now), EventId(u32::MAX));
        assert_eq!(outline(&list.of_latest_incident()), expected, "at {now}");
    }
}
