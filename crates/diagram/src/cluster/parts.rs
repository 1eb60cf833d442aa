//! Selects the parts of the cluster view, so that a lesson can introduce them one at a time.

use highwater_core::kafka::message::Node;

/// The parts of the cluster view to draw. The leader's log is always drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Parts {
    /// Whether to draw the producer and the outcome of its sends.
    pub producer: bool,
    /// Whether to draw the replicas other than the leader.
    pub followers: bool,
    /// Whether to draw connections, messages in flight, and fetch requests that wait at a broker for new data.
    pub messages: bool,
    /// Whether to draw each replica's log end offset.
    pub leo: bool,
    /// Whether to draw each replica's high watermark and last stable offset.
    pub hw: bool,
    /// Whether to show which replicas are in the ISR.
    pub isr: bool,
    /// Whether to show leader epochs.
    pub epochs: bool,
    /// Whether to draw the controller, and show which brokers are fenced or in the ELR.
    pub controller: bool,
    /// Whether to draw the consumer and the records it has read.
    pub consumer: bool,
    /// Whether to draw the legend for the log cells.
    pub legend: bool,
    /// Whether to draw the empty cells of a log.
    pub slots: bool,
    /// Whether the logs and the consumer name records as m1, m2 and so on. Otherwise they show only offsets.
    pub names: bool,
    /// Whether the nodes form a [tree](super::tree()) instead of rows. [`Parts::as_tree`] sets it.
    pub tree: bool,
}

/// A name that is not a field of [`Parts`].
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("unknown part `{0}`, expected one of: {names}", names = Parts::default().fields().map(|(name, _)| name).join(", "))]
pub struct UnknownPart(pub String);

impl Parts {
    /// Shows every part of the cluster view.
    pub const ALL: Parts = Parts::uniform(true);
    /// Shows only the leader's log.
    pub const NONE: Parts = Parts::uniform(false);
    /// The names of the parts that a tree has no place for.
    pub const NOT_IN_TREE: [&str; 3] = ["consumer", "controller", "messages"];

    const fn uniform(shown: bool) -> Parts {
        Parts {
            producer: shown,
            followers: shown,
            messages: shown,
            leo: shown,
            hw: shown,
            isr: shown,
            epochs: shown,
            controller: shown,
            consumer: shown,
            legend: shown,
            slots: true,
            names: true,
            tree: false,
        }
    }

    /// Shows only the parts in `names`, which are field names of [`Parts`].
    pub fn from_names(
        names: impl IntoIterator<Item = impl AsRef<str>>,
    ) -> Result<Parts, UnknownPart> {
        let mut parts = Parts::NONE;
        for name in names {
            let name = name.as_ref();
            let field = parts.fields().into_iter().find(|(known, _)| *known == name);
            *field.ok_or_else(|| UnknownPart(name.to_owned()))?.1 = true;
        }
        Ok(parts)
    }

    /// Hides the parts in `names`, which are field names of [`Parts`].
    pub fn without(mut self, names: &[String]) -> Parts {
        for (field, shown) in self.fields() {
            *shown &= !names.iter().any(|name| name == field);
        }
        self
    }

    /// Arranges the nodes as a tree, if the followers fit side by side on a phone.
    pub fn as_tree(self, replicas: usize) -> Parts {
        match replicas {
            ..=3 => Parts {
                tree: true,
                ..self.without(&Parts::NOT_IN_TREE.map(String::from))
            },
            _ => self,
        }
    }

    /// Whether a node is drawn. Any broker may be the leader, so each counts.
    pub fn has_node(self, node: Node) -> bool {
        match node {
            Node::Producer => self.producer,
            Node::Consumer => self.consumer,
            Node::Controller => self.controller,
            Node::Broker(_) => true,
        }
    }

    fn fields(&mut self) -> [(&'static str, &mut bool); 12] {
        [
            ("producer", &mut self.producer),
            ("followers", &mut self.followers),
            ("messages", &mut self.messages),
            ("leo", &mut self.leo),
            ("hw", &mut self.hw),
            ("isr", &mut self.isr),
            ("epochs", &mut self.epochs),
            ("controller", &mut self.controller),
            ("consumer", &mut self.consumer),
            ("legend", &mut self.legend),
            ("slots", &mut self.slots),
            ("names", &mut self.names),
        ]
    }
}

impl Default for Parts {
    fn default() -> Parts {
        Parts::ALL
    }
}
