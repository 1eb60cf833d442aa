//! Lists addresses with the page that [`opens_front_page`] gives them. The browser tests hold the
//! boot script to the same list.

use expect_test::expect_file;

use super::tracking::{NAMES, PREFIXES, SUFFIXES};
use super::{language, opens_front_page, read};

/// Whole queries, intact and as chats and mail damage them.
const QUERIES: &[&str] = &[
    "",
    "?",
    "?&&",
    "?=1",
    "?lang",
    "?lang=ko",
    "?LANG=zh-Hans&Theme=dark",
    "?lang=fr",
    "?lang=fr&lang=ko",
    "?lang=ko).",
    "?lang=+ko",
    "?language=ko",
    "?v",
    "?v=1",
    "?lang=ko&v=1",
    "?acks=all",
    "?ackz=1",
    "?scenario=state-e&utm_source=chat&v=1",
    "?script=produce&tab=script&v=1",
    "?b.acks=1",
    "?at=end",
    "?lesson=isr&step=2",
    "?lang=ko&amp;theme=dark",
    "?lang=ko&amp;amp;utm_source=mail",
    "?lang=ko&amp;acks=1",
    "?lang=ko&amp;",
    "?lang=ko&amp%3Btheme=dark",
    "?lang=ko&AMP;theme=dark",
    "?lang=ko&amp;%20theme=dark",
    "?lang%3Dko",
    "?lang%3Dko%26theme%3Ddark",
    "?lang%3Dko%26acks%3D1",
    "?lang%253Dko%2526acks%253D1",
    "?lang%3Dko%23main%26acks%3D1",
    "?lang=ko%26acks%3D1",
    "?lang=ko&theme%3Ddark",
    "?lang=ko&acks%3D1",
    "?%6Cang=ko",
    "?%25256Cang=ko",
    "?%2525256Cang=ko",
    "?+lang%20=ko",
    "?%E3%80%80lang=ko",
    "?lang%FF=ko",
    "?%FFacks=1",
    "?%=1",
    "?%EB%A6%AC%EB%8D%94",
    "?utm_%0A=1",
    "??lang=ko",
    "?)",
];

#[test]
fn the_list_for_the_boot_script_is_current() {
    // Each part of the tracking rule, alone and with a letter on either side.
    let parts = NAMES.iter().chain(PREFIXES).chain(SUFFIXES);
    let trackers =
        parts.flat_map(|it| [format!("?{it}=1"), format!("?x{it}=1"), format!("?{it}x=1")]);

    let queries = QUERIES.iter().map(|it| it.to_string()).chain(trackers);
    let lines = queries.map(|query| {
        let page = if opens_front_page(&query) {
            "front"
        } else {
            "lab"
        };
        format!("{page} {query}").trim_end().to_owned() + "\n"
    });
    expect_file!["front-page.txt"].assert_eq(&lines.collect::<String>());
}

#[test]
fn the_language_alone_is_that_of_the_whole_link() {
    for query in QUERIES {
        assert_eq!(language(query), read(query).view.language, "{query}");
    }
}
