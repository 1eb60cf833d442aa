//! The model of one run in Charts.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_i18n::Text;
use highwater_summary::Service;
use highwater_summary::scenes::has_steady_traffic;

use super::incidents::LabelledBar;
use super::passages::Passages;
use super::upcoming::UpcomingStep;
use super::{ClientTrack, LagTrack, Lags, Ribbon, Scope};
use crate::view::{Panel, Source};

/// The four tracks of one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tracks {
    pub(super) name: String,
    pub brokers: Vec<Ribbon>,
    pub acks: ClientTrack,
    pub lag: LagTrack,
    pub reads: ClientTrack,
    /// The time up to which the run is drawn.
    pub(super) end: Millis,
    /// The usual time between two sends, if they are steady.
    pub(super) interval: Option<Millis>,
    pub(super) upcoming: Vec<UpcomingStep>,
    /// The incidents above a lesson's lanes.
    pub(super) incidents: Vec<LabelledBar>,
    /// The brokers' states and the incidents as phrases, for screen readers.
    pub(super) history: Vec<String>,
}

impl Tracks {
    pub(super) fn new(
        source: &Source<'_>,
        passages: &Passages,
        brokers: &[BrokerId],
        scope: Scope,
        text: &Text,
    ) -> Tracks {
        let timeline = source.timeline;
        let client = |service| ClientTrack::new(service, source, passages, scope, text);
        let reads = client(Service::Reads);

        // The brief lag after each send is noise under traffic, but all that a few sends cause.
        let lags_of = if reads.has_bars() {
            Lags::exact
        } else {
            Lags::levelled
        };
        let lags: Vec<Lags> = brokers.iter().map(|id| lags_of(timeline, *id)).collect();
        let ribbons: Vec<Ribbon> = (0..brokers.len())
            .map(|index| Ribbon::of_broker(source, brokers[index], index, &lags[index].leo, text))
            .collect();

        let has_interval = has_steady_traffic(source.run);
        Tracks {
            name: source.name.clone(),
            acks: client(Service::Writes),
            lag: LagTrack::new(source, &ribbons, lags, reads.has_bars(), scope, text),
            reads,
            brokers: ribbons,
            end: scope.form.now(source),
            interval: has_interval.then_some(timeline.progress.interval),
            upcoming: Vec::new(),
            incidents: Vec::new(),
            history: Vec::new(),
        }
    }

    /// The producer's or the consumer's track.
    pub fn client(&self, panel: Panel) -> Option<&ClientTrack> {
        match panel {
            Panel::Acks => Some(&self.acks),
            Panel::Lag => None,
            Panel::Visibility => Some(&self.reads),
        }
    }

    /// A track's data as labelled bars. Empty if there are too many sends.
    pub(super) fn rows(&self, panel: Panel) -> &[LabelledBar] {
        self.client(panel).map_or(&self.lag.rows, |it| &it.rows)
    }

    /// The HW's ribbon, and then the brokers'.
    pub(super) fn ribbons(&self) -> impl Iterator<Item = &Ribbon> {
        [&self.lag.hw].into_iter().chain(&self.brokers)
    }
}
