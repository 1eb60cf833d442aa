//! Describes the changes of settings that prevent a run's damage, such as data loss, and the side
//! effects of each change.

use highwater_summary::Service;
use highwater_summary::answer::Data;
use highwater_summary::prevention::{
    ChangeCost, Prevention, Problem, RemainingDelay, Remedy, Slowdown, Traffic,
};
use highwater_summary::setting_names::{ELR, RETRIES, UNCLEAN};

use crate::arg::{Arg, list};
use crate::impact::duration;
use crate::{Key, Text, kafka_names, say};

/// Formats a setting as the lab's controls label it, such as `acks=1` or "ELR on". `name` must not
/// be an alias.
pub fn setting_label(text: &Text, name: &str, value: &str) -> String {
    let switch = match name {
        ELR => "ELR".to_owned(),
        UNCLEAN => say!(text, SettingUnclean),
        _ => return kafka_names::setting(text, name, value),
    };
    match value {
        "on" | "true" => format!("{switch} {}", say!(text, SettingOn)),
        _ => format!("{switch} {}", say!(text, SettingOff)),
    }
}

pub fn describe_remedy_settings(text: &Text, remedy: &Remedy) -> String {
    let each = |(name, value)| match name {
        // Write "retries≥1", because idempotence needs at least one retry and "retries=1" would
        // read as advice to lower it.
        RETRIES if value == "1" => "retries≥1".to_owned(),
        _ => setting_label(text, name, value),
    };
    let labels: Vec<_> = remedy.change.pairs().map(each).collect();
    let settings = labels.join(" + ");

    if remedy.edits_config_steps {
        say!(text, PreventionInConfigSteps, settings)
    } else {
        settings
    }
}

/// Formats a remedy's remaining delay and main side effects in brackets, to follow
/// [`describe_remedy_settings`]. Empty if none was found.
pub fn side_effects_note(text: &Text, remedy: &Remedy) -> String {
    let remaining = remedy
        .remaining
        .iter()
        .map(|delay| match remedy.longer_write_outages() {
            Some(cost) => describe_side_effect(text, cost),
            None if remedy.answer.has_traffic => describe_remaining_under_traffic(text, remedy),
            None => describe_remaining_delay(text, *delay),
        });
    let open_wait = remedy
        .shows_open_wait()
        .then(|| say!(text, RemainingHiddenAtEnd));
    let read_outage = remedy.answer.reads.longest_outage;
    let read_outage = read_outage.and_then(|it| it.duration()).unwrap_or_default();
    let costs = remedy.side_effects().into_iter().map(|each| match each {
        ChangeCost::Slower(traffic, Slowdown::Unfinished) if remedy.resumes_by_itself(traffic) => {
            say!(text, CostResumesLater, traffic = traffic_name(traffic))
        }
        // A wait of "up to" less than the outage would read as if the outage were gone.
        ChangeCost::Slower(Traffic::Reads, Slowdown::Late(time)) if time < read_outage => {
            describe_remaining_delay(text, RemainingDelay::Outage(Traffic::Reads, read_outage))
        }
        // The one duration must not pass for a cost to the producer alone.
        ChangeCost::Slower(Traffic::Writes, Slowdown::Outage { .. })
            if remedy.prolongs_read_outage() =>
        {
            let a = describe_side_effect(text, &each);
            say!(text, AnswerNotes, a, b = say!(text, CostReadsStopLonger))
        }
        _ => describe_side_effect(text, &each),
    });
    let prolonged = remedy.prolonged_to.map(|_| say!(text, PreventionProlonged));

    let notes = remaining
        .chain(open_wait)
        .chain(costs)
        .chain(prolonged)
        .reduce(|a, b| say!(text, AnswerNotes, a, b));
    notes.map_or_else(String::new, |note| {
        say!(text, AnswerWithNote, value = "", note)
    })
}

fn describe_remaining_delay(text: &Text, delay: RemainingDelay) -> String {
    match delay {
        RemainingDelay::Outage(traffic, time) => say!(
            text,
            RemainingOutage,
            traffic = traffic_name(traffic),
            time = duration(time)
        ),
        RemainingDelay::Hidden(time) => say!(text, RemainingHidden, time = duration(time)),
    }
}

/// Under traffic, only the duration of Writes is quoted.
fn describe_remaining_under_traffic(text: &Text, remedy: &Remedy) -> String {
    let writes = remedy.answer.client_delay(Service::Writes);
    match (remedy.remaining, writes) {
        (Some(RemainingDelay::Outage(Traffic::Writes | Traffic::Both, _)), Some(delay)) => {
            if delay.is_wait() {
                describe_slowdown(text, Traffic::Writes, Slowdown::Late(delay.length()))
            } else {
                let outage = RemainingDelay::Outage(Traffic::Writes, delay.length());
                describe_remaining_delay(text, outage)
            }
        }
        (Some(RemainingDelay::Outage(traffic, _)), _) => {
            say!(text, RemainingWait, traffic = traffic_name(traffic))
        }
        _ => say!(text, RemainingWait, traffic = traffic_name(Traffic::Reads)),
    }
}

/// A heading, such as "The loss would be prevented by", with its remedies.
pub struct RemedyLine<'a> {
    /// Empty if `note` is a sentence of its own.
    pub heading: String,
    pub remedies: &'a [Remedy],
    /// A note that the search found no safeguard, or stopped at its event limit.
    pub note: Option<String>,
}

/// The heading of the safeguards against `problem`, up to and including its colon.
pub fn safeguards_heading(text: &Text, problem: &Problem) -> String {
    let problem = Arg::Said(match problem {
        Problem::Loss(_) | Problem::LostMarker => Key::PreventedLoss,
        Problem::DifferentLogs => Key::PreventedDifferentLogs,
        Problem::Duplicate(_) => Key::PreventedDuplicate,
        Problem::Reorder(_) => Key::PreventedReorder,
        Problem::Skip(_) => Key::PreventedSkip,
        Problem::Stall { .. } if problem.is_outage() => Key::PreventedOutage,
        Problem::Stall { .. } => Key::PreventedHidden,
        Problem::FailedSends => Key::PreventedFailedSends,
    });
    say!(text, PreventedBy, problem, list = "")
}

fn describe_lack_of_safeguards(text: &Text, problem: &Problem) -> String {
    match problem {
        Problem::Loss(_) | Problem::LostMarker => say!(text, NoSafeguardForLoss),
        Problem::DifferentLogs => say!(text, NoSafeguardForDifferentLogs),
        Problem::Duplicate(_) => say!(text, NoSafeguardForDuplicate),
        Problem::Reorder(_) => say!(text, NoSafeguardForReorder),
        Problem::Skip(_) => say!(text, NoSafeguardForSkip),
        Problem::Stall { .. } if problem.is_outage() => say!(text, NoSafeguardForOutage),
        Problem::Stall { .. } => say!(text, NoSafeguardForHidden),
        Problem::FailedSends => say!(text, NoSafeguardForFailedSends),
    }
}

/// The line of the safeguards, followed by that of the trade-offs if there are any.
pub fn remedy_lines<'a>(text: &Text, prevention: &'a Prevention) -> Vec<RemedyLine<'a>> {
    let first_trade_off = prevention
        .remedies
        .partition_point(|remedy| !remedy.is_trade_off);
    let (safeguards, trade_offs) = prevention.remedies.split_at(first_trade_off);

    let heading = safeguards_heading(text, &prevention.problem);
    let (heading, note) = match (safeguards.is_empty(), prevention.is_complete) {
        (true, true) => (
            String::new(),
            Some(describe_lack_of_safeguards(text, &prevention.problem)),
        ),
        (true, false) => (heading, Some(say!(text, PreventionUnknown))),
        (false, true) => (heading, None),
        (false, false) => (heading, Some(say!(text, PreventionPartial))),
    };
    let mut lines = vec![RemedyLine {
        heading,
        remedies: safeguards,
        note,
    }];

    if !trade_offs.is_empty() {
        let heading = match prevention.problem {
            Problem::Stall { writes: true, .. } => say!(text, TradeOffForWrites, list = ""),
            _ => say!(text, TradeOffForReads, list = ""),
        };
        lines.push(RemedyLine {
            heading,
            remedies: trade_offs,
            note: None,
        });
    }
    lines
}

/// Formats the [`remedy_lines`] as plain text: each remedy with its side effects, then any note
/// about the search.
pub fn format_remedy_lines(text: &Text, prevention: &Prevention) -> Vec<String> {
    let format = |line: RemedyLine<'_>| {
        let remedies = line.remedies.iter();
        let remedies = remedies.map(|remedy| {
            describe_remedy_settings(text, remedy) + &side_effects_note(text, remedy)
        });
        let items: Vec<String> = remedies.chain(line.note).collect();
        line.heading + &items.join(" · ")
    };
    remedy_lines(text, prevention)
        .into_iter()
        .map(format)
        .collect()
}

/// Lists side effects in one sentence, such as "The cost: 1 more send fails."
pub fn describe_costs<'a>(text: &Text, costs: impl IntoIterator<Item = &'a ChangeCost>) -> String {
    let costs = costs.into_iter();
    let costs = costs.map(|cost| describe_side_effect(text, cost));
    say!(text, RemarkCosts, list = list(text, costs.collect()))
}

fn describe_side_effect(text: &Text, cost: &ChangeCost) -> String {
    match cost {
        ChangeCost::Refused(records) => say!(text, CostRefused, records),
        ChangeCost::Unacknowledged(records) => say!(text, CostUnacknowledged, records),
        ChangeCost::FailureReported(records) => say!(text, CostFailureReported, records),
        ChangeCost::LostUnacknowledged(records) => say!(text, CostLostUnacknowledged, records),
        ChangeCost::Duplicated(records) => say!(text, CostDuplicated, records),
        ChangeCost::Reordered(records) => say!(text, CostReordered, records),
        ChangeCost::Skipped(records) => say!(text, CostSkipped, records),
        ChangeCost::Lost(Data::Lost {
            records,
            initial: 0,
            ..
        }) => say!(text, CostLost, records),
        ChangeCost::Lost(Data::MarkerLost { .. }) => say!(text, CostMarkerLost),
        ChangeCost::Lost(Data::LogsDiffer(_)) => say!(text, CostDifferentLogs),
        ChangeCost::Lost(_) => say!(text, CostLostCommitted),
        // The Reads tile counts from the send, so say where this figure starts.
        ChangeCost::Slower(Traffic::Reads, Slowdown::Late(time)) => {
            say!(text, CostLateReads, time = duration(*time))
        }
        ChangeCost::Slower(traffic, how) => describe_slowdown(text, *traffic, *how),
        ChangeCost::SlowerUnderTraffic { writes, others } => {
            let writes = writes.map(|how| describe_slowdown(text, Traffic::Writes, how));
            let others = others.map(|it| say!(text, CostWaitLonger, traffic = traffic_name(it)));
            text.join(Key::AnswerNotes, &mut writes.into_iter().chain(others))
        }
        ChangeCost::NewRecordsHidden => say!(text, AnswerNothingNewReadable),
        ChangeCost::MayAckOneCopy => say!(text, CostMayHaveOneCopy),
        ChangeCost::MayHaveCopies(n) => say!(text, CostMayHaveCopies, n = *n),
        ChangeCost::NoSpareReplica => say!(text, CostNoSpareReplica),
        ChangeCost::MayElectStaleReplica => say!(text, CostStaleLeader),
        ChangeCost::WeakerDurability => say!(text, CostRisk),
        ChangeCost::UnreadableRecords => say!(text, CostHidden),
        ChangeCost::FailedSends(count) => say!(text, CostFailed, n = count),
        ChangeCost::FewerCopies(copies) => say!(text, CostCopies, n = copies.fewest),
        ChangeCost::AnotherClient(client) => say!(text, CostAnotherClient, name = client.name()),
        ChangeCost::NewReplicaMustReachLeader => say!(text, CostMustReachLeader),
        ChangeCost::MoreBrokers(count) => say!(text, CostBrokers, n = *count),
    }
}

pub fn traffic_name(traffic: Traffic) -> Arg<'static> {
    Arg::Said(match traffic {
        Traffic::Writes => Key::CostWrites,
        Traffic::Reads => Key::CostReads,
        Traffic::Both => Key::CostBoth,
    })
}

fn describe_slowdown(text: &Text, traffic: Traffic, how: Slowdown) -> String {
    let traffic = traffic_name(traffic);
    match how {
        Slowdown::Endless => say!(text, CostEndless, traffic),
        Slowdown::EndlessAfterRun => say!(text, CostEndlessAfterRun, traffic),
        Slowdown::Unfinished => say!(text, CostUnfinished, traffic),
        Slowdown::Late(time) => say!(text, CostLate, traffic, time = duration(time)),
        Slowdown::UnbatchedExpiry(_) => say!(text, CostUnbatchedExpiry, traffic),
        Slowdown::Unbatched(_) => say!(text, CostSlower, traffic),
        Slowdown::MoreOutages {
            count: n, longest, ..
        } => match longest.map(duration) {
            Some(time) => say!(text, CostStopsUpTo, traffic, n, time),
            None => say!(text, CostStops, traffic, n),
        },
        Slowdown::Total(_) => say!(text, CostTotal, traffic),
        Slowdown::Outage { before, after } => {
            let time = match before.0 {
                0 => duration(after),
                _ => say!(
                    text,
                    CostInsteadOf,
                    time = duration(after),
                    before = duration(before)
                ),
            };
            say!(text, CostStop, traffic, time)
        }
    }
}
