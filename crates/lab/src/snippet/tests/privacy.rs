//! A figure holds the run that it shows, and nothing else of the editor's text.

use highwater_diagram::side::Side;

use super::*;
use crate::export::metadata;
use crate::figure::TableEntry;
use crate::session::naming;

const COMMENTED: &str = "title Outage # hunter2\n# INC-4711 customer Acme, db password hunter2\nset acks=1\nproduce\nkill 1\n";

fn figure(session: &Session, kind: FigureKind, platform: Platform, rows: &str) -> Embed {
    let mut form = EmbedForm {
        platform,
        ..EmbedForm::new(Locale::En)
    };
    form.choose_kind(kind, session);
    if !rows.is_empty() {
        form.figure.rows = rows.to_owned();
    }
    Embed::new(session, &Text::english(), SITE, form)
}

fn assert_has_no_secret(embed: Embed, session: &Session) {
    let text = Text::english();
    assert_eq!(embed.errors(session, &text), [""; 0]);
    for published in [
        embed.picture(session, &text).svg,
        embed.picture_file_name(),
        embed.preview_url(None),
        embed.with_fallback_text(session, &text).code(),
    ] {
        assert!(!published.contains("hunter2"), "{published}");
    }
}

fn reopened(picture: &Export) -> Session {
    Session::from_link(&metadata::link(picture.svg.as_bytes()).expect("a link"))
}

#[test]
fn only_a_link_keeps_the_comments() {
    let mut session = Session::of_script(COMMENTED);
    session.apply(Command::Compare(
        highwater_summary::trial::SettingsChange::of("acks", "all"),
    ));
    assert_eq!(&**Session::from_link(&session.link(None)).text(), COMMENTED);

    for platform in Platform::ALL {
        assert_has_no_secret(figure(&session, FigureKind::Story, platform, ""), &session);
    }
    for kind in FigureKind::RUN_KINDS {
        assert_has_no_secret(figure(&session, kind, Platform::Html, ""), &session);
    }

    let picture = Export::of(&session, &Text::english(), &ExportOptions::default());
    let again = reopened(&picture);
    assert_eq!(
        &**again.text(),
        "title Outage\nset acks=1\nproduce\nkill 1\n"
    );
    assert!(again.compared().is_some());
}

#[test]
fn a_titles_comment_stays_in_the_editor_and_out_of_the_name() {
    let text = Text::english();
    for (title, name) in [
        ("Outage # INC-4711", "Outage"),
        ("Bug #7 # INC-4711", "Bug #7"),
        ("# INC-4711", "Your scenario"),
    ] {
        let mut session = Session::of_script(&format!("title {title}\nproduce\n"));
        session.apply(Command::SetSetting {
            name: "acks".into(),
            value: "1".into(),
        });
        let script = format!("title {title}\nset acks=1\nproduce\n");
        assert_eq!(**session.text(), script);

        assert_eq!(naming::name(&text, &session), name);
        assert!(!naming::file_name(&text, &session, Side::A).contains("4711"));
        assert!(!session.for_publishing().link(None).contains("4711"));
    }
}

#[test]
fn the_rows_of_a_table_lose_their_comments() {
    let session = Session::of_script(COMMENTED);
    let rows = format!(
        "Own: {} | Pasted: {SITE}{} | Typed: script=produce_!h_hunter2 acks=0 | acks=all",
        TableEntry::of_session(&session).run,
        session.link(None)
    );

    let table = figure(&session, FigureKind::Table, Platform::Html, &rows);
    assert!(
        table
            .code()
            .contains("Typed: script=produce acks=0| acks=all")
    );
    assert_has_no_secret(table, &session);
}

#[test]
fn a_picture_of_a_script_with_errors_holds_the_run_that_it_draws() {
    let mut typed = Session::of_script(COMMENTED);
    typed.apply(Command::EditText("produce 5\nkil 1 hunter2\n".to_owned()));
    let linked = Session::from_link("?script=produce_5~kil_1_hunter2&v=1");

    let text = Text::english();
    for session in [typed, linked] {
        let embed = figure(&session, FigureKind::Story, Platform::Html, "");
        for picture in [
            embed.picture(&session, &text),
            Export::of(&session, &text, &ExportOptions::default()),
        ] {
            let again = reopened(&picture);
            assert!(again.errors().is_empty());
            assert_eq!(**again.scenario(), session.scenario().with_public_title());
        }
        assert_has_no_secret(embed, &session);
    }
}

#[test]
fn the_urls_that_an_author_pastes_lose_their_credentials() {
    let session = Session::from_link(LAB);
    let rows = "Pasted: https://me:hunter2@lab.example/?scenario=state-a&v=1 | acks=all";
    let table = figure(&session, FigureKind::Table, Platform::Html, rows);
    assert_has_no_secret(table, &session);

    for platform in Platform::ALL {
        let form = EmbedForm {
            platform,
            picture: true,
            picture_url: " https://me:hunter2@blog.example/a.png".to_owned(),
            ..EmbedForm::new(Locale::En)
        };
        let embed = Embed::new(&session, &Text::english(), SITE, form);
        assert_has_no_secret(embed, &session);
    }
}

fn with_heading(session: &Session, kind: FigureKind, platform: Platform) -> Embed {
    let mut form = EmbedForm {
        platform,
        ..EmbedForm::new(Locale::En)
    };
    form.choose_kind(kind, session);
    form.figure.heading = "Public".to_owned();
    Embed::new(session, &Text::english(), SITE, form)
}

#[test]
fn a_heading_replaces_the_title_everywhere() {
    for script in [
        "title hunter2\nproduce\n",
        "set client=java acks=1\r\n  Title  Acme hunter2 # note\r\nproduce\r\nkill 1\r\n",
    ] {
        let session = Session::of_script(script);
        assert_eq!(**session.errors(), []);
        for platform in Platform::ALL {
            assert_has_no_secret(
                with_heading(&session, FigureKind::Story, platform),
                &session,
            );
        }
        for kind in FigureKind::RUN_KINDS {
            assert_has_no_secret(with_heading(&session, kind, Platform::Html), &session);
        }

        let mut options = ExportOptions::default();
        options.figure.heading = "Public".to_owned();
        let picture = Export::of(&session, &Text::english(), &options);
        assert!(!picture.svg.contains("hunter2"), "{}", picture.link);
        assert_eq!(
            reopened(&picture).scenario().steps,
            session.scenario().steps
        );
        assert!(session.for_publishing().link(None).contains("hunter2"));
    }
}

#[test]
fn a_built_in_scenario_keeps_its_id_under_a_heading() {
    let session = Session::from_link("?scenario=four-toggles&elr=on&v=1");
    let code = with_heading(&session, FigureKind::Story, Platform::Html).code();
    assert!(code.contains("?scenario=four-toggles&"), "{code}");
}

#[test]
fn a_rows_label_replaces_its_title() {
    let session = Session::from_link(LAB);
    let rows = "Public: script=title_hunter2~produce | script=title_Shown~produce";
    let table = figure(&session, FigureKind::Table, Platform::Html, rows);
    assert!(table.code().contains("title_Shown"));
    assert_has_no_secret(table, &session);
}
