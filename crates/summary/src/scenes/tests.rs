use highwater_core::kafka::broker::Broker;
use highwater_core::sim;
use test_harness::random;

use super::builder::is_wait_step;
use super::*;
use crate::Analysis;

fn scenes(run: &Run) -> Scenes {
    let Analysis {
        verdict, summary, ..
    } = Analysis::of(run);
    let script = run.scenario.clone().into();
    Scenes::new(&script, run, &verdict, &summary)
}

#[test]
fn every_send_and_fault_is_in_exactly_one_scene() {
    for seed in test_sample::of(0..150) {
        let run = sim::run(&random::scenario(seed));
        let scenes = scenes(&run);
        let acts = |step: &u32| {
            run.steps[*step as usize].event.is_some()
                && !is_wait_step(&run.scenario.steps[*step as usize].action)
        };
        let expected: Vec<u32> = (0..run.steps.len() as u32).filter(acts).collect();
        let found: Vec<u32> = scenes
            .0
            .iter()
            .flat_map(|scene| scene.steps.clone())
            .collect();
        assert_eq!(found, expected, "seed {seed}");
        let mut next = 0;
        for scene in &scenes.0 {
            assert_eq!(scene.events.start, next, "seed {seed}");
            let events = scene
                .steps
                .iter()
                .map(|step| run.steps[*step as usize].event.unwrap().0);
            assert!(
                events.into_iter().all(|id| scene.events.contains(&id)),
                "seed {seed}"
            );
            next = scene.events.end;
        }
        assert_eq!(next as usize, run.events.len(), "seed {seed}");
        assert!(
            scenes.0.windows(2).all(|pair| pair[0].end <= pair[1].start),
            "seed {seed}"
        );
    }
}

#[test]
fn no_log_changes_between_the_end_of_a_scene_and_the_next() {
    let logs = |run: &Run, instant| -> Vec<_> {
        let log = |broker: &Broker| (broker.log.batches().to_vec(), broker.hw());
        run.at(instant).cluster().brokers.iter().map(log).collect()
    };
    for seed in test_sample::of(0..80) {
        let run = sim::run(&random::scenario(seed));
        for scene in scenes(&run)
            .all()
            .iter()
            .filter(|scene| !scene.events.is_empty())
        {
            let last = run.after(EventId(scene.events.end - 1));
            let next_is_simultaneous = run
                .events
                .get(scene.events.end as usize)
                .is_some_and(|next| next.at == last.at);
            if !next_is_simultaneous {
                assert_eq!(logs(&run, scene.end), logs(&run, last), "seed {seed}");
            }
        }
    }
}

#[test]
fn with_a_row_for_each_fetch_a_scene_ends_when_the_leader_knows_its_offset() {
    let mut fetches = 0;
    for seed in test_sample::of(0..150) {
        let run = sim::run(&random::scenario(seed));
        let Analysis {
            verdict, summary, ..
        } = Analysis::of(&run);
        let script = run.scenario.clone().into();
        let scenes = Scenes::with_fetch_rows(&script, &run, &verdict, &summary, FetchRows::Each);

        for scene in scenes.all() {
            for &step in &scene.steps {
                if let Action::Fetch { .. } = run.scenario.steps[step as usize].action {
                    assert_eq!(scene.opening, Opening::Step(step), "seed {seed}");
                    fetches += 1;
                }
            }

            let events = &run.events[scene.events.start as usize..scene.events.end as usize];
            let mut reports = events
                .iter()
                .filter(|event| matches!(event.kind, EventKind::FollowerStateUpdated { .. }));
            assert!(
                reports.all(|it| run.after(it.id) <= scene.end),
                "seed {seed}"
            );
        }
    }
    assert!(fetches > test_sample::floor(10), "only {fetches} fetches");
}
