//! Paints the states of a strip: a fill for the role, a pattern for a fault, a line for the ELR.

use std::fmt::Write;

use highwater_summary::BrokerFault;

use super::ChartWriter;
use super::placement::Rect;
use crate::charts::strips::State;

/// The distance between the repeats of a pattern's motif.
const PATTERN_PITCH: i32 = 7;

/// The CSS class of a state's fill.
pub fn fill(state: State) -> Option<&'static str> {
    Some(match state {
        State::Leader => "chart-leader",
        State::StaleLeader => "chart-stale",
        State::InSync => "chart-in-sync",
        State::OutOfSync | State::Starting => "chart-out-of-sync",
        State::Fault(BrokerFault::Down) | State::ShutDown | State::Crashed => "chart-down",
        State::BelowMinIsr | State::NoLeader => "chart-outage",
        _ => return None,
    })
}

/// One repeat of a state's pattern, as SVG path data relative to its centre. An SVG `<pattern>`
/// would need an id, which breaks when the first drawing that has it is hidden.
fn motif(state: State) -> Option<&'static str> {
    Some(match state {
        State::Crashed | State::NoLeader => "m-2.5 4l5-8",
        State::ShutDown => "m-2 0h4",
        State::ShuttingDown => "m-1.5-3l3 3l-3 3",
        State::Fault(fault) => match fault {
            BrokerFault::Down => return None,
            BrokerFault::Frozen => "m-2.5 0h5m-2.5-2.5v5",
            BrokerFault::Blackholed
            | BrokerFault::Isolated
            | BrokerFault::CutFromFollowers
            | BrokerFault::CutFrom(_) => "m-2.5-4l5 8",
            BrokerFault::HeldLink(_) | BrokerFault::Paused => "m0-4v8",
            BrokerFault::SlowLink(_) | BrokerFault::SlowFetch => "m-3.5 1.5l3.5-3l3.5 3",
        },
        _ => return None,
    })
}

impl ChartWriter<'_> {
    /// Paints `states` in `rect`, and keeps its first `indent` px free of patterns, for words.
    pub(super) fn paint_states(&mut self, states: &[State], rect: &Rect, indent: i32) {
        let Rect { x, y } = rect;
        let class = states.first().copied().and_then(fill).unwrap_or_default();
        let _ = write!(
            self.drawing.markup,
            r#"<rect class="chart-segment {class}" x="{}.5" y="{}.5" width="{}" height="{}" rx="2"/>"#,
            x.start,
            y.start,
            x.end - x.start - 1,
            y.end - y.start - 1
        );

        if let Some(motif) = states.iter().copied().find_map(motif) {
            let room = x.end - x.start - indent;
            let first = x.start + indent + PATTERN_PITCH / 2;
            let middle = (y.start + y.end) / 2;
            let mut path = String::new();
            for index in 0..room / PATTERN_PITCH {
                let _ = write!(
                    path,
                    "M{}.5 {middle}.5{motif}",
                    first + index * PATTERN_PITCH
                );
            }
            self.write_path("chart-pattern", class, &path);
        }
        if states.contains(&State::InElr) {
            let path = format!("M{} {}H{}", x.start, y.end - 1, x.end);
            self.write_path("chart-line", "chart-elr", &path);
        }
    }
}
