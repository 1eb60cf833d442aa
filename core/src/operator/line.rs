//! One line of a log file.

use super::clock;
use crate::kafka::ids::{BrokerId, EventId, Millis};
use core::fmt;

/// The process that a log line or metric belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Origin {
    /// The active controller.
    Controller,
    /// A broker.
    Broker(BrokerId),
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Origin::Controller => f.write_str("controller"),
            Origin::Broker(broker) => write!(f, "broker {broker}"),
        }
    }
}

/// The severity of a log line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Level {
    /// Normal operation.
    Info,
    /// A possible problem.
    Warn,
    /// Something failed.
    Error,
}

impl Level {
    /// The level's name in log4j.
    pub fn name(self) -> &'static str {
        match self {
            Level::Info => "INFO",
            Level::Warn => "WARN",
            Level::Error => "ERROR",
        }
    }
}

/// A line of a log file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The line's timestamp.
    pub at: Millis,
    /// The event that produced the line.
    pub event: EventId,
    /// The process that logged the line.
    pub origin: Origin,
    /// The line's severity.
    pub level: Level,
    /// The message text.
    pub message: String,
    /// The name of the log4j logger, which is printed at the end of the line.
    pub logger: &'static str,
    /// The exception printed on the next line, if any.
    pub exception: Option<String>,
}

impl Line {
    /// The file that receives this line under Kafka's default logging configuration.
    pub fn file(&self) -> &'static str {
        match (self.origin, self.logger) {
            (Origin::Controller, _) => "controller.log",
            (_, "state.change.logger") => "state-change.log",
            _ => "server.log",
        }
    }
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let stamp = clock::stamp(self.at);
        let level = self.level.name();
        write!(f, "[{stamp}] {level} {} ({})", self.message, self.logger)?;
        match &self.exception {
            Some(exception) => write!(f, "\n{exception}"),
            None => Ok(()),
        }
    }
}
