//! The outcome matrix is computed in slices, restarts after an edit, and agrees with full runs.

use highwater_core::kafka::settings::Acks;
use highwater_core::sim::matrix::Toggles;
use highwater_core::sim::run;
use highwater_i18n::Text;
use highwater_summary::Answer;

use super::{open, set};
use crate::session::comparison::toggles_as_overrides;
use crate::session::matrix::cell_for_answer;
use crate::session::{Command, Session};

fn compute(session: &mut Session) {
    while session.matrix().is_some_and(|matrix| !matrix.finished()) {
        session.apply(Command::MatrixStep);
    }
}

#[test]
fn each_cell_is_what_a_run_under_its_settings_comes_to() {
    let mut session = Session::default();
    assert!(session.matrix().is_none());
    session.apply(Command::MatrixStep);
    session.apply(Command::ShowMatrix(true));
    assert!(session.matrix().unwrap().done.is_empty());
    compute(&mut session);
    let matrix = session.matrix().unwrap();
    assert_eq!(matrix.all.len(), 36);
    for toggles in &matrix.all {
        let mut scenario = (**session.scenario()).clone();
        toggles.apply(&mut scenario.settings);
        assert_eq!(matrix.answer(*toggles), Some(&Answer::of(&run(&scenario))));
    }
    let here = matrix.answer(Toggles::of(&session.scenario().settings));
    let label = cell_for_answer(&Text::english(), here.unwrap());
    assert_eq!(label.data, "m3 lost after its ack");
    assert_eq!(
        label.warnings[..2],
        ["Copies: 1 of 3", "Writes: unavailable for 9.6 s"]
    );
}

#[test]
fn an_outage_does_not_colour_the_data_of_a_cell() {
    let session = Session::new("stalled-follower");
    let label = cell_for_answer(&Text::english(), session.result().answer());
    assert_eq!(label.tone.class(), "tone-good", "{label:?}");
    assert!(!label.warnings.is_empty());
}

#[test]
fn a_toggle_keeps_the_matrix_and_an_edit_begins_it_anew() {
    let mut session = open("at 5ms produce\n");
    session.apply(Command::ShowMatrix(true));
    compute(&mut session);
    session.apply(set("acks", "0"));
    session.apply(set("unclean.leader.election.enable", "true"));
    assert!(session.matrix().unwrap().finished());
    session.apply(Command::EditText("at 5ms produce\nat 9ms kill 1\n".into()));
    assert!(session.matrix().unwrap().done.is_empty());
    session.apply(Command::MatrixStep);
    session.apply(set("retries", "3"));
    assert!(session.matrix().unwrap().done.is_empty());
    session.apply(set("kafka.version", "3.7"));
    compute(&mut session);
    assert_eq!(session.matrix().unwrap().done.len(), 18);
    session.apply(Command::ShowMatrix(false));
    assert!(session.matrix().is_none());
}

#[test]
fn a_cell_opens_as_b() {
    let mut session = Session::default();
    let toggles = Toggles {
        acks: Acks::All,
        min_insync_replicas: 3,
        unclean_leader_election: true,
        elr: false,
    };
    session.apply(Command::Compare(toggles_as_overrides(toggles)));
    let b = session.compared().unwrap();
    assert_eq!(Toggles::of(&b.result.run.scenario.settings), toggles);
}
