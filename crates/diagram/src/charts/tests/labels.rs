//! The labels of the traffic scenario, under each combination of its four toggles.

use highwater_i18n::every_language;

use super::*;

/// The width and height that Charts has on phones, in a comparison, on a laptop and on a desktop.
const VIEWS: [(u32, u32); 6] = [
    (336, 330),
    (366, 900),
    (440, 300),
    (780, 310),
    (930, 600),
    (1_400, 800),
];

fn toggle_combinations() -> impl Iterator<Item = String> {
    (0..36).map(|index: usize| {
        format!(
            "acks={} min.insync.replicas={} unclean.leader.election.enable={} elr={}",
            ["all", "1", "0"][index % 3],
            [2, 1, 3][index / 3 % 3],
            ["true", "false"][index / 9 % 2],
            ["off", "on"][index / 18],
        )
    })
}

fn traffic(toggles: &str) -> Run {
    let script = include_str!("../../../../../scenarios/four-toggles-traffic.hw");
    let steps: Vec<_> = script
        .lines()
        .filter(|line| !line.starts_with("set "))
        .collect();
    run(&format!("set client=java {toggles}\n{}", steps.join("\n")))
}

fn assert_readable(toggles: &str) {
    let run = traffic(toggles);
    for text in every_language() {
        let charts = build(&run, |sources, _| {
            Charts::new(sources, &TimelineOptions::default(), &text)
        });
        let side = &charts.sides[0];
        for (width, height) in VIEWS {
            let context = format!("{toggles}, {:?}, {width}×{height}", text.locale());
            let drawing = fitted(&charts, width, height);
            assert_no_overlap(&drawing, &context);

            // Leaving a label out must not be how the overlap is avoided.
            let elections = side.elections.iter().filter(|_| !drawing.is_folded);
            let notes = side.charts.iter().flat_map(|chart| &chart.notes);
            let notes = notes
                .filter(|note| note.sample.is_some())
                .map(|note| &note.wordings);
            for wordings in notes.chain(elections.map(|mark| &mark.wordings)) {
                let is_drawn = wordings.iter().any(|it| drawing.markup.contains(it));
                assert!(is_drawn, "{context}: {wordings:?}");
            }
            assert!(
                !drawing.is_folded || width < 700 && height < 400,
                "{context}"
            );
        }
    }
}

#[test]
fn no_labels_overlap_in_a_sample_of_the_toggles() {
    toggle_combinations()
        .step_by(11)
        .for_each(|toggles| assert_readable(&toggles));
}

#[test]
#[ignore = "slow: draws 36 runs in three languages at six sizes"]
fn no_labels_overlap_under_any_toggles() {
    toggle_combinations().for_each(|toggles| assert_readable(&toggles));
}

#[test]
fn a_loss_is_tied_to_its_election() {
    let drawing = |toggles| {
        charts(&traffic(&format!(
            "unclean.leader.election.enable=true {toggles}"
        )))
        .svg(0, 930)
    };

    let lossy = drawing("elr=off");
    for label in [
        "Unclean election: broker 2",
        "Broker 2 leads without 10 acked records",
        "chart-tie",
        "m9–m18 acked, then lost",
        "10 readable, then lost",
        "waited, acked at 24.",
    ] {
        assert!(draws(&lossy, label), "{label}: {}", lossy.markup);
    }

    let unacked = drawing("elr=off acks=0");
    assert!(draws(&unacked, "Broker 2 leads without 20 records"));
    assert!(!draws(&unacked, " acked"));

    let saved = drawing("elr=on");
    assert!(draws(&saved, "Broker 3 is elected from the ELR") && draws(&saved, "in ELR"));
    assert!(!draws(&saved, "leads without") && !draws(&saved, "chart-lost"));
}

#[test]
fn the_plots_fill_the_height_of_their_view() {
    let charts = charts(&traffic("unclean.leader.election.enable=true elr=off"));
    for height in (320..1_000).step_by(40) {
        let spare = height - fitted(&charts, 820, height).height;
        // A taller plot can take a label out of its legend, which frees that line.
        assert!(spare < 20, "{spare} of {height}");
    }
}

#[test]
fn an_explanation_appears_only_where_it_is_true() {
    let explanations = [
        "ISR: in-sync replicas",
        "ELR: eligible leader replicas",
        "the first live broker in the replica list wins",
        "waited for writes to resume",
    ];
    let drawn = |run: Run| {
        let drawing = charts(&run).svg(0, 930);
        explanations.map(|it| draws(&drawing, it))
    };

    let unclean = traffic("unclean.leader.election.enable=true elr=off");
    assert_eq!(drawn(unclean), [true, false, true, true]);
    let equal_outages = traffic("unclean.leader.election.enable=true elr=off acks=1");
    assert!(!drawn(equal_outages)[3]);
    assert_eq!(drawn(traffic("elr=on"))[..3], [true, true, false]);

    // These records are written at once.
    let stalled = "set acks=1 client=java replicas=1,2 min.insync.replicas=1\n\
        traffic every 500ms for 60s\nat 2s pause-fetch 2";
    assert_eq!(drawn(run(stalled)), [false; 4]);
}

#[test]
fn a_peak_names_its_followers_unless_they_have_its_records() {
    let burst = charts(&traffic("unclean.leader.election.enable=true elr=off"));
    assert!(lag_line(&burst, "chart-broker-3").contains(&29));
    assert!(!draws(&burst.svg(0, 930), "29 records"));

    let both_down = run("set min.insync.replicas=1\nstop 2,3\nthen traffic every 500ms for 10s");
    assert!(draws(
        &charts(&both_down).svg(0, 930),
        "Brokers 2 and 3: 20 records"
    ));
}

#[test]
fn a_moment_in_the_elr_does_not_split_a_crash() {
    let markup = charts(&traffic("elr=on")).svg(0, 930).markup;
    assert_eq!(markup.matches(">crashed<").count(), 1);
}

#[test]
fn a_paused_follower_is_never_named_by_its_role_alone() {
    let paused = charts(&run(
        "set replicas=1,2\nat 0 pause-fetch 2\nat 0 traffic every 1s for 60s\nat 9s kill 2",
    ));
    for width in (340..1_400).step_by(40) {
        let drawing = paused.svg(0, width);
        let mut texts = drawing
            .texts
            .iter()
            .map(|it| &drawing.markup[it.bytes.clone()]);
        let on_strip = texts.find(|it| it.contains("chart-in-sync") && it.contains(">in sync<"));
        assert_eq!(on_strip, None, "{width}");
        assert!(draws(&drawing, "stalled"), "{width}");
    }
}
