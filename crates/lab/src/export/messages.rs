//! The messages view in a picture: the arrows beside the script, the clock and the partition strip.

use highwater_core::sim::Run;

use highwater_diagram::Picture;
use highwater_diagram::messages::idle::Reading;
use highwater_diagram::messages::{Diagram, Marks, Names, Room, title};
use highwater_diagram::shape::{Shape, Tenths};
use highwater_diagram::view::View;
use highwater_i18n::say;
use highwater_i18n::{Arg, Text, arg};

/// The names over the lanes.
pub fn names(text: &Text) -> Names {
    Names {
        producer: say!(text, NameProducer),
        consumer: say!(text, NameConsumer),
        controller: say!(text, NameController),
    }
}

/// Who has a lane, as a list in words.
pub fn lanes(text: &Text, diagram: &Diagram) -> String {
    let lanes = diagram.lanes.list.iter();
    arg::list(
        text,
        lanes
            .map(|lane| Arg::from(&lane.node).write(text))
            .collect(),
    )
}

/// The messages of a run beside the strip of its picture.
pub struct ComparedRun {
    room: Room,
    diagram: Diagram,
}

impl ComparedRun {
    /// Those of the first run, on the clock of all of them.
    pub fn new(runs: &[&Run], picture: &Picture, text: &Text, view: &View) -> ComparedRun {
        let (left, right) = picture.beside_strip();
        let room = Room {
            left,
            right,
            top: picture.head,
            fold: picture.fold,
            unfolded: view.unfolded.clone(),
            idle: false,
            record: view.selected,
        };
        let reading = runs
            .first()
            .map(|run| Reading::new(run))
            .unwrap_or_default();
        ComparedRun {
            diagram: Diagram::new(runs, &reading, &room, &names(text)),
            room,
        }
    }

    /// What it shows, in words.
    pub fn in_words(&self, text: &Text) -> String {
        let (n, lanes) = (self.diagram.arrows.len(), lanes(text, &self.diagram));
        say!(text, MessagesInWords, n = n, lanes = lanes)
    }

    /// What stands over the lanes, and the arrows between them in that stretch as markup.
    pub fn draw(&self, text: &Text, stretch: (Tenths, Tenths)) -> (Vec<Shape>, String) {
        let holds = |n: usize| say!(text, FoldHolds, n = n);
        let marks = Marks {
            holds: Some(&holds),
            still: true,
        };
        let (markup, left_out) = self.diagram.markup(stretch.0, stretch.1, &marks);
        let about = match (left_out, self.diagram.idle) {
            (0, 0) => say!(text, MessagesAbout),
            (0, idle) => say!(text, MessagesBusy, n = idle),
            (n, _) => say!(text, NotInPicture, n = n),
        };
        let mut heads = title(&self.room, &say!(text, MessagesTitle), &about);
        heads.extend(self.diagram.heads().iter().cloned());
        (heads, markup)
    }
}
