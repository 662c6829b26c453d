//! The parts of a node's state that most programs never read. The exhaustive search withholds them,
//! so that more states are equal. If a program tries to read such a part, that is noticed, and the
//! search restarts with the part included. The search therefore never has to guess what a program
//! reads.
//!
//! Any new field or function that programs can read must either be part of the state that the
//! search compares, or be listed here.

use bivouac_interpreter::NODE;
use std::collections::BTreeSet;

/// The type of the record that `receive` gets.
pub(crate) const MESSAGE: &str = "message";

/// A part of the state that the exhaustive search withholds until a program tries to read it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum OptionalState {
    /// `me.now`, which the module `time` reads, too.
    Clock,
    /// The set of all fields of `me`, which a program reads with `vars(me)` or `str(me)`.
    WholeNode,
    /// The field `me.input`. The next variant, `Value`, is the field `me.value`, unless a handler
    /// after `start` has assigned it.
    Input,
    Value,
    /// The round and the phase of a message.
    Round,
    Phase,
    /// Which neighbours were silent in a round, as `me.silent` reports.
    Silence,
    /// Object identity: which equal strings and tuples are the same object.
    Identity,
    /// The order in which elements were added to a set.
    SetOrder,
    /// `node.sent` in a property.
    Sent,
}

/// The fields of `me` and of messages that the exhaustive search withholds until a program reads
/// them, as `(record type, field name, kind of state)`.
const FIELDS: [(&str, &str, OptionalState); 5] = [
    (NODE, "now", OptionalState::Clock),
    (NODE, "input", OptionalState::Input),
    (NODE, "value", OptionalState::Value),
    (MESSAGE, "round", OptionalState::Round),
    (MESSAGE, "phase", OptionalState::Phase),
];

/// Tracks which rarely used state, such as `me.now`, a program is given, and which withheld state
/// it has tried to read. Only the exhaustive search withholds any; by default everything is given.
#[derive(Clone, Debug, Default)]
pub(crate) struct OptionalStateReads {
    /// The kinds of rarely used state that the program may read, or `None` if it may read all of
    /// them.
    given: Option<BTreeSet<OptionalState>>,
    /// The kinds of withheld state, such as `me.now`, that the program has tried to read.
    pub(crate) missed: BTreeSet<OptionalState>,
}

impl OptionalStateReads {
    pub(crate) fn only(given: BTreeSet<OptionalState>) -> Self {
        Self { given: Some(given), missed: BTreeSet::new() }
    }

    /// The kinds of state that the exhaustive search must provide when it restarts: those given so
    /// far, plus those that the program tried to read in vain.
    pub(crate) fn wanted(&self) -> BTreeSet<OptionalState> {
        self.given.iter().flatten().chain(&self.missed).copied().collect()
    }

    pub(crate) fn has(&self, part: OptionalState) -> bool {
        self.given.as_ref().is_none_or(|given| given.contains(&part))
    }

    /// The names of the fields that are left out of a record of the type `record`.
    pub(crate) fn hidden_fields(&self, record: &str) -> impl Iterator<Item = &'static str> {
        let hidden = FIELDS.iter().filter(move |field| !self.has(field.2) && field.0 == record);
        hidden.map(|field| field.1)
    }

    /// Records that the program has tried to read `part`.
    pub(crate) fn read(&mut self, part: OptionalState) {
        if !self.has(part) {
            self.missed.insert(part);
        }
    }

    /// Records that the program has tried to read the field `name` of a record of the type
    /// `record`.
    pub(crate) fn read_field(&mut self, record: &str, name: &str) {
        if let Some(field) = FIELDS.iter().find(|field| field.0 == record && field.1 == name) {
            self.read(field.2);
        }
    }

    /// Records that the program has enumerated all fields of a record of the type `record`.
    pub(crate) fn read_all(&mut self, record: &str) {
        if record == NODE {
            self.read(OptionalState::WholeNode);
        } else if record == MESSAGE {
            self.read(OptionalState::Round);
            self.read(OptionalState::Phase);
        }
    }
}
