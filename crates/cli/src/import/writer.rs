//! Prints the lines of the plain-text report of `highwater import`.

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
    /// The first write error, if any. Lines are printed one by one to save memory, so a write can
    /// fail mid-report.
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

    /// Returns the first write error, if any.
    pub fn finish(self) -> Result {
        self.written
    }

    pub fn print_heading(&mut self, heading: String) {
        self.print_line(0, format!("\n{heading}"));
    }

    /// Prints `line`, indented by two spaces per `level`. Does nothing if it is empty or an earlier
    /// write failed.
    pub fn print_line(&mut self, level: usize, line: String) {
        if !line.is_empty() && self.written.is_ok() {
            self.written = terminal::print(&("  ".repeat(level) + line.trim_end() + "\n"));
        }
    }

    /// With `--links`, prints a link that opens the script in the lab. Otherwise `script` is not
    /// called.
    pub fn print_link(&mut self, script: impl FnOnce() -> Option<String>) {
        if let Some(site) = &self.site
            && let Some(script) = script()
        {
            let query = link::write(&View {
                content: Content::Script(script),
                ..View::default()
            });
            self.print_line(3, format!("{site}{query}"));
        }
    }

    pub fn print_partition(&mut self, finding: &PartitionHealth) {
        let (report, text) = (self.report, self.text);
        let place = finding
            .at
            .map(|at| format!("({})", words::format_location(text, report, at)))
            .unwrap_or_default();
        let name = finding.partition.name();
        let state = words::format_partition_state(report, finding);
        self.print_line(1, format!("{name}  {state}  {place}"));
    }

    /// With `--links`, prints a link that crashes the ISR member whose crash harms the partition
    /// most. If `finding.weakest` names no such broker, the link shows the partition without a
    /// crash.
    pub fn print_worst_crash_link(&mut self, finding: &PartitionHealth) {
        let report = self.report;
        let broker = finding.weakest.map(|(broker, _)| broker);
        self.print_link(|| report.script(finding, Outage::Crash, broker.as_slice()));
    }
}
