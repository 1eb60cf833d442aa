//! Splits a query into parameters. Repairs the damage that sharing does to a link: repeated
//! percent-encoding, `&amp;` in place of `&`, and trailing punctuation.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode, utf8_percent_encode};

/// A `name=value` pair of a query.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parameter {
    /// The parameter's name, percent-decoded and trimmed.
    pub name: String,
    /// The parameter's value, percent-decoded.
    pub value: String,
    /// The parameter's 1-based character position in the URL.
    pub place: usize,
    /// Whether the name and the value decoded to valid UTF-8.
    pub utf8: bool,
}

/// Splits a URL, or just its query, into parameters, keeping their order.
pub fn parameters(address: &str) -> Vec<Parameter> {
    let query = address.split_once('?').map_or(address, |(_, query)| query);
    if query.contains('=') || query.is_empty() {
        return split(address);
    }

    // The query has no `=`, so the whole URL may have been percent-encoded, with its separators.
    let (decoded, _) = decode(address);
    if decoded.contains('=') {
        split(&decoded)
    } else if address.contains('?') {
        // Keep parameters that have no value, so that the caller can report them as errors.
        split(address)
    } else {
        Vec::new()
    }
}

fn split(address: &str) -> Vec<Parameter> {
    let start = address.find('?').map_or(0, |at| at + 1);
    let query = address.get(start..).unwrap_or_default();
    let query = query.split('#').next().unwrap_or_default();

    let mut place = address.get(..start).map_or(0, |s| s.chars().count()) + 1;
    let mut found = Vec::new();
    for part in query.split('&') {
        found.extend(parse_parameter(part, place));
        place += part.chars().count() + 1;
    }

    if let Some(last) = found.last_mut() {
        let kept = last.value.trim_end_matches(is_trailing_punctuation).len();
        last.value.truncate(kept);
    }
    found
}

/// Parses the text between two `&`s. Returns `None` if it has no name.
fn parse_parameter(part: &str, place: usize) -> Option<Parameter> {
    // The `=` itself may have been percent-encoded.
    let decoded = if part.contains('=') {
        String::new()
    } else {
        decode(part).0
    };
    let pair = part.split_once('=').or(decoded.split_once('='));
    let (name, value) = pair.unwrap_or((part, ""));
    let (name, name_is_utf8) = decode(name);
    let (value, value_is_utf8) = decode(value);

    let mut name = name.trim();
    while let Some(rest) = name.strip_prefix("amp;") {
        name = rest;
    }
    if name.is_empty() {
        return None;
    }

    Some(Parameter {
        name: name.to_owned(),
        value,
        place,
        utf8: name_is_utf8 && value_is_utf8,
    })
}

/// Whether the character may belong to the sentence that a link was pasted into.
fn is_trailing_punctuation(c: char) -> bool {
    c.is_whitespace() || ")]}>.,;:'\"!?*…。，、；：！？）」』】》”’".contains(c)
}

/// Returns the value of a free-text parameter such as `caption`, or "" if it is missing. Skips the
/// repairs that [`parameters`] makes, because prose may contain a literal `%` or end in
/// punctuation.
pub fn plain(address: &str, name: &str) -> String {
    let query = address.split_once('?').map_or(address, |(_, query)| query);
    let mut pairs = query.split('&').filter_map(|part| part.split_once('='));
    let found = pairs.find(|(found, _)| found.eq_ignore_ascii_case(name));
    let value = found.unwrap_or_default().1.replace('+', " ");
    percent_decode(value.as_bytes())
        .decode_utf8_lossy()
        .into_owned()
}

/// The most layers of percent-encoding that are removed.
const MAX_ENCODING_LAYERS: usize = 3;

/// Percent-decodes repeatedly, which is safe because our values contain no literal `%` or `+`.
/// Returns the longest valid UTF-8 prefix, and whether that is the whole text.
fn decode(text: &str) -> (String, bool) {
    let mut bytes = text.as_bytes().to_vec();
    for _ in 0..MAX_ENCODING_LAYERS {
        let before = bytes.len();
        bytes = percent_decode(&bytes).collect();
        if bytes.len() == before {
            break;
        }
    }

    for byte in &mut bytes {
        if *byte == b'+' {
            *byte = b' ';
        }
    }

    let valid = bytes.utf8_chunks().next().map_or("", |chunk| chunk.valid());
    (valid.to_owned(), valid.len() == bytes.len())
}

/// The characters to percent-encode: all but letters, digits and the punctuation that chat apps and
/// browsers preserve.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~')
    .remove(b'!')
    .remove(b'*')
    .remove(b',')
    .remove(b';')
    .remove(b':')
    .remove(b'@')
    .remove(b'/')
    .remove(b'$')
    .remove(b'=');

/// Appends `text` to a query, percent-encoded.
pub fn encode(out: &mut String, text: &str) {
    out.extend(utf8_percent_encode(text, ESCAPED));
}

/// Appends `&name=value` to a query, with the value percent-encoded.
pub fn append(out: &mut String, name: &str, value: &str) {
    out.extend(["&", name, "="]);
    encode(out, value);
}
