//! Each experiment's task works at a reader's pace, and an author's mistakes are reported.

use std::fs;
use std::path::PathBuf;

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::print_action;
use highwater_i18n::Text;
use highwater_i18n::answer::Part;
use highwater_i18n::warnings::{WarningSeverity, script_warnings};
use highwater_lab::cause::Cause;
use highwater_lab::session::present::Present;
use highwater_lab::session::{Command, Session};
use highwater_lab::toggle::Toggle;
use highwater_lessons::authoring::Course;
use highwater_lessons::experiment::{Setup, Stage, TaskProgress};
use highwater_lessons::query::Condition;

use super::broken::{LESSON, assert_mistakes_are_reported, repository_with_lesson};
use super::{PAGES, lesson, lessons, root};

/// The ways in which a reader may follow each task. `until` waits for a condition on the run, and
/// `read` for words in the tiles or the line under them. `now` allows no wait.
const TASKS: &str = "
first-ten-minutes | kill 1; read session; read earlier: stopped for; now lost = none
hw-is-the-lowest-leo | pause-fetch 2; read Reads: nothing new; read Writes: running; until isr = 1,3; read Reads: running
hw-is-the-lowest-leo | pause-fetch 3; read Reads: nothing new; resume-fetch 3; read Reads: running; now isr = 1,2,3
acks-on-one-script | pause-fetch 2; kill 1; read records lost; now leader = 2; flip acks=all; read Writes: running; read no loss
min-isr-is-a-threshold | stop 3; stop 2; read in sync (min.insync.replicas); flip min.isr=1; read Writes: running; read 1 of 3; flip min.isr=3; read in sync (min.insync.replicas)
min-isr-is-a-threshold | stop 1; stop 2; read in sync (min.insync.replicas); flip min.isr=1; read Writes: running; read 1 of 3
unclean-election | stop 2; stop 3; kill 1; start 2; until leader = 2; start 1; read records lost; flip unclean=false; until leader = 1; read no loss
unclean-election | stop 2; stop 3; kill 1; start 3; until leader = 3; start 1; read records lost; flip unclean=false; until leader = 1; read no loss
in-sync-by-time | pause-fetch 3; read Writes: stopped; until isr = 1,2; read Writes: running; read 2 of 3
how-long-is-a-failover | stop 1; until leader = 2; now downtime < 1s; kill 2; read session; until leader = 3; now downtime > 5s
eligible-leader-replicas | stop 2; stop 3; kill 1; start 2; start 3; until leader = 3; read Writes: running; read no loss; flip elr=off; now leader = none
eligible-leader-replicas | stop 3; stop 2; kill 1; start 2; start 3; until leader = 2; read Writes: running; read no loss; flip elr=off; now leader = none
";

/// The seconds before each click. The first click may also be what starts the cluster.
const PACES: [[u64; 5]; 6] = [
    [2; 5],
    [10; 5],
    [5; 5],
    [0, 3, 3, 3, 3],
    [2, 10, 2, 10, 2],
    [9, 2, 7, 2, 4],
];
/// The time by which a task must have shown its result.
const DEADLINE_MS: u64 = 65_000;

struct Reader<'a> {
    setup: &'a Setup,
    session: Session,
    progress: TaskProgress,
}

impl<'a> Reader<'a> {
    fn new(setup: &'a Setup, session: Session) -> Self {
        Reader {
            setup,
            session,
            progress: TaskProgress::default(),
        }
    }

    fn apply(&mut self, command: Command) {
        self.session.apply(command);
        self.progress = self.setup.advance(self.progress, &self.session);
    }

    /// Plays until the experiment pauses, and returns that time.
    fn play_out(&mut self) -> Millis {
        self.wait_for("the pause", |reader| {
            reader.progress.stage != Stage::Clicking
        });
        self.session.playhead().at
    }

    fn wait_a_second(&mut self) {
        if !self.session.playing() {
            self.session.apply(Command::PlayPause);
        }
        self.apply(Command::Tick(1_000.0));
    }

    fn wait_for(&mut self, what: &str, is_there: impl Fn(&Self) -> bool) {
        while !is_there(self) {
            let is_in_time = self.session.playhead().at.0 < DEADLINE_MS;
            assert!(
                is_in_time,
                "{what}\n{}\n{}",
                self.screen(),
                self.session.text()
            );
            self.wait_a_second();
        }
    }

    fn is_off_path(&self) -> bool {
        self.setup.is_off_path(self.progress, &self.session)
    }

    /// Makes the clicks and flips in `steps` three seconds apart. `wait` lets 20 s pass.
    fn follow(&mut self, steps: &str) {
        for step in steps.split("; ") {
            (0..3).for_each(|_| self.wait_a_second());
            match step {
                "wait" => (0..20).for_each(|_| self.wait_a_second()),
                _ if step.contains('=') => self.flip(step),
                _ => self.click(step),
            }
        }
    }

    /// Plays until the task is done or the run is over.
    fn play_to_end(&mut self) {
        while self.session.is_live() && self.progress.stage != Stage::Done {
            self.wait_a_second();
        }
    }

    fn screen(&self) -> String {
        let text = Text::english();
        let present = Present::new(&text, self.session.result(), self.session.playhead());
        let tiles = Part::ALL.map(|part| present.tile(part));
        let tiles = tiles.map(|it| format!("{}: {} ({})\n", it.name, it.value, it.note));
        let cause = Cause::of_result(
            &text,
            self.session.result(),
            Some(self.session.playhead()),
            Part::Data,
        );
        let entries = cause.entries.iter().map(|it| it.words(&text));
        tiles.concat() + &text.sentences(entries.chain(cause.lines.clone()))
    }

    fn holds(&self, condition: &str) -> bool {
        let condition = Condition::try_from(condition.to_owned()).unwrap();
        condition
            .holds(self.session.result(), self.session.playhead())
            .unwrap()
    }

    fn click(&mut self, step: &str) {
        let find = |reader: &Self| {
            let offered = reader.setup.offered_actions(&reader.session);
            offered.into_iter().find(|it| print_action(it) == step)
        };
        // Restart appears only once a shutdown has finished.
        self.wait_for(step, |reader| find(reader).is_some());
        self.apply(Command::Act(find(self).unwrap()));
    }

    fn flip(&mut self, setting: &str) {
        let (name, value) = setting.split_once('=').unwrap();
        assert!(
            self.setup
                .toggles
                .contains(&Toggle::from_name(name).unwrap())
        );
        let [name, value] = [name, value].map(str::to_owned);
        self.apply(Command::SetSetting { name, value });
    }
}

fn assert_no_warning(session: &Session) {
    let result = session.result();
    let mut warnings = script_warnings(&Text::english(), &result.script, &result.run);
    warnings.retain(|it| it.severity == WarningSeverity::Warning);
    assert_eq!(warnings, [], "{}", session.text());
    assert!(session.errors().is_empty() && session.error().is_none());
}

#[test]
fn each_task_shows_its_result_in_about_a_minute_at_any_pace() {
    let tasks = TASKS.lines().filter_map(|line| line.split_once(" | "));
    let cases = tasks.flat_map(|task| PACES.map(|pace| (task, pace)));
    for ((slug, task), pace) in test_sample::of(cases) {
        let setup = &lesson(slug).experiment.as_ref().unwrap().setup;
        let mut reader = Reader::new(setup, setup.session());
        let mut gaps = pace.into_iter();

        for step in task.split("; ") {
            match step.split_once(' ').unwrap() {
                ("read", words) => reader.wait_for(step, |it| it.screen().contains(words)),
                ("until", condition) => reader.wait_for(step, |it| it.holds(condition)),
                ("now", condition) => assert!(reader.holds(condition), "{slug} {pace:?}: {step}"),
                ("flip", setting) => reader.flip(setting),
                _ => {
                    (0..gaps.next().unwrap()).for_each(|_| reader.wait_a_second());
                    reader.click(step);
                }
            }
            assert_no_warning(&reader.session);
            let is_on_path = reader.progress.stage == Stage::Done || !reader.is_off_path();
            assert!(is_on_path, "{slug} {pace:?}: {step}");
        }
    }
}

/// The words that the screen has when each experiment pauses.
const ENDINGS: [(&str, &str); 8] = [
    ("first-ten-minutes", "earlier: stopped for"),
    ("hw-is-the-lowest-leo", "Reads: running"),
    ("acks-on-one-script", "records lost"),
    ("min-isr-is-a-threshold", "Writes need 2 in sync"),
    ("unclean-election", "records lost"),
    ("in-sync-by-time", "2 of 3"),
    ("how-long-is-a-failover", "earlier: stopped for"),
    ("eligible-leader-replicas", "Writes: running"),
];

#[test]
fn each_experiment_ends_by_itself_once_its_clicks_have_shown_their_result() {
    let cases = ENDINGS
        .into_iter()
        .flat_map(|ending| PACES.map(|pace| (ending, pace)));
    for ((slug, words), pace) in test_sample::of(cases) {
        let setup = &lesson(slug).experiment.as_ref().unwrap().setup;
        let task = TASKS
            .lines()
            .find_map(|line| line.strip_prefix(slug)?.strip_prefix(" | "));
        let steps: Vec<_> = task.unwrap().split("; ").collect();
        let is_click = |step: &&&str| {
            !["read", "until", "now", "flip"]
                .iter()
                .any(|it| step.starts_with(it))
        };

        let mut reader = Reader::new(setup, setup.session());
        for (step, gap) in steps.iter().filter(is_click).zip(pace) {
            (0..gap).for_each(|_| reader.wait_a_second());
            assert_eq!(
                reader.progress.stage,
                Stage::Clicking,
                "{slug} {pace:?}: {step}"
            );
            // This task waits for the unclean election.
            if *step == "start 1" {
                reader.wait_for("the election", |it| it.holds("leader = 2"));
            }
            reader.click(step);
        }
        reader.play_out();
        let screen = reader.screen();
        assert!(screen.contains(words), "{slug} {pace:?}: {screen}");

        if let Some(flip) = steps.iter().find_map(|step| step.strip_prefix("flip ")) {
            assert_eq!(reader.progress.stage, Stage::Flipping, "{slug}");
            reader.flip(flip);
        }
        assert_eq!(reader.progress.stage, Stage::Done, "{slug}");
    }
}

fn setup_of(slug: &str) -> &'static Setup {
    &lesson(slug).experiment.as_ref().unwrap().setup
}

fn without_goals(slug: &str) -> Setup {
    Setup {
        goals: Vec::new(),
        ..setup_of(slug).clone()
    }
}

/// Runs that do not show what their experiment's result says.
const DETOURS: &str = "
first-ten-minutes | kill 3
first-ten-minutes | kill 1; kill 2; kill 3
hw-is-the-lowest-leo | pause-fetch 2; pause-fetch 3
acks-on-one-script | pause-fetch 2; kill 1; wait; acks=0
acks-on-one-script | pause-fetch 3; kill 1
acks-on-one-script | pause-fetch 3; kill 1; wait; acks=all
acks-on-one-script | acks=all; pause-fetch 2; kill 1
min-isr-is-a-threshold | stop 3; start 3; wait; min.isr=1
min-isr-is-a-threshold | stop 3; stop 2; stop 1; wait; min.isr=1
min-isr-is-a-threshold | min.isr=1; stop 3; stop 2
unclean-election | stop 1; stop 2
unclean-election | stop 2; stop 3; kill 1; start 2; wait; start 3; wait; unclean=false
unclean-election | stop 2; stop 3; kill 1; start 1
in-sync-by-time | pause-fetch 3; resume-fetch 3
in-sync-by-time | pause-fetch 3; pause-fetch 2
how-long-is-a-failover | kill 1
how-long-is-a-failover | stop 3; kill 1
how-long-is-a-failover | stop 1; stop 2
how-long-is-a-failover | kill 1; wait; stop 2
how-long-is-a-failover | kill 2; stop 1
how-long-is-a-failover | stop 1; stop 2; stop 3
how-long-is-a-failover | stop 1; stop 3; stop 2; wait; start 2
how-long-is-a-failover | stop 2; stop 3; stop 1; wait; start 1
eligible-leader-replicas | stop 1; stop 2; stop 3; start 2; start 3; wait; elr=off
eligible-leader-replicas | elr=off; stop 2; stop 3
eligible-leader-replicas | stop 2; stop 3; kill 1; start 2; start 3; start 1; wait; elr=off
";

#[test]
fn a_run_of_another_kind_is_offered_reset_and_never_opens_the_result() {
    for (slug, steps) in DETOURS.lines().filter_map(|line| line.split_once(" | ")) {
        let setup = setup_of(slug);
        let mut reader = Reader::new(setup, setup.session());
        reader.follow(steps);

        // A flip to the wrong value only takes another flip.
        let needs_reset = !steps.ends_with("acks=0");
        let has_all_clicks = reader.session.scenario().steps.len() >= setup.solved_steps;
        assert_eq!(
            reader.is_off_path(),
            needs_reset && has_all_clicks,
            "{slug}: {steps}"
        );

        reader.play_to_end();
        assert_eq!(reader.is_off_path(), needs_reset, "{slug}: {steps}");
        assert_ne!(reader.progress.stage, Stage::Done, "{slug}: {steps}");
    }
}

#[test]
fn a_reader_who_clicks_too_little_is_sent_to_reset_when_the_traffic_ends() {
    let setup = setup_of("acks-on-one-script");
    for steps in ["wait", "kill 1"] {
        let mut reader = Reader::new(setup, setup.session());
        reader.follow(steps);
        assert!(!reader.is_off_path(), "{steps}");
        reader.play_to_end();
        assert!(reader.is_off_path(), "{steps}");
    }
}

#[test]
fn clicks_after_the_end_of_the_traffic_finish_no_task() {
    let slug = "first-ten-minutes";
    for setup in [setup_of(slug), &without_goals(slug)] {
        let mut reader = Reader::new(setup, setup.session());
        reader.apply(Command::Last);
        reader.click("kill 1");
        reader.play_to_end();

        assert!(reader.holds("leader = 2"));
        assert_eq!(reader.progress, TaskProgress::default());
        assert!(reader.is_off_path());
    }
}

#[test]
fn a_flip_after_the_end_of_the_traffic_finishes_a_task_that_was_clicked_in_time() {
    let setup = setup_of("acks-on-one-script");
    let mut reader = Reader::new(setup, setup.session());
    reader.follow("pause-fetch 2; kill 1");
    reader.apply(Command::Last);
    assert!(!reader.is_off_path());

    reader.flip("acks=all");
    assert_eq!(reader.progress.stage, Stage::Done);
}

#[test]
fn skipping_to_the_end_of_a_solution_meets_the_goals_on_the_way() {
    for (slug, _) in ENDINGS {
        let setup = setup_of(slug);
        let mut reader = Reader::new(setup, setup.solved_session());
        reader.apply(Command::Last);
        assert_ne!(reader.progress.stage, Stage::Clicking, "{slug}");
        assert!(!reader.is_off_path(), "{slug}");
    }
}

#[test]
fn a_shown_solution_stays_shown_until_reset() {
    let slug = "acks-on-one-script";
    for setup in [setup_of(slug), &without_goals(slug)] {
        let mut reader = Reader::new(setup, setup.solved_session());
        reader.progress.is_shown = true;
        reader.play_out();
        reader.flip("acks=all");
        assert_eq!(reader.progress.stage, Stage::Done);
        assert!(reader.progress.is_shown);

        let after_reset = setup.advance(reader.progress, &setup.session());
        assert_eq!(after_reset, TaskProgress::default());
    }
}

#[test]
fn a_further_click_can_return_to_the_task() {
    let setup = setup_of("first-ten-minutes");
    for (detour, way_back) in [
        ("kill 3", "wait; start 3; wait; kill 1"),
        ("kill 2; kill 1", "wait; start 1"),
    ] {
        let mut reader = Reader::new(setup, setup.session());
        reader.follow(detour);
        assert!(reader.is_off_path(), "{detour}");

        reader.follow(way_back);
        assert!(!reader.is_off_path(), "{detour}");
        reader.play_to_end();
        assert_eq!(reader.progress.stage, Stage::Done, "{detour}");
    }
}

#[test]
fn a_resumed_follower_ends_its_task_within_seconds_and_reset_starts_it_over() {
    let setup = setup_of("hw-is-the-lowest-leo");
    let mut reader = Reader::new(setup, setup.session());
    reader.click("pause-fetch 3");
    (0..3).for_each(|_| reader.wait_a_second());
    assert_eq!(reader.progress.goals_met, 1);

    reader.click("resume-fetch 3");
    let resumed = reader.session.playhead().at;
    assert!((5_000..8_000).contains(&reader.play_out().since(resumed).0));
    assert_eq!(reader.progress.stage, Stage::Done);
    let after_reset = setup.advance(reader.progress, &setup.session());
    assert_eq!(after_reset, TaskProgress::default());
}

#[test]
fn without_goals_it_pauses_five_seconds_after_its_change_or_fifty_after_its_click() {
    let setup = &without_goals("in-sync-by-time");
    let mut reader = Reader::new(setup, setup.solved_session());
    let removal = reader
        .session
        .result()
        .index()
        .partition_changes()
        .last()
        .unwrap()
        .at;
    assert!((5_000..6_000).contains(&reader.play_out().since(removal).0));

    // A rewind does not pause it again, but Reset does.
    reader.apply(Command::First);
    assert_eq!(reader.progress.stage, Stage::Done);
    assert_eq!(
        setup.advance(reader.progress, &setup.session()).stage,
        Stage::Clicking
    );

    let mut reader = Reader::new(setup, setup.session());
    reader.click("pause-fetch 3");
    reader.wait_a_second();
    reader.click("resume-fetch 3");
    let resumed = reader.session.playhead().at;
    assert!((50_000..51_000).contains(&reader.play_out().since(resumed).0));
}

#[test]
fn without_goals_a_flip_before_the_pause_counts_unless_a_click_follows_it() {
    let setup = &without_goals("min-isr-is-a-threshold");
    for (is_flip_last, expected) in [(true, Stage::Done), (false, Stage::Flipping)] {
        let mut reader = Reader::new(setup, setup.session());
        reader.click("stop 3");
        reader.flip("min.isr=3");
        reader.click("stop 2");
        if is_flip_last {
            reader.flip("min.isr=1");
        }
        assert_eq!(reader.progress.stage, Stage::Clicking);
        reader.apply(Command::Last);
        assert_eq!(reader.progress.stage, expected);
    }
}

#[test]
fn each_experiment_has_a_tested_task_and_a_solution_that_plays() {
    for lesson in lessons(&PAGES) {
        let has_task = TASKS.contains(&format!("\n{} | ", lesson.entry.slug));
        assert_eq!(
            lesson.experiment.is_some(),
            has_task,
            "{}",
            lesson.entry.slug
        );

        if let Some(experiment) = &lesson.experiment {
            assert!(ENDINGS.iter().any(|(slug, _)| *slug == lesson.entry.slug));
            let solved = experiment.setup.solved_session();
            assert!(solved.is_live() && !solved.playing());
            assert!(solved.playhead().at < solved.result().times[1]);
            assert_no_warning(&solved);
            let start = TaskProgress::default();
            assert!(!experiment.setup.is_off_path(start, &solved));
        }
    }
}

/// A reader clicks at other times than the solution does, so any other figure could contradict the
/// tiles.
#[test]
fn an_experiments_prose_quotes_only_settings() {
    let mut quoted = 0;
    for lesson in lessons(&PAGES).filter(|lesson| lesson.experiment.is_some()) {
        let folder = root().join("lessons").join(&lesson.entry.slug);
        let read_after = |file: &str, marker: &str| {
            let text = fs::read_to_string(folder.join(file)).unwrap();
            text.split_once(marker).unwrap().1.to_owned()
        };

        let claims = read_after("lesson.toml", "[experiment.claims]");
        for file in ["en.md", "ko.md", "zh.md"] {
            for slot in read_after(file, "@experiment").split('{').skip(1) {
                let name = slot.split(['}', ':', '|']).next().unwrap();
                let is_setting = claims.contains(&format!("\n{name} = \"setting "));
                assert!(is_setting, "{}/{file}: {name}", lesson.entry.slug);
                quoted += 1;
            }
        }
    }
    assert!(quoted > 0);
}

const SPEC: &str = r#"[runs]
A = "traffic.hw"
B = "traffic.hw acks=1"
[[step]]
until = "m1.sent"
ask = { fate = "m1" }
[[step]]
show = "A B"
[experiment]
script = "traffic.hw"
buttons = "crash"
toggles = "acks"
solution = ["at 2s kill 1", "at 3s start 1"]
claims = { next = "solution acks=0: leader = 2" }
goal = [{ check = "leader_epoch > 0", label = { en = "a", ko = "b", zh = "c" } }]
"#;

const PROSE: &str = "# Title
> Summary.
## One
### Kept?
> Wrong.
## Two
> Takeaway.
@experiment Crash
The task with `acks=0`.
---
Broker {next} leads.
";

const MISTAKES: &str = r#"
lesson.toml | script = "traffic | script = "scenario | lesson.toml:10: found `scenario.hw`, expected a script with a step such as `traffic
lesson.toml | "crash" | "crush" | lesson.toml:11: found `crush`, expected one of crash, pause, stop
lesson.toml | "acks" | "retries" | lesson.toml:12: found `retries`, expected one of acks
lesson.toml | at 2s kill | kill | lesson.toml:13: found `kill 1`, expected a timed step
lesson.toml | kill 1 | stop 1 | found `stop 1`, expected a step that has a button at 2s: kill 1, kill 2, kill 3
lesson.toml | at 3s | at 1s | found `1s`, expected a time between 2s and
lesson.toml | "at 2s kill 1", "at 3s start 1" |  | expected at least one step
lesson.toml | leader = 2 | leader = 3 | lesson.toml:14: claim `next`: found `3`, expected 2
lesson.toml | epoch > 0 | epoch > 9 | lesson.toml:15: found `leader_epoch > 9`, expected a goal that the solution meets
lesson.toml | epoch > 0 | epoch | lesson.toml:15: found `leader_epoch`, expected a comparison
en.md | Takeaway | With `acks=0` | `acks=0` is unchecked
en.md | The task | Wait 9 s | en.md:9: the number `9` is unchecked
en.md | The task | ## Three | en.md:9: found `## Three
ko.md | --- | More. | ko.md:8: the experiment is incomplete
zh.md | @experiment | Experiment | zh.md: the experiment is missing
"#;

fn repository(name: &str) -> PathBuf {
    let repository = repository_with_lesson(name, SPEC, PROSE);
    let script = repository.join("lessons").join(LESSON).join("traffic.hw");
    fs::write(script, "set client=java\ntraffic every 5s for 20s").unwrap();
    repository
}

#[test]
fn mistakes_in_an_experiment_are_reported() {
    assert_mistakes_are_reported(&repository("experiment-mistakes"), MISTAKES);
}

#[test]
fn an_experiment_is_no_step_and_only_it_plays_live() {
    let course = Course::load(&repository("experiment-steps"), Some(LESSON)).unwrap();
    let pages = course.pages(&Text::english());
    let lesson = lessons(&pages).next().unwrap();
    assert_eq!(lesson.entry.steps, 2);
    assert!(lesson.steps[1].body_html.contains("class=\"takeaway"));
    assert!(
        lesson
            .experiment
            .as_ref()
            .unwrap()
            .setup
            .session()
            .is_live()
    );

    let clip = &lesson.steps[0].clip;
    let mut session = clip.session(false);
    clip.play_outcome(&mut session);
    assert!(session.playing() && !session.is_live());
}
