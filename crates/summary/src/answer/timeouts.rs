//! Finds the timeouts that ran out during an outage without ending one of its causes. A lower value
//! can still change the outage, for example by ending it before the next fault.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::Millis;

use super::failures::expired_request_timeout;
use super::service::ServiceDelays;
use crate::cause::{expired_session, session_timeout};
use crate::facts::{Facts, LONG_WAIT};
use crate::finding::{Finding, OutageFinding};
use crate::interval::{Period, total_length, within};
use crate::outages::ServiceOutage;
use crate::timeout::Timeout;
use crate::waits::WaitPeriod;

/// Reports when each timeout first ran out during a client's longest outage, if that has ended,
/// unless a finding that was `said` names it.
pub(super) fn unnamed_timeout_findings(
    facts: Facts<'_>,
    service: &ServiceDelays<'_>,
    said: &[Finding],
) -> Vec<Finding> {
    let mut findings = Vec::new();
    if let Some(outage) = service.longest_outage()
        && outage.period.duration() >= Some(LONG_WAIT)
        && let Some(first) = outage.periods.first()
    {
        let whole = WaitPeriod {
            end: outage.period.end,
            ..first.clone()
        };
        for event in facts.events_during(&whole) {
            let mut named = said.iter().chain(&findings).filter_map(Finding::timeout);
            if let Some(timeout) = timeout_behind(facts, event, &whole)
                && !awaits_only_repair(facts, outage, event.at)
                && named.all(|it| it.setting != timeout.setting)
            {
                let at = event.at;
                findings.push(Finding::Outage(OutageFinding::TimeoutInOutage {
                    at,
                    timeout,
                }));
            }
        }
    }
    findings
}

/// Whether `outage` lacks replicas at time `at`, which only a repair ends, and no other long wait
/// follows. A timeout can shape such a wait.
fn awaits_only_repair(facts: Facts<'_>, outage: &ServiceOutage, at: Millis) -> bool {
    let causes = outage.causes.iter();
    let mut shortages = causes
        .filter(|it| it.cause.unmet_min_isr().is_some())
        .flat_map(|it| &it.periods);
    let lacks_replicas = shortages.any(|it| {
        let is_short = |min| facts.index.at(at).replicas_short_of(min) > 0;
        it.start.plus(LONG_WAIT) <= at
            && it.period().contains(at)
            && it.by.unmet_min_isr().is_some_and(is_short)
    });

    let mut other_waits = within(&outage.periods, Period::new(at, None));
    other_waits.retain(|it| it.by.unmet_min_isr().is_none());
    lacks_replicas && total_length(&other_waits) < LONG_WAIT
}

fn timeout_behind(facts: Facts<'_>, event: &Event, outage: &WaitPeriod) -> Option<Timeout> {
    match (&event.kind, event.cause.rule) {
        // A replaced leader's proposal removes nobody.
        (EventKind::IsrProposed { leader, .. }, Rule::IsrShrink) => {
            let leads = facts.partition_at(event.at).leader == Some(*leader);
            leads.then(|| Timeout::replica_lag_time(facts.settings()))
        }
        (_, Rule::ProducerRequestTimeout) => expired_request_timeout(facts, event),
        (_, Rule::ConsumerRequestTimeout) => {
            Some(Timeout::consumer_request_timeout(facts.settings()))
        }
        _ => expired_session(event).map(|_| session_timeout(facts, outage)),
    }
}
