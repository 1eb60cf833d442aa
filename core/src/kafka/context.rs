//! The context passed to every transition: the settings and the current time.

use super::ids::Millis;
use super::release::Feature;
use super::rules::Rules;
use super::settings::Settings;

/// The settings and the current time.
#[derive(Clone, Copy, Debug)]
pub struct Context<'a> {
    /// The simulation's settings.
    pub settings: &'a Settings,
    /// The current time, in milliseconds since the start of the run.
    pub now: Millis,
}

impl Settings {
    /// The context of a transition that happens at `now` under these settings.
    pub fn at(&self, now: Millis) -> Context<'_> {
        Context {
            settings: self,
            now,
        }
    }
}

impl Context<'_> {
    /// The version-dependent Kafka behaviour that this run uses.
    pub fn rules(&self) -> &Rules {
        &self.settings.rules
    }

    /// Whether the Kafka release of this run has `feature`.
    pub fn has(&self, feature: Feature) -> bool {
        self.settings.release.has(feature)
    }
}
