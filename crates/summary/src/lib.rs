//! Summarizes a run. The [`RunIndex`] has its faults, roles, ISR and service outages (periods without writes or reads).
//! The [`Answer`] has the outcome for the application, in four [`Part`]s: data, copies, writes and reads.
//!
//! The facts come from `highwater-core`, and `highwater-i18n` puts the findings into words.

pub mod answer;
mod cause;
mod delay;
mod facts;
mod finding;
mod index;
mod interval;
mod limit;
pub mod losses;
mod outages;
pub mod prevention;
mod prominence;
pub mod scenes;
pub mod trial;

use highwater_core::sim::{Impact, Run, Verdict};

pub use answer::{Answer, AnswerJson, Part};
pub use cause::{Cause, FollowerFault, WaitCause};
use facts::Facts;
pub use facts::NOTICEABLE;
pub use finding::{Finding, LONG_WAIT, Records, Severity};
pub use index::{BrokerFault, ClusterStatus, ReplicaRole, RunIndex, StatusSpan};
pub use limit::Limit;
pub use outages::{HypotheticalSend, Service, ServiceOutage, ServiceOutages};
pub use prominence::Prominence;

/// What happened in a run, to the cluster (`index`) and to the application (`answer`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    /// The faults, replica roles, ISR and outages of writes and reads throughout the run.
    pub index: RunIndex,
    /// The run's effect on the application's data, copies, writes and reads.
    pub answer: Answer,
}

impl Summary {
    pub fn new(run: &Run, verdict: &Verdict, impact: &Impact) -> Summary {
        let index = RunIndex::new(run, verdict, impact);
        let answer = Answer::new(Facts {
            run,
            index: &index,
            verdict,
            impact,
        });
        Summary { index, answer }
    }
}
