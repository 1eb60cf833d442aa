//! Restores one record per line in tool output that a terminal has wrapped or a chat tool has
//! joined.
//!
//! `describe` does this itself for `kafka-topics.sh`, whose columns vary too much for a pattern.
//!
//! A record is the text that the tool printed as one line.

use std::str::SplitWhitespace;

use super::line::{Line, mark_used};
use crate::limit::InputLimit;
use crate::parsed_input::ParsedInput;

/// Text of which at least one occurs in any output with [`RECORDS`].
const MARKERS: [&str; 8] = [
    ", leader ",
    "NodeId",
    "CurrentVoters:",
    "RACK ",
    "(id: ",
    "Feature: ",
    "synonyms={",
    "--describe",
];

/// The words that start each record. `#` is an integer, `@` any other word and `*` any word. `|`
/// separates alternatives, and `?` makes a word optional.
const RECORDS: [&str; 16] = [
    "Topic: * Partition:|TopicId:|PartitionCount:",
    "partition * leader * replicas: * isrs: *",
    "topic * with # partitions:",
    "broker # at",
    "# brokers:|topics:",
    "Metadata for",
    "ClusterId:|LeaderId:|HighWatermark:|MaxFollowerLag:|MaxFollowerLagTimeMs:|CurrentVoters:|CurrentObservers: *",
    "NodeId DirectoryId? LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status",
    "# @? # # # ms? ago? # ms? ago? Leader|Follower|Observer",
    "ID HOST PORT RACK STATE? ENDPOINT_TYPE",
    "# @ # * fenced|unfenced broker",
    "# @ # * controller",
    "* (id: # rack: * isFenced: true)|false) -> (|ERROR:",
    "* (id: # rack: * -> (|ERROR:",
    "Feature: * SupportedMinVersion: * SupportedMaxVersion: * FinalizedVersionLevel: * Epoch:",
    "Dynamic|Default|All configs for",
];

/// The starts of lists, which continue until their brackets close.
const LIST_STARTS: [&str; 3] = ["CurrentVoters:", "CurrentObservers:", "synonyms={"];
const MAX_LINES_PER_LIST: usize = 100;
const MAX_LINES_PER_RECORD: usize = 5;
/// No terminal is wider.
const MAX_WRAPPED_BYTES: usize = 500;

/// Rearranges `lines`. `joined` receives the text of the lines that were wrapped, each with its
/// index. The caller owns it, because a [`Line`] only borrows its text.
pub fn apply<'a>(
    lines: &mut Vec<Line<'a>>,
    joined: &'a mut Vec<(usize, String)>,
    parsed: &mut ParsedInput,
) {
    if !lines.iter().any(has_marker) {
        return;
    }

    for index in 0..lines.len() {
        let rest = &lines[index..];
        if let Some((text, count)) = unwrap_list(rest).or_else(|| unwrap_record(rest)) {
            mark_used(&mut lines[index..index + count]);
            joined.push((index, text));
        }
    }
    for (index, text) in joined {
        lines[*index].text = text;
    }

    let mut records = Vec::with_capacity(lines.len());
    for line in lines.iter().filter(|line| !line.text.is_empty()) {
        split_records(*line, &mut records);
    }
    parsed.check_limit(InputLimit::Lines, records.len());
    *lines = records;
}

fn has_marker(line: &Line) -> bool {
    !line.is_comment() && MARKERS.iter().any(|marker| line.text.contains(marker))
}

/// The words that follow the start of a record, if `words` begins with one.
fn skip_record_start<'a>(words: &SplitWhitespace<'a>) -> Option<SplitWhitespace<'a>> {
    RECORDS.iter().find_map(|pattern| {
        let mut rest = words.clone();
        for expected in pattern.split(' ') {
            let mut after = rest.clone();
            if after.next().is_some_and(|word| fits(word, expected)) {
                rest = after;
            } else if !expected.ends_with('?') {
                return None;
            }
        }
        Some(rest)
    })
}

fn fits(word: &str, expected: &str) -> bool {
    match expected.trim_end_matches('?') {
        "*" => true,
        "#" => word.parse::<i64>().is_ok(),
        "@" => word.parse::<i64>().is_err(),
        words => words.split('|').any(|other| other == word),
    }
}

fn is_record(text: &str) -> bool {
    skip_record_start(&text.split_whitespace()).is_some()
}

/// Joins a list that starts on the first line and ends on a later one, and counts the lines used.
fn unwrap_list(lines: &[Line]) -> Option<(String, usize)> {
    let first = lines[0].text;
    if first.len() > MAX_WRAPPED_BYTES || !LIST_STARTS.iter().any(|it| first.contains(it)) {
        return None;
    }

    let (mut opened, mut closed) = (0, 0);
    let mut candidates = lines.iter().take(MAX_LINES_PER_LIST);
    let last = candidates.position(|line| {
        opened += line.text.matches(['[', '{']).count();
        closed += line.text.matches([']', '}']).count();
        opened > 0 && opened <= closed
    })?;

    let text = lines[..=last].iter().map(|line| line.text);
    let is_one_list = !lines[1..=last].iter().any(|line| is_record(line.text));
    (last > 0 && is_one_list).then(|| (text.collect(), last + 1))
}

/// Joins a record that starts on the first line and ends on a later one, and counts the lines used.
/// A terminal breaks a line anywhere and an editor replaces a space, so both ways of joining are
/// tried.
fn unwrap_record(lines: &[Line]) -> Option<(String, usize)> {
    let ends_before = |text: &str, count: usize| {
        let next = lines.get(count).map_or("", |line| line.text);
        let is_open = text.ends_with(',')
            || (text.starts_with("Metadata for") && !text.contains("):"))
            || (text.contains(" Epoch:") && next.trim().parse::<u64>().is_ok());
        is_record(text) && !is_open && !next.starts_with(',')
    };
    let first = lines[0].text;
    if first.is_empty() || first.contains('=') || ends_before(first, 1) {
        return None;
    }

    let mut parts = Vec::new();
    for line in lines.iter().take(MAX_LINES_PER_RECORD) {
        if line.text.len() > MAX_WRAPPED_BYTES || (!parts.is_empty() && is_record(line.text)) {
            return None;
        }
        parts.push(line.text);
        let mut joins = ["", " "].into_iter().map(|gap| parts.join(gap));
        if let Some(text) = joins.find(|text| ends_before(text, parts.len())) {
            return Some((text, parts.len()));
        }
    }
    None
}

/// Cuts a line before each record, and before a prompt that follows a record.
fn split_records<'a>(line: Line<'a>, records: &mut Vec<Line<'a>>) {
    if !has_marker(&line) {
        records.push(line);
        return;
    }

    let mut start = 0;
    let mut follows_record = false;
    let mut words = line.text.split_whitespace();
    while let Some(word) = words.clone().next() {
        let rest = skip_record_start(&words);
        let is_prompt = word.ends_with('$') || (word.ends_with('#') && word.contains('@'));
        if rest.is_some() || (is_prompt && follows_record) {
            // `word` is a slice of the line, so this is its byte offset.
            let end = word.as_ptr().addr() - line.text.as_ptr().addr();
            let text = &line.text[start..end];
            if !text.trim().is_empty() && records.len() <= InputLimit::Lines.max() {
                records.push(Line { text, ..line });
                start = end;
            }
            follows_record = rest.is_some();
        }
        match rest {
            Some(rest) => words = rest,
            None => _ = words.next(),
        }
    }

    let text = &line.text[start..];
    records.push(Line { text, ..line });
}
