//! The output of `highwater run --story`.

use highwater_core::scenario::Script;
use highwater_core::sim::{Impact, Run, Verdict};
use highwater_diagram::part::Parts;
use highwater_diagram::story::{Story, StorySource};
use highwater_diagram::timeline::Timeline;
use highwater_diagram::view::Source;
use highwater_i18n::Text;
use highwater_summary::Summary;
use highwater_summary::scenes::Scenes;

/// Formats the run's key moments (the scenes of the lab's Story view) as titles with their details
/// indented below.
pub fn format_scenes(
    text: &Text,
    script: &Script,
    run: &Run,
    verdict: &Verdict,
    impact: &Impact,
    summary: &Summary,
) -> String {
    let source = StorySource {
        source: Source {
            run,
            index: &summary.index,
            timeline: &Timeline::new(run, verdict, impact, summary, None),
            name: String::new(),
        },
        placement: script.placement(),
        scenes: &Scenes::new(script, run, verdict, summary),
        verdict,
        impact,
    };
    let story = Story::new(&[source], None, None, Parts::ALL, text);

    let mut out = String::new();
    for (index, row) in story.rows.iter().enumerate() {
        if let Some(fold) = story.describe_fold(text, index, |_| false, 0) {
            out.push_str(&format!("({fold})\n"));
        }
        out.push_str(&row.describe(text, &story.brokers).join("\n   "));
        out.push('\n');
    }
    out.replace('\u{a0}', " ")
}
