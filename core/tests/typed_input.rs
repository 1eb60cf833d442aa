//! Scripts as people type and save them.

use highwater_core::scenario::{Expected, Scenario, ScriptError, file, parse};
use proptest::prelude::*;

fn read(text: &str) -> Result<Scenario, Vec<ScriptError>> {
    file::read(text).map(|file| file.into_script().into())
}

fn decode(bytes: &[u8]) -> Result<String, ScriptError> {
    let (text, _, had_errors) = encoding_rs::UTF_8.decode(bytes);
    file::check_encoding(&text, had_errors)?;
    Ok(text.into_owned())
}

#[test]
fn an_undecodable_byte_outside_a_comment_is_found_where_it_is() {
    for (bytes, line, column) in [
        (b"title caf\xc3\xa9\nthen k\xffll 1".as_slice(), 2, 7),
        (b"# \xb0\xa1\rtitle \xb0\xa1", 2, 7),
        (b"{\"title\": \"\xc3\x28\"}", 1, 12),
        // UTF-16 without a byte order mark.
        (b"k\0i\0l\0l\0", 1, 2),
        (b"\0k\0i\0l\0l", 1, 1),
        (b"#\0\n\0k\0", 2, 1),
    ] {
        let error = decode(bytes).unwrap_err();
        assert_eq!(
            (error.line, error.column, error.expected),
            (line, column, Expected::Encoding)
        );
    }
    assert!(decode(b"kill 1 # \xb0\xa1 \xff\n// \xff").is_ok());
    assert!(decode("title \u{fffd}".as_bytes()).is_ok());
}

#[test]
fn every_variant_reads_as_the_clean_script() {
    let clean = read(include_str!("typed/clean.hw")).unwrap();
    let files: Vec<_> = std::fs::read_dir("typed")
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .collect();
    assert!(files.len() > 40);
    for path in files {
        let found = read(&decode(&std::fs::read(&path).unwrap()).unwrap());
        if path.ends_with("decimal-comma.hw") || path.ends_with("thousands-comma.hw") {
            let errors: Vec<_> = found
                .unwrap_err()
                .into_iter()
                .map(|e| (e.line, e.column, e.expected))
                .collect();
            assert_eq!(errors, [(7, 4, Expected::NumberWithoutComma)]);
        } else {
            assert_eq!(found.as_ref(), Ok(&clean), "{}", path.display());
        }
    }
}

#[test]
fn informal_forms_combine() {
    for (typed, exact) in [
        (
            "ＳＥＴ　replicas ＝ 【１，２、３】; Acks : 1",
            "set replicas=1,2,3 acks=1",
        ),
        (
            "At 2 Seconds: Pause fetch of broker 2 // slow",
            "at 2s pause-fetch 2",
        ),
        (
            "Title： “Ａ” # b\nPRODUCE ID='My Call'",
            "title “Ａ” # b\nthen produce id=\"My Call\"",
        ),
        ("client.rack = East", "set client.rack=East"),
        (
            "kill broker-1\nstart B1 No-Wait\nwait 1 초",
            "then kill 1\nthen start 1 no-wait\nthen wait 1s",
        ),
        ("cut controller 1", "then cut controller 1"),
        ("at 15s crash broker 2", "at 15s kill 2"),
        (
            "Send a record\nPause broker 2\nResume 2\nShut down broker 3\nReconnect 1",
            "then produce\nthen pause-fetch 2\nthen resume-fetch 2\nthen stop 3\nthen heal 1",
        ),
        (
            "set broker.rack=1:a,2:b,3:c\nFail zone a",
            "set broker.rack=1:a,2:b,3:c\nthen kill zone:a",
        ),
        (
            "kill leader\nawait-fenced 1\nkill the leader",
            "then kill 1\nthen await-fenced 1\nthen kill 2",
        ),
    ] {
        assert_eq!(parse(typed), Ok(parse(exact).unwrap()), "{typed}");
    }
}

#[test]
fn errors_point_into_the_original_text() {
    for (typed, place) in [
        (
            "```\u{2028}AFTER  5 sec\u{200b} Kill broker  77",
            (2, 28, 2),
        ),
        ("acks  =  many", (1, 10, 4)),
        ("set rf=1\nkill 1\nawait-fenced 1\nkill leader", (4, 6, 6)),
    ] {
        let errors = parse(typed).unwrap_err();
        assert_eq!(
            errors
                .iter()
                .map(|e| (e.line, e.column, e.length))
                .collect::<Vec<_>>(),
            [place],
            "{typed}"
        );
    }
    let errors = read("/* 주석 */ {“title”: \"제목\" x}").unwrap_err();
    assert_eq!((errors[0].line, errors[0].column), (1, 25));
}

#[test]
fn a_duplicate_json_setting_is_a_warning() {
    let json = "{\"settings\": {\"acks\": 0, \"rf\": 3,\n \"acks\": 1}, \"steps\": []}";
    assert_eq!(read(json), read("set acks=1"));
    let warnings: Vec<_> = file::duplicate_settings(json)
        .into_iter()
        .map(|w| (w.line, w.column, w.found))
        .collect();
    assert_eq!(warnings, [(2, 2, "acks".to_owned())]);
    assert_eq!(
        file::duplicate_settings(include_str!("typed/clean.json")),
        []
    );
}

#[test]
fn any_other_repeated_json_key_is_an_error() {
    for (json, key, column) in [
        (
            r#"{"steps":[{"do":"kill","broker":1}],"steps":[{"do":"produce"}]}"#,
            "steps",
            37,
        ),
        (
            r#"{"steps":[{"do":"kill","broker":1,"broker":2}]}"#,
            "broker",
            35,
        ),
        (
            r#"{"settings":{"acks":1},"settings":{"rf":1}}"#,
            "settings",
            24,
        ),
        (
            r#"{"start":{"brokers":[{"broker":1,"hw":0,"hw":0}]}}"#,
            "hw",
            41,
        ),
        (r#"{"title":"}\"","\u0074itle":"b"}"#, "title", 16),
        ("{“title”: 'a', /* b */ 'title': 'c',}", "title", 24),
    ] {
        let errors: Vec<_> = read(json)
            .unwrap_err()
            .iter()
            .map(ToString::to_string)
            .collect();
        assert_eq!(
            errors,
            [format!(
                "line 1, column {column}: found `{key}`, expected it only once"
            )]
        );
    }

    let neighbours =
        r#"{"title":"title","steps":[{"do":"kill","broker":1},{"do":"kill","broker":2}]}"#;
    assert_eq!(read(neighbours), read("title title\nkill 1\nkill 2"));
}

/// Each of these takes minutes if the parser's work grows with the square of the input.
#[test]
fn very_long_lists_are_refused_at_their_place() {
    let racks: Vec<_> = (0..100_000).map(|id| format!("{id}:a")).collect();
    for (text, line, column) in [
        (
            format!("set voters={}", ["zone:a"; 100_000].join(",")),
            1,
            12,
        ),
        ("repeat 1 ".repeat(100_000) + "produce", 1, 10),
        (format!("set broker.rack={}", racks.join(",")), 1, 17),
        (
            "start leader=1\n".to_owned() + &"broker 1\n".repeat(100_000),
            3,
            8,
        ),
    ] {
        let error = &parse(&text).unwrap_err()[0];
        assert_eq!((error.line, error.column), (line, column), "{error}");
    }
}

#[test]
fn a_title_does_not_depend_on_the_other_lines() {
    for (line, title) in [
        ("title =SUM(A1)", "=SUM(A1)"),
        ("title : a", ": a"),
        ("title: =SUM(A1)", "=SUM(A1)"),
        ("Title = a", "a"),
    ] {
        for step in ["produce", "then produce"] {
            assert_eq!(
                parse(&format!("{line}\n{step}")).unwrap().title,
                title,
                "{step}"
            );
        }
    }
}

#[test]
fn an_invalid_rack_name_is_refused_with_the_allowed_characters() {
    for setting in [
        "broker.rack=1:서울,2:b,3:c",
        "broker.rack=1:a,2:AZ/1",
        "client.rack=서울",
        "voters=zone:AZ/1",
    ] {
        let error = parse(&format!("set {setting}")).unwrap_err()[0].to_string();
        assert!(error.ends_with("(A-Z, a-z, 0-9, '.', '_', '-')"), "{error}");
    }
}

#[test]
fn one_leader_too_many_is_refused_with_the_limit() {
    let errors = parse(&"then isr-check leader\n".repeat(33)).unwrap_err();
    let errors: Vec<_> = errors.iter().map(ToString::to_string).collect();
    assert_eq!(
        errors,
        [
            "line 33, column 16: found `leader`, expected a broker id, because a script may use `leader` at most 32 times"
        ]
    );
}

#[test]
fn json_may_write_a_whole_number_with_a_fraction_of_zero() {
    let json = r#"{"settings": {"version": 4.0, "min.insync.replicas": 2.0, "replicas": [3.0, 2.0, 1.0], "replica.lag.time.max.ms": 1e4},
        "start": {"leader": 1.0, "brokers": [{"broker": 1.0, "log": [[0.0, 10.0]]}]},
        "steps": [{"at": 500.0, "do": "produce", "records": 3.0}, {"after": 0.0, "do": "kill", "broker": 2.0}]}"#;
    let script = "set version=4.0 min.isr=2 replicas=3,2,1 replica.lag.time.max.ms=10000\n\
        start leader=1\nbroker 1 log=0:10\nat 500ms produce 3\nafter 0ms kill 2";
    assert_eq!(read(json), Ok(parse(script).unwrap()));

    let errors = read(r#"{"steps": [{"do": "kill", "broker": 2.05}]}"#).unwrap_err();
    assert_eq!(errors[0].expected, Expected::BrokerId);
}

proptest! {
    #[test]
    fn errors_stay_inside_their_line(line in r#"(at|then|set|Kill|title|broker|leader|acks|sec|[ ,:=1１“”"'\\#/*{}\[\]한\u{200b}]){0,12}"#) {
        for error in read(&line).err().unwrap_or_default() {
            prop_assert!((error.column + error.length) as usize <= line.chars().count() + 2, "{error:?}");
        }
    }
}

#[test]
fn a_start_section_below_a_step_is_told_where_it_belongs() {
    for line in ["start leader=1 isr=1,2", "Start ISR = 1,2"] {
        let errors = parse(&format!("produce\n{line}")).unwrap_err();
        let found: Vec<_> = errors.into_iter().map(|e| (e.line, e.expected)).collect();
        assert_eq!(found, [(2, Expected::BeforeSteps)], "{line}");
    }
    for line in ["start 1", "start 1 no-wait"] {
        assert!(parse(&format!("kill 1\n{line}")).is_ok(), "{line}");
    }
}

#[test]
fn kafkas_feature_flag_sets_elr() {
    for (level, value) in [(0, "off"), (1, "on")] {
        let typed = parse(&format!("set eligible.leader.replicas.version={level}"));
        assert_eq!(typed.unwrap(), parse(&format!("set elr={value}")).unwrap());
    }
    assert!(parse("set eligible.leader.replicas.version=2").is_err());
    assert!(parse("set eligible.leader.replicas.version=0 elr=on").is_err());
}
