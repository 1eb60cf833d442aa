//! The Writes and Reads tiles of live play. Each has one duration, in the words of the final answer.

use highwater_i18n::answer::{Severity, count_failed_sends, describe_delay};
use highwater_i18n::say;
use highwater_summary::{ClientDelay, DelayKind, Service, ServiceState};

use super::{Present, Status};

impl Present<'_> {
    pub(super) fn writes(self) -> Status {
        let mut status = self.service(Service::Writes);
        let (failed, unknown) = self.history.failed_records(self.instant.at);
        if failed > 0 {
            status.note = Some(count_failed_sends(self.text, failed, unknown));
            status.severity = Severity::Warning;
        }
        status
    }

    pub(super) fn reads(self) -> Status {
        self.service(Service::Reads)
    }

    /// The duration of the current or last incident of `service`.
    pub(super) fn delay(self, service: Service) -> Option<ClientDelay> {
        self.result.summary.delays.at(service, self.instant.at)
    }

    fn service(self, service: Service) -> Status {
        let text = self.text;
        let now = self.instant.at;
        let delay = self.delay(service);
        let growing = delay.filter(|it| it.is_growing_at(now));
        let warning = |state| Status::new(Severity::Warning, state);
        let earlier = || {
            let delay = describe_delay(text, delay?);
            Some(say!(text, LiveEarlier, delay))
        };

        match (self.history.state(service, now), growing) {
            (ServiceState::AtReplacedLeader(broker), _) => Status {
                note: Some(say!(text, LiveReplacedLeader, broker)),
                ..Status::new(Severity::Loss, say!(text, LiveBeingLost))
            },
            (_, Some(delay)) if delay.kind == DelayKind::NothingNew => Status {
                counted: delay.as_shown_at(now).map(|it| describe_delay(text, it)),
                ..warning(say!(text, LiveNothingNew))
            },
            (ServiceState::Stopped(_), Some(delay)) => Status {
                counted: delay.as_shown_at(now).map(|it| describe_delay(text, it)),
                ..warning(say!(text, LiveStopped))
            },
            (ServiceState::Stopped(_), None) => Status {
                note: earlier(),
                ..warning(say!(text, LiveStopped))
            },
            (ServiceState::Delayed(wait), _) => {
                // The record's own wait counts until its incident has a duration.
                let of_incident = delay.filter(|it| it.period.end > Some(now.since(wait)));
                let note = match of_incident {
                    Some(delay) => describe_delay(text, delay),
                    None => say!(text, LiveWaited, n = wait.0 / 1_000),
                };
                Status {
                    note: Some(note),
                    ..warning(say!(text, LiveDelayed))
                }
            }
            (ServiceState::Running, _) => Status {
                note: earlier(),
                ..Status::new(Severity::Good, say!(text, LiveRunning))
            },
        }
    }
}
