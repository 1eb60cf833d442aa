//! `highwater picture`.

use std::path::{Path, PathBuf};
use std::process::Output;

use highwater_lab::export::metadata;
use highwater_lab::link::Tab;
use highwater_lab::session::Session;

use crate::support::{highwater, success};

fn picture(arguments: &[&str]) -> Output {
    highwater("picture", arguments, "")
}

fn place(name: &str) -> PathBuf {
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join("picture");
    std::fs::create_dir_all(&directory).expect("a directory");
    directory.join(name)
}

/// The bytes of the picture of a link.
fn drawn(link: &str, name: &str, more: &[&str]) -> Vec<u8> {
    let out = place(name);
    drop(std::fs::remove_file(&out));
    let mut arguments = vec![link, "-o", out.to_str().expect("UTF-8")];
    arguments.extend(more);
    let output = picture(&arguments);
    let said = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(0), "{link}: {said}");
    std::fs::read(out).expect("a picture")
}

/// Invalid input prints an error, exits with status 2 and writes no file.
fn refused(arguments: &[&str]) -> String {
    let out = place("refused.svg");
    drop(std::fs::remove_file(&out));
    let mut all = arguments.to_vec();
    if !arguments.contains(&"-o") {
        all.extend(["-o", out.to_str().expect("UTF-8")]);
    }
    let output = picture(&all);
    assert_eq!(output.status.code(), Some(2), "{arguments:?}");
    assert!(!out.exists(), "{arguments:?}");
    String::from_utf8(output.stderr).expect("UTF-8")
}

/// Width and height of a PNG.
fn size(png: &[u8]) -> (u32, u32) {
    let number = |at: usize| u32::from_be_bytes(png[at..at + 4].try_into().expect("four bytes"));
    (number(16), number(20))
}

#[test]
fn set_draws_the_same_picture_as_a_link_with_that_setting() {
    let svg =
        |link: &str, more: &[&str]| String::from_utf8(drawn(link, "set.svg", more)).expect("UTF-8");

    for (view, before, after) in [
        ("scenario=acknowledged-by-one", "acks=1", "acks=all"),
        ("scenario=four-toggles&view=steps", "elr=on", "elr=off"),
        ("scenario=four-toggles&b.acks=1", "elr=off", "elr=on"),
        ("script=0_produce&show=cluster&at=2", "acks=0", "acks=1"),
    ] {
        let link = format!("?{view}&{before}&v=1");
        let changed = svg(&link, &["--set", after]);
        assert!(
            changed == svg(&format!("?{view}&{after}&v=1"), &[]),
            "{link}"
        );
        assert!(changed != svg(&link, &[]), "{link}");
    }

    let arguments = ["scenarios/four-toggles.hw", "--set", "client=sarama"];
    let url = success(highwater("link", &arguments, ""));
    let (_, query) = url.trim().split_once('?').expect("a query");
    assert!(svg(arguments[0], &arguments[1..]) == svg(query, &[]));
}

#[test]
fn set_rejects_an_invalid_value_and_the_removal_of_a_broker_in_use() {
    for input in ["scenarios/four-toggles.hw", "?scenario=four-toggles&v=1"] {
        let message = refused(&[input, "--set", "acks=2"]);
        assert!(message.contains("--set acks=2: "), "{message}");

        let message = refused(&[input, "--set", "replicas=1,2"]);
        assert!(message.contains("stop 3"), "{message}");
    }
}

#[test]
fn a_picture_opens_the_view_that_it_shows() {
    for (place, link) in [
        "https://example.org/lab/?acks=1&min.insync.replicas=1&at=530.1&record=2&v=1",
        "?scenario=state-e&unclean=true&b.elr=on&lang=zh&v=1",
        "scenario=input-elr&theme=dark&lang=ko&v=1",
        "?scenario=state-b&record=1&view=messages&lang=zh&v=1",
        "?acks=1&b.acks=all&view=messages&v=1",
        "scenarios/hw-6-4-5.hw",
    ]
    .into_iter()
    .enumerate()
    {
        let svg = drawn(link, &format!("{place}.svg"), &[]);
        let inside = metadata::link(&svg).expect("a link");

        assert_eq!(
            inside.starts_with("https://example.org/lab/?"),
            place == 0,
            "{inside}"
        );
        let again = Session::from_link(&inside);
        assert_eq!(
            again.opened().map(|o| o.mistakes.len()),
            Some(0),
            "{inside}"
        );
        if link.contains('?') {
            let first = Session::from_link(link);
            assert_eq!(
                (again.text(), again.playhead()),
                (first.text(), first.playhead())
            );
            assert_eq!(again.compared().is_some(), first.compared().is_some());
            assert_eq!(
                again.tab == Some(Tab::Messages),
                first.tab == Some(Tab::Messages)
            );
        }
        let svg = String::from_utf8(svg).expect("UTF-8");
        assert_eq!(svg.contains("prefers-color-scheme"), place != 2);
    }
}

#[test]
fn a_picture_omits_the_comments_that_a_link_keeps() {
    let script = place("commented.hw");
    let json = place("commented.json");
    std::fs::write(
        &script,
        "title Outage # hunter2\n# password hunter2\nproduce\n",
    )
    .expect("a file");
    let steps = "{\"title\": \"Outage\", // password hunter2\n\"steps\": [{\"do\": \"produce\"}]}";
    std::fs::write(&json, steps).expect("a file");
    let [script, json] = [&script, &json].map(|path| path.to_str().expect("UTF-8"));

    let link = success(highwater("link", &[script], ""));
    assert!(link.contains("hunter2"), "{link}");
    let table = "?rows=script=produce_!h_hunter2|acks=0&v=1";
    for input in [script, json, link.trim(), table] {
        let svg = drawn(input, "commented.svg", &[]);
        let inside = metadata::link(&svg).expect("a link");
        assert!(inside.contains("produce"), "{inside}");
        assert!(
            !String::from_utf8_lossy(&svg).contains("hunter2"),
            "{inside}"
        );
    }
}

#[test]
#[ignore = "needs system fonts; `cargo xtask test` runs it"]
fn a_png_matches_its_svg_with_system_fonts() {
    let link = "https://example.org/lab/?acks=1&min.insync.replicas=1&at=530.1&record=2&v=1";
    let svg = drawn(link, "view.svg", &[]);
    let png = drawn(link, "view.png", &["--scale", "1"]);
    assert_eq!(
        metadata::link(&png).expect("a link"),
        metadata::link(&svg).expect("a link")
    );

    let (width, _) = size(&png);
    let svg = String::from_utf8(svg).expect("UTF-8");
    assert!(svg.contains(&format!("width=\"{width}\"")), "{width}");
    // A blank picture would compress to far less.
    assert!(png.len() > 20_000, "{}", png.len());
}

/// A stock Debian has DejaVu, while fontconfig's first choices are fonts that it lacks.
#[test]
#[cfg(target_os = "linux")]
#[ignore = "needs DejaVu; `cargo xtask test` runs it"]
fn a_png_has_its_text_in_dejavu_alone_with_system_fonts() {
    use resvg::usvg::fontdb::{Database, Source};

    let mut fonts = Database::new();
    fonts.load_system_fonts();
    let dejavu = fonts.faces().find(|it| it.post_script_name == "DejaVuSans");
    let Some(Source::File(file) | Source::SharedFile(file, _)) = dejavu.map(|it| &it.source) else {
        panic!("this test needs DejaVu Sans; on Debian, install fonts-dejavu-core")
    };
    let folder = place("dejavu");
    std::fs::create_dir_all(&folder).expect("a directory");
    std::fs::copy(file, folder.join("DejaVuSans.ttf")).expect("a copy");

    let config = place("fonts.conf");
    let alias =
        "<alias><family>sans-serif</family><prefer><family>FreeSans</family></prefer></alias>";
    let xml = format!(
        "<fontconfig><dir>{}</dir>{alias}</fontconfig>",
        folder.display()
    );
    std::fs::write(&config, xml).expect("a config");

    let pixels = |title: &str| {
        let out = place("dejavu.png");
        let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_highwater"));
        command.args([
            "picture",
            &format!("?script=title_{title}~0_produce&v=1"),
            "-o",
        ]);
        command.arg(&out).env("FONTCONFIG_FILE", &config);
        success(command.output().expect("the binary starts"));
        let png = std::fs::read(out).expect("a picture");
        resvg::tiny_skia::Pixmap::decode_png(&png).expect("a PNG")
    };
    assert!(pixels("One") != pixels("Two"), "the title is not drawn");
}

#[test]
fn a_recording_of_a_cluster_is_drawn() {
    let svg = drawn(
        "?recording=acks-1-lost-on-crash.elr&lang=ko&v=1",
        "recording.svg",
        &["--width", "900"],
    );
    let link = metadata::link(&svg).expect("a link");
    assert!(
        link.starts_with("?recording=acks-1-lost-on-crash.elr&"),
        "{link}"
    );
}

#[test]
#[ignore = "needs system fonts; `cargo xtask test` runs it"]
fn png_sizes_follow_the_options_with_system_fonts() {
    let once = size(&drawn(
        "?v=1",
        "once.png",
        &["--scale", "1", "--width", "600"],
    ));
    let twice = size(&drawn("?v=1", "twice.png", &["--width", "600"]));
    assert_eq!((once.0 * 2, once.1 * 2), twice);
    assert!(once.0 >= 600 && once.0 < 700, "{once:?}");
}

#[test]
#[ignore = "needs system fonts; `cargo xtask test` runs it"]
fn missing_glyphs_are_named_with_system_fonts() {
    let output = picture(&[
        "?script=title_%F4%8F%BF%BD~0_produce&v=1",
        "-o",
        place("letters.png").to_str().expect("UTF-8"),
    ]);
    let said = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(1), "{said}");
    assert!(
        said.contains("\u{10fffd}") && said.contains("fonts-noto-cjk"),
        "{said}"
    );
}

#[test]
fn a_bad_link_is_refused_by_its_part() {
    for (link, says) in [
        ("?view=cluster&v=1", "perhaps `show=cluster`"),
        (
            "?acks=2&v=1",
            "`acks` at character 2: found `2`, expected all, 1 or 0",
        ),
        (
            "https://example.org/?ack=1&v=1",
            "`ack` at character 22: found `ack`",
        ),
        ("?scenario=state-f&v=1", "perhaps `state-"),
        ("?THEME=dark&ack=2&show=acks&v=1", "`ack` at character 13"),
        ("?at=99h&v=1", "`at` at character 2"),
        (
            "?theme=blue&v=1",
            "`theme` at character 2: found `blue`, expected auto, light or dark",
        ),
        (
            "?recording=none-of-these&v=1",
            "`recording` at character 2: found `none-of-these`",
        ),
        ("?script=0_prduce&v=1", "Line 1, column 8: found `prduce`"),
        (
            "?script=0_produce&v=2",
            "`v` at character 19: found `2`: the link was made by a newer",
        ),
        ("?script=0_prod", "`v`"),
        (
            "scenarios/no-such.hw",
            "found `scenarios/no-such.hw`, which is not a file; expected a link",
        ),
    ] {
        let said = refused(&[link]);
        assert!(said.contains(says), "{link}: {said}");
    }
}

#[test]
fn a_wrong_command_line_is_refused() {
    for (arguments, says) in [
        (&[][..], "<LINK>"),
        (
            &["?v=1", "-o", "out.gif"],
            "expected a file that ends in .svg or .png",
        ),
        (&["?v=1", "--width", "10"], "10 is not in 280..=4000"),
        (&["?v=1", "--scale", "9"], "--scale"),
        (&["?v=1", "--theme", "blue"], "expected auto, light or dark"),
        (&["?v=1", "--fast"], "--fast"),
    ] {
        let said = refused(arguments);
        assert!(said.contains(says), "{arguments:?}: {said}");
    }
}

#[test]
fn a_table_has_its_title_and_rows_and_names_an_invalid_one() {
    let link = "?scenario=state-c&heading=<Mine>&rows=Lax:+min.insync.replicas=1|acks=all&v=1";
    let svg = String::from_utf8(drawn(link, "table.svg", &[])).expect("UTF-8");
    for words in ["&lt;Mine&gt;", "Lax", "1 of 3", "nothing was acked"] {
        assert!(svg.contains(&format!(">{words}</tspan>")), "{words}");
    }
    let error = refused(&["?rows=acks=1|acks=2&v=1"]);
    let expected = "`rows[2] acks` at character 2: found `2`";
    assert!(error.contains(expected), "{error}");
}

#[test]
fn a_picture_has_no_user_name_or_password() {
    let query = "?scenario=four-toggles&v=1";
    let plain = drawn(&format!("https://lab.example/{query}"), "plain.svg", &[]);
    for credentials in ["user:PASSWORD", "TOKEN", "me@corp:p@ss"] {
        let link = format!("https://{credentials}@lab.example/{query}");
        assert!(drawn(&link, "credentials.svg", &[]) == plain, "{link}");
    }
}
