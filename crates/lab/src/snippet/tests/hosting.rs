//! The addresses in a snippet, and its content before the widget loads.

use super::*;
use crate::snippet::hosting::{EXAMPLE_ADDRESS, Hosting};

const LOCAL: &str = "http://127.0.0.1:8080/";

fn local(platform: Platform, hosting: &Hosting) -> Embed {
    let form = EmbedForm {
        platform,
        ..EmbedForm::new(Locale::En)
    };
    Embed::new(&Session::from_link(LAB), &Text::english(), LOCAL, form).with_hosting(hosting)
}

fn own_files(folder: &str) -> Hosting {
    Hosting {
        own_files: true,
        folder: folder.to_owned(),
        ..Hosting::default()
    }
}

/// The snippet and the file that goes with it.
fn pasted(embed: Embed) -> String {
    let setup = embed.setup_file().map(|file| file.content);
    setup.unwrap_or_default() + &embed.with_gallery_picture("id").code()
}

#[test]
fn the_public_address_replaces_loopback_everywhere_but_in_the_preview() {
    let hosting = Hosting {
        address: EXAMPLE_ADDRESS.to_owned(),
        ..Hosting::default()
    };
    for platform in Platform::ALL {
        let embed = local(platform, &hosting);
        assert!(embed.preview_url(None).starts_with(LOCAL));
        let code = pasted(embed);
        assert!(
            code.contains(EXAMPLE_ADDRESS) && !code.contains(LOCAL),
            "{code}"
        );
    }
    let svg = |hosting| {
        let embed = local(Platform::Html, hosting);
        embed
            .picture(&Session::from_link(LAB), &Text::english())
            .svg
    };
    assert!(svg(&hosting).contains("lab.example"));
    let without = svg(&Hosting::default());
    assert!(!without.contains("127.0.0.1") && !without.contains("Try it live"));
}

#[test]
fn the_preview_links_to_the_lab_that_readers_get() {
    for (address, own_files, expected) in [
        ("", false, None),
        ("", true, Some("")),
        (EXAMPLE_ADDRESS, false, Some(EXAMPLE_ADDRESS)),
        (EXAMPLE_ADDRESS, true, Some(EXAMPLE_ADDRESS)),
    ] {
        let hosting = Hosting {
            address: address.to_owned(),
            own_files,
            folder: String::new(),
        };
        let embed = local(Platform::Html, &hosting);
        let lab = |url: &str| widget::read(url).lab;
        assert_eq!(lab(&embed.preview_url(None)).as_deref(), expected);
        // A whole copy of the site links to its own lab.
        assert_eq!(
            lab(&embed.frame_url()).as_deref(),
            expected.filter(|_| own_files)
        );
        assert_eq!(embed.code().contains(" data-lab="), own_files);
    }
}

#[test]
fn a_snippet_for_the_widget_files_needs_no_other_host() {
    for platform in Platform::ALL {
        let code = pasted(local(platform, &own_files("/blog/hw")));
        let expected = !platform.needs_picture();
        assert_eq!(code.contains("\"/blog/hw/embed.html?"), expected, "{code}");
        assert_eq!(!code.contains(LOCAL), expected, "{code}");
    }
    for (platform, script) in [
        (Platform::Html, "/highwater/embed.js"),
        (Platform::Hugo, "{{ relURL `highwater/embed.js` }}"),
        (
            Platform::Jekyll,
            "{{ '/highwater/embed.js' | relative_url }}",
        ),
    ] {
        let code = pasted(local(platform, &own_files("")));
        assert!(code.contains(&format!("src=\"{script}\"")), "{code}");
        assert!(
            code.contains("/highwater/gallery/en/id-narrow.svg"),
            "{code}"
        );
    }
    let public = pasted(embed(Platform::Html, |_| {}).with_hosting(&own_files("")));
    assert!(public.contains(&format!("href=\"{SITE}?")), "{public}");
}

#[test]
fn a_picture_for_plain_html_follows_the_folder_url() {
    for (folder, expected) in [
        ("", "/highwater-pictures/"),
        ("/docs/highwater/", "/docs/highwater-pictures/"),
        (
            "https://a.example/hw",
            "https://a.example/hw/highwater-pictures/",
        ),
    ] {
        let embed =
            embed(Platform::Html, |form| form.picture = true).with_hosting(&own_files(folder));
        let source = format!(r#"<img src="{expected}{}""#, embed.picture_file_name());
        assert!(embed.code().contains(&source), "{}", embed.code());
        assert!(embed.instructions(&Text::english()).contains(expected));
    }
}

#[test]
fn a_frame_repeats_its_query_before_its_placeholder_text() {
    let code = described(Platform::Frame, "?scenario=state-e&caption=A%23b").replace("&amp;", "&");
    let (_, rest) = code.split_once("<iframe src=\"").expect("a frame");
    let [_, query, fragment] = rest.splitn(3, ['?', '#']).collect::<Vec<_>>()[..] else {
        panic!("{code}");
    };
    assert!(fragment.starts_with(&format!("{query}&heading=")), "{code}");
}

#[test]
fn a_lesson_does_not_use_the_widget_files() {
    let lesson = embed(Platform::Html, |form| form.kind = FigureKind::Lesson);
    let code = lesson.with_hosting(&own_files("")).code();
    assert!(code.contains(&format!("{SITE}embed.js")), "{code}");
    assert!(code.contains(&format!("data-lab=\"{SITE}\"")), "{code}");
}

fn described(platform: Platform, query: &str) -> String {
    let (session, mut form) = EmbedForm::of_widget(query, Locale::En);
    let text = Text::english();
    form.platform = platform;
    let embed = Embed::new(&session, &text, SITE, form);
    embed.with_fallback_text(&session, &text).code()
}

#[test]
fn the_fallback_has_the_title_the_answer_and_the_caption() {
    let lost = "lost after its ack";
    for platform in Platform::ALL.into_iter().filter(|one| !one.needs_picture()) {
        for (options, expected) in [
            ("acks=1", lost),
            ("acks=all&b.acks=1", "B: acks=1 · Data"),
            (
                "rows=Fast:%20acks=1|acks=all",
                "Fast · acks=1 · ISR &#123;1, 2, 3&#125;",
            ),
            ("rows=acks=1|acks=all", "min.insync.replicas="),
            ("show=cluster&answer=off", "Broker 1"),
        ] {
            let query =
                format!("?scenario=acknowledged-by-one&heading=Head&caption=Foot&{options}");
            let code = described(platform, &query);
            let (_, card) = code.split_once("<b>").expect("a title");
            let (_, rest) = card.split_once("Head<").expect("the heading");
            assert!(
                rest.contains(expected) && rest.contains("<br />Foot<"),
                "{code}"
            );
        }
        let code = described(
            platform,
            "?scenario=acknowledged-by-one&acks=1&question=lost:Which?",
        );
        assert!(
            code.contains("<br />Which?<") && !code.contains(lost),
            "{code}"
        );
    }
}

#[test]
fn a_tables_text_and_link_say_what_the_table_says() {
    let text = Text::english();
    for columns in [
        "",
        "&columns=Up:%20script=produce|Down:%20script=stop_3~produce",
    ] {
        let query =
            format!("?script=produce&heading=Mine&rows=Fast:%20acks=1|acks=all{columns}&v=1");
        let (session, form) = EmbedForm::of_widget(&query, Locale::En);
        for hosting in [Hosting::default(), own_files("")] {
            let embed = Embed::new(&session, &text, SITE, form.clone()).with_hosting(&hosting);
            let embed = embed.with_fallback_text(&session, &text);
            let (_, options, outcomes) = embed.preview_widget(&session);
            let table = outcomes
                .expect("a table")
                .table(&text, options.figure.parts);
            for (heading, cells) in &table.rows {
                for cell in cells {
                    // The first line has the shared settings, and each run has a line after it.
                    let line = &embed.summary[1 + cell.run];
                    let of_row = [&heading.label, &heading.settings, &heading.isr];
                    for words in cell.notes.iter().chain([&cell.value]).chain(of_row) {
                        assert!(line.contains(words), "{words}: {line}");
                    }
                }
            }
            let warning = "but one failure can lose them";
            assert_eq!(embed.summary[1].contains(warning), columns.is_empty());
            assert!(embed.picture(&session, &text).alt.contains(warning));

            let code = embed.code().replace("&amp;", "&");
            let (_, rest) = code.split_once("<a href=\"").expect("a link");
            let (link, _) = rest.split_once('"').expect("the link's end");
            assert!(link.starts_with(&embed.widget_page_url()), "{link}");
            assert_eq!(widget::read(link).figure, options.figure);
        }
    }
}

#[test]
fn no_snippet_passes_on_the_authors_braces() {
    for platform in Platform::ALL {
        let code = described(platform, "?heading=%7B%25x%25%7D&caption=%7B%7Bx%7D%7D");
        assert!(!code.contains("{%x") && !code.contains("{{x"), "{code}");
    }
}

#[test]
fn only_picture_platforms_start_at_a_phones_width() {
    let mut form = EmbedForm::new(Locale::En);
    for platform in Platform::ALL {
        form.set_platform(platform);
        assert_eq!(form.narrow, platform.needs_picture());
        assert_eq!(Platform::from_name(platform.name()), Some(platform));
    }
    let zhihu = embed(Platform::Zhihu, |form| form.svg = true);
    assert!(zhihu.picture_file_name().ends_with(".png"));
}

#[test]
fn a_picture_on_this_computer_gets_a_warning() {
    let text = Text::english();
    let warning = |url: &str| {
        let mut form = EmbedForm::new(Locale::En);
        form.picture_url = url.to_owned();
        Embed::new(&Session::from_link(LAB), &text, LOCAL, form).local_picture_warning(&text)
    };
    let local = warning(" http://localhost:1313/a.png").expect("a warning");
    assert!(local.contains("only on this computer"), "{local}");
    assert_eq!(warning("https://blog.example/a.png"), None);
    assert_eq!(warning("/a.png"), None);
}
