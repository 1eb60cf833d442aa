//! The commands still read the files that 0.2.0, 0.2.1 and 0.3.0 saved, and keep the keys and types
//! of their JSON. A file that several releases wrote alike is stored once.

use serde_json::{Value, json};

use crate::support::{assert_has_shape, highwater, success};

const FILES: &str = "crates/lab/tests/released";

fn json_of(command: &str, line: &str, input: &str) -> Value {
    let arguments: Vec<_> = line.split(' ').chain(["--json"]).collect();
    parse(&success(highwater(command, &arguments, input)))
}

fn parse(text: &str) -> Value {
    serde_json::from_str(text).expect("JSON")
}

fn run(file: &str) -> Value {
    json_of("run", &format!("{FILES}/{file}"), "")
}

#[test]
fn every_form_of_the_saved_script_has_its_title_and_its_answer() {
    for (release, title, answer) in [
        (
            "aa7fb9c6",
            "리더가 멈추면 무엇을 잃는가",
            include_str!("answer-aa7fb9c6.json"),
        ),
        (
            "8bf89ef6",
            "팔로워가 멈춘 뒤의 장애 #42",
            include_str!("answer-8bf89ef6.json"),
        ),
        (
            "688f0d7f",
            "五个副本：leader 崩溃 #7",
            include_str!("answer-688f0d7f.json"),
        ),
    ] {
        let released = parse(answer);
        for name in ["saved.hw", "windows-utf16.hw", "traffic.json"] {
            let file = format!("{release}/{name}");
            let now = run(&file);
            assert_eq!(now["title"], title, "{file}");
            assert_has_shape(&now["answer"], &released, &file);
            for key in ["data", "lost", "writes_stopped_ms"] {
                assert_eq!(now["answer"][key], released[key], "{file}: {key}");
            }
        }
    }
}

#[test]
fn the_other_scripts_run() {
    for (release, title) in [
        ("aa7fb9c6", "=SUM(A1)"),
        ("8bf89ef6", "Ticket #42 in C#"),
        ("688f0d7f", "R&D <draft> \"two\" #3"),
    ] {
        assert_eq!(run(&format!("{release}/title.hw"))["title"], title);
        let worked = run(&format!("{release}/worked.hw"));
        assert_eq!(worked["answer"]["lost"], json!([]));
    }
}

#[test]
fn a_run_keeps_its_keys_and_its_script_reproduces_it() {
    let released = parse(include_str!("run-aa7fb9c6.json"));
    let now = run("aa7fb9c6/small.hw");
    assert_has_shape(&now, &released, "run");

    let script = released["script"].as_str().expect("a script");
    assert_eq!(json_of("run", "-", script)["events"], now["events"]);
}

#[test]
fn operator_output_keeps_its_keys() {
    let released = parse(include_str!("operator-aa7fb9c6.json"));
    assert_has_shape(&run("aa7fb9c6/small.hw --operator"), &released, "operator");
}

#[test]
fn what_if_keeps_its_keys() {
    let released = parse(include_str!("what-if-aa7fb9c6.json"));
    let now = json_of("what-if", "--set rf=2 --set acks=1", "");
    assert_has_shape(&now, &released, "what-if");
}

#[test]
fn an_import_keeps_its_keys_and_its_risk() {
    let released = parse(include_str!("import-aa7fb9c6.json"));
    let line = "crates/cli/tests/cli/describe-aa7fb9c6.txt --stop 2 --base https://example.org/";
    let now = json_of("import", line, "");
    assert_has_shape(&now, &released, "import");
    assert_eq!(now["answer"], "risk");
}

#[test]
fn an_import_with_a_note_keeps_its_keys_and_stays_unknown() {
    let released = parse(include_str!("import-688f0d7f.json"));
    let line = "crates/cli/tests/cli/describe-688f0d7f.txt --stop 2 --base https://example.org/";
    let now = json_of("import", line, "");
    assert_has_shape(&now, &released, "import");
    assert_eq!(now["answer"], "unknown");
}
