//! The charts in words, for screen readers.

use highwater_i18n::{Text, say};

use super::{Charts, Tracks};
use crate::side::Side;
use crate::view::Panel;

impl Charts {
    /// Describes `shown`, or else every run, for screen readers: the incidents, and each track's
    /// facts.
    pub fn describe(&self, shown: Option<Side>, text: &Text) -> String {
        self.describe_with(&self.panels, shown, text)
    }

    /// Like [`Charts::describe`], without the figures that change in every frame of live play.
    pub fn describe_incidents(&self, shown: Option<Side>, text: &Text) -> String {
        self.describe_with(&[], shown, text)
    }

    fn describe_with(&self, panels: &[Panel], shown: Option<Side>, text: &Text) -> String {
        let describe_run = |side| {
            let run = self.tracks(side);
            let summary = |panel: &Panel| {
                let facts = match run.client(*panel) {
                    _ if self.form.is_lanes() && self.allows_bars() => run.describe_bars(*panel),
                    Some(client) => client.describe(),
                    None => run.lag.describe(),
                };
                detail(text, panel.title(text), &facts.join(", "))
            };
            let parts = run.history.iter().cloned();
            let parts: Vec<String> = parts.chain(panels.iter().map(summary)).collect();
            detail(text, run.name.clone(), &parts.join("; "))
        };
        let runs: Vec<String> = self.sides(shown).into_iter().map(describe_run).collect();
        runs.join("; ")
    }
}

impl Tracks {
    /// The labels of a lane's bars and outages, for screen readers.
    fn describe_bars(&self, panel: Panel) -> Vec<&str> {
        let outages = self.client(panel).into_iter().flat_map(|it| &it.outages);
        let bars = self.rows(panel).iter().chain(outages);
        bars.map(|bar| bar.label.as_str()).collect()
    }
}

/// "Name: details", or the one of them that is not empty.
fn detail(text: &Text, name: String, details: &str) -> String {
    if name.is_empty() || details.is_empty() {
        return name + details;
    }
    say!(text, TimelineDetail, a = name, b = details.to_owned())
}
