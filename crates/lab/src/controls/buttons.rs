//! The buttons that an author gives to the readers of a widget or a lesson.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Action;
use highwater_diagram::cluster::ClusterSnapshot;
use highwater_i18n::{Text, say};
use serde::{Deserialize, Serialize};

use super::{Control, Controls};
use crate::session::Command;

/// A fault that a reader can cause on a broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Button {
    Crash,
    /// Stops a follower's fetches. Its label is Stall, because the clock's button is Pause.
    Pause,
    /// A controlled shutdown.
    Stop,
}

impl Button {
    pub const ALL: [Button; 3] = [Button::Crash, Button::Pause, Button::Stop];
    /// The names of [`Button::ALL`] in widget attributes and lesson files.
    pub const NAMES: &[&str] = &["crash", "pause", "stop"];

    pub fn from_name(name: &str) -> Option<Button> {
        Button::ALL.into_iter().find(|button| button.name() == name)
    }

    pub fn name(self) -> &'static str {
        Button::NAMES[self as usize]
    }

    /// The labels of the fault and of its repair.
    pub fn labels(self, text: &Text) -> [String; 2] {
        match self {
            Button::Crash => [say!(text, ControlCrash), say!(text, ControlRestart)],
            Button::Pause => [say!(text, ControlPause), say!(text, ControlResume)],
            Button::Stop => [say!(text, ControlStop), say!(text, ControlRestart)],
        }
    }
}

/// A set of [`Button`]s, which is empty by default.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Buttons([bool; Button::ALL.len()]);

impl Buttons {
    pub fn of(buttons: &[Button]) -> Buttons {
        Buttons(Button::ALL.map(|button| buttons.contains(&button)))
    }

    pub fn insert(&mut self, button: Button) {
        self.0[button as usize] = true;
    }

    pub fn has(self, button: Button) -> bool {
        self.0[button as usize]
    }

    pub fn is_empty(self) -> bool {
        self == Buttons::default()
    }

    /// The value of the `buttons` attribute, such as `crash,pause`.
    pub fn attribute(self) -> String {
        let chosen = Button::ALL.into_iter().filter(|button| self.has(*button));
        chosen.map(Button::name).collect::<Vec<_>>().join(",")
    }

    /// Whether `action` is one of these faults, or its repair.
    pub fn allow(self, action: &Action) -> bool {
        self.slot_of(action).is_some()
    }

    /// The buttons from left to right.
    pub fn slots(self) -> impl Iterator<Item = Button> {
        let all = [Button::Pause, Button::Stop, Button::Crash];
        all.into_iter().filter(move |button| self.has(*button))
    }

    /// The action that `slot` has for a broker in its present state.
    pub fn control(
        self,
        slot: Button,
        text: &Text,
        snapshot: &ClusterSnapshot,
        broker: BrokerId,
    ) -> Option<Control> {
        let offer = Controls::Only(self).node_controls(text, snapshot, Node::Broker(broker));
        offer.buttons.into_iter().find(|control| {
            matches!(&control.command, Command::Act(action) if self.slot_of(action) == Some(slot))
        })
    }

    fn slot_of(self, action: &Action) -> Option<Button> {
        let slot = match action {
            Action::Start { .. } if self.has(Button::Crash) => Button::Crash,
            Action::Kill(_) => Button::Crash,
            Action::Stop(_) | Action::Start { .. } => Button::Stop,
            Action::PauseFetch(_) | Action::ResumeFetch(_) => Button::Pause,
            _ => return None,
        };
        self.has(slot).then_some(slot)
    }
}
