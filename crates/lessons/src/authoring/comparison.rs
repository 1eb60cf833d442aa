//! Steps that show two runs: their names, and where they differ.

use std::collections::BTreeMap;

use highwater_core::scenario::names;
use highwater_core::sim::compare::compare;
use highwater_diagram::side::Side;
use highwater_i18n::{Locale, Text, say};
use highwater_lab::session::RunResult;
use highwater_summary::setting_names::VERSION;

use super::claim::{self, Runs};
use super::diagnostic::Source;
use super::narration;
use super::numbers::{self, Allowed};
use super::spec::{self, Translated};
use crate::content::TraceLine;
use crate::query::anchor;

/// The author's names for the runs.
pub type Titles = BTreeMap<String, Translated>;

fn same_script([a, b]: [&RunResult; 2]) -> bool {
    let (a, b) = (&a.run.scenario, &b.run.scenario);
    a.steps == b.steps && a.start == b.start
}

/// The settings that differ, with both values. Those that only follow from the Kafka version are
/// left out.
fn changed_settings(runs: [&RunResult; 2]) -> Vec<(&'static str, [String; 2])> {
    let [a, b] = runs.map(|result| &result.run.scenario.settings);
    // Run A's settings on run B's version. Whatever still differs from B was chosen separately.
    let mut upgraded = a.clone();
    if let Some(version) = names::get(b, VERSION)
        && names::get(a, VERSION).as_ref() != Some(&version)
    {
        // The version of a valid scenario is a valid value.
        let _ = names::set(&mut upgraded, VERSION, &version);
    }

    let mut changed = Vec::new();
    // `replication.factor` would only repeat a difference in `replicas`.
    for setting in names::ALL
        .iter()
        .filter(|setting| setting.alias != Some("rf"))
    {
        let get = |settings| names::get(settings, setting.name);
        let baseline = if setting.name == VERSION {
            a
        } else {
            &upgraded
        };
        if get(baseline) != get(b)
            && let (Some(in_a), Some(in_b)) = (get(a), get(b))
        {
            changed.push((setting.name, [in_a, in_b]));
        }
    }
    changed
}

/// Formats `acks=1` as inline code, but a label in words, such as "ELR on", as plain text.
pub fn format_setting_as_markdown(text: &Text, name: &str, value: &str) -> String {
    let words = highwater_i18n::prevention::setting_label(text, name, value);
    if words.contains('=') && !words.contains(' ') {
        format!("`{words}`")
    } else {
        words
    }
}

/// Labels two runs by the settings that differ, such as `acks=1` and `acks=all`, or by their titles
/// if both runs have one.
pub fn run_labels(
    titles: &Titles,
    show: &[String],
    runs: [&RunResult; 2],
    text: &Text,
) -> [String; 2] {
    Side::BOTH.map(|side| match titles.get(&show[side]) {
        Some(title) if show.iter().all(|name| titles.contains_key(name)) => {
            title.get(text.locale()).get_ref().clone()
        }
        _ => {
            let changed = changed_settings(runs).into_iter();
            changed
                .map(|(name, values)| format_setting_as_markdown(text, name, &values[side]))
                .collect::<Vec<_>>()
                .join(", ")
        }
    })
}

/// Checks that the lesson compares two runs, and that a reader can tell them apart.
pub fn check(spec: &spec::Lesson, runs: &Runs, allowed: &Allowed, source: &mut Source) {
    for (name, translated) in &spec.title {
        for title in Locale::ALL.map(|locale| translated.get(locale)) {
            source.take(title, claim::run(runs, name));
            for number in numbers::bare(title.get_ref(), allowed) {
                source.error_at(title, format!("the number `{number}` is unchecked"));
            }
        }
    }

    let mut compares = false;
    for show in spec.steps.iter().filter_map(|step| step.show.as_ref()) {
        let [a, b] = show.get_ref().split_whitespace().collect::<Vec<_>>()[..] else {
            continue;
        };
        compares = true;
        let (Some(left), Some(right)) = (runs.get(a), runs.get(b)) else {
            continue;
        };

        if same_script([left, right]) {
            if changed_settings([left, right]).is_empty() {
                source.error_at(show, format!("the runs {a} and {b} are the same"));
            }
        } else if !spec.title.contains_key(a) || !spec.title.contains_key(b) {
            source.error_at(
                show,
                format!("{a} and {b} play different scripts, so both need names under `[title]`"),
            );
        }
    }

    if !compares {
        source.error("no step shows two runs; expected one with `show = \"A B\"`");
    }
}

/// The first difference in outcome, or else the differences in timing of one record.
pub fn differences(runs: [&RunResult; 2], selected: Option<u64>, text: &Text) -> Vec<TraceLine> {
    let [a, b] = runs;
    let line = |text| TraceLine {
        text,
        ..TraceLine::default()
    };

    let comparison = compare((&a.run, &a.verdict), (&b.run, &b.verdict));
    let Some(first) = comparison.first() else {
        let records = selected
            .into_iter()
            .chain(a.verdict.records.iter().map(|record| record.record));
        let delays = records
            .map(|record| delays(runs, record, text))
            .find(|lines| !lines.is_empty());
        return [say!(text, TraceSame)]
            .into_iter()
            .chain(delays.unwrap_or_default())
            .map(line)
            .collect();
    };

    let mut lines = vec![line(say!(text, TraceDiffers, at = first.at()))];
    for (side, moment) in Side::enumerate([&first.a, &first.b]) {
        if let Some(id) = moment.as_ref().and_then(|moment| moment.event) {
            let event = narration::event(text, runs[side], id);
            lines.push(TraceLine {
                label: format!("{} · {}", side.letter(), event.label),
                ..event
            });
        }
    }
    lines
}

/// A sentence for each of a record's ack, commit and read whose delay differs between the runs.
fn delays(runs: [&RunResult; 2], record: u64, text: &Text) -> Vec<String> {
    let record = format!("m{record}");
    let differing = |fact: &str| {
        let [a, b] = runs.map(|result| {
            let at = |fact| anchor::instant(result, &format!("{record}.{fact}")).ok();
            Some(at(fact)?.at.since(at("sent")?.at))
        });
        a.zip(b).filter(|(a, b)| a != b)
    };

    let lines = [
        differing("acknowledged")
            .map(|(a, b)| say!(text, TraceAcknowledged, record = record, a, b)),
        differing("committed").map(|(a, b)| say!(text, TraceCommitted, record = record, a, b)),
        differing("read").map(|(a, b)| say!(text, TraceRead, record = record, a, b)),
    ];
    lines.into_iter().flatten().collect()
}
