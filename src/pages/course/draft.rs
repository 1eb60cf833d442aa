//! Carries answers over from the static page, which is usable while the app loads.

use leptos::prelude::document;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, HtmlSelectElement};

pub struct StaticPageAnswer {
    id: String,
    pub picks: Vec<usize>,
    pub submitted: bool,
}

/// The answers that the reader entered in the pre-rendered HTML. They must be read before the app
/// replaces that HTML.
#[derive(Default)]
pub struct StaticPageAnswers(Vec<StaticPageAnswer>);

impl StaticPageAnswers {
    pub(super) fn from_document() -> StaticPageAnswers {
        let questions = document().body().map(|body| select(&body, ".question"));
        StaticPageAnswers(questions.iter().flatten().map(read_answer).collect())
    }

    /// Removes and returns the answer to the question whose element id is `id`.
    pub(super) fn take(&mut self, id: &str) -> Option<StaticPageAnswer> {
        let index = self.0.iter().position(|answer| answer.id == id)?;
        Some(self.0.swap_remove(index))
    }
}

fn read_answer(question: &Element) -> StaticPageAnswer {
    let mut positions: Vec<HtmlSelectElement> = select(question, "select");
    let inputs: Vec<HtmlInputElement> = select(question, "input");

    // An ordering question has only menus, and any other question has only inputs.
    positions.sort_by_key(HtmlSelectElement::selected_index);
    let mut picks: Vec<usize> = positions.iter().filter_map(choice_of).collect();
    picks.extend((0..inputs.len()).filter(|index| inputs[*index].checked()));

    StaticPageAnswer {
        id: question.id(),
        picks,
        // The static page's Check button opens a `<details>`.
        submitted: !select::<Element>(question, ":scope > [open]").is_empty(),
    }
}

/// The index of the choice that a menu places. The rows may be shown in another order.
fn choice_of(menu: &HtmlSelectElement) -> Option<usize> {
    menu.get_attribute("data-choice")?.parse().ok()
}

fn select<T: JsCast>(parent: &Element, selector: &str) -> Vec<T> {
    let Ok(nodes) = parent.query_selector_all(selector) else {
        return Vec::new();
    };
    (0..nodes.length())
        .filter_map(|index| nodes.item(index)?.dyn_into().ok())
        .collect()
}
