//! The lab's search finds the real scenarios and lessons by everyday words.

use std::sync::LazyLock;

use highwater_i18n::Locale::{self, En, Ko, Zh};
use highwater_lab::recording::IndexEntry;
use highwater_lab::search::{Document, DocumentKind, SearchIndex};
use highwater_lessons::authoring::search_index;

use super::COURSE;

static SEARCHES: LazyLock<Vec<SearchIndex>> = LazyLock::new(|| {
    let recording = |id: &str, kafka: &str, title: &str| IndexEntry {
        id: id.to_owned(),
        kafka: kafka.to_owned(),
        title: title.to_owned(),
    };
    let recordings = [
        recording("acks-1-lost-on-crash.elr", "4.4.0", "The leader dies"),
        recording("history-divergence", "0.10.2.2", "Two logs differ"),
    ];
    let texts = highwater_i18n::every_language();
    let index = |text| search_index(text, &COURSE.pages(text), &recordings);
    texts.iter().map(index).map(SearchIndex::new).collect()
});

fn name(document: &Document) -> String {
    format!("{:?}/{}", document.kind, document.id).to_lowercase()
}

/// The first three results of each kind, which fill the first rows of the picker.
fn top(locale: Locale, query: &str) -> Vec<String> {
    let found = SEARCHES[locale as usize].find(query).documents;
    let of = |kind| found.iter().filter(move |one| one.kind == kind).take(3);
    let kinds = [
        DocumentKind::Scenario,
        DocumentKind::Lesson,
        DocumentKind::Recording,
    ];
    kinds
        .into_iter()
        .flat_map(of)
        .map(|one| name(one))
        .collect()
}

#[test]
fn everyday_words_find_the_same_topics_in_every_language() {
    let mut missed = Vec::new();
    for (query, expected) in [
        ("two brokers die", "scenario/state-e"),
        (
            "What happens if both brokers go down?",
            "lesson/five-states",
        ),
        ("follower hangs", "scenario/stalled-follower"),
        ("consumer lag", "lesson/committed-but-not-yet-visible"),
        ("zone", "lesson/fetch-from-follower"),
        ("KIP-101", "lesson/truncating-to-the-hw"),
        ("kip101", "lesson/leader-epochs"),
        ("piggyback", "lesson/the-fetch-is-the-ack"),
        ("split brain", "scenario/split-brain"),
        ("脑裂", "scenario/split-brain"),
        ("스플릿 브레인", "scenario/split-brain"),
        ("KIP-101", "scenario/two-restarts"),
        ("重启 截断", "scenario/two-restarts"),
        ("lost ack", "scenario/lost-ack"),
        ("retry duplicate", "scenario/lost-ack"),
        ("재시도 중복", "scenario/lost-ack"),
        ("acks 0 1 all", "scenario/acks-with-retries"),
        ("acks=0", "scenario/acks-with-retries"),
        ("unclean election", "scenario/four-toggles"),
        ("split brain", "scenario/gc-pause"),
        ("NotEnoughReplicasException", "scenario/input-isr-one"),
        (
            "NotEnoughReplicasAfterAppend",
            "lesson/refused-before-or-after",
        ),
        (
            "NotEnoughReplicasAfterAppendException",
            "lesson/refused-before-or-after",
        ),
        ("flapping", "lesson/what-an-operator-sees"),
        ("ISR 抖动", "lesson/what-an-operator-sees"),
        ("messages arrive twice", "scenario/input-lost-response"),
        ("min.insync.replicas", "lesson/min-isr-is-a-threshold"),
        ("acks=1 data loss", "scenario/acknowledged-by-one"),
        ("trunca", "lesson/truncating-to-the-hw"),
        ("trasnaction", "lesson/last-stable-offset"),
        ("잘라", "lesson/truncating-to-the-hw"),
        ("ISR 축소", "lesson/shrink-the-isr"),
        ("리더가 죽으면 어떻게 되나요", "scenario/input-leader-crash"),
        ("메시지중복", "scenario/input-lost-response"),
        ("截断", "lesson/truncating-to-the-hw"),
        ("事务", "lesson/last-stable-offset"),
        ("为什么会重复消息", "scenario/input-lost-response"),
        ("两个broker挂了怎么办", "scenario/state-e"),
        (
            "acks-1-lost-on-crash.elr",
            "recording/acks-1-lost-on-crash.elr",
        ),
        ("Kafka 0.10", "recording/history-divergence"),
    ] {
        for locale in [En, Ko, Zh] {
            let found = top(locale, query);
            if !found.iter().any(|name| name == expected) {
                missed.push(format!(
                    "{locale:?} {query}: {expected} is not in {found:?}"
                ));
            }
        }
    }
    assert!(missed.is_empty(), "{missed:#?}");
}

#[test]
fn every_scenario_and_lesson_is_found_by_its_title() {
    for locale in Locale::ALL {
        // A third of them in each language keeps the test quick.
        let documents = SEARCHES[locale as usize].documents().iter();
        for document in test_sample::of(documents.skip(locale as usize).step_by(3)) {
            let found = top(locale, &document.title);
            assert!(
                found.contains(&name(document)),
                "{}: {found:?}",
                document.title
            );
        }
    }
}

#[test]
fn a_result_says_whether_it_is_only_the_closest() {
    let find = |query| SEARCHES[En as usize].find(query);
    assert!(find("follower hangs").exact);
    for query in ["folower hangs", "follower xylophone"] {
        assert!(
            !find(query).exact && !find(query).documents.is_empty(),
            "{query}"
        );
    }
    for query in ["", "?!", "xylophone", "the", "김치", "熊猫", "\u{0}é🙂"] {
        assert!(
            !find(query).exact && find(query).documents.is_empty(),
            "{query}"
        );
    }
}

#[test]
fn keywords_name_existing_documents() {
    let names: Vec<_> = SEARCHES[0].documents().iter().map(name).collect();
    let lines = include_str!("../../search/keywords.txt").lines();
    for line in lines.filter(|line| !line.starts_with('#')) {
        let (name, _) = line.split_once(':').unwrap();
        assert!(names.iter().any(|known| known == name), "{line}");
    }
}
