//! Definitions of the Kafka terms that the UI explains in place.

use crate::{Key, Text};

macro_rules! glossary {
    ($($id:literal => $key:ident,)*) => {
        pub const IDS: &[&str] = &[$($id),*];

        /// The definition of a term, starting with its full name.
        pub fn definition(text: &Text, id: &str) -> Option<String> {
            let key = match id {
                $($id => Key::$key,)*
                _ => return None,
            };
            Some(text.fill(key, &[]))
        }
    };
}

glossary! {
    "isr" => GlossaryIsr,
    "hw" => GlossaryHw,
    "leo" => GlossaryLeo,
    "lso" => GlossaryLso,
    "elr" => GlossaryElr,
    "epoch" => GlossaryEpoch,
    "fenced" => GlossaryFenced,
    "leader" => GlossaryLeader,
    "follower" => GlossaryFollower,
    "replica" => GlossaryReplica,
    "offset" => GlossaryOffset,
    "broker" => GlossaryBroker,
    "partition" => GlossaryPartition,
    "controller" => GlossaryController,
    "fetch" => GlossaryFetch,
    "committed" => GlossaryCommitted,
    "truncation" => GlossaryTruncation,
    "acks" => GlossaryAcks,
    "min-isr" => GlossaryMinIsr,
    "unclean-election" => GlossaryUncleanElection,
    "idempotence" => GlossaryIdempotence,
    "purgatory" => GlossaryPurgatory,
    "isr-metrics" => GlossaryIsrMetrics,
    "fetch-size" => GlossaryFetchSize,
    "read-committed" => GlossaryReadCommitted,
    "kraft" => GlossaryKraft,
    "lag-limit" => GlossaryLagLimit,
    "leader-and-isr" => GlossaryLeaderAndIsr,
    "split-brain" => GlossarySplitBrain,
    "follower-reads" => GlossaryFollowerReads,
}
