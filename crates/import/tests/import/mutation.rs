//! Damaged input never panics, and whatever is read from it still opens in the lab.

use highwater_core::scenario::parse;
use highwater_i18n::Text;
use highwater_import::{Outage, looks_like_kafka_text, text};
use proptest::prelude::*;
use proptest::sample::{Index, select};

use crate::support::{pastes, seeded, try_import};

const FRAGMENTS: &[&str] = &[
    "",
    "\n",
    " ",
    "\t",
    ":",
    ",",
    "=",
    "-",
    "0",
    "7",
    "-1",
    "2147483648",
    "18446744073709551615",
    "한",
    "é:",
    "\u{1b}[",
    "\0",
    "\"",
    "{",
    "[",
    "|",
    "*a",
    "&a ",
    "${",
    "\\",
    "Topic:",
    " Isr:",
    " Elr: 2",
    " Offline: 1",
    "\n---\n",
];

proptest! {
    #![proptest_config(seeded(256))]

    #[test]
    fn damaged_pastes_are_read_or_rejected(
        parts in prop::collection::vec(select(pastes()), 1..3),
        edits in prop::collection::vec((any::<Index>(), 0..4_usize, select(FRAGMENTS)), 1..12),
    ) {
        let mut input: String = parts.into_iter().map(|(text, _)| text).collect();
        for (at, removed, inserted) in edits {
            let start = input.floor_char_boundary(at.index(input.len()));
            input.replace_range(start..input.floor_char_boundary(start + removed), inserted);
        }
        looks_like_kafka_text(&input);
        if let Ok(report) = try_import(&input, &[]) {
            for (at, problem) in &report.problems {
                let message = text::problem(&Text::english(), problem);
                prop_assert!((1..=input.lines().count()).contains(&at.line), "{message}");
            }
            for finding in &report.findings {
                if let Some(script) = report.script(finding, Outage::Crash, finding.partition.leader.as_slice()) {
                    prop_assert!(parse(&script).is_ok(), "{script}");
                }
            }
        }
    }
}
