//! Decides whether the cluster view draws record rows, and ties them to the rest of the screen.

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::Action;
use highwater_core::sim::Instant;
use highwater_diagram::cluster::records::{RowContext, RowSource};
use highwater_diagram::cluster::{ClusterSnapshot, LogStyle};
use highwater_diagram::part::Parts;
use highwater_summary::{LONG_WAIT, Service, ServiceState, WaitReason};

use super::{RunResult, Session};

/// The number of columns of the stage's rows: at first, and once more records have been sent.
const STAGE_COLUMNS: [u64; 2] = [30, 48];

impl Session {
    /// Whether the cluster view has a column for each record, instead of a cell for each offset.
    /// A lesson's steps and questions, which never play live, keep their cells.
    pub fn has_record_rows(&self, parts: Parts) -> bool {
        self.allows_live_play && !parts.tree && self.runs().all(|it| it.suits_record_rows())
    }

    /// The scale and the present cause for the rows of `result`, which is one of the session's
    /// runs. `None` if the view has cells.
    pub fn row_context(&self, result: &RunResult, parts: Parts) -> Option<RowContext> {
        if !self.has_record_rows(parts) {
            return None;
        }

        let end = self.time_axis_end().unwrap_or(Millis(u64::MAX));
        let sends = self.runs().map(|result| {
            let records = &result.verdict.records;
            records.partition_point(|record| record.sent.at <= end) as u64
        });
        Some(result.row_context(self.playhead().at, sends.max()?))
    }

    /// Like [`Session::row_context`], for the stage, whose labels need it in both notations.
    pub fn stage_context(&self, result: &RunResult) -> RowContext {
        let now = self.playhead().at;
        let is_full = self.runs().any(|run| {
            let first_beyond = run.verdict.records.get(STAGE_COLUMNS[0] as usize);
            first_beyond.is_some_and(|it| it.sent.at <= now)
        });
        result.row_context(now, STAGE_COLUMNS[usize::from(is_full)])
    }
}

impl RunResult {
    /// Whether the script has traffic, and nothing that columns of sent records would hide: initial
    /// records, transaction markers or retention.
    pub fn suits_record_rows(&self) -> bool {
        let scenario = &self.run.scenario;
        let mut replicas = scenario.start.iter().flat_map(|start| &start.replicas);
        let has_initial_records = replicas.any(|it| it.log_start.0 > 0 || it.batches().count() > 0);
        let needs_offsets = scenario.steps.iter().any(|step| match &step.action {
            Action::TransactionBegin | Action::TransactionEnd { .. } | Action::Retention(_) => true,
            Action::Produce(call) => call.transactional,
            _ => false,
        });
        scenario.has_traffic() && !has_initial_records && !needs_offsets
    }

    /// Why `service` waits at time `now`, if it has waited a second.
    fn present_reason(&self, service: Service, now: Millis) -> Option<&WaitReason> {
        let history = self.history();
        let has_waited = history.longest_wait(service, now).is_some()
            || matches!(history.state(service, now), ServiceState::Stopped(time) if time >= LONG_WAIT);
        if !has_waited {
            return None;
        }
        if let Some(period) = self.summary.waits.at(service, now) {
            return Some(&period.by);
        }

        // An `acks=0` send has no wait of its own, but its record can still be on its way.
        let has_unconfirmed_send = self.run.scenario.settings.acks == Acks::None
            || self.impact.writes.iter().any(|it| it.ack.is_none());
        has_unconfirmed_send.then_some(&WaitReason::ProducerQueue)
    }

    /// The context of rows that have room for `columns` records, at time `now`.
    pub fn row_context(&self, now: Millis, columns: u64) -> RowContext {
        // The present reason needs the run's history, which a finished view otherwise never builds.
        let [writes, reads] = [Service::Writes, Service::Reads].map(|service| {
            let is_waiting = self.summary.waits.at(service, now).is_some();
            is_waiting.then(|| self.present_reason(service, now))?
        });

        RowContext {
            columns,
            write_wait: writes.cloned(),
            read_wait: reads.cloned(),
        }
    }

    /// The values that a cluster view with record rows shows at `instant`.
    pub fn record_snapshot(&self, instant: Instant, context: &RowContext) -> ClusterSnapshot {
        let style = LogStyle::RecordRows(self.row_source(context));
        ClusterSnapshot::with_zones(&self.script, &self.run, self.index(), instant, style)
    }

    /// The values that the stage shows at `instant`. `cells` is the result of
    /// [`RunResult::log_cells`], or `None` for record rows.
    pub fn stage_snapshot(
        &self,
        instant: Instant,
        context: &RowContext,
        cells: Option<u64>,
    ) -> ClusterSnapshot {
        let style = LogStyle::Stage(self.row_source(context), cells);
        ClusterSnapshot::with_zones(&self.script, &self.run, self.index(), instant, style)
    }

    fn row_source<'a>(&'a self, context: &'a RowContext) -> RowSource<'a> {
        RowSource {
            verdict: &self.verdict,
            impact: &self.impact,
            losses: &self.summary.losses,
            context,
        }
    }
}
