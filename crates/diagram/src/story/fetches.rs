//! Words the scenes of `fetch` steps.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Offset};
use highwater_core::kafka::message::Body;
use highwater_core::scenario::Action;
use highwater_core::sim::Run;
use highwater_i18n::arg::broker_list;
use highwater_i18n::{Text, say};
use highwater_summary::scenes::{FetchRows, Opening, Scene};

/// The requests of a `fetch` step.
struct FetchStep {
    follower: BrokerId,
    /// The offset of each request that reached a broker. Empty if the follower is down, for example.
    offsets: Vec<Offset>,
    loses_responses: bool,
}

impl FetchStep {
    /// `None` for another kind of step.
    fn of(run: &Run, step: u32) -> Option<FetchStep> {
        let Action::Fetch {
            broker,
            rounds,
            lose_response,
        } = run.scenario.steps[step as usize].action
        else {
            return None;
        };

        // A timed step can interrupt this one while its request is still on the way.
        let record = &run.steps[step as usize];
        let done = record.done.unwrap_or(run.end);
        let until = done.plus(run.scenario.settings.link_latency);
        let later = run.events[record.event?.0 as usize..].iter();
        let offsets = later
            .take_while(|event| event.at <= until)
            .filter_map(|event| {
                let EventKind::MessageArrived { message } = event.kind else {
                    return None;
                };
                match &run.messages[message.0 as usize].message.body {
                    Body::FetchRequest(it) if it.replica == Some(broker) => Some(it.fetch_offset),
                    _ => None,
                }
            });

        Some(FetchStep {
            follower: broker,
            offsets: offsets.take(rounds as usize).collect(),
            loses_responses: lose_response,
        })
    }
}

/// Returns a title such as "Brokers 2 and 3 fetch" or, if each fetch has its row, "Broker 2 fetches
/// from offset 4". `None` unless all `steps` are fetches.
pub fn title_of_fetches(text: &Text, run: &Run, scene: &Scene, steps: &[u32]) -> Option<String> {
    let all = steps.iter().map(|step| FetchStep::of(run, *step));
    let (made, failed): (Vec<_>, Vec<_>) = all
        .collect::<Option<Vec<_>>>()?
        .into_iter()
        .partition(|step| !step.offsets.is_empty());
    let followers = |steps: &[FetchStep]| {
        broker_list(
            &steps
                .iter()
                .map(|step| step.follower)
                .collect::<BrokerSet>(),
        )
    };

    let step = match (&made[..], scene.fetch_rows) {
        ([], _) => return Some(say!(text, SceneCannotFetch, brokers = followers(&failed))),
        ([only], FetchRows::Each) => say!(
            text,
            SceneFetchFrom,
            broker = only.follower,
            offset = only.offsets[0]
        ),
        _ => say!(text, SceneFetch, brokers = followers(&made)),
    };

    let (lost, answered): (Vec<_>, Vec<_>) = made.into_iter().partition(|it| it.loses_responses);
    let n: usize = lost.iter().map(|step| step.offsets.len()).sum();
    Some(if lost.is_empty() {
        step
    } else if answered.is_empty() {
        say!(text, SceneFetchLost, step, n)
    } else {
        say!(text, SceneFetchLostFor, step, n, brokers = followers(&lost))
    })
}

/// For a step of several rounds that has its own row, gives the last offset. The title has the
/// first, but the leader's HW follows from the last.
pub fn describe_last_round(text: &Text, run: &Run, scene: &Scene) -> Option<String> {
    let (Opening::Step(step), FetchRows::Each) = (scene.opening, scene.fetch_rows) else {
        return None;
    };
    match FetchStep::of(run, step)?.offsets[..] {
        ref all @ [first, .., offset] if first != offset => {
            Some(say!(text, SceneLastRound, n = all.len(), offset))
        }
        _ => None,
    }
}
