//! The default output of `highwater import`. Each section is shortened, so that the output has at
//! most 30 lines.

use highwater_checker::{Failure, LossReport, Outcome, text as loss_words};
use highwater_i18n::{Text, say};
use highwater_import::{
    ImportAnswer, ImportReport, ImportSummary, Outage, Reason, ShutdownReport, text as words,
};

use super::results::ImportResults;
use super::writer::ReportWriter;

const MAX_REASONS_AFTER_FIRST: usize = 2;
const MAX_ADVICE_LINES: usize = 2;
const MAX_WARNINGS: usize = 3;
const MAX_ZONE_OUTAGES_SHOWN: usize = 2;

/// Whether to print all reasons and next steps, or only the first few.
#[derive(Clone, Copy)]
pub enum Length {
    Short,
    Full,
}

/// Explains why the result is "at risk" or "unknown", and adds any advice, such as "Use
/// --ignore-topic to leave it out."
pub fn describe_reason(report: &ImportReport, reason: &Reason) -> String {
    let text = &Text::english();
    let sentence = words::describe_reason(text, report, reason);
    text.sentences(
        [sentence]
            .into_iter()
            .chain(advice_for_reason(report, reason)),
    )
}

fn advice_for_reason(report: &ImportReport, reason: &Reason) -> Option<String> {
    let text = &Text::english();
    match reason {
        Reason::UnknownSetting(name) => Some(format!(
            "Give it with --assume {name}=VALUE. {}",
            words::how_to_find(text, name)
        )),
        Reason::UnknownRacks(nodes) => {
            let racks: Vec<_> = nodes.iter().map(|id| format!("{id}:ZONE")).collect();
            let racks = racks.join(",");
            let assume = format!("Give their zones with --assume broker.rack={racks}.");
            let advice = words::advice_for_reason(text, report, reason);
            Some(text.sentences([assume].into_iter().chain(advice)))
        }
        Reason::NotSimulated(..) => Some("Use --ignore-topic to leave it out.".to_owned()),
        _ => words::advice_for_reason(text, report, reason),
    }
}

pub fn print(writer: &mut ReportWriter, results: &ImportResults) {
    let (report, text) = (writer.report, writer.text);
    let summary = print_assessment(writer, results, Length::Short);
    if let Some(stop) = &results.stop {
        let effects = stop.impacts.iter().map(|impact| {
            let effect = words::describe_effect(text, impact.effect, impact.partitions.len());
            format!("{effect}.")
        });
        let effects = effects.chain(describe_idle_brokers(text, stop));
        let effects = text.sentences(effects.chain(describe_stopped_voters(results)));
        writer.print_heading(format!(
            "{}: {effects}",
            stopped_brokers_heading(text, stop)
        ));
    } else if !summary.examples.is_empty() {
        writer.print_heading("For example:".to_owned());
    }
    print_example_partitions(writer, &summary, results.stop.as_ref());

    writer.print_heading(words::describe_answer_basis(
        text,
        report,
        results.assessment(),
    ));
    print_mildest_loss(writer, results);
    print_zone_outages(writer, results, MAX_ZONE_OUTAGES_SHOWN);

    let warnings = words::warnings_by_kind(text, report, results.assessment());
    let hidden = warnings.len().saturating_sub(MAX_WARNINGS);
    for warning in warnings.into_iter().take(MAX_WARNINGS) {
        writer.print_line(0, format!("warning: {warning}"));
    }
    let ignored = words::some_names(text, report.ignored.iter().cloned());
    if !ignored.is_empty() {
        writer.print_line(0, format!("Ignored topics: {ignored}"));
    }

    let more = if hidden > 0 { "warning, " } else { "" };
    writer.print_line(
        0,
        format!("Use --all to list every {more}partition, broker and setting."),
    );
}

/// Prints whether the cluster is safe, at risk or unknown, with the reasons, causes and next steps.
/// Returns the summary so that the caller need not build it again.
pub fn print_assessment(
    writer: &mut ReportWriter,
    results: &ImportResults,
    length: Length,
) -> ImportSummary {
    let (report, text) = (writer.report, writer.text);
    let assessment = results.assessment();
    let limit = |max| match length {
        Length::Short => max,
        Length::Full => usize::MAX,
    };

    let label = words::answer_label(text, report, assessment.answer()).map(|label| label + ".");
    let reasons = assessment.reasons.iter();
    let mut reasons =
        reasons.map(|reason| words::describe_reason_with_location(text, report, reason));
    let first_line = match (reasons.next(), &results.stop) {
        (Some(reason), _) => text.sentences(label.into_iter().chain([reason])),
        (None, Some(_)) => "Safe: every partition that was checked stays available.".to_owned(),
        (None, None) => {
            let headline = label.into_iter().chain([words::headline(text, report)]);
            text.sentences(headline.chain(words::config_only_assumptions(text, report)))
        }
    };
    writer.print_line(0, first_line);
    for reason in reasons.by_ref().take(limit(MAX_REASONS_AFTER_FIRST)) {
        writer.print_line(1, reason);
    }
    if reasons.len() > 0 {
        writer.print_line(1, format!("Other reasons: {}", reasons.len()));
    }

    let summary = ImportSummary::new(report, results.stop.as_ref());
    let causes = text.sentences(
        summary
            .causes
            .iter()
            .map(|cause| words::describe_cause(text, cause)),
    );
    if !causes.is_empty() {
        let label = words::cause_label(text, assessment.answer());
        writer.print_line(0, format!("{label} {causes}"));
    }

    let steps = words::collect_advice(text, report, &summary.causes, assessment, |reason| {
        advice_for_reason(report, reason)
    });
    for step in steps.into_iter().take(limit(MAX_ADVICE_LINES)) {
        writer.print_line(0, format!("{} {step}", say!(text, ImportNext)));
    }
    summary
}

fn print_example_partitions(
    writer: &mut ReportWriter,
    summary: &ImportSummary,
    stop: Option<&ShutdownReport>,
) {
    let (report, text) = (writer.report, writer.text);
    let mut previous_remarks = String::new();
    for finding in summary
        .examples
        .iter()
        .map(|index| &report.findings[*index])
    {
        writer.print_partition(finding);
        let remarks = words::remarks(text, report, finding);
        match stop {
            Some(stop) => writer.print_link(|| report.script(finding, Outage::Stop, &stop.brokers)),
            None => {
                if remarks != previous_remarks {
                    writer.print_line(2, remarks.clone());
                }
                writer.print_worst_crash_link(finding);
            }
        }
        previous_remarks = remarks;
    }
}

pub fn stopped_brokers_heading(text: &Text, stop: &ShutdownReport) -> String {
    let ids = words::format_truncated_ids(text, &stop.brokers);
    let zones = match &stop.zones[..] {
        [] => String::new(),
        zones => format!(" (zone {})", words::some_names(text, zones.iter().cloned())),
    };
    match stop.brokers[..] {
        [_] => format!("If broker {ids}{zones} is stopped"),
        _ => format!("If brokers {ids}{zones} are stopped"),
    }
}

/// Says that the stopped brokers hold no replica, if the stop affects no partition.
pub fn describe_idle_brokers(text: &Text, stop: &ShutdownReport) -> Option<String> {
    if !stop.impacts.is_empty() {
        return None;
    }

    let ids = words::format_truncated_ids(text, &stop.brokers);
    let subject = match stop.brokers[..] {
        [_] => format!("Broker {ids} holds"),
        _ => format!("Brokers {ids} hold"),
    };
    Some(format!(
        "{subject} no replica of the partitions that were checked."
    ))
}

/// Says which controller voters `--stop` stops. Never says "none" if a voter whose rack is unknown
/// could be in a stopped zone.
pub fn describe_stopped_voters(results: &ImportResults) -> Option<String> {
    let cluster = &results.report.cluster;
    let mut voters = cluster.quorum.voters.iter();
    let may_stop_others = !results.stop.as_ref()?.zones.is_empty()
        && voters.any(|id| cluster.without_rack.contains(id));
    Some(match &results.stopped_voters()?[..] {
        [] if may_stop_others => return None,
        [] => "No voter of the controller quorum stops.".to_owned(),
        stopped => format!("Voters that stop: {}.", words::ids(stopped)),
    })
}

/// Prints the effect of losing a zone, for up to `limit` zones whose loss may cause an outage, then
/// which zones are safe to lose or that zones were not fully checked. If `--stop` names exactly one
/// zone, that zone is skipped, because the `--stop` section already covers it.
pub fn print_zone_outages(writer: &mut ReportWriter, results: &ImportResults, limit: usize) {
    let (report, text) = (writer.report, writer.text);
    let stopped = results.stop.as_ref().map_or(&[][..], |stop| &stop.zones);
    let losses = report.zones.iter();
    let losses = losses.filter(|zone| zone.may_cause_outage() && stopped != [zone.name.as_str()]);
    let hidden = losses.clone().count().saturating_sub(limit);
    for zone in losses.take(limit) {
        writer.print_line(0, words::describe_zone_loss(text, report, zone));
    }

    let more = match hidden {
        0 => String::new(),
        n => format!("Other zones whose loss stops something: {n}. "),
    };
    writer.print_line(0, more + &words::describe_zone_tolerance(text, report));
}

/// Returns "Can these settings lose a record?" or, after a "safe" result, "Can a worse failure lose
/// a record?"
pub fn record_loss_question(text: &Text, results: &ImportResults) -> String {
    match results.assessment().answer() {
        ImportAnswer::Safe => say!(text, ImportWorseFailures),
        _ => say!(text, ImportFailures),
    }
}

/// Lists the failures milder than `loss` that are undecided, or safe only if ELR is on. Without
/// them, the headline would suggest that every milder failure is harmless.
fn describe_undecided_failures(text: &Text, loss_report: &LossReport, loss: Failure) -> String {
    let mut undecided = Vec::new();
    for milder in Failure::ALL.into_iter().take_while(|it| *it != loss) {
        let outcome = loss_report.search_report(milder).outcome.as_ref();
        let is_decided = matches!(outcome, Some(Outcome::Safe | Outcome::NothingAcknowledged));
        if is_decided && !loss_report.needs_assumed_elr.contains(&milder) {
            continue;
        }

        let name = loss_words::failure(text, milder);
        let result = loss_words::outcome_of(text, loss_report, milder);
        undecided.push(format!("{name}: {result}"));
    }
    undecided.join("; ")
}

/// Prints the mildest failure that loses a record under any topic's settings, and its fix if one
/// was found. Skipped if [`print_assessment`] already reports a loss as [`Reason::LosesRecord`].
fn print_mildest_loss(writer: &mut ReportWriter, results: &ImportResults) {
    let text = writer.text;
    let Some((profile, loss_report, failure)) = results.mildest_loss() else {
        return;
    };
    if results.assessment().reasons.contains(&Reason::LosesRecord) {
        return;
    }

    let mut sentences = vec![
        record_loss_question(text, results),
        loss_words::headline(text, loss_report),
    ];
    if results.report.profiles.len() > 1 {
        let names = words::format_topics(text, &profile.topics);
        sentences.push(format!(
            "The worst case is {names} (replication factor {}).",
            profile.replicas
        ));
    }
    if loss_report.fix.is_some() {
        let known_brokers = results.report.cluster.known_brokers;
        sentences.extend(loss_words::advice(text, loss_report, known_brokers));
    }

    writer.print_line(0, text.sentences(sentences));
    writer.print_line(1, describe_undecided_failures(text, loss_report, failure));
    if let Some(Outcome::Violated { script, .. }) = &loss_report.search_report(failure).outcome {
        writer.print_link(|| script.clone());
    }
}
