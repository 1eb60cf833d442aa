//! The row of an election whose winner hears of it only in a later scene.

use super::*;

const NO_LEADER: &str = "set unclean=true min.isr=1 elr=off / then stop 2,3 / then produce \
                         / then kill 1 / then await-fenced 1";

/// The rows that are red, as text.
fn rows_with_loss(run: &Run) -> Vec<String> {
    let story = story_in(&Text::english(), &[run], None);
    let rows = story.rows.iter().zip(lines_of(&story));
    rows.filter(|(row, _)| row.heading.role == Role::Loss)
        .map(|(_, line)| line)
        .collect()
}

#[test]
fn the_election_has_its_loss_whichever_step_follows() {
    for next in ["start 3", "produce", "pause-fetch 3", "kill-controller"] {
        let run = run(&format!("{NO_LEADER} / then start 2 / after 0ms {next}"));
        let rows = rows_with_loss(&run);
        assert_eq!(rows.len(), 1, "{next}");
        assert_has(
            &rows,
            "Unclean election: broker 2 leads … ✕ m1 lost … Broker 2: empty; leader \
             … m1 was readable, and is gone; reads resume",
        );
    }
}

#[test]
fn a_winner_that_waits_for_the_news_is_only_elected() {
    let run = run(
        "set acks=1 / then pause-fetch 2,3 / then produce / then hold-metadata 2 / then kill 1 \
         / then await-fenced 1 / after 5s deliver-metadata 2",
    );
    let rows = rows_with_loss(&run);
    assert_has(
        &rows,
        "is elected leader without m1 … ✕ m1 lost … Broker 2: empty; elected",
    );
    assert!(
        !rows[0].contains("resume") && !rows[0].contains("hidden"),
        "{rows:?}"
    );
}

#[test]
fn a_record_is_not_lost_before_the_old_leader_takes_it() {
    let run = run(
        "set acks=1 / then pause-fetch 2,3 / then hold-metadata 1,2 / then elect 2 \
         / after 1s produce to=1 / after 1s deliver-metadata 2",
    );
    let rows = rows_with_loss(&run);
    assert_has(&rows, "receives the controller's updates … ✕ m1 lost");
    assert_eq!(rows.len(), 1);
}

#[test]
fn a_late_ack_does_not_say_that_writes_resume() {
    let run = run(
        "set rf=4 request.timeout.ms=60s / at 0s pause-fetch 4 / at 1s produce \
         / at 36s pause-fetch 3 / at 47s check",
    );
    assert_tells(
        &[&run],
        "✓ m1 acked … writes were stopped for 45 s; writes would stop",
    );
    assert!(!lines(&[&run], None).concat().contains("resume"));
}
