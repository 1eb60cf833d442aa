//! The two runs of a comparison.

use std::ops::Index;

use serde::{Deserialize, Serialize};

/// Run A or run B of a comparison. A run on its own is A.
///
/// It indexes a list that has one item for each run, and is serialized as that index.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[serde(into = "usize", try_from = "usize")]
pub enum Side {
    #[default]
    A,
    B,
}

impl Side {
    pub const BOTH: [Side; 2] = [Side::A, Side::B];

    /// The sides of `count` runs.
    pub fn of_runs(count: usize) -> impl Iterator<Item = Side> {
        Side::BOTH.into_iter().take(count)
    }

    /// Pairs the item of each run with its side.
    pub fn enumerate<I: IntoIterator>(items: I) -> impl Iterator<Item = (Side, I::Item)> {
        Side::BOTH.into_iter().zip(items)
    }

    pub fn index(self) -> usize {
        self as usize
    }

    pub fn letter(self) -> &'static str {
        ["A", "B"][self]
    }

    pub fn other(self) -> Side {
        match self {
            Side::A => Side::B,
            Side::B => Side::A,
        }
    }
}

impl<T> Index<Side> for [T] {
    type Output = T;

    fn index(&self, side: Side) -> &T {
        &self[side.index()]
    }
}

impl<T> Index<Side> for Vec<T> {
    type Output = T;

    fn index(&self, side: Side) -> &T {
        &self[side.index()]
    }
}

impl From<Side> for usize {
    fn from(side: Side) -> usize {
        side.index()
    }
}

impl TryFrom<usize> for Side {
    type Error = &'static str;

    fn try_from(index: usize) -> Result<Side, Self::Error> {
        let side = Side::BOTH.get(index).copied();
        side.ok_or("expected 0 for run A or 1 for run B")
    }
}
