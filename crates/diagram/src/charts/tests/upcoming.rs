//! The marks of later steps in a frame of live play.

use super::*;

/// Returns a function that builds the frames of a script with traffic and these `steps`.
fn frames(steps: &str) -> impl Fn(u64, &Text) -> Charts + use<> {
    let finished = Finished::of(&format!(
        "set client=java / traffic every 2s for 40s / {steps}"
    ));
    move |ms, text| {
        let sources = [Source {
            timeline: &finished.timeline_at(ms),
            ..finished.source()
        }];
        Charts::live(&sources, &TimelineOptions::default(), Millis(40_000), text)
            .with_upcoming_steps(&sources, text)
    }
}

fn marks(charts: &Charts) -> Vec<(u64, Option<BrokerId>, &str)> {
    let steps = charts.runs[0].upcoming.iter();
    steps.map(|it| (it.at.0, it.broker, &*it.label)).collect()
}

#[test]
fn a_step_is_marked_on_its_ribbon_until_it_fires() {
    let frame = frames("at 6s kill 1\nat 9s check\nafter 3s pause-fetch 3\nat 20s kill-controller");
    let text = Text::english();
    let all = [
        (6_000, Some(BrokerId(1)), "crash"),
        (12_000, Some(BrokerId(3)), "stall"),
        (20_000, None, "crash the controller"),
    ];
    for (ms, fired) in [(0, 0), (5_999, 0), (6_000, 1), (19_000, 2), (20_000, 3)] {
        let charts = frame(ms, &text);
        assert_eq!(marks(&charts), all[fired..], "{ms} ms");

        let drawing = natural(&charts, 1_400);
        for (index, (_, _, label)) in all.iter().enumerate() {
            assert_eq!(says(&drawing, label), index >= fired, "{label} at {ms} ms");
        }
    }
}

#[test]
fn a_frame_shows_the_step_and_not_its_outcome() {
    // A leader's crash brings an election, a follower's none, and a second crash is impossible.
    let text = Text::english();
    let drawing = |steps| {
        let mut charts = frames(steps)(5_000, &text);
        for step in &mut charts.runs[0].upcoming {
            step.broker = None;
        }
        natural(&charts, 900)
    };
    assert_eq!(
        drawing("at 6s kill 1\nat 9s kill 2"),
        drawing("at 6s kill 3\nat 9s kill 3")
    );
}

#[test]
fn close_steps_share_a_label_and_a_last_one_has_it_on_its_left() {
    let frame = frames("at 6s kill 1\nat 7s start 1\nat 40s stop 2")(0, &Text::english());
    let drawing = natural(&frame, 336);
    assert!(says(&drawing, "crash · restart") && says(&drawing, "shut down"));
}

#[test]
fn labels_neither_overlap_nor_leave_the_drawing_nor_change_its_height() {
    let healthy = frames("");
    for steps in [
        "at 3s kill 1\nat 13s elect preferred\nat 14s start 1\nat 15s kill 2\nat 39.9s freeze 3",
        "at 5s pause-fetch 2,3\nat 5.1s resume-fetch 2\nat 6s isolate 2\nat 9s heal 2\n\
         at 10s slow-fetch 2 2s\nat 37s stop 2\nat 38s start 2 no-wait\nat 39s wipe 2",
        "at 1s power-loss 1 keep=0\nrepeat 30 after 1s produce\nafter 1s hold 2 3\nat 38s heal-all",
    ] {
        let frame = frames(steps);
        for text in highwater_i18n::every_language() {
            let cases = (0..40_000)
                .step_by(3_100)
                .flat_map(|ms| [(ms, 336), (ms, 900)]);
            for (ms, width) in test_sample::of(cases) {
                let drawing = natural(&frame(ms, &text), width);
                assert_no_overlap(&drawing, &format!("{ms} ms, {width} px of {steps}"));
                assert_eq!(drawing.height, natural(&healthy(ms, &text), width).height);
            }
        }
    }
}
