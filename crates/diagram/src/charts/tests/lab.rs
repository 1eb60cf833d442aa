//! The lab's form of the charts: its fold, its bars and its panel.

use highwater_core::scenario::Script;
use highwater_i18n::every_language;
use highwater_summary::scenes::Scenes;

use super::live::lag_line_points;
use super::*;
use crate::side::Side;

const FOUR_TOGGLES: &str = include_str!("../../../../../scenarios/four-toggles.hw");
const STALL_THEN_CRASH: &str =
    "set acks=1 client=java\ntraffic every 500ms for 30s\nat 3s pause-fetch 2\nat 7s kill 1";
/// The panel's width and height on two laptops, in the narrowest wide window, and stacked.
const PANELS: [(u32, u32); 5] = [
    (1_318, 165),
    (1_360, 330),
    (937, 165),
    (772, 420),
    (366, 420),
];

/// The charts of one script, or of two compared ones.
fn in_lab(scripts: &[&str], text: &Text) -> Charts {
    let analyse = |script: &&str| {
        let run = run(script);
        let Analysis {
            verdict,
            impact,
            summary,
        } = Analysis::of(&run);
        let scenes = Scenes::new(&Script::parse(script).unwrap(), &run, &verdict, &summary);
        let timeline = Timeline::new(&run, &verdict, &impact, &summary, None);
        (run, summary, timeline, scenes)
    };
    let runs: Vec<_> = scripts.iter().map(analyse).collect();
    let sources: Vec<_> = runs
        .iter()
        .map(|(run, summary, timeline, _)| Source {
            run,
            index: &summary.index,
            timeline,
            name: String::new(),
        })
        .collect();
    let scenes = runs.iter().flat_map(|(.., scenes)| scenes.all());
    Charts::new(&sources, &TimelineOptions::default(), text).in_lab(&sources, scenes, text)
}

fn fold_of(scripts: &[&str]) -> Option<(u64, u64)> {
    let (from, to) = in_lab(scripts, &Text::english()).fold()?;
    Some((from.0, to.0))
}

#[test]
fn a_long_gap_takes_a_third_of_the_axis_and_the_rest_is_to_scale() {
    let lab = in_lab(&[FOUR_TOGGLES], &Text::english());
    let (from, to) = lab.fold().unwrap();
    assert_eq!((from, to), (Millis(39), Millis(10_125)));
    assert!((lab.fraction(to) - lab.fraction(from) - 1.0 / 3.0).abs() < 1e-9);

    let five_ms = |at: Millis| lab.fraction(at.plus(Millis(5))) - lab.fraction(at);
    assert!((five_ms(Millis(0)) - five_ms(to)).abs() < 1e-9);
    assert!(five_ms(to) > 0.03);

    let drawing = lab.svg_within(Side::A, 1_318, 165);
    assert!(draws(&drawing, "10.1 s later") && draws(&drawing, "chart-break"));
}

#[test]
fn every_time_has_its_own_place_across_the_fold() {
    let lab = in_lab(&[FOUR_TOGGLES], &Text::english());
    let times = (0..=lab.range.1.0).map(Millis);
    assert!(times.clone().all(|at| lab.time(lab.fraction(at)) == at));
    assert!(times.map(|at| lab.fraction(at)).is_sorted_by(|a, b| a < b));
    assert_eq!((lab.time(-0.5), lab.time(1.5)), lab.range);
}

#[test]
fn figures_traffic_and_shorter_gaps_stay_to_scale() {
    assert_eq!(charts(&run(FOUR_TOGGLES)).fold(), None);
    assert_eq!(
        fold_of(&["traffic every 500ms for 1s\nat 60s stop 3"]),
        None
    );
    assert_eq!(fold_of(&["produce\nat 10s produce\nat 20s produce"]), None);
}

#[test]
fn neither_compared_run_has_a_scene_in_the_fold() {
    let [early, middle] = [2, 30].map(|at| format!("produce\nat {at}s stop 3\nat 60s stop 2"));
    let alone = "produce\nat 60s stop 2";
    assert!(fold_of(&[alone]).unwrap().0 < 2_000);
    assert!(fold_of(&[alone, &early]).unwrap().0 >= 2_000);
    assert_eq!(fold_of(&[alone, &middle]), None);
}

#[test]
fn the_charts_fill_the_panel_and_are_legible_in_every_language() {
    for text in every_language() {
        for scripts in [
            &[FOUR_TOGGLES][..],
            &[LONG_WAIT],
            &[STALL_THEN_CRASH],
            &[FRONT_PAGE, STALL_THEN_CRASH],
        ] {
            let lab = in_lab(scripts, &text);
            for (width, height) in PANELS {
                let drawing = lab.svg_within(Side::BOTH[scripts.len() - 1], width, height);
                let context = format!("{:?}, {width}×{height}: {scripts:?}", text.locale());
                assert_no_overlap(&drawing, &context);
                assert!(
                    (height - 20..=height).contains(&drawing.height),
                    "{context}"
                );
                let is_stacked = drawing.plots[0].x == drawing.plots[2].x;
                assert_eq!(is_stacked, height == 420, "{context}");

                let scale = say!(text, ChartLaneHeight, n = lab.axes().lag.to_string());
                assert!(width < 1_000 || draws(&drawing, &scale), "{context}");
            }
        }
    }
}

#[test]
fn a_few_sends_have_a_bar_each_if_there_is_room() {
    let draw =
        |script, height| in_lab(&[script], &Text::english()).svg_within(Side::A, 1_318, height);
    let few = draw(FOUR_TOGGLES, 165);
    assert!(draws(&few, "m2: 4 ms, then lost") && draws(&few, "writes stop for 10.1 s"));

    let eight = "repeat 8 after 10ms produce";
    assert!(draws(&draw(eight, 330), "m8: 4 ms"));
    assert!(draws(&draw(eight, 165), "acked in 4 ms"));
}

#[test]
fn a_count_is_below_the_state_and_clear_of_the_line_or_else_dropped() {
    let lab = in_lab(&[STALL_THEN_CRASH], &Text::english());
    let mut counted = Vec::new();
    for height in (110..=330).step_by(5) {
        let drawing = lab.svg_within(Side::A, 1_318, height);
        let mut texts = drawing.texts.iter();
        let has = |it: &drawing::TextBox, word| drawing.markup[it.bytes.clone()].contains(word);
        let state = texts.clone().find(|it| has(it, ">stalled")).unwrap();
        let count = texts.find(|it| has(it, "7 not copied"));
        counted.push(count.is_some());

        let Some(count) = count else { continue };
        assert!(state.y.end <= count.y.start, "{height} px");
        let across = f64::from(count.x.start)..f64::from(count.x.end);
        let down = f64::from(count.baseline() - 9)..f64::from(count.baseline());
        let crosses = |(x, y): &(f64, f64)| across.contains(x) && down.contains(y);
        assert!(
            !lag_line_points(&drawing).iter().any(crosses),
            "{height} px"
        );
    }
    assert!(!counted[0] && counted[counted.len() - 1]);
}

#[test]
fn only_a_broker_that_is_down_is_grey() {
    for (step, is_grey) in [
        ("stop 3", true),
        ("kill 3", true),
        ("pause-fetch 3", false),
        ("isolate 3", false),
    ] {
        let script = format!("traffic every 1s for 60s\nat 2s {step}");
        let drawing = charts(&run(&script)).svg(Side::A, 1_000);
        assert_eq!(draws(&drawing, "chart-down"), is_grey, "{step}");
        assert_eq!(draws(&drawing, "chart-apart"), !is_grey, "{step}");
    }
}
