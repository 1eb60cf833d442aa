//! Builds links from the lab to the What if page.

use highwater_core::scenario::Script;

use crate::link::query::encode;

/// Links to the What if page omit the settings with these name prefixes. They only affect how one script is simulated, and
/// that page runs its own scripts.
const OMITTED_SETTING_PREFIXES: [&str; 6] = [
    "isr",
    "settle",
    "producer.metadata",
    "link.",
    "metadata.",
    "record.bytes",
];

/// Builds the URL query that opens the What if page with a script's settings, except `fetch` and others that only affect
/// how one script is simulated. Returns an empty string if the script sets nothing else.
pub fn query(script: &Script) -> String {
    let mut query = "?".to_owned();
    let text = script.to_string();
    for pair in text.lines().filter_map(|line| line.strip_prefix("set ")) {
        let name = pair.split('=').next().unwrap_or_default();
        let is_omitted = name == "fetch"
            || OMITTED_SETTING_PREFIXES
                .iter()
                .any(|prefix| name.starts_with(prefix));
        if !is_omitted {
            encode(&mut query, pair);
            query.push('&');
        }
    }
    query.pop();
    query
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_cluster_and_the_client_are_passed_on() {
        let of = |text| query(&Script::parse(text).expect("a script"));
        assert_eq!(of("set fetch=manual link.latency=4ms"), "");
        assert_eq!(
            of("set rf=4 elr=off voters=1,2,3 client=sarama isr=manual"),
            "?replicas=1,2,3,4&eligible.leader.replicas=off&client=sarama&voters=1,2,3"
        );
    }
}
