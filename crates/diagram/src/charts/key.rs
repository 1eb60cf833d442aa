//! Explains the strips to a newcomer: their abbreviations, and who wins an unclean election.

use highwater_i18n::{Text, say};

use super::elections::{ElectionMark, ElectionMarkKind};
use super::notes::{LegendEntry, Sample};
use super::strips::{State, Strip};

/// Returns an entry for each term that `strips` and `elections` use, most important first.
pub fn entries(strips: &[Strip], elections: &[ElectionMark], text: &Text) -> Vec<LegendEntry> {
    let shows = |state| strips.iter().any(|strip| strip.shows(state));
    let election = |kind| elections.iter().find(|mark| mark.kind == kind);

    let mut entries = Vec::new();
    if shows(State::BelowMinIsr) {
        entries.push(Sample::None.named(&say!(text, StoryKeyIsr)));
    }
    if shows(State::InElr) || election(ElectionMarkKind::FromElr).is_some() {
        entries.push(Sample::None.named(&say!(text, StoryKeyElr)));
    }

    // The entry names a marker, so it must hold for every election that has that marker.
    let unclean = |is_first_live| election(ElectionMarkKind::Unclean { is_first_live });
    if let (Some(mark), None) = (unclean(true), unclean(false)) {
        entries.push(mark.sample().named(&say!(text, ChartFirstLiveWins)));
    }
    entries
}
