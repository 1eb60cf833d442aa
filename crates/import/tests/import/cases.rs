//! The answers for the inputs in `tests/cases`. `expected.txt` explains the notation.

use std::fs;

use highwater_i18n::Text;
use highwater_import::text::{self as words, describe_assumed_settings};
use highwater_import::{
    Edit, ImportReport, ImportSummary, Source, Target, assess_shutdown, assess_zone_shutdown,
    import_ignoring,
};

use crate::support::import;

pub fn read(name: &str) -> String {
    fs::read_to_string(format!("{}/tests/cases/{name}", env!("CARGO_MANIFEST_DIR"))).expect(name)
}

fn facts(report: &ImportReport) -> Vec<String> {
    let mut facts: Vec<_> = report
        .problems
        .iter()
        .map(|(_, problem)| format!("{problem:?}"))
        .collect();
    if facts.is_empty() {
        facts.push("no-warnings".to_owned());
    }
    for row in &report.settings {
        let setting = format!("{}={}", row.name, row.known_value().unwrap_or("?"));
        facts.extend(row.topics.iter().map(|topic| format!("{topic}:{setting}")));
        facts.push(setting);
    }
    facts.extend(
        report
            .findings
            .iter()
            .map(|finding| format!("{}:{:?}", finding.partition.topic, finding.status)),
    );
    let troubles = report.cluster.troubles.iter();
    facts.extend(troubles.map(|(id, trouble)| format!("{id}:{trouble:?}")));
    facts
}

/// Returns what was found instead, if a case fails.
fn mismatch(case: &str, text: Option<&str>) -> Option<String> {
    let [arguments, answer, expected] = case.split('|').map(str::trim).collect::<Vec<_>>()[..]
    else {
        panic!("{case}")
    };
    let source = |name: &str, text: &str| Source {
        name: name.to_owned(),
        text: text.into(),
    };
    let mut sources: Vec<_> = text.iter().map(|text| source("", text)).collect();
    let mut edits = Vec::new();
    let mut ignore = Vec::new();
    let mut stop = Vec::<u32>::new();
    let mut zones = Vec::new();
    for argument in arguments.split_whitespace() {
        match argument.split_once('=') {
            None => sources.push(source(argument, &read(argument))),
            Some(("stop", ids)) => {
                stop = ids.split(',').map(|id| id.parse().expect(case)).collect()
            }
            Some(("zone", name)) => zones.push(name.to_owned()),
            Some(("ignore", pattern)) => ignore.push(pattern.to_owned()),
            Some((name, value)) => edits.push(Edit {
                target: Target::Cluster,
                name: name.into(),
                value: value.into(),
            }),
        }
    }
    let report = match import_ignoring(&sources, &edits, &ignore) {
        Ok(report) => report,
        Err(error) => return Some(format!("{case} {text:?}: {error:?}")),
    };
    let mut found = facts(&report);
    let assessment = if stop.is_empty() && zones.is_empty() {
        report.assessment
    } else {
        assess_zone_shutdown(&report, &zones, &stop).assessment
    };
    found.extend(
        assessment
            .reasons
            .iter()
            .map(|reason| format!("{reason:?}")),
    );
    let is_found = |fact| {
        found
            .iter()
            .any(|other| other.replace(' ', "") == fact || other.starts_with(&format!("{fact}(")))
    };
    let is_right =
        format!("{:?}", assessment.answer()) == answer && expected.split(' ').all(is_found);
    (!is_right).then(|| format!("{case} {text:?}: {}", found.join(" ")))
}

/// Checks a text as it is, and as Windows saves it.
fn mismatch_in_any_form(case: &str, text: &str) -> Option<String> {
    let windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    mismatch(case, Some(text)).or_else(|| mismatch(case, Some(&windows)))
}

/// Asserts a case in the notation of `expected.txt`, with `text` as its first source.
#[track_caller]
pub fn check(case: &str, text: &str) {
    assert_eq!(mismatch_in_any_form(case, text), None);
}

#[test]
fn files_get_their_answers() {
    let table = read("expected.txt");
    let cases = table.lines().filter(|line| !line.starts_with('#'));
    let wrong: Vec<_> = cases.filter_map(|case| mismatch(case, None)).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn snippets_get_their_answers() {
    let snippets = read("snippets.txt");
    let cases = snippets
        .split("===")
        .filter_map(|snippet| snippet.split_once('\n'));
    let wrong: Vec<_> = cases
        .filter_map(|(case, text)| mismatch_in_any_form(case, text))
        .collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn terminal_sessions_get_their_answers() {
    let sessions = read("sessions.txt");
    let parts = sessions
        .split("\n===")
        .skip(1)
        .filter_map(|part| part.split_once('\n'));
    let mut outputs = Vec::new();
    let mut wrong = Vec::new();
    for (title, text) in parts {
        if title.contains('|') {
            let fill = |text: String, (name, output): &(&str, &str)| text.replace(name, output);
            wrong.extend(mismatch_in_any_form(
                title,
                &outputs.iter().fold(format!("{text}\n"), fill),
            ));
        } else {
            outputs.push((title.trim(), text));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn an_input_that_yields_nothing_is_never_safe() {
    for text in ["", "hello"] {
        assert_eq!(
            mismatch("good-server.properties | Unknown | NothingRead", Some(text)),
            None
        );
    }
}

#[test]
fn a_producer_inferred_from_a_log_is_a_stated_premise() {
    let premises =
        describe_assumed_settings(&Text::english(), &import(&read("client-log-version.txt")));
    assert!(
        premises.contains("client release in the log (line 10): acks=all"),
        "{premises}"
    );
}

/// The reasons, causes and advice for the stop of broker 2.
fn explain_stop(input: &str) -> String {
    let (text, report) = (&Text::english(), &import(input));
    let stop = assess_shutdown(report, &[2]);
    let causes = ImportSummary::new(report, Some(&stop)).causes;
    let reasons = stop.assessment.reasons.iter();
    let reasons = reasons.map(|reason| words::describe_reason(text, report, reason));
    let notes = causes.iter().map(|it| words::describe_cause(text, it));
    let advice = words::collect_advice(text, report, &causes, &stop.assessment, |_| None);
    text.sentences(reasons.chain(notes).chain(advice))
}

#[test]
fn a_paste_with_two_states_names_the_earlier_output() {
    let states = read("two-states.txt");
    assert_eq!(import(&states).findings.len(), 3);
    let said = explain_stop(&states);
    for sentence in [
        "Voter 1 may be down",
        "An earlier output",
        "only the last output",
    ] {
        assert!(said.contains(sentence), "{said}");
    }
    let (killed, healthy) = (
        read("kafka43-killed-7s-ago.txt"),
        read("kafka43-before-kill.txt"),
    );
    assert!(explain_stop(&format!("{killed}{healthy}")).contains("An earlier output"));
    assert!(!explain_stop(&format!("{healthy}{killed}")).contains("An earlier output"));
}

#[test]
fn a_partition_whose_brokers_only_lag_may_be_offline() {
    let headline = words::headline(&Text::english(), &import(&read("all-behind.txt")));
    assert_eq!(
        headline,
        "orders-0, orders-1, orders-2 may be offline (3 of 3 partitions)."
    );
}

#[test]
fn a_safe_stop_notes_the_records_in_flight_of_a_weak_producer() {
    let with = |acks| explain_stop(&format!("{}acks={acks}\n", read("healthy-describe.txt")));
    assert_eq!(
        with("1"),
        "With acks=1, stopping a leader can still lose that producer's records in flight."
    );
    assert_eq!(with("all"), "");
}

/// The line that the headline or another reason names, for each reason that has one.
pub fn lines_of_reasons(text: &str) -> Vec<usize> {
    let report = import(text);
    let reasons = report.assessment.reasons.iter();
    let said =
        reasons.map(|it| words::describe_reason_with_location(&Text::english(), &report, it));
    said.filter_map(|it| {
        it.rsplit_once("(line ")?
            .1
            .trim_end_matches(')')
            .parse()
            .ok()
    })
    .collect()
}

#[test]
fn filtered_output_names_its_topics_and_leaves_outages_unknown() {
    let text = &Text::english();
    let filtered = import(&read("alias-topic.txt"));
    let topic = &filtered.findings[0].partition.topic;
    assert_eq!(
        words::headline(text, &filtered),
        format!(
            "Every partition of {topic} stays available if one broker fails. Other topics were not read."
        )
    );
    let doubt = words::describe_doubt_about_outages(text, &filtered);
    assert!(doubt.is_some_and(|it| it.contains("only some topics")));
    assert_eq!(
        import(&read("healthy-describe.txt")).doubt_about_outages(),
        None
    );
}

#[test]
fn topicctl_names_its_topic_above_the_table() {
    let report = import(&read("topicctl-table.txt"));
    let partitions = report.findings.iter().map(|it| &it.partition);
    let read: Vec<_> = partitions.map(|it| (it.name(), it.isr.len())).collect();
    assert_eq!(read, [("orders-0".into(), 3), ("orders-1".into(), 1)]);
}

#[test]
fn the_controllers_of_a_node_pool_are_counted() {
    let report = import(&read("strimzi-voters.yaml"));
    let said = words::describe_quorum(&Text::english(), &report, &report.assessment);
    assert!(
        said.starts_with("The files define 3 controllers."),
        "{said}"
    );
}

#[test]
fn only_an_output_binding_has_a_producer() {
    let check = |case, name| {
        let text = format!(
            "spring.kafka.bootstrap-servers=a:9092\nspring.cloud.stream.bindings.{name}.destination=orders\n"
        );
        assert_eq!(mismatch(case, Some(&text)), None);
    };
    for name in [
        "orders-in-0",
        "checkout-in-0",
        "optOut-in-1",
        "checkoutInput",
    ] {
        check("| Safe | acks=all", name);
    }
    for name in ["checkIn-out-0", "input-out-0", "sign-in-events", "output"] {
        check("| Unknown | acks=?", name);
    }
}

#[test]
fn default_settings_count_beside_named_topics_unless_auto_creation_is_off() {
    for (setting, case) in [
        ("num.partitions=3", "| Risk | :OneFailureAway"),
        ("auto.create.topics.enable=false", "| Safe | orders:Healthy"),
        ("default.replication.factor=3", "| Safe | :Healthy"),
    ] {
        let text = read("one-named-topic.yaml").replace("auto.create.topics.enable=true", setting);
        assert_eq!(mismatch(case, Some(&text)), None);
    }
}

#[test]
fn node_pools_need_their_annotation_only_before_kafka_4() {
    let text = read("strimzi-leftover-fields.yaml");
    let unversioned = text.replace("    version: 4.1.0\n", "");
    let ignored = "| Risk | EphemeralStorage TooFewBrokers(1,3)";
    for (text, case) in [
        (text.replace("4.1.0", "3.8.0"), ignored),
        (
            unversioned.replace("cluster: shop", "cluster: other"),
            ignored,
        ),
        (unversioned, "| Safe | no-warnings"),
    ] {
        assert_eq!(mismatch(case, Some(&text)), None);
    }
}

#[test]
fn advice_for_auto_created_topics_names_the_brokers_setting() {
    let (text, report) = (&Text::english(), &import(&read("one-named-topic.yaml")));
    let causes = ImportSummary::new(report, None).causes;
    assert_eq!(
        words::collect_advice(text, report, &causes, &report.assessment, |_| None),
        [
            "In a running cluster, first reassign the existing topics to three replicas, including \
          __consumer_offsets, and raise min ISR only after that. It applies at once, and can stop \
          writes to a topic with fewer replicas. Set default.replication.factor=3, min.insync.replicas=2."
        ]
    );
}
