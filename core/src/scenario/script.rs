//! A scenario together with the parts of its script that expansion discards: voters, client library
//! and original steps.

use std::fmt;
use std::ops::Range;
use std::sync::Arc;

use super::error::{ScriptError, SettingError};
use super::names;
use super::parser;
use super::placement::Placement;
use super::printer::{print, print_header, print_start, print_when, print_with_settings};
use super::setup::{ScriptSetup, blamed_pair_index};
use super::value::{Action, Scenario, When};
use crate::clients::Client;
use crate::kafka::message::Node;
use crate::kafka::settings::Settings;

/// A parsed script whose settings can be changed. Zones and voters are expanded again after each
/// change.
///
/// ```
/// use highwater_core::scenario::{Script, print};
///
/// let mut script = Script::parse("set broker.rack=1:a,2:b,3:c voters=1,2,3\nat 1s kill zone:a").unwrap();
/// assert!(print(script.scenario()).ends_with("at 1s kill 1\n"));
///
/// script.set("broker.rack", "1:a,2:a,3:b").unwrap();
/// assert!(print(script.scenario()).ends_with("at 1s kill 1\nafter 0ms kill 2\nafter 0ms kill-controller\n"));
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Script {
    /// The script's text, with any informal input rewritten. Its `set` lines may be outdated:
    /// `setup` has the current values.
    pub(super) source: Arc<str>,
    pub(super) setup: ScriptSetup,
    pub(super) scenario: Scenario,
    pub(super) statements: Vec<Statement>,
    pub(super) mentions_zones: bool,
    /// The `start` line, if its meaning depends on the settings: it names a zone, or has no `isr=`.
    pub(super) unexpanded_start: Option<Arc<str>>,
}

/// One script step as it was written, before expansion. A `repeat` line has one statement for each
/// repetition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Statement {
    /// When the statement's first expanded step runs.
    pub when: When,
    /// The action and its arguments, such as `kill zone:a`.
    pub action: Arc<str>,
    /// The statement's line number in the script, counted from 1.
    pub line: u32,
    /// The indices of the scenario steps that the statement expands to. Never empty.
    pub steps: Range<usize>,
    /// A bit mask, by voter index, for [`Statement::leaves_voter_failed`].
    pub(super) failed_voters: u16,
    pub(super) active_voter: Option<usize>,
    /// For a statement such as `kill zone:a`, the action on the zone, with a placeholder broker id.
    pub(super) on_zone: Option<Action>,
    /// Whether the action as written targets the controller or a link to it.
    pub(super) targets_controller: bool,
}

/// The reason that a step is part of a script's expanded scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepOrigin<'a> {
    /// The step comes from an ordinary statement, such as `kill 1`, `restart 1` or `kill 1,zone:b`.
    Written,
    /// The step comes from a statement that acts on one whole zone, such as `kill zone:a`.
    Zone {
        /// The zone's name, without the `zone:` prefix.
        name: &'a str,
        /// The statement's action. Its broker id is a placeholder.
        action: &'a Action,
    },
    /// The step was added to reflect a change in the controller quorum. The voters lost or regained
    /// their majority or their active controller, or a broker lost or regained its link to them.
    Quorum,
}

/// Whether an action stops or starts the controller, or changes a link to it.
pub(super) fn is_controller_action(action: &Action) -> bool {
    match *action {
        Action::KillController
        | Action::StartController
        | Action::ControllerFailover
        | Action::CancelFailover
        | Action::CutController(_)
        | Action::HealController(_) => true,
        Action::Cut(a, b) | Action::HealLink(a, b) => [a, b].contains(&Node::Controller),
        _ => false,
    }
}

impl Statement {
    /// Whether the voter at index `place` is out of the quorum after this statement: down, frozen,
    /// blackholed, or cut off while the other voters still form a majority.
    pub fn leaves_voter_failed(&self, place: usize) -> bool {
        place < u16::BITS as usize && self.failed_voters >> place & 1 == 1
    }

    /// Returns the index of the voter that is active or being elected after this statement. Returns
    /// `None` with ZooKeeper, if the script marks no voter as `:active`, or if the controller is
    /// down.
    pub fn active_voter(&self) -> Option<usize> {
        self.active_voter
    }

    /// Returns the verb and zone name if the first argument is a single zone, as in `kill zone:a`
    /// or `await-isr zone:a`.
    pub fn zone_action(&self) -> Option<(&str, &str)> {
        let mut words = self.action.split(' ');
        let verb = words.next()?;
        let target = words.next()?;
        let zone = target.strip_prefix(super::placement::ZONE_PREFIX)?;
        (!zone.contains(',')).then_some((verb, zone))
    }

    /// Returns [`StepOrigin::Zone`] if the statement acts on one whole zone, and
    /// [`StepOrigin::Written`] otherwise. Use [`Script::origin_of`] to identify
    /// [`StepOrigin::Quorum`] steps.
    pub fn origin(&self) -> StepOrigin<'_> {
        match (self.zone_action(), &self.on_zone) {
            (Some((_, name)), Some(action)) => StepOrigin::Zone { name, action },
            _ => StepOrigin::Written,
        }
    }
}

impl Script {
    /// Reads a script, as [`parse`](super::parse) does.
    pub fn parse(text: &str) -> Result<Script, Vec<ScriptError>> {
        parser::parse_script(text)
    }

    /// Makes a script whose statements are the scenario's steps.
    pub(super) fn of_scenario(scenario: Scenario, client: Option<Client>) -> Script {
        let source = print(&scenario);
        // The steps are the last lines of the printed script.
        let first_line = source.lines().count() - scenario.steps.len() + 1;
        let lines = (first_line..).map(|line| u32::try_from(line).unwrap_or(u32::MAX));
        let statements: Vec<Statement> = scenario
            .steps
            .iter()
            .zip(lines)
            .enumerate()
            .map(|(index, (step, line))| Statement {
                when: step.when,
                action: super::print_action(&step.action).into(),
                line,
                steps: index..index + 1,
                failed_voters: 0,
                active_voter: None,
                on_zone: None,
                targets_controller: is_controller_action(&step.action),
            })
            .collect();

        Script {
            source: source.into(),
            setup: ScriptSetup::new(scenario.settings.clone(), client),
            scenario,
            statements,
            mentions_zones: false,
            unexpanded_start: None,
        }
    }

    /// Makes the start section's ISR follow a later change of replicas, as if `isr=` were omitted.
    #[cfg(feature = "json")]
    pub(super) fn leave_isr_to_default(&mut self) {
        if let Some(start) = &self.scenario().start {
            self.unexpanded_start = Some(super::printer::print_start_without_isr(start).into());
            self.source = self.to_string().into();
        }
    }

    /// The scenario to simulate, with zones, voters and shorthand expanded into ordinary steps.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// The current settings, including the changes made since parsing.
    pub fn settings(&self) -> &Settings {
        &self.setup.settings
    }

    /// The zone of each broker, and the members of the controller quorum.
    pub fn placement(&self) -> &Placement {
        &self.setup.placement
    }

    /// The client library chosen with `set client=`, if any.
    pub fn client(&self) -> Option<Client> {
        self.setup.client
    }

    /// The script's steps as they were written, before zones and shorthand were expanded.
    pub fn statements(&self) -> &[Statement] {
        &self.statements
    }

    /// Returns the index of the statement that a scenario step comes from, or `None` if there is no
    /// such step. If voters are down in the initial state, the steps added to reflect this belong
    /// to the first statement.
    pub fn statement_of(&self, step: usize) -> Option<usize> {
        let index = self
            .statements
            .partition_point(|statement| statement.steps.end <= step);
        (index < self.statements.len()).then_some(index)
    }

    /// Returns why the scenario contains the step with this index, or `None` if there is no such
    /// step.
    ///
    /// ```
    /// use highwater_core::scenario::{Script, StepOrigin};
    ///
    /// let script = Script::parse("set broker.rack=1:a,2:a,3:b voters=1,2,3\nat 1s kill zone:a").unwrap();
    /// assert!(matches!(script.origin_of(1), Some(StepOrigin::Zone { name: "a", .. })));
    /// assert_eq!(script.origin_of(2), Some(StepOrigin::Quorum));
    /// ```
    pub fn origin_of(&self, step: usize) -> Option<StepOrigin<'_>> {
        let statement = &self.statements[self.statement_of(step)?];
        let is_written = statement.targets_controller && statement.steps.contains(&step);
        let action = &self.scenario().steps.get(step)?.action;
        if !self.placement().voters().is_empty() && is_controller_action(action) && !is_written {
            return Some(StepOrigin::Quorum);
        }
        Some(statement.origin())
    }

    /// Whether the steps depend on the zones or the voters, so that printing the scenario would
    /// lose information.
    pub fn depends_on_placement(&self) -> bool {
        self.mentions_zones || !self.placement().voters().is_empty()
    }

    /// Returns a setting's value in script syntax, including `voters` and `client`. `None` for an
    /// unknown name or an unset `client`.
    pub fn get(&self, name: &str) -> Option<String> {
        if names::is_voters_setting(name) {
            return Some(self.placement().print_voters());
        }
        if names::is_client_library_setting(name) {
            return self.client().map(|client| client.id().to_owned());
        }
        names::get(self.settings(), name)
    }

    /// The settings that the script names, in script syntax and canonical order, then `client` and
    /// `voters`. A value is left out if it equals a default that no later change can alter.
    ///
    /// In a script that was made from a [`Scenario`], the values that differ from the defaults
    /// count as named.
    pub fn named_settings(&self) -> Vec<(&'static str, String)> {
        self.setup.entries()
    }

    /// Whether the script's text, or the last change of its settings, gives the setting with the
    /// canonical `name`. Unlike in [`Script::named_settings`], a default value counts.
    pub fn spells_out(&self, name: &str) -> bool {
        self.setup.is_named(name)
            || Script::parse(&self.source).is_ok_and(|typed| typed.setup.is_named(name))
    }

    /// Returns the script with `pairs` typed into its `set` lines. Their order does not matter.
    ///
    /// A named value stays when the release or idempotence changes its default, as in Kafka.
    /// Choosing `client` replaces the producer's settings, and choosing other `defaults` replaces
    /// the values that were at the old ones. New replicas are added to a named `brokers`.
    ///
    /// A step may then name a broker that the cluster lacks, so [`check`](super::check::check) the
    /// scenario afterwards.
    ///
    /// ```
    /// use highwater_core::scenario::Script;
    ///
    /// let upgrade = |text| Script::parse(text).unwrap().with_settings(&[("version", "3.0")]).unwrap().get("acks");
    /// assert_eq!(upgrade("set version=2.8 defaults=kafka").unwrap(), "all");
    /// assert_eq!(upgrade("set version=2.8 defaults=kafka acks=1").unwrap(), "1");
    /// ```
    ///
    /// # Errors
    ///
    /// An invalid setting, or a voter or a zone that no longer exists, with the index of its pair.
    pub fn with_settings(
        &self,
        pairs: &[(&str, &str)],
    ) -> Result<Script, Vec<(usize, SettingError)>> {
        self.with_setup(self.setup.changed(pairs)?, pairs)
    }

    /// Formats the expanded scenario, as [`print()`] does, but with the [named
    /// settings](Script::named_settings). The voters are left out, because the expanded steps
    /// replace them, and so is the title's comment.
    pub fn print_expanded(&self) -> String {
        let mut entries = self.named_settings();
        entries.retain(|(name, _)| *name != names::VOTERS);
        print_with_settings(&self.scenario().with_public_title(), &entries)
    }

    /// Formats the start section, or returns an empty string if there is none. Zones and a default
    /// ISR stay unexpanded, so that the text follows a later change of settings.
    pub fn print_start(&self) -> String {
        print_start(self.scenario(), self.unexpanded_start.as_deref())
    }

    /// Changes one setting in place. See [`Script::with_settings`].
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), SettingError> {
        *self = self
            .with_settings(&[(name, value)])
            .map_err(|mut errors| errors.swap_remove(0).1)?;
        Ok(())
    }

    /// Expands the script again under `setup`, which is the result of applying `pairs`.
    fn with_setup(
        &self,
        setup: ScriptSetup,
        pairs: &[(&str, &str)],
    ) -> Result<Script, Vec<(usize, SettingError)>> {
        let depends_on_settings = self.depends_on_placement()
            || !setup.placement.voters().is_empty()
            || self.unexpanded_start.is_some();
        if !depends_on_settings {
            let mut script = self.clone();
            script.scenario.settings = setup.settings.clone();
            script.setup = setup;
            return Ok(script);
        }

        parser::reparse_with_setup(&self.source, setup).map_err(|mut errors| {
            let first = errors.swap_remove(0);
            let error = SettingError {
                found: first.found,
                expected: first.expected,
                instead: first.instead,
            };
            vec![(blamed_pair_index(pairs), error)]
        })
    }
}

impl Default for Script {
    fn default() -> Script {
        Scenario::default().into()
    }
}

impl From<Scenario> for Script {
    fn from(scenario: Scenario) -> Script {
        Script::of_scenario(scenario, None)
    }
}

impl From<Script> for Scenario {
    fn from(script: Script) -> Scenario {
        script.scenario
    }
}

/// Prints the script with its current settings and its unexpanded steps, without comments.
impl fmt::Display for Script {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&print_header(self.scenario(), &self.setup.entries()))?;
        f.write_str(&self.print_start())?;
        self.statements
            .iter()
            .try_for_each(|statement| writeln!(f, "{statement}"))
    }
}

impl fmt::Display for Statement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", print_when(self.when), self.action)
    }
}
