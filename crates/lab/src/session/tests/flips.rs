//! The reply to a flip, and the short answer around it.

use expect_test::expect;
use highwater_i18n::entry::describe_forecast;
use highwater_i18n::{Text, every_language};
use highwater_summary::answer::Data;
use highwater_summary::forecast::ForecastSearch;

use super::guidance::flips;
use super::*;
use crate::figure::AnswerLength;
use crate::short_answer::ShortAnswer;
use crate::toggle::Toggle;

/// Acks are early, broker 2 stalls, and the leader crashes.
const INCIDENT: &str =
    "set client=java acks=1\ntraffic every 500ms for 60s\nat 3.2s pause-fetch 2\nat 7.2s kill 1";

/// Opens a built-in scenario or a script of `tests/flips`.
fn load(name: &str) -> Session {
    let path = format!("{}/tests/flips/{name}.hw", env!("CARGO_MANIFEST_DIR"));
    match library::find(name) {
        Some(entry) => Session::new(entry.id),
        None => open(&std::fs::read_to_string(path).unwrap()),
    }
}

fn reply(session: &Session) -> String {
    session.flip_reply(&Text::english()).join(" ")
}

fn live_at(script: &str, ms: u64) -> Session {
    let mut session = open(script);
    session.cue_live_play();
    session.apply(Command::Seek(at(ms)));
    assert!(session.is_live());
    session
}

fn short_answer(session: &Session) -> String {
    let text = Text::english();
    let short = ShortAnswer::for_lab(&text, session);
    let results = short.results.into_iter().map(|(words, _)| words);
    let entries = short.reason.entries.iter().map(|it| it.words(&text));
    let cause = entries.chain(short.reason.lines.clone());
    // As on a phone, a reply replaces all but a key entry that it needs.
    let key = short.reason.lead.clone();
    let reason: Vec<String> = match short.reason.reply.clone() {
        reply if reply.is_empty() => cause.collect(),
        reply => key.into_iter().chain(reply).collect(),
    };
    let lines = results.chain([short.clients, reason.join(" ")]);
    let lines: Vec<String> = lines.filter(|line| !line.is_empty()).collect();
    lines.join(" | ") + "\n"
}

#[test]
fn each_mechanism_is_told_in_both_directions() {
    let mut replies = String::new();
    for (script, name, values) in [
        ("leader-isolated", "acks", ["1", "all"]),
        ("acknowledged-by-one", "acks", ["1", "all"]),
        ("leader-freezes", "acks", ["all", "0"]),
        ("lost-ack", "acks", ["all", "0"]),
        ("follower-stops-at-min-isr-3", "acks", ["all", "1"]),
        ("follower-restarts", "acks", ["all", "1"]),
        ("four-toggles-traffic", "min.isr", ["2", "3"]),
        ("four-toggles-traffic", "min.isr", ["2", "1"]),
        ("follower-stops-with-acks-1", "min.isr", ["2", "3"]),
        ("elr-member-lacks-records", "min.isr", ["1", "3"]),
        ("four-toggles-traffic", "unclean", ["true", "false"]),
        ("state-e", "unclean", ["false", "true"]),
        ("four-toggles-traffic", "elr", ["off", "on"]),
        ("crashed-replicas-return", "elr", ["off", "on"]),
        ("four-toggles", "elr", ["off", "on"]),
    ] {
        let mut session = load(script);
        session.apply(set(name, values[0]));
        replies += &format!("{script}\n");
        for value in [values[1], values[0]] {
            session.apply(set(name, value));
            replies += &format!("  {}\n", reply(&session));
        }
    }
    expect![[r#"
        leader-isolated
          With acks=all, the unreplicated records had no ack yet, so the producer retried them. Nothing is lost, but writes stop for up to 30 s.
          With acks=1, the leader acked records before its followers had them. Writes do not stop, but 142 records are lost.
        acknowledged-by-one
          With acks=all, the unreplicated records had no ack yet, so the producer reported an error. Nothing is lost, but 1 send fails.
          With acks=1, the leader acked records before its followers had them. No send fails, but 1 record is lost.
        leader-freezes
          With acks=0, the producer never learned that sends did not get through. 172 records are lost.
          With acks=all, the producer noticed that sends did not get through. Nothing is lost.
        lost-ack
          With acks=0, the producer expects no ack, so it never retries. No record is duplicated, but the producer gets no acks.
          With acks=all, the producer retries a send that gets no ack. The producer gets acks, but 1 record is duplicated.
        follower-stops-at-min-isr-3
          With acks=1, the leader takes writes even while the ISR is below its minimum. Writes do not stop, but an acked record had only 1 copy.
          With acks=all, the leader refuses writes while the ISR is below its minimum. Every acked record had at least 3 copies, but writes stay stopped.
        follower-restarts
          With acks=1, writes did not wait for broker 2. Writes do not stop, but an acked record had only 1 copy.
          With acks=all, acks waited for broker 2, which was still in the ISR. Every acked record had at least 2 copies, but writes stop for 10 s.
        four-toggles-traffic
          With min.insync.replicas=3, only 2 brokers were left in sync, too few for an ack. Nothing is lost, but writes stop for 28.5 s instead of 15.5 s.
          With min.insync.replicas=2, just 2 in-sync brokers were enough for an ack. Writes stop for 15.5 s instead of 28.5 s, but 10 records are lost.
        four-toggles-traffic
          With min.insync.replicas=1, just 1 in-sync broker was enough for an ack. Writes stop for 9.6 s instead of 15.5 s, but 20 records are lost instead of 10.
          With min.insync.replicas=2, only 1 broker was left in sync, too few for an ack. 10 records are lost instead of 20, but writes stop for 15.5 s instead of 9.6 s.
        follower-stops-with-acks-1
          With min.insync.replicas=3, only 2 brokers were left in sync, too few to commit records, even with acks=1. Nothing new becomes readable.
          With min.insync.replicas=2, just 2 in-sync brokers were enough to commit records. New records become readable.
        elr-member-lacks-records
          With min.insync.replicas=3, broker 3 stayed eligible after it left the ISR, and was elected. 25 records are lost.
          With min.insync.replicas=1, broker 3 could not be elected safely once it had left the ISR. Nothing is lost.
        four-toggles-traffic
          With unclean election off, the controller waited rather than elect out-of-sync broker 2. Nothing is lost, but writes stop for 23.1 s instead of 15.5 s.
          With unclean election on, the controller elected out-of-sync broker 2. Writes stop for 15.5 s instead of 23.1 s, but 10 records are lost.
        state-e
          With unclean election on, the controller elected out-of-sync broker 3. The partition has a leader again, but 2 records are lost.
          With unclean election off, the controller waited rather than elect out-of-sync broker 3. Nothing is lost so far, but the partition is left without a leader.
        four-toggles-traffic
          With ELR on, broker 3 stayed eligible after it left the ISR, and was elected. Nothing is lost.
          With ELR off, broker 3 could not be elected safely once it had left the ISR. 10 records are lost.
        crashed-replicas-return
          With ELR on, the controller passed over broker 2, because it had crashed. Writes stay stopped.
          With ELR off, broker 2 was elected although it had crashed. Writes resume.
        four-toggles
          With ELR on, broker 3 stayed eligible after it left the ISR, and was elected. Nothing is lost.
          With ELR off, broker 3 could not be elected safely once it had left the ISR. 1 record is lost.
    "#]].assert_eq(&replies);
}

#[test]
fn giving_up_idempotence_is_the_mechanism_of_a_duplicate() {
    let mut session = open("set client=java\nat 10ms produce lose=response");
    session.apply(set("acks", "1"));
    expect!["With acks=1, the producer gives up idempotence. 1 record is duplicated."]
        .assert_eq(&reply(&session));
}

#[test]
fn a_rejection_of_the_settings_comes_first() {
    let mut session = open("set enable.idempotence=true retries=3\nat 0 produce");
    session.apply(set("acks", "1"));
    assert!(reply(&session).starts_with("Kafka would reject these settings. With acks=1"));
}

#[test]
fn nine_in_ten_flips_of_the_library_get_a_mechanism() {
    let languages = every_language();
    let (mut changed, mut explained) = (0, 0);
    for entry in library::entries() {
        let session = Session::new(entry.id);
        for flipped in Toggle::ALL.into_iter().flat_map(|it| flips(&session, it)) {
            let Some(flip) = flipped.flip() else {
                continue;
            };
            changed += 1;
            explained += usize::from(flip.mechanism.is_some());

            assert_eq!(flipped.no_effect(), None, "{}", entry.id);
            assert!(reply(&flipped).split(' ').count() <= 40, "{}", entry.id);
            for text in &languages {
                assert!(!flipped.flip_reply(text).concat().contains(['{', '}']));
            }
        }
    }
    assert!(explained * 10 >= changed * 9, "{explained} of {changed}");
}

#[test]
fn a_comparison_of_one_toggle_gets_the_reply_about_run_b() {
    let mut flipped = Session::new("four-toggles");
    flipped.apply(set("elr", "on"));
    let compared = |query: &str| Session::from_link(&format!("?scenario=four-toggles&{query}&v=1"));

    assert_eq!(reply(&compared("b.elr=on")), reply(&flipped));
    assert_eq!(reply(&compared("b.elr=on&b.acks=1")), "");
    assert_eq!(reply(&compared("b.retries=3")), "");

    let figure =
        ShortAnswer::for_figure(&Text::english(), &compared("b.elr=on"), AnswerLength::Short);
    assert_eq!((figure.results.len(), figure.reason.lines.len()), (2, 0));
}

#[test]
fn a_live_reply_grows_with_what_has_happened() {
    let mut session = live_at(INCIDENT, 0);
    session.apply(set("acks", "all"));

    let mut replies = String::new();
    for ms in [0, 2_000, 6_000, 12_000, 22_000] {
        session.apply(Command::Seek(at(ms)));
        replies += &format!("{ms}: {}", short_answer(&session));
    }
    expect![[r#"
        0: No loss up to now | Writes and reads: running | With acks=all, the leader acknowledges a write once every in-sync replica has it.
        2000: No loss up to now | Writes and reads: running | With acks=all, the leader acks a record only once every in-sync replica has it. Every acked record had at least 3 copies.
        6000: Writes: stopped for 2 s | Reads: nothing new for 2 s | With acks=all, acks waited for broker 2, which was still in the ISR. Every acked record had at least 3 copies, but writes have been stopped for 2 s.
        12000: Writes: stopped for 8 s | Reads: nothing new for 8 s | With acks=all, acks waited for broker 2, which was still in the ISR. Every acked record had at least 3 copies, but writes have been stopped for 8 s instead of 4 s.
        22000: No loss up to now | Writes and reads: running | With acks=all, the unreplicated records had no ack yet, so the producer retried them. Nothing is lost, but writes stop for 12.6 s instead of 8.6 s.
    "#]].assert_eq(&replies);

    let reopened = Session::from_link(&session.link(None));
    assert_eq!(reply(&reopened), reply(&session));

    session.apply(Command::Act(Action::Kill(BrokerId(3))));
    assert_eq!(reply(&session), "");
}

#[test]
fn the_result_is_the_worst_tile_or_the_one_that_a_flip_changed() {
    let mut answers = String::new();
    for (script, flip) in [
        ("four-toggles", None),
        ("four-toggles", Some(("elr", "on"))),
        ("four-toggles", Some(("unclean", "false"))),
        ("stalled-follower", None),
        ("lost-ack", None),
    ] {
        let mut session = load(script);
        if let Some((name, value)) = flip {
            session.apply(set(name, value));
        }
        answers += &short_answer(&session);
    }
    for ms in [2_000, 12_000, 22_000] {
        answers += &short_answer(&live_at(INCIDENT, ms));
    }
    for query in ["scenario=four-toggles&b.elr=on", "script=produce~kil_1"] {
        answers += &short_answer(&Session::from_link(&format!("?{query}&v=1")));
    }
    expect![[r#"
        m2 lost after its ack | Writes and reads: stopped for 10.1 s | Broker 2 shuts down. With 2 in sync, which meets min.insync.replicas, leader 1 acks m2, which broker 2 never gets. Broker 3 shuts down. Leader 1 crashes. Broker 2 restarts, but must wait for its old session to expire. Broker 3 restarts, but must wait for its old session to expire. The controller declares broker 1 dead (broker.session.timeout.ms = 9 s), and elects broker 2, which is out of sync (unclean election). Broker 2 lacks m2, so that record is lost. Broker 3 has m2, but it no longer counts as in sync, and ELR is off.
        Nothing lost | Writes and reads: stopped for 10.1 s | With ELR on, broker 3 stayed eligible after it left the ISR, and was elected. Nothing is lost.
        Writes: still stopped | Reads: still stopped | With unclean election off, the controller waited rather than elect out-of-sync broker 2. Nothing is lost so far, but writes stay stopped.
        Writes: stopped for 10.9 s | Reads: up to 10.7 s late | Broker 3 stalls. With acks=all, writes wait for broker 3, which still counts as in sync. The leader stops counting broker 3 as in sync (replica.lag.time.max.ms = 10 s, checked every 5 s). Writes resume.
        m1 duplicated | Writes and reads: never stopped | The producer resent a write that was already in the log, and without enable.idempotence the leader cannot recognize a retry.
        No loss up to now | Writes and reads: running | With acks=1, the leader acknowledges a write without waiting for any follower.
        Writes: stopped for 4 s | Reads: nothing new for 8 s | Broker 2 stalls. Reads wait for broker 2, which still counts as in sync. Leader 1 crashes. Nobody leads until the controller notices.
        7 records lost | Writes and reads: running | Broker 2 stalls. With acks=1, leader 1 acks 7 records, which broker 2 never gets. Reads wait for broker 2, which still counts as in sync. Leader 1 crashes. Nobody leads until the controller notices. The controller declares broker 1 dead (broker.session.timeout.ms = 9 s), and elects broker 2. Broker 2 still counts as in sync, but lacks 7 acked records, so those records are lost. Broker 3 has all of them, but the controller compares no logs. Writes and reads resume.
        m2 lost after its ack | Nothing lost | With ELR on, broker 3 stayed eligible after it left the ISR, and was elected. Nothing is lost.
        Data: unknown (the script has errors)
    "#]].assert_eq(&answers);
}

#[test]
fn a_list_of_faults_never_stands_alone() {
    let session = open("at 0 produce\nat 1s kill 2,3\nat 15s produce");
    let figure = ShortAnswer::for_figure(&Text::english(), &session, AnswerLength::Short);
    let reason = figure.reason.lines.join(" ");
    assert!(reason.contains("Writes need 2 in sync"), "{reason}");
    expect![[r#"
        Writes: still stopped | Reads: nothing new becomes readable | Brokers 2 and 3 crash. With acks=all, writes wait for brokers 2 and 3, which still count as in sync. The controller declares brokers 2 and 3 dead (broker.session.timeout.ms = 9 s). Writes need 2 in sync (min.insync.replicas), and only 1 is.
    "#]].assert_eq(&short_answer(&session));
}

#[test]
fn the_reason_is_about_an_endless_outage_rather_than_a_duplicate() {
    let session = open("set retries=3\nat 0 produce lose=response\nat 40s kill 1,2,3");
    expect![[r#"
        Writes: still stopped | Reads: still stopped | Brokers 1, 2 and 3 crash. Nobody leads until the controller notices. The controller declares brokers 1, 2 and 3 dead (broker.session.timeout.ms = 9 s). Nobody leads: the controller waits for each of brokers 2 and 3, because the whole ELR crashed. The producer resent a write that was already in the log, and without enable.idempotence the leader cannot recognize a retry.
    "#]].assert_eq(&short_answer(&session));
}

#[test]
fn a_flip_that_only_postpones_the_loss_has_no_reply() {
    let script = "set client=java acks=1 elr=off\nat 0 traffic every 500ms for 60s\n\
        at 2s pause-fetch 2\nat 4s stop 3\nat 8s kill 1\nat 12s isolate 2";

    let mut whole = open(script);
    whole.apply(set("elr", "on"));
    assert_eq!(whole.result().answer().data, Data::NothingLostYet);
    assert_eq!(reply(&whole), "");
    assert_eq!(whole.no_effect(), None);
    whole.apply(set("elr", "off"));
    assert_eq!(reply(&whole), "");

    let repaired = format!("{script}\nat 40s start 1 no-wait\nat 50s heal 2");
    for script in [script, &repaired] {
        let mut live = live_at(script, 30_000);
        live.apply(set("elr", "on"));
        assert_eq!(reply(&live), "");
    }
}

#[test]
fn one_more_outage_is_an_effect() {
    let mut twice = open(
        "set client=java acks=1 min.insync.replicas=1\nat 0 traffic every 500ms for 60s\n\
         at 3s kill 2\nat 14s stop 3\nat 20s kill 1\nat 40s start 1",
    );
    twice.apply(set("acks", "all"));
    expect!["With acks=all, acks waited for broker 2, which was still in the ISR. Writes stop 2 times instead of 1."].assert_eq(&reply(&twice));
}

#[test]
fn a_lasting_outage_that_begins_earlier_is_not_the_same_result() {
    let mut session = open("at 3s stop 3\nat 20s stop 2");
    session.apply(set("min.insync.replicas", "3"));
    assert_eq!(session.no_effect(), None);
}

#[test]
fn a_result_that_the_flip_left_alone_keeps_its_own_cause() {
    let stalls = "set client=java acks=1\ntraffic every 500ms for 60s\n\
        at 3s pause-fetch 2,3\nat 10s kill 1\nat 14s resume-fetch 2";
    let mut without_acks = Session::new("four-toggles-traffic");
    without_acks.apply(set("acks", "0"));

    let mut answers = String::new();
    for (mut session, name, value) in [
        (open(stalls), "min.isr", "1"),
        (live_at(stalls, 45_000), "min.isr", "1"),
        (open(stalls), "elr", "off"),
        (without_acks, "acks", "1"),
    ] {
        session.apply(set(name, value));
        answers += &short_answer(&session);
    }
    expect![[r#"
        Still 13 records lost | Writes: stopped for 8.1 s · Reads: nothing new for 57 s | The controller declares broker 1 dead, and elects broker 2. Broker 2 still counts as in sync, but lacks 13 acked records, so those records are lost (acks=1). With min.insync.replicas=1, just 1 in-sync broker was enough to commit records. New records become readable.
        Still 13 records lost | Writes: running · Reads: nothing new for 42 s | Brokers 2 and 3 stall. With acks=1, leader 1 acks 13 records, which broker 2 never gets. Reads wait for brokers 2 and 3, which still count as in sync. Leader 1 crashes. Nobody leads until the controller notices. Broker 2 fetches again. The controller declares broker 1 dead (broker.session.timeout.ms = 9 s), and elects broker 2. Broker 2 still counts as in sync, but lacks 13 acked records, so those records are lost. Writes resume. Reads wait for broker 3, which still counts as in sync.
        Still 13 records lost | Writes: stopped for 8.1 s · Reads: nothing new becomes readable | Brokers 2 and 3 stall. With acks=1, leader 1 acks 13 records, which broker 2 never gets. Leader 1 crashes. Broker 2 fetches again. The controller declares broker 1 dead (broker.session.timeout.ms = 9 s), and elects broker 2. Broker 2 still counts as in sync, but lacks 13 acked records, so those records are lost. Reads are still held up at the end. New records stay hidden until 2 are in sync (min.insync.replicas).
        Still 20 records lost | Writes: stopped for 9.5 s · Reads: nothing new for 14.5 s | The controller declares broker 1 dead, and elects broker 2, which is out of sync (unclean election). Broker 2 lacks 20 acked records, so those records are lost (acks=1). With acks=1, the producer waits for the leader's ack. The producer gets acks.
    "#]].assert_eq(&answers);
}

#[test]
fn a_lasting_outage_is_not_blamed_on_the_lesser_of_two_faults() {
    let session = open(
        "set client=java acks=0 elr=off\nat 0 traffic every 500ms for 60s\nat 10s stop 2\nat 12s kill 1",
    );
    expect![[r#"
        Reads: nothing new becomes readable | Writes: stopped for 7.1 s | Broker 2 shuts down. Leader 1 crashes. Nobody leads until the controller notices. The controller declares broker 1 dead (broker.session.timeout.ms = 9 s), and elects broker 3. New records stay hidden until 2 are in sync (min.insync.replicas).
    "#]]
    .assert_eq(&short_answer(&session));
}

#[test]
fn a_repair_includes_a_member_of_the_isr_that_has_failed_unnoticed() {
    let script =
        "set client=java min.isr=3\nat 0 traffic every 500ms for 60s\nat 10s kill 1\nat 20s kill 3";
    let repair = |at| {
        let (text, session) = (Text::english(), live_at(script, at));
        let (run, wait) = (session.result(), session.open_wait().unwrap());
        let forecast = ForecastSearch::new(&run.script, &run.run, wait).finish();
        describe_forecast(&text, &forecast.unwrap())
    };
    assert_eq!(repair(19_500), "To write again, restart broker 1.");
    assert_eq!(
        repair(22_000),
        "To write again, restart broker 1 and then restart broker 3."
    );
}
