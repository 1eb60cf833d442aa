//! The main button of a lesson step. It is labelled with a script action, such as a send or a crash, and starts playback.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::BrokerId;
use highwater_core::scenario::value::Action;
use highwater_core::sim::Instant;
use highwater_i18n::step::describe_action;
use highwater_i18n::{Text, say};
use highwater_lab::session::RunResult;

use crate::query::{Mismatch, anchor};

pub struct ButtonPress {
    /// The instant just before the button's script step. For a zone failure, it is just before the first broker is killed.
    pub before: Instant,
    button: ButtonAction,
}

enum ButtonAction {
    /// Sends the record with this number.
    Send(u64),
    FailZone(String),
    CutPower(BrokerId),
    CutAllPower,
    Unplug(BrokerId),
    /// Any other action. Its label is the usual description of the script step.
    Other(Action),
}

impl ButtonPress {
    /// Builds the button for the latest script step at or before the event `name`. Fails if its action has no button.
    pub fn resolve(result: &RunResult, name: &str) -> Result<ButtonPress, Mismatch> {
        let wrong = || {
            Mismatch::new(
                name,
                "an event of a produce, kill, stop, start, power-loss, blackhole, pause-fetch or resume-fetch step",
            )
        };
        let (id, run) = (anchor::event(result, name)?, &result.run);
        let mut earlier = run.events.iter().rev().skip_while(|event| event.id > id);
        let (event, index) = earlier
            .find_map(|event| match event.kind {
                EventKind::Step { step } => Some((event, step as usize)),
                _ => None,
            })
            .ok_or_else(wrong)?;
        let together = run.scenario.steps.iter().zip(&result.times);
        let outages = together.filter(|(step, at)| {
            **at == event.at && matches!(step.action, Action::PowerLoss { .. })
        });
        let all_lose_power = outages.count() >= run.scenario.settings.replicas.len().max(2);
        let mut statements = result.script.statements().iter();
        let statement = statements.find(|statement| statement.steps.contains(&index));
        let failed_zone = statement.and_then(|statement| match statement.zone_action()? {
            ("kill", zone) => Some((zone, run.steps[statement.steps.start].event?)),
            _ => None,
        });
        let event = failed_zone
            .and_then(|(_, first)| result.event(first))
            .unwrap_or(event);
        let button = match run.scenario.steps[index].action {
            Action::Kill(_) if let Some((zone, _)) = failed_zone => {
                ButtonAction::FailZone(zone.to_owned())
            }
            Action::Produce(_) => {
                let mut records = result.verdict.records.iter();
                let record = records.find(|record| record.sent.event > event.id);
                ButtonAction::Send(record.ok_or_else(wrong)?.record)
            }
            Action::PowerLoss { .. } if all_lose_power => ButtonAction::CutAllPower,
            Action::PowerLoss { broker, .. } => ButtonAction::CutPower(broker),
            Action::Blackhole(broker) => ButtonAction::Unplug(broker),
            ref action @ (Action::Kill(_)
            | Action::Stop(_)
            | Action::Start { .. }
            | Action::PauseFetch(_)
            | Action::ResumeFetch(_)) => ButtonAction::Other(action.clone()),
            _ => return Err(wrong()),
        };
        let before = Instant {
            at: event.at,
            position: event.sequence,
        };
        Ok(ButtonPress { before, button })
    }

    pub fn label(&self, text: &Text) -> String {
        match &self.button {
            ButtonAction::Send(number) => {
                say!(text, LessonPressSend, record = format!("m{number}"))
            }
            ButtonAction::FailZone(zone) => say!(text, LessonPressZone, name = *zone),
            ButtonAction::CutPower(broker) => say!(text, LessonPressPower, broker = *broker),
            ButtonAction::CutAllPower => say!(text, LessonPressPowerAll),
            ButtonAction::Unplug(broker) => say!(text, LessonPressUnplug, broker = *broker),
            ButtonAction::Other(action) => {
                say!(
                    text,
                    LessonPress,
                    action = describe_action(text, action, None)
                )
            }
        }
    }
}
