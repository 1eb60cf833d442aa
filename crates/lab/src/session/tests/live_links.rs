//! A link made during live play reopens that instant.

use highwater_core::kafka::ids::Millis;
use highwater_diagram::part::Parts;
use highwater_i18n::Text;
use highwater_summary::Part;
use highwater_summary::trial::SettingsChange;
use proptest::prelude::*;
use proptest::sample::{Index, select};

use super::guidance::flips;
use super::live::{RUNNING_CLUSTER_SCRIPT, playing_from};
use super::live_properties::{SCRIPTS, click};
use super::{at, set};
use crate::cause::Cause;
use crate::export::{Export, ExportOptions};
use crate::session::present::Present;
use crate::session::{Command, Session, library, views};
use crate::short_answer::ShortAnswer;
use crate::snippet::{Embed, EmbedForm};
use crate::toggle::Toggle;

const INCIDENT: &str =
    "?script=set_client=java~0_traffic_every_500ms_for_60s~3s_pause-fetch_2,3~7s_kill_1";

fn incident(parameters: &str) -> Session {
    Session::from_link(&format!("{INCIDENT}&{parameters}&v=1"))
}

fn named_mistakes(session: &Session) -> Vec<&str> {
    let mistakes = session.opened().unwrap().mistakes.iter();
    mistakes.map(|mistake| mistake.part.as_str()).collect()
}

fn assert_same_present(sent: &Session, opened: &Session, link: &str) {
    let text = Text::english();
    assert_eq!(named_mistakes(opened), [""; 0], "{link}");
    assert_eq!(opened.present(), sent.present(), "{link}");
    assert!(!opened.playing(), "{link}");
    let Some(now) = sent.present() else {
        return;
    };

    let selection_and_flip = |session: &Session| (session.selected(), session.flip_reply(&text));
    assert_eq!(
        selection_and_flip(opened),
        selection_and_flip(sent),
        "{link}"
    );

    let values_of_runs = |session: &Session| -> Vec<_> {
        let timelines = views::timelines_up_to(session, &views::timelines(session), now);
        let runs = session.runs().zip(timelines).map(|(result, timeline)| {
            let present = Present::new(&text, result, now);
            // The axes may differ, and the rows take their scale from the time axis.
            let rows = sent.row_context(result, Parts::ALL);
            (
                Part::ALL.map(|part| present.tile(part)),
                Cause::in_full(&text, result, Some(now)),
                rows.map(|context| result.record_snapshot(now, &context)),
                timeline,
            )
        });
        runs.collect()
    };
    assert!(values_of_runs(opened) == values_of_runs(sent), "{link}");
}

fn scripts() -> Vec<&'static str> {
    let built_in = ["four-toggles-traffic", "stalled-follower"];
    let built_in = built_in.map(|id| library::find(id).unwrap().text);
    let with_defaults = "set defaults=kafka version=3.9\ntraffic every 1s for 20s\n";
    [SCRIPTS, &built_in, &[with_defaults]].concat()
}

/// A click on the cluster, a flip, or one of the rarer commands that a link must keep.
fn command(session: &Session, kind: u8, choice: Index) -> Command {
    let settings = &session.scenario().settings;
    let flips = Toggle::ALL.into_iter().flat_map(|toggle| {
        let values = toggle.values(settings).into_iter();
        values.map(move |value| set(toggle.name(), &value))
    });
    let others = [
        Command::Undo,
        Command::Select(Some(1)),
        Command::Compare(SettingsChange::of("min.isr", 1)),
    ];
    match kind {
        0..4 => click(session, choice),
        4..8 => choice.get(&flips.collect::<Vec<_>>()).clone(),
        _ => choice.get(&others).clone(),
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(test_sample::count(64)))]

    #[test]
    fn random_clicks_flips_and_instants_survive_a_link(
        script in select(scripts()),
        actions in prop::collection::vec((0..9_u8, any::<Index>(), 0..5_000_u64), 1..6),
    ) {
        let mut session = playing_from(script, 0);
        for (kind, choice, wait) in actions {
            session.apply(command(&session, kind, choice));
            let later = session.playhead().at.plus(Millis(wait));
            session.apply(Command::Seek(session.instant_after_events_at(later)));
            session.apply(Command::PlayPause);
            session.apply(Command::Tick(130.0));

            let link = session.link(None);
            assert_same_present(&session, &Session::from_link(&link), &link);
        }
    }
}

#[test]
fn an_opened_link_has_the_flip_and_plays_on_or_skips_to_the_whole_run() {
    let mut session = incident("was.acks=1&at=20000&live=on");
    let reply = session.flip_reply(&Text::english()).join(" ");
    assert!(
        reply.starts_with("With acks=all") && reply.contains("Nothing is lost"),
        "{reply}"
    );
    assert!(
        session
            .link(None)
            .ends_with("was.acks=1&at=20000&live=on&v=1")
    );

    session.apply(Command::PlayPause);
    session.apply(Command::Tick(500.0));
    assert_eq!(session.present().map(|now| now.at), Some(Millis(20_500)));

    session.apply(Command::Last);
    let link = session.link(None);
    assert!(!link.contains("live="), "{link}");
    let answer = |session| ShortAnswer::for_lab(&Text::english(), session);
    assert_eq!(answer(&Session::from_link(&link)), answer(&session));
}

#[test]
fn a_link_without_traffic_has_the_flip_too() {
    let answer = |session: &Session| {
        let answer = ShortAnswer::for_lab(&Text::english(), session);
        (answer, session.no_effect())
    };
    for entry in test_sample::of(library::entries()) {
        let session = Session::new(entry.id);
        for flipped in Toggle::ALL.into_iter().flat_map(|it| flips(&session, it)) {
            let link = flipped.link(None);
            assert_eq!(
                answer(&Session::from_link(&link)),
                answer(&flipped),
                "{link}"
            );
        }
    }
}

#[test]
fn only_live_opens_live_play() {
    for (parameters, present) in [
        ("lang=en", None),
        ("at=20000", None),
        ("at=20000&live=off", None),
        ("at=end&live=on", None),
        ("live=on", Some(at(0))),
        ("LIVE=on&at=20s&WAS.Min.ISR=1", Some(at(20_000))),
    ] {
        let session = incident(parameters);
        assert_eq!(named_mistakes(&session), [""; 0], "{parameters}");
        assert_eq!(session.present(), present, "{parameters}");
    }
}

#[test]
fn going_back_to_a_link_drops_a_later_flip() {
    let mut session = playing_from(RUNNING_CLUSTER_SCRIPT, 5_000);
    session.apply(set("acks", "1"));
    let without_flip = session.link(None).replace("was.acks=all&", "");
    session.apply(Command::OpenLink(without_flip));
    assert!(session.is_live() && !session.has_flip());
}

#[test]
fn a_bad_value_is_named_and_the_rest_of_the_link_opens() {
    for (parameters, name, is_live, has_flip) in [
        ("live=yes&was.acks=1", "live", false, true),
        ("live=on&was.acks=2", "was.acks", true, false),
        (
            "live=on&was.elr=",
            "was.eligible.leader.replicas",
            true,
            false,
        ),
        ("live=on&was.retries=0", "was.retries", true, false),
        ("live=on&was.acks=1&was.elr=off", "was.elr", true, true),
    ] {
        let session = incident(&format!("at=20000&{parameters}"));
        assert_eq!(named_mistakes(&session), [name]);
        assert!(session.opened().unwrap().mistakes[0].place > INCIDENT.len());
        assert_eq!(session.playhead(), at(20_000));
        assert_eq!((session.is_live(), session.has_flip()), (is_live, has_flip));
    }

    let session = Session::from_link("?scenario=state-e&live=on&was.acks=1");
    assert_eq!(named_mistakes(&session), ["live"]);
    let message = session.opened().unwrap().mistakes[0].message(&Text::english());
    assert!(
        message.contains("expected a script with a step such as"),
        "{message}"
    );
}

#[test]
fn widgets_snippets_and_pictures_keep_the_whole_run() {
    let text = Text::english();
    let live = "at=20000&live=on&was.acks=1";
    let published = |parameters: &str| {
        let (widget, _) = Session::of_widget(&format!("{INCIDENT}&{parameters}&v=1"));
        assert!(!widget.is_live() && !widget.has_flip());

        let session = incident(parameters);
        let form = EmbedForm::new(text.locale());
        let embed = Embed::new(&session, &text, "https://lab.example/", form);
        let saved = Export::of(&widget, &text, &ExportOptions::default());
        (embed.frame_url(), embed.picture(&session, &text), saved)
    };
    assert!(published(live) == published("at=20000"));
}
