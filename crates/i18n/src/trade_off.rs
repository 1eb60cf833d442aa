//! Says what run B gains and costs compared with run A.

use highwater_summary::trade_off::{Amount, Change, Metric};

use crate::impact::duration;
use crate::{Arg, Key, Text, say};

/// One sentence for the gains and one for the costs, or `None` if nothing changed.
pub fn sentences(text: &Text, changes: &[Change]) -> Option<String> {
    let listed = |better: bool| {
        let matching = changes
            .iter()
            .filter(|change| (change.b < change.a) == better);
        matching
            .map(|change| describe(text, change))
            .reduce(|a, b| say!(text, ListMore, a = a, b = b))
    };
    let gains = listed(true).map(|list| say!(text, TradeGains, list = list));
    let costs = listed(false).map(|list| say!(text, TradeCosts, list = list));
    (!changes.is_empty()).then(|| text.sentences(gains.into_iter().chain(costs)))
}

fn describe(text: &Text, change: &Change) -> String {
    let name = Arg::Said(match change.metric {
        Metric::Lost => Key::TradeLost,
        Metric::Duplicated => Key::TradeDuplicated,
        Metric::Reordered => Key::TradeReordered,
        Metric::Skipped => Key::TradeSkipped,
        Metric::Unacknowledged => Key::TradeUnacknowledged,
        Metric::Downtime => Key::TradeDowntime,
        Metric::AckWait => Key::TradeAckWait,
        Metric::HiddenTime => Key::TradeHidden,
    });
    let [a, b] = [change.a, change.b].map(|amount| match amount {
        Amount::Records(count) => count.to_string(),
        Amount::Time(time) => duration(time),
        Amount::Unending => say!(text, TradeUnending),
    });
    say!(text, TradeChange, name = name, a = a, b = b)
}
