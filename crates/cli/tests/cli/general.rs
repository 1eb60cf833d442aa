//! Help, links and terminal safety.

use highwater_lab::session::Session;

use crate::support::{highwater, rejection, success};

#[test]
fn help_and_version_succeed() {
    assert_eq!(
        success(highwater("--version", &[], "")),
        format!("highwater {}\n", env!("CARGO_PKG_VERSION"))
    );
    assert!(success(highwater("--help", &[], "")).contains("picture"));
    assert!(success(highwater("run", &["-h"], "")).contains("--operator"));
}

#[test]
fn a_link_opens_the_script() {
    let script = "title 한 건 & more\nat 0ms produce # a comment\nat 9ms kill 1\n";
    let url = success(highwater(
        "link",
        &["-", "--base", "https://example.org/lab"],
        script,
    ));
    assert!(url.starts_with("https://example.org/lab/?script="), "{url}");
    assert_eq!(Session::from_link(url.trim()).text().to_string(), script);

    let url = success(highwater("link", &["-", "--set", "acks=1"], script));
    assert!(Session::from_link(url.trim()).text().contains("set acks=1"));
    assert!(
        rejection(highwater("link", &["-"], "at 0 prduce"))
            .starts_with("standard input: line 1, column 6")
    );
}

#[test]
fn control_characters_are_escaped() {
    for (command, arguments) in [
        ("picture", &["?acks=%1B%5B31m&v=1", "-o", "unused.svg"][..]),
        ("run", &["\u{1b}[31m\r"]),
        ("run", &["--\u{9b}31m\u{7}"]),
        ("check", &["--set", "acks=\u{1b}[2J"]),
        ("\u{1b}]0;title\u{7}", &[]),
    ] {
        let message = rejection(highwater(command, arguments, ""));
        assert!(
            !message.contains(|c: char| c.is_control() && c != '\n'),
            "{message:?}"
        );
    }
}

#[test]
fn a_duplicate_json_setting_is_a_warning() {
    let json = r#"{"settings": {"acks": "all", "acks": "1"}, "steps": [{"do": "produce"}]}"#;
    let output = highwater("run", &["-"], json);
    assert!(
        output
            .stderr
            .starts_with(b"warning: standard input: line 1"),
        "{output:?}"
    );
    assert!(success(output).contains("acks=1"));
}
