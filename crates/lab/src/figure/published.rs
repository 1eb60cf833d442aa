//! Converts a published figure, as a snippet or a widget's URL, to the link that reopens it in the
//! lab.

use highwater_core::scenario::names;

use super::{fragment, html};
use crate::link::query;
use crate::link::widget::{self, Height};

/// The text before and after a widget's attributes and content, in HTML and in a Hugo shortcode.
const ELEMENTS: [(&str, &str); 2] = [
    ("<highwater-lab", "</highwater-lab"),
    ("{{< highwater `", "{{< /highwater"),
];
/// The link parameters that name a run. A widget has only one of them.
const RUN_PARAMETERS: [&str; 3] = ["scenario", "script", "recording"];
/// The other link parameters that an element may have as attributes, apart from settings.
const VIEW_PARAMETERS: [&str; 7] = ["view", "at", "record", "open", "lang", "lesson", "step"];

/// Returns the lab link of the figure in `text`. `None` if `text` is neither a snippet nor a
/// widget's URL.
pub fn lab_link(text: &str) -> Option<String> {
    let text = text.trim();
    let element = ELEMENTS
        .iter()
        .find_map(|(start, end)| text.split_once(start)?.1.split(end).next());
    if let Some(element) = element {
        return Some(of_widget_query(&element_query(element)));
    }

    if let Some(link) = html::values(text, "<iframe", "src").find_map(|url| of_widget_url(&url)) {
        return Some(link);
    }

    // Markdown for a linked picture: `[![alt](picture)](url)`.
    if text.starts_with("[![") {
        let (url, _) = text.rsplit_once("](")?.1.split_once(')')?;
        return of_widget_url(url).or_else(|| names_a_run(url).then(|| url.to_owned()));
    }

    // The snippets for Notion and dev.to begin with the widget's URL.
    let url = text
        .trim_start_matches("{% embed")
        .split_whitespace()
        .next()?;
    of_widget_url(&html::unescape(url))
}

fn names_a_run(url: &str) -> bool {
    let parameters = query::parameters(url);
    parameters
        .iter()
        .any(|one| RUN_PARAMETERS.contains(&&*one.name))
}

/// Builds a widget's query as `embed.js` does: the element's attributes override the parameters of
/// its inner link.
fn element_query(element: &str) -> String {
    let link = html::values(element, "<a", "href").find(|url| names_a_run(url));
    let link = link.unwrap_or_default();
    let mut pairs: Vec<_> = query_of(&link).split('&').map(str::to_owned).collect();

    for (name, value) in html::attributes(element) {
        // Snippets add the prefix, because HTML minifiers drop the value of `controls`.
        let name = if name == "data-controls" {
            "controls"
        } else {
            &name
        };
        let is_run = RUN_PARAMETERS.contains(&name);
        let is_setting = names::canonical(name.trim_start_matches("b.")).is_some();
        if is_run || is_setting || VIEW_PARAMETERS.contains(&name) || fragment::is_of_figure(name) {
            let is_replaced = |old: &str| old == name || (is_run && RUN_PARAMETERS.contains(&old));
            pairs.retain(|pair| !pair.split('=').next().is_some_and(is_replaced));

            let mut pair = format!("{name}=");
            query::encode(&mut pair, &value);
            pairs.push(pair);
        }
    }

    // The link format puts the version last.
    pairs.retain(|pair| pair != "v=1");
    format!("?{}&v=1", pairs.join("&"))
}

/// The query of `url`, or else its fragment, which repeats a widget's query for hosts that drop it.
fn query_of(url: &str) -> &str {
    let (_, rest) = url.split_once(['?', '#']).unwrap_or_default();
    rest.split('#').next().unwrap_or_default()
}

fn of_widget_url(url: &str) -> Option<String> {
    let (path, _) = url.split_once(['?', '#'])?;
    let is_widget = matches!(path.rsplit('/').next(), Some("embed.html" | "embed"));
    is_widget.then(|| of_widget_query(&format!("?{}", query_of(url))))
}

/// Moves the figure's attributes from a widget's query to the fragment. Only a fixed height stays:
/// Share measures others again.
fn of_widget_query(widget_query: &str) -> String {
    let options = widget::read(widget_query);
    let is_fixed = matches!(options.height, Height::Fixed(_));
    let attributes: Vec<_> = widget::NAMES
        .iter()
        .copied()
        .filter(|name| fragment::is_of_figure(name) && (*name != "height" || is_fixed))
        .map(|name| (name, query::plain(widget_query, name)))
        .filter(|(_, value)| !value.is_empty())
        .collect();
    options.link.trim_end_matches('&').to_owned() + &fragment::write(&attributes)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn edited_and_minified_snippets_are_read_as_the_widget_reads_them() {
        for text in [
            "<highwater-lab class=wide scenario=state-e acks=1 heading='A &#x26; B' autoplay>",
            r#"<p>Text</p><highwater-lab scenario="state-e" acks = "1" HEADING="A &amp; B" height="400,500">
               <a href="/about?x=1">Me</a><a href="/?script=produce&#038;acks=0&#038;v=1#heading=Old">Old</a></highwater-lab>"#,
            "/highwater/embed.html?scenario=state-e&amp;acks=1&amp;heading=A+%26+B&amp;height=content&amp;lab=none&amp;v=1",
            "https://a.example/embed#scenario=state-e&acks=1&heading=A%20%26%20B&v=1",
        ] {
            let expected = "?scenario=state-e&acks=1&v=1#heading=A%20%26%20B";
            assert_eq!(lab_link(text).as_deref(), Some(expected), "{text}");
        }
    }

    #[test]
    fn other_text_is_no_figure() {
        for text in [
            "",
            "?scenario=state-e&v=1",
            "kil 1 # from /embed.html?scenario=state-e&v=1",
            r#"<iframe src="https://a.example/watch?v=1"></iframe>"#,
            "[![A badge](a.svg)](https://a.example/?v=1)",
        ] {
            assert_eq!(lab_link(text), None, "{text}");
        }
    }

    proptest! {
        #[test]
        fn a_damaged_element_still_gives_a_link(rest in "( |=|\"|'|>|<a|href|heading|&#|;|9|水){0,16}") {
            let link = lab_link(&format!("<highwater-lab scenario=state-e {rest}")).unwrap();
            prop_assert!(link.starts_with("?scenario=state-e&v=1#"), "{}", link);
        }
    }
}
