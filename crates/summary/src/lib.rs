//! Summarizes a run. The [`RunIndex`] has its faults, roles and ISR, and [`ServiceOutages`] its
//! periods without writes or reads. The [`Answer`] has the outcome for the application, in four
//! [`Part`]s: data, copies, writes and reads.
//!
//! The facts come from `highwater-core`, and `highwater-i18n` puts the findings into words.
//!
//! | Question | Type |
//! |---|---|
//! | Who was elected, and how? | [`Election`], in a [`PartitionChange`] |
//! | What is wrong with a broker? | [`BrokerFault`] |
//! | When was each record lost, and why? | [`Losses`], [`answer::Loss`] |
//! | What held writes or reads up at one moment? | [`Waits`], with a [`WaitReason`] for each period |
//! | What happened, in order, and what did it mean? | [`entry::EntryList`], with a [`Phase`] for each part of a wait |
//! | What will end an outage? | [`forecast::Forecast`] |
//! | Do two replicas have the same records? | [`logs`] |
//! | Which duration does a client show under traffic? | [`ClientDelay`] |
//! | What explains a tile? | [`answer::Explanation`], [`Finding`] |
//! | Which problem remains, and what prevents it? | [`prevention`] |
//! | What do the tiles say, and is run B better or worse? | [`results::Results`], [`results::Effect`] |
//! | Why did a toggle change the result? | [`flip::Flip`] |
//! | Which events matter, and where does a row of Story begin? | [`Prominence`], [`scenes`] |
//! | What was true at an instant of live play? | [`History`] |

pub mod answer;
mod cause;
mod client_delay;
mod consumer_reset;
mod delay;
pub mod entry;
mod exit;
mod facts;
mod finding;
pub mod flip;
pub mod forecast;
mod history;
mod hw_holds;
mod in_sync;
mod index;
mod interval;
pub mod logs;
pub mod losses;
mod outages;
pub mod prevention;
mod prominence;
mod read_delay;
pub mod results;
pub mod scenes;
mod send_failure;
pub mod setting_names;
mod start_gap;
#[cfg(test)]
mod test_runs;
mod timeout;
pub mod trial;
mod waits;

use highwater_core::kafka::ids::SendId;
use highwater_core::kafka::map::Map;
use highwater_core::sim::{self, Impact, Run, Verdict};

pub use answer::{Answer, AnswerJson, Part};
pub use cause::{Candidacy, Exclusion, ExclusionReason, FollowerFault, Phase, WaitReason};
pub use client_delay::{ClientDelay, ClientDelays, DelayKind};
pub use consumer_reset::ConsumerReset;
pub use exit::{BrokerExit, ExitReason};
use facts::Facts;
pub use facts::{LONG_WAIT, NOTICEABLE};
pub use finding::{
    Expiry, FailureFinding, Finding, IsrShortfall, LossFinding, NoteFinding, OutageFinding,
    OutcomeFinding, RecordFinding, Records, SendLimit, Severity,
};
pub use history::{History, ServiceState};
pub use hw_holds::HwHold;
pub use in_sync::in_sync_without;
pub use index::{
    BrokerFault, ClusterStatus, Election, ElectionKind, Fault, FaultKind, PartitionChange,
    ReplicaRole, RunIndex,
};
pub use interval::Interval;
use losses::Losses;
pub use outages::{Service, ServiceOutage, ServiceOutages, SlowAck};
pub use prominence::Prominence;
pub use send_failure::SendFailure;
pub use start_gap::StartGap;
pub use timeout::Timeout;
pub use waits::{WaitPeriod, Waits};

/// Everything that is derived from a run's events, before any view is built.
#[derive(Clone, Debug)]
pub struct Analysis {
    /// The outcome of each record.
    pub verdict: Verdict,
    /// The partition's outages, and how long each send and read waited.
    pub impact: Impact,
    pub summary: Summary,
}

impl Analysis {
    pub fn of(run: &Run) -> Analysis {
        let verdict = sim::verdict(run);
        let impact = Impact::new(run, &verdict);
        let summary = Summary::new(run, &verdict, &impact);
        Analysis {
            verdict,
            impact,
            summary,
        }
    }
}

/// The course of a run, for the cluster (`index`) and for the application (`answer`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    /// The faults, replica roles and ISR throughout the run.
    pub index: RunIndex,
    /// The periods in which the producer could get no ack, or the consumer no committed record.
    pub outages: ServiceOutages,
    /// The reason that writes and reads waited, at each moment of an outage or a record's wait.
    pub waits: Waits,
    pub losses: Losses,
    /// The duration that each client shows at each moment of live play.
    pub delays: ClientDelays,
    /// The run's effect on the application's data, copies, writes and reads.
    pub answer: Answer,
    failures: Map<SendId, SendFailure>,
}

impl Summary {
    fn new(run: &Run, verdict: &Verdict, impact: &Impact) -> Summary {
        let index = RunIndex::new(run);
        let failures = SendFailure::of_sends(run.infrequent_events());
        let facts = Facts {
            run,
            index: &index,
            verdict,
            impact,
            failures: &failures,
        };
        let mut outages = ServiceOutages::new(facts);
        let waits = Waits::new(facts, &outages);
        let losses = Losses::new(facts);
        let pauses = client_delay::pauses::find(facts, &outages, &losses);
        outages.paused_reads = outages.reads_as_pauses(facts, &waits, &pauses);
        let delays = ClientDelays::new(facts, &outages, &losses, &pauses);
        Summary {
            answer: Answer::new(facts, &outages, &waits, &losses, &pauses, &delays),
            delays,
            losses,
            outages,
            waits,
            index,
            failures,
        }
    }
}
