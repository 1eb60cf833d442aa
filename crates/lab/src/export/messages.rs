//! Draws the Messages view (the sequence diagram) for an exported picture.

use highwater_diagram::figure::{Figure, TextStyle};
use highwater_diagram::messages::idle::MessageIndex;
use highwater_diagram::messages::{Diagram, HEADING_HEIGHT};
use highwater_diagram::svg::Px;
use highwater_i18n::{Text, say};

use crate::session::{Session, query};

/// Draws the messages of run A (`side` 0) or run B (`side` 1). Also returns a text description of the drawing.
pub fn figure(text: &Text, session: &Session, side: usize, width: u32) -> (Figure, String) {
    let timelines = query::timelines(session);
    let source = &query::sources(session, &timelines)[side];
    let index = MessageIndex::new(source.run);
    let diagram = Diagram::new(
        text,
        source,
        &index,
        session.clock(),
        query::message_layout(session, width),
    );
    let (top, bottom) = diagram.extent;
    let (arrows, omitted) = diagram.markup(top, bottom);
    let note = match (omitted, index.idle()) {
        (0, 0) => say!(text, MessagesAbout),
        (0, idle) => say!(text, MessagesBusy, n = idle),
        (n, _) => say!(text, NotInPicture, n = n),
    };
    let (heading, y, height) = (diagram.heading(), Px(HEADING_HEIGHT), Px(bottom - top));
    let drawing = Figure {
        markup: format!(
            r#"{heading}<svg y="{y}" width="{width}" height="{height}" viewBox="0 {} {width} {height}"><g class="arrows">{arrows}</g></svg>"#,
            Px(top)
        ),
        width,
        height: (HEADING_HEIGHT + bottom - top).unsigned_abs().div_ceil(10),
    };
    let title = Figure::paragraph(TextStyle::TITLE, &say!(text, MessagesTitle), width);
    (
        Figure::column(
            0,
            [
                title,
                Figure::paragraph(TextStyle::BODY, &note, width),
                drawing,
            ],
        ),
        say!(
            text,
            MessagesInWords,
            n = diagram.arrows.len(),
            lanes = diagram.nodes(text)
        ),
    )
}
