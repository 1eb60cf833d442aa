//! Parses a unit case and its fields.

use highwater_core::kafka::ids::LeaderEpoch;
use serde_json::{Map, Value};

/// The keys of a case. Those from `area` to `note` are comments.
const OF_A_CASE: &[&str] = &[
    "id",
    "kind",
    "given",
    "when",
    "expect",
    "area",
    "source",
    "derived",
    "provenance",
    "non_production",
    "note",
];

/// One case of `kafka-unit-cases.json`.
pub struct Case {
    /// Its unique name.
    pub id: String,
    /// Selects the runner.
    pub kind: String,
    /// The initial state.
    pub given: Fields,
    /// The operations, in order.
    pub when: Vec<Fields>,
    /// The expected values after each operation, if any.
    pub expect: Vec<Option<Map<String, Value>>>,
}

impl Case {
    /// Reads a case; the error names what is missing.
    pub fn read(value: &Value) -> Result<Case, String> {
        let fields = Fields::of(value)?;
        fields.only(OF_A_CASE)?;
        let list = |name: &str| match fields.get(name) {
            Some(Value::Array(list)) => Ok(list.clone()),
            Some(other) => Err(format!("`{name}` is `{other}`; expected a list")),
            None => Err(format!("`{name}` is missing; expected a list")),
        };
        let when = list("when")?
            .iter()
            .map(Fields::of)
            .collect::<Result<Vec<_>, _>>()?;
        let expect: Vec<_> = list("expect")?
            .into_iter()
            .map(|step| match step {
                Value::Null => Ok(None),
                Value::Object(keys) => Ok(Some(keys)),
                other => Err(format!(
                    "an expectation is `{other}`; expected an object, or null"
                )),
            })
            .collect::<Result<_, String>>()?;
        if when.len() != expect.len() {
            return Err(format!(
                "`when` has {} operations, `expect` has {}; expected as many",
                when.len(),
                expect.len()
            ));
        }
        Ok(Case {
            id: fields.text("id")?.to_string(),
            kind: fields.text("kind")?.to_string(),
            given: fields.object_or_empty("given")?,
            when,
            expect,
        })
    }
}

/// A JSON object in a case.
#[derive(Clone, Debug, Default)]
pub struct Fields(Map<String, Value>);

#[allow(
    dead_code,
    reason = "each kind uses the readers that its operations need"
)]
impl Fields {
    /// The fields of `value`, which must be an object.
    pub fn of(value: &Value) -> Result<Fields, String> {
        match value {
            Value::Object(map) => Ok(Fields(map.clone())),
            other => Err(format!("`{other}` stands there; expected an object")),
        }
    }

    /// The field, unless it is missing or null.
    pub fn get(&self, name: &str) -> Option<&Value> {
        self.0.get(name).filter(|value| !value.is_null())
    }

    pub fn iter(&self) -> impl Iterator<Item = (&String, &Value)> {
        self.0.iter()
    }

    /// The operation's name.
    pub fn op(&self) -> &str {
        self.text("op").unwrap_or("")
    }

    /// Rejects a field that is not in `known`, so that a runner cannot overlook one.
    pub fn only(&self, known: &[&str]) -> Result<(), String> {
        match self.0.keys().find(|key| !known.contains(&key.as_str())) {
            Some(key) if known.is_empty() => {
                Err(format!("field `{key}` is not known; expected none"))
            }
            Some(key) => Err(format!(
                "field `{key}` is not known; expected some of {}",
                known.join(", ")
            )),
            None => Ok(()),
        }
    }

    /// Converts a field with `read`. The error says what was found and what was expected.
    fn read<'a, T>(
        &'a self,
        name: &str,
        expected: &str,
        read: impl FnOnce(&'a Value) -> Option<T>,
    ) -> Result<T, String> {
        match self.0.get(name) {
            None => Err(format!("`{name}` is missing; expected {expected}")),
            Some(value) => {
                read(value).ok_or_else(|| format!("`{name}` is `{value}`; expected {expected}"))
            }
        }
    }

    pub fn text(&self, name: &str) -> Result<&str, String> {
        self.read(name, "a text", Value::as_str)
    }

    /// Looks up the field's text in `words`, and returns the value paired with it.
    pub fn word<T: Copy>(&self, name: &str, words: &[(&str, T)]) -> Result<T, String> {
        let known: Vec<&str> = words.iter().map(|(word, _)| *word).collect();
        self.read(name, &known.join(" or "), |value| {
            let found = words.iter().find(|(word, _)| Some(*word) == value.as_str());
            found.map(|(_, meaning)| *meaning)
        })
    }

    /// Like `word`, but a missing field selects the first entry.
    pub fn word_or_first<T: Copy>(&self, name: &str, words: &[(&str, T)]) -> Result<T, String> {
        match (self.get(name), words.first()) {
            (None, Some((_, usual))) => Ok(*usual),
            _ => self.word(name, words),
        }
    }

    pub fn number(&self, name: &str) -> Result<u64, String> {
        self.read(name, "a number from 0", Value::as_u64)
    }

    pub fn signed(&self, name: &str) -> Result<i64, String> {
        self.read(name, "a whole number", Value::as_i64)
    }

    /// A required number, where -1 means `None`.
    pub fn number_or_none(&self, name: &str) -> Result<Option<u64>, String> {
        match self.get(name) {
            None => self.number(name).map(Some),
            Some(_) => self.maybe_number(name),
        }
    }

    pub fn number_or(&self, name: &str, default: u64) -> Result<u64, String> {
        match self.get(name) {
            None => Ok(default),
            Some(_) => self.number(name),
        }
    }

    /// An optional number, where -1 also means `None`.
    pub fn maybe_number(&self, name: &str) -> Result<Option<u64>, String> {
        match self.get(name) {
            None => Ok(None),
            Some(value) if value.as_i64() == Some(-1) => Ok(None),
            Some(_) => self
                .read(name, "a number from 0, or -1 for none", Value::as_u64)
                .map(Some),
        }
    }

    /// A number that fits 32 bits, such as an epoch or an id.
    pub fn small(&self, name: &str) -> Result<u32, String> {
        self.read(name, "a number from 0 that fits 32 bits", small)
    }

    pub fn small_or(&self, name: &str, default: u32) -> Result<u32, String> {
        match self.get(name) {
            None => Ok(default),
            Some(_) => self.small(name),
        }
    }

    /// An optional 32-bit number, where -1 also means `None`.
    pub fn maybe_small(&self, name: &str) -> Result<Option<u32>, String> {
        match self.maybe_number(name)? {
            None => Ok(None),
            Some(_) => self.small(name).map(Some),
        }
    }

    pub fn flag_or(&self, name: &str, default: bool) -> Result<bool, String> {
        match self.get(name) {
            None => Ok(default),
            Some(_) => self.read(name, "true or false", Value::as_bool),
        }
    }

    pub fn object(&self, name: &str) -> Result<Fields, String> {
        self.read(name, "an object", |value| Fields::of(value).ok())
    }

    pub fn object_or_empty(&self, name: &str) -> Result<Fields, String> {
        match self.get(name) {
            None => Ok(Fields::default()),
            Some(_) => self.object(name),
        }
    }

    /// A list, which is empty if the field is missing.
    fn list<T>(
        &self,
        name: &str,
        expected: &str,
        item: impl Fn(&Value) -> Option<T>,
    ) -> Result<Vec<T>, String> {
        if self.get(name).is_none() {
            return Ok(Vec::new());
        }
        self.read(name, expected, |value| {
            value.as_array()?.iter().map(item).collect()
        })
    }

    /// A list of 32-bit numbers, which is empty if the field is missing.
    pub fn smalls(&self, name: &str) -> Result<Vec<u32>, String> {
        self.list(name, "a list of numbers", small)
    }

    /// A list of `(epoch, number)` pairs, which is empty if the field is missing.
    pub fn epochs(&self, name: &str) -> Result<Vec<(LeaderEpoch, u64)>, String> {
        self.list(
            name,
            "a list of pairs, an epoch and a number each",
            |pair| match pair.as_array()?.as_slice() {
                [epoch, number] => Some((LeaderEpoch(small(epoch)?), number.as_u64()?)),
                _ => None,
            },
        )
    }
}

fn small(value: &Value) -> Option<u32> {
    u32::try_from(value.as_u64()?).ok()
}

/// Writes `None` as -1, as the cases do for unknown offsets and epochs.
#[allow(dead_code, reason = "each kind uses what its keys need")]
pub fn or_minus_one(number: Option<u64>) -> Value {
    number.map_or(Value::from(-1), Value::from)
}
