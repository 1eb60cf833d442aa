//! The output of `highwater import --all`.
//!
//! The first argument of `print_line` is the line's level of indentation.

use highwater_checker::{Failure, LossReport, Outcome, text as loss_words};
use highwater_i18n::{kafka_names, say};
use highwater_import::{Outage, OutageImpact, Profile, Status, text as words};

use super::results::ImportResults;
use super::summary;
use super::writer::ReportWriter;

pub fn print(writer: &mut ReportWriter, results: &ImportResults) {
    let (report, text) = (writer.report, writer.text);
    summary::print_assessment(writer, results, summary::Length::Full);
    if let Some(stop) = &results.stop {
        writer.print_heading(summary::stopped_brokers_heading(text, stop));
        writer.print_outage_impacts(Outage::Stop, &stop.brokers, &stop.impacts);
        writer.print_line(
            1,
            summary::describe_idle_brokers(text, stop).unwrap_or_default(),
        );
        writer.print_line(
            1,
            summary::describe_stopped_voters(results).unwrap_or_default(),
        );
    }

    writer.print_heading(words::describe_answer_basis(
        text,
        report,
        results.assessment(),
    ));
    summary::print_zone_outages(writer, results, usize::MAX);
    for (at, problem) in words::warnings(report, results.assessment()) {
        let place = words::format_location(text, report, *at);
        let problem = words::problem(text, problem);
        writer.print_line(0, format!("warning: {place}: {problem}"));
    }
    if !report.ignored.is_empty() {
        writer.print_line(0, format!("Ignored topics: {}", report.ignored.join(", ")));
    }

    writer.print_partitions();
    if results.stop.is_none() {
        writer.print_broker_outages();
    }

    let durability = results.profiles_most_fragile_first();
    if !durability.is_empty() {
        writer.print_heading(summary::record_loss_question(text, results));
    }
    for (profile, loss_report) in durability {
        writer.print_loss_searches(profile, loss_report);
    }

    writer.print_settings();
}

impl ReportWriter<'_> {
    fn print_partitions(&mut self) {
        let (report, text) = (self.report, self.text);
        for (status, indexes) in report.by_status() {
            let (name, meaning) = words::status(text, status);
            self.print_heading(format!("{name} ({}): {meaning}", indexes.len()));
            for finding in indexes.iter().map(|index| &report.findings[*index]) {
                let remarks = words::remarks(text, report, finding);
                if status == Status::Healthy && remarks.is_empty() {
                    continue;
                }
                self.print_partition(finding);
                self.print_line(2, remarks);
                self.print_worst_crash_link(finding);
            }
        }
    }

    fn print_broker_outages(&mut self) {
        if !self.report.brokers.is_empty()
            && let Some(doubt) = words::describe_doubt_about_outages(self.text, self.report)
        {
            self.print_heading(doubt);
        }
        for broker in &self.report.brokers {
            let id = broker.id;
            if broker.is_shutdown_same_as_crash() {
                self.print_heading(format!("If broker {id} is stopped or crashes"));
            } else {
                self.print_heading(format!("If broker {id} is stopped"));
                self.print_outage_impacts(Outage::Stop, &[id], &broker.stop);
                self.print_line(0, format!("If broker {id} crashes"));
            }
            self.print_outage_impacts(Outage::Crash, &[id], &broker.crash);
            let quorum = words::describe_majority_without_broker(self.text, broker.majority);
            self.print_line(1, quorum.unwrap_or_default());
        }
    }

    fn print_outage_impacts(&mut self, outage: Outage, brokers: &[u32], impacts: &[OutageImpact]) {
        let (report, text) = (self.report, self.text);
        for OutageImpact { effect, partitions } in impacts {
            let names = words::some_names(text, report.names(partitions));
            let effect = words::describe_effect(text, *effect, partitions.len());
            self.print_line(1, format!("{effect}: {names}"));
            self.print_link(|| {
                report.script(&report.findings[*partitions.first()?], outage, brokers)
            });
        }
    }

    fn print_loss_searches(&mut self, profile: &Profile, loss_report: Option<&LossReport>) {
        let text = self.text;
        self.print_line(1, words::some_names(text, profile.topics.iter().cloned()));
        self.print_line(1, words::describe_profile(text, profile));
        let Some(loss_report) = loss_report else {
            return self.print_line(2, words::why_unchecked(text, profile));
        };

        self.print_line(2, loss_words::headline(text, loss_report));
        for failure in Failure::ALL {
            let outcome = loss_report.search_report(failure).outcome.as_ref();
            let name = loss_words::failure(text, failure);
            let result = loss_words::outcome_of(text, loss_report, failure);
            self.print_line(2, format!("{name:<28}{result}"));
            if let Some(Outcome::Violated { script, .. }) = outcome {
                self.print_link(|| script.clone());
            }
        }

        let advice = loss_words::advice(text, loss_report, self.report.cluster.known_brokers);
        self.print_line(2, advice.unwrap_or_default());
        self.print_line(2, loss_words::caveats(text, loss_report));
    }

    fn print_settings(&mut self) {
        let (report, text) = (self.report, self.text);
        self.print_heading(words::describe_recognized_formats(text, report));
        for row in &report.settings {
            let setting = kafka_names::setting(text, &row.name, row.known_value().unwrap_or("?"));
            let topics = words::some_names(text, row.topics.iter().cloned());
            let origin = words::describe_origin(text, report, &row.name, row.origin);
            self.print_line(1, format!("{setting:<42} {origin}  {topics}"));
        }

        for (name, source) in &report.software {
            self.print_line(1, format!("Read as {name} ({source})"));
        }
        self.print_line(1, words::describe_epochs(text, report).unwrap_or_default());
        if report.has_partitions() {
            self.print_line(1, say!(text, ImportLagAssumption));
        }
    }
}
