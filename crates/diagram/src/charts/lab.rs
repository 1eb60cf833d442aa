//! The lab's form of Charts, which also has to explain short scripts in a wide and low panel.

use highwater_i18n::{Text, say};
use highwater_summary::scenes::{Scene, has_steady_traffic};

use super::fold::{Fold, long_gap};
use super::lags::Lags;
use super::{ChartSize, Charts};
use crate::steps::labels::duration;
use crate::view::Source;

impl Charts {
    /// Adapts the charts of `sources` to the lab's panel, for [`Charts::svg_within`]. `scenes` are
    /// those of all runs.
    pub fn in_lab<'a>(
        mut self,
        sources: &[Source<'_>],
        scenes: impl Iterator<Item = &'a Scene>,
        text: &Text,
    ) -> Charts {
        self.is_in_lab = true;
        if self.form.is_live() || sources.iter().any(|it| has_steady_traffic(it.run)) {
            return self;
        }

        let scenes = scenes.map(|scene| (scene.start.at, scene.end.at));
        self.fold = long_gap(scenes.collect(), self.range).map(|times| {
            let wait = duration(times.1.since(times.0));
            let labels = [say!(text, TimelineLater, wait = wait.clone()), wait];
            Fold { times, labels }
        });

        // The brief lag after each send is noise under traffic, but all that a few sends cause.
        if self.shows_each_send() {
            for (side, source) in self.sides.iter_mut().zip(sources) {
                for strip in &mut side.strips {
                    if let Some(broker) = strip.broker {
                        strip.lags = Lags::exact(source.timeline, broker);
                    }
                }
            }
        }
        self
    }

    /// Whether these are the lab's charts of so few sends that each can have a bar.
    pub(super) fn shows_each_send(&self) -> bool {
        self.is_in_lab && self.has_bars(ChartSize::default())
    }
}
