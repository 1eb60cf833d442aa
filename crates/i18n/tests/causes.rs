//! Whole cause lines of runs that no built-in scenario resembles. The CLI's snapshots have those of
//! the built-in ones.

use highwater_core::scenario::parse;
use highwater_core::sim;
use highwater_i18n::answer::{
    Answer, Part, Severity, explain_cause, format_part, main_sentences, short_cause,
};
use highwater_i18n::{Locale, Text};

/// Runs a script with " / " between its lines.
fn answer_of(script: &str) -> Answer {
    let scenario = parse(&script.replace(" / ", "\n")).expect("a valid script");
    Answer::of(&sim::run(&scenario))
}

#[track_caller]
fn assert_cause(script: &str, expected: &str) -> Answer {
    let answer = answer_of(script);
    assert_eq!(explain_cause(&Text::english(), &answer), expected);
    answer
}

#[test]
fn a_thawed_leader_that_only_appends_has_not_acknowledged() {
    assert_cause(
        "set defaults=kafka / at 1s freeze 1 / at 2s produce / at 41s thaw 1",
        "Broker 1 froze, and writes and reads waited for it, even when another broker led, until \
         the requests timed out (request.timeout.ms = 30 s).",
    );
}

#[test]
fn a_record_that_the_new_leader_lacks_waits_for_the_producers_retry() {
    assert_cause(
        "set defaults=kafka / at 1s isolate 1 / at 2s produce / at 41s heal 1",
        "Broker 1 was cut off from the cluster, and writes waited for it, even when another \
         broker led, until the requests timed out (request.timeout.ms = 30 s). The consumer kept \
         polling former leader 1, which had nothing new.",
    );
}

#[test]
fn cut_links_are_not_the_leaders_fault() {
    assert_cause(
        "set version=2.6 defaults=kafka client=confluent-kafka-dotnet acks=all enable.idempotence=true \
         message.timeout.ms=30000 / repeat 5 after 1s produce / after 500ms cut producer 1 / after 0 cut consumer 1 / \
         repeat 40 after 1s produce",
        "Broker 1 was cut off from the producer, and broker 1 was cut off from the consumer. \
         Writes and reads have been stopped since 5.5 s. The clients' network links to leader 1 \
         were down, which triggers no election. m6–m45 failed (TimeoutException; \
         delivery.timeout.ms = 30 s).",
    );
}

#[test]
fn pipelined_requests_wait_in_the_connections_queue() {
    assert_cause(
        "set defaults=kafka client=librdkafka min.insync.replicas=2 max.in.flight=1000000 link.latency=5ms / repeat \
         400 after 5ms produce",
        "Writes were held up: the request queued behind earlier ones, because broker 1 handles \
         one request per connection at a time.",
    );
}

#[test]
fn a_queue_behind_one_stalled_request_is_the_followers_fault() {
    assert_cause(
        "set client=java / at 0 pause-fetch 3 / repeat 4 after 10ms produce / at 3s resume-fetch 3",
        "Broker 3 stalled, and writes and reads waited for it, because it was in the ISR.",
    );
}

#[test]
fn two_failovers_in_one_outage_are_one_cause() {
    assert_cause(
        "set client=java min.isr=1 / at 1s kill 1 / at 2s produce / at 9s kill 2",
        "Brokers 1 and 2 crashed at 1 s and 9 s, and writes and reads waited for the controller \
         to notice (broker.session.timeout.ms = 9 s).",
    );
}

#[test]
fn a_change_of_min_isr_clears_the_elr() {
    assert_cause(
        "then stop 3 / then stop 2 / then config min.insync.replicas=3 / then kill 1 / then await-fenced 1 / then \
         start 2",
        "Brokers 3 and 2 shut down at 0 ms and 802 ms, and broker 1 crashed at 2.4 s. Writes have \
         been stopped since 804 ms, and reads since 2.4 s. Nobody leads: the controller waits for \
         broker 1, which was in sync (ELR), as unclean.leader.election.enable=false rules out the \
         others; broker 2 was passed over because a change of min.insync.replicas had cleared the \
         ELR. To write again, bring back brokers 1 and 3 (min.insync.replicas=3).",
    );
}

#[test]
fn an_old_release_has_no_elr() {
    assert_cause(
        "set version=3.9 / then stop 3 / then stop 2 / then kill 1 / then await-fenced 1 / then start 2",
        "Brokers 3 and 2 shut down at 0 ms and 802 ms, and broker 1 crashed at 1.6 s. Writes and \
         reads have been stopped since 1.6 s. Nobody leads: the controller waits for broker 1, \
         which was in sync last (ISR), as unclean.leader.election.enable=false rules out the \
         others; broker 2 was passed over because it had left the ISR, and this release has no \
         ELR.",
    );
}

#[test]
fn elr_is_not_blamed_where_it_would_not_have_helped() {
    assert_cause(
        "set elr=off / then stop 3 / then kill 2 / then await-fenced 2 / then kill 1 / then await-fenced 1 / then \
         start 2",
        "Broker 3 shut down at 0 ms. Broker 2 crashed at 802 ms, and the partition waited for it, \
         because it was in the ISR. Broker 1 crashed at 10.9 s. Writes have been stopped since \
         802 ms, and reads since 10.9 s. Nobody leads: the controller waits for broker 1, which \
         was in sync last (ISR), as unclean.leader.election.enable=false rules out the others.",
    );
}

#[test]
fn a_member_of_the_elr_cannot_win_while_it_is_down() {
    assert_cause(
        "set unclean=true min.isr=2 / then stop 3 / then produce / then stop 2 / then stop 1 / then start 3 / then \
         start 2",
        "Unclean election made broker 3 the leader although it did not have m1. Broker 1 had m1, \
         but it was down. Brokers 3, 2 and 1 shut down at 0 ms, 2.1 s and 2.9 s, and the \
         partition had too few healthy replicas for min.insync.replicas=2.",
    );
}

#[test]
fn a_dead_follower_delays_only_the_consumer_with_acks_1() {
    assert_cause(
        "set acks=1 / at 1s kill 3 / at 2s produce",
        "Broker 3 crashed, and reads waited for it to leave the ISR (broker.session.timeout.ms = \
         9 s).",
    );
}

#[test]
fn a_new_disk_is_not_blamed_for_the_time_before_its_broker_returned() {
    assert_cause(
        "set unclean=true / then produce / then stop 3 / then stop 2 / then wipe 1 / then await-fenced 1 / then start 1 / then start 2",
        "Brokers 3 and 2 shut down at 1.3 s and 2.1 s, and broker 1 lost its disk at 2.9 s. \
         Nobody led while the controller had no available replica to elect. ELR let broker 2 take \
         over with every committed record.",
    );
}

#[test]
fn a_replica_that_never_joined_the_isr_is_not_said_to_be_removed() {
    assert_cause(
        "set rule.leader.epoch.bump.on.isr.shrink=on brokers=1,2,3,4 settle=100ms / after 6.659s kill 1 / after 11ms \
         start 1 / then kill 3 / then produce 3 seq=3 / then pause-fetch 1 / after 1ms produce 2 / after 10.499s \
         reassign 2,1,3,4",
        "Broker 1 crashed at 6.7 s, and the partition waited for the controller to notice \
         (broker.session.timeout.ms = 9 s). Broker 3 crashed at 16.8 s, and broker 1 stalled at \
         17 s. Writes had too few healthy replicas for min.insync.replicas=2. m1–m3 failed \
         (NOT_LEADER_OR_FOLLOWER).",
    );
}

#[test]
fn an_ack_is_explained_by_the_min_isr_that_the_leader_knew() {
    assert_cause(
        "set replicas=1,2 min.insync.replicas=1 / at 2s fence 2 / after 17ms hold-metadata 1 / \
         after 0 produce / after 0 config min.insync.replicas=2",
        "acks=all waits only for the ISR, and min.insync.replicas=1 let the leader acknowledge m1 \
         with 1 copy.",
    );
}

#[test]
fn a_leader_that_had_the_records_until_its_disk_was_wiped_did_not_lack_them() {
    assert_cause(
        "set replicas=1,2,3,4 min.insync.replicas=1 broker.heartbeat.interval.ms=200 \
         broker.session.timeout.ms=1000 isolation.level=read_committed / then kill 1 / \
         after 0 hold 4 controller / after 1.674s power-loss 3 keep=0 / \
         after 207ms begin-transaction / after 318ms produce 2 acks=0 transactional / \
         after 10ms kill 2 / then start 2 / after 15s wipe 2",
        "Broker 2 lost its disk, and no replica that can be elected still has a copy. Broker 1 \
         crashed at 0 ms, messages between broker 4 and the controller got stuck at 0 ms, and \
         broker 3 lost power at 1.7 s. Broker 2 was elected as the last known leader, which Kafka \
         counts as unclean even with unclean election off. Broker 2 lost its disk at 19.1 s. \
         Writes and reads have been stopped since 19.1 s. Nobody leads: the controller waits for \
         broker 2, which was in sync (ELR).",
    );
}

#[test]
fn the_back_off_setting_does_not_decide_when_a_send_expires() {
    assert_cause(
        "set version=2.1 enable.idempotence=true retries=2147483647 / at 1s produce timeout=0ms",
        "Writes were held up: the producer backed off before its next retry. m1 failed \
         (TimeoutException; delivery.timeout.ms = 120 s).",
    );
}

#[test]
fn reordering_does_not_displace_the_cause_of_the_outage() {
    assert_cause(
        "set client=librdkafka rf=2 / at 0 stop 2 / repeat 12 after 5s produce / after 1s start 2",
        "Without enable.idempotence, and with max.in.flight.requests.per.connection=5, a later \
         batch was appended before the retry of an earlier one. Broker 2 shut down, and writes \
         had too few healthy replicas for min.insync.replicas=2.",
    );
}

#[test]
fn a_send_to_the_old_leader_names_the_rebalance() {
    assert_cause(
        "set defaults=kafka retries=0 / at 0 restart 1 / at 20s produce / at 310s produce",
        "m2 failed with NOT_LEADER_OR_FOLLOWER: the producer's cached metadata still named the \
         old leader after the periodic rebalance (auto.leader.rebalance.enable), and no retries \
         were left (retries=0).",
    );
}

#[test]
fn a_silent_loss_at_the_old_leader_names_the_reassignment() {
    assert_cause(
        "set acks=0 brokers=1,2,3,4 / then produce / then reassign 2,3,4 / at 20s produce",
        "m2 was rejected: the producer's cached metadata still named the old leader after a \
         reassignment, and with acks=0 there is no retry.",
    );
}

#[test]
fn a_leader_that_a_reassignment_removed_is_named() {
    let answer = answer_of(
        "set version=2.8 replicas=1,2 brokers=1,2,3,4,5 / then produce / then pause-fetch 4 / \
         then reassign 3,4 / then elect preferred / then reassign 4,5",
    );
    let cause = explain_cause(&Text::english(), &answer);
    assert!(
        cause.contains("no leader after a reassignment removed broker 3"),
        "{cause}"
    );
}

#[test]
fn the_unclean_timer_counts_only_since_unclean_election_is_on() {
    assert_cause(
        "set defaults=kafka rf=2 / at 0 stop 2 / at 5s kill 1 / at 20s start 2 / at 280s config \
         unclean.leader.election.enable=true / at 305s produce",
        "Broker 2 shut down at 0 ms. Broker 1 crashed at 5 s, and nobody led while the controller \
         waited for broker 1, which was in sync (ELR), as unclean.leader.election.enable=false \
         rules out the others. Unclean election let broker 2 take over from outside the ISR.",
    );
}

#[test]
fn a_wait_is_split_where_unclean_election_is_switched_off_again() {
    assert_cause(
        "set defaults=kafka rf=2 elr=off / at 0 stop 2 / at 5s kill 1 / at 20s start 2 / at 30s \
         config unclean.leader.election.enable=true / at 200s config \
         unclean.leader.election.enable=false / at 220s start 1",
        "Broker 2 shut down at 0 ms. Broker 1 crashed at 5 s, and nobody led while the controller \
         waited for broker 1, which was in sync last (ISR), as \
         unclean.leader.election.enable=false rules out the others. The unclean election waited \
         for the controller's periodic check.",
    );
}

#[test]
fn a_read_replica_that_stopped_fetching_is_not_merely_late() {
    assert_cause(
        "set version=3.2 broker.rack=1:a,2:b,3:c client.rack=c acks=1 / at 1s pause-fetch 3 / \
         repeat 30 after 5s produce",
        "Broker 3 stalled. Records are still hidden: the consumer was reading from follower 3, \
         which had stopped fetching from the leader.",
    );
}

#[test]
fn a_read_replica_that_was_cut_off_explains_the_wait_after_its_removal() {
    assert_cause(
        "set version=3.2 broker.rack=1:a,2:b,3:c client.rack=c acks=1 / at 1s cut 1 3 / at 2s \
         produce / at 100s heal-link 1 3",
        "Broker 1 was cut off from broker 3, and reads waited for broker 3, because it was in the \
         ISR. Reads were held up: the consumer was reading from follower 3, which had stopped \
         fetching from the leader.",
    );
}

#[test]
fn a_client_timeout_that_barely_outlasts_the_election_is_named() {
    assert_cause(
        "set client=java request.timeout.ms=9500 consumer.request.timeout.ms=1000 / at 1s freeze \
         1 / at 1.1s produce / at 20s check",
        "Broker 1 froze, and writes waited for it, even when another broker led, until the \
         requests timed out (request.timeout.ms = 9.5 s). Reads waited for the controller to \
         notice that leader 1 was gone (broker.session.timeout.ms = 9 s).",
    );
}

#[test]
fn a_restarted_leader_that_has_registered_is_not_down() {
    assert_cause(
        "set version=2.6 replicas=1 min.isr=1 / at 1s kill 1 / at 20s slow controller 1 3s / at 21s \
         start 1 no-wait / at 30s check",
        "Broker 1 crashed at 1 s, and nobody led while the controller waited for broker 1, which \
         has the only replica. The link between broker 1 and the controller slowed down at 20 s, \
         and broker 1 had not learned that it was elected.",
    );
}

#[test]
fn initial_records_that_the_leader_never_had_have_a_cause() {
    assert_cause(
        "start leader=1 epoch=2 isr=1 /   broker 1 log=2:3 hw=3 /   broker 2 log=1:3 hw=3 / at 5s \
         check",
        "Leader 1 lacks records that were committed at the start, and the leader's log is the \
         source of truth.",
    );
}

/// The leader crashes after its followers have stopped, and returns long after them.
const LEADER_RETURNS_LAST: &str = "set client=java min.isr=3 / at 0 traffic every 1s for 45s / \
    at 2.5s stop 2 / at 5.5s stop 3 / at 8.5s kill 1 / at 10s start 2,3 / at 40s start 1";

#[test]
fn an_election_gets_no_share_of_an_outage_that_min_isr_decides() {
    assert_cause(
        &format!("set elr=on / {LEADER_RETURNS_LAST}"),
        "Brokers 2 and 3 shut down at 2.5 s and 5.5 s, and broker 1 crashed at 8.5 s. Writes had \
         too few healthy replicas for min.insync.replicas=3. Reads waited for the controller to \
         notice that leader 1 was gone (broker.session.timeout.ms = 9 s). ELR let broker 2 take \
         over with every committed record.",
    );
}

#[test]
fn elr_is_not_blamed_where_it_would_have_lost_records() {
    assert_cause(
        &format!("set elr=off acks=1 / {LEADER_RETURNS_LAST}"),
        "Brokers 2 and 3 shut down at 2.5 s and 5.5 s, and reads had too few healthy replicas for \
         min.insync.replicas=3. Broker 1 crashed at 8.5 s, and writes and reads were held up: \
         nobody led while the controller waited for broker 1, which was in sync last (ISR), as \
         unclean.leader.election.enable=false rules out the others.",
    );
}

#[test]
fn reads_count_min_isr_although_the_records_that_it_hid_longest_are_lost() {
    let tile = |settings: &str| {
        let script = format!("set {settings} / {LEADER_RETURNS_LAST}").replace(" / ", "\n");
        let answer = Answer::of(&sim::run(&parse(&script).expect("a valid script")));
        let text = Text::english();
        format_part(&text, &answer, Part::Reads).value_with_note(&text)
    };

    // The ISR shrinks at 2.5 s, and broker 1 returns at 40 s.
    let held = tile("acks=1 unclean=true");
    assert_eq!(held, "nothing new for 37.5 s");
    // Min ISR holds the HW only since Kafka 3.7.
    let old = tile("acks=1 unclean=true version=2.6");
    assert_eq!(old, "nothing new for 9.6 s");
}

#[test]
fn reads_give_one_duration_under_traffic() {
    for (script, expected) in [
        (
            "set client=java / TRAFFIC / at 5s pause-fetch 3 / at 11s kill 1 / at 12s resume-fetch 3",
            "nothing new for 14.2 s",
        ),
        (
            "set delivery.timeout.ms=3s request.timeout.ms=2s / TRAFFIC / at 5s cut producer 1 / at 25s heal-link producer 1",
            "nothing new for 20 s",
        ),
        (
            "set version=3.6 rf=2 / TRAFFIC / at 1300ms stop 2",
            "nothing new since 1.3 s",
        ),
        ("TRAFFIC / at 5s cut producer 1", "nothing new since 5 s"),
        // Nobody sends from 40 s until the repair.
        (
            "set version=3.6 rf=2 / TRAFFIC / at 30s stop 2 / at 90s start 2",
            "nothing new for 10 s",
        ),
        (
            "set version=3.6 rf=2 / TRAFFIC / at 50s stop 2",
            "never stopped",
        ),
    ] {
        let answer = answer_of(&script.replace("TRAFFIC", "at 0 traffic every 500ms for 40s"));
        let text = Text::english();
        let tile = format_part(&text, &answer, Part::Reads);
        assert_eq!(tile.value_with_note(&text), expected, "{script}");
        let is_good = tile.severity == Severity::Good;
        assert_eq!(is_good, expected == "never stopped", "{script}");
    }
}

#[test]
fn an_outage_begins_with_the_first_send_after_an_idle_stall() {
    for (fault, first_send, start) in [
        ("pause-fetch 2", "1.5s", 1_000),
        ("pause-fetch 2", "5s", 5_000),
        ("cut 2 1", "5s", 5_000),
        ("pause-fetch 2 / at 3s pause-fetch 3", "5s", 5_000),
        // A session runs out whether or not anything is sent.
        ("kill 2", "5s", 1_000),
    ] {
        let script = format!(
            "at 1s {fault} / at {first_send} produce / at 9s resume-fetch 2,3 / at 9s heal-all"
        );
        let writes = answer_of(&script).writes;
        let outage = writes.longest_outage.expect("an outage");
        assert_eq!((outage.start.0, writes.count), (start, 1), "{script}");
    }
}

#[test]
fn a_wait_for_a_follower_names_the_clients_that_waited() {
    for (acks, clients) in [("all", "writes and reads"), ("1", "reads")] {
        assert_cause(
            &format!("set acks={acks} / at 0 slow-fetch 2,3 2s / at 1s produce"),
            &format!(
                "Brokers 2 and 3 slowed down, and {clients} waited for them, because they were in \
                 the ISR."
            ),
        );
    }
}

#[test]
fn a_link_is_restored_and_a_broker_recovers() {
    for (settings, steps, expected) in [
        (
            "min.isr=3",
            "cut 3 1",
            "restore the link between broker 3 and broker 1",
        ),
        ("min.isr=3", "isolate 3", "restore broker 3's links"),
        (
            "",
            "cut 2 1 / at 2s cut 3 1",
            "restore the links of broker 2 or 3",
        ),
        (
            "",
            "cut 2 1 / at 2s kill 3",
            "bring back broker 2 or 3, and restore its links",
        ),
        (
            "min.isr=3",
            "cut 3 1 / at 2s kill 3",
            "bring back broker 3, and restore its links",
        ),
    ] {
        let line = cause_under_traffic(settings, &format!("at 2s {steps}"));
        assert!(
            line.contains(&format!("To write again, {expected}.")),
            "{line}"
        );
    }
}

#[test]
fn a_send_to_a_frozen_follower_implies_no_election() {
    assert_cause(
        "at 1s freeze 2 / at 2s produce to=2 / at 50s produce",
        "Broker 2 froze, and writes waited for it, even when another broker led, until the \
         requests timed out (request.timeout.ms = 30 s). m1 failed (REQUEST_TIMED_OUT).",
    );
}

#[test]
fn an_outage_that_ended_is_not_told_before_one_that_lasts() {
    assert_cause(
        include_str!("reports/lesser-harm-first.hw"),
        "Brokers 2 and 3 shut down at 15.2 s. Writes have been stopped since 15.2 s. Only 1 \
         broker is in sync, and min.insync.replicas=2 rejects writes until there are 2. To write \
         again, bring back broker 2 or 3. m31–m180 failed (TimeoutException; delivery.timeout.ms \
         = 120 s).",
    );
}

#[test]
fn a_leader_is_blamed_only_for_the_time_that_it_was_cut_off() {
    assert_cause(
        include_str!("reports/wrong-culprit.hw"),
        "Broker 2 stalled at 5 s, and writes and reads waited for it, because it was in the ISR. \
         Broker 1 was cut off from the cluster at 20 s, and writes and reads waited for it, even \
         after it had ceased to be the leader.",
    );
}

#[test]
fn every_broker_that_writes_need_is_named() {
    assert_cause(
        include_str!("reports/no-other-replica.hw"),
        "Brokers 1, 2 and 3 shut down at 1 s, 4 s and 8 s. Writes have been stopped since 1 s, \
         and reads since 8 s. Nobody leads: the controller waits for broker 1, 2 or 3, which was \
         in sync (ELR). To write again, bring back brokers 1, 2 and 3 (min.insync.replicas=3).",
    );
}

#[test]
fn a_request_timeout_is_no_cause_if_a_follower_outlasts_it() {
    assert_cause(
        include_str!("reports/timeout-not-deciding.hw"),
        "Broker 3 stalled at 5 s, and writes and reads waited for it, because it was in the ISR. \
         Broker 1 froze at 6 s, and writes and reads waited for it, even when another broker \
         led, until the requests timed out (the consumer's request.timeout.ms = 30 s).",
    );
}

#[test]
fn a_registration_after_the_session_has_waited_for_it() {
    assert_cause(
        include_str!("reports/session-unnamed.hw"),
        "Broker 1 crashed, and writes and reads waited for the controller to notice \
         (broker.session.timeout.ms = 9 s).",
    );
}

#[test]
fn a_session_that_outlasts_the_first_request_is_named() {
    assert_cause(
        include_str!("reports/session-timeout-unnamed.hw"),
        "Broker 1 went silent, and writes waited for the controller to notice \
         (zookeeper.session.timeout.ms = 18 s). The consumer waited for broker 1 until its fetch \
         timed out (the consumer's request.timeout.ms = 30 s).",
    );
}

#[test]
fn a_consumer_that_cannot_reach_its_read_replica_has_an_outage() {
    let answer = assert_cause(
        include_str!("reports/read-replica-unreachable.hw"),
        "Broker 3 was cut off from the consumer, and the consumer was told to read from follower \
         3, but could not reach it.",
    );
    let reads = format_part(&Text::english(), &answer, Part::Reads);
    assert_eq!(reads.value, "nothing new for 20.1 s");
}

#[test]
fn a_dead_leader_that_had_a_successor_waited_for_the_controller() {
    assert_cause(
        "set client=java\nat 9.3s kill 1\nat 13.3s kill 2\nat 19s kill 3\nat 25.5s start 2 no-wait\n\
         at 35.3s start 3 no-wait",
        "Brokers 1 and 2 crashed at 9.3 s and 13.3 s, and the partition waited for the controller \
         to notice. Broker 3 crashed at 19 s, and nobody led while the controller waited for \
         broker 3, which was in sync (ELR), as unclean.leader.election.enable=false rules out the \
         others; broker 2 was passed over because its unclean shutdown barred it from the ELR. \
         Broker 3 was elected as the last known leader, which Kafka counts as unclean even with \
         unclean election off.",
    );
}

#[test]
fn a_lasting_outage_names_a_cut_link_besides_min_isr() {
    assert_cause(
        "at 1s stop 2,3 / at 5s cut producer 1",
        "Brokers 2 and 3 shut down at 1 s, and broker 1 was cut off from the producer at 5 s. \
         Writes have been stopped since 1 s. Only 1 broker is in sync, and min.insync.replicas=2 \
         rejects writes until there are 2. To write again, bring back broker 2 or 3, and restore \
         the producer's link.",
    );
}

#[test]
fn a_session_that_frees_a_cut_off_consumer_is_named() {
    assert_cause(
        "set acks=1\nat 0 cut consumer 1\nat 1s isolate 1\nat 20s check",
        "Broker 1 was cut off from the consumer at 0 ms, and the consumer could not reach leader \
         1 (broker.session.timeout.ms = 9 s).",
    );
}

#[test]
fn a_client_link_or_a_slow_follower_takes_no_replica_from_min_isr() {
    assert_cause(
        "set min.isr=3 / at 0 slow-fetch 2 50ms / at 1s cut producer 1",
        "Broker 1 was cut off from the producer at 1 s. Writes have been stopped since 1 s. The \
         producer could not reach leader 1.",
    );
}

#[test]
fn a_leader_stays_replaced_while_its_successor_is_down() {
    assert_cause(
        "set client=java acks=0 / at 0 traffic every 1s for 30s / at 0.5s isolate 1 / at 12s stop 3 / at 14s stop 2 \
         / at 20s start 2 no-wait",
        "Broker 1 appended m11–m30 after it had been replaced as leader. The new leader lacked \
         m1–m10, which were never committed because leader 1 was cut off from its followers. With \
         acks=0, the producer does not wait for a commit. Broker 1 was cut off from the cluster \
         at 500 ms. Reads have been stopped since 500 ms. The consumer now keeps polling former \
         leader 1, which has nothing new (metadata.max.age.ms, by default 300 s).",
    );
}

#[test]
fn a_restarted_broker_waits_for_its_old_session() {
    assert_cause(
        "set replicas=1,2 replica.lag.time.max.ms=2000 / after 1ms kill 2 / after 2.761s start 2",
        "Broker 2 crashed, and the partition waited for it, because it was in the ISR. The ISR \
         lacked broker 2, which left it below min.insync.replicas=2; a restarted broker could \
         rejoin only after its old session had expired (broker.session.timeout.ms = 9 s).",
    );
}

#[test]
fn a_wait_that_no_tile_shows_gets_no_cause() {
    assert_cause(
        "set client=java min.isr=3 / at 0 traffic every 500ms for 40s / at 3s pause-fetch 3 / \
         at 6s resume-fetch 3 / at 10.2s stop 2 / at 30s start 2",
        "Broker 2 shut down at 10.2 s, and writes had too few healthy replicas for \
         min.insync.replicas=3.",
    );
}

/// The cause line of `steps` under steady traffic.
fn cause_under_traffic(settings: &str, steps: &str) -> String {
    let script = format!("set client=java {settings} / at 0 traffic every 500ms for 60s / {steps}");
    explain_cause(&Text::english(), &answer_of(&script))
}

#[test]
fn a_cause_whose_earlier_end_would_not_have_helped_gives_way() {
    for (settings, steps, told, untold) in [
        (
            "",
            "at 9.3s freeze 3 / at 12.8s stop 1 / at 20.1s thaw 3",
            "too few healthy replicas",
            "broker.session.timeout.ms",
        ),
        (
            "acks=0 min.isr=1",
            "at 5s freeze 1 / at 12s kill 2 / at 30s thaw 1",
            "kept using silent broker 1",
            "for the controller",
        ),
        (
            "min.isr=3",
            "at 5s freeze 1 / at 45s thaw 1",
            "min.insync.replicas=3",
            "(request.timeout.ms",
        ),
        (
            "acks=1",
            "at 13.9s stop 1 / at 24.8s kill 3 / at 28.3s isolate 2 / at 32s start 1 no-wait / at 37.8s heal 2",
            "roker 2 was cut off",
            "for the controller",
        ),
        (
            "",
            "at 7.4s isolate 2 / at 11s kill 3 / at 17.1s kill 1 / at 19.6s start 1 no-wait / at 34.7s start 3 no-wait",
            "waited for broker 3",
            "for the controller",
        ),
        (
            "",
            "at 3s freeze 1 / at 15.9s stop 2 / at 28s start 2 no-wait",
            "request.timeout.ms",
            "the ISR lacked",
        ),
        (
            "",
            "at 9s freeze 1 / at 18.3s kill 2 / at 39s start 2 no-wait",
            "until the requests timed out",
            "for the controller",
        ),
        (
            "",
            "at 13.9s freeze 2 / at 16.6s freeze 1 / at 31.8s thaw 1",
            "even after it had ceased to be the leader",
            "for the controller",
        ),
        (
            "",
            "at 13.9s kill 1 / at 16s freeze 2 / at 18.1s kill 3 / at 21.7s start 3 no-wait / at 42.6s thaw 2",
            "waited for the controller",
            "broker.session.timeout.ms",
        ),
        (
            "",
            "at 4.7s isolate 1 / at 28s kill 2 / at 29.2s heal 1",
            "even after it had ceased to be the leader",
            "metadata.max.age.ms",
        ),
        (
            "acks=1 min.isr=3",
            "at 11.2s isolate 2 / at 27.1s kill 1 / at 34.2s start 1 no-wait / at 38.8s heal 2",
            "min.insync.replicas",
            "old session",
        ),
        (
            "",
            "at 3.5s freeze 1 / at 23.6s thaw 1",
            "even after it had ceased to be the leader",
            "for the controller",
        ),
        (
            "acks=0 min.isr=3",
            "at 7.8s stop 2 / at 15.7s isolate 1 / at 44.3s heal 1",
            "cut off",
            "committed because the ISR",
        ),
        (
            "",
            "at 7.9s kill 2 / at 14.4s kill 3 / at 24.3s start 3 no-wait",
            "14.4 s, and writes and reads waited for it, because it was in the ISR",
            "broker.session.timeout.ms",
        ),
        (
            "unclean=on elr=off",
            "at 12.6s freeze 1 / at 25.6s freeze 3 / at 31.7s kill 2 / at 49s thaw 3 / at 55s start 2 no-wait",
            "even after it had ceased to be the leader",
            "broker.session.timeout.ms",
        ),
    ] {
        let line = cause_under_traffic(settings, steps);
        assert!(line.contains(told) && !line.contains(untold), "{line}");
    }
}

#[test]
fn a_loss_names_the_successor_that_had_not_fetched() {
    let steps = "at 3.4s isolate 2 / at 7.6s pause-fetch 3 / at 9.8s kill 1";
    let line = cause_under_traffic("acks=1", steps);
    assert!(line.contains("brokers 2 and 3 had not fetched"), "{line}");
}

#[test]
fn an_ineligible_broker_that_is_elected_in_the_end_is_said_to_be() {
    let steps = "at 6.6s kill 3 / at 9.2s kill 2 / at 10.3s kill 1 / at 25s start 1 no-wait / \
                 at 33.4s start 2 no-wait";
    let line = cause_under_traffic("", steps);
    assert!(
        line.contains("Broker 1 was elected as the last known leader"),
        "{line}"
    );
}

#[test]
fn records_of_the_last_known_leader_are_not_lost_while_it_may_be_elected() {
    let leaderless = "set acks=1 min.isr=3\nat 1s kill 3\nat 2s kill 1\nat 20s produce\n\
                      at 21s kill 2\nat 40s start 2 no-wait\n";
    let repairs = "at 50s start 1 no-wait\nat 51s start 3 no-wait";
    for (rest, expected) in [("", "nothing lost so far"), (repairs, "nothing lost")] {
        let scenario = parse(&format!("{leaderless}{rest}")).expect("a valid script");
        let answer = Answer::of(&sim::run(&scenario));
        assert_eq!(
            format_part(&Text::english(), &answer, Part::Data).value,
            expected
        );
    }
}

#[test]
fn a_dead_broker_that_is_elected_is_not_said_to_take_over() {
    let steps = "at 7.1s kill 2 / at 10.8s stop 3 / at 23.1s isolate 1 / at 26s start 3 no-wait / \
                 at 27.6s kill 3 / at 29.1s start 2 no-wait / at 36.9s heal 1 / at 39.4s start 3 no-wait";
    let line = cause_under_traffic("min.isr=3 unclean=on", steps);
    assert!(
        line.contains("too few healthy replicas") && !line.contains("broker 3 take over"),
        "{line}"
    );
}

#[test]
fn an_ack_that_waits_through_two_outages_gets_their_causes_in_order() {
    let line = cause_under_traffic(
        "",
        "at 11.3s pause-fetch 3 / at 12.6s pause-fetch 2 / at 15.1s resume-fetch 2 / \
         at 24.2s kill 2 / at 24.4s resume-fetch 3",
    );
    assert!(
        line.starts_with("Broker 3 stalled at 11.3 s")
            && line.contains("Broker 2 crashed at 24.2 s"),
        "{line}"
    );
}

#[test]
fn an_unclean_election_is_told_beside_two_other_causes_of_a_loss() {
    let steps = "at 12.1s kill 3 / at 14.6s kill 1 / at 27.9s stop 2 / at 35s start 1 no-wait / \
                 at 36.6s start 3 no-wait / at 38.7s freeze 1 / at 56.9s thaw 1";
    let line = cause_under_traffic("acks=1 unclean=on", steps);
    assert!(
        line.contains("on its own (acks=1). With acks=1")
            && line.contains("replicas=2. Unclean election"),
        "{line}"
    );
}

#[test]
fn reads_that_resume_by_themselves_do_not_displace_the_cause_of_a_write_outage() {
    let line = cause_under_traffic("", "at 12.1s isolate 1");
    assert!(
        line.contains("Reads have been stopped since") && line.contains("writes waited for it"),
        "{line}"
    );
}

#[test]
fn records_that_went_to_a_frozen_broker_say_so() {
    let line = cause_under_traffic("acks=0", "at 13.7s freeze 1");
    assert!(
        line.starts_with("m28–m120 went to silent broker 1"),
        "{line}"
    );
}

#[test]
fn min_isr_does_not_hide_a_successor_that_had_not_fetched() {
    let line = cause_under_traffic(
        "acks=1 min.isr=3",
        "at 15.5s kill 1 / at 17.5s pause-fetch 3 / at 27.4s kill 2",
    );
    assert!(
        line.contains("=3, and broker 3 had not fetched them either"),
        "{line}"
    );
}

#[test]
fn reads_stop_when_the_leader_does_and_not_with_the_last_fetch() {
    let script =
        "set client=java acks=1\nat 0 traffic every 500ms for 30s\nat 7.5s kill 2\nat 12.4s stop 1";
    let answer = Answer::of(&sim::run(&parse(script).unwrap()));
    let start = answer.reads.longest_outage.unwrap().start.0;
    assert!((12_400..12_410).contains(&start), "{start}");
}

#[test]
fn records_that_only_a_stale_leader_has_are_lost_when_another_leads() {
    let steps = "at 5s kill 2 / at 6.2s isolate 1 / at 8s freeze 3";
    let line = cause_under_traffic("acks=1 unclean=on", steps);
    assert!(line.contains("only former leader 1 has m13–m120"), "{line}");

    let line = cause_under_traffic("acks=1 unclean=on", &format!("{steps} / at 70s thaw 3"));
    assert!(
        line.contains("acknowledged m13–") && !line.contains("only former"),
        "{line}"
    );
}

#[test]
fn records_that_are_later_than_the_outage_is_long_get_a_cause_for_the_rest() {
    let line = cause_under_traffic(
        "acks=1 min.isr=1",
        "at 12.1s freeze 1 / at 14.5s isolate 3 / at 19.4s thaw 1",
    );
    assert!(line.contains("Broker 3 was cut off"), "{line}");
}

#[test]
fn a_loss_without_a_crash_names_the_broker_that_took_over() {
    let line = cause_under_traffic("acks=1", "at 14.1s pause-fetch 2 / at 16.3s stop 1");
    assert!(
        line.contains(
            "Leadership moved to broker 2, which lacked them, because of a controlled shutdown."
        ),
        "{line}"
    );
}

#[test]
fn a_crash_after_the_election_is_not_blamed_for_a_loss() {
    let line = cause_under_traffic(
        "acks=1 min.isr=1",
        "at 9.5s isolate 1 / at 16.3s isolate 2 / at 20.2s heal 1 / at 22.9s kill 1",
    );
    assert!(
        line.contains("acknowledged m19–") && !line.contains("then crashed"),
        "{line}"
    );
}

#[test]
fn a_long_poll_after_a_thaw_is_no_part_of_the_read_outage() {
    let scenario = parse("at 17.9s freeze 1\nat 22.4s thaw 1").expect("a valid script");
    let outage = Answer::of(&sim::run(&scenario))
        .reads
        .longest_outage
        .unwrap();
    assert_eq!((outage.start.0, outage.end.unwrap().0), (17_900, 22_400));
}

#[test]
fn a_silent_winner_without_a_successor_names_no_session() {
    let line = cause_under_traffic(
        "acks=all",
        "at 10.4s isolate 2 / at 19.8s isolate 3 / at 22.9s stop 1 / at 23s heal 2 / at 44.1s start 1 no-wait",
    );
    assert!(
        line.contains("obody led") && !line.contains("session"),
        "{line}"
    );
}

#[test]
fn data_does_not_vouch_for_records_that_only_a_stale_leader_has() {
    let script = "set client=java min.isr=1 unclean=on elr=off / at 0 traffic every 500ms for 60s / \
                  at 10.4s isolate 3 / at 19.3s freeze 2 / at 28.5s freeze 1 / at 33s thaw 2 / at 38.4s kill 2";
    let data = format_part(&Text::english(), &answer_of(script), Part::Data);
    assert!(data.note.ends_with("in the log"), "{}", data.note);
}

#[test]
fn a_record_that_was_read_from_the_new_leader_does_not_excuse_the_stale_one() {
    let script = "set client=java / at 1s isolate 1 / at 181s produce / at 6m check";
    let outage = answer_of(script).reads.longest_outage.unwrap();
    assert_eq!(outage.start.0, 10_125);
}

#[test]
fn a_second_election_is_told_although_writes_also_lacked_replicas() {
    let line = cause_under_traffic(
        "",
        "at 2.1s kill 1 / at 10.4s kill 2 / at 22.8s start 2 no-wait",
    );
    assert!(
        line.contains("10.4 s, and reads waited for the controller"),
        "{line}"
    );
}

#[test]
fn a_run_that_ends_without_a_leader_tells_what_either_repair_loses() {
    let settings = "min.isr=1 unclean=on elr=off";
    let steps = "at 2s kill 2 / at 15.1s stop 3 / at 20.2s stop 1 / at 30.5s start 3 no-wait / at 34.7s isolate 3";
    let line = cause_under_traffic(settings, steps);
    assert!(line.contains("only former leader 3 has m41–m120"), "{line}");
    assert!(
        line.contains("election without m31–m40, which will be lost"),
        "{line}"
    );

    let repaired = cause_under_traffic(settings, &format!("{steps} / at 65s heal 3"));
    assert!(repaired.contains("did not have m31–m40"), "{repaired}");
}

#[test]
fn a_request_that_outlasts_a_leaderless_period_is_the_cause() {
    let steps = "at 2s stop 3 / at 10s freeze 1 / at 11s kill 2 / at 32s start 3 no-wait";
    let line = cause_under_traffic("min.isr=1 unclean=on", steps);
    assert!(line.contains("(request.timeout.ms = 30 s)."), "{line}");
    assert!(!line.contains("no available replica"), "{line}");
}

#[test]
fn a_start_during_a_shutdown_is_reported_if_the_broker_stays_down() {
    for (start, is_ignored) in [("19s", true), ("21s", false)] {
        let steps = format!("at 2s stop 3 / at 17s stop 1 / at {start} start 1 no-wait");
        let line = cause_under_traffic("", &steps);
        assert_eq!(
            line.contains("restart at 19 s did nothing"),
            is_ignored,
            "{line}"
        );
    }
}

#[test]
fn translations_give_each_time_its_own_clause() {
    let answer = answer_of("set min.isr=3 / at 2s stop 3 / at 5s stop 2 / at 9s produce");
    for (locale, opening) in [
        (Locale::En, "Brokers 3 and 2 shut down at 2 s and 5 s"),
        (
            Locale::Ko,
            "2초에 브로커 3이 정상 종료됐고, 5초에 브로커 2가",
        ),
        (
            Locale::Zh,
            "2 s 时 broker 3 正常关闭，5 s 时 broker 2 正常关闭",
        ),
    ] {
        let cause = explain_cause(&Text::bundled(locale), &answer);
        assert!(cause.starts_with(opening), "{cause}");
    }
}

#[test]
fn no_language_repeats_the_broker_that_it_has_just_named() {
    let answer = answer_of("at 1s pause-fetch 2 / at 1s produce / at 5s resume-fetch 2");
    for text in highwater_i18n::every_language() {
        let cause = explain_cause(&text, &answer);
        assert_eq!(cause.matches('2').count(), 1, "{cause}");
    }
}

#[test]
fn the_line_under_the_tiles_has_only_the_worst_problem() {
    for (settings, steps, expected) in [
        (
            "acks=1",
            "at 2s pause-fetch 2,3 / at 5.2s kill 1",
            "With acks=1, the old leader acknowledged m5–m10 without waiting for its followers, \
             then crashed. Broker 2 had stalled, but was still in the ISR, so it was elected \
             without them.",
        ),
        (
            "acks=all",
            "at 5s stop 2,3",
            "Brokers 2 and 3 shut down at 5 s. Only 1 broker is in sync, and \
             min.insync.replicas=2 rejects writes until there are 2.",
        ),
    ] {
        let script =
            format!("set client=java {settings} / at 0 traffic every 500ms for 20s / {steps}");
        let answer = answer_of(&script);
        assert_eq!(short_cause(&Text::english(), &answer), expected);
        for text in highwater_i18n::every_language() {
            let [short, whole] = [short_cause, explain_cause].map(|it| it(&text, &answer));
            let sentences = main_sentences(&text, &answer);
            assert!(sentences.len() <= 2 && whole != short, "{short}");
            assert!(sentences.iter().all(|it| whole.contains(it)), "{short}");
        }
    }
}

#[test]
fn a_lost_quorum_shows_under_the_tiles_even_beside_a_loss() {
    for steps in [
        "at 5s stop 3 / at 10s stop 2",
        "at 2s pause-fetch 2,3 / at 5.2s kill 1 / at 30s kill 3",
    ] {
        let answer = answer_of(&format!(
            "set client=java acks=1 min.isr=1 voters=1,2,3 / at 0 traffic every 1s for 40s / {steps}"
        ));
        let short = short_cause(&Text::english(), &answer);
        assert!(short.contains("quorum has no majority"), "{short}");
        assert!(short.matches(". ").count() <= 1, "{short}");
    }
}

/// Runs `steps` under a retrying producer's traffic, and returns the cause with the answer.
fn under_traffic(settings: &str, steps: &str) -> (String, Answer) {
    let answer = answer_of(&format!(
        "set client=java {settings} / at 0 traffic every 500ms for 90s / {steps}"
    ));
    (explain_cause(&Text::english(), &answer), answer)
}

#[test]
fn a_candidate_is_warned_of_exactly_if_its_election_loses_records() {
    let steps = "at 3s stop 2 / at 6s stop 3 / at 25s stop 1";
    for (settings, is_risky) in [
        ("acks=0 min.isr=3", true),
        ("acks=1 min.isr=3", true),
        ("acks=all min.isr=3", false),
        ("min.isr=1 unclean=true elr=off", true),
        ("min.isr=1 elr=off", false),
    ] {
        let (_, answer) = under_traffic(settings, steps);
        let cause = short_cause(&Text::english(), &answer);
        let warning = "Only broker 1 has all of m7–m50, so electing broker 2 or 3 would lose data.";
        assert_eq!(cause.contains("would lose data"), is_risky, "{cause}");
        assert_eq!(cause.contains(warning), is_risky, "{cause}");

        for (broker, loses) in [(1, false), (2, is_risky), (3, is_risky)] {
            let (_, after) = under_traffic(settings, &format!("{steps} / at 40s start {broker}"));
            let has_loss = after.severity(Part::Data) == Severity::Loss;
            assert_eq!(has_loss, loses, "{settings}, broker {broker}");
        }
    }
}

#[test]
fn a_failover_stops_both_clients_even_if_one_has_a_longer_outage() {
    for client in ["producer", "consumer"] {
        let steps = format!(
            "at 2s kill 1 / at 15s start 1 / at 26s cut {client} 2 / at 80s heal-link {client} 2"
        );
        let (cause, _) = under_traffic("", &steps);
        let failover = "Broker 1 crashed at 2 s, and writes and reads waited for the controller";
        assert!(cause.starts_with(failover), "{cause}");
    }
}

#[test]
fn a_fault_that_only_prolonged_an_outage_is_named() {
    let steps = "at 5497ms kill 3 / at 12843ms cut 1 2 / at 23130ms kill 1 / at 24s heal-link 1 2";
    let (cause, _) = under_traffic("", steps);
    assert!(cause.contains("cut off from broker 2 at 12.8 s"), "{cause}");
}

#[test]
fn a_stall_is_named_if_it_outlasts_the_repair_of_its_broker() {
    for (fault, repair) in [("kill", "start"), ("freeze", "thaw"), ("isolate", "heal")] {
        let steps = format!("at 2s {fault} 3 / at 5s pause-fetch 3 / at 20s stop 2");
        let (cause, _) = under_traffic("", &steps);
        assert!(cause.contains("broker 3 stalled at 5 s"), "{cause}");

        let steps = format!("{steps} / at 30s {repair} 3");
        assert!(under_traffic("", &steps).1.writes.endless, "{fault}");
        let steps = format!("{steps} / after 1s resume-fetch 3");
        assert!(!under_traffic("", &steps).1.writes.endless, "{fault}");
    }
}

#[test]
fn a_handover_over_slow_links_is_no_followers_fault() {
    for (settings, steps) in [
        ("link.latency=60ms", "at 4.1s stop 1"),
        ("link.latency=150ms", "at 4.3s stop 1"),
        ("link.latency=60ms version=3.6", "at 4s stop 1"),
        ("link.latency=60ms acks=1", "at 4.2s stop 1"),
    ] {
        assert_eq!(
            under_traffic(settings, steps).0,
            "Broker 1 shut down, and the wait was due to the handover to new leader 2.",
            "{settings}"
        );
    }

    let steps = "at 4s pause-fetch 3 / at 4s stop 1 / at 4.4s resume-fetch 3";
    let (cause, _) = under_traffic("link.latency=60ms", steps);
    assert!(cause.contains("Broker 3 stalled"), "{cause}");
}

#[test]
fn the_only_replica_is_named_in_every_release() {
    for version in ["0.10", "1.0", "2.8", "4.1"] {
        let settings = format!("version={version} rf=1 min.isr=1 unclean=true");
        let (cause, _) = under_traffic(&settings, "at 2s kill 1 / at 60s start 1");
        assert!(cause.contains("which has the only replica"), "{cause}");
    }
}

#[test]
fn a_join_at_a_stale_hw_is_blamed_only_where_the_release_allows_it() {
    for (version, is_allowed) in [("0.11", true), ("1.1", true), ("2.1", false)] {
        let answer = answer_of(&format!(
            "set version={version} replicas=2,3,1 fetch=manual / start leader=1 epoch=0 isr=1,2 /   \
             broker 1 log=0:9 hw=9 /   broker 2 log=0:9 hw=9 /   broker 3 log=0:9 hw=9 / \
             then produce 3 / then fetch 2 / then fetch 2 lose=response / then elect preferred / \
             then fetch 3 lose=response / then kill 2 / then await-fenced 2"
        ));
        let cause = explain_cause(&Text::english(), &answer);
        assert_eq!(cause.contains("KAFKA-7128"), is_allowed, "{cause}");
        assert_eq!(answer.data.lost_records().len() == 3, is_allowed, "{cause}");
    }
}
