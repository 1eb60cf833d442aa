//! Composes the line under the live tiles.

use highwater_core::kafka::ids::EventId;
use highwater_core::kafka::settings::Acks;
use highwater_i18n::{headline, say};
use highwater_summary::{ElectionKind, LONG_WAIT, Service, ServiceState};

use super::words::Wording;
use super::{Present, PresentCause};

/// The line explains at most this many causes and losses, except that it always keeps one loss.
const MAX_CAUSES: usize = 2;

impl Present<'_> {
    /// Why records were lost, then what holds the application up now and what will end that. If
    /// there is neither, it explains the last election, then the last outage or the faults since,
    /// or else what `acks` waits for.
    ///
    /// The line has no countdown, because screen readers hear every change. Only its
    /// [harmless faults](Present::harmless_faults) have counts that grow.
    pub fn cause(self) -> Vec<String> {
        let text = self.text;
        let now = self.instant.at;
        let wording = Wording {
            text,
            status: self.result.index().at(now),
            settings: &self.result.run.scenario.settings,
        };

        let causes = PresentCause::all(self.result, now);
        let mut sentences = self.describe_losses(MAX_CAUSES.saturating_sub(causes.len()).max(1));
        sentences.extend(wording.sentences(&causes));

        // In the first second of an outage, the line says nothing rather than that all is well.
        if sentences.is_empty() && self.is_running() {
            sentences.extend(self.describe_election());
            if let Some(faults) = self.harmless_faults() {
                sentences.extend(self.describe_faults(&faults, wording));
            } else {
                let causes = self.history.causes_of_last_outage(now);
                sentences.extend(causes.iter().flat_map(|it| headline::sentences(text, it)));
            }
            if sentences.is_empty() {
                sentences.push(self.describe_acks());
            }
        }
        sentences
    }

    /// Whether a count in the [cause](Present::cause) grows with every send.
    pub fn is_counting(self) -> bool {
        let faults = self.harmless_faults();
        faults.is_some_and(|faults| !faults.followers.is_empty())
    }

    /// Whether nothing has gone wrong yet. A view with buttons then suggests a fault to try.
    pub fn is_before_any_fault(self) -> bool {
        let index = self.result.index();
        let faults = index.spans_until(self.next_event.0, |status| {
            let mut replicas = status.partition.replicas.iter();
            let has_fault = replicas.any(|id| status.fault_of(*id).is_some());
            (has_fault || status.controller_down).then_some(())
        });
        faults.is_empty() && self.is_running()
    }

    /// The sentences of up to `count` losses, the latest last.
    pub fn describe_losses(self, count: usize) -> Vec<String> {
        let is_past = |event: EventId| event < self.next_event;
        let losses = &self.history.losses;
        let complete = &losses[..losses.partition_point(|loss| is_past(loss.ended))];
        let is_losing = losses[complete.len()..].iter().any(|it| is_past(it.began));

        let ongoing = self.describe_ongoing_loss(is_losing);
        let shown = count.saturating_sub(usize::from(ongoing.is_some()));
        let recent = &complete[complete.len().saturating_sub(shown)..];
        let findings = recent.iter().flat_map(|loss| &loss.findings);
        let sentences = findings.flat_map(|it| headline::loss_sentences(self.text, it));
        sentences.chain(ongoing).collect()
    }

    /// Names no records, because they would change with every send.
    fn describe_ongoing_loss(self, is_losing: bool) -> Option<String> {
        let text = self.text;
        let acks = self.result.run.scenario.settings.acks;
        Some(
            match (self.history.state(Service::Writes, self.instant.at), acks) {
                (ServiceState::AtReplacedLeader(broker), Acks::Leader) => {
                    say!(text, NowStaleAcks, broker)
                }
                (ServiceState::AtReplacedLeader(broker), _) => say!(text, NowStaleWrites, broker),
                _ if !is_losing => return None,
                (_, Acks::None) => say!(text, NowUnnoticedLoss),
                _ => say!(text, NowRecentLoss),
            },
        )
    }

    /// Why the leader was elected, unless a later outage has become the news.
    fn describe_election(self) -> Option<String> {
        let text = self.text;
        let index = self.result.index();
        let election = index.elections().rfind(|it| it.event < self.next_event)?;
        let broker = election.winner;
        let leader = index
            .status_after_events(self.next_event.0)
            .partition
            .leader;
        let mut outages = [Service::Writes, Service::Reads]
            .into_iter()
            .filter_map(|service| self.history.last_outage(service, self.instant.at));
        let is_outdated = outages.any(|outage| outage.start > election.at.plus(LONG_WAIT));
        if election.predecessor.is_none() || leader != Some(broker) || is_outdated {
            return None;
        }

        let had_stalled = index
            .status_after_events(election.event.0)
            .paused
            .contains(broker);
        Some(match election.kind {
            ElectionKind::FromIsr if had_stalled => say!(text, NowElectedStalled, broker),
            ElectionKind::FromIsr => say!(text, NowElectedFromIsr, broker),
            ElectionKind::Handover => say!(text, NowElectedInHandover, broker),
            ElectionKind::FromElr => say!(text, NowElectedFromElr, broker),
            ElectionKind::LastKnownLeader => say!(text, NowElectedLastKnown, broker),
            ElectionKind::Unclean => say!(text, NowElectedUnclean, broker),
        })
    }

    pub(super) fn is_running(self) -> bool {
        [Service::Writes, Service::Reads]
            .iter()
            .all(|service| self.history.state(*service, self.instant.at) == ServiceState::Running)
    }

    fn describe_acks(self) -> String {
        match self.result.run.scenario.settings.acks {
            Acks::All => say!(self.text, NowAcksAll),
            Acks::Leader => say!(self.text, NowAcksLeader),
            Acks::None => say!(self.text, NowAcksNone),
        }
    }
}
