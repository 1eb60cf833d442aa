//! The fold of a long gap in the time axis.

use highwater_core::scenario::Script;
use highwater_summary::scenes::Scenes;

use super::*;

/// The charts of one script, or of two compared ones.
fn folded(scripts: &[&str]) -> Charts {
    let runs: Vec<_> = scripts.iter().map(|it| Finished::of(it)).collect();
    let scenes_of = |(script, Finished { run, analysis, .. }): (&&str, &Finished)| {
        let script = Script::parse(script).unwrap();
        Scenes::new(&script, run, &analysis.verdict, &analysis.summary)
    };
    let scenes: Vec<Scenes> = scripts.iter().zip(&runs).map(scenes_of).collect();

    let text = Text::english();
    let sources: Vec<_> = runs.iter().map(Finished::source).collect();
    Charts::new(&sources, &TimelineOptions::default(), &text)
        .with_fold(scenes.iter().flat_map(Scenes::all), &text)
}

fn fold_of(scripts: &[&str]) -> Option<(u64, u64)> {
    let (from, to) = folded(scripts).fold()?;
    Some((from.0, to.0))
}

#[test]
fn a_long_gap_takes_a_third_of_the_axis_and_the_rest_is_to_scale() {
    let charts = folded(&[FOUR_TOGGLES]);
    let (from, to) = charts.fold().unwrap();
    assert_eq!((from, to), (Millis(36), Millis(10_125)));
    assert!((charts.fraction(to) - charts.fraction(from) - 1.0 / 3.0).abs() < 1e-9);

    let five_ms = |at: Millis| charts.fraction(at.plus(Millis(5))) - charts.fraction(at);
    assert!((five_ms(Millis(0)) - five_ms(to)).abs() < 1e-9);
    assert!(five_ms(to) > 0.03);

    let drawing = within(&charts, 1_318, 190);
    assert!(says(&drawing, "10.1 s later") && drawing.shapes.contains("chart-break"));
}

#[test]
fn every_time_has_its_own_place_across_the_fold() {
    let charts = folded(&[FOUR_TOGGLES]);
    let times = (0..=charts.range.1.0).map(Millis);
    assert!(
        times
            .clone()
            .all(|at| charts.time(charts.fraction(at)) == at)
    );
    assert!(
        times
            .map(|at| charts.fraction(at))
            .is_sorted_by(|a, b| a < b)
    );
    assert_eq!((charts.time(-0.5), charts.time(1.5)), charts.range);
}

#[test]
fn figures_traffic_and_shorter_gaps_stay_to_scale() {
    assert_eq!(charts(FOUR_TOGGLES).fold(), None);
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
