//! Exported pictures show the view and reopen it.
#![allow(clippy::unwrap_used)]

use super::*;
use highwater_diagram::style::Theme;
use highwater_i18n::every_language;

fn links() -> Vec<&'static str> {
    let corpus = include_str!("../link/corpus.txt").lines();
    corpus
        .filter(|line| line.contains('?') && !line.starts_with(['#', ' ']))
        .collect()
}

fn looks_like(session: &Session) -> (String, Option<u64>, String) {
    let beside = session.compared().map(|b| b.overrides.clone());
    let text = session.text().to_string();
    (
        text,
        session.selected(),
        format!("{:?} {beside:?}", session.playhead()),
    )
}

/// How a drawing program that knows the least reads it: every element is closed, every attribute quoted.
fn well_formed(svg: &str) {
    let mut open: Vec<&str> = Vec::new();
    let mut rest = svg;
    while let Some((_, after)) = rest.split_once('<') {
        let (tag, after) = after.split_once('>').unwrap();
        assert_eq!(tag.matches('"').count() % 2, 0, "{tag}");
        if let Some(name) = tag.strip_prefix('/') {
            assert_eq!(open.pop(), Some(name), "{svg}");
        } else if !tag.ends_with('/') {
            open.push(tag.split(' ').next().unwrap());
        }
        rest = after;
    }
    assert!(open.is_empty(), "{open:?}");
}

#[test]
fn every_published_link_comes_back_out_of_its_picture() {
    let links = links();
    assert!(links.len() > 15, "{links:?}");
    let texts = every_language();
    for (place, link) in links.into_iter().enumerate() {
        let session = Session::from_link(link);
        let text = &texts[place % texts.len()];
        let options = ExportOptions {
            page: "https://example.org/lab/",
            ..ExportOptions::default()
        };
        let export = Export::of(&session, text, &options);
        well_formed(&export.svg);
        assert_eq!(
            metadata::link(export.svg.as_bytes()).as_deref(),
            Some(&*export.link)
        );
        assert!(
            export.link.starts_with("https://example.org/lab/?"),
            "{link}"
        );
        let again = Session::from_link(&export.link);
        assert_eq!(again.opened().unwrap().mistakes, [], "{}", export.link);
        assert_eq!(looks_like(&again), looks_like(&session), "{link}");
    }
}

#[test]
fn an_export_asks_for_nothing_and_says_what_it_shows() {
    for text in every_language() {
        for link in [
            "?v=1",
            "?acks=1&b.acks=all&v=1",
            "?scenario=state-e&unclean=true&v=1",
        ] {
            for theme in Theme::ALL {
                let options = ExportOptions {
                    theme,
                    ..ExportOptions::default()
                };
                let session = Session::from_link(link);
                let export = Export::of(&session, &text, &options);
                let svg = &export.svg;
                for sign in [
                    "href",
                    "src=",
                    "@import",
                    "@font-face",
                    "<script",
                    "<foreignObject",
                    "var(",
                    "on",
                ] {
                    let asks = match sign {
                        "on" => svg.contains(" onload=") || svg.contains(" onclick="),
                        _ => svg.contains(sign),
                    };
                    assert!(!asks, "{sign}");
                }
                // The only address is the name of the namespace.
                assert_eq!(svg.matches("://").count(), 1);
                assert_eq!(svg.matches("url(").count(), svg.matches("url(#hw-").count());
                let answer = headline(&text, &session.result().verdict).title;
                let mut escaped = String::new();
                highwater_diagram::svg::escape(&mut escaped, &answer);
                let (_, title) = svg.split_once("<title>").unwrap();
                assert!(title.split_once("</title>").unwrap().0.contains(&escaped));
                assert!(svg.contains("<desc>") && svg.contains("m1"));
                assert_eq!(svg.contains("prefers-color-scheme"), theme == Theme::Auto);
            }
        }
    }
}

#[test]
fn an_export_shows_the_stretch_the_pauses_and_no_more_than_the_view() {
    let text = Text::english();
    let export = |query: &str| {
        let (session, options) = Session::of_widget(query);
        assert_eq!(options.mistakes, [], "{query}");
        let options = ExportOptions {
            hidden: options.show.map(|shown| !shown),
            ..ExportOptions::default()
        };
        let export = Export::of(&session, &text, &options);
        well_formed(&export.svg);
        export
    };
    let whole = export("?scenario=acknowledged-by-one&v=1");
    let part = export("?scenario=acknowledged-by-one&start=520ms&end=560ms&v=1");
    assert_eq!(part.size.0, whole.size.0);
    assert!(
        part.size.1 + 200 < whole.size.1,
        "{:?} {:?}",
        part.size,
        whole.size
    );
    // A timeline that is left out takes no other's name with it.
    let two = export("?scenario=state-e&show=acks,visibility&v=1");
    assert!(two.svg.contains("Consumer visibility") && two.svg.contains("Producer acks"));
    assert!(!two.svg.contains("Follower HW lag"));
    assert!(part.svg.contains("<svg x=\"-16\"") && !whole.svg.contains("<svg x="));
    let open = export("?scenario=acknowledged-by-one&open=100&v=1");
    assert!(
        open.size.1 > whole.size.1 + 50,
        "{:?} {:?}",
        open.size,
        whole.size
    );
    assert!(open.link.contains("&open="), "{}", open.link);
    // A question is asked and not answered, neither in the drawing nor in words.
    let asked = export("?scenario=acknowledged-by-one&question=lost:Which+is+gone%3F&v=1");
    assert!(asked.title.ends_with(" Which is gone?"), "{}", asked.title);
    assert_eq!(asked.about, "Which is gone?");
    // The style sheet has looks for what is lost; words are between tags.
    let says = |export: &Export, what: &str| {
        let (_, drawn) = export.svg.split_once("</style>").unwrap();
        drawn.split('<').any(|tag| {
            tag.split_once('>')
                .is_some_and(|(_, words)| words.contains(what))
        })
    };
    assert!(says(&whole, "lost") && !says(&asked, "lost"));
    assert!(asked.size.1 < whole.size.1);
    // Words of the first instant reach over it: they are cut only where more of the clock is.
    let begins = export("?scenario=state-e&end=1s&v=1");
    assert!(begins.svg.contains("<svg x=\"-16\" y=\"0\""));
    assert!(!part.svg.contains("<svg x=\"-16\" y=\"0\""));
    let two = export("?acks=1&b.acks=all&start=520ms&question=lost:Which+is+gone%3F&v=1");
    assert_eq!(two.svg.matches("<svg x=").count(), 2);
    assert!(!says(&two, "lost"));
    assert_eq!(two.svg.matches(">Which is gone?<").count(), 2);
}

#[test]
fn a_caption_stands_under_the_drawing_and_in_the_words_for_those_who_do_not_see_it() {
    for (link, width) in [
        ("?scenario=state-a&v=1", 400),
        ("?acks=1&b.acks=all&question=lost&v=1", 900),
    ] {
        let session = Session::of_widget(link).0;
        let export = |caption| {
            let options = ExportOptions {
                width: Some(width),
                caption,
                ..ExportOptions::default()
            };
            let export = Export::of(&session, &Text::english(), &options);
            well_formed(&export.svg);
            export
        };
        let (without, short) = (export(""), export("Wait & see:\n who is told ok?"));
        assert_eq!(
            short.about,
            format!("{} Wait & see:\n who is told ok?", without.about)
        );
        let (above, _) = short
            .svg
            .split_once(">Wait &amp; see: who is told ok?</text>")
            .unwrap();
        // The last thing that is drawn, lower than where the picture without it ends but for its margin.
        let (_, place) = above.rsplit_once("translate(16 ").unwrap();
        let top: f64 = place.split_once(')').unwrap().0.parse().unwrap();
        assert!(
            top >= f64::from(without.size.1) - 16.0,
            "{top} {:?}",
            without.size
        );
        assert_eq!(short.size.0, without.size.0);
        // A long one takes more lines and no more width.
        let long = export(
            "기다릴 것인가, 잃을 것인가. 스위치 하나로 비교해 보자. "
                .repeat(8)
                .leak(),
        );
        assert_eq!(long.size.0, short.size.0);
        assert!(
            long.size.1 > short.size.1 + 17,
            "{:?} {:?}",
            long.size,
            short.size
        );
    }
}

#[test]
fn every_width_that_can_be_asked_for_is_drawn() {
    let session = Session::from_link("?acks=1&b.acks=all&v=1");
    for width in [280, 320, 600, 900, 1200, 4_000] {
        let options = ExportOptions {
            width: Some(width),
            ..ExportOptions::default()
        };
        let export = Export::of(&session, &Text::english(), &options);
        well_formed(&export.svg);
        assert!(
            export.size.0 >= width && export.size.1 > 200,
            "{width}: {:?}",
            export.size
        );
    }
}

#[test]
fn an_alt_has_the_answer_and_the_turns_of_the_run_and_is_short() {
    let told = |text: &Text, link: &str| {
        let session = Session::from_link(link);
        Export::of(&session, text, &ExportOptions::default()).alt
    };
    let english = Text::english();
    assert_eq!(
        told(&english, "?acks=1&v=1"),
        "Can acks=1 lose a record? 1 acknowledged record was lost: m3. \
         530 ms: Broker 1 crashes, but its log is intact (LEO 3, last saved HW 0). \
         10.125 s: Broker 2 is elected leader (epoch 1, ISR {2, 3}): \
         broker 1's session expired after 10.124 s without a heartbeat. \
         10.643 s: Broker 1 restarts after an unclean shutdown (LEO 3, HW 0). \
         10.647 s: Broker 1 truncates its log from LEO 3 to 2 (HW 0). \
         m1: sent at 0 ms, appended at offset 0 in epoch 0, acknowledged at 2 ms, committed at 3 ms, visible at 3 ms."
    );
    for text in every_language() {
        for link in links() {
            let alt = told(&text, link);
            assert!(
                (20..=super::alt::LONGEST).contains(&alt.chars().count()),
                "{alt}"
            );
        }
    }
    // A question is not answered by it.
    let asks = Session::of_widget("?acks=1&question=lost&v=1").0;
    let alt = Export::of(&asks, &english, &ExportOptions::default()).alt;
    assert!(
        !alt.contains("lost: m3") && !alt.contains("elected"),
        "{alt}"
    );
}

#[test]
fn the_messages_are_a_picture_as_the_page_shows_them() {
    for text in every_language() {
        let of = |link: &str| {
            let session = Session::from_link(link);
            Export::of(&session, &text, &ExportOptions::default())
        };
        let lost = of("?scenario=state-b&view=messages&v=1");
        well_formed(&lost.svg);
        assert!(lost.link.contains("view=messages"), "{}", lost.link);
        let names = messages::names(&text);
        for words in ["Fetch 1", &names.producer, &names.controller, ">1</text>"] {
            assert!(lost.svg.contains(words), "{words}");
        }
        // One arrow for each that the description counts, and nothing that only a hand needs.
        let arrows = lost.svg.matches("<g class=\"msg").count();
        assert!(arrows > 5, "{arrows}");
        let mut numbers = lost.about.split(|c: char| !c.is_ascii_digit());
        assert!(numbers.any(|n| n == arrows.to_string()), "{}", lost.about);
        assert!(!lost.svg.contains("data-") && !lost.svg.contains("class=\"hit\""));
        // A record that is chosen is followed; B has arrows of its own.
        let chosen = of("?scenario=state-b&record=1&view=messages&v=1");
        assert!(chosen.svg.contains(" carries") && !chosen.svg.contains("class=\"hwstair"));
        let two = of("?acks=1&b.acks=all&view=messages&v=1");
        well_formed(&two.svg);
        assert_eq!(two.svg.matches("<g class=\"arrows\">").count(), 2);
    }
}

#[test]
fn what_a_widget_leaves_out_or_asks_is_about_timelines() {
    let text = Text::english();
    for (query, arrows) in [
        ("?view=messages&caption=Why&v=1", true),
        ("?view=messages&start=500ms&end=600ms&v=1", true),
        ("?view=messages&show=acks&v=1", false),
        ("?view=messages&question=lost&v=1", false),
    ] {
        let (session, options) = Session::of_widget(query);
        let options = ExportOptions {
            hidden: options.show.map(|shown| !shown),
            caption: &options.caption,
            ..ExportOptions::default()
        };
        let export = Export::of(&session, &text, &options);
        assert_eq!(export.svg.contains("class=\"arrows\""), arrows, "{query}");
        assert_eq!(export.link.contains("view=messages"), arrows, "{query}");
    }
}

#[test]
fn the_cluster_exports_alone_or_above_the_timelines() {
    for (link, runs) in [
        ("?scenario=acknowledged-by-one&v=1", 1),
        ("?acks=1&b.acks=all&v=1", 2),
    ] {
        let session = Session::from_link(link);
        for text in every_language() {
            let [timelines, cluster, both] =
                [(false, false), (true, true), (true, false)].map(|(cluster, hidden)| {
                    let options = ExportOptions {
                        cluster,
                        hidden: [hidden; 3],
                        ..ExportOptions::default()
                    };
                    Export::of(&session, &text, &options)
                });
            for (export, cards, has_strip) in [
                (&timelines, 0, true),
                (&cluster, 6 * runs, false),
                (&both, 6 * runs, true),
            ] {
                well_formed(&export.svg);
                assert_eq!(export.svg.matches("class=\"cl-card").count(), cards);
                assert_eq!(export.svg.contains("class=\"leadbar"), has_strip);
                assert!(!export.svg.contains("var("));
            }
            assert!(both.size.1 > timelines.size.1 && both.size.0 == timelines.size.0);
            assert!(cluster.about.contains("HW 2, LEO 3"), "{}", cluster.about);
        }
    }
}

#[test]
fn a_cut_off_run_never_exports_as_a_success() {
    let text = Text::english();
    let success = Session::from_link("?script=0_produce&acks=1&v=1");
    let success = headline(&text, &success.result().verdict).title;
    let session = Session::from_link(
        "?script=0_produce~at_3h_pause-fetch_2~-0_pause-fetch_3~-600_produce~-8_kill_1&acks=1&v=1",
    );
    assert!(session.result().run.cut_off);
    let verdict = headline(&text, &session.result().verdict).title;
    for cluster in [false, true] {
        let options = ExportOptions {
            cluster,
            hidden: [cluster; 3],
            ..ExportOptions::default()
        };
        let export = Export::of(&session, &text, &options);
        for surface in [export.svg, export.title, export.alt] {
            assert!(surface.contains(&verdict) && !surface.contains(&success));
        }
    }
}
