//! The timelines of a step as a standalone SVG file.

use highwater_diagram::file::SvgFile;
use highwater_diagram::picture::{self, Highlight};
use highwater_diagram::steps::Steps;
use highwater_diagram::view::{Source, TimelineOptions};
use highwater_i18n::Text;
use highwater_i18n::arg::millis;
use highwater_lab::link::{self, Content, Playhead};
use highwater_lab::session::editing::comments::without_comments;

use super::lesson::Lesson;

const WIDTH: u32 = 880;

/// Draws the timelines of step `index` as SVG, for the step's first run. In a step with a question,
/// the picture stops before the answer. The SVG embeds a link that opens the run at the URL `lab`,
/// which may be empty.
///
/// # Panics
/// If the lesson has no such step.
pub fn step_picture(lesson: &Lesson, index: usize, text: &Text, lab: &str) -> String {
    let step = &lesson.steps[index];
    let result = &lesson.runs[&step.show[0]];
    let shown = match step.question {
        Some(_) => step.clip.pause,
        None => step.clip.outcome,
    };
    let until = Some(shown).filter(|shown| *shown < result.end());

    let timeline = result.timeline(until);
    let source = Source {
        run: &result.run,
        index: result.index(),
        timeline: &timeline,
        name: String::new(),
    };
    let steps = Steps::new(&[source], &TimelineOptions::default(), text);
    let highlight = Highlight {
        playhead: until.map(|until| until.at),
        record: step.clip.record,
    };

    let description: Vec<String> = steps
        .rows()
        .map(|row| format!("{}: {}.", millis(row.at), row.sides[0].describe(text)))
        .collect();
    let script = lesson.titled_scripts(step, text.locale()).swap_remove(0);
    let query = link::write(&link::View {
        content: Content::Script(without_comments(&script)),
        playhead: until.map(|until| Playhead::At(until.at.0, until.position)),
        record: step.clip.record.map(Some),
        language: Some(text.locale().folder().to_owned()),
        ..link::View::default()
    });

    SvgFile {
        figure: picture::draw_steps(text, &steps, highlight, WIDTH),
        title: &lesson.prose[&text.locale()].sections[index]
            .heading
            .replace('`', ""),
        about: &description.join(" "),
        link: &format!("{lab}?{}", query.trim_start_matches('?')),
        language: text.locale().tag(),
        ..SvgFile::default()
    }
    .svg()
}
