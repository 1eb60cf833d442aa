//! Links round-trip, survive mangling and report invalid parameters.

use std::cell::Cell;

use highwater_diagram::view::TimelineView;
use proptest::prelude::*;

use super::fuzz::mutated;
use super::*;
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::names;

fn any_view() -> impl Strategy<Value = View> {
    let setting = (0..names::ALL.len(), "[a-z0-9.,-]{0,11}[a-z0-9]");
    let settings = || {
        prop::collection::vec(setting.clone(), 0..5).prop_map(|pairs| {
            let mut settings = SettingsChange::default();
            for (place, value) in pairs {
                settings.set(names::ALL[place].name, value);
            }
            settings
        })
    };
    let content = prop_oneof![
        "[a-z0-9-]{1,20}".prop_map(Content::Library),
        "[a-z0-9.-]{0,29}[a-z0-9]".prop_map(Content::Recording),
        any_text().prop_map(Content::Script),
    ];
    let playhead = prop_oneof![
        Just(Playhead::End),
        (0_u64..=86_400_000, 0_u32..50).prop_map(|(at, position)| Playhead::At(at, position)),
    ];
    let against = prop::option::of(settings());
    let record = prop::option::of(prop::option::of(0_u64..100));
    let open = (
        prop::collection::vec(0_u64..=86_400_000, 0..4),
        any::<bool>(),
    );
    let language = prop::option::of(prop::sample::select(vec!["en", "ko", "zh"]));
    (
        content,
        settings(),
        against,
        prop::option::of(playhead),
        record,
        open,
        prop::option::of(prop::sample::select(
            [
                &TimelineView::ALL.map(Tab::Timeline)[..],
                &[Tab::Messages],
                &Tab::LAB_ONLY,
            ]
            .concat(),
        )),
        language,
        (
            any::<bool>(),
            prop::option::of(prop::sample::select(&Toggle::ALL[..])),
        ),
    )
        .prop_map(
            |(
                content,
                settings,
                against,
                playhead,
                record,
                open,
                tab,
                language,
                (is_live, flipped),
            )| {
                View {
                    content,
                    settings,
                    against,
                    playhead,
                    is_live,
                    before_flip: flipped.map(|toggle| (toggle, "1".to_owned())),
                    record,
                    open: open.0,
                    idle: open.1,
                    tab,
                    language: language.map(str::to_owned),
                }
            },
        )
}

/// Valid and invalid scripts, with characters that are special in links.
fn any_text() -> impl Strategy<Value = String> {
    let word = prop_oneof![
        Just("at 530ms ".to_owned()),
        Just("after 3ms ".to_owned()),
        Just("then ".to_owned()),
        Just("at 530 ".to_owned()),
        Just("at 5.53s ".to_owned()),
        Just("\n".to_owned()),
        Just("produce acks=1 id=\"a b\"".to_owned()),
        Just("# 100%25 & so_on ~ !e !".to_owned()),
        Just("title 높은 워터마크 高水位 +1 <b> é\u{301}".to_owned()),
        Just(".".to_owned()),
        Just(")".to_owned()),
        Just("-3 x".to_owned()),
        Just("!n".to_owned()),
        Just("!v".to_owned()),
        Just("_~_".to_owned()),
        any::<String>(),
    ];
    prop::collection::vec(word, 0..12).prop_map(|words| words.concat())
}

/// Alters a link in one of the ways that chats, mail and blogs do.
fn mangle(link: &str, how: u32) -> String {
    let (base, query) = link.split_once('?').unwrap_or(("", link));
    let decoded_by_a_chat = || {
        let mut out = link.to_owned();
        for (code, sign) in [
            ("%2C", ","),
            ("%3D", "="),
            ("%3A", ":"),
            ("%2F", "/"),
            ("%28", "("),
            ("%29", ")"),
        ] {
            out = out.replace(code, sign);
        }
        out
    };
    let encode_all = |text: &str| -> String { text.bytes().map(|b| format!("%{b:02x}")).collect() };
    match how {
        0 => link.replace('&', "&amp;"),
        1 => format!("{link})"),
        2 => format!("{link}]."),
        3 => format!("{link}, "),
        4 => format!("{link}を見て"),
        5 => format!("{link}을 보세요"),
        6 => format!("HTTPS://EXAMPLE.ORG/?{query}"),
        7 => format!("{link}&utm_source=chat&utm_medium=social&fbclid=IwAR0x&gclid=1&igsh=a%3D%3D"),
        8 => format!("{base}?fbclid=IwAR0-x_y&{query}"),
        9 => format!("{link}#:~:text=HW"),
        10 => format!("{base}?{}", encode_all(query)),
        11 => link.replace('%', "%25"),
        12 => {
            let parts: Vec<&str> = query.split('&').rev().collect();
            format!("{base}?{}", parts.join("&"))
        }
        13 => format!("{base}?{}&", query.replace('&', "&&")),
        14 => query.to_owned(),
        15 => format!("{base}?{}", query.replace(',', "%2c").replace('=', "%3D")),
        16 => link.replace('&', "&amp;amp;"),
        17 => format!("  {link}\n"),
        18 => link
            .replace('~', "%7E")
            .replace('!', "%21")
            .replace('_', "%5F"),
        19 => decoded_by_a_chat(),
        20 => format!("{base}?{}", query.replace('.', "%2E").replace('-', "%2D")),
        _ => link.replace("v=1", "v=1%29%2e"),
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(test_sample::count(128)))]

    #[test]
    fn views_round_trip(view in any_view()) {
        let link = read(&write(&view));
        prop_assert_eq!(link.mistakes, vec![]);
        prop_assert_eq!(link.view, view);
    }

    #[test]
    fn scripts_round_trip(text in any_text()) {
        prop_assert_eq!(script::lengthen(&script::shorten(&text)), text);
    }

    #[test]
    fn a_link_that_was_mangled_is_the_same_link(view in any_view(), how in 0_u32..22) {
        let made = format!("https://example.org/lab/{}", write(&view));
        let mangled = mangle(&made, how);
        let link = read(&mangled);
        prop_assert_eq!(&link.mistakes, &vec![], "{}", mangled);
        let mut found = link.view;
        if how == 12 {
            // The order of the parameters means nothing.
            fn reversed(settings: &SettingsChange) -> SettingsChange {
                settings.pairs().collect::<Vec<_>>().into_iter().rev().collect()
            }
            found.settings = reversed(&found.settings);
            found.against = found.against.as_ref().map(reversed);
        }
        prop_assert_eq!(found, view, "{}", mangled);
    }

    #[test]
    fn any_text_is_read_and_every_mistake_names_its_part(text in any::<String>(), tail in "[a-z.=&%?+#!~_0-9]{0,60}") {
        for link in [text.as_str(), &format!("?{text}={tail}"), &format!("?{tail}"), &tail] {
            for mistake in read(link).mistakes {
                prop_assert!(!mistake.part.is_empty());
                prop_assert!(mistake.place >= 1 && mistake.place <= link.chars().count() + 1);
                prop_assert!(mistake.part.chars().count() <= 41 && mistake.found.chars().count() <= 41);
            }
        }
    }

    #[test]
    fn truncation_is_reported(text in any_text(), cut in 1_usize..200) {
        let view = View { content: Content::Script(text), ..View::default() };
        let mut made = write(&view);
        let kept = made.len().saturating_sub(cut).max("?script=".len());
        made.truncate(kept);
        prop_assert!(read(&made).mistakes.iter().any(|m| m.part == "v"), "{}", made);
    }
}

/// For a longer run: `PROPTEST_CASES=1000000 cargo test fuzzed_links`.
#[test]
fn fuzzed_links_name_every_mistake() {
    let count = test_sample::count(5_000);
    let links = mutated(
        &[
            "?scenario=state-e&unclean.leader.election.enable=true&at=530.2&record=3&lang=ko&v=1",
            "?script=title_a~set_acks=1~0_produce~530_kill_1~.await-fenced_1~-3_resume-fetch_2!e&b.acks=all&open=533,5200&v=1",
            "?%73cript=%EB%86%92~!v!n&acks=1&amp;acks=0&v=2#x",
        ],
        b"?&=%.!~_+#;12v,\0",
    );
    let refused = Cell::new(0);
    proptest!(ProptestConfig::with_cases(count), |(link in links)| {
        let mistakes = read(&link).mistakes;
        refused.update(|n| n + u32::from(!mistakes.is_empty()));
        prop_assert!(mistakes.iter().all(|m| !m.part.is_empty() && m.place >= 1));
    });

    let refused = refused.get();
    assert!(
        refused > count / 20,
        "the fuzzing must reach the mistakes: {refused} of {count}"
    );
}

#[test]
fn huge_repetitive_links_give_short_errors_and_few_suggestions() {
    const REPEATS: usize = 20_000;
    for (part, errors) in [
        ("&", 0),
        ("=", 0),
        ("amp;", 0),
        ("&amp;", 0),
        ("%25", 1),
        ("%2525", 1),
        ("!", 1),
        ("~", 1),
        ("acks=1&", REPEATS - 1),
        ("script=~&", REPEATS),
        ("ack=1&", REPEATS),
    ] {
        let found = read(&format!("?{}", part.repeat(REPEATS))).mistakes;
        assert_eq!(found.len(), errors, "{part}");
        assert!(
            found.iter().all(|error| error.found.chars().count() <= 41),
            "{part}"
        );
        // Finding a suggestion is the expensive part of an error.
        assert!(
            found.iter().filter(|error| error.instead.is_some()).count() <= 3,
            "{part}"
        );
    }
}

fn errors(link: &str) -> Vec<(String, usize, String)> {
    read(link)
        .mistakes
        .into_iter()
        .map(|m| (m.part, m.place, m.found))
        .collect()
}

#[test]
fn invalid_parameters_are_reported_and_the_rest_applies() {
    let link = read("?v=2&acks=1&ack=0&at=soon&record=x&lang=de&b=c&scenario=state-a&script=~");
    let parts: Vec<(&str, usize, &str)> = link
        .mistakes
        .iter()
        .map(|m| (&*m.part, m.place, &*m.found))
        .collect();
    assert_eq!(
        parts,
        [
            ("v", 2, "2"),
            ("ack", 13, "ack"),
            ("at", 19, "soon"),
            ("record", 27, "x"),
            ("lang", 36, "de"),
            ("b", 44, "c"),
            ("script", 65, "~"),
        ]
    );
    assert_eq!(link.mistakes[1].instead.as_deref(), Some("acks"));
    assert_eq!(link.view.content, Content::Library("state-a".into()));
    assert!(link.view.settings.get("acks").is_some());
}

#[test]
fn a_name_without_a_value_is_reported() {
    let nothing = |link: &str| read(link).mistakes.is_empty();
    assert_eq!(
        errors("https://example.org/?ack"),
        [("ack".to_owned(), 22, "ack".to_owned())]
    );
    assert_eq!(errors("?record"), [("record".to_owned(), 2, String::new())]);
    assert!(nothing("https://example.org/") && nothing("?") && nothing("?fbclid"));
}

#[test]
fn a_repeated_parameter_is_reported_and_the_first_wins() {
    let link = read("?acks=1&ACKS=0&v=1&elr=on&eligible.leader.replicas=off");
    assert_eq!(
        errors("?acks=1&ACKS=0&v=1"),
        [("ACKS".to_owned(), 9, "0".to_owned())]
    );
    assert_eq!(link.mistakes.len(), 2);
    assert_eq!(link.mistakes[0].expected, Expected::Once);
    let values: Vec<&str> = link.view.settings.pairs().map(|(_, value)| value).collect();
    assert_eq!(values, ["1", "on"]);
}

#[test]
fn invalid_utf8_is_reported() {
    assert_eq!(
        read("?scenario=%FF%FE&v=1").mistakes[0].expected,
        Expected::Utf8
    );
}

#[test]
fn every_setting_that_a_link_can_leave_out_is_in_the_table_and_can_be_set() {
    let mut settings = Settings::default();
    for (name, value) in published::DEFAULTS {
        names::set(&mut settings, name, value).unwrap_or_else(|error| panic!("{name}: {error}"));
        assert_eq!(
            names::get(&settings, name).as_deref(),
            Some(*value),
            "{name}"
        );
    }
    for setting in names::ALL {
        let derived = ["brokers", "replication.factor"].contains(&setting.name)
            || setting.name.starts_with("rule.");
        let listed = published::DEFAULTS
            .iter()
            .any(|(name, _)| *name == setting.name);
        assert!(listed != derived, "{}", setting.name);
    }
}

/// Changing a default needs a new link version. Update the hash only to add a setting whose default
/// changes no run.
#[test]
fn the_table_is_frozen() {
    let table: String = published::DEFAULTS
        .iter()
        .map(|(n, v)| format!("{n}={v};"))
        .collect();
    let sum = table.bytes().fold(0xcbf2_9ce4_8422_2325_u64, |h, b| {
        (h ^ u64::from(b)).wrapping_mul(0x0100_0000_01b3)
    });
    assert_eq!(
        (published::SCENARIO, sum),
        ("acknowledged-by-one", 614991478049479914)
    );
}

#[test]
fn changed_model_defaults_are_detected() {
    let mut later = Settings::default();
    names::set(&mut later, "retries", "2147483647").expect("a number");
    names::set(&mut later, "acks", "1").expect("a word");
    let moved: Vec<_> = published::changed_in(&later).collect();
    assert_eq!(
        moved,
        [
            ("acks", "all", "1".to_owned()),
            ("retries", "0", "2147483647".to_owned())
        ]
    );
}

#[test]
fn links_are_short() {
    let steps: String = (0..30)
        .map(|n| {
            format!(
                "at {}ms {}\n",
                5_000 + n * 137,
                ["produce acks=all", "pause-fetch 2", "resume-fetch 2"][n % 3]
            )
        })
        .collect();
    let short = script::shorten(&format!("title Thirty steps\nset acks=1\n{steps}"));
    assert!(short.len() < 800, "{}", short.len());
    let view = View {
        content: Content::Script(short),
        ..View::default()
    };
    assert!(write(&view).len() < 1_500);
    assert_eq!(
        write(&View {
            content: Content::Script(
                "title A\nat 530ms kill 1\nthen check\nafter 3ms heal all\n".into()
            ),
            ..View::default()
        }),
        "?script=title_A~530_kill_1~.check~-3_heal_all&v=1"
    );
}

#[test]
fn a_link_with_both_view_and_tab_opens_one_tab_in_any_order() {
    let steps = Tab::Timeline(TimelineView::Steps);
    for (view, in_lab, in_widget) in [
        ("steps", Tab::Script, steps),
        ("messages", Tab::Messages, Tab::Messages),
    ] {
        for query in [
            format!("?view={view}&tab=script&v=1"),
            format!("?tab=script&view={view}&v=1"),
        ] {
            assert_eq!(read(&query).view.tab, Some(in_lab), "{query}");
            let figure = widget::read(&query).link;
            assert_eq!(read(&figure).view.tab, Some(in_widget), "{query}");
        }
    }
}
