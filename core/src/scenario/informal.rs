//! Rewrites a line as people type it (`Kill broker 1`, `acks = all`, `500 ms`) into the exact
//! syntax.
//!
//! Every character keeps its original column, so errors point at what the user wrote.

use super::error::{Expected, ScriptError};
use super::form::Kind;
use super::placement::ZONE_PREFIX;
use super::verbs::{self, Verb};
use super::{lists, names, normalize, time};

/// `(synonym, keyword)` pairs, which let a script use the verbs on the web app's buttons.
const SYNONYMS: [(&str, &str); 8] = [
    ("send", "produce"),
    ("crash", "kill"),
    ("fail", "kill"),
    ("shut-down", "stop"),
    ("pause", "pause-fetch"),
    ("stall", "pause-fetch"),
    ("resume", "resume-fetch"),
    ("reconnect", "heal"),
];

/// A word of the input, with the original column of each character.
#[derive(Clone, Default)]
pub(super) struct Word {
    pub text: String,
    columns: Vec<u32>,
}

impl Word {
    fn push(&mut self, c: char, column: u32) {
        self.text.push(c);
        self.columns.push(column);
    }

    fn append(&mut self, other: &Word) {
        self.text += &other.text;
        self.columns.extend(&other.columns);
    }

    /// Returns a word with the new `text` but this word's source columns, so that errors still
    /// point at the original input.
    pub(super) fn replaced(&self, text: &str) -> Word {
        let last = self.columns.last().copied().unwrap_or(1);
        let mut columns = self.columns.clone();
        columns.resize(text.chars().count(), last);
        // A shorter word still ends at the original's last column.
        if let [_, .., end] = columns.as_mut_slice() {
            *end = last;
        }
        Word {
            text: text.to_owned(),
            columns,
        }
    }

    fn is(&self, keyword: &str) -> bool {
        self.text.eq_ignore_ascii_case(keyword)
    }

    /// Maps an error's position in this rewritten text back to the original input.
    pub(super) fn locate(&self, error: &mut ScriptError) {
        let end = self.columns.last().map_or(1, |last| last + 1);
        let original = |column: u32| {
            self.columns
                .get(column.saturating_sub(1) as usize)
                .copied()
                .unwrap_or(end)
        };

        let start = original(error.column);
        if error.length > 0 {
            error.length = original(error.column + error.length - 1).saturating_sub(start) + 1;
        }
        error.column = start;
    }
}

/// Joins words into one line of text that keeps each character's original column.
pub(super) fn join(words: &[Word]) -> Word {
    let mut line = Word::default();
    for word in words {
        if let Some(last) = line.columns.last() {
            line.push(' ', last + 1);
        }
        line.append(word);
    }
    line
}

/// Rewrites an informally typed line into the exact script syntax. `in_steps` is true once the
/// script's steps have begun: `start` then starts a broker instead of describing the initial state.
pub(super) fn rewrite(line: &str, in_steps: bool) -> Vec<Word> {
    if normalize::is_fence(line) {
        return Vec::new();
    }
    if let Some(title) = title(line) {
        return title;
    }

    let mut words = merge(split(line));
    if !words.first().is_some_and(|first| first.is("repeat")) {
        return normalize_statement(words, in_steps);
    }

    // `repeat 3 times every 1s produce` becomes `repeat 3 after 1s produce`.
    words[0] = words[0].replaced("repeat");
    let mut step = words.split_off(words.len().min(2));
    if step.first().is_some_and(|word| word.is("times")) {
        step.remove(0);
    }
    if let Some(every) = step.first_mut().filter(|word| word.is("every")) {
        *every = every.replaced("after");
    }
    words.extend(normalize_statement(step, true));
    words
}

fn normalize_statement(mut words: Vec<Word>, in_steps: bool) -> Vec<Word> {
    let means_step = in_steps && !words.get(1).is_some_and(is_start_section_argument);
    let Some(first) = words.first_mut() else {
        return words;
    };
    *first = first.replaced(&normalize_pair(&first.text, None));

    // Supply the keyword that `acks=all` or `kill 1` leaves out. `shut` begins `shut down`.
    let key = first.text.split_once('=').map(|(key, _)| key);
    if key.is_some_and(names::is_known) {
        let set = first.replaced("set");
        words.insert(0, set);
    } else if (find_verb(first).is_some() || first.is("shut")) && (means_step || !first.is("start"))
    {
        let then = first.replaced("then");
        words.insert(0, then);
    }

    let (verb, arguments) = match verb_index(&words) {
        Some(index) => (normalize_step(&mut words, index), index + 1),
        None if words[0].is("start") => (Some(&verbs::START), 1),
        None if words[0].is("broker") => (Some(&verbs::BROKER_LINE), 1),
        None => (None, 1),
    };
    let rest = words.split_off(arguments.min(words.len()));
    words.extend(normalize_arguments(verb, &rest));
    words
}

/// Whether `word` is an argument such as `leader=1`, which only a start section has. Such a line is
/// left as it is below a step, so that the error says where it belongs.
fn is_start_section_argument(word: &Word) -> bool {
    let Some((key, _)) = word.text.split_once('=') else {
        return false;
    };
    let mut params = verbs::START.params.iter();
    params.any(|param| key.eq_ignore_ascii_case(param.name))
}

/// Returns the index of the verb in a step line, or `None` if the line is not a step.
pub(super) fn verb_index(words: &[Word]) -> Option<usize> {
    let time = if words.first()?.text == "repeat" {
        2
    } else {
        0
    };
    match words.get(time)?.text.as_str() {
        "then" => Some(time + 1),
        "at" | "after" => Some(time + 2),
        _ => None,
    }
}

/// Gives a specific error for `1,5s` or `1,500ms`, where the comma could be a decimal point or a
/// thousands separator.
pub(super) fn explain_comma(error: &mut ScriptError) {
    let numeric = matches!(
        error.expected,
        Expected::Time { .. } | Expected::Number { .. }
    );
    if numeric && error.found.contains(',') && time::read(&error.found.replace(',', "")).is_some() {
        error.expected = Expected::NumberWithoutComma;
    }
}

/// Parses `line` as a `title` line, leaving the title's text as typed. Returns `None` for any other
/// line.
fn title(line: &str) -> Option<Vec<Word>> {
    let mut letters = line.chars().zip(1..).peekable();
    let blank = |c: char| normalize::character(c).is_none_or(char::is_whitespace);
    let separator = |c: char| blank(c) || matches!(normalize::character(c), Some(':' | '='));

    while letters.next_if(|(c, _)| blank(*c)).is_some() {}
    let mut keyword = Word::default();
    while let Some((c, column)) = letters.next_if(|(c, _)| !separator(*c)) {
        keyword.push(c, column);
    }
    if normalize::keyword(&keyword.text) != "title" {
        return None;
    }

    // A line in the exact syntax keeps its meaning. Any other may have one `:` or `=`.
    let is_exact =
        keyword.text == "title" && letters.peek().is_some_and(|(c, _)| c.is_whitespace());
    if !is_exact {
        while letters.next_if(|(c, _)| blank(*c)).is_some() {}
        letters.next_if(|(c, _)| separator(*c));
        while letters.next_if(|(c, _)| blank(*c)).is_some() {}
    }

    let mut text = Word::default();
    for (c, column) in letters {
        text.push(c, column);
    }
    Some(vec![keyword.replaced("title"), text])
}

/// Splits at spaces, unifies quotation marks, and drops comments and the brackets of lists.
fn split(line: &str) -> Vec<Word> {
    let mut words = Vec::new();
    let mut word = Word::default();
    let mut letters = line.chars().zip(1..).peekable();
    while let Some((typed, column)) = letters.next() {
        let next = letters.peek().and_then(|(c, _)| normalize::character(*c));
        match normalize::character(typed) {
            None | Some('[' | ']' | '{' | '}' | '`') => {}
            Some('#') if word.text.is_empty() => break,
            Some('/') if word.text.is_empty() && next == Some('/') => break,
            Some(quote @ ('"' | '\'')) if word.text.is_empty() || word.text.ends_with('=') => {
                word.push('"', column);
                copy_quoted(&mut letters, &mut word, quote, typed != quote);
            }
            // Treat the colon as `=` in `acks: all`, but not in `log=0:3` or `at 5s:`.
            Some(':') if names::is_known(&word.text) => word.push('=', column),
            Some(c) if c.is_whitespace() || c == ';' => words.push(std::mem::take(&mut word)),
            Some(c) => word.push(c, column),
        }
    }

    words.push(word);
    words.retain(|word| !word.text.is_empty());
    words
}

/// Copies the rest of a string that `quote` opened into `word`, in the syntax of double quotes. If
/// the opening mark was `typographic`, any look-alike of `quote` closes the string.
fn copy_quoted(
    letters: &mut impl Iterator<Item = (char, u32)>,
    word: &mut Word,
    quote: char,
    typographic: bool,
) {
    while let Some((c, column)) = letters.next() {
        if c == quote || (typographic && normalize::character(c) == Some(quote)) {
            word.push('"', column);
            return;
        }

        if c == '"' {
            word.push('\\', column);
        }
        word.push(c, column);
        if c == '\\'
            && let Some((escaped, column)) = letters.next()
        {
            word.push(escaped, column);
        }
    }
}

/// Whether `part` belongs to the word `before`, although a space separates them.
fn continues(before: &str, part: &str) -> bool {
    let is_digit = |c: char| c.is_ascii_digit();
    if part.starts_with(['=', ',']) {
        true
    } else if before.ends_with('=') {
        // `acks= all`
        !part.contains('=')
    } else if before.ends_with(',') {
        // `1, 2` or `1, zone:a`
        normalize_value(part).starts_with(is_digit) || strip_zone_prefix(part).is_some()
    } else if before.ends_with(is_digit) {
        // `500 ms`
        unit(part.trim_end_matches([',', ':'])).is_some()
    } else {
        // `zone: a`
        strip_zone_prefix(before) == Some("")
    }
}

/// Joins the parts of `acks = all`, `1, 2, 3` or `500 ms` into one word, and drops the punctuation
/// after a word.
fn merge(parts: Vec<Word>) -> Vec<Word> {
    let mut words: Vec<Word> = Vec::new();
    for part in parts {
        match words.last_mut() {
            Some(before) if part.is(":") && names::is_known(&before.text) => {
                before.append(&part.replaced("="))
            }
            Some(before) if before.is("zone") && !part.text.contains('=') => {
                *before = before.replaced(ZONE_PREFIX);
                before.append(&part);
            }
            Some(before) if continues(&before.text, &part.text) => before.append(&part),
            _ => words.push(part),
        }
    }

    for word in &mut words {
        if word.text.ends_with([',', ':']) {
            word.text.pop();
            word.columns.pop();
        }
    }
    words.retain(|word| !word.text.is_empty());
    words
}

fn unit(word: &str) -> Option<&'static str> {
    Some(match word.to_ascii_lowercase().as_str() {
        "ms" | "msec" | "millis" | "millisecond" | "milliseconds" | "밀리초" | "毫秒" => "ms",
        "s" | "sec" | "secs" | "second" | "seconds" | "초" | "秒" => "s",
        "m" | "min" | "mins" | "minute" | "minutes" | "분" | "分钟" => "m",
        "h" | "hr" | "hour" | "hours" | "시간" | "小时" => "h",
        _ => return None,
    })
}

/// Looks up an action by its keyword or a synonym, in any case and with `_` or a space for `-`.
fn find_verb(word: &Word) -> Option<&'static Verb> {
    let word = word.text.to_ascii_lowercase().replace(['_', ' '], "-");
    let synonym = SYNONYMS.iter().find(|(synonym, _)| *synonym == word);
    verbs::find_in_script(synonym.map_or(&word, |(_, keyword)| keyword))
}

/// Normalizes a step's time and verb. The verb may be typed as two words.
fn normalize_step(words: &mut Vec<Word>, index: usize) -> Option<&'static Verb> {
    // The verb follows either `then`, or a keyword and a time.
    let has_time = index == 2;
    if has_time && let Some(time) = words.get_mut(1) {
        *time = time.replaced(&normalize_value(&time.text));
    }

    let (count, word, verb) = [2, 1].into_iter().find_map(|count| {
        let word = join(words.get(index..index + count)?);
        let verb = find_verb(&word)?;
        // `cut controller 1` names the two ends of a network link, so do not turn it into the verb
        // `cut-controller`.
        (count == 1 || verb.word != "cut-controller").then_some((count, word, verb))
    })?;
    words.splice(index..index + count, [word.replaced(verb.word)]);
    Some(verb)
}

fn normalize_arguments(verb: Option<&Verb>, words: &[Word]) -> Vec<Word> {
    let params = verb.map_or(&[][..], |verb| verb.params);
    let positional = params.iter().find(|param| param.syntax.is_positional());

    let mut normalized = Vec::new();
    for word in words {
        let param = match word.text.split_once('=') {
            Some((key, _)) => params
                .iter()
                .find(|param| param.name.eq_ignore_ascii_case(key)),
            None => positional,
        };
        let kind = param.map(|param| param.kind);
        // Drop filler words, so that diagram labels such as "kill broker 1" and "pause fetch of 2"
        // parse.
        let filler = ["broker", "brokers", "a", "the", "of", "record", "records"]
            .iter()
            .any(|filler| word.is(filler));
        if !filler || kind.is_none_or(|kind| kind == Kind::Name) {
            normalized.push(word.replaced(&normalize_pair(&word.text, kind)));
        }
    }
    normalized
}

/// Normalizes the spelling of `key=value` or a bare value. User-defined names, such as produce ids
/// and racks, keep their case.
fn normalize_pair(word: &str, kind: Option<Kind>) -> String {
    let split = match word.find('=') {
        Some(at) if !word.starts_with('"') => at + 1,
        _ => 0,
    };
    let (key, value) = word.split_at(split);
    let key = key.to_ascii_lowercase();
    if kind == Some(Kind::Name) || key.ends_with("rack=") {
        key + value
    } else {
        key + &normalize_value(value)
    }
}

/// Normalizes a value's case, time unit and broker prefixes. Zone names keep their case.
fn normalize_value(value: &str) -> String {
    if value
        .split(',')
        .any(|item| strip_zone_prefix(item).is_some())
    {
        let normalize_item = |item| match strip_zone_prefix(item) {
            Some(name) => format!("{ZONE_PREFIX}{name}"),
            None => normalize_value(item),
        };
        let items: Vec<String> = value.split(',').map(normalize_item).collect();
        return items.join(",");
    }

    let value = value.to_ascii_lowercase();
    let suffix = value.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.' || c == ',');
    let starts_with_number = suffix.len() < value.len();
    if starts_with_number && let Some(unit) = unit(suffix) {
        return value.replace(suffix, unit);
    }

    let items: Vec<&str> = value.split(',').map(without_broker_prefix).collect();
    items.join(",")
}

/// Turns `b1` or `broker-1` into `1`.
fn without_broker_prefix(value: &str) -> &str {
    ["broker-", "broker", "b"]
        .iter()
        .filter_map(|prefix| value.strip_prefix(prefix))
        .find(|id| lists::read_broker(id).is_some())
        .unwrap_or(value)
}

/// Ignores the prefix's letter case: both `zone:a` and `Zone:a` give `a`.
fn strip_zone_prefix(item: &str) -> Option<&str> {
    let (prefix, name) = item.split_at_checked(ZONE_PREFIX.len())?;
    prefix.eq_ignore_ascii_case(ZONE_PREFIX).then_some(name)
}
