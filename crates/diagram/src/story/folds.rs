//! The line that stands for scenes that a story leaves out.
//!
//! A scene is hidden in one of two ways. A *folded* scene has a row, which the view hides to save
//! height. An *omitted* scene has no row, because the story exceeds its row limit; the next row
//! counts it. So the scenes hidden above a visible row include that row's omitted ones.

use highwater_core::kafka::ids::Millis;
use highwater_i18n::{Text, say};
use highwater_summary::scenes::LONG_PAUSE;

use super::{Role, Story};
use crate::picture::TextStyle;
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

impl Story {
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

        let wait = self.describe_folded_time(first, index);
        let line = |named: &[usize]| {
            let in_order = (0..titles.len()).filter(|position| named.contains(position));
            let mut list: Vec<&str> = in_order.map(|position| titles[position].text).collect();
            // A scene of a comparison can have a row for each run.
            list.dedup();
            if named.len() < n {
                list.push("…");
            }
            let list = list.join(" · ");
            match wait.clone() {
                Some(wait) => say!(text, StoryFoldOver, n, wait, list),
                None => say!(text, StoryFold, n, list),
            }
        };

        let mut order: Vec<usize> = (0..titles.len()).collect();
        // Among equally important scenes, short titles come first, so that the line names more of
        // them.
        order.sort_by_key(|&position| {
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
                !matches!(
                    [above.heading.run, row.heading.run],
                    ["A", "B"] | ["B", "A"]
                )
            })
            .take_while(|(above, _)| is_folded(*above))
            .map(|(_, above)| above.replicas[column].role.as_str())
            .find(|role| !role.is_empty())
    }

    /// The time that passes in the rows from `first` up to `end`, and in the scenes omitted around
    /// them. Compared runs get a time each if they differ. Returns `None` if no long pause would
    /// fit in that time.
    fn describe_folded_time(&self, first: usize, end: usize) -> Option<String> {
        let times = ["A", "B"].map(|run| {
            let rows = self.rows.iter().enumerate().take(end + 1).skip(first);
            // A row without a run name belongs to both runs.
            let own = rows.filter(|(_, row)| ["", run].contains(&row.heading.run));
            own.fold(Millis(0), |sum, (index, row)| {
                let elapsed = if index < end { row.elapsed } else { Millis(0) };
                sum.plus(row.omitted_time).plus(elapsed)
            })
        });
        if times.iter().all(|time| *time < LONG_PAUSE) {
            return None;
        }

        let [a, b] = times.map(duration);
        Some(if a == b {
            a
        } else {
            format!("{a} (A) / {b} (B)")
        })
    }
}
