//! Writes and reads the URL fragment in which a lab link carries a figure's attributes, such as
//! `#heading=Title&answer=off`. The query cannot hold them, because the lab reports a widget's
//! attribute there as an error.

use crate::link::{query, widget};

/// The attributes that belong to the page around a figure, and not to the figure.
const HOST_ATTRIBUTES: [&str; 3] = ["lab", "load", "autoplay"];

/// Whether a fragment may carry the widget attribute `name`.
pub(super) fn is_of_figure(name: &str) -> bool {
    widget::NAMES.contains(&name) && !HOST_ATTRIBUTES.contains(&name)
}

/// Writes `attributes` as a fragment, including the `#`. A figure without attributes gets one at
/// its default, so that its link differs from a link to the bare run.
pub fn write(attributes: &[(&str, String)]) -> String {
    if attributes.is_empty() {
        return "#answer=on".to_owned();
    }
    let mut fragment = String::new();
    for (name, value) in attributes {
        query::append(&mut fragment, name, value);
    }
    fragment.replacen('&', "#", 1)
}

/// Converts a figure's link to the query of its widget. `None` if the link's fragment has no
/// attribute of a figure.
pub fn widget_query(link: &str) -> Option<String> {
    // An author may copy the link from the source of a post.
    let link = link.replace("&amp;", "&");
    let (run, fragment) = link.split_once('#')?;

    let mut attributes: Vec<_> = fragment.split('&').collect();
    attributes.retain(|pair| {
        pair.split_once('=')
            .is_some_and(|(name, _)| is_of_figure(name))
    });
    if attributes.is_empty() {
        return None;
    }
    Some(format!("{run}&{}", attributes.join("&")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_figures_attributes_are_read() {
        for (fragment, expected) in [
            ("", None),
            ("#autoplay", None),
            ("#main", None),
            ("#acks=0&lab=https://a.example/", None),
            ("#scenario=state-a&heading=A", Some("?v=1&heading=A")),
            ("#show=lag&amp;caption=B", Some("?v=1&show=lag&caption=B")),
            (&write(&[]), Some("?v=1&answer=on")),
        ] {
            assert_eq!(
                widget_query(&format!("?v=1{fragment}")).as_deref(),
                expected
            );
        }
    }
}
