//! A step's walkthrough: sentences that the reader takes one at a time, while the picture plays to
//! each.

mod caption;
mod player;
mod sentences;
mod subject;
mod viewport;

pub use caption::{Caption, ContinueButton};
pub use player::WalkthroughPlayer;
pub use sentences::{Announcer, AnsweringSentence, Conclusion, PlayedSentences, Sentences};
pub use subject::{SubjectMarks, SubjectMessages};
pub use viewport::follow_walkthrough;
