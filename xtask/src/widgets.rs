//! Widgets of the library, drawn while the page is built: for each scenario, language, choice of timelines and layout a file
//! with the widget as the module would draw it, and one with the questions that can be asked before the outcome is shown.
//! `public/widget.js` shows one of them, and the module comes when somebody comes to the widget. All names hold one digest of
//! all of them. Two widgets of each language and layout are there whole, in one file that every widget needs; each is then told
//! by what it does not share with them.

use std::path::Path;

use highwater::view::state::State;
use highwater::view::widget;
use highwater_i18n::{Locale, Text};
use highwater_lab::link::widget::TIMELINES;
use highwater_lab::session::{Session, library};
use highwater_lessons::markup::Html;
use serde_json::json;

use crate::delta::{self, Base};
use crate::first::view;
use crate::pages::put;
use crate::{Outcome, finish, picture};

/// The folder of the files.
pub const FOLDER: &str = "widgets";
/// The place in the script that is filled.
const EMPTY: &str = "{ digest: \"\", widths: [] }";

/// Widths of the picture in px, each with the least and the most that it is stretched to. Its height is the same at every
/// width of a layout, so nothing below it moves when the module lays it out anew. The columns of posts: on phones, narrow ones
/// in which one timeline is open, and wide ones.
const WIDTHS: [(u32, u32, u32); 3] = [(312, 284, 376), (540, 500, 599), (640, 600, 768)];

/// What can be asked before the outcome is shown, in the order of `widget.js`.
const QUESTIONS: [&str; 4] = ["lost", "acknowledged", "visible", "leader"];

/// The scenarios of the widgets that are there whole, with all timelines. They have the most to tell, and most of what the
/// others have.
const ALIKE: [&str; 2] = [library::FIRST, "input-elr"];
/// How the names of those begin that are there whole.
const WHOLE: &str = "whole";

/// Draws the files into the finished page, and tells `widget.js` of them.
pub fn into(page: &Path) -> Outcome {
    let mut files = Vec::new();
    for locale in Locale::ALL {
        let text = picture::words(locale)?;
        let mut alike = ALIKE.map(|scenario| opened(text.clone(), scenario, ""));
        let bases = WIDTHS.map(|(width, ..)| {
            let whole = alike.each_mut().map(|state| view(state, width)).concat();
            let base = Base::new(&whole);
            files.push((format!("{WHOLE}-{}-{width}", locale.tag()), whole));
            (width, base)
        });
        // The run is the same at every width.
        let mut add = |name: &str, draw: &mut dyn FnMut(u32) -> String| {
            for (width, base) in &bases {
                let own = delta::of(&draw(*width), base);
                files.push((format!("{}-{name}-{width}", locale.tag()), own));
            }
        };
        for entry in library::entries() {
            for show in choices() {
                let asks = format!("show={}", show.join(","));
                let mut state = opened(text.clone(), entry.id, &asks);
                let name = format!("{}-{}", entry.id, show.join("-"));
                add(&name, &mut |width| view(&mut state, width));
            }
            let mut asking = Asking::new(&text, entry.id);
            add(&format!("{}-question", entry.id), &mut |width| {
                asking.view(width)
            });
        }
    }
    let whole: String = files.iter().map(|(_, content)| content.as_str()).collect();
    let digest = format!("{:016x}", wasm_digest::digest_of(whole.as_bytes()));
    let known = json!({ "digest": digest, "widths": WIDTHS });
    let files = files.into_iter();
    put(
        &page.join(FOLDER),
        files.map(|(name, content)| (format!("{name}-{digest}.txt"), content)),
    )?;
    finish::fill(page, "widget.js", EMPTY, &known.to_string())
}

/// Whether the file of that name has a whole widget.
pub fn is_whole(name: &str) -> bool {
    name.starts_with(WHOLE)
}

/// Every choice of timelines but those of a single one, which are rare; each in their order.
fn choices() -> Vec<Vec<&'static str>> {
    let all = 1_usize << TIMELINES.len();
    let choice = |bits: usize| {
        let names = TIMELINES.iter().enumerate();
        let chosen = names.filter(|(place, _)| bits >> place & 1 == 1);
        chosen.map(|(_, name)| *name).collect::<Vec<_>>()
    };
    (1..all)
        .map(choice)
        .filter(|choice| choice.len() > 1)
        .collect()
}

/// The widget as its page opens it.
fn opened(text: Text, scenario: &str, asks: &str) -> State {
    let (session, options) = Session::of_widget(&format!("?scenario={scenario}&{asks}&v=1"));
    let mut state = State::new(session, text, "auto");
    state.widget = Some(options);
    state
}

/// A widget that asks something first: all that it can be asked stands in one file, as the rest of it is the same.
struct Asking {
    state: State,
    /// The first question, and all of them.
    questions: [String; 2],
}

impl Asking {
    fn new(text: &Text, scenario: &str) -> Asking {
        let states =
            QUESTIONS.map(|asks| opened(text.clone(), scenario, &format!("question={asks}")));
        let drawn = states.each_ref().map(|state| {
            let mut html = Html::default();
            widget::question(state, &mut html);
            html.done()
        });
        let [state, ..] = states;
        let questions = [drawn[0].clone(), drawn.concat()];
        Asking { state, questions }
    }

    fn view(&mut self, width: u32) -> String {
        let [first, all] = &self.questions;
        view(&mut self.state, width).replacen(first, all, 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::workspace::{read, root};
    use highwater_lab::session::Command;

    #[test]
    fn every_choice_of_timelines_is_drawn() {
        let choices = choices();
        assert_eq!(choices.len(), 4);
        assert!(choices.contains(&vec!["acks", "visibility"]));
        assert!(choices.contains(&TIMELINES.to_vec()));
    }

    #[test]
    fn a_widget_has_its_toggles_its_picture_and_no_script() {
        let text = picture::words(Locale::Ko).expect("ko");
        let mut state = opened(text, "state-e", "show=acks,visibility");
        let view = view(&mut state, 312);
        for part in [
            "<div id=\"app\" data-first=\"ko\" data-width=\"312\" data-title=\"상태 E",
            "<section aria-label=\"Highwater\" id=\"widget\" class=\"widget\">",
            "data-do=\"set:unclean.leader.election.enable\"",
            "aria-describedby=\"picture-words\" width=\"312\"",
            "href=\"./?scenario=state-e&amp;lang=ko&amp;v=1\"",
        ] {
            assert!(view.contains(part), "{part}");
        }
        assert!(!view.contains("<textarea") && !view.contains("id=\"mistakes\""));
        // As `delta` needs it.
        assert!(!view.contains('\n'));
    }

    #[test]
    fn a_widget_that_asks_has_all_questions_and_is_else_the_same_for_each() {
        let text = Text::english();
        let asking = Asking::new(&text, "state-e").view(640);
        assert_eq!(asking.matches("<form class=\"ask\">").count(), 4);
        assert!(asking.contains(" asking\"") && !asking.contains("was lost"));
        assert!(asking.contains("id=\"r-answer\"></p>"));
        let mut leader = opened(text, "state-e", "question=leader");
        let view = view(&mut leader, 640);
        let (before, rest) = view.split_once("<form class=\"ask\">").expect("a question");
        let (question, after) = rest.split_once("</form>").expect("its end");
        assert!(asking.starts_with(before) && asking.ends_with(after));
        assert!(asking.contains(question));
    }

    /// The picture is stretched, never scaled: what stands below it would move when the module lays it out.
    #[test]
    fn the_height_is_the_same_at_every_width_that_a_picture_is_stretched_to() {
        let text = picture::words(Locale::Zh).expect("zh");
        for entry in library::entries() {
            for show in choices() {
                let asks = format!("show={}", show.join(","));
                let mut state = opened(text.clone(), entry.id, &asks);
                for (width, least, most) in WIDTHS {
                    let heights = [width, least, most].map(|width| {
                        state.session.apply(Command::Resize(width));
                        state.refresh();
                        state.picture.height
                    });
                    assert_eq!(heights, [heights[0]; 3], "{} {show:?} {width}", entry.id);
                }
            }
        }
    }

    #[test]
    fn the_script_has_a_place_to_be_filled() {
        let script = read(&root().join("public/widget.js")).expect("a file");
        assert_eq!(script.matches(EMPTY).count(), 1);
    }
}
