//! Draws the Messages view (the sequence diagram) for an exported picture.

use highwater_diagram::messages::Diagram;
use highwater_diagram::messages::idle::MessageIndex;
use highwater_diagram::part::Parts;
use highwater_diagram::picture::{Figure, TextStyle};
use highwater_diagram::side::Side;
use highwater_i18n::{Text, say};

use crate::session::{Session, views};

/// The maximum number of sequence diagram rows in a picture. More could exceed a browser's canvas
/// size limit.
const MAX_ROWS: usize = 200;

/// Draws the messages of one run. Also returns a text description of the drawing.
pub fn draw(
    text: &Text,
    session: &Session,
    side: Side,
    parts: Parts,
    width: u32,
) -> (Figure, String) {
    let timelines = views::timelines(session);
    let source = &views::sources(text, session, &timelines)[side];
    let index = MessageIndex::new(source.run);
    let layout = views::message_layout(session, width, parts);
    let mut diagram = Diagram::new(text, source, &index, session.clock(), layout);

    let arrow_count = diagram.arrows().count();
    diagram.rows.truncate(MAX_ROWS);
    let omitted = arrow_count - diagram.arrows().count();

    let mut notes = Vec::new();
    if omitted > 0 {
        notes.push(say!(text, NotInPicture, n = omitted));
    }
    notes.push(say!(text, MessagesKey));
    if diagram.omits_idle {
        notes.push(say!(text, MessagesIdleOmitted));
    }
    let note = text.sentences(notes);

    let height = diagram.height();
    let drawing = Figure {
        markup: format!(r#"<g class="arrows">{}</g>"#, diagram.markup(0, height)),
        width: diagram.width,
        height: height + 8,
    };
    let blocks = [
        diagram.draw_heading(),
        drawing,
        Figure::paragraph(TextStyle::BODY, &note, width),
    ];
    (Figure::column(0, blocks), diagram.describe(text))
}
