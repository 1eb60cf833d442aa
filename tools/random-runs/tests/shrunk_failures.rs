//! Shrunk scripts on which a check of the random runs once failed.

use highwater_core::scenario::parse;
use random_runs::Case;
use random_runs::claims::{
    check_outage_lengths, check_recovery_claims, check_settings_named_as_cause,
};
use random_runs::findings::check_findings;
use random_runs::findings::flips::check_flips;
use random_runs::next_send::check_next_send;
use random_runs::prevention::check_prevention_advice;
use random_runs::repairs::check_named_repairs;
use random_runs::unused_settings::check_unused_settings;
use random_runs::views::charts::{check_bars, check_tracks};
use random_runs::views::live::{check_live_screen, check_present_causes};
use random_runs::views::records::check_record_marks;
use random_runs::views::{check_broker_roles, check_story_completeness, check_story_rows};

#[track_caller]
fn assert_passes(check: fn(&Case) -> Result<u64, String>, script: &str) {
    let case = Case::from(parse(script).expect("a valid script"));
    assert_eq!(check(&case).err(), None);
}

#[test]
fn a_consumer_whose_epoch_is_ahead_is_promised_no_timer() {
    assert_passes(
        check_present_causes,
        "set replicas=2,3,1
         set broker.heartbeat.interval.ms=250
         set broker.session.timeout.ms=1000
         after 0ms blackhole 2
         then restart-consumer 5 epoch=4",
    );
}

#[test]
fn an_epoch_that_is_ahead_is_the_reason_whatever_follows() {
    assert_passes(
        check_present_causes,
        "set replicas=3,4,1,2
         then blackhole 4
         then restart-consumer 0 epoch=2
         after 0ms traffic every 250ms for 250ms
         then epoch-end 0 from=3
         then thaw 2
         after 1ms bounce 3",
    );
}

#[test]
fn the_shutdown_of_a_replica_that_an_election_lacks_is_named() {
    assert_passes(
        check_findings,
        "set kafka.version=2.4
         set acks=0
         after 0ms stop 2
         after 1ms stop 1
         after 28ms freeze 3",
    );
}

#[test]
fn a_shutdown_whose_response_is_held_is_named() {
    assert_passes(
        check_findings,
        "set min.insync.replicas=4
         then hold controller 3
         then stop 3",
    );
}

#[test]
fn a_crashed_member_of_the_elr_is_no_candidate_after_a_failed_start() {
    assert_passes(
        check_named_repairs,
        "set acks=1
         set min.insync.replicas=3
         set client=java
         after 12s blackhole 3
         after 12s kill 3
         after 12s start 3
         after 1s blackhole 1
         after 1s kill 2",
    );
}

#[test]
fn no_repair_is_promised_during_a_reassignment() {
    assert_passes(
        check_present_causes,
        "set kafka.version=0.10
         set replicas=2,1
         start leader=none epoch=4 partition-epoch=7 isr=none elr=1,2 recovering
           broker 2 log=2:3,4:3 hw=5
           broker 1 log=0:3,1:2,2:2,3:3 log-start=24 hw=29 down
         after 1ms wipe 1
         after 1ms start 1
         then reassign 1
         after 971ms produce 2 producer=x seq=0",
    );
}

#[test]
fn a_bounce_keeps_the_registration_in_a_ribbon() {
    assert_passes(
        check_tracks,
        "set kafka.version=3.9
         set replicas=1
         then kill 1
         then hold controller 1
         then fence 1
         after 1ms start 1 no-wait
         then bounce 1",
    );
}

#[test]
fn story_shows_a_loss_that_the_read_replica_never_served() {
    assert_passes(
        check_story_completeness,
        "set replicas=2,3,1
         set min.insync.replicas=1
         set replica.lag.time.max.ms=400
         set consumer.reads.from=1
         set fetch=manual
         then produce id=p1 producer=x
         after 0ms produce acks=all timeout=1.122s lose=response
         at 1ms produce
         then bounce 2 keep=2",
    );
}

#[test]
fn a_step_just_after_an_election_does_not_take_its_loss() {
    assert_passes(
        check_story_rows,
        "set unclean.leader.election.enable=true min.insync.replicas=1 elr=off
         then stop 2,3
         then produce
         then kill 1
         then await-fenced 1
         then start 2,3",
    );
}

#[test]
fn writes_do_not_resume_while_other_followers_are_stalled() {
    // With the longer timeout, the first record's ack ends the outage.
    for timeout in ["30s", "60s"] {
        assert_passes(
            check_story_completeness,
            &format!(
                "set rf=4 request.timeout.ms={timeout}
                 at 0s pause-fetch 4
                 at 1s produce
                 at 36s pause-fetch 3
                 at 41s pause-fetch 2
                 at 47s check"
            ),
        );
    }
}

#[test]
fn a_run_can_end_between_two_events_of_a_millisecond() {
    assert_passes(
        check_broker_roles,
        "set unclean.leader.election.enable=true broker.session.timeout.ms=500
         set metadata.latency=30ms settle=1ms
         start leader=1 epoch=4 partition-epoch=7 isr=1,2 elr=3 last-known-elr=2
           broker 3
           broker 1
           broker 2 down
         then kill 1
         then cut-controller 3
         after 7.664s start 2 no-wait
         after 0ms start 1
         then slow-fetch 3 329ms",
    );
}

#[test]
fn a_record_that_is_deleted_as_the_hw_passes_it_is_committed() {
    assert_passes(
        check_record_marks,
        "set min.insync.replicas=4 settle=1ms
         start leader=3 epoch=2 partition-epoch=5 isr=3 elr=1,2
           broker 3 log=0:1
           broker 2 log=0:2,1:3 log-start=38 hw=42
         then stop 3
         then start 3
         after 0ms pause-fetch 1
         then stop 1
         then start 1",
    );
}

#[test]
fn writes_go_on_just_before_a_rebalance() {
    assert_passes(
        check_present_causes,
        "set replicas=3,4,5,1,2
         set broker.heartbeat.interval.ms=125
         set broker.session.timeout.ms=500
         set auto.leader.rebalance.enable=true
         set leader.imbalance.check.interval.seconds=6
         after 0ms traffic every 500ms for 6.595s
         after 1ms reassign 4,1,2,3,5
         then isolate 1",
    );
}

#[test]
fn a_timeout_that_is_too_short_hides_no_record() {
    assert_passes(
        check_prevention_advice,
        "set kafka.version=3.6
         set replicas=3,1,2
         set request.timeout.ms=0
         set producer.metadata=fresh
         after 1ms wipe 2
         after 2.992s produce 4
         then pause-fetch 1",
    );
}

#[test]
fn an_endless_pause_is_not_blamed_on_a_shortage_that_ended() {
    assert_passes(
        check_findings,
        "set kafka.version=0.11 replicas=4,1,2,3 enable.idempotence=true retries=10
         set request.timeout.ms=0 replica.fetch.wait.max.ms=5000
         after 19ms produce 10 to=4 seq=7
         after 2.527s produce id=p2
         after 11.006s propose-isr 4",
    );
}

#[test]
fn a_skipped_record_pauses_no_reads() {
    assert_passes(
        check_findings,
        "set replicas=1,2,3,4,5
         set brokers=1,2,3,4,5,6
         set min.insync.replicas=1
         set replica.lag.time.max.ms=2000
         set consumer.reads.from=5
         set fetch=manual
         then produce to=1 timeout=2ms id=p1 seq=6
         after 1ms restart-consumer 1
         then produce acks=all to=1 id=p2",
    );
}

#[test]
fn a_record_that_only_the_leader_served_pauses_no_reads() {
    assert_passes(
        check_findings,
        "set replicas=1,2,3,4,5
         set brokers=1,2,3,4,5,6
         set min.insync.replicas=1
         set replica.lag.time.max.ms=2000
         set consumer.reads.from=5
         set fetch=manual
         then produce to=1 timeout=2ms id=p1 seq=6
         after 1ms restart-consumer 1
         then produce acks=all to=1 id=p2 retry-of=p1",
    );
}

#[test]
fn a_record_under_way_after_its_send_failed_pauses_reads() {
    assert_passes(
        check_findings,
        "set link.latency=40ms
         set fetch.min.bytes=500
         after 0ms traffic every 1ms for 2ms
         at 6.488s produce 10 lose=response
         after 203ms produce",
    );
}

#[test]
fn a_record_waits_in_the_leaders_log_after_its_send_failed() {
    assert_passes(
        check_live_screen,
        "set replicas=2,3,1
         set delivery.timeout.ms=0
         set replica.lag.time.max.ms=400
         set fetch=manual
         after 0ms traffic every 20ms for 20ms
         then heal-all
         after 13ms stop 2",
    );
}

#[test]
fn a_refused_broker_exits_even_after_a_bounce() {
    assert_passes(
        check_findings,
        "set kafka.version=2.7
         set metadata.latency=400ms
         set settle=1ms
         then power-loss 1 keep=0
         then config min.insync.replicas=3
         after 0ms start 1 no-wait
         after 30ms slow-fetch 1 0ms
         then bounce 1",
    );
}

#[test]
fn the_delivery_timeout_limits_a_send_with_its_own_timeout() {
    assert_passes(
        check_unused_settings,
        "set request.timeout.ms=200
         set delivery.timeout.ms=0
         at 1ms produce timeout=395ms
         after 3ms produce 4 lose=request",
    );
}

#[test]
fn the_blocked_shutdown_of_the_last_replica_is_named() {
    assert_passes(
        check_findings,
        "set kafka.version=3.2
         set replicas=1
         then hold controller 1
         after 0ms stop 1",
    );
}

#[test]
fn a_restart_just_before_an_unrelated_outage_is_not_named() {
    assert_passes(
        check_findings,
        "set replicas=4,5,1,2,3
         then stop 5
         after 13ms start 5
         after 19ms wipe 3",
    );
    assert_passes(
        check_findings,
        "set kafka.version=0.10
         set replicas=3,1,2
         set auto.leader.rebalance.enable=true
         set leader.imbalance.check.interval.seconds=7
         after 0ms produce
         then blackhole 2
         then heal 2
         after 10.572s produce
         after 682ms stop 3
         after 7ms start 3
         after 44ms power-loss 2 keep=0",
    );
    assert_passes(
        check_findings,
        "set request.timeout.ms=0
         set settle=1ms
         then stop 2
         after 0ms traffic every 20ms for 47ms
         then start 2",
    );
}

#[test]
fn a_fault_that_only_refreshes_the_producers_metadata_need_not_be_named() {
    assert_passes(
        check_findings,
        "set replica.lag.time.max.ms=2000
         after 3.416s reassign 2,3
         after 1.106s pause-fetch 3
         after 1.254s elect unclean
         then power-loss 1 keep=0
         at 5.998s produce 6 acks=1
         after 3.859s produce timeout=111ms",
    );
}

#[test]
fn a_brief_wait_after_a_late_ack_can_continue_an_outage() {
    assert_passes(
        check_outage_lengths,
        "set client=java
         after 0ms traffic every 250ms for 7.5s
         after 5.123s blackhole 2
         at 6.518s isolate 1
         at 15.728s heal 1",
    );
    assert_passes(
        check_outage_lengths,
        "set client=java
         after 0ms traffic every 250ms for 3.75s
         after 2.135s kill 2
         after 7.587s blackhole 3
         at 12.172s heal 3",
    );
}

#[test]
fn a_fault_that_was_repaired_before_another_has_not_lasted() {
    assert_passes(
        check_findings,
        "set settle=1ms
         after 9.749s start 3
         after 8.008s produce id=p1 producer=x
         after 9.774s retention 1
         after 5.331s bounce 1
         then fence 1
         then power-loss 1 keep=0
         at 32.874s start 1
         after 5ms produce
         then wipe 1",
    );
}

#[test]
fn a_follower_prolongs_an_outage_whose_only_send_reached_no_log() {
    assert_passes(
        check_flips,
        "set producer.metadata=fresh
         set settle=1ms
         start leader=none epoch=3 partition-epoch=6 isr=2,3 elr=1 open-transaction=2
           broker 1 log=1:1,3:2 hw=2
           broker 3 log=1:1,3:2 hw=2
         then config min.insync.replicas=3
         after 0ms produce 3 id=p2 producer=y
         after 1.508s elect unclean
         then propose-isr 1,2
         after 3ms config min.insync.replicas=1
         then kill 1",
    );
}

#[test]
fn a_send_has_failed_even_if_the_script_resends_it() {
    assert_passes(
        check_flips,
        "set kafka.version=2.6
         set replicas=2,1
         after 0ms wipe 1
         then release-alter-partition 1
         then produce 5 id=p3 seq=2147483644
         after 1.91s start 1
         after 1.689s produce 3 acks=all id=p4 transactional
         after 2.759s produce id=p5 transactional
         then check
         after 48ms produce retry-of=p5 transactional",
    );
    assert_passes(
        check_flips,
        "set kafka.version=3.7
         after 138ms produce 2 transactional
         after 1ms produce id=p2 lose=response
         at 140ms produce retry-of=p2
         after 5ms slow-fetch 1 441ms",
    );
}

#[test]
fn a_late_ack_ends_no_outage_in_a_reply() {
    assert_passes(
        check_flips,
        "after 3.681s kill 3
         after 9ms pause-fetch 2
         after 0ms traffic every 20ms for 20ms
         after 0ms fetch 2
         then produce 4
         after 550ms start 3",
    );
}

#[test]
fn an_outage_of_reads_is_not_dated_from_an_unrelated_fault() {
    assert_passes(
        check_findings,
        "set client=java
         then traffic every 1s for 30s
         after 4.2s stop 3
         after 12s isolate 3
         then cut consumer 1",
    );
}

#[test]
fn a_reassignment_under_zookeeper_leaves_no_initial_elr() {
    assert_passes(
        check_findings,
        "set kafka.version=1.0
         start leader=1 epoch=5 partition-epoch=8 isr=1 elr=2,3 last-known-elr=1
           broker 3 log=1:2,4:2,5:2 log-start=20 hw=26
           broker 2 log=1:1,2:2 hw=3
         after 44.383s reassign 1
         after 9.858s power-loss 1 keep=0",
    );
}

#[test]
fn a_record_behind_a_differing_one_is_not_missed() {
    assert_passes(
        check_present_causes,
        "start leader=3 epoch=4 partition-epoch=7 isr=3 last-known-elr=3 recovering
           broker 1 log=1:3,2:1,4:3 hw=1
           broker 2 log=0:7,1:6,2:7,3:2,4:2 hw=20
           broker 3 log=0:3,1:3,2:2,3:1 hw=9
         after 2.216s stop 1
         then produce 12
         then retention 29",
    );
}

#[test]
fn an_idle_start_of_an_outage_waits_for_a_crashed_follower() {
    assert_passes(
        check_flips,
        "set kafka.version=2.0
         set replicas=2,3,1
         set min.insync.replicas=1
         after 2.201s heal-controller 2
         after 11ms kill 3
         after 1ms start 3
         after 2.543s stop 2
         after 0ms traffic every 1ms for 1ms",
    );
}

#[test]
fn an_outage_waits_for_a_follower_before_any_send_is_held() {
    assert_passes(
        check_flips,
        "set kafka.version=3.1
         set replicas=2,1
         set settle=1ms
         then power-loss 1 keep=0
         after 0ms traffic every 20ms for 20ms
         after 1ms produce 3 acks=0 id=p1 producer=y
         then reassign 1",
    );
}

#[test]
fn an_outage_of_rejected_sends_waits_for_a_stalled_follower() {
    assert_passes(
        check_flips,
        "set replicas=2,3,4,5,1
         set metadata.latency=400ms
         start leader=5 epoch=2 partition-epoch=5 isr=5 elr=3
           broker 2 log=0:3,1:1,2:2 hw=1
           broker 4 log=0:3,1:1,2:2 hw=1
           broker 5 log=0:3,1:1,2:2 hw=1
           broker 1 log=0:3,1:1,2:2 hw=1
         after 0ms traffic every 20ms for 20ms
         after 0ms stop 4
         after 2.553s pause-fetch 2
         at 2.556s start 4
         after 1ms cut-controller 1
         then produce 5 producer=y",
    );
}

#[test]
fn the_ack_of_a_resend_ends_an_outage() {
    assert_passes(
        check_flips,
        "set replicas=1
         set brokers=1,2,3
         after 2.215s blackhole 1
         after 10.834s produce id=p1 producer=y
         then pause-fetch 1
         after 2.662s reassign 1,2
         then kill 1
         then elect unclean
         after 678ms unfence 1
         after 574ms start-controller
         then release 1 producer count=1
         then produce retry-of=p1
         after 1ms resume-fetch 1",
    );
}

#[test]
fn the_first_of_two_faults_below_min_isr_is_named() {
    assert_passes(
        check_findings,
        "set replica.fetch.wait.max.ms=5000
         set broker.heartbeat.interval.ms=500
         set broker.session.timeout.ms=1000
         set settle=1ms
         after 1.252s kill 2
         then fence 2
         after 1ms start 2
         after 16ms wipe 3",
    );
}

#[test]
fn a_request_for_the_same_replicas_leaves_a_cancellation() {
    assert_passes(
        check_findings,
        "set kafka.version=2.5
         set replicas=1
         set brokers=1,2,3
         after 986ms stop 1
         then reassign 1,2
         after 6.334s cancel-reassignment
         after 9ms reassign 1",
    );
}

#[test]
fn a_stall_of_the_leader_dates_no_outage_of_reads() {
    assert_passes(
        check_findings,
        "set acks=1
         then traffic every 1s for 3.75s
         after 1s pause-fetch 1
         then isolate 1",
    );
}

#[test]
fn an_outage_of_reads_is_dated_from_the_latest_fault() {
    assert_passes(
        check_findings,
        "set acks=1
         set client=java
         then traffic every 1s for 15s
         after 12s pause-fetch 1
         after 1s isolate 1",
    );
}

#[test]
fn the_isolation_of_a_crashed_broker_dates_no_outage_of_reads() {
    assert_passes(
        check_findings,
        "set acks=0
         set client=java
         then traffic every 1s for 30s
         then slow 3 1 890ms
         after 4.2s kill 1
         after 12s isolate 1
         after 1s kill 3
         after 0ms kill-controller
         after 12s cut consumer 2",
    );
}

#[test]
fn a_timeout_is_named_if_another_wait_follows_a_lack_of_replicas() {
    assert_passes(
        check_findings,
        "set replicas=2,3,1
         set min.insync.replicas=4
         set replica.lag.time.max.ms=2000
         set replica.fetch.wait.max.ms=5000
         set broker.heartbeat.interval.ms=250
         set broker.session.timeout.ms=1000
         set metadata.latency=30ms
         set settle=2s
         after 0ms traffic every 500ms for 10.598s
         after 19ms produce
         then kill 3
         then await-unfenced 3
         at 2.075s start 3
         after 2.099s fetch 1 rounds=4 lose=response",
    );
}

#[test]
fn writes_do_not_resume_between_two_late_acks() {
    assert_passes(
        check_story_completeness,
        "set replicas=2,3,1
         set replica.fetch.max.bytes=100
         after 1ms pause-fetch 1
         after 19ms produce 6 id=p2
         then produce id=p3 producer=y
         then fetch 1 rounds=4",
    );
}

#[test]
fn writes_do_not_resume_for_a_moment_between_two_faults() {
    assert_passes(
        check_story_completeness,
        "set kafka.version=0.10
         set replicas=2,3,4,5,1
         set replica.fetch.backoff.ms=100
         set broker.session.timeout.ms=3000
         at 7.169s produce
         after 2.309s catch-up 2
         then heal-all
         after 470ms kill 4
         then bounce 2
         after 405ms produce id=p1
         after 314ms start 4
         then power-loss 5 keep=0
         after 1ms reassign 1,2,3,5",
    );
}

#[test]
fn writes_do_not_resume_before_a_short_outage() {
    assert_passes(
        check_story_completeness,
        "set replicas=2,3,1
         set replica.fetch.min.bytes=1000
         set replica.fetch.max.bytes=100
         after 1ms pause-fetch 1
         after 19ms produce 6 id=p2
         then produce id=p3 producer=y
         then fetch 1 rounds=4",
    );
}

#[test]
fn a_timeout_may_end_only_the_first_part_of_a_long_outage() {
    assert_passes(
        check_settings_named_as_cause,
        "set replicas=2,1
         set eligible.leader.replicas=off
         set replica.fetch.wait.max.ms=100
         set broker.heartbeat.interval.ms=200
         then produce id=p1
         then hold-metadata 2
         after 0ms wipe 2
         then blackhole 1
         after 176ms stop 1
         after 2.66s heal 1
         after 0ms stop 1
         then reassign 1
         then start 1",
    );
}

#[test]
fn the_return_of_a_follower_that_exited_is_promised_to_end_nothing() {
    assert_passes(
        check_present_causes,
        "set kafka.version=0.10
         set replica.lag.time.max.ms=400
         start leader=1 epoch=5 partition-epoch=8 isr=1,2,3 recovering
           broker 3 log=3:6 log-start=20 hw=19
           broker 2 log=0:1,1:2,3:7 epochs=0@1 hw=2
         at 2.725s produce 12",
    );
}

#[test]
fn a_flip_counts_no_record_as_lost_that_retention_deleted() {
    assert_passes(
        check_flips,
        "set kafka.version=2.4
         set replicas=1,2
         set min.insync.replicas=1
         then propose-isr 1,2
         after 226ms stop 2
         then bounce 1
         after 1.346s produce 12 timeout=270ms
         after 2.549s retention 4
         at 6.925s produce 9
         after 5ms consume 3 from=1 epoch=1
         after 4.722s heal-controller 1
         after 7.497s start 2
         after 1ms produce 3 acks=1
         then reassign 2
         after 205ms produce",
    );
}

#[test]
fn no_repair_is_named_that_a_follower_which_exited_would_spoil() {
    assert_passes(
        check_named_repairs,
        "set kafka.version=0.10
         set min.insync.replicas=3
         set replica.lag.time.max.ms=400
         start leader=1 epoch=5 partition-epoch=8 isr=1,2,3 recovering
           broker 3 log=3:6 log-start=20 hw=19
           broker 2 down
         at 2.725s produce 12",
    );
}

#[test]
fn the_return_of_a_follower_that_may_exit_is_promised_to_end_nothing() {
    assert_passes(
        check_present_causes,
        "set kafka.version=0.10
         set replica.lag.time.max.ms=400
         start leader=1 epoch=5 partition-epoch=8 isr=1,2,3 recovering
           broker 3 log=3:6 log-start=20 hw=19
           broker 2 log=0:1,1:2,3:7 epochs=0@1 hw=2
         after 0ms pause-fetch 3
         after 941ms power-loss 2 keep=0
         at 960ms start 2",
    );
}

#[test]
fn a_follower_that_catches_up_just_before_the_run_ends_has_no_backlog() {
    assert_passes(
        check_tracks,
        "set kafka.version=3.9
         set client=java
         after 0ms slow-fetch 3 24ms
         after 300ms produce
         after 300ms produce
         after 300ms produce
         after 10ms kill 3
         after 300ms produce
         after 1s start 3 no-wait
         after 300ms produce
         after 300ms produce
         after 300ms produce
         after 300ms produce
         after 300ms produce",
    );
}

#[test]
fn an_aborted_record_does_not_hide_another_that_never_becomes_readable() {
    assert_passes(
        check_tracks,
        "set kafka.version=0.11
         set replicas=2,3,1
         set replica.fetch.backoff.ms=3000
         after 4.85s kill 2
         after 1.104s begin-transaction
         after 0ms produce timeout=14ms transactional
         after 1ms fetch 3 rounds=4
         after 0ms produce 3
         after 123ms cut-controller 3
         after 10.561s produce id=p3 transactional
         then produce id=p4 retry-of=p3 transactional",
    );
}

#[test]
fn a_backlog_ends_when_the_follower_first_catches_up() {
    assert_passes(
        check_tracks,
        "set min.insync.replicas=3
         set client=java
         then traffic every 100ms for 6s
         then slow 3 1 2.134s
         after 12s kill 2
         after 1s cut producer 1
         after 4.2s cut producer 2
         after 4.2s start 2",
    );
}

#[test]
fn a_frame_needs_no_band_for_a_record_that_the_consumer_has_not_received() {
    assert_passes(
        check_live_screen,
        "set acks=1
         set client=java
         then traffic every 100ms for 6s
         after 1s blackhole 2
         then isolate 3
         then heal 2
         after 0ms cut-controller 1
         after 0ms heal-controller 3
         after 12s freeze 1",
    );
}

#[test]
fn no_choice_of_repairs_is_named_that_a_reassignment_would_spoil() {
    assert_passes(
        check_named_repairs,
        "set client=java
         after 3.2s reassign 1,2
         after 9s stop 3
         after 19s reassign 2,3
         after 34s kill 2",
    );
}

#[test]
fn without_a_leader_a_repair_includes_the_links_to_every_replica() {
    assert_passes(
        check_named_repairs,
        "set client=java
         after 12s kill 1
         after 1s isolate 2
         after 0ms kill-controller
         after 12s heal 1",
    );
}

#[test]
fn no_lag_limit_is_named_for_a_stalled_follower_that_has_the_whole_log() {
    assert_passes(
        check_present_causes,
        "then kill 3
         after 479ms pause-fetch 2
         after 9.199s release-alter-partition 1
         after 2.847s start 2
         after 176ms produce transactional",
    );
}

#[test]
fn a_replica_that_is_being_added_is_not_counted_as_in_sync() {
    assert_passes(
        check_findings,
        "set replicas=2,3,1 brokers=1,2,3,4
         then kill 2
         then kill 3
         after 36.546s unfence 3
         then hold-metadata 1
         after 2.886s reassign 3,2,4",
    );
}

#[test]
fn the_acks_of_a_replaced_leader_promise_no_later_ack() {
    assert_passes(
        check_recovery_claims,
        "set acks=1
         set client=java
         after 180s produce
         after 180s produce
         then isolate 1
         after 180s produce
         after 15s blackhole 2
         after 0ms kill-controller
         after 1s produce",
    );
}

#[test]
fn a_send_to_a_named_broker_is_promised_no_timer() {
    assert_passes(
        check_present_causes,
        "set retries=3
         set retry.backoff.max.ms=0
         set settle=1ms
         after 334ms produce 4 to=2
         then blackhole 2",
    );
}

#[test]
fn writes_stop_while_the_hw_waits_for_a_stalled_follower_outside_the_isr() {
    assert_passes(
        check_outage_lengths,
        "set client=java
         after 0ms traffic every 250ms for 30s
         after 3.675s blackhole 2
         after 7.3s pause-fetch 2
         after 14.257s heal 2",
    );
}

#[test]
fn a_session_that_outlasts_the_outage_did_not_decide_it() {
    assert_passes(
        check_findings,
        "set replicas=3,1,2
         set replica.lag.time.max.ms=400
         set replica.fetch.wait.max.ms=5000
         set link.latency=40ms
         after 3.878s kill 1
         after 0ms traffic every 250ms for 250ms
         after 1.644s start 1",
    );
}

#[test]
fn the_loss_of_initial_records_alone_has_a_cause() {
    assert_passes(
        check_present_causes,
        "set replicas=3,4,1,2
         start leader=4 epoch=1 partition-epoch=4 isr=1,2,4
           broker 3 log=0:40 hw=30
           broker 2 log=0:8 hw=1",
    );
}

#[test]
fn reads_have_a_band_while_writes_are_stopped_between_sends() {
    assert_passes(
        check_live_screen,
        "set min.insync.replicas=3
         set broker.heartbeat.interval.ms=250
         set broker.session.timeout.ms=1000
         after 0ms traffic every 2s for 7.823s
         after 2.246s wipe 2",
    );
}

#[test]
fn reads_have_a_band_for_a_wait_that_begins_as_the_run_ends() {
    assert_passes(
        check_tracks,
        "set replicas=2,3,1
         after 457ms kill-controller
         after 0ms traffic every 20ms for 20ms
         then power-loss 1 keep=0
         after 4.448s produce 6 acks=0 id=p1",
    );
}

#[test]
fn healthy_followers_are_not_awaited_without_a_record() {
    assert_passes(
        check_flips,
        "set kafka.version=3.9
         set replicas=4,5,1,2,3
         set request.timeout.ms=0
         set producer.metadata=fresh
         then catch-up 2
         then retention 0
         then power-loss 4 keep=0
         after 2.717s produce 2 id=p1 producer=x
         after 1ms hold-alter-partition 3
         after 2.732s begin-transaction
         after 0ms produce transactional",
    );
}

#[test]
fn a_back_off_may_decide_only_the_pause_of_reads() {
    assert_passes(
        check_settings_named_as_cause,
        "set replicas=3,1,2
         set retries=10
         after 13ms produce 2 to=1 lose=response
         after 0ms traffic every 250ms for 250ms",
    );
}

#[test]
fn a_fence_step_is_not_blamed_on_the_session_timeout() {
    assert_passes(
        check_settings_named_as_cause,
        "set kafka.version=2.1
         set broker.heartbeat.interval.ms=500
         start leader=none epoch=4 partition-epoch=7 isr=1,3 elr=2
           broker 2 log=0:3,1:4,4:4 hw=11
           broker 3 log=0:3,1:4,4:4 hw=11
           broker 1 log=0:3,1:4,4:4 hw=11
         after 0ms traffic every 20ms for 20ms
         then fence 2",
    );
}

#[test]
fn the_ack_of_a_false_duplicate_is_not_a_timely_ack() {
    assert_passes(
        check_next_send,
        "set enable.idempotence=true
         set retries=3
         set request.timeout.ms=0
         set producer.metadata=fresh
         then produce id=p1
         then produce 2 seq=2147483646",
    );
}

#[test]
fn an_open_transaction_outlasts_the_deletion_of_its_first_record() {
    assert_passes(
        check_findings,
        "set replicas=2,1
         set isolation.level=read_committed
         start leader=none epoch=6 partition-epoch=9 isr=none elr=2 open-transaction=409668881
           broker 2 log=0:22093373,3:1073543599,4:917099640,5:124182137 log-start=20 epochs=0@1472739319 hw=1668222137
           broker 1 log=0:22093373,3:1073543599,4:917099640,5:124182137 log-start=20 epochs=0@1472739319 hw=1668222137
         after 1ms elect 2
         after 3ms retention 853658181
         after 13.096s kill 2",
    );
}

#[test]
fn a_record_is_lost_if_retention_deletes_its_stray_copy() {
    assert_passes(
        check_findings,
        "set replicas=2,1
         set acks=0
         set broker.heartbeat.interval.ms=125
         set broker.session.timeout.ms=500
         set link.latency=40ms
         set settle=100ms
         then produce acks=all lose=response
         then begin-transaction
         after 0ms produce id=p1 transactional
         after 0ms traffic every 250ms for 6.404s
         then produce
         then power-loss 1 keep=0
         then cut 2 consumer
         after 0ms start 1
         after 1ms bounce 2 keep=1
         after 39ms produce id=p3 transactional
         after 1.156s retention 5
         after 1.686s fence 2
         at 3.194s produce transactional",
    );
}

#[test]
fn a_lag_counts_from_where_a_former_leaders_line_begins() {
    assert_passes(
        check_tracks,
        "set acks=0
         then traffic every 100ms for 6s
         then slow 3 1 1.62s
         after 4.2s blackhole 1
         after 12s heal 1
         after 1s cut consumer 3",
    );
}

#[test]
fn a_follower_that_has_left_the_isr_hides_no_record() {
    assert_passes(
        check_prevention_advice,
        "set kafka.version=2.2
         set replicas=2,1
         set retries=1
         set settle=2s
         after 2.907s stop 1
         then unfence 2
         after 2.647s produce seq=6 lose=request
         then freeze 1
         after 3.284s propose-isr 1,2
         then pause-fetch 2
         then reassign 2,1
         after 18ms hold-alter-partition 2",
    );
}

#[test]
fn an_acked_resend_does_not_lengthen_the_bar_of_an_unconfirmed_send() {
    assert_passes(
        check_bars,
        "set acks=0
         start leader=none epoch=2 partition-epoch=5 isr=2,3 elr=1 open-transaction=20
           broker 3 log=0:5,1:7 log-start=35 hw=47
           broker 1 log=0:2,1:2 hw=1
         then wipe 3
         then produce id=p2
         then produce acks=1 retry-of=p2 transactional",
    );
}

#[test]
fn a_power_loss_is_not_blamed_for_copies_that_a_reassignment_deleted() {
    assert_passes(
        check_findings,
        "after 1.765s produce 3
         then power-loss 2 keep=0
         then reassign 2",
    );
}

#[test]
fn a_repair_does_not_rely_on_the_order_in_which_sessions_expire() {
    assert_passes(
        check_named_repairs,
        "set min.insync.replicas=1
         set client=java
         after 1s kill 2
         after 0ms kill-controller
         after 1s kill 1
         after 1s start 2
         after 1s kill 3",
    );
}

#[test]
fn an_outage_within_a_longer_wait_has_a_phase() {
    assert_passes(
        check_findings,
        "set replicas=3,4,1,2
         set broker.heartbeat.interval.ms=200
         set broker.session.timeout.ms=1000
         set fetch=manual
         at 202ms produce acks=0 id=p1 producer=x
         after 2.57s fetch 4
         then freeze 3
         then pause-fetch 3
         after 546ms bounce 3",
    );
}

#[test]
fn an_outage_of_brief_periods_has_a_phase() {
    assert_passes(
        check_findings,
        "set replicas=1
         set brokers=1,2,3
         set delivery.timeout.ms=0
         set broker.heartbeat.interval.ms=200
         set broker.session.timeout.ms=3000
         after 7.008s bounce 1
         after 17ms isolate 1
         after 512ms produce 6
         at 7.989s retention 13
         after 2.191s bounce 1",
    );
}

#[test]
fn a_second_reassignment_names_its_own_target() {
    assert_passes(
        check_findings,
        "set replicas=3,1,2
         set brokers=1,2,3,4
         then reassign 2,3,4
         after 1ms reassign 2,1,3,4",
    );
}

#[test]
fn a_new_disk_is_no_reason_after_the_next_restart() {
    assert_passes(
        check_findings,
        "set replicas=1,2
         set broker.session.timeout.ms=500
         after 434ms power-loss 1 keep=0
         then wipe 2
         at 3.182s start 1
         after 2.116s start 2
         after 585ms power-loss 2 keep=0
         then config min.insync.replicas=1
         after 1ms start 2",
    );
}

#[test]
fn a_loss_without_a_leader_appears_with_its_tile() {
    assert_passes(
        check_present_causes,
        "set replicas=2,1
         set brokers=1,2,3
         set acks=0
         after 6.486s power-loss 1 keep=0
         after 0ms traffic every 250ms for 250ms
         after 1.815s wipe 2",
    );
}

#[test]
fn a_repair_does_not_rely_on_who_wins_when_the_controller_returns() {
    assert_passes(
        check_named_repairs,
        "set client=java
         after 1s kill 2
         after 0ms kill-controller
         after 1s kill 1
         after 1s kill 3
         after 1s cut producer 1",
    );
}

#[test]
fn initial_records_that_the_leader_never_had_appear_with_their_tile() {
    assert_passes(
        check_present_causes,
        "set kafka.version=2.7
         set replicas=2,1
         start leader=2 epoch=6 isr=1,2
           broker 2 log=0:9,3:11,4:8,6:4 hw=5
           broker 1 log=0:4,1:12,2:3,3:11,5:1 hw=31
         at 3.543s power-loss 1 keep=0",
    );
}

#[test]
fn a_new_disk_is_no_reason_after_its_broker_has_restarted_again() {
    assert_passes(
        check_findings,
        "set replicas=1
         after 4.67s wipe 1
         after 143ms start 1
         after 0ms kill 1
         then start 1",
    );
}

#[test]
fn a_new_disk_is_still_the_reason_after_an_outage_of_the_controller() {
    assert_passes(
        check_findings,
        "set replicas=1
         set brokers=1,2,3
         then wipe 1
         then start 1
         after 10.81s cut controller controller",
    );
}

#[test]
fn a_failed_send_waits_no_longer_because_a_stale_leader_appends_it_later() {
    assert_passes(
        check_live_screen,
        "then freeze 1
         then produce 7
         after 37.856s catch-up 3
         after 95ms thaw 1
         after 5.995s produce 2",
    );
}

#[test]
fn a_power_loss_after_the_last_copy_is_gone_loses_nothing() {
    assert_passes(
        check_present_causes,
        "set kafka.version=2.0
         set replicas=1,2,3,4,5
         set fetch=manual
         set settle=2s
         after 1ms wipe 1
         after 467ms produce producer=y
         then await-isr 1,2,4
         then wipe 2
         then bounce 5 keep=1
         after 11.49s start 2
         then produce acks=all
         then kill 2",
    );
}

#[test]
fn a_stale_elr_member_that_is_added_again_may_lack_records() {
    let script = "set replicas=2,3,1 brokers=1,2,3,4 min.insync.replicas=3
         after 278ms produce producer=y
         after 1.229s fence 2
         after 10ms reassign 2,1,4
         after 7.804s reassign 3,1,2,4";
    let scenario = parse(script).expect("a valid script");
    assert_eq!(test_harness::trial(&scenario, 10_000).err(), None);
}

#[test]
fn the_first_of_two_power_losses_destroys_the_last_copy() {
    assert_passes(
        check_present_causes,
        "set replicas=2,1
         set acks=1
         set retries=2147483647
         set fetch=manual
         then produce timeout=300ms id=p1 lose=response
         after 193ms power-loss 2 keep=0
         after 1.45s start 2 registration=clean no-wait
         then power-loss 2 keep=0",
    );
}

#[test]
fn a_deleted_record_is_not_endangered_by_a_stale_leader() {
    assert_passes(
        check_findings,
        "set replicas=2,1
         at 15.803s produce
         then isolate 2
         at 31.302s fetch 2
         then retention 11
         after 42.09s kill 1",
    );
}

#[test]
fn a_deleted_record_is_not_endangered_by_an_unclean_election() {
    assert_passes(
        check_findings,
        "set min.insync.replicas=1
         set unclean.leader.election.enable=true
         set broker.heartbeat.interval.ms=125
         set broker.session.timeout.ms=500
         then reassign 1,2
         then produce 5
         then kill 2
         then start 2
         after 311ms kill 1
         then retention 26
         after 2.53s kill 2",
    );
}

#[test]
fn a_list_has_the_elections_up_to_its_last_effect() {
    assert_passes(
        check_findings,
        "set replicas=4,1,2,3
         set settle=1ms
         start leader=4 epoch=2 partition-epoch=5 isr=1,2,3,4
           broker 4 log=2:3 hw=2
           broker 1 log=0:1055726958,2:65778515 hw=1121505472
           broker 2 log=0:176288379 hw=176288379
           broker 3 log=0:109119749 log-start=9 hw=109119757
         after 505ms power-loss 4 keep=15004
         after 1.931s reassign 1,2,4
         then fence 4
         after 14ms blackhole 2
         after 0ms elect 2
         then start 4
         after 550ms heal-all",
    );
}

#[test]
fn a_wait_that_begins_as_the_run_ends_has_a_band() {
    assert_passes(
        check_tracks,
        "set acks=0
         set min.insync.replicas=3
         after 0ms traffic every 20ms for 20ms
         then start-controller
         after 16ms stop 1
         after 574ms produce 3 seq=0",
    );
}

#[test]
fn a_copy_from_an_earlier_attempt_is_not_gone() {
    assert_passes(
        check_findings,
        "set replicas=1,2
         set brokers=1,2,3
         after 14ms produce id=p1
         after 230ms kill 2
         after 2.684s produce acks=all retry-of=p1
         then power-loss 1 keep=0
         after 13ms start 2",
    );
}

#[test]
fn a_transaction_that_times_out_ends_no_wait_for_a_leader() {
    assert_passes(
        check_settings_named_as_cause,
        "set eligible.leader.replicas=off
         set retries=1
         set broker.session.timeout.ms=500
         after 1.255s power-loss 2 keep=0
         after 2.891s begin-transaction
         after 0ms produce 2 transactional",
    );
}

#[test]
fn a_repair_does_not_race_with_a_waiting_shutdown() {
    assert_passes(
        check_named_repairs,
        "set client=java
         after 1s freeze 3
         after 12s kill 2
         after 0ms kill-controller
         after 12s stop 1
         after 1s produce",
    );
}
