use highwater_diagram::outcomes::{OutcomeCell, OutcomeHeading, OutcomeTable};
use highwater_diagram::part::Parts;
use highwater_i18n::answer::Severity;

use super::*;

/// Runs a table on `state-c`, in which the leader is alone. Also returns the mistakes, as their
/// part and the value found.
fn run(rows: &str, columns: &str) -> (Option<Outcomes>, Vec<(String, String)>) {
    let mut query = "?scenario=state-c&b.acks=1&at=5&rows=".to_owned();
    link::query::encode(&mut query, rows);
    query.push_str("&columns=");
    link::query::encode(&mut query, columns);
    let (session, mut options) = Session::of_widget(&(query + "&v=1"));
    let outcomes = Outcomes::new(&session, &mut options);
    let mistakes = options.mistakes.into_iter();
    (outcomes, mistakes.map(|m| (m.part, m.found)).collect())
}

fn outcomes(rows: &str, columns: &str) -> Outcomes {
    let (outcomes, mistakes) = run(rows, columns);
    assert_eq!(mistakes, []);
    outcomes.unwrap()
}

fn table(rows: &str, columns: &str) -> OutcomeTable {
    outcomes(rows, columns).table(&Text::english(), Parts::ALL)
}

/// The table as text: its headings, a line for each row, and what the runs have in common.
fn lines(table: &OutcomeTable) -> Vec<String> {
    let heading = |heading: &OutcomeHeading| {
        let parts = [&*heading.label, &heading.settings, &heading.isr].into_iter();
        parts
            .filter(|part| !part.is_empty())
            .collect::<Vec<_>>()
            .join(", ")
    };
    let cell = |cell: &OutcomeCell| {
        [vec![cell.value.clone()], cell.notes.clone()]
            .concat()
            .join("; ")
    };
    let head: Vec<_> = table
        .columns
        .iter()
        .map(|(words, _)| heading(words))
        .collect();
    let rows = table.rows.iter().map(|(words, cells)| {
        let cells: Vec<_> = cells.iter().map(cell).collect();
        format!("{} | {}", heading(words), cells.join(" | "))
    });
    let lines = [head.join(" | ")].into_iter().chain(rows);
    lines.chain([table.common.clone()]).collect()
}

fn assert_runs(outcomes: &Outcomes, expected: &[(&str, &str)]) {
    let labels: Vec<_> = expected.iter().map(|(label, _)| *label).collect();
    assert_eq!(outcomes.labels(&Text::english()), labels);
    assert_eq!(outcomes.runs.len(), expected.len());
    for (session, (_, query)) in outcomes.runs.iter().zip(expected) {
        let alone = Session::from_link(&format!("?{query}&v=1"));
        assert_eq!(session.result().answer(), alone.result().answer());
        assert_eq!(session.link(None), alone.link(None));
    }
}

#[test]
fn each_row_has_the_answer_of_its_own_link() {
    let rows = "min.insync.replicas=1 | Note: two: min.insync.replicas=2 || scenario=state-e unclean=on | 한 번: script=0_produce acks=1";
    assert_runs(
        &outcomes(rows, ""),
        &[
            (
                "min.insync.replicas=1",
                "scenario=state-c&min.insync.replicas=1",
            ),
            ("Note: two", "scenario=state-c"),
            (
                "What if only a stale replica is left? · Unclean election on",
                "scenario=state-e&unclean=true",
            ),
            ("한 번", "script=0_produce&acks=1"),
        ],
    );
}

#[test]
fn a_row_may_be_a_pasted_link_after_a_full_width_colon() {
    let rows = "两个同步：https://example.org/?scenario=state-b&acks=1&at=5&lang=zh&v=1";
    assert_runs(
        &outcomes(rows, ""),
        &[("两个同步", "scenario=state-b&acks=1")],
    );
}

#[test]
fn a_session_as_a_row_has_the_same_answer_in_any_table() {
    let links = include_str!("../../link/corpus.txt").lines();
    let links = links.filter(|line| line.contains('?') && !line.starts_with(['#', ' ']));
    let base = Session::from_link("?scenario=state-c&acks=0");
    for link in links {
        let session = Session::from_link(link);
        let row = RowOrColumn::run(&base, "", TableEntry::of_session(&session));
        match row {
            Ok(row) => assert_eq!(
                row.session.result().answer(),
                session.result().answer(),
                "{link}"
            ),
            Err(error) => assert!(!session.errors().is_empty(), "{link}: {error}"),
        }
    }
}

#[test]
fn each_cell_of_a_grid_has_the_changes_of_its_row_and_its_column() {
    assert_runs(
        &outcomes(
            "acks=1 | acks=all",
            "A: scenario=state-a | min.insync.replicas=1",
        ),
        &[
            ("acks=1 · A", "scenario=state-a&acks=1"),
            (
                "acks=1 · min.insync.replicas=1",
                "scenario=state-c&acks=1&min.insync.replicas=1",
            ),
            ("acks=all · A", "scenario=state-a"),
            (
                "acks=all · min.insync.replicas=1",
                "scenario=state-c&min.insync.replicas=1",
            ),
        ],
    );
    let swapped = outcomes("A: scenario=state-a", "acks=1");
    assert_runs(&swapped, &[("A · acks=1", "scenario=state-a&acks=1")]);
}

#[test]
fn a_table_has_the_isr_and_only_the_columns_that_differ() {
    let rows =
        "min.insync.replicas=2 | Two stop: script=0_stop_2~.stop_3~.produce min.insync.replicas=1";
    assert_eq!(
        lines(&table(rows, "")),
        [
            "Fewest copies at an ack | Writes | Reads",
            "min.insync.replicas=2, ELR off, ISR {1} | nothing was acked | rejected; NOT_ENOUGH_REPLICAS | nothing new becomes readable",
            "Two stop, min.insync.replicas=1 · ELR on, ISR {1, 2, 3} → {1} | 1 of 3 | acknowledged; but one failure can lose them | never stopped",
            "Every run – Data: nothing lost."
        ]
    );
}

#[test]
fn headings_show_the_settings_that_differ() {
    for (rows, columns, expected) in [
        (
            "Fast: acks=0 | Safe: acks=all",
            "",
            &["acks=0", "acks=all"][..],
        ),
        ("acks=0 | With acks=1: acks=1", "", &["", ""]),
        (
            "A: acks=1 elr=off | B: acks=0 elr=off",
            "",
            &["acks=1", "acks=0"],
        ),
        (
            "acks=1 | unclean=on",
            "",
            &["Unclean election off", "acks=all"],
        ),
        (
            "A: script=produce acks=1 | B: script=produce",
            "",
            &["acks=1", "acks=all"],
        ),
        (
            "A: script=produce rf=5 | B: script=produce",
            "",
            &["replication factor 5", "replication factor 3"],
        ),
        (
            "A: acks=1 | B: acks=0",
            "C: unclean=on | D: unclean=off",
            &[
                "acks=1",
                "acks=0",
                "Unclean election on",
                "Unclean election off",
            ],
        ),
    ] {
        let table = table(rows, columns);
        let columns = table.columns.iter().filter(|_| table.is_grid);
        let headings = table
            .rows
            .iter()
            .map(|row| &row.0)
            .chain(columns.map(|column| &column.0));
        assert_eq!(
            headings.map(|one| &one.settings).collect::<Vec<_>>(),
            expected,
            "{rows}"
        );
    }
}

#[test]
fn a_grid_tells_a_rejected_write_from_one_that_has_a_single_copy() {
    let table = table(
        "Strict: min.insync.replicas=2 | min.insync.replicas=1",
        "Healthy: script=0_produce | Alone: scenario=state-c",
    );
    assert_eq!(
        lines(&table),
        [
            "Healthy, ELR on, ISR {1, 2, 3} | Alone, ELR off, ISR {1}",
            "Strict, min.insync.replicas=2 | Writes: acknowledged; Reads: never stopped; Fewest copies at an ack: 3 of 3 | Writes: rejected; NOT_ENOUGH_REPLICAS; Reads: nothing new becomes readable",
            "min.insync.replicas=1 | Writes: acknowledged; Reads: never stopped; Fewest copies at an ack: 3 of 3 | Writes: acknowledged; but one failure can lose them; Reads: never stopped; Fewest copies at an ack: 1 of 3",
            "Every run – Data: nothing lost."
        ]
    );
    let cells = table.rows.iter().flat_map(|(_, cells)| cells);
    let [good, risky] = [Severity::Good, Severity::Warning];
    assert_eq!(
        cells
            .map(|cell| (cell.run, cell.severity))
            .collect::<Vec<_>>(),
        [(0, good), (1, risky), (2, good), (3, risky)]
    );
}

#[test]
fn a_grid_names_an_isr_only_where_every_run_has_it() {
    let by_row = table(
        "A: script=0_produce | C: scenario=state-c",
        "acks=1 | acks=all",
    );
    assert_eq!(lines(&by_row)[0], "acks=1 | acks=all");
    let isrs: Vec<_> = by_row
        .rows
        .iter()
        .map(|(heading, _)| &heading.isr)
        .collect();
    assert_eq!(isrs, ["ISR {1, 2, 3}", "ISR {1}"]);

    let by_cell = table(
        "A: script=0_produce | E: scenario=state-e",
        "unclean=off | unclean=on",
    );
    let (heading, cells) = &by_cell.rows[1];
    assert_eq!((&*heading.isr, &*by_cell.columns[0].0.isr), ("", ""));
    assert!(
        cells[0].notes.last().unwrap().ends_with("{1} (down)"),
        "{cells:?}"
    );
    // A loss outweighs the stop of writes.
    assert_eq!(cells[1].severity, Severity::Loss);
    assert!(
        cells.iter().all(|cell| cell.value.starts_with("Data: ")),
        "{cells:?}"
    );
}

#[test]
fn a_partition_without_a_leader_says_so() {
    let line = &lines(&table("E: scenario=state-e", ""))[1];
    assert!(line.starts_with("E, ISR {1, 2} → {1} (down)"), "{line}");
    assert!(
        line.contains("unavailable; no replica can be elected"),
        "{line}"
    );
}

#[test]
fn an_earlier_error_is_not_given_for_a_partition_without_a_leader() {
    let script = "0_stop_2~.stop_3~.produce~.start_2~.start_3~.produce~.kill_1~.kill_2~.kill_3";
    let outcomes = outcomes(&format!("script={script}"), "");
    assert_eq!(outcomes.runs[0].result().answer().failed, 1);
    let line = &lines(&outcomes.table(&Text::english(), Parts::ALL))[1];
    assert!(line.contains("| unavailable;"), "{line}");
    // Here one stop begins below the min ISR and ends without a leader.
    let line = &lines(&table("scenario=four-toggles unclean=off", ""))[1];
    assert!(line.contains("| unavailable;"), "{line}");
}

#[test]
fn hidden_columns_are_left_out_unless_none_would_remain() {
    let outcomes = outcomes("scenario=state-a | scenario=state-e unclean=on", "");
    let head = |hide: &str| {
        let options = link::widget::read(&format!("?hide={hide}"));
        lines(&outcomes.table(&Text::english(), options.figure.parts)).remove(0)
    };
    assert_eq!(head("copies,reads,legend"), "Data | Writes");
    assert_eq!(
        head("data,copies,writes,reads"),
        "Data | Fewest copies at an ack | Writes | Reads"
    );
}

#[test]
fn rows_that_are_all_alike_keep_every_column() {
    for rows in ["scenario=state-a", "scenario=state-a | scenario=state-a"] {
        let lines = lines(&table(rows, ""));
        assert_eq!(lines[0], "Data | Fewest copies at an ack | Writes | Reads");
        assert!(
            lines[1].contains("stopped for 312 ms; waiting for broker 3"),
            "{lines:?}"
        );
    }
}

#[test]
fn columns_without_rows_become_the_rows() {
    let turned = table("", "acks=1 | acks=all");
    assert_eq!(turned.rows.len(), 2);
    assert_eq!(turned, table("acks=1 | acks=all", ""));
}

#[test]
fn an_invalid_row_is_named_and_the_others_run() {
    for (row, part, found) in [
        ("acks=2", "rows[2] acks", "2"),
        ("ackz=1", "rows[2] ackz", "ackz"),
        ("Only a label", "rows[2]", "Only"),
        ("scenario=state-z", "rows[2] scenario", "state-z"),
        ("scenario=state-a acks=2", "rows[2] acks", "2"),
        ("script=0_prodce", "rows[2] script", "prodce"),
        ("recording=x", "rows[2]", "recording"),
    ] {
        let (outcomes, mistakes) = run(&format!("acks=1 | {row} | acks=all"), "");
        assert_eq!(mistakes, [(part.into(), found.into())]);
        assert_eq!(outcomes.unwrap().runs.len(), 2);
    }
    assert!(run("acks=2", "").0.is_none());
}

#[test]
fn an_invalid_or_overlapping_column_is_named_and_the_rest_runs() {
    for (rows, columns, part, found, runs) in [
        (
            "acks=1 | acks=all",
            "elr=on | elr=maybe",
            "columns[2] eligible.leader.replicas",
            "maybe",
            2,
        ),
        (
            "acks=1 | elr=on",
            "acks=0 | acks=all",
            "rows[1] columns[1] acks",
            "0",
            2,
        ),
        (
            "acks=1 | scenario=state-a",
            "scenario=state-b",
            "rows[2] columns[1]",
            "scenario",
            1,
        ),
    ] {
        let (outcomes, mistakes) = run(rows, columns);
        assert_eq!(mistakes, [(part.into(), found.into())]);
        assert_eq!(outcomes.unwrap().runs.len(), runs);
    }
}

#[test]
fn a_column_that_clashes_with_every_row_is_reported_once() {
    let (outcomes, mistakes) = run("acks=1 | acks=all", "acks=0");
    assert_eq!(mistakes, [("rows[1] columns[1] acks".into(), "0".into())]);
    assert!(outcomes.is_none());
}

#[test]
fn a_table_has_at_most_twelve_runs_and_three_columns() {
    for (rows, columns, part, found) in [
        (13, 0, "rows", "13"),
        (5, 3, "rows", "5"),
        (4, 4, "columns", "4"),
    ] {
        let (outcomes, mistakes) = run(&"acks=all |".repeat(rows), &"elr=on |".repeat(columns));
        assert_eq!(mistakes, [(part.into(), found.into())]);
        assert_eq!(outcomes.unwrap().runs.len(), MAX_RUNS);
    }
}

#[test]
fn a_heading_shows_the_smaller_isr_between_the_first_and_the_last() {
    let table = table("All: scenario=acknowledged-by-one acks=all", "");
    assert_eq!(table.rows[0].0.isr, "ISR {1, 2, 3} → {2, 3} → {1, 2, 3}");
}

#[test]
fn a_row_that_removes_a_broker_from_under_a_step_is_reported() {
    let (outcomes, mistakes) = run("rf=5 | rf=2", "script=stop_2~stop_3~produce");
    assert_eq!(mistakes, [("rows[2] columns[1] script".into(), "3".into())]);
    assert_eq!(outcomes.unwrap().runs.len(), 1);
}
