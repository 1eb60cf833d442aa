mod drafts;
mod figures;
mod hosting;
mod names;
mod privacy;
mod reopening;
mod titles;
mod worked_examples;

use highwater_core::kafka::ids::Millis;
use highwater_diagram::part::{FigurePart, PartView, Parts};
use highwater_i18n::Locale;

use super::*;
use crate::figure::AnswerLength;
use crate::session::Command;

const SITE: &str = "https://example.org/kafka/";
const LAB: &str = "https://example.org/kafka/?scenario=state-e&acks=1&view=story&lang=en&v=1";

fn embed(platform: Platform, change: impl FnOnce(&mut EmbedForm)) -> Embed {
    let mut form = EmbedForm {
        platform,
        ..EmbedForm::new(Locale::En)
    };
    change(&mut form);
    Embed::new(&Session::from_link(LAB), &Text::english(), SITE, form)
}

#[test]
fn defaults_are_left_out() {
    let code = embed(Platform::Html, |_| {}).code();
    let link = LAB.replace('&', "&amp;");
    let start = format!(
        "<div>\n<script async src=\"{SITE}embed.js\"></script>\n<highwater-lab lang=\"en\" style=\"display:block;container-type:inline-size\">\n  <span style=\"display:block;min-height:640px;"
    );
    assert!(code.starts_with(&start), "{code}");
    assert!(
        code.contains(&format!("<a href=\"{link}#answer=on\">")),
        "{code}"
    );
}

#[test]
fn the_widget_reads_back_every_choice() {
    let caption = "50% + \"m3\" & #4? %41 啊.";
    let embed = embed(Platform::Frame, |form| {
        form.figure.parts = Parts::ALL.only(
            PartView::IN_SHOW_ATTRIBUTE,
            &[FigurePart::Lag, FigurePart::Cluster],
        );
        (form.figure.heading, form.figure.answer) = (caption.into(), AnswerLength::Off);
        form.figure.controls.clear();
        (form.figure.question, form.figure.theme) = (
            Some((widget::PredictionKind::Leader, String::new())),
            Theme::Dark,
        );
        (form.start, form.end, form.figure.caption) =
            (" 10ms ".into(), "1.5s".into(), caption.into());
    });
    let options = widget::read(&embed.preview_url(Some("light")));
    assert_eq!(options.mistakes, []);
    assert_eq!(options.figure, embed.form.figure);
    assert_eq!(
        (options.start, options.end),
        (Some(Millis(10)), Some(Millis(1_500)))
    );
    assert_eq!(options.height, widget::Height::Content);
    assert_eq!(link::read(&options.link).view, link::read(LAB).view);
    assert!(embed.code().contains("height:1100px"));
}

#[test]
fn the_snippet_reserves_the_measured_heights() {
    let code = |platform, typed: &str| {
        let embed = embed(platform, |form| form.height = typed.into());
        embed.with_measured_heights(Some([403, 577])).code()
    };
    let length = "clamp(420px,(660px - 100cqw)*9999,590px)";
    let html = code(Platform::Html, "");
    assert!(html.contains(r#"height="420,590""#), "{html}");
    assert!(html.contains(&format!("min-height:{length}")), "{html}");
    assert!(code(Platform::Mdx, "").contains(&format!(r#"minHeight: "{length}""#)));
    let frame = code(Platform::Tistory, "");
    assert!(frame.contains(&format!("height:{length}")), "{frame}");
    assert!(frame.contains("theme=light&amp;height=420,590"), "{frame}");
    assert!(code(Platform::Html, "500").contains("min-height:500px"));
}

#[test]
fn a_lesson_is_embedded_by_its_step_its_question_or_whole() {
    let page = format!("{SITE}lessons/en/five-states/");
    for (kind, attribute, only, step) in [
        (FigureKind::Step, r#" step="2""#, "&only=step-2", "?step=2"),
        (
            FigureKind::Question,
            r#" question="2""#,
            "&only=question-2",
            "?step=2",
        ),
        (FigureKind::Lesson, "", "", ""),
    ] {
        let embed = embed(Platform::Html, |form| {
            form.lesson = Some(LessonStep {
                slug: "five-states".into(),
                title: "Five states".into(),
                number: 2,
                has_question: true,
            });
            form.choose_kind(kind, &Session::default());
        });
        assert_eq!(embed.frame_url(), format!("{page}?embed{only}&theme=auto"));
        let code = embed.with_measured_heights(Some([688, 888])).code();
        let start = format!(r#"<highwater-lab lesson="five-states"{attribute} height="700,900""#);
        assert!(code.contains(&start), "{code}");
        assert!(code.contains(&format!(r#"href="{page}{step}""#)), "{code}");
        assert_eq!(code.contains(">Five states<"), kind == FigureKind::Lesson);
    }
}

#[test]
fn pictures_go_where_the_platform_publishes_them() {
    for (platform, source, place) in [
        (Platform::Html, "NAME.svg", "same folder"),
        (
            Platform::Hugo,
            "/highwater-pictures/NAME.svg",
            "folder static/highwater-pictures/",
        ),
        (
            Platform::Eleventy,
            "/highwater-pictures/NAME.svg",
            "folder highwater-pictures/",
        ),
        (
            Platform::Hexo,
            "/highwater-pictures/NAME.svg",
            "folder source/highwater-pictures/",
        ),
        (
            Platform::Mdx,
            "/highwater-pictures/NAME.svg",
            "folder public/highwater-pictures/",
        ),
        (
            Platform::Jekyll,
            "{{ '/assets/highwater/NAME.svg' | relative_url }}",
            "folder assets/highwater/",
        ),
        (Platform::WordPress, "NAME.png", "Media Library"),
    ] {
        let embed = embed(platform, |form| (form.picture, form.svg) = (true, true));
        let file = embed.picture_file_name();
        let (name, _) = file.split_once('.').expect("an extension");
        assert!(name.starts_with("highwater-state-e-"), "{name}");
        let source = source.replace("NAME", name);
        let alt = "A loss".to_owned();
        let code = Embed {
            alt,
            ..embed.clone()
        }
        .code();
        assert!(
            code.contains(&format!(r#"title="{}""#, embed.title)) && code.contains("overflow"),
            "{code}"
        );
        assert!(
            code.contains(&format!(r#" src="{source}" alt="A loss""#)),
            "{code}"
        );
        let is_ignored = code.contains("<img eleventy:ignore ");
        assert_eq!(is_ignored, platform == Platform::Eleventy);
        assert!(
            embed.instructions(&Text::english()).contains(place),
            "{platform:?}"
        );
    }
    assert!(!embed(Platform::Tistory, |form| form.picture = true).needs_published_picture());
}

#[test]
fn the_picture_follows_the_options_and_links_to_the_lab() {
    let text = Text::english();
    let embed = embed(Platform::Html, |form| {
        form.figure.set_part_visible(FigurePart::Lag, false);
        form.figure.question = Some((widget::PredictionKind::Leader, String::new()));
    });
    let picture = embed.picture(&Session::from_link(LAB), &text);
    assert!(
        picture.svg.contains(&say!(text, PanelAcks))
            && !picture.svg.contains(&say!(text, PanelLag))
    );
    assert!(
        picture.alt.contains(&say!(text, QuestionLeader)),
        "{}",
        picture.alt
    );
    assert_eq!(
        link::read(&picture.link).view.content,
        link::read(LAB).view.content
    );
}

#[test]
fn an_uploaded_picture_is_used_by_its_url() {
    let upload = |form: &mut EmbedForm| {
        (form.load_on_touch, form.picture_url) = (true, "/up/a (1).png?w=1&h=2".into())
    };
    let code = embed(Platform::WordPress, upload).code();
    assert!(
        code.contains(r#"load="touch""#) && code.contains("/up/a (1).png?w=1&amp;h=2"),
        "{code}"
    );
    for platform in [Platform::Markdown, Platform::Zhihu, Platform::DevTo] {
        let alt = "[a] {1, 2} NOT_LEADER _b_ {{<c>}} & 5%".to_owned();
        let code = Embed {
            alt,
            ..embed(platform, upload)
        }
        .code();
        let picture =
            r"![\[a\] \{1, 2} NOT_LEADER \_b\_ \{\{\<c>}} & 5%](/up/a%20%281%29.png?w=1&h=2)";
        let link = format!("{LAB}#answer=on");
        assert_eq!(
            code,
            format!("[{picture}]({link})\n\n[Try it live in Highwater]({link})")
        );
    }
}

#[test]
fn a_picture_that_is_older_than_the_figure_gets_a_warning() {
    let text = Text::english();
    let of = |form: &EmbedForm| Embed::new(&Session::from_link(LAB), &text, SITE, form.clone());
    let warning = |form: &EmbedForm| of(form).outdated_picture_warning(&text);
    let save = |form: &mut EmbedForm| form.saved_picture = Some(of(form).picture_file_name());
    let link =
        |form: &mut EmbedForm| form.set_picture_url("/a.png".into(), of(form).picture_file_name());
    let [old_picture, old_url] =
        [say!(text, EmbedOldPicture), say!(text, EmbedOldPictureUrl)].map(Some);

    let mut form = embed(Platform::Markdown, |_| {}).form;
    assert_eq!(warning(&form), None);
    save(&mut form);
    assert_eq!(warning(&form), None);
    form.figure.heading = "Changed".into();
    assert_eq!(warning(&form), old_picture);
    link(&mut form);
    assert_eq!(warning(&form), old_url);
    save(&mut form);
    assert_eq!(warning(&form), old_url);
    link(&mut form);
    assert_eq!(warning(&form), None);
    form.figure.caption = "Changed".into();
    assert_eq!(warning(&form), old_url);
    // This snippet shows no picture.
    form.platform = Platform::Html;
    assert_eq!(warning(&form), None);
}

#[test]
fn markdown_cannot_end_a_snippets_html_block() {
    for platform in [
        Platform::Html,
        Platform::Frame,
        Platform::Jekyll,
        Platform::Eleventy,
        Platform::Hexo,
    ] {
        let code = embed(platform, |form| form.figure.caption = "a\n\n`b`".into()).code();
        assert!(
            code.starts_with("<div") && code.ends_with("</div>"),
            "{code}"
        );
        assert!(!code.contains("\n\n"), "{code}");
    }
}

#[test]
fn titles_are_not_read_as_template_syntax() {
    for (platform, syntax) in [
        (Platform::Html, "<b>\"x\""),
        (Platform::Hugo, "`x`"),
        (Platform::Jekyll, "{% x %}"),
        (Platform::Mdx, "*x*"),
        (Platform::WordPress, "[gallery]"),
    ] {
        let code = Embed {
            title: syntax.into(),
            ..embed(platform, |_| {})
        }
        .code();
        assert!(!code.contains(syntax), "{code}");
    }
    let code = embed(Platform::Hugo, |form| form.figure.caption = "`{a}`".into()).code();
    assert!(
        code.contains(r#"caption="&#96;&#123;a&#125;&#96;""#),
        "{code}"
    );
}

#[test]
fn dev_to_gets_a_linked_picture_from_any_host() {
    let embed = Embed {
        addresses: Hosting::default().addresses("https://a.netlify.app/"),
        ..embed(Platform::DevTo, |_| {})
    };
    assert!(embed.code().starts_with("[![") && embed.needs_published_picture());
}

#[test]
fn the_last_view_stays() {
    let mut figure = EmbedForm::new(Locale::En).figure;
    FigurePart::of(PartView::IN_SHOW_ATTRIBUTE)
        .for_each(|part| figure.set_part_visible(part, false));
    assert_eq!(figure.attributes(), [("show", "visibility".to_owned())]);
    figure.set_part_visible(FigurePart::Requests, true);
    assert_eq!(figure.attributes(), [("show", "messages".to_owned())]);
    figure.set_part_visible(FigurePart::Lag, true);
    assert_eq!(figure.attributes(), [("show", "lag".to_owned())]);
}

#[test]
fn a_script_that_does_not_fit_in_a_url_is_rejected() {
    let mut session = Session::default();
    session.apply(Command::OpenText("after 1ms check\n".repeat(1_200)));
    let embed = Embed::new(&session, &Text::english(), SITE, EmbedForm::new(Locale::En));
    assert!(
        embed
            .validate_url_length()
            .is_err_and(|error| error.length > 10_000)
    );
}

#[test]
fn different_views_get_different_picture_names() {
    let plain = embed(Platform::Medium, |_| {});
    let compared = Session::from_link(&format!("{LAB}&b.acks=all"));
    let views = [
        Embed::new(&compared, &Text::english(), SITE, plain.form.clone()),
        embed(Platform::Medium, |form| {
            form.figure.set_part_visible(FigurePart::Cluster, true)
        }),
        embed(Platform::Medium, |form| form.locale = Locale::Ko),
        embed(Platform::Medium, |form| {
            form.figure.question = Some((widget::PredictionKind::Lost, String::new()))
        }),
        embed(Platform::Medium, |form| form.figure.theme = Theme::Dark),
        embed(Platform::Medium, |form| form.narrow = true),
        plain,
    ];
    let names: std::collections::HashSet<_> = views.iter().map(Embed::picture_file_name).collect();
    assert_eq!(names.len(), views.len());
}

#[test]
fn the_toggles_are_written_in_an_attribute_that_minifiers_keep() {
    let code = embed(Platform::Hugo, |form| form.figure.controls.truncate(1)).code();
    assert!(code.contains(r#"`data-controls="acks" "#), "{code}");
}
