use highwater_core::kafka::message::Node;
use highwater_core::scenario::parse;
use highwater_core::sim::{self, Instant, Run};
use highwater_i18n::Text;

use crate::cluster::{COLUMNS, ClusterSnapshot, draw_cluster, labels};
use crate::part::Parts;

const TRUNCATE_10042: &str = include_str!("../../../../i18n/tests/posts/truncate-10042.hw");
const TEN_DIGITS: &str = "start leader=1 isr=1,2\nbroker 1 log=0:1239742900 hw=1239742850\n\
    broker 2 log=0:1239742850 hw=1239742850\nat 0 pause-fetch 2,3";

fn run(script: &str) -> Run {
    sim::run(&parse(script).unwrap())
}

/// The name, the offsets and the width of each cell with records.
fn cells(run: &Run, instant: Instant, row: usize) -> Vec<String> {
    let snapshot = ClusterSnapshot::new(run, instant, COLUMNS);
    let cells = labels::cell_labels(&Text::english(), &snapshot.brokers[row], Parts::ALL);
    cells
        .into_iter()
        .filter(|cell| cell.class.starts_with("mark"))
        .map(|cell| format!("{} {} ×{}", cell.name, cell.offset, cell.slots))
        .map(|words| words.trim().replace('\n', ""))
        .collect()
}

#[test]
fn long_offsets_get_wide_ranges_instead_of_single_cells() {
    let start = Instant::default();
    assert_eq!(
        cells(&run(TRUNCATE_10042), start, 1),
        ["0–10041 ×3", "10042–10986 ×2"]
    );
    assert_eq!(
        cells(&run(TEN_DIGITS), start, 0),
        ["0–1239742849 ×4", "1239742850–1239742899 ×3"]
    );

    let sent = run("set rf=1\nstart leader=1\nbroker 1 log=0:10042 hw=10042\nthen produce 2");
    assert_eq!(
        cells(&sent, sent.end(), 0),
        ["0–10041 ×2", "m1 10042 ×2", "m2 10043 ×2"]
    );
}

#[test]
fn a_longer_range_is_never_narrower_and_a_much_longer_one_is_wider() {
    let logs = "start leader=1 isr=1,2,3\nbroker 1 log=0:1200 hw=800\n\
        broker 2 log=0:1150 hw=800\nbroker 3 log=0:800 hw=800";
    assert_eq!(
        cells(&run(logs), Instant::default(), 0),
        ["0–799 ×3", "800–1149 ×2", "1150–1199 ×2"]
    );
}

#[test]
fn a_picture_draws_a_range_whole_or_not_at_all() {
    let three_ranges = TEN_DIGITS.replace("\nat 0", "\nbroker 3 log=0:1239742800 down\nat 0");
    let run = run(&three_ranges);
    let script = run.scenario.clone().into();
    let ends_drawn = |width| {
        let (text, start) = (Text::english(), Instant::default());
        let (figure, _) = draw_cluster(&text, &script, &run, start, Parts::ALL, false, width);
        [">1239742850–<", ">1239742899<"].map(|line| figure.markup.contains(line))
    };

    assert_eq!(ends_drawn(280), [false; 2]);
    for width in (280..400).step_by(3) {
        let [first, last] = ends_drawn(width);
        assert_eq!(first, last, "at {width} px");
    }
    assert_eq!(ends_drawn(400), [true; 2]);
}

#[test]
fn the_consumer_names_the_waiting_records_of_a_start_section_by_offset() {
    let open_transaction = "set rf=1 isolation.level=read_committed\n\
        start leader=1 open-transaction=3\nbroker 1 log=0:6 hw=6\nthen check";
    for (script, expected) in [
        (TEN_DIGITS, "#1239742850–1239742899 not visible yet"),
        (open_transaction, "#3–5 not visible yet"),
        (
            "set rf=1 min.insync.replicas=1\nstart leader=1\nbroker 1 log=0:6 hw=4\nthen check",
            "#4–5 not visible yet",
        ),
    ] {
        let snapshot = ClusterSnapshot::new(&run(script), Instant::default(), COLUMNS);
        let status = labels::status_labels(&Text::english(), &snapshot, Node::Consumer, Parts::ALL);
        let words: Vec<_> = status.into_iter().map(|label| label.text).collect();
        assert_eq!(words, [expected]);
    }
}
