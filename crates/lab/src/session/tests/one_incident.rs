//! The list, Charts and the stage show one incident: the opening moment, the chips and the columns.

use highwater_core::kafka::message::Node;
use highwater_diagram::charts::Frame;
use highwater_diagram::cluster::records::RowStrip;
use highwater_diagram::part::Parts;
use highwater_i18n::{Locale, Text};

use super::at;
use crate::export::{Export, ExportOptions};
use crate::figure::AnswerLength;
use crate::link::{Playhead, script, widget};
use crate::session::{Command, Session, views};
use crate::short_answer::ShortAnswer;
use crate::snippet::{Embed, EmbedForm, FigureKind};

const LOSS: &str = "set acks=1\nat 3.4s pause-fetch 2\nat 12.1s kill 1";
const CRASH: &str = "at 10.6s kill 1";
const STALL: &str = "at 3.2s pause-fetch 2";

fn link(steps: &str, rest: &str) -> String {
    let text = format!("set client=java\nat 0 traffic every 500ms for 60s\n{steps}");
    let (settings, steps): (Vec<_>, Vec<_>) = text.lines().partition(|it| it.starts_with("set "));
    let mut link = "?script=".to_owned();
    let text = [settings, steps].concat().join("\n");
    crate::link::query::encode(&mut link, &script::shorten(&text));
    format!("{link}{rest}&v=1")
}

fn opening(steps: &str, rest: &str) -> u64 {
    Session::for_lab(&link(steps, rest)).playhead().at.0
}

#[test]
fn the_lab_opens_just_after_a_loss_or_halfway_into_the_key_phase() {
    assert_eq!(opening(LOSS, ""), 21_375 + 700);
    // The controller notices the crash at 19.125 s.
    assert_eq!(opening(CRASH, "") / 100, 148);
    // The stall lasts over 40 s.
    assert_eq!(opening(STALL, ""), 3_200 + 5_000);
}

#[test]
fn a_moment_a_check_a_comparison_and_a_figure_keep_their_opening() {
    assert_eq!(opening(LOSS, "&at=5000"), 5_000);

    let checked = format!("{CRASH}\nat 30s check");
    for link in [
        link(&checked, ""),
        link(CRASH, "&b.acks=1"),
        link(CRASH, "&view=story"),
    ] {
        let figure = Session::from_link(&link);
        assert_eq!(Session::for_lab(&link).playhead(), figure.playhead());
    }

    let (figure, _) = Session::of_widget(&link(LOSS, ""));
    assert_ne!(figure.playhead().at.0, opening(LOSS, ""));
}

#[test]
fn a_link_has_its_moment_only_where_the_two_openings_differ() {
    let lab = Session::for_lab(&link(LOSS, ""));
    assert_eq!(lab.link_view(None).playhead, None);

    // From the lab to a figure.
    let text = Text::english();
    let mut form = EmbedForm::new(Locale::En);
    form.choose_kind(FigureKind::Charts, &lab);
    let url = Embed::new(&lab, &text, "https://example.org/", form).frame_url();
    let query = url.split_once('?').unwrap().1.split('#').next().unwrap();
    let (figure, options) = Session::of_widget(query);
    assert_eq!(options.figure.answer, AnswerLength::Why);
    assert_eq!(figure.playhead().at, lab.playhead().at);

    // From a published figure to the lab.
    let (figure, _) = Session::of_widget(&link(LOSS, ""));
    assert!(matches!(
        figure.link_view(None).playhead,
        Some(Playhead::At(..))
    ));
    let reopened = Session::for_lab(&figure.link(None));
    assert_eq!(reopened.playhead(), figure.playhead());
}

fn drawn_chips(session: &Session, frame: Frame) -> Vec<String> {
    let charts = views::charts(&Text::english(), session, Parts::ALL);
    let chips = charts.with_chips(session.chips()).svg(frame).chips;
    chips.into_iter().map(|it| it.chip.label).collect()
}

#[test]
fn charts_has_the_times_of_the_list_as_far_as_it_has_room() {
    let session = Session::for_lab(&link(LOSS, ""));
    let entries = ShortAnswer::for_lab(&Text::english(), &session)
        .reason
        .entries;
    let times: Vec<String> = entries.iter().map(|it| it.time()).collect();
    assert_eq!(times, ["3.4 s", "12.1 s", "21.4 s"]);
    assert_eq!(drawn_chips(&session, Frame::of_width(900)), times);

    let narrow = drawn_chips(&session, Frame::of_width(140));
    assert!(narrow.len() < 3 && narrow.contains(&times[2]), "{narrow:?}");

    let low = Frame {
        height: Some(100),
        ..Frame::of_width(900)
    };
    assert_eq!(drawn_chips(&session, low), [""; 0]);
    assert_eq!(Session::for_lab(&link(LOSS, "&b.acks=all")).chips(), None);
}

#[test]
fn live_play_has_only_the_chips_of_its_past() {
    let mut session = Session::for_lab(&link(LOSS, ""));
    session.cue_live_play();
    session.apply(Command::Seek(at(15_000)));
    let chips = session.chips().unwrap();
    assert!(!chips.is_empty() && chips.iter().all(|it| it.at.0 <= 15_000));
}

#[test]
fn a_reply_stands_above_the_list() {
    let mut session = Session::for_lab(&link(LOSS, ""));
    session.apply(Command::SetSetting {
        name: "acks".into(),
        value: "all".into(),
    });
    let reason = ShortAnswer::for_lab(&Text::english(), &session).reason;
    assert!(!reason.reply.is_empty() && !reason.entries.is_empty());
}

#[test]
fn why_means_short_where_a_figure_has_no_single_list() {
    for rest in ["&rows=acks=1", "&buttons=crash", "&question=lost"] {
        let options = widget::read(&link(LOSS, &format!("&answer=why{rest}")));
        assert_eq!(options.figure.answer, AnswerLength::Short, "{rest}");
    }

    let (pair, _) = Session::of_widget(&link(LOSS, "&b.acks=all"));
    let [why, short] = [AnswerLength::Why, AnswerLength::Short]
        .map(|length| ShortAnswer::for_figure(&Text::english(), &pair, length));
    assert_eq!(why, short);
}

#[test]
fn only_a_picture_with_why_has_the_list_and_its_chips() {
    let times = |answer: &str| {
        let (session, options) = Session::of_widget(&link(LOSS, &format!("&answer={answer}")));
        let options = ExportOptions {
            figure: options.figure,
            ..ExportOptions::default()
        };
        let svg = Export::of(&session, &Text::english(), &options).svg;
        svg.matches(">12.1 s<").count()
    };
    assert_eq!(["why", "short", "on"].map(times), [2, 0, 0]);
}

#[test]
fn the_stage_folds_old_records_and_keeps_a_mark_for_each_new_one() {
    let mut session = Session::for_lab(&link(CRASH, ""));
    let mut marks_at = |ms| {
        session.apply(Command::Seek(at(ms)));
        let result = session.result();
        let context = session.stage_context(result);
        let snapshot = result.stage_snapshot(session.playhead(), &context, None);
        let text = Text::english();
        let strip = RowStrip::new(&text, &snapshot, Node::Producer, Parts::ALL, 484).unwrap();

        let sent = snapshot.records.as_ref().unwrap().sent;
        assert_eq!(strip.record_at(strip.centre_of(sent)), Some(sent));
        assert!(strip.centre_of(sent) < 484.0);
        (sent, strip.markup().matches('M').count())
    };
    assert_eq!(marks_at(20_200), (40, 40));
    // One block takes three of the 48 columns.
    assert_eq!(marks_at(24_700), (49, 46));
    let (sent, marks) = marks_at(59_700);
    assert!(sent == 119 && (40..48).contains(&marks), "{marks}");
}
