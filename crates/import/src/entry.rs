//! One value of a setting in the input, with everything that decides its precedence.

use std::rc::Rc;

use crate::location::Location;

/// Identifies a part of the input that configures one thing: a file, a YAML document or a
/// container.
pub type Section = usize;

#[derive(Clone, Debug)]
pub struct Entry {
    pub name: &'static str,
    pub value: String,
    pub at: Location,
    pub layer: Layer,
}

/// Where a setting applies, lowest precedence first.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Scope {
    /// A guess, such as release 2.8 from `kafka-topics --zookeeper`, or a value of an MSK
    /// configuration that may be unused.
    Inferred,
    /// A default of a managed service, such as MSK, or of Confluent's operator. A value in a config
    /// file overrides it.
    ServiceDefault,
    /// The default of the image, chart, library or framework that a section configures.
    SoftwareDefault,
    /// A value from a config file or a client's code, or a fact that the input shows for certain,
    /// such as the release.
    #[default]
    Static,
    /// The dynamic default of all brokers.
    ClusterDefault,
    /// A running broker's own value.
    Broker(u32),
    Topic(Rc<str>),
}

/// The origin of a value, which decides its precedence over other values of the same setting.
#[derive(Clone, Debug, Default)]
pub struct Layer {
    pub scope: Scope,
    pub section: Section,
    /// Detects repeated assignments: a later value with the same key in the same section replaces
    /// this one. It is the property key as written, or a command's topic. `None` exempts the value,
    /// as does a section of concatenated files.
    pub key: Option<Rc<str>>,
    /// The Spring or Quarkus profiles in which the value applies.
    pub profile: Option<Rc<str>>,
    /// The Quarkus channel or Spring Cloud Stream binding.
    pub channel: Option<Rc<str>>,
    /// For a Spring property, the order in which Spring merges it into the client's config.
    pub spring_rank: Option<u8>,
    /// Whether a broker would ignore the key as written.
    pub is_ignored_by_broker: bool,
    /// Whether the value may never reach Kafka, for example because it is in an unrecognized Helm
    /// chart.
    pub is_unverified: bool,
    /// Whether the software's default differs between versions. The value is then the least safe of
    /// those defaults.
    pub is_uncertain: bool,
}

impl From<Scope> for Layer {
    fn from(scope: Scope) -> Layer {
        Layer {
            scope,
            ..Layer::default()
        }
    }
}

impl Layer {
    pub fn new(scope: Scope, section: Section) -> Layer {
        Layer {
            section,
            ..scope.into()
        }
    }

    pub fn topic(&self) -> Option<&str> {
        match &self.scope {
            Scope::Topic(topic) => Some(topic),
            _ => None,
        }
    }
}
