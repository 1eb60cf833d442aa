//! The messages view in a picture: the arrows beside the script, the clock and the partition strip.

use highwater_core::sim::Run;

use highwater_diagram::Picture;
use highwater_diagram::messages::idle::Reading;
use highwater_diagram::messages::{Diagram, Marks, Names, Room, title};
use highwater_diagram::shape::{Shape, Tenths};
use highwater_diagram::view::View;
use highwater_i18n::say;
use highwater_i18n::{Arg, Text, arg};

/// The lane headings.
pub fn names(text: &Text) -> Names {
    Names {
        producer: say!(text, NameProducer),
        consumer: say!(text, NameConsumer),
        controller: say!(text, NameController),
    }
}

/// The nodes that have a lane, as a list.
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
pub struct MessageLayer {
    room: Room,
    diagram: Diagram,
}

impl MessageLayer {
    /// Lays out the first run's messages on the time axis that all runs share.
    pub fn new(runs: &[&Run], picture: &Picture, text: &Text, view: &View) -> MessageLayer {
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
        MessageLayer {
            diagram: Diagram::new(runs, &reading, &room, &names(text)),
            room,
        }
    }

    /// The text alternative.
    pub fn in_words(&self, text: &Text) -> String {
        let (n, lanes) = (self.diagram.arrows.len(), lanes(text, &self.diagram));
        say!(text, MessagesInWords, n = n, lanes = lanes)
    }

    /// The headings, and the markup of the arrows in a vertical range.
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
