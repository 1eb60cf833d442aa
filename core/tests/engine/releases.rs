//! Every row of the release table, on both sides of its boundary.

use crate::engine::support::*;

use highwater_core::kafka::release::{Feature, Release, Version};
use highwater_core::scenario::{Scenario, names};
use highwater_core::sim::{self, json};

fn boundaries() -> Vec<[&'static str; 5]> {
    let rows = include_str!("boundaries.txt")
        .lines()
        .filter(|line| !line.starts_with('#'));
    rows.map(|row| row.split(" | ").collect::<Vec<_>>().try_into().unwrap())
        .collect()
}

fn on_release(text: &str, release: &str) -> Scenario {
    let Some(name) = text.strip_prefix('@') else {
        return scenario(&format!("set version={release} / {text}"));
    };
    let mut scenario = scenario(&script(name));
    names::set(&mut scenario.settings, "version", release).unwrap();
    scenario
}

#[test]
fn each_feature_arrives_in_its_release() {
    let mut wrong = Vec::new();
    for feature in test_sample::of(Feature::ALL) {
        let mut rows = boundaries();
        rows.retain(|row| row[0] == format!("{feature:?}"));
        assert!(!rows.is_empty(), "{feature:?} has no boundary test");
        for [_, before, after, text, script] in rows {
            for (release, has) in [(before, false), (after, true)] {
                assert_eq!(
                    Release::parse(release).unwrap().has(*feature),
                    has,
                    "{feature:?}"
                );
                let run = sim::run(&on_release(script, release));
                let output = json::to_json(&run).replace('"', "") + &operator(&run);
                if output.contains(text.trim_start_matches('!')) != (has != text.starts_with('!')) {
                    wrong.push((feature, release));
                }
            }
        }
    }
    assert_eq!(wrong, []);
}

#[test]
fn every_rule_switch_changes_some_run() {
    let events = |scenario: &Scenario| {
        let run = sim::run_watched(scenario, 20_000, &mut |_, _| {});
        (run.events, run.messages)
    };
    let mut unread: Vec<_> = names::ALL
        .iter()
        .filter(|s| s.name.starts_with("rule."))
        .collect();
    let written = boundaries()
        .into_iter()
        .flat_map(|[_, before, after, _, script]| {
            [before, after].map(|release| on_release(script, release))
        });
    for scenario in written {
        let usual = events(&scenario);
        unread.retain(|rule| {
            ["0", "on", "off", "kip-101", "kraft"].iter().all(|value| {
                let mut switched = scenario.clone();
                names::set(&mut switched.settings, rule.name, value).is_err()
                    || switched == scenario
                    || events(&switched) == usual
            })
        });
        if unread.is_empty() {
            return;
        }
    }
    panic!(
        "no effect: {:?}",
        unread.iter().map(|rule| rule.name).collect::<Vec<_>>()
    );
}

#[test]
fn a_release_keeps_its_name() {
    for version in Version::ALL {
        assert_eq!(Version::of_release(version.name()), Some(version));
    }
    assert!(Release::all().is_sorted());
    for line in Release::all() {
        assert_eq!(Release::parse(&line.to_string()), Some(line));
        assert_eq!(line.known_line(), line);
    }
    for (given, name) in [
        ("3.9.0", "3.9"),
        ("2.4.1", "2.4"),
        ("3.3.2", "3.3.2"),
        ("4.2.0", "4.2"),
    ] {
        assert_eq!(on_release("", given).settings.release_name(), name);
    }
    for (name, runs_as) in [
        ("1.2", "1.1"),
        ("2.9", "2.8"),
        ("3.10", "3.9"),
        ("4.5", "4.4"),
    ] {
        let release = Release::parse(name).unwrap();
        assert_eq!(
            [release, release.known_line()].map(|release| release.to_string()),
            [name, runs_as]
        );
    }
    for unknown in ["0.9", "5.0", "4.x", ""] {
        assert_eq!(Release::parse(unknown), None);
    }
}

#[test]
fn the_documented_table_is_the_real_one() {
    let page = read("docs/releases.md");
    for feature in Feature::ALL {
        let mut releases: Vec<String> = feature
            .backports()
            .iter()
            .map(|(line, patch)| format!("{line}.{patch}"))
            .collect();
        releases.push(feature.since().to_string());
        let row = format!(
            "| {} | {} | {} |",
            releases.join(", "),
            feature.description(),
            feature.source()
        );
        assert!(page.contains(&row), "missing: {row}");
    }
}
