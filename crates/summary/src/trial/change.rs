//! A change of settings. `--set`, links, toggles, run B, tables, lessons, remedies and What if all
//! apply theirs here.

use highwater_core::scenario::check::check;
use highwater_core::scenario::{Script, SettingError, names};
use highwater_core::sim;

use crate::answer::Answer;

/// New values for some settings, with the names and values that `--set` accepts. Their order does
/// not affect the result.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SettingsChange(Vec<(String, String)>);

/// A pair of a [`SettingsChange`] that cannot be applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvalidSetting {
    /// The setting's name or alias, as the change has it.
    pub name: String,
    pub value: String,
    pub error: SettingError,
}

/// Keeps a repeated name, which is an error when the change is applied. [`SettingsChange::set`]
/// replaces it instead.
impl<N: Into<String>, V: Into<String>> FromIterator<(N, V)> for SettingsChange {
    fn from_iter<I: IntoIterator<Item = (N, V)>>(pairs: I) -> SettingsChange {
        let own = |(name, value): (N, V)| (name.into(), value.into());
        SettingsChange(pairs.into_iter().map(own).collect())
    }
}

impl SettingsChange {
    /// A change of one setting.
    pub fn of(name: &str, value: impl ToString) -> SettingsChange {
        SettingsChange(vec![(name.to_owned(), value.to_string())])
    }

    pub fn pairs(&self) -> impl ExactSizeIterator<Item = (&str, &str)> {
        self.0.iter().map(|(name, value)| (&**name, &**value))
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the new value of a setting, under any of its [names](names::canonical).
    pub fn get(&self, name: &str) -> Option<&str> {
        self.position(name).map(|index| self.0[index].1.as_str())
    }

    /// Adds a setting, or replaces it if the change has it under any of its names.
    pub fn set(&mut self, name: &str, value: impl ToString) {
        let pair = (name.to_owned(), value.to_string());
        match self.position(name) {
            Some(index) => self.0[index] = pair,
            None => self.0.push(pair),
        }
    }

    /// Returns this change followed by `later`, whose values win.
    pub fn with(&self, later: &SettingsChange) -> SettingsChange {
        let mut both = self.clone();
        for (name, value) in later.pairs() {
            both.set(name, value);
        }
        both
    }

    fn position(&self, name: &str) -> Option<usize> {
        let key = |name| names::canonical(name).unwrap_or(name);
        self.pairs().position(|(own, _)| key(own) == key(name))
    }

    /// Returns `script` as if the new values had been typed into it. See [`Script::with_settings`].
    ///
    /// # Errors
    ///
    /// The invalid pairs, at least one. The steps are not checked, and may name a broker that the
    /// change removed.
    pub fn try_apply(&self, script: &Script) -> Result<Script, Vec<InvalidSetting>> {
        if self.is_empty() {
            return Ok(script.clone());
        }

        let pairs: Vec<_> = self.pairs().collect();
        script.with_settings(&pairs).map_err(|errors| {
            let invalid = errors.into_iter().map(|(index, error)| {
                let (name, value) = self.0[index].clone();
                InvalidSetting { name, value, error }
            });
            invalid.collect()
        })
    }

    /// Removes the pairs that cannot be applied to `script`, and applies the rest. Returns the
    /// removed pairs too.
    pub fn apply_valid(&mut self, script: &Script) -> (Script, Vec<InvalidSetting>) {
        let mut removed = Vec::new();
        loop {
            // Remove one pair at a time, because a pair may be invalid only as a result of another.
            let first = match self.try_apply(script) {
                Ok(changed) => return (changed, removed),
                Err(mut errors) => errors.swap_remove(0),
            };
            let index = self
                .0
                .iter()
                .rposition(|(name, value)| *name == first.name && *value == first.value);
            self.0.remove(index.unwrap_or_default());
            removed.push(first);
        }
    }

    /// Like [`SettingsChange::try_apply`], but returns `None` if a value is invalid or makes a step
    /// invalid.
    pub fn apply(&self, script: &Script) -> Option<Script> {
        let script = self.try_apply(script).ok()?;
        check(script.scenario()).is_empty().then_some(script)
    }

    /// Runs `script` with the new values and summarizes the outcome. `None` if
    /// [`SettingsChange::apply`] fails.
    pub fn answer(&self, script: &Script) -> Option<Answer> {
        Some(Answer::of(&sim::run(self.apply(script)?.scenario())))
    }
}
