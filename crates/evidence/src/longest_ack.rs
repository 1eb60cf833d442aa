//! Compares the longest time from a send of a `traffic` step to its ack, on Kafka and in the model.

use std::fmt;

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::Scenario;
use highwater_core::sim::replay::TICK_PHASES;
use highwater_core::sim::{self, Run};

const TOLERANCE_PERCENT: u64 = 15;
/// The least tolerance. Real brokers need time to process a request, and the model's do not.
const MIN_TOLERANCE_MS: u64 = 500;

/// The longest acks, in milliseconds. They are 0 if nothing was acknowledged.
pub struct LongestAck {
    pub kafka: u64,
    pub model: u64,
    tolerance: u64,
    isr_tick_phase: Millis,
}

impl LongestAck {
    /// Compares with the timing of the leader's ISR check that fits best, because a recording does
    /// not show it.
    pub fn fit(kafka: u64, scenario: &Scenario) -> LongestAck {
        let period = scenario.settings.lag_check_period().0;
        let with_phase =
            |index| LongestAck::compare(kafka, scenario, Millis(period * index / TICK_PHASES));
        (1..TICK_PHASES)
            .map(with_phase)
            .fold(with_phase(0), |best, next| {
                std::cmp::min_by_key(best, next, LongestAck::error)
            })
    }

    fn compare(kafka: u64, scenario: &Scenario, isr_tick_phase: Millis) -> LongestAck {
        let mut scenario = scenario.clone();
        scenario.settings.isr_tick_phase = isr_tick_phase;
        let run = sim::run(&scenario);
        LongestAck {
            kafka,
            model: longest_ack(&run),
            tolerance: (kafka * TOLERANCE_PERCENT / 100)
                .max(MIN_TOLERANCE_MS)
                .max(expiry_uncertainty(&run)),
            isr_tick_phase,
        }
    }

    pub fn agrees(&self) -> bool {
        self.error() <= self.tolerance
    }

    fn error(&self) -> u64 {
        self.kafka.abs_diff(self.model)
    }
}

impl fmt::Display for LongestAck {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let LongestAck {
            kafka,
            model,
            tolerance,
            isr_tick_phase,
        } = self;
        let result = if self.agrees() { "within" } else { "beyond" };
        write!(
            f,
            "Longest ack: Kafka {kafka} ms, model {model} ms, {result} the tolerance of {tolerance} ms."
        )?;
        if isr_tick_phase.0 > 0 {
            write!(f, " Fitted: isr.tick.phase={}ms.", isr_tick_phase.0)?;
        }
        Ok(())
    }
}

pub(crate) fn longest_ack(run: &Run) -> u64 {
    let calls = &run.last().cluster().producer.calls;
    sim::verdict(run)
        .records
        .iter()
        .filter(|record| calls[record.send.0 as usize].is_traffic())
        .filter_map(|record| Some(record.acknowledged?.at.since(record.sent.at).0))
        .max()
        .unwrap_or(0)
}

/// How far the end of a session can move with the timing of the broker's last heartbeat and of the
/// controller's check. It is 0 if no session expires.
fn expiry_uncertainty(run: &Run) -> u64 {
    let is_expiry = |kind: &EventKind| {
        matches!(
            kind,
            EventKind::BrokerFenced {
                session_expired: true,
                ..
            }
        )
    };
    if !run.events.iter().any(|event| is_expiry(&event.kind)) {
        return 0;
    }
    let settings = &run.scenario.settings;
    settings
        .heartbeat_interval
        .plus(settings.session_check_period())
        .0
}
