//! Loads the printable card of recommended settings, and checks its claims against simulated runs.

use std::collections::BTreeMap;

use highwater_i18n::Locale;
use serde::Deserialize;

use super::diagnostic::{Diagnostics, Source};
use super::lesson;
use super::prose::{self, Context, Facts, Prose};
use super::spec::Expression;
use crate::content;

/// The name of the card's folder in `lessons/`.
pub const SLUG: &str = "settings-card";
pub const FILE: &str = "lessons/settings-card/card.toml";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct CardFile {
    runs: BTreeMap<String, Expression>,
    claims: BTreeMap<String, Expression>,
}

pub struct SettingsCard(BTreeMap<Locale, Prose>);

impl SettingsCard {
    pub fn load(context: &Context<'_>) -> Result<SettingsCard, Diagnostics> {
        let source = &mut Source::open(context.root, FILE)?;
        let spec: CardFile = source.toml()?;
        let runs = lesson::load_runs(context.root, SLUG, &spec.runs, source);
        source.check()?;

        let facts = Facts::check(&spec.claims, &[], &runs, source);
        let prose = prose::load(context, SLUG, &facts, source, |sections, source| {
            if sections.iter().any(|section| section.prompt.is_some()) {
                source.error("the card has no questions (`### `)");
            }
            for section in sections {
                section.check_no_walkthrough(source);
                // The card has nothing to annotate, so every annotation is an error.
                section.annotations.check_names(|_| Vec::new(), source);
            }
        });
        source.check().map(|()| SettingsCard(prose))
    }

    pub fn content(&self, locale: Locale) -> content::Card {
        let prose = &self.0[&locale];
        let sections = prose.sections.iter();
        content::Card {
            title: prose.title.clone(),
            description: prose.description.clone(),
            sections: sections
                .map(|section| (section.heading.clone(), section.body.clone()))
                .collect(),
        }
    }
}
