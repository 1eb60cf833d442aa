//! The timelines of a step as a standalone SVG file.

use highwater_core::sim::Instant;
use highwater_diagram::file::{File, Part, layers};
use highwater_diagram::view::{Mode, View};
use highwater_diagram::{Picture, table};
use highwater_i18n::Text;
use highwater_lab::link::{self, Content, Playhead};

use super::lesson::Lesson;

const WIDTH: u32 = 880;

/// Draws the step at `index` up to its question. The file embeds a link to the lab at the URL `lab`, which may be empty.
///
/// # Panics
/// If the lesson has no such step.
pub fn step_picture(lesson: &Lesson, index: usize, text: &Text, lab: &str) -> String {
    let step = &lesson.steps[index];
    let result = &lesson.runs[&step.show[0]];
    let until = Some(Instant::from(step.scene.pause)).filter(|pause| *pause < result.end());
    let view = View {
        width: WIDTH,
        mode: Mode::Wide,
        until,
        playhead: until,
        selected: step.scene.record,
        ..View::default()
    };
    let picture = Picture::new(&result.run, &result.verdict, text, &view);
    let rows = table::rows(&picture, text);
    let description: Vec<String> = rows
        .iter()
        .map(|row| format!("{}: {}.", row.time, row.what))
        .collect();
    let query = link::write(&link::View {
        content: Content::Script(step.scene.scripts[0].clone()),
        playhead: until.map(|until| Playhead::At(until.at.0, until.position)),
        record: step.scene.record.map(Some),
        language: Some(text.locale().folder().to_owned()),
        ..link::View::default()
    });
    File {
        parts: vec![Part {
            size: (picture.width, picture.height),
            layers: layers(&picture, &view, text, true),
            ..Part::default()
        }],
        title: &lesson.prose[&text.locale()].sections[index]
            .heading
            .replace('`', ""),
        about: &description.join(" "),
        link: &format!("{lab}?{}", query.trim_start_matches('?')),
        language: text.locale().tag(),
        ..File::default()
    }
    .svg()
}
