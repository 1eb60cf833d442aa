//! Writes the scripts that simulate each failure.
//!
//! Except in a rolling restart, a script sends three records and never restarts a broker. Three
//! sends are enough to measure an interruption, and too few for their retries to reach the event
//! limit. With the default timings, the fault comes soon after a heartbeat, which is the slowest
//! case to detect.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::rules::ControllerKind;
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::names::VOTERS;
use highwater_core::scenario::{Script, Voter, time};
use highwater_summary::setting_names::REPLICAS;
use highwater_summary::trial::SettingsChange;

use super::incident::Incident;
use crate::ids::format_ids;

/// How long each broker is down in a rolling restart.
pub const RESTART_DOWNTIME: Millis = Millis(10_000);
/// A final step that runs the script past the default `metadata.max.age.ms`. Until their metadata
/// expires, clients keep using an isolated leader, which does not know that it was replaced.
const METADATA_REFRESH_STEP: &str = "at 310s check\n";
/// The send that follows the faults.
const SEND_AFTER_FAULTS: &str = "after 10ms produce\n";

/// One script for each way the failure can happen, such as a crash of the leader or of a follower.
/// The table shows the worst.
pub fn variant_scripts(incident: Incident, cluster: &Script) -> Vec<String> {
    with_worst_active_controller(fault_scripts(incident, cluster))
}

/// The scripts of the failure's first stage alone, such as the crash of one broker in a zone. A row
/// is never better than these, but they do not show the failure that it names.
pub fn partial_scripts(incident: Incident, cluster: &Script) -> Vec<String> {
    with_worst_active_controller(match incident {
        Incident::Zone => zone_member_scripts(cluster, "kill"),
        Incident::Split => extend_past_metadata_refresh(zone_member_scripts(cluster, "isolate")),
        Incident::PowerLoss => fault_scripts(Incident::Unreachable, cluster),
        Incident::CrashesAndPowerLoss => vec![crashes_and_blackhole_script(cluster)],
        _ => Vec::new(),
    })
}

/// The scripts in which a zone is blackholed instead of crashing.
pub fn unreachable_zone_scripts(cluster: &Script) -> Vec<String> {
    with_worst_active_controller(zone_failure_scripts(cluster, "blackhole"))
}

/// Whether a script of [`Incident::Zone`] loses `zone`.
pub fn loses_zone(script: &str, zone: &str) -> bool {
    script.contains(&format!(" kill zone:{zone}\n"))
}

fn with_worst_active_controller(scripts: Vec<String>) -> Vec<String> {
    scripts
        .into_iter()
        .map(|script| with_failed_voter_as_active_controller(&script).unwrap_or(script))
        .collect()
}

/// Makes the first KRaft voter that fails in the script the active controller, because that case
/// takes longest to recover from. `None` if there is no such voter.
fn with_failed_voter_as_active_controller(text: &str) -> Option<String> {
    let script = Script::parse(text).ok()?;
    if script.settings().rules.controller != ControllerKind::KRaft {
        return None;
    }

    let voter_count = script.placement().voters().len();
    let failed = script
        .statements()
        .iter()
        .find_map(|step| (0..voter_count).find(|voter| step.leaves_voter_failed(*voter)))?;

    let voters = script.placement().voters_with_active(Some(failed));
    let changed = SettingsChange::of(VOTERS, voters).try_apply(&script).ok()?;
    Some(changed.to_string())
}

fn fault_scripts(incident: Incident, cluster: &Script) -> Vec<String> {
    let fail_each_broker =
        |verb| single_broker_scripts(cluster, &representative_brokers(cluster), verb);
    let replicas = &cluster.settings().replicas;

    match incident {
        Incident::Restart => vec![rolling_restart_script(cluster)],
        Incident::Crash => fail_each_broker("kill"),
        Incident::Unreachable => fail_each_broker("blackhole"),
        Incident::PowerLoss => fail_each_broker("blackhole")
            .iter()
            .zip(representative_brokers(cluster))
            .map(|(script, broker)| with_power_loss(script, broker))
            .collect(),
        Incident::Hang => {
            let mut followers = representative_brokers(cluster);
            followers.retain(|broker| replicas[1..].contains(broker));
            ["pause-fetch", "freeze"]
                .map(|verb| single_broker_scripts(cluster, &followers, verb))
                .concat()
        }
        Incident::Two => representative_pairs(cluster)
            .iter()
            .flat_map(|pair| {
                scripts_for_both_expiry_orders(cluster, pair, &format!("kill {}", format_ids(pair)))
            })
            .collect(),
        Incident::Zone => zone_failure_scripts(cluster, "kill"),
        Incident::Split => extend_past_metadata_refresh(zone_failure_scripts(cluster, "isolate")),
        Incident::NetworkPartition => extend_past_metadata_refresh(fail_each_broker("isolate")),
        Incident::CrashesAndPowerLoss => {
            let leader = replicas[0];
            vec![with_power_loss(
                &crashes_and_blackhole_script(cluster),
                leader,
            )]
        }
    }
}

/// One script for each of `brokers`, which fails that broker with the action `verb`.
fn single_broker_scripts(cluster: &Script, brokers: &[BrokerId], verb: &str) -> Vec<String> {
    brokers
        .iter()
        .map(|broker| script_with_sends(cluster, "", &[format!("{verb} {broker}")]))
        .collect()
}

/// Returns a script that crashes up to two followers and blackholes the leader.
fn crashes_and_blackhole_script(cluster: &Script) -> String {
    let replicas = &cluster.settings().replicas;
    let crashed = replicas[1..].iter().take(2);
    let mut faults: Vec<_> = crashed.map(|broker| format!("kill {broker}")).collect();
    faults.push(format!("blackhole {}", replicas[0]));
    script_with_sends(cluster, "", &faults)
}

/// Cuts the power of a `broker` that `script` blackholes. The step follows the next send, because
/// `power-loss` closes the producer's connection at once, while a real machine without power leaves
/// that send waiting for its timeout.
fn with_power_loss(script: &str, broker: BrokerId) -> String {
    let steps = format!("{SEND_AFTER_FAULTS}after 0ms power-loss {broker} keep=0\n");
    script.replace(SEND_AFTER_FAULTS, &steps)
}

/// Returns scripts that fail each zone with the action `verb`, such as `kill`, with the leader
/// inside the zone and outside it.
fn zone_failure_scripts(cluster: &Script, verb: &str) -> Vec<String> {
    let mut scripts = Vec::new();
    for zone in cluster.placement().zones() {
        let brokers = cluster.placement().brokers_in(zone);
        for is_inside in [true, false] {
            let mut replicas = cluster.settings().replicas.iter();
            if let Some(&leader) = replicas.find(|broker| brokers.contains(broker) == is_inside) {
                let fault = format!("{verb} zone:{zone}");
                scripts.extend(scripts_for_both_expiry_orders(
                    &with_preferred_leader(cluster, leader),
                    &brokers,
                    &fault,
                ));
            }
        }
    }
    scripts
}

/// Returns scripts that fail one broker of a zone with the action `verb`.
fn zone_member_scripts(cluster: &Script, verb: &str) -> Vec<String> {
    let mut in_zones = brokers_with_roles(cluster);
    in_zones.retain(|broker| cluster.placement().zone_of(*broker).is_some());
    let brokers = unique_by_key(in_zones, |broker| Roles::of(cluster, *broker));
    single_broker_scripts(cluster, &brokers, verb)
}

pub fn with_preferred_leader(cluster: &Script, leader: BrokerId) -> Script {
    let mut replicas = cluster.settings().replicas.clone();
    replicas.sort_by_key(|broker| *broker != leader);
    let moved = SettingsChange::of(REPLICAS, format_ids(&replicas)).try_apply(cluster);
    // Reordering valid replicas cannot fail.
    moved.unwrap_or_else(|_| cluster.clone())
}

/// A wait that is long enough for a lagging follower to leave the ISR, a session to expire and the
/// clients' requests to time out. At most one hour.
pub fn recovery_wait(settings: &Settings) -> Millis {
    let shrink = settings.replica_lag_time_max.0 + settings.lag_check_period().0;
    let clients = settings
        .request_timeout
        .max(settings.consumer_request_timeout)
        .0;
    let session = settings.session_timeout.0 + settings.session_check_period().0;

    // Round up to a multiple of five seconds, and add five more as a margin.
    let longest = shrink.max(clients).max(session);
    Millis((longest.div_ceil(5_000) + 1) * 5_000).min(Millis(3_600_000))
}

/// Returns a script that sends a record before `faults`, one just after them, and one when the
/// cluster should have recovered. `prelude` has steps to run first.
pub fn script_with_sends(cluster: &Script, prelude: &str, faults: &[String]) -> String {
    // The faults wait until the followers have learned the HW. Otherwise a consumer could be ahead
    // of the new leader's HW, get empty responses at once, and poll until the run reaches its event
    // limit.
    let at = time::print(cluster.settings().replica_fetch_wait_max.plus(Millis(100)));
    let faults = faults.join("\nafter 0ms ");
    let pause = time::print(recovery_wait(cluster.settings()));
    format!(
        "{cluster}{prelude}at 0ms produce\nat {at} {faults}\n{SEND_AFTER_FAULTS}after {pause} produce\n"
    )
}

/// Returns a script for `fault`, which fails `brokers`. Kafka expires sessions in no fixed order,
/// so if several brokers fail, a second script delays the heartbeats of the lowest id, whose
/// session would otherwise expire first.
fn scripts_for_both_expiry_orders(
    cluster: &Script,
    brokers: &[BrokerId],
    fault: &str,
) -> Vec<String> {
    let mut preludes = vec![String::new()];
    if brokers.len() > 1
        && let Some(lowest) = brokers.iter().min()
    {
        let latency = time::print(cluster.settings().link_latency.plus(Millis(1)));
        preludes.push(format!("at 0ms slow {lowest} controller {latency}\n"));
    }

    let script = |prelude: &String| script_with_sends(cluster, prelude, &[fault.to_owned()]);
    preludes.iter().map(script).collect()
}

fn extend_past_metadata_refresh(scripts: Vec<String>) -> Vec<String> {
    let extended = |script: String| {
        let longer = format!("{script}{METADATA_REFRESH_STEP}");
        // Skip the step if it is invalid, which happens when long timeouts already take the script
        // past the step's time.
        if Script::parse(&longer).is_ok() {
            longer
        } else {
            script
        }
    };
    scripts.into_iter().map(extended).collect()
}

fn rolling_restart_script(cluster: &Script) -> String {
    let replicas = &cluster.settings().replicas;
    let down = time::print(RESTART_DOWNTIME);
    let all = format_ids(replicas);
    let restart = |broker| {
        format!(
            "then stop {broker}\nafter 0ms produce\nafter {down} start {broker}\nafter 0ms await-isr {all}\n"
        )
    };

    let restarts: String = replicas.iter().map(restart).collect();
    format!("{cluster}at 0ms produce\n{restarts}then produce\n")
}

/// A broker's roles. Brokers with the same roles are interchangeable in a failure.
#[derive(Default, PartialEq, Eq, PartialOrd, Ord)]
struct Roles {
    is_preferred_leader: bool,
    is_replica: bool,
    is_voter: bool,
    serves_consumer: bool,
}

impl Roles {
    fn of(cluster: &Script, broker: BrokerId) -> Roles {
        let settings = cluster.settings();
        Roles {
            is_preferred_leader: settings.replicas[0] == broker,
            is_replica: settings.replicas.contains(&broker),
            is_voter: cluster
                .placement()
                .voters()
                .contains(&Voter::Broker(broker)),
            serves_consumer: settings.consumer_reads_from == Some(broker),
        }
    }
}

/// The brokers whose failure matters: the replicas first, then any other broker that is a voter or
/// serves the consumer.
fn brokers_with_roles(cluster: &Script) -> Vec<BrokerId> {
    let settings = cluster.settings();
    let spare = settings
        .brokers
        .iter()
        .filter(|id| !settings.replicas.contains(id))
        .filter(|id| Roles::of(cluster, **id) != Roles::default());
    settings.replicas.iter().chain(spare).copied().collect()
}

/// One broker for each combination of [`Roles`]. Brokers without a role are left out.
fn representative_brokers(cluster: &Script) -> Vec<BrokerId> {
    unique_by_key(brokers_with_roles(cluster), |broker| {
        Roles::of(cluster, *broker)
    })
}

/// One pair of brokers for each distinct pair of [`Roles`]. If only one broker has a role, returns
/// that broker alone.
fn representative_pairs(cluster: &Script) -> Vec<Vec<BrokerId>> {
    let brokers = brokers_with_roles(cluster);
    if brokers.len() == 1 {
        return vec![brokers];
    }

    let mut pairs = Vec::new();
    for (index, &first) in brokers.iter().enumerate() {
        for &second in &brokers[index + 1..] {
            pairs.push(vec![first, second]);
        }
    }
    unique_by_key(pairs, |pair| {
        [Roles::of(cluster, pair[0]), Roles::of(cluster, pair[1])]
    })
}

fn unique_by_key<T, K: Ord>(mut items: Vec<T>, key: impl Fn(&T) -> K) -> Vec<T> {
    let mut seen = std::collections::BTreeSet::new();
    items.retain(|item| seen.insert(key(item)));
    items
}
