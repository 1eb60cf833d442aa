//! Reads a file, detecting from its content whether it is a text scenario, a JSON scenario or a
//! recording.

use super::error::{Expected, ScriptError};
use super::json_repair::repair;
use super::parser::{position_after, too_long};
use super::trace::{self, Trace};
use super::{Script, json, json_item, normalize};

/// The maximum file size in bytes. Scenarios have a lower limit.
pub const MAX_BYTES: usize = trace::MAX_BYTES;

/// The parsed content of a file: a scenario, or a recording of a real cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum File {
    /// A script or a JSON scenario.
    Script(Box<Script>),
    /// A recording of a real cluster.
    Trace(Box<Trace>),
}

impl File {
    /// The script. For a recording, this is the script that was run.
    pub fn into_script(self) -> Script {
        match self {
            File::Script(script) => *script,
            File::Trace(trace) => trace.scenario().into(),
        }
    }
}

/// Checks that a file was decoded with the right encoding. Any encoding is accepted in a comment.
///
/// `had_errors` says whether the decoder replaced bytes by U+FFFD, which a valid file may contain
/// too. UTF-16 without its byte order mark is recognized by its NUL characters.
pub fn check_encoding(text: &str, had_errors: bool) -> Result<(), ScriptError> {
    let is_garbled = |c: char| c == '\0' || (had_errors && c == char::REPLACEMENT_CHARACTER);
    let opens_comment = |word: &str| word.starts_with('#') || word.starts_with("//");

    let text = normalize::line_ends(text);
    let mut line_start = 0;
    for line in text.split_inclusive('\n') {
        if let Some(at) = line.find(is_garbled)
            && !line[..at].split_whitespace().any(opens_comment)
        {
            let mark = position_after(&text[..line_start + at]);
            return Err(mark.error("\u{fffd}", Expected::Encoding));
        }
        line_start += line.len();
    }
    Ok(())
}

/// Parses a file, detecting its format. Text that begins with `{` is JSON, and JSON with a `kafka`
/// or `config` key is a recording.
pub fn read(text: &str) -> Result<File, Vec<ScriptError>> {
    if text.len() > MAX_BYTES {
        return Err(vec![too_long(text.len(), MAX_BYTES)]);
    }

    let repaired = &repair(text);
    Ok(if !repaired.trim_start().starts_with('{') {
        File::Script(Box::new(Script::parse(text)?))
    } else if is_recording(repaired) {
        File::Trace(Box::new(trace::read(repaired)?))
    } else {
        File::Script(Box::new(json::read(repaired)?))
    })
}

/// Whether [`read`] takes this text as JSON.
pub fn is_json(text: &str) -> bool {
    repair(text).trim_start().starts_with('{')
}

/// Settings that a JSON scenario gives more than once. The file still opens, and the last value
/// wins.
pub fn duplicate_settings(text: &str) -> Vec<ScriptError> {
    json_item::repeated_keys(text, |path| path == ["settings"])
}

/// Whether the top-level JSON object has a key that identifies it as a recording of a real cluster.
fn is_recording(text: &str) -> bool {
    use serde::de::IgnoredAny;
    use std::collections::BTreeMap;
    let keys = serde_json::from_str::<BTreeMap<String, IgnoredAny>>(text);
    keys.is_ok_and(|keys| keys.contains_key("kafka") || keys.contains_key("config"))
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;

    fn wrong(text: &str) -> String {
        let errors = read(text).expect_err("it is wrong");
        errors.iter().map(|error| format!("{error}\n")).collect()
    }

    #[test]
    fn the_three_forms_are_told_apart_by_their_content() {
        let text = read("at 0 produce\n").unwrap();
        let json = read("\u{feff} \n {\"steps\": [{\"at\": 0, \"do\": \"produce\"}]}").unwrap();
        assert_eq!(text.into_script().scenario(), json.into_script().scenario());
        let recording =
            include_str!("../../cases/cluster-traces/acks-1-answers-before-copies.json");
        assert_matches!(read(recording), Ok(File::Trace(_)));
    }

    #[test]
    fn voters_in_json_are_referred_to_a_script() {
        let error = wrong(r#"{"settings": {"voters": "1,2,3"}}"#);
        assert!(error.contains("only a script can hold voters"), "{error}");
    }

    #[test]
    fn what_is_too_long_or_too_deep_is_refused() {
        for start in ["#", "{\"kafka\": \""] {
            let long = start.to_owned() + &"x".repeat(10_000_001 - start.len());
            assert!(wrong(&long).starts_with("line 1, column 1: found `10000001 bytes`"));
        }
        let error = wrong(&format!("{{\"steps\": {}", "[".repeat(100_000)));
        assert!(error.contains("recursion limit exceeded"), "{error}");
    }
}
