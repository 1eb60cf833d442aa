//! Traverses a JSON document, and reports each error with its path, line and column.

use std::collections::BTreeSet;

use serde_json::Value as Json;

use super::error::{Expected, ScriptError, shorten};
use super::form::{Kind, Value};
use super::lexer::Mark;
use super::lists::INT_MAX;
use super::parser::{MAX_ERRORS, position_after, too_long};
use super::usage::Usage;

/// One component of a JSON path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Segment {
    Key(String),
    Index(usize),
}

/// The path segment for an object's key.
pub(crate) fn key(name: &str) -> Segment {
    Segment::Key(name.to_owned())
}

/// An error at a path in a JSON document.
#[derive(Clone, Debug)]
pub(crate) struct JsonError {
    pub path: Vec<Segment>,
    pub found: String,
    pub expected: Expected,
    pub instead: Option<String>,
    pub usage: Option<Usage>,
}

/// A JSON value and its path in the document.
#[derive(Clone, Debug)]
pub(crate) struct Item<'a> {
    pub value: &'a Json,
    pub path: Vec<Segment>,
}

pub(crate) type Read<T> = Result<T, JsonError>;

/// Parses a document of at most `max` bytes, passes it to `read`, and adds a line and column to
/// each error.
pub(crate) fn document<T>(
    text: &str,
    max: usize,
    read: impl FnOnce(&Item<'_>) -> Result<T, Vec<JsonError>>,
) -> Result<T, Vec<ScriptError>> {
    if text.len() > max {
        return Err(vec![too_long(text.len(), max)]);
    }

    let text = &super::json_repair::repair(text);
    let value: Json =
        serde_json::from_str(text).map_err(|error| vec![syntax_error(text, &error)])?;
    let root = Item {
        value: &value,
        path: Vec::new(),
    };
    read(&root).map_err(|errors| errors.into_iter().map(|e| e.locate(text)).collect())
}

fn syntax_error(text: &str, error: &serde_json::Error) -> ScriptError {
    // The position is reported separately, so drop it from the message.
    let message = error.to_string();
    let message = message.split(" at line ").next().unwrap_or("").to_owned();

    let place = |n: usize| u32::try_from(n.max(1)).unwrap_or(u32::MAX);
    // serde_json counts columns in bytes.
    let line = text
        .lines()
        .nth(error.line().saturating_sub(1))
        .unwrap_or("");
    let column = line
        .char_indices()
        .take_while(|(at, _)| *at < error.column())
        .count();

    let mark = Mark {
        line: place(error.line()),
        column: place(column),
        length: 0,
    };
    mark.error("", Expected::JsonSyntax(message))
}

impl JsonError {
    /// Creates an error without a suggestion.
    pub(crate) fn new(path: Vec<Segment>, found: String, expected: Expected) -> JsonError {
        JsonError {
            path,
            found,
            expected,
            instead: None,
            usage: None,
        }
    }

    /// Resolves the error's path to a line and column in `text`.
    fn locate(self, text: &str) -> ScriptError {
        let offset = find(text, &self.path);
        let mut mark = position_after(text.get(..offset).unwrap_or(""));
        mark.length = 0;
        ScriptError {
            path: print(&self.path),
            instead: self.instead,
            usage: self.usage,
            ..mark.error(&self.found, self.expected)
        }
    }
}

/// Formats a path such as `steps[3].keep`.
pub(crate) fn print(path: &[Segment]) -> String {
    let mut out = String::new();
    for segment in path {
        match segment {
            Segment::Index(index) => out.push_str(&format!("[{index}]")),
            Segment::Key(key) => {
                if !out.is_empty() {
                    out.push('.');
                }
                out.push_str(&shorten(key));
            }
        }
    }
    out
}

impl<'a> Item<'a> {
    /// Creates an error for this value.
    pub(crate) fn error(&self, expected: Expected) -> JsonError {
        let found = match self.value {
            Json::String(text) => text.clone(),
            Json::Array(_) => "an array".to_owned(),
            Json::Object(_) => "an object".to_owned(),
            other => other.to_string(),
        };
        JsonError::new(self.path.clone(), shorten(&found), expected)
    }

    fn at(&self, segment: Segment, value: &'a Json) -> Item<'a> {
        let mut path = self.path.clone();
        path.push(segment);
        Item { value, path }
    }

    /// The value of an optional key.
    pub(crate) fn field(&self, key: &str) -> Option<Item<'a>> {
        let value = self.value.as_object()?.get(key)?;
        Some(self.at(Segment::Key(key.to_owned()), value))
    }

    /// The value of a required key.
    pub(crate) fn required_field(&self, key: &'static str) -> Read<Item<'a>> {
        self.field(key).ok_or_else(|| {
            JsonError::new(self.path.clone(), String::new(), Expected::Argument(key))
        })
    }

    /// All keys with their values, in alphabetical order.
    pub(crate) fn entries(&self) -> Read<Vec<(&'a str, Item<'a>)>> {
        let object = self.value.as_object();
        let object = object.ok_or_else(|| self.error(Expected::Json("an object")))?;
        let entry = |(key, value): (&'a String, &'a Json)| {
            (key.as_str(), self.at(Segment::Key(key.clone()), value))
        };
        Ok(object.iter().map(entry).collect())
    }

    /// Fails if the object has a key that is not in `known`.
    pub(crate) fn allow_only(&self, known: &[&'static str]) -> Read<()> {
        for (key, item) in self.entries()? {
            if !known.contains(&key) {
                return Err(JsonError {
                    instead: super::words::nearest(key, known.iter().copied()).map(str::to_owned),
                    ..JsonError::new(item.path, shorten(key), Expected::Words(known.to_vec()))
                });
            }
        }
        Ok(())
    }

    /// Reads the elements of a JSON array.
    pub(crate) fn list(&self) -> Read<Vec<Item<'a>>> {
        let list = self.value.as_array();
        let list = list.ok_or_else(|| self.error(Expected::Json("an array")))?;
        let member = |(index, value)| self.at(Segment::Index(index), value);
        Ok(list.iter().enumerate().map(member).collect())
    }

    /// The members of the array under `key`, or none if the key is absent.
    pub(crate) fn optional_list(&self, key: &str) -> Read<Vec<Item<'a>>> {
        self.field(key).map_or(Ok(Vec::new()), |list| list.list())
    }

    /// Reads a string.
    pub(crate) fn text(&self) -> Read<&'a str> {
        let text = self.value.as_str();
        text.ok_or_else(|| self.error(Expected::Json("a string")))
    }

    /// Reads a boolean.
    pub(crate) fn boolean(&self) -> Read<bool> {
        let value = self.value.as_bool();
        value.ok_or_else(|| self.error(Expected::Json("true or false")))
    }

    /// Reads a non-negative integer that is at most `max`.
    pub(crate) fn number(&self, max: u64) -> Read<u64> {
        let number = self.value.as_u64().filter(|n| *n <= max);
        number.ok_or_else(|| self.error(Expected::Number { min: 0, max }))
    }

    /// Reads a number that fits Java's `int`, such as a broker id or an epoch.
    pub(crate) fn int(&self) -> Read<u32> {
        Ok(self.number(INT_MAX)? as u32)
    }

    /// Reads an argument of type `kind`, given either as native JSON or as a string in script
    /// syntax.
    pub(crate) fn value(&self, kind: Kind) -> Read<Value> {
        let mark = if kind == Kind::Starts { '@' } else { ':' };
        let text = as_text(self.value, mark);
        let text = text.ok_or_else(|| self.error(kind.expected()))?;
        kind.read(&text)
            .or_else(|_| kind.read(&super::normalize::keyword(&text)))
            .map_err(|expected| self.error(expected))
    }
}

/// Converts a JSON value to script syntax. `mark` separates the two halves of a nested pair, as `:`
/// does in `0:3`. Returns `None` if scripts cannot express the value, such as an object or arrays
/// nested more than two deep.
pub(crate) fn as_text(value: &Json, mark: char) -> Option<String> {
    // Many programs write the whole number 2 as `2.0`.
    let number_text =
        |number: &serde_json::Number| number.to_string().trim_end_matches(".0").to_owned();
    let scalar = |value: &Json| match value {
        Json::Null => Some("none".to_owned()),
        Json::Bool(value) => Some(value.to_string()),
        Json::Number(number) => Some(number_text(number)),
        Json::String(text) => Some(text.clone()),
        _ => None,
    };
    let Json::Array(list) = value else {
        return scalar(value);
    };

    let member = |value: &Json| match value {
        Json::Array(pair) => match pair.as_slice() {
            [a, b] => Some(format!("{}{mark}{}", scalar(a)?, scalar(b)?)),
            _ => None,
        },
        // Array elements are joined with commas, so a string that contains one would be read as
        // several elements.
        Json::String(text) if !text.contains(',') => Some(text.clone()),
        Json::Number(number) => Some(number_text(number)),
        _ => None,
    };
    let members: Option<Vec<String>> = list.iter().map(member).collect();
    let members = members?;
    Some(if members.is_empty() {
        "none".to_owned()
    } else {
        members.join(",")
    })
}

/// The byte offset of the key or array element at `path`, or of its deepest existing ancestor.
fn find(text: &str, path: &[Segment]) -> usize {
    let mut place = skip_space(text.as_bytes(), 0);
    // If the path ends early, `place` stays at the last part that was found.
    let _ = walk(text, path, &mut place);
    place
}

/// Follows `path` from the value at byte `place`, and moves `place` to each key or element that it
/// finds. The text is scanned because `serde_json::Value` keeps no positions.
fn walk(text: &str, path: &[Segment], place: &mut usize) -> Option<()> {
    let bytes = text.as_bytes();
    let mut at = *place;
    for segment in path {
        // Step inside the `[` or `{`.
        at = skip_space(bytes, at + 1);
        match segment {
            Segment::Index(index) => {
                for _ in 0..*index {
                    at = next_item(bytes, at)?;
                }
                *place = at;
            }
            Segment::Key(key) => loop {
                let end = skip_value(bytes, at)?;
                let name: String = serde_json::from_str(text.get(at..end)?).ok()?;
                let value = next_item(bytes, at)?;
                if name == *key {
                    *place = at;
                    at = value;
                    break;
                }
                at = next_item(bytes, value)?;
            },
        }
    }
    Some(())
}

/// Finds the keys that occur again in their object, up to [`MAX_ERRORS`] of them. `is_wanted`
/// selects the objects, by the keys that lead to them. Text that is not JSON has none.
pub(crate) fn repeated_keys(text: &str, is_wanted: fn(&[String]) -> bool) -> Vec<ScriptError> {
    let text = &super::json_repair::repair(text);
    if serde_json::from_str::<serde::de::IgnoredAny>(text).is_err() {
        return Vec::new();
    }

    let bytes = text.as_bytes();
    let mut repeated = Vec::new();
    // For each open object, its keys so far, and the key whose value it is.
    let mut seen: Vec<BTreeSet<String>> = Vec::new();
    let mut path: Vec<String> = Vec::new();
    let mut key = String::new();

    let mut at = 0;
    while at < bytes.len() && repeated.len() < MAX_ERRORS {
        let mut end = at + 1;
        match bytes[at] {
            b'{' => {
                seen.push(BTreeSet::new());
                path.push(std::mem::take(&mut key));
            }
            b'}' => {
                seen.pop();
                key = path.pop().unwrap_or_default();
            }
            b'"' => {
                end = skip_value(bytes, at).unwrap_or(bytes.len());
                if bytes.get(skip_space(bytes, end)) == Some(&b':')
                    && let Some(keys) = seen.last_mut()
                {
                    key = serde_json::from_str(&text[at..end]).unwrap_or_default();
                    // The root object has no key.
                    if !keys.insert(key.clone()) && is_wanted(&path[1..]) {
                        repeated.push(position_after(&text[..at]).error(&key, Expected::Once));
                    }
                }
            }
            _ => {}
        }
        at = end;
    }
    repeated
}

/// Skips the key or value at byte `at`, and the `:`, `,` or closing bracket after it.
fn next_item(bytes: &[u8], at: usize) -> Option<usize> {
    let separator = skip_space(bytes, skip_value(bytes, at)?);
    Some(skip_space(bytes, separator + 1))
}

fn skip_space(bytes: &[u8], mut at: usize) -> usize {
    while bytes.get(at).is_some_and(u8::is_ascii_whitespace) {
        at += 1;
    }
    at
}

/// Returns the byte offset just after the JSON value that begins at byte `at`.
fn skip_value(bytes: &[u8], mut at: usize) -> Option<usize> {
    let mut depth = 0usize;
    let mut quoted = false;
    let start = at;
    while let Some(byte) = bytes.get(at) {
        match (quoted, byte) {
            (true, b'\\') => at += 1,
            (true, b'"') => quoted = false,
            (true, _) => {}
            (false, b'"') => quoted = true,
            (false, b'{' | b'[') => depth += 1,
            (false, b'}' | b']' | b',' | b':') if depth == 0 => return Some(at),
            (false, b'}' | b']') => depth -= 1,
            (false, byte) if depth == 0 && byte.is_ascii_whitespace() => return Some(at),
            _ => {}
        }

        at += 1;
        let complete = matches!(bytes.get(at - 1), Some(b'"' | b'}' | b']'));
        if depth == 0 && !quoted && complete {
            return Some(at);
        }
    }
    (at > start).then_some(at)
}
