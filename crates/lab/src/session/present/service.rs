//! The Writes and Reads tiles of live play. Each has one duration, in the words of the final answer.

use highwater_i18n::answer::{count_failed_sends, describe_delay};
use highwater_i18n::say;
use highwater_summary::Service;
use highwater_summary::results::{Interruption, Results};

use super::{Present, Status};

impl Present<'_> {
    pub(super) fn writes(self, results: &Results) -> Status {
        let text = self.text;
        let mut status = match results.replaced_leader {
            Some(broker) => Status {
                note: Some(say!(text, LiveReplacedLeader, broker)),
                ..Status::new(say!(text, LiveBeingLost))
            },
            None => self.service(Service::Writes, results.writes, say!(text, LiveStopped)),
        };
        if results.failed > 0 {
            let (_, unknown) = self.history.failed_records(self.instant.at);
            status.note = Some(count_failed_sends(text, results.failed, unknown));
        }
        status
    }

    pub(super) fn reads(self, results: &Results) -> Status {
        let stopped = say!(self.text, LiveNothingNew);
        self.service(Service::Reads, results.reads, stopped)
    }

    /// `stopped` is the client's word for a time without service.
    fn service(self, service: Service, interruption: Interruption, stopped: String) -> Status {
        let text = self.text;
        let now = self.instant.at;
        let delay = self.result.summary.delays.at(service, now);
        let earlier = |it| say!(text, LiveEarlier, delay = describe_delay(text, it));

        match (interruption, self.history.longest_wait(service, now)) {
            (Interruption::Stopped(so_far), _) => Status {
                state: stopped,
                counted: so_far.map(|it| describe_delay(text, it)),
                note: delay.filter(|it| !it.is_growing_at(now)).map(earlier),
            },
            (Interruption::Waiting, Some(wait)) => {
                // The record's own wait counts until its incident has a duration.
                let note = match delay.filter(|it| it.period.end > Some(now.since(wait))) {
                    Some(delay) => describe_delay(text, delay),
                    None => say!(text, LiveWaited, n = wait.0 / 1_000),
                };
                Status {
                    note: Some(note),
                    ..Status::new(say!(text, LiveDelayed))
                }
            }
            _ => Status {
                note: delay.map(earlier),
                ..Status::new(say!(text, LiveRunning))
            },
        }
    }
}
