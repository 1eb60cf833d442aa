//! Links, pictures and scripts saved by earlier releases still open. `released/` has a folder for
//! each release.
#![allow(clippy::unwrap_used)]

use std::assert_matches;
use std::ops::RangeInclusive;
use std::path::Path;

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::verdict::Verdict;
use highwater_diagram::cluster::records::words;
use highwater_diagram::part::Parts;
use highwater_diagram::view::TimelineView;
use highwater_i18n::{Locale, Text};
use highwater_lab::figure::fragment;
use highwater_lab::link::widget::WidgetOptions;
use highwater_lab::open_file;
use highwater_lab::session::outcomes::Outcomes;
use highwater_lab::session::{Command, Session, views};
use highwater_summary::answer::Data;

const C0CEB99: &str = include_str!("released/c0ceb99/links.txt");
const DDD2747: &str = include_str!("released/ddd2747/links.txt");
const BD2B9009: &str = include_str!("released/bd2b9009/links.txt");
const R5091A75D: &str = include_str!("released/5091a75d/links.txt");
const R2F23872F: &str = include_str!("released/2f23872f/links.txt");
const R653CA528: &str = include_str!("released/653ca528/links.txt");
const R13D9045A: &str = include_str!("released/13d9045a/links.txt");
const C8D69F6C: &str = include_str!("released/c8d69f6c/links.txt");
const A9B5A6AE: &str = include_str!("released/a9b5a6ae/links.txt");
const R57CEC148: &str = include_str!("released/57cec148/links.txt");
const R7B64AEDA: &str = include_str!("released/7b64aeda/links.txt");
const R56E80974: &str = include_str!("released/56e80974/links.txt");
const R425C4BB1: &str = include_str!("released/425c4bb1/links.txt");
const AA7FB9C6: &str = include_str!("released/aa7fb9c6/links.txt");
const R8BF89EF6: &str = include_str!("released/8bf89ef6/links.txt");
const R688F0D7F: &str = include_str!("released/688f0d7f/links.txt");

/// The sentences of `ddd2747` that were corrected, and what they are now. A stop is now measured as
/// the application experiences it, and the full verdict gives the answer's figure. The other
/// changes are wording.
const CORRECTED: [(&str, &str); 9] = [
    ("1.3 s 동안", "1.3초 동안"),
    ("没有记录丢失。", "没有消息丢失。"),
    ("Writes stopped for 9.6 s.", "Writes stopped for 10.1 s."),
    ("Writes stopped for 9.4 s.", "Writes stopped for 9.5 s."),
    (
        "m17 waited 10.7 s for its ack.",
        "Writes stopped for 10.9 s.",
    ),
    ("m17 等了 10.7 s 才得到确认。", "写入中断了 10.9 s。"),
    ("m2 等了 302 ms 才得到确认。", "写入中断了 312 ms。"),
    (
        "The partition rejects acks=all writes from 10.1 s on.",
        "Writes have been stopped since 820 ms.",
    ),
    (
        "The partition rejects acks=all writes.",
        "Writes are stopped from the start.",
    ),
];

/// The link with this name in a release's list.
fn link(list: &'static str, name: &str) -> &'static str {
    list.lines()
        .skip_while(|line| *line != name)
        .nth(1)
        .unwrap()
}

fn open_saved_file(file: &str) -> Session {
    let path = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("tests/released")
        .join(file);
    let bytes = std::fs::read(path).unwrap();
    let (text, ..) = encoding_rs::UTF_8.decode(&bytes);
    let mut session = Session::default();
    session.apply(open_file::file(&bytes, &text).unwrap());
    session
}

fn assert_opens_as(file: &str, link: &str) {
    let (session, expected) = (open_saved_file(file), Session::from_link(link));
    assert_eq!(session.scenario(), expected.scenario(), "{file}");
    assert_eq!(session.playhead(), expected.playhead(), "{file}");
    assert_ne!(session.scenario(), Session::default().scenario(), "{file}");
}

/// The facts behind a headline, whose wording may change between releases.
fn outcome(verdict: &Verdict) -> String {
    let records = &verdict.records;
    if let Some(lost) = verdict.acknowledged_lost().next() {
        format!(
            "{} lost: m{}",
            verdict.acknowledged_lost().count(),
            lost.record
        )
    } else if let Some(unknown) = records.iter().find(|record| record.unknown) {
        format!("unknown: m{}", unknown.record)
    } else {
        format!(
            "{} survived",
            records
                .iter()
                .filter(|record| record.acknowledged.is_some())
                .count()
        )
    }
}

#[test]
fn saved_files_open() {
    let links = include_str!("released/26bfd88/links.txt");
    assert_eq!(links.lines().count(), 3);
    for line in links.lines() {
        let (file, link) = line.split_once(' ').unwrap();
        assert_opens_as(&format!("26bfd88/{file}"), link);
    }
    for file in ["cluster.svg", "timeline.svg", "timeline.png", "saved.hw"] {
        assert_opens_as(
            &format!("c0ceb99/{file}"),
            link(C0CEB99, &format!("{file} (dropped on the lab)")),
        );
    }
    for file in ["charts.svg", "steps.png", "saved.hw"] {
        assert_opens_as(
            &format!("ddd2747/{file}"),
            link(DDD2747, &format!("{file} (dropped on the lab)")),
        );
    }
    for file in ["saved.hw", "story.svg"] {
        let zones = link(BD2B9009, "zones and voters in a script");
        assert_opens_as(&format!("bd2b9009/{file}"), zones);
    }
    assert_opens_as("bd2b9009/story.png", "?scenario=four-toggles&v=1");
    for file in ["saved.hw", "election-steps.hw", "story.svg"] {
        let session = open_saved_file(&format!("5091a75d/{file}"));
        assert_stops_for_11_s_without_loss(&session);
    }
    assert_opens_as("5091a75d/story.png", "?scenario=empty-disk&v=1");
}

/// The checker's and the challenge's links are in `e2e/tests/released.spec.ts`.
#[test]
fn lab_and_widget_links_keep_their_outcome() {
    for (name, expected) in [
        ("saved.hw", "unknown: m4"),
        ("free-play", "2 survived"),
        ("a-b", "1 lost: m3 | unknown: m3"),
        ("checker-counterexample", "1 lost: m1"),
        ("embed-cluster", "6 survived"),
        ("embed-timelines", "1 lost: m3"),
        ("embed-question", "1 lost: m1"),
        ("embed-script", "1 lost: m1"),
        ("embed-a-b", "1 lost: m3 | unknown: m3"),
    ] {
        let (session, options) = Session::of_widget(link(C0CEB99, name));
        assert_eq!(options.mistakes, [], "{name}");
        assert!(session.errors().is_empty(), "{name}");
        assert_eq!(session.question().is_some(), name == "embed-question");
        let mut outcomes = vec![outcome(&session.result().verdict)];
        outcomes.extend(session.compared().map(|b| outcome(&b.result.verdict)));
        assert_eq!(outcomes.join(" | "), expected, "{name}");
    }
}

/// The other links of this release are in `e2e/tests/released.spec.ts`.
#[test]
fn links_of_ddd2747_keep_their_full_verdict() {
    let texts = highwater_i18n::every_language();
    let lines: Vec<&str> = DDD2747.lines().collect();
    let mut checked = 0;
    for pair in lines.windows(2) {
        let (link, Some(expected)) = (pair[0], pair[1].strip_prefix("= ")) else {
            continue;
        };
        let needs_a_browser = ["check/", "lessons/", "recording=", "question="];
        if needs_a_browser.iter().any(|part| link.contains(part)) {
            continue;
        }
        let (session, options) = Session::of_widget(link);
        assert_eq!(options.mistakes, [], "{link}");
        assert!(session.errors().is_empty(), "{link}");
        let is_linked = |locale: &Locale| link.contains(&format!("lang={}", locale.folder()));
        let text = &texts[Locale::ALL.into_iter().find(is_linked).unwrap() as usize];
        let mut titles = vec![session.result().headline(text).title];
        titles.extend(session.compared().map(|b| b.result.headline(text).title));
        let found = titles.join(" | ").replace('\u{a0}', " ");
        let correct = |text: String, (old, new)| text.replace(old, new);
        assert_eq!(
            found,
            CORRECTED.into_iter().fold(expected.to_owned(), correct)
        );
        checked += 1;
    }
    assert_eq!(checked, 14);
}

#[test]
fn links_of_ddd2747_keep_their_view() {
    for (name, timeline_view) in [
        ("traffic (opens in Charts)", TimelineView::Charts),
        ("traffic forced to Steps", TimelineView::Steps),
        ("A/B in Charts", TimelineView::Charts),
        ("short run forced to Charts, Korean", TimelineView::Charts),
        ("client defaults: librdkafka", TimelineView::Steps),
        ("charts.svg (dropped on the lab)", TimelineView::Charts),
    ] {
        let session = Session::from_link(link(DDD2747, name));
        assert_eq!(views::timeline_view(&session), timeline_view, "{name}");
    }
}

/// Opens a link to the lab or a widget. The links to What if are in `e2e/tests/released.spec.ts`.
fn open_listed(list: &'static str, name: &str) -> (Session, WidgetOptions) {
    let (_, query) = link(list, name).split_once('?').unwrap();
    let (session, options) = Session::of_widget(query);
    assert_eq!(options.mistakes, [], "{name}");
    assert!(session.errors().is_empty(), "{name}");
    (session, options)
}

fn attribute(options: &WidgetOptions, name: &str) -> String {
    let mut attributes = options.figure.attributes().into_iter();
    attributes.find(|(found, _)| *found == name).unwrap().1
}

#[test]
fn links_of_bd2b9009_keep_their_outcome() {
    let (zones, _) = open_listed(BD2B9009, "zones and voters in a script");
    let answer = zones.result().answer();
    assert!(answer.data.lost_records().is_empty());
    assert!((27_000..33_000).contains(&answer.writes.delay().0));

    let (pair, _) = open_listed(BD2B9009, "A/B in Story");
    assert_eq!(views::timeline_view(&pair), TimelineView::Story);
    assert_eq!(pair.result().answer().data.lost_records(), [2]);
    assert!(
        pair.compared()
            .unwrap()
            .result
            .answer()
            .data
            .lost_records()
            .is_empty()
    );

    let (tree, options) = open_listed(BD2B9009, "tree widget with hidden parts");
    assert!(options.figure.parts.tree && !options.figure.answer.is_shown());
    assert!(options.figure.controls.is_empty());
    assert_eq!(attribute(&options, "show"), "cluster");
    assert_eq!(attribute(&options, "hide").split(',').count(), 6);
    assert_eq!(tree.playhead().at.0, 200);

    let (story, options) = open_listed(BD2B9009, "story widget with hidden parts and a heading");
    assert_eq!(story.result().answer().data.lost_records(), [2]);
    assert_eq!(options.figure.heading, "My title");
    assert_eq!(attribute(&options, "show"), "acks,lag");
    assert_eq!(attribute(&options, "hide"), "lateness,causes");

    let (_, options) = open_listed(BD2B9009, "requests widget");
    assert_eq!(attribute(&options, "show"), "messages");
    assert_eq!(attribute(&options, "hide"), "consumer");
    assert_eq!(options.end.map(|end| end.0), Some(14));
}

#[test]
fn tables_of_bd2b9009_keep_their_cells() {
    let outcomes = |name| {
        let (session, mut options) = open_listed(BD2B9009, name);
        Outcomes::new(&session, &mut options).unwrap()
    };
    let table = outcomes("table widget");
    let labels = table.labels(&Text::english());
    assert_eq!([&labels[0], &labels[2]], ["Strict", "Healthy"]);
    let answers: Vec<_> = table.runs.iter().map(|run| run.result().answer()).collect();
    assert!(answers[0].rejection.is_some());
    let copies = answers[1..]
        .iter()
        .map(|answer| answer.copies.unwrap().fewest);
    assert_eq!(copies.collect::<Vec<_>>(), [1, 3]);

    let grid = outcomes("grid widget");
    let lost = grid
        .runs
        .iter()
        .map(|run| run.result().answer().data.lost_records().len());
    assert_eq!(lost.collect::<Vec<_>>(), [0, 0, 1, 0]);
}

fn assert_stops_for_11_s_without_loss(session: &Session) {
    let answer = session.result().answer();
    assert_eq!(answer.data, Data::NothingLost);
    assert!(
        (10_000..12_000).contains(&answer.writes.delay().0),
        "{answer:?}"
    );
}

#[test]
fn links_of_5091a75d_keep_their_outcome() {
    let (voter, _) = open_listed(R5091A75D, "the active voter, and the buttons' words");
    assert_stops_for_11_s_without_loss(&voter);

    let (upgraded, _) = open_listed(R5091A75D, "a release's own defaults, changed by the link");
    assert_eq!(upgraded.scenario().settings.acks, Acks::All);
    assert!(upgraded.result().answer().data.lost_records().is_empty());

    let (pair, options) = open_listed(R5091A75D, "cropped Charts, A beside B");
    assert_eq!(views::timeline_view(&pair), TimelineView::Charts);
    assert_eq!(options.end.map(|end| end.0), Some(665));
    let waits = [pair.result(), &pair.compared().unwrap().result].map(|result| {
        let m2 = result.impact.record(2).unwrap();
        m2.ack.as_ref().unwrap().length().0
    });
    assert_eq!(waits, [8, 52]);

    let (stalled, options) = open_listed(R5091A75D, "one toggle");
    assert_eq!(attribute(&options, "controls"), "acks");
    assert_stops_for_11_s_without_loss(&stalled);
}

#[test]
fn links_of_2f23872f_keep_their_outcome() {
    let (upgraded, _) = open_listed(R2F23872F, "a named value survives an upgrade");
    assert_eq!(outcome(&upgraded.result().verdict), "1 lost: m1");

    let (pair, _) = open_listed(R2F23872F, "Charts, A beside B");
    assert_eq!(views::timeline_view(&pair), TimelineView::Charts);
    assert_eq!(outcome(&pair.result().verdict), "unknown: m2");
    let b = &pair.compared().unwrap().result;
    assert_eq!(outcome(&b.verdict), "1 lost: m2");

    let name = "a cluster figure with hidden parts and a measured height";
    let (stopped, options) = open_listed(R2F23872F, name);
    assert!(stopped.result().answer().data.lost_records().is_empty());
    assert_eq!(attribute(&options, "show"), "cluster");
    assert_eq!(attribute(&options, "hide"), "consumer,epochs");
}

#[test]
fn files_of_2f23872f_open() {
    let saved = open_saved_file("2f23872f/saved.hw");
    assert_eq!(outcome(&saved.result().verdict), "1 lost: m1");
    for (file, link) in [
        ("cluster.svg", "?scenario=state-e&v=1"),
        ("charts.png", "?scenario=stalled-follower&view=charts&v=1"),
    ] {
        assert_opens_as(&format!("2f23872f/{file}"), link);
    }
}

#[test]
fn links_of_653ca528_keep_their_outcome() {
    let own = link(R653CA528, "a figure's own link");
    let (retried, options) = Session::of_widget(&fragment::widget_query(own).unwrap());
    assert_eq!(options.mistakes, []);
    assert_matches!(retried.result().answer().data, Data::Duplicated(..));
    assert_eq!(attribute(&options, "heading"), "A lost ack and a retry");
    assert_eq!(attribute(&options, "caption"), "One broker");

    let dropped = link(R653CA528, "a widget on a host that dropped the query");
    let (stalled, options) = Session::of_widget(dropped.split_once('#').unwrap().1);
    assert_eq!(options.mistakes, []);
    assert_eq!(views::timeline_view(&stalled), TimelineView::Charts);
    assert_eq!(attribute(&options, "heading"), "Who waits?");
    assert_eq!(attribute(&options, "controls"), "acks");
    assert_stops_for_11_s_without_loss(&stalled);
}

#[test]
fn files_of_653ca528_open() {
    let saved = open_saved_file("653ca528/saved.hw");
    assert_eq!(outcome(&saved.result().verdict), "1 lost: m2");
    assert_eq!(
        open_saved_file("653ca528/story.png").scenario(),
        saved.scenario()
    );
    assert_opens_as(
        "653ca528/charts.svg",
        "?scenario=stalled-follower&view=charts&v=1",
    );
}

#[test]
fn links_of_13d9045a_keep_their_outcome() {
    assert_opens_as(
        "13d9045a/saved.hw",
        link(R13D9045A, "a script with shorthand"),
    );

    let name = "the front page's scenario, opened from a link";
    let with_elr = Session::from_link(link(R13D9045A, name));
    assert_eq!(outcome(&with_elr.result().verdict), "2 survived");

    let (retried, options) = open_listed(R13D9045A, "a textbook figure");
    assert_eq!(attribute(&options, "show"), "messages");
    assert_matches!(retried.result().answer().data, Data::Duplicated(..));
}

#[test]
fn files_of_13d9045a_open() {
    let saved = open_saved_file("13d9045a/saved.hw");
    let verdict = &saved.result().verdict;
    assert_eq!(outcome(verdict), "8 survived");
    let m5 = verdict.records.iter().find(|fate| fate.record == 5);
    // m5 follows a restart, which waits for the old session.
    assert_eq!(m5.unwrap().sent.at.0, 16_515);

    assert_eq!(
        open_saved_file("13d9045a/story.png").scenario(),
        saved.scenario()
    );
    assert_opens_as(
        "13d9045a/messages.svg",
        "?scenario=lost-ack&view=messages&v=1",
    );
}

#[test]
fn links_of_c8d69f6c_keep_their_outcome() {
    assert_opens_as(
        "c8d69f6c/saved.hw",
        link(C8D69F6C, "plain sends behind a slow link"),
    );

    let (pair, _) = open_listed(C8D69F6C, "a comparison in Charts");
    assert_eq!(views::timeline_view(&pair), TimelineView::Charts);
    assert_stops_for_11_s_without_loss(&pair);
    assert_eq!(pair.compared().unwrap().result.answer().writes.delay().0, 0);

    let (restarted, _) = open_listed(C8D69F6C, "Charts in a widget");
    assert_eq!(views::timeline_view(&restarted), TimelineView::Charts);
    assert_eq!(outcome(&restarted.result().verdict), "104 survived");
}

#[test]
fn files_of_c8d69f6c_open() {
    let saved = open_saved_file("c8d69f6c/saved.hw");
    assert_eq!(outcome(&saved.result().verdict), "30 survived");
    let events = saved.result().run.events.iter();
    let batches = events.filter(|event| matches!(event.kind, EventKind::ProduceCompleted { .. }));
    assert_eq!(batches.count(), 30);
    assert_eq!(
        open_saved_file("c8d69f6c/charts.png").scenario(),
        saved.scenario()
    );

    assert_opens_as(
        "c8d69f6c/comparison.svg",
        link(C8D69F6C, "a comparison in Charts"),
    );
    let pair = open_saved_file("c8d69f6c/comparison.svg");
    assert_eq!(pair.compared().unwrap().result.answer().writes.delay().0, 0);
}

/// Asserts that nothing is lost, and that writes stop for this many tenths of a second.
fn assert_stops_without_loss(session: &Session, tenths: u64) {
    let answer = session.result().answer();
    assert_eq!(answer.data.lost_records(), [0; 0]);
    assert_eq!((answer.writes.delay().0 + 50) / 100, tenths);
}

fn assert_only_run_a_loses(pair: &Session, lost: RangeInclusive<u64>) {
    let lost: Vec<u64> = lost.collect();
    assert_eq!(pair.result().answer().data.lost_records(), lost);
    let run_b = pair.compared().unwrap().result.answer();
    assert_eq!(run_b.data.lost_records(), [0; 0]);
}

#[test]
fn links_of_a9b5a6ae_keep_their_outcome() {
    let open = |name| Session::from_link(link(A9B5A6AE, name));
    let saved = open_saved_file("a9b5a6ae/saved.hw");

    let clicked = open("the running lab after three clicks: Crash, Restart and Pause");
    assert_eq!(clicked.scenario(), saved.scenario());
    assert_eq!(clicked.playhead().at.0, 26_000);
    assert_eq!(clicked.result().summary.outages.writes.len(), 2);
    assert_stops_without_loss(&clicked, 357);

    let over_time = open("the front page's \"Over time\", with min.insync.replicas flipped to 3");
    assert_eq!(views::timeline_view(&over_time), TimelineView::Charts);
    assert_stops_without_loss(&over_time, 285);

    let steps = open("the front page's \"Step by step\", with ELR flipped on");
    assert_eq!(views::timeline_view(&steps), TimelineView::Story);
    assert_stops_without_loss(&steps, 101);
    let records = steps.result().verdict.records.iter();
    assert_eq!(records.filter(|it| it.acknowledged.is_none()).count(), 1);

    // The link repeats its parameters in the fragment.
    let (_, query) = link(A9B5A6AE, "a widget with traffic")
        .split_once('#')
        .unwrap();
    let (widget, options) = Session::of_widget(query);
    assert_eq!(options.mistakes, []);
    assert_eq!(widget.scenario(), saved.scenario());
    assert_eq!(views::timeline_view(&widget), TimelineView::Charts);

    assert_only_run_a_loses(&open("a comparison under traffic"), 9..=18);
}

#[test]
fn files_of_a9b5a6ae_open() {
    let saved = open_saved_file("a9b5a6ae/saved.hw");
    assert_eq!(outcome(&saved.result().verdict), "180 survived");
    assert_eq!(
        open_saved_file("a9b5a6ae/charts.png").scenario(),
        saved.scenario()
    );
    assert_only_run_a_loses(&open_saved_file("a9b5a6ae/comparison.svg"), 9..=18);
}

#[test]
fn links_of_57cec148_keep_their_outcome() {
    let open = |name| Session::from_link(link(R57CEC148, name));

    let incident =
        open("a reader's incident: Pause on broker 2, Crash on the leader, then acks flipped to 1");
    assert_eq!(
        incident.scenario(),
        open_saved_file("57cec148/saved.hw").scenario()
    );
    assert_eq!(views::timeline_view(&incident), TimelineView::Charts);
    let answer = incident.result().answer();
    assert_eq!(answer.data.lost_records(), [7, 8, 9, 10, 11, 12]);
    assert_eq!((answer.writes.delay().0 + 50) / 100, 96);

    assert_only_run_a_loses(&open("the incident as a comparison"), 7..=12);
}

#[test]
fn widgets_of_57cec148_keep_their_buttons() {
    for (name, buttons) in [
        (
            "a widget with buttons, three timelines and four toggles",
            "crash,pause",
        ),
        (
            "a widget with Shut down, on a host that dropped the query",
            "crash,stop",
        ),
    ] {
        let (_, query) = link(R57CEC148, name).split_once(['?', '#']).unwrap();
        let (widget, options) = Session::of_widget(query);
        assert_eq!(options.mistakes, []);
        assert_eq!(options.figure.buttons.attribute(), buttons);
        assert_eq!(widget.playhead().at.0, 2_400);
        assert_eq!(outcome(&widget.result().verdict), "120 survived");
    }
}

#[test]
fn files_of_57cec148_open() {
    let saved = open_saved_file("57cec148/saved.hw");
    assert_eq!(
        open_saved_file("57cec148/charts.png").scenario(),
        saved.scenario()
    );
    assert_only_run_a_loses(&open_saved_file("57cec148/comparison.svg"), 7..=12);
}

/// The words of a node's record row at the playhead.
fn row_sentence(session: &Session, node: Node) -> String {
    let result = session.result();
    let context = session.row_context(result, Parts::ALL).unwrap();
    let snapshot = result.record_snapshot(session.playhead(), &context);
    words::describe(&Text::english(), &snapshot, node, Parts::ALL).unwrap()
}

#[test]
fn the_incident_link_of_7b64aeda_keeps_its_outcome_and_its_rows() {
    let name =
        "a reader's incident: Stall on broker 2, Crash on the leader, then acks flipped to 1";
    let incident = Session::from_link(link(R7B64AEDA, name));
    assert_eq!(
        incident.scenario(),
        open_saved_file("7b64aeda/saved.hw").scenario()
    );
    assert_eq!(views::timeline_view(&incident), TimelineView::Charts);
    assert_eq!(incident.playhead().at.0, 20_200);

    let answer = incident.result().answer();
    assert_eq!(answer.data.lost_records(), [10, 11, 12, 13, 14]);
    assert_eq!((answer.writes.delay().0 + 50) / 100, 85);
    let broker = |id| row_sentence(&incident, Node::Broker(BrokerId(id)));
    assert!(broker(2).ends_with("lacks 5 records"));
    assert!(broker(3).ends_with("truncated 5 records"));
}

#[test]
fn widgets_of_7b64aeda_keep_their_outcome() {
    let (cluster, options) = open_listed(R7B64AEDA, "the widget of snippet.html, with its height");
    assert_eq!(options.figure.buttons.attribute(), "crash,pause");
    assert_eq!(cluster.playhead().at.0, 2_400);
    assert_eq!(outcome(&cluster.result().verdict), "120 survived");

    let (late, options) = open_listed(R7B64AEDA, "a follower's HW, one fetch round late");
    assert_eq!(attribute(&options, "show"), "messages");
    let events = late.result().run.events.iter();
    let rises = events.filter_map(|event| match event.kind {
        EventKind::HwChanged { broker, .. } => Some((broker.0, event.at.0)),
        _ => None,
    });
    assert_eq!(rises.collect::<Vec<_>>(), [(1, 13), (2, 514)]);

    let (shrunk, _) = open_listed(R7B64AEDA, "the ISR shrinks from 3 to 1");
    assert_eq!(views::timeline_view(&shrunk), TimelineView::Charts);
    assert_eq!(shrunk.result().summary.outages.writes.len(), 2);
    let records = shrunk.result().verdict.records.iter();
    assert_eq!(records.clone().filter(|it| it.is_refused()).count(), 61);
    let unknown = records.filter(|it| it.unknown).map(|it| it.record);
    assert_eq!(unknown.collect::<Vec<_>>(), [55, 56, 57, 58, 59]);
}

#[test]
fn pictures_of_7b64aeda_open_at_their_time() {
    let after_loss = open_saved_file("7b64aeda/rows.png");
    assert_eq!(
        after_loss.scenario(),
        open_saved_file("7b64aeda/saved.hw").scenario()
    );
    assert_eq!(after_loss.playhead().at.0, 20_200);
    assert_eq!(
        row_sentence(&after_loss, Node::Producer),
        "40 acked, 5 of them lost"
    );

    let stalled = open_saved_file("7b64aeda/rows.svg");
    assert_eq!(stalled.playhead().at.0, 7_000);
    assert_eq!(
        row_sentence(&stalled, Node::Producer),
        "8 acked, 5 waiting for broker 2"
    );
}

const LIVE_LINK_OF_56E80974: &str = "shared during live play: Stall on broker 2, Crash on the leader, then acks flipped from all to 1";

#[test]
fn the_live_link_of_56e80974_keeps_its_time_and_its_outcome() {
    let incident = Session::from_link(link(R56E80974, LIVE_LINK_OF_56E80974));
    assert!(incident.errors().is_empty());
    assert_eq!(incident.playhead().at.0, 20_500);
    assert_eq!(
        row_sentence(&incident, Node::Producer),
        "40 acked, 5 of them lost"
    );

    let answer = incident.result().answer();
    assert_eq!(answer.data.lost_records(), [10, 11, 12, 13, 14]);
    assert_eq!((answer.writes.delay().0 + 50) / 100, 85);
}

fn assert_66_sends_fail(session: &Session) {
    let records = session.result().verdict.records.iter();
    let failed = records.clone().filter(|it| it.acknowledged.is_none());
    assert_eq!(failed.count(), 66);
    let unknown = records.filter(|it| it.unknown).map(|it| it.record);
    assert_eq!(unknown.collect::<Vec<_>>(), [55, 56, 57, 58, 59]);
}

#[test]
fn widgets_and_the_comparison_of_56e80974_keep_their_outcome() {
    let (cluster, options) = open_listed(R56E80974, "the widget of snippet.html, with its height");
    assert_eq!(options.figure.buttons.attribute(), "crash,pause");
    assert_eq!(cluster.playhead().at.0, 2_400);
    assert_eq!(outcome(&cluster.result().verdict), "120 survived");

    let (shrunk, options) = open_listed(R56E80974, "the ISR shrinks from 3 to 1, in lanes");
    assert_eq!(views::timeline_view(&shrunk), TimelineView::Charts);
    assert_eq!(attribute(&options, "controls"), "acks,min.insync.replicas");
    assert_66_sends_fail(&shrunk);

    let releases = Session::from_link(link(R56E80974, "two releases side by side"));
    assert_eq!(views::timeline_view(&releases), TimelineView::Story);
    assert_only_run_a_loses(&releases, 2..=2);
}

#[test]
fn files_of_56e80974_open() {
    assert_66_sends_fail(&open_saved_file("56e80974/saved.hw"));

    let shrunk = open_saved_file("56e80974/charts.svg");
    assert_eq!(views::timeline_view(&shrunk), TimelineView::Charts);
    assert_66_sends_fail(&shrunk);

    let incident = open_saved_file("56e80974/charts.png");
    assert_eq!(views::timeline_view(&incident), TimelineView::Charts);
    let linked = Session::from_link(link(R56E80974, LIVE_LINK_OF_56E80974));
    assert_eq!(incident.scenario(), linked.scenario());
}

/// Asserts that m8 to m12 are lost, and that writes stop for this many tenths of a second.
fn assert_loses_five_and_stops(session: &Session, tenths: u64) {
    let answer = session.result().answer();
    assert_eq!(answer.data.lost_records(), [8, 9, 10, 11, 12]);
    assert_eq!((answer.writes.delay().0 + 50) / 100, tenths);
}

fn assert_same_events(one: &Session, other: &Session) {
    assert_eq!(one.result().run.events, other.result().run.events);
}

#[test]
fn the_zone_failure_of_425c4bb1_opens_from_every_source() {
    let saved = open_saved_file("425c4bb1/saved.hw");
    assert_loses_five_and_stops(&saved, 119);

    let name = "traffic, client=, zones, and the active voter's failover";
    for session in [
        Session::from_link(link(R425C4BB1, name)),
        paste(include_str!("released/425c4bb1/snippet.html")),
        open_saved_file("425c4bb1/charts.png"),
        open_saved_file("425c4bb1/windows-utf16.hw"),
    ] {
        // The text includes a comment.
        assert_eq!(session.text(), saved.text());
        assert_eq!(views::timeline_view(&session), TimelineView::Charts);
    }

    let (unmarked, _) = open_listed(R425C4BB1, "the same without the mark, by a link parameter");
    assert_loses_five_and_stops(&unmarked, 96);

    let mut json = open_saved_file("425c4bb1/traffic.json");
    assert_loses_five_and_stops(&json, 96);
    json.apply(Command::SetSetting {
        name: "voters".into(),
        value: "1:active,2,3".into(),
    });
    assert_same_events(&json, &saved);
}

#[test]
fn the_start_section_of_425c4bb1_opens_from_every_source() {
    let saved = open_saved_file("425c4bb1/start.hw");
    let result = saved.result();
    assert_eq!(result.answer().data.lost_records(), [1, 2]);
    assert!(result.answer().writes.endless);
    let lost = result.verdict.lost_initial.iter().cloned();
    let offsets = lost.flat_map(|range| range.start.0..range.end.0);
    assert_eq!(offsets.collect::<Vec<_>>(), [2, 3, 4]);

    let story = open_saved_file("425c4bb1/story.svg");
    assert_eq!(views::timeline_view(&story), TimelineView::Story);
    let open = |name| open_listed(R425C4BB1, name).0;
    for session in [
        story,
        open_saved_file("425c4bb1/start.json"),
        open("a start section, on a release newer than the known ones"),
        open("the same, as highwater link writes start.json"),
    ] {
        assert_same_events(&session, &saved);
        assert_eq!(session.scenario().settings.release.to_string(), "4.7");
    }
}

#[test]
fn links_of_425c4bb1_keep_their_voters() {
    let (zones, _) = open_listed(R425C4BB1, "separate controllers, and librdkafka's defaults");
    assert_eq!(zones.text(), open_saved_file("425c4bb1/zones.hw").text());
    assert_stops_without_loss(&zones, 234);

    let paused = Session::from_link(link(R425C4BB1, "a running cluster, paused, with voters"));
    assert_eq!(paused.present().unwrap().at.0, 10_000);
    assert!(!paused.playing());
    assert_stops_without_loss(&paused, 119);

    let (pair, _) = open_listed(R425C4BB1, "a widget that compares two voter lists");
    assert_stops_without_loss(&pair, 119);
    let b = pair.compared().unwrap().result.answer();
    assert_eq!(b.data, Data::NothingLost);
    assert_eq!((b.writes.delay().0 + 50) / 100, 86);
}

fn paste(snippet: &str) -> Session {
    let mut session = Session::default();
    session.apply(open_file::pasted(snippet).unwrap());
    session
}

/// The figure that Share is filled in with, once the lab has opened a link, snippet or picture.
fn opened_figure(session: &Session) -> WidgetOptions {
    let query = fragment::widget_query(&session.opened().unwrap().original).unwrap();
    let (_, options) = Session::of_widget(&query);
    assert_eq!(options.mistakes, []);
    options
}

#[test]
fn the_incident_of_aa7fb9c6_opens_from_every_source() {
    let open = |name| Session::from_link(link(AA7FB9C6, name));
    let saved = open_saved_file("aa7fb9c6/saved.hw");
    assert_loses_five_and_stops(&saved, 96);
    assert_eq!(saved.scenario().title, "리더가 멈추면 무엇을 잃는가");

    let history: serde_json::Value =
        serde_json::from_str(include_str!("released/aa7fb9c6/history.json")).unwrap();
    for with_comments in [
        open("Share's link, with comments and tab=script"),
        open("a view of Details"),
        open_saved_file("aa7fb9c6/windows-utf16.hw"),
        Session::from_link(history["state"].as_str().unwrap()),
    ] {
        assert_eq!(with_comments.text(), saved.text());
    }

    for without_comments in [
        open("the address bar at the same moment"),
        open_saved_file("aa7fb9c6/traffic.json"),
    ] {
        assert_eq!(without_comments.scenario(), saved.scenario());
    }

    for figure in [
        open("a figure's own link, with answer=short"),
        open_saved_file("aa7fb9c6/charts.png"),
        paste(include_str!("released/aa7fb9c6/snippet.html")),
    ] {
        assert_eq!(figure.scenario(), saved.scenario());
        assert_eq!(views::timeline_view(&figure), TimelineView::Charts);
        let options = opened_figure(&figure);
        assert_eq!(attribute(&options, "answer"), "short");
        assert_eq!(attribute(&options, "controls"), "acks,min.insync.replicas");
    }
}

#[test]
fn the_worked_example_of_aa7fb9c6_opens_from_every_source() {
    let saved = open_saved_file("aa7fb9c6/worked.hw");
    assert_eq!(saved.result().answer().data.lost_records(), [0; 0]);
    let mut events = saved.result().run.events.iter();
    let is_last_rise = |kind: &EventKind| matches!(kind, EventKind::HwChanged { broker: BrokerId(1), to, .. } if to.0 == 105);
    assert!(events.any(|event| is_last_rise(&event.kind)));

    let own = "a figure's own link, with broker-names and scene-titles";
    for figure in [
        Session::from_link(link(AA7FB9C6, own)),
        paste(link(AA7FB9C6, "the plain iframe of that figure")),
        open_saved_file("aa7fb9c6/story.svg"),
        paste(include_str!("released/aa7fb9c6/snippet-worked.html")),
        paste(include_str!("released/aa7fb9c6/snippet-iframe.html")),
    ] {
        assert_eq!(figure.scenario(), saved.scenario());
        assert_eq!(views::timeline_view(&figure), TimelineView::Story);
        let options = opened_figure(&figure);
        assert_eq!(attribute(&options, "broker-names"), "1:L,2:F1,3:F2");
        assert_eq!(
            options.figure.scene_titles,
            ["", "L appends five records", "", "F2 따라잡기: HW = 105"]
        );
    }
}

#[test]
fn the_other_links_and_scripts_of_aa7fb9c6_open() {
    let pair = Session::from_link(link(AA7FB9C6, "the Cluster tab of a comparison"));
    assert_only_run_a_loses(&pair, 9..=18);

    let name = "a widget with a short answer, names and a title";
    let (widget, options) = open_listed(AA7FB9C6, name);
    assert_eq!(widget.result().answer().data.lost_records(), [2]);
    assert_eq!(options.figure.scene_titles, ["First write"]);

    let formula = open_saved_file("aa7fb9c6/title.hw");
    assert_eq!(formula.scenario().title, "=SUM(A1)");
    let small = open_saved_file("aa7fb9c6/small.hw");
    assert_eq!(outcome(&small.result().verdict), "1 survived");
}

#[test]
fn the_incident_of_8bf89ef6_opens_from_every_source() {
    let open = |name| Session::from_link(link(R8BF89EF6, name));
    let saved = open_saved_file("8bf89ef6/saved.hw");
    let answer = saved.result().answer();
    assert_eq!(answer.data.lost_records(), [10, 11, 12, 13, 14]);
    assert_eq!((answer.writes.delay().0 + 50) / 100, 86);
    let public = saved.scenario().with_public_title();
    assert_eq!(public.title, "팔로워가 멈춘 뒤의 장애 #42");

    let history: serde_json::Value =
        serde_json::from_str(include_str!("released/8bf89ef6/history.json")).unwrap();
    for with_comments in [
        open("Share's link, with comments and tab=script"),
        open_saved_file("8bf89ef6/windows-utf16.hw"),
        Session::from_link(history["state"].as_str().unwrap()),
    ] {
        assert_eq!(with_comments.text(), saved.text());
    }

    for without_comments in [
        open("the address bar at the same moment"),
        open_saved_file("8bf89ef6/traffic.json"),
    ] {
        assert_eq!(without_comments.scenario().with_public_title(), public);
    }

    for figure in [
        open_saved_file("8bf89ef6/charts.png"),
        paste(include_str!("released/8bf89ef6/snippet.html")),
    ] {
        assert_eq!(**figure.scenario(), public);
        assert_eq!(views::timeline_view(&figure), TimelineView::Charts);
        assert_eq!(attribute(&opened_figure(&figure), "answer"), "short");
    }

    for pair in [
        open("a comparison"),
        open_saved_file("8bf89ef6/comparison.svg"),
        paste(include_str!("released/8bf89ef6/snippet-comparison.html")),
    ] {
        assert_only_run_a_loses(&pair, 10..=14);
        let b = pair.compared().unwrap().result.answer();
        assert_eq!((b.writes.delay().0 + 50) / 100, 116);
    }
}

#[test]
fn the_worked_example_of_8bf89ef6_opens_from_every_source() {
    let saved = open_saved_file("8bf89ef6/worked.hw");
    assert_eq!(saved.result().answer().data, Data::NothingLost);
    let cluster = saved.result().run.last().cluster();
    assert_eq!(cluster.acting_leader().unwrap().hw().0, 5);

    let own = "a figure's own link, with fetch-rows, broker-names and scene-titles";
    for figure in [
        Session::from_link(link(R8BF89EF6, own)),
        paste(link(R8BF89EF6, "the plain iframe of that figure")),
        open_saved_file("8bf89ef6/story.svg"),
        paste(include_str!("released/8bf89ef6/snippet-worked.html")),
        paste(include_str!("released/8bf89ef6/snippet-iframe.html")),
    ] {
        assert_eq!(figure.scenario(), saved.scenario());
        let options = opened_figure(&figure);
        assert_eq!(attribute(&options, "fetch-rows"), "each");
        assert_eq!(attribute(&options, "broker-names"), "1:L,2:F1,3:F2");
        assert_eq!(
            options.figure.scene_titles,
            ["", "L appends two records", "", "", "", "F2 보고: HW = 5"]
        );
    }
}

#[test]
fn a_live_link_of_8bf89ef6_keeps_the_reply_to_its_flip() {
    let name = "shared during live play: Stall on broker 2, Crash on the leader, then acks flipped from 1 to all";
    let live = Session::from_link(link(R8BF89EF6, name));
    assert_eq!(live.present().unwrap().at.0, 23_200);
    assert!(!live.playing());

    let reply = live.flip_reply(&Text::english()).join(" ");
    assert!(reply.contains("10.2 s instead of 7.5 s"), "{reply}");
}

#[test]
fn the_incident_of_688f0d7f_opens_from_every_source() {
    let open = |name| Session::from_link(link(R688F0D7F, name));
    let saved = open_saved_file("688f0d7f/saved.hw");
    let answer = saved.result().answer();
    assert_eq!(answer.data.lost_records(), [8, 9, 10, 11, 12, 13]);
    assert_eq!((answer.writes.delay().0 + 50) / 100, 91);
    let public = saved.scenario().with_public_title();
    assert_eq!(public.title, "五个副本：leader 崩溃 #7");

    let history: serde_json::Value =
        serde_json::from_str(include_str!("released/688f0d7f/history.json")).unwrap();
    for with_comments in [
        open("Share's link, with comments and tab=script"),
        open_saved_file("688f0d7f/windows-utf16.hw"),
        Session::from_link(history["state"].as_str().unwrap()),
    ] {
        assert_eq!(with_comments.text(), saved.text());
    }

    for without_comments in [
        open("the address bar at the same moment"),
        open_saved_file("688f0d7f/traffic.json"),
    ] {
        assert_eq!(without_comments.scenario().with_public_title(), public);
    }

    for figure in [
        open_saved_file("688f0d7f/charts.png"),
        paste(include_str!("released/688f0d7f/snippet.html")),
    ] {
        assert_eq!(**figure.scenario(), public);
        assert_eq!(views::timeline_view(&figure), TimelineView::Charts);
        assert_eq!(attribute(&opened_figure(&figure), "answer"), "short");
    }

    for pair in [
        open("a comparison"),
        open_saved_file("688f0d7f/comparison.svg"),
        paste(include_str!("released/688f0d7f/snippet-comparison.html")),
    ] {
        assert_only_run_a_loses(&pair, 8..=13);
        let b = pair.compared().unwrap().result.answer();
        assert_eq!((b.writes.delay().0 + 50) / 100, 126);
    }
}

#[test]
fn the_worked_example_of_688f0d7f_opens_from_every_source() {
    let saved = open_saved_file("688f0d7f/worked.hw");
    assert_eq!(saved.result().answer().data, Data::NothingLost);
    let cluster = saved.result().run.last().cluster();
    assert_eq!(cluster.acting_leader().unwrap().hw().0, 13);

    let own = "a figure's own link, with fetch-rows, broker-names and scene-titles";
    for figure in [
        Session::from_link(link(R688F0D7F, own)),
        paste(link(R688F0D7F, "the plain iframe of that figure")),
        open_saved_file("688f0d7f/story.svg"),
        paste(include_str!("released/688f0d7f/snippet-worked.html")),
        paste(include_str!("released/688f0d7f/snippet-iframe.html")),
    ] {
        assert_eq!(figure.scenario(), saved.scenario());
        let options = opened_figure(&figure);
        assert_eq!(attribute(&options, "fetch-rows"), "each");
        assert_eq!(attribute(&options, "broker-names"), "1:L,2:F1,3:F2");
        assert_eq!(
            options.figure.scene_titles,
            [
                "",
                "L appends three records",
                "",
                "",
                "",
                "F2 报告：HW = 13"
            ]
        );
    }
}

#[test]
fn the_flipped_links_of_688f0d7f_keep_their_replies() {
    let live = "Open in the lab, from the widget of snippet-buttons.html: Stall on broker 2, Crash on the leader, then acks flipped from 1 to all";
    let still = "shared after acks was flipped from 1 to all, without live play";
    for (name, at, is_live, durations) in [
        (live, 25_200, true, "11.1 s instead of 7.5 s"),
        (still, 4_001, false, "12.6 s instead of 9.1 s"),
    ] {
        let session = Session::from_link(link(R688F0D7F, name));
        assert_eq!((session.playhead().at.0, session.is_live()), (at, is_live));
        assert!(session.result().answer().data.lost_records().is_empty());

        let reply = session.flip_reply(&Text::english()).join(" ");
        assert!(reply.contains(durations), "{reply}");
    }
}

#[test]
fn the_breakable_figure_of_688f0d7f_opens() {
    let figure = paste(include_str!("released/688f0d7f/snippet-buttons.html"));
    assert_eq!(figure.scenario().settings.acks, Acks::Leader);
    let options = opened_figure(&figure);
    assert_eq!(attribute(&options, "buttons"), "crash,pause");
    assert_eq!(attribute(&options, "show"), "acks,lag,visibility");
}
