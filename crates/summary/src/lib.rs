//! Decides what to say about a run: the [`Answer`], and the full verdict with durability, then impact, then causes.
//!
//! The facts come from `highwater-core`, and `highwater-i18n` puts the findings into words.

pub mod answer;
mod availability;
mod cause;
mod delivery;
mod durability;
mod facts;
mod faults;
mod finding;
mod index;
mod interval;
mod notes;
pub mod prevention;
mod prominence;
mod read_stops;
mod stalls;
pub mod trial;
mod write_stops;

use highwater_core::sim::{Impact, Run, Verdict};

pub use answer::{Answer, AnswerJson, Part};
pub use cause::Cause;
use facts::Facts;
pub use facts::NOTICEABLE;
pub use faults::Faults;
pub use finding::{Finding, OutageScope, Records, Severity};
pub use index::{BrokerFault, ClusterStatus, ReplicaRole, RunIndex, StatusSpan};
pub use prominence::Prominence;

/// The findings of a run. None occurs twice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    /// The outcome in four parts, which comes before the findings.
    pub answer: Answer,
    /// The faults, roles and ISR throughout the run.
    pub index: RunIndex,
    /// The severity of the worst finding.
    pub severity: Severity,
    /// Whether records were lost, and if none were, the worst other problem.
    pub title: Vec<Finding>,
    /// The causes of the problem in the title, then other problems with their causes.
    pub details: Vec<Finding>,
}

impl Summary {
    /// Summarizes a run, given its verdict and impact.
    pub fn new(run: &Run, verdict: &Verdict, impact: &Impact) -> Summary {
        let index = RunIndex::new(run);
        let facts = Facts {
            run,
            index: &index,
            verdict,
            impact,
        };
        let stops = write_stops::write_stops(facts);
        // Each problem is a finding followed by its causes. Problems are added from most to least serious.
        let mut problems = Vec::from_iter(durability::losses(facts));
        problems.extend(
            verdict
                .cut_off
                .map(|end| vec![Finding::Incomplete, Finding::CutOff(end)]),
        );
        problems.extend(durability::unconfirmed_losses(facts));
        let states_durability = !problems.is_empty();
        problems.extend(durability::anomalies(facts));
        problems.extend(availability::final_outage(facts));
        problems.extend(delivery::unknown_outcomes(facts));
        problems.extend(availability::past_outages(facts, &stops));
        problems.extend(delivery::failures(facts));
        let standing = availability::standing_problems(facts);
        problems.extend(standing.iter().map(|finding| vec![finding.clone()]));
        problems.extend(stalls::stalls(facts));
        problems.extend(availability::lost_contact(facts));
        problems.extend(availability::unenforced_min_isr(facts));

        let uneventful = problems.is_empty();
        let mut title = Vec::new();
        if !states_durability {
            title.push(durability::no_loss(facts, uneventful));
        }
        if uneventful
            && stops.is_empty()
            && !impact.outages.is_empty()
            && impact
                .outages
                .iter()
                .all(|outage| availability::is_handover(facts, outage))
        {
            title.push(Finding::NoOutage);
        }
        let mut problems = problems.into_iter();
        let mut worst = problems.next().unwrap_or_default().into_iter();
        title.extend(worst.next());
        // A problem that persists at the end of the run often explains the title, so list it before unrelated ones.
        let rest = worst
            .chain(standing)
            .chain(durability::lossless_election(facts))
            .chain(problems.flatten())
            .chain(delivery::misdirected(facts))
            .chain(notes::notes(facts, uneventful));
        let mut details = Vec::new();
        for finding in rest {
            if !title
                .iter()
                .chain(&details)
                .any(|earlier| finding.repeats(earlier))
            {
                details.push(finding);
            }
        }
        let severity = title.iter().chain(&details).map(Finding::severity).max();
        let findings: Vec<&Finding> = title.iter().chain(&details).collect();
        Summary {
            answer: Answer::new(facts, &stops, &findings),
            severity: severity.unwrap_or(Severity::Neutral),
            title,
            details,
            index,
        }
    }
}
