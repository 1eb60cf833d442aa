//! A comparison of the outcomes of runs A and B. It is shown below a lesson step's figure.

use highwater_core::sim::Instant;
use highwater_diagram::with_non_breaking_durations;
use highwater_i18n::answer::{self, Part};
use highwater_i18n::say;
use highwater_lessons::difference::parts_to_compare;
use leptos::prelude::*;

use crate::components::verdict::severity_class;
use crate::i18n::use_text;
use crate::store::use_lab;

#[component]
pub fn RunOutcomeComparison(
    /// The instant at which the step's playback stops, which may be before the runs end.
    playback_end: Instant,
    /// Leaves out the results about time, which the lanes show.
    has_lanes: bool,
) -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let runs = untrack(|| [lab.result(false), lab.result(true)]);
    let mut parts = parts_to_compare(runs[0].answer(), runs[1].answer());
    parts.retain(|part| !has_lanes || matches!(part, Part::Data | Part::Copies));
    let has_ended = runs.iter().all(|run| run.end() <= playback_end);
    let result = |side: usize, letter: char| {
        let lines = parts.iter().map(|part| {
            let words = answer::format_part(text, runs[side].answer(), *part);
            let line = say!(text, AnswerLine, name = words.name, value = words.value);
            // A note describes the end of the run, so omit it while the figure shows an earlier instant.
            let note = has_ended.then(|| view! { " "<small>{with_non_breaking_durations(&words.note)}</small> });
            view! { <dd class=severity_class(words.severity)><strong>{with_non_breaking_durations(&line)}</strong>{note}</dd> }
        });
        view! { <dl><dt>{letter}</dt>{lines.collect_view()}</dl> }
    };
    let heading = match has_ended {
        true => say!(text, LessonWholeRuns),
        false => say!(text, LessonLater),
    };
    (!parts.is_empty()).then(|| {
        view! {
            <div class="lesson-difference" role="group" aria-label=heading.clone()>
                <p class="quiet" aria-hidden="true">{heading.clone()}</p>
                {result(0, 'A')}
                {result(1, 'B')}
            </div>
        }
    })
}
