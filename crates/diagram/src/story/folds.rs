//! Which scenes a story leaves out, and the line that stands for them.
//!
//! A scene is hidden in one of two ways. A *folded* scene has a row, which the view hides to save
//! height. An *omitted* scene has no row, because the story exceeds its row limit; the next row
//! counts it. So the scenes hidden above a visible row include that row's omitted ones.

use highwater_core::kafka::ids::Millis;
use highwater_i18n::{Text, say};
use highwater_summary::scenes::LONG_PAUSE;

use super::{ReplicaCell, Role, Story, StoryRow};
use crate::picture::TextStyle;
use crate::side::Side;
use crate::steps::Tone;
use crate::steps::labels::duration;

/// The title of a hidden scene.
struct FoldedTitle<'a> {
    text: &'a str,
    /// `None`, which is the least, for a scene that has no row.
    importance: Option<Importance>,
}

/// Ranks hidden scenes. The fields are compared in order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Importance {
    is_incident: bool,
    is_cause: bool,
    role: Role,
}

fn has_initial_records(row: &StoryRow) -> bool {
    let mut blocks = row.replicas.iter().flat_map(|cell| &cell.blocks);
    blocks.any(|block| block.is_initial)
}

impl Story {
    /// Returns the row indexes from least to most important, which is the order in which a small
    /// widget hides rows. A scene's rows for A and B stay together, because a comparison is about
    /// their contrast.
    pub fn rows_by_ascending_importance(&self) -> Vec<usize> {
        let ranks = self.row_ranks();
        let mut order: Vec<usize> = (0..self.rows.len()).collect();
        order.sort_by_cached_key(|&index| {
            let scene = self.rows[index].heading.number;
            let rows = self.rows.iter().zip(&ranks);
            let of_scene = rows.filter(|(row, _)| row.heading.number == scene);
            let scene_rank = of_scene.map(|(_, rank)| *rank).max();
            (scene_rank, scene, ranks[index])
        });
        order
    }

    /// The importance of each row on its own. A higher rank is folded later.
    fn row_ranks(&self) -> Vec<u8> {
        let last = self.rows.last().map(|row| row.heading.number);
        let loss = self
            .rows
            .iter()
            .position(|row| row.heading.role == Role::Loss);
        let is_before_loss = |index| loss.is_none_or(|loss| index < loss);
        let deciding_fault = (0..self.rows.len())
            .rfind(|&index| self.rows[index].heading.is_fault && is_before_loss(index));

        let rank = |index: usize| {
            let row = &self.rows[index];
            let labels = &row.producer.labels;
            let has_ack = labels.iter().any(|label| label.tone == Tone::Acked);
            let has_failure = labels.iter().any(|label| label.tone == Tone::Warning);
            let drops_records = row.replicas.iter().any(ReplicaCell::drops_records);
            match row.heading.role {
                Role::Loss => 7,
                _ if Some(index) == deciding_fault => 6,
                Role::Cause if is_before_loss(index) && drops_records => 5,
                _ if Some(row.heading.number) == last => 4,
                Role::AckOfLost => 3,
                // Rank a cause higher if it precedes the first loss, because later causes add
                // little to the explanation.
                Role::Cause if is_before_loss(index) && row.heading.is_fault => 2,
                // Without this row, records would vanish from a log unexplained.
                _ if drops_records => 2,
                // The author's own numbers are the premise of the other rows.
                _ if index == 0 && has_initial_records(row) => 2,
                _ if has_failure && loss.is_none() => 2,
                Role::Cause => 1,
                Role::Context => u8::from(has_ack),
            }
        };
        (0..self.rows.len()).map(rank).collect()
    }

    /// Describes the scenes between the row at `index` and the previous row that is not folded,
    /// such as "5 scenes over 30 s: Broker 2 crashes · Broker 1 crashes · …". It names the most
    /// important scene, and others while the line fits `width` px.
    ///
    /// `index` may be the number of rows, for the scenes after the last visible one. Returns `None`
    /// if no scene is hidden.
    pub fn describe_fold(
        &self,
        text: &Text,
        index: usize,
        is_folded: impl Fn(usize) -> bool,
        width: u32,
    ) -> Option<String> {
        let first = index - (0..index).rev().take_while(|row| is_folded(*row)).count();
        let (n, titles) = self.hidden_scenes(first, index);

        let times = self.folded_times(first, index);
        let line = |named: &[usize]| {
            let in_order = (0..titles.len()).filter(|position| named.contains(position));
            let mut list: Vec<&str> = in_order.map(|position| titles[position].text).collect();
            // A scene of a comparison can have a row for each run.
            list.dedup();
            if named.len() < n {
                list.push("…");
            }
            fold_line(text, n, times, &list.join(" · "))
        };

        let mut order: Vec<usize> = (0..titles.len()).collect();
        // Among equally important scenes, short titles come first, so that the line names more of
        // them.
        order.sort_by_cached_key(|&position| {
            let title = &titles[position];
            (std::cmp::Reverse(title.importance), title.text.len())
        });

        let mut named = vec![*order.first()?];
        for &position in &order[1..] {
            named.push(position);
            if TextStyle::BODY.font.width(&line(&named)) > width {
                named.pop();
            }
        }
        Some(line(&named))
    }

    /// Counts the rows from `first` up to `end` and the scenes omitted around them, and lists the
    /// titles that are known.
    fn hidden_scenes(&self, first: usize, end: usize) -> (usize, Vec<FoldedTitle<'_>>) {
        let mut count = 0;
        let mut titles = Vec::new();
        for (index, row) in self.rows.iter().enumerate().take(end + 1).skip(first) {
            if row.omitted > 0 {
                count += row.omitted;
                titles.push(FoldedTitle {
                    text: &row.first_omitted_title,
                    importance: None,
                });
            }
            if index < end {
                let heading = &row.heading;
                count += 1;
                titles.push(FoldedTitle {
                    text: &heading.title,
                    importance: Some(Importance {
                        is_incident: !heading.is_routine,
                        is_cause: heading.is_cause,
                        role: heading.role,
                    }),
                });
            }
        }
        (count, titles)
    }

    /// The role of the broker in `column`, if the row at `index` leaves it out because a folded row
    /// just above has named it.
    pub fn role_named_in_fold(
        &self,
        index: usize,
        column: usize,
        is_folded: &dyn Fn(usize) -> bool,
    ) -> Option<&str> {
        let row = self.rows.get(index)?;
        if !row.replicas.get(column)?.role.is_empty() {
            return None;
        }

        // In a comparison, the rows of the other run do not count.
        (0..index)
            .rev()
            .map(|above| (above, &self.rows[above]))
            .filter(|(_, above)| {
                let sides = above.heading.side.zip(row.heading.side);
                sides.is_none_or(|(above, own)| above == own)
            })
            .take_while(|(above, _)| is_folded(*above))
            .map(|(_, above)| above.replicas[column].role.as_str())
            .find(|role| !role.is_empty())
    }

    /// The time that passes in run A and in run B, in the rows from `first` up to `end` and in the
    /// scenes omitted around them. Outside a comparison, the two are equal.
    fn folded_times(&self, first: usize, end: usize) -> [Millis; 2] {
        Side::BOTH.map(|side| {
            let rows = self.rows.iter().enumerate().take(end + 1).skip(first);
            // A row without a side belongs to both runs.
            let own = rows.filter(|(_, row)| row.heading.side.is_none_or(|own| own == side));
            own.fold(Millis(0), |sum, (index, row)| {
                let elapsed = if index < end { row.elapsed } else { Millis(0) };
                sum.plus(row.omitted_time).plus(elapsed)
            })
        })
    }
}

/// The line for `n` hidden scenes that take `times` in runs A and B. It gives a time only if a long
/// pause would fit in it.
fn fold_line(text: &Text, n: usize, times: [Millis; 2], list: &str) -> String {
    let in_run = |side: Side, wait: String| {
        say!(text, StoryFoldOverInRun, n, wait, run = side.letter(), list)
    };
    match times.map(|time| (time >= LONG_PAUSE).then(|| duration(time))) {
        [None, None] => say!(text, StoryFold, n, list),
        [Some(wait), Some(b)] if wait == b => say!(text, StoryFoldOver, n, wait, list),
        [Some(a), Some(b)] => say!(text, StoryFoldOverInBoth, n, a, b, list),
        [Some(wait), None] => in_run(Side::A, wait),
        [None, Some(wait)] => in_run(Side::B, wait),
    }
}

#[cfg(test)]
mod tests {
    use highwater_i18n::Locale;

    use super::*;
    use crate::story::StoryRow;

    #[test]
    fn the_other_run_of_a_scene_with_a_loss_folds_as_late_as_possible() {
        let rows = [
            (1, None, Role::AckOfLost),
            (2, Some(Side::A), Role::Loss),
            (2, Some(Side::B), Role::Context),
            (3, Some(Side::A), Role::Context),
            (3, Some(Side::B), Role::Context),
        ];
        let rows = rows.map(|(number, side, role)| {
            let mut row = StoryRow::default();
            (row.heading.number, row.heading.side, row.heading.role) = (number, side, role);
            row.into()
        });
        let story = Story {
            rows: rows.into(),
            ..Story::default()
        };
        assert_eq!(story.rows_by_ascending_importance(), [0, 3, 4, 2, 1]);
    }

    #[test]
    fn a_fold_names_the_run_in_which_time_passes() {
        let line = |locale, times: [u64; 2]| {
            fold_line(&Text::bundled(locale), 1, times.map(Millis), "…").replace('\u{a0}', " ")
        };
        for (times, expected) in [
            ([0, 40], "1 scene: …"),
            ([9_700, 9_710], "1 scene over 9.7 s: …"),
            ([0, 9_700], "1 scene, over 9.7 s in B: …"),
            ([9_700, 5], "1 scene, over 9.7 s in A: …"),
            ([3_000, 9_700], "1 scene, over 3 s in A and 9.7 s in B: …"),
        ] {
            assert_eq!(line(Locale::En, times), expected);
        }
        assert_eq!(
            line(Locale::Ko, [0, 9_700]),
            "장면 1개(B에서 9.7초 경과): …"
        );
    }
}
