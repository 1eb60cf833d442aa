//! A step's walkthrough: sentences that the reader takes one at a time, while the picture plays to each.

mod buttons;
mod player;
mod sentences;
mod subject;
mod viewport;

pub use buttons::WalkthroughButtons;
pub use player::WalkthroughPlayer;
pub use sentences::{Announcer, Conclusion, Sentences};
pub use subject::{SubjectMarks, SubjectMessages};
pub use viewport::follow_walkthrough;
