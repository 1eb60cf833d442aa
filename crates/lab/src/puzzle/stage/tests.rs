//! Checks every scene of every combination of the toggles against the simulator's own state.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::BrokerId;
use highwater_core::sim::RecordVerdict;
use highwater_diagram::cluster::records::RowMark;
use highwater_i18n::every_language;

use super::*;
use crate::puzzle::Puzzle;
use crate::puzzle::tests::{every_combination, names_a_record, numbers_in, values};

const BROKERS: [BrokerId; 3] = [BrokerId(1), BrokerId(2), BrokerId(3)];

/// The state of a run in one frame. Up to the election, record `n` is at offset `n - 1`, so a log's
/// length says which records it has.
struct Facts<'a> {
    run: &'a RunResult,
    at: Millis,
    /// The crashed leader's records, which are all that reach a log before the election.
    records: &'a [RecordVerdict],
    lengths: [u64; 3],
    is_up: [bool; 3],
    leader: Option<BrokerId>,
    isr: Vec<BrokerId>,
    /// The number of `records` that the winner lacks, from the election on.
    lost: u64,
}

impl<'a> Facts<'a> {
    fn new(stage: &'a Stage, frame: Frame) -> Facts<'a> {
        let run = &*stage.run;
        let lengths_at = |at| {
            let state = run.run.at(Instant::end_of(at));
            BROKERS.map(|id| state.cluster().broker(id).unwrap().leo().0)
        };
        let before_election = lengths_at(Millis(20_000));
        let total = before_election[0];

        let at = stage.time(frame);
        let state = run.run.at(Instant::end_of(at));
        let partition = &state.cluster().controller.partition;
        let kept = partition
            .leader
            .map_or(total, |id| before_election[id.0 as usize - 1]);
        Facts {
            run,
            at,
            records: &run.verdict.records[..total as usize],
            lengths: lengths_at(at).map(|length| length.min(total)),
            is_up: BROKERS.map(|id| state.cluster().broker(id).unwrap().is_up()),
            leader: partition.leader,
            isr: partition.isr.iter().collect(),
            lost: total - kept,
        }
    }

    /// The records that broker 1 has appended so far.
    fn written(&self) -> impl Iterator<Item = &RecordVerdict> {
        self.records.iter().take(self.lengths[0] as usize)
    }

    fn is_lost(&self, record: &RecordVerdict) -> bool {
        record.record > self.records.len() as u64 - self.lost
    }

    fn acks(&self) -> Acks {
        self.run.script.settings().acks
    }

    fn truncated_by(&self, id: BrokerId) -> u64 {
        let past = self.run.run.events.iter().filter(|it| it.at <= self.at);
        past.map(|event| match event.kind {
            EventKind::Truncated {
                broker, from, to, ..
            } if broker == id => from.0 - to.0,
            _ => 0,
        })
        .sum()
    }

    /// The number of sends that have no result yet.
    fn waiting(&self) -> usize {
        let has_result = |record: &RecordVerdict| {
            let result = match self.acks() {
                Acks::None => record.last_outcome.map(|(_, since)| since),
                Acks::Leader | Acks::All => record.acknowledged,
            };
            result.is_some_and(|since| since.at <= self.at)
        };
        let records = self.run.verdict.records.iter();
        records
            .filter(|it| it.sent.at <= self.at && !has_result(it))
            .count()
    }

    /// Whether the leader refused the last record that was sent.
    fn rejects_writes(&self) -> bool {
        let mut records = self.run.verdict.records.iter();
        records.rfind(|it| it.sent.at <= self.at).unwrap().record > self.lengths[0]
    }
}

fn for_every_scene(check: impl Fn(&Stage, Scene, &Facts<'_>, &str)) {
    for run in every_combination() {
        let stage = Stage::new(run.clone()).unwrap();
        for scene in Scene::ALL {
            let place = format!("{}, {scene:?}", values(&run));
            check(&stage, scene, &Facts::new(&stage, scene.frame()), &place);
        }
    }
}

fn label(row: &Row) -> Option<(String, bool)> {
    let label = row.label.clone()?;
    Some((label.text, label.is_about_loss))
}

fn check_producer(row: &Row, facts: &Facts<'_>, place: &str) {
    let (mark, verb) = match facts.acks() {
        Acks::None => (RowMark::Unconfirmed, "sent"),
        Acks::Leader | Acks::All => (RowMark::Acked, "acked"),
    };
    let cells = facts.written().map(|record| {
        Cell::Has(if facts.is_lost(record) {
            RowMark::LostAtClient
        } else {
            mark
        })
    });
    assert_eq!(row.cells, cells.collect::<Vec<_>>(), "{place}");

    let expected = match (facts.lost, facts.waiting()) {
        (0, 0) => None,
        (0, n) => Some((format!("{n} waiting"), false)),
        (n, _) => Some((format!("{n} {verb}, then lost"), true)),
    };
    assert_eq!(label(row), expected, "{place}");
    assert_eq!(row.role, None);
}

fn check_broker(row: &Row, index: usize, facts: &Facts<'_>, place: &str) {
    let id = BROKERS[index];
    let length = facts.lengths[index];
    let is_up = facts.is_up[index];
    let place = format!("{place}, {}", row.name);

    let role = match id {
        BrokerId(1) if !is_up => Role::Crashed,
        _ if !is_up => Role::ShutDown,
        _ if facts.leader == Some(id) => Role::Leader,
        _ if facts.isr.contains(&id) => Role::Follower,
        _ => Role::Restarted,
    };
    assert_eq!(row.role, Some(role), "{place}");

    let cells = facts.written().map(|record| {
        let is_committed = record.committed.is_some_and(|it| it.at <= facts.at);
        match (record.record <= length, facts.is_lost(record)) {
            (true, true) => Cell::Has(RowMark::LostInLog),
            (true, false) if !is_up => Cell::Has(RowMark::Offline),
            (true, false) if is_committed => Cell::Has(RowMark::BelowHw),
            (true, false) => Cell::Has(RowMark::AboveHw),
            (false, true) => Cell::LacksLost,
            (false, false) => Cell::Missed,
        }
    });
    assert_eq!(row.cells, cells.collect::<Vec<_>>(), "{place}");

    let missed = facts.lengths[0] - length;
    let expected = match (facts.lost, facts.truncated_by(id)) {
        (0, _) => (missed > 0).then(|| format!("missed {missed}")),
        _ if missed == 0 && !is_up => Some("has them, but is down".to_owned()),
        (_, 0) => Some("never got them".to_owned()),
        (lost, n) if n == lost => Some("dropped them to match the leader".to_owned()),
        (lost, n) => Some(format!("dropped {n}, never got {}", lost - n)),
    };
    let expected = expected.map(|words| (words, facts.lost > 0));
    assert_eq!(label(row), expected, "{place}");
}

#[test]
fn the_rows_and_their_labels_show_the_logs() {
    let english = Text::english();
    for_every_scene(|stage, scene, facts, place| {
        assert!([8, 18, 28].contains(&stage.columns()), "{place}");
        assert_eq!(stage.columns(), facts.records.len() as u64, "{place}");
        let rows = stage.rows(&english, scene.frame());
        let names: Vec<_> = rows.iter().map(|row| &row.name).collect();
        assert_eq!(names, ["Producer", "Broker 1", "Broker 2", "Broker 3"]);

        check_producer(&rows[0], facts, place);
        for (index, row) in rows[1..].iter().enumerate() {
            check_broker(row, index, facts, place);
        }
        if scene == Scene::Election {
            let lost = facts.run.answer().data.lost_records();
            assert_eq!(lost.len() as u64, facts.lost, "{place}");
        }
    });
}

/// The phrases that the English sentence must have.
fn expected_phrases(stage: &Stage, scene: Scene, facts: &Facts<'_>, place: &str) -> Vec<String> {
    let [first, second, third] = facts.lengths;
    let settings = facts.run.script.settings();
    let rule = match facts.acks() {
        Acks::All => "acks=all waits only for in-sync replicas",
        Acks::Leader => "acks=1 waits only for the leader",
        Acks::None => "acks=0 waits for no broker",
    };
    let rejection = format!(
        "rejects writes, because min.insync.replicas is {} and only {} replica",
        settings.min_insync_replicas,
        facts.isr.len()
    );

    let running = match scene {
        Scene::InSync => [true; 3],
        Scene::FirstStop => [true, false, true],
        Scene::SecondStop => [true, false, false],
        Scene::Crash => [false; 3],
        Scene::Election => [facts.leader == Some(BrokerId(1)), true, true],
    };
    assert_eq!(facts.is_up, running, "{place}");

    match scene {
        Scene::InSync => {
            assert_eq!((facts.lengths, facts.isr.len()), ([first; 3], 3), "{place}");
            vec![format!("Broker 1 is the leader, and has {first} records")]
        }
        Scene::FirstStop if facts.rejects_writes() => {
            vec!["Broker 2 is shut down".to_owned(), rejection]
        }
        Scene::FirstStop => vec![
            format!("Broker 2 is shut down, and has missed {}", first - second),
            format!("Writes go on, because {rule}"),
        ],
        Scene::SecondStop if facts.rejects_writes() => {
            vec!["Broker 3 is shut down".to_owned(), rejection]
        }
        Scene::SecondStop => vec![
            "Broker 3 is shut down too. Writes go on".to_owned(),
            format!("only the leader has the last {} records", first - third),
        ],
        Scene::Crash => vec![
            "The leader has crashed".to_owned(),
            match (second == first, third == first) {
                (true, _) => format!("Both have all {first} records"),
                (false, true) => format!("only broker 3 has all {first} records"),
                (false, false) => format!("Neither has the last {} records", first - third),
            },
        ],
        Scene::Election => expected_election(stage, facts, rule, place),
    }
}

fn expected_election(stage: &Stage, facts: &Facts<'_>, rule: &str, place: &str) -> Vec<String> {
    let winner = facts.leader.unwrap();
    let total = facts.records.len();
    let before = facts.run.index().at(Millis(20_000));
    let is_committed =
        |record: &RecordVerdict| record.committed.is_some_and(|it| it.at <= facts.at);
    assert_eq!(winner, stage.election.winner, "{place}");

    if before.partition.isr.contains(winner) {
        assert!(!facts.run.script.settings().unclean_leader_election);
        assert_eq!(before.partition.isr.len(), 1, "{place}");
        return vec![
            format!("Without an unclean election, the partition waits for broker {winner}"),
            format!("with all {total} records"),
        ];
    }

    if before.partition.elr.contains(winner) {
        for record in facts.records {
            assert_eq!(is_committed(record), !facts.is_lost(record), "{place}");
        }
        let result = match facts.lost {
            0 => format!("has all {total} committed records"),
            n => format!("{rule}, and {n} were never committed"),
        };
        return vec![format!("ELR makes broker {winner} the leader"), result];
    }

    let result = match facts.lost {
        0 => format!("makes broker {winner} the leader. It has all {total} records"),
        _ => format!("{rule}, and broker {winner} was down"),
    };
    vec!["An unclean election".to_owned(), result]
}

#[test]
fn the_sentences_state_the_facts_of_their_scene_in_every_language() {
    let languages = every_language();
    let sorted_numbers = |sentence: &str| {
        let mut numbers = numbers_in(sentence);
        numbers.sort_unstable();
        numbers
    };

    for_every_scene(|stage, scene, facts, place| {
        let english = stage.sentence(&languages[0], scene.frame());
        for phrase in expected_phrases(stage, scene, facts, place) {
            assert!(english.contains(&phrase), "{place}: {english} / {phrase}");
        }

        for text in &languages {
            let sentence = stage.sentence(text, scene.frame());
            assert!(!names_a_record(&sentence), "{place}: {sentence}");
            assert_eq!(
                sorted_numbers(&sentence),
                sorted_numbers(&english),
                "{place}: {sentence}"
            );
        }
    });
}

#[test]
fn each_scene_ends_just_before_the_next_step_of_the_script() {
    let stage = Stage::new(Puzzle::default().open("")).unwrap();
    assert_eq!(stage.run.times[1..5], SCRIPT_STEPS);
    assert_eq!(
        Scene::ALL.map(|scene| stage.time(scene.frame()).0),
        [4_199, 9_199, 14_199, 17_199, stage.election.at.0 + 50]
    );
}

/// The frames before the last one, each with the time for which Play shows it.
fn played_frames(has_motion: bool) -> Vec<(Frame, Duration)> {
    let mut frames = Vec::new();
    let mut frame = Frame::FIRST;
    while let Some((next, time)) = frame.next(has_motion) {
        frames.push((frame, time));
        frame = next;
    }
    assert_eq!(frame, Frame::LAST);
    frames
}

#[test]
fn play_takes_about_fifteen_seconds_and_rests_on_each_scene() {
    for has_motion in [true, false] {
        let frames = played_frames(has_motion);
        let total: Duration = frames.iter().map(|(_, time)| *time).sum();
        assert_eq!(total.as_secs(), 15);

        let rests = frames.iter().filter(|(_, time)| time.as_secs() >= 2);
        let rests: Vec<_> = rests.map(|(frame, _)| *frame).collect();
        assert_eq!(rests, Scene::ALL.map(Scene::frame)[..4]);
        assert_eq!(frames.len() > rests.len(), has_motion);
    }
}

#[test]
fn play_shows_no_loss_and_no_election_before_the_last_scene() {
    let english = Text::english();
    for run in test_sample::of(every_combination()) {
        let stage = Stage::new(run.clone()).unwrap();
        for scene in Scene::ALL {
            assert_eq!(stage.scene(scene.frame()), scene);
        }

        for (frame, _) in played_frames(true) {
            let place = format!("{}, {frame:?}", values(&run));
            assert!(stage.scene(frame) < Scene::Election, "{place}");
            let rows = stage.rows(&english, frame);
            let mut labels = rows.iter().filter_map(label);
            assert!(!labels.any(|(_, is_about_loss)| is_about_loss), "{place}");
        }
    }
}

#[test]
fn during_play_the_sentence_counts_what_the_rows_show() {
    let english = Text::english();
    for run in test_sample::of(every_combination()) {
        let stage = Stage::new(run.clone()).unwrap();
        for (frame, _) in played_frames(true) {
            let facts = Facts::new(&stage, frame);
            let rows = stage.rows(&english, frame);
            let missed = |broker: usize| {
                let cells = rows[broker].cells.iter();
                cells.filter(|cell| **cell == Cell::Missed).count()
            };

            let in_sync = facts.isr.len();
            let expected = match (stage.scene(frame), missed(2), missed(3)) {
                (Scene::InSync, ..) => format!("has {} records", rows[1].cells.len()),
                (Scene::FirstStop | Scene::SecondStop, ..) if facts.rejects_writes() => {
                    format!("only {in_sync} replica")
                }
                (Scene::FirstStop, 1, _) => "has missed 1 record.".to_owned(),
                (Scene::FirstStop, n, _) => format!("has missed {n} records."),
                (Scene::SecondStop, _, 1) => "only the leader has the last record".to_owned(),
                (Scene::SecondStop, _, n) => format!("only the leader has the last {n} records"),
                _ if facts.is_up[1] => "Brokers 2 and 3 are back".to_owned(),
                _ => "Brokers 2 and 3 will be back".to_owned(),
            };
            let sentence = stage.sentence(&english, frame);
            let place = format!("{}, {frame:?}", values(&run));
            assert!(sentence.contains(&expected), "{place}: {sentence}");
        }
    }
}
