//! The doubts that the commands in a pasted terminal session raise about their output.
//!
//! Output may be missing or filtered, or a command may have changed the cluster. The readers
//! collect the evidence, and [`Transcript::doubts`] reports what other output has not resolved.

use std::collections::{BTreeMap, BTreeSet};

use crate::answer::Reason;
use crate::location::Location;
use crate::partition::Partition;

/// The part of a cluster's state that a command prints.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OutputKind {
    Partitions,
    /// `describe --status`, whose facts `Replication` shows too.
    QuorumStatus,
    /// `describe --replication`.
    Replication,
    Nodes,
    Configs,
    Features,
}

/// A command's effect on the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// It adds a topic, whose settings are read from the command.
    Creation,
    /// It is not known to be harmless, so it may have done anything.
    Other,
}

/// How a command limits its output.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Filter {
    /// An option such as `--topic` selects whole topics.
    Topics,
    /// A program such as `grep` may drop any line.
    Lines,
}

/// The facts about a command that affect how its output is read.
#[derive(Clone, Copy, Default)]
pub struct CommandFacts {
    pub is_filtered: bool,
    /// Whether it prints a file, whose content may be of any age.
    pub prints_file: bool,
    pub uses_bootstrap_server: bool,
}

/// Tracks the output, filters and changes of the commands in the input.
#[derive(Default)]
pub struct Transcript {
    // Which commands and output the input has.
    /// Each command, by its first line.
    pub commands: BTreeMap<Location, CommandFacts>,
    /// The kinds of output anywhere in the input.
    shown: BTreeSet<OutputKind>,
    /// The kinds of output that a visible command printed without a filter. Filters hide nothing
    /// about them.
    complete: BTreeSet<OutputKind>,

    // Output that is filtered or missing.
    /// The last command that lists only some topics.
    topic_filter: Option<Location>,
    /// For each kind, the last command whose output passed through a filter such as `grep`.
    filters: BTreeMap<OutputKind, Location>,
    /// The commands that printed nothing, unless later output makes up for it.
    pub without_output: BTreeMap<OutputKind, Location>,
    /// The commands whose output went to a file or another program.
    pub redirected: BTreeMap<OutputKind, Location>,
    /// The first command whose listing may omit a container or pod that has stopped.
    pub listing_without_stopped: Option<Location>,
    /// The first line of output that no reader understood.
    unread: Option<Location>,

    // Changes to the cluster.
    /// The last command that creates a topic, unless a complete list of partitions follows it.
    creation: Option<Location>,
    /// The first other command that is not known to be harmless. No later output cancels it,
    /// because the ISR lists a dead broker until its session expires.
    change: Option<Location>,

    // Signs of trouble in the output itself.
    /// The first filtered list of nodes that omits a broker with a replica.
    pub partial_node_list: Option<Location>,
    /// A line which shows that a server is down, without its node id.
    pub unnamed_outage: Option<Location>,
    /// The containers that have ended without an error, and that may be brokers.
    pub clean_exits: Vec<Location>,
    /// The first row of a listing that started within the last minute.
    pub recent_start: Option<Location>,
    /// Each listing of the whole cluster, with its number of brokers.
    pub listed_brokers: Vec<(Location, usize)>,
    /// A list of the running nodes that has no broker with a replica.
    pub node_list_without_brokers: Option<Location>,
    /// Whether some output shows trouble that later output of the same kind does not.
    pub shows_recovery: bool,
}

impl Transcript {
    /// The facts about the command that printed the line `at`.
    pub fn command_above(&self, at: Location) -> CommandFacts {
        let start = Location { line: 0, ..at };
        let command = self.commands.range(start..=at).next_back();
        command.map(|(_, facts)| *facts).unwrap_or_default()
    }

    /// A broker that shuts down cleanly leaves its ISRs first, so its exit is no cause for doubt if
    /// the cluster is described only afterwards. `partitions` is in the order of the input.
    pub fn judge_clean_exits(&mut self, partitions: &[(Location, Partition)]) {
        let first = partitions.iter().find(|(_, it)| !it.from_log);
        let (Some(&exit), Some((at, _))) = (self.clean_exits.last(), first) else {
            return;
        };

        let facts = self.command_above(*at);
        // kcat's own output says that it lists one topic.
        let has_filter = self.topic_filter.is_some_and(|it| it <= *at);
        let may_be_older =
            facts.prints_file && self.commands.keys().any(|it| exit < *it && it < at);
        let described = partitions.iter().map(|(at, _)| at);
        let mut places = self.clean_exits.iter().chain(described);
        let is_below = exit < *at && places.all(|it| it.source == exit.source);
        if !is_below || facts.is_filtered || has_filter || may_be_older {
            self.unnamed_outage.get_or_insert(exit);
        }
    }

    pub fn add_filter(&mut self, at: Location, kind: OutputKind, filter: Filter) {
        match filter {
            Filter::Topics => self.topic_filter = Some(at),
            // A filtered list of nodes hides nothing if it still names every broker. See
            // `partial_node_list`.
            Filter::Lines if kind == OutputKind::Nodes => {}
            Filter::Lines => _ = self.filters.insert(kind, at),
        }
    }

    pub fn add_unread(&mut self, at: Location) {
        self.unread = Some(self.unread.map_or(at, |first| first.min(at)));
    }

    /// Records that the input shows output of a kind, whatever printed it.
    pub fn add_output(&mut self, kind: OutputKind) {
        self.shown.insert(kind);
        self.without_output.remove(&kind);
    }

    /// Records that a visible query printed its output without a filter.
    pub fn add_complete_output(&mut self, kind: OutputKind) {
        self.complete.insert(kind);
        if kind == OutputKind::Partitions {
            self.creation = None;
        }
    }

    pub fn add_change(&mut self, at: Location, change: Change) {
        match change {
            // Earlier output stays true, but lacks a topic that a stop could harm.
            Change::Creation => self.creation = Some(at),
            Change::Other => _ = self.change.get_or_insert(at),
        }
    }

    /// The reasons that rule out "safe" for a cluster of `brokers`. `shows_configs` is whether the
    /// input shows each topic's configs, so that a command about configs can hide nothing.
    pub fn doubts(&self, shows_configs: bool, brokers: usize) -> Vec<Reason> {
        let matters = |kind: &OutputKind| match kind {
            OutputKind::Configs => !shows_configs,
            // Without this output, the release is an unknown setting.
            OutputKind::Features => false,
            _ => true,
        };

        let filters = self
            .filters
            .iter()
            .filter(|(kind, _)| matters(kind) && !self.complete.contains(kind))
            .map(|(kind, at)| match kind {
                OutputKind::Partitions => Reason::Filtered(*at),
                _ => Reason::Piped(*at),
            });

        let missing = self
            .redirected
            .iter()
            .filter(|(kind, _)| !self.shown.contains(kind))
            .chain(&self.without_output)
            .filter(|(kind, _)| matters(kind))
            .map(|(_, at)| Reason::NoOutput(*at));

        let has_whole_list = self.complete.contains(&OutputKind::Nodes);
        let partial_list = self.partial_node_list.filter(|_| !has_whole_list);
        let short_listing = self.listed_brokers.iter().find(|(_, n)| *n < brokers);
        let others = [
            self.unnamed_outage.map(Reason::UnnamedOutage),
            self.change.map(Reason::Changed),
            self.unread.map(Reason::UnreadOutput),
            self.listing_without_stopped.map(Reason::OmitsStopped),
            self.recent_start.map(Reason::RecentStart),
            short_listing.map(|(at, _)| Reason::ShortListing(*at)),
            partial_list.map(Reason::Piped),
            self.node_list_without_brokers.map(Reason::NoBrokerListed),
        ];
        let others = others.into_iter().flatten();
        others.chain(missing).chain(filters).collect()
    }

    /// The further reasons against a stop, which can harm topics that the output does not include.
    pub fn doubts_about_stop(&self) -> Vec<Reason> {
        let mut doubts = Vec::new();
        if !self.complete.contains(&OutputKind::Partitions) {
            doubts.extend(self.topic_filter.map(Reason::Filtered));
        }
        doubts.extend(self.creation.map(Reason::Changed));
        doubts
    }
}
