use super::*;
use crate::test_runs::{under_traffic, variant};

/// A delay's kind, with its start and length in tenths of a second.
fn outline(delay: Option<ClientDelay>) -> String {
    let tenths = |time: Millis| (time.0 + 50) / 100;
    delay.map_or_else(String::new, |it| {
        let [start, length] = [it.period.start, it.length()].map(tenths);
        format!("{} {start}+{length}", variant(&it.kind))
    })
}

#[test]
fn each_client_has_one_duration_from_the_fault() {
    let stall = "at 5.2s pause-fetch 3 / at 15.2s resume-fetch 3";
    for (settings, steps, expected) in [
        ("", "at 70s check", ["", ""]),
        ("", stall, ["Stopped 52+100", "NothingNew 52+100"]),
        ("acks=1", stall, ["", "NothingNew 52+100"]),
        // Trouble that outlasts the run has no duration.
        ("", "at 5.2s stop 2,3", ["", ""]),
    ] {
        let answer = under_traffic(settings, steps).answer;
        let found = [Service::Writes, Service::Reads].map(|it| outline(answer.client_delay(it)));
        assert_eq!(found, expected, "{settings} / {steps}");
    }
}

#[test]
fn a_wait_behind_a_slow_follower_replaces_the_shorter_pauses() {
    let answer = under_traffic("", "at 5.2s slow-fetch 3 3s").answer;
    let kinds = [Service::Writes, Service::Reads].map(|it| Some(answer.client_delay(it)?.kind));
    assert_eq!(
        kinds,
        [Some(DelayKind::SlowAcks), Some(DelayKind::LateRecords)]
    );
}

#[test]
fn reads_are_measured_as_writes_are_if_sends_are_rejected() {
    let answer = under_traffic("retries=0 min.isr=3", "at 5.2s stop 3 / at 20s start 3").answer;
    let [writes, reads] = [Service::Writes, Service::Reads].map(|it| answer.client_delay(it));
    assert!(answer.failed > 10);
    assert_eq!(reads.map(|it| it.kind), Some(DelayKind::NothingNew));
    assert_eq!(reads.map(|it| it.period), writes.map(|it| it.period));
}

#[test]
fn a_pause_in_sending_does_not_count() {
    let steps = "at 1s traffic every 1s for 7s / at 5.2s stop 3 / at 40s start 3 \
                 / at 50s traffic every 1s for 5s";
    let answer = under_traffic("retries=0 min.isr=3", steps).answer;
    let pause = answer.client_delay(Service::Reads).expect("a pause").period;
    assert!(pause.end <= Some(Millis(8_100)), "{pause:?}");
}

#[test]
fn live_play_gives_the_current_or_last_delay() {
    let steps = "at 5.2s pause-fetch 3 / at 15.2s resume-fetch 3 \
                 / at 30.2s pause-fetch 2 / at 33.2s resume-fetch 2";
    let summary = under_traffic("", steps);
    for (service, kind) in [(Service::Writes, "Stopped"), (Service::Reads, "NothingNew")] {
        let at = |ms| outline(summary.delays.at(service, Millis(ms)));
        assert_eq!(at(5_000), "");
        assert_eq!(at(9_200), format!("{kind} 52+40"));
        assert_eq!(at(20_000), outline(summary.answer.client_delay(service)));
        assert_eq!(at(50_000), format!("{kind} 302+30"));
    }
}

#[test]
fn a_later_fault_does_not_begin_a_pause_in_which_writes_had_stopped() {
    let steps = "at 1s traffic every 1s for 2s / at 5s stop 2,3 / at 9.5s cut 2 3 \
                 / at 10s traffic every 200ms for 5s / at 20s heal-all / at 20s start 2,3";
    let answer = under_traffic("", steps).answer;
    let pause = answer.client_delay(Service::Reads).expect("a pause").period;
    assert_eq!(pause.start, Millis(10_000));
}

#[test]
fn a_failed_send_that_a_stale_leader_appends_later_is_no_pause() {
    let steps = "at 0.8s blackhole 1 / at 1.8s stop 1 / at 180s heal 1";
    let answer = under_traffic("delivery.timeout.ms=8000", steps).answer;
    let pause = answer.client_delay(Service::Reads).expect("a pause").period;
    assert!(pause.end <= Some(Millis(32_000)), "{pause:?}");
}

#[test]
fn a_wait_that_a_later_repair_ends_joins_no_pauses_before_it() {
    // One record is read at 10.1 s, between two pauses. The next waits through both.
    let faults = "at 0 traffic every 500ms for 40s / at 1ms kill 3 / at 504ms kill 2";
    for future in ["at 12s check", "at 12s start 2"] {
        let summary = under_traffic("", &format!("{faults} / {future}"));
        let shown = summary.delays.at(Service::Reads, Millis(11_500));
        assert_eq!(outline(shown), "NothingNew 101+14", "{future}");
    }
}
