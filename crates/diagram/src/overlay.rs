//! The selection, hover, focus and playhead: the few shapes that change without a new layout.

use highwater_core::kafka::ids::Millis;

use super::Picture;
use super::class::Look;
use super::frame::Room;
use super::label::LINE;
use super::measure;
use super::shape::{Anchor, Bounds, Form, Point, Shape, Tenths, at, edges, path, px, rect};
use super::sheet::{id, text};
use super::spans::RecordSpan;
use super::view::{Panel, Target, View};
use super::words::{Word, Words};

/// What lies under the picture's shapes: the ground of the selected record.
pub fn under(picture: &Picture, view: &View) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for (nth, area) in selected(picture, view).into_iter().enumerate() {
        shapes.push(rect(id("selground", 0, nth), Look::SelectGround, area.1));
    }
    shapes
}

/// What lies over them: names of records, edges, tabs, rings and the playhead.
pub fn over(picture: &Picture, view: &View, words: &dyn Words) -> Vec<Shape> {
    let mut shapes: Vec<Shape> = Vec::new();
    let names = picture.names.iter();
    shapes.extend(names.filter(|s| s.subject.record != view.selected).cloned());
    for (nth, (panel, area)) in selected(picture, view).into_iter().enumerate() {
        shapes.push(rect(id("seledge", 0, nth), Look::SelectEdge, area));
        if let Some(record) = view.selected.filter(|_| picture.is_open(panel)) {
            let name = words.say(Word::Record(record));
            let [on_top, aside] = [false, true].map(|aside| tab_of(area, &name, aside));
            let moves = match panel {
                // Left of it stand the marks of the record before.
                Panel::Acks => false,
                // On the brokers' numbers.
                Panel::Lag if on_top.top < picture.head => true,
                // On "HW 2" or "LEO 2".
                _ => covers_words(picture, on_top) && !covers_words(picture, aside),
            };
            let place = if moves { aside } else { on_top };
            tab(&mut shapes, place, &name, nth);
        }
    }
    if let Some(target) = view.hovered {
        hover(picture, target, view, words, &mut shapes);
    }
    if let Some(target) = view.focused {
        for (nth, area) in areas(picture, target).into_iter().enumerate() {
            shapes.push(rect(
                id("focus", 0, nth),
                Look::FocusRing,
                area.1.grown(px(3)),
            ));
        }
    }
    if let Some(playhead) = view.playhead {
        play(picture, playhead.at, words, &mut shapes);
    }
    shapes
}

fn selected(picture: &Picture, view: &View) -> Vec<(Panel, Bounds)> {
    view.selected
        .map(|r| areas(picture, Target::Record(r)))
        .unwrap_or_default()
}

/// The areas of a target; a record has one in each panel.
fn areas(picture: &Picture, target: Target) -> Vec<(Panel, Bounds)> {
    let targets = picture.targets.iter().filter(|t| t.target == target);
    targets
        .map(|t| (panel_at(picture, t.area.left), t.area))
        .collect()
}

fn panel_at(picture: &Picture, x: Tenths) -> Panel {
    let found = picture.panels.iter().find(|p| p.left <= x && x < p.right);
    found.map_or(Panel::Lag, |p| p.panel)
}

/// How high a tab is.
const TAB: Tenths = px(17);

/// Where the tab of a record stands: on top of its segment, or left of that.
fn tab_of(area: Bounds, name: &str, aside: bool) -> Bounds {
    let width = measure::width(Look::SelectName, name) + px(11);
    let left = area.left - if aside { width } else { 7 };
    edges(left, area.top - TAB, left + width, area.top)
}

fn covers_words(picture: &Picture, area: Bounds) -> bool {
    let mut there = Picture::in_view(&picture.shapes, area.top, area.bottom);
    there.any(|s| matches!(s.form, Form::Text { .. }) && s.form.bounds().overlaps(&area))
}

/// The filled tab with the record's name.
fn tab(shapes: &mut Vec<Shape>, place: Bounds, name: &str, nth: usize) {
    shapes.push(rect(id("seltab", 0, nth), Look::SelectTab, place));
    shapes.push(text(
        id("selname", 0, nth),
        Look::SelectName,
        ((place.left + place.right) / 2, place.bottom - px(4)),
        Anchor::Middle,
        name,
    ));
}

fn hover(
    picture: &Picture,
    target: Target,
    view: &View,
    words: &dyn Words,
    shapes: &mut Vec<Shape>,
) {
    for (nth, (panel, area)) in areas(picture, target).into_iter().enumerate() {
        shapes.push(rect(id("hover", 0, nth), Look::HoverEdge, area));
        if let Target::Record(record) = target
            && picture.is_open(panel)
            && view.selected != Some(record)
        {
            let name = words.say(Word::Record(record));
            let spot = (area.left + px(3), area.top - px(5));
            shapes.push(text(
                id("hovername", 0, nth),
                Look::RecordName,
                spot,
                Anchor::Start,
                &name,
            ));
        }
    }
    // The strip shows the same stretch of time.
    if let Target::Record(record) = target
        && let Some(span) = picture.spans.iter().find(|s| s.record == record)
    {
        let (left, right) = picture.strip;
        let bottom = picture.y_to(span.left_partition);
        let area = edges(left, picture.clock.y(span.sent), right, bottom);
        shapes.push(rect(id("hoverstrip", 0, 0), Look::HoverEdge, area));
    }
}

/// Where the playhead's time stands; it is what a hand takes it by.
pub fn tag(picture: &Picture, when: Millis, said: &str) -> Bounds {
    let y = picture.clock.y(when);
    let width = (measure::width(Look::PlayTime, said) + px(12)).max(px(44));
    let (left, right) = match picture.room {
        Room::Phone => (0, width),
        _ => (picture.ruler + px(2) - width, picture.ruler + px(2)),
    };
    edges(left, y - px(9), right, y + px(9))
}

/// The line through all panels, and its time at the ruler. Words of the script that the tag would cover move above it
/// when they are earlier or equal, below it when they are later.
fn play(picture: &Picture, when: Millis, words: &dyn Words, shapes: &mut Vec<Shape>) {
    let y = picture.clock.y(when);
    let said = words.say(Word::Instant(when));
    let phone = picture.room == Room::Phone;
    let tag = tag(picture, when, &said);
    let (left, right) = (tag.left, tag.right);
    let from = if phone {
        0
    } else {
        (picture.ruler - px(2)).max(0)
    };
    let near = near(picture, tag.top, tag.bottom);
    let stretches = Form::Lines(between_words(&near, (from, picture.width), y));
    shapes.push(Shape::new(id("play", 0, 0), Look::Play.into(), stretches));
    // B's times stand beside A.
    if picture.ruler == 0 {
        return;
    }
    push_aside(picture, &near, tag, shapes);
    shapes.push(rect(id("playtag", 0, 0), Look::PlayTag, tag));
    if !phone {
        let tip = vec![
            at(right, y - px(5)),
            at(right + px(6), y),
            at(right, y + px(5)),
        ];
        shapes.push(path(id("playtip", 0, 0), Look::PlayTag, tip, true));
    }
    let spot = ((left + right) / 2, y + px(4) + 5);
    shapes.push(text(
        id("playtime", 0, 0),
        Look::PlayTime,
        spot,
        Anchor::Middle,
        &said,
    ));
}

/// The line of a difference, with words on it where the times stand, and a ring round the record's column there; what
/// is no record's has its ring round the strip.
pub fn difference(
    picture: &Picture,
    (when, panel, record): (Millis, Panel, Option<u64>),
    words: &str,
    playhead: Millis,
) -> Vec<Shape> {
    let y = picture.clock.y(when);
    let stretches = Form::Lines(between_words(&near(picture, y, y), (0, picture.width), y));
    let mut shapes = vec![Shape::new(
        id("differs", 0, 0),
        Look::Differs.into(),
        stretches,
    )];
    if picture.ruler > 0 {
        // Paper on a dark tag: where a font is wide, what ran out of the tag could not be seen.
        let width = measure::widest(Look::SelectName, words) + px(12);
        // It keeps off the playhead's.
        let away = y - picture.clock.y(playhead);
        let middle = match away {
            0.. if away < px(20) => y + px(20) - away,
            _ if away < 0 && away > -px(20) => y - px(20) - away,
            _ => y,
        };
        let tag = edges(0, middle - px(9), width, middle + px(9));
        shapes.push(rect(id("differs", 0, 1), Look::DiffersTag, tag));
        let spot = (px(6), middle + px(4));
        let name = id("differs", 0, 2);
        shapes.push(text(name, Look::SelectName, spot, Anchor::Start, words));
    }
    let (left, right) = match record {
        None => picture.strip,
        Some(record) => {
            let here = areas(picture, Target::Record(record));
            let Some((_, area)) = here.into_iter().find(|(of, _)| *of == panel) else {
                return shapes;
            };
            (area.left, area.right)
        }
    };
    let ring = edges(left - px(2), y - px(9), right + px(2), y + px(9));
    shapes.push(rect(id("differs", 0, 3), Look::Differs, ring));
    shapes
}

/// What a line or a tag between these heights may meet.
fn near(picture: &Picture, top: Tenths, bottom: Tenths) -> Vec<&Shape> {
    let names = Picture::in_view(&picture.names, top, bottom);
    Picture::in_view(&picture.shapes, top, bottom)
        .chain(names)
        .collect()
}

/// The stretches of a line at `y` that leave the words it would run through readable.
fn between_words(near: &[&Shape], (from, to): (Tenths, Tenths), y: Tenths) -> Vec<(Point, Point)> {
    let crossed = near.iter().filter(|s| matches!(s.form, Form::Text { .. }));
    let mut gaps: Vec<(Tenths, Tenths)> = crossed
        .map(|shape| shape.reach())
        .filter(|words| words.top < y && y < words.bottom)
        .map(|words| words.grown(px(2)))
        .filter(|words| words.right > from && words.left < to)
        .map(|words| (words.left, words.right))
        .collect();
    gaps.sort_unstable();
    let (mut stretches, mut begin) = (Vec::new(), from);
    for (left, right) in gaps {
        if left > begin {
            stretches.push((at(begin, y), at(left, y)));
        }
        begin = begin.max(right);
    }
    // There is always a line, however long the words are.
    if begin < to || stretches.is_empty() {
        stretches.push((at(begin.min(to), y), at(to, y)));
    }
    stretches
}

/// Moves what the tag would cover off it: durations of pauses first, because they are never dropped, then steps.
fn push_aside(picture: &Picture, near: &[&Shape], tag: Bounds, shapes: &mut Vec<Shape>) {
    let covered = |parts: &'static [&str]| {
        let words = near.iter().filter(move |s| parts.contains(&s.id.part));
        words.copied().filter(move |s| s.reach().overlaps(&tag))
    };
    for time in covered(&["time", "election"]) {
        cover(time, 1, Look::Cover, shapes);
    }
    let pauses: Vec<&Shape> = covered(&["foldtime", "foldwhy"]).collect();
    for words in &pauses {
        cover(words, 0, Look::FoldGround, shapes);
    }
    for words in covered(&["step"]) {
        cover(words, 0, Look::Cover, shapes);
    }
    let y = (tag.top + tag.bottom) / 2;
    let is_earlier = |s: &&Shape| s.form.bounds().bottom - px(7) <= y;
    let (earlier, later): (Vec<&Shape>, Vec<&Shape>) = covered(&["step"]).partition(is_earlier);
    let steps = earlier.into_iter().rev().chain(later);
    let mut moved: Vec<Shape> = Vec::new();
    for words in pauses.into_iter().chain(steps) {
        let free = beside(picture, words, (tag, is_earlier(&words)), &moved);
        // Where a step finds no place, what happens there is said in words beside the scrubber too.
        if free.is_none() && words.id.part == "foldtime" {
            let place = at_height(words, tag.top - px(3));
            // Half of a step's words would say nothing.
            let own = place.reach();
            let steps = Picture::in_view(&picture.shapes, own.top, own.bottom);
            for step in steps.filter(|s| s.id.part == "step" && s.reach().overlaps(&own)) {
                cover(step, 3, Look::Cover, shapes);
            }
            cover(&place, 2, Look::Cover, shapes);
            moved.push(place);
        }
        moved.extend(free);
    }
    shapes.extend(moved);
}

/// The words above the tag when they are earlier, else below it, where they stand on no others.
fn beside(
    picture: &Picture,
    words: &Shape,
    (tag, earlier): (Bounds, bool),
    moved: &[Shape],
) -> Option<Shape> {
    let (above, below) = (tag.top - px(3), tag.bottom + px(11));
    let heights = match earlier {
        true => [above, above - LINE, below],
        false => [below, below + LINE, above],
    };
    // On the other side only where nothing was moved: there it would stand out of order.
    let tried = if moved.is_empty() { 3 } else { 2 };
    let places = heights.iter().take(tried).map(|y| at_height(words, *y));
    let free = places.filter(|place| is_free(picture, place, tag, moved));
    // On a pause, or on its edge, only where there is no other place.
    free.min_by_key(|place| is_on_pause(picture, place))
}

fn is_on_pause(picture: &Picture, words: &Shape) -> bool {
    let own = words.form.bounds();
    let mut pauses = picture.clock.folds();
    pauses.any(|pause| pause.top + px(3) < own.bottom && own.top < pause.bottom - px(3))
}

/// Hides words, or what they are to stand on.
fn cover(words: &Shape, place: usize, look: Look, shapes: &mut Vec<Shape>) {
    let name = id("cover", words.id.of, place);
    // Korean and Chinese letters are taller.
    let mut area = words.reach();
    area.top -= px(4);
    shapes.push(rect(name, look, area));
}

/// Whether words that were moved would stand on no others, but for those that the tag covers.
fn is_free(picture: &Picture, words: &Shape, tag: Bounds, moved: &[Shape]) -> bool {
    let own = words.form.bounds();
    let there = Picture::in_view(&picture.shapes, own.top, own.bottom);
    let there = there.filter(|s| matches!(s.form, Form::Text { .. }) && !s.reach().overlaps(&tag));
    !there.chain(moved).any(|s| s.form.bounds().overlaps(&own))
}

/// The same words at another height.
fn at_height(shape: &Shape, to: Tenths) -> Shape {
    let mut copy = shape.clone();
    if copy.id.part == "step" {
        copy.id.part = "stepmoved";
    }
    if let Form::Text { at: own, .. } = &mut copy.form {
        own.y = to;
    }
    let bounds = copy.form.bounds();
    copy.extent = (bounds.top, bounds.bottom);
    copy
}

/// The areas of a record in the three panels: it ends where the record leaves, the partition in panels 1 and 3, the
/// last log in panel 2; below the cross of a lost record there is room for the cross.
pub(super) fn record_areas(
    picture: &Picture,
    span: &RecordSpan,
    lost: bool,
    frame: &super::frame::Frame,
    columns: &super::columns::Columns,
) -> Vec<Bounds> {
    let mut list = Vec::new();
    for panel in Panel::ALL {
        let own = frame.panel(panel);
        let column = match span.offset {
            Some(offset) => columns.of(offset).and_then(|c| own.column(c)),
            None if panel == Panel::Acks => own.homeless(span.homeless),
            None => None,
        };
        let Some((left, right)) = column.filter(|_| !own.gone()) else {
            continue;
        };
        let until = if panel == Panel::Lag {
            span.left_logs
        } else {
            span.left_partition
        };
        let cross = if panel == Panel::Acks && (lost || span.offset.is_none()) {
            px(12)
        } else {
            0
        };
        let inset = if right - left > px(12) { px(1) } else { 0 };
        let bottom = picture.y_to(until) + cross;
        list.push(edges(
            left + inset,
            picture.clock.y(span.sent),
            right - inset,
            bottom,
        ));
    }
    list
}
