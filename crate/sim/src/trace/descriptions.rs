//! Records the kind and the named fields of each message, for display. They do not affect the
//! digest.

use super::columns::{Texts, append};
use super::{Table, Trace, WHOLE_TABLE_BYTES_MAX};
use crate::fields::{Fields, MessageKind};

/// The memory budget for the fields of all messages, in bytes. Once it is used up, only the kind of
/// each further message is recorded.
const BYTES_MAX: usize = 4_000_000;
/// The maximum number of distinct message kinds that are stored. All further kinds share the index
/// `KINDS_MAX`.
const KINDS_MAX: usize = u8::MAX as usize;

/// The kinds and fields of the messages.
#[derive(Debug, Default)]
pub struct Descriptions {
    /// The kinds in the order in which they first occur.
    pub kinds: Vec<MessageKind>,
    /// For each message, the index of its kind in `kinds`.
    pub kind: Vec<u8>,
    /// For each message, its fields as a JSON object. The column ends at the last message that has
    /// fields.
    pub fields: Texts,
    /// The first message whose fields were not recorded because the memory budget was used up.
    pub truncated: Option<u32>,
    /// In a whole table, the name of each message's kind if that did not fit into `kinds`.
    further_kinds: Texts,
    cost: usize,
}

impl Descriptions {
    /// The name of a message's kind; empty if it has none.
    pub fn kind(&self, message: usize) -> &str {
        let kind = self.kind.get(message).and_then(|&kind| self.kinds.get(usize::from(kind)));
        kind.map_or_else(|| self.further_kinds.at(message), |kind| &kind.name)
    }
}

impl Trace {
    /// The kinds and fields of the messages so far.
    pub fn descriptions(&self) -> &Descriptions {
        &self.descriptions
    }

    /// Records the kind and the fields of the next message, or replaces those of an earlier one.
    pub fn describe(&mut self, message: u32, kind: MessageKind, fields: impl FnOnce() -> Fields) {
        let is_whole = self.whole_table == Some(Table::Fields);
        let descriptions = &mut self.descriptions;
        let index = descriptions
            .kinds
            .iter()
            .position(|known| *known == kind)
            .unwrap_or(descriptions.kinds.len());
        if index == descriptions.kinds.len() && index < KINDS_MAX {
            descriptions.kinds.push(kind);
        } else if index == KINDS_MAX && is_whole {
            descriptions.further_kinds.set(message as usize, &kind.name);
        }
        match descriptions.kind.get_mut(message as usize) {
            Some(known) => *known = index as u8,
            None => append(&mut descriptions.kind, index as u8),
        }
        if descriptions.truncated.is_some_and(|first| message >= first) {
            return;
        }
        let mut fields = fields();
        if !is_whole {
            fields.shorten();
        }
        let json = fields.to_json();
        descriptions.cost += fields.cost.max(json.len());
        let max = if is_whole { WHOLE_TABLE_BYTES_MAX } else { BYTES_MAX };
        if descriptions.cost > max && message as usize >= descriptions.fields.count() {
            descriptions.truncated = Some(message);
        } else if !json.is_empty() || (message as usize) < descriptions.fields.count() {
            descriptions.fields.set(message as usize, &json);
        }
    }
}
