//! Chooses which parts of two runs' results (data, copies, writes, reads) a lesson compares.

use highwater_summary::answer::Availability;
use highwater_summary::trial::AnswerDiff;
use highwater_summary::{Answer, Part, Severity};

/// Returns up to three parts to show. `Data` comes first if both runs have the same data loss. Next is the most serious
/// part that differs, where `Data` counts only if a run has a loss or a warning. Last comes the trade-off, if any: a part
/// that clearly favours the other run.
pub fn parts_to_compare(a: &Answer, b: &Answer) -> Vec<Part> {
    let diff = AnswerDiff::new(a, b);
    let is_harmful = |part| {
        let mut severities = [a, b].into_iter().map(|answer| answer.severity(part));
        severities.any(|severity| matches!(severity, Severity::Loss | Severity::Warning))
    };
    let is_clear = |part| match part {
        Part::Data | Part::Copies => is_harmful(part),
        Part::Writes => are_outages_far_apart(a.writes, b.writes),
        Part::Reads => are_outages_far_apart(a.reads, b.reads),
    };
    // Skip `Data` if neither run has a loss or a warning, so that an outage is shown instead of "nothing lost" beside
    // "nothing lost so far".
    let mut differing = (AnswerDiff::PARTS_BY_SERIOUSNESS.into_iter())
        .filter(|part| diff.differs(*part) && (*part != Part::Data || is_harmful(*part)));
    let main = differing.next();
    let cost = differing
        .find(|part| Some(diff.of(*part)) != main.map(|main| diff.of(main)) && is_clear(*part));
    let shares_loss = !diff.differs(Part::Data) && a.severity(Part::Data) == Severity::Loss;
    let parts = [shares_loss.then_some(Part::Data), main, cost];
    parts.into_iter().flatten().collect()
}

/// Whether exactly one outage is endless, or neither is and one [`Availability::delay`] is more than twice the other.
fn are_outages_far_apart(a: Availability, b: Availability) -> bool {
    if a.endless || b.endless {
        return a.endless != b.endless;
    }
    let (a, b) = (a.delay().0, b.delay().0);
    a.max(b) / 2 > a.min(b)
}
