//! Scripts whose story once said something false.

use super::*;

#[test]
fn a_scene_counts_the_present_isr_and_not_that_of_a_replaced_leader() {
    let run = run(include_str!("reports/scene-counts-the-old-isr.hw"));
    assert_tells(&[&run], "Broker 2 leads; 1 in sync, 3 required");
}

#[test]
fn writes_stop_in_the_row_of_the_fault_and_not_of_the_send_before_it() {
    let run = run(include_str!("reports/writes-stop-before-the-fault.hw"));
    let story = story_in(&Text::english(), &[&run], None);
    let lines = lines_of(&story);
    assert!(!lines[0].contains("stop"), "{}", lines[0]);
    assert_eq!(story.rows[0].producer.line, None);
    assert_has(&lines[1..2], "Broker 1 crashes … writes stop");
}

#[test]
fn a_retry_to_the_same_leader_is_told() {
    let run = run(include_str!("reports/retry-has-no-row.hw"));
    assert_tells(&[&run], "The producer resends m1 to broker 1");
}
