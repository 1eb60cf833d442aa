//! The doubts that the commands in a pasted terminal session raise about their output.

use std::collections::{BTreeMap, BTreeSet};

use crate::answer::Reason;
use crate::location::Location;

/// The part of a cluster's state that a command prints.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    Partitions,
    /// `describe --status`, whose facts `Replication` shows too.
    QuorumStatus,
    /// `describe --replication`.
    Replication,
    Nodes,
    Configs,
}

/// A command's effect on the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// It adds a topic, whose settings are read from the command.
    Creation,
    /// It changes settings, replicas or leaders.
    Alteration,
    /// It may stop a node, or change the quorum.
    Stop,
    /// It may stop a node abruptly, which the output that follows does not show at once.
    Crash,
    Start,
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
    pub uses_bootstrap_server: bool,
}

#[derive(Default)]
pub struct Transcript {
    commands: BTreeMap<Location, CommandFacts>,
    shown: BTreeSet<Subject>,
    /// The subjects that a visible command printed without a filter. Filters hide nothing about them.
    complete: BTreeSet<Subject>,
    selection: Option<Location>,
    filters: BTreeMap<Subject, Location>,
    /// The commands that printed nothing, unless later output makes up for it.
    silent: BTreeMap<Subject, Location>,
    /// The commands whose output went to a file or another program.
    redirected: BTreeMap<Subject, Location>,
    /// The changes that are newer than each subject's output.
    stale: BTreeMap<Subject, Location>,
    creation: Option<Location>,
    crash: Option<Location>,
    partial_roster: Option<Location>,
    /// A line which shows that a server is down, without its node id.
    pub unnamed_outage: Option<Location>,
}

impl Transcript {
    pub fn add_command(&mut self, at: Location, facts: CommandFacts) {
        self.commands.insert(at, facts);
    }

    /// The facts about the command that printed the line `at`.
    pub fn command_above(&self, at: Location) -> CommandFacts {
        let start = Location { line: 0, ..at };
        let command = self.commands.range(start..=at).next_back();
        command.map(|(_, facts)| *facts).unwrap_or_default()
    }

    pub fn is_filtered(&self, at: Location) -> bool {
        self.command_above(at).is_filtered
    }

    pub fn add_partial_roster(&mut self, at: Location) {
        self.partial_roster.get_or_insert(at);
    }

    pub fn add_filter(&mut self, at: Location, subject: Subject, filter: Filter) {
        match filter {
            Filter::Topics => self.selection = Some(at),
            // A filtered list of nodes hides nothing if it still names every broker. See `add_partial_roster`.
            Filter::Lines if subject == Subject::Nodes => {}
            Filter::Lines => _ = self.filters.insert(subject, at),
        }
    }

    pub fn add_missing_output(&mut self, at: Location, subject: Subject, is_redirected: bool) {
        if is_redirected {
            self.redirected.insert(subject, at);
        } else {
            self.silent.insert(subject, at);
        }
    }

    /// Records output that no visible command asks for, as from `cat`. It may be old or filtered.
    pub fn add_output(&mut self, subject: Subject) {
        self.shown.insert(subject);
        self.silent.remove(&subject);
    }

    /// Records the output of the command at `at`, which replaces what was printed before a change in the same source.
    pub fn add_fresh_output(&mut self, at: Location, subject: Subject, is_complete: bool) {
        if is_complete || !self.complete.contains(&subject) {
            self.stale
                .retain(|other, change| *other != subject || change.source != at.source);
        }
        if is_complete {
            self.complete.insert(subject);
            self.creation = self.creation.filter(|_| subject != Subject::Partitions);
        }
    }

    pub fn add_change(&mut self, at: Location, change: Change) {
        match change {
            Change::Creation => self.creation = Some(at),
            Change::Start => self.crash = None,
            Change::Crash => self.crash = Some(at),
            Change::Alteration | Change::Stop => {}
        }
        if matches!(change, Change::Alteration | Change::Stop | Change::Crash) {
            self.stale.insert(Subject::Partitions, at);
        }
        if matches!(change, Change::Stop | Change::Crash)
            && self.shown.contains(&Subject::QuorumStatus)
        {
            self.stale.insert(Subject::QuorumStatus, at);
        }
    }

    /// The reasons that rule out "safe" for a running cluster. `shows_configs` is whether the input shows each topic's
    /// configs, so that a command about configs can hide nothing.
    pub fn doubts(&self, shows_configs: bool) -> Vec<Reason> {
        let matters = |subject: &Subject| *subject != Subject::Configs || !shows_configs;
        let filters = self.filters.iter();
        let filters = filters
            .filter(|(subject, _)| matters(subject) && !self.complete.contains(subject))
            .map(|(subject, at)| match subject {
                Subject::Partitions => Reason::Filtered(*at),
                _ => Reason::Piped(*at),
            });
        let unseen = self.redirected.iter();
        let missing = unseen
            .filter(|(subject, _)| !self.shown.contains(subject))
            .chain(&self.silent)
            .filter(|(subject, _)| matters(subject))
            .map(|(_, at)| Reason::NoOutput(*at));
        let change = self.crash.or(self.stale.values().next().copied());
        let hides_node = !self.complete.contains(&Subject::Nodes);
        let roster = self.partial_roster.filter(|_| hides_node);
        let others = [
            self.unnamed_outage.map(Reason::UnnamedOutage),
            change.map(Reason::Changed),
            roster.map(Reason::Piped),
        ];
        let others = others.into_iter().flatten();
        others.chain(missing).chain(filters).collect()
    }

    /// The further reasons against a stop, which can harm topics that the output does not include.
    pub fn doubts_about_stop(&self) -> Vec<Reason> {
        let is_partial = !self.complete.contains(&Subject::Partitions);
        let selection = self.selection.filter(|_| is_partial).map(Reason::Filtered);
        let creation = self.creation.map(Reason::Changed);
        selection.into_iter().chain(creation).collect()
    }
}
