//! The sentence above the lab's stage.

use highwater_summary::trial::AnalyzedRun;

use super::*;

/// The sentence at the end of each scene.
fn sentences_in(text: &Text, script: &str) -> Vec<SceneSentence> {
    let run = run(script);
    let script = run.scenario.clone().into();
    let analysis = Analysis::of(&run);
    let scenes = Scenes::new(&script, &run, &analysis.verdict, &analysis.summary);
    let analyzed = AnalyzedRun::new(&script, &analysis);
    let sentence = |scene| SceneSentence {
        title: scene_title(text, &run, &analysis.summary.index, scene, run.end()),
        consequence: describe_main_consequence(text, &run, analyzed, scene, run.end()),
    };
    scenes.all().iter().map(sentence).collect()
}

fn sentences(script: &str) -> Vec<String> {
    let text = Text::english();
    let all = sentences_in(&text, script).into_iter();
    all.map(|it| it.describe(&text).replace('\u{a0}', " "))
        .collect()
}

#[track_caller]
fn assert_says(script: &str, expected: &[&str]) {
    let all = sentences(script);
    for sentence in expected {
        assert!(all.iter().any(|it| it == sentence), "{sentence}\n{all:#?}");
    }
}

fn under_traffic(settings: &str, steps: &str) -> String {
    format!("set client=java {settings} / at 0 traffic every 500ms for 60s / {steps}")
}

#[test]
fn a_loss_under_traffic_is_counted_and_has_no_offset_or_epoch() {
    let steps = "at 3.2s pause-fetch 2 / at 10.2s kill 1 / at 30s start 1";
    assert_says(
        &under_traffic("acks=1", steps),
        &[
            "Broker 2 stalls. Reads stop: the leader waits for broker 2 to copy its records.",
            "Broker 1 crashes. Writes stop: the leader, broker 1, is down.",
            "The controller declares broker 1 dead. Broker 2 is elected without 13 acked records, so they are lost.",
            "Broker 1 restarts. Broker 1 drops 13 records from its log to match the leader's.",
        ],
    );
}

#[test]
fn few_records_are_named() {
    assert_says(
        "four-toggles",
        &[
            "Send m3. The producer reports an error for record m3: only 1 broker is in sync, and 2 are required.",
            "The controller declares broker 1 dead. Broker 2 is elected without the acked record m2, so it is lost.",
        ],
    );
    assert_says(
        "set retries=1 enable.idempotence=false / at 0 produce lose=response",
        &["Send m1; the response is lost. Record m1 is resent, and written more than once."],
    );
}

#[test]
fn an_outage_is_told_from_its_fault_to_its_end() {
    assert_says(
        "set client=java / at 0 produce / at 1s produce / after 2ms kill 1",
        &[
            "Send m1–m2.",
            "The controller declares broker 1 dead. Broker 2 is elected leader; writes and reads resume.",
        ],
    );
    assert_says(
        &under_traffic("acks=1", "at 3.2s pause-fetch 2 / at 8.2s resume-fetch 2"),
        &[
            "Broker 2 stalls. New records are hidden from the consumer: the leader waits for broker 2 to copy its records.",
            "Broker 2 fetches again. Hidden records become readable.",
        ],
    );
}

#[test]
fn records_that_the_leader_still_has_are_not_called_lost() {
    let steps = "at 2s pause-fetch 2 / at 4s stop 3 / at 8s kill 1 / at 12s isolate 2";
    let all = sentences(&under_traffic("acks=0 elr=off", steps));
    assert!(all[1].starts_with("Broker 2 stalls") && !all[1].contains("lost"));
}

#[test]
fn a_scene_without_a_consequence_for_records_or_clients_keeps_its_numbers() {
    assert_says(
        "four-toggles",
        &["Broker 2 shuts down. In sync: brokers 1 and 3."],
    );
}

#[test]
fn a_comparison_says_a_shared_title_once() {
    let sentence = |title: &str, consequence: &str| {
        Some(SceneSentence {
            title: title.to_owned(),
            consequence: consequence.to_owned(),
        })
    };
    for (a, b, expected) in [
        (sentence("T", "X"), sentence("T", "X"), "T. X."),
        (sentence("T", "X"), sentence("T", "Y"), "T. A: X. B: Y."),
        (sentence("T", ""), sentence("T", "Y"), "T. B: Y."),
        (sentence("T", "X"), sentence("U", ""), "A: T. X. B: U."),
        (None, sentence("U", ""), "B: U."),
    ] {
        assert_eq!(
            SceneSentence::describe_both(&Text::english(), &[a, b]),
            expected
        );
    }
}
