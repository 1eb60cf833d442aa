//! The buttons that an author gives to the readers of a widget or a lesson.

use highwater_core::scenario::Action;
use serde::{Deserialize, Serialize};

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
        match action {
            Action::Kill(_) => self.has(Button::Crash),
            Action::Stop(_) => self.has(Button::Stop),
            Action::Start { .. } => self.has(Button::Crash) || self.has(Button::Stop),
            Action::PauseFetch(_) | Action::ResumeFetch(_) => self.has(Button::Pause),
            _ => false,
        }
    }
}
