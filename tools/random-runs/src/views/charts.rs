//! Checks the typed model of Charts, its [`Tracks`], against the simulator's events and states.

mod clients;
mod lag_track;
pub(super) mod model;
mod ribbons;

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::{Impact, Run, Verdict};
use highwater_diagram::charts::{Charts, Tracks};
use highwater_diagram::side::Side;
use highwater_diagram::view::TimelineOptions;
use highwater_i18n::Text;
use highwater_summary::{Service, Summary};

use super::ViewInputs;
use super::lags::run_with_lags;
use crate::Case;
use model::{History, run_with_history};

/// Checks the four tracks of a finished run. Returns the number of their segments and dots, or 0 if
/// the run hit the simulation limit.
///
/// # Errors
///
/// Fails at the first mark or number that differs from the run.
pub fn check_tracks(case: &Case) -> Result<u64, String> {
    let (run, history) = run_with_history(case);
    if run.cut_off {
        return Ok(0);
    }

    let views = ViewInputs::of(run);
    let charts = charts_of(&views);
    let drawn = Drawn::finished(&views, &charts);
    drawn.check(&history)?;
    ribbons::check_hw(&drawn, &history)?;

    let tracks = drawn.tracks();
    let segments: usize = tracks.brokers.iter().map(|it| it.segments.len()).sum();
    Ok((segments + tracks.acks.dots.len() + tracks.reads.dots.len()) as u64)
}

/// Checks the periods of the bars that a run with few sends has. Returns the number of its records
/// and HW lags, or 0 if it has no bars or hit the simulation limit.
///
/// # Errors
///
/// Fails if a bar differs from the run, or if a send or a lag has none.
pub fn check_bars(case: &Case) -> Result<u64, String> {
    let (run, lags) = run_with_lags(case);
    if run.cut_off {
        return Ok(0);
    }

    let views = ViewInputs::of(run);
    let charts = charts_of(&views);
    let drawn = Drawn::finished(&views, &charts);
    if drawn.tracks().reads.rows.is_empty() {
        return Ok(0);
    }

    clients::check_bars(&drawn, Service::Writes)?;
    clients::check_bars(&drawn, Service::Reads)?;
    lag_track::check_bars(&drawn, &lags)?;
    Ok((views.verdict.records.len() + lags.len()) as u64)
}

fn charts_of(views: &ViewInputs) -> Charts {
    let options = TimelineOptions::default();
    Charts::new(&[views.source()], &options, &Text::english())
}

/// The charts of a finished run or of a frame of live play, with the run that they show.
pub(super) struct Drawn<'a> {
    pub charts: &'a Charts,
    pub run: &'a Run,
    pub verdict: &'a Verdict,
    pub impact: &'a Impact,
    pub summary: &'a Summary,
}

impl<'a> Drawn<'a> {
    fn finished(views: &'a ViewInputs, charts: &'a Charts) -> Drawn<'a> {
        Drawn {
            charts,
            run: &views.run,
            verdict: &views.verdict,
            impact: &views.impact,
            summary: &views.summary,
        }
    }

    /// Checks everything but the HW's ribbon, whose states in a frame may depend on what follows.
    pub fn check(&self, history: &History) -> Result<(), String> {
        ribbons::check_brokers(self, history)?;
        lag_track::check(self, history)?;
        clients::check(self, Service::Writes)?;
        clients::check(self, Service::Reads)
    }

    fn tracks(&self) -> &'a Tracks {
        self.charts.tracks(Side::A)
    }

    fn is_live(&self) -> bool {
        self.charts.present().is_some()
    }

    /// The last millisecond that is drawn.
    fn now(&self) -> Millis {
        self.charts.present().unwrap_or(self.run.end)
    }

    /// Whether Data counts the record as lost by now.
    fn is_lost(&self, record: u64) -> bool {
        let loss = self.summary.losses.event_of(record);
        loss.is_some_and(|event| self.run.events[event.0 as usize].at <= self.now())
    }
}
