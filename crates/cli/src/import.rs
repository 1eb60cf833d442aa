//! `highwater import`: reads Kafka tool output and config files, and reports what a failure would do.

mod assessment;
mod json;
mod text;

use highwater_core::scenario::normalize;
use highwater_i18n::Text;
use highwater_import::{Edit, MAX_BYTES, Report, Source, Target};

use crate::error::{Error, Result, reject};
use crate::input::Input;
use crate::link::Site;
use crate::overrides::{Overrides, parse_pair};
use crate::terminal;
use assessment::Assessment;

#[derive(clap::Args)]
pub struct Args {
    /// Tool output or config files of one cluster; `-` reads standard input
    #[arg(required = true, value_name = "FILE")]
    files: Vec<Input>,
    /// Report what happens if these brokers are stopped together
    #[arg(long, value_name = "BROKERS", value_delimiter = ',')]
    stop: Vec<u32>,
    /// Exit with status 1 if there is a risk
    ///
    /// With --stop: the stop harms a partition, or one is already offline or below min ISR. Without it: a partition is
    /// one failure away or worse, or one crash or network partition can lose a record. A partition or a setting that
    /// could not be read also counts, as does a topic that lists fewer partitions than its PartitionCount.
    #[arg(long)]
    fail_on_risk: bool,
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
        let report = highwater_import::import(&self.sources()?, &edits).map_err(|error| {
            Error::Input(highwater_import::text::error(&Text::english(), &error))
        })?;
        self.check_brokers(&report)?;
        let assessment = Assessment::new(report, self.stop);
        if self.json {
            terminal::print_json(&json::document(&assessment))?;
        } else {
            terminal::print(&text::render(
                &assessment,
                self.links.then(|| self.site.address()),
            ))?;
        }
        match assessment.risk() {
            Some(reason) if self.fail_on_risk => Err(Error::Risk(reason)),
            _ => Ok(()),
        }
    }

    fn sources(&self) -> Result<Vec<Source>> {
        let read = |input: &Input| {
            Ok(Source {
                name: input.to_string(),
                text: normalize::decode(&input.read(MAX_BYTES)?).into(),
            })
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
        let mut known: Vec<u32> = report.brokers.iter().map(|broker| broker.id).collect();
        known.sort_unstable();
        let unknown = self.stop.iter().filter(|id| !known.contains(id));
        reject(unknown.map(|id| match known[..] {
            [] => format!("--stop {id}: found no partitions, expected the output of `kafka-topics.sh --describe`"),
            _ => format!("--stop: found `{id}`, expected a broker that has a replica in the input: {known:?}"),
        }))
    }
}
