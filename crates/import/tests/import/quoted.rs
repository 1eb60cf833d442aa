//! The `--describe` lines that public reports quote.

use serde_json::Value;

use crate::support::import;

#[test]
fn quoted_describe_lines_are_read() {
    let file: Value =
        serde_json::from_str(include_str!("../../../../core/cases/user-cases.json")).unwrap();
    let cases = file["cases"].as_array().unwrap().iter();
    let quotes = cases
        .flat_map(|case| case["evidence"].as_array().unwrap())
        .filter_map(Value::as_str);
    let read = quotes
        .filter(|quote| quote.contains("Replicas: "))
        .filter_map(|quote| {
            // Some quotes leave out the topic and the partition.
            let fields = &quote[quote.find("Leader: ")?..];
            let report = import(&format!("Topic: t  Partition: 0  {fields}\n"));
            let p = &report.findings[0].partition;
            Some(format!(
                "{:?} {:?} {:?} {:?} {:?}",
                p.leader, p.replicas, p.isr, p.elr, p.last_known_elr
            ))
        });
    assert_eq!(
        read.collect::<Vec<_>>(),
        [
            "Some(1) [1, 2] [1] [] []",
            "Some(1) [1, 2] [1] [2] []",
            "Some(1) [1, 2, 3] [1, 3] [] []",
            "None [1, 2] [] [1] [1]",
            "Some(11) [11] [11] [] []",
            "None [12] [] [12] [12]",
            "Some(3) [2, 3, 1] [1, 2, 3] [] []",
            "Some(2) [2, 3, 1] [1, 2, 3] [] []",
            "Some(147) [147, 103] [147] [] []",
        ]
    );
}
