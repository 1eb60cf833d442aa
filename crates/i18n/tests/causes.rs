//! Whole cause lines of runs that no built-in scenario resembles. The CLI's snapshots have those of
//! the built-in ones.

use highwater_core::scenario::parse;
use highwater_core::sim;
use highwater_i18n::Text;
use highwater_i18n::answer::{Answer, explain_cause};

/// Checks the cause line of a script with " / " between its lines.
#[track_caller]
fn assert_cause(script: &str, expected: &str) {
    let scenario = parse(&script.replace(" / ", "\n")).expect("a valid script");
    let answer = Answer::of(&sim::run(&scenario));
    assert_eq!(explain_cause(&Text::english(), &answer), expected);
}

#[test]
fn a_thawed_leader_that_only_appends_has_not_acknowledged() {
    assert_cause(
        "set defaults=kafka / at 1s freeze 1 / at 2s produce / at 41s thaw 1",
        "A new leader was ready, but the producer waited for broker 1 until its request timed out (request.timeout.ms \
         = 30 s). A new leader was ready, but the consumer waited for broker 1 until its fetch timed out (the \
         consumer's request.timeout.ms = 30 s).",
    );
}

#[test]
fn a_record_that_the_new_leader_lacks_waits_for_the_producers_retry() {
    assert_cause(
        "set defaults=kafka / at 1s isolate 1 / at 2s produce / at 41s heal 1",
        "A new leader was ready, but the producer waited for broker 1 until its request timed out (request.timeout.ms \
         = 30 s).",
    );
}

#[test]
fn cut_links_are_not_the_leaders_fault() {
    assert_cause(
        "set version=2.6 defaults=kafka client=confluent-kafka-dotnet acks=all enable.idempotence=true \
         message.timeout.ms=30000 / repeat 5 after 1s produce / after 500ms cut producer 1 / after 0 cut consumer 1 / \
         repeat 40 after 1s produce",
        "m6–m45 failed with TimeoutException after 30 s (delivery.timeout.ms). Writes are still stopped: the clients' \
         network links to leader 1 were down, which triggers no election.",
    );
}

#[test]
fn pipelined_requests_wait_in_the_connections_queue() {
    assert_cause(
        "set defaults=kafka client=librdkafka min.insync.replicas=2 max.in.flight=1000000 link.latency=5ms / repeat \
         400 after 5ms produce",
        "The request queued behind earlier ones, because broker 1 handles one request per connection at a time.",
    );
}

#[test]
fn a_queue_behind_one_stalled_request_is_the_followers_fault() {
    assert_cause(
        "set client=java / at 0 pause-fetch 3 / repeat 4 after 10ms produce / at 3s resume-fetch 3",
        "The leader waited for broker 3, because the slowest in-sync replica sets the HW.",
    );
}

#[test]
fn two_failovers_in_one_outage_are_one_cause() {
    assert_cause(
        "set client=java min.isr=1 / at 1s kill 1 / at 2s produce / at 9s kill 2",
        "The election had to wait until the controller noticed that brokers 1 and 2 were dead \
         (broker.session.timeout.ms = 9 s from the last heartbeat, checked every 1.1 s).",
    );
}

#[test]
fn a_rejection_names_the_cap_on_min_isr() {
    assert_cause(
        "set min.isr=5 / then stop 3 / then produce",
        "m1 was rejected: 2 replicas in sync, min.insync.replicas=5, capped at the 3 replicas (NOT_ENOUGH_REPLICAS). \
         Writes are still stopped: the ISR lacked broker 3, which left it below min.insync.replicas=3.",
    );
}

#[test]
fn a_retried_rejection_comes_before_its_limit() {
    assert_cause(
        "set retries=3 / then stop 2,3 / then produce",
        "m1 was rejected: 1 replica in sync, min.insync.replicas=2 (NOT_ENOUGH_REPLICAS). No retries were left for m1 \
         (retries=3). Writes are still stopped: the ISR lacked brokers 2 and 3, which left it below \
         min.insync.replicas=2.",
    );
}

#[test]
fn a_rejection_is_named_although_the_application_sees_a_timeout() {
    assert_cause(
        "set client=java delivery.timeout.ms=40s / then stop 2,3 / then produce",
        "m1 was rejected: 1 replica in sync, min.insync.replicas=2 (NOT_ENOUGH_REPLICAS). m1 failed with \
         TimeoutException after 40 s (delivery.timeout.ms). Writes are still stopped: the ISR lacked brokers 2 and 3, \
         which left it below min.insync.replicas=2.",
    );
}

#[test]
fn a_change_of_min_isr_clears_the_elr() {
    assert_cause(
        "then stop 3 / then stop 2 / then config min.insync.replicas=3 / then kill 1 / then await-fenced 1 / then \
         start 2",
        "The controller waited for broker 1 (unclean.leader.election.enable=false); broker 2 was up, but a change of \
         min.insync.replicas had cleared the ELR.",
    );
}

#[test]
fn an_old_release_has_no_elr() {
    assert_cause(
        "set version=3.9 / then stop 3 / then stop 2 / then kill 1 / then await-fenced 1 / then start 2",
        "The controller waited for broker 1 (unclean.leader.election.enable=false); broker 2 was up, but it had left \
         the ISR, and this release has no ELR.",
    );
}

#[test]
fn elr_is_not_blamed_where_it_would_not_have_helped() {
    assert_cause(
        "set elr=off / then stop 3 / then kill 2 / then await-fenced 2 / then kill 1 / then await-fenced 1 / then \
         start 2",
        "The controller waited for broker 1, because broker 2 was not in the ISR \
         (unclean.leader.election.enable=false).",
    );
}

#[test]
fn a_member_of_the_elr_cannot_win_while_it_is_down() {
    assert_cause(
        "set unclean=true min.isr=2 / then stop 3 / then produce / then stop 2 / then stop 1 / then start 3 / then \
         start 2",
        "Unclean election made broker 3 the leader although it did not have m1. Broker 1 had m1, but it was down.",
    );
}

#[test]
fn a_dead_follower_delays_only_the_consumer_with_acks_1() {
    assert_cause(
        "set acks=1 / at 1s kill 3 / at 2s produce",
        "The consumer had to wait, because broker 3 was down, and held the HW back until it was removed from the ISR \
         (broker.session.timeout.ms = 9 s from the last heartbeat, checked every 1.1 s).",
    );
}

#[test]
fn a_new_disk_is_not_blamed_for_the_time_before_its_broker_returned() {
    assert_cause(
        "set unclean=true / then produce / then stop 3 / then stop 2 / then wipe 1 / then await-fenced 1 / then start 1 / then start 2",
        "ELR let broker 2 take over with every committed record. Every replica was down, and the controller waited for \
         any of them to return.",
    );
}

#[test]
fn a_replica_that_never_joined_the_isr_is_not_said_to_be_removed() {
    assert_cause(
        "set rule.leader.epoch.bump.on.isr.shrink=on brokers=1,2,3,4 settle=100ms / after 6.659s kill 1 / after 11ms \
         start 1 / then kill 3 / then produce 3 seq=3 / then pause-fetch 1 / after 1ms produce 2 / after 10.499s \
         reassign 2,1,3,4",
        "For 8.9 s, broker 3 was down, and held the HW back until it was removed from the ISR. For 1.6 s, the ISR \
         lacked brokers 1 and 3, which left it below min.insync.replicas=2. m1–m3 failed with NOT_LEADER_OR_FOLLOWER. \
         No retries were left for m1–m3 (retries=0).",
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
        "The controller waited for broker 2, because no other replica could be elected.",
    );
}

#[test]
fn the_back_off_setting_does_not_decide_when_a_send_expires() {
    assert_cause(
        "set version=2.1 enable.idempotence=true retries=2147483647 / at 1s produce timeout=0ms",
        "The producer backed off before its next retry. m1 failed with TimeoutException after \
         120 s (delivery.timeout.ms).",
    );
}
