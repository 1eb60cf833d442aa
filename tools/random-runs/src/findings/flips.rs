//! Flips one toggle, and checks the reply: its mechanism against the events of both runs, and its
//! gain and price against those events and the tiles. A live reply may use no later event.

mod effects;
mod mechanisms;

use std::sync::Arc;

use highwater_core::kafka::event::Event;
use highwater_core::kafka::ids::EventId;
use highwater_core::scenario::{Scenario, names};
use highwater_core::sim::Instant;
use highwater_i18n::Text;
use highwater_i18n::answer::{PartText, format_part};
use highwater_lab::session::RunResult;
use highwater_lab::session::present::Present;
use highwater_lab::toggle::Toggle;
use highwater_summary::Part;
use highwater_summary::flip::Flip;

use super::history::History;
use crate::Case;
use crate::views::live::sampled_times;

/// One run of a flip, up to the present of live play or else whole.
struct Side<'a> {
    result: &'a RunResult,
    history: &'a History<'a>,
    present: Option<Instant>,
}

impl Side<'_> {
    /// The first event that has not happened.
    fn end(&self) -> EventId {
        let before = |now| EventId(self.result.run.events_before(now) as u32);
        self.present.map_or(self.history.end(), before)
    }

    fn events(&self) -> &[Event] {
        self.history.before(self.end())
    }

    fn tile(&self, part: Part) -> PartText {
        let text = Text::english();
        match self.present {
            Some(now) => Present::new(&text, self.result, now).tile(part),
            None => format_part(&text, self.result.answer(), part),
        }
    }
}

/// Returns the number of replies that were checked.
///
/// # Errors
///
/// Fails at the first reply that the events or the tiles contradict.
pub fn check_flips(case: &Case) -> Result<u64, String> {
    let Some(flipped) = flip_one_toggle(case) else {
        return Ok(0);
    };
    if case.run().cut_off || case.run_variant(&flipped, 1).cut_off {
        return Ok(0);
    }

    let results: [Arc<RunResult>; 2] = [&**case, &flipped].map(RunResult::of);
    let histories = results.each_ref().map(|it| History::new(&it.run));
    let mut instants = vec![None];
    if case.has_traffic() {
        instants.extend(sampled_times(&results[0]).map(|at| Some(Instant::end_of(at))));
    }

    let mut checked = 0;
    for present in instants {
        let [before, after] = [0, 1].map(|side| Side {
            result: &results[side],
            history: &histories[side],
            present,
        });
        for (before, after) in [(&before, &after), (&after, &before)] {
            let runs = [before, after].map(|it| it.result.known_until(present));
            let [Some(old), Some(new)] = &runs else {
                continue;
            };
            let Some(flip) = Flip::new(old, new, true) else {
                continue;
            };

            check(&flip, before, after).map_err(|why| {
                let settings = names::entries(&after.result.run.scenario.settings);
                format!("a reply {why}: {flip:?} at {present:?}, for {settings:?}")
            })?;
            checked += 1;
        }
    }
    Ok(checked)
}

fn check(flip: &Flip, before: &Side<'_>, after: &Side<'_>) -> Result<(), &'static str> {
    if Part::ALL
        .iter()
        .all(|it| before.tile(*it) == after.tile(*it))
    {
        return Err("appears although no tile differs");
    }
    for effect in flip.gain_and_price() {
        effects::check(effect, before, after)?;
    }

    let (strict, loose) = if flip.is_stricter {
        (after, before)
    } else {
        (before, after)
    };
    match &flip.mechanism {
        Some(it) if !mechanisms::holds(it, strict, loose) => Err("has a false mechanism"),
        _ => Ok(()),
    }
}

/// The number of steps picks the flip, so that a failure can be repeated from the script alone.
fn flip_one_toggle(scenario: &Scenario) -> Option<Scenario> {
    let settings = &scenario.settings;
    let mut flips = Vec::new();
    for toggle in Toggle::ALL {
        if toggle.exists_in(settings) && !toggle.can_contradict_start(scenario) {
            let mut values = toggle.values(settings);
            values.retain(|value| *value != toggle.value(settings));
            flips.extend(values.into_iter().map(|value| (toggle, value)));
        }
    }

    let (toggle, value) = &flips[scenario.steps.len() % flips.len()];
    let mut flipped = scenario.clone();
    names::set(&mut flipped.settings, toggle.name(), value).ok()?;
    Some(flipped)
}
