//! The stage of the cluster view: each line's state and label, and the key.

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::message::Node;
use highwater_core::sim::Instant;
use highwater_diagram::cluster::labels::stage::{self, Topic};
use highwater_diagram::cluster::records::RowStrip;
use highwater_diagram::cluster::{ClusterSnapshot, labels};
use highwater_diagram::part::Parts;
use highwater_diagram::story::describe_main_consequence;
use highwater_i18n::Text;

use super::at;
use super::cluster_marks::broker;
use super::one_account::incident;
use crate::controls::Controls;
use crate::session::present::Present;
use crate::session::{Command, Session};

const LOSS: &str = "at 3.2s pause-fetch 2 / at 10.2s kill 1";
const LOSS_OF_M2: &str =
    "set acks=1\nat 0 produce\nat 1s pause-fetch 2\nat 2s produce\nat 3s kill 1\nat 20s produce";

fn stage_at(session: &Session, ms: u64) -> ClusterSnapshot {
    let result = session.result();
    let now = Instant::end_of(Millis(ms));
    let cells = (!result.suits_record_rows()).then(|| result.log_cells(false));
    result.stage_snapshot(now, &result.row_context(now.at, 60), cells)
}

/// The labels of each line but the controller's.
fn notes(snapshot: &ClusterSnapshot) -> [String; 5] {
    let nodes = [
        Node::Producer,
        broker(1),
        broker(2),
        broker(3),
        Node::Consumer,
    ];
    nodes.map(|node| {
        let notes = stage::notes(&Text::english(), snapshot, node, Parts::ALL);
        let words: Vec<_> = notes.into_iter().map(|note| note.text).collect();
        words.join("; ")
    })
}

fn state(snapshot: &ClusterSnapshot, node: Node) -> Vec<String> {
    let labels = stage::state_labels(&Text::english(), snapshot, node, Parts::ALL);
    labels.into_iter().map(|label| label.text).collect()
}

fn key(snapshot: &ClusterSnapshot) -> Vec<String> {
    let entries = stage::key_entries(&Text::english(), snapshot, Parts::ALL);
    entries.into_iter().map(|entry| entry.meaning).collect()
}

#[test]
fn each_line_says_its_part_in_a_loss() {
    let snapshot = stage_at(&incident("acks=1", LOSS), 24_200);
    assert_eq!(
        notes(&snapshot),
        [
            "13 acked, then lost",
            "has them, but is down",
            "never got them",
            "dropped them",
            "35 read"
        ]
    );
    assert_eq!(
        key(&snapshot),
        ["below the high watermark (HW)", "above it"]
    );

    let text = Text::english();
    let has_outlines = |id| {
        let strip = RowStrip::new(&text, &snapshot, broker(id), Parts::ALL, 400);
        strip.unwrap().markup().contains("rec-lacked")
    };
    assert_eq!([1, 2, 3].map(has_outlines), [false, true, true]);
}

#[test]
fn beside_cells_the_labels_name_the_lost_records() {
    let snapshot = stage_at(&Session::of_script(LOSS_OF_M2), 19_000);
    assert_eq!(
        notes(&snapshot),
        [
            "m2 acked, then lost",
            "has m2, but is down",
            "never got m2",
            "dropped m2",
            ""
        ]
    );

    let text = Text::english();
    let second_cell = |id| {
        let replica = snapshot.replica(broker(id)).unwrap();
        labels::cell_labels(&text, replica, Parts::ALL)[1].class
    };
    assert_eq!(
        [1, 2, 3].map(second_cell),
        ["mark mark-lost", "cl-lacked", "mark mark-dropped"]
    );
    assert_eq!(key(&snapshot), ["committed: below the high watermark (HW)"]);

    let sends = labels::status_labels(&text, &snapshot, Node::Producer, Parts::ALL);
    let sends: Vec<_> = sends.into_iter().map(|label| label.text).collect();
    assert_eq!(sends, ["✓ m1", "✕ m2"]);
}

#[test]
fn no_loss_is_labelled_before_the_election() {
    for session in [incident("acks=1", LOSS), Session::of_script(LOSS_OF_M2)] {
        let election = session.result().index().elections().next().unwrap().at.0;
        for ms in (0..election).step_by(700).chain([election - 1]) {
            let snapshot = stage_at(&session, ms);
            for node in snapshot.rows(Parts::ALL) {
                let notes = stage::notes(&Text::english(), &snapshot, node, Parts::ALL);
                assert!(
                    notes.iter().all(|it| it.topic != Topic::Loss),
                    "{ms}: {notes:?}"
                );
            }
        }
    }
}

#[test]
fn a_broker_is_said_to_be_down_or_never_to_have_got_records_only_if_that_is_so() {
    let isolated = incident("acks=1", "at 3.2s isolate 1");
    let election = isolated.result().index().elections().next().unwrap().at.0;
    let words = &notes(&stage_at(&isolated, election + 100))[1];
    assert!(words.starts_with("still has"), "{words}");

    let wiped = incident("acks=1", &format!("{LOSS} / at 22s wipe 1"));
    assert_eq!(notes(&stage_at(&wiped, 24_200))[1], "no longer has them");
}

#[test]
fn a_wait_is_on_the_lines_of_its_cause_and_its_victims() {
    let snapshot = stage_at(&incident("acks=all", "at 3.2s pause-fetch 3"), 6_200);
    let [producer, first, second, third, consumer] = notes(&snapshot);
    assert_eq!(producer, "6 waiting for broker 3");
    assert_eq!([first, second, third], ["", "", "blocks writes"]);
    assert_eq!(consumer, "6 not readable yet");

    assert_eq!(state(&snapshot, broker(1)), ["leader"]);
    assert_eq!(state(&snapshot, broker(3)), ["stalled", "in the ISR"]);
}

#[test]
fn a_session_timer_is_on_its_broker() {
    let snapshot = stage_at(&incident("acks=all", "at 3.2s kill 1"), 6_200);
    assert!(snapshot.timer_shown_on(broker(1), Parts::ALL).is_some());
    assert_eq!(snapshot.timer_shown_on(Node::Controller, Parts::ALL), None);
    assert_eq!(state(&snapshot, broker(1)), ["leader", "crashed"]);
}

#[test]
fn live_rows_start_with_room_for_thirty_records() {
    let mut session = incident("acks=all", "at 80s kill 1");
    session.cue_live_play();
    let mut columns_at = |ms| {
        session.apply(Command::Seek(at(ms)));
        session.stage_context(session.result()).columns
    };
    assert_eq!([2_000, 15_400].map(&mut columns_at), [30, 30]);
    // The 31st record is sent at 15.5 s.
    assert_eq!(columns_at(15_600), 48);
}

#[test]
fn buttons_that_move_to_the_menu_come_first() {
    let snapshot = stage_at(&Session::of_script("produce"), 100);
    let mut controls = Controls::All.node_controls(&Text::english(), &snapshot, broker(2));
    let all = [controls.buttons.clone(), controls.menu.clone()].concat();
    controls.move_buttons_to_menu();
    assert_eq!((controls.buttons, controls.menu), (Vec::new(), all));
}

#[test]
fn lacked_records_share_one_outline_in_narrow_columns() {
    let snapshot = stage_at(&incident("acks=1", LOSS), 24_200);
    let outlines = |width| {
        let strip = RowStrip::new(&Text::english(), &snapshot, broker(2), Parts::ALL, width)
            .map(|strip| strip.markup())
            .unwrap();
        let path = strip.split("<path").find(|it| it.contains("rec-lacked"));
        path.unwrap().matches('M').count()
    };
    // The row has 60 columns.
    assert_eq!([200, 590, 620].map(outlines), [1, 1, 13]);
}

#[test]
fn the_live_sentence_tells_a_loss_only_once_it_has_happened() {
    let text = Text::english();
    let session = incident("acks=1", LOSS);
    let result = session.result();
    let consequence = |ms| {
        let scene = Present::new(&text, result, at(ms)).scene().unwrap();
        describe_main_consequence(&text, &result.run, result.analyzed(), &scene, at(ms))
    };

    let election = result.index().elections().next().unwrap().at.0;
    for ms in (10_300..election).step_by(250) {
        assert_eq!(
            consequence(ms),
            "Writes stop: the leader, broker 1, is down",
            "{ms}"
        );
    }
    assert_eq!(
        consequence(election + 50),
        "Broker 2 is elected without 13 acked records, so they are lost"
    );
}
