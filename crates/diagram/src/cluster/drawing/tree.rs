//! Draws the cluster view's tree layout: the producer and the topic above the leader, and the
//! followers below it.

use std::fmt::Write;

use highwater_i18n::say;

use super::{CONNECTION_Y_OFFSET, Canvas, LINE_HEIGHT, PADDING, text_width};
use crate::cluster::{TreeBox, labels, tree_levels};

/// The height of the gap between two levels of the tree, in which the arrows are drawn.
const LEVEL_GAP: i32 = 34;

impl Canvas<'_> {
    /// Draws the tree's three levels and the arrows between them. Returns the bottom edge.
    pub(super) fn draw_tree(&mut self, top: i32) -> i32 {
        let [above, leader, below] = tree_levels(self.text, self.snapshot, self.parts);

        let ends = self.draw_level(&above, top);
        let middle = ends.iter().map(|(_, y)| y + LEVEL_GAP).max().unwrap_or(top);
        for (branch, (x, y)) in above.iter().zip(ends) {
            self.draw_arrow(branch, x, y, middle);
        }

        let ends = self.draw_level(&leader, middle);
        let leader_bottom = ends.first().map_or(middle, |(_, y)| *y);

        let followers_top = leader_bottom + LEVEL_GAP;
        let ends = self.draw_level(&below, followers_top);
        let mut bottom = leader_bottom;
        for (branch, (x, y)) in below.iter().zip(ends) {
            self.draw_arrow(branch, x, followers_top, leader_bottom);
            bottom = bottom.max(y);
        }
        bottom + PADDING
    }

    /// Draws boxes side by side. Returns, for each box, the x of its arrow and the y of its bottom
    /// edge.
    fn draw_level(&mut self, branches: &[TreeBox], top: i32) -> Vec<(i32, i32)> {
        let (left, right) = (self.left, self.right);
        let pitch = (right - left + PADDING) / branches.len().max(1) as i32;

        let mut ends = Vec::new();
        for (branch, index) in branches.iter().zip(0..) {
            // A box fills the canvas from side to side, so narrow the canvas to its column.
            self.left = left + index * pitch;
            self.right = self.left + pitch - PADDING;
            let bottom = match branch.node {
                Some(node) => self.draw_node_card(node, top),
                None => self.draw_topic(top),
            };
            ends.push((self.left + pitch / 3, bottom));
        }

        (self.left, self.right) = (left, right);
        ends
    }

    fn draw_topic(&mut self, top: i32) -> i32 {
        let start = self.out.len();
        let left = self.left;
        self.write_text(
            "cl-name",
            left + PADDING,
            top + CONNECTION_Y_OFFSET + 4,
            &say!(self.text, ClusterTopic),
        );

        let labels = labels::topic_labels(self.text, self.snapshot);
        let bottom = 4 + self.draw_pills(&labels, left + PADDING, top + 8 + LINE_HEIGHT);
        self.insert_background(start, "cl-card", top, bottom);
        bottom
    }

    fn draw_arrow(&mut self, branch: &TreeBox, x: i32, from: i32, to: i32) {
        let Some((state, label)) = &branch.arrow else {
            return;
        };

        let head = if from < to { -8 } else { 8 };
        let _ = write!(
            self.out,
            r#"<path class="cl-wire {}" d="M{x} {from}V{}"/><path class="cl-arrow" d="M{x} {to}l-5 {head}h10z"/>"#,
            labels::link_class(*state),
            to + head
        );
        self.write_text(
            "cl-flow",
            x + 8 + text_width(11, label) / 2,
            to + head.signum() * LEVEL_GAP / 2 + 3,
            label,
        );
    }
}
