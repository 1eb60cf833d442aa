//! The record rows: when they replace the cells, their words, and their drawing.

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::message::Node;
use highwater_core::sim::Instant;
use highwater_diagram::cluster::records::{RowStrip, words};
use highwater_diagram::cluster::{ClusterSnapshot, draw_snapshot, labels};
use highwater_diagram::part::{FigurePart, Parts};
use highwater_i18n::{Text, every_language};

use super::at;
use super::cluster_marks::broker;
use super::one_account::incident;
use crate::session::{Command, Session};

const LOSS: &str = "at 3.2s pause-fetch 2 / at 10.2s kill 1";

fn rows_at(session: &Session, ms: u64) -> ClusterSnapshot {
    let result = session.result();
    let now = Instant::end_of(Millis(ms));
    result.record_snapshot(now, &result.row_context(now.at, 60))
}

fn sentence(snapshot: &ClusterSnapshot, node: Node) -> String {
    words::describe(&Text::english(), snapshot, node, Parts::ALL).unwrap()
}

#[test]
fn rows_replace_cells_under_traffic_unless_they_would_hide_the_subject() {
    const TRAFFIC: &str = "at 0 traffic every 500ms for 5s";
    for (script, has_rows) in [
        (TRAFFIC.to_owned(), true),
        (format!("start leader=2\n{TRAFFIC}"), true),
        ("at 0 produce".to_owned(), false),
        (
            format!("start leader=1\n  broker 1 log=0:2\n{TRAFFIC}"),
            false,
        ),
        (format!("{TRAFFIC}\nat 2s retention 2"), false),
        (format!("{TRAFFIC}\nat 6s begin-transaction"), false),
    ] {
        let mut session = Session::of_script(&script);
        assert!(session.errors().is_empty(), "{:?}", session.errors());
        assert_eq!(session.has_record_rows(Parts::ALL), has_rows, "{script}");
        assert!(!session.has_record_rows(Parts::ALL.with_tree_layout(3)));
        session.disable_live_play();
        assert!(!session.has_record_rows(Parts::ALL));
    }
}

#[test]
fn each_row_says_what_it_has_of_a_loss() {
    let snapshot = rows_at(&incident("acks=1", LOSS), 24_200);
    let nodes = [
        Node::Producer,
        broker(1),
        broker(2),
        broker(3),
        Node::Consumer,
    ];
    assert_eq!(
        nodes.map(|node| sentence(&snapshot, node)),
        [
            "48 acked, 13 of them lost",
            "has 20 records, 13 of them lost, HW 6, LEO 20",
            "has 35 records, HW 35, LEO 35, lacks 13 records",
            "has 35 records, HW 34, LEO 35, truncated 13 records",
            "35 read",
        ]
    );

    let locate = |id, record| words::locate(&Text::english(), &snapshot, broker(id), record);
    assert_eq!(locate(1, 8).unwrap(), "m8: offset 7, epoch 0");
    assert_eq!(locate(2, 8).unwrap(), "m8: not in this log");
    assert_eq!(locate(2, 21).unwrap(), "m21: offset 7, epoch 1");
    assert_eq!(locate(2, 49), None);
}

#[test]
fn a_wait_names_its_cause_and_a_running_culprit_is_amber() {
    for (settings, steps, node, words, amber) in [
        (
            "",
            "at 5.2s pause-fetch 2",
            Node::Producer,
            "10 acked, 30 waiting for broker 2",
            &[2][..],
        ),
        (
            "acks=1",
            "at 5.2s pause-fetch 3",
            Node::Consumer,
            "10 read, 30 not readable yet",
            &[3],
        ),
        (
            "min.isr=3",
            "at 5.2s stop 3",
            Node::Producer,
            "10 acked, 30 waiting: 2 in sync, 3 required",
            &[],
        ),
        // The send of this very millisecond is not counted as waiting.
        ("", "at 30s kill 1", Node::Producer, "39 acked", &[]),
    ] {
        let snapshot = rows_at(&incident(settings, steps), 20_000);
        assert_eq!(sentence(&snapshot, node), words);
        let is_amber =
            |id: &u8| labels::card_class(&snapshot, broker(*id), Parts::ALL).contains("blamed");
        assert_eq!((1..=3).filter(is_amber).collect::<Vec<_>>(), amber);
    }
}

#[test]
fn the_consumer_waits_for_each_sent_record_until_it_fails_or_is_lost() {
    const NO_RETRIES: &str = "retries=0 enable.idempotence=false min.isr=3";
    for (settings, steps, ms, words) in [
        // All but the first of these records are still in the producer's buffer.
        (
            "",
            "at 5.2s pause-fetch 2",
            8_200,
            "10 read, 6 not readable yet",
        ),
        ("", "at 5.2s kill 1", 8_200, "10 read, 6 not readable yet"),
        (NO_RETRIES, "at 5.2s stop 3", 8_200, "10 read"),
        ("acks=1", LOSS, 10_100, "6 read, 14 not readable yet"),
        ("acks=1", LOSS, 24_200, "35 read"),
    ] {
        let snapshot = rows_at(&incident(settings, steps), ms);
        assert_eq!(sentence(&snapshot, Node::Consumer), words, "{steps}");
    }
}

#[test]
fn a_truncation_is_named_once_at_any_width() {
    let text = Text::english();
    let snapshot = rows_at(&incident("acks=1", LOSS), 24_200);
    let strip = |width| RowStrip::new(&text, &snapshot, broker(3), Parts::ALL, width).unwrap();
    for width in (0..900).step_by(30) {
        let all = format!("{} {:?}", strip(width).markup(), strip(width).counts());
        assert_eq!(all.matches("truncated 13").count(), 1, "{width}");
        assert!(!all.contains(">6<") && !all.contains(">7<"), "{width}");
    }

    let crashed = RowStrip::new(&text, &snapshot, broker(1), Parts::ALL, 660).unwrap();
    assert!(crashed.markup().contains("has 13 of the lost records"));

    let wide = strip(660);
    assert!(wide.markup().contains(">offset 6<") && wide.markup().contains(">offset 7<"));
    assert_eq!(wide.record_at(wide.centre_of(21)), Some(21));
    assert_eq!(wide.record_at(wide.centre_of(49)), None);
}

#[test]
fn narrow_columns_merge_into_bands_in_which_one_loss_stays_visible() {
    let text = Text::english();
    let steps = "at 3.2s pause-fetch 2 / at 4.2s kill 1";
    let mut snapshot = rows_at(&incident("acks=1", steps), 40_200);
    assert_eq!(
        sentence(&snapshot, Node::Producer),
        "80 acked, 1 of them lost"
    );

    let mut draw = |columns| {
        snapshot.records.as_mut().unwrap().context.columns = columns;
        let strip = RowStrip::new(&text, &snapshot, Node::Producer, Parts::ALL, 400);
        strip.unwrap().markup()
    };
    let (dots, bands) = (draw(80), draw(600));
    assert_eq!([&dots, &bands].map(|it| it.matches('<').count()), [2, 2]);
    // A lost record is drawn with two strokes.
    assert_eq!([&dots, &bands].map(|it| it.matches('M').count()), [81, 4]);
    assert!(bands.split_once("rec-cross").unwrap().1.contains("h3.0v"));
}

#[test]
fn the_scale_follows_the_time_axis() {
    let mut session = Session::of_script("at 0 traffic every 500ms for 100s");
    let columns = |it: &Session| it.row_context(it.result(), Parts::ALL).unwrap().columns;
    assert_eq!(columns(&session), 200);
    session.cue_live_play();
    assert_eq!(columns(&session), 60);
    session.apply(Command::Seek(at(40_000)));
    assert_eq!(columns(&session), 120);
}

#[test]
fn a_picture_has_a_row_for_each_replica_and_ignores_the_parts_of_cells() {
    use FigurePart::*;
    for replicas in 1..=6 {
        let settings = format!("rf={replicas} min.isr=1");
        let snapshot = rows_at(&incident(&settings, "at 30s kill 1"), 5_200);
        for text in every_language() {
            let draw = |hidden: &[FigurePart]| {
                let parts = Parts::ALL.without([Legend, Controller]);
                let parts = parts.without(hidden.iter().copied());
                draw_snapshot(&text, snapshot.clone(), parts, false, 700)
                    .0
                    .markup
            };
            assert_eq!(draw(&[]).matches("rec-below-hw").count(), replicas);
            assert_eq!(draw(&[Followers]).matches("rec-below-hw").count(), 1);
            assert_eq!(draw(&[Epochs, Slots, Names]), draw(&[]));
            assert!(!draw(&[Hw]).contains("rec-below-hw") && !draw(&[Hw]).contains("HW"));
            assert!(draw(&[]).contains("LEO") && !draw(&[Leo]).contains("LEO"));
            assert_eq!(draw(&[Consumer]).matches(">m1<").count(), 1);
        }
    }
}
