//! The figures that Share starts with for the worked examples of posts, and their authors' words.

use highwater_core::kafka::ids::BrokerId;
use highwater_diagram::view::TimelineView;
use highwater_i18n::every_language;

use super::*;
use crate::figure::SceneTitles;
use crate::link::{query, script};
use crate::short_answer::ShortAnswer;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/worked-examples");

fn open(name: &str, parameters: &str) -> Session {
    let source = std::fs::read_to_string(format!("{FOLDER}/{name}.hw")).unwrap();
    let mut link = "?lang=en".to_owned();
    query::append(&mut link, "script", &script::shorten(&source));
    let session = Session::from_link(&format!("{link}{parameters}&v=1"));
    assert_eq!(**session.errors(), [], "{name}");
    session
}

fn first_figure(session: &Session, change: impl Fn(&mut EmbedForm)) -> Embed {
    let mut form = EmbedForm::first_choices(session, FigureKind::of(session), Locale::En);
    change(&mut form);
    Embed::new(session, &Text::english(), "https://a.example/", form)
}

/// The figure's attributes, warnings, answer and rows as text.
fn describe(embed: &Embed, session: &Session) -> String {
    let (session, options, _) = embed.preview_widget(session);
    assert_eq!(options.mistakes, []);
    let figure = &options.figure;
    let text = figure.named_text(&Text::english(), &session);

    let mut lines = vec![embed.form.fragment()];
    lines.push(crate::export::start_warnings(&text, &[session.result()]));
    if figure.answer.is_shown() {
        let short = ShortAnswer::for_figure(&text, &session, AnswerLength::Short);
        lines.extend(short.results.into_iter().map(|(words, _)| words));
        lines.extend(short.reason.lines);
    }
    let story = SceneTitles::untitled_story(&text, &session, figure);
    for row in SceneTitles::new(&text, &session, figure)
        .apply(story.clone())
        .rows
    {
        lines.push(row.describe(&text, &story.brokers).join("\n   "));
    }

    lines.retain(|line| !line.is_empty());
    lines.join("\n").replace('\u{a0}', " ") + "\n"
}

#[test]
fn each_worked_example_starts_as_its_stored_figure() {
    let files = std::fs::read_dir(FOLDER)
        .unwrap()
        .map(|it| it.unwrap().path());
    let scripts: Vec<_> = files
        .filter(|path| path.extension().unwrap() == "hw")
        .collect();
    assert!(scripts.len() >= 11);

    for path in scripts {
        let name = path.file_stem().unwrap().to_str().unwrap();
        let run_b = if name == "restart-before-failover" {
            "&b.version=0.11"
        } else {
            ""
        };
        let session = open(name, run_b);
        let figure = describe(&first_figure(&session, |_| {}), &session);
        expect_test::expect_file![path.with_extension("txt")].assert_eq(&figure);
    }
}

#[test]
fn only_an_authors_own_state_or_fetches_make_a_worked_example() {
    for (link, is_worked) in [
        ("?script=set_fetch=manual~.produce", true),
        ("?script=start_leader=1~.produce", true),
        ("?script=.produce", false),
        ("?script=start_leader=1~0_traffic_every_500ms_for_5s", false),
        ("?scenario=two-restarts", false),
        ("?scenario=leo-6-4-5", false),
    ] {
        let session = Session::from_link(&format!("{link}&v=1"));
        let form = EmbedForm::first_choices(&session, FigureKind::Cluster, Locale::En);
        assert_eq!(form.kind == FigureKind::Story, is_worked, "{link}");
        assert_eq!(
            form.figure.parts.has(FigurePart::Player),
            !is_worked,
            "{link}"
        );
    }
}

#[test]
fn manual_fetches_end_before_the_timeouts_but_after_an_election() {
    for (steps, last) in [
        (
            ".produce~.fetch_2~.fetch_3",
            "Broker 3 fetches from offset 0",
        ),
        (".produce~.kill_1", "The controller declares broker 1 dead"),
    ] {
        let session = Session::from_link(&format!("?script=set_fetch=manual~{steps}&v=1"));
        let embed = first_figure(&session, |_| {});
        let titles = embed.title_fields(&session, &Text::english());
        assert_eq!(titles.last().unwrap().generated, last);
        assert!(!describe(&embed, &session).contains("stop"));
    }
}

#[test]
fn fetches_have_their_own_rows_only_with_the_attribute() {
    let text = Text::english();
    let link = open("five-fetches", "&b.acks=1").link(None);
    let rows = |session: &Session| -> Vec<_> {
        let counts = session.runs().map(|it| it.scenes.all().len());
        counts.collect()
    };

    for (attribute, count) in [("", 2), ("&fetch-rows=merged", 2), ("&fetch-rows=Each", 6)] {
        let (mut session, options) = Session::of_widget(&format!("{link}{attribute}"));
        assert_eq!(options.mistakes, []);
        assert_eq!(rows(&session), [count; 2], "{attribute}");

        // A reader's flip makes new runs.
        session.apply(crate::session::Command::SetSetting {
            name: "min.insync.replicas".to_owned(),
            value: "1".to_owned(),
        });
        assert_eq!(rows(&session), [count; 2], "{attribute}");

        let options = ExportOptions {
            figure: options.figure,
            ..ExportOptions::default()
        };
        let svg = Export::of(&session, &text, &options).svg;
        assert_eq!(svg.contains("leader sees"), count == 6, "{attribute}");
    }
}

#[test]
fn the_text_without_scripts_has_each_fetch() {
    let session = open("five-fetches", "");
    let embed = first_figure(&session, |_| {}).with_fallback_text(&session, &Text::english());
    let expected = "Broker 2 fetches from offset 4. Broker 3 fetches from offset 5.";
    assert!(embed.fallback_html().contains(expected));
}

#[test]
fn an_edited_worked_example_gets_its_own_end() {
    let [before, after] = [".produce", ".produce~.fetch_2"]
        .map(|steps| Session::from_link(&format!("?script=set_fetch=manual~{steps}&v=1")));
    let draft = Draft {
        form: first_figure(&before, |_| {}).form,
        session: before,
        page_locale: Locale::En,
        is_reopened: false,
    };
    let end = draft.resume(&after, &Text::english()).end;
    assert_ne!(end, draft.form.end);
    assert_eq!(end, first_figure(&after, |_| {}).form.end);
}

#[test]
fn an_end_also_ends_the_outages() {
    let session = Session::from_link("?script=1s_kill_1,2,3&v=1");
    let until = |end: &str| {
        describe(
            &first_figure(&session, |form| {
                form.end = end.into();
                form.set_answer_shown(false);
            }),
            &session,
        )
    };
    assert!(until("").contains("writes stay stopped"));
    assert!(until("5s").contains("writes would stop") && !until("5s").contains("stay"));
    assert!(!until("1.5s").contains("stop"));
}

#[test]
fn names_replace_the_ids_in_every_view_and_language() {
    let session = Session::from_link(
        "?script=set_replicas=701,702,703_acks=1~.stall_703~.produce~.kill_701~.await-fenced_701~.start_701&v=1",
    );
    assert_eq!(**session.errors(), []);
    for text in every_language() {
        for (kind, view) in FigureKind::RUN_KINDS
            .map(|kind| (kind, None))
            .into_iter()
            .chain([(FigureKind::Story, Some(TimelineView::Steps))])
        {
            let embed = first_figure(&session, |form| {
                form.choose_kind(kind, &session);
                form.timeline_view = view.unwrap_or(form.timeline_view);
                form.figure.answer = AnswerLength::Full;
                // The line of settings quotes the script.
                form.figure.set_part_visible(FigurePart::Settings, false);
                for (id, name) in [(701, "L"), (702, "F1"), (703, "F2")] {
                    form.set_broker_name(BrokerId(id), name.into());
                }
            });
            let picture = embed.picture(&session, &text);

            // The metadata has the script, and coordinates are in attributes.
            let (before, rest) = picture.svg.split_once("<metadata").unwrap();
            let markup = format!("{before}{}", rest.split_once("</metadata>").unwrap().1);
            let words: Vec<_> = markup
                .split('<')
                .filter_map(|it| Some(it.split_once('>')?.1))
                .collect();
            let words = words.join(" ");
            assert!(words.contains("F1"), "{kind:?}: {words}");
            let numbers = words.split(|c: char| !c.is_ascii_digit() && c != '.');
            let ids: Vec<_> = numbers
                .filter(|it| ["701", "702", "703"].contains(&it.trim_end_matches('.')))
                .collect();
            assert!(ids.is_empty(), "{kind:?}: {words}");
        }
    }
}

#[test]
fn an_invalid_name_or_title_is_an_error() {
    let long = format!("scene-titles=A|{}", "水".repeat(121));
    for (attribute, expected) in [
        (
            "broker-names=1:leader",
            "found `1:leader`, expected a broker id and a name of up to four",
        ),
        ("broker-names=1:2F", "found `1:2F`"),
        ("broker-names=1:ABCDE", "found `1:ABCDE`"),
        ("broker-names=L", "found `L`"),
        (
            "broker-names=1:A,2:A",
            "found `2:A`, expected no more than one",
        ),
        ("broker-names=1:A,1:B", "found `1:B`"),
        (
            "broker-names=7:A",
            "found `7`, expected a broker in the cluster: 1, 2 or 3",
        ),
        (&long, "expected at most 120 characters"),
        ("fetch-rows=all", "expected merged or each"),
        ("answer=brief", "expected on, short, why or off"),
    ] {
        let (_, options) = Session::of_widget(&format!("?scenario=state-e&{attribute}&v=1"));
        let errors = widget::error_messages(&Text::english(), &options.mistakes);
        assert!(
            errors.len() == 1 && errors[0].contains(expected),
            "{errors:?}"
        );
    }
}

#[test]
fn titles_count_the_rows_of_both_runs_and_stay_text() {
    let session = open("restart-before-failover", "&b.version=0.11");
    let embed = first_figure(&session, |form| {
        form.set_scene_title(&session, 0, "<b>a | b</b> 100%".into());
        form.set_scene_title(&session, 2, "It keeps the record".into());
    });

    let figure = describe(&embed, &session);
    for row in [
        "1. <b>a ¦ b</b> 100%",
        "2A. Broker 2 crashes",
        "2B. It keeps the record",
    ] {
        assert!(figure.contains(row), "{figure}");
    }
    let svg = embed.picture(&session, &Text::english()).svg;
    assert!(svg.contains("&lt;b&gt;a") && !svg.contains("<b>"));
}

#[test]
fn every_picture_warns_of_an_impossible_start() {
    let session = open("impossible-hw", "");
    for kind in FigureKind::RUN_KINDS {
        let embed = first_figure(&session, |form| form.choose_kind(kind, &session));
        let svg = embed.picture(&session, &Text::english()).svg;
        assert!(
            svg.contains("Broker 3 starts in the ISR without committed offsets 800–1099."),
            "{kind:?}"
        );
    }
}

#[test]
fn the_cause_names_an_impossible_start_and_an_exit() {
    for (script, expected) in [
        (
            "start_leader=1~broker_1_log=0:1200_hw=1100~broker_2_log=0:1150_hw=1100~broker_3_log=0:800~0_kill_1,2",
            "Broker 3 starts in the ISR without committed offsets 800–1099.",
        ),
        (
            "set_version=0.10~.kill_1~.start_1",
            "Broker 1 exited, because a restart must wait until the old session has expired",
        ),
    ] {
        let session = Session::from_link(&format!("?script={script}&v=1"));
        let answer = session.result().answer();
        let cause = highwater_i18n::answer::format_explanation(&Text::english(), answer).join(" ");
        assert!(cause.contains(expected), "{cause}");
    }
}

#[test]
fn a_short_answer_is_unknown_while_the_script_has_errors() {
    const UNKNOWN: &str = "Data: unknown (the script has errors)";
    let text = Text::english();
    for (script, expected) in [
        ("produce~kil_1", vec![UNKNOWN]),
        ("produce~.stop_3~kil_1&b.acks=1", vec![UNKNOWN; 2]),
        (
            "set_acks=1~pause-fetch_2,3~.produce~.kill_1~.await-fenced_1~.strt_1",
            vec![UNKNOWN],
        ),
    ] {
        let (session, options) = Session::of_widget(&format!("?script={script}&answer=short&v=1"));
        let ShortAnswer {
            results, reason, ..
        } = ShortAnswer::for_figure(&text, &session, AnswerLength::Short);
        let words: Vec<_> = results.iter().map(|(words, _)| words.as_str()).collect();
        assert_eq!((&words, reason.lines.len()), (&expected, 0), "{script}");

        let options = ExportOptions {
            figure: options.figure,
            ..ExportOptions::default()
        };
        let picture = Export::of(&session, &text, &options).svg;
        assert!(picture.contains(expected[0]), "{script}");
        assert!(!picture.contains("nothing lost"), "{script}");
    }
}

#[test]
fn data_says_when_an_unclean_election_would_recover_a_record() {
    let data = |steps: &str| {
        let session = Session::from_link(&format!("?script=set_min.isr=1~{steps}&v=1"));
        ShortAnswer::for_figure(&Text::english(), &session, AnswerLength::Short)
            .results
            .remove(0)
            .0
    };

    let offline = ".produce~.stop_2,3~.wipe_1~.start_2,3";
    assert!(data(offline).contains("an unclean election would recover it from brokers 2 and 3"));
    assert!(!data(&format!("{offline}~.await-fenced_1~.elect_unclean")).contains("m1 lost"));

    // Broker 2 would be elected, but only broker 3 has the record.
    let behind = data(".stop_2~.produce~.stop_3~.wipe_1~.start_2,3");
    assert!(
        behind.contains("m1 lost") && !behind.contains("recover"),
        "{behind}"
    );
}

#[test]
fn a_figures_reason_is_one_entry_that_names_the_cause_in_every_language() {
    for (script, cause) in [
        (
            "0_traffic_every_500ms_for_20s~5s_stop_2,3",
            "min.insync.replicas",
        ),
        (
            "0_traffic_every_500ms_for_60s~1s_pause-fetch_2~2s_freeze_3",
            "min.insync.replicas",
        ),
        ("set_acks=1~.stall_2,3~.produce~.kill_1", "acks=1"),
    ] {
        let session = Session::from_link(&format!("?script={script}&client=java&v=1"));
        for text in every_language() {
            let reason = ShortAnswer::for_figure(&text, &session, AnswerLength::Short)
                .reason
                .lines
                .concat();
            assert!(reason.contains(cause), "{script}: {reason}");
        }
        let english = ShortAnswer::for_figure(&Text::english(), &session, AnswerLength::Short)
            .reason
            .lines;
        assert!(
            english.len() == 1 && english[0].matches(". ").count() <= 1,
            "{english:?}"
        );
    }
}
