//! The lab's charts, beside its tiles and its other views.

use highwater_core::kafka::ids::Millis;
use highwater_diagram::charts::Track;
use highwater_diagram::part::Parts;
use highwater_diagram::side::Side;
use highwater_diagram::view::{Panel, TimelineView};
use highwater_i18n::Text;
use highwater_i18n::answer::format_part;
use highwater_summary::Part;

use super::open;
use crate::link::Tab;
use crate::session::{Command, Session, library, views};

#[test]
fn a_change_of_view_keeps_the_playhead_and_so_does_its_link() {
    let mut session = Session::from_link("?scenario=four-toggles&v=1");
    let end = session.playhead();
    let views = [TimelineView::Steps, TimelineView::Charts].map(Tab::Timeline);
    for tab in views.into_iter().chain([Tab::Messages, Tab::Script]) {
        session.apply(Command::OpenTab(Some(tab)));
        assert_eq!(session.playhead(), end);
        assert_eq!(Session::from_link(&session.link(None)).playhead(), end);
    }
}

#[test]
fn the_values_of_an_acked_record_say_what_it_still_waits_for() {
    let text = Text::english();
    let values = |acks| {
        let session = open(&format!("set acks={acks} min.isr=3\nkill 3\nproduce\n"));
        let timeline = &views::timelines_until(&session, Some(super::at(1_000)))[0];
        let charts = views::charts(&text, &session, Parts::ALL);
        let values = charts.values_at(
            Side::A,
            timeline,
            Millis(1_000),
            Some(Track::Timeline(Panel::Acks)),
            &text,
        );
        values.replace('\u{a0}', " ")
    };
    assert!(values("1").starts_with("m1: ack 2 ms, still not readable ·"));
    assert!(values("all").starts_with("m1: still waiting ·"));
}

#[test]
fn a_chart_without_traffic_gives_the_outage_of_its_tile() {
    let text = Text::english();
    let session = Session::from_link("?scenario=crash-or-shutdown&v=1");
    let charts = views::charts(&text, &session, Parts::ALL).describe(None, &Text::english());
    for (part, panel) in [
        (Part::Writes, Panel::Acks),
        (Part::Reads, Panel::Visibility),
    ] {
        let tile = format_part(&text, session.result().answer(), part).value;
        assert!(tile.starts_with("stopped for"), "{tile}");
        let label = format!("{}: {tile}", panel.title(&text));
        assert!(charts.contains(&label), "{charts}");
    }
    assert!(!charts.contains("waited"), "{charts}");
}

#[test]
fn no_scene_of_a_built_in_scenario_begins_or_ends_inside_a_fold() {
    let text = Text::english();
    let mut folded = 0;
    for entry in library::entries() {
        let session = open(entry.text);
        let charts = views::charts(&text, &session, Parts::ALL);
        let charts = views::with_fold(&text, &session, charts);
        let Some((from, to)) = charts.fold() else {
            continue;
        };
        let mut scenes = session.result().scenes.all().iter();
        assert!(scenes.all(|it| it.busy_until <= from || to <= it.start.at));
        folded += 1;
    }
    assert!(folded >= 5, "{folded}");
}
