//! Matches an author's titles with the scenes of a figure.

use std::sync::Arc;

use highwater_core::sim::Instant;
use highwater_diagram::side::Side;
use highwater_diagram::story::{Story, StoryRow};
use highwater_i18n::Text;

use super::FigureSpec;
use crate::session::{Session, views};

/// The author's titles, each with the key of its row. A story that is cut short, as by a
/// question, then still finds them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SceneTitles(Vec<((Side, Instant), String)>);

/// A row's run, which is A for a row of both, and when its scene starts.
fn key(row: &StoryRow) -> (Side, Instant) {
    (row.heading.side.unwrap_or(Side::A), row.start)
}

impl SceneTitles {
    pub fn new(text: &Text, session: &Session, figure: &FigureSpec) -> SceneTitles {
        if figure.scene_titles.is_empty() {
            return SceneTitles::default();
        }

        let story = SceneTitles::untitled_story(text, session, figure);
        let titles = story.rows.iter().zip(&figure.scene_titles);
        let written = titles.filter(|(_, title)| !title.is_empty());
        SceneTitles(
            written
                .map(|(row, title)| (key(row), title.clone()))
                .collect(),
        )
    }

    /// The rows that the titles count: all of the figure's, even those behind a question.
    pub fn untitled_story(text: &Text, session: &Session, figure: &FigureSpec) -> Story {
        let timelines = views::timelines_until(session, None);
        views::story_from_timelines(text, session, &timelines, None, figure.parts)
    }

    /// The title of the scene of run A or B that begins at `start`.
    pub fn get(&self, side: Side, start: Instant) -> Option<String> {
        let (_, title) = self.0.iter().find(|(key, _)| *key == (side, start))?;
        Some(title.clone())
    }

    pub fn apply(&self, mut story: Story) -> Story {
        for row in &mut story.rows {
            let (side, start) = key(row);
            if let Some(title) = self.get(side, start) {
                Arc::make_mut(row).heading.title = title;
            }
        }
        story
    }
}
