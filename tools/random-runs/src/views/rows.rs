//! Checks that each row of Story is one moment: its title and its cells agree with the state that
//! it draws. The title is read from its scene, so no wording is involved.

use highwater_core::kafka::broker::Process;
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, EventId};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::value::StepOutcome;
use highwater_core::scenario::{Action, Script};
use highwater_diagram::marks::{Fill, Line};
use highwater_diagram::story::{ReplicaCell, Role, StoryRow};
use highwater_summary::Service;
use highwater_summary::scenes::{Opening, Scene, Scenes};

use super::ViewInputs;
use crate::Case;

/// Returns the number of rows checked.
///
/// # Errors
///
/// Fails at the first row that contradicts itself.
pub fn check_story_rows(case: &Case) -> Result<u64, String> {
    let views = ViewInputs::of(case.run());
    let run = &views.run;
    if run.cut_off {
        case.mark_incomplete();
        return Ok(0);
    }

    let story = views.story();
    let script = Script::from(run.scenario.clone());
    let scenes = Scenes::new(&script, run, &views.verdict, &views.summary);
    for row in &story.rows {
        let scene = &scenes.all()[row.heading.number - 1];
        let state = run.at(row.end);
        let drawn = DrawnRow {
            views: &views,
            brokers: &story.brokers,
            row,
            scene,
            events: &run.events[scene.events.start as usize..scene.events.end as usize],
            cluster: state.cluster(),
        };

        let checks = [
            (drawn.has_true_steps(), "the cells contradict the step"),
            (drawn.has_true_timer(), "the cells contradict the title"),
            (
                drawn.has_current_query(),
                "the query's response is outdated",
            ),
            (
                drawn.has_true_clients(),
                "the clients' cells contradict the leader's",
            ),
            (drawn.begins_its_outage(), "a later row begins its outage"),
            (
                drawn.draws_its_winner(),
                "the winner is not drawn as leader",
            ),
            (drawn.has_its_loss(), "a later row has its election's loss"),
        ];
        if let Some((_, fault)) = checks.iter().find(|(holds, _)| !holds) {
            return Err(format!("row {} of Story: {fault}", row.heading.number));
        }
    }
    Ok(story.rows.len() as u64)
}

struct DrawnRow<'a> {
    views: &'a ViewInputs,
    brokers: &'a [BrokerId],
    row: &'a StoryRow,
    scene: &'a Scene,
    events: &'a [Event],
    /// The simulator's state at the row's end.
    cluster: &'a Cluster,
}

impl DrawnRow<'_> {
    fn cell(&self, broker: BrokerId) -> Option<&ReplicaCell> {
        let column = self.brokers.iter().position(|id| *id == broker)?;
        self.row.replicas.get(column)
    }

    /// A broker that crashes is down, and one that restarts is not, unless it stops in the row.
    fn has_true_steps(&self) -> bool {
        let run = &self.views.run;
        let is_down = |broker| self.cell(broker).map(|it| it.fill == Some(Fill::Down));
        let stops = |id| {
            self.events.iter().any(
                |it| matches!(it.kind, EventKind::BrokerStopped { broker, .. } if broker == id),
            )
        };

        let steps = self.scene.steps.iter().map(|step| *step as usize);
        let mut possible =
            steps.filter(|step| !matches!(run.steps[*step].outcome, StepOutcome::Impossible(_)));
        possible.all(|step| match run.scenario.steps[step].action {
            Action::Kill(broker) | Action::PowerLoss { broker, .. } => {
                is_down(broker) != Some(false)
            }
            Action::Start { broker, .. } => is_down(broker) != Some(true) || stops(broker),
            _ => true,
        })
    }

    /// The election or the change of the ISR that a title names still holds.
    fn has_true_timer(&self) -> bool {
        let Opening::Timer(event) = self.scene.opening else {
            return true;
        };
        let Some(change) = self.views.summary.index.partition_change(event) else {
            return true;
        };

        let partition = &self.cluster.controller.partition;
        let is_in_sync = |id| {
            self.cell(id)
                .is_some_and(|it| it.line == Some(Line::InSync))
        };
        change.left_isr().iter().all(|id| !is_in_sync(id))
            && change
                .joined_isr()
                .iter()
                .all(|id| partition.isr.contains(id))
            && change
                .election
                .is_none_or(|it| partition.leader == Some(it.winner))
    }

    /// No log and no leader's HW changes after a query of the row has reported them.
    fn has_current_query(&self) -> bool {
        let mut later = self
            .events
            .iter()
            .skip_while(|it| !matches!(it.kind, EventKind::QueryAnswered { .. }));
        !later.any(|it| {
            matches!(
                it.kind,
                EventKind::Appended { .. }
                    | EventKind::Truncated { .. }
                    | EventKind::HwChanged { leads: true, .. }
            )
        })
    }

    /// The clients lack a leader if none is drawn, and have one if the elected one works.
    fn has_true_clients(&self) -> bool {
        let status = self
            .views
            .summary
            .index
            .status_after_events(self.scene.events.end);
        let works = |id| {
            self.cell(id).is_some_and(|it| {
                // The winner of an election may wait long for the news.
                let acts = status.leaders.contains(id) || it.role == "leader";
                acts && it.line == Some(Line::Leader) && it.fill.is_none()
            }) && !status.is_link_blocked(Node::Producer, id)
                && !status.is_link_blocked(Node::Consumer, id)
        };

        let is_offline = self.row.producer.is_offline;
        if self.cluster.controller.partition.leader.is_some_and(works) {
            !is_offline
        } else {
            is_offline || self.draws_leader()
        }
    }

    /// Whether a broker leads, or is elected and has yet to hear of it.
    fn draws_leader(&self) -> bool {
        let elected = self
            .cluster
            .controller
            .partition
            .leader
            .and_then(|id| self.cell(id));
        self.row
            .replicas
            .iter()
            .any(|it| it.line == Some(Line::Leader))
            || elected.is_some_and(|it| it.line == Some(Line::InSync))
    }

    /// The row of an election draws the winner as the leader, if that is running.
    fn draws_its_winner(&self) -> bool {
        let changes = self.views.summary.index.partition_changes_in(self.events);
        let last = changes.iter().rfind(|change| change.changes_leader());
        let Some(election) = last.and_then(|change| change.election) else {
            return true;
        };

        let winner = self.cluster.broker(election.winner);
        winner.is_none_or(|it| it.process != Process::Running)
            || self
                .cell(election.winner)
                .is_some_and(|it| it.line == Some(Line::Leader))
    }

    /// The row of an election has the loss of the earlier records that the winner takes over without.
    fn has_its_loss(&self) -> bool {
        let ViewInputs {
            run,
            verdict,
            summary,
            ..
        } = self.views;
        let election_in_row = |loss: EventId| {
            let EventKind::BecameLeader { broker, epoch, .. } = run.events[loss.0 as usize].kind
            else {
                return None;
            };
            let mut changes = summary.index.partition_changes_in(self.events).iter();
            changes
                .find(|it| {
                    it.election
                        .is_some_and(|election| election.winner == broker)
                        && it.after.leader_epoch == epoch
                })
                .map(|change| change.event)
                // A leader that bounces takes over again in the same epoch.
                .filter(|election| {
                    let between = &run.events[election.0 as usize..loss.0 as usize];
                    !between.iter().any(
                        |it| matches!(it.kind, EventKind::BrokerStopped { broker: id, .. } if id == broker),
                    )
                })
        };

        let loses_sent = verdict.records.iter().any(|record| {
            let election = summary
                .losses
                .event_of(record.record)
                .and_then(election_in_row);
            let promised = [record.acknowledged, record.visible]
                .into_iter()
                .flatten()
                .map(|it| it.event)
                .max();
            promised
                .zip(election)
                .is_some_and(|(promised, election)| promised < election)
        });
        let mut unnamed = summary.losses.unnamed.iter();
        let loses_initial = unnamed.any(|(loss, _)| election_in_row(*loss).is_some());
        !(loses_sent || loses_initial) || self.row.heading.role == Role::Loss
    }

    /// The row in which the only leader crashes begins the outage of that millisecond.
    fn begins_its_outage(&self) -> bool {
        let at = self.scene.start.at;
        let mut outages = self.views.summary.outages.long_outages(Service::Writes);
        let begins = outages.any(|outage| outage.period.start == at);
        let stays_leaderless = self.views.summary.index.at(at).leaders.is_empty();

        !(begins && stays_leaderless && matches!(self.scene.opening, Opening::Step(_)))
            || self.draws_leader()
            || self.row.producer.line == Some(Line::Outage)
    }
}
