//! Words what will end an outage.

use highwater_summary::forecast::{Forecast, Repair, RepairStep};
use highwater_summary::{FaultKind, Service};

use super::sentence;
use crate::impact::duration;
use crate::prevention::traffic_name;
use crate::timeout::with_timeout;
use crate::{Key, Text, say};

/// For example, "To write again, restart broker 3, or reconnect broker 1."
pub fn describe_forecast(text: &Text, forecast: &Forecast) -> String {
    match *forecast {
        Forecast::Resumes {
            service,
            at,
            timeout,
        } => {
            let traffic = traffic_name(service.into());
            let clause = say!(text, ForecastResumes, traffic, at = duration(at));
            sentence(text, with_timeout(text, clause, timeout))
        }
        Forecast::Needs {
            service,
            ref repairs,
            lost,
        } => {
            let changes_loss = repairs.iter().any(|repair| repair.lost != lost);
            let mut each = repairs
                .iter()
                .map(|it| describe_repair(text, it, changes_loss));
            let steps = text.join(Key::RepairOr, &mut each);
            match service {
                Service::Writes => say!(text, RepairForWrites, steps),
                Service::Reads => say!(text, RepairForReads, steps),
            }
        }
    }
}

fn describe_repair(text: &Text, repair: &Repair, gives_loss: bool) -> String {
    let mut each = repair.steps.iter().map(|step| describe_step(text, *step));
    let value = text.join(Key::RepairThen, &mut each);
    let note = match repair.lost {
        _ if !gives_loss => return value,
        0 => say!(text, EffectNoLoss),
        n => say!(text, RepairLoses, n),
    };
    say!(text, AnswerWithNote, value, note)
}

fn describe_step(text: &Text, step: RepairStep) -> String {
    let (broker, fault) = match step {
        RepairStep::StartController => return say!(text, RepairController),
        RepairStep::ElectUnclean => return say!(text, RepairUncleanElection),
        RepairStep::Restart(broker) => (broker, FaultKind::Crash),
        RepairStep::Undo { broker, fault, .. } => (broker, fault),
    };
    match fault {
        FaultKind::Crash | FaultKind::PowerLoss | FaultKind::DiskLoss | FaultKind::Shutdown => {
            say!(text, RepairRestart, broker)
        }
        FaultKind::Freeze => say!(text, RepairThaw, broker),
        FaultKind::Blackhole | FaultKind::Isolation => say!(text, RepairReconnect, broker),
        FaultKind::Fencing => say!(text, RepairUnfence, broker),
        FaultKind::Stall | FaultKind::SlowFetch => say!(text, RepairFetching, broker),
        FaultKind::Cut(to) | FaultKind::HeldLink(to) | FaultKind::SlowLink(to) => {
            say!(text, RepairLink, broker, to)
        }
    }
}
