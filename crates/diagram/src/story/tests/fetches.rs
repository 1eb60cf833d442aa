//! The rows of `fetch` steps and of reads, and the place of dropped records.

use super::*;

#[test]
fn the_title_of_fetches_says_what_became_of_them() {
    for (steps, title) in [
        (
            "fetch 2 lose=response",
            "Broker 2 fetches, and the response is lost |",
        ),
        (
            "fetch 2 lose=response / then fetch 3 lose=response",
            "Brokers 2 and 3 fetch, and the responses are lost |",
        ),
        (
            "fetch 2 / then fetch 3 lose=response",
            "Brokers 2 and 3 fetch, and the response to broker 3 is lost |",
        ),
        ("kill 2 / then fetch 2", "Broker 2 cannot fetch |"),
    ] {
        let run = run(&format!("set fetch=manual / then produce / then {steps}"));
        assert_tells(&[&run], title);
    }
}

#[test]
fn a_read_of_old_records_is_drawn() {
    let run = run(
        "set rf=1 min.isr=1 / start leader=1 /   broker 1 log=0:3 hw=3 / then produce 3 \
         / then restart-consumer 1 / then consume 4 / then consume 0",
    );
    assert_tells(
        &[&run],
        "at offset 1 … reads #1–2; reads m1–m3 … from offset 4 … reads m2 and m3 \
         … from offset 0 … reads #0–2, m1–m3",
    );
}

#[test]
fn a_read_of_committed_records_leaves_out_aborted_ones() {
    let run = run(
        "set client=java isolation.level=read_committed / then begin-transaction \
         / then produce transactional / then abort-transaction / then produce \
         / then consume 0 isolation=read_committed",
    );
    assert!(lines(&[&run], None).pop().unwrap().ends_with("reads m2"));
}

#[test]
fn dropped_records_come_before_their_replacements() {
    let log_of_follower = |leader: &str| {
        let run = run(&format!(
            "set rf=2 min.isr=1 / start leader=1 epoch=20 isr=1 /   broker 1 log={leader} \
             /   broker 2 log=1:2,2:2 hw=2 down / then start 2"
        ));
        lines(&[&run], None).pop().unwrap()
    };

    assert_has(
        &[log_of_follower("1:2,3:2 hw=4")],
        "Broker 2: #0–1 ep 1 #2–3 ep 2 (dropped) #2–3 ep 3;",
    );
    let long = log_of_follower("1:2,3:1,4:1,5:1,6:1,7:1,8:1 hw=8");
    assert!(
        long.contains("Broker 2: … #2–3 ep 2 (dropped) … #5 ep 6 #6 ep 7 #7 ep 8;"),
        "{long}"
    );
}
