//! Builds the Story view's legend.

use highwater_i18n::{Key, Text};

use super::{Role, Story, StoryRow, StoryTerm};
use crate::marks::{CellStyle, LegendEntry, LegendSample, RecordMark};
use crate::part::{FigurePart, Parts};
use crate::view::Panel;

impl Story {
    /// Returns an entry for each symbol and notation that is drawn: in the columns of `panels`, and
    /// in the rows whose index `is_folded` does not accept.
    pub fn legend(
        &self,
        text: &Text,
        panels: Parts,
        is_folded: &dyn Fn(usize) -> bool,
    ) -> Vec<LegendEntry> {
        if !self.parts.has(FigurePart::Legend) {
            return Vec::new();
        }

        let rows: Vec<&StoryRow> = self
            .rows
            .iter()
            .enumerate()
            .filter_map(|(index, row)| (!is_folded(index)).then_some(&**row))
            .collect();
        let with_logs: &[&StoryRow] = if panels.has(Panel::Lag) { &rows } else { &[] };
        let cells = || with_logs.iter().flat_map(|row| &row.replicas);

        let clients = rows
            .iter()
            .flat_map(|row| {
                [
                    (Panel::Acks, &row.producer),
                    (Panel::Visibility, &row.consumer),
                ]
            })
            .filter(|(panel, _)| panels.has(*panel));
        let broker_styles = cells().map(|cell| CellStyle {
            is_broker: true,
            line: cell.line,
            fill: cell.fill,
        });
        let client_styles = clients.map(|(_, cell)| CellStyle {
            is_broker: false,
            line: cell.line,
            fill: cell.fill(),
        });
        let mut entries = LegendEntry::for_cells(text, &mut broker_styles.chain(client_styles));

        let blocks = || cells().flat_map(|cell| &cell.blocks);
        // A stopped broker's records have the colour of their cell, which the legend already
        // explains.
        let marks = blocks()
            .filter_map(|block| block.mark)
            .filter(|mark| *mark != RecordMark::Offline);
        entries.extend(LegendEntry::for_record_marks(text, marks));

        let headings = || rows.iter().map(|row| &row.heading);
        let mentions = |term| headings().any(|heading| heading.terms.contains(&term));
        let has_lag = |is_harmful| {
            let mut lags = cells().filter_map(|cell| cell.lag.as_ref());
            lags.any(|lag| lag.contributes_to_loss == is_harmful)
        };
        // The number of a row with a loss is red, even if the row is also a cause.
        let has_cause = headings().any(|heading| heading.is_cause && heading.role != Role::Loss);

        let note = |is_used, key| (is_used, LegendSample::Notation, key);
        let others = [
            (has_lag(false), LegendSample::LagBar, Key::StoryKeyLag),
            (
                has_lag(true),
                LegendSample::HarmfulLagBar,
                Key::StoryKeyStaleHw,
            ),
            (has_cause, LegendSample::Cause, Key::StoryKeyCause),
            if text.has_record_offsets() {
                note(blocks().next().is_some(), Key::StoryKeyAllOffsets)
            } else {
                note(blocks().any(|block| block.is_initial), Key::StoryKeyOffsets)
            },
            note(
                blocks().any(|block| block.epoch.is_some()),
                Key::StoryKeyEpoch,
            ),
            note(mentions(StoryTerm::Isr), Key::StoryKeyIsr),
            note(mentions(StoryTerm::Elr), Key::StoryKeyElr),
            note(
                cells().any(|cell| !(cell.offsets.is_empty() && cell.reported_leo.is_empty())),
                Key::StoryKeyLeo,
            ),
        ];
        entries.extend(LegendEntry::for_drawn_samples(text, &others));
        LegendEntry::merge(entries)
    }
}
