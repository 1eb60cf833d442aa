//! Parses text into a scenario, recording the line of each step and the position of each error.
//!
//! The text is read in the exact syntax first, and rewritten from informal input only if that
//! fails. Each attempt reads the `set` lines, then the other lines, and then validates the whole
//! scenario. A parameter named `end` is the end of the line, where a missing word is reported.

use std::sync::Arc;

use super::arguments::{arguments, option_words};
use super::check::{MAX_STEPS, Place, STEP_LIMIT, check, newest_epoch, valid_title};
use super::convert::{replica_of, start_of};
use super::error::{Counted, Expected, ScriptError};
use super::expand::{Expander, consecutive_steps};
use super::lexer::{Mark, Token, words};
use super::names;
use super::placement::ZONE_PREFIX;
use super::script::{Script, Statement, is_controller_action};
use super::setup::ScriptSetup;
use super::step_line::{StepLine, TIMES, Target};
use super::value::{Action, Scenario, Start, Step, When};
use super::verbs::{BROKER_LINE, START};
use super::words::{nearest, verb_for_tool};
use super::{informal, leader_alias, lists, normalize, shorthand};
use crate::kafka::ids::Millis;

/// The maximum size of a script in bytes.
pub const MAX_BYTES: usize = 1_000_000;
/// Parsing stops after this many errors.
pub const MAX_ERRORS: usize = 20;

/// Reads a script. See `docs/scenario-language.md` for the language.
pub fn parse(text: &str) -> Result<Scenario, Vec<ScriptError>> {
    parse_script(text).map(Scenario::from)
}

/// The position just after the end of `text`.
pub(crate) fn position_after(text: &str) -> Mark {
    let line = text.bytes().filter(|b| *b == b'\n').count() + 1;
    let last = text.rsplit('\n').next().unwrap_or("");
    Mark {
        line: u32::try_from(line).unwrap_or(u32::MAX),
        column: u32::try_from(last.chars().count() + 1).unwrap_or(u32::MAX),
        length: 1,
    }
}

/// The error for input that exceeds the size limit.
pub(crate) fn too_long(bytes: usize, max: usize) -> ScriptError {
    let max = u64::try_from(max).unwrap_or(u64::MAX);
    let expected = Expected::AtMost {
        what: Counted::Bytes,
        max,
    };
    Mark::START.error(&format!("{bytes} bytes"), expected)
}

pub(super) fn parse_script(text: &str) -> Result<Script, Vec<ScriptError>> {
    if text.len() > MAX_BYTES {
        return Err(vec![too_long(text.len(), MAX_BYTES)]);
    }
    let text = normalize::line_ends(text.strip_prefix('\u{feff}').unwrap_or(text));
    // Try the exact syntax first, so that rewriting informal input never changes the meaning of a
    // valid script.
    parse_exact(&text).or_else(|_| parse_informal(&text))
}

/// Rewrites each line into the exact syntax and parses the result. Errors point at the original.
fn parse_informal(text: &str) -> Result<Script, Vec<ScriptError>> {
    let mut lines: Vec<informal::Word> = Vec::new();
    let mut exact = String::new();
    let mut in_steps = false;
    let mut aliases = 0;
    let mut lines_over_limit = Vec::new();
    for (line, number) in text.lines().zip(1u32..) {
        let mut words = informal::rewrite(line, in_steps);
        in_steps |= informal::verb_index(&words).is_some();
        if let Some(index) = leader_alias::position(&words) {
            aliases += 1;
            if aliases > leader_alias::MAX_USES {
                lines_over_limit.push(number);
            } else if let Some(leader) = leader_at_step(&exact, &words) {
                words[index] = words[index].replaced(&leader);
            }
        }
        let line = informal::join(&words);
        exact.extend([&line.text, "\n"]);
        lines.push(line);
    }

    parse_exact(&exact).map_err(|mut errors| {
        for error in &mut errors {
            if let Some(line) = lines.get(error.line.saturating_sub(1) as usize) {
                line.locate(error);
            }
            informal::explain_comma(error);
            if error.found == "leader" && lines_over_limit.contains(&error.line) {
                error.expected = Expected::AtMost {
                    what: Counted::LeaderAliases,
                    max: leader_alias::MAX_USES as u64,
                };
            }
        }
        errors.dedup_by(|a, b| {
            a.expected == b.expected && a.expected == Expected::NumberWithoutComma
        });
        errors
    })
}

/// Returns the broker id that `leader` means in the step `words`, which follows `earlier_lines`.
fn leader_at_step(earlier_lines: &str, words: &[informal::Word]) -> Option<String> {
    let no_op = leader_alias::no_op_step(words);
    match parse_exact(&format!("{earlier_lines}{no_op}")) {
        Ok(before) => leader_alias::resolve(words, before.scenario()),
        // An earlier line is invalid, so the leader is unknown. Any id avoids a second error.
        Err(_) => Some("1".to_owned()),
    }
}

fn parse_exact(text: &str) -> Result<Script, Vec<ScriptError>> {
    let mut parser = Parser::default();
    // Parse the settings first, because they define the zones that other lines refer to.
    parser.parse_lines(text, LineKind::Settings);
    parser.apply_settings();
    parser.parse_lines(text, LineKind::Other);
    parser.validate();
    parser.finish(text.into())
}

/// Parses a valid script again, with `setup` in place of its own settings. Does not run [`check`]
/// on the result.
pub(super) fn reparse_with_setup(
    source: &Arc<str>,
    setup: ScriptSetup,
) -> Result<Script, Vec<ScriptError>> {
    let mut parser = Parser::default();
    parser.scenario.settings = setup.settings.clone();
    parser.setup = setup;
    parser.parse_lines(source, LineKind::Other);
    parser.finish(Arc::clone(source))
}

#[derive(PartialEq)]
enum LineKind {
    /// A `set` line before the first step.
    Settings,
    Other,
}

/// A `name=value` pair of a `set` line.
struct Pair {
    name: String,
    value: String,
    name_mark: Mark,
    value_mark: Mark,
}

#[derive(Default)]
struct Parser {
    scenario: Scenario,
    /// The pairs of all `set` lines. They are applied together, so their order does not matter.
    pairs: Vec<Pair>,
    setup: ScriptSetup,
    /// Whether a setting is invalid. The zones are then unknown, so errors about them are
    /// suppressed.
    has_invalid_setting: bool,
    /// Expands step lines into actions. It is created at the first step, because it needs the
    /// script's start section.
    expander: Option<Expander>,
    statements: Vec<Statement>,
    mentions_zones: bool,
    /// Source positions for [`check`]'s errors. An empty argument name means the line's keyword.
    marks: Vec<(Place, Mark)>,
    has_title: bool,
    /// Whether the `start` line has no `isr=`.
    has_default_isr: bool,
    unexpanded_start: Option<Arc<str>>,
    /// Whether the parser has seen a line with a script step, even an invalid one.
    has_steps: bool,
    hit_step_limit: bool,
    errors: Vec<ScriptError>,
}

type LineResult<T> = Result<T, ScriptError>;

impl Parser {
    /// Parses the lines whose kind is `wanted`, and collects their errors. Stops at [`MAX_ERRORS`]
    /// or at the step limit.
    fn parse_lines(&mut self, text: &str, wanted: LineKind) {
        let mut in_header = true;
        for (line, number) in text.lines().zip(1u32..) {
            let first = line.split_whitespace().next().unwrap_or_default();
            in_header &= first != "repeat" && !TIMES.contains(&first);
            let kind = if in_header && first == "set" {
                LineKind::Settings
            } else {
                LineKind::Other
            };
            if kind != wanted {
                continue;
            }

            if let Err(error) = self.line(line, number)
                && !(self.has_invalid_setting && error.found.starts_with(ZONE_PREFIX))
            {
                self.errors.push(error);
            }
            if self.errors.len() >= MAX_ERRORS || self.hit_step_limit {
                break;
            }
        }
        self.update_default_isr();
    }

    fn line(&mut self, line: &str, number: u32) -> LineResult<()> {
        let trimmed = line.trim();
        if let Some(rest) = trimmed.strip_prefix("title")
            && rest.chars().next().is_none_or(char::is_whitespace)
        {
            return self.title(line, rest.trim(), number);
        }

        let (tokens, end) = words(line, number)?;
        let Some((first, rest)) = tokens.split_first() else {
            return Ok(());
        };
        match first.text {
            "set" => self.settings(first, rest, end),
            "start" => self.start(first, rest, end),
            "broker" => self.replica(first, rest, end),
            "repeat" => self.repeat(rest, end),
            word if TIMES.contains(&word) => self.step(first, rest, end),
            _ => Err(unknown_statement(first)),
        }
    }

    fn title(&mut self, line: &str, title: &str, number: u32) -> LineResult<()> {
        let before = line.len() - line.trim_start().len();
        let indent = line.get(..before).unwrap_or("").chars().count();
        let mark = Mark {
            line: number,
            column: u32::try_from(indent + 1).unwrap_or(u32::MAX),
            length: "title".len() as u32,
        };

        self.require_before_steps(mark, "title")?;
        if core::mem::replace(&mut self.has_title, true) {
            return Err(mark.error("title", Expected::Once));
        }
        if !valid_title(title) {
            return Err(mark.error(title, Expected::Title));
        }
        self.scenario.title = title.to_owned();
        Ok(())
    }

    /// Rejects a header line, such as `set` or `title`, that follows a step.
    fn require_before_steps(&self, mark: Mark, word: &str) -> LineResult<()> {
        if self.has_steps {
            return Err(mark.error(word, Expected::BeforeSteps));
        }
        Ok(())
    }

    fn settings(&mut self, first: &Token<'_>, rest: &[Token<'_>], end: Mark) -> LineResult<()> {
        self.require_before_steps(first.mark, first.text)?;
        if rest.is_empty() {
            return Err(end.error("", Expected::NameAndValue));
        }

        for token in rest {
            let Some(name) = token.key else {
                let mut error = token.mark.error(token.text, Expected::NameAndValue);
                // For `set acks all`, suggest `set acks=all`.
                if let ([name, value], Some(setting)) = (rest, names::find(token.text))
                    && name.mark == token.mark
                {
                    error.instead = Some(format!("set {}={}", setting.name, value.text));
                }
                return Err(error);
            };

            let key_length = u32::try_from(name.chars().count()).unwrap_or(u32::MAX);
            self.pairs.push(Pair {
                name: name.to_owned(),
                value: token.value.clone().into_owned(),
                name_mark: Mark {
                    length: key_length,
                    ..token.mark
                },
                value_mark: token.value_mark,
            });
        }
        Ok(())
    }

    fn start(&mut self, first: &Token<'_>, rest: &[Token<'_>], end: Mark) -> LineResult<()> {
        self.require_before_steps(first.mark, first.text)?;
        // A line such as `start 1` is meant to start a broker but lacks a time, so suggest
        // `then start 1`.
        if let [token, ..] = rest
            && token.key.is_none()
            && lists::read_broker(token.text).is_some()
        {
            let mut error = token.mark.error(token.text, option_words(&START));
            error.instead = Some(format!("then start {}", token.text));
            return Err(error);
        }

        if self.scenario.start.is_some() {
            return Err(first.mark.error(first.text, Expected::Once));
        }
        // The placeholder keeps an invalid `start` line from causing errors in the `broker` lines.
        self.scenario.start = Some(Start::default());
        self.marks.push((Place::Start(""), first.mark));
        let has_zones = rest.iter().any(|token| token.value.contains(ZONE_PREFIX));
        self.mentions_zones |= has_zones;
        let expanded = shorthand::expand_zones_in_lists(&START, rest, &self.setup.placement)?;
        let (form, marks) = arguments(&START, &expanded, end)?;
        for (name, mark) in marks {
            self.marks.push((Place::Start(name), mark));
        }
        self.scenario.start = Some(start_of(&form));
        self.has_default_isr = form.get("isr").is_none();

        if has_zones || self.has_default_isr {
            let mut words = vec![first.text];
            words.extend(rest.iter().map(|token| token.text));
            self.unexpanded_start = Some(words.join(" ").into());
        }
        Ok(())
    }

    /// Fills in an omitted ISR. It depends on the `broker` lines, so call this after them.
    fn update_default_isr(&mut self) {
        let scenario = &mut self.scenario;
        if self.has_default_isr
            && let Some(start) = &mut scenario.start
        {
            start.isr = start.default_isr(&scenario.settings);
        }
    }

    fn replica(&mut self, first: &Token<'_>, rest: &[Token<'_>], end: Mark) -> LineResult<()> {
        self.require_before_steps(first.mark, first.text)?;
        let Some(start) = &mut self.scenario.start else {
            return Err(first.mark.error(first.text, Expected::AfterStart));
        };

        let index = start.replicas.len();
        let (form, marks) = arguments(&BROKER_LINE, rest, end)?;
        start.replicas.push(replica_of(&form));
        self.marks.push((Place::Replica(index, ""), first.mark));
        for (name, mark) in marks {
            self.marks.push((Place::Replica(index, name), mark));
        }
        Ok(())
    }

    fn repeat(&mut self, tokens: &[Token<'_>], end: Mark) -> LineResult<()> {
        self.has_steps = true;
        let word = |index: usize| tokens.get(index).map_or(("", end), |t| (t.text, t.mark));
        let (text, mark) = word(0);
        let count = shorthand::repeat_count(text, mark)?;

        match tokens {
            [number, first, rest @ ..] if TIMES.contains(&first.text) => {
                self.check_step_limit(count, number)?;
                let line = StepLine::read(first, rest, end, &self.setup.placement)?;
                (0..count).try_for_each(|_| self.add_steps(&line, number))
            }
            _ => {
                let (text, mark) = word(1);
                Err(mark.error(text, Expected::OneOf(TIMES)))
            }
        }
    }

    fn step(&mut self, first: &Token<'_>, rest: &[Token<'_>], end: Mark) -> LineResult<()> {
        self.has_steps = true;
        let line = StepLine::read(first, rest, end, &self.setup.placement)?;
        self.add_steps(&line, first)
    }

    /// Stops parsing with an error at `token` if adding `steps` steps would exceed the script's
    /// step limit.
    fn check_step_limit(&mut self, steps: usize, token: &Token<'_>) -> LineResult<()> {
        self.hit_step_limit = steps > MAX_STEPS - self.scenario.steps.len();
        if self.hit_step_limit {
            return Err(token.mark.error(token.text, STEP_LIMIT));
        }
        Ok(())
    }

    /// Adds the steps that one line expands to. The first runs at the written time, and each later
    /// one right after the previous.
    fn add_steps(&mut self, line: &StepLine, token: &Token<'_>) -> LineResult<()> {
        let mut expander = match self.expander.take() {
            Some(expander) => expander,
            None => {
                self.update_default_isr();
                let mut expander = Expander::new(self.setup.placement.clone(), &self.scenario);
                self.push_steps(When::At(Millis(0)), expander.initial_actions(), line, token)?;
                expander
            }
        };
        let actions = expander.expand(line, &self.scenario);
        let failed_voters = expander.failed_voters();
        let active_voter = expander.active_voter();
        self.expander = Some(expander);

        let first = self.scenario.steps.len();
        self.push_steps(line.when, actions, line, token)?;
        self.mentions_zones |= line.text.contains(ZONE_PREFIX);
        self.statements.push(Statement {
            when: line.when,
            action: Arc::clone(&line.text),
            line: token.mark.line,
            steps: first..self.scenario.steps.len(),
            failed_voters,
            active_voter,
            on_zone: match &line.targets[0] {
                Target::Zone { action, .. } => Some(action.clone()),
                Target::Single(_) => None,
            },
            targets_controller: is_controller_action(line.targets[0].action()),
        });
        Ok(())
    }

    fn push_steps(
        &mut self,
        when: When,
        actions: Vec<Action>,
        line: &StepLine,
        token: &Token<'_>,
    ) -> LineResult<()> {
        let has_records = line.marks.iter().any(|(name, _)| *name == "records");
        for Step { when, action } in consecutive_steps(when, actions) {
            self.check_step_limit(1, token)?;
            let steps = &mut self.scenario.steps;
            for &(name, mark) in &line.marks {
                self.marks.push((Place::Step(steps.len(), name), mark));
            }
            let action = with_records(steps, action, has_records);
            steps.push(Step { when, action });
        }
        Ok(())
    }

    fn apply_settings(&mut self) {
        let pairs: Vec<(&str, &str)> = self
            .pairs
            .iter()
            .map(|pair| (pair.name.as_str(), pair.value.as_str()))
            .collect();
        let (setup, errors) = ScriptSetup::read(&pairs);
        self.setup = setup;

        for (place, error) in errors {
            let Some(pair) = self.pairs.get(place) else {
                continue;
            };
            let mark = match error.expected {
                Expected::SettingName | Expected::Once => pair.name_mark,
                _ => pair.value_mark.narrow_to_item(&pair.value, &error.found),
            };
            self.errors.push(mark.setting_error(error));
        }

        self.has_invalid_setting = !self.errors.is_empty();
        self.scenario.settings = self.setup.settings.clone();
    }

    /// Runs [`check`] on the whole scenario. Skipped after a parse error, because the scenario is
    /// then incomplete.
    fn validate(&mut self) {
        if !self.errors.is_empty() {
            return;
        }

        // A line that expands to several steps would otherwise repeat its error for each.
        let mut faults = check(&self.scenario);
        let line_of = |step| {
            let index = self.statements.partition_point(|it| it.steps.end <= step);
            self.statements.get(index).map(|it| it.line)
        };
        faults.dedup_by(|a, b| match (a.place, b.place) {
            (Place::Step(a, _), Place::Step(b, _)) => a != b && line_of(a) == line_of(b),
            _ => false,
        });
        for fault in faults.into_iter().take(MAX_ERRORS) {
            let mark = self.mark(fault.place);
            let mut error = mark.error(&fault.found, fault.expected);
            if let (Expected::EpochUpTo(_), Some(start)) = (&error.expected, &self.scenario.start) {
                error.instead = Some(format!("start … epoch={}", newest_epoch(start)));
            }
            self.errors.push(error);
        }
    }

    fn finish(mut self, source: Arc<str>) -> Result<Script, Vec<ScriptError>> {
        if self.errors.is_empty() {
            return Ok(Script {
                source,
                setup: self.setup,
                scenario: self.scenario,
                statements: self.statements,
                mentions_zones: self.mentions_zones,
                unexpanded_start: self.unexpanded_start,
            });
        }

        self.errors
            .sort_by_cached_key(|error| (error.line, error.column));
        self.errors.dedup_by_key(|error| error.line);
        self.errors.truncate(MAX_ERRORS);
        Err(self.errors)
    }

    /// The source position of an argument, or of its line if the argument is absent.
    fn mark(&self, place: Place) -> Mark {
        let line = match place {
            Place::Title => Place::Title,
            Place::Start(_) => Place::Start(""),
            Place::Replica(index, _) => Place::Replica(index, ""),
            Place::Step(index, _) => Place::Step(index, "do"),
        };
        let find = |place| self.marks.iter().find(|(p, _)| *p == place);
        let found = find(place).or_else(|| find(line));
        found.map_or(Mark::START, |(_, mark)| *mark)
    }
}

/// If `action` is a produce retry whose record count was not `given`, copies the count from the
/// original call in `before`.
pub(crate) fn with_records(before: &[Step], action: Action, given: bool) -> Action {
    let Action::Produce(mut call) = action else {
        return action;
    };
    if !given && call.retry_of.is_some() {
        let found = before.iter().find_map(|step| match &step.action {
            Action::Produce(earlier) if earlier.id == call.retry_of => Some(earlier.records),
            _ => None,
        });
        call.records = found.unwrap_or(1);
    }
    Action::Produce(call)
}

fn unknown_statement(token: &Token<'_>) -> ScriptError {
    let mut error = token.mark.error(token.text, Expected::Statement);
    let statements = [
        "title", "set", "start", "broker", "at", "after", "then", "repeat",
    ];
    error.instead = match verb_for_tool(token.text) {
        Some(verb) => Some(format!("then {verb}")),
        None => nearest(token.text, statements.into_iter()).map(str::to_owned),
    };
    error
}
