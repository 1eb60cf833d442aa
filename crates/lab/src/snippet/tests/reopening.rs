//! A published figure comes back from its link, its snippet and its picture, and outlasts an edit
//! of its run.

use highwater_diagram::view::TimelineView;
use highwater_i18n::every_language;
use proptest::prelude::*;
use proptest::sample::{Index, select, subsequence};

use super::*;
use crate::export::metadata;
use crate::figure::TableEntry;
use crate::link::widget::PredictionKind;
use crate::open_file;
use crate::toggle::Toggle;

const RUNS: &[&str] = &[
    "?scenario=state-e&unclean=true&v=1",
    "?scenario=leo-6-4-5&v=1",
    "?scenario=acknowledged-by-one&b.acks=all&v=1",
    "?scenario=acknowledged-by-one&at=524&record=2&v=1",
    "?script=title_한_번_!h1~0_produce~1s_stop_2~2s_produce&acks=1&v=1",
    "?script=0_produce~600_kill_1&version=0.10&v=1",
];
/// Changes of a setting, each of which alters the defaults of some figures.
const EDITS: &[(&str, &str)] = &[
    ("acks", "all"),
    ("acks", "0"),
    ("client", "java"),
    ("min.insync.replicas", "1"),
];
/// Text with the characters that mean something in a URL, in HTML, in Markdown or in a row.
const WORDS: &str = "(a|가|水| |&|&amp;|#|%41|\\+|=|\\?|\"|<|\\)|\\.|`|: |\\||&v=1){0,6}";

prop_compose! {
    /// A run, and a form that an author can make of it with Share's controls.
    fn figure()(
        (run, kind) in (select(RUNS), select(&FigureKind::RUN_KINDS[..])),
        (locale, platform) in (select(&Locale::ALL[..]), select(&Platform::ALL[..])),
        (heading, caption, label) in (WORDS, WORDS, prop::option::of(WORDS)),
        (theme, height) in (select(&Theme::ALL[..]), select(&["", "", "500"][..])),
        (view, diagram) in (prop::option::of(select(&TimelineView::ALL[..])), prop::option::of(any::<Index>())),
        controls in prop::option::of(subsequence(&Toggle::ALL[..], 0..=Toggle::ALL.len())),
        question in prop::option::weighted(0.2, select(&PredictionKind::ALL[..])),
        (moment, hidden) in (any::<Index>(), prop::collection::vec(any::<Index>(), 0..3)),
        (answer, has_range, is_grid) in any::<(bool, bool, bool)>(),
    ) -> (&'static str, EmbedForm) {
        let (session, mut form) = (Session::from_link(run), EmbedForm::new(locale));
        form.choose_kind(kind, &session);
        form.set_platform(platform);
        (form.figure.heading, form.figure.caption) = (heading, caption);
        (form.figure.theme, form.height) = (theme, height.to_owned());
        if kind == FigureKind::Table {
            let mut rows = TableEntry::parse_all(&form.figure.rows);
            rows[0].label = label.unwrap_or_default();
            form.figure.rows = TableEntry::format_all(&rows);
            form.figure.columns = if is_grid { "link.latency=1ms | link.latency=2ms" } else { "" }.into();
        } else {
            let diagrams: Vec<_> = FigurePart::of(PartView::IN_SHOW_ATTRIBUTE).collect();
            if let Some(part) = diagram.map(|index| *index.get(&diagrams)) {
                form.figure.set_part_visible(part, !form.figure.parts.has(part));
            }
            form.timeline_view = view.unwrap_or(form.timeline_view);
            form.match_kind_to_diagrams(&session);
            form.figure.controls = controls.unwrap_or(form.figure.controls);
            form.figure.question = question.map(|asks| (asks, String::new()));
            form.set_answer_shown(answer);
            if has_range {
                form.start = "1ms".into();
            }
        }
        if form.kind == FigureKind::Cluster {
            form.playhead = Some(moment.get(&kind::playhead_choices(&Text::english(), &session)).0);
        }
        for index in hidden {
            form.figure.set_part_visible(*index.get(&form.hideable_parts(&session)), false);
        }
        (run, form)
    }
}

/// Opens `command` in a lab that has the `other` figure as a draft of every run, and returns what
/// Share then shows.
fn reopen(command: Command, other: &EmbedForm, page: &Text) -> (Session, EmbedForm) {
    let mut drafts = Drafts::default();
    let mut session = Session::default();
    for run in RUNS {
        session.apply(Command::OpenLink((*run).to_owned()));
        let draft = Draft {
            session: session.clone(),
            form: other.clone(),
            page_locale: page.locale(),
            is_reopened: false,
        };
        drafts.set(&Drafts::key(&session), draft);
    }
    let Command::OpenLink(link) = command.clone() else {
        panic!("{command:?} is not a link");
    };
    session.apply(command);
    assert_eq!(session.opened().expect("the link").mistakes, [], "{link}");
    drafts.open(&link, &session, page.locale());
    let draft = drafts.get(&Drafts::key(&session)).expect("a figure");
    let form = draft.resume(&session, page);
    (session, form)
}

/// The link to the lab in the widget at `url`.
fn link_in_widget(url: &str, locale: Locale) -> String {
    let (session, mut options) = Session::of_widget(url);
    let outcomes = Outcomes::new(&session, &mut options);
    let linked = outcomes
        .as_ref()
        .map_or(&session, |table| table.linked_session(&session));
    linked.figure_link(&options.figure, options.height, locale.tag())
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(test_sample::count(48)))]

    #[test]
    fn a_figure_comes_back_from_its_links_its_snippet_and_its_picture_and_after_an_edit(
        (run, form) in figure(),
        (_, other) in figure(),
        page in any::<Index>(),
        (own_files, is_reopened, (name, value)) in (any::<bool>(), any::<bool>(), select(EDITS)),
    ) {
        let texts = every_language();
        let (text, page) = (&texts[form.locale as usize], page.get(&texts));
        let session = Session::from_link(run);
        let embed = Embed::new(&session, text, SITE, form.clone());
        let picture = embed.picture(&session, text);
        let link = embed.lab_or_lesson_url();
        prop_assert_eq!(metadata::link(picture.svg.as_bytes()), Some(link.clone()));
        let in_widget = link_in_widget(&embed.own_page_query(), form.locale);
        let script = match session.text().split_once('\n') {
            Some((_, rest)) if run.contains("script=title") && !form.figure.heading.trim().is_empty() => rest,
            _ => session.text(),
        };
        for (opened, is_exact) in [
            (open_file::pasted(&link), true),
            (open_file::file(picture.svg.as_bytes(), &picture.svg), true),
            (open_file::pasted(&in_widget), false),
        ] {
            let (opened, mut again) = reopen(opened.expect("a link"), &other, page);
            prop_assert_eq!(&**opened.text(), script);
            prop_assert_eq!((again.kind, again.locale), (form.kind, form.locale));
            prop_assert_eq!((again.platform, &*again.picture_url), (Platform::default(), ""));
            again.set_platform(form.platform);
            let again = Embed::new(&opened, text, SITE, again);
            prop_assert_eq!(again.attributes(), embed.attributes());
            prop_assert_eq!(&again.form.height, &form.height);
            if is_exact {
                prop_assert_eq!(again.code(), embed.code());
            } else {
                // The widget's link spells out the defaults that the widget chose, such as a
                // question's moment.
                prop_assert_eq!(link_in_widget(&again.own_page_query(), form.locale), in_widget.clone());
            }
        }

        let publish = |session: &Session, form| {
            Embed::new(session, text, "http://localhost/", form)
                .with_hosting(&Hosting { own_files, ..Hosting::default() })
                .with_measured_heights(Some([400, 500]))
                .with_fallback_text(session, text)
        };
        let published = publish(&session, form.clone());
        for pasted in [published.code(), published.frame_url()] {
            let (opened, mut again) = reopen(open_file::pasted(&pasted).expect(&pasted), &other, page);
            prop_assert_eq!(&**opened.text(), script);
            prop_assert_eq!((again.kind, &again.height), (form.kind, &form.height));
            again.set_platform(form.platform);
            prop_assert_eq!(publish(&opened, again).frame_url(), published.frame_url());
        }

        let mut edited = session.clone();
        edited.apply(Command::SetSetting { name: name.into(), value: value.into() });
        edited.apply(Command::EditText(format!("{}\nthen produce", edited.text())));
        let draft = Draft { session, form: form.clone(), page_locale: page.locale(), is_reopened };
        let address = edited.link(None) + &draft.fragment(&edited);
        let (reloaded, after_reload) = reopen(Command::OpenLink(address), &other, page);
        prop_assert_eq!(reloaded.text(), edited.text());
        prop_assert_eq!(after_reload.fragment(), form.fragment());
        let mut resumed = draft.resume(&edited, page);
        if !is_reopened {
            resumed.figure.controls.clone_from(&form.figure.controls);
        }
        prop_assert_eq!((resumed.kind, resumed.figure), (form.kind, form.figure));
    }
}

#[test]
fn a_snippets_link_has_the_figure_but_not_the_platform() {
    for platform in Platform::ALL {
        let embed = embed(platform, |form| {
            (form.figure.heading, form.picture_url) = ("Mine".into(), "/mine.png".into());
        });
        let link = format!("{LAB}#heading=Mine");
        assert_eq!(embed.lab_or_lesson_url(), link);
        let is_frame = matches!(platform, Platform::Frame | Platform::Tistory);
        assert_eq!(
            embed.code().replace("&amp;", "&").contains(&link),
            !is_frame
        );
    }
}

#[test]
fn a_link_without_a_figure_ends_the_draft() {
    let (session, mut drafts) = (Session::from_link(LAB), Drafts::default());
    assert!(
        drafts
            .open(&format!("{LAB}#heading=Mine"), &session, Locale::En)
            .is_some()
    );
    drafts.open(LAB, &session, Locale::En);
    assert!(drafts.get(&Drafts::key(&session)).is_none());
}

#[test]
fn a_table_links_to_a_run_that_it_shows() {
    for (table, expected) in [
        ("rows=acks=1|scenario=state-b", "state-e"),
        ("rows=scenario=state-b|scenario=state-e", "state-e"),
        ("rows=scenario=state-b|scenario=state-c", "state-b"),
        ("rows=elr=on&columns=scenario=state-c", "state-c"),
    ] {
        let link = link_in_widget(&format!("?scenario=state-e&{table}"), Locale::En);
        assert!(
            link.starts_with(&format!("?scenario={expected}&")),
            "{link}"
        );
        assert!(link.contains("#rows="), "{link}");
    }
}
