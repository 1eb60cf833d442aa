//! Warnings and notes about a run, such as skipped steps or settings that Kafka would reject.

mod traffic_pause;

use highwater_core::clients::Client;
use highwater_core::kafka::release::{Feature, Version};
use highwater_core::kafka::rules::ControllerKind;
use highwater_core::kafka::settings::{Defaults, ProducerMetadata, Settings};
use highwater_core::scenario::notices::{
    InvalidConfig, differing_defaults, invalid_configs, missing_features,
};
use highwater_core::scenario::{Scenario, Script, Start, Statement, names};
use highwater_core::sim::{Limit, Run};
use highwater_summary::StartGap;
use highwater_summary::setting_names::{ACKS, ELR};

use crate::arg::list;
use crate::headline::describe_simulation_limit;
use crate::in_force::not_in_force;
use crate::{Text, kafka_names, other_clients, say};
pub use traffic_pause::traffic_pause;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum WarningSeverity {
    /// The run may not match what the script asks for. For example, it ended early, Kafka would
    /// reject or lack a setting, or the script's client library would behave differently.
    Warning,
    /// The run is valid, and the message explains a setting or the Kafka release.
    Note,
}

/// A caveat about a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Warning {
    pub severity: WarningSeverity,
    pub text: String,
}

impl Warning {
    fn severe(text: String) -> Warning {
        let severity = WarningSeverity::Warning;
        Warning { severity, text }
    }

    fn note(text: String) -> Warning {
        let severity = WarningSeverity::Note;
        Warning { severity, text }
    }
}

/// The caveats of a run, the severe ones first.
pub fn warnings(text: &Text, run: &Run) -> Vec<Warning> {
    warnings_for_client(text, run, Client::Java, &|_| false)
}

/// Whether the script spells out the setting with this name.
type IsNamed<'a> = &'a dyn Fn(&str) -> bool;

fn warnings_for_client(
    text: &Text,
    run: &Run,
    client: Client,
    is_named: IsNamed<'_>,
) -> Vec<Warning> {
    let scenario = &run.scenario;
    let mut severe = Vec::new();
    severe.extend(limit_warning(text, run));
    severe.extend(release_warnings(text, run));
    severe.extend(invalid_config_warnings(text, scenario, client, is_named));
    severe.extend(missing_feature_warnings(text, scenario, client));
    if scenario.start.as_ref().is_some_and(has_no_candidate) {
        severe.push(say!(text, WarningEmptyIsr));
    }
    severe.extend(start_gap_warnings(text, scenario));

    // Asking the script may parse it again, so it is asked only if the answer matters.
    let lacks_elr = !scenario.settings.elr_enabled();
    let mut notes = Vec::new();
    if Scenario::default().eq(scenario) {
        notes.push(say!(text, NoteEmptyScript));
    }
    notes.extend(not_in_force(text, run, lacks_elr && is_named(ELR)));
    notes.extend(release_notes(text, &scenario.settings));

    severe
        .into_iter()
        .map(Warning::severe)
        .chain(notes.into_iter().map(Warning::note))
        .collect()
}

/// Warns of a start section that Kafka reaches only by losing data. Every figure shows these.
pub fn start_gap_warnings(text: &Text, scenario: &Scenario) -> Vec<String> {
    let gaps = StartGap::find_all(scenario);
    gaps.iter()
        .map(|gap| describe_start_gap(text, gap))
        .collect()
}

pub(crate) fn describe_start_gap(text: &Text, gap: &StartGap) -> String {
    say!(
        text,
        WarningStartGap,
        broker = gap.broker,
        offsets = gap.offsets
    )
}

/// Says where a run was cut off, by which limit, and how to avoid that.
fn limit_warning(text: &Text, run: &Run) -> Option<String> {
    let end = describe_simulation_limit(text, run.stopped_early()?);
    let limit = match run.limit()? {
        Limit::Events(n) => say!(text, WarningEventLimit, n),
        Limit::Inputs(n) => say!(text, WarningInputLimit, n),
        Limit::Tail(wait) => say!(text, WarningTailLimit, wait),
    };
    Some(text.sentences([end, limit]))
}

/// Whether a start section names no replica that leads or is known to be in sync, as `start epoch=3`
/// does.
fn has_no_candidate(start: &Start) -> bool {
    start.isr.is_empty() && start.elr.is_empty() && start.last_known_elr.is_empty()
}

/// Whether a transaction conflicts only with one of the lab's own defaults, such as `retries=0`.
/// The user did not choose that value, and a real producer would not have it.
fn is_due_to_lab_default(
    config: &InvalidConfig,
    settings: &Settings,
    is_named: IsNamed<'_>,
) -> bool {
    let name = config.requires.split([' ', '=']).next().unwrap_or_default();
    // The default `acks` suits a transaction, so a step has asked for another.
    config.setting == "transactional.id"
        && settings.defaults == Defaults::Lab
        && name != ACKS
        && !is_named(name)
        && names::get(settings, name) == names::get(&settings.baseline(), name)
}

/// The settings that Kafka would reject.
fn rejected_configs(
    scenario: &Scenario,
    client: Client,
    is_named: IsNamed<'_>,
) -> Vec<InvalidConfig> {
    let mut configs = invalid_configs(scenario, client);
    configs.retain(|config| !is_due_to_lab_default(config, &scenario.settings, is_named));
    configs
}

/// Whether Kafka would reject the settings of `script`. [`script_warnings`] then says why.
pub fn is_rejected(script: &Script) -> bool {
    let client = script.client().unwrap_or(Client::Java);
    !rejected_configs(script.scenario(), client, &|name| script.spells_out(name)).is_empty()
}

fn invalid_config_warnings(
    text: &Text,
    scenario: &Scenario,
    client: Client,
    is_named: IsNamed<'_>,
) -> Vec<String> {
    let messages = rejected_configs(scenario, client, is_named)
        .into_iter()
        .map(|config| {
            let exception = config.exception;
            let setting = config.setting;
            let requires = config.requires;

            // Other client libraries may accept what the Java producer rejects.
            if exception == "ConfigException" {
                say!(
                    text,
                    WarningInvalidClientConfig,
                    exception,
                    setting,
                    requires
                )
            } else {
                say!(text, WarningInvalidConfig, exception, setting, requires)
            }
        });
    messages.collect()
}

fn missing_feature_warnings(text: &Text, scenario: &Scenario, client: Client) -> Vec<String> {
    let version = scenario.settings.release_name();
    let messages = missing_features(scenario).into_iter().map(|missing| {
        let name = missing.name;
        let since = missing.feature.since().name();
        match name {
            // Say "with KRaft", because the same release does support these settings in ZooKeeper
            // mode.
            "unclean.leader.election.enable" | "auto.leader.rebalance.enable"
                if scenario.settings.rules.controller == ControllerKind::KRaft =>
            {
                say!(text, WarningMissingInKRaft, name, version, since)
            }
            // In another library, these settings do not depend on the brokers' release.
            "delivery.timeout.ms" | "retry.backoff.max.ms" if client != Client::Java => {
                say!(text, ClientSettingNotApplied, name, version)
            }
            _ => say!(text, WarningMissingFeature, name, version, since),
        }
    });
    messages.collect()
}

/// Warns about a release, or a use of ZooKeeper, that the model does not cover.
fn release_warnings(text: &Text, run: &Run) -> Vec<String> {
    let settings = &run.scenario.settings;
    let version = settings.release_name();

    let mut warnings = Vec::new();
    if settings.release.unknown_line.is_some() {
        let name = settings.release.version.name();
        warnings.push(say!(text, WarningUnknownRelease, version, name));
    }
    if settings.rules.controller == ControllerKind::ZooKeeper
        && settings.release.version >= Version::V4_0
    {
        warnings.push(say!(text, WarningNoZooKeeper, version));
    }
    warnings
}

/// Returns the [`warnings`] of a run, plus those about its script's timing, client library and
/// controller quorum (`voters`).
pub fn script_warnings(text: &Text, script: &Script, run: &Run) -> Vec<Warning> {
    let is_named = |name: &str| script.spells_out(name);
    let mut all = warnings_for_client(
        text,
        run,
        script.client().unwrap_or(Client::Java),
        &is_named,
    );
    all.extend(traffic_pause(text, script, run).map(Warning::severe));
    if let Some(client) = script.client() {
        let differences = other_clients::describe_differences(text, client, run);
        all.extend(differences.into_iter().map(Warning::severe));
        all.extend(other_clients::java_logic_note(text, client).map(Warning::note));
    }
    if run.last().cluster().controller.running && assumes_controller_survives(script) {
        all.push(Warning::note(say!(text, NoteVotersElection)));
    }

    all.sort_by_cached_key(|warning| warning.severity);
    all
}

/// Whether a minority of the voters fails, and the run does not model which voter is the active controller.
fn assumes_controller_survives(script: &Script) -> bool {
    let voters = 0..script.placement().voters().len();
    // No controller survives once the quorum is lost.
    let loses_minority = |statement: &Statement| {
        let failed = voters
            .clone()
            .filter(|place| statement.leaves_voter_failed(*place));
        (1..voters.len().div_ceil(2)).contains(&failed.count())
    };
    let has_active_voter = script.placement().active_voter().is_some()
        && script.settings().rules.controller == ControllerKind::KRaft;
    !has_active_voter && script.statements().iter().any(loses_minority)
}

fn release_notes(text: &Text, settings: &Settings) -> Vec<String> {
    let version = settings.release_name();
    let mut notes = Vec::new();
    let defaults: Vec<String> = differing_defaults(settings)
        .iter()
        .map(|(name, value)| kafka_names::setting(text, name, value))
        .collect();
    // Skip this note for recordings of real clusters, which have their own settings. Recordings are
    // recognized by their producer metadata mode, which is `fresh` instead of `cached`.
    if !defaults.is_empty() && settings.producer_metadata == ProducerMetadata::Cached {
        notes.push(say!(
            text,
            NoteOtherDefaults,
            version,
            values = list(text, defaults)
        ));
    }

    if settings.rules.controller == ControllerKind::ZooKeeper {
        notes.push(say!(text, NoteZooKeeperMode, version));
    } else if settings.release.version < Version::V4_0 {
        notes.push(say!(text, NoteKRaftMode, version));
    }
    if !settings.release.has(Feature::LeaderEpochs) {
        notes.push(say!(text, NoteEarlyReleases, version));
    }
    notes
}
