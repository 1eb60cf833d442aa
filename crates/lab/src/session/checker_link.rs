//! Builds links from the lab to the What if page.

use highwater_core::scenario::Script;

use crate::link::query::encode;

/// Name prefixes of the settings that only tune the simulation of one script. The What if page runs
/// its own scripts, so links to it omit these settings.
const OMITTED_SETTING_PREFIXES: [&str; 6] = [
    "isr",
    "settle",
    "producer.metadata",
    "link.",
    "metadata.",
    "record.bytes",
];

/// Builds the query that passes a script's cluster and client settings to the What if page, such as
/// `?replicas=1,2,3,4&client=sarama`. Empty if there are none to pass.
pub fn query(script: &Script) -> String {
    let mut query = "?".to_owned();
    let text = script.to_string();
    for pair in text.lines().filter_map(|line| line.strip_prefix("set ")) {
        let name = pair.split('=').next().unwrap_or_default();
        // `fetch` is not among the prefixes, where it would also match `fetch.max.wait.ms`.
        let is_omitted = name == "fetch"
            || OMITTED_SETTING_PREFIXES
                .iter()
                .any(|prefix| name.starts_with(prefix));
        if !is_omitted {
            encode(&mut query, pair);
            query.push('&');
        }
    }

    // Remove the last `&`, or the `?` of an empty query.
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
