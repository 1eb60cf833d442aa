//! The words that explain a drawing: notes beside what they name, and entries of a legend.

use highwater_core::kafka::ids::Millis;

use super::incidents::LabelledBar;
use super::series::Point;
use super::strips::State;

/// A label inside a plot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// The full text, then any shorter one.
    pub wordings: Vec<String>,
    pub class: String,
    /// The period that the note is about.
    pub interval: (Millis, Millis),
    /// The plotted value that it is about, or `None` for the plot's whole height.
    pub value: Option<u64>,
    /// Whether it is left out if it is wider than its period.
    pub must_fit: bool,
    /// Whether it takes no place in the plot, like a label that live play would have to keep moving.
    pub is_off_plot: bool,
    /// Its sample in the legend, where it goes if the plot has no room. Without one it is dropped.
    pub sample: Option<Sample>,
}

impl Note {
    pub fn at(point: Point, label: String, class: &str) -> Note {
        Note {
            wordings: vec![label],
            class: class.to_owned(),
            interval: (point.from, point.to),
            value: Some(point.value),
            must_fit: false,
            is_off_plot: false,
            sample: None,
        }
    }

    pub fn of_band(band: &LabelledBar) -> Note {
        Note {
            wordings: vec![band.label.clone()],
            class: band.class.to_owned(),
            interval: band.intervals[band.labelled],
            value: None,
            must_fit: false,
            is_off_plot: false,
            sample: Some(Sample::Band(band.class)),
        }
    }

    /// Whether it names a band or a gap, and not a plotted value.
    pub fn is_of_period(&self) -> bool {
        self.value.is_none() || self.must_fit
    }

    pub fn legend_entry(&self) -> Option<LegendEntry> {
        Some(self.sample.clone()?.named(self.wordings.last()?))
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LegendEntry {
    pub name: String,
    pub sample: Sample,
}

/// The drawing before a name in a legend.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sample {
    None,
    /// SVG path data relative to the sample's centre, and its CSS class.
    Shape(&'static str, String),
    /// The shading of a period, with its CSS class.
    Band(&'static str),
    State(State),
}

impl Sample {
    pub fn line(class: &str) -> Sample {
        Sample::Shape("m-8 0h14", class.to_owned())
    }

    pub fn named(self, name: &str) -> LegendEntry {
        LegendEntry {
            name: name.to_owned(),
            sample: self,
        }
    }
}
