//! Typed titles, while the rows of their figure change.

use super::*;

const STEPS: &str = "1s_produce~2s_stop_3~3s_produce~4s_kill_1";

fn open(steps: &str) -> Session {
    Session::from_link(&format!("?script={steps}&v=1"))
}

/// A draft of [`STEPS`] with titles for the second send and for the election.
fn titled_draft() -> Draft {
    let session = open(STEPS);
    let mut form = EmbedForm::first_choices(&session, FigureKind::Story, Locale::En);
    form.set_scene_title(&session, 2, "Second send".into());
    form.set_scene_title(&session, 4, "Election".into());
    Draft {
        session,
        form,
        page_locale: Locale::En,
        is_reopened: false,
    }
}

/// Each typed title with the generated one that it replaces, and then the dropped titles.
fn placed(session: &Session, form: EmbedForm) -> Vec<String> {
    let text = Text::english();
    let embed = Embed::new(session, &text, SITE, form);
    let fields = embed.title_fields(session, &text).into_iter();
    let typed = fields.filter(|it| !it.typed.is_empty());
    let dropped = embed.dropped_titles().iter();
    typed
        .map(|it| format!("{}: {}", it.typed, it.generated))
        .chain(dropped.map(|title| format!("{title}: dropped")))
        .collect()
}

const ELECTION: &str = "Election: The controller declares broker 1 dead";

#[test]
fn a_title_follows_its_row_through_an_edit_or_is_dropped() {
    let draft = titled_draft();
    for (steps, expected) in [
        (STEPS.to_owned(), ["Second send: Send m2", ELECTION]),
        (
            format!("0_produce_3~{STEPS}"),
            ["Second send: Send m5", ELECTION],
        ),
        (
            STEPS.replace("1s_produce~", ""),
            ["Second send: Send m1", ELECTION],
        ),
        (
            STEPS.replace("1s_produce~2s_stop_3~", ""),
            ["Second send: Send m1", ELECTION],
        ),
        (
            STEPS.replace("~3s_produce", ""),
            [ELECTION, "Second send: dropped"],
        ),
        (
            STEPS.replace("kill_1", "kill_2"),
            ["Second send: Send m2", "Election: dropped"],
        ),
    ] {
        let edited = open(&steps);
        assert_eq!(
            placed(&edited, draft.resume(&edited, &Text::english())),
            expected
        );

        // The address bar carries the figure through a reload.
        let mut drafts = Drafts::default();
        let address = edited.link(None) + &draft.fragment(&edited);
        let reloaded = drafts.open(&address, &edited, Locale::En).unwrap();
        let kept: Vec<_> = expected
            .into_iter()
            .filter(|it| !it.ends_with("dropped"))
            .collect();
        assert_eq!(placed(&edited, reloaded.form.clone()), kept);
    }
}

#[test]
fn a_title_follows_its_row_in_any_order_of_the_steps() {
    let start = "set_fetch=manual~start_leader=1~broker_1_log=0:9";
    let steps = ["fetch_2_rounds=2", "fetch_3_rounds=2", "produce_2"];
    let reordered = |order: [usize; 3]| {
        let steps = order.map(|index| steps[index]).join("~.");
        open(&format!("{start}~.{steps}"))
    };
    // The start section has the first row.
    let first_row = 1;

    let session = reordered([0, 1, 2]);
    let mut form = EmbedForm::first_choices(&session, FigureKind::Story, Locale::En);
    for (index, step) in steps.into_iter().enumerate() {
        form.set_scene_title(&session, first_row + index, step.into());
    }
    let draft = Draft {
        session,
        form,
        ..titled_draft()
    };

    for order in [[1, 0, 2], [0, 2, 1], [1, 2, 0], [2, 0, 1], [2, 1, 0]] {
        let form = draft.resume(&reordered(order), &Text::english());
        assert_eq!(form.titled_rows.dropped, [""; 0], "{order:?}");
        assert_eq!(
            form.figure.scene_titles[first_row..first_row + 3],
            order.map(|index| steps[index])
        );
    }
}

#[test]
fn the_titles_of_a_reopened_figure_follow_their_rows() {
    let mut drafts = Drafts::default();
    let link = format!("?script={STEPS}&v=1#scene-titles=||Second%20send||Election");
    let draft = drafts.open(&link, &open(STEPS), Locale::En).unwrap();

    let edited = open(&format!("0_produce_3~{STEPS}"));
    let form = draft.resume(&edited, &Text::english());
    assert_eq!(placed(&edited, form), ["Second send: Send m5", ELECTION]);
}

#[test]
fn a_title_returns_with_its_row_when_the_time_range_changes() {
    let Draft {
        session, mut form, ..
    } = titled_draft();
    for (start, expected) in [
        ("2500ms", ["Second send: Send m2", ELECTION]),
        ("3900ms", [ELECTION, "Second send: dropped"]),
        ("", ["Second send: Send m2", ELECTION]),
    ] {
        form.start = start.into();
        assert_eq!(placed(&session, form.clone()), expected, "{start}");
    }
}
