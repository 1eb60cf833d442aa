//! The plain-text output of `highwater import`.

use highwater_checker::{Failure, LadderReport, Outcome, text as ladder_words};
use highwater_i18n::{Text, say};
use highwater_import::{Impact, Outage, Profile, Reason, Report, Status, text as words};
use highwater_lab::link::{self, Content, View};

use super::results::Results;
use crate::error::Result;
use crate::terminal;

/// A reason for the answer, with the option that settles it.
pub fn reason(report: &Report, reason: &Reason) -> String {
    let text = &Text::english();
    let sentence = words::reason(text, report, reason);
    match reason {
        Reason::UnknownSetting(name) => format!(
            "{sentence} Give it with --assume {name}=VALUE. {}",
            words::how_to_find(text, name)
        ),
        Reason::NotSimulated(..) => format!("{sentence} Use --ignore-topic to leave it out."),
        _ => sentence,
    }
}

/// `site` is the address for links, if they are wanted.
pub fn print(results: &Results, site: Option<String>) -> Result {
    let (report, text) = (&results.report, &Text::english());
    let mut writer = Writer {
        report,
        text,
        site,
        is_empty: true,
        written: Ok(()),
    };
    if let Some(stop) = &results.stop {
        writer.outage(Outage::Stop, &stop.brokers, &stop.impacts);
        writer.quorum(results.stopped_voters());
    }
    writer.answer(results);
    for (at, problem) in &report.problems {
        writer.line(
            0,
            format!(
                "warning: {}: {}",
                words::location(text, report, *at),
                words::problem(text, problem)
            ),
        );
    }
    writer.partitions();
    if results.stop.is_none() {
        for broker in &report.brokers {
            writer.outage(Outage::Stop, &[broker.id], &broker.stop);
            writer.outage(Outage::Crash, &[broker.id], &broker.crash);
        }
    }
    let durability = results.durability();
    if !durability.is_empty() {
        writer.heading(say!(text, CheckerTitle));
    }
    for (profile, ladder) in durability {
        writer.durability(profile, ladder);
    }
    writer.settings();
    writer.written
}

struct Writer<'a> {
    report: &'a Report,
    text: &'a Text,
    site: Option<String>,
    is_empty: bool,
    /// The first error. Lines are printed as they come, because a report can be larger than its input.
    written: Result,
}

impl Writer<'_> {
    fn answer(&mut self, results: &Results) {
        let (report, text, assessment) = (self.report, self.text, results.assessment());
        let answer = words::answer(text, assessment.answer());
        self.heading(match (&assessment.reasons[..], &results.stop) {
            ([], Some(_)) => "Safe: every partition that was checked stays available.".to_owned(),
            ([], None) => format!("{answer}. {}", words::headline(text, report)),
            _ => answer,
        });
        for cause in &assessment.reasons {
            self.line(1, reason(report, cause));
        }
        self.line(1, words::premises(text, report));
        if !report.ignored.is_empty() {
            self.line(1, format!("Ignored topics: {}", report.ignored.join(", ")));
        }
    }

    fn quorum(&mut self, stopped_voters: Option<Vec<u32>>) {
        let line = match stopped_voters.as_deref() {
            None => "The controller quorum was not checked: the input names no voters.".to_owned(),
            Some([]) => "No voter of the controller quorum stops.".to_owned(),
            Some(stopped) => format!(
                "Controller quorum voters that stop: {} of {}",
                words::ids(stopped),
                words::ids(&self.report.cluster.voters)
            ),
        };
        self.line(1, line);
    }

    fn partitions(&mut self) {
        let (report, text) = (self.report, self.text);
        for (status, indexes) in report.by_status() {
            let (name, meaning) = words::status(text, status);
            self.heading(format!("{name} ({}): {meaning}", indexes.len()));
            for finding in indexes.iter().map(|index| &report.findings[*index]) {
                let remarks = words::remarks(text, finding);
                if status == Status::Healthy && remarks.is_empty() {
                    continue;
                }
                let place = finding
                    .at
                    .map(|at| format!("({})", words::location(text, report, at)))
                    .unwrap_or_default();
                self.line(
                    1,
                    format!(
                        "{}  {}  {place}",
                        finding.partition.name(),
                        words::state(report, finding)
                    ),
                );
                self.line(2, remarks);
                self.link(|| {
                    report.script(
                        finding,
                        Outage::Crash,
                        finding.weakest.map(|(broker, _)| broker).as_slice(),
                    )
                });
            }
        }
    }

    fn outage(&mut self, outage: Outage, brokers: &[u32], impacts: &[Impact]) {
        let (report, text) = (self.report, self.text);
        let ids = Vec::from_iter(brokers.iter().map(u32::to_string)).join(", ");
        match (outage, brokers) {
            (Outage::Crash, _) => self.line(0, format!("If broker {ids} crashes")),
            (Outage::Stop, [_]) => self.heading(format!("If broker {ids} is stopped")),
            (Outage::Stop, _) => self.heading(format!("If brokers {ids} are stopped")),
        }
        for Impact { effect, partitions } in impacts {
            let names = words::some_names(text, report.names(partitions));
            self.line(
                1,
                format!(
                    "{}: {names}",
                    words::effect(text, *effect, partitions.len())
                ),
            );
            self.link(|| report.script(&report.findings[*partitions.first()?], outage, brokers));
        }
    }

    fn durability(&mut self, profile: &Profile, ladder: Option<&LadderReport>) {
        let text = self.text;
        self.line(1, words::some_names(text, profile.topics.iter().cloned()));
        self.line(1, words::profile(profile));
        let Some(ladder) = ladder else {
            return self.line(2, words::no_ladder(text, profile));
        };
        self.line(2, ladder_words::headline(text, ladder));
        for failure in Failure::ALL {
            let outcome = ladder.rung(failure).outcome.as_ref();
            self.line(
                2,
                format!(
                    "{:<28}{}",
                    ladder_words::failure(text, failure),
                    ladder_words::outcome(text, outcome)
                ),
            );
            if let Some(Outcome::Violated { script, .. }) = outcome {
                self.link(|| script.clone());
            }
        }
        self.line(2, ladder_words::advice(text, ladder).unwrap_or_default());
        self.line(2, ladder_words::caveats(text, ladder));
    }

    fn settings(&mut self) {
        let (report, text) = (self.report, self.text);
        self.heading(words::formats(text, report));
        for row in &report.settings {
            let setting = format!("{}={}", row.name, row.known_value().unwrap_or("?"));
            let topics = words::some_names(text, row.topics.iter().cloned());
            self.line(
                1,
                format!(
                    "{setting:<42} {}  {topics}",
                    words::origin(text, report, &row.name, row.origin)
                ),
            );
        }
        self.line(1, words::epochs(text, report).unwrap_or_default());
        if report.has_partitions() {
            self.line(1, say!(text, ImportLagAssumption));
        }
    }

    fn heading(&mut self, heading: String) {
        let gap = if self.is_empty { "" } else { "\n" };
        self.line(0, format!("{gap}{heading}"));
    }

    /// Adds an indented line, unless it is empty.
    fn line(&mut self, level: usize, line: String) {
        if !line.is_empty() && self.written.is_ok() {
            self.is_empty = false;
            self.written = terminal::print(&("  ".repeat(level) + line.trim_end() + "\n"));
        }
    }

    fn link(&mut self, script: impl FnOnce() -> Option<String>) {
        if let Some(site) = &self.site
            && let Some(script) = script()
        {
            let query = link::write(&View {
                content: Content::Script(script),
                ..View::default()
            });
            self.line(3, format!("{site}{query}"));
        }
    }
}
