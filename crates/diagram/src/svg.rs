//! Serializes shapes to SVG markup, for the page and for export.

use core::fmt::Write;

use super::class::{Class, Look};
use super::shape::{Anchor, Bounds, Form, Glyph, Point, Shape, Tenths, at, px};

/// Names of the patterns that [`patterns`] makes; the style sheet fills looks with them.
pub const PATTERNS: [&str; 4] = ["hw-gap", "hw-tail", "hw-lost", "hw-veil"];

/// Tenths as a decimal: 745 is "74.5".
pub fn decimal(out: &mut String, tenths: Tenths) {
    if tenths < 0 {
        out.push('-');
    }
    let whole = tenths.unsigned_abs();
    digits(out, whole / 10);
    if !whole.is_multiple_of(10) {
        out.push('.');
        digits(out, whole % 10);
    }
}

/// A number, without the machinery of the formatter: a picture has thousands of them.
fn digits(out: &mut String, number: u32) {
    if number >= 10 {
        digits(out, number / 10);
    }
    out.push(char::from(b'0' + (number % 10) as u8));
}

/// A text with what XML needs escaped.
pub fn escape(out: &mut String, text: &str) {
    let plain = |byte: u8| byte >= b' ' && !matches!(byte, b'&' | b'<' | b'>' | b'"');
    if text.bytes().all(plain) {
        out.push_str(text);
        return;
    }
    for c in text.chars() {
        // Control characters are not allowed in XML, whatever a title held.
        escape_char(out, if c < ' ' { ' ' } else { c });
    }
}

/// A character, escaped where markup needs it.
pub fn escape_char(out: &mut String, c: char) {
    match c {
        '&' => out.push_str("&amp;"),
        '<' => out.push_str("&lt;"),
        '>' => out.push_str("&gt;"),
        '"' => out.push_str("&quot;"),
        c => out.push(c),
    }
}

/// The `<defs>` with the hatches and dots. Once a page, or once a file.
pub fn patterns() -> String {
    let hatch = |name: &str, size: u32, turn: i32, ground: &str, line: &str| {
        format!(
            "<pattern id=\"{name}\" width=\"{size}\" height=\"{size}\" patternUnits=\"userSpaceOnUse\" patternTransform=\"rotate({turn})\"><rect width=\"{size}\" height=\"{size}\" class=\"{ground}\"/><path d=\"M0 0V{size}\" class=\"{line}\"/></pattern>"
        )
    };
    let mut out = String::from("<defs>");
    out.push_str(&hatch("hw-gap", 6, 45, "p-gapground", "p-gap"));
    out.push_str("<pattern id=\"hw-tail\" width=\"6\" height=\"6\" patternUnits=\"userSpaceOnUse\"><circle cx=\"1.5\" cy=\"1.5\" r=\"1\" class=\"p-tail\"/><circle cx=\"4.5\" cy=\"4.5\" r=\"1\" class=\"p-tail\"/></pattern>");
    out.push_str(&hatch("hw-lost", 6, -45, "p-lostground", "p-lost"));
    out.push_str(&hatch("hw-veil", 8, 45, "p-veil", "p-veilline"));
    out.push_str("</defs>");
    out
}

/// Shapes as markup, in order. Neighbours of one look are one element: a browser lays out and paints elements, however many
/// lines they have.
pub fn markup<'a>(shapes: impl IntoIterator<Item = &'a Shape>) -> String {
    joined(shapes, false)
}

/// The same with `words` of one look as one element too. A widget has each for itself, as its picture is stretched around
/// them until the module has come (`style/widget.css`).
pub fn joined<'a>(shapes: impl IntoIterator<Item = &'a Shape>, words: bool) -> String {
    let joins = |shape: &Shape| joins(shape).filter(|(is_text, _)| words || !is_text);
    let mut out = String::new();
    let mut open = None;
    let mut shapes = shapes.into_iter().peekable();
    while let Some(shape) = shapes.next() {
        let own = joins(shape);
        let is_open = own.is_some() && open == own;
        let goes_on = own.is_some() && shapes.peek().and_then(|next| joins(next)) == own;
        match &shape.form {
            _ if !is_open && !goes_on => write_shape(&mut out, shape),
            Form::Text { .. } => {
                if !is_open {
                    out.push_str("<text");
                    attributes(&mut out, shape.class);
                    out.push('>');
                }
                out.push_str("<tspan");
                write_words(&mut out, &shape.form);
                out.push_str("</tspan>");
                if !goes_on {
                    out.push_str("</text>");
                }
            }
            form => {
                if !is_open {
                    open_path(&mut out, shape);
                }
                path_data(&mut out, form);
                if !goes_on {
                    out.push_str("\"/>");
                }
            }
        }
        open = own.filter(|_| goes_on);
    }
    out
}

/// With what a shape can be one element: whether it is words, and its class. Closed outlines are alone: where two that turn in
/// opposite ways overlap, neither would be filled. What is counted is alone too: the lines of steps, the selected record in
/// each of the timelines.
fn joins(shape: &Shape) -> Option<(bool, Class)> {
    let alone = matches!(shape.class.look, Look::Hair | Look::SelectEdge);
    let joins = match &shape.form {
        Form::Path { closed, .. } => !closed && !alone,
        Form::Line(..) | Form::Lines(_) | Form::Rect(_) | Form::Zigzag { .. } => !alone,
        Form::Glyph { glyph, .. } => *glyph == Glyph::Grip,
        Form::Text { .. } => true,
    };
    joins.then_some((matches!(shape.form, Form::Text { .. }), shape.class))
}

fn open_path(out: &mut String, shape: &Shape) {
    out.push_str("<path");
    attributes(out, shape.class);
    if let Some(pattern) = pattern_of(shape.class.look) {
        let _ = write!(out, " fill=\"url(#{pattern})\"");
    }
    out.push_str(" d=\"");
}

/// One shape as markup.
pub fn write_shape(out: &mut String, shape: &Shape) {
    match &shape.form {
        Form::Text { .. } => {
            out.push_str("<text");
            attributes(out, shape.class);
            write_words(out, &shape.form);
            out.push_str("</text>");
        }
        Form::Glyph {
            glyph,
            middle,
            radius,
        } if *glyph != Glyph::Grip => {
            out.push_str("<g");
            attributes(out, shape.class);
            out.push('>');
            write_glyph(out, *glyph, *middle, *radius);
            out.push_str("</g>");
        }
        _ => {
            open_path(out, shape);
            path_data(out, &shape.form);
            out.push_str("\"/>");
        }
    }
}

fn attributes(out: &mut String, class: Class) {
    out.push_str(" class=\"");
    out.push_str(class.look.css());
    let hue = class.hue.css();
    if !hue.is_empty() {
        out.push(' ');
        out.push_str(hue);
    }
    out.push('"');
}

fn number(out: &mut String, name: &str, value: Tenths) {
    out.push(' ');
    out.push_str(name);
    out.push_str("=\"");
    decimal(out, value);
    out.push('"');
}

/// What an element of words has between its name and its end: their place, and themselves.
fn write_words(out: &mut String, words: &Form) {
    let Form::Text {
        at,
        anchor,
        strong,
        words,
        ..
    } = words
    else {
        return;
    };
    number(out, "x", at.x);
    number(out, "y", at.y);
    match anchor {
        Anchor::Start => {}
        Anchor::Middle => out.push_str(" text-anchor=\"middle\""),
        Anchor::End => out.push_str(" text-anchor=\"end\""),
    }
    out.push('>');
    if !strong.is_empty() {
        out.push_str("<tspan class=\"strong\">");
        escape(out, strong);
        out.push_str("</tspan>");
        if !words.is_empty() {
            out.push(' ');
        }
    }
    escape(out, words);
}

/// The `d` of a line, stair, outline, ruler, zigzag or grip.
pub fn path_data(out: &mut String, form: &Form) {
    match form {
        Form::Line(a, b) => {
            move_to(out, *a);
            line_to(out, *b, *a);
        }
        Form::Lines(lines) => {
            for (a, b) in lines {
                move_to(out, *a);
                line_to(out, *b, *a);
            }
        }
        Form::Path { points, closed } => {
            let mut before: Option<Point> = None;
            for point in points {
                match before {
                    None => move_to(out, *point),
                    Some(last) => line_to(out, *point, last),
                }
                before = Some(*point);
            }
            if *closed {
                out.push('Z');
            }
        }
        Form::Zigzag { left, right, y } => zigzag(out, *left, *right, *y),
        Form::Rect(b) => outline(out, *b),
        // Six dots: every step has a grip.
        Form::Glyph {
            glyph: Glyph::Grip,
            middle,
            ..
        } => {
            for dx in [-20, 20] {
                for dy in [-40, 0, 40] {
                    move_to(out, at(middle.x + dx - px(1), middle.y + dy));
                    out.push_str("a1 1 0 1 0 2 0a1 1 0 1 0-2 0");
                }
            }
        }
        Form::Glyph { .. } | Form::Text { .. } => {}
    }
}

/// Steps from corner to corner, not places: an edge has hundreds of corners, and a picture has many edges.
fn zigzag(out: &mut String, left: Tenths, right: Tenths, y: Tenths) {
    const STEP: Tenths = px(5);
    move_to(out, at(left, y));
    let mut before = 'l';
    let mut x = left;
    let mut down = -25;
    while x < right {
        let step = right.saturating_sub(x).min(STEP);
        out.push(before);
        decimal(out, step);
        if down > 0 {
            out.push(' ');
        }
        decimal(out, down);
        before = ' ';
        x = x.saturating_add(step);
        down = if down < 0 { 50 } else { -50 };
    }
}

fn outline(out: &mut String, b: Bounds) {
    move_to(out, at(b.left, b.top));
    for (letter, value) in [('H', b.right), ('V', b.bottom), ('H', b.left)] {
        out.push(letter);
        decimal(out, value);
    }
    out.push('Z');
}

fn pair(out: &mut String, p: Point) {
    decimal(out, p.x);
    out.push(' ');
    decimal(out, p.y);
}

fn move_to(out: &mut String, p: Point) {
    out.push('M');
    pair(out, p);
}

fn line_to(out: &mut String, p: Point, from: Point) {
    if p.x == from.x {
        out.push('V');
        decimal(out, p.y);
    } else if p.y == from.y {
        out.push('H');
        decimal(out, p.x);
    } else {
        out.push('L');
        pair(out, p);
    }
}

fn write_glyph(out: &mut String, glyph: Glyph, c: Point, r: Tenths) {
    match glyph {
        Glyph::Ok => {
            circle(out, "g-ok", c, r);
            let start = at(c.x - r * 48 / 100, c.y);
            let low = at(start.x + r * 36 / 100, c.y + r * 40 / 100);
            strokes(
                out,
                "g-tick",
                &[&[start, low, at(low.x + r * 62 / 100, low.y - r * 82 / 100)]],
            );
        }
        Glyph::Refused => {
            square(out, "g-refused", c, r);
            strokes(
                out,
                "g-tick",
                &[&[at(c.x - r / 2, c.y), at(c.x + r / 2, c.y)]],
            );
        }
        Glyph::Unknown => {
            circle(out, "g-unknown", c, r);
            sign(
                out,
                "g-query",
                at(c.x, c.y + r * 60 / 100),
                r * 17 / 10,
                "?",
            );
        }
        Glyph::Lost => {
            circle(out, "g-paper", c, r + 15);
            cross(out, "g-cross", c, r * 75 / 100);
        }
        Glyph::Dead => cross(out, "g-dead", c, r * 70 / 100),
        Glyph::Duplicate => {
            square(
                out,
                "g-copy",
                at(c.x - r * 3 / 10, c.y + r * 3 / 10),
                r * 65 / 100,
            );
            square(
                out,
                "g-copy2",
                at(c.x + r * 3 / 10, c.y - r * 3 / 10),
                r * 65 / 100,
            );
        }
        Glyph::Read => {
            out.push_str("<path class=\"g-read\" d=\"");
            let left = c.x - r * 9 / 10;
            move_to(out, at(left, c.y - r));
            line_to(out, at(c.x + r, c.y), at(left, c.y - r));
            line_to(out, at(left, c.y + r), at(c.x + r, c.y));
            out.push_str("Z\"/>");
        }
        Glyph::Badge(n) => {
            circle(out, "g-badge", c, r);
            sign(out, "g-number", at(c.x, c.y + px(4)), 115, &n.to_string());
        }
        // One path, see `path_data`.
        Glyph::Grip => {}
    }
}

fn circle(out: &mut String, class: &str, c: Point, r: Tenths) {
    let _ = write!(out, "<circle class=\"{class}\"");
    number(out, "cx", c.x);
    number(out, "cy", c.y);
    number(out, "r", r);
    out.push_str("/>");
}

fn square(out: &mut String, class: &str, c: Point, r: Tenths) {
    let _ = write!(out, "<rect class=\"{class}\"");
    number(out, "x", c.x - r);
    number(out, "y", c.y - r);
    number(out, "width", 2 * r);
    number(out, "height", 2 * r);
    out.push_str("/>");
}

fn cross(out: &mut String, class: &str, c: Point, r: Tenths) {
    let (a, b) = (at(c.x - r, c.y - r), at(c.x + r, c.y + r));
    let (d, e) = (at(c.x + r, c.y - r), at(c.x - r, c.y + r));
    strokes(out, class, &[&[a, b], &[d, e]]);
}

fn strokes(out: &mut String, class: &str, lines: &[&[Point]]) {
    let _ = write!(out, "<path class=\"{class}\" d=\"");
    for points in lines {
        for (nth, point) in points.iter().enumerate() {
            out.push(if nth == 0 { 'M' } else { 'L' });
            pair(out, *point);
        }
    }
    out.push_str("\"/>");
}

/// A sign inside of a mark, with its own size because marks shrink.
fn sign(out: &mut String, class: &str, spot: Point, size: Tenths, sign: &str) {
    let _ = write!(out, "<text class=\"{class}\" text-anchor=\"middle\"");
    number(out, "x", spot.x);
    number(out, "y", spot.y);
    number(out, "font-size", size);
    out.push('>');
    escape(out, sign);
    out.push_str("</text>");
}

/// The looks that are filled with a pattern, and its name.
pub fn pattern_of(look: Look) -> Option<&'static str> {
    match look {
        Look::LaneGap | Look::FoldedGap => Some("hw-gap"),
        Look::Tail => Some("hw-tail"),
        Look::LaneDiverged => Some("hw-lost"),
        _ => None,
    }
}
