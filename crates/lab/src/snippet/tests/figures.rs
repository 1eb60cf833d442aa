//! The figure that each kind starts with, and its picture.

use super::*;
use crate::session::library;
use crate::toggle::Toggle;
use highwater_diagram::part::{FigurePart, PartView};
use highwater_diagram::view::TimelineView;

fn figure(link: &str, kind: FigureKind, text: &Text) -> (Session, Embed) {
    let (session, mut form) = (Session::from_link(link), EmbedForm::new(text.locale()));
    form.choose_kind(kind, &session);
    form.narrow = true;
    let embed = Embed::new(&session, text, SITE, form);
    (session, embed)
}

fn widget_of(link: &str, kind: FigureKind) -> (Session, widget::WidgetOptions) {
    let (_, embed) = figure(link, kind, &Text::english());
    let (session, options) = Session::of_widget(&embed.frame_url());
    assert_eq!(options.mistakes, [], "{link}");
    (session, options)
}

fn flipped(session: &Session, toggle: Toggle) -> Vec<Session> {
    let flip = |value| {
        let mut changed = session.clone();
        let name = toggle.name().to_owned();
        changed.apply(Command::SetSetting { name, value });
        changed
    };
    let values = toggle.values(&session.scenario().settings);
    values.into_iter().map(flip).collect()
}

fn changes_answer(session: &Session, toggle: Toggle) -> bool {
    flipped(session, toggle).iter().any(|changed| {
        let [before, after] = [session, changed].map(|run| run.result().answer());
        let mut parts = highwater_summary::Part::ALL.into_iter();
        parts.any(|part| after.differs(before, part))
    })
}

/// Broker 2 is in the ELR, and is the only one to return.
const ELR_MEMBER_RETURNS: &str = "0_produce~1s_stop_3~2s_stop_2~3s_kill_1~20s_start_2~30s_produce";

#[test]
fn unclean_election_and_elr_are_offered_even_if_each_hides_the_other() {
    let link = format!("?script={ELR_MEMBER_RETURNS}&unclean=true&elr=on&v=1");
    let (session, options) = widget_of(&link, FigureKind::Story);
    assert!(!changes_answer(&session, Toggle::Unclean));
    assert!(
        options
            .figure
            .controls
            .ends_with(&[Toggle::Unclean, Toggle::Elr])
    );
}

#[test]
fn a_worked_example_about_an_election_has_its_toggles_and_answer() {
    let start = "start_leader=1_isr=1,2,3";
    for settings in ["elr=on", "elr=off", "elr=off&unclean=true"] {
        let [plain, worked] = ["", start].map(|start| {
            let link = format!("?script={start}~{ELR_MEMBER_RETURNS}&{settings}&v=1");
            widget_of(&link, FigureKind::Story).1.figure
        });
        assert!(!worked.parts.has(FigurePart::Player), "{settings}");
        assert_eq!(worked.answer, AnswerLength::Short, "{settings}");
        assert_eq!(worked.controls, plain.controls, "{settings}");
        assert!(worked.controls.contains(&Toggle::Unclean), "{settings}");
    }
}

#[test]
fn a_story_offers_exactly_the_toggles_that_change_its_answer() {
    for id in ["four-toggles", "state-a", "state-e", "input-elr"] {
        let (session, options) = widget_of(&format!("?scenario={id}"), FigureKind::Story);
        for toggle in Toggle::ALL {
            let runs = match toggle {
                Toggle::Unclean => flipped(&session, Toggle::Elr),
                Toggle::Elr => flipped(&session, Toggle::Unclean),
                _ => vec![session.clone()],
            };
            let matters = runs.iter().any(|run| changes_answer(run, toggle));
            let offered = options.figure.controls.contains(&toggle);
            assert_eq!(offered, matters, "{id}: {toggle:?}");
        }
    }
    assert_eq!(
        widget_of("?scenario=state-a", FigureKind::Story)
            .1
            .figure
            .controls,
        [Toggle::Acks]
    );
}

#[test]
fn a_cluster_shows_the_marked_moment_unless_the_user_chose_another() {
    let (session, options) = widget_of("?scenario=leo-6-4-5", FigureKind::Cluster);
    assert_eq!(Some(session.playhead()), session.result().marked_instant());
    assert!(!options.figure.answer.is_shown() && options.figure.controls.is_empty());
    assert!(!options.figure.has_timelines_or_messages());
    let (session, _) = widget_of("?scenario=leo-6-4-5&at=700", FigureKind::Cluster);
    assert_eq!(session.playhead().at, Millis(700));

    let text = Text::english();
    let (session, embed) = figure("?scenario=leo-6-4-5", FigureKind::Cluster, &text);
    let alt = embed.picture(&session, &text).alt;
    assert!(
        alt.contains("Broker 1 LEO 6, HW 4; Broker 2 LEO 4, HW 4; Broker 3 LEO 5, HW 4."),
        "{alt}"
    );
    // The end is the lab's default, which its links omit. A widget would go to the marked moment
    // instead.
    let (last, _) = kind::playhead_choices(&text, &session)
        .pop()
        .expect("a scene");
    let mut form = embed.form;
    form.playhead = Some(last);
    let url = Embed::new(&session, &text, SITE, form).frame_url();
    assert!(Session::of_widget(&url).0.playhead().at >= Millis(3_000));
}

#[test]
fn a_table_compares_the_deciding_toggle_or_runs_a_and_b() {
    for (link, rows) in [
        ("?scenario=state-a", "acks=0 | acks=1 | acks=all"),
        ("?scenario=state-a&b.acks=1", "acks=all | acks=1"),
        (
            "?scenario=state-c",
            "min.insync.replicas=1 | min.insync.replicas=2 | min.insync.replicas=3",
        ),
    ] {
        assert_eq!(widget_of(link, FigureKind::Table).1.figure.rows, rows);
    }
    let text = Text::english();
    let (session, embed) = figure("?acks=1&b.acks=all", FigureKind::Table, &text);
    let alt = embed.picture(&session, &text).alt;
    assert!(alt.contains("acks=1: m3 lost after its ack;"), "{alt}");
    assert!(embed.picture_link_url().contains("embed.html?"));
}

#[test]
fn a_narrow_picture_has_no_text_below_10_px_on_a_phone() {
    let texts = highwater_i18n::every_language();
    let entries = library::entries().enumerate();
    for (place, entry) in test_sample::of(entries.filter(|(place, _)| place % 2 == 1)) {
        for kind in FigureKind::RUN_KINDS {
            let text = &texts[place % texts.len()];
            let (session, embed) = figure(&format!("?scenario={}", entry.id), kind, text);
            let picture = embed.picture(&session, text);
            let sizes = picture.svg.split("font-size").skip(1).map(|rest| {
                let rest = rest.trim_start_matches([':', '=', '"', ' ']);
                let digits: String = rest.chars().take_while(char::is_ascii_digit).collect();
                digits.parse::<u32>().expect("a size in px")
            });
            let smallest = sizes.min().expect("some text");
            assert!(
                smallest * TEXT_COLUMN_WIDTHS[1] >= 10 * picture.size.0,
                "{} {kind:?}: {smallest} px of {}",
                entry.id,
                picture.size.0
            );
            assert!(picture.svg.contains("example.org/kafka</tspan>"));
        }
    }
}

#[test]
fn a_ready_figure_keeps_its_options_in_the_form() {
    for kind in FigureKind::RUN_KINDS {
        let text = Text::english();
        let (session, mut embed) = figure("?scenario=state-e&at=600", kind, &text);
        (embed.form.figure.heading, embed.form.figure.caption) = ("A | b: c".into(), "50%.".into());
        let url = embed.with_measured_heights(Some([400, 500])).frame_url();
        let (opened, form) = EmbedForm::of_widget(&url, Locale::En);
        assert_eq!((form.kind, opened.text()), (kind, session.text()));
        assert_eq!(Embed::new(&opened, &text, SITE, form).frame_url(), url);
    }
}

#[test]
fn share_offers_every_part_that_can_be_hidden_and_each_changes_the_picture() {
    let (text, session) = (
        Text::english(),
        Session::from_link("?scenario=four-toggles&at=end"),
    );
    let mut offered = Vec::new();
    for kind in [FigureKind::Cluster, FigureKind::Story, FigureKind::Table] {
        let mut form = EmbedForm::new(text.locale());
        form.choose_kind(kind, &session);
        let draw = |form: &EmbedForm| {
            let embed = Embed::new(&session, &text, SITE, form.clone());
            assert_eq!(Session::of_widget(&embed.frame_url()).1.mistakes, []);
            embed.picture(&session, &text).svg
        };
        let whole = draw(&form);
        for part in form.hideable_parts(&session) {
            form.figure.set_part_visible(part, false);
            let without = draw(&form);
            assert_ne!(without, whole, "{part:?}");
            if form.hideable_parts(&session).contains(&FigurePart::Offsets) {
                form.figure.set_part_visible(FigurePart::Offsets, false);
                assert_ne!(draw(&form), without);
                form.figure.set_part_visible(FigurePart::Offsets, true);
                offered.push(FigurePart::Offsets);
            }
            form.figure.set_part_visible(part, true);
            offered.push(part);
        }
        assert_eq!(draw(&form), whole);
    }
    for part in FigurePart::of(PartView::IN_HIDE_ATTRIBUTE) {
        assert!(offered.contains(&part), "{part:?}");
    }
}

#[test]
fn typed_rows_outlive_another_kind_and_their_errors_are_reported() {
    let (text, session) = (Text::english(), Session::from_link("?scenario=state-c"));
    let mut form = EmbedForm::new(text.locale());
    let errors =
        |form: &EmbedForm| Embed::new(&session, &text, SITE, form.clone()).errors(&session, &text);
    form.choose_kind(FigureKind::Table, &session);
    assert_eq!(errors(&form), [""; 0]);
    form.figure.rows = "acks=1 | acks=al".to_owned();
    form.choose_kind(FigureKind::Story, &session);
    assert_eq!(errors(&form), [""; 0]);
    form.choose_kind(FigureKind::Table, &session);
    let [error, syntax] = &errors(&form)[..] else {
        panic!("{:?}", errors(&form));
    };
    assert!(error.starts_with("rows[2] acks: found `al`") && syntax.contains("acks=1 | acks=all"));
    (form.figure.rows, form.figure.columns) = ("acks=1|".repeat(7), "elr=on|elr=off".into());
    let limit = "The table has 7 rows, but only 6 fit: rows times columns may be at most 12.";
    assert_eq!(errors(&form), [limit]);
    (form.figure.rows, form.figure.columns) = ("acks=1".into(), "elr=on|".repeat(4));
    assert_eq!(errors(&form), ["The table has 4 columns, but only 3 fit."]);
    (form.figure.rows, form.figure.columns) = Default::default();
    assert!(errors(&form)[0].starts_with("The table has no rows"));

    form.choose_kind(FigureKind::Story, &session);
    (form.height, form.start) = ("tall".to_owned(), "soon".to_owned());
    assert_eq!(errors(&form).len(), 2);
}

#[test]
fn a_running_cluster_offers_only_the_parts_that_it_draws() {
    use FigurePart::{Epochs, Messages, Names, Slots};
    let offered = |script| {
        let session = Session::of_script(script);
        let mut form = EmbedForm::default();
        form.set_breakable(true, &session);
        let parts = form.hideable_parts(&session);
        [Messages, Epochs, Slots, Names].map(|part| parts.contains(&part))
    };
    assert_eq!(offered("traffic every 1s for 5s"), [false; 4]);
    // Retention needs cells instead of record rows.
    let with_cells = offered("traffic every 1s for 5s\nat 3s retention 1");
    assert_eq!(with_cells, [false, true, true, true]);
}

#[test]
fn a_table_keeps_its_last_part() {
    let mut form = EmbedForm::default();
    let session = Session::from_link("?scenario=state-c");
    form.choose_kind(FigureKind::Table, &session);
    for part in form.hideable_parts(&session) {
        form.figure.set_part_visible(part, false);
    }
    let hidden = ("hide", "data,copies,writes,settings".to_owned());
    assert!(form.figure.attributes().contains(&hidden));
}

#[test]
fn the_selected_kind_follows_the_diagrams() {
    let (session, mut form) = (
        Session::from_link("?scenario=state-e"),
        EmbedForm::default(),
    );
    for (view, expected) in [
        (TimelineView::Steps, None),
        (TimelineView::Charts, Some(FigureKind::Charts)),
        (TimelineView::Story, Some(FigureKind::Story)),
    ] {
        form.timeline_view = view;
        form.match_kind_to_diagrams(&session);
        assert_eq!(form.selected_kind(), expected);
    }
    form.figure.set_part_visible(FigurePart::Cluster, true);
    form.match_kind_to_diagrams(&session);
    assert_eq!(form.selected_kind(), Some(FigureKind::Cluster));
    assert_eq!(form.playhead, Some(link::Playhead::End));
}

#[test]
fn another_language_translates_a_ready_figure_but_not_the_authors_edits() {
    let translations = Locale::ALL.map(|locale| {
        let tag = locale.folder();
        widget::read(&format!(
            "?heading={tag}&caption={tag}&rows={tag}:%20acks=1"
        ))
        .figure
    });
    let mut form = EmbedForm::new(Locale::En);
    form.figure = translations[Locale::En as usize].clone();
    form.figure.caption = "Mine".into();
    form.set_locale(Locale::Ko, &translations);
    let figure = &form.figure;
    assert_eq!(
        [&figure.heading, &figure.caption, &figure.rows],
        ["ko", "Mine", "ko: acks=1"]
    );
}

#[test]
fn a_figure_names_the_missing_retries_only_if_a_send_needed_one() {
    let text = Text::english();
    for (query, is_named) in [
        ("acknowledged-by-one&rows=acks=0|acks=1|acks=all", true),
        ("acknowledged-by-one&acks=all", true),
        ("acknowledged-by-one&b.acks=all", true),
        ("acknowledged-by-one", false),
        ("acks-with-retries&rows=acks=0|acks=1|acks=all", false),
        ("state-c&retries=1", false),
    ] {
        let (session, form) = EmbedForm::of_widget(&format!("?scenario={query}&v=1"), Locale::En);
        let picture = Embed::new(&session, &text, SITE, form).picture(&session, &text);
        assert_eq!(picture.svg.contains("retries=0<"), is_named, "{query}");
    }
}
