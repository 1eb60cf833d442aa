//! The line under the live tiles, and the caption.

use highwater_i18n::answer::format_part;
use highwater_i18n::{Text, every_language};
use highwater_summary::Part;

use super::at;
use super::one_account::incident;
use crate::session::present::Present;

const PAUSED: &str = "at 4.3s pause-fetch 3";
const TWO_STOPPED: &str = "at 3.1s stop 2 / at 7.1s stop 3";
const NO_LEADER: &str =
    "at 3.1s stop 2 / at 7.1s stop 3 / at 16s kill 1 / at 27s start 2 no-wait / at 40s start 3";
const EARLY_ACKS: &str = "at 3.5s pause-fetch 2 / at 4.7s pause-fetch 3 / at 8.2s kill 1";

/// Settings, steps, a time in ms, and the English line then.
const LINES: &[(&str, &str, u64, &str)] = &[
    (
        "",
        PAUSED,
        4_000,
        "With acks=all, the leader acknowledges a write once every in-sync replica has it.",
    ),
    ("", PAUSED, 4_900, ""),
    (
        "",
        TWO_STOPPED,
        6_800,
        "Broker 2 is shut down, and has missed 7 records. Writes go on with 2 replicas in sync.",
    ),
    (
        "acks=1 min.isr=1",
        TWO_STOPPED,
        7_400,
        "Broker 2 is shut down, and has missed 8 records. Broker 3 is shut down. \
         Writes go on with 1 replica in sync.",
    ),
    (
        "",
        "at 5.2s kill 1 / at 20s start 1 / at 30.2s stop 1",
        30_800,
        "Broker 2 leads now, elected from the ISR. \
         Broker 1 is shut down, and has missed 1 record. Writes go on with 2 replicas in sync.",
    ),
    (
        "",
        "at 3.1s kill-controller",
        6_800,
        "The controller is down. Writes go on with 3 replicas in sync.",
    ),
    (
        "",
        PAUSED,
        22_800,
        "Writes and reads wait for broker 3, which has stalled and no longer tells the leader what it has: acks=all needs every in-sync replica. \
         The leader removes it from the ISR after replica.lag.time.max.ms.",
    ),
    (
        "acks=1",
        PAUSED,
        22_800,
        "Reads wait for broker 3, which has stalled and no longer tells the leader what it has: every in-sync replica must confirm a record first. \
         The leader removes it from the ISR after replica.lag.time.max.ms.",
    ),
    (
        "",
        "at 2.7s slow-fetch 3 10s",
        20_000,
        "Writes and reads wait for broker 3, which is slow to confirm new records: acks=all needs every in-sync replica.",
    ),
    (
        "",
        "at 5.2s kill 1",
        9_000,
        "Writes and reads wait for a new leader, because broker 1 is down. \
         The controller notices only when the broker's session expires (broker.session.timeout.ms).",
    ),
    (
        "version=2.8 acks=all",
        "at 5.2s isolate 1",
        9_000,
        "Writes and reads wait for a new leader, because broker 1 is cut off. \
         The controller notices only when the broker's session expires (zookeeper.session.timeout.ms).",
    ),
    (
        "",
        "at 5.2s kill 1",
        20_000,
        "Broker 2 leads now, elected from the ISR. \
         Broker 1 crashed at 5.2 s, and writes waited for the controller to notice (broker.session.timeout.ms = 9 s).",
    ),
    (
        "",
        "at 3.2s pause-fetch 2 / at 10.2s kill 1",
        24_000,
        "Broker 2 was elected despite its stall, because it was still in the ISR; a leader need not fetch. \
         Broker 2 stalled at 3.2 s, and writes and reads waited for it, because it was in the ISR. \
         Broker 1 crashed at 10.2 s, and writes waited for the controller to notice (broker.session.timeout.ms = 9 s).",
    ),
    (
        "",
        TWO_STOPPED,
        15_000,
        "Only 1 broker is in sync, and min.insync.replicas=2 rejects writes until there are 2, so \
         nothing new can be read. Broker 2 or 3 must come back.",
    ),
    (
        "min.isr=3",
        TWO_STOPPED,
        15_000,
        "Only 1 broker is in sync, and min.insync.replicas=3 rejects writes until there are 3, so \
         nothing new can be read. Brokers 2 and 3 must come back.",
    ),
    (
        "acks=1",
        TWO_STOPPED,
        15_000,
        "Only 1 broker is in sync, and min.insync.replicas=2 hides new records until there are 2. \
         Broker 2 or 3 must come back.",
    ),
    (
        "",
        NO_LEADER,
        30_000,
        "Nobody leads: the controller waits for broker 3, which was in sync (ELR). Broker 2 is \
         up, but may lack committed records, and unclean election is off.",
    ),
    (
        "",
        "at 5.2s isolate 1",
        22_000,
        "Broker 2 leads now, but both clients still wait for broker 1, which still acts as the leader. \
         The producer waits until its attempt times out (request.timeout.ms). \
         The consumer moves at its next metadata refresh (metadata.max.age.ms).",
    ),
    (
        "acks=1",
        "at 5.2s isolate 1",
        22_000,
        "Broker 1 does not know that it was replaced, and the writes that it still acknowledges alone (acks=1) are lost. \
         Broker 2 leads now, but the consumer still waits for broker 1, which still acts as the leader. \
         The consumer moves at its next metadata refresh (metadata.max.age.ms).",
    ),
    (
        "acks=1",
        "at 3.5s pause-fetch 2 / at 8.2s kill 1",
        80_000,
        "With acks=1, the old leader acknowledged m8–m16 without waiting for its followers, then \
         crashed. Broker 2 had stalled, but was still in the ISR, so it was elected without them. \
         Those records were never committed, because broker 2 had not fetched them.",
    ),
];

#[test]
fn the_line_gives_the_present_cause_and_what_ends_it() {
    let text = Text::english();
    for &(settings, steps, ms, expected) in LINES {
        let session = incident(settings, steps);
        let line = text.sentences(Present::new(&text, session.result(), at(ms)).cause());
        assert_eq!(line, expected, "{settings} / {steps} at {ms} ms");
    }
}

#[test]
fn the_line_explains_the_latest_election_until_another_outage() {
    let text = Text::english();
    let unclean =
        "at 3.1s stop 2 / at 3.2s stop 3 / at 16s kill 1 / at 27s start 2 / at 30s start 3";
    let later_outage = "at 3s stop 1 / at 10s pause-fetch 3 / at 15s resume-fetch 3";
    for (settings, steps, ms, beginning) in [
        ("", "at 5s stop 1", 4_000, "With acks=all"),
        (
            "",
            "at 5s stop 1",
            9_000,
            "Broker 2 leads now, after a planned handover",
        ),
        ("", later_outage, 20_000, "Broker 3 stalled"),
        (
            "",
            NO_LEADER,
            55_000,
            "Broker 3 leads now, elected from the ELR",
        ),
        (
            "unclean=true elr=off",
            unclean,
            45_000,
            "Broker 2 leads now, after an unclean election",
        ),
    ] {
        let session = incident(settings, steps);
        let line = text.sentences(Present::new(&text, session.result(), at(ms)).cause());
        assert!(line.starts_with(beginning), "{steps}: {line}");
    }
}

#[test]
fn reads_count_the_time_in_which_nothing_arrives() {
    let text = Text::english();
    for (settings, steps, ms, expected) in [
        (
            "",
            "at 4.3s pause-fetch 3 / at 10s kill 1",
            13_200,
            "nothing new for 8 s",
        ),
        ("", "at 10s kill 1", 13_200, "nothing new for 3 s"),
        ("version=3.6 retries=0", TWO_STOPPED, 7_600, "running"),
        (
            "version=3.6 retries=0",
            TWO_STOPPED,
            20_000,
            "nothing new for 12 s",
        ),
    ] {
        let session = incident(settings, steps);
        let tile = Present::new(&text, session.result(), at(ms)).tile(Part::Reads);
        assert_eq!(tile.value_with_note(&text), expected, "{steps} at {ms} ms");
    }
}

#[test]
fn after_an_incident_the_live_tiles_have_the_words_of_the_final_ones() {
    for steps in [
        "at 5.2s kill 1",
        "at 4.3s pause-fetch 3 / at 9s resume-fetch 3",
    ] {
        let session = incident("", steps);
        for text in every_language() {
            for part in [Part::Writes, Part::Reads] {
                let live = Present::new(&text, session.result(), at(40_000)).tile(part);
                let last = format_part(&text, session.result().answer(), part);
                assert!(live.note.ends_with(&last.value), "{live:?}, {last:?}");
            }
        }
    }
}

#[test]
fn every_language_names_the_same_brokers_and_settings() {
    let facts = |line: &str| {
        let words = line.split(|c: char| !c.is_ascii_alphanumeric() && c != '.');
        let words = words.map(|word| word.trim_end_matches('.').to_owned());
        let is_fact = |word: &String| word.contains('.') || word.parse::<u32>().is_ok();
        words
            .filter(is_fact)
            .collect::<std::collections::BTreeSet<_>>()
    };
    for &(settings, steps, ms, english) in test_sample::of(LINES) {
        let session = incident(settings, steps);
        for text in every_language() {
            let line = text.sentences(Present::new(&text, session.result(), at(ms)).cause());
            assert_eq!(facts(&line), facts(english), "{line}");
        }
    }
}

#[test]
fn the_line_changes_only_with_the_cause() {
    let text = Text::english();
    for (settings, steps) in [("", PAUSED), ("acks=1", "at 5.2s isolate 1")] {
        let session = incident(settings, steps);
        let line = |tick: u64| {
            text.sentences(Present::new(&text, session.result(), at(tick * 100)).cause())
        };
        assert!((160..400).all(|tick| line(tick) == line(160)), "{steps}");
    }
}

#[test]
fn a_fault_is_suggested_only_before_the_first() {
    let text = Text::english();
    let session = incident("", "at 3s stop 3 / at 5s start 3");
    let is_suggested = |ms| Present::new(&text, session.result(), at(ms)).is_before_any_fault();
    assert_eq!(
        [2_000, 4_000, 20_000].map(is_suggested),
        [true, false, false]
    );
}

#[test]
fn the_caption_gives_the_latest_step_its_own_time_and_names_a_loss() {
    let text = Text::english();
    let session = incident("acks=1", EARLY_ACKS);
    let caption = |ms| {
        Present::new(&text, session.result(), at(ms))
            .caption()
            .unwrap()
    };
    assert_eq!(caption(4_000), "At 3.5 s: Broker 2 stalls.");
    assert_eq!(caption(6_000), "At 4.7 s: Broker 3 stalls.");
    assert!(caption(19_700).ends_with("Broker 2 leads. m8–m16 are lost."));

    let snapshot = session.result().cluster_snapshot(at(18_100), false);
    assert_eq!(snapshot.sends[0].records.first, Some(8));
}
