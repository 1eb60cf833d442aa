//! The running cluster of a lesson's experiment.

use highwater_core::kafka::message::Node;
use highwater_core::scenario::Action;
use highwater_diagram::part::Parts;
use highwater_i18n::Text;
use highwater_lab::controls::{Buttons, Controls};
use highwater_lab::session::{Command, Session};
use highwater_lab::toggle::Toggle;
use serde::{Deserialize, Serialize};

/// An experiment's scripts, and the controls that its reader has.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Setup {
    /// A script with traffic.
    pub script: String,
    /// The same script after the clicks that solve the task.
    pub solved_script: String,
    pub buttons: Buttons,
    pub toggles: Vec<Toggle>,
    /// The charts, and the details of the brokers' cards.
    pub parts: Parts,
}

impl Setup {
    /// The session in which the reader tries the task. It is paused a few seconds in.
    pub fn session(&self) -> Session {
        running_cluster(&self.script)
    }

    /// Like [`Setup::session`], with the solution's steps ahead.
    pub fn solved_session(&self) -> Session {
        running_cluster(&self.solved_script)
    }

    /// The actions of the buttons that the reader sees at the playhead of `session`.
    pub fn offered_actions(&self, session: &Session) -> Vec<Action> {
        let text = Text::english();
        let is_half_width = false;
        let snapshot = session
            .result()
            .cluster_snapshot(session.playhead(), is_half_width);

        let controls = Controls::Only(self.buttons);
        let brokers = snapshot.brokers.iter().map(|it| Node::Broker(it.id));
        brokers
            .flat_map(|node| controls.node_controls(&text, &snapshot, node).buttons)
            .filter_map(|button| match button.command {
                Command::Act(action) => Some(action),
                _ => None,
            })
            .collect()
    }
}

fn running_cluster(script: &str) -> Session {
    let mut session = Session::of_script(script);
    session.cue_running_cluster();
    session
}
