//! Static twins: any view as a picture that is a file of its own, for places without scripts or frames. The link of the
//! view is inside, so that a twin that is dropped on the page opens there again ([`found`]).

pub mod alt;
pub mod messages;
pub mod metadata;
pub mod png;

use crate::session::comparison::TOGGLES;
use crate::session::{Command, RunResult, Session, query};
use highwater_core::scenario::{names, print};
use highwater_core::sim::Run;
use highwater_diagram::class::Look;
use highwater_diagram::file::{File, Layers, Line, Part, layers};
use highwater_diagram::style::Theme;
use highwater_diagram::view::View;
use highwater_diagram::{Picture, overlay};
use highwater_i18n::Text;
use highwater_i18n::arg::millis;
use highwater_i18n::because::Narrator;
use highwater_i18n::headline::{Headline, headline};
use highwater_i18n::say;

/// The usual width of the drawing in px: three timelines with their words.
pub const WIDTH: u32 = 1072;
/// The usual width of two drawings.
pub const WIDTH_OF_TWO: u32 = 1456;
/// The least and the most that can be asked for.
pub const WIDTHS: core::ops::RangeInclusive<u32> = 280..=4_000;

/// How a twin is wanted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ExportOptions<'a> {
    /// Width of the drawing in px; none = the usual one.
    pub width: Option<u32>,
    /// The ground it is readable on.
    pub theme: Theme,
    /// The address of the page, before the `?`; may be empty.
    pub page: &'a str,
    /// Which timelines are left out, from left to right.
    pub hidden: [bool; 3],
    /// Whether to draw the cluster view. With all timelines hidden, it is the whole picture.
    pub cluster: bool,
    /// What the author of a widget wrote under it; empty = nothing.
    pub caption: &'a str,
}

/// A twin.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Export {
    /// The picture as SVG.
    pub svg: String,
    /// What is open, in a few words.
    pub title: String,
    /// What the picture shows, for those who do not see it.
    pub about: String,
    /// The same in a few sentences, for the `alt` of an image.
    pub alt: String,
    /// The link of the view.
    pub link: String,
    /// Width and height in px.
    pub size: (u32, u32),
}

impl Export {
    /// Adds the link, title and description to a PNG rendering of this picture.
    pub fn annotate_png(&self, image: &[u8]) -> Result<Vec<u8>, png::PngError> {
        png::with_texts(
            image,
            &[
                (png::LINK, &self.link),
                ("Title", &self.title),
                ("Description", &self.about),
            ],
        )
    }

    /// The twin of what is on the page.
    pub fn of(session: &Session, text: &Text, wanted: &ExportOptions<'_>) -> Export {
        let mut session = session.clone();
        let usual = match session.compared() {
            Some(_) => WIDTH_OF_TWO,
            None => WIDTH,
        };
        // What is left out or asked about are timelines.
        session.messages &= !wanted.hidden.contains(&true) && session.question().is_none();
        session.apply(Command::Resize(wanted.width.unwrap_or(usual)));
        let name = query::name(text, &session);
        let (parts, how) = parts(&session, text, wanted.hidden);
        let (title, mut about) = told(&session, text, &name, how);
        if !wanted.caption.is_empty() {
            about = format!("{about} {}", wanted.caption);
        }
        let link = format!("{}{}", wanted.page, session.link(Some(text.locale().tag())));
        let mut lines = head(&session, name);
        if let Some(question) = session.question() {
            lines.push((Look::Title, question.wording(text)));
        }
        let file = File {
            lines,
            parts,
            notes: proof(&session, text),
            caption: wanted.caption,
            title: &title,
            about: &about,
            link: &link,
            language: text.locale().tag(),
            theme: wanted.theme,
        };
        let px = |tenths: i32| u32::try_from(tenths / 10).unwrap_or(0);
        let (width, height) = file.size();
        Export {
            svg: file.svg(),
            alt: alt::alt(text, &session, &title),
            size: (px(width), px(height)),
            title,
            about,
            link,
        }
    }
}

/// The name of a twin, and what it shows in words. What a question asks is not answered by its picture.
fn told(session: &Session, text: &Text, name: &str, how: String) -> (String, String) {
    if let Some(question) = session.question() {
        let question = question.wording(text);
        return (format!("{name}: {question}"), question);
    }
    let answer = headline(text, &session.result().verdict);
    let mut title = format!("{name}: {}", answer.title);
    let mut abouts = vec![query::in_words(text, session, how)];
    if let Some(beside) = session.compared() {
        let answers = [("A", session.result()), ("B", &beside.result)];
        let said = answers.map(|(run, ran)| {
            let title = headline(text, &ran.verdict).title;
            say!(text, InRun, run = run, text = title)
        });
        title = format!("{name}. {}", said.join(" "));
        abouts.extend(said);
    }
    (title, abouts.join(" "))
}

/// What the numbers in the drawing stand for; two drawings have none.
fn proof(session: &Session, text: &Text) -> Vec<Line> {
    let ran = session.result();
    let chain = &ran.verdict.chain;
    if chain.is_empty() || session.compared().is_some() || session.until().is_some() {
        return Vec::new();
    }
    let narrator = Narrator::new(text, &ran.run);
    let events = chain.iter().filter_map(|id| ran.event(*id));
    let moments = events.enumerate().map(|(place, event)| {
        let (at, caption) = (millis(event.at), narrator.caption(event));
        (Look::Subtitle, format!("{}. {at}: {caption}", place + 1))
    });
    let head = (Look::Title, say!(text, Chain));
    core::iter::once(head).chain(moments).collect()
}

/// What is open and how it is set. The four toggles are always told, of the others those that are not the usual ones.
fn head(session: &Session, name: String) -> Vec<Line> {
    let scenario = session.scenario();
    let changed: Vec<&str> = session.compared().map_or_else(Vec::new, |beside| {
        let changed = beside.changed(&scenario.settings);
        changed.into_iter().map(|(name, ..)| name).collect()
    });
    let toggles = TOGGLES.iter().filter_map(|name| {
        let value = names::get(&scenario.settings, name)?;
        Some(format!("{name}={value}"))
    });
    let printed = print(scenario);
    let others = printed.lines().filter_map(|line| line.strip_prefix("set "));
    let others = others.flat_map(str::split_whitespace).map(str::to_owned);
    let is_own = |pair: &String| {
        let name = pair.split('=').next().unwrap_or_default();
        changed.contains(&name)
    };
    let mut pairs: Vec<String> = Vec::new();
    for pair in toggles.chain(others) {
        if !is_own(&pair) && !pairs.contains(&pair) {
            pairs.push(pair);
        }
    }
    vec![(Look::Subtitle, format!("{name} · {}", pairs.join(" · ")))]
}

/// One drawing with its answer, or two, each with its settings and its answer; and how the first is read.
fn parts(session: &Session, text: &Text, hidden: [bool; 3]) -> (Vec<Part>, String) {
    let until = session.until();
    let seen = |view: View| {
        let view = View {
            hidden,
            until,
            ..view
        };
        match session.messages {
            true => view.with_messages(session.compared().is_some()),
            false => view,
        }
    };
    let answer = |ran: &RunResult| match session.question() {
        Some(_) => Vec::new(),
        None => answer(text, headline(text, &ran.verdict)),
    };
    let (view, now) = (seen(query::view(session)), seen(query::view_now(session)));
    let ran = session.result();
    let Some(beside) = session.compared() else {
        let picture = Picture::new(&ran.run, &ran.verdict, text, &view);
        let (drawn, how) = drawn(session, &[&ran.run], &picture, &now, text);
        return (vec![part(session, &picture, drawn, answer(ran))], how);
    };
    let runs: [&RunResult; 2] = [ran, &beside.result];
    let pictures = Picture::pair(runs.map(|r| (&r.run, &r.verdict)), text, &view);
    let changed = beside.changed(&session.scenario().settings);
    let mark = session.first_difference().filter(|_| until.is_none());
    let both = [&runs[0].run, &runs[1].run];
    let orders = [both, [both[1], both[0]]];
    let named = pictures.iter().zip(["A", "B"]).zip(runs).zip(orders);
    let drawings = named.map(|(((picture, letter), ran), runs)| {
        let own = changed.iter().map(|(name, a, b)| {
            let value = if letter == "A" { a } else { b };
            format!("{name}={value}")
        });
        let own: Vec<String> = own.collect();
        let own = match own.is_empty() {
            true => say!(text, SameSettings),
            false => own.join(" · "),
        };
        let mut lines = vec![(Look::Title, format!("{letter}  {own}"))];
        lines.extend(answer(ran));
        let (mut drawn, how) = drawn(session, &runs, picture, &now, text);
        if let Some((first, panel, record)) = mark {
            let at = (first.at(), panel, record);
            let words = query::mark_words(text, session, first);
            let shapes = overlay::difference(picture, at, &words, now_at(session));
            drawn.layers[4].splice(0..0, shapes);
        }
        (part(session, picture, drawn, lines), how)
    });
    let (parts, how): (Vec<Part>, Vec<String>) = drawings.unzip();
    // The rest of the description is of A.
    (parts, how.into_iter().next().unwrap_or_default())
}

/// What is painted of a picture.
struct Drawn {
    layers: Layers,
    arrows: String,
}

/// A picture with its timelines, or with its messages; and how it is read. Its own run is the first.
fn drawn(
    session: &Session,
    runs: &[&Run],
    picture: &Picture,
    now: &View,
    text: &Text,
) -> (Drawn, String) {
    let mut layers = layers(picture, now, text, true);
    if !session.messages {
        let arrows = String::new();
        return (Drawn { layers, arrows }, say!(text, PictureInWords));
    }
    let messages = messages::ComparedRun::new(runs, picture, text, now);
    let crop = session.shown().and_then(|shown| picture.crop(shown));
    let stretch = crop.map_or((0, picture.height), |(moved, height)| {
        (picture.head + moved, moved + height)
    });
    let (heads, arrows) = messages.draw(text, stretch);
    layers[0].extend(heads);
    (Drawn { layers, arrows }, messages.in_words(text))
}

/// A drawing with its words, cut to the stretch of the clock that is shown.
fn part(session: &Session, picture: &Picture, drawn: Drawn, lines: Vec<Line>) -> Part {
    let stretch = session.shown().and_then(|shown| picture.crop(shown));
    let height = stretch.map_or(picture.height, |(_, height)| height);
    Part {
        size: (picture.width, height),
        layers: drawn.layers,
        arrows: drawn.arrows,
        cluster: String::new(),
        lines,
        crop: stretch.map(|(moved, _)| (picture.head, moved)),
    }
}

fn now_at(session: &Session) -> highwater_core::kafka::ids::Millis {
    session.playhead().at
}

/// The answer and what is said under it.
fn answer(text: &Text, said: Headline) -> Vec<Line> {
    let all = core::iter::once(said.line).chain(said.also);
    vec![
        (Look::Title, said.title),
        (Look::Subtitle, text.sentences(all)),
    ]
}

#[cfg(test)]
mod tests;
