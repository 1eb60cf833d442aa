//! Chooses the parts of the answer that a lesson shows under two runs.

use highwater_summary::trial::AnswerDiff;
use highwater_summary::{Answer, Part};

/// The most serious part that differs. In a trade-off, it is followed by the most serious part that favours the other run.
pub fn telling_parts(a: &Answer, b: &Answer) -> Vec<Part> {
    let diff = AnswerDiff::new(a, b);
    let cost = (AnswerDiff::BY_WEIGHT.into_iter())
        .find(|part| diff.differs(*part) && diff.of(*part) != diff.overall());
    diff.leading_part().into_iter().chain(cost).collect()
}
