//! Follows the ISR through a story that depends on it.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::{ChangeReason, EventKind};
use highwater_core::kafka::ids::BrokerSet;
use highwater_core::sim::Run;
use highwater_i18n::arg::{broker_list, isr_change};
use highwater_i18n::{Text, say};

use crate::scenes::{Opening, Scene};

/// Whether the scene opens with a leader's removal of a follower that lags.
pub fn is_removal(run: &Run, scene: &Scene) -> bool {
    let Opening::Timer(event) = scene.opening else {
        return false;
    };
    matches!(
        &run.events[event.0 as usize].kind,
        EventKind::PartitionChanged { before, after, reason: ChangeReason::AlterPartition(_), .. }
            if !before.isr.minus(&after.isr).is_empty()
    )
}

/// The ISR that the rows so far have shown.
#[derive(Default)]
pub struct Tracker {
    isr: Option<BrokerSet>,
}

impl Tracker {
    /// A tracker if, in these scenes, a follower is removed for lagging or drops records by truncating to its HW.
    pub fn for_scenes(run: &Run, scenes: &[Scene], events: usize) -> Option<Tracker> {
        let truncates_to_hw = run.events[..events].iter().any(|event| {
            event.cause.rule == Rule::TruncateToHw
                && matches!(event.kind, EventKind::Truncated { from, to, .. } if to < from)
        });
        (truncates_to_hw || scenes.iter().any(|scene| is_removal(run, scene)))
            .then(Tracker::default)
    }

    /// Names the ISR at the end of the next row. Empty if it has not changed.
    pub fn isr(&mut self, cluster: &Cluster) -> String {
        let isr = &cluster.controller.partition.isr;
        match self.isr.replace(isr.clone()) {
            Some(before) if before == *isr => String::new(),
            before => isr_change(before.as_ref().unwrap_or(isr), isr),
        }
    }
}

/// Says which followers caught up in a scene whose title is about something else.
pub fn rejoined(text: &Text, run: &Run, scene: &Scene, until: u32) -> Option<String> {
    let Opening::Step(_) = scene.opening else {
        return None;
    };
    let events = run.events[scene.events.start as usize..until as usize].iter();
    let joined = events.filter_map(|event| match &event.kind {
        EventKind::PartitionChanged {
            before,
            after,
            reason: ChangeReason::AlterPartition(_),
            ..
        } => Some(after.isr.minus(&before.isr)),
        _ => None,
    });
    let joined: BrokerSet = joined
        .flat_map(|brokers| Vec::from_iter(brokers.iter()))
        .collect();
    (!joined.is_empty()).then(|| say!(text, SceneRejoins, brokers = broker_list(&joined)))
}
