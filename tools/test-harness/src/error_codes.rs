//! Checks that a run uses only the error codes of its release.

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::{EventKind, Outcome, QueryAnswer};
use highwater_core::kafka::message::Body;
use highwater_core::kafka::rules::Rules;
use highwater_core::scenario::value::StepOutcome;
use highwater_core::sim::Run;

/// Checks that every error code in the run's events, responses and steps exists in its Kafka
/// release. A run with overridden rules matches no release, so it is skipped.
pub(crate) fn check(run: &Run) -> Result<(), String> {
    let settings = &run.scenario.settings;
    let release = settings.release;
    if settings.rules != Rules::of_release(release) {
        return Ok(());
    }

    let events = run.events.iter().map(|event| of_event(&event.kind));
    let responses = run.messages.iter().map(|sent| of_body(&sent.message.body));
    let steps = run.steps.iter().map(|step| match step.outcome {
        StepOutcome::Error(error) => Some(error),
        _ => None,
    });

    let mut errors = events.chain(responses).chain(steps).flatten();
    match errors.find(|error| !release.has_error(*error)) {
        Some(error) => Err(format!("Kafka {release} has no error {error}")),
        None => Ok(()),
    }
}

fn of_event(kind: &EventKind) -> Option<KafkaError> {
    match *kind {
        EventKind::AppendRefused { error, .. }
        | EventKind::FetchFailed { error, .. }
        | EventKind::AlterPartitionRefused { error, .. }
        | EventKind::RegistrationRefused { error, .. }
        | EventKind::ConsumerFailed { error, .. }
        | EventKind::TransactionEndFailed { error, .. }
        | EventKind::ConfigSet {
            result: Err(error), ..
        }
        | EventKind::ElectionAnswered { result: Err(error) }
        | EventKind::ProduceCompleted {
            result: Err(error), ..
        }
        | EventKind::IsrAnswered {
            result: Err(error), ..
        }
        | EventKind::ProduceAnswered {
            outcome: Outcome::Refused(error),
            ..
        }
        | EventKind::QueryAnswered {
            answer: QueryAnswer::Latest(Err(error)),
            ..
        } => Some(error),
        EventKind::FetchServed { error, .. }
        | EventKind::FetchBackedOff { error, .. }
        | EventKind::QueryAnswered {
            answer: QueryAnswer::Fetch { error, .. } | QueryAnswer::EpochEnd { error, .. },
            ..
        } => error,
        _ => None,
    }
}

fn of_body(body: &Body) -> Option<KafkaError> {
    match body {
        Body::ProduceResponse(response) => response.result.err(),
        Body::RegistrationResponse(response) => response.result.err(),
        Body::FetchResponse(response) => response.error,
        Body::OffsetsForLeaderEpochResponse(response) => response.error,
        Body::ListOffsetsResponse(response) => response.error,
        Body::AlterPartitionResponse(response) => response.error,
        Body::HeartbeatResponse(response) => response.error,
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use highwater_core::kafka::rules::Version;
    use highwater_core::{scenario, sim};

    #[test]
    fn an_error_of_a_later_release_is_found() {
        let mut run = sim::run(&scenario::parse("then elect preferred").unwrap());
        assert_eq!(check(&run), Ok(()));
        run.scenario.settings = run.scenario.settings.with_release(Version::V2_3.into());
        assert_eq!(
            check(&run).unwrap_err(),
            "Kafka 2.3 has no error ELECTION_NOT_NEEDED"
        );
    }
}
