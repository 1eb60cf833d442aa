//! A figure that is resumed after its run was edited.

use super::*;
use crate::link::Playhead;
use crate::toggle::Toggle;

const HEALTHY: &str = "?script=0_produce~1s_produce&v=1";
const ALONE: &str = "?script=0_produce~1s_stop_2~2s_stop_3~3s_produce&v=1";

/// Makes a figure of the run `from`, and resumes it with the run `to`.
fn resume(kind: FigureKind, [from, to]: [&str; 2], change: impl Fn(&mut EmbedForm)) -> EmbedForm {
    let (session, mut form) = (Session::from_link(from), EmbedForm::new(Locale::En));
    form.choose_kind(kind, &session);
    change(&mut form);
    let draft = Draft {
        session,
        form,
        page_locale: Locale::En,
        is_reopened: false,
    };
    draft.resume(&Session::from_link(to), &Text::english())
}

#[test]
fn an_edited_run_keeps_the_authors_choices_and_gets_its_own_defaults() {
    let write = |form: &mut EmbedForm| {
        (form.figure.heading, form.figure.caption) = ("Title".into(), "Caption".into());
        (form.locale, form.end) = (Locale::Ko, "1s".into());
        form.figure.set_part_visible(FigurePart::Settings, false);
    };
    for kind in FigureKind::RUN_KINDS {
        let mut expected = EmbedForm::new(Locale::En);
        expected.choose_kind(kind, &Session::from_link(ALONE));
        if kind == FigureKind::Table {
            let first_rows = "acks=0 | acks=1 | acks=all";
            assert_ne!(expected.figure.rows, first_rows);
            expected.figure.rows = first_rows.into();
        }
        write(&mut expected);
        assert_eq!(resume(kind, [HEALTHY, ALONE], write), expected);
    }
    let choose = |form: &mut EmbedForm| form.figure.controls = vec![Toggle::Elr];
    let form = resume(FigureKind::Story, [HEALTHY, ALONE], choose);
    assert_eq!(form.figure.controls, [Toggle::Elr]);
}

#[test]
fn a_chosen_moment_stays_while_the_run_has_it() {
    let moments = kind::playhead_choices(&Text::english(), &Session::from_link(ALONE));
    let mut inner = moments
        .iter()
        .map(|(at, _)| *at)
        .filter(|at| *at != Playhead::End);
    let (first, late) = (inner.next().expect("a scene"), Playhead::At(2_500, 0));
    let longer = ALONE.replace("&v", "~5s_start_2&v");
    for (chosen, to, expected) in [(first, &*longer, first), (late, HEALTHY, Playhead::End)] {
        let choose = |form: &mut EmbedForm| form.playhead = Some(chosen);
        let form = resume(FigureKind::Cluster, [ALONE, to], choose);
        assert_eq!(form.playhead, Some(expected));
    }
}

#[test]
fn rows_of_settings_follow_the_run_unless_the_table_collects_runs() {
    let runs = ["?scenario=state-a&v=1", ALONE];
    for (typed, expected) in [
        ("Fast: acks=1 | rf=5", "Fast: acks=1 | rf=5"),
        (
            "Fast: acks=1 | scenario=state-b",
            "Fast: scenario=state-a acks=1 | scenario=state-b",
        ),
    ] {
        let form = resume(FigureKind::Table, runs, |form| {
            form.figure.rows = typed.into()
        });
        assert_eq!(form.figure.rows, expected);
    }
}
