//! The outcome matrix is computed in slices, restarts after an edit, and agrees with full runs.

use highwater_core::kafka::settings::Acks;
use highwater_core::sim::matrix::{Toggles, judge};
use highwater_core::sim::{impact, run};
use highwater_i18n::Text;

use super::{open, set};
use crate::session::comparison::{TOGGLES, toggle_values};
use crate::session::matrix::describe;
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
    for measured in &matrix.done {
        let cell = measured.cell;
        let mut scenario = (**session.scenario()).clone();
        cell.toggles.apply(&mut scenario.settings);
        let run = run(&scenario);
        assert_eq!(cell, judge(cell.toggles, &run));
        assert_eq!(measured.downtime, impact(&run).downtime());
    }
    let here = Toggles::of(&session.scenario().settings);
    let here = matrix
        .done
        .iter()
        .find(|done| done.cell.toggles == here)
        .unwrap();
    let label = describe(&Text::english(), here);
    assert_eq!((&*label.worst, &*label.rest), ("1 lost", "9.6 s outage"));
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
    let values = toggle_values(toggles);
    let pairs = TOGGLES.into_iter().map(str::to_owned).zip(values);
    session.apply(Command::Compare(pairs.collect()));
    let b = session.compared().unwrap();
    assert_eq!(Toggles::of(&b.scenario.settings), toggles);
}
