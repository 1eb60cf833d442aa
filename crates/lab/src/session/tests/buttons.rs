//! A widget whose readers can break its cluster.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Action;
use highwater_diagram::part::{FigurePart, PartView};
use highwater_i18n::{Locale, Text};

use crate::controls::Controls;
use crate::export::{Export, ExportOptions};
use crate::figure::{fragment, published};
use crate::link::RUNNING_CLUSTER_QUERY;
use crate::link::widget::{self, Height, WidgetOptions, error_messages};
use crate::session::{Command, Session};
use crate::snippet::{Embed, EmbedForm, Platform};

fn open(attributes: &str) -> (Session, WidgetOptions) {
    Session::of_widget(&RUNNING_CLUSTER_QUERY.replace("&v=1", &format!("&{attributes}&v=1")))
}

fn play(session: &mut Session, seconds: u64) {
    if !session.playing() {
        session.apply(Command::PlayPause);
    }
    for _ in 0..seconds {
        session.apply(Command::Tick(1_000.0));
    }
}

/// The buttons of each card.
fn cards(session: &Session, options: &WidgetOptions) -> Vec<String> {
    let snapshot = session.result().cluster_snapshot(session.playhead(), false);
    let controls = Controls::Only(options.figure.buttons);
    let labels = |node: Node| {
        let offer = controls.node_controls(&Text::english(), &snapshot, node);
        assert_eq!(offer.menu, []);
        let labels: Vec<_> = offer.buttons.into_iter().map(|it| it.label).collect();
        labels.join(", ")
    };
    let nodes = snapshot.brokers.iter().map(|it| Node::Broker(it.id));
    nodes.map(labels).collect()
}

#[test]
fn brokers_have_the_chosen_buttons_and_their_repairs() {
    for (list, leader, follower) in [
        ("crash", "Crash", "Crash"),
        ("pause", "", "Stall"),
        ("stop", "Shut down", "Shut down"),
        (
            "Stop,%20pause,crash",
            "Shut down, Crash",
            "Stall, Shut down, Crash",
        ),
    ] {
        let (session, options) = open(&format!("buttons={list}"));
        assert_eq!(options.mistakes, []);
        assert_eq!(cards(&session, &options), [leader, follower, follower]);
    }

    let (mut session, options) = open("buttons=crash,pause");
    session.apply(Command::Act(Action::PauseFetch(BrokerId(2))));
    session.apply(Command::Act(Action::Kill(BrokerId(3))));
    assert_eq!(
        cards(&session, &options),
        ["Crash", "Resume, Crash", "Restart"]
    );
}

#[test]
fn it_opens_paused_a_few_seconds_in_and_a_click_starts_it() {
    for extra in [
        "",
        "&at=end",
        "&question=lost&start=5s&end=9s",
        "&view=messages",
    ] {
        let (mut session, options) = open(&format!("buttons=crash{extra}"));
        assert!(session.is_live() && !session.playing(), "{extra}");
        assert!(session.question().is_none(), "{extra}");
        assert_eq!(session.playhead().at, Millis(2_400));
        assert_eq!(options.collapsed_heights(), [860, 960]);

        session.apply(Command::Act(Action::Kill(BrokerId(1))));
        assert!(session.playing() && session.is_live(), "{extra}");
    }
}

#[test]
fn it_opens_after_some_sends_but_before_the_first_fault() {
    for (script, ms) in [
        ("at 0 traffic every 50ms for 9s", 2_400),
        ("at 0 traffic every 5s for 60s", 5_400),
        ("at 4s traffic every 500ms for 9s", 6_400),
        ("at 0 traffic every 500ms for 1s", 900),
        ("at 0 traffic every 500ms for 9s\nat 1200ms kill 1", 1_100),
        ("at 0 kill 1\nat 0 traffic every 500ms for 9s", 0),
    ] {
        let mut session = Session::of_script(script);
        session.cue_running_cluster();
        assert_eq!(session.present().map(|now| now.at.0), Some(ms), "{script}");
    }
}

#[test]
fn by_default_it_shows_the_acks_chart_and_the_cluster() {
    for (show, expected) in [
        ("", "acks cluster"),
        ("&show=lag", "lag"),
        ("&show=lag,cluster", "lag cluster"),
        ("&show=messages", "acks cluster"),
    ] {
        let parts = open(&format!("buttons=crash{show}")).1.figure.parts;
        let shown = FigurePart::of(PartView::IN_SHOW_ATTRIBUTE).filter(|part| parts.has(*part));
        assert_eq!(
            shown.map(FigurePart::name).collect::<Vec<_>>().join(" "),
            expected
        );
    }
}

#[test]
fn only_buttons_extend_the_traffic() {
    for (attributes, is_sending) in [("buttons=crash", true), ("answer=on", false)] {
        let (mut session, _) = open(attributes);
        play(&mut session, 70);
        assert_eq!(session.is_sending(), is_sending);
    }
}

#[test]
fn a_wrong_value_or_a_script_without_traffic_is_reported() {
    let without_traffic = Session::of_widget("?scenario=state-e&buttons=crash&v=1");
    for ((session, options), expected) in [
        (open("buttons=crush"), "buttons: found `crush`"),
        (open("buttons="), "pause"),
        (without_traffic, "buttons: found a script without traffic"),
    ] {
        let messages = error_messages(&Text::english(), &options.mistakes);
        assert!(
            messages.len() == 1 && messages[0].contains(expected),
            "{messages:?}"
        );
        assert!(!options.figure.has_buttons() && !session.is_live());
    }
}

#[test]
fn the_lab_link_has_the_clicks_and_the_caption_still_applies() {
    let (original, options) = open("buttons=crash");
    let mut session = original.clone();
    play(&mut session, 3);
    session.apply(Command::Act(Action::Kill(BrokerId(1))));
    assert!(session.has_same_settings(&original));

    let link = session.figure_link(&options.figure, Height::Auto, "en");
    let reopened = Session::from_link(&link);
    assert_eq!(reopened.opened().unwrap().mistakes, []);
    assert!(reopened.text().contains("kill 1"));
    assert_eq!(reopened.scenario(), session.scenario());
}

#[test]
fn the_picture_shows_the_cluster_before_the_authors_own_fault() {
    for (fault, offsets) in [("", "LEO 4, HW 4"), ("~1200_kill_1", "LEO 2, HW 2")] {
        let query = RUNNING_CLUSTER_QUERY.replace("&v=1", &format!("{fault}&buttons=crash&v=1"));
        let (session, WidgetOptions { figure, .. }) = Session::of_widget(&query);
        let options = ExportOptions {
            figure,
            ..ExportOptions::default()
        };

        let Export { svg, alt, link, .. } = Export::of(&session, &Text::english(), &options);
        assert!(alt.contains(&format!("Broker 1 {offsets}")), "{alt}");
        assert!(!svg.contains(">crashed") && !svg.contains(">Writes"));
        assert!(link.contains("buttons=crash"), "{link}");
    }
}

#[test]
fn every_snippet_format_keeps_the_buttons() {
    let text = Text::english();
    let session = Session::from_link(RUNNING_CLUSTER_QUERY);
    for platform in Platform::ALL {
        let mut form = EmbedForm::new(Locale::En);
        form.set_platform(platform);
        form.set_breakable(true, &session);
        let embed = Embed::new(&session, &text, "https://a.example/", form.clone());
        assert!(embed.errors(&session, &text).is_empty());

        // Medium's snippet is the lab link itself.
        let code = embed.with_fallback_text(&session, &text).code();
        let link = published::lab_link(&code).unwrap_or(code);
        let figure = widget::read(&fragment::widget_query(&link).unwrap()).figure;
        assert_eq!(
            figure.attributes(),
            form.figure.attributes(),
            "{platform:?}"
        );
        assert_eq!(figure.buttons.attribute(), "crash,pause");
        assert_eq!(figure.controls.len(), 4);
        assert!(FigurePart::of(&[PartView::Timelines]).all(|part| figure.parts.has(part)));
    }
}

#[test]
fn the_labs_hint_loses_acknowledged_records() {
    for gap in [2, 5, 10] {
        let (mut session, _) = open("buttons=crash,pause&acks=1");
        let [one, two, three] = [1, 2, 3].map(BrokerId);
        for action in [
            Action::PauseFetch(three),
            Action::PauseFetch(two),
            Action::Kill(one),
        ] {
            play(&mut session, gap);
            session.apply(Command::Act(action));
        }
        assert!(session.result().verdict.acknowledged_lost().count() > 0);
    }
}
