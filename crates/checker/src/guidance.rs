//! The warnings and the sections of Kafka's documentation that go with a suggested change.
//!
//! Advice names a state to reach and never a procedure, because Highwater cannot test one.

use highwater_i18n::arg::list;
use highwater_i18n::{Text, say};
use highwater_summary::setting_names::{CONTROLLER, ELR, VERSION};

use crate::query::SettingOverrides;

/// Translated warnings, and the titles of documentation sections. The titles stay in English, as
/// Kafka's documentation is.
#[derive(Default)]
pub(crate) struct Guidance {
    warnings: Vec<String>,
    sections: Vec<String>,
}

impl Guidance {
    /// Covers the parts of `change` that need a new release, KRaft or ELR. It is empty if there are
    /// none.
    pub fn for_upgrade(text: &Text, change: &SettingOverrides) -> Guidance {
        let mut guidance = Guidance::default();
        if change.has(VERSION) {
            let name = say!(text, WhatIfQuoted, name = "Upgrading");
            guidance
                .sections
                .push(say!(text, GuidanceUpgradePath, name));
        }
        if change.has(CONTROLLER) {
            guidance.cite(text, "ZooKeeper to KRaft Migration");
        }
        if change.has(ELR) {
            guidance.warn(say!(text, GuidanceMinIsrFirst));
            guidance.cite(text, "Eligible Leader Replicas");
        }
        guidance
    }

    pub fn warn(&mut self, warning: String) {
        self.warnings.push(warning);
    }

    pub fn cite(&mut self, text: &Text, section: &str) {
        self.sections.push(say!(text, WhatIfQuoted, name = section));
    }

    /// The warnings, then one sentence that lists the sections.
    pub fn sentences(mut self, text: &Text) -> Vec<String> {
        if !self.sections.is_empty() {
            let list = list(text, self.sections);
            self.warnings.push(say!(text, GuidanceSections, list));
        }
        self.warnings
    }
}
