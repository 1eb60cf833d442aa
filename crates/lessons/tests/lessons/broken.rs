//! Every kind of authoring mistake fails with its position. The lesson under test is a folder in
//! the released format.

use std::fs;
use std::path::{Path, PathBuf};

use highwater_diagram::cluster::draw_cluster;
use highwater_i18n::Text;
use highwater_lessons::authoring::Course;
use highwater_lessons::clip::View;
use highwater_lessons::marks::LessonMarks;

use super::questions::pending_picture;
use super::{lessons, root};

pub const LESSON: &str = "the-fetch-is-the-ack";
const CHALLENGE: &str = "hide-a-record";
const BELIEFS: &str = "[[belief]]\nsays = 'x'\nrows = [3]\n[[belief.prediction]]\nlesson = 'the-fetch-is-the-ack'\nstep = 3\nbelieved = ['2']";

/// One mistake per line: file, original text, replacement, and a part of the expected error.
const LESSON_MISTAKES: &str = r#"
lesson.toml | hw of 1 = | hw of 7 = | lesson.toml:10: claim `leader_hw`: found `hw of 7`
lesson.toml | B: time | C: time | found `C`, expected one of the runs A, B
lesson.toml | at = "m2.answered" | at = "m9.answered" | found `m9.answered`
lesson.toml | at = "m2.answered" | at = "m2.lost" | expected an event that happens
lesson.toml | at = "m2.answered" | at = "step 1 #2" | happens only at 0ms
lesson.toml | ["m1.committed"] | ["leader 1"] | the initial state is not an event
lesson.toml | m2.sent to m2.answered | m2.answered to m2.sent | the earlier instant first
lesson.toml | until = "m2.committed" | # | needs `until`
lesson.toml | until = "m2.committed" | until = "end" | shown before it is asked
lesson.toml | reveal = "end" | reveal = "start" | ends before the answer
lesson.toml | "hw of 2" | "isr" | expected a query for an offset
lesson.toml | offset = "hw of 2" | answer = "m2"\namong = ["no answer"] | to include the answer, `ok`
lesson.toml | offset = "hw of 2" | answer = "m2"\namong = ["ok", "FINE"] | found `FINE`
lesson.toml | offset = "hw of 2" | fate = "m2"\nbroker = "leader" | exactly one of
lesson.toml | "m1.known@2", "m1.answered", | "m1.sent", | shuffled
lesson.toml | "A B" | "A" | no step shows two runs
lesson.toml | "A B" | "A A" | are the same
lesson.toml | "A B" | "A C" | found `C`
lesson.toml | acks=1" | acks=5" | lesson.toml:6: acks=5
lesson.toml | follower-hw-one | never | lesson.toml:2: found `never-round-behind`
lesson.toml | select = | choose = | lesson.toml:22: unknown field
lesson.toml | select = | parts = | lesson.toml:22: unknown part `m1`
lesson.toml | select = "m1" | marks = "flush" | lesson.toml:22: found `flush`, expected waiting, errors or disk
lesson.toml | select = "m1" | request = { api = "get", from = "2" } | lesson.toml:22: found `get`, expected one of fetch
lesson.toml | select = "m1" | request = { api = "fetch", from = "two" } | found `two`, expected a broker's id
lesson.toml | select = "m1" | request = { api = "alter-partition", from = "2" } | expected a sender whose alter-partition request
lesson.toml | select = "m1" | request = { api = "fetch", from = "2", fields = "hw" } | found `hw`, expected a field of this message: replicaId
lesson.toml | select = "m1" | views = [] | lesson.toml:22: the first view
lesson.toml | select = "m1" | lanes = { show = "ack" } | lesson.toml:22: unknown part `ack`
lesson.toml | select = "m1" | lanes = { show = "" } | lesson.toml:22: `show` needs one of
lesson.toml | select = "m1" | lanes = { show = "acks", faults = "fire" } | lesson.toml:22: found `fire`, expected broker, hold
lesson.toml | select = "m1" | lanes = { show = "acks", to = "m9.sent" } | lesson.toml:22: found `m9.sent`
lesson.toml | select = "m1" | lanes = { show = "acks", from = "m2.sent" } | expected `from` before `to`
lesson.toml | select = "m1" | from = "end" | before `until`
lesson.toml | until = "m2.committed" | until = "m2.committed"\npress = "m2.sent" | `press` replaces `until`
lesson.toml | select = "m1" | press = "m2.sent" | lesson.toml:22: found `m2.sent`, expected an instant before
lesson.toml | select = "m1" | metrics = ["Nothing of 1"] | lesson.toml:22: found `metric Nothing of 1`
lesson.toml | [claims] | [title]\nA.en = "a"\nA.ko = "a"\n[claims] | missing field `zh`
scenario.hw | at 600ms | at 60Oms | scenario.hw: line 4
en.md | after {wait} | after 504 ms | en.md:21: the number `504` is unchecked
en.md | {ok_one} | {ok_two} | found `ok_two`, expected the name of a claim
en.md | `acks=1` | `acks=0` | `acks=0` is unchecked
en.md | > The leader sends | The leader sends | en.md:4: the first step must quote
en.md | There is no such | <b>No such | Markdown without HTML
en.md | There is no such | @choice 2: No.\nThere is no such | found `@choice 2`, expected no `@choice` in a section without
en.md | There is no such | [No](term:yes) such | found `yes`, expected isr, hw
en.md | There is no such | [`No`](term:none) such | expected plain words
ko.md | ### m2의 | m2의 | but no question
zh.md | ## 记住什么 | 记住什么 | zh.md: 4 steps
zh.md | > 请求 offset | 请求 offset | must quote the takeaway
../path.toml | "the-fetch-is-the-ack" | "another" | no row has the slug
../path.toml | needs = [1] | needs = [9] | needs row 9
../path.toml | needs = [1] | chapter = "x" | expected one of the chapters
../beliefs.toml | ['2'] | ['7'] | beliefs.toml:5: found `7`
../beliefs.toml | ['2'] | ['1'] | a complete but wrong answer
../beliefs.toml | ['2'] | ['0', '2'] | a complete but wrong answer
../beliefs.toml | step = 3 | step = 4 | a step with a question
"#;

const CHALLENGE_MISTAKES: &str = r#"
challenge.toml | resume-fetch 3 | unpause 3 | challenge.toml:2: found `unpause 3`
challenge.toml | "all"] | "most"] | challenge.toml:6:
challenge.toml | of visible | of seen | challenge.toml:9: found `seen`
challenge.toml | "acks" = "1" | "acks" = "all" | challenge.toml:14: this solution misses
challenge.toml | "acks" = "0" | "acks" = "1" | this near miss meets every goal
challenge.toml | "acks" = "1" | "retries" = "1" | found `retries`
en.md | ## Hint | @label acks=2: Two\n## Hint | found `@label acks=2`, expected something to label: `acks`, `acks=0`
en.md | ## Hint | ### Hint | en.md: expected `## ` sections
"#;

/// A repository with one lesson and one challenge.
pub fn repository(name: &str) -> PathBuf {
    let target = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let released = root().join("crates/lessons/tests/lessons/released");
    let copy = |from: PathBuf, to: PathBuf| {
        fs::create_dir_all(to.parent().unwrap()).unwrap();
        fs::copy(from, to).unwrap();
    };
    for (parent, slug) in [
        (released.clone(), LESSON),
        (root().join("lessons"), CHALLENGE),
    ] {
        for file in fs::read_dir(parent.join(slug)).unwrap().flatten() {
            copy(
                file.path(),
                target.join("lessons").join(slug).join(file.file_name()),
            );
        }
    }
    let recording = "core/cases/cluster-traces/follower-hw-one-round-behind.json";
    copy(root().join(recording), target.join(recording));
    let rows = fs::read_to_string(released.join("path.toml")).unwrap();
    fs::write(
        target.join("lessons/path.toml"),
        format!("{rows}[[row]]\nnumber = 25\nminutes = 1\nslug = '{CHALLENGE}'"),
    )
    .unwrap();
    fs::write(target.join("lessons/beliefs.toml"), BELIEFS).unwrap();
    target
}

/// A repository whose lesson sends two records, with the same prose in every language.
pub fn repository_with_lesson(name: &str, spec: &str, prose: &str) -> PathBuf {
    let repository = repository(name);
    fs::write(repository.join("lessons/beliefs.toml"), "belief = []").unwrap();

    let folder = repository.join("lessons").join(LESSON);
    let script = "set link.latency=4ms\nat 0ms produce\nat 600ms produce\nat 5s check";
    let files = [("scenario.hw", script), ("lesson.toml", spec)];
    for (file, text) in files
        .into_iter()
        .chain(["en.md", "ko.md", "zh.md"].map(|file| (file, prose)))
    {
        fs::write(folder.join(file), text).unwrap();
    }
    repository
}

/// `mistakes` has one per line: file, original text, replacement, and a part of the expected error.
pub fn assert_mistakes_are_reported(repository: &Path, mistakes: &str) {
    let folder = repository.join("lessons").join(LESSON);
    Course::load(repository, Some(LESSON)).unwrap();

    for case in mistakes.trim().lines() {
        let [file, from, to, expected] = case.split(" | ").collect::<Vec<_>>()[..] else {
            panic!("{case}")
        };
        let path = folder.join(file);
        let original = fs::read_to_string(&path).unwrap();
        fs::write(&path, original.replacen(from, &to.replace("\\n", "\n"), 1)).unwrap();
        let errors = Course::load(repository, Some(LESSON)).err().expect(case);
        assert!(errors.to_string().contains(expected), "{case}\n{errors}");
        fs::write(path, original).unwrap();
    }
}

#[test]
fn each_mistake_is_reported_once_with_its_position() {
    let repository = repository("broken");
    for (slug, mistakes) in [(LESSON, LESSON_MISTAKES), (CHALLENGE, CHALLENGE_MISTAKES)] {
        for case in mistakes.trim().lines() {
            let [file, from, to, expected] = case.split(" | ").collect::<Vec<_>>()[..] else {
                panic!("{case}")
            };
            let path = repository.join("lessons").join(slug).join(file);
            let original = fs::read_to_string(&path).unwrap();
            fs::write(&path, original.replacen(from, &to.replace("\\n", "\n"), 1)).unwrap();
            let errors = Course::load(&repository, Some(slug)).err().expect(case);
            assert!(
                errors.0.len() == 1 && errors.to_string().contains(expected),
                "{case}\n{errors}"
            );
            fs::write(path, original).unwrap();
        }
    }
}

#[test]
fn a_released_folder_loads_and_its_prose_has_no_length_limit() {
    let repository = repository("released");
    let path = repository.join(format!("lessons/{LESSON}/en.md"));
    fs::write(
        &path,
        fs::read_to_string(&path).unwrap() + "\n{leo_2}. " + &"word ".repeat(1_000),
    )
    .unwrap();
    let pages = Course::load(&repository, None)
        .unwrap()
        .pages(&Text::english());
    let steps = &lessons(&pages).next().unwrap().steps;
    assert!(steps[0].body_html.contains("Common misconception"));
    assert!(
        steps[4].body_html.contains("<p>1. word"),
        "a value must not start a list"
    );
}

#[test]
fn a_folder_of_2f23872f_loads_with_its_lanes() {
    let repository = repository("2f23872f");
    let released = root().join("crates/lessons/tests/lessons/released/2f23872f");
    let folder = repository.join("lessons").join(LESSON);
    for file in fs::read_dir(released.join(LESSON)).unwrap().flatten() {
        fs::copy(file.path(), folder.join(file.file_name())).unwrap();
    }
    let course = Course::load(&repository, None).unwrap();
    assert!(course.lessons[0].warnings.is_empty());
    let pages = course.pages(&Text::english());
    let steps = &lessons(&pages).next().unwrap().steps;
    let has_lanes: Vec<_> = steps.iter().map(|step| step.clip.lanes.is_some()).collect();
    assert_eq!(has_lanes, [false, true, true, true, true]);
    assert!(
        steps
            .iter()
            .all(|step| step.clip.marks == LessonMarks::default())
    );
    let picture = pending_picture(&steps[2]);
    assert!(
        picture.contains("Broker 1: leader; ISR; HW 2, LEO 2"),
        "{picture}"
    );
    assert_eq!(
        picture
            .matches("follower; ISR; HW ?, LEO 2; in the log: m1 and m2")
            .count(),
        2,
        "{picture}"
    );
}

/// Loads a lesson folder as `release` saved it, beside the recordings that it cites, and requires
/// that it has no warnings, except for the one duration that a correction of the model has changed.
fn load_released(release: &str, slug: &str, recordings: &[&str]) -> Course {
    let repository = repository(release);
    let released = root().join(format!(
        "crates/lessons/tests/lessons/released/{release}/{slug}"
    ));
    let folder = repository.join("lessons").join(slug);
    fs::create_dir_all(&folder).unwrap();
    for file in fs::read_dir(released).unwrap().flatten() {
        fs::copy(file.path(), folder.join(file.file_name())).unwrap();
    }
    for name in recordings {
        let recording = format!("core/cases/cluster-traces/{name}.json");
        fs::copy(root().join(&recording), repository.join(&recording)).unwrap();
    }

    // The stored path is the first release's, which lacks the later lessons.
    let path = repository.join("lessons/path.toml");
    let rows = fs::read_to_string(&path).unwrap();
    if !rows.contains(slug) {
        let row = format!("[[row]]\nnumber = 26\nminutes = 1\nslug = '{slug}'");
        fs::write(path, format!("{rows}\n{row}")).unwrap();
    }

    let course = Course::load(&repository, Some(slug)).unwrap();
    let warnings = course.lessons[0].warnings.iter();
    let warnings: String = warnings.map(|it| it.message.as_str()).collect();
    let expected = match slug {
        "min-isr-is-a-threshold" => {
            "warning: claim `hidden`: found `836ms`, expected 8.868s, the run's `time from m4.sent to m4.visible`"
        }
        _ => "",
    };
    assert_eq!(warnings, expected);
    course
}

#[test]
fn a_folder_of_13d9045a_keeps_its_walkthroughs() {
    let recordings = [
        "not-enough-replicas-before-append.elr",
        "rf2-min-isr-3-capped",
    ];
    let course = load_released("13d9045a", "min-isr-is-a-threshold", &recordings);
    let pages = course.pages(&Text::english());
    let steps = &lessons(&pages).next().unwrap().steps;
    assert_eq!(steps.len(), 6);
    assert!(steps[0].sentences_html.len() > 1);
    assert!(steps[2].prediction.as_ref().unwrap().sentences_html.len() > 1);
}

#[test]
fn a_folder_of_c8d69f6c_keeps_its_decision_lines_and_its_setting() {
    let recordings = [
        "not-enough-replicas-before-append.elr",
        "rf2-min-isr-3-capped",
    ];
    let course = load_released("c8d69f6c", "min-isr-is-a-threshold", &recordings);
    let pages = course.pages(&Text::english());
    let steps = &lessons(&pages).next().unwrap().steps;
    assert_eq!(steps[0].sentences_html.len(), 4);
    assert!(steps.iter().all(|step| !step.clip.decisions.0.is_empty()));
    assert_eq!(steps[5].setting.as_ref().unwrap().values.len(), 3);
}

#[test]
fn a_folder_of_a9b5a6ae_keeps_its_claims_about_repeated_sends() {
    let course = load_released("a9b5a6ae", "how-long-is-a-failover", &[]);
    let pages = course.pages(&Text::english());
    let steps = &lessons(&pages).next().unwrap().steps;
    assert_eq!(steps.len(), 5);
    assert!(steps.iter().all(|step| step.clip.lanes.is_some()));
    assert_eq!(steps[4].setting.as_ref().unwrap().values.len(), 3);
}

#[test]
fn a_folder_of_57cec148_keeps_its_experiment() {
    let recordings = [
        "unclean-takes-first-in-order.noelr",
        "all-isr-gone-unclean-on.noelr",
        "unclean-config-turned-on.noelr",
    ];
    let course = load_released("57cec148", "unclean-election", &recordings);
    let pages = course.pages(&Text::english());
    let lesson = lessons(&pages).next().unwrap();
    assert_eq!(lesson.steps.len(), 6);

    let setup = &lesson.experiment.as_ref().unwrap().setup;
    assert_eq!(setup.buttons.attribute(), "crash,stop");
    let solved = setup.solved_session();
    assert_eq!(solved.result().answer().data.lost_records().len(), 17);
}

#[test]
fn a_folder_of_7b64aeda_keeps_its_questions_and_its_experiment() {
    let recordings = ["hw-is-min-leo-6-4-5", "alter-partition-delayed-shrink"];
    let course = load_released("7b64aeda", "hw-is-the-lowest-leo", &recordings);
    let pages = course.pages(&Text::english());
    let lesson = lessons(&pages).next().unwrap();
    assert_eq!(lesson.steps.len(), 4);
    assert!(lesson.steps[..2].iter().all(|it| it.prediction.is_some()));

    let setup = &lesson.experiment.as_ref().unwrap().setup;
    assert_eq!(setup.buttons.attribute(), "pause");
    let solved = setup.solved_session();
    assert!(solved.result().answer().reads.delay().0 > 40_000);
}

#[test]
fn a_folder_of_56e80974_keeps_its_question_and_its_experiment() {
    let recordings = [
        "timeout-while-isr-shrinks.elr-lag",
        "timeout-while-isr-shrinks.noelr-lag",
    ];
    let course = load_released("56e80974", "in-sync-by-time", &recordings);
    let pages = course.pages(&Text::english());
    let lesson = lessons(&pages).next().unwrap();
    assert!(lesson.steps[0].prediction.is_some());

    let solved = lesson.experiment.as_ref().unwrap().setup.solved_session();
    assert!(solved.result().answer().writes.delay().0 > 10_000);
}

#[test]
fn a_folder_of_425c4bb1_keeps_its_zones_and_its_questions() {
    let recordings = ["zone-lost-1-1-1", "zone-lost-2-1", "zone-lost-2-2"];
    let course = load_released("425c4bb1", "losing-a-zone", &recordings);
    let pages = course.pages(&Text::english());
    let steps = &lessons(&pages).next().unwrap().steps;
    let asks: Vec<_> = steps.iter().map(|it| it.prediction.is_some()).collect();
    assert_eq!(asks, [true, true, false, true, false]);
}

#[test]
fn a_folder_of_aa7fb9c6_keeps_its_questions_and_its_experiment() {
    let recordings = [
        "unclean-takes-first-in-order.noelr",
        "all-isr-gone-unclean-on.noelr",
        "unclean-config-turned-on.noelr",
    ];
    let course = load_released("aa7fb9c6", "unclean-election", &recordings);
    let pages = course.pages(&Text::english());
    let lesson = lessons(&pages).next().unwrap();
    let asks = lesson.steps.iter().map(|it| it.prediction.is_some());
    assert!(asks.eq([true, true, true, false, false, false]));

    let solved = lesson.experiment.as_ref().unwrap().setup.solved_session();
    assert_eq!(solved.result().answer().data.lost_records().len(), 17);
}

#[test]
fn a_folder_of_8bf89ef6_keeps_its_questions_and_its_experiment() {
    let recordings = ["acks-all-waits-for-whole-isr", "acks-1-lost-on-crash.elr"];
    let course = load_released("8bf89ef6", "acks-on-one-script", &recordings);
    let pages = course.pages(&Text::english());
    let lesson = lessons(&pages).next().unwrap();
    assert!(lesson.steps[..2].iter().all(|it| it.prediction.is_some()));

    let solved = lesson.experiment.as_ref().unwrap().setup.solved_session();
    assert_eq!(solved.result().answer().data.lost_records().len(), 9);
}

#[test]
fn a_folder_of_688f0d7f_keeps_its_questions_and_its_experiment() {
    let recordings = [
        "not-enough-replicas-before-append.elr",
        "rf2-min-isr-3-capped",
    ];
    let course = load_released("688f0d7f", "min-isr-is-a-threshold", &recordings);
    let pages = course.pages(&Text::english());
    let lesson = lessons(&pages).next().unwrap();
    let asks = lesson.steps.iter().map(|it| it.prediction.is_some());
    assert!(asks.eq([false, true, true, false, true, false]));

    let solved = lesson.experiment.as_ref().unwrap().setup.solved_session();
    assert!(solved.result().answer().writes.needs_repair());
}

#[test]
fn a_folder_of_653ca528_loads_without_warnings() {
    let recordings = [
        "retry-with-idempotence",
        "idempotent-retry-at-new-leader",
        "idempotent-retry-refused-below-min-isr",
    ];
    let course = load_released("653ca528", "unknown-outcome", &recordings);
    let pages = course.pages(&Text::english());
    let steps = &lessons(&pages).next().unwrap().steps;
    assert_eq!(steps.len(), 5);
    let question = &steps[0].prediction.as_ref().unwrap().question;
    assert!(question.choices[0].label.contains("m2") && question.is_correct(&[0]));
}

#[test]
fn a_released_folder_gets_no_mark_that_answers_its_question() {
    let repository = repository("spoilers");
    let folder = repository.join("lessons").join(LESSON);
    let original = fs::read_to_string(folder.join("lesson.toml")).unwrap();
    let twice =
        "set client=java enable.idempotence=off\nproduce\nproduce lose=response\nafter 60s check";
    let diverged = "set acks=1\nproduce\nafter 1s pause-fetch 2\nthen pause-fetch 3\nafter 1s produce\nthen kill 1\n\
        then await-fenced 1\nthen produce\nthen start 1\nafter 5s check";
    for (script, until, ask, mark) in [
        (
            twice,
            "m2.answered",
            "value = 'count of duplicated'\namong = ['0', '1']",
            "duplicate",
        ),
        (
            diverged,
            "truncated 1",
            "value = 'leader_epoch'\namong = ['0', '1']",
            "epoch 1",
        ),
    ] {
        fs::write(folder.join("other.hw"), script).unwrap();
        let changed = original.replace("[runs]", "[runs]\nC = 'other.hw'")
            + &format!("\n[[step]]\nshow = 'C'\nuntil = '{until}'\nparts = ''\n[step.ask]\n{ask}");
        fs::write(folder.join("lesson.toml"), changed).unwrap();
        for language in ["en", "ko", "zh"] {
            let released = root()
                .join("crates/lessons/tests/lessons/released")
                .join(LESSON);
            let prose = fs::read_to_string(released.join(format!("{language}.md"))).unwrap();
            let step = "\n## Last\nText.\n\n### Which?\nBecause.\n\n> Takeaway.\n";
            fs::write(folder.join(format!("{language}.md")), prose + step).unwrap();
        }
        let pages = Course::load(&repository, None)
            .unwrap()
            .pages(&Text::english());
        let clip = &lessons(&pages).next().unwrap().steps[5].clip;
        let session = clip.session(false);
        let result = session.result();
        let is_drawn = |is_asking| {
            let parts = clip.cluster_parts(is_asking);
            let (picture, description) = draw_cluster(
                &Text::english(),
                &result.script,
                &result.run,
                session.playhead(),
                parts,
                true,
                700,
            );
            picture.markup.contains(mark) || description.contains(mark)
        };
        assert_eq!([is_drawn(true), is_drawn(false)], [false, true], "{mark}");
    }
}

#[test]
fn a_released_folder_keeps_a_and_b_in_a_later_comparison() {
    let repository = repository("letters");
    let path = repository.join(format!("lessons/{LESSON}/lesson.toml"));
    let changed = fs::read_to_string(&path)
        .unwrap()
        .replace("[runs]", "[runs]\nC = 'scenario.hw acks=0'")
        + "show = 'B C'\nbecause = ['B: m2.appended', 'C: m2.appended']";
    fs::write(&path, changed).unwrap();
    let pages = Course::load(&repository, None)
        .unwrap()
        .pages(&Text::english());
    let step = &lessons(&pages).next().unwrap().steps[4];
    assert_eq!(step.comparison.as_ref().unwrap(), &["`acks=1`", "`acks=0`"]);
    let letters = [0, 1].map(|line| &step.trace[line].label[..1]);
    assert_eq!(letters, ["A", "B"]);
}

#[test]
fn a_comparison_that_asks_for_timelines_gets_two_clusters() {
    let repository = repository("interleaved");
    let path = repository.join(format!("lessons/{LESSON}/lesson.toml"));
    let fields = "\"A B\"\nviews = ['timelines', 'messages']\npanel = 'acks'\nfrom = 'step 2'";
    let changed = fs::read_to_string(&path)
        .unwrap()
        .replace("\"A B\"", fields);
    fs::write(&path, changed).unwrap();
    let pages = Course::load(&repository, None)
        .unwrap()
        .pages(&Text::english());
    let step = &lessons(&pages).next().unwrap().steps[3];
    assert_eq!(step.clip.views, [View::Cluster, View::Messages]);
    assert_eq!(step.action.as_deref(), Some("Watch it happen"));
}

#[test]
fn a_step_that_plays_into_a_later_one_is_only_a_warning() {
    let repository = repository("overrun");
    let path = repository.join(format!("lessons/{LESSON}/lesson.toml"));
    let original = fs::read_to_string(&path).unwrap();
    let warnings = |reveal: &str| {
        let changed = original.replace("reveal = \"m1.known@3\"", &format!("reveal = '{reveal}'"));
        assert_ne!(changed, original);
        fs::write(&path, changed).unwrap();
        let course = Course::load(&repository, None).unwrap();
        let warnings = course.lessons[0].warnings.iter();
        warnings.map(ToString::to_string).collect::<String>()
    };
    assert_eq!(warnings("m1.known@3"), "");
    let warning = warnings("end");
    assert!(
        warning.contains("warning: step 2 plays past the start of step 3"),
        "{warning}"
    );
}

#[test]
fn a_wrong_claim_on_the_settings_card_is_an_error() {
    let repository = repository("card");
    let folder = repository.join("lessons/settings-card");
    fs::create_dir_all(&folder).unwrap();
    for language in ["en", "ko", "zh"] {
        fs::write(
            folder.join(format!("{language}.md")),
            "# Card\n> About\n## acks\n{lost}",
        )
        .unwrap();
    }
    let card = format!("runs.A = '../{LESSON}/scenario.hw'\nclaims.lost = 'lost = m1'");
    fs::write(folder.join("card.toml"), card).unwrap();
    let error = Course::load(&repository, None).err().unwrap().to_string();
    assert!(
        error.starts_with("lessons/settings-card/card.toml:2: claim `lost`"),
        "{error}"
    );
}

#[test]
fn a_missing_language_or_slug_is_an_error() {
    let repository = repository("missing");
    fs::remove_file(repository.join(format!("lessons/{LESSON}/zh.md"))).unwrap();
    let error = |slug| {
        Course::load(&repository, Some(slug))
            .err()
            .unwrap()
            .to_string()
    };
    assert!(error(LESSON).contains("zh.md: cannot be read"));
    assert!(error("nowhere").contains("found `nowhere`, expected one of the lessons"));
}
