//! `Serialize` for the types whose representation cannot be derived.

use crate::kafka::cause::Rule;
use crate::kafka::error::KafkaError;
use crate::kafka::ids::BrokerSet;
use crate::kafka::message::Node;
use crate::scenario::notices::MissingFeature;
use serde::ser::{Serialize, SerializeStruct, Serializer};

impl Serialize for BrokerSet {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.iter())
    }
}

impl Serialize for KafkaError {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.name())
    }
}

impl Serialize for Node {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Node::Broker(broker) => broker.serialize(serializer),
            Node::Controller => serializer.serialize_str("controller"),
            Node::Producer => serializer.serialize_str("producer"),
            Node::Consumer => serializer.serialize_str("consumer"),
        }
    }
}

impl Serialize for Rule {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut object = serializer.serialize_struct("Rule", 3)?;
        object.serialize_field("rule", self.name())?;
        object.serialize_field("source", self.source())?;
        object.serialize_field("kip", &self.kip())?;
        object.end()
    }
}

impl Serialize for MissingFeature {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut object = serializer.serialize_struct("MissingFeature", 2)?;
        object.serialize_field("name", self.name)?;
        object.serialize_field("since", &self.feature.since().name())?;
        object.end()
    }
}
