//! Parsing of valid and invalid widget attributes.

use highwater_diagram::part::{FigurePart, PartView};
use proptest::prelude::*;

use super::*;

fn shown(options: &WidgetOptions) -> String {
    let parts =
        FigurePart::of(PartView::IN_SHOW_ATTRIBUTE).filter(|part| options.figure.parts.has(*part));
    parts.map(FigurePart::name).collect::<Vec<_>>().join(",")
}

fn mistakes(query: &str) -> Vec<(String, String, Option<String>)> {
    let error = read(query).mistakes.into_iter();
    error
        .map(|one| (one.part, one.found, one.instead))
        .collect()
}

#[test]
fn attributes_are_separated_from_the_link() {
    let options = read(
        "?scenario=state-e&show=acks,visibility&controls=elr+acks&start=10ms&end=1.5s&question=leader&theme=dark&acks=1&autoplay=on&height=auto&lang=ko&v=1",
    );
    assert_eq!(options.mistakes, vec![]);
    assert_eq!(shown(&options), "acks,visibility");
    assert_eq!(options.figure.controls, [Toggle::Elr, Toggle::Acks]);
    assert_eq!(options.start, Some(Millis(10)));
    assert_eq!(options.end, Some(Millis(1_500)));
    assert_eq!(
        options.figure.question,
        Some((PredictionKind::Leader, String::new()))
    );
    assert_eq!(options.figure.theme, Theme::Dark);
    assert!(options.autoplay && options.height == Height::Auto);
    // The boot script handles `load`, so it is only validated and dropped here.
    assert_eq!(read("?load=near&acks=1").mistakes, vec![]);
    assert_eq!(read("?load=near&acks=1").link, "?acks=1&");
    assert_eq!(options.link, "?scenario=state-e&acks=1&lang=ko&v=1&");
}

#[test]
fn all_timelines_and_toggles_are_shown_by_default() {
    let options = read("");
    assert_eq!(shown(&options), "acks,lag,visibility");
    assert_eq!(options.figure.controls.len(), 4);
    assert_eq!(
        (options.figure.theme, options.autoplay, options.height),
        (Theme::Auto, false, Height::Unspecified)
    );
    assert_eq!(read("?controls=none").figure.controls, []);
    assert_eq!(read("?controls=").figure.controls, []);
    // An empty list falls back to the default.
    assert_eq!(read("?show=").figure, FigureSpec::default());
}

#[test]
fn free_text_is_preserved_up_to_the_limit() {
    let query = "?caption=50%25+lost+%2B+%22m3%22%3F+%E5%95%8A.&question=lost%3A+Which%3F%21&v=1";
    let options = read(query);
    assert_eq!(options.figure.caption, "50% lost + \"m3\"? 啊.");
    assert_eq!(
        options.figure.question,
        Some((PredictionKind::Lost, "Which?!".to_owned()))
    );
    let long = format!("?caption={}", "x".repeat(LONGEST + 50));
    let options = read(&long);
    assert_eq!(options.figure.caption.len(), LONGEST);
    let error = options.mistakes.first().expect("an error");
    assert_eq!(
        (error.part.as_str(), error.expected.to_string()),
        ("caption", "at most 600 characters".to_owned())
    );
    assert!(
        read(&format!("?caption={}", "x".repeat(LONGEST)))
            .mistakes
            .is_empty()
    );
}

#[test]
fn invalid_attributes_get_a_suggestion() {
    let error = |part: &str, found: &str, instead: Option<&str>| {
        (
            part.to_owned(),
            found.to_owned(),
            instead.map(str::to_owned),
        )
    };
    assert_eq!(
        mistakes("?show=ack,lag"),
        [error("show", "ack", Some("acks"))]
    );
    assert_eq!(shown(&read("?show=ack,lag")), "lag");
    assert_eq!(
        mistakes("?controls=retries"),
        [error("controls", "retries", None)]
    );
    assert_eq!(mistakes("?start=soon"), [error("start", "soon", None)]);
    assert_eq!(
        mistakes("?question=losst"),
        [error("question", "losst", Some("lost"))]
    );
    assert_eq!(
        mistakes("?theme=drak"),
        [error("theme", "drak", Some("dark"))]
    );
    assert_eq!(mistakes("?autoplay=yes"), [error("autoplay", "yes", None)]);
    assert_eq!(
        mistakes("?hide=hw,controler"),
        [error("hide", "controler", Some("controller"))]
    );
    assert_eq!(mistakes("?answer=no"), [error("answer", "no", Some("on"))]);
    for heights in ["400,9", "400,500,600", ",400"] {
        let expected = [error("height", heights, Some("auto"))];
        assert_eq!(mistakes(&format!("?height={heights}&v=1")), expected);
    }
    assert_eq!(mistakes("?height=9"), [error("height", "9", Some("auto"))]);
    assert_eq!(
        mistakes("?load=touc"),
        [error("load", "touc", Some("touch"))]
    );
    assert_eq!(
        mistakes("?theme=dark&theme=light"),
        [error("theme", "light", None)]
    );
    assert_eq!(read("?theme=dark&theme=light").figure.theme, Theme::Dark);
}

#[test]
fn the_cluster_is_shown_only_on_request() {
    for (query, expected) in [
        ("", "acks,lag,visibility"),
        ("?show=cluster", "cluster"),
        ("?show=Cluster,+lag", "lag,cluster"),
        ("?show=messages,acks", "messages"),
    ] {
        assert_eq!(shown(&read(query)), expected, "{query}");
    }
}

#[test]
fn every_released_part_can_be_hidden() {
    let released = "producer followers messages leo hw isr epochs controller consumer legend slots names \
                    lateness offsets causes data copies writes reads settings";
    for name in released.split(' ') {
        let options = read(&format!("?hide={name}"));
        assert_eq!(options.mistakes, []);
        assert_eq!(options.figure.attributes(), [("hide", name.to_owned())]);
    }
}

proptest! {
    #[test]
    fn any_query_gives_usable_options(query in "(\\?|&|=|%|,|[a-z]{1,4}|show|end|caption|question|lost:|[0-9]{1,20}|\\PC){0,24}") {
        let options = read(&query);
        prop_assert!(!shown(&options).is_empty());
        prop_assert!(options.figure.caption.chars().count() <= LONGEST);
        for one in options.mistakes {
            prop_assert!(NAMES.contains(&one.part.as_str()), "{}", one.part);
        }
    }

    #[test]
    fn a_link_keeps_its_meaning_inside_the_query(script in "[a-z0-9 _~!.\n#&+%=]{0,60}", acks in "(0|1|all)") {
        let view = crate::link::View {
            content: crate::link::Content::Script(script),
            settings: highwater_summary::trial::SettingsChange::of("acks", acks),
            ..Default::default()
        };
        let link = crate::link::write(&view);
        let rest = read(&format!("{link}&theme=dark&caption=a+%25")).link;
        prop_assert_eq!(crate::link::read(&rest).view, crate::link::read(&link).view);
    }
}

#[test]
fn an_attribute_overrides_an_alias_in_the_link() {
    for (query, left) in [
        (
            "?scenario=state-e&unclean.leader.election.enable=true&unclean=false&v=1",
            "?scenario=state-e&unclean=false&v=1&",
        ),
        (
            "?elr=on&eligible.leader.replicas=off",
            "?eligible.leader.replicas=off&",
        ),
        // A repeated name is kept, so that the link parser reports it.
        ("?acks=1&acks=0", "?acks=1&acks=0&"),
    ] {
        assert_eq!(read(query).link, left);
    }
}

#[test]
fn only_a_caption_that_begins_with_a_bullet_is_a_list() {
    assert_eq!(caption_lines("• LEO: a •HW: b"), ["• LEO: a", "• HW: b"]);
    assert_eq!(caption_lines("Kafka • 4.4"), ["Kafka • 4.4"]);
}

#[test]
fn a_height_with_a_unit_suggests_the_number() {
    let instead = |height| {
        read(&format!("?height={height}"))
            .mistakes
            .remove(0)
            .instead
    };
    assert_eq!(instead("400px").as_deref(), Some("400"));
    assert_eq!(instead("4px").as_deref(), Some("auto"));
}

#[test]
fn the_lab_is_a_web_address_or_none() {
    let lab = |value| read(&format!("?lab={value}")).lab;
    assert_eq!(
        lab("https://a.example/Lab/").as_deref(),
        Some("https://a.example/Lab/")
    );
    assert_eq!(lab("none").as_deref(), Some(""));
    for invalid in [
        "",
        "a.example",
        "ftp://a.example/",
        "https://a.example/%3Fv=1",
    ] {
        assert_eq!(lab(invalid), None);
        assert_eq!(mistakes(&format!("?lab={invalid}"))[0].0, "lab");
    }
}

/// React sets a property instead of an attribute if the element has one of that name.
#[test]
fn no_member_of_the_element_has_the_name_of_an_attribute() {
    const READ_BY_THE_SCRIPT: [&str; 5] = ["lesson", "step", "sandbox", "title", "lang"];
    fn identifier(code: &str) -> &str {
        code.split(|c: char| !c.is_alphanumeric())
            .next()
            .unwrap_or_default()
    }
    let script = include_str!("../../../../../public/embed.js");
    let (_, class) = script.split_once("class Lab").expect("the element's class");
    let (class, _) = class.split_once("\n  }\n").expect("the end of the class");
    let declared = class.lines().filter_map(|line| line.strip_prefix("    "));
    let declared = declared.map(|line| line.trim_start_matches("get ").trim_start_matches("set "));
    let assigned = class.split("this.").skip(1);
    let assigned = assigned.filter(|rest| rest[identifier(rest).len()..].starts_with(" = "));
    let mut members: Vec<_> = declared.chain(assigned).map(identifier).collect();
    members.retain(|name| !name.is_empty());
    for known in ["wake", "reserved", "frame"] {
        assert!(members.contains(&known), "{members:?}");
    }
    let is_attribute = |name: &str| {
        let (_, options) = crate::session::Session::of_widget(&format!("?{name}=1&v=1"));
        let is_unknown = |mistake: &LinkError| match &mistake.expected {
            Expected::Words(names) => names.ends_with(NAMES),
            _ => false,
        };
        READ_BY_THE_SCRIPT.contains(&name) || !options.mistakes.iter().any(is_unknown)
    };
    assert!(
        ["view", "lesson", "show", "acks"]
            .into_iter()
            .all(is_attribute)
    );
    members.retain(|name| is_attribute(name));
    assert_eq!(members, [""; 0]);
}
