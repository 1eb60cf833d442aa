//! The cause during live play, and the caption.

use expect_test::expect_file;
use highwater_i18n::answer::format_part;
use highwater_i18n::entry::describe_forecast;
use highwater_i18n::{Text, every_language};
use highwater_summary::Part;
use highwater_summary::forecast::{ForecastSearch, OpenWait};

use super::at;
use super::one_account::incident;
use crate::cause::Cause;
use crate::session::Session;
use crate::session::present::Present;

const PAUSED: &str = "at 4.3s pause-fetch 3";
const TWO_STOPPED: &str = "at 3.1s stop 2 / at 7.1s stop 3";
const NO_LEADER: &str =
    "at 3.1s stop 2 / at 7.1s stop 3 / at 16s kill 1 / at 27s start 2 no-wait / at 40s start 3";
const EARLY_ACKS: &str = "at 3.5s pause-fetch 2 / at 4.7s pause-fetch 3 / at 8.2s kill 1";

/// Settings, steps and a time in ms.
const MOMENTS: &[(&str, &str, u64)] = &[
    ("", PAUSED, 4_000),
    ("", PAUSED, 4_900),
    ("", TWO_STOPPED, 6_800),
    ("acks=1 min.isr=1", TWO_STOPPED, 7_400),
    (
        "",
        "at 5.2s kill 1 / at 20s start 1 / at 30.2s stop 1",
        30_800,
    ),
    ("", "at 3.1s kill-controller", 6_800),
    ("", PAUSED, 22_800),
    ("acks=1", PAUSED, 22_800),
    ("", "at 2.7s slow-fetch 3 10s", 20_000),
    ("", "at 5.2s kill 1", 9_000),
    ("version=2.8 acks=all", "at 5.2s isolate 1", 9_000),
    ("", "at 5.2s kill 1", 20_000),
    ("", "at 3.2s pause-fetch 2 / at 10.2s kill 1", 24_000),
    ("", TWO_STOPPED, 15_000),
    ("min.isr=3", TWO_STOPPED, 15_000),
    ("acks=1", TWO_STOPPED, 15_000),
    ("", NO_LEADER, 30_000),
    ("", "at 5.2s isolate 1", 22_000),
    ("acks=1", "at 5.2s isolate 1", 22_000),
    ("acks=1", "at 3.5s pause-fetch 2 / at 8.2s kill 1", 80_000),
    ("", "at 5s stop 1", 9_000),
    ("", NO_LEADER, 55_000),
];

/// The list at a time of live play, and its forecast.
fn lines(text: &Text, session: &Session, ms: u64) -> String {
    let run = session.result();
    let cause = Cause::of_result(text, run, Some(at(ms)), Part::Data);
    let wait = OpenWait::in_live_play(&run.entries_until(at(ms)).entries);
    let forecast = wait.and_then(|it| ForecastSearch::new(&run.script, &run.run, it).finish());

    let entries = cause
        .entries
        .iter()
        .map(|it| format!("{}  {}", it.time(), it.words(text)));
    let lines = entries
        .chain(cause.lines.clone())
        .chain(forecast.map(|it| describe_forecast(text, &it)));
    lines.collect::<Vec<_>>().join("\n")
}

#[test]
fn the_list_has_the_present_incident_and_what_ends_it() {
    let describe = |&(settings, steps, ms): &(&str, &str, u64)| {
        let lines = lines(&Text::english(), &incident(settings, steps), ms);
        format!("# At {ms} ms of: {settings} / {steps}\n{lines}\n")
    };
    let all: Vec<String> = MOMENTS.iter().map(describe).collect();
    expect_file!["present_cause.txt"].assert_eq(&all.join("\n"));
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
    for &(settings, steps, ms) in test_sample::of(MOMENTS) {
        let session = incident(settings, steps);
        let english = lines(&Text::english(), &session, ms);
        for text in every_language() {
            let line = lines(&text, &session, ms);
            assert_eq!(facts(&line), facts(&english), "{line}");
        }
    }
}

#[test]
fn the_line_changes_only_with_the_cause() {
    let text = Text::english();
    for (settings, steps) in [("", PAUSED), ("acks=1", TWO_STOPPED)] {
        let session = incident(settings, steps);
        let line =
            |tick: u64| Cause::of_result(&text, session.result(), Some(at(tick * 100)), Part::Data);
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
