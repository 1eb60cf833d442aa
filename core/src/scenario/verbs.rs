//! Action verbs and their arguments, in the order of the language reference.

use super::form::{Kind, OFFSET_MAX, Param, Syntax};
use super::names::INT_MAX;

/// The keyword and parameters of an action or a start section line.
#[derive(Debug)]
pub(crate) struct Verb {
    pub word: &'static str,
    pub params: &'static [Param],
}

/// The maximum number of records in one produce call, and in a whole script.
pub const MAX_RECORDS: u64 = 100_000;
/// The maximum number of fetch round trips, messages or metadata changes in one step.
pub const MAX_ROUNDS: u64 = 1_000;

const LOSE: Kind = Kind::Word(&["request", "response", "both"]);
const ISOLATION: Kind = Kind::Word(&["read_uncommitted", "read_committed"]);
const REGISTRATION: Kind = Kind::Word(&["clean", "unclean"]);
const OFFSET: Kind = Kind::Number(0, OFFSET_MAX);
const EPOCH: Kind = Kind::Number(0, INT_MAX);
const ROUNDS: Kind = Kind::Number(1, MAX_ROUNDS);
pub(super) const RECORDS: Kind = Kind::Number(1, MAX_RECORDS);

const fn required(name: &'static str, kind: Kind) -> Param {
    Param {
        name,
        kind,
        syntax: Syntax::Required,
    }
}

const fn optional(name: &'static str, kind: Kind) -> Param {
    Param {
        name,
        kind,
        syntax: Syntax::Optional,
    }
}

const fn named(name: &'static str, kind: Kind) -> Param {
    Param {
        name,
        kind,
        syntax: Syntax::OptionalNamed,
    }
}

const fn required_named(name: &'static str, kind: Kind) -> Param {
    Param {
        name,
        kind,
        syntax: Syntax::RequiredNamed,
    }
}

const fn keyword(name: &'static str, kind: Kind) -> Param {
    Param {
        name,
        kind,
        syntax: Syntax::Keyword,
    }
}

const BROKER: Param = required("broker", Kind::Broker);
const FROM: Param = required("from", Kind::Node);
const TO: Param = required("to", Kind::Node);

macro_rules! verbs {
    ($($word:literal: $($param:expr),*;)*) => {
        &[$(Verb { word: $word, params: &[$($param),*] },)*]
    };
}

/// The keyword and parameters of every action that a script step can perform.
static VERBS: &[Verb] = verbs! {
    "produce": optional("records", RECORDS), named("acks", Kind::Acks), named("to", Kind::Broker),
        named("timeout", Kind::Time(0)), named("id", Kind::Name), named("producer", Kind::Name),
        named("seq", Kind::Number(0, INT_MAX)), named("retry-of", Kind::Name), named("lose", LOSE),
        named("transactional", Kind::Flag);
    "traffic": keyword("every", Kind::Time(1)), keyword("for", Kind::Time(1));
    "fetch": BROKER, named("rounds", ROUNDS), named("lose", Kind::Word(&["response"]));
    "pause-fetch": BROKER;
    "resume-fetch": BROKER;
    "slow-fetch": BROKER, required("delay", Kind::Time(0));
    "limit-fetch": BROKER, optional("records", RECORDS);
    "catch-up": BROKER;
    "stop": BROKER;
    "kill": BROKER;
    "power-loss": BROKER, required_named("keep", OFFSET);
    "start": BROKER, named("registration", REGISTRATION), named("no-wait", Kind::Flag);
    "bounce": BROKER, named("keep", OFFSET);
    "freeze": BROKER;
    "thaw": BROKER;
    "wipe": BROKER;
    "blackhole": BROKER;
    "reassign": required("replicas", Kind::Brokers);
    "cancel-reassignment": ;
    "retention": required("offset", OFFSET);
    "isolate": BROKER;
    "heal": BROKER;
    "heal-all": ;
    "cut-controller": BROKER;
    "heal-controller": BROKER;
    "cut": FROM, TO;
    "heal-link": FROM, TO;
    "slow": FROM, TO, required("latency", Kind::Time(1));
    "hold": FROM, TO;
    "release": FROM, TO, named("count", ROUNDS);
    "lose-next": FROM, TO;
    "kill-controller": ;
    "start-controller": ;
    "hold-alter-partition": BROKER;
    "release-alter-partition": BROKER;
    "lose-alter-partition": BROKER;
    "fence": BROKER;
    "unfence": BROKER;
    "hold-metadata": BROKER;
    "deliver-metadata": BROKER, named("count", ROUNDS);
    "elect": required("winner", Kind::Winner);
    "config": named("min.insync.replicas", Kind::Number(1, INT_MAX)),
        named("unclean.leader.election.enable", Kind::Bool);
    "propose-isr": required("isr", Kind::Brokers);
    "isr-check": BROKER;
    "consume": required("offset", OFFSET), named("from", Kind::Broker), named("epoch", EPOCH),
        named("isolation", ISOLATION);
    "list-offset": named("isolation", ISOLATION);
    "epoch-end": required("epoch", EPOCH), named("from", Kind::Broker);
    "restart-consumer": required("offset", OFFSET), named("epoch", EPOCH);
    "begin-transaction": ;
    "commit-transaction": ;
    "abort-transaction": ;
    "await-fenced": BROKER;
    "await-unfenced": BROKER;
    "await-isr": required("isr", Kind::Brokers);
    "await-ack": required("id", Kind::Name);
    "wait": required("time", Kind::Time(0));
    "check": ;
};

/// The syntax of the `start` line, which sets the partition's initial state.
pub(crate) static START: Verb = Verb {
    word: "start",
    params: &[
        named("leader", Kind::Leader),
        named("epoch", EPOCH),
        named("partition-epoch", EPOCH),
        named("isr", Kind::Brokers),
        named("elr", Kind::Brokers),
        named("last-known-elr", Kind::Brokers),
        named("open-transaction", OFFSET),
        named("recovering", Kind::Flag),
    ],
};

/// The syntax of a `broker` line, which sets one replica's initial state.
pub(crate) static BROKER_LINE: Verb = Verb {
    word: "broker",
    params: &[
        BROKER,
        named("log", Kind::Ranges),
        named("log-start", OFFSET),
        named("epochs", Kind::Starts),
        named("hw", OFFSET),
        named("down", Kind::Flag),
        named("clean", Kind::Flag),
    ],
};

/// The keywords of all actions, in the order of `docs/scenario-language.md`.
pub fn keywords() -> impl Iterator<Item = &'static str> {
    VERBS.iter().map(|verb| verb.word)
}

/// Looks up an action's syntax by its keyword, such as `kill`.
pub(crate) fn find(word: &str) -> Option<&'static Verb> {
    VERBS.iter().find(|verb| verb.word == word)
}

/// The syntax of `restart`, which is shorthand for `stop` and then `start`. Only text scripts have
/// it, not JSON.
pub(crate) static RESTART: Verb = Verb {
    word: "restart",
    params: &[BROKER, named("no-wait", Kind::Flag)],
};

/// Looks up an action's syntax by its keyword. Unlike [`find`], it also accepts the `restart`
/// shorthand.
pub(crate) fn find_in_script(word: &str) -> Option<&'static Verb> {
    find(word).or((word == RESTART.word).then_some(&RESTART))
}
