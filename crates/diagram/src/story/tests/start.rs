//! Stories of scripts that begin with a state, such as the worked examples of posts.

use highwater_core::scenario::names;

use super::*;
use crate::picture::draw_story;
use crate::steps::Steps;
use crate::view::{Panel, TimelineOptions};

const TEN_DIGITS: &str = "start leader=1 epoch=15 isr=1,3 \
    / broker 1 log=12:1239742800,14:30,15:70 hw=1239742850 \
    / broker 2 log=12:1239742800,13:955 hw=1239742800 down \
    / broker 3 log=12:1239742800,14:30,15:20 hw=1239742850 / at 0 pause-fetch 3 / at 1s start 2";

fn post(name: &str) -> Run {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../i18n/tests/posts");
    let script = std::fs::read_to_string(format!("{folder}/{name}.hw")).unwrap();
    sim::run(&parse(&script).unwrap())
}

fn with_setting(run: &Run, name: &str, value: &str) -> Run {
    let mut scenario = run.scenario.clone();
    names::set(&mut scenario.settings, name, value).unwrap();
    sim::run(&scenario)
}

fn story_with_offsets(run: &Run) -> Story {
    story_without(&Text::english(), &[run], None, &[FigurePart::Lateness])
}

fn titles(run: &Run) -> Vec<String> {
    let rows = story_with_offsets(run).rows;
    rows.iter().map(|row| row.heading.title.clone()).collect()
}

#[test]
fn the_first_row_has_the_state_as_typed() {
    let mut compared = 0;
    for seed in test_sample::of(0..400) {
        let scenario = random::scenario(seed);
        let Some(start) = &scenario.start else {
            continue;
        };

        let story = story_with_offsets(&sim::run(&scenario));
        let row = &story.rows[0];
        assert_eq!(row.heading.title, "At the start", "seed {seed}");
        assert_eq!(row.heading.consequences, "", "seed {seed}");
        for typed in start.replicas.iter().filter(|typed| !typed.down) {
            let column = story.brokers.iter().position(|id| *id == typed.broker);
            let leo = typed
                .batches()
                .last()
                .map_or(typed.log_start, |it| it.end());
            let hw = typed.hw.clamp(typed.log_start, leo);
            assert_eq!(
                row.replicas[column.unwrap()].offsets,
                format!("LEO\u{a0}{leo}, HW\u{a0}{hw}"),
                "seed {seed}"
            );
            compared += 1;
        }
    }
    assert!(compared > test_sample::floor(40), "only {compared} logs");
}

#[test]
fn changes_before_the_first_step_have_their_own_row() {
    assert_tells_with_offsets(
        &post("forked-log"),
        "1. At the start … #1 ep 2 (differs from the leader's log) … LEO 3, HW 0 \
         … 2. Replication continues | Broker 0 truncates to 1, where its own epoch 1 ends \
         … Broker 0: #1–2 ep 2 (dropped) #0–1 ep 1; LEO 2, HW 2",
    );
    assert_eq!(
        titles(&post("epoch-6-ends-at-5")),
        ["At the start", "Broker 2 restarts"]
    );

    // This follower truncates as it takes up its role, before the simulator's first state.
    let outside_isr = "set version=0.10 rf=2 fetch=manual / start leader=1 isr=1 \
        / broker 1 log=0:2 hw=2 / broker 2 log=0:2 hw=1 / then check";
    assert_tells_with_offsets(
        &run(outside_isr),
        "1. At the start … LEO 2, HW 1 \
         … 2. Replication continues | Broker 2 truncates to its HW (1) … #1 (dropped); LEO 1, HW 1",
    );
}

#[test]
fn a_fault_at_0_ms_does_not_reach_back_to_the_first_row() {
    let story = story_with_offsets(&run("start leader=1 isr=1,2,3 / at 0 kill 1"));
    let offline: Vec<_> = story.rows.iter().map(|it| it.producer.is_offline).collect();
    assert_eq!(offline[..2], [false, true]);
}

#[test]
fn a_check_ends_a_round_of_manual_fetches() {
    assert_tells_with_offsets(
        &post("two-fetch-rounds"),
        "1. Send m1 … 2. Broker 2 fetches … LEO 1, HW 0; leader … LEO 1, HW 0 \
         … 3. Broker 2 fetches … m1 acked … LEO 1, HW 1; leader … LEO 1, HW 1",
    );
    let unchecked = "set rf=2 fetch=manual / then produce / then fetch 2 / then fetch 2";
    assert_eq!(titles(&run(unchecked)), ["Send m1", "Broker 2 fetches"]);
    let automatic = "produce / after 10ms check / after 10ms produce";
    assert_eq!(titles(&run(automatic)), ["Send m1–m2"]);
}

#[test]
fn a_truncation_gives_its_deciding_number() {
    let kip_279 = post("kip-279");
    let several_rounds = "set rf=2 min.insync.replicas=1 / start leader=1 epoch=9 isr=1 \
        / broker 1 log=2:20,3:10,5:10 hw=40 / broker 2 log=2:20,4:30,6:30 hw=20 down / at 1s start 2";
    let behind_log_start = "start leader=1 isr=1,2 / broker 1 log-start=25 log=0:10 hw=35 \
        / broker 2 log-start=25 log=0:10 hw=35 / broker 3 log=0:10 hw=10 / then check";

    for (run, phrases) in [
        (
            post("epoch-6-ends-at-5"),
            "Broker 2 truncates to 5, where epoch 6 ends … #5–7 ep 6 (dropped) #5–7 ep 7",
        ),
        (
            post("truncate-10042"),
            "Broker 2 truncates to 10042, where epoch 7 ends … #10042–10986 (dropped)",
        ),
        (
            with_setting(&kip_279, "version", "2.0"),
            "Broker 2 truncates to 11, where its own epoch 1 ends … #11–25 ep 2 (dropped)",
        ),
        (
            kip_279,
            "Broker 2 truncates to 21, where the leader's epoch 1 ends \
             … #11–20 ep 2 (differs from the leader's log)",
        ),
        (
            run(several_rounds),
            "restarts | Broker 2 truncates to 20, where its own epoch 2 ends; in sync \
             … #20–49 ep 4 (dropped) #50–79 ep 6 (dropped)",
        ),
        (
            run(behind_log_start),
            "Broker 3 starts again at 25, the leader's log start",
        ),
    ] {
        assert_tells(&[&run], phrases);
    }
}

#[test]
fn a_comparison_shows_the_elr_in_which_its_runs_differ() {
    let without = post("kip-966");
    let with = with_setting(&without, "elr", "on");
    assert_tells(
        &[&without, &with],
        "5. Broker 1 is cut off … 6A. … out of sync, cut off … 6B. … in ELR, cut off \
         … 8B. … down, in ELR … 9B. Broker 2 restarts | Broker 2 leaves the ELR after an unclean shutdown \
         … 10B. … Broker 1 leads, elected from the ELR",
    );
    assert_eq!(lines(&[&with, &with], None), lines(&[&with], None));
}

#[test]
fn logs_take_the_room_of_a_clients_empty_column() {
    let empty =
        |run: &Run, panels| -> Vec<_> { story_with_offsets(run).empty_columns(panels).collect() };
    let quiet = post("epoch-6-ends-at-5");
    assert_eq!(empty(&quiet, Parts::ALL), [Panel::Acks, Panel::Visibility]);
    assert_eq!(empty(&quiet, Parts::ALL.without([Panel::Lag.into()])), []);
    assert_eq!(empty(&run("produce"), Parts::ALL), []);
    assert_eq!(empty(&run("title Empty"), Parts::ALL), []);
}

#[test]
fn a_picture_breaks_no_chip_and_no_offset() {
    let posts = [
        "400-behind",
        "epoch-6-ends-at-5",
        "kip-279",
        "truncate-10042",
    ]
    .map(post);
    for run in posts.iter().chain([&run(TEN_DIGITS)]) {
        let story = story_with_offsets(run);
        let cells = || story.rows.iter().flat_map(|row| &row.replicas);
        for width in [300, 360, 480, 560, 700, 1072] {
            let markup = draw_story(&Text::english(), &story, Parts::ALL, width).markup;
            // Every cell must be whole, so count the copies of each text.
            let chips = || cells().flat_map(|cell| &cell.blocks);
            for chip in chips() {
                let (class, name) = (chip.mark.unwrap().class(), &chip.name);
                let whole = format!(r#"{class}" font-size="12" font-weight="700">{name}<"#);
                let expected = chips().filter(|other| *other == chip).count();
                assert_eq!(
                    markup.matches(&whole).count(),
                    expected,
                    "{name} at {width} px"
                );
            }
            let with_offsets = cells().filter(|cell| !cell.offsets.is_empty()).count();
            for name in ["LEO\u{a0}", "HW\u{a0}"] {
                assert_eq!(markup.matches(name).count(), with_offsets, "at {width} px");
            }
        }
    }
}

#[test]
fn the_consumers_column_names_the_records_that_wait_from_the_start() {
    assert_tells(
        &[&post("400-behind")],
        "1. At the start … Consumer visibility: #1100–1199 hidden\n\
         2. Broker 3 stalls … #1100–1199 hidden: waiting for broker 3 \
         … 3. 45 s later: Broker 3 is removed … reads #1100–1199 hidden for 45 s\n4. ",
    );
    assert_tells(
        &[&post("logs-6-4-5")],
        "#4–5 hidden: waiting for broker 2 … reads #4–5 hidden for 45 s",
    );

    let never_copied = "start leader=1 isr=1,2,3 / broker 1 log=0:6 hw=4 / broker 2 log=0:4 hw=4 \
        / broker 3 log=0:4 hw=4 / at 0 pause-fetch 2,3 / at 1s produce / at 2s kill 1";
    let story = lines(&[&run(never_copied)], None);
    assert_has(&story, "Send m1 … #4–5, m1 hidden");
    assert!(!story.last().unwrap().contains("hidden"), "{story:#?}");
    assert!(!story.concat().contains("reads #"), "{story:#?}");
}

#[test]
fn steps_name_the_records_that_wait_from_the_start() {
    let run = post("400-behind");
    let Analysis {
        verdict,
        impact,
        summary,
    } = Analysis::of(&run);
    let source = Source {
        run: &run,
        index: &summary.index,
        timeline: &Timeline::new(&run, &verdict, &impact, &summary, None),
        name: String::new(),
    };
    let steps = Steps::new(&[source], &TimelineOptions::default(), &Text::english());

    let consumer = steps.rows().filter_map(|row| row.sides[0].cells.last());
    let labels = consumer.flat_map(|cell| &cell.labels);
    let labels: Vec<_> = labels.map(|it| it.text().replace('\u{a0}', " ")).collect();
    assert_has(
        &labels,
        "#1100–1199 hidden … #1100–1199 readable hidden for 45 s … reads offsets 1100–1199",
    );
}

#[test]
fn the_follower_with_an_old_hw_truncates_in_the_row_of_its_restart() {
    assert_tells_with_offsets(
        &post("truncate-to-hw"),
        "1. At the start … LEO 2, HW 1\n2. Broker 2 crashes and restarts at once \
         … Broker 2 truncates to its HW (1) … #1 (dropped) … ✕ #1 lost",
    );
}

#[test]
fn a_small_widget_folds_the_typed_logs_after_routine_rows() {
    let story = story_with_offsets(&run(
        "start leader=1 / broker 1 log=0:6 hw=4 / broker 2 log=0:4 hw=4 / broker 3 log=0:5 hw=4 / at 1s produce",
    ));
    let order = story.rows_by_ascending_importance().into_iter();
    let titles: Vec<_> = order.map(|row| &*story.rows[row].heading.title).collect();
    assert_eq!(titles, ["Replication continues", "At the start", "Send m1"]);
}

#[test]
fn a_small_widget_keeps_the_truncation_that_did_the_harm() {
    let kept = |runs: &[&Run], count| -> Vec<_> {
        let story = story_in(&Text::english(), runs, None);
        let order = story.rows_by_ascending_importance().into_iter().rev();
        let headings = order.take(count).map(|row| &story.rows[row].heading);
        headings
            .map(|it| format!("{}{}", it.number, it.letter()))
            .collect()
    };
    assert_eq!(kept(&[&post("truncate-to-hw")], 3), ["4", "3", "2"]);

    let before = post("kip-279");
    let after = with_setting(&before, "version", "2.0");
    assert_eq!(kept(&[&before, &after], 1), ["2A"]);
    assert_eq!(kept(&[&after, &before], 1), ["2B"]);
}

#[test]
fn the_run_with_leader_epochs_says_why_it_keeps_a_record() {
    let old = post("truncate-to-hw");
    let new = with_setting(&old, "version", "0.11");
    let keeps = "Broker 2 keeps offset 1: it truncates by leader epoch, not to its HW";
    assert_tells(
        &[&old, &new],
        &format!("2A. … truncates to its HW … 2B. … {keeps}"),
    );
    assert_tells(&[&new, &old], &format!("2A. … {keeps} … 2B."));
    assert!(!lines(&[&new], None).concat().contains("keeps"));
}
