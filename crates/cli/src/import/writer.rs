//! Prints the lines of a plain-text report.

use highwater_i18n::Text;
use highwater_import::{ImportReport, Outage, PartitionHealth, text as words};
use highwater_lab::link::{self, Content, View};

use crate::error::Result;
use crate::terminal;

pub struct ReportWriter<'a> {
    pub report: &'a ImportReport,
    pub text: &'a Text,
    /// The base URL of links to the lab. `None` without `--links`.
    site: Option<String>,
    /// The first write error, if any. Lines are not buffered, because a report can be larger than its input.
    written: Result,
}

impl<'a> ReportWriter<'a> {
    pub fn new(report: &'a ImportReport, text: &'a Text, site: Option<String>) -> Self {
        ReportWriter {
            report,
            text,
            site,
            written: Ok(()),
        }
    }

    pub fn finish(self) -> Result {
        self.written
    }

    /// Adds a line after an empty one.
    pub fn heading(&mut self, heading: String) {
        self.line(0, format!("\n{heading}"));
    }

    /// Adds an indented line, unless it is empty.
    pub fn line(&mut self, level: usize, line: String) {
        if !line.is_empty() && self.written.is_ok() {
            self.written = terminal::print(&("  ".repeat(level) + line.trim_end() + "\n"));
        }
    }

    pub fn link(&mut self, script: impl FnOnce() -> Option<String>) {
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

    /// Prints a partition's name, its state and the line of the input that describes it.
    pub fn partition(&mut self, finding: &PartitionHealth) {
        let (report, text) = (self.report, self.text);
        let place = finding
            .at
            .map(|at| format!("({})", words::location(text, report, at)))
            .unwrap_or_default();
        let (name, state) = (finding.partition.name(), words::state(report, finding));
        self.line(1, format!("{name}  {state}  {place}"));
    }

    /// Prints a lab link that crashes the broker whose loss would affect the partition most.
    pub fn link_to_worst_crash(&mut self, finding: &PartitionHealth) {
        let (report, broker) = (self.report, finding.weakest.map(|(broker, _)| broker));
        self.link(|| report.script(finding, Outage::Crash, broker.as_slice()));
    }
}
