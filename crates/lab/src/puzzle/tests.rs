use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::RecordVerdict;
use highwater_core::sim::matrix::combinations;
use highwater_diagram::charts::Frame;
use highwater_i18n::every_language;
use highwater_i18n::impact::duration;
use highwater_summary::ElectionKind;

use super::*;
use crate::session::comparison::toggles_as_overrides;
use crate::session::{Command, Session, views};

/// Reaches every combination of the toggles as a reader does, by one flip after another.
pub(super) fn every_combination() -> Vec<Arc<RunResult>> {
    let puzzle = Puzzle::default();
    let mut run = puzzle.open("");
    let mut runs = Vec::new();
    for toggles in combinations(puzzle.start.script.settings()) {
        for (name, value) in toggles_as_overrides(toggles).pairs() {
            let toggle = Toggle::from_name(name).unwrap();
            if toggle.value(run.script.settings()) != value {
                run = puzzle.flip(&run, toggle, value);
            }
            assert_eq!(toggle.value(run.script.settings()), value);
        }
        runs.push(run.clone());
    }
    assert_eq!(runs.len(), 36);
    runs
}

pub(super) fn values(run: &RunResult) -> String {
    Toggle::ALL
        .map(|toggle| toggle.value(run.script.settings()))
        .join(" ")
}

/// The records that were sent and are not in the final log, which does not rely on the answer.
fn missing(run: &RunResult) -> Vec<&RecordVerdict> {
    let records = run.verdict.records.iter();
    records.filter(|record| !record.in_final_log).collect()
}

pub(super) fn numbers_in(sentence: &str) -> Vec<usize> {
    sentence
        .split(|c: char| !c.is_ascii_digit())
        .filter_map(|digits| digits.parse().ok())
        .collect()
}

pub(super) fn names_a_record(sentence: &str) -> bool {
    let mut pairs = sentence.as_bytes().windows(2);
    pairs.any(|pair| pair[0] == b'm' && pair[1].is_ascii_digit())
}

/// The words for "Yes" and "acknowledged".
fn key_words(locale: Locale) -> (&'static str, &'static str) {
    match locale {
        Locale::En => ("Yes", "acknowledged"),
        Locale::Ko => ("네,", "ack"),
        Locale::Zh => ("会：", "已确认"),
    }
}

fn check_headline(text: &Text, reply: &Reply, run: &RunResult, place: &str) {
    let (yes, acknowledged) = key_words(text.locale());
    let lost = missing(run);
    let were_acked = !lost.is_empty() && lost.iter().all(|it| it.acknowledged.is_some());

    assert_eq!(numbers_in(&reply.headline), [lost.len()], "{place}");
    assert_eq!(reply.headline.contains(acknowledged), were_acked, "{place}");
    assert_eq!(
        reply.headline.starts_with(yes),
        reply.state == PuzzleState::Untouched,
        "{place}"
    );
}

fn check_explanation(text: &Text, reply: &Reply, [start, run]: [&RunResult; 2], place: &str) {
    let [at_stake, lost] =
        [start, run].map(|run| -> Vec<u64> { missing(run).iter().map(|it| it.record).collect() });
    let numbers = numbers_in(&reply.explanation);

    match &reply.state {
        PuzzleState::Untouched => assert_eq!(lost, at_stake, "{place}"),
        PuzzleState::StillLost { .. } => {
            assert!(at_stake.iter().all(|it| lost.contains(it)), "{place}");
            assert!(lost.len() > at_stake.len(), "{place}");
            let expected = [at_stake.len(), lost.len() - at_stake.len()];
            assert_eq!(numbers, expected, "{place}");
        }
        PuzzleState::OthersLost => {
            assert!(lost.first() > at_stake.last(), "{place}");
            assert_eq!(numbers, [at_stake.len()], "{place}");
        }
        PuzzleState::SolvedWithDrawbacks(_) => {
            assert!(lost.is_empty(), "{place}");

            // Every such setting prolongs an outage, and the reply has its length in both runs.
            let [before, after] = [start, run].map(longest_outages);
            let names_outage = before.into_iter().zip(after).any(|(before, after)| {
                let is_named = |time| {
                    let seconds = duration(time).replace(" s", "");
                    reply.explanation.contains(&seconds)
                };
                after > before && is_named(before) && is_named(after)
            });
            assert!(names_outage, "{place}");

            let settings = run.script.settings();
            let is_weakened = settings.acks != Acks::All || settings.min_insync_replicas == 1;
            let risks = [say!(text, CostMayHaveOneCopy), say!(text, CostRisk)];
            let names_risk = risks.iter().any(|risk| reply.explanation.contains(risk));
            assert_eq!(names_risk, is_weakened, "{place}");
        }
        PuzzleState::Solved => {
            assert!(lost.is_empty(), "{place}");
            let records = &run.verdict.records;
            assert!(
                records.iter().all(|it| it.acknowledged.is_some()),
                "{place}"
            );

            let [before, after] = [start, run].map(longest_outages);
            assert!(after[0] <= before[0] && after[1] <= before[1], "{place}");
            let kinds: Vec<_> = run.index().elections().map(|it| it.kind).collect();
            assert_eq!(kinds, [ElectionKind::FromElr], "{place}");
        }
    }

    let is_solved = reply.state == PuzzleState::Solved;
    assert_eq!(reply.explanation.contains("ELR"), is_solved, "{place}");
}

/// The longest outage of writes, and that of reads.
fn longest_outages(run: &RunResult) -> [Millis; 2] {
    let answer = run.answer();
    [answer.writes, answer.reads].map(|it| it.longest_outage.unwrap().duration().unwrap())
}

#[test]
fn every_reply_is_true_in_every_language_and_only_elr_solves_the_puzzle() {
    let puzzle = Puzzle::default();
    let languages = every_language();
    let mut solutions = Vec::new();

    for run in &every_combination() {
        for text in &languages {
            let reply = puzzle.reply(text, run);
            let place = format!("{}: {reply:?}", values(run));

            check_headline(text, &reply, run, &place);
            check_explanation(text, &reply, [&puzzle.start, run], &place);
            assert!(!names_a_record(&reply.explanation), "{place}");
        }
        if puzzle.judge(run) == PuzzleState::Solved {
            solutions.push(values(run));
        }
    }

    assert_eq!(solutions, ["all 2 false on", "all 2 true on"]);
}

#[test]
fn the_opening_words_state_the_facts_of_the_run() {
    let puzzle = Puzzle::default();
    let start = &puzzle.start;
    let english = Text::english();
    let opening = puzzle.reply(&english, start);
    assert_eq!(
        [
            say!(english, FrontSetup),
            opening.headline,
            opening.explanation
        ],
        [
            "Three simulated brokers get two records a second. Then things go wrong.",
            "Yes: 10 acknowledged records are lost.",
            "Broker 2 missed ten records. The leader crashed, and broker 2 was elected anyway.",
        ]
    );
    // The translations write the broker and the count as digits.
    for text in &every_language()[1..] {
        let mut numbers = numbers_in(&puzzle.reply(text, start).explanation);
        numbers.sort();
        numbers.dedup();
        assert_eq!(numbers, [2, 10]);
    }

    // "three brokers gets two records a second"
    assert_eq!(start.run.at(start.end()).cluster().brokers.len(), 3);
    for pair in start.verdict.records.windows(2) {
        assert_eq!(pair[1].sent.at.since(pair[0].sent.at), Millis(500));
    }

    // "An unclean election (off by default) makes it the leader anyway, by replica order."
    let stale = BrokerId(2);
    let elections: Vec<_> = start.index().elections().collect();
    let [election] = elections[..] else {
        panic!("{elections:?}");
    };
    assert_eq!(
        (election.winner, election.kind),
        (stale, ElectionKind::Unclean)
    );
    let defaults = Session::from_link(link::RUNNING_CLUSTER_QUERY);
    assert!(!defaults.scenario().settings.unclean_leader_election);
    let mut reordered = start.script.clone();
    reordered.set("replicas", "1,3,2").unwrap();
    let reordered = RunResult::of_script(reordered);
    let winners = reordered.index().elections().map(|it| it.winner);
    assert_eq!(winners.collect::<Vec<_>>(), [BrokerId(3)]);

    // "Broker 2 missed ten records."
    let has = |instant, broker, record: &RecordVerdict| {
        let state = start.run.at(instant);
        state.cluster().broker(broker).unwrap().leo() > record.appended[0].offset
    };
    let elected = start.run.after(election.event);
    let missed: Vec<_> = start
        .verdict
        .records
        .iter()
        .filter(|record| record.acknowledged.is_some_and(|ack| ack.at < election.at))
        .filter(|record| !has(elected, stale, record))
        .collect();
    assert_eq!(missed.len(), 10);
    assert_eq!(missed, missing(start));

    // "acks=all waits only for in-sync replicas."
    assert_eq!(start.script.settings().acks, Acks::All);
    for record in missed {
        let ack = record.acknowledged.unwrap();
        let status = start.index().at(ack.at);
        assert!(status.down.contains(stale) && !status.partition.isr.contains(stale));
        for replica in status.partition.isr.iter() {
            assert!(has(start.run.after(ack.event), replica, record));
        }
    }
}

#[test]
fn the_reply_gives_the_result_of_a_flip() {
    let puzzle = Puzzle::default();
    for (flip, expected) in [
        ("acks=1", "The same 10 are lost, and 10 more."),
        ("acks=1&elr=on", "The original 10 are saved, but later"),
        (
            "min.insync.replicas=3",
            "writes stop for 28.5 s instead of 15.5 s",
        ),
        ("unclean=false", "writes stop for 23.1 s instead of 15.5 s"),
        ("elr=on", "at no extra cost!"),
    ] {
        let reply = puzzle.reply(&Text::english(), &puzzle.open(&format!("?{flip}")));
        assert!(reply.explanation.contains(expected), "{flip}: {reply:?}");
    }
}

#[test]
fn elr_is_on_by_default_since_the_release_that_the_reply_names() {
    let has_elr = |version| {
        let script = Script::parse(&format!("set version={version} defaults=kafka")).unwrap();
        script.settings().elr_enabled()
    };
    assert_eq!(["4.0", "4.1", "4.2"].map(has_elr), [false, true, true]);
    for text in every_language() {
        assert!(say!(text, PuzzleSolved).contains("Kafka 4.1"));
    }
}

#[test]
fn the_page_opens_on_an_untouched_puzzle_with_one_run() {
    let puzzle = Puzzle::default();
    for query in ["", "?lang=ko&utm_source=chat"] {
        assert!(Arc::ptr_eq(&puzzle.start, &puzzle.open(query)));
    }
    assert_eq!(puzzle.judge(&puzzle.start), PuzzleState::Untouched);
}

#[test]
fn no_address_opens_a_run_that_the_toggles_cannot_reach() {
    let puzzle = Puzzle::default();
    for query in [
        "scenario=four-toggles",
        "scenario=four-toggles-traffic&retries=0",
        "scenario=four-toggles-traffic&version=3.6",
        "scenario=four-toggles-traffic&min.insync.replicas=4",
    ] {
        let run = puzzle.open(&format!("?{query}&v=1"));
        assert!(Arc::ptr_eq(&puzzle.start, &run), "{query}");
    }
}

/// Up to 0.2.0, a session wrote the front page's address, which history entries still have.
#[test]
fn the_page_reopens_the_address_that_a_session_writes_after_the_same_flips() {
    let puzzle = Puzzle::default();
    let mut session = Session::from_link(&link::query_or_front_page(""));
    for run in every_combination() {
        for (name, value) in toggle_values(run.script.settings()).pairs() {
            let toggle = Toggle::from_name(name).unwrap();
            if toggle.value(&session.scenario().settings) != value {
                session.apply(Command::ChangeSettings(SettingsChange::of(name, value)));
            }
        }

        let address = session.link(Some("en"));
        assert_eq!(values(&puzzle.open(&address)), values(&run), "{address}");
        assert_eq!(&**session.scenario(), run.script.scenario(), "{address}");
    }
}

#[test]
fn the_links_after_a_flip_keep_the_toggles() {
    let puzzle = Puzzle::default();
    for run in test_sample::of(every_combination()) {
        let settings = run.script.settings();
        let address = puzzle.address(&run, Locale::Ko);
        assert_eq!(values(&puzzle.open(&address)), values(&run));
        assert!(!link::opens_front_page(&address), "{address}");

        let story = Session::from_link(&story_link(settings, Locale::Ko));
        assert_eq!(story.opened().unwrap().mistakes, []);
        assert_eq!(views::timeline_view(&story), TimelineView::Story);
        assert_eq!(story.result().verdict.records.len(), 3);
        assert_eq!(values(story.result()), values(&run));
        assert_eq!(story.playhead(), story.begin());

        let to_lab = [lab_link, plain_lab_link].map(|link| link(settings, Locale::Ko));
        assert!(!to_lab.contains(&address));
        for link in to_lab.iter().chain([&address]) {
            let lab = Session::from_link(link);
            assert_eq!(lab.opened().unwrap().mistakes, []);
            assert_eq!(lab.result().answer(), run.answer());
            assert_eq!(values(lab.result()), values(&run));
        }
    }
}

#[test]
fn the_charts_are_those_of_the_lab() {
    let english = Text::english();
    for run in test_sample::of(every_combination()) {
        let lab = Session::from_link(&lab_link(run.script.settings(), Locale::En));
        let [own, labs] = [
            charts(&english, &run),
            views::charts(&english, &lab, Parts::ALL),
        ]
        .map(|charts| charts.svg(Frame::of_width(960)));
        assert_eq!(own, labs, "{}", values(&run));
    }
}
