//! Selects the parts of the cluster view, so that a lesson can introduce them one at a time.

/// The parts to show. The leader's log is always shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Parts {
    /// The producer and the outcome of its sends.
    pub producer: bool,
    /// The replicas other than the leader.
    pub followers: bool,
    /// Connections, messages in flight, and fetch requests that wait at a broker for new data.
    pub messages: bool,
    /// Each log's end offset.
    pub leo: bool,
    /// Each log's high watermark and last stable offset.
    pub hw: bool,
    /// ISR membership.
    pub isr: bool,
    /// Leader epochs.
    pub epochs: bool,
    /// The controller, with fencing and ELR membership.
    pub controller: bool,
    /// The consumer and the records it has read.
    pub consumer: bool,
    /// The legend that explains how log entries are drawn.
    pub legend: bool,
}

/// A name that is not a field of [`Parts`].
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("unknown part `{0}`, expected one of: {names}", names = Parts::default().fields().map(|(name, _)| name).join(", "))]
pub struct UnknownPart(pub String);

impl Parts {
    /// The whole view.
    pub const ALL: Parts = Parts::uniform(true);
    /// Only the leader's log.
    pub const NONE: Parts = Parts::uniform(false);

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
        }
    }

    /// Shows only the named fields.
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

    /// Hides the named fields.
    pub fn without(mut self, names: &[String]) -> Parts {
        for (field, shown) in self.fields() {
            *shown &= !names.iter().any(|name| name == field);
        }
        self
    }

    fn fields(&mut self) -> [(&'static str, &mut bool); 10] {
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
        ]
    }
}

impl Default for Parts {
    fn default() -> Parts {
        Parts::ALL
    }
}
