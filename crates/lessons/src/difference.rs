//! Chooses the parts of the answer that a lesson shows under two runs.

use highwater_summary::answer::Availability;
use highwater_summary::trial::AnswerDiff;
use highwater_summary::{Answer, Part, Severity};

/// Returns up to three parts, in this order: the data if both runs have the same loss, the most serious part that
/// differs, and, in a trade-off, the most serious part that clearly favours the other run.
pub fn parts_to_compare(a: &Answer, b: &Answer) -> Vec<Part> {
    let diff = AnswerDiff::new(a, b);
    let is_harmful = |part| {
        let mut severities = [a, b].into_iter().map(|answer| answer.severity(part));
        severities.any(|severity| matches!(severity, Severity::Loss | Severity::Warning))
    };
    let is_clear = |part| match part {
        Part::Data | Part::Copies => is_harmful(part),
        Part::Writes => are_far_apart(a.writes, b.writes),
        Part::Reads => are_far_apart(a.reads, b.reads),
    };
    // Skip a harmless data difference ("nothing lost", "nothing lost so far") to show the outage behind it instead.
    let mut differing = (AnswerDiff::BY_WEIGHT.into_iter())
        .filter(|part| diff.differs(*part) && (*part != Part::Data || is_harmful(*part)));
    let main = differing.next();
    let cost = differing
        .find(|part| Some(diff.of(*part)) != main.map(|main| diff.of(main)) && is_clear(*part));
    let shares_loss = !diff.differs(Part::Data) && a.severity(Part::Data) == Severity::Loss;
    let parts = [shares_loss.then_some(Part::Data), main, cost];
    parts.into_iter().flatten().collect()
}

/// Whether exactly one of the outages is endless or, if neither is, one delay is more than twice the other.
fn are_far_apart(a: Availability, b: Availability) -> bool {
    if a.endless || b.endless {
        return a.endless != b.endless;
    }
    let (a, b) = (a.delay().0, b.delay().0);
    a.max(b) / 2 > a.min(b)
}
