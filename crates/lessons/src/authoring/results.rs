//! The two lines under a comparison. They answer the same question, one for each run.

use highwater_core::sim::RecordVerdict;
use highwater_diagram::side::Side;
use highwater_diagram::with_non_breaking_durations;
use highwater_i18n::answer::{Part, format_part};
use highwater_i18n::{Text, say};
use highwater_lab::session::RunResult;

use super::annotation::{AnnotationKind, Annotations};
use super::diagnostic::Source;
use crate::clip::LessonClip;
use crate::query::Value;

fn written(annotations: &Annotations) -> [Option<String>; 2] {
    Side::BOTH.map(|side| annotations.get(AnnotationKind::Result, side.letter()))
}

/// Checks that a step has a result for both runs or for neither, and that the two differ.
pub fn check(annotations: &Annotations, source: &mut Source) {
    let message = match written(annotations) {
        [Some(a), Some(b)] if a == b => {
            "`@result A` and `@result B` are the same; say what differs"
        }
        [Some(_), None] => "`@result A` needs `@result B` in the same step",
        [None, Some(_)] => "`@result B` needs `@result A` in the same step",
        _ => return,
    };

    if let Some(result) = annotations
        .iter()
        .find(|one| one.kind == AnnotationKind::Result)
    {
        source.error_on_line(result.line, message);
    }
}

/// Returns the author's two lines, or else the most serious difference between the runs, if there
/// is one.
pub fn lines(
    annotations: &Annotations,
    runs: [&RunResult; 2],
    clip: &LessonClip,
    text: &Text,
) -> Option<[String; 2]> {
    if let [Some(a), Some(b)] = written(annotations) {
        return Some([a, b]);
    }

    let data = [losses, duplicates].map(|line| runs.map(|run| line(run, text)));
    // Lanes already show the waits.
    let waits: &[Part] = if clip.lanes.is_none() {
        &[Part::Writes, Part::Reads]
    } else {
        &[]
    };
    let waits = waits
        .iter()
        .map(|part| runs.map(|run| availability(run, *part, text)));
    let lines = data.into_iter().chain(waits).find(|[a, b]| a != b)?;

    let has_ended = runs.iter().all(|run| run.end() <= clip.outcome);
    if has_ended {
        Some(lines)
    } else {
        Some(lines.map(|line| say!(text, ResultLater, what = line)))
    }
}

fn losses(run: &RunResult, text: &Text) -> String {
    match names(run.verdict.acknowledged_lost(), text) {
        Some(list) => say!(text, ResultLost, list = list),
        None => say!(text, ResultNoLoss),
    }
}

fn duplicates(run: &RunResult, text: &Text) -> String {
    match names(
        run.verdict
            .records
            .iter()
            .filter(|record| record.duplicated),
        text,
    ) {
        Some(list) => say!(text, ResultDuplicated, list = list),
        None => say!(text, ResultNoDuplicate),
    }
}

fn availability(run: &RunResult, part: Part, text: &Text) -> String {
    let words = format_part(text, run.answer(), part);
    with_non_breaking_durations(&say!(
        text,
        AnswerLine,
        name = words.name,
        value = words.value
    ))
}

/// Lists the records, or returns `None` if there are none.
fn names<'a>(records: impl Iterator<Item = &'a RecordVerdict>, text: &Text) -> Option<String> {
    let numbers: Vec<_> = records.map(|record| record.record).collect();
    (!numbers.is_empty()).then(|| Value::Records(numbers).localized(text))
}
