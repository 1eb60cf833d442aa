use super::*;
use crate::{Locale, every_language};

/// A script with every action, and every argument that changes its description.
const EVERY_ACTION: &str = "then produce id=a
then produce 5 acks=all to=1 lose=request
then produce acks=1 producer=p id=b
then produce to=2 lose=response
then produce retry-of=b
then begin-transaction
then produce transactional
then fetch 2
then fetch 2 rounds=3 lose=response
then pause-fetch 2
then resume-fetch 2
then slow-fetch 2 delay=2s
then limit-fetch 2 1
then limit-fetch 2
then catch-up 2
then stop 2
then kill 2
then power-loss 2 keep=1
then start 2
then start 2 registration=clean
then start 2 registration=unclean no-wait
then bounce 2
then bounce 2 keep=1
then isolate 2
then heal 2
then heal-all
then cut-controller 2
then heal-controller 2
then cut 1 2
then heal-link 1 controller
then slow producer 1 latency=20ms
then hold 1 consumer
then release 1 consumer
then release 1 consumer count=2
then lose-next 2 1
then kill-controller
then start-controller
then hold-alter-partition 1
then release-alter-partition 1
then lose-alter-partition 1
then fence 2
then unfence 2
then hold-metadata 2
then deliver-metadata 2
then deliver-metadata 2 count=1
then elect preferred
then elect unclean
then elect 2
then config min.insync.replicas=1
then config unclean.leader.election.enable=true
then propose-isr 1,2
then isr-check 1
then consume 0
then consume 0 from=2
then list-offset
then epoch-end 0
then commit-transaction
then abort-transaction
then await-fenced 2
then await-unfenced 2
then await-isr 1,2
then await-ack a
then wait 5s
then check
";

fn every_action() -> Scenario {
    highwater_core::scenario::parse(EVERY_ACTION).expect("it is a script")
}

#[test]
fn every_action_is_described_in_every_language() {
    let scenario = every_action();
    for text in every_language() {
        let descriptions = steps(&text, &scenario);
        assert_eq!(descriptions.len(), scenario.steps.len());
        assert!(!descriptions.contains(&String::new()), "{descriptions:?}");
    }
}

#[test]
fn records_are_numbered_through_the_script_and_a_retry_keeps_its_own() {
    let scenario = every_action();
    let words = steps(&Text::english(), &scenario);
    assert_eq!(
        &words[..7],
        [
            "send m1",
            "send m2–m6 to broker 1 with acks=all, lose the request",
            "send m7 with acks=1",
            "send m8 to broker 2, lose the response",
            "resend m7",
            "begin a transaction",
            "send m9, in the transaction",
        ]
    );
}

#[test]
fn a_skipped_step_gives_its_reason_in_every_language() {
    for text in every_language() {
        for reason in [SkipReason::NoBrokerRunning, SkipReason::IsrNotAllowed] {
            let said = outcome(&text, &StepOutcome::Impossible(reason)).unwrap_or_default();
            let in_json: &str = reason.into();
            assert_eq!(
                said.contains(in_json),
                text.locale() == Locale::En,
                "{said}"
            );
        }
    }
}
