//! Builds the alt text of an exported picture.

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::{Instant, Run};
use highwater_diagram::cluster::{COLUMNS, ClusterSnapshot, labels};
use highwater_diagram::part::{FigurePart, Parts};
use highwater_diagram::side::Side;
use highwater_diagram::story;
use highwater_i18n::arg::millis;
use highwater_i18n::{Text, say};
use highwater_summary::scenes::Scene;

use crate::figure::{FigureSpec, SceneTitles};
use crate::session::{RunResult, Session, run_names, views};

/// The maximum length of the alt text, in characters. It is short because screen readers read it
/// without a break.
pub const LONGEST: usize = 500;
/// The maximum number of scenes that the alt text describes. More would never fit in [`LONGEST`]
/// characters.
const MAX_SCENES: usize = 50;

/// Joins `title`, the author's `caption` and the leading `sentences` that fit. Truncates to
/// [`LONGEST`] characters.
pub(super) fn compose_alt_text(title: &str, caption: &str, sentences: Vec<String>) -> String {
    let mut alt = format!("{title} {caption}").trim_end().to_owned();
    if alt.chars().count() > LONGEST {
        return alt.chars().take(LONGEST - 1).chain(['…']).collect();
    }

    for sentence in sentences {
        if alt.chars().count() + sentence.chars().count() >= LONGEST {
            break;
        }
        alt.extend([" ", &sentence]);
    }
    alt
}

/// Describes what the picture shows: the brokers' offsets, then one sentence for each [`Scene`]
/// (group of events).
pub(super) fn alt_text_sentences(
    text: &Text,
    session: &Session,
    figure: &FigureSpec,
) -> Vec<String> {
    // The alt text of a comparison only says what the runs are. The title normally states the
    // outcome of both.
    if session.compared().is_some() {
        return vec![run_names::key_line(text, session)];
    }

    let result = session.result();
    let (from, to) = session.shown().unwrap_or((Millis(0), Millis(u64::MAX)));
    // Describe no more than the reader can see. A picture of only the cluster view ends at the
    // playhead, and any other ends at an unanswered prediction question, whose solution later
    // scenes would reveal.
    let limit = if figure.shows_only_cluster() {
        session.playhead()
    } else {
        session.until().unwrap_or(Instant::end_of(to))
    };
    let scenes = result.scenes.all().iter();
    let shown = scenes.filter(|scene| from <= scene.end.at && scene.end <= limit);

    let parts = views::cluster_parts(session, figure.parts);
    let has_offsets = figure.parts.has(FigurePart::Cluster)
        && (parts.has(FigurePart::Hw) || parts.has(FigurePart::Leo));
    let mut sentences = Vec::new();
    if has_offsets {
        sentences.push(describe_offsets(
            text,
            &result.run,
            session.playhead(),
            parts,
        ));
    }
    let titles = SceneTitles::new(text, session, figure);
    for scene in shown.take(MAX_SCENES) {
        sentences.push(describe_scene(text, result, scene, &titles));
    }
    sentences
}

fn describe_scene(text: &Text, result: &RunResult, scene: &Scene, titles: &SceneTitles) -> String {
    let index = &result.summary.index;
    let title = titles
        .get(Side::A, scene.start)
        .unwrap_or_else(|| story::scene_title(text, &result.run, index, scene, scene.end));
    let effects = story::describe_consequences(text, &result.run, index, scene);
    let sentence = if effects.is_empty() {
        title
    } else {
        say!(text, TimelineDetail, a = title, b = effects)
    };
    say!(text, FullStop, sentence)
}

/// Lists the LEO and HW that the cluster view shows for each broker at `instant`, in one sentence.
fn describe_offsets(text: &Text, run: &Run, instant: Instant, parts: Parts) -> String {
    let snapshot = ClusterSnapshot::new(run, instant, COLUMNS);
    let nodes = snapshot.rows(parts).into_iter();
    let brokers = nodes.filter_map(|node| {
        let marks = labels::offset_marks(snapshot.replica(node)?, parts).into_iter();
        let marks = marks
            .rev()
            .map(|mark| format!(" {} {}", mark.name, mark.offset));
        Some(labels::name(text, node) + &marks.collect::<Vec<_>>().join(","))
    });

    let brokers = brokers.collect::<Vec<_>>().join("; ");
    say!(
        text,
        FullStop,
        sentence = format!("{}: {brokers}", millis(instant.at))
    )
}
