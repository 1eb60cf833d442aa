//! A catalogue message with its values, to be formatted later in each language.

use highwater_core::kafka::ids::BrokerSet;
use highwater_i18n::{Arg, Key, Text};

use crate::query::Value;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    key: Key,
    slots: Vec<(u16, Value)>,
}

impl Message {
    pub fn new<const N: usize>(key: Key, slots: [(u16, Value); N]) -> Message {
        Message {
            key,
            slots: slots.into(),
        }
    }

    pub fn localized(&self, text: &Text) -> String {
        let words: Vec<String> = self
            .slots
            .iter()
            .map(|(_, value)| value.localized(text))
            .collect();
        let args = self
            .slots
            .iter()
            .zip(&words)
            .map(|((slot, value), word)| match value {
                // Plurals need the number itself.
                Value::Number(number) => (*slot, Arg::Number(*number)),
                _ => (*slot, Arg::Text(word)),
            });
        text.fill(self.key, &args.collect::<Vec<_>>())
    }
}

pub fn word(text: &str) -> Value {
    Value::Word(text.to_owned())
}

pub fn members(set: &BrokerSet) -> Value {
    Value::Brokers(set.clone())
}
