//! The plain-text output of `highwater import`.

use highwater_checker::{Failure, LadderReport, Outcome, text as ladder_words};
use highwater_i18n::{Text, say};
use highwater_import::{Impact, Outage, Profile, Report, Status, text as words};
use highwater_lab::link::{self, Content, View};

use super::assessment::Assessment;

/// `site` is the address for links, if they are wanted.
pub fn render(assessment: &Assessment, site: Option<String>) -> String {
    let (report, text) = (&assessment.report, &Text::english());
    let mut writer = Writer {
        report,
        text,
        site,
        lines: Vec::new(),
    };
    if !assessment.stopped.is_empty() {
        writer.outage(Outage::Stop, &assessment.stopped, &assessment.stop_impacts);
    }
    writer.heading(words::headline(text, report));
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
    if assessment.stopped.is_empty() {
        for broker in &report.brokers {
            writer.outage(Outage::Stop, &[broker.id], &broker.stop);
            writer.outage(Outage::Crash, &[broker.id], &broker.crash);
        }
    }
    writer.heading(say!(text, CheckerTitle));
    for (profile, ladder) in assessment.durability() {
        writer.durability(profile, ladder);
    }
    writer.settings();
    writer.lines.join("\n").trim_start().to_owned() + "\n"
}

struct Writer<'a> {
    report: &'a Report,
    text: &'a Text,
    site: Option<String>,
    lines: Vec<String>,
}

impl Writer<'_> {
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
            return self.line(2, words::status(text, Status::NotSimulated).1);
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
            let setting = format!("{}={}", row.name, row.value);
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
        self.lines.extend([String::new(), heading]);
    }

    /// Adds an indented line, unless it is empty.
    fn line(&mut self, level: usize, line: String) {
        if !line.is_empty() {
            self.lines.push("  ".repeat(level) + line.trim_end());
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
