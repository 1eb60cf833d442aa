//! A broker's process: start, registration, heartbeats, controlled shutdown, crash
//! (`kafka-rules.md` 5.3).

use super::broker::{Broker, HwCheckpoint, Process, Role};
use super::cause::{Cause, Quantity, Rule};
use super::context::Context;
use super::error::KafkaError;
use super::event::{EventKind, Stop};
use super::ids::{MessageId, Millis, Offset};
use super::message::{
    Body, HeartbeatRequest, HeartbeatResponse, MetadataImage, Node, RegistrationRequest,
    RegistrationResponse,
};
use super::rules::ControllerKind;
use super::settings::IsrMode;
use super::sink::{Sink, Task, Timer};

/// The initial back-off after a failed registration. It doubles up to the session timeout
/// (`BrokerLifecycleManager`).
const REGISTRATION_BACKOFF: Millis = Millis(100);

/// `initial.broker.registration.timeout.ms`.
const REGISTRATION_TIMEOUT: Millis = Millis(60_000);

impl Broker {
    /// Kills the broker's process. `keep: Some(offset)` models a power loss, which discards the
    /// records from that offset on.
    pub fn crash<S: Sink>(&mut self, context: &Context<'_>, keep: Option<Offset>, sink: &mut S) {
        if self.process == Process::Down {
            return;
        }

        let how = keep.map_or(Stop::Kill, Stop::PowerLoss);
        let checkpointed = self.checkpointed_hw(context);
        // A broker deletes its clean-shutdown file only when it loads its logs, after registering.
        // A script's power loss damages the log, so the file must not vouch for it.
        if self.process != Process::Registering || keep.is_some() {
            self.clean_shutdown = None;
        }
        let rule = keep.map_or(Rule::Script, |_| Rule::PowerLoss);
        self.end_process(how, rule, checkpointed, sink);
    }

    /// Stops the process and discards its in-memory state.
    fn end_process<S: Sink>(&mut self, how: Stop, rule: Rule, checkpointed: Offset, sink: &mut S) {
        self.process = Process::Down;
        self.role = Role::None;
        self.parked_fetches.clear();
        self.heartbeat_in_flight = None;
        self.alter_partition_in_flight = None;
        self.checkpoint = HwCheckpoint::of(checkpointed);
        if let Stop::PowerLoss(keep) = how {
            self.log.lose_tail(keep);
        }

        let leo = self.log.leo();
        sink.event(|| {
            let mut cause = Cause::of(rule).number(Quantity::Leo(self.id), leo);
            if let Stop::PowerLoss(keep) = how {
                cause = cause.number(Quantity::KeepLeo, keep);
            }
            (
                EventKind::BrokerStopped {
                    broker: self.id,
                    how,
                    leo,
                    checkpointed_hw: checkpointed,
                },
                cause,
            )
        });
    }

    /// Starts the process, loads the log and registers with the controller.
    /// `clean` overrides whether the registration reports a clean shutdown.
    pub fn start<S: Sink>(&mut self, context: &Context<'_>, clean: Option<bool>, sink: &mut S) {
        if self.process != Process::Down {
            return;
        }

        let checkpointed = self.checkpoint.written();
        let forgotten = self.log.load_from_disk(checkpointed);
        self.process = Process::Registering;
        self.incarnation = self.incarnation.saturating_add(1);
        self.registration_attempts = 0;
        self.registration_override = clean;
        self.metadata = MetadataImage::default();
        self.announced = false;
        self.shutdown_heard = false;
        self.checkpoint = HwCheckpoint::of(self.log.hw());

        sink.event(|| {
            (
                EventKind::BrokerStarted {
                    broker: self.id,
                    leo: self.log.leo(),
                    hw: self.log.hw(),
                    forgotten_epochs: forgotten,
                    clean: self.clean_shutdown.is_some(),
                },
                Cause::of(Rule::LogLoad)
                    .number(Quantity::Hw(self.id), checkpointed)
                    .number(Quantity::Leo(self.id), self.log.leo()),
            )
        });

        let first_tick = context.now.plus(context.settings.lag_check_period());
        self.schedule(first_tick, Task::IsrTick, sink);
        if context.rules().controller == ControllerKind::KRaft {
            let deadline = context.now.plus(REGISTRATION_TIMEOUT);
            self.schedule(deadline, Task::RegistrationTimeout, sink);
        }
        self.register(sink);
    }

    /// Schedules a task for the current process.
    pub(crate) fn schedule<S: Sink>(&self, at: Millis, task: Task, sink: &mut S) {
        let timer = Timer::Process {
            broker: self.id,
            incarnation: self.incarnation,
            task,
        };
        sink.timer(at, timer);
    }

    /// Runs a task that is due. A periodic task schedules itself again, until the process ends.
    pub(super) fn run_task<S: Sink>(&mut self, context: &Context<'_>, task: Task, sink: &mut S) {
        let Context { settings, now } = *context;
        match task {
            Task::IsrTick | Task::Heartbeat if !self.is_up() => {}
            Task::IsrTick => {
                if settings.isr_mode == IsrMode::Auto {
                    self.maybe_shrink_isr(context, sink);
                }
                self.schedule(now.plus(settings.lag_check_period()), task, sink);
            }
            Task::Heartbeat => {
                self.send_heartbeat(sink);
                self.schedule(now.plus(settings.heartbeat_interval), task, sink);
            }
            Task::Register => self.register(sink),
            Task::RegistrationTimeout => self.registration_timed_out(sink),
            Task::AlterPartition => self.retry_alter_partition(sink),
        }
    }

    /// Shuts down if the broker has not registered yet
    /// (`BrokerLifecycleManager.RegistrationTimeoutEvent`).
    fn registration_timed_out<S: Sink>(&mut self, sink: &mut S) {
        // The timeout covers only the first registration, and an `announced` broker is past that.
        if self.process == Process::Registering && !self.announced {
            self.abort_startup(Rule::RegistrationTimeout, sink);
        }
    }

    /// Stops a process that has not registered. It has not loaded its logs either, so it neither
    /// deletes nor writes the clean-shutdown file (`LogManager.shutdown`).
    fn abort_startup<S: Sink>(&mut self, rule: Rule, sink: &mut S) {
        self.end_process(Stop::Clean, rule, self.log.hw(), sink);
    }

    /// Sends a registration request, unless the broker is already registered.
    pub fn register<S: Sink>(&mut self, sink: &mut S) {
        if self.process != Process::Registering {
            return;
        }

        self.registration_attempts = self.registration_attempts.saturating_add(1);
        let previous_broker_epoch = match self.registration_override {
            Some(true) => self.epoch,
            Some(false) => None,
            None => self.clean_shutdown,
        };
        let request = RegistrationRequest {
            broker: self.id,
            incarnation: self.incarnation,
            previous_broker_epoch,
        };

        let sent = sink.request(
            Node::Broker(self.id),
            Node::Controller,
            Body::RegistrationRequest(request),
        );
        self.registration_in_flight = Some(sent);
    }

    /// Handles a registration response, or a disconnection if `response` is `None`.
    pub fn registration_answered<S: Sink>(
        &mut self,
        context: &Context<'_>,
        response: Option<&RegistrationResponse>,
        sink: &mut S,
    ) {
        if self.process != Process::Registering {
            return;
        }

        self.registration_in_flight = None;
        match response.map(|r| r.result) {
            Some(Ok(epoch)) => {
                self.epoch = Some(epoch);
                self.process = Process::Running;
                self.clean_shutdown = None;
                let at = context.now.plus(context.settings.heartbeat_interval);
                self.schedule(at, Task::Heartbeat, sink);

                // Apply any metadata that arrived before this response.
                let image = std::mem::take(&mut self.metadata);
                self.apply_metadata(context, &image, sink);
            }
            Some(Err(KafkaError::NodeExists)) => {
                self.abort_startup(Rule::DuplicateRegistration, sink)
            }
            _ => {
                let wait = self.registration_backoff(response, context);
                self.schedule(context.now.plus(wait.max(Millis(1))), Task::Register, sink);
            }
        }
    }

    /// The wait before the next attempt, after a rejection or, without `response`, a disconnection.
    fn registration_backoff(
        &self,
        response: Option<&RegistrationResponse>,
        context: &Context<'_>,
    ) -> Millis {
        let doubled =
            REGISTRATION_BACKOFF.0 << self.registration_attempts.saturating_sub(1).min(16);
        if response.is_none() {
            // The connection failed. Kafka keeps the registration request queued while it
            // reconnects.
            Millis(doubled).min(context.settings.heartbeat_interval)
        } else if context.rules().steady_registration_retry {
            context.settings.heartbeat_interval
        } else {
            Millis(doubled).min(context.settings.session_timeout)
        }
    }

    /// Handles a broken connection to the controller during registration.
    pub fn registration_disconnected<S: Sink>(
        &mut self,
        context: &Context<'_>,
        request: MessageId,
        sink: &mut S,
    ) {
        if self.registration_in_flight == Some(request) {
            self.registration_answered(context, None, sink);
        }
    }

    /// Sends a heartbeat now.
    pub fn send_heartbeat<S: Sink>(&mut self, sink: &mut S) {
        if !matches!(self.process, Process::Running | Process::ShuttingDown) {
            return;
        }
        let Some(broker_epoch) = self.epoch else {
            return;
        };

        let request = HeartbeatRequest {
            broker: self.id,
            broker_epoch,
            metadata_offset: self.metadata.offset,
            want_fence: false,
            want_shut_down: self.process == Process::ShuttingDown,
        };
        let sent = sink.request(
            Node::Broker(self.id),
            Node::Controller,
            Body::HeartbeatRequest(request),
        );
        self.heartbeat_in_flight = Some(sent);
    }

    /// Handles a heartbeat response, or a disconnection if `response` is `None`.
    pub fn heartbeat_answered<S: Sink>(
        &mut self,
        context: &Context<'_>,
        request: MessageId,
        response: Option<&HeartbeatResponse>,
        sink: &mut S,
    ) {
        if self.heartbeat_in_flight != Some(request) {
            return;
        }
        self.heartbeat_in_flight = None;
        let Some(response) = response else { return };

        let release = context.settings.release;
        let stale_epoch = release.error_for(KafkaError::StaleBrokerEpoch);
        if self.process == Process::ShuttingDown {
            if response.should_shut_down {
                return self.stop_now(sink);
            }
            if response.error.is_none() && !self.shutdown_heard {
                // `BrokerLifecycleManager` sends the second shutdown heartbeat immediately, and
                // later ones at the usual interval.
                self.shutdown_heard = true;
                self.send_heartbeat(sink);
            }
        } else if response.error == Some(stale_epoch) {
            // The controller has a different broker epoch, so register again.
            self.process = Process::Registering;
            self.registration_attempts = 0;
            self.schedule(context.now.plus(REGISTRATION_BACKOFF), Task::Register, sink);
        }
    }

    /// Begins a controlled shutdown, as SIGTERM does with `controlled.shutdown.enable`.
    pub fn begin_shutdown<S: Sink>(&mut self, sink: &mut S) {
        if self.process == Process::Registering {
            return self.abort_startup(Rule::Script, sink);
        }
        if self.process == Process::Running {
            self.process = Process::ShuttingDown;
            self.shutdown_heard = false;
            self.send_heartbeat(sink);
        }
    }

    /// Completes a clean shutdown: flushes the log and writes the clean-shutdown file.
    fn stop_now<S: Sink>(&mut self, sink: &mut S) {
        self.clean_shutdown = self.epoch;
        let hw = self.log.hw();
        self.end_process(Stop::Clean, Rule::Script, hw, sink);
    }

    /// Crashes and restarts the broker without the controller noticing, as was possible before
    /// broker epochs.
    pub fn bounce<S: Sink>(&mut self, context: &Context<'_>, keep: Option<Offset>, sink: &mut S) {
        if self.process == Process::Down {
            return;
        }

        let process = self.process;
        let metadata = self.metadata.clone();
        let epoch = self.epoch;
        self.crash(context, keep, sink);

        let checkpointed = self.checkpoint.written();
        let forgotten_epochs = self.log.load_from_disk(checkpointed);
        self.checkpoint = HwCheckpoint::of(self.log.hw());
        self.process = process;
        self.epoch = epoch;
        sink.event(|| {
            (
                EventKind::BrokerStarted {
                    broker: self.id,
                    leo: self.log.leo(),
                    hw: self.log.hw(),
                    forgotten_epochs,
                    clean: false,
                },
                Cause::of(Rule::LogLoad).number(Quantity::Hw(self.id), checkpointed),
            )
        });

        // Reset the cached metadata first. Otherwise the broker would skip the image as already
        // applied and become neither leader nor follower.
        self.metadata = MetadataImage::default();
        self.apply_metadata(context, &metadata, sink);
    }
}
