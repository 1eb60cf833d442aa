//! Formats the Writes and Reads cells of the What if table.

use highwater_core::clients::Client;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::Action;
use highwater_core::sim::QUORUM_FETCH_TIMEOUT;
use highwater_i18n::impact::duration;
use highwater_i18n::{Text, answer, other_clients, say, timeout};
use highwater_summary::answer::Availability;
use highwater_summary::{Part, Severity, Timeout};

use super::CellText;
use crate::what_if::{Interruption, SimulatedRun};

/// Other client libraries handle these waits differently, so a simulated delay that one of them
/// causes holds only for Java.
const JAVA_CLIENT_TIMEOUTS: [&str; 4] = [
    "request.timeout.ms",
    "consumer.request.timeout.ms",
    "metadata.max.age.ms",
    "socket.connection.setup.timeout.ms",
];

/// Returns the Writes or Reads cell and, if a known timeout explains the cell's duration, a
/// description of that timeout.
pub(super) fn availability_cell(
    text: &Text,
    client: Option<Client>,
    run: &SimulatedRun,
    part: Part,
    interruption: Interruption,
) -> (CellText, Option<String>) {
    if let Some(cell) = lasting_problem_cell(text, run, part, interruption) {
        return (cell, None);
    }

    let is_writes = part == Part::Writes;
    let availability: Availability = if is_writes {
        run.answer.writes
    } else {
        run.answer.reads
    };
    let timeout = availability.timeout;
    let is_client_timeout =
        timeout.is_some_and(|timeout| JAVA_CLIENT_TIMEOUTS.contains(&timeout.setting));

    let mut answer = run.answer.clone();
    // The table counts a delay of reads from the append, because it has a column for writes.
    answer.longest_send_to_read = None;
    // That column also has the outage behind a pause that never ends.
    answer.read_pause.take_if(|it| it.period.end.is_none());
    if run.has_ongoing_write_outage() && run.has_unreadable_record() {
        // The cell gives the outage. A note under the row says that the latest record may stay
        // hidden.
        answer.reads.longest_wait = None;
    }
    // `frozen_hw_cell` puts this in front of the duration.
    answer.reads.frozen_hw = None;
    let words = answer::format_part(text, &answer, part);
    let mut cell = CellText::new(words.value, words.note, words.severity);
    if is_writes && run.answer.failed > 0 {
        // Omit the number of failed sends, because it reflects the table's script and not an
        // application's traffic.
        cell.note = say!(text, WhatIfSendsFail);
    }

    if let Some(client) = client.filter(|client| *client != Client::Java)
        && (is_client_timeout || is_writes && other_clients::would_use_up_retries(client, &run.run))
    {
        cell.value = say!(text, WhatIfDependsOnClient, name = client.name());
        cell.severity = Some(Severity::Warning);
        cell.depends_on_client = true;
        if is_client_timeout {
            return (cell, None);
        }
    }
    (
        cell,
        timeout.map(|timeout| describe_timeout(text, run, timeout)),
    )
}

/// Makes a Reads cell lead with the frozen HW, which outlasts the interruption of `millis`.
pub(super) fn frozen_hw_cell(text: &Text, cell: CellText, millis: u64) -> CellText {
    CellText {
        value: say!(text, AnswerNothingNewReadable),
        note: match millis {
            0 => say!(text, WhatIfBelowMinIsr),
            _ => say!(text, WhatIfOlderRecords, value = cell.value),
        },
        severity: Some(Severity::Warning),
        ..cell
    }
}

/// Returns the Writes or Reads cell for a problem that has no duration in the run.
fn lasting_problem_cell(
    text: &Text,
    run: &SimulatedRun,
    part: Part,
    interruption: Interruption,
) -> Option<CellText> {
    let value = match interruption {
        Interruption::For(_) => return None,
        Interruption::Hidden => say!(text, WhatIfHidden),
        Interruption::Lost if run.run.scenario.settings.acks == Acks::None => {
            say!(text, WhatIfVanish)
        }
        Interruption::Lost => say!(text, WhatIfAckedThenLost),
        Interruption::Endless if part == Part::Writes && run.is_below_min_isr() => {
            say!(text, WhatIfRejected)
        }
        Interruption::Endless => say!(text, WhatIfStopped),
    };

    let note = if interruption == Interruption::Lost && run.answer.new_leader.is_some() {
        say!(text, WhatIfUntilNewLeader)
    } else if run.is_below_min_isr() {
        say!(text, WhatIfBelowMinIsr)
    } else {
        say!(text, WhatIfUntilRepair)
    };
    Some(CellText::new(value, note, Severity::Loss))
}

/// Describes the timeout that decides a duration. A newly elected controller restarts every
/// broker's session, so after a controller failover the text names the election as well as the
/// session timeout.
fn describe_timeout(text: &Text, run: &SimulatedRun, timeout: Timeout) -> String {
    let words = timeout::describe_timeout(text, &timeout);
    let mut steps = run.run.scenario.steps.iter();
    let has_election = steps.any(|step| step.action == Action::ControllerFailover);
    if has_election && timeout.setting == "broker.session.timeout.ms" {
        let time = duration(QUORUM_FETCH_TIMEOUT);
        say!(text, WhatIfAfterElection, time, timeout = words)
    } else {
        words
    }
}
