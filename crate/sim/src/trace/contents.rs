//! The table of the items, such as payments, that messages bundle or list. Each message refers to a
//! range of its rows.

use super::NONE;
use crate::{NOTHING, NodeId, SubjectId, Value};
use std::collections::BTreeMap;
use std::ops::Range;

/// The items of all messages that have several.
#[derive(Debug, Default)]
pub struct Contents {
    /// The id and value of each item. Some rows are only reserved, and belong to no message.
    pub(super) rows: Vec<(SubjectId, Value)>,
    /// For each node with a growing list, the rows that hold it. Further rows are reserved up to a
    /// length that is a power of two.
    growing: BTreeMap<NodeId, Range<usize>>,
}

impl Contents {
    /// Appends `items`, and returns their rows.
    pub fn add(&mut self, items: impl Iterator<Item = (SubjectId, Value)>) -> Range<usize> {
        let start = self.rows.len();
        self.rows.extend(items);
        start..self.rows.len()
    }

    /// Returns the rows of a list of `ids` that `owner` sends again and again, and only ever extends.
    /// All messages with this list share its rows, because copying it each time would take quadratic
    /// memory.
    pub fn add_growing(&mut self, owner: NodeId, ids: &[SubjectId]) -> Range<usize> {
        let held = self.growing.entry(owner).or_default();
        let capacity = ids.len().next_power_of_two();
        if held.start == held.end || held.len().next_power_of_two() < capacity {
            *held = self.rows.len()..self.rows.len();
            if !ids.is_empty() {
                self.rows.resize(held.start + capacity, (NONE, NOTHING));
            }
        }
        for &id in ids.iter().skip(held.len()) {
            self.rows[held.end].0 = id;
            held.end += 1;
        }
        held.start..held.start + ids.len()
    }
}
