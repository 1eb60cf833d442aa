//! Chooses which parts of two runs' results (data, copies, writes, reads) a lesson compares.

use highwater_summary::answer::Availability;
use highwater_summary::trial::AnswerDiff;
use highwater_summary::{Answer, Part, Severity};

/// Returns up to three parts to show, in this order: a data loss that both runs share, the most serious difference, and a
/// trade-off that clearly favours the other run. For example, run A loses data (`Data`), but run B blocks writes (`Writes`).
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
    // Skip a harmless difference in `Data`, such as "nothing lost" beside "nothing lost so far", because it would take the place
    // of a difference that matters, such as an outage.
    let mut differing = (AnswerDiff::PARTS_BY_SERIOUSNESS.into_iter())
        .filter(|part| diff.differs(*part) && (*part != Part::Data || is_harmful(*part)));
    let main = differing.next();
    let cost = differing
        .find(|part| Some(diff.of(*part)) != main.map(|main| diff.of(main)) && is_clear(*part));
    let shares_loss = !diff.differs(Part::Data) && a.severity(Part::Data) == Severity::Loss;
    let parts = [shares_loss.then_some(Part::Data), main, cost];
    parts.into_iter().flatten().collect()
}

/// Whether one run is clearly less available: its delay is more than twice as long, or only its outage never ends.
fn are_outages_far_apart(a: Availability, b: Availability) -> bool {
    if a.endless || b.endless {
        return a.endless != b.endless;
    }
    let (a, b) = (a.delay().0, b.delay().0);
    a.max(b) / 2 > a.min(b)
}
