//! The step words of the notation, and the keys that each accepts.

use serde_json::Value;

/// Keys that any step may have: comments, run selectors and expectations.
const ALWAYS: &[&str] = &[
    "do", "t", "case", "mode", "version", "note", "notes", "also", "why", "contrast",
];

/// A word and its keys.
type Word = (&'static str, &'static [&'static str]);

const WORDS: &[Word] = &[
    (
        "produce",
        &[
            "n",
            "acks",
            "to_broker",
            "id",
            "producer",
            "seq",
            "retry_of",
            "timeout_ms",
            "drop_response",
        ],
    ),
    (
        "retry",
        &[
            "of",
            "acks",
            "to_broker",
            "id",
            "timeout_ms",
            "drop_response",
        ],
    ),
    (
        "follower_fetch",
        &["broker", "times", "from", "deliver_response"],
    ),
    ("zombie_fetch", &["broker", "times", "epoch", "leader"]),
    ("pause_fetch", &["broker", "with_writes"]),
    ("resume_fetch", &["broker"]),
    ("stop_clean", &["broker"]),
    ("kill", &["broker"]),
    ("fence", &["broker"]),
    ("unfence", &["broker"]),
    ("isolate_from_followers", &["broker"]),
    ("catch_up", &["broker"]),
    ("start_follow", &["broker"]),
    ("restart", &["broker"]),
    ("make_zombie", &["broker"]),
    ("cut_controller", &["broker"]),
    ("heal_controller", &["broker"]),
    ("release_alter_partition", &["broker"]),
    ("await_unfenced", &["broker"]),
    ("isr_check", &["broker"]),
    ("power_loss", &["broker", "keep_leo"]),
    ("start", &["broker", "unclean_registration", "wait"]),
    ("isolate", &["broker", "brokers"]),
    ("heal", &["broker", "brokers"]),
    ("fetch_delay", &["broker", "ms"]),
    ("set_fetch_rate", &["broker", "records_per_s"]),
    ("drop_next_response", &[]),
    ("deliver_alter_partition", &[]),
    ("kill_controller", &["broker"]),
    ("start_controller", &["broker"]),
    ("txn_begin", &[]),
    ("delay_alter_partition", &["add", "broker"]),
    ("elect", &["type", "winner", "epoch"]),
    ("isr_shrink", &["to"]),
    ("await_isr", &["to"]),
    ("await_ack", &["id"]),
    ("advance_ms", &["ms", "writes"]),
    ("wait", &["ms"]),
    ("set_config", &["set"]),
    ("loop", &["every_ms", "for_ms", "body"]),
    ("consumer_fetch", OF_A_CONSUMER),
    ("consume", OF_A_CONSUMER),
    ("list_offset_latest", &["read_committed"]),
    ("end_offset_for_epoch", &["epoch", "broker"]),
    ("txn_produce", &["n"]),
    ("txn_end", &["commit"]),
];

const OF_A_CONSUMER: &[&str] = &[
    "from_replica",
    "from_broker",
    "offset",
    "epoch",
    "leader_epoch",
    "read_committed",
];

/// Rejects an unknown word or key, listing the known ones.
pub(super) fn check(word: &str, keys: impl Iterator<Item = impl AsRef<str>>) -> Result<(), String> {
    let Some((_, own)) = WORDS.iter().find(|(name, _)| *name == word) else {
        let known: Vec<&str> = WORDS.iter().map(|(name, _)| *name).collect();
        return Err(unknown("op", word, &known));
    };
    for key in keys {
        let key = key.as_ref();
        if !ALWAYS.contains(&key) && !own.contains(&key) && !key.starts_with("expect") {
            let known: Vec<&str> = own.iter().copied().chain(["expect"]).collect();
            return Err(unknown("key", key, &known));
        }
    }
    Ok(())
}

/// The canonical name of a word. The notation has several synonyms, especially for controller
/// outages.
pub(super) fn usual<'a>(word: &'a str, raw: &Value) -> &'a str {
    const BACK: &[&str] = &["start", "heal", "restore", "resume", "back", "up"];
    let of_controllers = |part: &str| matches!(part, "controller" | "controllers" | "quorum");
    let known = WORDS.iter().any(|(name, _)| *name == word);
    let broker = raw.get("broker");
    let is_controller = |name: &Value| name.as_str().is_some_and(of_controllers);
    if !broker.is_some_and(is_controller) {
        // With a broker, the word refers to that broker's link to the controllers.
        let named = broker.is_some();
        if named || !word.split('_').any(of_controllers) || (known && !word.starts_with("heal")) {
            return word;
        }
    }
    if word.split('_').any(|part| BACK.contains(&part)) {
        "start_controller"
    } else {
        "kill_controller"
    }
}

/// The error for an unknown word, with the known ones.
pub(super) fn unknown(what: &str, found: &str, known: &[&str]) -> String {
    format!(
        "unknown {what} {found}; expected one of {}",
        known.join(", ")
    )
}
