//! `highwater import`: reads Kafka tool output and config files, and reports what a failure would do.

mod json;
mod ladders;
mod results;
mod text;

use highwater_core::scenario::normalize;
use highwater_i18n::Text;
use highwater_import::{
    Answer, Edit, ImportError, MAX_BYTES, Report, Source, Target, text as words,
};

use crate::error::{Error, Result, reject};
use crate::input::Input;
use crate::link::Site;
use crate::overrides::{Overrides, parse_pair};
use crate::terminal;
use results::Results;

#[derive(clap::Args)]
pub struct Args {
    /// Tool output or config files of one cluster; `-` reads standard input
    #[arg(required = true, value_name = "FILE")]
    files: Vec<Input>,
    /// Report what happens if these brokers are stopped together
    #[arg(long, value_name = "BROKERS", value_delimiter = ',')]
    stop: Vec<u32>,
    /// Exit with status 1 if the answer is "at risk" or "unknown"
    ///
    /// At risk, with --stop: the stop harms a partition or the controller quorum, or a partition is already offline or
    /// below min ISR. Without it: a partition is one failure away or worse, or one crash or network partition can lose
    /// a record. Unknown: the input is incomplete, or the answer depends on a setting that it does not show.
    #[arg(long)]
    fail_on_risk: bool,
    /// Skip the failure ladders, which take seconds and do not affect --stop
    #[arg(long)]
    no_ladders: bool,
    /// Leave out the topics that match; `*` is any text and `?` one character. Repeatable
    #[arg(long, value_name = "GLOB", value_delimiter = ',')]
    ignore_topic: Vec<String>,
    #[command(flatten)]
    overrides: Overrides,
    /// Like --set, but topics that have their own value keep it
    #[arg(long, value_name = "NAME=VALUE", value_parser = parse_pair)]
    assume: Vec<(String, String)>,
    /// Add links that open the findings in the lab
    #[arg(long)]
    links: bool,
    #[command(flatten)]
    site: Site,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

impl Args {
    pub fn execute(self) -> Result {
        let edits = self.edits()?;
        let report =
            highwater_import::import_ignoring(&self.sources()?, &edits, &self.ignore_topic)
                .map_err(refusal)?;
        self.check_brokers(&report)?;
        let results = Results::new(report, &self.stop, !self.no_ladders);
        if self.json {
            terminal::print_json(&json::document(&results))?;
        } else {
            text::print(&results, self.links.then(|| self.site.address()))?;
        }
        let Some(reason) = results
            .assessment()
            .reasons
            .first()
            .filter(|_| self.fail_on_risk)
        else {
            return Ok(());
        };
        let message = text::reason(&results.report, reason);
        Err(if reason.answer() == Answer::Risk {
            Error::Risk(message)
        } else {
            Error::Unknown(message)
        })
    }

    fn sources(&self) -> Result<Vec<Source>> {
        let mut total = 0;
        let read = |input: &Input| {
            let source = Source {
                name: input.to_string(),
                text: normalize::decode(&input.read(MAX_BYTES)?).into(),
            };
            total += source.text.len();
            if total > MAX_BYTES {
                return Err(refusal(ImportError::TooLarge));
            }
            Ok(source)
        };
        self.files.iter().map(read).collect()
    }

    fn edits(&self) -> Result<Vec<Edit>> {
        let mut edits = Vec::new();
        for (option, target, pairs) in [
            ("--assume", Target::Cluster, &self.assume),
            ("--set", Target::Everywhere, &self.overrides.pairs),
        ] {
            for (name, value) in pairs {
                let edit = Edit {
                    target: target.clone(),
                    name: name.clone(),
                    value: value.clone(),
                };
                edit.validate()
                    .map_err(|error| Error::Input(format!("{option} {name}={value}: {error}")))?;
                edits.push(edit);
            }
        }
        Ok(edits)
    }

    /// A mistyped id must not pass as a broker that is safe to stop.
    fn check_brokers(&self, report: &Report) -> Result {
        if let Some(id) = self.stop.first()
            && !report.has_partitions()
            && report.ignored.is_empty()
        {
            return Err(Error::Input(format!(
                "--stop {id}: found no partitions, expected the output of `kafka-topics.sh --describe`"
            )));
        }
        let known = &report.cluster.nodes;
        let unknown = self.stop.iter().filter(|id| !known.contains(id));
        reject(
            unknown.map(|id| {
                format!("--stop: found `{id}`, expected a broker in the input: {known:?}")
            }),
        )
    }
}

fn refusal(error: ImportError) -> Error {
    Error::Input(words::error(&Text::english(), &error))
}
