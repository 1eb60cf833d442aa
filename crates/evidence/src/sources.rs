//! Reads the fields of the test case files that say where each case comes from.

use std::collections::BTreeMap;

use serde::Deserialize;

/// A test case transcribed from one of Kafka's unit tests.
#[derive(Deserialize)]
pub struct UnitCase {
    pub id: String,
    /// The Kafka class and method that the case comes from, such as `PartitionTest.testX`.
    pub source: String,
}

/// A test case based on a public question or incident report.
#[derive(Deserialize)]
pub struct UserCase {
    /// The case's id, such as `UC-02`.
    pub id: String,
    /// A one-line paraphrase of the question or report.
    pub title: String,
    /// The issues, web pages and files where the question or report appeared.
    pub sources: Vec<String>,
    /// The case's simulation script, if it has one. Only its presence is read.
    pub sim: Option<serde::de::IgnoredAny>,
}

/// The contents of `user-cases.json`.
#[derive(Deserialize)]
pub struct UserCases {
    /// The cases, in file order.
    pub cases: Vec<UserCase>,
}

/// One exhaustive search by the model checker, with its expected results.
#[derive(Deserialize)]
pub struct SearchCase {
    pub id: String,
    pub settings: SearchSettings,
    /// The maximum number of occurrences of each fault: a number or `unbounded`.
    pub faults: BTreeMap<String, serde_json::Value>,
    /// The length of the shortest counterexample for each property, or `None` if the property
    /// holds.
    pub expect: BTreeMap<String, Option<u64>>,
}

/// The settings of a model checker search that the evidence page shows.
#[derive(Deserialize)]
pub struct SearchSettings {
    /// The replication factor.
    pub rf: u64,
    /// The number of records produced.
    pub records: u64,
    pub acks: String,
    /// The topic's `min.insync.replicas`.
    pub min_isr: u64,
    /// Whether eligible leader replicas (ELR) are enabled.
    pub elr: bool,
    /// Whether unclean leader election is enabled.
    pub unclean: bool,
    /// The followers' truncation rule: `hw`, `kip101`, or any other value for KIP-279.
    pub truncation: String,
}

impl SearchCase {
    /// The allowed faults, such as `1 × power loss, ∞ × crash`.
    pub fn fault_budget(&self) -> String {
        let faults = self.faults.iter().map(|(name, times)| {
            let times = times
                .as_u64()
                .map_or("∞".to_owned(), |times| times.to_string());
            format!("{times} × {}", name.replace('_', " "))
        });
        faults
            .reduce(|a, b| format!("{a}, {b}"))
            .unwrap_or_else(|| "0".to_owned())
    }
}

impl std::fmt::Display for SearchSettings {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let SearchSettings {
            acks,
            rf,
            min_isr,
            records,
            ..
        } = self;
        let elr = if self.elr { ", ELR" } else { "" };
        let unclean = if self.unclean {
            ", unclean election"
        } else {
            ""
        };
        let truncation = match self.truncation.as_str() {
            "hw" => "truncate to HW",
            "kip101" => "KIP-101",
            _ => "KIP-279",
        };

        write!(
            f,
            "acks={acks}, RF {rf}, min ISR {min_isr}{elr}{unclean}, {truncation}, records={records}"
        )
    }
}

/// Returns the Kafka class that a case's `source` starts with, such as `PartitionTest` for
/// `PartitionTest.testX`.
pub fn class(source: &str) -> &str {
    let end = source.find(|c: char| !c.is_ascii_alphanumeric());
    end.map_or(source, |end| &source[..end])
}

/// Counts the cases per Kafka class, largest count first.
pub fn classes(cases: &[UnitCase]) -> Vec<(&str, usize)> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for case in cases {
        *counts.entry(class(&case.source)).or_default() += 1;
    }
    let mut list: Vec<_> = counts.into_iter().collect();
    list.sort_by_key(|(name, count)| (std::cmp::Reverse(*count), *name));
    list
}

/// Returns the URL of a citation that starts with `https://` or with a GitHub issue such as
/// `apache/kafka#1146`.
pub fn address(source: &str) -> Option<String> {
    let first = source.split_whitespace().next()?;
    if first.starts_with("https://") {
        return Some(first.trim_end_matches([',', ';']).to_owned());
    }

    let (repository, number) = first.split_once('#')?;
    let number = number.trim_end_matches(|c: char| !c.is_ascii_digit());
    let (owner, name) = repository.split_once('/')?;
    let plain = |text: &str| {
        let ok = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
        !text.is_empty() && text.chars().all(ok)
    };
    let numbered = !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit());
    (plain(owner) && plain(name) && numbered)
        .then(|| format!("https://github.com/{owner}/{name}/issues/{number}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_source_has_an_address_where_it_names_one() {
        assert_eq!(
            address("apache/kafka#1146 (KAFKA-3471)").as_deref(),
            Some("https://github.com/apache/kafka/issues/1146")
        );
        assert_eq!(
            address("https://a.example/b (more)").as_deref(),
            Some("https://a.example/b")
        );
        for none in [
            "github:owner/repo:path",
            "index id 3",
            "a/b#",
            "a b/c#1",
            "",
        ] {
            assert_eq!(address(none), None, "{none}");
        }
    }

    #[test]
    fn the_class_of_a_case_is_what_its_source_begins_with() {
        assert_eq!(class("PartitionTest.testX"), "PartitionTest");
        assert_eq!(class("UnifiedLog.append (duplicate)"), "UnifiedLog");
    }
}
