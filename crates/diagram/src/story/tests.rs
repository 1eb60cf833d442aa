mod elections;
mod fetches;
mod moments;
mod reports;
mod sentences;
mod start;

use highwater_core::kafka::ids::Offset;
use highwater_core::scenario::parse;
use highwater_core::sim::{self, Run};
use highwater_i18n::every_language;
use highwater_summary::Analysis;
use test_harness::random;

use super::*;
use crate::marks::LegendSample;
use crate::part::{FigurePart, Parts};
use crate::timeline::Timeline;

fn run(script: &str) -> Run {
    let file = format!("{}/../../scenarios/{script}.hw", env!("CARGO_MANIFEST_DIR"));
    let text = std::fs::read_to_string(file).unwrap_or(script.replace(" / ", "\n"));
    sim::run(&parse(&text).unwrap())
}

fn story_in(text: &Text, runs: &[&Run], until: Option<Instant>) -> Story {
    story_without(text, runs, until, &[])
}

fn story_without(text: &Text, runs: &[&Run], until: Option<Instant>, hide: &[FigurePart]) -> Story {
    let facts: Vec<_> = runs
        .iter()
        .map(|run| {
            let Analysis {
                verdict,
                impact,
                summary,
            } = Analysis::of(run);
            let script = run.scenario.clone().into();
            let scenes = Scenes::new(&script, run, &verdict, &summary);
            let timeline = Timeline::new(run, &verdict, &impact, &summary, until);
            (timeline, scenes, verdict, impact, summary.index)
        })
        .collect();
    let placement = Placement::default();
    let sources: Vec<_> = (runs.iter().zip(&facts))
        .map(
            |(run, (timeline, scenes, verdict, impact, index))| StorySource {
                source: Source {
                    run,
                    index,
                    timeline,
                    name: String::new(),
                },
                placement: &placement,
                scenes,
                verdict,
                impact,
            },
        )
        .collect();
    Story::new(
        &sources,
        None,
        until,
        Parts::ALL.without(hide.iter().copied()),
        text,
    )
}

fn lines(runs: &[&Run], until: Option<Instant>) -> Vec<String> {
    lines_of(&story_in(&Text::english(), runs, until))
}

fn lines_of(story: &Story) -> Vec<String> {
    let line = |row: &Arc<StoryRow>| {
        row.describe(&Text::english(), &story.brokers)
            .join(" | ")
            .replace('\u{a0}', " ")
    };
    story.rows.iter().map(line).collect()
}

/// Checks that the story has these phrases, separated by " … ", in order.
#[track_caller]
fn assert_tells(runs: &[&Run], phrases: &str) {
    assert_has(&lines(runs, None), phrases);
}

/// Like [`assert_tells`], for a story that shows each broker's LEO and HW instead of its HW lag.
#[track_caller]
fn assert_tells_with_offsets(run: &Run, phrases: &str) {
    let story = story_without(&Text::english(), &[run], None, &[FigurePart::Lateness]);
    assert_has(&lines_of(&story), phrases);
}

#[track_caller]
fn assert_has(lines: &[String], phrases: &str) {
    let story = lines.join("\n");
    let rest = phrases
        .split(" … ")
        .try_fold(&*story, |rest, phrase| Some(rest.split_once(phrase)?.1));
    assert!(rest.is_some(), "expected {phrases:?} in\n{story}");
}

#[test]
fn only_the_first_effect_of_a_scene_has_a_capital() {
    let run = run(include_str!("../../../i18n/tests/reports/wrong-culprit.hw"));
    assert_tells(&[&run], "The producer resends … ; leader 2 already has m10");
}

#[test]
fn sessions_expire_in_zookeeper_without_a_controller() {
    assert_tells(
        &[&run("set version=2.8 / at 1s kill 1,2,3")],
        "ZooKeeper declares brokers 1, 2 and 3 dead",
    );
}

#[test]
fn the_front_page_has_eight_scenes() {
    let run = run("four-toggles");
    assert_eq!(lines(&[&run], None).len(), 8);
    assert_tells(
        &[&run],
        "1. Send m1 … acked in 4 ms … HW behind … HW 11 ms late … 2. Broker 2 shuts down | In sync: brokers 1 and 3 \
         … 5. Send m3 | 1 in sync, 2 required … m3 rejected … 7. Brokers 2 and 3 restart \
         … 8. 10.1 s later: The controller declares broker 1 dead | Unclean election … ✕ m2 lost … m2 (dropped)",
    );
}

#[test]
fn scenes_name_waits_gaps_and_rigged_sends() {
    for (script, phrases) in [
        (
            "leo-6-4-5",
            "Send m5 … m5 hidden: waiting for broker 2 … Brokers 2 and 3 fetch again … hidden for 1.1 s–1.3 s",
        ),
        ("rolling-restart", "Send m4 … Broker 1: m1 m2 m4"),
        (
            "input-lost-response",
            "the response is lost … sends m1 again … m1 duplicated",
        ),
        (
            "silent-outage",
            "goes silent … silent … m2 waits … The producer's request times out",
        ),
        (
            "start leader=1 isr=1,2 / broker 1 / broker 2 / broker 3 down / pause-fetch 3",
            "Broker 3 will not fetch after a restart",
        ),
        ("title Empty", "Nothing has happened yet"),
        ("produce 500", "Send m1–m500 … m1–500"),
        (
            "set client=java retry.backoff.max.ms=100 / stop 2 / then stop 3 / then produce / then start 2",
            "m1 waits … Broker 2 restarts … \"then\" waited 120 s while m1 was pending",
        ),
    ] {
        assert_tells(&[&run(script)], phrases);
    }
}

#[test]
fn scenes_explain_what_would_look_like_a_contradiction() {
    for (script, phrases) in [
        (
            "state-a",
            "3. Send m2 | Broker 3's last fetch was still open",
        ),
        ("rolling-restart", "Broker 3 will not fetch after a restart"),
        (
            "produce / produce acks=1",
            "1. Send m1 … 2. Send m2 with acks=1",
        ),
        (
            "produce / blackhole 1 / after 15s check",
            "Broker 1: m1; silent",
        ),
    ] {
        assert_tells(&[&run(script)], phrases);
    }
}

const TRUNCATION: &str = "set version=0.10 defaults=kafka acks=all min.insync.replicas=2 unclean=false / at 0ms produce \
    / at 600ms produce / after 5ms cut 1 3 / after 0ms cut 2 3 / after 600ms stop 1 / at 2s stop 2";

#[test]
fn a_story_of_a_stale_hw_states_each_replica_in_full() {
    assert_tells_with_offsets(
        &run(TRUNCATION),
        "2. Broker 3 is cut off from brokers 1 and 2 … Broker 1: m1 m2; LEO 2, HW 2; leader \
         … 3. Broker 1 shuts down … Broker 2: m1 m2; LEO 2, HW 2; leader … m2 (dropped); LEO 1, HW 1 \
         … 4. Broker 2 shuts down | Broker 3 is elected leader without m2 \
         … Broker 1: m1 m2; down | Broker 2: m1 m2; down | Broker 3: m1; LEO 1, HW 1; leader",
    );
}

#[test]
fn only_the_format_decides_whether_a_story_has_offsets() {
    let run = run("set acks=1 / at 0 pause-fetch 3 / at 1s produce / at 50s resume-fetch 3");
    assert_tells_with_offsets(
        &run,
        "stalls | ISR {1, 2, 3} … LEO 0, HW 0 … Send m1 … Broker 1: m1 (not committed); LEO 1, HW 0 \
         … from the ISR | Not caught up for over 30 s, checked every 15 s | ISR {1, 2, 3} → {1, 2} … LEO 1, HW 1 \
         … again | Broker 3 catches up and joins the ISR | ISR {1, 2} → {1, 2, 3}",
    );
    for hide in [&[][..], &[FigurePart::Lateness, FigurePart::Offsets]] {
        let story = story_without(&Text::english(), &[&run], None, hide);
        assert!(!lines_of(&story).concat().contains("LEO"), "{hide:?}");
        assert_eq!(
            story
                .legend(&Text::english(), Parts::ALL, &|_| false)
                .pop()
                .unwrap()
                .meaning,
            "ISR: in-sync replicas"
        );
    }
}

#[test]
fn a_record_sent_with_acks_0_is_lost_in_the_row_of_the_election() {
    let run = run("set acks=0 / pause-fetch 2,3 / after 1s produce / after 20ms kill 1");
    assert_tells(
        &[&run],
        "elected leader without m1 | Producer acks: ✕ m1 lost silently",
    );
    let rows = story_in(&Text::english(), &[&run], None).rows;
    assert_eq!(rows[3].heading.role, Role::Loss);
}

#[test]
fn a_committed_transaction_without_its_marker_is_not_called_open() {
    let run = run(
        "set defaults=kafka rf=2 unclean=true isolation.level=read_committed / begin-transaction \
         / then produce transactional / then stop 2 / then commit-transaction / then stop 1 / then start 2 / then produce",
    );
    assert_tells(
        &[&run],
        "m1 (in a pending transaction) … m1 hidden: transaction 1 is open … ✕ COMMIT lost … m2 hidden: transaction 1 is committed, but waits for its COMMIT marker",
    );
}

#[test]
fn a_stuck_consumer_has_a_row_where_it_stops_and_one_where_it_recovers() {
    assert_tells(
        &[&run(
            "at 0 produce / at 600ms isolate 1 / after 10ms produce / after 50s produce / at 310s check",
        )],
        "4. … reads stop: broker 1 is not the leader … Send m3 … m3 readable; reads still stopped \
         … s later: The consumer can read again … metadata.max.age.ms … reads m3; reads resume after 290.1 s",
    );
}

#[test]
fn a_line_joins_the_rows_of_an_outage() {
    let stops = "4. Broker 3 shuts down … writes stop … 6. … reads stop: no leader \
        … 8. … writes resume after 10.1 s … reads resume after 10.1 s";
    assert_tells(&[&run("four-toggles")], stops);
    let rows = story_in(&Text::english(), &[&run("four-toggles")], None).rows;
    let stopped = |cell: fn(&StoryRow) -> &ClientCell| {
        let rows = rows
            .iter()
            .filter(|row| cell(row).line == Some(Line::Outage));
        rows.map(|row| row.heading.number).collect::<Vec<_>>()
    };
    assert_eq!(stopped(|row| &row.producer), [4, 5, 6, 7, 8]);
    assert_eq!(stopped(|row| &row.consumer), [6, 7, 8]);
    let endless = run("stop 2 / then stop 3 / then produce / then produce acks=1");
    assert_tells(&[&endless], "writes stop … writes stay stopped");
}

#[test]
fn logs_that_start_out_diverged_name_their_epochs() {
    assert_tells(
        &[&run(
            "set rf=2 version=2.6 min.insync.replicas=1 / start leader=1 epoch=7 isr=1 / broker 1 log=5:2,6:3,7:2 hw=7 \
             / broker 2 log=5:2,6:6 hw=5 down / at 10ms start 2",
        )],
        "Broker 1: #0–1 ep 5 #2–4 ep 6 #5–6 ep 7; leader | Broker 2: #0–1 ep 5 #2–4 ep 6 #5–7 ep 6; down \
             … #5–7 ep 6 (dropped) #5–6 ep 7",
    );
}

#[test]
fn only_a_loss_and_the_truncations_behind_it_are_harmful() {
    let harmful = |script| {
        let rows = story_in(&Text::english(), &[&run(script)], None).rows;
        let mut cells = rows.iter().flat_map(|row| &row.replicas);
        assert!(cells.any(ReplicaCell::drops_records), "{script}");
        let headings = rows.iter().map(|row| &row.heading);
        headings
            .filter_map(|h| h.shows_data_loss.then_some(h.number))
            .collect::<Vec<_>>()
    };
    assert_eq!(harmful(TRUNCATION), [3, 4]);
    let unacknowledged = "isolate 1 / after 1s produce to=1 / after 20s heal 1";
    assert_eq!(harmful(unacknowledged), [0; 0]);
}

#[test]
fn the_scenes_with_an_entry_are_marked_as_causes() {
    let rows = story_in(&Text::english(), &[&run("four-toggles")], None).rows;
    let causes = rows.iter().filter(|row| row.heading.is_cause);
    assert_eq!(
        causes
            .map(|row| row.heading.title.as_str())
            .collect::<Vec<_>>(),
        [
            "Broker 2 shuts down",
            "Broker 3 shuts down",
            "Broker 1 crashes",
            "Brokers 2 and 3 restart",
            "The controller declares broker 1 dead"
        ]
    );
}

#[test]
fn hw_lag_matters_only_before_a_truncation_to_the_hw() {
    let mattering = |script| {
        let story = story_in(&Text::english(), &[&run(script)], None);
        let cells = story
            .rows
            .iter()
            .flat_map(|row| story.brokers.iter().zip(&row.replicas));
        let lags =
            cells.filter(|(_, cell)| cell.lag.as_ref().is_some_and(|lag| lag.contributes_to_loss));
        lags.map(|(broker, _)| broker.to_string())
            .collect::<Vec<_>>()
    };
    assert_eq!(mattering(TRUNCATION), ["3"]);
    assert!(mattering("four-toggles").is_empty());
    // Broker 3 catches up at 504 ms, ten seconds before it truncates. Broker 1 lags only once it
    // has restarted.
    let caught_up = "set version=0.10 acks=1 / at 0 produce 4 / at 600ms pause-fetch 2 / at 1.2s produce / \
        at 1.3s pause-fetch 3 / at 1.9s produce / at 1.95s kill 1 / at 2s resume-fetch 2,3 / at 13s produce / at 15s start 1";
    assert!(mattering(caught_up).is_empty());
}

#[test]
fn cuts_share_a_title_only_if_they_share_a_broker() {
    for (script, title) in [
        ("cut 2 3", "The link between brokers 2 and 3 breaks"),
        (
            "cut 2 1 / after 0 cut 3 2",
            "Broker 2 is cut off from brokers 1 and 3",
        ),
        (
            "set rf=4 / cut 1 2 / after 0 cut 3 4",
            "Cut the link between broker 1 and broker 2 and",
        ),
    ] {
        assert_tells(&[&run(script)], title);
    }
}

#[test]
fn a_step_that_the_next_one_interrupts_has_not_failed() {
    let story = lines(
        &[&run("stop 2 / stop 3 / at 12s start 2 / at 12s start 3")],
        None,
    );
    let last = story.last().unwrap();
    assert!(
        last.contains("2 and 3 restart | In sync: brokers 1, 2 and 3"),
        "{last}"
    );
}

#[test]
fn the_causes_of_a_result_are_folded_last() {
    let kept = |run: &Run, count: usize| {
        let story = story_in(&Text::english(), &[run], None);
        let mut kept: Vec<_> = story
            .rows_by_ascending_importance()
            .into_iter()
            .rev()
            .take(count)
            .collect();
        kept.sort();
        kept.iter()
            .map(|index| story.rows[*index].heading.clone())
            .collect::<Vec<_>>()
    };
    let titles = kept(&run("rolling-restart"), 4)
        .into_iter()
        .map(|heading| heading.title);
    assert_eq!(
        titles.collect::<Vec<_>>(),
        [
            "Broker 3 restarts",
            "Broker 2 shuts down",
            "Send m3",
            "Send m4"
        ]
    );
    let script = include_str!("../../../../lessons/truncating-to-the-hw/scenario.hw");
    let mut scenario = parse(script).unwrap();
    highwater_core::scenario::names::set(&mut scenario.settings, "version", "0.10").unwrap();
    let headings = kept(&sim::run(&scenario), 4);
    let is_truncation =
        |heading: &SceneHeading| heading.consequences.contains("3 truncates to its HW");
    assert!(headings.iter().any(is_truncation), "{headings:?}");
}

#[test]
fn traffic_and_retries_give_about_a_scene_per_incident() {
    let retries = "set client=java delivery.timeout.ms=300s / stop 2 / then stop 3 / after 1s produce / after 200s start 2";
    for (script, most) in [
        ("stalled-follower", 4),
        ("crash-or-shutdown", 6),
        (retries, 5),
    ] {
        let story = lines(&[&run(script)], None);
        assert!(story.len() <= most, "{story:#?}");
    }
}

#[test]
fn a_fold_names_faults_before_sends_in_one_line() {
    let text = Text::english();
    let script = "produce / then kill 3 / then produce / after 1s stop 2 / then produce";
    let story = story_in(&text, &[&run(script)], None);
    let fold = |index, width| story.describe_fold(&text, index, |row| row < 2, width);
    assert_eq!(
        fold(2, 600).unwrap(),
        "2 scenes: Send m1 · Broker 3 crashes"
    );
    assert_eq!(fold(2, 200).unwrap(), "2 scenes: Broker 3 crashes · …");
    assert_eq!(fold(3, 600), None);

    for seed in 0..20 {
        let story = story_in(&text, &[&sim::run(&random::scenario(seed))], None);
        let count = story.rows.len();
        let line = story.describe_fold(&text, count, |_| true, 640).unwrap();
        let n = count + story.rows.iter().map(|row| row.omitted).sum::<usize>();
        assert!(line.starts_with(&format!("{n} scene")), "{line}");
        let titles = story.rows.iter().map(|row| &row.heading.title);
        let named = titles.filter(|title| line.contains(*title)).count();
        assert!(
            named == count || (named > 0 && line.ends_with('…')),
            "{line}"
        );
        let width = crate::picture::TextStyle::BODY.font.width(&line);
        assert!(width <= 640 || named == 1, "{line}");
    }
}

const ISOLATED_LEADER: &str = "set client=java unclean=true / at 0 produce / at 1.4s pause-fetch 3 / at 2.3s produce 3 / \
    at 46.3s isolate 1 / at 56s isolate 2 / at 65s heal 1 / at 66.9s heal 2";

#[test]
fn a_fold_keeps_the_time_that_passes_in_it() {
    let text = Text::english();
    let story = story_in(&text, &[&run(ISOLATED_LEADER)], None);
    let removal = story
        .rows
        .iter()
        .position(|row| row.heading.title.contains("removed from the ISR"))
        .unwrap();
    let line = story.describe_fold(&text, removal, |row| row == removal - 1, 640);
    assert!(line.unwrap().starts_with("1 scene over 30\u{a0}s: "));

    for seed in 0..20 {
        let story = story_in(&text, &[&sim::run(&random::scenario(seed))], None);
        let count = story.rows.len();
        let line = story.describe_fold(&text, count, |_| true, 640).unwrap();
        let time = story.rows[count - 1].start.at.since(story.rows[0].start.at);
        let over = format!(" over {}: ", crate::steps::labels::duration(time));
        assert_eq!(line.contains(&over), time >= Millis(2_000), "{line}");
    }
}

#[test]
fn the_fault_that_causes_a_loss_folds_last() {
    let story = story_in(&Text::english(), &[&run("four-toggles")], None);
    let order = story.rows_by_ascending_importance();
    let [fault, loss] = [2, 1].map(|back| &story.rows[order[order.len() - back]].heading);
    assert_eq!((&*fault.title, loss.role), ("Broker 1 crashes", Role::Loss));
}

#[test]
fn a_very_long_story_keeps_its_ends_and_counts_the_rest() {
    let run = run(&"after 10ms pause-fetch 2 / after 10ms resume-fetch 2 / ".repeat(100));
    let story = story_in(&Text::english(), &[&run], None);
    let fold = |index, is_folded: fn(usize) -> bool| {
        story.describe_fold(&Text::english(), index, is_folded, 0)
    };
    assert!(
        fold(59, |row| row > 0)
            .unwrap()
            .starts_with("198 scenes: Broker 2")
    );
    let omitted = (0..60).filter_map(|index| fold(index, |_| false));
    assert_eq!(
        omitted.collect::<Vec<_>>(),
        ["140 scenes: Broker 2 stalls · …"]
    );
    let rows = story.rows;
    let omitted: usize = rows.iter().map(|row| row.omitted).sum();
    assert_eq!(
        (rows.len(), omitted, rows[59].heading.number),
        (60, 140, 200)
    );
}

#[test]
fn a_comparison_shows_common_scenes_once() {
    let a = run("four-toggles");
    let mut scenario = a.scenario.clone();
    scenario.settings.elr = true;
    assert_tells(
        &[&a, &sim::run(&scenario)],
        "1. Send m1 … 8A. … ✕ m2 lost … 8B. … Broker 3 leads, elected from the ELR",
    );
}

#[test]
fn runs_with_different_futures_look_the_same_at_a_question() {
    let past = "set acks=1 / at 0ms produce / at 600ms pause-fetch 2 / at 600ms pause-fetch 3 / at 1.2s produce";
    let until = Some(Instant {
        at: highwater_core::kafka::ids::Millis(1_205),
        position: 0,
    });
    let [lost, kept] = ["at 2s kill 1", "at 2s produce / at 3s resume-fetch 2"].map(|future| {
        story_in(
            &Text::english(),
            &[&run(&format!("{past} / {future}"))],
            until,
        )
        .rows
    });
    let shown = |rows: &[Arc<StoryRow>]| {
        rows.iter()
            .map(|row| StoryRow {
                end: row.start,
                ..StoryRow::clone(row)
            })
            .collect::<Vec<_>>()
    };
    assert_eq!(shown(&lost), shown(&kept));
}

/// The names of the entries in a block, such as m1, m2 and m3 for "m1–3".
fn expand(block: &LogBlock) -> Vec<String> {
    let name = block.name.split('\u{a0}').next().unwrap();
    let Some((first, last)) = name.split_once('–') else {
        return vec![name.to_owned()];
    };
    let (prefix, first) = first.split_at(1);
    let numbers = first.parse::<u64>().unwrap()..=last.parse().unwrap();
    numbers.map(|number| format!("{prefix}{number}")).collect()
}

#[test]
fn each_row_shows_the_logs_and_hws_at_the_end_of_its_scene() {
    use highwater_core::kafka::record::Payload;
    let (languages, mut compared) = (every_language(), 0);
    for seed in test_sample::of(0..120) {
        let run = sim::run(&random::scenario(seed));
        let text = &languages[seed as usize % 3];
        let story = story_in(text, &[&run], None);
        for row in &story.rows {
            assert!(!row.heading.title.is_empty(), "seed {seed}");
            let state = crate::cluster::history::state_at(&run, row.end);
            for (id, cell) in story.brokers.iter().zip(&row.replicas) {
                let broker = state.cluster().broker(*id).unwrap();
                let (log, offsets) = (&broker.log, broker.log.log_start().0..broker.leo().0);
                if offsets.end - offsets.start > 2_000 {
                    continue;
                }
                let leader = state.cluster().controller.partition.leader;
                let leader = leader.and_then(|id| state.cluster().broker(id));
                let differs = |offset| {
                    leader.is_some_and(|leader| {
                        let either_leads = leader.leader().or(broker.leader()).is_some();
                        let mut differences = log.differences(&leader.log);
                        differences.any(|range| range.contains(&offset))
                            || (either_leads && offset >= leader.leo())
                    })
                };
                let entries = offsets.filter_map(|offset| {
                    let batch = log.batch_at(Offset(offset))?.starting_at(Offset(offset))?;
                    let is_plain = RecordMark::Committed.with_transaction_state(log, &batch)
                        == RecordMark::Committed;
                    let name = match batch.payload {
                        Payload::Records { first } => format!("m{first}"),
                        Payload::Before => format!("#{offset}"),
                        Payload::Marker { commit } => {
                            if commit { "COMMIT" } else { "ABORT" }.to_owned()
                        }
                    };
                    let is_committed = is_plain && broker.is_up() && Offset(offset) < broker.hw();
                    Some((name, is_committed && !differs(Offset(offset))))
                });
                let expected: Vec<_> = entries.collect();
                let kept = cell
                    .blocks
                    .iter()
                    .filter(|b| !matches!(b.mark, None | Some(RecordMark::Dropped)));
                let shown: Vec<_> = kept
                    .flat_map(|b| {
                        expand(b)
                            .into_iter()
                            .map(|name| (name, b.mark == Some(RecordMark::Committed)))
                    })
                    .collect();
                if cell
                    .blocks
                    .first()
                    .is_some_and(|block| block.mark.is_none())
                {
                    assert!(expected.ends_with(&shown), "seed {seed}");
                } else {
                    assert_eq!(shown, expected, "seed {seed}");
                }
                compared += shown.len();
            }
        }
    }
    assert!(
        compared > test_sample::floor(1_000),
        "only {compared} entries were compared"
    );
}

#[test]
fn a_rejected_retry_after_a_timeout_leaves_the_result_unknown() {
    let outage = "set retries=1 min.insync.replicas=2 enable.idempotence=false request.timeout.ms=15s / at 1s kill 2,3";
    assert_tells(
        &[&run(&format!("{outage} / at 2s produce"))],
        "m1 outcome unknown",
    );
    assert_tells(
        &[&run(&format!("{outage} / at 20s produce"))],
        "m1 rejected",
    );
}

#[test]
fn the_consumer_cell_shows_a_reset_and_a_return_after_truncation() {
    let script = include_str!("../../../i18n/tests/reports/consumer-reset.hw");
    for (from, to, label) in [
        ("=latest", "=latest", "resets to offset 7"),
        ("=latest", "=earliest", "resets to offset 0"),
        ("consumer 8", "consumer 8 epoch=0", "goes back to offset 5"),
    ] {
        assert_tells(&[&run(&script.replace(from, to))], label);
    }
    let loss = run(include_str!("../../../../scenarios/four-toggles.hw"));
    let story = lines(&[&loss], None).join("\n");
    assert!(
        story.contains("is gone") && !story.contains("goes back"),
        "{story}"
    );
}

#[test]
fn a_send_that_never_left_the_producer_is_not_delivered() {
    for (script, label) in [
        (
            "set producer.metadata=fresh / at 1s kill 1 / at 2s produce",
            "m1 not delivered",
        ),
        (
            "set client=java / at 1s kill 1,2,3 / at 2s produce",
            "m1 not delivered",
        ),
        (
            "set retries=0 / at 1s produce lose=request",
            "m1 outcome unknown",
        ),
    ] {
        assert_tells(&[&run(script)], label);
    }
}

#[test]
fn a_hw_lag_has_a_length_only_if_the_follower_catches_up() {
    let run = run("start leader=1 isr=1,2 / then pause-fetch 3 / then produce / after 20s stop 1");
    assert_tells(
        &[&run],
        "Send m1 … Broker 2: m1; HW 501 ms late | Broker 3: empty; HW behind",
    );
}

#[test]
fn a_committed_record_stays_committed_when_restarts_lower_every_hw() {
    let run = run(
        "set client=java min.insync.replicas=1 unclean=true / then produce / then stop 2,3 / after 10s produce / then kill 1 \
         / then start 2 / then start 3 / then start 1",
    );
    let story = lines(&[&run], None);
    assert_has(
        &story,
        "reads m2 … restart … m2 (committed, but this broker does not know yet)",
    );
    assert!(!story.concat().contains("not committed"), "{story:#?}");
}

#[test]
fn logs_without_epochs_show_none_but_mark_where_they_differ() {
    let run = run(
        "set rf=2 version=0.10 min.insync.replicas=1 / start leader=1 epoch=7 isr=1 / broker 1 log=5:2,7:2 hw=4 \
         / broker 2 log=5:2,6:1 hw=3 down / at 10ms start 2",
    );
    let story = lines(&[&run], None);
    assert_has(
        &story,
        "restarts … Broker 2: #0 #1 #2 (differs from the leader's log) #3",
    );
    assert!(!story.concat().contains(" e5"), "{story:#?}");
}

#[test]
fn a_retry_is_named_only_if_a_broker_stores_it() {
    let crash = "pause-fetch 2,3 / at 1.2s produce / at 1.3s kill 1 / at 1.3s resume-fetch 2,3";
    assert_tells(
        &[&run(&format!("set client=java acks=all / {crash}"))],
        "Broker 2 leads; the producer resends m1 to broker 2 … m1 acked",
    );
    assert_tells(&[&run("lost-ack")], "The producer resends m1 to broker 1");

    for script in [
        &format!("set client=java acks=1 / {crash}"),
        &format!("set retries=0 acks=all / {crash}"),
        &format!("set client=java acks=all min.insync.replicas=3 / {crash}"),
    ] {
        let story = lines(&[&run(script)], None).join("\n");
        assert!(!story.contains("resends"), "{story}");
    }
}

#[test]
fn a_broker_is_marked_as_eligible_before_it_is_elected_from_the_elr() {
    let mut scenario = run("four-toggles").scenario;
    scenario.settings.elr = true;
    let elected = sim::run(&scenario);
    assert_tells(
        &[&elected],
        "4. Broker 3 shuts down … Broker 3: m1 m2; down, in ELR … 7. … out of sync … Broker 3: … in ELR \
         … 8. … Broker 3 leads, elected from the ELR",
    );

    let before_election = lines(&[&elected], Some(Instant::end_of(Millis(1_000))));
    let without_election = lines(&[&run("set elr=on / stop 2 / then stop 3")], None);
    for story in [before_election, without_election] {
        assert!(!story.concat().contains("ELR"), "{story:#?}");
    }
}

#[test]
fn a_record_is_not_drawn_as_committed_in_the_row_that_loses_it() {
    let scenarios = test_sample::of(0..150)
        .map(random::scenario)
        .chain([run("split-brain").scenario]);
    let mut losses = 0;
    for (seed, scenario) in scenarios.enumerate() {
        let run = sim::run(&scenario);
        let story = story_in(&Text::english(), &[&run], None);
        for record in Analysis::of(&run).verdict.lost() {
            let loss = run.after(record.lost.unwrap().event);
            let Some(row) = story
                .rows
                .iter()
                .find(|row| (row.start..=row.end).contains(&loss))
            else {
                continue;
            };

            let name = format!("m{}", record.record);
            let is_committed = row
                .replicas
                .iter()
                .flat_map(|cell| &cell.blocks)
                .any(|block| {
                    matches!(
                        block.mark,
                        Some(RecordMark::Committed | RecordMark::CommittedElsewhere)
                    ) && expand(block).contains(&name)
                });
            assert!(
                !is_committed,
                "seed {seed}, {name}: {:#?}",
                lines_of(&story)
            );
            losses += 1;
        }
    }
    assert!(
        losses > test_sample::floor(10),
        "only {losses} losses were checked"
    );
}

#[test]
fn both_leaders_of_a_split_brain_have_the_leaders_line() {
    let story = story_in(&Text::english(), &[&run("split-brain")], None);
    let lines: Vec<_> = story.rows[5]
        .replicas
        .iter()
        .map(|cell| cell.line)
        .collect();
    assert_eq!(lines, [Some(Line::Leader); 2]);
}

#[test]
fn followers_keep_a_committed_record_that_a_crashed_leader_has_lost() {
    let story = lines(
        &[&run(
            "produce / at 1s kill 1 / at 2s wipe 1 / at 3s start 1",
        )],
        None,
    );
    assert!(!story.concat().contains("differs"), "{story:#?}");
}

#[test]
fn the_row_after_a_fold_gets_the_roles_that_the_fold_hides() {
    let story = story_in(&Text::english(), &[&run("four-toggles")], None);
    let roles = |index, folded: &[usize]| {
        [0, 1, 2]
            .map(|column| story.role_named_in_fold(index, column, &|row| folded.contains(&row)))
    };

    assert_eq!(roles(1, &[0]), [Some("leader"), None, None]);
    assert_eq!(roles(2, &[0, 1]), [Some("leader"), Some("down"), None]);
    assert_eq!(roles(2, &[0]), [None; 3]);
    assert_eq!(roles(6, &[0, 1, 2, 3, 4, 5]), [Some("down"), None, None]);
}

#[test]
fn a_removed_replica_is_deleted_and_not_truncated() {
    let story = lines(&[&run("reassignment-cancelled")], None).concat();
    assert!(
        story.contains("deletes its replica") && !story.contains("truncates"),
        "{story}"
    );
}

#[test]
fn a_delay_is_given_only_for_the_records_that_had_it() {
    let run = run(
        "set acks=1 / pause-fetch 3 / after 1s produce / after 1s produce / after 1s resume-fetch 3",
    );
    assert_tells(
        &[&run],
        "fetches again … reads m1 and m2 hidden for 1 s–2 s",
    );
}

#[test]
fn the_legend_has_exactly_the_marks_of_the_rows_and_columns_that_are_drawn() {
    let (text, mut compared) = (Text::english(), 0);
    for seed in test_sample::of(0..40) {
        let story = story_in(&text, &[&sim::run(&random::scenario(seed))], None);
        for (index, row) in story.rows.iter().enumerate() {
            let mut drawn = Vec::new();
            let replicas = row.replicas.iter().map(|cell| (cell.line, cell.fill));
            for (line, fill) in replicas.chain([(row.consumer.line, row.consumer.fill())]) {
                drawn.extend(
                    line.map(LegendSample::Line)
                        .into_iter()
                        .chain(fill.map(LegendSample::Fill)),
                );
            }
            let marks = row
                .replicas
                .iter()
                .flat_map(|cell| &cell.blocks)
                .filter_map(|block| block.mark);
            drawn.extend(
                marks
                    .filter(|mark| *mark != RecordMark::Offline)
                    .map(LegendSample::Record),
            );
            drawn.sort();
            drawn.dedup();
            let panels = Parts::ALL.without([crate::view::Panel::Acks.into()]);
            let legend = story.legend(&text, panels, &|other| other != index);
            let mut listed: Vec<_> = legend.iter().map(|entry| entry.sample).collect();
            listed.retain(|sample| *sample < LegendSample::LagBar);
            listed.dedup();
            assert_eq!(listed, drawn, "seed {seed}, row {index}");
            compared += drawn.len();
        }
    }
    assert!(
        compared > test_sample::floor(500),
        "only {compared} marks were compared"
    );
}

#[test]
fn no_duration_can_break_across_lines() {
    let (languages, mut durations) = (every_language(), 0);
    for seed in test_sample::of(0..60) {
        let text = &languages[seed as usize % 3];
        let story = story_in(text, &[&sim::run(&random::scenario(seed))], None);
        for line in story
            .rows
            .iter()
            .flat_map(|row| row.describe(text, &story.brokers))
        {
            assert_eq!(
                line,
                crate::with_non_breaking_durations(&line),
                "seed {seed}"
            );
            durations += line.matches("\u{a0}s").count();
        }
    }
    assert!(
        durations > test_sample::floor(50),
        "only {durations} durations were seen"
    );
}

#[test]
fn a_restart_that_brings_back_an_older_hw_says_so() {
    for (script, expected) in [
        (
            "two-restarts",
            &[
                "roker 2 truncates to its HW",
                "roker 1 truncates to an older HW from disk",
            ][..],
        ),
        (
            "at 0 produce / at 1s pause-fetch 2 / at 2s bounce 2",
            &["roker 2 loads an older HW from disk"],
        ),
    ] {
        let story = story_without(
            &Text::english(),
            &[&run(script)],
            None,
            &[FigurePart::Lateness],
        );
        let all = lines_of(&story).join("\n");
        assert!(expected.iter().all(|phrase| all.contains(phrase)), "{all}");
        assert_eq!(all.matches("older HW").count(), 1, "{all}");
    }
}

#[test]
fn a_scene_names_the_periodic_rebalance() {
    assert_tells(
        &[&run(
            "set defaults=kafka / at 0 restart 1 / at 310s produce",
        )],
        "The periodic rebalance returns leadership to broker 1",
    );
}

#[test]
fn records_stay_hidden_while_the_consumer_is_sent_back_to_a_stalled_follower() {
    for version in ["2.8", "3.2"] {
        let run = run(&format!(
            "set version={version} broker.rack=1:a,2:b,3:c client.rack=c acks=1 / \
             at 1s pause-fetch 3 / repeat 12 after 5s produce"
        ));
        let lines = lines(&[&run], None);
        assert_has(&lines[lines.len() - 1..], "m1–m12 hidden");
        assert!(!lines.concat().contains("readable"), "{lines:?}");
    }
}

#[test]
fn sends_that_are_rejected_until_they_expire_are_rejected() {
    let run = run("set client=java / traffic every 500ms for 5s / at 2s stop 2,3");
    let story = lines(&[&run], None).join("\n").replace('\u{a0}', " ");
    assert!(story.contains("every 500 ms for 5 s"), "{story}");
    assert!(story.contains("m5–m10 rejected"), "{story}");
    // Broker 2 copies m4 after it has left the ISR, but before the ack.
    assert!(!story.contains("afterwards"), "{story}");
}
