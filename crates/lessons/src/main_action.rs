//! The one action that a lesson step offers next.

/// How far the reader has got with a step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StepState {
    /// Whether the reader has chosen an answer to the open question, and has not submitted it.
    pub has_chosen: bool,
    pub playback: PlaybackState,
    /// Whether the open question, or the text of a step that has played, ends below the screen.
    pub has_more_below: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PlaybackState {
    /// Nothing has played, and the step waits for its start button.
    #[default]
    Ready,
    /// A walkthrough has another sentence, or leads on to its question.
    Stepping,
    AwaitingAnswer,
    /// The run plays to its outcome in one go.
    Playing,
    Finished,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MainAction {
    Start,
    Continue,
    ScrollToQuestion,
    Submit,
    SkipToOutcome,
    ReadOn,
    Next,
}

impl MainAction {
    /// A name that is the same in every language.
    pub fn name(self) -> &'static str {
        match self {
            MainAction::Start => "start",
            MainAction::Continue => "continue",
            MainAction::ScrollToQuestion => "scroll-to-question",
            MainAction::Submit => "submit",
            MainAction::SkipToOutcome => "skip",
            MainAction::ReadOn => "read-on",
            MainAction::Next => "next",
        }
    }

    /// Whether it only scrolls down the page.
    pub fn scrolls(self) -> bool {
        matches!(self, MainAction::ScrollToQuestion | MainAction::ReadOn)
    }
}

impl StepState {
    pub fn main_action(self) -> MainAction {
        match self.playback {
            // The reader may answer while the picture shows an earlier sentence.
            _ if self.has_chosen => MainAction::Submit,
            PlaybackState::Ready => MainAction::Start,
            PlaybackState::Stepping => MainAction::Continue,
            PlaybackState::AwaitingAnswer if self.has_more_below => MainAction::ScrollToQuestion,
            PlaybackState::AwaitingAnswer => MainAction::Submit,
            PlaybackState::Playing => MainAction::SkipToOutcome,
            PlaybackState::Finished if self.has_more_below => MainAction::ReadOn,
            PlaybackState::Finished => MainAction::Next,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::MainAction::{Continue, Next, ReadOn, ScrollToQuestion, Submit};
    use super::PlaybackState::{AwaitingAnswer, Finished, Stepping};
    use super::StepState;

    #[test]
    fn the_reader_scrolls_to_unseen_text_unless_an_answer_is_chosen() {
        for (has_chosen, playback, expected) in [
            (false, AwaitingAnswer, [Submit, ScrollToQuestion]),
            (true, AwaitingAnswer, [Submit, Submit]),
            (false, Stepping, [Continue, Continue]),
            (true, Stepping, [Submit, Submit]),
            (false, Finished, [Next, ReadOn]),
        ] {
            let actions = [false, true].map(|has_more_below| {
                let state = StepState {
                    has_chosen,
                    playback,
                    has_more_below,
                };
                state.main_action()
            });
            assert_eq!(actions, expected, "{has_chosen}, {playback:?}");
        }
    }
}
