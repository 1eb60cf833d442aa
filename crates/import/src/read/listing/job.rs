//! Tells brokers by their names from one-off jobs, such as `kafka-init`, which are meant to end.

const VERBS: [&str; 6] = ["init", "setup", "create", "provision", "migrate", "seed"];
const NOUNS: [&str; 10] = [
    "job",
    "topic",
    "topics",
    "initializer",
    "creator",
    "provisioner",
    "provisioning",
    "migration",
    "migrations",
    "seeder",
];
const SERVER_WORDS: [&str; 5] = ["kafka", "broker", "controller", "node", "zookeeper"];
const SEPARATORS: [char; 4] = ['-', '_', '.', '/'];

/// Counts the names whose last word shows a broker, unlike `kafka-ui`. Strimzi's examples end in
/// `pool-a` and `dual-role`. Controllers count only if nothing else does.
pub fn count_brokers(names: &[&str]) -> usize {
    let is_word = |it: &&str| it.len() > 1 && !is_random(it) && it.parse::<u32>().is_err();
    let mut brokers = 0;
    let mut controllers = 0;
    for name in names {
        let mut words = name.split(SEPARATORS).filter(is_word);
        let last = words.next_back().unwrap_or_default();
        match last.trim_end_matches(char::is_numeric) {
            _ if words.any(|word| is_verb(word, name)) => {}
            "kafka" | "broker" | "brokers" | "pool" | "role" => brokers += 1,
            "controller" | "node" if name.contains("kafka") => controllers += 1,
            _ => {}
        }
    }
    if brokers == 0 { controllers } else { brokers }
}

/// Whether a Compose service is a job, such as `kafka-topics` or `init-kafka`. A numbered service is
/// more likely a broker.
pub fn is_service(name: &str) -> bool {
    let has_verb = name.split(SEPARATORS).any(|word| is_verb(word, name));
    ends_in_job_word(name) || (has_verb && !name.ends_with(|c: char| c.is_ascii_digit()))
}

/// Whether a container is a job. Only the last word before Compose's replica number counts, because
/// the others may be the project's name.
pub fn is_container(name: &str) -> bool {
    ends_in_job_word(without_suffix(name, |word| word.parse::<u32>().is_ok()))
}

/// Whether a pod is a job's.
pub fn is_pod(name: &str) -> bool {
    ends_in_job_word(without_suffix(name, |it| it.len() == 5 && is_random(it)))
}

/// Kubernetes appends five or more random characters to a pod's name, without vowels.
fn is_random(word: &str) -> bool {
    word.len() >= 5 && !word.contains(['a', 'e', 'i', 'o', 'u'])
}

fn without_suffix(name: &str, is_suffix: impl Fn(&str) -> bool) -> &str {
    match name.rsplit_once(SEPARATORS) {
        Some((rest, last)) if is_suffix(last) => rest,
        _ => name,
    }
}

fn ends_in_job_word(name: &str) -> bool {
    let last = name.rsplit(SEPARATORS).next().unwrap_or_default();
    is_verb(last, name) || NOUNS.contains(&last) || name.ends_with("set-up")
}

/// A seed is also the first node of a cluster, so `db-seed` is a job but `kafka-seed` may be none.
fn is_verb(word: &str, name: &str) -> bool {
    let names_server = SERVER_WORDS.iter().any(|server| name.contains(server));
    VERBS.contains(&word) && !(word == "seed" && names_server)
}
