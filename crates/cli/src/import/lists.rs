//! The output of `highwater import --all`.

use highwater_checker::{Failure, LadderReport, Outcome, text as ladder_words};
use highwater_i18n::{kafka_names, say};
use highwater_import::{Outage, OutageImpact, Profile, Status, text as words};

use super::results::ImportResults;
use super::summary;
use super::writer::ReportWriter;

pub fn print(writer: &mut ReportWriter, results: &ImportResults) {
    let (report, text) = (writer.report, writer.text);
    summary::print_answer(writer, results, true);
    if let Some(stop) = &results.stop {
        writer.heading(summary::stop_title(text, stop));
        writer.impacts(Outage::Stop, &stop.brokers, &stop.impacts);
        writer.line(1, summary::stopped_voters(results).unwrap_or_default());
    }
    writer.heading(words::scope(text, report, results.assessment()));
    summary::print_zones(writer, results, usize::MAX);
    for (at, problem) in words::warnings(report, results.assessment()) {
        let place = words::location(text, report, *at);
        let problem = words::problem(text, problem);
        writer.line(0, format!("warning: {place}: {problem}"));
    }
    if !report.ignored.is_empty() {
        writer.line(0, format!("Ignored topics: {}", report.ignored.join(", ")));
    }
    writer.partitions();
    if results.stop.is_none() {
        writer.brokers();
    }
    let durability = results.durability();
    if !durability.is_empty() {
        writer.heading(summary::loss_question(text, results));
    }
    for (profile, ladder) in durability {
        writer.durability(profile, ladder);
    }
    writer.settings();
}

impl ReportWriter<'_> {
    fn partitions(&mut self) {
        let (report, text) = (self.report, self.text);
        for (status, indexes) in report.by_status() {
            let (name, meaning) = words::status(text, status);
            self.heading(format!("{name} ({}): {meaning}", indexes.len()));
            for finding in indexes.iter().map(|index| &report.findings[*index]) {
                let remarks = words::remarks(text, report, finding);
                if status == Status::Healthy && remarks.is_empty() {
                    continue;
                }
                self.partition(finding);
                self.line(2, remarks);
                self.link_to_worst_crash(finding);
            }
        }
    }

    fn brokers(&mut self) {
        for broker in &self.report.brokers {
            let id = broker.id;
            if broker.outages_agree() {
                self.heading(format!("If broker {id} is stopped or crashes"));
            } else {
                self.heading(format!("If broker {id} is stopped"));
                self.impacts(Outage::Stop, &[id], &broker.stop);
                self.line(0, format!("If broker {id} crashes"));
            }
            self.impacts(Outage::Crash, &[id], &broker.crash);
        }
    }

    fn impacts(&mut self, outage: Outage, brokers: &[u32], impacts: &[OutageImpact]) {
        let (report, text) = (self.report, self.text);
        for OutageImpact { effect, partitions } in impacts {
            let names = words::some_names(text, report.names(partitions));
            let effect = words::effect(text, *effect, partitions.len());
            self.line(1, format!("{effect}: {names}"));
            self.link(|| report.script(&report.findings[*partitions.first()?], outage, brokers));
        }
    }

    fn durability(&mut self, profile: &Profile, ladder: Option<&LadderReport>) {
        let text = self.text;
        self.line(1, words::some_names(text, profile.topics.iter().cloned()));
        self.line(1, words::profile(text, profile));
        let Some(ladder) = ladder else {
            return self.line(2, words::no_ladder(text, profile));
        };
        self.line(2, ladder_words::headline(text, ladder));
        for failure in Failure::ALL {
            let outcome = ladder.rung(failure).outcome.as_ref();
            let name = ladder_words::failure(text, failure);
            let result = ladder_words::outcome(text, outcome);
            self.line(2, format!("{name:<28}{result}"));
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
            let setting = kafka_names::setting(text, &row.name, row.known_value().unwrap_or("?"));
            let topics = words::some_names(text, row.topics.iter().cloned());
            let origin = words::origin(text, report, &row.name, row.origin);
            self.line(1, format!("{setting:<42} {origin}  {topics}"));
        }
        for (name, source) in &report.software {
            self.line(1, format!("Read as {name} ({source})"));
        }
        self.line(1, words::epochs(text, report).unwrap_or_default());
        if report.has_partitions() {
            self.line(1, say!(text, ImportLagAssumption));
        }
    }
}
